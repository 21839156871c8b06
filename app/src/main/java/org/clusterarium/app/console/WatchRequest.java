package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.model.topology.NodeAddress;

/**
 * What {@code clusterarium watch} was asked for.
 *
 * @param deployments none for the saved connections
 * @param secrets file with passwords; empty for the systemd credential
 * @param listen empty for no HTTP server
 * @param isTest whether to send a test notification instead of watching
 */
public record WatchRequest(
        List<ConnectionRequest> deployments,
        Optional<Path> secrets,
        Optional<NodeAddress> listen,
        Notifications.Channels channels,
        boolean isTest) {}
