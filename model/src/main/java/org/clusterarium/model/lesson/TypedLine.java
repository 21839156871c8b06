package org.clusterarium.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.text.QuotedWords;
import org.clusterarium.model.topology.NodeAddress;

/**
 * A parsed command line of {@code redis-cli} or {@code clusterarium}.
 *
 * @param words of the command; for a command about a whole cluster, the arguments of this program
 * @param options of {@code redis-cli}, each with its value or without one
 */
public record TypedLine(List<String> words, Map<String, String> options, boolean isAboutCluster) {
    private static final List<String> WITH_VALUE = List.of("-h", "-p", "-a", "--pass", "--user", "-n");
    private static final List<String> FLAGS = List.of("-c", "--no-auth-warning", "--raw");
    /** Subcommands that ask for confirmation. They get {@code --yes}, because the line comes from a lesson. */
    private static final List<String> CHANGING =
            List.of("create", "fix", "reshard", "rebalance", "add-node", "del-node", "remove-node", "import");

    /** @throws IllegalArgumentException if the line is not supported here */
    public static TypedLine of(String line) {
        List<String> words = new ArrayList<>(QuotedWords.of(line));
        if (words.removeFirst().equals("clusterarium")) {
            if (words.isEmpty() || !List.of("cluster", "sentinel").contains(words.getFirst())) {
                throw new IllegalArgumentException("Only 'clusterarium cluster' and 'clusterarium sentinel' work here");
            }
            return new TypedLine(words, Map.of(), true);
        }
        Map<String, String> options = new java.util.TreeMap<>();
        while (!words.isEmpty() && words.getFirst().startsWith("-")) {
            String option = words.removeFirst();
            if (option.equals("--cluster")) {
                return new TypedLine(ofCluster(words, options), options, true);
            } else if (FLAGS.contains(option)) {
                options.put(option, "");
            } else if (WITH_VALUE.contains(option) && !words.isEmpty()) {
                options.put(option, words.removeFirst());
            } else {
                throw new IllegalArgumentException("redis-cli " + option + " is not possible here");
            }
        }
        if (words.isEmpty()) {
            throw new IllegalArgumentException(
                    "Which command shall be sent? It comes last, such as: " + line + " PING");
        }
        return new TypedLine(words, options, false);
    }

    /** Translates a {@code redis-cli --cluster} line into the arguments of this program; a password stays out of them. */
    private static List<String> ofCluster(List<String> words, Map<String, String> options) {
        List<String> arguments = new ArrayList<>(List.of("cluster"));
        while (!words.isEmpty()) {
            String word = words.removeFirst();
            if (word.equals("-a") && !words.isEmpty()) {
                options.put(word, words.removeFirst());
            } else if (!FLAGS.contains(word)) {
                arguments.add(word);
            }
        }
        boolean asks = arguments.size() > 1
                && CHANGING.contains(arguments.get(1))
                && !arguments.contains("--cluster-yes")
                && !arguments.contains("--yes");
        if (asks) {
            arguments.add("--yes");
        }
        return arguments;
    }

    NodeAddress server() {
        return NodeAddress.of(
                options.getOrDefault("-h", "127.0.0.1"), Integer.parseInt(options.getOrDefault("-p", "6379")));
    }

    public Optional<String> password() {
        return Optional.ofNullable(options.get("-a")).or(() -> Optional.ofNullable(options.get("--pass")));
    }

    /** The value of {@code --user}; empty for the default user. */
    public String user() {
        return options.getOrDefault("--user", "");
    }

    /** Whether redirections are followed ({@code -c}). */
    boolean followsRedirects() {
        return options.containsKey("-c");
    }

    /** The commands to send first: SELECT if {@code -n} is given. */
    List<NodeCommand> before() {
        return options.containsKey("-n") ? List.of(NodeCommand.of("SELECT", options.get("-n"))) : List.of();
    }

    public NodeCommand command() {
        return NodeCommand.of(words.getFirst(), words.subList(1, words.size()).toArray(String[]::new));
    }
}
