package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Which configuration parameters, and which words of a command or a reply, are passwords or part of a login. */
public final class SecretParameters {
    private static final NodeReply HIDDEN = NodeReply.Text.of(SecretLabels.FIRST);
    /** Index of the command's arguments within a SLOWLOG entry. */
    private static final int SLOWLOG_ARGUMENTS = 3;

    private static final Set<String> REVEALING_COMMANDS = Set.of("ACL", "COMMANDLOG", "CONFIG", "SENTINEL", "SLOWLOG");
    private static final Pattern HASH = Pattern.compile("#([0-9a-f]{64})");

    private SecretParameters() {}

    /** Whether a parameter is a secret: {@code requirepass}, {@code masterauth}, {@code tls-key-file-pass}, {@code auth-pass} and the like. */
    public static boolean isSecret(String parameter) {
        String name = parameter.toLowerCase(Locale.ROOT);
        return name.endsWith("auth") || name.contains("pass") || name.contains("secret");
    }

    /** Positions of the secret words of a command; its name is at 0. */
    public static BitSet in(List<String> words) {
        return in(words.size(), words::get, SecretParameters::isSecret);
    }

    /** The positions of the words that servers leave out of SLOWLOG and MONITOR (redactClientCommandArgument, networking.c). Reads only the words that it needs. */
    public static BitSet in(int count, IntFunction<String> words, Predicate<String> isSecretParameter) {
        BitSet secret = new BitSet();
        switch (word(count, words, 0) + " " + word(count, words, 1)) {
            case "ACL SETUSER" -> secret.set(2, count);
            case "CONFIG SET" -> markSecretValues(secret, count, words, 2, isSecretParameter);
            case "SENTINEL SET", "SENTINEL CONFIG" -> markSecretValues(secret, count, words, 3, isSecretParameter);
            default -> markLogins(secret, count, words);
        }
        return secret;
    }

    private static void markSecretValues(
            BitSet secret, int count, IntFunction<String> words, int first, Predicate<String> isSecretParameter) {
        for (int i = first; i + 1 < count; i += 2) {
            secret.set(i + 1, isSecretParameter.test(words.apply(i)));
        }
    }

    /** AUTH [user] password, HELLO … AUTH user password, MIGRATE … AUTH password, MIGRATE … AUTH2 user password. */
    private static void markLogins(BitSet secret, int count, IntFunction<String> words) {
        String command = word(count, words, 0);
        if (command.equals("AUTH")) {
            secret.set(1, count);
        }
        for (int i = 1; i < count && (command.equals("HELLO") || command.equals("MIGRATE")); i++) {
            String word = word(count, words, i);
            boolean isPasswordOnly = word.equals("AUTH") && command.equals("MIGRATE");
            if (word.equals("AUTH") || word.equals("AUTH2")) {
                secret.set(i + 1, Math.min(count, i + (isPasswordOnly ? 2 : 3)));
            }
        }
    }

    private static String word(int count, IntFunction<String> words, int position) {
        return position < count ? words.apply(position).toUpperCase(Locale.ROOT) : "";
    }

    /**
     * Returns the replies with passwords and their hashes masked.
     *
     * @param replies in the order of the commands; there may be fewer
     * @param labels replace passwords of the configuration and of ACL LIST
     */
    public static List<NodeReply> masked(List<NodeReply> replies, List<NodeCommand> commands, SecretLabels labels) {
        if (commands.stream().noneMatch(command -> REVEALING_COMMANDS.contains(command.name()))) {
            // fast path: moving slots sends thousands of commands per second
            return replies;
        }
        List<NodeReply> shown = new ArrayList<>(replies);
        for (int i = 0; i < Math.min(replies.size(), commands.size()); i++) {
            NodeReply reply = replies.get(i);
            shown.set(
                    i,
                    switch (commands.get(i).words()) {
                        case "ACL GETUSER", "CONFIG GET", "SENTINEL CONFIG" -> maskParameters(reply, labels);
                        case "ACL LIST" -> each(reply, rule -> withoutHashes(rule, labels));
                        // servers before 6.2 keep passwords in their slow log
                        case "SLOWLOG GET", "COMMANDLOG GET" -> each(reply, SecretParameters::maskLogEntry);
                        default -> reply;
                    });
        }
        return shown;
    }

    private static NodeReply each(NodeReply reply, UnaryOperator<NodeReply> change) {
        return reply instanceof NodeReply.Array all
                ? new NodeReply.Array(all.items().stream().map(change).toList())
                : reply;
    }

    private static NodeReply withoutHashes(NodeReply rule, SecretLabels labels) {
        return rule instanceof NodeReply.Text text
                ? NodeReply.Text.of(HASH.matcher(text.exact()).replaceAll(hash -> "#" + labels.ofHash(hash.group(1))))
                : rule;
    }

    private static NodeReply maskLogEntry(NodeReply entry) {
        if (!(entry instanceof NodeReply.Array fields)
                || fields.items().size() <= SLOWLOG_ARGUMENTS
                || !(fields.items().get(SLOWLOG_ARGUMENTS) instanceof NodeReply.Array words)) {
            return entry;
        }
        List<NodeReply> masked = new ArrayList<>(words.items());
        BitSet secret = in(masked.stream().map(word -> word.text().orElse("")).toList());
        secret.stream().forEach(word -> masked.set(word, HIDDEN));
        List<NodeReply> shown = new ArrayList<>(fields.items());
        shown.set(SLOWLOG_ARGUMENTS, new NodeReply.Array(masked));
        return new NodeReply.Array(shown);
    }

    /** Masks secrets in a reply of alternating names and values. Empty values stay, to show that no password is set. */
    private static NodeReply maskParameters(NodeReply reply, SecretLabels labels) {
        if (!(reply instanceof NodeReply.Array sequence)) {
            return reply;
        }
        List<NodeReply> items = new ArrayList<>(sequence.items());
        for (int i = 1; i < items.size(); i += 2) {
            boolean isSecret =
                    items.get(i - 1).text().filter(SecretParameters::isSecret).isPresent();
            if (isSecret && !isEmpty(items.get(i))) {
                items.set(
                        i,
                        items.get(i) instanceof NodeReply.Text password
                                ? NodeReply.Text.of(labels.ofPassword(password.bytes()))
                                : HIDDEN);
            }
        }
        return new NodeReply.Array(items);
    }

    private static boolean isEmpty(NodeReply value) {
        return value.text().filter(String::isEmpty).isPresent()
                || value instanceof NodeReply.Array list && list.items().isEmpty();
    }
}
