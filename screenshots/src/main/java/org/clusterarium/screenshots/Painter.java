package org.clusterarium.screenshots;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.stage.Stage;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowView;
import org.clusterarium.views.shell.WindowViewModel;

/** Opens the real window on JavaFX's headless platform and takes screenshots of it. */
final class Painter implements AutoCloseable {
    /** The timeout of one step; a machine with much else to do takes long for the first window. */
    private static final long TIMEOUT_SECONDS = 120;
    /** The window counts as still after this many equal pictures in a row, one per JavaFX pulse. */
    private static final int STILL_FRAMES = 3;

    private static final int MAX_PULSES = 200;
    /** The window surveys a deployment only after a while. Pictures are taken after this time, so that they show the results. */
    private static final long SETTLING_MICROS = 5_000_000;

    private final Picture picture;
    private final Stage stage;
    private final WindowView view;

    private Painter(Picture picture, Stage stage, WindowView view) {
        this.picture = picture;
        this.stage = stage;
        this.view = view;
    }

    /** Starts JavaFX without a display, unless it was started before. */
    static void startToolkit() {
        await(Toolkit.STARTED);
    }

    /** Starts JavaFX lazily, on first access. */
    private static final class Toolkit {
        static final CompletableFuture<Void> STARTED = start();

        private static CompletableFuture<Void> start() {
            CompletableFuture<Void> started = new CompletableFuture<>();
            Platform.startup(() -> started.complete(null));
            Platform.setImplicitExit(false);
            return started;
        }
    }

    /**
     * Renders a picture of the catalogue.
     *
     * @throws IllegalStateException if the window never stops moving, or a text has too little contrast
     */
    static WritableImage paint(Picture picture) {
        try (Painter painter = open(picture)) {
            painter.after(SETTLING_MICROS);
            WritableImage image = painter.still();
            List<String> faint = painter.faintTexts(image);
            if (!faint.isEmpty()) {
                throw new IllegalStateException("Hard to read in " + picture.name() + ": " + faint);
            }
            return image;
        }
    }

    /** Opens the window on the scene. */
    static Painter open(Picture picture) {
        Deployment deployment = picture.scene().play(picture.seed(), picture.language());
        return onFx(() -> {
            WindowSettings settings = new WindowSettings(
                    picture.theme(), picture.language(), false, 100, picture.width(), picture.height());
            WindowViewModel window = new WindowViewModel(settings, Platform::runLater);
            window.watch(deployment);
            WindowView view = new WindowView(window);
            picture.scene().prepare(window, deployment);
            Stage stage = new Stage();
            stage.setScene(new Scene(view, picture.width(), picture.height()));
            stage.show();
            Painter painter = new Painter(picture, stage, view);
            painter.draw();
            picture.scene().act(view, deployment);
            return painter;
        });
    }

    /** Asks the window something, or does something with it, on its thread. */
    <T> T ask(Function<WindowView, T> question) {
        return onFx(() -> question.apply(view));
    }

    /** Advances the window by this many microseconds and takes a picture, even if something still moves. */
    WritableImage after(long micros) {
        onFx(() -> {
            view.renderFrame(micros);
            return view;
        });
        return nextPulse();
    }

    /** What the window shows once nothing in it moves any more. */
    WritableImage still() {
        WritableImage last = onFx(this::draw);
        int equal = 1;
        for (int pulse = 0; pulse < MAX_PULSES && equal < STILL_FRAMES; pulse++) {
            awaitPlanning();
            boolean isReady = onFx(() -> picture.scene().isReady(view.viewModel()));
            WritableImage next = nextPulse();
            equal = isReady && Arrays.equals(pixels(last), pixels(next)) ? equal + 1 : 1;
            last = next;
        }
        if (equal < STILL_FRAMES) {
            throw new IllegalStateException("Something moves for ever in " + picture.name());
        }
        return last;
    }

    /** How many parts of the window match a CSS selector and are not hidden. */
    long visible(String selector) {
        return onFx(
                () -> view.lookupAll(selector).stream().filter(Node::isVisible).count());
    }

    /** The texts with too little contrast in a picture that was just taken; see {@link FaintTexts}. */
    List<String> faintTexts(WritableImage now) {
        return onFx(() -> FaintTexts.in(view, now));
    }

    /** Waits for the plans that the window computes in the background. */
    private static void awaitPlanning() {
        if (!ForkJoinPool.commonPool().awaitQuiescence(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("A plan is being made for ever");
        }
    }

    private WritableImage nextPulse() {
        CompletableFuture<WritableImage> pulsed = new CompletableFuture<>();
        onFx(() -> {
            Scene scene = stage.getScene();
            scene.addPostLayoutPulseListener(new Runnable() {
                @Override
                public void run() {
                    Platform.runLater(() -> {
                        scene.removePostLayoutPulseListener(this);
                        pulsed.complete(draw());
                    });
                }
            });
            Platform.requestNextPulse();
            return scene;
        });
        return await(pulsed);
    }

    private WritableImage draw() {
        view.applyCss();
        view.layout();
        view.renderFrame(0);
        view.layout();
        return stage.getScene().snapshot(null);
    }

    private static int[] pixels(WritableImage image) {
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        int[] pixels = new int[width * height];
        image.getPixelReader().getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        return pixels;
    }

    private static <T> T onFx(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Platform.runLater(() -> {
            try {
                result.complete(task.get());
            } catch (RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        return await(result);
    }

    private static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        onFx(() -> {
            stage.hide();
            view.dispose();
            return stage;
        });
    }
}
