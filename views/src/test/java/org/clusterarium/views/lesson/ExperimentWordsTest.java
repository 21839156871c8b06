package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.clusterarium.model.check.StatusLight;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.lesson.Experiment;
import org.clusterarium.model.lesson.ExperimentRun;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

class ExperimentWordsTest {
    private static final long NOW = SampleDeployment.START;

    private final SampleDeployment lab = new SampleDeployment(NOW);
    private final ExperimentWords words = new ExperimentWords(Locale.ENGLISH);

    private DeploymentSnapshot afterLosing(long writes, ProbeReport.Outage... outages) {
        return snapshot(NOW, new ProbeReport(9_000, 0, OptionalLong.of(writes), List.of(outages)));
    }

    private DeploymentSnapshot afterRefusing(long micros, long writes, ProbeReport.Outage... outages) {
        return snapshot(micros, new ProbeReport(9_000, writes, OptionalLong.empty(), List.of(outages)));
    }

    private DeploymentSnapshot snapshot(long micros, ProbeReport probe) {
        DeploymentSnapshot calm = lab.timeline().snapshotAt(NOW);
        return new DeploymentSnapshot(
                micros, calm.topology(), calm.hosts(), calm.nodes(), calm.health(), probe, calm.views());
    }

    private ExperimentRun healingAfter(DeploymentSnapshot... snapshots) {
        RecordedTimeline past = new RecordedTimeline();
        List.of(snapshots).forEach(past::append);
        return new ExperimentRun(Experiment.read("heal", 1), lab::nodes, past, NOW);
    }

    @Test
    void writesThatAnEarlierExperimentHasLostDoNotCount() {
        ExperimentRun run = healingAfter(afterLosing(1_035));

        assertThat(run.result(afterLosing(1_035), NOW).lost()).hasValue(0);
        assertThat(words.outcome(run.result(afterLosing(1_040), NOW))).contains("5 acknowledged writes were lost.");
    }

    @Test
    void aLossInABrokenLabCountsForTheExperimentThatHealsIt() {
        DeploymentSnapshot broken =
                afterLosing(1_038, new ProbeReport.Outage(new SlotRange(0, 99), NOW, OptionalLong.empty()));
        assertThat(StatusLight.lostWrites(broken)).isEmpty();

        ExperimentRun run = healingAfter(afterLosing(1_035), broken);

        assertThat(run.result(afterLosing(1_040), NOW).lost()).hasValue(5);
    }

    @Test
    void theLengthOfAnOutageAndItsRefusedWritesCoverTheSamePeriod() {
        long began = NOW - 30_000_000;
        ProbeReport.Outage lasting = new ProbeReport.Outage(new SlotRange(0, 99), began, OptionalLong.empty());
        ExperimentRun run = healingAfter(afterRefusing(began, 500), afterRefusing(NOW, 30_500, lasting));

        long end = NOW + 2_000_000;
        ProbeReport.Outage over = new ProbeReport.Outage(lasting.slots(), began, OptionalLong.of(end));
        assertThat(words.outcome(run.result(afterRefusing(end, 32_500, over), end)))
                .contains("Writes to some slots stopped for 32.0 s.", "32,000 writes were refused.");
    }

    @Test
    void theFaultOfASingleNodeIsListed() {
        Experiment experiment = Experiment.read("kill host03 node 2\nheal", 1);
        ExperimentRun run = new ExperimentRun(experiment, lab::nodes, lab.timeline(), NOW);

        run.advance(afterLosing(0), lab.timeline(), NOW);
        run.advance(afterLosing(0), lab.timeline(), NOW);

        assertThat(words.faults(experiment, run)).containsSubsequence("node 2 of host03", "all faults ended");
    }
}
