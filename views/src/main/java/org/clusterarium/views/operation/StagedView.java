package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.plan.ClusterSurvey.SurveyProgress;
import org.clusterarium.model.preview.Harm;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.DetailsScroll;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.plan.PlanPreviewView;

/** Shows the staged plan: its totals, the details, and buttons at the bottom. */
final class StagedView extends VBox {
    private final StripContext context;
    private final OperationsViewModel model;
    private final OperationWords words;
    private final Button apply;
    private final HBox applyHolder;
    private final HBox tools = Parts.row("operation-holder");
    private final HBox buttons;
    private final Button operate;
    private final PaceControl pace;
    private final AtomicBox atomic;
    private final VBox summary = new VBox();
    private final VBox body = Parts.column("operation-stack");
    /** Outlives each preview, so that a new one does not scroll away what the user reads or edits. */
    private final DetailsScroll scroll = new DetailsScroll(body);

    private final PlanPreviewView preview;
    private Label surveyProgress = new Label();
    private Pill keysSeen = new Pill("", Tone.INFO);
    private final Subscription subscription;
    private final Map<List<NodeId>, SlotCountField> counts = new HashMap<>();
    private final BooleanProperty folded;

    StagedView(StripContext context, BooleanProperty folded) {
        this.context = context;
        this.folded = folded;
        model = context.model();
        words = context.words();
        setId("staged-plan");
        getStyleClass().add("operation-part");
        summary.setId("staged-summary");
        preview = new PlanPreviewView(words.locale());
        VBox.setVgrow(scroll, Priority.ALWAYS);
        pace = new PaceControl(words);
        pace.setOnChange(model.pace()::set);
        atomic = new AtomicBox("staged-atomic", words.locale());
        apply = context.button("staged.apply", "mdi2p-play", model::apply, "accent");
        applyHolder = StripContext.holder(apply);
        buttons = StripContext.row(
                context.buttonWithHelp("staged.discard", "", model.staged()::clear), tools, Parts.gap(), applyHolder);
        buttons.getStyleClass().add("operation-buttons");
        operate = context.button("staged.operate", "", context.operate());
        operate.setMaxWidth(Double.MAX_VALUE);
        subscription = Subscription.combine(
                atomic.bind(model.staged().method()),
                model.staged().staged().subscribe(value -> build()),
                model.staged().surveying().subscribe(value -> build()),
                model.staged().counts().subscribe(this::showSurveyProgress),
                model.staged().keyScan().running().subscribe((before, after) -> build()),
                model.staged().keyScan().keysSeen().subscribe(this::showKeyProgress),
                folded.subscribe((before, after) -> build()),
                model.staged().problem().map(any -> model.harms()).subscribe((before, after) -> build()),
                model.starting().subscribe(value -> update()),
                model.pace().subscribe(chosen -> {
                    pace.show(chosen);
                    summarize();
                }));
    }

    void dispose() {
        subscription.unsubscribe();
    }

    private void build() {
        Optional<StagedPlan> plan = model.staged().staged().get();
        boolean isSurveying = model.staged().surveying().get();
        if (plan.isPresent()) {
            Parts.show(pace, plan.get().hasPace());
            List<Node> parts = new ArrayList<>(header(plan.get(), isSurveying));
            if (folded.get()) {
                parts.addAll(List.of(summary, StripContext.filler()));
            } else {
                body.getChildren().setAll(summary);
                body.getChildren().addAll(new StagedBody(context, plan.get(), preview, counts).parts());
                parts.addAll(List.of(scroll, pace, atomic));
            }
            model.harms().forEach(harm -> parts.add(consent(harm)));
            // put the operate-mode button above the last row, so that the row stays in place when it disappears
            parts.add(operate);
            showTools(plan.get());
            // Apply stays in the scene, or a new preview would swallow a click that has begun
            getChildren().retainAll(List.of(buttons));
            if (getChildren().isEmpty()) {
                getChildren().add(buttons);
            }
            getChildren().addAll(0, parts);
            if (getScene() != null && getScene().getFocusOwner() instanceof SlotCountField) {
                // the field keeps the focus only if it is in the scene before the next pulse
                applyCss();
            }
            update();
        } else if (isSurveying) {
            getChildren().setAll(surveyLine());
        } else {
            getChildren().clear();
            scroll.setVvalue(0);
        }
    }

    private CheckBox consent(Harm harm) {
        CheckBox box = Parts.wrapped(new CheckBox(words.get("staged.harm." + harm)));
        box.setId("staged-accept-" + harm);
        box.getStyleClass().add("operation-dialog-reason");
        box.setSelected(model.isAccepted(harm));
        box.selectedProperty().subscribe((before, now) -> model.accept(harm, now));
        return box;
    }

