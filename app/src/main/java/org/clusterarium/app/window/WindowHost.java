package org.clusterarium.app.window;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import javafx.animation.PauseTransition;
import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.control.Alert;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.image.Image;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCombination;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.shell.Slide;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.Messages;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;

/** Owns the JavaFX stage of the window, and gives other threads access to it. */
final class WindowHost {
    /** A busy machine may need long for the first window. */
    private static final long TIMEOUT_SECONDS = 60;

    /** Shells add the number of the signal to this. */
    private static final int EXIT_BY_SIGNAL = 128;

    private static final String TITLE = "Clusterarium";

    private static final List<Integer> ICON_SIZES = List.of(32, 128);

    /** Within this time the window system places the window; later moves are the user's. */
    private static final Duration SETTLING = Duration.seconds(2);

    private final Stage stage;
    private final WindowView view;
    private final CountDownLatch closed = new CountDownLatch(1);

    private final CompletableFuture<Consumer<Path>> opener = new CompletableFuture<>();

    private WindowHost(WindowSettings settings) {
        if (System.getProperty("os.name").startsWith("Mac")) {
            DesktopEvents.install(opener);
        }
        settings.theme().install();
        nameForTheDesktop();
        view = new WindowView(new WindowViewModel(settings, Platform::runLater));
        stage = new Stage();
        view.viewModel()
                .missed()
                .count()
                .subscribe(missed -> stage.setTitle(missed.intValue() == 0 ? TITLE : "(" + missed + ") " + TITLE));
        ICON_SIZES.forEach(size -> stage.getIcons().add(icon(size)));
        Rectangle2D screen = Screen.getPrimary().getVisualBounds();
        WindowSettings fitting = settings.fitting(screen.getWidth(), screen.getHeight());
        stage.setScene(new Scene(view, fitting.width(), fitting.height()));
        stage.setMaximized(settings.isMaximized());
        // count full screen as maximized, so that its size is not remembered as the size of the window
        Runnable saveMaximized =
                () -> view.viewModel().appearance().maximized().set(stage.isMaximized() || stage.isFullScreen());
        stage.maximizedProperty().subscribe(any -> saveMaximized.run());
        stage.fullScreenProperty().subscribe(saveMaximized);
        // Esc clears the selection and closes dialogs, so it must not end the full screen too
        stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
        view.viewModel()
                .appearance()
                .presenting()
                .subscribe((before, isPresenting) -> stage.setFullScreen(isPresenting));
        stage.setOnHidden(hidden -> {
            view.dispose();
            closed.countDown();
        });
    }

    /**
     * Sets the application name, which taskbars would otherwise show as "java". JavaFX takes it from an Application subclass, which this program
     * lacks. {@code jvm.options} permits the reflective access.
     */
    private static void nameForTheDesktop() {
        try {
            Class<?> glass = Class.forName("com.sun.glass.ui.Application");
            Object application = glass.getMethod("GetApplication").invoke(null);
            glass.getMethod("setName", String.class).invoke(application, TITLE.toLowerCase(Locale.ROOT));
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(WindowHost.class).debug("The window keeps the name that JavaFX gives it", e);
        }
    }

    /** Drawn from {@code clusterarium.svg} of the installer. */
    private static Image icon(int size) {
        return new Image(Objects.requireNonNull(WindowHost.class.getResourceAsStream("icon-" + size + ".png")));
    }

    /**
     * Starts the toolkit and shows the window. Once per process.
     *
     * @param settings asked for once the toolkit runs, on the window's thread: they can be read meanwhile
     * @param first called before the window is seen
     * @param painted called when the first frame was drawn
     * @throws WindowException if the toolkit cannot open it
     */
    static WindowHost open(Supplier<WindowSettings> settings, Consumer<WindowViewModel> first, Runnable painted) {
        CompletableFuture<WindowHost> opened = new CompletableFuture<>();
        try {
            Platform.startup(() -> complete(opened, () -> {
                Platform.setImplicitExit(false);
                exitBetweenFrames();
                WindowHost host = new WindowHost(settings.get());
                first.accept(host.window());
                host.onFirstPaint(painted);
                host.stage.show();
                host.keepWithinReach();
                return host;
            }));
        } catch (RuntimeException e) {
            throw new WindowException("The window cannot be opened: " + reason(e), e);
        }
        return await(opened);
    }

