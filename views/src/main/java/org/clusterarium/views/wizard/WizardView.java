package org.clusterarium.views.wizard;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.clusterarium.views.control.Dialogs;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.TabStops;
import org.clusterarium.views.operation.AtomicBox;
import org.clusterarium.views.plan.PlanPreviewView;
import org.clusterarium.views.words.Messages;
import org.jspecify.annotations.Nullable;

/**
 * The dialog frame of all wizards: title, the page's form at the left, the plan preview at the right (below in a narrow window), and the buttons. Esc cancels, and
 * Enter goes to the next page or stages the plan. The focus stays inside while it is open.
 */
public final class WizardView extends StackPane {
    private static final Duration SPINNER_DELAY = Duration.millis(300);
    private static final double NARROW_EM = 66;
    /** Size of the title, as the style sheet has it. */
    private static final double TITLE_EM = 1.3;

    private final WizardViewModel viewModel;
    private final BiFunction<WizardRequest, Integer, FormPane> forms;
    private final Messages texts;
    private final Label title = Parts.label("", "dialog-title");
    private final Label intro = Parts.paragraph("", "wizard-intro");
    private final Label pageCount = Parts.fixedLabel("", "muted");
    private final StackPane formPlace = new StackPane();
    private final PlanPreviewView preview;
    private final Label hint = Parts.paragraph("", "wizard-hint");
    private final VBox previewBox;
    private final AtomicBox atomic;
    private final VBox box = new VBox();
    private final BorderPane content = new BorderPane();
    private final VBox loading;
    private final VBox failed;
    private final Label failure = new Label();
    private final Button back;
    private final Button next;
    private final PauseTransition spinnerDelay = new PauseTransition(SPINNER_DELAY);
    private final List<Subscription> subscriptions = new ArrayList<>();
    private Optional<FormPane> form = Optional.empty();
    private Optional<Node> focusToRestore = Optional.empty();
    private boolean narrow;

    /** @param forms makes the form of a page of a request */
    public WizardView(WizardViewModel viewModel, BiFunction<WizardRequest, Integer, FormPane> forms, Locale language) {
        this.viewModel = viewModel;
        this.forms = forms;
        texts = Messages.of(WizardView.class, "Wizard", language);
        Dialogs.applyStyle(this, "wizard");
        Parts.style(this, WizardView.class, "Wizard.css");
        Dialogs.announce(this, title);
        title.setId("wizard-title");
        preview = new PlanPreviewView(language);
        hint.setId("wizard-hint");
        previewBox = Parts.column("wizard-preview", hint, preview);
        atomic = new AtomicBox("wizard-atomic", language);
        loading = loading();
        failed = failed();
        back = button("back", ButtonBar.ButtonData.BACK_PREVIOUS, viewModel::back);
        next = button("next", ButtonBar.ButtonData.NEXT_FORWARD, viewModel::next);
        next.getStyleClass().add("accent");
        fill();
        Dialogs.onEscape(this, viewModel::cancel);
        addEventFilter(KeyEvent.KEY_PRESSED, this::onEnter);
        spinnerDelay.setOnFinished(event -> Parts.show(loading, true));
        subscribe();
    }

    private void fill() {
        HBox head = Parts.row("wizard-head", title, pageCount);
        VBox.setVgrow(content, Priority.ALWAYS);
        StackPane middle = new StackPane(content, loading, failed);
        VBox.setVgrow(middle, Priority.ALWAYS);
        Button cancel = button("cancel", ButtonBar.ButtonData.CANCEL_CLOSE, viewModel::cancel);
        ProgressIndicator busy = Dialogs.progress(texts.get("loading"));
        busy.visibleProperty().bind(viewModel.busy());
        ButtonBar.setButtonData(busy, ButtonBar.ButtonData.LEFT);
        ButtonBar bar = new ButtonBar();
        bar.getButtons().addAll(busy, back, next, cancel);
        box.getChildren().setAll(head, intro, middle, atomic, bar);
        box.getStyleClass().addAll("dialog-box", "wizard-box");
        getChildren().setAll(box);
    }

