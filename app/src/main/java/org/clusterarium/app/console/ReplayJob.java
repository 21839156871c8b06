package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.simulator.virtual.VirtualRun;
import org.clusterarium.views.chaos.StoryFormatter;
import org.clusterarium.views.chaos.StorySentence;

/** A scenario without a window: what happened, and a hash by which two runs can be compared. */
public final class ReplayJob {
    private static final String NAME = "replay";

    private final Jobs.Console console;

    public ReplayJob(Jobs.Console console) {
        this.console = console;
    }

    public int run(Scenario scenario, int seconds) {
        long until = TimeUnit.SECONDS.toMicros(seconds)
                + (scenario.moments().isEmpty()
                        ? 0
                        : scenario.moments().getLast().atMicros());
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options(NAME, scenario));
        lab.runTo(until);
        List<StorySentence> story = new StoryFormatter(Locale.ENGLISH)
                .sentences(FailoverStory.latest(lab.timeline(), lab.nowMicros()), lab.latest());
        String trace = VirtualRun.trace(scenario, until);
        console.tell(() -> json(story, lab.latest().probe(), trace), () -> {
            story.forEach(sentence -> console.out()
                    .printf(Locale.ROOT, "%8.3f s  %s%n", sentence.sinceFaultMicros() / 1e6, sentence.text()));
            ProbeReport writes = lab.latest().probe();
            console.out().printf("%d writes were acknowledged, %d refused.%n", writes.acknowledged(), writes.refused());
            console.out().println("trace " + trace);
        });
        return 0;
    }

    private static ObjectNode json(List<StorySentence> story, ProbeReport writes, String trace) {
        ObjectNode json = new ObjectMapper().createObjectNode();
        ArrayNode lines = json.putArray("story");
        story.forEach(sentence -> lines.addObject()
                .put("sinceFaultMicros", sentence.sinceFaultMicros())
                .put("text", sentence.text()));
        json.put("acknowledged", writes.acknowledged());
        json.put("refused", writes.refused());
        json.put("traceHash", trace);
        return json;
    }
}
