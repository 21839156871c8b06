package org.clusterarium.model.parse;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;

/**
 * One user in a reply to ACL LIST.
 *
 * @param selectors at least one. The first has the rules outside parentheses, with flags and passwords. A command is permitted if any one selector permits it
 */
public record AclEntry(String name, List<AclRules> selectors) {
    public AclEntry {
        selectors = List.copyOf(selectors);
    }

    /** Reads a reply to ACL LIST. An error has no users. */
    public static List<AclEntry> allOf(NodeReply reply) {
        return reply.items().stream()
                .flatMap(line -> line.text().stream())
                .map(line -> line.split(" ", 3))
                .filter(parts -> parts.length == 3 && parts[0].equals("user"))
                .map(parts -> new AclEntry(parts[1], selectors(parts[2])))
                .toList();
    }

    /** Names, keys and channels can contain parentheses, but no spaces. So only a parenthesis after a space begins a selector. */
    private static List<AclRules> selectors(String rules) {
        return Stream.of(rules.split(" (?=\\()"))
                .map(part -> AclRules.of(part.replaceFirst("^\\((.*)\\)$", "$1")))
                .toList();
    }

    public boolean isEnabled() {
        return has("on");
    }

    /** Whether the user may run every command on every key. */
    public boolean isUnrestricted() {
        return has("~*") && selectors.getFirst().commands().equals(List.of("+@all"));
    }

    /** Whether any password is accepted. */
    public boolean needsNoPassword() {
        return has("nopass");
    }

    private boolean has(String flag) {
        return selectors.getFirst().words().contains(flag);
    }

    /** What the reply shows of each password: its hash, or the label that has replaced the hash. */
    public List<String> passwords() {
        return selectors.getFirst().words().stream()
                .filter(word -> word.startsWith("#"))
                .map(word -> word.substring(1))
                .toList();
    }

    /** The command rules of all selectors, in their order. */
    public List<String> commands() {
        return selectors.stream().flatMap(rules -> rules.commands().stream()).toList();
    }

    /** Whether the user is on, has a way to log in, and may run some command. A new user has none of these. */
    public boolean isUsable() {
        return isEnabled()
                && (needsNoPassword() || !passwords().isEmpty())
                && commands().stream().anyMatch(rule -> rule.startsWith("+"));
    }
}
