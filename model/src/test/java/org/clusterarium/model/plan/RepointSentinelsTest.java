package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.observe.SentinelViews;
import org.clusterarium.model.plan.ClusterPicture.Watching;
import org.clusterarium.model.preview.MoveRates;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Sentinels;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;

/** The server on host 2 is the master, but some Sentinels name the one on host 1. */
class RepointSentinelsTest {
    private static final NodeId OLD = AddressId.of(Sentinels.server(1));
    private static final NodeId MASTER = AddressId.of(Sentinels.server(2));
    private static final ClusterTopology BEFORE = MergedView.of(SentinelViews.of(new Sentinels(3).reports()));
    private static final ClusterTopology SPLIT = BEFORE.with(BEFORE.nodes().stream()
            .map(node -> node.id().equals(MASTER) ? node.asMaster(SlotSet.EMPTY) : node)
            .toList());

    @Test
    void onlyThoseThatDifferChangeAndAllOfThemForgetFirst() {
        Plan plan = repoint(picture(new Sentinels(3).switched(2)));

        assertThat(plan.steps().subList(0, 2))
                .extracting(step -> ((SentinelStep.Remove) step).sentinel())
                .containsExactly(Sentinels.sentinel(1), Sentinels.sentinel(3));
        assertThat(plan.steps())
                .filteredOn(SentinelStep.Monitor.class::isInstance)
                .containsExactly(
                        new SentinelStep.Monitor(Sentinels.NAME, Sentinels.server(2), 2, Sentinels.sentinel(1)),
                        new SentinelStep.Monitor(Sentinels.NAME, Sentinels.server(2), 2, Sentinels.sentinel(3)));
    }

    @Test
    void anUndoRestoresTheTimesThatRemoveDeletes() {
        Plan plan = SentinelPlanner.remove(picture(new Sentinels(1)), Sentinels.NAME);

        assertThat(UndoPlanner.undo(plan, SPLIT).plan().steps().stream().skip(1))
                .extracting(step -> ((SentinelStep.Set) step).option())
                .containsExactly("down-after-milliseconds", "failover-timeout", "parallel-syncs");
    }

    @Test
    void aSilentSentinelAndTheRunningOldMasterAreRisks() {
        ClusterPicture picture = picture(new Sentinels(3).dead(3));

        assertThat(PlanPreview.of(repoint(picture), picture, MoveRates.DEFAULT).risks())
                .containsExactly(
                        new Risk.SentinelKeepsMaster("10.0.0.3:26379", MASTER),
                        new Risk.MasterLeftBehind(OLD, MASTER, 0, 0),
                        new Risk.SentinelsStartAnew(MASTER, Sentinels.NAME));
    }

    @Test
    void aFailoverIsNotInterrupted() {
        assertThatThrownBy(() -> repoint(picture(new Sentinels(3).failingOver("wait_promotion"))))
                .hasMessageContaining("failing mymaster over");
    }

    @Test
    void thePlanIsBlockedOnceItsMasterIsSilentOrAReplica() {
        Plan plan = repoint(picture(new Sentinels(3)));

        assertThat(PlanStaleness.of(plan, SPLIT, any -> true).isBlocking()).isFalse();
        assertThat(PlanStaleness.of(plan, SPLIT, OLD::equals).isBlocking()).isTrue();
        assertThat(PlanStaleness.of(plan, BEFORE, any -> true).isBlocking()).isTrue();
    }

    private static Plan repoint(ClusterPicture picture) {
        return SentinelPlanner.repoint(picture, Sentinels.NAME, MASTER);
    }

    private static ClusterPicture picture(Sentinels sentinels) {
        return new ClusterPicture(
                SPLIT,
                FailureDomains.NONE,
                Map.of(OLD, ServerState.UNKNOWN, MASTER, ServerState.UNKNOWN),
                ClusterPicture.of(SPLIT).figures(),
                Watching.by(sentinels.reports()));
    }
}
