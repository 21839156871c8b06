package org.clusterarium.views.chaos;

/**
 * The sentence under the picture.
 *
 * @param now what happens, as it is seen
 * @param next what it waits for, or what it leads to: may answer the question of a lesson; empty if there is nothing to tell
 */
public record MomentSentence(String now, String next) {
    public static final MomentSentence NONE = new MomentSentence("", "");

    /** Returns both parts as one text. Chinese sentences follow each other without a blank. */
    public String whole() {
        return next.isEmpty() || !now.endsWith(".") ? now + next : now + " " + next;
    }
}
