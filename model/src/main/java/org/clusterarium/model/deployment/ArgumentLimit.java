package org.clusterarium.model.deployment;

import java.util.Map;
import java.util.Optional;

/**
 * The highest number that a single command may name, where this number decides how long the server serves no other client. Steps of a plan have a pace of
 * their own instead.
 *
 * @param what the number counts, as the documentation of the command calls it
 * @param most that the mode permits
 */
record ArgumentLimit(String what, int most) {
    private static final int OBSERVE = 1_000;
    private static final int OPERATE = 10_000;

    /** SCAN looks at so many buckets before it answers (db.c, scanGenericCommand); 0 samples are all elements (object.c, memoryCommand). */
    private static final Map<String, Option> OPTIONS = Map.of(
            "SCAN", new Option("COUNT", 2, 0),
            "HSCAN", new Option("COUNT", 3, 0),
            "SSCAN", new Option("COUNT", 3, 0),
            "ZSCAN", new Option("COUNT", 3, 0),
            // a negative count repeats elements, so that even a small key gives any number of them
            "HRANDFIELD", new Option("", 1, -OBSERVE),
            "SRANDMEMBER", new Option("", 1, -OBSERVE),
            "ZRANDMEMBER", new Option("", 1, -OBSERVE),
            "MEMORY USAGE", new Option("SAMPLES", 3, 1),
            "CLUSTER GETKEYSINSLOT", new Option("", 2, 0),
            // -1 are all entries
            "SLOWLOG GET", new Option("", 1, 0));

    /**
     * A number in a command.
     *
     * @param word before the number; empty where the number has a place of its own
     * @param first position where pairs of a word and its value begin
     * @param least that is no other way to ask for everything
     */
    private record Option(String word, int first, int least) {}

    /** What a command may not exceed, but does; empty for all others. A lab may do anything. */
    static Optional<ArgumentLimit> exceeded(ConnectionMode mode, NodeCommand command) {
        int most = mode == ConnectionMode.OPERATE ? OPERATE : OBSERVE;
        if (mode == ConnectionMode.LAB) {
            return Optional.empty();
        }
        Option option = OPTIONS.get(command.words());
        if (option == null) {
            return Optional.empty();
        }
        for (int i = option.first();
                i + 1 < command.size();
                i += isFlag(command.text(i)) && !option.word().isEmpty() ? 1 : 2) {
            boolean isMeant = option.word().isEmpty() || command.text(i).equalsIgnoreCase(option.word());
            int number = command.text(i + 1).matches("-?[0-9]{1,9}")
                    ? Integer.parseInt(command.text(i + 1))
                    : Integer.MAX_VALUE;
            if (isMeant && (number < option.least() || number > most)) {
                return Optional.of(new ArgumentLimit(option.word().isEmpty() ? "the count" : option.word(), most));
            }
        }
        return Optional.empty();
    }

    /** Options of the scans that have no value. */
    private static boolean isFlag(String word) {
        return word.equalsIgnoreCase("NOVALUES") || word.equalsIgnoreCase("NOSCORES");
    }
}
