package org.clusterarium.views.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.check.ClusterObservation;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.check.SlotFinding;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.Diagnosis;
import org.clusterarium.model.health.HealthJudge;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.junit.jupiter.api.Test;

class ReportWriterTest {
    private static final NodeId MASTER = SampleDeployment.HOST02_6381;
    private static final NodeId REPLICA = SampleDeployment.HOST01_6382;
    private static final Finding LINK_DOWN = new ReplicationFinding.ReplicaLinkDown(REPLICA, MASTER);
    private static final Finding LOGIN = new ReplicationFinding.ReplicaLoginRefused(REPLICA, List.of(MASTER));

    @Test
    void aBrokenLinkHasTheButtonOfItsCause() {
        assertThat(cards(LINK_DOWN, LOGIN))
                .extracting(card -> card.action().orElseThrow().subject())
                .containsExactly("CONFIG SET masterauth", "CONFIG SET masterauth");
    }

    @Test
    void theLastCopyComesFirstAndNoButtonLetsItSync() {
        List<DoctorReport.Card> cards = cards(LINK_DOWN, LOGIN, new ReplicationFinding.LastCopy(REPLICA, 500, MASTER));

        assertThat(cards.getFirst().action()).contains(new FindingAction.Command(REPLICA, "BGSAVE", ""));
        assertThat(cards.subList(1, 3)).allSatisfy(card -> {
            assertThat(card.action()).isEmpty();
            assertThat(card.help()).startsWith("First save the keys of host01:6382");
        });
    }

    private static List<DoctorReport.Card> cards(Finding... findings) {
        DeploymentSnapshot now =
                new SampleDeployment(SampleDeployment.START).timeline().snapshotAt(SampleDeployment.START);
        Diagnosis diagnosis = new Diagnosis(
                now.timeMicros(),
                ClusterObservation.ofRecorded(now),
                List.of(findings),
                Map.of(),
                Optional.empty(),
                List.of(),
                now.sentinels(),
                Set.of(),
                true);
        return new ReportWriter(
                        Messages.of(DoctorView.class, "Doctor", Locale.ENGLISH),
                        ZoneOffset.UTC,
                        action -> true,
                        finding -> Optional.empty())
                .write(
                        diagnosis,
                        HealthJudge.verdict(diagnosis, now, Optional.empty(), AlarmSuppression.NONE),
                        NodeNames.of(now))
                .cards();
    }

    @Test
    void noCardAdvisesAPlainStartOfAMasterThatMayRetakeItsSlots() {
        List<DoctorReport.Card> cards = cards(
                LINK_DOWN,
                new MembershipFinding.NodeFailed(MASTER, List.of()),
                new ReplicationFinding.MayRetakeSlots(MASTER));

        assertThat(cards).hasSize(2);
        assertThat(cards.getFirst().help()).contains("[slot-<-id]");
    }

    @Test
    void aBrokenMoveCanBeRepairedOnceItsTargetAnswers() {
        assertThat(cards(new SlotFinding.MigrationTargetLost(MASTER, REPLICA, SlotSet.ALL))
                        .getFirst()
                        .action())
                .contains(new FindingAction.Repair());
    }
}
