package org.clusterarium.app.engine.operation.verify;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterarium.app.engine.operation.SlotKeys.SlotPlace;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a move of slots has lost no key. Before the move it counts the keys and takes some names. Afterwards it counts again, looks the names up, and asks
 * target and replicas whether they have refused anything. Every method blocks.
 */
public final class MoveCheck {
    /** Slots whose keys are sampled, and names from all of them together. */
    private static final int SAMPLED_SLOTS = 16;

    private static final int SAMPLED_NAMES = 96;
    /** The first part of a move ends with the slot at which the key count reaches this number. */
    private static final long FIRST_PART_KEYS = 50;

    private final ServerReader reader;
    private SlotMove move;
    private final int databases;
    private final boolean mayEvict;
    private final Map<SlotPlace, Long> counts = new LinkedHashMap<>();
    private KeySample sample = new KeySample(List.of());
    private @Nullable RefusedCommands refusals;
    private Set<NodeId> behind = new HashSet<>();
    private List<Verification> latest = List.of();
    private boolean wasComplete;
    private Optional<KeyRemovals.Counters> sourceBefore = Optional.empty();
    private Optional<KeyRemovals.Counters> targetBefore = Optional.empty();

    private Optional<Verification> preparationFailure = Optional.empty();

    /**
     * Counts the keys at the source.
     *
     * @param databases how many the nodes have
     * @param mayEvict whether the user has accepted that the target evicts keys
     */
    public MoveCheck(ServerReader reader, SlotMove move, int databases, boolean mayEvict) {
        this.mayEvict = mayEvict;
        this.reader = reader;
        this.move = move;
        this.databases = databases;
        prepare(() -> {
            // read first, so that the counters cover every key that goes after it was counted
            sourceBefore = Optional.of(counters(move.source()));
            counts.putAll(count(move.source(), move.slots()));
        });
    }

    private void prepare(Runnable part) {
        try {
            part.run();
        } catch (ServerReader.NoAnswer silence) {
            preparationFailure = Optional.of(silence.result());
        }
    }

    /** Whether the source had keys in these slots, or did not report its counts. */
    public boolean mayHaveKeys() {
        return !counts.isEmpty() || preparationFailure.isPresent();
    }

    /** How many keys the source had in a slot; 0 if it did not report that. */
    public long keysIn(int slot) {
        return IntStream.range(0, databases)
                .mapToLong(database -> counts.getOrDefault(new SlotPlace(slot, database), 0L))
                .sum();
    }

    /** The first slots that together hold a few keys. They move first, so that a faulty move loses little. All slots if the source reports no counts. */
    public SlotSet firstPart() {
        long keys = 0;
        for (Map.Entry<SlotPlace, Long> place : counts.entrySet()) {
            keys += place.getValue();
            if (keys >= FIRST_PART_KEYS) {
                return move.slots()
                        .and(SlotSet.of(new SlotRange(0, place.getKey().slot())));
            }
        }
        return move.slots();
    }

    /**
     * Samples key names, and reads the counters. Call it just before the slots move.
     *
     * @param replicas of the target
     * @param behind replicas that an earlier check has waited for in vain; the check adds to them
     */
    public void begin(List<NodeId> replicas, Set<NodeId> behind) {
        this.behind = behind;
        prepare(() -> {
            refusals = new RefusedCommands(reader, move.target(), mayHaveKeys() ? replicas : List.of(), behind);
            if (!counts.isEmpty()) {
                targetBefore = Optional.of(counters(move.target()));
                sample = takeSample();
            }
        });
    }

    private KeyRemovals.Counters counters(NodeId node) {
        return KeyRemovals.read(reader, reader.routes().addressOf(node));
    }

    private KeyRemovals removalsAt(NodeId node, Optional<KeyRemovals.Counters> before) {
        return before.map(earlier -> counters(node).since(earlier)).orElse(KeyRemovals.UNKNOWN);
    }

