package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two nodes take over from each other again and again while a client writes. Redis counts the votes of a replica's last election again for two node
 * timeouts, and for two more it holds no new one: findings/failover-back-and-forth-loses-writes.sh.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("nightly")
class FailoverBackAndForthTest {
    private static final int FAILOVERS = 8;
    private static final int KEYS = 300;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_SERVER", "REDIS_8", "REDIS_8_6", "VALKEY_9"})
    void everyFailoverLastsAndNothingIsLost(Kind kind, @TempDir Path folder) throws IOException {
        try (CliCluster servers = new CliCluster(folder, "", "");
                WarmProgram program = new WarmProgram(new Program(folder))) {
            servers.start(kind, kind, kind, kind, kind, kind);
            servers.create(1);
            try (RememberingWriter writer = new RememberingWriter(servers.ports(), "", KEYS, 1).start()) {
                CliNode first = servers.node(0);
                CliNode second = replicaOf(first, servers.nodes());
                for (int i = 0; i < FAILOVERS; i++) {
                    CliNode next = i % 2 == 0 ? second : first;
                    Outcome outcome = program.run("cluster", "failover", next.address(), "--yes");
                    assertThat(outcome.code()).as(outcome.output()).isZero();
                    assertThat(role(next)).isEqualTo("master");
                }
                new Wholeness(servers.nodes(), "").of(writer);
                // nobody has waited for votes in vain, during which no write is taken; a disk that hangs for seconds
                // may cause one
                assertThat(servers.nodes().stream()
                                .flatMap(node -> node.log().lines())
                                .filter(line -> line.contains("Manual failover timed out")))
                        .hasSizeLessThan(2);
            }
        }
    }

    private static CliNode replicaOf(CliNode master, List<CliNode> nodes) {
        String port = "" + master.port();
        return nodes.stream()
                .filter(node -> node.field("master_port", "INFO", "replication").equals(port))
                .findFirst()
                .orElseThrow();
    }

    private static String role(CliNode node) {
        return node.field("role", "INFO", "replication");
    }
}
