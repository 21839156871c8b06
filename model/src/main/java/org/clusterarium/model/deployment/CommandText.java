package org.clusterarium.model.deployment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.clusterarium.model.text.ShellText;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SlotSet;

/**
 * Formats a command for the command log and the audit log, without secrets and user data. Keys are replaced by their count.
 * A password becomes a placeholder, so a shell refuses the line until the user supplies it.
 */
public final class CommandText {
    /** No server has this command. The logs have it for the eviction of a pod, with the context, the namespace and the pod. */
    public static final String EVICT = "EVICT";

    private static final String HIDDEN = ShellText.missing("REDIS_PASSWORD");
    private static final int LONGEST_ARGUMENT = 100;
    private static final int MAX_ARGUMENTS = 40;
    private static final int MIGRATE_KEY = 3;

    private final NodeCommand command;
    private final List<String> words = new ArrayList<>();

    private CommandText(NodeCommand command) {
        this.command = command;
    }

    /** The command's words, quoted where a shell needs it. */
    public static String of(NodeCommand command) {
        CommandText text = new CommandText(command);
        text.describe();
        return String.join(" ", text.words);
    }

    /** Formats a batch of commands for one node. Commands that differ only in slot or keys are merged into one text with the slot ranges or the key count. */
    public static List<String> ofAll(List<NodeCommand> commands) {
        return CommandSeries.texts(commands);
    }

    /**
     * The line that does the same by hand.
     *
     * @param options further options of redis-cli, such as {@code --tls}; empty for none
     */
    public static String redisCli(NodeAddress node, String options, NodeCommand command) {
        return "redis-cli -h " + quoted(node.host()) + " -p " + node.port() + (options.isEmpty() ? "" : " " + options)
                + " " + of(command);
    }

    private void describe() {
        words.add(quoted(command.name()));
        switch (command.name()) {
            case "AUTH":
                words.add(HIDDEN);
                break;
            case "MIGRATE":
                migrate();
                break;
            case "CONFIG":
            case "SENTINEL":
                settings();
                break;
            case EVICT:
                IntStream.range(1, count()).forEach(i -> words.add(quoted(command.text(i))));
                break;
            case "ACL":
                acl();
                break;
            default:
                others();
        }
    }

    /** MIGRATE host port key|"" db timeout [COPY] [REPLACE] [AUTH password] [AUTH2 user password] [KEYS key …]. */
    private void migrate() {
        for (int i = 1; i < count(); i++) {
            String word = command.text(i);
            if (i == MIGRATE_KEY && !word.isEmpty()) {
                words.add(ShellText.missing("KEY"));
            } else if (i > MIGRATE_KEY && word.equalsIgnoreCase("AUTH")) {
                words.add("AUTH " + HIDDEN);
                i++;
            } else if (i > MIGRATE_KEY && word.equalsIgnoreCase("AUTH2")) {
                words.add("AUTH2 " + quoted(command.text(i + 1)) + " " + HIDDEN);
                i += 2;
            } else if (i > MIGRATE_KEY && word.equalsIgnoreCase("KEYS")) {
                words.add("KEYS <" + (count() - i - 1) + " keys>");
                return;
            } else {
                words.add(quoted(word));
            }
        }
    }

    private void settings() {
        boolean sets =
                command.subcommand().equals("SET") || command.subcommand().startsWith("CONFIG");
        for (int i = 1; i < count(); i++) {
            boolean value = sets && i > 1 && SecretParameters.isSecret(command.text(i - 1));
            words.add(value ? HIDDEN : quoted(command.text(i)));
        }
    }

    /** Rules of ACL SETUSER that hold passwords or their hashes begin with one of these signs. */
    private void acl() {
        for (int i = 1; i < count(); i++) {
            String word = command.text(i);
            boolean secret = i > 2 && !word.isEmpty() && "><#!".indexOf(word.charAt(0)) >= 0;
            words.add(secret ? quoted(word.substring(0, 1)) + HIDDEN : quoted(word));
        }
    }