    private KeySample takeSample() {
        NodeAddress source = reader.routes().addressOf(move.source());
        List<SlotPlace> filled = List.copyOf(counts.keySet());
        int taken = Math.min(filled.size(), SAMPLED_SLOTS);
        // leave out open slots: their keys may be at either end already
        SlotSet open = reader.itself(move.source()).markedSlots();
        List<KeySample.Key> keys = new ArrayList<>();
        IntStream.range(0, taken)
                .mapToObj(i -> filled.get(i * filled.size() / taken))
                .filter(place -> !open.contains(place.slot()))
                .collect(Collectors.groupingBy(SlotPlace::database))
                .forEach((database, places) -> {
                    List<NodeCommand> lists = places.stream()
                            .map(place -> place.list(SAMPLED_NAMES / taken))
                            .toList();
                    List<byte[]> names = reader.require(source, database, lists).stream()
                            .flatMap(reply -> reply.texts().stream())
                            .toList();
                    keys.addAll(KeySample.describe(reader, source, database, names));
                });
        return new KeySample(keys);
    }

    /**
     * Checks the slots that the target owns now.
     *
     * @param isComplete whether the step says that all slots have moved
     */
    public List<Verification> after(boolean isComplete) {
        List<Verification> results = new ArrayList<>();
        results.add(ServerReader.attempt(() -> {
            ClusterNode target = reader.itself(move.target());
            SlotSet arrived = move.slots().and(target.slots()).minus(target.markedSlots());
            if (isComplete && !arrived.equals(move.slots())) {
                return Verification.failed(CheckResult.NOT_CHANGED, move.target());
            }
            return arrived.isEmpty()
                    ? Verification.passed(CheckResult.CHECKED_KEYS, 0L, 0L)
                    : preparationFailure.orElseGet(() -> compareKeys(arrived));
        }));
        RefusedCommands counters = refusals;
        if (counters != null && mayHaveKeys()) {
            results.add(ServerReader.attempt(() -> counters.check(behind)
                    .filter(any -> isComplete || hasBegunAtTarget())
                    .orElse(Verification.passed(CheckResult.CHECKED_VIEWS))));
        }
        latest = results;
        wasComplete = isComplete;
        return results;
    }

    /** Whether a server was unreachable or lagging at the latest check. */
    public boolean isWorthRepeating() {
        return latest.stream().anyMatch(Verification::isWorthRepeating);
    }

    /** The master that got the slots. */
    public NodeId target() {
        return move.target();
    }

    /**
     * Repeats the parts of {@link #after} for which a server was unreachable or lagging.
     * Clients may have deleted keys since, so missing keys give an unverified result, not a failure.
     *
     * @param target the target, or the master that has replaced it
     * @param replicas the replicas of that master
     * @param stillBehind as for {@link #begin}
     * @return for each such part {@link Verification#repeated} and its new result
     */
    public List<Verification> repeat(NodeId target, List<NodeId> replicas, Set<NodeId> stillBehind) {
        behind = stillBehind;
        List<Verification> results = new ArrayList<>();
        NodeId former = move.target();
        if (!target.equals(former)) {
            move = new SlotMove(move.source(), target, move.slots());
            prepare(() -> refusals = new RefusedCommands(reader, target, replicas, behind));
            results.addAll(compareAtSuccessor(former));
        }
        List<Verification> earlier = latest;
        List<Verification> now = after(wasComplete);
        List<Integer> parts = IntStream.range(0, earlier.size())
                .filter(part -> earlier.get(part).isWorthRepeating())
                .boxed()
                .toList();
        parts.forEach(part -> results.add(earlier.get(part).repeated()));
        parts.forEach(part -> results.add(downgradeFailure(now.get(part))));
        return results;
    }

