package org.clusterarium.model.watch;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.history.History;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.trace.Timeline;

/** Some minutes from the history of a deployment: a recording that knows the way back to the present. */
public final class PastDeployment implements Deployment {
    private final Deployment present;
    private final Timeline timeline;
    private final long endMicros;

    public PastDeployment(Deployment present, Recording recording) {
        this.present = present;
        timeline = recording.timeline();
        endMicros = recording.toMicros();
    }

    @Override
    public String name() {
        return present.name();
    }

    @Override
    public DeploymentKind kind() {
        return DeploymentKind.RECORDING;
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.OBSERVE;
    }

    @Override
    public long nowMicros() {
        return endMicros;
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public Optional<History> history() {
        return present.history();
    }

    @Override
    public Deployment present() {
        return present;
    }
}
