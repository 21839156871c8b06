package org.clusterarium.model.lesson;

/** What an author can get wrong in a lesson, an experiment or a challenge. The window has a translation of each sentence. */
public enum Mistake {
    UNKNOWN_WORD("'{0}' is not known. Known are: {1}"),
    UNKNOWN_CONDITION("An experiment cannot wait for '{0}'. Known are: {1}"),
    UNKNOWN_HOST("This lab has no host '{0}'. Its hosts are: {1}"),
    WORD_COUNT("One word is expected here, not {0}"),
    NO_NUMBER("'{0}' is no whole number"),
    SYNTAX("Possible lines: {0}"),
    SYNTAX_IN_SECONDS("Possible lines: {0}. Times are in seconds"),
    SYNTAX_IN_MILLIS("Possible lines: {0}. Times are in milliseconds"),
    NO_EXPECTATION("A challenge ends with a line such as 'expect writes stop'"),
    MOVE_COUNT("'{0}' is no number from 0 to 99"),
    NO_MOVE("'{0}' is no move. Write a line such as 'allow kill'"),
    NEEDS_SIMULATION("A challenge needs a simulation: write 'clock: virtual'"),
    ANSWER_SYNTAX("An answer is written '[( )] text', and the right one '[(X)] text'"),
    RIGHT_ANSWERS("One answer must be right, not {0}"),
    NO_HEADING("The first page needs a heading: '## …'"),
    NO_TITLE("A lesson needs a title, '# …', and a page, '## …'"),
    UNKNOWN_LAB("lab is 'cluster', 'sentinel', 'replication' or 'servers', not '{0}'"),
    SETTING_NO_NUMBER("{0} is a whole number, not '{1}'"),
    SETTING_OUT_OF_RANGE("{0} must be {1} to {2}, not {3}"),
    /** A wrong image, formula or value. Its only fact is a sentence in English. */
    OTHER("{0}");

    private final String sentence;

    Mistake(String sentence) {
        this.sentence = sentence;
    }

    /** The sentence in English, with {@code {0}} … in the places of its facts. */
    public String sentence() {
        return sentence;
    }
}