    /**
     * The doubts about keys that had not reached the replica of a target that it has replaced. A count that passed at the old target proves nothing here.
     * It also covers the slots that are still open. Each must have exactly its keys, because new keys of clients can hide lost ones.
     */
    private List<Verification> compareAtSuccessor(NodeId formerTarget) {
        Verification replaced = Verification.unverified(CheckResult.CHECK_TARGET_RESTARTED, formerTarget);
        try {
            Map<SlotPlace, Long> found = countAtBothEnds();
            long before = counts.values().stream().mapToLong(Long::longValue).sum();
            long now = found.values().stream().mapToLong(Long::longValue).sum();
            if (now < before) {
                // the counters of the old target are gone, but clients that delete keys do so at the source too
                return List.of(
                        replaced,
                        removalsAt(move.source(), sourceBefore)
                                .judge(
                                        Verification.unverified(CheckResult.CHECK_FEWER_KEYS, before, now),
                                        before - now));
            }
            return found.entrySet().containsAll(counts.entrySet()) ? List.of() : List.of(replaced);
        } catch (ServerReader.NoAnswer silence) {
            return List.of(replaced);
        }
    }

    private Map<SlotPlace, Long> countAtBothEnds() {
        Map<SlotPlace, Long> found = count(move.target(), move.slots());
        // a source that still has all keys of a slot has only sent copies
        count(move.source(), move.slots().and(reader.itself(move.source()).slots()))
                .forEach((place, keys) ->
                        found.merge(place, keys, (copies, own) -> own.equals(counts.get(place)) ? own : copies + own));
        return found;
    }

    private static Verification downgradeFailure(Verification result) {
        return result.outcome() == Verification.Outcome.FAILED
                ? new Verification(Verification.Outcome.UNVERIFIED, result.what())
                : result;
    }

    /** Whether the target owns or imports any of the slots. If not, a refused command is no loss: Valkey aborts the migration and the source keeps its keys. */
    private boolean hasBegunAtTarget() {
        ClusterNode target = reader.itself(move.target());
        return !move.slots().and(target.slots().plus(target.markedSlots())).isEmpty();
    }

    private Verification compareKeys(SlotSet arrived) {
        long before = counts.entrySet().stream()
                .filter(place -> arrived.contains(place.getKey().slot()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        if (before == 0) {
            return Verification.passed(CheckResult.CHECKED_KEYS, 0L, 0L);
        }
        long now = count(move.target(), arrived).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        KeySample names = sample.in(arrived);
        List<KeySample.Key> missing =
                names.missingAt(reader, reader.routes().addressOf(move.target()), KeySample.Key::database);
        boolean hasShrunk = now + missing.size() / 2 < before;
        if (now >= before && missing.isEmpty()) {
            return Verification.passed(
                    CheckResult.CHECKED_KEYS, before, (long) names.keys().size());
        }
        Verification doubt = names.judge(missing, hasShrunk)
                .orElse(Verification.unverified(CheckResult.CHECK_FEWER_KEYS, before, now));
        KeyRemovals removals = removalsAt(move.source(), sourceBefore)
                .plus(removalsAt(move.target(), targetBefore).atTarget(mayEvict));
        long gone = Math.max(before - now, missing.size());
        return doubt.outcome() != Verification.Outcome.FAILED && removals.explain(gone, missing.size())
                ? Verification.passed(CheckResult.CHECKED_REMOVALS, now, gone)
                : removals.judge(doubt, gone);
    }

    /** The key count of each non-empty slot and database, in slot order. */
    private Map<SlotPlace, Long> count(NodeId node, SlotSet slots) {
        int[] numbers = slots.stream().toArray();
        List<NodeCommand> questions = IntStream.of(numbers)
                .mapToObj(slot -> NodeCommand.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                .toList();
        Map<SlotPlace, Long> found =
                new TreeMap<>(Comparator.comparingInt(SlotPlace::slot).thenComparingInt(SlotPlace::database));
        for (int database = 0; database < databases; database++) {
            List<NodeReply> replies = reader.require(reader.routes().addressOf(node), database, questions);
            for (int i = 0; i < numbers.length; i++) {
                if (replies.get(i) instanceof NodeReply.Int keys && keys.value() > 0) {
                    found.put(new SlotPlace(numbers[i], database), keys.value());
                }
            }
        }
        return found;
    }
}
