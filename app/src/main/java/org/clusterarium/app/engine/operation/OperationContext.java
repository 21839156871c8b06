package org.clusterarium.app.engine.operation;

import java.nio.file.Path;
import org.clusterarium.app.engine.connect.DataSource;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;

/**
 * The connections, credentials and folders of an operation.
 *
 * @param gateway must permit the commands that the steps need
 * @param secrets credentials that servers use to log in to each other for MIGRATE
 * @param data connections for backup and restore
 * @param backups folder that backups are written to; created when needed
 * @param time clock for the waits and timeouts of steps
 */
public record OperationContext(
        ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups, Time time) {
    /** Creates a context that runs in real time. */
    public OperationContext(ClusterGateway gateway, SecretSupplier secrets, DataSource data, Path backups) {
        this(gateway, secrets, data, backups, Time.REAL);
    }
}
