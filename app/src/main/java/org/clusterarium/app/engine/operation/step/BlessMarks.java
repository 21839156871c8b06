package org.clusterarium.app.engine.operation.step;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.ServerFeatures;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.Bless;
import org.clusterarium.model.operation.MigrateCommand;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.plan.AtomicObstacle;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Carries the marks of BLESS along with keys that MIGRATE sends, which drops them. It reads them before, and sets them at the target afterwards. A source without
 * marks is asked only for their number.
 *
 * @param database of the source. The target is a cluster of Redis, which has only one
 */
record BlessMarks(StepIo io, NodeAddress source, int database) {
    private static final int BATCH = 500;
    private static final List<String> CHANGES = List.of("cmdstat_bless|set", "cmdstat_bless|clear");

    /** How BLESS is used at the source. */
    private record Use(InfoReply stats, InfoReply commands) {
        /** A source that does not answer may have marks. */
        boolean mayHaveMarks() {
            return Bless.count(stats).orElse(1) > 0;
        }

        List<Long> changes() {
            return CHANGES.stream()
                    .map(field -> commands.part(field, "calls").orElse(0))
                    .toList();
        }
    }

    private Use use() {
        List<NodeReply> replies = io.askWithTimeout(
                questions(source, List.of(NodeCommand.of("INFO", "stats"), ServerFeatures.COMMAND_COUNTS)));
        return new Use(InfoReply.of(replies.getFirst()), InfoReply.of(replies.getLast()));
    }

    private static List<Question> questions(NodeAddress server, List<NodeCommand> commands) {
        return commands.stream().map(command -> new Question(server, command)).toList();
    }

    /**
     * Runs the move of some slots. The marks are also set if it ends early.
     *
     * @param isBegun whether an earlier run has moved keys of these slots. If it was killed, nobody knows their marks
     */
    void aroundSlots(SlotMove part, boolean isBegun, Runnable move) {
        Use before = use();
        if (isBegun && (before.mayHaveMarks() || before.changes().getFirst() > 0)) {
            doubt(AtomicObstacle.CHECK_BLESS_UNKNOWN);
        }
        around(
                before,
                () -> scan(part.slots()),
                key -> part.target(),
                () -> {
                    move.run();
                    return true;
                },
                Boolean::booleanValue);
    }

    /**
     * Sends keys, and returns the result of that.
     *
     * @param isStray whether the source has them in slots that it imports
     * @param hasSentAll tells by the result whether all keys are at their targets
     */
    <T> T aroundKeys(
            List<byte[]> keys,
            boolean isStray,
            Function<byte[], NodeId> targets,
            Supplier<T> send,
            Predicate<T> hasSentAll) {
        return around(use(), () -> markedAmong(keys, isStray), targets, send, hasSentAll);
    }

    private <T> T around(
            Use before,
            Supplier<Optional<List<byte[]>>> find,
            Function<byte[], NodeId> targets,
            Supplier<T> send,
            Predicate<T> hasSentAll) {
        Optional<List<byte[]>> found = before.mayHaveMarks() ? find.get() : Optional.of(List.of());
        Map<NodeId, List<byte[]>> marked = found.orElse(List.of()).stream().collect(Collectors.groupingBy(targets));
        if (found.isEmpty()
                || !marked.entrySet().stream()
                        .allMatch(keys -> accepts(keys.getKey(), keys.getValue().getFirst()))) {
            // a repair must close its slots in any case
            if (io.context().plan().kind() != PlanKind.FIX) {
                throw new RefusedException(AtomicObstacle.BLESS_REFUSED, source.hostAndPort());
            }
            doubt(AtomicObstacle.CHECK_BLESS_UNKNOWN);
        }
        boolean isComplete = false;
        try {
            T result = send.get();
            isComplete = hasSentAll.test(result);
            return result;
        } finally {
            for (Map.Entry<NodeId, List<byte[]>> keys : marked.entrySet()) {
                set(keys.getKey(), keys.getValue(), isComplete);
            }
            Use after = use();
            if (after.commands().fields().isEmpty()
                    ? isComplete
                    : !after.changes().equals(before.changes())) {
                doubt(AtomicObstacle.CHECK_BLESS_UNKNOWN);
            }
        }
    }

