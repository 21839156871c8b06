package org.clusterarium.test.bench;

import java.nio.file.Path;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;

/** The program that benchmarks start as a process. */
final class BuiltProgram {
    private BuiltProgram() {}

    /** The folder with the {@code bin}, {@code conf} and {@code lib} of the build. */
    static Path built() {
        return Repository.root().resolve("app/target/dist");
    }

    /** The installed program if it was packaged, otherwise that of the build. */
    static Path path() {
        Path installed = Repository.root().resolve("installer/target/packages/clusterarium/bin/clusterarium");
        Path built = built().resolve("bin/clusterarium");
        Tools.needThat(built.toFile().canExecute(), "the program is not built: run mvn package or verify");
        return installed.toFile().canExecute() ? installed : built;
    }
}
