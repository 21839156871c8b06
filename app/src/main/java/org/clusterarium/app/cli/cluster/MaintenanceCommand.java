package org.clusterarium.app.cli.cluster;

import java.util.List;
import org.clusterarium.app.cli.operation.OperationCommand;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.plan.MaintenancePlanner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cluster maintenance}. */
@Command(
        name = "maintenance",
        description = {
            "Moves the masters away from one host after the other, and waits while you work on the host.",
            "On Kubernetes, it evicts the pods of the host instead, one at a time."
        })
public final class MaintenanceCommand extends OperationCommand {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Option(
            names = "--host",
            paramLabel = "HOST",
            split = ",",
            description = "Hosts or zones in this order (default: all). Can be repeated.")
    private List<String> hosts = List.of();

    @Option(names = "--fail-back", description = "Restore the current masters at the end.")
    private boolean failBack;

    @Option(
            names = "--node-by-node",
            description = "Work on one server after the other, replicas first. Use this for upgrades.")
    private boolean nodeByNode;

    @Option(names = "--zone-by-zone", description = "Work on all hosts of a zone at once.")
    private boolean zoneByZone;

    @Option(
            names = "--to-version",
            paramLabel = "VERSION",
            defaultValue = "",
            description = {
                "Version that each server must have after its restart, such as 8.6 or valkey-9.1.",
                "Default: the version of the first server that comes back with another one."
            })
    private String version = "";

    @Override
    protected ConnectionRequest servers() {
        if (nodeByNode && zoneByZone) {
            throw usageError("Use either --node-by-node or --zone-by-zone.");
        }
        if (!version.isEmpty()) {
            version = ReportedVersion.typed(version)
                    .orElseThrow(() -> usageError(
                            "--to-version needs two numbers, as in 8.6 or valkey-9.1, not " + version + "."));
        }
        return request(seeds.all);
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        if (zoneByZone) {
            return cluster.with(MaintenancePlanner.zoneByZone(cluster.picture(), hosts, failBack, version));
        }
        return cluster.with(
                nodeByNode
                        ? MaintenancePlanner.nodeByNode(cluster.picture(), hosts, failBack, version)
                        : MaintenancePlanner.plan(cluster.picture(), hosts, failBack, version));
    }
}
