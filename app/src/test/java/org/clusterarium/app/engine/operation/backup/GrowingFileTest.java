package org.clusterarium.app.engine.operation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import org.clusterarium.app.engine.keys.WorkerPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrowingFileTest {
    @Test
    void bytesAreReadWhileTheFileGrowsAndItEndsOnlyWhenItIsWhole(@TempDir Path folder) throws IOException {
        try (GrowingFile file = new GrowingFile(Files.createFile(folder.resolve("part")));
                WorkerPool reader = new WorkerPool()) {
            byte[] read = new byte[4];
            Future<Integer> first = reader.submit(() -> file.read(0, read, 0, 2));
            Future<Integer> rest = reader.submit(() -> file.readFully(2, read, 2, 2));
            file.fill(sink -> {
                sink.write(new byte[] {1, 2});
                assertThat(WorkerPool.result(first)).isEqualTo(2);
                sink.write(3);
                assertThat(rest).isNotDone();
            });
            assertThat(WorkerPool.result(rest)).isEqualTo(1);
            assertThat(read).containsExactly(1, 2, 3, 0);
            assertThat(file.size()).isEqualTo(3);
        }
    }
}
