package org.clusterarium.views.key;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.key.KeyDetailsViewModel.AppliedChange;

/** The changes of keys that the user has made and not undone, until the program ends. They hold values, so they are never written to a file. */
final class KeyEdits {
    private final Map<Object, List<AppliedChange>> byServers = new HashMap<>();

    /** A deployment's changes, the newest first; the caller may modify the list. It survives reopening or renaming the connection, but not a change of its servers. */
    List<AppliedChange> of(Deployment deployment) {
        Object servers = deployment
                .remote()
                .map(RemoteConnection::settings)
                .<Object>map(settings -> List.of(settings.seeds(), settings.ssh()))
                .orElseGet(deployment::name);
        return byServers.computeIfAbsent(servers, first -> new ArrayList<>());
    }
}
