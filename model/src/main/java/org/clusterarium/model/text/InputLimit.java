package org.clusterarium.model.text;

/**
 * The limits of all that the program reads: sizes, counts and nesting. They are far above real inputs, and keep a wrong file or a broken server from taking all
 * memory. A test compares them with the table in {@code docs/limits.md}.
 */
public enum InputLimit {
    LOG_SIZE("one log file, unpacked", 20 << 10, Unit.MEGABYTES),
    LOG_FILES("the logs of one reading", 10_000, "files"),
    LOG_SERVERS("the logs of one reading", 2_000, "servers"),
    LOG_EVENTS("the logs of one reading", 1_000_000, "lines about events"),
    LINE("one line of a log, plan, journal, recording or simulation", 2_000_000, "characters"),
    NESTING("a plan, a journal, a recording or a decoded value", 100, Unit.LEVELS),
    PLAN_SIZE("a plan", 64, Unit.MEGABYTES),
    PLAN_LINES("a plan, or a record of a migration", 100_000, "lines"),
    JOURNAL_SIZE("a journal", 512, Unit.MEGABYTES),
    JOURNAL_LINES("a journal", 1_000_000, "lines"),
    RECORDING_SIZE("a recording", 512, Unit.MEGABYTES),
    RECORDING_LINES("a recording, or an answer from the history", 4_000_000, "lines"),
    RECORDING_NODES("a recording, a simulation or an answer from the history", 5_000, "node ids"),
    RECORDING_STATES("all snapshots of a recording", 50_000_000, "states of nodes"),
    SIMULATION_SIZE("a simulation", 32, Unit.MEGABYTES),
    SIMULATION_LINES("a simulation", 1_000_000, "lines"),
    SIMULATION_NODES("the copy of a deployment in a simulation", 1_000, "nodes"),
    LESSON_SIZE("a lesson or an experiment", 1, Unit.MEGABYTES),
    LESSON_PAGES("a lesson", 500, "pages"),
    LESSON_NESTING("the lists, quotations and emphasis of a lesson", 30, Unit.LEVELS),
    LESSON_CELLS("a table in a lesson", 100_000, "cells"),
    LESSON_IMAGES("all images of a lesson", 10, Unit.MEGABYTES),
    LESSON_PIXELS("all images of a lesson", 40, "million pixels"),
    FORMULA_LENGTH("a formula", 1_000, "characters"),
    FORMULA_NESTING("a formula", 20, Unit.LEVELS),
    SECRET_FILE("a file with passwords, certificates or a private key", 1, Unit.MEGABYTES),
    SETTINGS_FILE("the settings, the notification channels or a kubeconfig", 16, Unit.MEGABYTES),
    REPORT_FILE("a saved report of keys, or the nodes.json of a backup", 64, Unit.MEGABYTES),
    JSON_NESTING("the settings or a saved report of keys", 500, Unit.LEVELS),
    VALUE_FILE("a file with the new value of a key", 512, Unit.MEGABYTES),
    KEY_COPY("the saved copy of a key", 1 << 10, Unit.MEGABYTES),
    UNPACKED_VALUE("what is shown of a compressed value", 1, Unit.MEGABYTES),
    REPLY_SIZE("a reply about a server", 16, Unit.MEGABYTES),
    REPLY_ELEMENTS("a reply about a server", 1 << 20, "elements"),
    DATA_REPLY_SIZE("a reply with keys or values", 640, Unit.MEGABYTES),
    DATA_REPLY_ELEMENTS("a reply with keys or values", 16 << 20, "elements"),
    REPLY_NESTING("any reply", 32, Unit.LEVELS),
    HTTP_ANSWER("an answer of a collector, a webhook or Prometheus", 64, Unit.MEGABYTES);

    private static final int GROUP = 3;

    private final String subject;
    private final int count;
    private final String unit;

    private static final class Unit {
        static final String MEGABYTES = "MB";
        static final String LEVELS = "levels of nesting";
    }

    /** An input is beyond its limit. The message names both. */
    public static final class ExceededException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        ExceededException(String message) {
            super(message);
        }
    }

    InputLimit(String subject, int count, String unit) {
        this.subject = subject;
        this.count = count;
        this.unit = unit;
    }

    /** What the limit applies to, such as {@code a plan}. */
    public String subject() {
        return subject;
    }

    /** The limit in its own unit. */
    public int count() {
        return count;
    }

    /** The limit of a size in bytes. */
    public long bytes() {
        return (long) count << 20;
    }

    /** The limit with its unit, such as {@code 100,000 lines}. */
    public String amount() {
        StringBuilder digits = new StringBuilder().append(count);
        for (int at = digits.length() - GROUP; at > 0; at -= GROUP) {
            digits.insert(at, ',');
        }
        return digits + " " + unit;
    }

    /** Such as {@code the limit for a plan is 64 MB}. */
    public String rule() {
        return "the limit for " + subject + " is " + amount();
    }

    /** The sentence that refuses a file. */
    public String refusal(String file) {
        return file + " was refused: " + rule() + ".";
    }

    /**
     * Checks what was found in a file. Sizes are in bytes.
     *
     * @throws ExceededException if it is beyond the limit
     */
    public void require(long found, String file) {
        if (found > (unit.equals(Unit.MEGABYTES) ? bytes() : count)) {
            throw new ExceededException(refusal(file));
        }
    }
}
