package org.clusterarium.app.launch;

import java.util.List;
import org.clusterarium.app.engine.session.Environment;
import org.clusterarium.model.topology.NodeAddress;

/** Runs the commands that people use most on a lab, for the caches of classes that the installer makes of such a start. */
public final class TrainingCommands {
    /** System property that asks for it: of a lab without a window, or together with the report on the start of the window. */
    static final String PROPERTY = "clusterarium.start.rehearse";

    private static final String SLOTS = "20";

    private TrainingCommands() {}

    /** Returns false at once if it was not asked for, otherwise when the last command has ended, however it went: they say so themselves. */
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