    /** Returns the marked keys of the slots; empty if the source does not list them. */
    private Optional<List<byte[]>> scan(SlotSet slots) {
        List<byte[]> marked = new ArrayList<>();
        Set<String> cursors = new HashSet<>();
        String cursor = "0";
        while (cursors.add(cursor)) {
            io.checkStop();
            List<NodeReply> page = io.ask(source, Bless.scan(cursor)).items();
            if (page.size() != 2 || page.getFirst().text().isEmpty() || !(page.getLast() instanceof NodeReply.Array)) {
                return Optional.empty();
            }
            page.getLast().texts().stream()
                    .filter(key -> slots.contains(HashSlot.of(key)))
                    .forEach(marked::add);
            cursor = page.getFirst().exact();
        }
        return cursor.equals("0") ? Optional.of(marked) : Optional.empty();
    }

    private Optional<List<byte[]>> markedAmong(List<byte[]> keys, boolean isStray) {
        List<NodeReply> replies = askEach(source, database, keys, Bless::get, isStray);
        return replies.stream().allMatch(reply -> reply.isOk() || Bless.isKeyMissing(reply))
                ? Optional.of(IntStream.range(0, keys.size())
                        .filter(i -> Bless.isMarked(replies.get(i)))
                        .mapToObj(keys::get)
                        .toList())
                : Optional.empty();
    }

    /** Tries BLESS SET with a flag that does not exist. The server checks the command and the rights first, and changes nothing. */
    private boolean accepts(NodeId target, byte[] key) {
        NodeReply reply = io.ask(target, NodeCommand.of("BLESS", "SET", key, "NONE"));
        return !reply.isUnknownCommand() && !MigrateCommand.errorCode(reply).equals("NOPERM");
    }

    /** @param isComplete false if keys may still be in slots that the target neither owns nor imports */
    private void set(NodeId target, List<byte[]> keys, boolean isComplete) {
        NodeAddress address = io.context().addressOf(target);
        // after an early end the target may hang, and a stop must not wait for it
        boolean isSet = (isComplete
                        || io.askWithTimeout(questions(address, List.of(NodeCommand.of("PING"))))
                                .getFirst()
                                .answered())
                && askEach(address, 0, keys, Bless::set, !isComplete).stream()
                        .allMatch(reply -> reply instanceof NodeReply.Int
                                || Bless.isKeyMissing(reply)
                                || !isComplete
                                        && MigrateCommand.errorCode(reply).equals("MOVED"));
        if (!isSet) {
            doubt(AtomicObstacle.CHECK_BLESS_DROPPED);
        }
    }

    private List<NodeReply> askEach(
            NodeAddress server, int in, List<byte[]> keys, Function<byte[], NodeCommand> command, boolean isAsking) {
        List<NodeReply> replies = new ArrayList<>();
        for (List<byte[]> batch :
                keys.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            List<NodeReply> all = io.askIn(
                    in,
                    server,
                    batch.stream()
                            .map(command)
                            .flatMap(one -> isAsking ? Stream.of(StepIo.ASKING, one) : Stream.of(one))
                            .toList());
            IntStream.range(0, batch.size()).forEach(i -> replies.add(all.get(isAsking ? 2 * i + 1 : i)));
        }
        return replies;
    }

    /** One doubt of each kind about a source is enough. */
    private void doubt(AtomicObstacle doubt) {
        if (io.context().markDoubts.add(Reason.of(doubt, source.hostAndPort()))) {
            io.progress().doubt(Verification.unverified(doubt, source.hostAndPort()));
        }
    }
}
