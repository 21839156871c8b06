package org.clusterarium.simulator.workload;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.clusterarium.model.deployment.ProbeReport;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the probe's acknowledged, refused and lost writes, and the outages. Every write of a slot carries a larger number than the one before and returns the
 * number it replaced; a returned number below one that was acknowledged shows that acknowledged writes were lost. That includes a key that a broken move hides:
 * the write finds no value, and the hidden one never returns. The count never falls.
 *
 * <p>Outages are measured per node: when a write to a node fails, all slots that were routed to it are out since that node's last acknowledgement, until any of them
 * is acknowledged again. That is as exact as the rate of writes per node, while a single slot has its turn only every few seconds.
 */
public final class ProbeLedger {
    /** Oldest ended outages are forgotten beyond this. */
    private static final int MAX_OUTAGES = 1_000;

    /** The report drops a node from its targets when its last acknowledgement is this much older than the newest one. */
    private static final long TARGET_EXPIRY_MICROS = 1_200_000;

    /** A failed write makes the probe ask for the routes again. It has the answer within this time. */
    private static final long FRESH_ROUTES_MICROS = 1_000_000;

    /** A write soon meets one of more slots than this, and ends their outage. */
    private static final int FEW_SLOTS = 512;

    private static final class TrackedOutage {
        final String node;
        SlotSet slots;
        final long fromMicros;
        final long noticedMicros;
        OptionalLong toMicros = OptionalLong.empty();
        boolean hasFreshRoutes;
        /** The slots that are routed to the node by now. */
        final Supplier<SlotSet> routed;
        /** Whether some of the slots had left the node just before it failed. */
        boolean hasForeignSlots;

        /** As reports name it; null after a change. */
        @Nullable
        List<ProbeReport.Outage> reported;

        TrackedOutage(String node, SlotSet slots, long fromMicros, long noticedMicros, Supplier<SlotSet> routed) {
            this.routed = routed;
            this.node = node;
            this.slots = slots;
            this.fromMicros = fromMicros;
            this.noticedMicros = noticedMicros;
        }
    }

    private final AcknowledgedWrites writes = new AcknowledgedWrites();

    private final @Nullable TrackedOutage[] openOutageBySlot = new @Nullable TrackedOutage[HashSlot.COUNT];
    private final long[] outageEndMicros = new long[HashSlot.COUNT];
    private final long[] slotAckMicros = new long[HashSlot.COUNT];
    /** The node that most recently accepted writes, per slot. */
    private final @Nullable String[] lastAcceptors = new @Nullable String[HashSlot.COUNT];

    private final List<TrackedOutage> outages = new ArrayList<>();
    private final Map<String, Long> lastAckMicros = new HashMap<>();
    private final List<TrackedOutage> lasting = new ArrayList<>();

    /** The outages as reports name them; null after a change. A timeline keeps thousands of reports, which share it. */
    private @Nullable List<ProbeReport.Outage> reported;

    private long acknowledged;
    private long refused;
    private long lost;

    /** Counts outages and faults, so that a check can tell whether one began while it ran. */
    private long disturbances;

    private boolean isLostCountKnown;

    /**
     * A write was acknowledged.
     *
     * @param number of the write, positive
     * @param replaced number found in its place, 0 if there was none
     */
    public synchronized void acknowledged(int slot, long number, long replaced, String node, long timeMicros) {
        acknowledged++;
        found(slot, replaced);
        writes.add(slot, number);
        lastAckMicros.merge(node, timeMicros, Math::max);
        lastAcceptors[slot] = node;
        slotAckMicros[slot] = timeMicros;
        TrackedOutage open = openOutageBySlot[slot];
        if (open != null && !open.node.equals(node) && hasLeftAlone(slot, open)) {
            open.hasForeignSlots = true;
            open.hasFreshRoutes = false;
        } else if (open != null) {
            end(open, node, timeMicros);
        }
    }

    /** Notes that a node which has acknowledged writes would accept one now. Returns false, without effect, if such a write would end an outage. */
    public synchronized boolean stillAccepted(int slot, String node, long timeMicros) {
        return openOutageBySlot[slot] == null && lastAckMicros.replace(node, timeMicros) != null;
    }

