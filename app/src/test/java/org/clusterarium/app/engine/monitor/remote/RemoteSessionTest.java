package org.clusterarium.app.engine.monitor.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Test;

class RemoteSessionTest {
    @Test
    void aSeedThatHasLeftItsClusterIsNeitherRememberedNorTakenForIt() {
        try (TestDeployment cluster = TestDeployment.cluster(1, 2)) {
            NodeAddress seed = cluster.server(2).address().withoutBus();
            try (RemoteSession session = open(ConnectionSettings.to("test", List.of(seed)), SecretSupplier.NONE)) {
                Await.until("three nodes answer", () -> reachable(session) == 3);
                assertThat(session.settingsToRemember().seeds()).containsExactly(seed);

                String id = cluster.server(2).ask("CLUSTER", "MYID");
                cluster.send(0, "CLUSTER", "FORGET", id);
                cluster.send(1, "CLUSTER", "FORGET", id);
                cluster.send(2, "CLUSTER", "RESET");

                Await.until(
                        "the members are the seeds",
                        () -> session.settingsToRemember().seeds().size() == 2);
                assertThat(session.settingsToRemember().seeds()).doesNotContain(seed);

                cluster.server(0).kill();
                cluster.server(1).kill();
                Await.until("no member answers", () -> reachable(session) == 0);
                assertThat(session.latest().topology().nodes()).hasSize(2);
            }
        }
    }

