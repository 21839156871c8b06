package org.clusterarium.app.engine.monitor.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.trace.ShardHistory;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;
import org.clusterarium.simulator.virtual.VirtualLab;
import org.clusterarium.views.chaos.Narrator;
import org.clusterarium.views.scene.Actor;
import org.clusterarium.views.scene.Focus;
import org.clusterarium.views.scene.Hearsay;
import org.clusterarium.views.scene.LiveScene;
import org.clusterarium.views.scene.Moment;
import org.clusterarium.views.scene.StepPace;
import org.clusterarium.views.scene.Viewport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While playback rests at a step of a Sentinel failover, the picture is neither ahead of its caption nor behind it. */
class ExplainedSentinelsTest {
    private static final long SECOND = 1_000_000;

    private final Narrator narrator = new Narrator(Locale.ENGLISH);

    private static Timeline failover(long seed) {
        return failedOver(seed).timeline();
    }

    private static VirtualLab failedOver(long seed) {
        VirtualLab lab = VirtualLab.form(new VirtualLab.Options("test", Scenario.of(LabOptions.SENTINELS, seed)));
        lab.runFor(5 * SECOND);
        lab.inject(new Fault.KillHost("host01"));
        lab.runFor(30 * SECOND);
        return lab;
    }

    private Narrator.Line line(Timeline timeline, String words) {
        return narrator.explained(timeline, 0).stream()
                .filter(line -> line.sentence().text().contains(words))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theFirstSuspicionNamesOneSentinel(long seed) {
        Timeline timeline = failover(seed);
        long micros = line(timeline, "SDOWN").timeMicros();

        assertThat(narrator.say(timeline, micros, Optional.of(new StepPace.Step(micros, 0)))
                        .now())
                .matches("S[23]: master A seems down.*");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theRecordedMasterIsDrawnAsAMaster(long seed) {
        Timeline timeline = failover(seed);
        DeploymentSnapshot shown =
                timeline.snapshotAt(line(timeline, "is recorded as").timeMicros());

        assertThat(shown.topology().masters()).anyMatch(master -> shown.answers(master.id()));
    }

    @Test
    void thePictureShowsTheCandidateAndItsVoteOnlyWithTheirCaptions() {
        VirtualLab lab = failedOver(1);

        assertThat(sentinelsAt(lab, "ODOWN")).contains("odown").doesNotContain("candidate");
        assertThat(sentinelsAt(lab, "asked to lead")).contains("candidate").doesNotContain("votes");
        assertThat(sentinelsAt(lab, "voted for")).contains("1 of 2 votes");
    }

    private String sentinelsAt(VirtualLab lab, String caption) {
        long micros = line(lab.timeline(), caption).timeMicros();
        Moment moment = Moment.of(lab, micros, new ShardHistory(lab.timeline()).at(micros));
        return new LiveScene(moment, Hearsay.NONE, Focus.NONE, new Viewport(920, 440, Locale.ENGLISH, true, true))
                .actors().stream()
                        .filter(actor -> actor.kind() == Actor.Kind.SENTINEL)
                        .map(actor -> actor.role().text() + ", " + actor.note().text())
                        .collect(Collectors.joining("; "));
    }
}
