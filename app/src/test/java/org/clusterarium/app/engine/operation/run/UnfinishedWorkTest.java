package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.operation.ServerTask;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A user leaves a relay on real servers, while the target has a key of an open slot. */
class UnfinishedWorkTest {
    /** A key of slot 0. */
    private static final String KEY = "{06S}";

    @AutoClose
    private final TestDeployment cluster = TestDeployment.cluster(2, 0, "--cluster-node-timeout", "600000");

    @AutoClose
    private final ServerGateway gateway =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);

    @Test
    void aCopyIsDeletedWhileTheSourceShowsThatItKeptTheSlot() {
        OperationState state = copyKey();

        new UnfinishedWork(gateway, state, now()).removeCopies(List.of());

        assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(0));
    }

    @Test
    void theOnlyCopyStaysAfterTheSourceHasDied() {
        OperationState state = copyKey();
        cluster.send(0, "DEL", KEY);
        cluster.send(0, "CLUSTER", "SETSLOT", "0", "MIGRATING", id(1).value());
        cluster.server(0).kill();

        new UnfinishedWork(gateway, state, now()).removeCopies(List.of());

        assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
    }

    @Test
    void theOnlyCopyStaysAfterTheSourceHasRestartedEmpty() {
        String runId = InfoReply.of(cluster.send(0, "INFO")).text("run_id").orElseThrow();
        OperationState state = copyKey().after(new OperationEvent.Identified(id(0), runId, Optional.empty()));
        cluster.server(0).kill();
        cluster.server(0).startAgain();
        UnfinishedWork work = new UnfinishedWork(gateway, state, now());

        work.removeCopies(List.of());

        assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
        assertThat(work.resumeOptions(RunnerOptions.DEFAULT).move().ownCopies()).isFalse();
    }

    @Test
    void aCopyStaysIfTheSourceHidesWhetherItHasRestarted() {
        OperationState state = copyKey().after(new OperationEvent.Identified(id(0), "earlier", Optional.empty()));
        cluster.send(0, "ACL", "SETUSER", "default", "-info");

        new UnfinishedWork(gateway, state, now()).removeCopies(List.of());

        assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
    }

    @Test
    void theOnlyCopyStaysAfterTheSourceHasRestartedWithAnEmptyAof() {
        OperationState state = copyKey().after(new OperationEvent.Identified(id(0), "earlier", Optional.empty()));
        cluster.server(0).kill();
        cluster.server(0).startAgainWith("--appendonly", "yes");

        new UnfinishedWork(gateway, state, now()).removeCopies(List.of());

        assertThat(cluster.send(1, "DBSIZE")).isEqualTo(new NodeReply.Int(1));
    }

    @Test
    void anAtomicMigrationOfSomeSlotsOfAStepIsCancelled() {
        try (TestDeployment modern = TestDeployment.cluster(TestServer.REDIS_8_6, 2, 0)) {
            ClusterTopology now = MergedView.of(ServerQuery.views(gateway, modern.addresses().stream()));
            NodeId source = new NodeId(modern.server(0).ask("CLUSTER", "MYID"));
            NodeId target = new NodeId(modern.server(1).ask("CLUSTER", "MYID"));
            PlanStep step = new PlanStep.MoveSlots(new SlotMove(source, target, SlotSet.ofSlots(List.of(0, 1))));
            Plan plan = new Plan(Plan.PlanKind.RESHARD, DeploymentIdentity.of(now), List.of(), List.of(step));
            OperationState begun =
                    OperationState.of(OperationJournals.prepare(plan, now, 2)).after(new OperationEvent.Begun(0));
            modern.send(0, "SET", KEY, "value");
            modern.send(0, "CONFIG", "SET", "rdb-key-save-delay", "60000000");
            modern.send(1, "CLUSTER", "MIGRATION", "IMPORT", "0", "0");
            UnfinishedWork work = new UnfinishedWork(gateway, begun, now);

            assertThat(work.cancel(work.runningMoves())).isEmpty();

            assertThat(ServerTask.list(modern.send(1, "CLUSTER", "MIGRATION", "STATUS", "ALL")))
                    .singleElement()
                    .matches(task -> task.state().isOver());
        }
    }

    private OperationState copyKey() {
        ClusterTopology before = now();
        cluster.send(0, "SET", KEY, "value");
        cluster.send(1, "CLUSTER", "SETSLOT", "0", "IMPORTING", id(0).value());
        NodeAddress target = cluster.addresses().get(1);
        assertThat(cluster.send(0, "MIGRATE", target.host(), Integer.toString(target.port()), KEY, "0", "5000", "COPY"))
                .isEqualTo(NodeReply.Text.OK);
        PlanStep step = new PlanStep.MoveSlots(new SlotMove(id(0), id(1), SlotSet.ofSlots(List.of(0))));
        Plan plan = new Plan(Plan.PlanKind.RESHARD, DeploymentIdentity.of(before), List.of(), List.of(step));
        return OperationState.of(OperationJournals.prepare(plan, before, 1)).after(new OperationEvent.Copying());
    }

    private NodeId id(int server) {
        return new NodeId(cluster.server(server).ask("CLUSTER", "MYID"));
    }

    private ClusterTopology now() {
        return MergedView.of(ServerQuery.views(gateway, cluster.addresses().stream()));
    }

    @Test
    void noRollbackLeadsToASourceThatHasLoadedOldCopies() {
        String runId = InfoReply.of(cluster.send(0, "INFO")).text("run_id").orElseThrow();
        OperationState state = copyKey().after(new OperationEvent.Identified(id(0), runId, Optional.empty()));
        MasterRestarts restarts = new MasterRestarts(gateway, 0);
        restarts.requireNoOldCopies(state, now());

        cluster.send(0, "SAVE");
        cluster.server(0).kill();
        cluster.server(0).startAgain();
        cluster.server(0).awaitLoaded();

        assertThatThrownBy(() -> restarts.requireNoOldCopies(state, now()))
                .hasMessageContaining("could bring old values back");
    }
}
