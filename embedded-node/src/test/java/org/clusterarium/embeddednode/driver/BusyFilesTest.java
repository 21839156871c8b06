package org.clusterarium.embeddednode.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusyFilesTest {
    private static final IOException DENIED = new AccessDeniedException("nodes.conf");
    private static final IOException SHARING_VIOLATION = new FileSystemException("nodes.conf");

    private final Queue<IOException> failures = new ArrayDeque<>();

    private String change() throws IOException {
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
        return "done";
    }

    @Test
    void aRefusedChangeIsRetried() throws IOException {
        failures.addAll(List.of(DENIED, SHARING_VIOLATION));
        assertThat(BusyFiles.retry(3, this::change)).isEqualTo("done");
    }

    @Test
    void theLastRefusalIsReported() {
        failures.addAll(List.of(DENIED, SHARING_VIOLATION));
        assertThatThrownBy(() -> BusyFiles.retry(2, this::change)).isSameAs(SHARING_VIOLATION);
    }

    @Test
    void aMissingFileIsReportedAtOnce() {
        failures.add(new NoSuchFileException("nodes.conf"));
        assertThatThrownBy(() -> BusyFiles.retry(3, this::change)).isInstanceOf(NoSuchFileException.class);
    }

    /** Only Windows refuses the first attempts. */
    @Test
    void aFileIsReplacedAlthoughAReaderHasItOpenForAMoment(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");
        Path next = Files.writeString(folder.resolve("next"), "new");
        InputStream reader = Files.newInputStream(file);
        CompletableFuture<Void> closed = CompletableFuture.runAsync(
                () -> close(reader), CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
        BusyFiles.move(next, file);
        closed.join();
        assertThat(file).hasContent("new");
        assertThat(next).doesNotExist();
    }

    private static void close(InputStream reader) {
        try {
            reader.close();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
