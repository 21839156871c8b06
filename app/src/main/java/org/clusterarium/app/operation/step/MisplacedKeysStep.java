package org.clusterarium.app.operation.step;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.clusterarium.app.operation.SlotCommands;
import org.clusterarium.app.operation.SlotKeys.SlotPlace;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.operation.LeavingKeys;
import org.clusterarium.model.operation.Verification;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/**
 * A step about keys that lie on a node which does not own their slots. While it works, the slots are marked there as importing from the owner, for
 * otherwise the node refuses every command on the keys: mark the slots, list the keys slot after slot, take the marks away.
 */
abstract class MisplacedKeysStep extends NodeStep {
    /** Without a key done with: word of a new owner may have to come to the node first. */
    static final long PATIENCE_SECONDS = 30;

    private final NodeId node;
    private final NodeId owner;
    private final SlotSet slots;
    private final Deque<SlotPlace> left = new ArrayDeque<>();
    /** Keys of the slot under way that stay on the node. */
    private final Set<ByteBuffer> staying = new HashSet<>();

    private long stayed;
    private long lastProgress;
    private final LeavingKeys leaving = new LeavingKeys();
    private List<byte[]> listed = List.of();

    MisplacedKeysStep(StepContext context, NodeId node, NodeId owner, SlotSet slots) {
        super(context);
        this.node = node;
        this.owner = owner;
        this.slots = slots;
        left.addAll(SlotPlace.in(slots, context.capabilities().databases()));
    }

    /** How many keys to list at once, those that stay aside. */
    abstract int mostKeys();

    /** Deals with keys of the slot {@link #place under way}, and calls {@link #list} again, or {@link #again}. */
    abstract void handle(List<byte[]> keys);

    @Override
    public final void begin() {
        view(node, view -> {
            SlotSet own = itself(view, node).slots().and(slots);
            if (!own.isEmpty()) {
                fail(why(PlanObstacle.OWNS_AGAIN, node, own.toString()));
                return;
            }
            SlotSet known = view.slotsOf(owner);
            mark(
                    slots.minus(known),
                    () -> mark(slots, this::nextSlot, "IMPORTING", owner.value()),
                    "NODE",
                    owner.value());
        });
    }

    /**
     * A node that imports a slot does not hear by the bus who owns it (clusterUpdateSlotsConfigWith), and without an owner it does not let its
     * keys go: it has to be told.
     */
    private void mark(SlotSet which, Runnable then, String... state) {
        askInTurn(
                node,
                SlotCommands.setSlots(which, state),
                replies -> refusal(replies).ifPresentOrElse(this::notMarked, then));
    }

    /** The two may just have met. */
    private void notMarked(NodeReply refusal) {
        Reason complaint = why(PlanObstacle.MARKS_NOT, node, said(refusal));
        boolean isStranger =
                refusal.complaint().contains("know") && refusal.complaint().contains(owner.value());
        if (isStranger) {
            laterWithin(PATIENCE_SECONDS, this::begin, complaint);
        } else {
            fail(complaint);
        }
    }

    private void nextSlot() {
        staying.clear();
        lastProgress = seconds();
        if (left.isEmpty()) {
            mark(slots, this::complete, "STABLE");
        } else if (!stopsHere()) {
            list();
        }
    }

    final void list() {
        inPace(this::listNow);
    }

    private void listNow() {
        SlotPlace place = place();
        askIn(place.database(), addressOf(node), List.of(place.list(mostKeys() + staying.size())), replies -> {
            NodeReply reply = replies.get(0);
            List<byte[]> keys = reply.texts().stream()
                    .filter(key -> !staying.contains(ByteBuffer.wrap(key)))
                    .toList();
            listed = keys;
            if (!(reply instanceof NodeReply.Sequence)) {
                fail(why(PlanObstacle.LISTS_NO_KEYS, node, said(reply)));
            } else if (keys.isEmpty()) {
                left.remove();
                nextSlot();
            } else if (leaving.stay()) {
                fail(why(PlanObstacle.NOT_CHANGED, node));
            } else {
                handle(keys);
            }
        });
    }

    /**
     * Asks the node and the owner for the values of keys.
     *
     * @param then gets the answers to DUMP of both, in the order of the keys
     */
    final void dumpBoth(List<byte[]> keys, BiConsumer<List<NodeReply>, List<NodeReply>> then) {
        List<NodeCommand> dumps =
                keys.stream().map(key -> NodeCommand.ofKey("DUMP", key)).toList();
        List<NodeCommand> asked =
                dumps.stream().flatMap(dump -> Stream.of(ASKING, dump)).toList();
        int database = place().database();
        askIn(
                database,
                addressOf(node),
                asked,
                lying -> askIn(database, addressOf(owner), dumps, owned -> {
                    List<NodeReply> values = new ArrayList<>();
                    for (int i = 1; i < lying.size(); i += 2) {
                        values.add(lying.get(i));
                    }
                    then.accept(values, owned);
                }));
    }

    final SlotPlace place() {
        return left.element();
    }

    /** The key is left where it is. */
    final void stays(byte[] key) {
        stayed += staying.add(ByteBuffer.wrap(key)) ? 1 : 0;
    }

    /** A repair names such keys itself. In a roll-back, a client may have written the key anew before the old one was back. */
    @Override
    public List<Verification> verifications() {
        return stayed > 0 && context().plan().kind() == PlanKind.UNDO
                ? List.of(Verification.unverified(PlanObstacle.CHECK_TWO_VALUES, stayed, node, owner))
                : List.of();
    }

    /** Something has gone well; patience begins anew. */
    final void progressed() {
        goesOn();
        leaving.confirmed(listed);
        lastProgress = seconds();
    }

    final void again(Reason reason) {
        Reason complaint = why(PlanObstacle.KEYS_STAY, Integer.toString(place().slot()), reason);
        laterWithin(lastProgress + PATIENCE_SECONDS, this::list, complaint);
    }
}
