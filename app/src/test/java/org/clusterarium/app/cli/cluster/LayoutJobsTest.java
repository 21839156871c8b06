package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.ProductionServers;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestDeployment;
import org.clusterarium.testservers.TestNames;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each job runs beside a writer on servers with host names, TLS, an ACL user and a load balancer. It loses no write, and ends healthy. */
@Tag("slow")
class LayoutJobsTest {
    @TempDir
    private Path folder;

    private ProductionServers site;
    private Commands commands;

    @BeforeEach
    void prepare() {
        site = new ProductionServers(folder, TestServer.REDIS_7_4);
        commands = new Commands(folder);
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void aShardComesAndAnotherOneGoes() {
        List<RedisProcess> old = site.cluster(3, 3);
        List<RedisProcess> added = List.of(site.clusterNode(7), site.clusterNode(8));
        List<RedisProcess> all = Stream.concat(old.stream(), added.stream()).toList();
        String seed = site.balancer(old.subList(1, 3)).hostAndPort();
        String machine = together("new", added);
        try (NumberedWriter writer = new NumberedWriter(site, List.of(old.get(1)), all)) {
            run("cluster add-shard " + seed + " --with " + at(added.get(0)) + "," + at(added.get(1)) + machine
                    + " --yes");
            awaitHealthy("cluster check " + seed + machine);
            run("cluster remove-shard " + seed + " " + at(old.getFirst()) + machine + " --yes");

            assertThat(writer.lostAt(all)).isEmpty();
        }
        assertThat(old.get(1).ask("CLUSTER", "NODES")).hasLineCount(6);
        awaitHealthy("cluster check " + seed + machine);
    }

    @Test
    @Tag("nightly")
    void replicasChangePlacesAndALivingHostIsReplaced() {
        List<RedisProcess> old = site.cluster(3, 3);
        RedisProcess added = site.clusterNode(7);
        List<RedisProcess> all = Stream.concat(old.stream(), Stream.of(added)).toList();
        String seed = site.balancer(old.subList(1, 3)).hostAndPort();
        String machine = together("shared", List.of(old.get(0), old.get(3)));
        try (NumberedWriter writer = new NumberedWriter(site, List.of(old.get(1)), all)) {
            run("cluster spread " + seed + machine + " --yes");
            assertThat(commands.out()).contains("one shard at a time", "cluster-allow-replica-migration");
            awaitHealthy("cluster check " + seed + machine);
            run("cluster replace-host " + seed + " --host " + TestNames.host(1) + " --with " + at(added) + " --yes");

            assertThat(writer.lostAt(all)).isEmpty();
        }
        assertThat(old.get(0).ask("CLUSTER", "NODES")).hasLineCount(1);
        assertThat(all)
                .allMatch(node -> node.send("CONFIG", "GET", "cluster-allow-replica-migration")
                        .items()
                        .getLast()
                        .exact()
                        .equals("yes"));
        awaitHealthy("cluster check " + seed);
    }

    @Test
    @Tag("nightly")
    void aDeadHostIsReplaced() {
        List<RedisProcess> old = site.cluster(3, 3);
        RedisProcess added = site.clusterNode(7);
        List<RedisProcess> all =
                Stream.concat(old.stream().skip(1), Stream.of(added)).toList();
        String seed = site.balancer(old.subList(1, 3)).hostAndPort();
        awaitHealthy("cluster check " + seed);
        old.getFirst().kill();
        Await.until(
                "the replica has taken over",
                () -> old.get(3).ask("INFO", "replication").contains("role:master"));
        try (NumberedWriter writer = new NumberedWriter(site, List.of(old.get(1)), all)) {
            run("cluster replace-host " + seed + " --host " + TestNames.host(1) + " --with " + at(added) + " --yes");

            assertThat(writer.lostAt(all)).isEmpty();
        }
        awaitHealthy("cluster check " + seed);
    }

    @ParameterizedTest
    @Tag("nightly")
    @ValueSource(booleans = {false, true})
    void theHostOfAMasterAndASentinelIsReplaced(boolean isDead) {
        RedisProcess master = site.server(1);
        RedisProcess replica = site.replica(2, master);
        List<RedisProcess> sentinels = site.sentinels(4, master);
        // the fourth Sentinel is that of the new host, which its own file has set up
        sentinels.forEach(sentinel -> sentinel.ask("SENTINEL", "SET", TestDeployment.MASTER_NAME, "quorum", "2"));
        RedisProcess added = site.server(4);
        String seed = at(sentinels.get(1));
        if (isDead) {
            master.kill();
            sentinels.getFirst().kill();
            Await.until(
                    "the Sentinels have failed over",
                    () -> sentinels.stream()
                            .skip(1)
                            .allMatch(sentinel ->
                                    sentinel.ask("INFO", "sentinel").contains("status=ok,address=" + at(replica))));
        }
        try (NumberedWriter writer = new NumberedWriter(site, List.of(master, replica), List.of())) {
            run("cluster replace-host " + seed + " --host " + TestNames.host(1) + " --with " + at(added)
                    + " --forget-servers --yes");

            assertThat(writer.lostAt(List.of(replica))).isEmpty();
        }
        assertThat(sentinels.get(1).ask("INFO", "sentinel")).contains(at(replica) + ",slaves=1,sentinels=3");
        awaitHealthy("sentinel check " + seed + " --accept RestartsEmpty");
    }

    /** Each test host has one server, so an option says which of them share a machine. */
    private String together(String machine, List<RedisProcess> servers) {
        return " --machine " + machine + "="
                + servers.stream().map(server -> server.address().host()).collect(Collectors.joining(","));
    }

    private void run(String line) {
        assertThat(execute(line)).as(commands.said()).isZero();
    }

    private void awaitHealthy(String check) {
        Await.until(() -> "the check finds nothing:\n" + commands.said(), () -> execute(check) == 0);
    }

    private int execute(String line) {
        return commands.execute(Stream.concat(Stream.of(line.split(" ")), site.options().stream())
                .toArray(String[]::new));
    }

    private String at(RedisProcess server) {
        return site.address(server).hostAndPort();
    }
}
