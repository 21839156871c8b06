package org.clusterarium.screenshots.scene;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.operation.Operations;
import org.clusterarium.model.trace.Timeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.simulator.virtual.VirtualLab;

/** A virtual lab that stands for one on real sockets, which would look different in every picture. */
public record PicturedLab(VirtualLab played) implements Deployment {
    static PicturedLab of(VirtualLab played) {
        played.offer(new FrozenOperations(played), Optional.empty());
        return new PicturedLab(played);
    }

    @Override
    public String name() {
        return played.name();
    }

    @Override
    public DeploymentKind kind() {
        return DeploymentKind.EMBEDDED_LAB;
    }

    @Override
    public ConnectionMode mode() {
        return played.mode();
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
    public Optional<Lab> lab() {
        return played.lab();
    }

    @Override
    public Optional<Operations> operations() {
        return played.operations();
    }
}