    private void subscribe() {
        subscriptions.add(atomic.bind(viewModel.method()));
        subscriptions.add(viewModel.request().subscribe(this::show));
        subscriptions.add(viewModel.surveyState().subscribe(surveyState -> showSurveyState()));
        subscriptions.add(viewModel.currentPreview().subscribe(this::show));
        subscriptions.add(viewModel.page().subscribe(page -> showPage()));
        subscriptions.add(viewModel.failure().subscribe(failure::setText));
        subscriptions.add(viewModel.busy().subscribe(busy -> updateButtons()));
        subscriptions.add(widthProperty().subscribe(width -> arrange()));
        subscriptions.add(title.fontProperty().subscribe(font -> arrange()));
        subscriptions.add(sceneProperty().subscribe(this::watchFocus));
    }

    public void dispose() {
        spinnerDelay.stop();
        subscriptions.forEach(Subscription::unsubscribe);
    }

    private VBox loading() {
        Label words = new Label();
        subscriptions.add(viewModel
                .counts()
                .subscribe(counts -> words.setText(
                        counts.nodes() == 0
                                ? texts.get("loading")
                                : texts.get(
                                        "loading.counts", counts.nodesDone(), counts.nodes(), counts.questions()))));
        VBox box = Parts.column("wizard-state", Dialogs.progress(texts.get("loading")), words);
        box.setId("wizard-loading");
        box.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        return box;
    }

    private VBox failed() {
        Label words = Parts.label(texts.get("failed"), "strong");
        failure.setWrapText(true);
        failure.setId("wizard-failure");
        Button again = Parts.shrinkingButton("wizard-again", texts.get("button.again"), viewModel::refresh);
        return Parts.column("wizard-state", words, failure, again);
    }

    private Button button(String name, ButtonBar.ButtonData place, Runnable action) {
        Button button = Parts.button("wizard-" + name, texts.get("button." + name), action, "wizard-button");
        ButtonBar.setButtonData(button, place);
        ButtonBar.setButtonUniformSize(button, false);
        return button;
    }

    private void show(Optional<WizardRequest> request) {
        setVisible(request.isPresent());
        form = Optional.empty();
        formPlace.getChildren().clear();
        request.ifPresent(wanted -> {
            title.setText(wanted.texts().get("title"));
            intro.setText(viewModel.intro(wanted));
            box.requestFocus();
            showSurveyState();
            showPage();
        });
    }

    private void showSurveyState() {
        WizardViewModel.SurveyState surveyState = viewModel.surveyState().get();
        spinnerDelay.stop();
        Parts.show(loading, false);
        Parts.show(failed, surveyState == WizardViewModel.SurveyState.FAILED);
        boolean first = form.isEmpty();
        content.setVisible(surveyState != WizardViewModel.SurveyState.FAILED
                && !(first && surveyState == WizardViewModel.SurveyState.LOADING));
        disableContent(surveyState == WizardViewModel.SurveyState.LOADING);
        if (surveyState == WizardViewModel.SurveyState.LOADING) {
            spinnerDelay.playFromStart();
        } else if (surveyState == WizardViewModel.SurveyState.READY && first) {
            showPage();
        }
        updateButtons();
    }

    /** Disables or enables the form. A disabled field loses the focus, so this restores it afterwards; otherwise Enter would press Cancel. */
    private void disableContent(boolean isDisabled) {
        Node owner = getScene() == null ? null : getScene().getFocusOwner();
        boolean wasDisabled = content.isDisable();
        content.setDisable(isDisabled);
        if (!isDisabled) {
            // a form that appeared while it was disabled has never had the focus
            focusToRestore.ifPresentOrElse(
                    Node::requestFocus, () -> form.filter(any -> wasDisabled).ifPresent(WizardView::focus));
            focusToRestore = Optional.empty();
        } else if (TabStops.isWithin(content, owner)) {
            focusToRestore = Optional.ofNullable(owner);
        }
    }

    /** Shows the current page. Its form is built only once the survey has supplied the options. */
    private void showPage() {
        viewModel.request().get().ifPresent(request -> {
            int page = viewModel.page().get();
            pageCount.setText(request.pages() == 1 ? "" : texts.get("page", page + 1, request.pages()));
            boolean last = page == request.pages() - 1;
            next.setText(texts.get(last ? "button.stage" : "button.next"));
            Parts.show(back, request.pages() > 1);
            if (viewModel.surveyState().get() == WizardViewModel.SurveyState.READY) {
                FormPane made = forms.apply(request, page);
                form = Optional.of(made);
                formPlace.getChildren().setAll(made);
                content.setVisible(true);
                focus(made);
                show(viewModel.currentPreview().get());
            }
            updateButtons();
        });
    }