    /** Moves the window back if its title bar is off screen. Runs after the window is shown, because only then is the size of its frame known. */
    private void keepWithinReach() {
        Runnable reposition = () -> {
            if (!stage.isMaximized() && !stage.isFullScreen() && !stage.isIconified()) {
                Rectangle2D now = new Rectangle2D(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight());
                Point2D place = WindowPlace.withinReach(
                        now,
                        Screen.getScreens().stream()
                                .map(Screen::getVisualBounds)
                                .toList());
                if (place.distance(now.getMinX(), now.getMinY()) >= 1) {
                    stage.setX(place.getX());
                    stage.setY(place.getY());
                }
            }
        };
        Subscription placed = Subscription.combine(
                stage.xProperty().subscribe((before, after) -> Platform.runLater(reposition)),
                stage.yProperty().subscribe((before, after) -> Platform.runLater(reposition)));
        reposition.run();
        PauseTransition settling = new PauseTransition(SETTLING);
        settling.setOnFinished(end -> placed.unsubscribe());
        settling.play();
    }

    /** The failure's message, with a hint to install GTK: JavaFX does not name the missing library. */
    private static String reason(RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("GTK") ? message + " Install GTK 3 (Debian and Ubuntu: libgtk-3-0)." : message;
    }

    /**
     * Runs the task once a frame has been drawn. It waits for the second layout pulse, which comes only after the first frame.
     * That frame is on the display a few hundredths of a second later.
     */
    private void onFirstPaint(Runnable painted) {
        Scene scene = stage.getScene();
        AtomicInteger frames = new AtomicInteger();
        AtomicReference<Runnable> listener = new AtomicReference<>(() -> {});
        listener.set(() -> {
            if (frames.incrementAndGet() == 2) {
                Platform.runLater(() -> {
                    painted.run();
                    scene.removePostLayoutPulseListener(listener.get());
                });
            } else {
                Platform.requestNextPulse();
            }
        });
        scene.addPostLayoutPulseListener(listener.get());
    }

    /** Returns when the window has drawn all changes so far, or after two seconds. */
    void awaitPaint() {
        CompletableFuture<Boolean> painted = new CompletableFuture<>();
        Platform.runLater(() -> {
            onFirstPaint(() -> painted.complete(true));
            Platform.requestNextPulse();
        });
        painted.completeOnTimeout(false, 2, TimeUnit.SECONDS).join();
    }

    /** Sets what opens the files that the desktop sends to the running program. */
    void openFilesWith(Consumer<Path> open) {
        opener.complete(open);
    }

    /** The dialogs of the operating system over this window, in its present language. */
    FileDialogs fileDialogs() {
        return new SystemFileDialogs(stage, this::texts);
    }

    /** Asks whether the names of real hosts may be saved. */
    WebPageFiles.NamesQuestion namesQuestion() {
        return new NamesDialog(stage, this::texts);
    }

    private Messages texts() {
        return Messages.of(
                WindowHost.class, "Launch", window().appearance().language().get());
    }

    WindowViewModel window() {
        return view.viewModel();
    }

    /** A picture of the window as it is now. */
    WritableImage picture() {
        return onWindowThread(() -> {
            view.renderFrame(0);
            return stage.getScene().snapshot(null);
        });
    }

    /** Shows the topology in place of any other page, and returns a picture of the window. */
    WritableImage pictureOfTopology() {
        window().onWindowThread(() -> {
            view.run("show.topology");
            // a notice can name a folder of the user
            window().dismissNotice();
            // a canvas needs its size and colours before it draws
            view.applyCss();
            view.layout();
        });
        return picture();
    }

    /** Draws a recording as slides, in the theme and language of the window. */
    LongFunction<Image> slides(Deployment recording) {
        Slide slide = onWindowThread(() -> new Slide(
                recording,
                window().appearance().theme().get(),
                window().appearance().language().get()));
        return micros -> onWindowThread(() -> slide.at(micros));
    }

