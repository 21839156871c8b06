package org.clusterarium.app.operation;

import java.nio.file.Path;
import org.clusterarium.app.servers.DataSource;
import org.clusterarium.app.servers.SecretSupplier;
import org.clusterarium.model.deployment.ClusterGateway;

/**
 * By what an operation reaches the servers.
 *
 * @param gateway that permits what steps need
 * @param secrets with which servers log in at others to send them keys
 * @param data for backups
 * @param backups folder that backups are written to; made when it is needed
 * @param time in which steps wait for the servers
 */
public record OperationContext(
        ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups, StepTime time) {
    /** In real time. */
    public OperationContext(ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups) {
        this(gateway, secrets, data, backups, StepTime.REAL);
    }
}
