package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.operation.OperationStrip;
import org.clusterarium.views.operation.OperationSummary;
import org.clusterarium.views.operation.OperationsViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** The actions on plans and operations, for keyboard shortcuts and the command palette. */
final class OperationActions {
    /** The palette is searchable, so it can usefully list more targets than a menu could. */
    private static final int MAX_TARGETS = 400;

    private final WindowViewModel window;
    private final OperationsViewModel model;
    private final Messages messages;
    private final Messages texts;

    OperationActions(WindowViewModel window, Messages messages) {
        this.window = window;
        this.messages = messages;
        model = window.operations();
        texts = Messages.of(OperationStrip.class, "Operation", messages.locale());
    }

    void addTo(ActionRegistry registry) {
        Supplier<Optional<String>> needsStagedPlan =
                () -> obstacleUnless(model.staged().staged().get().isPresent(), "obstacle.nothing_staged");
        registry.add(
                "plan.apply",
                "Shortcut+Enter",
                () -> model.obstacleToApply()
                        .map(reason -> texts.get("obstacle." + reason.name().toLowerCase(Locale.ROOT))),
                model::apply);
        registry.add("plan.discard", "", needsStagedPlan, model.staged()::clear);
        registry.add(
                "plan.undo",
                "Shortcut+Z",
                () -> obstacleUnless(model.staged().undoable().get(), "obstacle.nothing_staged"),
                model.staged()::undo);
        registry.add("plan.again", "", needsStagedPlan, model.staged()::resurvey);
        registry.add("operation.pause", "", () -> obstacleToPauseOrResume(true), model.running()::pause);
        registry.add("operation.resume", "", () -> obstacleToPauseOrResume(false), model.running()::resume);
        registry.add(
                "operation.cancel",
                "",
                () -> obstacleUnless(
                        model.running()
                                .shown()
                                .get()
                                .filter(one -> !one.isOver())
                                .isPresent(),
                        "obstacle.noOperation"),
                model.running()::cancel);
        registry.add(
                "operation.undo",
                "",
                () -> obstacleUnless(
                        model.running()
                                .shown()
                                .get()
                                .filter(OperationSummary::canBeUndone)
                                .isPresent(),
                        "obstacle.noOperation"),
                model.running()::stageUndo);
        registry.addAll(this::files);
        registry.addAll(this::moves);
    }

    /** The actions that open and save plans; empty if the application offers no file access. */
    private List<WindowAction> files() {
        List<WindowAction> actions = new ArrayList<>();
        window.files(FileAction.OPEN_PLAN)
                .get()
                .ifPresent(run -> actions.add(new WindowAction(
                        "openPlan", messages.get("action.openPlan"), List.of(), Optional.empty(), run)));
        window.savePlan()
                .get()
                .ifPresent(save -> actions.add(new WindowAction(
                        "savePlan",
                        messages.get("action.savePlan"),
                        List.of(),
                        obstacleUnless(model.staged().staged().get().isPresent(), "obstacle.nothing_staged"),
                        () -> model.staged().staged().get().ifPresent(staged -> save.accept(staged.plan())))));
        return actions;
    }

    private Optional<String> obstacleToPauseOrResume(boolean mustBeRunning) {
        boolean fits = model.running()
                .shown()
                .get()
                .filter(operation -> !operation.isOver() && operation.isStopped() != mustBeRunning)
                .isPresent();
        return obstacleUnless(fits, "obstacle.noOperation");
    }

    private Optional<String> obstacleUnless(boolean possible, String key) {
        return possible ? Optional.empty() : Optional.of(texts.get(key));
    }

    /** One action for each master that the selected slots can move to, or that the selected node can replicate. */
    private List<WindowAction> moves() {
        SlotSet slots = window.selection().slots().get();
        List<WindowAction> actions = new ArrayList<>();
        if (!slots.isEmpty()) {
            actions.addAll(targets("moveSlots", slots.size(), new DragContent.Slots(slots)));
        }
        window.selection()
                .node()
                .get()
                .flatMap(window.moment().snapshot().get().topology()::node)
                .filter(window.moment().snapshot().get().topology()::canFollow)
                .ifPresent(node ->
                        actions.addAll(targets("follow", names().of(node.id()), new DragContent.Node(node.id()))));
        return actions;
    }

    private NodeNames names() {
        return NodeNames.of(window.moment().snapshot().get());
    }

    private List<WindowAction> targets(String id, Object what, DragContent dragged) {
        NodeNames names = names();
        return window.moment().snapshot().get().topology().masters().stream()
                .filter(master ->
                        !(dragged instanceof DragContent.Node node && node.id().equals(master.id())))
                .sorted(ClusterNode.BY_LOWEST_SLOT)
                .limit(MAX_TARGETS)
                .map(master -> new WindowAction(
                        id + master.id(),
                        messages.get("action." + id, what, names.of(master.id())),
                        List.of(),
                        model.drag()
                                .refusalOf(dragged, master.id())
                                .map(reason ->
                                        texts.get("refusal." + reason.name().toLowerCase(Locale.ROOT))),
                        () -> model.drag().put(dragged, master.id())))
                .toList();
    }
}
