package org.clusterarium.views.chaos;

import org.clusterarium.model.trace.StoryKind;

/**
 * One sentence of a failover story.
 *
 * @param sinceFaultMicros time since the fault that began the story
 * @param time the same as text, e.g. {@code 5.02 s}
 * @param text the sentence
 * @param mood its colour; the sentence says the same
 * @param kind of its first step
 * @param why the reason for the step, for a newcomer; empty if it needs none, or an earlier sentence has given it
 */
public record StorySentence(long sinceFaultMicros, String time, String text, Mood mood, StoryKind kind, String why) {
    /** What a step means for the cluster. */
    public enum Mood {
        BAD,
        WORRYING,
        GOOD,
        NEUTRAL
    }
}
