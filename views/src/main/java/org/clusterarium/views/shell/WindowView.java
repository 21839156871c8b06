package org.clusterarium.views.shell;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.DragEvent;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.control.CanvasStack;
import org.clusterarium.views.moment.SelectionViewModel;
import org.clusterarium.views.theme.Palette;
import org.clusterarium.views.words.Messages;
import org.jspecify.annotations.Nullable;

/**
 * The root of the window. The application makes it on the JavaFX thread and puts it into a scene:
 *
 * <pre>{@code
 * WindowViewModel window = new WindowViewModel(settings, Platform::runLater);
 * WindowView view = new WindowView(window);
 * stage.setScene(new Scene(view, settings.width(), settings.height()));
 * stage.show();
 * window.show(new Page.Loading(title, "", -1, cancel));   // while the lab starts
 * window.watch(deployment);                                // when it is there
 * // or: window.show(new Page.Failure(what, why, remedy, details, retry));
 * // when the window closes: save window.settings(), then view.dispose()
 * }</pre>
 *
 * It puts the style sheets of the theme on its scene, drives {@code window.moment()} and every canvas once per frame from the one
 * animation timer of the window, and waits for nothing. A change of the language makes all its content anew.
 */
public final class WindowView extends StackPane {
    private static final long NANOS_PER_MICRO = 1_000;
    /** The most that replayed time advances in one frame, even after a longer pause such as the machine sleeping. */
    private static final long LONGEST_FRAME_MICROS = FramePace.MINIMISED_IDLE_INTERVAL / NANOS_PER_MICRO;

    private static final int PRELOAD_FRAME = 3;
    private static final int PRELOAD_FRAME_ON_OVERVIEW = 100;

    private final WindowViewModel window;
    private final FrameDriver driver;
    private final List<Subscription> subscriptions = new ArrayList<>();
    private @Nullable WindowContent content;
    private String zoomSheet = "";
    private int frames;

    public WindowView(WindowViewModel window) {
        this.window = window;
        driver = new FrameDriver(
                new FramePace(Platform.isSupported(ConditionalFeature.SCENE3D)),
                this::audience,
                new WindowClock(window.windowThread(), this::onPulse),
                this::onFrame);
        setId("window");
        addEventFilter(KeyEvent.KEY_PRESSED, this::filterKey);
        addEventHandler(KeyEvent.KEY_PRESSED, this::onKey);
        addEventFilter(InputEvent.ANY, event -> driver.wake());
        setOnDragOver(this::onDragOver);
        setOnDragDropped(this::onDragDropped);
        subscriptions.add(window.appearance().language().subscribe(value -> rebuild()));
        subscriptions.add(sceneProperty().subscribe(value -> onSceneChanged()));
        subscriptions.add(window.appearance().theme().subscribe(value -> applyStyles()));
        subscriptions.add(window.appearance().zoomPercent().subscribe(value -> applyStyles()));
        subscriptions.add(window.appearance().presenting().subscribe(value -> applyStyles()));
        subscriptions.add(sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(Window::focusedProperty)
                .subscribe((before, isFocused) ->
                        new MissedEventsNotifier(window).changed(Boolean.TRUE.equals(isFocused))));
        subscriptions.add(window.moment().snapshot().map(WindowView::state).subscribe(changed -> driver.wake()));
        subscriptions.add(widthProperty().subscribe(value -> rememberSize()));
        subscriptions.add(heightProperty().subscribe(value -> rememberSize()));
        subscriptions.add(sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(shown -> shown instanceof Stage stage ? stage.iconifiedProperty() : null)
                .subscribe(isIconified -> driver.wake()));
        driver.start();
    }

    public WindowViewModel viewModel() {
        return window;
    }

    /** Stops the frame timer and lets go of the view model. */
    public void dispose() {
        driver.stop();
        subscriptions.forEach(Subscription::unsubscribe);
        subscriptions.clear();
        if (content != null) {
            content.dispose();
            content = null;
        }
    }

    private void rebuild() {

        if (content != null) {
            content.dispose();
        }
        content = new WindowContent(window);

        getChildren().setAll(content);
        content.requestFocus();
    }

    private void onPulse() {
        driver.pulse();
    }

