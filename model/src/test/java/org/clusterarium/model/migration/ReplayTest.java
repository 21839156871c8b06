package org.clusterarium.model.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.migration.Transaction.Write;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayTest {
    private static final int OLD = 1;
    private static final int NEW = 2;
    private static final Key A = new Key(0, "{x}a");
    private static final SlotSet SLOT = SlotSet.ofSlots(List.of(A.slot()));
    private static final NodeReply TABLE = list(
            entry("incr", 1, 1),
            entry("set", 1, 1),
            entry("xadd", 1, 1),
            entry("xtrim", 1, 1),
            entry("del", -1, 1),
            entry("unlink", -1, 1),
            entry("mset", -1, 2),
            entry("rename", 2, 1));

    /** The position keys of the target. */
    private final Map<Integer, Map<String, String>> stored = new HashMap<>();

    private final CommandKeys keys = new CommandKeys(
            list(Stream.concat(TABLE.items().stream(), Stream.of(entry("delex", 1, 1)))
                    .toArray(NodeReply[]::new)),
            TABLE);
    private Replay replay = resumed();

    private static NodeReply list(NodeReply... items) {
        return new NodeReply.Array(List.of(items));
    }

    private static NodeReply entry(String name, int last, int step) {
        return list(
                NodeReply.Text.of(name),
                new NodeReply.Int(-2),
                list(),
                new NodeReply.Int(1),
                new NodeReply.Int(last),
                new NodeReply.Int(step));
    }

    private Replay resumed() {
        return new Replay(
                IntStream.range(0, HashSlot.COUNT)
                        .mapToObj(slot -> list(stored.getOrDefault(slot, Map.of()).entrySet().stream()
                                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                                .map(NodeReply.Text::of)
                                .toArray(NodeReply[]::new)))
                        .toList(),
                keys,
                true);
    }

    @BeforeEach
    void begin() {
        replay.begin(OLD, SlotSet.ALL);
        commit();
    }

    private void accept(int stream, long position, String line) {
        NodeCommand command = NodeCommand.of((Object[]) line.split(" "));
        replay.accept(stream, new Position(position, 0), command, keys.of(0, command), Replay.Expiring.NOTHING);
    }

    /** Returns the writes to the user's keys. */
    private List<String> commit() {
        List<String> lines = new ArrayList<>();
        for (Transaction transaction : replay.take()) {
            for (Write write : transaction.writes()) {
                NodeCommand command = write.command();
                assertThat(HashSlot.of(command.word(1))).isEqualTo(transaction.slot());
                Map<String, String> fields = stored.computeIfAbsent(transaction.slot(), slot -> new HashMap<>());
                switch (command.name()) {
                    case "HSET" ->
                        IntStream.range(1, command.size() / 2)
                                .forEach(i -> fields.put(command.text(2 * i), command.text(2 * i + 1)));
                    case "HDEL" -> IntStream.range(2, command.size()).forEach(i -> fields.remove(command.text(i)));
                    default ->
                        lines.add(IntStream.range(0, command.size())
                                .mapToObj(command::text)
                                .collect(Collectors.joining(" ")));
                }
            }
        }
        return lines;
    }

    /** Redis 8.12 sends these to its replicas, and COMMAND does not list them. */
    @ParameterizedTest
    @CsvSource({"BITCONVERT {x}a", "BITROAROP NOT {x}a {x}b"})
    void theKeysOfAnInternalCommandAreCopied(String line) {
        accept(OLD, 10, line);
        assertThat(commit()).isEmpty();
        assertThat(replay.nextStale(1)).containsExactly(A);
    }

    @ParameterizedTest
    @CsvSource({
        "SADDEX s MEMBERS 1 a, true",
        "SADDEX s pxat 9 MEMBERS 1 a, true",
        "SADDEX s KEEPTTL MEMBERS 1 a, false",
        "SADDEX s PXAT 9 MNX MEMBERS 1 a, false",
        "SUNIONSTORE s t, false"
    })
    void aCommandThatDependsOnExpiringMembersIsNotReplayed(String line, boolean isReplayed) {
        NodeReply table = list(entry("spexpireat", 1, 1), entry("saddex", 1, 1), entry("sunionstore", -1, 1));
        NodeCommand command = NodeCommand.of((Object[]) line.split(" "));
        assertThat(new CommandKeys(table, table).canReplay(command, Replay.Expiring.FIELDS))
                .isEqualTo(isReplayed);
        assertThat(new CommandKeys(table, table).canReplay(command, Replay.Expiring.KEYS))
                .isTrue();
    }

    /** See findings/replayed-aof-loses-entries-of-a-capped-stream.sh. */
    @ParameterizedTest
    @CsvSource({
        "XADD {x}a maxlen = 1 limit 100 5-0 item tea, XADD {x}a maxlen = 1 5-0 item tea",
        "XADD {x}a NOMKSTREAM LIMIT 9 MINID = 1-1 5-0 item tea, XADD {x}a NOMKSTREAM MINID = 1-1 5-0 item tea",
        "XTRIM {x}a MAXLEN = 7 ACKED LIMIT 9, XTRIM {x}a MAXLEN = 7 ACKED",
        "XADD {x}a MAXLEN 7 5-0 limit 100, XADD {x}a MAXLEN 7 5-0 limit 100"
    })
    void anExactTrimLosesTheLimitThatOnlyAMasterMaySend(String received, String sent) {
        accept(OLD, 10, received);

        assertThat(commit()).containsExactly(sent);
    }

    /** See findings/replica-books-one-payment-twice-and-loses-the-next.sh. */
    @ParameterizedTest
    @CsvSource({"IDMP shop 17 *", "IDMP shop 17 5-0", "MAXLEN = 9 IDMPAUTO shop 5-0"})
    void aStreamWithAnIdempotentProducerIsReadAgain(String options) {
        accept(OLD, 10, "XADD {x}a " + options + " amount 5");
        accept(OLD, 20, "XADD {x}b 5-0 idmp 5");

        assertThat(commit()).containsExactly("XADD {x}b 5-0 idmp 5");
        assertThat(replay.isInDoubt(A)).isTrue();
    }

    @Test
    void afterACrashEachSlotGetsOnlyWhatItLacks() {
        accept(OLD, 10, "INCR {x}a");
        assertThat(commit()).containsExactly("INCR {x}a");
        accept(OLD, 20, "INCR {y}b");
        replay = resumed();
        accept(OLD, 10, "INCR {x}a");
        accept(OLD, 20, "INCR {y}b");
        assertThat(commit()).containsExactly("INCR {y}b");
    }

    @Test
    void theMasterOfTheTargetThatHasTheLeastDecidesWhereToResume() {
        SlotSet rest = SlotSet.ALL.minus(SLOT);
        replay.checkpoint(OLD, new Position(70, 3), SLOT);
        replay.checkpoint(OLD, new Position(90, 0), rest);
        commit();
        assertThat(resumed().resumeAt(OLD, SlotSet.ALL, List.of(SLOT, rest))).isEqualTo(new Position(70, 3));
        stored.remove(A.slot());
        assertThat(resumed().resumeAt(OLD, SlotSet.ALL, List.of(SLOT, rest))).isEqualTo(Position.START);
    }

    @Test
    void commandsAcrossSlotsAreSplitOrTheirKeysAreCopied() {
        accept(OLD, 10, "MSET {x}a 1 {y}b 2 {x}c 3");
        assertThat(commit()).containsExactlyInAnyOrder("SET {x}a 1", "SET {x}c 3", "SET {y}b 2");
        accept(OLD, 20, "RENAME {x}a {y}b");
        accept(OLD, 30, "DELEX {x}c");
        assertThat(commit()).isEmpty();
        assertThat(resumed().nextStale(9)).extracting(Key::name).containsExactlyInAnyOrder("{x}a", "{y}b", "{x}c");
    }

    @Test
    void aCopiedKeyIgnoresTheCommandsThatItsValueIncludes() {
        replay.markStale(A);
        replay.copied(A, List.of(NodeCommand.of("SET", A, 2)), OLD, 20);
        accept(OLD, 20, "INCR {x}a");
        assertThat(commit()).containsExactly("SET {x}a 2");
        assertThat(resumed().staleKeys()).as("until the stream has passed it").isOne();
        accept(OLD, 30, "INCR {x}a");
        replay.passed(OLD, 30);
        assertThat(commit()).containsExactly("INCR {x}a");
        assertThat(resumed().staleKeys()).isZero();
    }

    @Test
    void aValueFromAMasterThatThenFailedIsReadAgain() {
        replay.markStale(A);
        replay.copied(A, List.of(NodeCommand.of("SET", A, 2)), OLD, 20);
        replay.interrupted(OLD);
        assertThat(replay.nextStale(9)).containsExactly(A);
    }

    @Test
    void theOldOwnerOfAMovingSlotDeletesNothing() {
        accept(NEW, 5, "INCR {x}a");
        assertThat(replay.unsettled()).isEqualTo(SLOT);
        replay.copied(A, List.of(), Replay.NO_STREAM, 0);
        replay.settle(OLD, SlotSet.ALL);
        accept(OLD, 10, "DEL {x}a");
        assertThat(commit()).isEmpty();
        assertThat(replay.nextStale(9)).containsExactly(A);
    }

    @Test
    void theNewOwnerIsReplayedOnceTheSlotHasSettled() {
        accept(NEW, 5, "INCR {x}b");
        replay.settle(NEW, SLOT);
        accept(NEW, 9, "INCR {x}a");
        assertThat(commit()).containsExactly("INCR {x}a");
    }

    @Test
    void everySlotHasItsPositionKey() {
        assertThat(IntStream.range(0, HashSlot.COUNT))
                .allMatch(slot -> PositionKeys.of(slot).slot() == slot);
    }
}
