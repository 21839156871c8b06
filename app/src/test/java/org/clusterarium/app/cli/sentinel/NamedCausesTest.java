package org.clusterarium.app.cli.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.clusterarium.app.support.Commands;
import org.clusterarium.testservers.Await;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.FreePorts;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The check names why Sentinels cannot work with a server that is alive. */
@Tag("slow")
class NamedCausesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_6_2", "REDIS_7"})
    void aUserWithoutTheChannelGetsTheRuleThatGrantsIt(TestServer version) {
        try (RedisProcess master = RedisProcess.start(version)) {
            master.send("ACL", "SETUSER", "watcher", "on", ">pw", "+@all", "resetchannels", "&app:*");
            try (RedisProcess sentinel =
                    watch(master, "sentinel auth-user shop watcher\nsentinel auth-pass shop pw\n")) {
                Await.until(
                        "the Sentinel is connected",
                        () -> master.ask("CLIENT", "LIST").contains("-cmd "));
                assertThat(check(sentinel)).contains("Without this channel", "ACL SETUSER watcher &__sentinel__:hello");
            }
        }
    }

    @Test
    void aReplicaAtATlsPortIsNotCalledDead() {
        Certificates certificates = Certificates.in(folder, "db");
        String masterPort = Integer.toString(FreePorts.next(1));
        String replicaPort = Integer.toString(FreePorts.next(1));
        try (RedisProcess master = withTlsReplication(certificates, masterPort);
                RedisProcess replica = withTlsReplication(certificates, replicaPort)) {
            replica.send("REPLICAOF", master.address().host(), masterPort);
            Await.until(
                    "the replica is online",
                    () -> master.ask("INFO", "replication").contains("online"));
            try (RedisProcess sentinel = watch(master, "sentinel down-after-milliseconds shop 500\n")) {
                Await.until(
                        "the Sentinel gives the replica up",
                        () -> sentinel.log().contains("+sdown slave"));

                assertThat(check(sentinel))
                        .contains(replicaPort + " as online", "probably expects TLS")
                        .doesNotContain("forget");
            }
        }
    }

    private static RedisProcess withTlsReplication(Certificates made, String tlsPort) {
        return RedisProcess.start(
                "--tls-port",
                tlsPort,
                "--tls-replication",
                "yes",
                "--tls-cert-file",
                made.certificate("db"),
                "--tls-key-file",
                made.key("db"),
                "--tls-ca-cert-file",
                made.certificate("ca"));
    }

    private static RedisProcess watch(RedisProcess master, String settings) {
        return RedisProcess.startSentinel(
                TestServer.REDIS_7,
                "sentinel monitor shop " + master.address().host() + " "
                        + master.address().port() + " 1\n" + settings);
    }

    private String check(RedisProcess sentinel) {
        Commands commands = new Commands(folder);
        commands.execute("sentinel", "check", sentinel.address().hostAndPort());
        return commands.said();
    }
}
