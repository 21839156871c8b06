package org.clusterarium.views.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.views.SampleCrowd;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class ClientLineTest {
    private static final Messages TEXTS = Messages.of(TopologyView.class, "Topology", Locale.ENGLISH);

    private final DeploymentSnapshot served =
            new SampleDeployment(SampleDeployment.END).timeline().snapshotAt(SampleDeployment.BOOT);

    @Test
    void lostWritesAreReportedThoughAllIsServedAgain() {
        ClientLine line = ClientLine.of(served, false, 0, TEXTS).orElseThrow();

        assertThat(line.hasLost()).isTrue();
        assertThat(line.wordings().getFirst()).endsWith("3 acknowledged writes were lost");
        assertThat(line.wordings()).filteredOn(text -> !text.isEmpty()).allMatch(text -> text.matches(".*3 .*lost"));
    }

    @Test
    void anEarlierCheckSaysNothingWhileSlotsAreAway() {
        ProbeReport.Outage running = new ProbeReport.Outage(new SlotRange(100, 199), 0, OptionalLong.empty());
        ProbeReport probe = new ProbeReport(100, 7, OptionalLong.of(0), List.of(running));
        DeploymentSnapshot snapshot =
                new DeploymentSnapshot(1, served.topology(), served.hosts(), served.nodes(), served.health(), probe);

        assertThat(ClientLine.of(snapshot, false, 0, TEXTS)
                        .orElseThrow()
                        .wordings()
                        .getFirst())
                .isEqualTo("100 acknowledged · 7 refused · losses not counted yet");
    }

    @Test
    void anEarlierCheckSaysNothingWhileTheNetworkIsCut() {
        assertThat(ClientLine.of(served, true, 0, TEXTS)
                        .orElseThrow()
                        .wordings()
                        .getFirst())
                .endsWith("losses not counted yet");
    }

    @Test
    void writesThatWereLostEarlierStayInSightInTheNextFault() {
        ClientLine line = ClientLine.of(served, true, 3, TEXTS).orElseThrow();

        assertThat(line.hasLost()).isTrue();
        assertThat(line.wordings().getFirst()).endsWith("≥ 3 lost");
    }

    @Test
    void realServersHaveNoClient() {
        assertThat(ClientLine.of(new SampleCrowd(20).snapshot(SampleCrowd.START), false, 0, TEXTS))
                .isEmpty();
    }

    @Test
    void theLastCountBelongsToTheMomentSoThatItOutlivesAPicture() {
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        assertThat(moment.lostBefore()).isEqualTo(3);

        moment.seek(SampleDeployment.START);
        assertThat(moment.lostBefore()).isZero();
    }

    @Test
    void theLastCountOutlivesAVisitToAnotherDeployment() {
        SampleDeployment lab = new SampleDeployment(SampleDeployment.END);
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(lab));
        long later = SampleDeployment.END + 1_000_000;
        ProbeReport uncounted = new ProbeReport(100, 7, OptionalLong.empty(), List.of());
        ((RecordedTimeline) lab.timeline())
                .append(new DeploymentSnapshot(
                        later, served.topology(), served.hosts(), served.nodes(), served.health(), uncounted));
        lab.setNow(later);

        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        assertThat(moment.lostBefore()).isZero();
        moment.deployment().set(Optional.of(lab));

        assertThat(moment.lostBefore()).isEqualTo(3);
    }
}