    private void showSurveyProgress(SurveyProgress.Counts counts) {
        surveyProgress.setText(
                counts.nodes() == 0
                        ? words.get("staged.looking")
                        : words.get("staged.looked", counts.nodesDone(), counts.nodes(), counts.questions()));
    }

    private void showKeyProgress(SurveyProgress.Counts counts) {
        keysSeen.setText(words.get("staged.keys", words.count(counts.questions()), counts.questions()));
    }

    private HBox surveyLine() {
        ProgressIndicator wheel = new ProgressIndicator();
        wheel.getStyleClass().add("operation-wheel");
        surveyProgress = Parts.paragraph("");
        showSurveyProgress(model.staged().counts().get());
        HBox line = StripContext.row(
                wheel, surveyProgress, Parts.gap(), context.button("staged.stop", "", model.staged()::stopSurvey));
        line.setId("staged-looking");
        return line;
    }

    private List<Node> header(StagedPlan plan, boolean isSurveying) {
        Label title = Parts.paragraph(words.get("staged.title", words.kind(plan.plan())), "operation-title");
        summarize();
        FlowPane pills = Parts.flow(pills(plan, isSurveying).toArray(Node[]::new));
        Parts.show(pills, !pills.getChildren().isEmpty());
        return List.of(StripContext.row(title, Parts.gap(), context.fold(folded)), pills);
    }

    private void showTools(StagedPlan plan) {
        Button undo = context.icon("staged.undo", "mdi2u-undo-variant", model.staged()::undo);
        undo.setDisable(!model.staged().undoable().get());
        tools.getChildren().setAll(undo);
        context.save()
                .apply(plan.plan())
                .ifPresent(save ->
                        tools.getChildren().add(context.icon("staged.save", "mdi2c-content-save-outline", save)));
        context.rehearse()
                .apply(plan.plan())
                .ifPresent(rehearse ->
                        tools.getChildren().add(context.icon("staged.rehearse", "mdi2t-test-tube", rehearse)));
    }

    private void summarize() {
        model.staged()
                .staged()
                .get()
                .ifPresent(plan -> summary.getChildren()
                        .setAll(
                                folded.get()
                                        ? Parts.paragraph(
                                                words.summary(plan, model.pace().get()), "operation-summary")
                                        : PlanPreviewView.facts(context.storyBuilder()
                                                .facts(
                                                        plan.plan(),
                                                        plan.preview(),
                                                        plan.time(model.pace().get())))));
    }

    private List<Node> pills(StagedPlan plan, boolean isSurveying) {
        List<Node> pills = new ArrayList<>();
        long serious = plan.risks(Risk.Level.HIGH);
        long others = plan.risks(Risk.Level.MEDIUM);
        if (serious > 0) {
            pills.add(new Pill(words.get("staged.risks.high", serious), Tone.DANGER));
        }
        if (others > 0) {
            pills.add(new Pill(words.get("staged.risks.other", others), Tone.WARN));
        }
        if (!plan.staleness().differences().isEmpty()) {
            pills.add(new Pill(words.get("staged.stale"), plan.staleness().isBlocking() ? Tone.DANGER : Tone.WARN));
            // only a draft can be planned again; for other plans a survey only renews the preview
            if (plan.draft().isPresent() || !plan.staleness().isBlocking()) {
                pills.add(context.button("staged.again", "mdi2r-refresh", model.staged()::resurvey));
            } else {
                pills.add(Parts.label(words.get("staged.stale.next"), "small"));
            }
        }
        if (isSurveying) {
            pills.add(new Pill(words.get("staged.lookingAgain"), Tone.INFO));
        }
        if (model.staged().keyScan().running().get()) {
            keysSeen = new Pill("", Tone.INFO);
            showKeyProgress(model.staged().keyScan().keysSeen().get());
            pills.add(keysSeen);
            pills.add(context.button("staged.keys.stop", "", model.staged().keyScan()::stop));
        }
        return pills;
    }

    /** Updates the Apply button. Called once per frame, because its state depends on more than the plan. */
    void update() {
        Optional<Obstacle> obstacle = model.obstacleToApply();
        boolean starting = model.starting().get();
        String text = words.get(starting ? "staged.starting" : "staged.apply");
        boolean observing = obstacle.equals(Optional.of(Obstacle.OBSERVE));
        String state = text + obstacle;
        if (!state.equals(apply.getUserData())) {
            apply.setUserData(state);
            apply.setText(text);
            StripContext.allow(applyHolder, apply, obstacle.map(words::obstacle), words.get("staged.apply.help"));
            if (!observing && operate.isFocused()) {
                // JavaFX would focus Discard, and a second key press would drop the plan
                requestFocus();
            }
            Parts.show(operate, observing);
        }
        if (starting) {
            apply.setDisable(true);
        }
    }
}
