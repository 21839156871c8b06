package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code clusterarium sim}: each method is a command. */
@Command(
        name = "sim",
        mixinStandardHelpOptions = true,
        versionProvider = ProductVersion.class,
        addMethodSubcommands = false,
        description = "Simulates clusters. The same seed gives the same run.",
        synopsisSubcommandLabel = "COMMAND")
final class SimCommand {
    private static final String JAVASCRIPT =
            "For browsers that refuse the usual page, as some versions of Safari do. The simulation is slower there.";

    @Command(name = "show", description = "Opens a simulation in the window.")
    static int show(@Mixin SimulationArguments on) {
        return on.jobs().showSimulation(on.source(), on.console());
    }

    @Command(name = "replay", description = "Runs a saved simulation without a window, and prints what happens.")
    static int replay(
            @Mixin SimulationArguments on,
            @Option(
                            names = "--duration",
                            paramLabel = "SECONDS",
                            defaultValue = "30",
                            description = "Simulated seconds after the last saved event (default ${DEFAULT-VALUE}).")
                    int seconds) {
        if (seconds < 0) {
            throw on.bad("The duration must not be negative: " + seconds);
        }
        return on.jobs().replaySimulation(on.source(), seconds, on.console());
    }

    @Command(
            name = "page",
            description =
                    "Saves a simulation as one HTML file: readers kill hosts in their browser, without a network and without this program.")
    static int page(@Mixin PageArguments on) {
        return on.jobs().savePage(on.source(), on.request(), on.console());
    }

    @Command(
            name = "lessons",
            mixinStandardHelpOptions = true,
            versionProvider = ProductVersion.class,
            description = "Saves lessons as web pages, with a list of all. Their experiments run in the browser.")
    static int lessons(@Mixin LessonArguments on) {
        return on.jobs().saveLessons(on.files, on.folder, on.isJavaScript, on.console());
    }

    @Command(
            name = "forecast",
            description =
                    "Predicts how long writes would stop if hosts died. It simulates a copy and does not change your servers.")
    static int forecast(@Mixin ForecastArguments on) {
        ForecastRequest request = on.request();
        return on.jobs().forecast(on.source(), request, on.console());
    }

    @Command(
            name = "run",
            mixinStandardHelpOptions = true,
            versionProvider = ProductVersion.class,
            description = "Simulates a cluster with random faults, and checks that it recovers.")
    static int run(@Mixin SimRunArguments on) {
        return on.run();
    }

    /** Which lessons are saved as pages, and how. */
    static final class LessonArguments extends OutputOptions {
        @Parameters(paramLabel = "FILE", description = "Your own lessons, in order (default: the built-in lessons).")
        private List<Path> files = new ArrayList<>();

        @Option(names = "--out", paramLabel = "FOLDER", required = true, description = "Where the pages are written.")
        private Path folder = Path.of("");

        @Option(names = "--javascript", description = JAVASCRIPT)
        private boolean isJavaScript;
    }

    /** Which simulation is saved as a page, and how. */
    static final class PageArguments extends SimulationArguments {
        @Option(names = "--out", paramLabel = "FILE", required = true, description = "The HTML file to write.")
        private Path file = Path.of("");

        @Option(names = "--javascript", description = JAVASCRIPT)
        private boolean isJavaScript;

        @ArgGroup
        private final NameChoice names = new NameChoice();

        PageRequest request() {
            return new PageRequest(file, isJavaScript, names.decided());
        }
    }
}
