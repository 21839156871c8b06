package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.connect.ExchangeListener;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.monitor.remote.ConnectionTester;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.storage.Audits;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Forwarder;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ServerIdentityTest {
    @TempDir
    private Path folder;

    /** Seen through a port forward, the master is on another computer, and its replica announces a port that an unrelated server has on this one. */
    @Test
    void anUnrelatedServerAtAnAnnouncedLoopbackAddressIsNotUsed() {
        try (RedisProcess mine = RedisProcess.start();
                RedisProcess master = RedisProcess.start();
                RedisProcess replica = RedisProcess.start(
                        "--replicaof",
                        "127.0.0.1",
                        "" + master.address().port(),
                        "--replica-announce-port",
                        "" + mine.address().port());
                Forwarder forwarder = new Forwarder(List.of(master.address()))) {
            Await.until("it is in sync", () -> replica.ask("INFO").contains("master_link_status:up"));
            Commands commands = new Commands(folder);
            String seed = forwarder.address().hostAndPort();

            assertThat(commands.execute("cluster", "set-config", seed, "slowlog-max-len=7", "--yes"))
                    .as(commands.said())
                    .isNotZero();

            assertThat(commands.said()).contains(mine.address().hostAndPort() + " is the address of a member, but");
            assertThat(mine.ask("INFO", "commandstats")).doesNotContain("config");

            String route =
                    mine.address().hostAndPort() + "=" + replica.address().hostAndPort();
            commands.execute("cluster", "set-config", seed, "--address-map", route, "slowlog-max-len=7", "--yes");
            assertThat(replica.send("CONFIG", "GET", "slowlog-max-len")
                            .items()
                            .getLast()
                            .text())
                    .as(commands.said())
                    .contains("7");
        }
    }

    @Test
    void aServerThatTellsNoIdWorksAndIsNamed() {
        try (RedisProcess node = RedisProcess.start("--cluster-enabled", "yes")) {
            node.send("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            node.send("ACL", "SETUSER", "default", "-info", "-cluster|myid");
            Commands commands = new Commands(folder);

            assertThat(commands.execute("cluster", "call", node.address().hostAndPort(), "PING"))
                    .as(commands.said())
                    .isZero();

            assertThat(commands.err()).contains("not proven that each connection reaches the same server");
            assertThat(test(ConnectionSettings.to("shop", List.of(node.address())))
                            .unproven())
                    .containsExactly(node.address().withoutBus());
        }
    }

    @Test
    void theWindowReachesEachNodeBehindALoadBalancer() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                Forwarder balancer = new Forwarder(cluster.addresses())) {
            ConnectionSettings settings = ConnectionSettings.to("shop", List.of(balancer.address()));
            assertThat(test(settings).proposal().entries())
                    .as("no node is mapped to the balancer")
                    .isEmpty();

            try (RemoteSession session = watch(settings)) {
                List<NodeId> ids = cluster.servers().stream()
                        .map(node -> new NodeId(node.ask("CLUSTER", "MYID")))
                        .toList();
                Await.until("all nodes answer", () -> ids.stream().allMatch(session.latest()::answers));

                balancer.cut();

                Await.until(
                        "no node depends on the balancer",
                        () -> session.routes().entries().isEmpty()
                                && ids.stream().allMatch(session.latest()::answers));
                assertThat(cluster.addresses().stream()
                                .map(node -> new NodeId(session.gateway()
                                        .ask(node, NodeCommand.of("CLUSTER", "MYID"))
                                        .exact())))
                        .isEqualTo(ids);
            }
        }
    }

    @Test
    void theWindowShowsTheServerThatHasTakenThePlaceOfAnother() {
        try (RedisProcess first = RedisProcess.start();
                RedisProcess second = RedisProcess.start();
                Forwarder forwarder = new Forwarder(List.of(first.address()));
                RemoteSession session = watch(ConnectionSettings.to("shop", List.of(forwarder.address())))) {
            second.send("SET", "cart", "lamp");
            Await.until("the first is shown", () -> !session.latest().nodes().isEmpty());

            forwarder.redirect(second.address());
            forwarder.cut();

            Await.until(
                    "the second is shown",
                    () -> session.latest().nodes().values().stream().anyMatch(node -> node.keys() == 1));
        }
    }

    @Test
    void aSavedPlanAndAMigrationRefuseAServerThatWasExchangedSince() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RedisProcess source = RedisProcess.start();
                RedisProcess other = RedisProcess.start();
                RedisProcess target = RedisProcess.start();
                Forwarder forwarder = new Forwarder(List.of(source.address()))) {
            source.send("SET", "cart", "lamp");
            other.send("SET", "notes", "mine");
            Commands commands = new Commands(folder);
            String from = forwarder.address().hostAndPort();
            String to = target.address().hostAndPort();
            String seed = cluster.addresses().getFirst().hostAndPort();
            String importing = folder.resolve("import.clusterarium-plan").toString();
            String setting = folder.resolve("setting.clusterarium-plan").toString();
            commands.execute("cluster", "import", seed, "--from", from, "--dry-run", "--save", importing);
            commands.execute("cluster", "set-config", from, "slowlog-max-len=7", "--dry-run", "--save", setting);
            assertThat(commands.execute("migrate", from, to, "--switch", "--yes"))
                    .as(commands.said())
                    .isZero();

            forwarder.redirect(other.address());

            for (List<String> line : List.of(
                    List.of("cluster", "apply", importing, seed, "--yes"),
                    List.of("cluster", "apply", setting, from, "--yes"),
                    List.of("migrate", to, from, "--resume", "--switch", "--yes"),
                    List.of("migrate", from, to, "--finish", "--reopen", "--yes"),
                    List.of("migrate", from, "--finish", "--reopen", "--yes"))) {
                assertThat(commands.execute(line.toArray(String[]::new)))
                        .as(commands.said())
                        .isEqualTo(1);
                assertThat(commands.said()).as(line.toString()).contains(from + " leads to another server");
            }
            assertThat(other.ask("INFO", "keyspace")).contains("keys=1,");
            assertThat(other.ask("GET", "notes")).isEqualTo("mine");

            forwarder.redirect(source.address());

            assertThat(commands.execute("migrate", from, to, "--finish", "--reopen", "--yes"))
                    .as(commands.said())
                    .isZero();
            assertThat(commands.execute("cluster", "apply", importing, seed, "--yes"))
                    .as(commands.said())
                    .isZero();
        }
    }

    @Test
    void aResumedImportRefusesASourceThatWasExchanged() {
        try (TestDeployment cluster = TestDeployment.cluster(3, 0);
                RedisProcess source = RedisProcess.start();
                RedisProcess other = RedisProcess.start();
                Forwarder forwarder = new Forwarder(List.of(source.address()))) {
            IntStream.range(0, 300).forEach(i -> source.send("SET", "key:" + i, "value"));
            other.send("SET", "notes", "mine");
            Commands commands = new Commands(folder);
            String seed = cluster.addresses().getFirst().hostAndPort();
            CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                    () -> commands.execute(
                            "cluster",
                            "import",
                            seed,
                            "--from",
                            forwarder.address().hostAndPort(),
                            "--throttle",
                            "20",
                            "--yes"),
                    Thread::startVirtualThread);
            Await.until("keys move", () -> !source.ask("INFO", "keyspace").contains("keys=300,"));
            forwarder.redirect(other.address());
            forwarder.cut();
            assertThat(code.join()).as(commands.said()).isEqualTo(1);

            assertThat(commands.execute("cluster", "resume", seed, "--yes"))
                    .as(commands.said())
                    .isEqualTo(1);

            assertThat(other.ask("GET", "notes")).isEqualTo("mine");
        }
    }

    private static RemoteSession watch(ConnectionSettings settings) {
        return Sessions.watch(settings, SecretSupplier.NONE, Tunnel.NONE, Audits.inTemporaryFolder(settings));
    }

    private static ConnectReport test(ConnectionSettings settings) {
        return ConnectionTester.test(
                settings, SecretSupplier.NONE, Optional.empty(), Tunnel.NONE, ExchangeListener.NONE);
    }
}