    @Test
    void aClusterIsFoundThroughOneLivingSeedAndSurvivesItsDeath() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0, "--cluster-require-full-coverage", "no")) {
            NodeAddress dead = NodeAddress.of("127.0.0.1", FreePorts.next(1));
            NodeAddress seed = cluster.server(0).address();
            try (RemoteSession session =
                    open(ConnectionSettings.to("test", List.of(dead, seed)), SecretSupplier.NONE)) {
                Await.until("three nodes answer", () -> reachable(session) == 3);
                assertThat(session.latest().topology().shape()).isEqualTo(Shape.CLUSTER);
                assertThat(session.troubles()).extracting(Trouble::kind).containsExactly(TroubleKind.REFUSED);
                assertThat(session.settingsToRemember().lastKnown()).hasSize(3);
                Await.until("the user's rights are known", session::permissionsKnown);
                assertThat(session.missing()).isEmpty();

                cluster.server(0).kill();
                Await.until("the seed is missed", () -> reachable(session) == 2);
                long before = session.latest().timeMicros();
                Await.until("the others are still asked", () -> session.latest().timeMicros() > before + 1_000_000);
                assertThat(reachable(session)).isEqualTo(2);
                NodeStatus stale = statusAt(session, seed);
                assertThat(stale.asOfMicros()).isPositive().isLessThan(before);
                assertThat(session.troubles())
                        .filteredOn(trouble -> trouble.node().port() == seed.port())
                        .singleElement()
                        .satisfies(trouble -> assertThat(trouble.sinceMicros()).isGreaterThan(stale.asOfMicros() - 1));

                try (RedisProcess again = RedisProcess.startOn(seed.port(), "--cluster-enabled", "yes")) {
                    Await.until(
                            "somebody answers there again",
                            () -> session.troubles().stream()
                                    .noneMatch(trouble -> trouble.node().port()
                                            == again.address().port()));
                }
            }
        }
    }

    @Test
    void aRestrictedUserSeesAllowedDataAndItsMissingRights() {
        try (TestDeployment cluster = TestDeployment.cluster(2, 0)) {
            cluster.everywhere("ACL", "SETUSER", "looker", "on", ">sesame", "+cluster|slots", "+cluster|myid", "+ping");
            cluster.everywhere(
                    "ACL",
                    "SETUSER",
                    "reader",
                    "on",
                    ">sesame",
                    "+@read",
                    "+info",
                    "+cluster",
                    "+acl|whoami",
                    "+acl|dryrun",
                    "-cluster|setslot",
                    "-cluster|info");
            ConnectionSettings settings =
                    ConnectionSettings.to("test", List.of(cluster.server(0).address()));
            try (RemoteSession looker = open(settings.withUser("looker"), password("looker", "sesame"));
                    RemoteSession reader = open(settings.withUser("reader"), password("reader", "sesame"))) {
                Await.until("the looker sees both nodes", () -> reachable(looker) == 2);
                assertThat(looker.latest().topology().assignedSlots().size()).isEqualTo(HashSlot.COUNT);
                assertThat(looker.missing()).extracting(Permission::command).contains("cluster|nodes", "info");
                assertThat(looker.permissionsKnown()).isFalse();
                assertThat(looker.troubles()).isEmpty();

                Await.until("the reader's rights are known", reader::permissionsKnown);
                assertThat(reader.missing())
                        .extracting(Permission::command)
                        .contains("cluster|setslot", "cluster|info", "config|set", "migrate")
                        .doesNotContain("cluster|nodes", "info", "cluster|meet");
                Await.until(
                        "the reader sees all slots",
                        () -> reader.latest().health().coveredSlots().size() == HashSlot.COUNT);
            }
        }
    }

    @Test
    void masterAndReplicasAreFoundThroughAReplica() {
        try (RedisProcess master = RedisProcess.start();
                RedisProcess first = replicaOf(master);
                RedisProcess second = replicaOf(master);
                RedisProcess chained = replicaOf(second)) {
            ConnectionSettings settings = ConnectionSettings.to(
                    "test", List.of(new NodeAddress("localhost", first.address().port(), 0)));
            try (RemoteSession session = open(settings, SecretSupplier.NONE)) {
                Await.until(
                        "four servers are linked",
                        () -> session.latest().health().ok()
                                && session.latest().topology().nodes().size() == 4
                                && reachable(session) == 4);
                assertThat(session.latest().topology().shape()).isEqualTo(Shape.REPLICATION);
                ClusterNode top = nodeAt(session, master.address());
                assertThat(session.latest().topology().masters()).containsExactly(top);
                assertThat(session.latest().topology().replicasOf(top.id())).hasSize(2);
                assertThat(nodeAt(session, chained.address()).masterId())
                        .contains(nodeAt(session, second.address()).id());

                second.kill();
                Await.until("its death is seen", () -> reachable(session) == 3);
                assertThat(session.latest().topology().nodes()).hasSize(4);
                assertThat(session.latest().health().ok()).isFalse();
            }
        }
    }

    @Test
    void aSingleServerStandsAlone() {
        try (RedisProcess server = RedisProcess.start();
                RemoteSession session =
                        open(ConnectionSettings.to("test", List.of(server.address())), SecretSupplier.NONE)) {
            Await.until("it answers", () -> reachable(session) == 1);
            assertThat(session.latest().topology().shape()).isEqualTo(Shape.STANDALONE);
            assertThat(session.latest().health().ok()).isTrue();
        }
    }

    @Test
    void productionIsChangedOnlyAfterItsNameWasTyped() {
        ConnectionSettings settings = ConnectionSettings.to("shop", List.of(NodeAddress.of("127.0.0.1", 1)))
                .withLabel(ConnectionLabel.PROD);
        try (RemoteSession session = open(settings, SecretSupplier.NONE)) {
            assertThat(session.mode()).isEqualTo(ConnectionMode.OBSERVE);
            assertThatThrownBy(() -> session.switchMode(ConnectionMode.OPERATE, "yes"))
                    .hasMessageContaining("shop");
            assertThatThrownBy(() -> session.switchMode(ConnectionMode.LAB, "shop"))
                    .isInstanceOf(IllegalStateException.class);
            assertThat(session.mode()).isEqualTo(ConnectionMode.OBSERVE);
            session.switchMode(ConnectionMode.OPERATE, "shop");
            assertThat(session.mode()).isEqualTo(ConnectionMode.OPERATE);
            session.switchMode(ConnectionMode.OBSERVE, "");
            assertThat(session.mode()).isEqualTo(ConnectionMode.OBSERVE);
        }
    }

    /** Returns when the master has sent it everything: who asks while a copy is made for another has to wait. */
    private static RedisProcess replicaOf(RedisProcess master) {
        RedisProcess replica = RedisProcess.start(
                "--replicaof", master.address().host(), "" + master.address().port());
        String linked = "Synchronization with replica " + replica.address().hostAndPort() + " succeeded";
        Await.until(() -> linked + ":\n" + master.log(), () -> master.log().contains(linked));
        return replica;
    }

    private static RemoteSession open(ConnectionSettings settings, SecretSupplier secrets) {
        return Sessions.watch(settings, secrets, Tunnel.NONE, Audits.inTemporaryFolder(settings));
    }

    private static SecretSupplier password(String user, String password) {
        return node -> Optional.of(new NodeSecret(Optional.of(user), password.toCharArray()));
    }

    private static long reachable(RemoteSession session) {
        return session.latest().nodes().values().stream()
                .filter(NodeStatus::reachable)
                .count();
    }

    private static NodeStatus statusAt(RemoteSession session, NodeAddress address) {
        return java.util.Objects.requireNonNull(
                session.latest().nodes().get(nodeAt(session, address).id()));
    }

    private static ClusterNode nodeAt(RemoteSession session, NodeAddress address) {
        return session.latest().topology().nodes().stream()
                .filter(node -> node.address().port() == address.port())
                .findFirst()
                .orElseThrow();
    }
}
