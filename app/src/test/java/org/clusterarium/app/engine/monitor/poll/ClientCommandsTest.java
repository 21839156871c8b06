package org.clusterarium.app.engine.monitor.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.observe.NodeReader;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a replica carries out for its master is not counted as commands of clients, or every write would count twice. */
class ClientCommandsTest {
    private static final int WRITES = 500;
    private static final int READS = 40;

    private final AtomicLong clock = new AtomicLong(1);

    @ParameterizedTest
    @EnumSource
    void aReplicaIsCreditedWithWhatItsClientsReadOnly(TestServer server) {
        try (RedisProcess master = RedisProcess.start(server);
                RedisProcess replica = RedisProcess.start(
                        server,
                        "--replicaof",
                        master.address().host(),
                        "" + master.address().port());
                ServerGateway watcher = gateway();
                ServerGateway client = gateway()) {
            NodeReader reader = new NodeReader(watcher, clock::get, new NoContext());
            Await.until(
                    "the replica follows",
                    () -> read(reader, replica, Optional.empty()).info().masterLinkUp());
            NodeObservation masterBefore = read(reader, master, Optional.empty());
            NodeObservation replicaBefore = read(reader, replica, Optional.empty());
            assertThat(replicaBefore.opsPerSecond()).as("not known yet").isNaN();

            send(client, master, WRITES, NodeCommand.of("SET", "key", "value"));
            Await.until(
                    "the writes have arrived",
                    () -> read(reader, replica, Optional.empty()).info().commandsProcessed()
                            >= replicaBefore.info().commandsProcessed() + WRITES);
            send(client, replica, READS, NodeCommand.of("GET", "key"));

            clock.addAndGet(1_000_000);
            assertThat(read(reader, master, Optional.of(masterBefore)).opsPerSecond())
                    .isGreaterThanOrEqualTo(WRITES);
            assertThat(read(reader, replica, Optional.of(replicaBefore)).opsPerSecond())
                    .isEqualTo(READS);
        }
    }

    @Test
    void pollsInQuickSuccessionStillGiveARate() {
        try (RedisProcess master = RedisProcess.start(TestServer.REDIS_7);
                ServerGateway watcher = gateway();
                ServerGateway client = gateway()) {
            NodeReader reader = new NodeReader(watcher, clock::get, new NoContext());
            NodeObservation last = read(reader, master, Optional.empty());
            for (int poll = 0; poll < 4; poll++) {
                send(client, master, WRITES, NodeCommand.of("SET", "key", "value"));
                clock.addAndGet(50_000);
                last = read(reader, master, Optional.of(last));
            }

            assertThat(last.opsPerSecond()).isCloseTo(WRITES * 20, withinPercentage(5));
        }
    }

    @ParameterizedTest
    @EnumSource
    void clientsAreCountedWhileKeysMove(TestServer server) {
        try (RedisProcess master = RedisProcess.start(server);
                ServerGateway mover = gateway();
                ServerGateway others = gateway()) {
            NodeReader reader = new NodeReader(mover, clock::get, new NoContext());
            NodeObservation last = read(reader, master, Optional.empty());
            for (int poll = 0; poll < 2; poll++) {
                send(mover, master, WRITES, NodeCommand.of("DEL", "moved"));
                // stands for the commands of a move that its gateway does not see
                send(others, master, WRITES, NodeCommand.of("PTTL", "moved"));
                send(others, master, WRITES, NodeCommand.of("TYPE", "moved"));
                send(others, master, READS, NodeCommand.of("GET", "key"));
                clock.addAndGet(1_000_000);
                last = read(reader, master, Optional.of(last));
            }
            assertThat(last.opsPerSecond()).isEqualTo(READS);
        }
    }

    private static ServerGateway gateway() {
        return new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);
    }

    private static void send(ServerGateway client, RedisProcess server, int times, NodeCommand command) {
        client.sendAll(server.address(), Collections.nCopies(times, command))
                .toCompletableFuture()
                .join();
    }

    private static NodeObservation read(NodeReader reader, RedisProcess server, Optional<NodeObservation> before) {
        return reader.read(server.address(), before)
                .toCompletableFuture()
                .join()
                .orElseThrow();
    }

    static final class NoContext implements NodeReader.Context {
        @Override
        public NodeAddress announced(NodeAddress reachable) {
            return reachable;
        }

        @Override
        public String ipText(String host) {
            return host;
        }

        @Override
        public void failed(NodeAddress node, Throwable failure) {
            throw new AssertionError(node.toString(), failure);
        }
    }
}