    /** Runs a task on the window's thread and waits for its result. */
    <T> T onWindowThread(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Platform.runLater(() -> complete(result, task));
        return await(result);
    }

    /** Returns when the user has closed the window. */
    void awaitClosed() throws InterruptedException {
        closed.await();
    }

    /**
     * Lets SIGTERM and Ctrl-C end the process from the window's thread. The toolkit's shutdown hook stops the renderer, which would reject a frame that this thread
     * began meanwhile.
     */
    private static void exitBetweenFrames() {
        for (String name : List.of("TERM", "INT")) {
            Signal.handle(new Signal(name), signal -> {
                Runnable exit = () -> System.exit(EXIT_BY_SIGNAL + signal.getNumber());
                Platform.runLater(exit);
                // a window that hangs must not keep the process alive
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(exit);
            });
        }
    }

    /** Closes the window and ends the toolkit. */
    void close() {
        Platform.runLater(stage::close);
        Platform.exit();
    }

    private static <T> void complete(CompletableFuture<T> result, Supplier<T> task) {
        try {
            result.complete(task.get());
        } catch (RuntimeException | Error failure) {
            result.completeExceptionally(failure);
        }
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new WindowException("The window failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new WindowException("The window did not answer for " + TIMEOUT_SECONDS + " seconds", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WindowException("Interrupted while waiting for the window", e);
        }
    }

    /** Asks before names of real hosts leave the program. Replacing them is the default. */
    static final class NamesDialog implements WebPageFiles.NamesQuestion {
        private static final int MAX_NAMES = 6;

        private final Window owner;
        private final Supplier<Messages> texts;

        NamesDialog(Window owner, Supplier<Messages> texts) {
            this.owner = owner;
            this.texts = texts;
        }

        @Override
        public Optional<Boolean> replaces(List<String> names) {
            Messages words = texts.get();
            ButtonType replace = new ButtonType(words.get("page.names.replace"), ButtonBar.ButtonData.OK_DONE);
            ButtonType keep = new ButtonType(words.get("page.names.keep"), ButtonBar.ButtonData.OTHER);
            String listed = String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())))
                    + (names.size() > MAX_NAMES ? " …" : "");
            Alert alert = new Alert(
                    Alert.AlertType.CONFIRMATION,
                    words.get("page.names.text", listed),
                    replace,
                    keep,
                    new ButtonType(words.get("page.names.cancel"), ButtonBar.ButtonData.CANCEL_CLOSE));
            alert.initOwner(owner);
            alert.setTitle(words.get("page.names.title"));
            alert.setHeaderText(words.get("page.names.title"));
            return alert.showAndWait()
                    .filter(chosen -> chosen == replace || chosen == keep)
                    .map(chosen -> chosen == replace);
        }
    }

    /** Positions a window so that part of its title bar is on a screen, and the user can move it. */
    static final class WindowPlace {
        /** How much of the title bar must be on screen to grab it, in pixels. */
        private static final double HOLD_WIDTH = 200;

        private static final double HOLD_HEIGHT = 40;

        private WindowPlace() {}

        /**
         * The upper left corner of the window, moved no further than necessary.
         *
         * @param window with its frame
         * @param screens the visual bounds of the current screens; at least one
         */
        static Point2D withinReach(Rectangle2D window, List<Rectangle2D> screens) {
            Rectangle2D screen = screens.stream()
                    .max(Comparator.comparingDouble(one -> overlap(window, one)))
                    .orElseThrow();
            double hold = Math.min(HOLD_WIDTH, window.getWidth());
            return new Point2D(
                    Math.clamp(window.getMinX(), screen.getMinX() + hold - window.getWidth(), screen.getMaxX() - hold),
                    Math.clamp(window.getMinY(), screen.getMinY(), screen.getMaxY() - HOLD_HEIGHT));
        }

        private static double overlap(Rectangle2D window, Rectangle2D screen) {
            double width = Math.min(window.getMaxX(), screen.getMaxX()) - Math.max(window.getMinX(), screen.getMinX());
            double height = Math.min(window.getMaxY(), screen.getMaxY()) - Math.max(window.getMinY(), screen.getMinY());
            return Math.max(0, width) * Math.max(0, height);
        }
    }
}