    /** Formats any other command. Shows the arguments of administrative commands and hides all others, which may be user data. */
    private void others() {
        boolean isReset = command.words().equals("CLUSTER RESET");
        if (!isReset && !CommandPolicy.permits(ConnectionMode.OPERATE, command)) {
            if (!command.subcommand().isEmpty()) {
                words.add(quoted(command.text(1)));
            }
            int hidden = count() - words.size();
            if (hidden > 0) {
                words.add("<" + hidden + " arguments>");
            }
            return;
        }
        for (int i = 1; i < count() && i <= MAX_ARGUMENTS; i++) {
            words.add(quoted(command.text(i)));
        }
        if (count() > MAX_ARGUMENTS + 1) {
            words.add("<" + (count() - MAX_ARGUMENTS - 1) + " more>");
        }
    }

    private int count() {
        return command.size();
    }

    private static String quoted(String word) {
        return ShellText.quoted(word.length() > LONGEST_ARGUMENT ? word.substring(0, LONGEST_ARGUMENT) + "…" : word);
    }

    /** Commands of a slot move that differ only in their slot or keys, summarised as one text. */
    static final class CommandSeries {
        private static final int SLOT = 2;
        /** MIGRATE host port key db timeout, and then options: a key may be called KEYS too. */
        private static final int MIGRATE_OPTIONS = 6;

        private static final int NONE = -1;

        private final NodeCommand first;
        /** The number of leading arguments that all commands share, apart from the slot. */
        private final int common;

        private final BitSet slots = new BitSet();
        private int count;
        private int keys;

        private CommandSeries(NodeCommand first) {
            this.first = first;
            this.common = firstKey(first);
            add(first);
        }

        /** The index of the command's first key; its size if it has no keys. */
        private static int firstKey(NodeCommand command) {
            return switch (command.name()) {
                case "MIGRATE" -> command.positionOf("KEYS", MIGRATE_OPTIONS) + 1;
                case "DEL", "RESTORE-ASKING" -> 1;
                default -> command.size();
            };
        }

        /** One text per series, in the order of each series' first command. */
        static List<String> texts(List<NodeCommand> commands) {
            List<CommandSeries> all = new ArrayList<>();
            for (NodeCommand command : commands) {
                if (!addToSeries(command, all)) {
                    all.add(new CommandSeries(command));
                }
            }
            List<String> texts = new ArrayList<>(all.size());
            for (CommandSeries series : all) {
                texts.add(series.text());
            }
            return texts;
        }

        /** Adds a command to one of the last two series if it fits. At most two interleave: clearing a slot's mark and setting its owner. */
        private static boolean addToSeries(NodeCommand command, List<CommandSeries> all) {
            for (int i = all.size() - 1; i >= Math.max(0, all.size() - 2); i--) {
                if (all.get(i).isLike(command)) {
                    all.get(i).add(command);
                    return true;
                }
            }
            return false;
        }

        private boolean isLike(NodeCommand command) {
            boolean bySlot = slot(first) != NONE && slot(command) != NONE && command.size() == first.size();
            boolean byKeys = common > 0 && common < first.size() && common < command.size();
            return (bySlot || byKeys) && first.isSame(command, common, bySlot ? SLOT : NONE);
        }

        private void add(NodeCommand command) {
            count++;
            keys += command.size() - common;
            int slot = slot(command);
            if (slot != NONE) {
                slots.set(slot);
            }
        }

        private static int slot(NodeCommand command) {
            int slot = command.subcommand().equals("SETSLOT") ? command.number(SLOT) : NONE;
            return slot < HashSlot.COUNT ? slot : NONE;
        }

        private String text() {
            String text = CommandText.of(first);
            if (count == 1) {
                return text;
            }
            return slots.isEmpty()
                    ? text.substring(0, text.lastIndexOf('<')) + "<" + keys + " keys in " + count + " commands>"
                    : text.replaceFirst(" [0-9]+", " " + SlotSet.ofBits(slots));
        }
    }
}
