package org.clusterarium.views.operation;

import java.util.Optional;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.moment.SelectionViewModel;

/** Slots or a node dragged through the window onto a node: where it would go and whether that makes sense. Needs no toolkit. */
public final class DragViewModel {
    private final MomentViewModel moment;
    private final SelectionViewModel selection;
    private final StagedPlanViewModel staged;
    private final ReadOnlyObjectWrapper<Optional<Drag>> drag = new ReadOnlyObjectWrapper<>(Optional.empty());

    private Predicate<DragContent> isOffered = any -> true;

    /** Why something cannot be dropped where it is. */
    public enum Refusal {
        /** The deployment does not support operations. */
        NO_OPERATIONS,
        /** The window shows the past. */
        NOT_LIVE,
        /** The servers do not offer this change, or not to this user. */
        NOT_OFFERED,
        /** Slots belong to masters only. */
        NOT_A_MASTER,
        /** The target is considered down. */
        NOT_REACHABLE,
        /** The slots are there already. */
        THERE_ALREADY,
        /** The node owns slots, which must be moved first. */
        OWNS_SLOTS,
        /** The node follows this master already. */
        FOLLOWS_ALREADY,
        SAME_NODE
    }

    /**
     * A drag at a moment.
     *
     * @param target the node under the pointer
     * @param refusal why it cannot be dropped there; empty if it can, or while it is over nothing
     */
    public record Drag(DragContent dragged, Optional<NodeId> target, Optional<Refusal> refusal) {
        /** Whether letting go now stages something. */
        public boolean fits() {
            return target.isPresent() && refusal.isEmpty();
        }
    }

    DragViewModel(MomentViewModel moment, SelectionViewModel selection, StagedPlanViewModel staged) {
        this.moment = moment;
        this.selection = selection;
        this.staged = staged;
    }

    /** Refuses from now on each drop for which the test fails. */
    public void allowOnly(Predicate<DragContent> offered) {
        isOffered = offered;
    }

    /** Whether the servers offer to move slots. */
    public boolean offersSlotMoves() {
        return isOffered.test(new DragContent.Slots(SlotSet.ALL));
    }

    /** What is dragged now; empty while nothing is. */
    public ReadOnlyObjectProperty<Optional<Drag>> drag() {
        return drag.getReadOnlyProperty();
    }

    public void begin(DragContent dragged) {
        drag.set(Optional.of(new Drag(dragged, Optional.empty(), deploymentRefusal(dragged))));
    }

    /** The pointer is over a node, or over none. */
    public void over(Optional<NodeId> target) {
        drag.get().filter(now -> !now.target().equals(target)).ifPresent(now -> {
            Optional<Refusal> refusal =
                    deploymentRefusal(now.dragged()).or(() -> target.flatMap(node -> refusal(now.dragged(), node)));
            drag.set(Optional.of(new Drag(now.dragged(), target, refusal)));
        });
    }

    /** Lets go: stages it if it fits where it is. */
    public void drop() {
        Optional<Drag> dropped = drag.get();
        drag.set(Optional.empty());
        dropped.filter(Drag::fits)
                .ifPresent(now -> put(now.dragged(), now.target().orElseThrow()));
    }

    public void cancel() {
        drag.set(Optional.empty());
    }

    /** Why slots or a replica cannot be dropped on a node; empty if they can. */
    public Optional<Refusal> refusalOf(DragContent dragged, NodeId target) {
        return deploymentRefusal(dragged).or(() -> refusal(dragged, target));
    }

    /** Stages the change without a drag, as from a menu; does nothing if it is refused. */
    public void put(DragContent dragged, NodeId target) {
        if (refusalOf(dragged, target).isPresent()) {
            return;
        }
        switch (dragged) {
            case DragContent.Slots slots -> {
                selection.slots().set(SlotSet.EMPTY);
                selection.slot().set(SelectionViewModel.NO_SLOT);
                staged.stageSlots(slots.slots(), target);
            }
            case DragContent.Share share ->
                staged.stageSlots(staged.shares().even(share.source(), Optional.of(target)), target);
            case DragContent.Node node -> staged.stageReplica(node.id(), target);
        }
    }

    /** The slots that a drop would move now; empty for a node. */
    public Optional<SlotSet> slotsOf(Drag now) {
        return switch (now.dragged()) {
            case DragContent.Slots slots -> Optional.of(slots.slots());
            case DragContent.Share share ->
                Optional.of(staged.shares().even(share.source(), now.target().filter(any -> now.fits())));
            case DragContent.Node node -> Optional.empty();
        };
    }

    private Optional<Refusal> deploymentRefusal(DragContent dragged) {
        return Obstacle.toPlan(moment)
                .map(why -> why == Obstacle.NOT_LIVE ? Refusal.NOT_LIVE : Refusal.NO_OPERATIONS)
                .or(() -> Optional.of(Refusal.NOT_OFFERED).filter(any -> !isOffered.test(dragged)));
    }

    private Optional<Refusal> refusal(DragContent dragged, NodeId target) {
        ClusterTopology topology = moment.snapshot().get().topology();
        if (dragged instanceof DragContent.Node node && node.id().equals(target)) {
            return Optional.of(Refusal.SAME_NODE);
        }
        Optional<Refusal> ofTarget =
                DragContent.refusalBy(target, moment.snapshot().get());
        if (ofTarget.isPresent()) {
            return ofTarget;
        }
        return switch (dragged) {
            case DragContent.Slots slots ->
                slots.slots().minus(topology.slotsOf(target)).isEmpty() && !isStaged(slots.slots())
                        ? Optional.of(Refusal.THERE_ALREADY)
                        : Optional.empty();
            case DragContent.Share share ->
                Optional.of(Refusal.THERE_ALREADY).filter(any -> share.source().equals(target));
            case DragContent.Node node -> topology.node(node.id()).flatMap(moved -> refusalOf(moved, target));
        };
    }

    /** Slots that are about to leave may be dragged back to their owner. */
    private boolean isStaged(SlotSet slots) {
        return staged.staged()
                .get()
                .filter(plan -> !plan.plan().movedSlots().and(slots).isEmpty())
                .isPresent();
    }

    private Optional<Refusal> refusalOf(ClusterNode node, NodeId master) {
        if (node.masterId().equals(Optional.of(master))) {
            return Optional.of(Refusal.FOLLOWS_ALREADY);
        }
        boolean keepsSlots = node.isMaster()
                && !node.slots()
                        .minus(staged.staged()
                                .get()
                                .map(plan -> plan.plan().movedSlots())
                                .orElse(SlotSet.EMPTY))
                        .isEmpty();
        return keepsSlots ? Optional.of(Refusal.OWNS_SLOTS) : Optional.empty();
    }
}
