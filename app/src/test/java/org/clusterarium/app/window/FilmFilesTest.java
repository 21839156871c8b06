package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javafx.scene.image.WritableImage;
import javafx.scene.paint.Color;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilmFilesTest {
    private static final long START = 1_700_000_000_000_000L;
    private static final long SECOND = 1_000_000;

    @TempDir
    Path folder;

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, tasks::add);

    private final FileDialogs dialogs = new FileDialogs() {
        @Override
        public Optional<Path> toSave(FileKind kind, String suggestion) {
            return Optional.of(folder.resolve(suggestion));
        }

        @Override
        public Optional<Path> toOpen(FileKind kind) {
            return Optional.empty();
        }
    };

    private void watchAKill() {
        window.watch(new RecordedDeployment(new Recording(
                "a kill",
                START,
                START + 30 * SECOND,
                List.of(DeploymentSnapshot.EMPTY),
                List.of(
                        new TraceEvent.FaultInjected(START + 20 * SECOND, new Fault.KillHost("host01")),
                        new TraceEvent.CoverageChanged(START + 30 * SECOND, 16_384)),
                List.of())));
        window.moment().seek(Long.MAX_VALUE);
    }

    @Test
    void aFilmReportsItsProgressAndLeavesTheOldFileIfItIsCancelled() throws Exception {
        watchAKill();
        Path film = Files.writeString(folder.resolve("failover.gif"), "the old film");
        List<Long> drawn = new CopyOnWriteArrayList<>();
        // as the window does, it draws between its other tasks
        new FilmFiles(
                        window,
                        dialogs,
                        recording -> micros -> CompletableFuture.supplyAsync(() -> picture(micros, drawn), tasks::add)
                                .join())
                .install();

        window.files(FileAction.SAVE_FILM).get().orElseThrow().run();
        awaitNotice(notice -> notice.filter(told -> told.text().endsWith("50%")).isPresent());
        window.notice().get().flatMap(Notice::step).orElseThrow().run().run();
        awaitNotice(Optional::isEmpty);

        assertThat(drawn).hasSize(33);
        assertThat(film).hasContent("the old film");
    }

    @Test
    void theTimeSinceTheLastFaultBecomesAFilm() throws Exception {
        watchAKill();
        List<Long> drawn = new ArrayList<>();
        new FilmFiles(window, dialogs, recording -> micros -> picture(micros, drawn)).install();

        window.files(FileAction.SAVE_FILM).get().orElseThrow().run();
        Path film = folder.resolve("failover.gif");
        awaitNoticeOf(film);

        assertThat(drawn).allMatch(micros -> micros > START + 19 * SECOND && micros <= START + 30 * SECOND);
        try (ImageInputStream in = ImageIO.createImageInputStream(film.toFile())) {
            ImageReader reader = ImageIO.getImageReaders(in).next();
            reader.setInput(in);
            assertThat(reader.getNumImages(true)).isEqualTo(55);
        }
        assertThat(Files.size(film)).isPositive();
    }

    @Test
    void theWindowIsSavedAsAPicture() throws Exception {
        new PictureFiles(window, dialogs, () -> new WritableImage(40, 20)).install();

        window.files(FileAction.SAVE_PICTURE).get().orElseThrow().run();
        Path picture = folder.resolve("clusterarium.png");
        awaitNoticeOf(picture);

        assertThat(ImageIO.read(picture.toFile()).getWidth()).isEqualTo(40);
    }

    private void awaitNoticeOf(Path file) throws InterruptedException {
        awaitNotice(notice ->
                notice.filter(told -> told.text().contains(file.toString())).isPresent());
    }

    private void awaitNotice(Predicate<Optional<Notice>> wanted) throws InterruptedException {
        while (!wanted.test(window.notice().get())) {
            Runnable task = tasks.poll(30, TimeUnit.SECONDS);
            assertThat(task).as("a task for the window").isNotNull();
            task.run();
        }
    }

    private static WritableImage picture(long micros, List<Long> drawn) {
        drawn.add(micros);
        WritableImage image = new WritableImage(40, 20);
        image.getPixelWriter().setColor((int) (micros / 200_000 % 40), 5, Color.RED);
        return image;
    }
}
