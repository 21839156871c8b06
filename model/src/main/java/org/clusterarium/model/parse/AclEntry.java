package org.clusterarium.model.parse;

import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeReply;

/**
 * One user in a reply to ACL LIST.
 *
 * @param own its own selectors, at least one. The first has the rules outside parentheses, with flags and passwords
 * @param roles that it holds, since Valkey 9.2. They only add rights: no rule of the user takes away what a role permits
 */
public record AclEntry(String name, List<AclRules> own, List<Role> roles) {
    /** The last word of a user that has roles. Their names follow, with commas between them. */
    private static final String ROLES = " role=";

    /** Selectors that several users can share. */
    public record Role(String name, List<AclRules> selectors) {
        public Role {
            selectors = List.copyOf(selectors);
        }
    }

    public AclEntry {
        own = List.copyOf(own);
        roles = List.copyOf(roles);
    }

    /** Reads a reply to ACL LIST. An error has no users. */
    public static List<AclEntry> allOf(NodeReply reply) {
        List<Role> roles = lines(reply, "role")
                .map(parts -> new Role(parts[1], selectors(parts[2])))
                .toList();
        return lines(reply, "user")
                .map(parts -> user(parts[1], parts[2], roles))
                .toList();
    }

    /** The kind, name and rules of each line of one kind. */
    private static Stream<String[]> lines(NodeReply reply, String kind) {
        return reply.items().stream()
                .flatMap(line -> line.text().stream())
                .map(line -> line.split(" ", 3))
                .filter(parts -> parts.length == 3 && parts[0].equals(kind));
    }

    private static AclEntry user(String name, String rules, List<Role> roles) {
        String[] parts = rules.split(ROLES, 2);
        List<String> held = parts.length == 1 ? List.of() : List.of(parts[1].split(","));
        return new AclEntry(
                name,
                selectors(parts[0]),
                roles.stream().filter(role -> held.contains(role.name())).toList());
    }

    /** Names, keys and channels can contain parentheses, but no spaces. So only a parenthesis after a space begins a selector. */
    private static List<AclRules> selectors(String rules) {
        return Stream.of(rules.split(" (?=\\()"))
                .map(part -> AclRules.of(part.replaceFirst("^\\((.*)\\)$", "$1")))
                .toList();
    }

    /** Its own selectors, and then those of its roles. A command is permitted if any one of them permits it. */
    public List<AclRules> selectors() {
        return Stream.concat(own.stream(), roles.stream().flatMap(role -> role.selectors().stream()))
                .toList();
    }

    public boolean isEnabled() {
        return has("on");
    }

    /** Whether the user may run every command on every key. */
    public boolean isUnrestricted() {
        return selectors().stream()
                .anyMatch(rules ->
                        rules.words().contains("~*") && rules.commands().equals(List.of("+@all")));
    }

    /** Whether any password is accepted. */
    public boolean needsNoPassword() {
        return has("nopass");
    }

    private boolean has(String flag) {
        return own.getFirst().words().contains(flag);
    }

    /** What the reply shows of each password: its hash, or the label that has replaced the hash. */
    public List<String> passwords() {
        return own.getFirst().words().stream()
                .filter(word -> word.startsWith("#"))
                .map(word -> word.substring(1))
                .toList();
    }

    /** The command rules of all selectors, in their order. */
    public List<String> commands() {
        return selectors().stream().flatMap(rules -> rules.commands().stream()).toList();
    }

    /** Whether the user is on, has a way to log in, and may run some command. A new user has none of these. */
    public boolean isUsable() {
        return isEnabled()
                && (needsNoPassword() || !passwords().isEmpty())
                && commands().stream().anyMatch(rule -> rule.startsWith("+"));
    }
}
