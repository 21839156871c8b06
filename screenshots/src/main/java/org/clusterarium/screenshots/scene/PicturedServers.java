package org.clusterarium.screenshots.scene;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.virtual.VirtualLab;

/** A virtual lab that stands for the servers of a user: the window may read them, but it cannot break them. */
record PicturedServers(VirtualLab played) implements Deployment {
    @Override
    public String name() {
        return played.name();
    }

    @Override
    public DeploymentKind kind() {
        return DeploymentKind.REMOTE;
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.OBSERVE;
    }

    @Override
    public long nowMicros() {
        return played.nowMicros();
    }

    @Override
    public Timeline timeline() {
        return played.timeline();
    }

    @Override
    public Optional<Operations> operations() {
        return Optional.of(new StandingOperations(played));
    }
}
