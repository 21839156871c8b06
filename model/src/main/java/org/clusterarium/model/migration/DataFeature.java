package org.clusterarium.model.migration;

/** What only some servers can store, and what has no older form. A server has it if it knows the command. */
public enum DataFeature {
    ARRAYS("ARSET", "array"),
    BITMAPS("BITRANGEINTARRAY", "bitmap"),
    PATH_HASHES("PHSET", "pathhash"),
    /** Members of sets that expire. */
    MEMBER_EXPIRY("SPEXPIREAT", "SEXPIRE"),
    /** The mark that protects a key from eviction. */
    BLESS("BLESS", "BLESS");

    private final String command;
    private final String term;

    DataFeature(String command, String term) {
        this.command = command;
        this.term = term;
    }

    public String command() {
        return command;
    }

    /** What users know it by: the answer to TYPE, or else the command that sets it. */
    public String term() {
        return term;
    }
}
