package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.NodeInfo;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What befalls a master with two replicas on three hosts, by the command line. */
@Tag("slow")
class ReplicationLifeTest {
    private static final int KEYS = 500;

    private final ServerGateway admin =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.DEFAULT);
    private final List<RedisProcess> servers = new ArrayList<>();
    private Commands commands;
    private RedisProcess master;
    private RedisProcess near;
    private RedisProcess far;

    @TempDir
    private Path folder;

    @BeforeEach
    void startServers() {
        commands = new Commands(folder);
        master = start("127.0.0.11");
        near = start("127.0.0.12");
        far = start("127.0.0.13");
        for (RedisProcess replica : List.of(near, far)) {
            send(replica, "REPLICAOF", "127.0.0.11", port(master));
        }
        for (int i = 0; i < KEYS; i++) {
            send(master, "SET", "key:" + i, "value");
        }
        awaitFollowers(master, near, far);
    }

    @AfterEach
    void stopServers() {
        admin.close();
        servers.forEach(RedisProcess::close);
    }

    private RedisProcess start(String host) {
        RedisProcess server = RedisProcess.startAt(host, FreePorts.next(1), "--replica-announce-ip", host);
        servers.add(server);
        return server;
    }

    private static String port(RedisProcess server) {
        return Integer.toString(server.address().port());
    }

    private static String name(RedisProcess server) {
        return server.address().hostAndPort();
    }

    private NodeReply send(RedisProcess server, String name, String... words) {
        return admin.send(server.address(), NodeCommand.of(name, words))
                .toCompletableFuture()
                .join();
    }

    private void awaitFollowers(RedisProcess leader, RedisProcess... followers) {
        for (RedisProcess follower : followers) {
            Await.until(() -> name(follower) + " follows " + name(leader), () -> {
                NodeInfo info = NodeInfo.parse(send(follower, "INFO").text().orElse(""));
                return info.masterLinkUp()
                        && info.masterAddress().hostAndPort().equals(name(leader))
                        && info.keys() == KEYS;
            });
        }
        assertThat(NodeInfo.parse(send(leader, "INFO").text().orElseThrow()).master())
                .isTrue();
    }

    private void run(String... words) {
        run(InputStream.nullInputStream(), words);
    }

    private void run(InputStream person, String... words) {
        String[] all = Stream.concat(Arrays.stream(words), Stream.of("--yes")).toArray(String[]::new);
        assertThat(commands.execute(person, all)).as(commands.said()).isZero();
    }

    @Test
    void aReplicaTakesOverAndAllOthersFollowIt() {
        run("cluster", "failover", name(near));
        awaitFollowers(near, master, far);
        run("cluster", "failover", name(master));
        awaitFollowers(master, near, far);
    }

    @Test
    void aReplicaTakesTheDeadMastersPlaceAndTheOldOneFollowsIt() {
        master.kill();
        run("cluster", "failover", name(near), name(far), name(master));
        boolean isNear = NodeInfo.parse(send(near, "INFO").text().orElseThrow()).master();
        RedisProcess successor = isNear ? near : far;
        awaitFollowers(successor, isNear ? far : near);

        master.startAgain();
        run("cluster", "replicate", name(successor), name(master), name(master), "--master-id", name(successor));
        awaitFollowers(successor, master, isNear ? far : near);
    }

    @Test
    void serversJoinAndLeaveAndAreSaved() throws IOException {
        RedisProcess newcomer = start("127.0.0.14");
        run("cluster", "add-node", name(newcomer), name(master));
        awaitFollowers(master, near, far, newcomer);
        run("cluster", "remove-node", name(master), name(newcomer));
        NodeInfo alone = NodeInfo.parse(send(newcomer, "INFO").text().orElseThrow());
        assertThat(alone.master()).isTrue();
        assertThat(alone.keys()).as("its copy stays").isEqualTo(KEYS);

        Path saved = folder.resolve("saved");
        run("cluster", "backup", name(master), saved.toString());
        try (Stream<Path> files = Files.list(saved)) {
            assertThat(files.toList())
                    .singleElement()
                    .satisfies(file -> assertThat(file)
                            .isNotEmptyFile()
                            .hasFileName(file.getFileName().toString()));
        }
    }

    @Test
    void aHostIsFreedOfItsMasterAndComesBack() {
        InputStream person = new InputStream() {
            private int asked;

            @Override
            public int read() {
                if (asked == 0) {
                    master.kill();
                    master.startAgain();
                }
                return asked++ == 0 ? '\n' : -1;
            }
        };
        run(person, "cluster", "maintenance", name(master), "--host", "127.0.0.11", "--fail-back");
        awaitFollowers(master, near, far);
    }

    @Test
    void aMasterComesBackThatItsReplicasSeeComeFromAnotherAddress() {
        send(master, "CONFIG", "SET", "bind", "127.0.0.11 127.0.0.1");
        send(master, "CONFIG", "SET", "replica-announce-ip", "");
        InputStream person = new ByteArrayInputStream("\nyes\n".getBytes(StandardCharsets.US_ASCII));
        run(person, "cluster", "maintenance", name(master), "--host", "127.0.0.11", "--fail-back");
        awaitFollowers(master, near, far);
    }

    @Test
    void nodesMayBeNamedAsAPersonKnowsThem() {
        RedisProcess newcomer = start("127.0.0.1");
        run("cluster", "add-node", name(newcomer), name(master));
        run("cluster", "failover", name(master), "localhost:" + port(newcomer));
        awaitFollowers(newcomer, master, near, far);
    }

    @Test
    void slotCommandsAreRefusedOutsideACluster() {
        for (String[] words : new String[][] {
            {"cluster", "reshard", name(master), "--to", name(near), "--slots", "10"},
            {"cluster", "rebalance", name(master)},
            {"cluster", "fix", name(master)}
        }) {
            assertThat(commands.execute(words)).isEqualTo(1);
            assertThat(commands.err()).contains("not a cluster");
        }
        assertThat(commands.execute("cluster", "remove-node", name(near), name(master)))
                .isEqualTo(1);
        assertThat(commands.err()).contains("Let a replica take over first");
    }
}