    /** Counts a write that would be refused. Returns false, without effect, if it would begin an outage. */
    public synchronized boolean refusedAgain(int slot) {
        boolean isOut = openOutageBySlot[slot] != null;
        refused += isOut ? 1 : 0;
        return isOut;
    }

    private void changed(TrackedOutage outage) {
        outage.reported = null;
        reported = null;
    }

    /** Whether a slot has left the node of an outage while most others stay there. That was a move, and no failover. */
    private static boolean hasLeftAlone(int slot, TrackedOutage outage) {
        SlotSet staying = outage.routed.get().and(outage.slots);
        return !staying.contains(slot) && staying.size() > outage.slots.size() / 2;
    }

    /**
     * Ends the outages whose slots are all routed to a node that has just acknowledged a write. An outage of a few slots would otherwise last until one of
     * them is written again, minutes later.
     *
     * @param isWrittenThere whether a slot is routed to this node
     */
    public synchronized void endOutagesAt(String node, IntPredicate isWrittenThere, long timeMicros) {
        for (TrackedOutage outage : List.copyOf(lasting)) {
            if (outage.slots.stream().allMatch(isWrittenThere) || isSharedOut(outage, isWrittenThere)) {
                end(outage, node, timeMicros);
            }
        }
    }

    /** Whether the slots of an outage have all left its node, and some went to this one. Several masters share the slots of a removed master. */
    private static boolean isSharedOut(TrackedOutage outage, IntPredicate isWrittenThere) {
        return outage.slots.size() <= FEW_SLOTS
                && outage.slots.stream().anyMatch(isWrittenThere)
                && outage.routed.get().isEmpty();
    }

    private void end(TrackedOutage outage, String node, long timeMicros) {
        outage.toMicros = OptionalLong.of(timeMicros);
        lasting.remove(outage);
        changed(outage);
        outage.slots.stream().forEach(freed -> {
            openOutageBySlot[freed] = null;
            outageEndMicros[freed] = timeMicros;
            lastAcceptors[freed] = node;
        });
    }

    /**
     * Records a write that was refused, failed or timed out. Ignored while neither the slot nor the node has ever acknowledged one: the probe is still connecting. A
     * write sent before its slot's last outage ended starts no new outage.
     *
     * @param sentMicros when the write was sent
     * @param routed the slots now routed to the same node; evaluated when an outage begins, and while it lasts
     */
    public synchronized void refused(
            int slot, String node, long sentMicros, Supplier<SlotSet> routed, long timeMicros) {
        if (!lastAckMicros.containsKey(node) && newest(slot) == 0) {
            return;
        }
        refused++;
        TrackedOutage open = openOutageBySlot[slot];
        if (open != null
                && open.node.equals(node)
                && !open.hasFreshRoutes
                && sentMicros - open.noticedMicros > FRESH_ROUTES_MICROS) {
            followMovedSlots(open, routed.get());
        }
        if (open != null || sentMicros < outageEndMicros[slot]) {
            return;
        }
        BitSet affected = routed.get().toBits();
        affected.set(slot);
        lasting.forEach(other -> affected.andNot(other.slots.toBits()));
        // start no earlier than the slot's last outage ended, or a late write to a dead master would count it twice
        long from = Math.max(outageEndMicros[slot], lastAckMicros.getOrDefault(node, timeMicros));
        // nor before the last acknowledgement of the slot's last acceptor, which may have stood in for this node
        String lastAcceptor = lastAcceptors[slot];
        if (lastAcceptor != null && !hasMovedUnnoticed(slot, node)) {
            from = Math.max(from, lastAckMicros.getOrDefault(lastAcceptor, 0L));
        }
        TrackedOutage outage = new TrackedOutage(node, SlotSet.ofBits(affected), from, timeMicros, routed);
        outage.slots.stream().forEach(out -> openOutageBySlot[out] = outage);
        outages.add(outage);
        lasting.add(outage);
        changed(outage);
        disturbances++;
        isLostCountKnown = false;
        if (outages.size() > MAX_OUTAGES) {
            outages.stream().filter(old -> old.toMicros.isPresent()).findFirst().ifPresent(outages::remove);
        }
    }

