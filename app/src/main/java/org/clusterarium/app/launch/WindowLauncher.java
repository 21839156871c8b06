package org.clusterarium.app.launch;

import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.lab.LabOptions;
import org.clusterarium.simulator.twin.Scenario;

/** Starts the window. The package {@code window} provides it as a service, so other commands load neither that package nor JavaFX. All methods return the exit code. */
public interface WindowLauncher {
    static WindowLauncher load() {
        return ServiceLoader.load(WindowLauncher.class).findFirst().orElseThrow();
    }

    boolean hasDisplay(Environment environment);

    /**
     * Returns when the user has closed the window.
     *
     * @param file to open; empty for what was open last
     */
    int open(Environment environment, Console console, Optional<Path> file);

    /** Opens the window on a deployment, read-only. */
    int open(Environment environment, Console console, NodeAddress server);

    /** Opens the window on a simulation. */
    int open(Environment environment, Console console, Scenario simulation);

    /**
     * Kills a host of a lab and boots it again, in a window without a display.
     *
     * @param folder for pictures and the recording; empty for the default
     */
    int runDemo(Environment environment, Console console, LabOptions lab, Optional<Path> folder);
}
