package org.clusterarium.app.engine.storage;

import java.util.List;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * What the application remembers between two starts.
 *
 * @param window all other fields of the file, such as theme and size. Only the window reads them
 * @param lastDeployment name of the deployment that was in the window last
 * @param connections saved by the user, without secrets
 */
public record Settings(JsonNode window, Optional<String> lastDeployment, List<ConnectionSettings> connections) {
    public static final Settings DEFAULT =
            new Settings(JsonNodeFactory.instance.objectNode(), Optional.empty(), List.of());

    public Settings {
        connections = List.copyOf(connections);
    }
}
