package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.LockClaim;
import org.clusterarium.model.plan.LockObstacle;
import org.clusterarium.model.plan.LockRival;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock on real servers. */
class ClusterLockTest {
    private static final LockClaim OTHER = new LockClaim("reshard", "ann", "desk", 4711, "0");

    private final ServerGateway gateway =
            new ServerGateway(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION);
    private final RedisProcess first = RedisProcess.start();
    private final RedisProcess second = RedisProcess.start();

    @AfterEach
    void stop() {
        gateway.close();
        first.close();
        second.close();
    }

    @Test
    void ofThreeProgramsAtTheSameMomentExactlyOneGetsIt() {
        for (int round = 0; round < 20; round++) {
            List<CompletableFuture<Optional<ClusterLock>>> tries = Stream.generate(
                            () -> CompletableFuture.supplyAsync(this::tryToTake, Thread::startVirtualThread))
                    .limit(3)
                    .toList();
            List<ClusterLock> held =
                    tries.stream().flatMap(one -> one.join().stream()).toList();
            held.forEach(ClusterLock::close);
            assertThat(held).hasSize(1);
        }
        assertThat(first.send("DBSIZE")).isEqualTo(new NodeReply.Int(0));
    }

    @Test
    void itOutlastsTheIdleTimeoutAndARestart() {
        first.ask("CONFIG", "SET", "timeout", "1");
        try (ClusterLock lock = take(false)) {
            Await.until(
                    "the connection is older than the timeout",
                    () -> claims(first).stream()
                            .anyMatch(own -> own.connections().getFirst().number("age") >= 3));
            second.kill();
            second.startAgain();
            Await.until("the restarted server has it", () -> !claims(second).isEmpty());
            assertThat(tryToTake()).isEmpty();
            assertThat(lock.isLost()).isFalse();
        }
        Await.until(
                "it is released",
                () -> claims(first).isEmpty() && claims(second).isEmpty());
    }

    @Test
    void aHolderLearnsWhichProgramHasTakenItsPlace() throws IOException {
        CompletableFuture<Reason> loss = new CompletableFuture<>();
        try (ClusterLock lock = take(false);
                DirectSocket other = otherHolder()) {
            lock.setOnLoss(loss::complete);
            other.ask(NodeCommand.of("CLIENT", "KILL", "TYPE", "normal"));
            Await.until("the loss is noticed", loss::isDone);
            assertThat(loss.join().text()).contains("has taken the lock", "process 4711 of user ann on desk (reshard");
        }
    }

    @Test
    @Tag("slow")
    void itCanBeTakenOnlyFromASilentHolder() throws IOException {
        try (DirectSocket other = otherHolder()) {
            assertThatThrownBy(() -> take(true)).hasMessageContaining("Another program is changing");
            Await.until("it is silent", 60, () -> claims(first).getFirst().isSilent());
            assertThatThrownBy(() -> take(false)).hasMessageContainingAll("silent", "4711", "--take-lock");

            first.ask("ACL", "SETUSER", "default", "-client|kill");
            assertThatThrownBy(() -> take(true)).hasMessageContainingAll("could not be taken", "NOPERM");
            first.ask("ACL", "SETUSER", "default", "+client|kill");
            try (ClusterLock _ = take(true)) {
                assertThatThrownBy(other::reply).hasMessageContaining("ended the connection");
            }
        }
    }

    @Test
    @Tag("slow")
    void itIsLostWhenNoServerHasHeardFromItsHolderForLong() {
        CompletableFuture<Reason> loss = new CompletableFuture<>();
        try (ClusterLock lock = take(false)) {
            lock.setOnLoss(loss::complete);
            first.kill();
            second.kill();
            Await.until("the loss is noticed", 60, loss::isDone);
            assertThat(loss.join().what()).isEqualTo(LockObstacle.LOCK_LAPSED);
        }
        assertThatThrownBy(() -> take(false)).hasMessageContaining("No server accepted");
    }

    @Test
    void aUserWhoMayNotListConnectionsGoesOnAndIsSeenByOthers() {
        Stream.of(first, second).forEach(server -> server.ask("ACL", "SETUSER", "default", "-client"));
        try (ClusterLock _ = take(false)) {
            first.ask("ACL", "SETUSER", "default", "+client");
            assertThat(tryToTake()).isEmpty();
        }
    }

    private DirectSocket otherHolder() throws IOException {
        return DirectSocket.open(
                GatewayOptions.plain(ConnectionMode.OPERATE, SecretSupplier.NONE, GatewayLimits.OPERATION),
                first.address(),
                List.of(NodeCommand.of("CLIENT", "SETNAME", OTHER.name(true))));
    }

    private static List<LockRival> claims(RedisProcess server) {
        return LockRival.in(Map.of(server.address(), server.send("CLIENT", "LIST")));
    }

    private ClusterLock take(boolean takesFromSilent) {
        return gateway.lock(
                List.of(first.address(), second.address()), ClusterLock.claimFor(PlanKind.RESHARD), takesFromSilent);
    }

    private Optional<ClusterLock> tryToTake() {
        try {
            return Optional.of(take(false));
        } catch (ClusterLock.HeldException held) {
            return Optional.empty();
        }
    }
}
