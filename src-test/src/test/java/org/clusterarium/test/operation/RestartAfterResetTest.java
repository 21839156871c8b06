package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterarium.test.operation.Program.Outcome;
import org.clusterarium.test.server.CliCluster;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.CliNode.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A replica that was reset has its keys still in its file, and on Valkey 9 an append-only file has the RESET too. A restart brings neither back, whoever has reset
 * the node: findings/reset-replica-brings-deleted-keys-back.sh.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RestartAfterResetTest {
    private static final int MEMBERS = 3;
    private static final int KEYS = 300;

    @ParameterizedTest
    @EnumSource(names = {"REDIS_SERVER", "REDIS_8_6", "VALKEY_9"})
    void anAppendOnlyFileBringsNothingBack(Kind kind, @TempDir Path folder) throws IOException {
        try (CliCluster servers = new CliCluster(folder, "", "appendonly yes\nsave \"\"\n");
                WarmProgram program = new WarmProgram(new Program(folder))) {
            CliNode node = startBeside(servers, kind);
            List<CliNode> members = servers.nodes().subList(0, MEMBERS);
            String seed = members.getFirst().address();
            try (RememberingWriter writer = new RememberingWriter(servers.ports(), "", KEYS, 1).start()) {
                comeAndGo(program, node, seed);
                succeed(program.run("cluster", "add-node", node.address(), seed, "--replica", "--yes"));
                String old = node.id();
                node.ask("CLUSTER", "RESET", "HARD");
                members.forEach(member -> member.ask("CLUSTER", "FORGET", old));
                succeed(program.run("cluster", "add-node", node.address(), seed, "--rebalance", "--yes"));
                restart(node);
                new Wholeness(servers.nodes(), "").of(writer);
            }
        }
    }

    /** A replica has the snapshot that its master sent, even if it saves none itself. */
    @Test
    void aSnapshotBringsNothingBack(@TempDir Path folder) throws IOException {
        try (CliCluster servers = new CliCluster(folder, "", "save \"\"\n");
                WarmProgram program = new WarmProgram(new Program(folder))) {
            CliNode node = startBeside(servers, Kind.REDIS_SERVER);
            String seed = servers.nodes().getFirst().address();
            try (RememberingWriter writer = new RememberingWriter(servers.ports(), "", KEYS, 1).start()) {
                comeAndGo(program, node, seed);
                succeed(program.run("cluster", "add-node", node.address(), seed, "--yes"));
                restart(node);
                assertThat(node.cli("DBSIZE")).isEqualTo("0");
                new Wholeness(servers.nodes(), "").of(writer);
            }
        }
    }

    /** Without writes and without a PING of its master, the replica's offset stays 0. */
    @Test
    void theSnapshotOfAReplicaThatGotNoWriteBringsNothingBack(@TempDir Path folder) throws IOException {
        String idle = "save \"\"\nrepl-ping-replica-period 3600\nrepl-timeout 7200\n";
        try (CliCluster servers = new CliCluster(folder, "", idle);
                WarmProgram program = new WarmProgram(new Program(folder))) {
            CliNode node = startBeside(servers, Kind.REDIS_SERVER);
            CliNode first = servers.nodes().getFirst();
            // one key on each master
            Stream.of("a", "b", "c")
                    .forEach(key -> assertThat(first.cli("-c", "SET", key, "1")).contains("OK"));

            comeAndGo(program, node, first.address());
        }
    }

    /** A cluster, and a server that is not in it. */
    private static CliNode startBeside(CliCluster servers, Kind kind) throws IOException {
        servers.start(kind, kind, kind);
        servers.create(0);
        return servers.startAnother(kind);
    }

    /** The node is a replica for a while, and restarts afterwards. */
    private static void comeAndGo(WarmProgram program, CliNode node, String seed) throws IOException {
        succeed(program.run("cluster", "add-node", node.address(), seed, "--replica", "--yes"));
        succeed(program.run("cluster", "remove-node", seed, node.address(), "--yes"));
        restart(node);
        assertThat(node.ask("CLUSTER", "NODES")).hasLineCount(1);
        assertThat(node.cli("DBSIZE")).isEqualTo("0");
        // with its old id the others would refuse it for a minute
        node.ask("CLUSTER", "RESET", "HARD");
    }

    private static void restart(CliNode node) throws IOException {
        node.kill();
        node.restart();
    }

    private static void succeed(Outcome outcome) {
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }
}
