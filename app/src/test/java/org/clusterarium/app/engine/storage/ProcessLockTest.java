package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.clusterarium.app.engine.operation.run.JournalFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLockTest {
    @TempDir
    Path folder;

    /** The other process. */
    public static void main(String[] arguments) throws IOException {
        System.out.print(ProcessLock.holder(Path.of(arguments[0])).orElse("free"));
    }

    private static String seenByAnotherProcess(Path journal) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        "target/classes" + File.pathSeparator + "target/test-classes",
                        ProcessLockTest.class.getName(),
                        journal.toString())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aLookAtTheLockDoesNotKeepAnotherThreadFromTakingIt() throws IOException {
        Path journal = Files.writeString(folder.resolve("1.journal"), "a line\n");
        AtomicBoolean isOver = new AtomicBoolean();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> looks = thread.submit(() -> {
                while (!isOver.get()) {
                    ProcessLock.holder(journal);
                }
                return null;
            });
            try {
                for (int i = 0; i < 500; i++) {
                    ProcessLock.take(journal).close();
                }
                assertThat(looks).isNotDone();
            } finally {
                isOver.set(true);
            }
        }
    }

    @Test
    void readingTheJournalKeepsItsLock() throws IOException {
        Path journal = Files.writeString(folder.resolve("1.journal"), "a line\n");
        assertThat(JournalFile.isInUse(journal)).isFalse();
        try (JournalFile mine = JournalFile.reopen(journal)) {
            assertThat(Files.readString(mine.path())).isEqualTo("a line\n");
            assertThat(JournalFile.isInUse(journal)).isTrue();
            assertThatThrownBy(() -> JournalFile.reopen(journal)).hasMessageContaining("is open in this program");
            assertThat(seenByAnotherProcess(journal))
                    .startsWith("process " + ProcessHandle.current().pid() + " of user ");
        }
        assertThat(JournalFile.isInUse(journal)).isFalse();
        assertThat(seenByAnotherProcess(journal)).isEqualTo("free");
    }
}