    void onFrame(long elapsedNanos) {
        window.moment().unattended().set(driver.isIdle());
        window.moment()
                .deployment()
                .get()
                // while a page about several deployments is shown, poll this one as rarely as the others
                .filter(shown ->
                        shown.remote().isEmpty() || !window.page().get().isAboutSeveral())
                .ifPresent(shown -> shown.setUserIdle(driver.isIdle()));
        pulse(Math.min(elapsedNanos / NANOS_PER_MICRO, LONGEST_FRAME_MICROS));
        // time advances in a minimised window, but drawing is skipped
        if (audience() != FramePace.Audience.NOBODY) {
            draw();
        }
        // build the deployment view once the first frame is on screen; later if the overview must load first
        if (content != null) {
            frames++;
            int preloadFrame = window.page().get() instanceof Page.All ? PRELOAD_FRAME_ON_OVERVIEW : PRELOAD_FRAME;
            if (frames == preloadFrame) {
                content.deployment();
            }
        }
    }

    /** The parts of a snapshot whose change wakes the render loop: hosts, refused writes, silent nodes, and each node's flags, master and slots. */
    private static List<Object> state(DeploymentSnapshot now) {
        List<Object> state = new ArrayList<>(now.hosts());
        state.add(now.refusals());
        state.add(now.nodes().keySet().stream().filter(now::answers).toList());
        now.topology()
                .nodes()
                .forEach(node -> state.add(List.of(node.id(), node.flags(), node.masterId(), node.slots())));
        return state;
    }

    private FramePace.Audience audience() {
        if (getScene() != null && getScene().getWindow() instanceof Stage stage && stage.isIconified()) {
            return FramePace.Audience.NOBODY;
        }
        if (window.appearance().presenting().get()) {
            return FramePace.Audience.CLASS;
        }
        if (window.appearance().reduceMotion().get()) {
            return FramePace.Audience.WITHOUT_MOTION;
        }
        return content != null && content.isStatic() ? FramePace.Audience.OPERATOR : FramePace.Audience.SOMEBODY;
    }

    /**
     * Moves time on and draws what changed, as the timer does once per frame. Call it before a snapshot of the window is taken, with 0 to
     * draw the moment as it stands.
     *
     * @param elapsedWallMicros wall time since the last frame
     */
    public void renderFrame(long elapsedWallMicros) {
        pulse(elapsedWallMicros);
        draw();
    }

    private void pulse(long elapsedWallMicros) {
        window.moment().pulse(elapsedWallMicros);
        window.answers().pulse(elapsedWallMicros);
        window.health().pulse(elapsedWallMicros);
        window.fleet().pulse(elapsedWallMicros);
        if (content != null) {
            content.pulse(elapsedWallMicros);
        }
    }

    private void draw() {
        if (content != null) {
            content.draw();
        }
    }

    /** Styles a new scene and focuses the content, so that at first no control has the focus and keys go to the window. */
    private void onSceneChanged() {
        applyStyles();
        if (content != null) {
            content.requestFocus();
        }
    }

    private void applyStyles() {
        Scene scene = getScene();
        if (scene == null) {
            return;
        }
        window.appearance().theme().get().applyTo(scene);
        scene.getStylesheets().remove(zoomSheet);
        zoomSheet = zoomSheet(window.appearance().em() / Palette.BASE_FONT_SIZE);
        scene.getStylesheets().add(zoomSheet);
    }

    /** A style sheet for a zoom factor. Menus and tooltips inherit the scene's style sheets but not this node's style, and icons ignore em sizes. */
    static String zoomSheet(double zoom) {
        String css = ".root { -fx-font-size: " + Palette.BASE_FONT_SIZE * zoom + "px; }"
                + ".ikonli-font-icon { -fx-icon-size: " + 16 * zoom + "px; }"
                + ".answer-sign .ikonli-font-icon { -fx-icon-size: " + 34 * zoom + "px; }"
                + ".pill-button .ikonli-font-icon { -fx-icon-size: " + 11 * zoom + "px; }"
                + ".state-card > .ikonli-font-icon { -fx-icon-size: " + 40 * zoom + "px; }";
        return "data:text/css;base64," + Base64.getEncoder().encodeToString(css.getBytes(StandardCharsets.UTF_8));
    }

    private void rememberSize() {
        if (getWidth() > 0 && getHeight() > 0) {
            double em = window.appearance().em();
            window.appearance().rememberSize(getWidth(), getHeight());
            if (em != window.appearance().em()) {
                applyStyles();
            }
        }
    }

    private void onDragOver(DragEvent event) {
        if (event.getDragboard().hasFiles() && window.droppedFiles().get().isPresent()) {
            event.acceptTransferModes(TransferMode.COPY);
        }
        event.consume();
    }

    private void onDragDropped(DragEvent event) {
        List<Path> files =
                event.getDragboard().getFiles().stream().map(File::toPath).toList();
        window.droppedFiles().get().ifPresent(handler -> handler.accept(files));
        event.setDropCompleted(true);
        event.consume();
    }

