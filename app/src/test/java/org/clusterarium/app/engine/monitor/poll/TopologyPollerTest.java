package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.engine.monitor.poll.PollPlan.PollRhythm;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.LabNode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.deployment.ProcessState;
import org.clusterarium.model.observe.Surroundings;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.Host;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;

class TopologyPollerTest {
    private static final Duration OFTEN = Duration.ofMillis(20);
    private static final PollRhythm QUICK = new PollRhythm(OFTEN, OFTEN, OFTEN, Duration.ofSeconds(20));

    private final List<DeploymentSnapshot> polls = new CopyOnWriteArrayList<>();

    /** Loses as many polls as the counter says. */
    private record Closing(ClusterGateway real, AtomicInteger losses) implements ClusterGateway {
        @Override
        public ConnectionMode mode() {
            return real.mode();
        }

        @Override
        public CompletionStage<NodeReply> send(NodeAddress node, NodeCommand command) {
            boolean isLost = command.words().equals("CLUSTER NODES") && losses.getAndDecrement() > 0;
            return isLost ? CompletableFuture.completedStage(NodeReply.Unreachable.CLOSED) : real.send(node, command);
        }

        @Override
        public void close() {
            real.close();
        }
    }

    @Test
    void aServerThatClosesTwoConnectionsIsNotSilentButOneThatClosesAllIs() {
        AtomicInteger losses = new AtomicInteger();
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                ClusterGateway gateway = new Closing(
                        new ServerGateway(
                                ConnectionMode.OBSERVE,
                                SecretSupplier.NONE,
                                GatewayLimits.DEFAULT.withCommandTimeout(QUICK.timeout())),
                        losses);
                TopologyPoller poller = new TopologyPoller(
                        gateway,
                        PollPlan.of(cluster.addresses(), QUICK),
                        Time.realWith(() -> System.nanoTime() / 1_000),
                        () -> Surroundings.REMOTE,
                        polls::add)) {
            poller.start();
            Await.until("the first poll", () -> !polls.isEmpty());

            losses.set(2);
            Await.until("further polls", () -> losses.get() < -2);
            assertThat(wasSilent()).isFalse();

            losses.set(Integer.MAX_VALUE);
            Await.until("the silence is seen", this::wasSilent);
        }
    }

    @Test
    void aHaltedNodeIsPublishedWithoutWaitingForAnAnswer() {
        AtomicReference<Surroundings> lab = new AtomicReference<>(Surroundings.REMOTE);
        Duration never = Duration.ofHours(1);
        try (TestDeployment cluster = TestDeployment.cluster(1, 0);
                ClusterGateway gateway = new ServerGateway(
                        ConnectionMode.OBSERVE, SecretSupplier.NONE, GatewayLimits.DEFAULT.withCommandTimeout(never));
                TopologyPoller poller = new TopologyPoller(
                        gateway,
                        PollPlan.of(cluster.addresses(), new PollRhythm(never, never, never, never)),
                        Time.realWith(() -> System.nanoTime() / 1_000),
                        lab::get,
                        polls::add)) {
            poller.start();
            Await.until("the first poll", () -> !polls.isEmpty());
            ClusterNode node = polls.getFirst().topology().masters().getFirst();
            Host host = polls.getFirst().hosts().getFirst().host();

            lab.set(Surroundings.ofLab(
                    List.of(host),
                    List.of(new LabNode(node.id(), node.address(), host, ProcessState.KILLED, 0)),
                    List.of(),
                    Optional.empty(),
                    ProbeReport.NONE));
            poller.refresh();

            Await.until("a snapshot before the poll, and one after it", () -> polls.size() >= 3);
            assertThat(polls.get(1).answers(node.id())).isFalse();
        }
    }

    private boolean wasSilent() {
        return polls.stream().anyMatch(poll -> !poll.nodes().keySet().stream().allMatch(poll::answers));
    }
}