    private void show(WizardViewModel.Preview result) {
        form.ifPresent(shown -> shown.show(result.draft()));
        result.story().ifPresent(preview::show);
        Parts.show(preview, result.story().isPresent());
        Parts.show(hint, result.story().isEmpty());
        hint.setText(
                switch (result.draft()) {
                    case WizardDraft.Missing(String text) -> text;
                    case WizardDraft.NoChange(String text) -> text;
                    case WizardDraft.Problem ignored -> texts.get("noPlan");
                    case WizardDraft.Planned ignored -> "";
                });
        updateButtons();
    }

    private void updateButtons() {
        boolean last = viewModel
                .request()
                .get()
                .filter(request -> viewModel.page().get() < request.pages() - 1)
                .isEmpty();
        boolean made = viewModel.currentPreview().get().draft() instanceof WizardDraft.Planned;
        boolean ready = viewModel.surveyState().get() == WizardViewModel.SurveyState.READY;
        next.setDisable(viewModel.busy().get() || !ready || last && !made);
        back.setDisable(viewModel.page().get() == 0);
    }

    /** Focuses a form's first field. A new form joins the scene only with the next layout, so this may be deferred. */
    private static void focus(FormPane made) {
        if (made.getScene() != null) {
            made.focusFirst();
            // the survey's result may hide the first field a moment later, which passes the focus on to Cancel
            Platform.runLater(() -> {
                if (!made.isFocusWithin()) {
                    made.focusFirst();
                }
            });
        } else {
            made.sceneProperty().subscribe((before, scene) -> {
                if (scene != null) {
                    Platform.runLater(made::focusFirst);
                }
            });
        }
    }

    /** Lays out form and preview side by side, or one below the other if the window is narrow or the text is large. */
    private void arrange() {
        double em = title.getFont().getSize() / TITLE_EM;
        boolean wanted = getWidth() < NARROW_EM * em;
        if (content.getCenter() != null && wanted == narrow) {
            return;
        }
        narrow = wanted;
        if (narrow) {
            VBox both = Parts.column("wizard-stacked", formPlace, previewBox);
            content.setLeft(null);
            content.setCenter(scrolling(both));
        } else {
            ScrollPane left = scrolling(formPlace);
            left.getStyleClass().add("wizard-left");
            content.setLeft(left);
            ScrollPane right = scrolling(previewBox);
            right.setFitToHeight(true);
            content.setCenter(right);
        }
    }

    private static ScrollPane scrolling(javafx.scene.layout.Region inner) {
        ScrollPane scroll = new ScrollPane(inner);
        scroll.getStyleClass().add("bare-scroll");
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        return scroll;
    }

    /** Enter goes to the next step, except in a text area, where it adds a line, and on a button, which it presses. */
    private void onEnter(KeyEvent event) {
        if (event.getCode() != KeyCode.ENTER || event.getTarget() instanceof TextArea) {
            return;
        }
        if (event.getTarget() instanceof Button button) {
            button.fire();
        } else if (!next.isDisabled()) {
            viewModel.next();
        }
        event.consume();
    }

    /** While the wizard is open the focus comes back to its form when Tab leaves it, and when a field that vanishes passes it on to Cancel. */
    private void watchFocus(Scene scene) {
        if (scene != null) {
            subscriptions.add(scene.focusOwnerProperty().subscribe((before, owner) -> {
                boolean isPassedOn = owner instanceof Button button
                        && ButtonBar.getButtonData(button) == ButtonBar.ButtonData.CANCEL_CLOSE
                        && hasVanished(before);
                if (isVisible() && owner != null && (isPassedOn || !TabStops.isWithin(this, owner))) {
                    Platform.runLater(this::takeFocus);
                }
            }));
        }
    }

    /** A page may have no field. The dialog itself then keeps the focus, so that Esc reaches it. */
    private void takeFocus() {
        box.requestFocus();
        form.ifPresent(FormPane::focusFirst);
    }

    private static boolean hasVanished(@Nullable Node field) {
        return field == null
                || field.getScene() == null
                || Stream.iterate(field, Objects::nonNull, Node::getParent).anyMatch(one -> !one.isVisible());
    }
}