    /**
     * Intercepts keys that controls would consume: Space pauses time, unless the user is typing or pressing a control with it. A presentation remote turns a
     * lesson's pages even if a button has the focus.
     */
    private void filterKey(KeyEvent event) {
        boolean isPresenting = window.appearance().presenting().get();
        boolean isTyping = event.getTarget() instanceof TextInputControl;
        boolean isOnButton = event.getTarget() instanceof ButtonBase
                || event.getTarget() instanceof ComboBoxBase
                || event.getTarget() instanceof ChoiceBox;
        // a button that was only clicked keeps no keys: Space after Kill must not boot the host
        boolean wasClicked = event.getTarget() instanceof ButtonBase && content != null && content.isFocusFromMouse();
        boolean controlUsesSpaceKey = isTyping || isOnButton && !isPresenting && !wasClicked;
        // in a presentation, a click on a message must not take the arrow keys either
        boolean isOnClickedPicture = isPresenting
                && event.getTarget() instanceof CanvasStack
                && content != null
                && content.isFocusFromMouse();
        boolean steps = (wasClicked || isOnClickedPicture)
                && (event.getCode() == KeyCode.LEFT || event.getCode() == KeyCode.RIGHT);
        // intercept Ctrl+Enter, because lists, trees and canvases would treat it as a plain Enter
        boolean appliesPlan = event.getCode() == KeyCode.ENTER && event.isShortcutDown() && !isTyping;

        if (event.getCode() == KeyCode.SPACE && !controlUsesSpaceKey || steps || turnsPage(event) || appliesPlan) {
            onKey(event);
        } else if (isPresenting && !isTyping && event.getCode().isDigitKey() && !event.isShortcutDown()) {
            window.lesson().vote(event.getText().isEmpty() ? 0 : event.getText().charAt(0) - '0');
        }
    }

    private boolean turnsPage(KeyEvent event) {
        return (event.getCode() == KeyCode.PAGE_DOWN || event.getCode() == KeyCode.PAGE_UP)
                && window.lesson().isBeside().get();
    }

    private void onKey(KeyEvent event) {
        if (content == null || content.isCovered()) {
            return;
        }
        boolean typing = event.getTarget() instanceof TextInputControl;
        // a field with one line, such as that for votes, has no use for the keys of a remote
        boolean isRemote = event.getTarget() instanceof TextField && turnsPage(event);
        boolean plain = !event.isShortcutDown() && !event.getCode().isFunctionKey() && !isRemote;
        if (isRemote) {
            // the field would keep Space and the arrows, which control the experiment
            content.requestFocus();
        }
        if (event.getCode() == KeyCode.ESCAPE) {
            new EscapeKey(window).press();
            content.requestFocus();
        } else if (!(typing && plain) && content.registry().run(event)) {
            event.consume();
        }
    }

    /** Runs actions by their id, e.g. {@code show.charts}. Unknown and disabled actions are skipped. */
    public void run(String... actionIds) {
        WindowContent shown = content;
        if (shown != null) {
            for (String id : actionIds) {
                shown.registry().actions().stream()
                        .filter(action -> action.id().equals(id))
                        .forEach(WindowAction::runIfPossible);
            }
        }
    }

    /** The content of the window in its present language, for code that looks for a control. */
    public @Nullable Node content() {
        return content;
    }

    /** The Esc key: clears the selection first, then the staged plan. Ending a presentation takes two presses, because some remotes send Esc. */
    record EscapeKey(WindowViewModel window) {
        void press() {
            SelectionViewModel selection = window.selection();
            boolean isHintShown = window.notice().get().equals(Optional.of(endPresentationHint()));
            window.dismissNotice();
            window.staged().dismissProblem();
            if (!selection.slots().get().isEmpty()) {
                selection.slots().set(SlotSet.EMPTY);
            } else if (selection.node().get().isPresent()
                    || selection.host().get().isPresent()
                    || selection.slot().get() != SelectionViewModel.NO_SLOT) {
                selection.slot().set(SelectionViewModel.NO_SLOT);
                selection.node().set(Optional.empty());
                selection.host().set(Optional.empty());
            } else if (window.appearance().presenting().get() && isHintShown) {
                window.appearance().togglePresentation();
            } else if (window.appearance().presenting().get()) {
                window.showNotice(endPresentationHint());
            } else {
                window.staged().clear();
            }
        }

        private Notice endPresentationHint() {
            return new Notice(
                    Notice.Severity.INFO,
                    Messages.of(
                                    WindowView.class,
                                    "Shell",
                                    window.appearance().language().get())
                            .get("present.end"));
        }
    }
}
