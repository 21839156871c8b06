package org.clusterarium.app.window;

import java.nio.file.Path;
import java.util.List;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.simulator.twin.Scenario;

/** What the window shows first. */
sealed interface Opening {
    /** Connect, start a lab, or open a lesson: the user chooses. */
    record Choice() implements Opening {}

    /** All saved deployments, connected again. */
    record All() implements Opening {}

    record Lab() implements Opening {}

    record Simulation(Scenario scenario) implements Opening {}

    record OfFile(Path file) implements Opening {}

    /** @param isSaved whether its passwords are in the keychain */
    record Connection(ConnectionSettings settings, boolean isSaved) implements Opening {}

    /** The default: all saved deployments. Without any, a lab if one was open last time; at the first start the user chooses. */
    static Opening last(Settings settings) {
        if (!settings.connections().isEmpty()) {
            return new All();
        }
        return settings.lastDeployment().isPresent() ? new Lab() : new Choice();
    }

    /** A saved connection that leads to this server, or a new one. */
    static Opening on(NodeAddress server, Settings settings) {
        return settings.connections().stream()
                .filter(saved -> saved.seeds().contains(server))
                .findFirst()
                .map(saved -> new Connection(saved, true))
                .orElseGet(() -> new Connection(ConnectionSettings.to(server.hostAndPort(), List.of(server)), false));
    }
}
