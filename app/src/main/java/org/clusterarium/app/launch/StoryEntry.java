package org.clusterarium.app.launch;

import java.util.List;
import org.clusterarium.views.chaos.StorySentence;

/** A sentence of a failover story in JSON. */
public record StoryEntry(long sinceFaultMicros, String text) {
    public static List<StoryEntry> of(List<StorySentence> story) {
        return story.stream()
                .map(sentence -> new StoryEntry(sentence.sinceFaultMicros(), sentence.text()))
                .toList();
    }
}
