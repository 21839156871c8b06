package org.clusterarium.app.engine.operation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.operation.RunnerOptions;
import org.clusterarium.app.engine.operation.ServerQuery;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.operation.OperationState;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica replaces the source of a stopped move on real servers. Its values may win only if that source has not restarted before. */
@Tag("slow")
class ReplacedSourceTest {
    /** A key of slot 0. */
    private static final String KEY = "{06S}";

    @AutoClose
    private final TestDeployment cluster = TestDeployment.cluster(2, 1, "--cluster-node-timeout", "600000");

    @AutoClose
    private final ServerGateway gateway =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);

    private final MasterRestarts restarts = new MasterRestarts(gateway, System.currentTimeMillis());
    private final RedisProcess source = cluster.server(0);
    private RedisProcess replica;
    private OperationState state;

    @BeforeEach
    void beginMove() {
        ClusterTopology before = now();
        NodeId replicaId = before.replicasOf(id(source)).getFirst().id();
        replica = cluster.servers().stream()
                .filter(server -> id(server).equals(replicaId))
                .findFirst()
                .orElseThrow();
        source.send("SET", KEY, "old");
        source.send("SAVE");
        source.send("SET", KEY, "new");
        awaitCopy();
        InfoReply info = InfoReply.of(source.send("INFO"));
        SlotMove move = new SlotMove(id(source), id(cluster.server(1)), SlotSet.ofSlots(List.of(0)));
        List<PlanStep> steps = List.of(new PlanStep.MoveSlots(move));
        Plan plan = new Plan(Plan.PlanKind.RESHARD, DeploymentIdentity.of(before), List.of(), steps);
        state = OperationState.of(OperationJournals.prepare(plan, before, 1))
                .after(new OperationEvent.Identified(
                        id(source), info.text("run_id").orElseThrow(), info.text("master_replid")));
    }

    @Test
    void theSuccessorOfAPlainFailoverIsTrusted() {
        failOver();

        assertThat(replacesCopies()).isTrue();
        assertThat(restarts.doubts(state, now(), false)).isEmpty();
        restarts.requireNoOldCopies(state, now());
    }

    @Test
    void aSuccessorThatHasCopiedAnOlderFileIsNotTrustedDespiteItsAof() {
        replica.send("CONFIG", "SET", "appendonly", "yes");
        source.kill();
        source.startAgain();
        awaitCopy();
        failOver();

        assertThat(replacesCopies()).isFalse();
        assertThat(restarts.doubts(state, now(), false)).hasSize(1);
        assertThatThrownBy(() -> restarts.requireNoOldCopies(state, now()))
                .hasMessageContaining("could bring old values back");
    }

    private boolean replacesCopies() {
        return new UnfinishedWork(gateway, state, now())
                .resumeOptions(RunnerOptions.DEFAULT)
                .move()
                .ownCopies();
    }

    private void awaitCopy() {
        Await.until("the replica has the source's data", () -> {
            InfoReply copy = InfoReply.of(replica.send("INFO"));
            InfoReply original = InfoReply.of(source.send("INFO"));
            return copy.text("master_link_status").orElse("").equals("up")
                    && copy.text("master_replid").equals(original.text("master_replid"))
                    && copy.number("master_repl_offset").equals(original.number("master_repl_offset"));
        });
    }

    private void failOver() {
        NodeId replaced = id(source);
        replica.send("CLUSTER", "FAILOVER", "TAKEOVER");
        Await.until(
                "the source follows its replica",
                () -> now().node(replaced).orElseThrow().isReplica());
    }

    private static NodeId id(RedisProcess server) {
        return new NodeId(server.ask("CLUSTER", "MYID"));
    }

    private ClusterTopology now() {
        return MergedView.of(ServerQuery.views(gateway, cluster.addresses().stream()));
    }
}
