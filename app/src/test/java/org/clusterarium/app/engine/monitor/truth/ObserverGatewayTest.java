package org.clusterarium.app.engine.monitor.truth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.engine.SimulatedNode;
import org.clusterarium.simulator.engine.Simulation;
import org.clusterarium.simulator.network.Latency;
import org.clusterarium.simulator.scenario.RedisCores;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ObserverGatewayTest {
    private static final long SECOND = 1_000_000;
    private static final NodeCommand PING = NodeCommand.of("PING");
    private static final NodeReply PONG = NodeReply.Text.of("PONG");

    private final Simulation simulation = new Simulation(1, Latency.LAN, new RedisCores(2_000));
    private final SimulatedNode node =
            simulation.addHost("one", "10.0.0.1", List.of(7000)).nodes().getFirst();
    private final NodeAddress address = node.address();
    private final ObserverGateway gateway = new ObserverGateway(simulation, 1);
    private final AtomicInteger losses = new AtomicInteger();

    @BeforeEach
    void connect() {
        simulation.boot(node);
        gateway.setOnConnectionLost(losses::incrementAndGet);
        assertThat(ping()).isEqualTo(PONG);
        simulation.runFor(2 * SECOND);
    }

    @Test
    void aKilledNodeIsReportedAndRefusesUntilItIsBack() {
        simulation.kill(node);
        simulation.runFor(SECOND);
        assertThat(losses).hasValue(1);
        assertThat(kindOf(ping())).isEqualTo(TroubleKind.REFUSED);

        simulation.boot(node);
        assertThat(kindOf(ping())).as("during the pause after a failure").isEqualTo(TroubleKind.REFUSED);
        simulation.runFor(SECOND);
        assertThat(ping()).isEqualTo(PONG);
    }

    @Test
    void aLostRouteTimesOutWhileClientsAreServed() {
        gateway.loseRoute(address);
        List<TroubleKind> kinds = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            long began = simulation.nowMicros();
            kinds.add(kindOf(ping()));
            assertThat(simulation.nowMicros() - began).isEqualTo(4 * SECOND);
        }
        assertThat(kinds.subList(0, 6)).containsOnly(TroubleKind.NO_ANSWER);
        assertThat(kinds.getLast()).as("on a new connection").isEqualTo(TroubleKind.TIMED_OUT);
        assertThat(askAsClient("PING")).isEqualTo(PONG);

        gateway.restoreRoute(address);
        simulation.runFor(SECOND);
        assertThat(ping()).isEqualTo(PONG);
        assertThat(losses).hasValue(0);
    }

    @Test
    void aLateReplyIsNotTakenForTheNextOne() {
        gateway.delay(address, 5 * SECOND);
        assertThat(kindOf(await(gateway.send(address, NodeCommand.of("DBSIZE")))))
                .isEqualTo(TroubleKind.NO_ANSWER);
        gateway.delay(address, 0);
        assertThat(ping()).isEqualTo(PONG);

        gateway.delay(address, 3 * SECOND);
        long began = simulation.nowMicros();
        assertThat(await(gateway.sendAll(address, List.of(PING, PING)))).containsExactly(PONG, PONG);
        assertThat(simulation.nowMicros() - began).isBetween(3 * SECOND, 3 * SECOND + 50_000);
    }

    @Test
    void closedConnectionsFailTheirCommandsAndAreOpenedAgain() {
        CompletionStage<NodeReply> underWay = gateway.send(address, PING);
        gateway.closeConnections();

        assertThat(kindOf(await(underWay))).isEqualTo(TroubleKind.LOST);
        assertThat(losses).hasValue(1);
        assertThat(ping()).isEqualTo(PONG);
    }

    @Test
    void aSeparateConnectionGivesNilForAHeldReply() {
        assertThat(await(gateway.sendOnSeparateConnection(address, PING))).isEqualTo(PONG);
        simulation.pause(node);

        assertThat(await(gateway.sendOnSeparateConnection(address, PING))).isEqualTo(new NodeReply.Nil());
    }

    @Test
    void aBatchWithAWriteIsNotSent() {
        assertThat(gateway.sendAll(address, List.of(PING, NodeCommand.of("FLUSHALL")))
                        .toCompletableFuture()
                        .exceptionNow())
                .isInstanceOf(CommandRefusedException.class);
    }

    private NodeReply ping() {
        return await(gateway.send(address, PING));
    }

    private NodeReply askAsClient(String... command) {
        CompletableFuture<NodeReply> reply = new CompletableFuture<>();
        simulation.connect(node).send(reply::complete, command);
        return await(reply);
    }

    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> reply = stage.toCompletableFuture();
        simulation.runUntil(reply::isDone, 20 * SECOND);
        return reply.resultNow();
    }

    private static TroubleKind kindOf(NodeReply reply) {
        return ((NodeReply.Unreachable) reply).kind();
    }
}
