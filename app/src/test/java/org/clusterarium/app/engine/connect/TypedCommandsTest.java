package org.clusterarium.app.engine.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.console.CommandInfo;
import org.clusterarium.model.console.CommandTable;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.CommandLog;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Verdict;
import org.clusterarium.testservers.RedisProcess;
import org.clusterarium.testservers.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every command of real servers, judged by the flags that they give it. */
class TypedCommandsTest {
    /** Sub-commands of administration that a read-only connection refuses: each of them changes something. */
    private static final Set<String> CHANGING = Set.of(
            "ACL DELROLE DELUSER LOAD SAVE SETROLE SETUSER",
            "BACKUP ABORT CLEANUP SEAL START",
            "CLIENT KILL NO-EVICT PAUSE UNBLOCK UNPAUSE",
            "CLUSTER ADDSLOTS ADDSLOTSRANGE BUMPEPOCH CANCELSLOTMIGRATIONS DELSLOTS DELSLOTSRANGE FAILOVER FLUSHSLOTS FORGET MEET MIGRATESLOTS",
            "CLUSTER MIGRATION REPLICATE RESET SAVECONFIG SET-CONFIG-EPOCH SETSLOT SYNCSLOTS",
            "COMMANDLOG RESET",
            "CONFIG RESETSTAT REWRITE SET",
            "FUNCTION KILL",
            "HIMPORT DISCARD DISCARDALL PREPARE",
            "HOTKEYS RESET START STOP",
            "LATENCY RESET",
            "MEMORY PURGE",
            "MODULE LOAD LOADEX UNLOAD",
            "SCRIPT DEBUG FLUSH KILL LOAD",
            "SLOWLOG RESET");

    private static boolean isChanging(String[] words) {
        return words.length > 1
                && CHANGING.stream()
                        .map(line -> List.of(line.split(" ")))
                        .anyMatch(line -> line.getFirst().equals(words[0]) && line.contains(words[1]));
    }

    @ParameterizedTest
    @EnumSource(
            value = TestServer.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"REDIS_6", "REDIS_6_2", "REDIS_7_2", "REDIS_7_4"})
    void aReadOnlyConnectionRefusesOnlyWhatChangesSomething(TestServer kind) {
        try (RedisProcess server = RedisProcess.start(kind);
                ServerGateway gateway = gateway(ConnectionMode.OBSERVE, ExchangeListener.NONE)) {
            CommandTable table = table(gateway, server);
            Set<String> refused = new TreeSet<>();
            Set<String> reads = new TreeSet<>();
            for (CommandInfo command : table.all()) {
                String[] words = command.name().split(" ");
                NodeCommand typed = NodeCommand.of(
                        words[0], List.of(words).subList(1, words.length).toArray(String[]::new));
                Verdict verdict = Verdict.of(ConnectionMode.OBSERVE, typed, table.traits(typed));
                boolean isChange = command.traits().contains("write") || isChanging(words);
                if (isChange) {
                    assertThat(verdict).as(command.name()).isNotEqualTo(Verdict.SEND);
                } else if (words.length > 1 && verdict != Verdict.SEND && verdict != Verdict.OWN_CONNECTION) {
                    refused.add(command.name());
                } else if (command.traits().contains("readonly") && verdict != Verdict.SEND) {
                    reads.add(command.name());
                }
            }
            assertThat(refused).isEmpty();
            assertThat(reads).containsExactly("EVALSHA_RO", "EVAL_RO", "FCALL_RO", "KEYS", "SORT_RO");
        }
    }

    @Test
    void aReadOnlyConnectionReadsValuesAndLogsKeepOnlyTheirSize() {
        RecentCommands log = new RecentCommands(() -> 0, "");
        try (RedisProcess server = RedisProcess.start();
                ServerGateway gateway = gateway(ConnectionMode.OBSERVE, log)) {
            CommandTable table = table(gateway, server);
            try (ClusterGateway typed = gateway.typed(table::traits)) {
                assertThat(typed.ask(server.address(), NodeCommand.of("GET", "k")))
                        .isEqualTo(new NodeReply.Nil());
                typed.ask(server.address(), NodeCommand.of("ACL", "GENPASS", "32"));
                assertThatThrownBy(() -> typed.ask(server.address(), NodeCommand.of("SET", "k", "v")))
                        .hasCauseInstanceOf(CommandRefusedException.class);
            }
            assertThat(log.latest(false).getLast().outcome().orElseThrow().text())
                    .isEqualTo("(8 bytes)");
            assertThat(log.latest(false)).noneMatch(CommandLog.Entry::changing);
        }
    }

    @Test
    @Timeout(60)
    void closingEndsACommandThatWaitsAndNothingElse() {
        try (RedisProcess server = RedisProcess.start();
                ServerGateway gateway = gateway(ConnectionMode.LAB, ExchangeListener.NONE)) {
            ClusterGateway typed = gateway.typed(command -> Set.of());
            CompletableFuture<NodeReply> reply = typed.send(server.address(), NodeCommand.of("BLPOP", "k", "0"))
                    .toCompletableFuture();
            awaitBlocked(gateway, server, 1);
            typed.close();
            assertThat(reply.join()).isInstanceOf(NodeReply.Unreachable.class);
            awaitBlocked(gateway, server, 0);
        }
    }

    private static void awaitBlocked(ServerGateway gateway, RedisProcess server, int clients) {
        String info = "";
        while (!info.contains("blocked_clients:" + clients)) {
            info = gateway.ask(server.address(), NodeCommand.of("INFO", "clients"))
                    .text()
                    .orElse("");
        }
    }

    private static ServerGateway gateway(ConnectionMode mode, ExchangeListener listener) {
        return new ServerGateway(GatewayOptions.plain(mode, SecretSupplier.NONE, GatewayLimits.DEFAULT)
                .withListener(listener));
    }

    private static CommandTable table(ServerGateway gateway, RedisProcess server) {
        List<NodeReply> replies = gateway.sendAll(server.address(), CommandTable.QUERIES)
                .toCompletableFuture()
                .join();
        return CommandTable.parse(replies.getFirst(), replies.getLast());
    }
}
