package org.clusterarium.app.window;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A file system that can really be full. It is mounted in a namespace of its own; the test is skipped where the system allows none. */
final class SmallDisk implements AutoCloseable {
    private final Process holder;
    private final Path filler;

    SmallDisk(Path folder) throws IOException {
        holder = new ProcessBuilder(
                        "sh",
                        "-c",
                        "exec unshare -rm sh -c 'mount -t tmpfs -o size=32m tmpfs \"$0\" && echo && exec cat' \"$0\"",
                        folder.toString())
                .start();
        assumeTrue(holder.getInputStream().read() >= 0, "this system allows no mount namespace");
        filler = fromOutside(folder).resolve("filler");
    }

    /** Where this process finds a file of the disk. */
    Path fromOutside(Path file) {
        return Path.of("/proc/" + holder.pid() + "/root" + file);
    }

    /** What comes before a command that shall see the disk. */
    List<String> prefix() {
        return List.of("nsenter", "-t", "" + holder.pid(), "-U", "-m", "--preserve-credentials");
    }

    void fill() throws IOException {
        OutputStream out = Files.newOutputStream(filler);
        try (out) {
            while (true) {
                out.write(new byte[1 << 16]);
            }
        } catch (IOException full) {
            // as wanted
        }
    }

    void free() throws IOException {
        Files.deleteIfExists(filler);
    }

    @Override
    public void close() {
        holder.destroyForcibly();
    }
}
