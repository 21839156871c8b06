package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.app.support.Commands;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master and its replica that cannot serve their clients, though all that they tell looks well. The check must not call them healthy. */
@Tag("slow")
class UnseenOutagesTest {
    private static final int OUTAGE = 1;
    private static final int AT_RISK = 4;
    private static final int UNKNOWN = 3;

    @TempDir
    private Path folder;

    private final ServerGateway admin =
            new ServerGateway(ConnectionMode.LAB, SecretSupplier.NONE, GatewayLimits.REMOTE);
    private Commands commands;

    @AutoClose
    private RedisProcess master;

    @AutoClose
    private RedisProcess replica;

    @BeforeEach
    void start() {
        commands = new Commands(folder);
        master = RedisProcess.start(TestServer.REDIS_8);
        replica = RedisProcess.start(
                TestServer.REDIS_8,
                "--replicaof",
                master.address().host() + " " + master.address().port());
        Await.until(
                "the replica is linked",
                () -> said(replica, "INFO", "replication").contains("master_link_status:up"));
    }

    @AfterEach
    void stop() {
        admin.close();
    }

    private String said(RedisProcess server, String name, String... arguments) {
        NodeReply reply = admin.ask(server.address(), NodeCommand.of(name, arguments));
        return reply.text().orElse("");
    }

    private int check(RedisProcess server, String... more) {
        return commands.execute(
                Stream.concat(Stream.of("cluster", "check", server.address().hostAndPort()), Stream.of(more))
                        .toArray(String[]::new));
    }

    @Test
    void aReplicaThatWouldRefuseClientsAsAMasterIsARisk() {
        String[] byHand = {"--accept", "NoAutomaticFailover"};
        said(master, "ACL", "SETUSER", "shop", "on", ">secret", "+@all", "~*");
        assertThat(check(master, byHand)).as(commands.said()).isEqualTo(AT_RISK);
        assertThat(commands.out())
                .contains("could not log in, or not write all their keys: shop")
                .doesNotContain("secret");

        said(replica, "ACL", "SETUSER", "shop", "on", ">secret", "+@all", "~*");
        said(replica, "CONFIG", "SET", "min-replicas-to-write", "1");
        assertThat(check(master, byHand)).as(commands.said()).isEqualTo(AT_RISK);
        assertThat(commands.out()).contains("its min-replicas-to-write is 1, and it would have no replica");

        said(replica, "CONFIG", "SET", "min-replicas-max-lag", "0");
        // a migration creates its own user where it needs it
        said(master, "ACL", "SETUSER", "clusterarium-migration", "on", ">secret", "+@all", "~*");
        assertThat(check(master, byHand)).as(commands.said()).isZero();
    }

    @Test
    void aPauseIsFoundThoughNoClientWaitsYet() {
        assertThat(check(master)).as(commands.said()).isEqualTo(AT_RISK);
        assertThat(commands.out()).contains("no replica takes over");
        said(master, "CLIENT", "PAUSE", "100000", "WRITE");
        assertThat(check(master)).as(commands.said()).isEqualTo(OUTAGE);
        assertThat(commands.out()).contains("their commands are paused");
        said(master, "CLIENT", "UNPAUSE");
        assertThat(check(master)).as(commands.said()).isEqualTo(AT_RISK);
    }

    @Test
    void aReplicaThatIsLeftAloneTakesNoWrites() {
        master.kill();
        Await.until(
                "it has lost its master",
                () -> said(replica, "INFO", "replication").contains("master_link_status:down"));
        assertThat(check(replica)).as(commands.said()).isEqualTo(OUTAGE);
        assertThat(commands.out()).contains("There is no master");
    }

    @Test
    void aUserWithoutAPasswordIsNotTheDefaultUser() {
        for (RedisProcess server : List.of(master, replica)) {
            said(server, "ACL", "SETUSER", "ann", "on", "nopass", "+@all");
            said(server, "ACL", "SETUSER", "bob", "on", ">secret", "+@all");
        }
        assertThat(check(master, "--user", "bob")).as(commands.said()).isEqualTo(UNKNOWN);
        assertThat(commands.err()).contains("No password was given for user bob", "REDISCLI_AUTH");
        said(master, "ACL", "SETUSER", "default", "-info");
        assertThat(check(master, "--user", "ann")).as(commands.said()).isEqualTo(AT_RISK);
    }

    @Test
    void aUserWhoCannotSeeRefusedWritesIsInformed() {
        for (RedisProcess server : List.of(master, replica)) {
            said(server, "ACL", "SETUSER", "ann", "on", ">secret", "+ping", "+cluster|nodes", "+cluster|info", "+role");
        }
        commands.set("REDISCLI_AUTH", "secret");
        assertThat(check(master, "--user", "ann")).as(commands.said()).isIn(OUTAGE, UNKNOWN);
    }
}
