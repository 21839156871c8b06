package org.clusterarium.app.window;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.app.launch.Console;
import org.clusterarium.app.launch.WindowLauncher;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;

/** Starts the window with JavaFX. */
public final class FxLauncher implements WindowLauncher {
    /** System property naming the folder of the demo; set by {@code mvn -Prun}. */
    static final String DEMO_PROPERTY = "clusterarium.demo.dir";

    private static final String DEMO_FOLDER = "clusterarium-demo";

    @Override
    public boolean hasDisplay(Environment environment) {
        return Display.isPresent(environment.properties(), environment.variables());
    }

    @Override
    public int open(Environment environment, Console console, Optional<Path> file) {
        if (!hasDisplay(environment)) {
            return file.map(path -> console.failed("There is no display to show " + path + " on."))
                    .orElseGet(() -> withoutDisplay(environment, console));
        }
        return window(
                environment,
                console,
                settings -> file.<Opening>map(Opening.OfFile::new).orElse(Opening.last(settings)));
    }

    /** Runs the headless demo only if it was requested: an installed command must not leave files in the user's current folder. */
    private int withoutDisplay(Environment environment, Console console) {
        if (!environment.properties().containsKey(DEMO_PROPERTY)
                && !environment.variables().containsKey(Display.HEADLESS_VARIABLE)) {
            console.warn("There is no display for the window.");
            console.note("Commands need none: clusterarium help. To see a failover: clusterarium lab demo.");
            return 1;
        }
        console.note("There is no display: the demo runs without a window.");
        return runDemo(environment, console, LabOptions.DEFAULT, Optional.empty());
    }

    @Override
    public int open(Environment environment, Console console, NodeAddress server) {
        if (!hasDisplay(environment)) {
            return console.failed(
                    "There is no display for the window. Try: clusterarium cluster check " + server.hostAndPort());
        }
        return window(environment, console, settings -> Opening.on(server, settings));
    }

    @Override
    public int open(Environment environment, Console console, Scenario simulation) {
        return window(environment, console, settings -> new Opening.Simulation(simulation));
    }

    private static int window(Environment environment, Console console, Function<Settings, Opening> choice) {
        Display.chooseRendering(environment.properties(), Path.of("/dev"));
        return new WindowJob(environment, console).run(LabOptions.DEFAULT, choice);
    }

    @Override
    public int runDemo(Environment environment, Console console, LabOptions lab, Optional<Path> folder) {
        Display.useHeadlessPlatform();
        Path place = folder.orElseGet(() -> Path.of(environment.properties().getProperty(DEMO_PROPERTY, DEMO_FOLDER)));
        return new DemoJob(place, console).run(lab);
    }
}
