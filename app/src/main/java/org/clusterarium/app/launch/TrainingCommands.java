package org.clusterarium.app.launch;

import java.util.List;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.model.topology.NodeAddress;

/** Runs the most common commands on a lab, as the training run for the class caches that the installer builds. */
public final class TrainingCommands {
    /** System property that enables the training run: for a lab without a window, or together with the window's startup report. */
    static final String PROPERTY = "clusterarium.start.rehearse";

    private static final String SLOTS = "20";

    private TrainingCommands() {}

    /** Runs the commands if {@link #PROPERTY} is set, and returns whether it did. The commands report their own failures. */
    public static boolean run(Environment environment, NodeAddress master) {
        if (!Boolean.parseBoolean(environment.properties().getProperty(PROPERTY))) {
            return false;
        }
        String address = master.hostAndPort();
        for (List<String> command : List.of(
                List.of("cluster", "check", address),
                List.of("cluster", "info", address, "--json"),
                List.of("cluster", "reshard", address, "--to", address, "--slots", SLOTS, "--yes"))) {
            CommandRunner.load().run(environment, command.toArray(String[]::new));
        }
        return true;
    }
}
