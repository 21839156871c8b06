package org.clusterarium.test.bench;

import java.nio.file.Path;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;

/** The program that benchmarks start as a process. */
final class BuiltProgram {
    private BuiltProgram() {}

    /** The installed program if it was packaged, otherwise that of the build. */
    static Path path() {
        Path installed = Repository.root().resolve("installer/target/packages/clusterarium/bin/clusterarium");
        Path built = Repository.root().resolve("app/target/dist/bin/clusterarium");
        Tools.needThat(built.toFile().canExecute(), "the program is not built: run mvn package or verify");
        return installed.toFile().canExecute() ? installed : built;
    }
}
