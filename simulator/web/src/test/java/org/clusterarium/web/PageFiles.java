package org.clusterarium.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterarium.testservers.Needed;

/** What the build has made. */
final class PageFiles {
    private static final Path TARGET = Path.of("target");

    private PageFiles() {}

    static Path script() {
        return built("page/simulator.mjs");
    }

    /** The page for most browsers. */
    static String wasm() throws IOException {
        return Files.readString(built("classes/clusterarium-page/wasm.html"));
    }

    private static Path built(String name) {
        Path file = TARGET.resolve(name).toAbsolutePath();
        Needed.that(Files.exists(file), "The page was left out of this build: build without -Dquick");
        return file;
    }
}
