package org.clusterarium.model.investigate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.topology.NodeAddress;

/**
 * An entry of a slow log.
 *
 * @param atSeconds when it ended, in Unix time of the node
 * @param micros how long the node did nothing else
 * @param words the command and its arguments, of which servers keep 32 and of each 128 bytes
 * @param client its address
 * @param name that the client has given itself, or empty
 */
public record SlowCommand(
        NodeAddress node, long atSeconds, long micros, List<String> words, String client, String name) {
    /** Stands for arguments that may not be seen. */
    public static final String HIDDEN = "•••";

    private static final int FIELDS = 6;

    /** Which arguments are shown. They can contain private data of the servers' users. */
    public enum Arguments {
        NONE,
        KEYS,
        VALUES
    }

    public SlowCommand {
        words = List.copyOf(words);
    }

    /** Parses SLOWLOG GET and skips malformed entries. */
    public static List<SlowCommand> parse(NodeAddress node, NodeReply reply) {
        List<SlowCommand> entries = new ArrayList<>();
        for (NodeReply entry : reply.items()) {
            List<NodeReply> fields = entry.items();
            if (fields.size() >= FIELDS
                    && fields.get(1) instanceof NodeReply.Int at
                    && fields.get(2) instanceof NodeReply.Int micros) {
                List<String> words = fields.get(3).items().stream()
                        .map(word -> word.name().orElse(""))
                        .toList();
                if (!words.isEmpty() && !words.getFirst().isEmpty()) {
                    entries.add(new SlowCommand(
                            node, at.value(), micros.value(), words, text(fields.get(4)), text(fields.get(5))));
                }
            }
        }
        return entries;
    }

    private static String text(NodeReply reply) {
        return reply.name().orElse("");
    }

    /** The name, with its sub-command. */
    public String command() {
        return asCommand().words();
    }

    private NodeCommand asCommand() {
        return NodeCommand.of(words.getFirst(), words.subList(1, words.size()).toArray(String[]::new));
    }

    /** The first key of the command, if it has one. */
    Optional<String> key(KeyPositions keys) {
        return keys.in(command(), words).stream().findFirst().map(words::get);
    }

    /** Returns the command line for display. Each run of hidden arguments becomes one {@link #HIDDEN}. */
    public String text(Arguments shown, KeyPositions keys) {
        NodeCommand command = asCommand();
        int firstArgument = command.subcommand().isEmpty() ? 1 : 2;
        Set<Integer> keyPositions = shown == Arguments.KEYS ? keys.in(command.words(), words) : Set.of();
        StringBuilder text = new StringBuilder(command.words());
        boolean wasHidden = false;
        for (int i = firstArgument; i < words.size(); i++) {
            boolean isShown = shown == Arguments.VALUES || keyPositions.contains(i);
            if (isShown || !wasHidden) {
                text.append(' ').append(isShown ? words.get(i) : HIDDEN);
            }
            wasHidden = !isShown;
        }
        return text.toString();
    }
}
