package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.operation.MovingServers.BUSY;
import static org.clusterarium.model.operation.MovingServers.ENDS;
import static org.clusterarium.model.operation.MovingServers.LOST;
import static org.clusterarium.model.operation.MovingServers.OK;
import static org.clusterarium.model.operation.MovingServers.TIMEOUT;
import static org.clusterarium.model.plan.Clusters.id;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.operation.MigrateCommand.BatchLimits;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.clusterarium.model.operation.MigrateCommand.Outcome;
import org.clusterarium.model.operation.SlotMigration.Request;
import org.clusterarium.model.operation.SlotMigrationPipeline.MoveOptions;
import org.clusterarium.model.operation.SlotMigrationPipeline.Window;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlotMigrationTest {
    private static final int KEYS = 120;
    private static final BatchSize SIZE = BatchSize.FIRST;
    private static final SlotSet REST = SlotSet.of(new SlotRange(8_192, 16_383));

    /** Clients write between any two commands; answers get lost, batches time out, the application dies and resumes. */
    @Test
    void afterAnyFaultEveryWriteEndsAtTheOneOwner() {
        Seeds.each(300, random -> {
            int window = random.nextInt(1, 17);
            boolean hasCopies = random.nextBoolean();
            SlotMigration.Nodes ends = random.nextBoolean() ? ENDS : MovingServers.ENDS_THAT_AWAIT_BUS;
            SlotSet moving = slotsOfKeys();
            MovingServers servers = new MovingServers(hasCopies ? 1 : 2, SlotSet.ALL.minus(REST), SlotSet.EMPTY, REST);
            for (int i = 0; i < KEYS; i++) {
                servers.write(random, KEYS);
            }
            if (hasCopies) {
                servers.leaveRelayCopies(moving);
            }
            int crashes = 0;
            boolean complete = false;
            while (!complete && crashes++ < 60) {
                MoveOptions options = new MoveOptions(hasCopies ? 1 : 2, false, 6, true).withRelayCopies(hasCopies);
                SlotMigrationPipeline move = new SlotMigrationPipeline(
                        moving, ends, slot -> situation(servers, slot), options, Window.of(window));
                complete = run(servers, move, random, random.nextInt(4) > 0 ? random.nextInt(120) : 100_000);
            }
            assertThat(complete).isTrue();
            assertThat(servers.damage()).isEmpty();
            assertThat(servers.hasOpenSlots()).isFalse();
            assertThat(servers.slots(1)).isEqualTo(moving);
        });
    }

    /** @param polls after which the broadcast of the target arrives; with 100 it never does */
    @ParameterizedTest
    @ValueSource(ints = {0, 5, 100})
    void theLastSlotOfAWaveIsLeftToTheBus(int polls) {
        MovingServers servers = new MovingServers(1, SlotSet.ALL.minus(REST), SlotSet.EMPTY, REST);
        SlotMigrationPipeline move = new SlotMigrationPipeline(
                SlotSet.of(new SlotRange(0, 3)),
                MovingServers.ENDS_THAT_AWAIT_BUS,
                slot -> SlotSituation.FRESH,
                MoveOptions.DEFAULT,
                Window.of(4));
        List<NodeId> told = new ArrayList<>();
        int asked = 0;
        while (!move.isFinished()) {
            for (Request request : move.take(SIZE)) {
                boolean isAssignment = request.commands().getLast().text(3).equals("NODE");
                if (request.slot() == 3 && isAssignment) {
                    told.add(request.node());
                } else if (request.slot() == 3 && !told.isEmpty() && asked++ == polls) {
                    servers.gossip(id(1), 3);
                }
                move.answered(request, servers.execute(request, new SplittableRandom(1)));
            }
        }
        assertThat(asked).isEqualTo(Math.min(polls + 1, 8));
        assertThat(told).containsExactly(id(1), id(0));
        assertThat(move.isComplete()).isTrue();
        assertThat(servers.hasOpenSlots()).isFalse();
    }

    /** Moves until done, failed, or dead after so many commands; true if done. */
    private static boolean run(
            MovingServers servers, SlotMigrationPipeline move, SplittableRandom random, int commandsUntilDeath) {
        BatchSize size = BatchSize.of(new BatchLimits(2, 1, 4, 5, 20, 20, 1_000, 8_000));
        int commands = 0;
        List<Request> underWay = new ArrayList<>();
        while (!move.isFinished()) {
            if (random.nextInt(400) == 0) {
                move.halt();
            }
            underWay.addAll(move.take(size));
            if (underWay.isEmpty()) {
                continue;
            }
            Request action = underWay.remove(random.nextInt(underWay.size()));
            if (commands++ == commandsUntilDeath) {
                return false;
            }
            boolean lostBefore = random.nextInt(20) == 0;
            boolean lostAfter = random.nextInt(20) == 0;
            if (!action.keys().isEmpty() && random.nextInt(20) == 0) {
                move.answered(action, random.nextBoolean() ? MigrateCommand.WITHHELD : MigrateCommand.POSTPONED);
                continue;
            }
            NodeReply answer = lostBefore ? LOST : servers.execute(action, random);
            if (tellsTarget(action) && random.nextBoolean() && !lostBefore) {
                servers.gossip(action.node(), action.slot());
            }
            servers.write(random, KEYS);
            move.answered(action, lostAfter ? LOST : answer);
        }
        return move.isComplete();
    }

    private static SlotSituation situation(MovingServers servers, int slot) {
        ClusterTopology now = MergedView.of(servers.views());
        ClusterNode source = now.node(id(0)).orElseThrow();
        ClusterNode target = now.node(id(1)).orElseThrow();
        return SlotSituation.of(slot, source, target, Optional.empty());
    }

    private static SlotSet slotsOfKeys() {
        List<Integer> slots = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            int slot = HashSlot.of(MovingServers.key(i).getBytes(StandardCharsets.UTF_8));
            if (!REST.contains(slot)) {
                slots.add(slot);
            }
        }
        return SlotSet.ofSlots(slots);
    }

    @Test
    void theCommandsComeInTheOrderThatIsSafe() {
        SlotMigration move = new SlotMigration(7, ENDS, SlotSituation.FRESH, MoveOptions.DEFAULT);
        List<String> sent = new ArrayList<>();
        boolean listed = false;
        while (!move.next(SIZE, false).isEmpty()) {
            List<NodeId> nodes = List.of(ENDS.source(), ENDS.target(), id(2));
            Request request = next(move);
            sent.add(List.of("source: ", "target: ", "other: ").get(nodes.indexOf(request.node())) + words(request));
            answer(move, !isList(request) ? OK : listed ? keys() : keys("a"));
            listed |= isList(request);
        }
        assertThat(sent)
                .containsExactly(
                        "target: CLUSTER SETSLOT 7 IMPORTING " + id(0),
                        "source: CLUSTER SETSLOT 7 MIGRATING " + id(1),
                        "source: CLUSTER GETKEYSINSLOT 7 1000",
                        "source: MIGRATE 10.0.0.1 7001  0 1000 AUTH pw KEYS a",
                        "source: CLUSTER GETKEYSINSLOT 7 1000",
                        "target: CLUSTER SETSLOT 7 NODE " + id(1),
                        "source: CLUSTER SETSLOT 7 NODE " + id(1),
                        "other: CLUSTER SETSLOT 7 NODE " + id(1));
        assertThat(move.isDone()).isTrue();
    }

    @Test
    void noOwnerIsAnnouncedBeforeAllDatabasesAreEmptyAtOnce() {
        SlotMigration move = new SlotMigration(7, ENDS, SlotSituation.FRESH, MoveOptions.DEFAULT.withDatabases(3));
        answer(move, OK);
        answer(move, OK);

        for (int database : new int[] {2, 0}) {
            assertThat(move.next(SIZE, false))
                    .extracting(SlotMigrationTest::words)
                    .containsExactly(
                            "CLUSTER GETKEYSINSLOT 7 1000",
                            "SELECT 1; CLUSTER GETKEYSINSLOT 7 1000; SELECT 0",
                            "SELECT 2; CLUSTER GETKEYSINSLOT 7 1000; SELECT 0");
            for (int from = 0; from < 3; from++) {
                answer(move, from == database ? keys("key") : keys());
            }
            assertThat(words(next(move)))
                    .startsWith((database == 0 ? "" : "SELECT 2; ") + "MIGRATE 10.0.0.1 7001  " + database);
            answer(move, OK);
        }
        answer(move, keys());
        answer(move, new NodeReply.Error("LOADING"));
        answer(move, keys());
        assertThat(move.next(SIZE, false)).as("one did not tell").hasSize(3);
        for (int from = 0; from < 3; from++) {
            answer(move, keys());
        }
        assertThat(tellsTarget(next(move))).isTrue();
    }

    @Test
    void aForeignKeyAtTheTargetStopsTheMoveAndOurOwnCopyDoesNot() {
        assertThat(Outcome.of(BUSY)).isEqualTo(Outcome.KEY_EXISTS);
        SlotMigration fresh = toMigrate(SlotSituation.FRESH);
        answer(fresh, BUSY);
        // the first of three has gone, and the second is in the way
        answer(fresh, keys("mine", "theirs"));
        assertThat(next(fresh).node()).isEqualTo(ENDS.target());
        answer(fresh, keys("gone", "theirs"));
        assertThat(fresh.failure().orElseThrow().text()).startsWith("BUSYKEY").contains("(one is theirs)");
        SlotMigration silent = toMigrate(SlotSituation.FRESH);
        answer(silent, BUSY);
        answer(silent, new NodeReply.Error("NOPERM"));
        answer(silent, new NodeReply.Error("NOPERM"));
        assertThat(silent.failure().orElseThrow().text()).startsWith("BUSYKEY").endsWith("copies of a broken MIGRATE");
        SlotMigration carriedOn = toMigrate(SlotSituation.OPEN, MoveOptions.DEFAULT.withOwnCopies(true));
        assertThat(words(next(carriedOn))).startsWith("MIGRATE").contains("REPLACE");
        SlotMigration ofSomebody = toMigrate(SlotSituation.OPEN);
        assertThat(words(next(ofSomebody))).startsWith("MIGRATE").doesNotContain("REPLACE");
        SlotMigration uncertain = toMigrate(SlotSituation.FRESH);
        assertThat(words(next(uncertain))).startsWith("MIGRATE").doesNotContain("REPLACE");
        answer(uncertain, TIMEOUT);
        assertThat(words(next(uncertain))).isEqualTo("CLUSTER COUNTKEYSINSLOT 7");
        answer(uncertain, OK);
        answer(uncertain, keys("a"));
        assertThat(words(next(uncertain))).startsWith("MIGRATE").contains("REPLACE");
    }

    @Test
    void aTargetThatIsFullEndsTheMoveAndOneThatNeverAnswersEndsItAfterSomeAttempts() {
        SlotMigration full = toMigrate(SlotSituation.FRESH);
        answer(full, new NodeReply.Error("ERR Target instance replied with error: OOM command not allowed"));
        assertThat(full.failure().orElseThrow().text()).contains("OOM");
        SlotMigration slow = toMigrate(SlotSituation.FRESH);
        for (int i = 0; i < 4; i++) {
            answer(slow, TIMEOUT);
            answer(slow, OK);
            answer(slow, keys("a"));
        }
        assertThat(slow.failure()).isEmpty();
        answer(slow, TIMEOUT);
        assertThat(slow.failure().orElseThrow().text()).contains("IOERR").contains("5 attempts");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOADING Redis is loading", "NOREPLICAS Not enough good replicas to write."})
    void aTemporaryRefusalIsRetried(String refusal) {
        SlotMigration move = toMigrate(SlotSituation.FRESH);
        answer(move, new NodeReply.Error(refusal));
        assertThat(move.failure()).isEmpty();
        assertThat(next(move).attempt()).isEqualTo(1);
    }

    @Test
    void stoppingEndsWhatIsOpenAndOpensNothingMore() {
        SlotMigrationPipeline move = new SlotMigrationPipeline(
                SlotSet.of(new SlotRange(0, 9)), ENDS, slot -> SlotSituation.FRESH, MoveOptions.DEFAULT, Window.of(2));
        List<Request> commands = move.take(SIZE);
        assertThat(commands).hasSize(2);
        assertThat(move.take(SIZE)).describedAs("nothing is given twice").isEmpty();
        move.stop();
        while (!move.isFinished()) {
            for (Request command : commands) {
                boolean isList = isList(command);
                move.answered(command, isList ? keys() : OK);
            }
            commands = move.take(SIZE);
        }
        assertThat(move.doneSlots()).isEqualTo(2);
        assertThat(move.isComplete()).isFalse();
        assertThat(move.failures()).isEmpty();
    }

    @Test
    void theKeysOfALargeSlotLeaveTogetherAndAHaltLeavesItOpen() {
        SlotMigrationPipeline move = new SlotMigrationPipeline(
                SlotSet.of(new SlotRange(0, 1)), ENDS, slot -> SlotSituation.FRESH, MoveOptions.DEFAULT, Window.of(2));
        NodeReply many = keys(IntStream.range(0, 1_000).mapToObj(i -> "k" + i).toArray(String[]::new));
        for (int wave = 0; wave < 3; wave++) {
            move.take(SIZE)
                    .forEach(request ->
                            move.answered(request, !isList(request) ? OK : request.slot() == 0 ? many : keys("a")));
        }
        List<Request> batches = move.take(SIZE);
        assertThat(batches).filteredOn(request -> request.slot() == 0).hasSize(5);
        move.halt();
        batches.forEach(request -> move.answered(request, request.slot() == 0 ? MigrateCommand.POSTPONED : OK));
        while (!move.isFinished()) {
            for (Request request : move.take(SIZE)) {
                assertThat(request.keys()).isEmpty();
                move.answered(request, !isList(request) ? OK : request.slot() == 0 ? many : keys());
            }
        }
        assertThat(move.leftOpen()).isEqualTo(SlotSet.ofSlots(Set.of(0)));
        assertThat(move.doneSlots()).isEqualTo(1);
        assertThat(move.failures()).isEmpty();
        assertThat(move.isComplete()).isFalse();
    }

    /** A stop waits until the open slots are closed. */
    @ParameterizedTest
    @CsvSource({"600, 1", "100, 10", "1, 64", "1000000, 1"})
    void noMoreSlotsAreOpenThanCanSoonBeClosed(long keysInEach, int open) {
        SlotMigrationPipeline move = new SlotMigrationPipeline(
                SlotSet.of(new SlotRange(0, 127)),
                ENDS,
                slot -> SlotSituation.FRESH,
                MoveOptions.DEFAULT,
                new Window(64, slot -> keysInEach));
        assertThat(move.take(new MigrateTuning(0, 15_000).size(new OperationPace(4_000))))
                .hasSize(open);
    }

    @Test
    void batchesStayWithinTheirLimitsAndShrinkWhenTheyTakeTooLong() {
        Seeds.each(300, random -> {
            int moved = random.nextInt(1, 10_001);
            int micros = random.nextInt(0, 100_001);

            BatchSize size = BatchSize.FIRST;
            for (int i = 0; i < 12; i++) {
                BatchSize next = size.after(Math.min(moved, size.keys()), micros);
                assertThat(next.keys()).isBetween(1, BatchLimits.DEFAULT.maxKeys());
                if (micros > BatchLimits.DEFAULT.targetMicros()) {
                    assertThat(next.keys()).isLessThanOrEqualTo(size.keys());
                }
                size = next;
            }
            BatchSize timedOut = size.afterTimeout();
            assertThat(timedOut.timeoutMillis()).isEqualTo(2 * BatchLimits.DEFAULT.minTimeoutMillis());
            assertThat(timedOut.keys()).isBetween(1, Math.max(1, size.keys() / 2));
        });
    }

    @Test
    void commandsAreThoseOfTheServers() {
        assertThat(words(next(toMigrate(SlotSituation.FRESH, MoveOptions.DEFAULT.withReplace(true)))))
                .isEqualTo("MIGRATE 10.0.0.1 7001  0 1000 REPLACE AUTH pw KEYS a");
        SlotMigration told = new SlotMigration(7, ENDS, SlotSituation.SOURCE_TOLD, MoveOptions.DEFAULT);
        assertThat(words(told.next(SIZE, true).getFirst()))
                .isEqualTo("CLUSTER SETSLOT 7 STABLE; CLUSTER SETSLOT 7 NODE " + id(1));
    }

    @Test
    void aReplyThatIsNoListDoesNotCountAsAnEmptySlot() {
        SlotMigration move = new SlotMigration(7, ENDS, SlotSituation.FRESH, MoveOptions.DEFAULT);
        Stream.of(OK, OK, OK).forEach(reply -> answer(move, reply));
        assertThat(move.failure().orElseThrow().text()).contains("something else than a list");
    }

    @Test
    void theFirstAndTheLastSlotOfAWaveRaiseTheEpochAndNotifyTheBus() {
        SlotMigrationPipeline move = new SlotMigrationPipeline(
                SlotSet.of(new SlotRange(0, 4)),
                ENDS,
                slot -> slot == 0 ? SlotSituation.SOURCE_TOLD : SlotSituation.FRESH,
                MoveOptions.DEFAULT,
                Window.of(5));
        List<Boolean> quietly = new ArrayList<>();
        while (!move.isFinished()) {
            for (Request command : move.take(SIZE)) {
                boolean isList = isList(command);
                if (tellsTarget(command)) {
                    quietly.add(words(command).contains("STABLE"));
                }
                move.answered(command, isList ? keys() : OK);
            }
        }
        // slot 0 was not marked by us: it must not count as one that raises the epoch
        assertThat(quietly).containsExactly(false, false, true, true, false);
        assertThat(move.isComplete()).isTrue();
    }

    @Test
    void aWaveThatIsRepeatedAfterATimeoutDoesNotBroadcastEachSlot() {
        SlotMigrationPipeline move = new SlotMigrationPipeline(
                SlotSet.of(new SlotRange(0, 4)), ENDS, slot -> SlotSituation.FRESH, MoveOptions.DEFAULT, Window.of(5));
        NodeReply late = new NodeReply.Unreachable("no answer in time", TroubleKind.NO_ANSWER);
        List<Boolean> quietlyAgain = new ArrayList<>();
        while (!move.isFinished()) {
            for (Request command : move.take(SIZE)) {
                if (tellsTarget(command) && command.attempt() > 0) {
                    quietlyAgain.add(words(command).contains("STABLE"));
                }
                boolean timesOut = tellsTarget(command) && command.attempt() == 0;
                move.answered(command, timesOut ? late : isList(command) ? keys() : OK);
            }
        }

        assertThat(quietlyAgain).containsExactly(false, true, true, true, false);
        assertThat(move.isComplete()).isTrue();
    }

    @Test
    void aTimeoutSlowsASlotOnlyUntilItsKeysArrive() {
        SlotMigration move = toMigrate(SlotSituation.FRESH);
        answer(move, TIMEOUT, OK, keys("a"), TIMEOUT, OK, keys("a"));
        assertThat(words(next(move))).contains(" 4000 ");
        answer(move, OK, keys("b"));
        assertThat(words(next(move))).contains(" 1000 ");
    }

    @Test
    void aKeyThatLeavesTheSourceAfterATimeoutStaysUnconfirmed() {
        SlotMigration move = toMigrate(SlotSituation.FRESH);
        answer(move, TIMEOUT, OK, keys("b"), OK, keys());

        assertThat(move.hasUnconfirmedKeys()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"FRESH", "OPEN"})
    void aClashLeavesItsKeysUnconfirmed(SlotSituation situation) {
        SlotMigration move = toMigrate(situation);
        answer(move, BUSY);

        assertThat(move.hasUnconfirmedKeys()).isTrue();
    }

    @Test
    void anUnconfirmedKeyTravelsAloneSoThatItsDeletionShows() {
        SlotMigration move = toMigrate(SlotSituation.FRESH);
        answer(move, TIMEOUT, OK, keys("a", "b"));
        assertThat(next(move).keys()).hasSize(1);

        answer(move, NodeReply.Text.of("NOKEY"), OK, keys());
        assertThat(move.hasUnconfirmedKeys()).isTrue();
    }

    @Test
    void aMigrateWithoutReplyIsInDoubtOnlyIfItHasLeftKeys() {
        SlotMigration complete = toMigrate(SlotSituation.FRESH);
        SlotMigration broken = toMigrate(SlotSituation.FRESH);
        answer(complete, OK, keys("b", "c"), LOST, keys());
        answer(broken, OK, keys("b", "c"), LOST, keys("c"), OK, keys());

        assertThat(complete.hasUnconfirmedKeys()).isFalse();
        assertThat(broken.hasUnconfirmedKeys()).isTrue();
    }

    @Test
    void aKeyThatIsSentAgainAfterATimeoutIsConfirmed() {
        SlotMigration move = toMigrate(SlotSituation.FRESH);
        answer(move, TIMEOUT, OK, keys("a"), OK, keys());

        assertThat(move.hasUnconfirmedKeys()).isFalse();
    }

    private static SlotMigration toMigrate(SlotSituation situation) {
        return toMigrate(situation, MoveOptions.DEFAULT);
    }

    private static SlotMigration toMigrate(SlotSituation situation, MoveOptions options) {
        SlotMigration move = new SlotMigration(7, ENDS, situation, options);
        answer(move, OK);
        answer(move, OK);
        answer(move, keys("a"));
        return move;
    }

    static NodeReply keys(String... names) {
        return new NodeReply.Array(
                Stream.of(names).<NodeReply>map(NodeReply.Text::of).toList());
    }

    private static String words(Request request) {
        return request.commands().stream()
                .map(command -> IntStream.range(0, command.size())
                        .mapToObj(command::text)
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining("; "));
    }

    private static boolean isList(Request request) {
        return words(request).contains("GETKEYSINSLOT");
    }

    private static boolean tellsTarget(Request request) {
        return request.node().equals(ENDS.target()) && words(request).contains(" NODE ");
    }

    private static Request next(SlotMigration move) {
        return move.next(SIZE, false).get(0);
    }

    /** Each reply answers one request; in a wave of MIGRATE commands, the replies follow their order. */
    private static void answer(SlotMigration move, NodeReply... replies) {
        for (int i = 0; i < replies.length; ) {
            for (Request request : move.isAboutToSendKeys() ? move.next(SIZE, false) : List.of(next(move))) {
                move.answered(request.keys(), replies[i++]);
            }
        }
    }
}
