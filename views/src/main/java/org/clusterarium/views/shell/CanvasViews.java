package org.clusterarium.views.shell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.DragViewModel;
import org.clusterarium.views.operation.MovingSlots;
import org.clusterarium.views.operation.OperationSummary;
import org.clusterarium.views.operation.OperationsViewModel;
import org.clusterarium.views.operation.StagedPlan;
import org.clusterarium.views.slotmap.SlotMapView;
import org.clusterarium.views.slotmap.SlotMapViewModel;
import org.clusterarium.views.slotmap.SlotMarks;
import org.clusterarium.views.topology.TopologyView;
import org.clusterarium.views.topology.TopologyViewModel;

/** The views that draw on canvases, once per frame. */
final class CanvasViews {
    /** Open slots count as moving for this long after the last slot has arrived. */
    private static final long RECENT_MICROS = 3_000_000;

    private final TopologyView topology;

    private final SlotMapView slotMap;
    private final OperationsViewModel operations;
    private final MomentViewModel moment;
    private List<SlotMove> moves = List.of();
    private List<SlotMove> waiting = List.of();
    private DeploymentSnapshot movesSnapshot = DeploymentSnapshot.EMPTY;
    private Optional<OperationSummary> movesOperation = Optional.empty();
    private SlotMarks marks = SlotMarks.NONE;
    private Optional<StagedPlan> markedPlan = Optional.empty();
    private Optional<OperationSummary> markedOperation = Optional.empty();

    CanvasViews(WindowViewModel window, Locale language) {
        moment = window.moment();
        operations = window.operations();
        TopologyViewModel model = new TopologyViewModel(window.moment(), window.selection());
        model.reduceMotion().bind(window.appearance().reduceMotion());
        model.setMoves(this::moves);
        model.setWaiting(this::waiting);
        // a plan that is out of date would draw moves that cannot happen
        model.setPlanned(() -> window.staged()
                .staged()
                .get()
                .filter(staged -> !staged.staleness().isBlocking())
                .map(StagedPlan::plan));
        model.setChecks(window.health()::findings, window.health()::nodeTimeoutMillis);
        model.setMemoryLimits(window.health()::maxMemoryBytes);
        topology = new TopologyView(model, language);

        SlotMapViewModel slots = new SlotMapViewModel(window.moment(), window.selection());
        slots.heat().measure().bindBidirectional(window.navigation().slotColour());
        slots.setFindings(window.health()::findings);
        model.setHeat(slots.heat()::poll);
        slotMap = new SlotMapView(slots, language);
        slotMap.setMoves(this::moves);
    }

    /** The slots being moved. Called every frame, so cached until the snapshot or operation changes. For a past moment, only open slots are known. */
    private List<SlotMove> moves() {
        DeploymentSnapshot snapshot = moment.snapshot().get();
        Optional<OperationSummary> operation =
                moment.live().get() ? operations.running().shown().get() : Optional.empty();
        if (snapshot != movesSnapshot || !operation.equals(movesOperation)) {
            movesSnapshot = snapshot;
            movesOperation = operation;
            DeploymentSnapshot earlier = moment.timeline()
                    .map(past -> past.snapshotAt(snapshot.timeMicros() - RECENT_MICROS))
                    .orElse(snapshot);
            moves = MovingSlots.of(snapshot, earlier.topology(), operation);
            waiting = MovingSlots.waiting(snapshot, operation, moves);
        }
        return moves;
    }

    /** The moves that wait. While others flow, they would only distract, unless the figures of the next plan depend on them. */
    private List<SlotMove> waiting() {
        return moves().isEmpty() || operations.staged().staged().get().isPresent() ? waiting : List.of();
    }

    /** The staged and moving slots. Called every frame, so cached until the plan or operation changes. */
    private SlotMarks marks() {
        Optional<StagedPlan> plan = operations.staged().staged().get();
        Optional<OperationSummary> operation = operations.running().shown().get();
        if (!plan.equals(markedPlan) || !operation.equals(markedOperation)) {
            markedPlan = plan;
            markedOperation = operation;
            SlotSet staged = plan.map(known -> known.plan().movedSlots()).orElse(SlotSet.EMPTY);
            SlotSet moving = SlotSet.union(operation.stream().flatMap(known -> known.moving().values().stream()));
            marks = new SlotMarks(staged, moving);
        }
        return marks;
    }

    /** Enables dragging between the canvases, and the context menus of nodes, hosts and slots. */
    void enableMoves(DragViewModel drag, PictureMenus menus) {
        slotMap.setDrag(drag);
        slotMap.setMarks(this::marks);
        slotMap.setSlotMenu(menus.moves()::ofSlots);
        slotMap.setNodeMenu(menus::ofNode);
        topology.setDrag(drag);
        topology.setNodeMenu(menus::ofNode);
        topology.setHostMenu(menus::ofHost);
    }

    TopologyView topology() {
        return topology;
    }

    SlotMapView slotMap() {
        return slotMap;
    }
}
