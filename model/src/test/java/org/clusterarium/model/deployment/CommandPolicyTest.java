package org.clusterarium.model.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.CommandPolicy.ArgumentLimit;
import org.clusterarium.model.deployment.CommandPolicy.CommandRefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandPolicyTest {
    @Test
    void anObserverCountsTheBitsOfAWholeBitmapOnly() {
        assertThat(CommandPolicy.permits(ConnectionMode.OBSERVE, NodeCommand.of("BITCOUNT", "seen")))
                .isTrue();
        assertThat(CommandPolicy.permits(ConnectionMode.OBSERVE, NodeCommand.of("BITCOUNT", "seen", "7", "7", "BIT")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "info",
                "INFO all",
                "cluster nodes",
                "CLUSTER INFO",
                "CONFIG GET cluster-node-timeout",
                "CONFIG GET *",
                "HOTKEYS GET",
                "CONFIG GET requirepass",
                "ACL LIST",
                "ACL LOG 10",
                "XGROUP HELP",
                "COMMAND",
                "PING"
            })
    void everyModeMayAskWhatChangesNothing(String line) {
        assertThat(Stream.of(ConnectionMode.values())).allMatch(mode -> CommandPolicy.permits(mode, command(line)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET k v",
                "GET k",
                "FLUSHALL",
                "CLUSTER RESET",
                "CLUSTER FAILOVER",
                "CLUSTER",
                "CONFIG SET save 1",
                "ACL LOG RESET",
                "SLOWLOG RESET",
                "SHUTDOWN",
                "DEBUG SLEEP 1",
                "CLIENT KILL 1",
                "HOTKEYS START METRICS 1 CPU",
                "MONITOR",
                "NEWCOMMAND"
            })
    void observingRefusesEverythingElse(String line) {
        assertThat(CommandPolicy.permits(ConnectionMode.OBSERVE, command(line))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FLUSHALL",
                "CLUSTER FLUSHSLOTS",
                "CLUSTER RESET HARD",
                "SHUTDOWN NOSAVE",
                "DEBUG SEGFAULT",
                "KEYS *"
            })
    void operatingStillRefusesWhatDropsDataOrServers(String line) {
        assertThat(CommandPolicy.permits(ConnectionMode.OPERATE, command(line))).isFalse();
        assertThat(CommandPolicy.permits(ConnectionMode.LAB, command(line))).isTrue();
    }

    /** With 1.5 million keys, SCAN with a high COUNT stopped a server for two seconds. */
    @ParameterizedTest
    @CsvSource({
        "SCAN 0 COUNT %s",
        "scan 0 match COUNT count %s",
        "CLUSTER GETKEYSINSLOT 7 %s",
        "SLOWLOG GET %s",
        "MEMORY USAGE SAMPLES SAMPLES %s"
    })
    void numbersThatHoldAServerUpHaveACeiling(String line) {
        assertThat(highest(ConnectionMode.OBSERVE, line)).isEqualTo(1_000);
        assertThat(highest(ConnectionMode.OPERATE, line)).isEqualTo(10_000);
        assertThat(highest(ConnectionMode.LAB, line)).isEqualTo(100_000);
        for (String odd : List.of("99999999999999999999", "1e9", "-1")) {
            assertThat(CommandPolicy.permitsWithSelect(ConnectionMode.OBSERVE, command(line.formatted(odd))))
                    .as(odd)
                    .isFalse();
        }
        assertThat(CommandPolicy.permitsStep(ConnectionMode.OPERATE, command(line.formatted(100_000))))
                .as("steps have a pace of their own")
                .isTrue();
        assertThat(new CommandRefusedException(command(line.formatted(5_000)), ConnectionMode.OBSERVE))
                .hasMessageContaining("may be at most 1000 in mode OBSERVE");
    }

    @ParameterizedTest
    @CsvSource({
        "HSCAN k 0 NOVALUES COUNT %s",
        "SSCAN COUNT 0 COUNT %s",
        "ZSCAN k 0 COUNT %s",
        "SRANDMEMBER k -%s",
        "HRANDFIELD k -%s WITHVALUES",
        "ZRANDMEMBER k %s"
    })
    void countsOfElementsHaveACeilingToo(String line) {
        assertThat(ArgumentLimit.exceeded(ConnectionMode.OBSERVE, command(line.formatted(1_000))))
                .isEmpty();
        assertThat(ArgumentLimit.exceeded(ConnectionMode.OBSERVE, command(line.formatted(1_001))))
                .isPresent();
        assertThat(ArgumentLimit.exceeded(ConnectionMode.OBSERVE, command(line.formatted(Long.MAX_VALUE))))
                .isPresent();
    }

    private static int highest(ConnectionMode mode, String line) {
        return IntStream.of(1_000, 1_001, 10_000, 10_001, 100_000)
                .filter(number -> CommandPolicy.permits(mode, command(line.formatted(number))))
                .max()
                .orElse(0);
    }

    @Test
    void noSampleIsEveryElement() {
        assertThat(CommandPolicy.permits(ConnectionMode.OPERATE, command("MEMORY USAGE k SAMPLES 0")))
                .isFalse();
        assertThat(CommandPolicy.permits(ConnectionMode.OBSERVE, command("MEMORY USAGE k")))
                .isTrue();
    }

    @Test
    void anObserverMaySelectADatabaseAndChangeNothing() {
        assertThat(CommandPolicy.permitsWithSelect(ConnectionMode.OBSERVE, command("SELECT 3")))
                .isTrue();
        assertThat(CommandPolicy.permits(ConnectionMode.OPERATE, command("SELECT 3")))
                .isFalse();
        assertThat(CommandPolicy.permitsWithSelect(ConnectionMode.OBSERVE, command("GET k")))
                .isFalse();
    }

    @Test
    void operatingMayMoveSlotsAndFailOver() {
        assertThat(Stream.of("CLUSTER SETSLOT 1 NODE x", "CLUSTER FAILOVER FORCE", "MIGRATE h 1 k 0 100"))
                .allMatch(line -> CommandPolicy.permits(ConnectionMode.OPERATE, command(line)));
    }

    @Test
    void theTextOfACommandHidesItsArguments() {
        assertThat(command("CONFIG SET requirepass hunter2")).hasToString("CONFIG SET … (2 arguments)");
        assertThat(new CommandRefusedException(command("CONFIG SET requirepass hunter2"), ConnectionMode.OBSERVE))
                .hasMessageContaining("CONFIG SET")
                .hasMessageContaining("OBSERVE")
                .message()
                .doesNotContain("hunter2");
    }

    private static NodeCommand command(String line) {
        String[] words = line.split(" ");
        return NodeCommand.of(words[0], java.util.Arrays.copyOfRange(words, 1, words.length));
    }

    @Test
    void passwordsAndTheirHashesAreHiddenInReplies() {
        String hash = "30c952fab122c3f9759f02a6d95c3758b246b4fee239957b2d4fee46e26170c4";
        assertThat(shown("ACL LIST", "user ann on #" + hash + " ~* +@all"))
                .containsExactly("user ann on #(hidden) ~* +@all");
        assertThat(shown("ACL GETUSER ann", "passwords", hash)).containsExactly("passwords", "(hidden)");
        assertThat(shown("CONFIG GET requirepass", "requirepass", "s3")).containsExactly("requirepass", "(hidden)");
        assertThat(shown("CONFIG GET requirepass", "requirepass", ""))
                .as("there is none")
                .containsExactly("requirepass", "");
    }

    private static List<String> shown(String line, String... items) {
        List<NodeReply> reply =
                Stream.of(items).<NodeReply>map(NodeReply.Text::of).toList();
        return SecretParameters.masked(List.of(new NodeReply.Array(reply)), List.of(command(line)), new SecretLabels())
                .getFirst()
                .items()
                .stream()
                .map(item -> item.text().orElseThrow())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "GET k,            readonly,               SEND,           SEND",
        "JSON.GET k,       readonly module,        SEND,           SEND",
        "ACL LIST,         admin @dangerous,       SEND,           SEND",
        "SET k v,          write,                  READ_ONLY,      ASK",
        "CONFIG SET a b,   admin @dangerous,       READ_ONLY,      ASK",
        "EVAL_RO x 0,      readonly @scripting,    DANGEROUS,      ASK",
        "KEYS *,           readonly @dangerous,    DANGEROUS,      DANGEROUS",
        "FLUSHALL,         write @dangerous,       DANGEROUS,      DANGEROUS",
        "DEBUG SLEEP 9,    admin @dangerous,       DANGEROUS,      DANGEROUS",
        "BLPOP k 0,        write blocking,         WAITS,          WAITS",
        "XREAD BLOCK 0 k,  readonly blocking,      WAITS,          WAITS",
        "XREAD STREAMS k 0,readonly blocking,      SEND,           SEND",
        "SCAN 0 COUNT 5000,readonly,               TOO_MUCH,       SEND",
        "MONITOR,          admin @dangerous,       ENDLESS,        ENDLESS",
        "SUBSCRIBE c,      pubsub,                 ENDLESS,        ENDLESS",
        "SELECT 1,         @connection,            OWN_CONNECTION, OWN_CONNECTION",
        "MULTI,            @transaction,           OWN_CONNECTION, OWN_CONNECTION",
        "NONSENSE,         '',                     UNKNOWN,        UNKNOWN"
    })
    void theServersFlagsDecideWhatTheListDoesNotName(String line, String traits, Verdict observing, Verdict operating) {
        Set<String> flags = traits.isEmpty() ? Set.of() : Set.of(traits.split(" "));
        assertThat(Verdict.of(ConnectionMode.OBSERVE, command(line), flags)).isEqualTo(observing);
        assertThat(Verdict.of(ConnectionMode.OPERATE, command(line), flags)).isEqualTo(operating);
    }

    /** As servers before 6.2 keep them. */
    @Test
    void passwordsInTheSlowLogAreHidden() {
        assertThat(slow("MIGRATE", "h", "1", "k", "0", "9", "AUTH", "s3", "KEYS"))
                .endsWith("AUTH", "(hidden)", "KEYS");
        assertThat(slow("migrate", "h", "auth2", "ann", "s3", "KEYS"))
                .endsWith("auth2", "(hidden)", "(hidden)", "KEYS");
        assertThat(slow("CONFIG", "SET", "dir", "/x", "requirepass", "s3")).endsWith("/x", "requirepass", "(hidden)");
        assertThat(slow("ACL", "SETUSER", "ann", ">s3")).endsWith("SETUSER", "(hidden)", "(hidden)");
        assertThat(slow("SET", "auth", "value")).endsWith("auth", "value");
    }

    private static List<String> slow(String... words) {
        NodeReply entry = new NodeReply.Array(List.of(
                new NodeReply.Int(1),
                new NodeReply.Int(2),
                new NodeReply.Int(3),
                new NodeReply.Array(
                        Stream.of(words).<NodeReply>map(NodeReply.Text::of).toList())));
        NodeReply shown = SecretParameters.masked(
                        List.of(new NodeReply.Array(List.of(entry))),
                        List.of(NodeCommand.of("SLOWLOG", "GET", "10")),
                        new SecretLabels())
                .getFirst();
        NodeReply.Array first =
                (NodeReply.Array) ((NodeReply.Array) shown).items().getFirst();
        return ((NodeReply.Array) first.items().get(3))
                .items().stream().map(word -> word.text().orElseThrow()).toList();
    }

    @Test
    void valuesAreOnlyReadForAPersonWhoAsks() {
        NodeCommand read = command("HSCAN k 0 COUNT 20");
        assertThat(CommandPolicy.permits(ConnectionMode.OBSERVE, read)).isFalse();
        assertThat(CommandPolicy.permitsOnKey(ConnectionMode.OBSERVE, read)).isTrue();
        assertThat(CommandPolicy.permitsOnKey(ConnectionMode.OBSERVE, command("HGETALL k")))
                .isFalse();
    }

    @Test
    void keysAreOnlyChangedInOperateMode() {
        for (String line : List.of("UNLINK k", "SET k v", "RENAMENX a b", "PEXPIREAT k 1", "RESTORE k 0 x")) {
            assertThat(CommandPolicy.permitsOnKey(ConnectionMode.OBSERVE, command(line)))
                    .isFalse();
            assertThat(CommandPolicy.permitsOnKey(ConnectionMode.OPERATE, command(line)))
                    .isTrue();
            assertThat(CommandPolicy.changesNothing(command(line))).isFalse();
        }
        assertThat(CommandPolicy.permitsOnKey(ConnectionMode.OPERATE, command("FLUSHALL")))
                .isFalse();
    }
}
