package org.clusterarium.views.chaos;

import org.clusterarium.model.trace.StoryKind;

/**
 * One sentence of the story of a failover or a change.
 *
 * @param sinceFaultMicros time since the fault or the step that began the story
 * @param time the same as text, e.g. {@code 5.02 s}
 * @param text the sentence
 * @param mood its colour; the sentence says the same
 * @param kind of its first step: a {@link StoryKind}, or a {@link ChangeStep.Kind}
 * @param why the reason for the step, for a newcomer; empty if it needs none, or an earlier sentence has given it
 * @param event what a Sentinel has published, such as {@code +sdown}; otherwise empty
 */
public record StorySentence(
        long sinceFaultMicros, String time, String text, Mood mood, Enum<?> kind, String why, String event) {

    /** A sentence that is not about an event of a Sentinel. */
    public StorySentence(long sinceFaultMicros, String time, String text, Mood mood, Enum<?> kind, String why) {
        this(sinceFaultMicros, time, text, mood, kind, why, "");
    }

    StorySentence withTime(String other) {
        return new StorySentence(sinceFaultMicros, other, text, mood, kind, why, event);
    }

    /** What a step means for the cluster. */
    public enum Mood {
        BAD,
        WORRYING,
        GOOD,
        NEUTRAL
    }
}
