package org.clusterarium.app.console;

import java.util.List;
import org.clusterarium.views.chaos.StorySentence;

/** A sentence of a failover story in JSON. */
public record StoryLine(long sinceFaultMicros, String text) {
    public static List<StoryLine> of(List<StorySentence> story) {
        return story.stream()
                .map(sentence -> new StoryLine(sentence.sinceFaultMicros(), sentence.text()))
                .toList();
    }
}
