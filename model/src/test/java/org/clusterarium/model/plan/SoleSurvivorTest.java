package org.clusterarium.model.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.plan.Clusters.id;
import static org.clusterarium.model.plan.OutsideClusterTest.server;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.junit.jupiter.api.Test;

/** Server 1 is a replica of master 0, and has lost its link. Server 2 is another master, or a further replica. */
class SoleSurvivorTest {
    private static final PlanStep STOP = new PlanStep.Shutdown(id(1));

    private final Map<NodeId, ServerState> states = new HashMap<>(Map.of(id(1), state("slave", "old", 1_000)));
    private ClusterNode third = server(2, Optional.empty());

    @Test
    void newWritesOnARestartedMasterAreNoCopy() {
        states.put(id(0), state("master", "new", 20));
        assertThat(harm(STOP)).contains(PlanObstacle.LAST_COPY);

        states.put(id(0), state("master", "old", 20));
        assertThat(harm(STOP)).as("clients have deleted the keys").isEmpty();

        states.put(id(0), state("master", "new", 990));
        assertThat(harm(STOP)).as("it has loaded its snapshot").isEmpty();
    }

    @Test
    void aReplicaThatHidesItsKeysMayHaveSome() {
        states.put(id(0), state("master", "new", 0));
        states.put(id(1), ServerState.ofInfo(new NodeReply.Error("NOPERM")).orElseThrow());
        assertThat(harm(STOP)).contains(PlanObstacle.LAST_COPY);

        states.put(id(1), state("slave", "old", 0));
        assertThat(harm(STOP)).isEmpty();
    }

    @Test
    void aSiblingIsACopyButAnOwnReplicaIsNot() {
        states.put(id(2), state("slave", "old", 1_000));
        third = server(2, Optional.of(id(0)));
        assertThat(harm(STOP)).isEmpty();

        third = server(2, Optional.of(id(1)));
        assertThat(harm(STOP)).contains(PlanObstacle.LAST_COPY);
    }

    @Test
    void onlyAMasterWithTheSameHistoryIsACopy() {
        states.put(id(0), state("master", "new", 0));
        states.put(id(2), state("master", "old", 1_000));
        assertThat(harm(STOP)).isEmpty();

        states.put(id(2), state("master", "other", 1_000));
        assertThat(harm(STOP)).contains(PlanObstacle.LAST_COPY);
    }

    @Test
    void theLastCopyFollowsNoMasterThatIsSilentOrEmpty() {
        PlanStep follow = new PlanStep.Replicate(id(1), id(2));
        assertThat(harm(follow)).contains(PlanObstacle.UNREACHABLE);

        states.put(id(2), state("master", "other", 0));
        assertThat(harm(follow)).contains(PlanObstacle.MASTER_IS_EMPTY);

        states.put(id(0), state("master", "old", 1_000));
        assertThat(harm(follow)).isEmpty();
    }

    private Optional<ReasonCode> harm(PlanStep step) {
        ClusterTopology servers = new ClusterTopology(
                Shape.REPLICATION, List.of(server(0, Optional.empty()), server(1, Optional.of(id(0))), third));
        Plan plan = new Plan(Plan.PlanKind.UNDO, DeploymentIdentity.of(servers), List.of(), List.of(step));
        return new SoleSurvivor(plan, servers, node -> Optional.ofNullable(states.get(node)))
                .harmedBy(step)
                .map(Reason::what);
    }

    private static ServerState state(String role, String history, long keys) {
        return ServerState.of(
                NodeInfo.parse("role:" + role + "\nmaster_replid:" + history + "\ndb0:keys=" + keys), false);
    }
}
