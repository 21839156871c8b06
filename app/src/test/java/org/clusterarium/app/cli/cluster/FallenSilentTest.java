package org.clusterarium.app.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.clusterarium.app.support.Commands;
import org.clusterarium.app.support.RespServer;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A check that looks twice must tell who answered only the first time. Outside a cluster no other server tells it. */
class FallenSilentTest {
    private static final int UNKNOWN = 3;

    @TempDir
    private Path folder;

    private static Object answer(List<String> words, String info) {
        return words.getFirst().equals("INFO")
                ? "redis_version:7.0.15\r\nredis_mode:standalone\r\n" + info
                : new RespServer.Failure(
                        words.getFirst().equals("CLUSTER")
                                ? "ERR This instance has cluster support disabled"
                                : "NOPERM this user has no permissions to run the command");
    }

    @Test
    void aReplicaThatAnswersOnlyAtFirstIsReported() {
        AtomicReference<NodeAddress> replicas = new AtomicReference<>();
        AtomicInteger looks = new AtomicInteger();
        try (RespServer master = new RespServer(() -> words -> answer(
                        words,
                        "role:master\r\nconnected_slaves:1\r\nslave0:ip=127.0.0.1,port="
                                + replicas.get().port() + ",state=online,offset=1,lag=0\r\n"));
                RespServer replica = new RespServer(() -> words -> {
                    if (words.equals(List.of("CLUSTER", "NODES")) && looks.incrementAndGet() > 1) {
                        throw new IllegalStateException("the connection ends");
                    }
                    return answer(
                            words,
                            "role:slave\r\nmaster_host:127.0.0.1\r\nmaster_port:"
                                    + master.address().port()
                                    + "\r\nmaster_link_status:down\r\nmaster_sync_in_progress:1\r\n");
                })) {
            replicas.set(replica.address());
            Commands commands = new Commands(folder);
            int code = commands.execute("cluster", "check", master.address().hostAndPort());
            assertThat(looks).as(commands.said()).hasValueGreaterThan(1);
            assertThat(code).as(commands.said()).isEqualTo(UNKNOWN);
            assertThat(commands.out()).contains("[ERR] " + replica.address().hostAndPort());
        }
    }
}