    /** Corrects an outage for the slots that had moved just before its node failed. The routes did not know of that when it began. */
    private void followMovedSlots(TrackedOutage outage, SlotSet routed) {
        outage.hasFreshRoutes = true;
        changed(outage);
        if (outage.hasForeignSlots && !outage.slots.and(routed).isEmpty()) {
            outage.slots.minus(routed).stream().forEach(slot -> openOutageBySlot[slot] = null);
            outage.slots = outage.slots.and(routed);
        }
        List<Integer> moved = routed.minus(outage.slots).stream()
                .filter(slot -> openOutageBySlot[slot] == null && hasMovedUnnoticed(slot, outage.node))
                .boxed()
                .toList();
        moved.forEach(slot -> openOutageBySlot[slot] = outage);
        outage.slots = outage.slots.plus(SlotSet.ofSlots(moved));
    }

    /** Whether a slot belongs to a node that is out already, and no write has reached it since. It had moved there before, and the probe has learned of that only now. */
    private boolean hasMovedUnnoticed(int slot, String node) {
        long servedMicros = Math.max(slotAckMicros[slot], outageEndMicros[slot]);
        return lasting.stream().anyMatch(outage -> outage.node.equals(node) && servedMicros <= outage.fromMicros);
    }

    /** Counts nodes that accepted the last write as available until now. Ignored during an outage. */
    synchronized void assumeAvailableUntil(long timeMicros) {
        if (!hasOutage()) {
            lastAckMicros.replaceAll((node, last) -> Math.max(last, timeMicros));
        }
    }

    /** A check or a write found this number in the slot's key; 0 if the key was missing. */
    public synchronized void found(int slot, long number) {
        lost += writes.removeAbove(slot, number);
    }

    /** Every slot was checked: the number of lost writes is known until the next outage begins. */
    public synchronized void checkFinished() {
        isLostCountKnown = true;
    }

    /** The largest number of the slot that was acknowledged and is not known to be lost; 0 if there is none. */
    synchronized long newest(int slot) {
        return writes.newest(slot);
    }

    /** Records a read as {@link #found} does. It is ignored if a write was acknowledged since it was sent: that write already returned the old value. */
    synchronized void foundAfter(int slot, long newestWhenAsked, long number) {
        if (newest(slot) == newestWhenAsked) {
            found(slot, number);
        }
    }

    /** Marks the number of lost writes as unknown until the next check. A fault such as a split brain can lose writes without refusing any. */
    public synchronized void forgetCheck() {
        disturbances++;
        isLostCountKnown = false;
    }

    synchronized long disturbances() {
        return disturbances;
    }

    /** Ends a check as {@link #checkFinished} does. Returns false, without effect, if an outage or a fault began during the check. */
    synchronized boolean checkFinishedAfter(long disturbancesBefore) {
        boolean isValid = disturbances == disturbancesBefore;
        isLostCountKnown |= isValid;
        return isValid;
    }

    public synchronized ProbeReport report() {
        List<ProbeReport.Outage> runs = reported;
        if (runs == null) {
            runs = List.copyOf(
                    outages.stream().flatMap(outage -> ranges(outage).stream()).toList());
            reported = runs;
        }
        return new ProbeReport(
                acknowledged,
                refused,
                isLostCountKnown ? OptionalLong.of(lost) : OptionalLong.empty(),
                runs,
                targets());
    }

    private static List<ProbeReport.Outage> ranges(TrackedOutage outage) {
        List<ProbeReport.Outage> ranges = outage.reported;
        if (ranges == null) {
            ranges = outage.slots.ranges().stream()
                    .map(range -> new ProbeReport.Outage(range, outage.fromMicros, outage.toMicros))
                    .toList();
            outage.reported = ranges;
        }
        return ranges;
    }

    private List<ProbeReport.Target> targets() {
        long newest = lastAckMicros.values().stream().reduce(0L, Math::max);
        Map<String, Boolean> acknowledges = new TreeMap<>();
        lastAckMicros.forEach((node, last) -> {
            if (newest - last < TARGET_EXPIRY_MICROS) {
                acknowledges.put(node, true);
            }
        });
        lasting.forEach(outage -> acknowledges.put(outage.node, false));
        return acknowledges.entrySet().stream()
                .map(node -> new ProbeReport.Target(node.getKey(), node.getValue()))
                .toList();
    }

    /** Whether some slots refuse writes at present. */
    public synchronized boolean hasOutage() {
        return !lasting.isEmpty();
    }
}
