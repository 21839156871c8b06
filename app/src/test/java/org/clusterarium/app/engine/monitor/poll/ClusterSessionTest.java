package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.availability.Cause;
import org.clusterarium.model.deployment.ClusterGateway.OwnCommands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.topology.AddressId;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeFlag;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.trace.Disruption;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterSessionTest {
    @Test
    void aRealClusterIsFoundThroughOneSeedAndItsFailoverIsSeen() {
        try (TestDeployment servers = TestDeployment.cluster(3, 1)) {
            try (ClusterSession session = observe(servers.server(1).address())) {
                Await.until("the cluster is whole", () -> isWhole(session.latest()));
                assertThat(session.latest().topology().masters()).hasSize(3);
                // the first poll knows no node if the seed answers late
                assertThat(session.timeline().snapshots(0, Long.MAX_VALUE).stream()
                                .filter(poll -> !poll.nodes().isEmpty())
                                .findFirst()
                                .orElseThrow()
                                .nodes()
                                .values())
                        .as("nobody is told to be silent who was not asked yet")
                        .hasSize(4)
                        .allMatch(NodeStatus::reachable);
                ClusterNode replica = nodeAt(session.latest(), servers.server(3).address());
                Await.until(
                        "the replica is linked",
                        () -> status(session.latest(), replica).masterLinkUp());
                assertThat(status(session.latest(), replica).version()).startsWith("redis ");
                assertThat(status(session.latest(), replica).lagBytes()).isPresent();

                servers.server(0).kill();
                Await.until("slots are without owner", () -> !isWhole(session.latest()));
                ClusterNode dead = nodeAt(session.latest(), servers.server(0).address());
                Await.until(
                        "the replica was promoted",
                        () -> isCovered(session.latest())
                                && session.latest()
                                        .topology()
                                        .node(replica.id())
                                        .orElseThrow()
                                        .isMaster());
                NodeStatus last = status(session.latest(), dead);
                assertThat(last.reachable()).isFalse();
                assertThat(last.asOfMicros())
                        .isPositive()
                        .isLessThan(session.latest().timeMicros());
                assertThat(last.version()).startsWith("redis ");
                assertThat(Disruption.upTo(session.timeline(), Long.MAX_VALUE))
                        .anyMatch(outage -> outage.has(Cause.LOST)
                                && outage.masters().contains(dead.id())
                                && outage.slots().size() < HashSlot.COUNT);
                Await.until(
                        "the death is known",
                        () -> nodeAt(session.latest(), dead.address()).has(NodeFlag.FAIL));
            }
        }
    }

    @Test
    void commandsOfThisProgramAreNotTakenForThoseOfClients() {
        try (TestDeployment servers = TestDeployment.cluster(1, 0);
                ServerGateway gateway =
                        new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);
                ClusterSession session = observe(servers.server(0).address(), gateway)) {
            List<Double> rates = new CopyOnWriteArrayList<>();
            session.onSnapshot(snapshot -> snapshot.nodes().values().forEach(node -> rates.add(node.opsPerSecond())));
            List<NodeCommand> questions = Collections.nCopies(100, NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", "1"));
            Await.until("it was asked much during some polls", () -> {
                gateway.sendAll(servers.server(0).address(), questions)
                        .toCompletableFuture()
                        .join();
                return rates.size() > 5;
            });
            assertThat(rates.subList(1, rates.size())).allMatch(rate -> rate < 100);

            OwnCommands before = gateway.ownCommands(servers.server(0).address());
            gateway.forPolling().ask(servers.server(0).address(), NodeCommand.of("CLUSTER", "GETSLOTMIGRATIONS"));
            assertThat(gateway.ownCommands(servers.server(0).address()).since(before))
                    .as("a check moves no keys")
                    .isPositive();

            Await.until("nobody can tell during an atomic migration", () -> {
                gateway.send(servers.server(0).address(), NodeCommand.of("CLUSTER", "GETSLOTMIGRATIONS"))
                        .toCompletableFuture()
                        .join();
                return rates.getLast().isNaN();
            });
            Await.until("then it is known again", () -> rates.getLast() < 100);
        }
    }

    @Test
    void withoutAnyNodeThereIsAnEmptyPictureAndNoError() {
        try (ClusterSession session = observe(NodeAddress.of("127.0.0.1", FreePorts.next(1)))) {
            Await.until("a poll is over", () -> session.latest().timeMicros() > 0);
            assertThat(session.latest().topology().nodes()).isEmpty();
            assertThat(session.latest().health().ok()).isFalse();
        }
    }

    @Test
    void aNameCanChangeWithTheLanguageOfTheWindow() {
        try (ClusterSession session = observe(NodeAddress.of("127.0.0.1", FreePorts.next(1)))) {
            assertThat(session.name()).isEqualTo("test");
            AtomicReference<String> name = new AtomicReference<>("three hosts");
            session.setNameSupplier(name::get);
            name.set("三台主机");
            assertThat(session.name()).isEqualTo("三台主机");
        }
    }

    @Test
    void aServerThatHangsIsSilentFromItsFirstUnansweredQuestionLongBeforeTheTimeout() {
        GatewayLimits patient = GatewayLimits.DEFAULT.withCommandTimeout(Duration.ofHours(1));
        try (TestDeployment servers = TestDeployment.cluster(2, 0, "--cluster-node-timeout", "600000");
                ClusterSession session = observe(
                        servers.server(1).address(),
                        new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, patient))) {
            Await.until("the cluster is whole", () -> isWhole(session.latest()));
            NodeId hung = nodeAt(session.latest(), servers.server(0).address()).id();

            servers.send(0, "CLIENT", "PAUSE", "600000", "ALL");
            Await.until("it is silent", () -> !session.latest().answers(hung));

            long start = FailoverStory.latest(session.timeline(), Long.MAX_VALUE)
                    .orElseThrow()
                    .startMicros();
            assertThat(session.timeline().snapshotAt(start + 900_000).answers(hung))
                    .as("the story begins before a snapshot shows the silence")
                    .isTrue();
            servers.server(0).kill();
        }
    }

    @Test
    void theEndOfAServerIsSeenWithoutWaitingForTheNextPoll() {
        Duration never = Duration.ofHours(1);
        try (RedisProcess server = RedisProcess.start();
                ClusterSession session = observe(
                        server.address(),
                        new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT),
                        new PollRhythm(never, never, never, Duration.ofSeconds(10)))) {
            NodeId id = AddressId.of(server.address());
            Await.until("it answers", () -> session.latest().answers(id));
            Await.until(
                    "the connection has worked for a while",
                    () -> server.ask("CLIENT", "LIST")
                            .lines()
                            .anyMatch(client -> client.matches(".*name=\\S+ age=([2-9]|\\d\\d+) .*")));

            server.kill();

            Await.until("it is silent", () -> !session.latest().answers(id));
        }
    }

    @Test
    void theFirstPollFollowsAChainOfReplicasUpToItsMaster() {
        try (RedisProcess master = RedisProcess.start();
                RedisProcess middle = RedisProcess.start(
                        "--replicaof", "127.0.0.1", "" + master.address().port());
                RedisProcess last = RedisProcess.start(
                        "--replicaof", "127.0.0.1", "" + middle.address().port());
                ClusterSession session = observe(last.address())) {
            Await.until("the master answers", () -> session.latest().answers(AddressId.of(master.address())));

            assertThat(session.timeline().snapshots(0, Long.MAX_VALUE))
                    .filteredOn(poll -> !poll.nodes().isEmpty())
                    .allMatch(poll -> poll.answers(AddressId.of(master.address())));
        }
    }

    private static ClusterSession observe(NodeAddress seed) {
        return observe(seed, new ServerGateway(ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT));
    }

    private static ClusterSession observe(NodeAddress seed, ServerGateway gateway) {
        return observe(seed, gateway, PollRhythm.LAB);
    }

    private static ClusterSession observe(NodeAddress seed, ServerGateway gateway, PollRhythm rhythm) {
        ClusterSession session = new ClusterSession(
                new ClusterSession.Identity("test", DeploymentKind.REMOTE, Optional.empty(), new RecordedTimeline()),
                gateway,
                PollPlan.of(List.of(seed), rhythm),
                Time.REAL,
                () -> Surroundings.REMOTE);
        session.start();
        return session;
    }

    private static boolean isWhole(DeploymentSnapshot snapshot) {
        return snapshot.health().ok() && isCovered(snapshot);
    }

    private static boolean isCovered(DeploymentSnapshot snapshot) {
        return snapshot.health().coveredSlots().size() == HashSlot.COUNT;
    }

    private static ClusterNode nodeAt(DeploymentSnapshot snapshot, NodeAddress address) {
        return snapshot.topology().nodes().stream()
                .filter(node -> node.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    private static NodeStatus status(DeploymentSnapshot snapshot, ClusterNode node) {
        return java.util.Objects.requireNonNull(snapshot.nodes().get(node.id()));
    }
}
