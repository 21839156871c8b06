package org.clusterarium.app.engine.session;

import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.app.engine.monitor.lab.LabTunnel;
import org.clusterarium.model.deployment.FailureDomains;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Confines untrusted commands to one lab. {@link #tunnel()} refuses connections to other servers, and so do the lab's nodes.
 * The {@code require} methods only fail earlier, with a clear message.
 */
public final class LabBorder {
    private final Lab lab;
    private final Function<Trouble, String> refusalText;

    /** Isolates the lab for as long as it lives. {@code refusalText} gives the message of a refusal. */
    public LabBorder(Lab lab, Function<Trouble, String> refusalText) {
        this.refusalText = refusalText;
        this.lab = lab;
        lab.isolate();
    }

    /** The tunnel that such commands must use. It reaches only the lab's servers. */
    public Tunnel tunnel() {
        return new LabTunnel(lab);
    }

    /** The name of the host on which a server of the lab runs. */
    FailureDomains domains() {
        return FailureDomains.ofLab(lab.nodes());
    }

    /** @throws IllegalArgumentException if the server is not of the lab */
    public void require(NodeAddress server) {
        if (lab.reach(server) == Lab.Reach.OUTSIDE) {
            throw new IllegalArgumentException(refusalText.apply(new Trouble(server, TroubleKind.OUTSIDE_LAB, "", 0)));
        }
    }

    /** @throws IllegalArgumentException if the command tells a node to connect to a server that is not of the lab */
    public void require(NodeCommand command) {
        connectTarget(command).ifPresent(this::require);
    }

    /** The server that a command tells another one to connect to. */
    private static Optional<NodeAddress> connectTarget(NodeCommand command) {
        return switch (command.words()) {
            case "MIGRATE", "REPLICAOF", "SLAVEOF" -> addressAt(command, 1);
            case "FAILOVER", "CLUSTER MEET" -> addressAt(command, 2);
            case "SENTINEL MONITOR" -> addressAt(command, 3);
            default -> Optional.empty();
        };
    }

    private static Optional<NodeAddress> addressAt(NodeCommand command, int hostIndex) {
        boolean isNamed =
                command.size() > hostIndex + 1 && command.text(hostIndex + 1).matches("[0-9]{1,5}");
        return isNamed
                ? Optional.of(
                        new NodeAddress(command.text(hostIndex), Integer.parseInt(command.text(hostIndex + 1)), 0))
                : Optional.empty();
    }
}
