package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.clusterarium.app.engine.operation.run.OperationJournals;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.operation.Operation;
import org.clusterarium.model.operation.OperationEvent;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Troubles around a failover of real servers that have neither a cluster nor Sentinels. */
@Tag("slow")
class UnwatchedFailoverTest {
    @TempDir
    private Path folder;

    @AutoClose
    private final TestDeployment group = TestDeployment.replicated(TestServer.REDIS_7, 2);

    private final RedisProcess master = group.server(0);
    private final RedisProcess replica = group.server(1);

    @Test
    void aRollbackWaitsForTheFailoverThatTheMasterStillRuns() throws IOException {
        Commands commands = new Commands(folder);
        beginJournal(commands);
        beginFailoverToALaggingReplica(4_000);

        commands.execute("cluster", "resume", name(master), "--roll-back", "--yes");

        assertThat(master.ask("INFO", "replication"))
                .as(commands.said())
                .contains("role:master", "master_failover_state:no-failover");
        Await.until("the replica follows", () -> replica.ask("INFO").contains("master_link_status:up"));
    }

    @Test
    void aRollbackIsRefusedWhileTheFailoverGoesOn() throws IOException {
        Commands commands = new Commands(folder);
        beginJournal(commands);
        beginFailoverToALaggingReplica(60_000);

        assertThat(commands.execute("cluster", "resume", name(master), "--roll-back", "--yes"))
                .as(commands.said())
                .isNotZero();

        assertThat(commands.said()).contains(name(master) + " still runs FAILOVER");
        replica.kill();
        master.ask("FAILOVER", "ABORT");
        commands.execute("cluster", "resume", name(master), "--roll-back", "--yes");
        assertThat(commands.said()).doesNotContain("still runs FAILOVER");
        assertThat(master.ask("SET", "again", "1")).isEqualTo("OK");
    }

    @Test
    void theCheckNoticesAFailoverThatHoldsBackWrites() {
        Commands commands = new Commands(folder);
        beginFailoverToALaggingReplica(60_000);

        assertThat(commands.execute("cluster", "check", name(master))).isOne();

        assertThat(commands.said()).contains("Clients that write to master " + name(master) + " wait");
    }

    @Test
    void theCheckDoesNotAdviseALoginThatWouldDeleteTheLastCopy() {
        Commands commands = new Commands(folder);
        master.ask("SET", "only", "copy");
        Await.until("the key has arrived", () -> replica.ask("GET", "only").equals("copy"));
        group.server(2).kill();
        replica.ask("CONFIG", "SET", "masterauth", "wrong");
        commands.execute("cluster", "check", name(master));
        assertThat(commands.said()).contains("cannot log in");
        master.kill();
        master.startAgain();

        commands.execute("cluster", "check", name(master), name(replica));

        assertThat(commands.said()).contains("lacks the data of").doesNotContain("cannot log in");
    }

    @Test
    void aReplicaThatRefusesTheLoginLeavesTheRolesUnverified() {
        Commands commands = new Commands(folder);
        group.server(2).ask("CONFIG", "SET", "requirepass", "other");

        commands.execute("cluster", "failover", name(master), name(replica), "--yes");

        assertThat(commands.said())
                .contains(name(group.server(2)) + " gave no usable answer")
                .doesNotContain("report the planned roles");
    }

    /** As this program leaves it if it is killed right after it has sent FAILOVER. */
    private void beginJournal(Commands commands) throws IOException {
        Path file = folder.resolve("plan.json");
        commands.execute("cluster", "failover", name(master), name(replica), "--dry-run", "--save", file.toString());
        Optional<NodeId> followed = Optional.of(AddressId.of(master.address()));
        ClusterTopology before = new ClusterTopology(
                Shape.REPLICATION,
                List.of(node(master, Optional.empty()), node(replica, followed), node(group.server(2), followed)));
        Operation operation = OperationJournals.prepare(PlanStore.load(file), before, 1);
        try (JournalFile journal =
                new OperationJournals(folder.resolve("state").resolve("operations"), problem -> {}).begin(operation)) {
            journal.append(new OperationEvent.Begun(0), System.currentTimeMillis());
        }
    }

    /** The replica applies no writes for this time. Then the roles swap. */
    private void beginFailoverToALaggingReplica(int lagMillis) {
        replica.ask("CLIENT", "PAUSE", String.valueOf(lagMillis), "WRITE");
        master.ask("SET", "late", "1");
        String port = String.valueOf(replica.address().port());
        assertThat(master.ask("FAILOVER", "TO", replica.address().host(), port)).isEqualTo("OK");
    }

    private static ClusterNode node(RedisProcess server, Optional<NodeId> master) {
        NodeAddress address = server.address().withoutBus();
        NodeFlag role = master.isPresent() ? NodeFlag.REPLICA : NodeFlag.MASTER;
        return ClusterNode.of(AddressId.of(address), address, role, master, SlotSet.EMPTY);
    }

    private static String name(RedisProcess server) {
        return server.address().hostAndPort();
    }
}
