package org.clusterarium.app.engine.operation.step;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterarium.app.engine.operation.SlotCommands;
import org.clusterarium.app.engine.operation.SlotKeys.SlotPlace;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.StuckKeysDetector;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.CheckResult;
import org.clusterarium.model.plan.Drift;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.StepObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * Iterates in batches over the keys on a node that does not own their slots.
 * Meanwhile the slots are marked there as importing from the owner, because the node otherwise refuses every command on the keys.
 */
final class MisplacedKeys {
    /** Timeout without progress. The node may first have to learn of a new owner. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final StepIo io;
    private final NodeId node;
    private final NodeId owner;
    private final SlotSet slots;
    private final Deque<SlotPlace> remainingPlaces;
    private final Deadline deadline;
    private final StuckKeysDetector stuckKeys = new StuckKeysDetector();

    /** Keys of the current slot that stay on the node. */
    private final Set<ByteBuffer> staying = new HashSet<>();

    private long keptKeys;
    private List<byte[]> listed = List.of();

    /** What the node and the owner answer to DUMP of one key. */
    record Values(byte[] key, NodeReply atNode, NodeReply atOwner) {
        boolean areSame() {
            return DuplicateKeys.areSame(atNode, atOwner);
        }
    }

    MisplacedKeys(StepIo io, NodeId node, NodeId owner, SlotSet slots) {
        this.io = io;
        this.node = node;
        this.owner = owner;
        this.slots = slots;
        remainingPlaces =
                new ArrayDeque<>(SlotPlace.in(slots, io.context().capabilities().databases()));
        deadline = io.deadline(TIMEOUT);
    }

    /** Marks the slots as importing. The node and the owner may just have met, so it tries again while the node does not know the owner. */
    void open() {
        for (Optional<NodeReply> refusal = mark(); refusal.isPresent(); refusal = mark()) {
            String error = refusal.get().complaint();
            if (!error.contains("know") || !error.contains(owner.value())) {
                throw new RefusedException(notMarked(refusal.get()));
            }
            deadline.retry(notMarked(refusal.get()));
        }
        deadline.restart();
        io.checkStop();
    }

    /**
     * Tells the node the owner, then marks the slots as importing; returns the first refusal.
     * A node ignores gossip about a slot it imports (clusterUpdateSlotsConfigWith), and does not release keys of a slot without an owner.
     */
    private Optional<NodeReply> mark() {
        ClusterTopology view = io.view(node);
        ClusterNode self = StepIo.ownEntry(view, node);
        SlotSet own = self.slots().and(slots);
        if (!own.isEmpty()) {
            throw new RefusedException(Drift.OWNS_BY_NOW, node, own.toString());
        }
        if (self.openSlots().stream().anyMatch(open -> !slots.contains(open.slot()) && view.hasLostPeer(open))) {
            // these other slots would keep the node in CLUSTERDOWN
            io.ask(node, MigrateSlotsStep.ownerCorrections(self, view, io.view(owner)));
        }
        return setSlots(slots.minus(view.slotsOf(owner)), "NODE", owner.value())
                .or(() -> setSlots(slots, "IMPORTING", owner.value()));
    }

    /** Takes the marks away. After a failure or a stop they stay, so that a repair finds the keys. */
    void close() {
        setSlots(slots, "STABLE").ifPresent(refusal -> {
            throw new RefusedException(notMarked(refusal));
        });
    }

    private Optional<NodeReply> setSlots(SlotSet which, String... state) {
        return StepIo.refusal(io.ask(node, SlotCommands.setSlots(which, state)));
    }

    private Reason notMarked(NodeReply refusal) {
        return Reason.of(StepObstacle.MARKS_NOT, node, Reason.fromReply(refusal));
    }

    /** Lists at most so many keys of one slot and database, without those that stay. Empty when all slots are done. */
    List<byte[]> next(int maxKeys) {
        while (!remainingPlaces.isEmpty()) {
            io.awaitThrottle();
            NodeReply reply = ask(List.of(remainingPlaces.element().list(maxKeys + staying.size())))
                    .getFirst();
            if (!(reply instanceof NodeReply.Array)) {
                throw new RefusedException(StepObstacle.LISTS_NO_KEYS, node, Reason.fromReply(reply));
            }
            listed = reply.texts().stream()
                    .filter(key -> !staying.contains(ByteBuffer.wrap(key)))
                    .toList();
            if (listed.isEmpty()) {
                nextSlot();
            } else if (stuckKeys.isStuck()) {
                throw new RefusedException(CheckResult.NOT_CHANGED, node);
            } else {
                return listed;
            }
        }
        return List.of();
    }

    private void nextSlot() {
        remainingPlaces.remove();
        staying.clear();
        deadline.restart();
        if (!remainingPlaces.isEmpty()) {
            io.checkStop();
        }
    }

    /** The database of the keys that were listed last. */
    int database() {
        return remainingPlaces.element().database();
    }

    /** Sends commands to the node, in the database of the keys that were listed last. */
    List<NodeReply> ask(List<NodeCommand> commands) {
        return io.askIn(database(), io.context().addressOf(node), commands);
    }

    /** Asks the node and the owner for the values of keys. */
    List<Values> dump(List<byte[]> keys) {
        List<NodeCommand> dumps =
                keys.stream().map(key -> NodeCommand.ofKey("DUMP", key)).toList();
        List<NodeReply> atNode = ask(
                dumps.stream().flatMap(dump -> Stream.of(StepIo.ASKING, dump)).toList());
        List<NodeReply> atOwner = io.askIn(database(), io.context().addressOf(owner), dumps);
        return IntStream.range(0, keys.size())
                .mapToObj(i -> new Values(keys.get(i), atNode.get(2 * i + 1), atOwner.get(i)))
                .toList();
    }

    /** Leaves a key on the node. A repair reports such keys itself. In a rollback, a client may have rewritten the key before the old one was moved back. */
    void keep(byte[] key) {
        keptKeys += staying.add(ByteBuffer.wrap(key)) ? 1 : 0;
        if (io.context().plan().kind() == PlanKind.UNDO) {
            io.progress().verifications =
                    List.of(Verification.unverified(CheckResult.CHECK_TWO_VALUES, keptKeys, node, owner));
        }
    }

    /** Records that the node has accepted a command for the listed keys, and restarts the timeout. */
    void noteProgress() {
        io.clearWaitReason();
        stuckKeys.confirmed(listed);
        deadline.restart();
    }

    /** Waits before the keys are listed again. Throws {@link RefusedException} if there was no progress for too long. */
    void retry(Reason cause) {
        deadline.retry(keysStay(cause));
    }

    /** The failure reason that the keys of the current slot stay on the node. */
    Reason keysStay(Reason cause) {
        return Reason.of(
                StepObstacle.KEYS_STAY,
                Integer.toString(remainingPlaces.element().slot()),
                cause);
    }
}
