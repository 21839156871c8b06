package org.clusterarium.app.engine.monitor.lab;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;

/** Connects to the servers of a lab. While the border of the lab is closed, it refuses all other servers. */
public record LabTunnel(Lab lab) implements Tunnel {
    @Override
    public CompletionStage<InetSocketAddress> route(NodeAddress node) {
        return switch (lab.reach(node)) {
            case OPEN -> Tunnel.NONE.route(node);
            case DOWN -> none(TroubleKind.REFUSED, "the server is down");
            case OUTSIDE -> none(TroubleKind.OUTSIDE_LAB, "it is not a server of this lab");
        };
    }

    private static CompletionStage<InetSocketAddress> none(TroubleKind kind, String detail) {
        return CompletableFuture.failedFuture(new TroubleException(kind, detail));
    }
}
