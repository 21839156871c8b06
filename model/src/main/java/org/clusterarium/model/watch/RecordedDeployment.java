package org.clusterarium.model.watch;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.history.History;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.trace.Timeline;

/** A recording presented as a deployment. Its clock is fixed at the end of the recording. */
public final class RecordedDeployment implements Deployment {
    private final Recording recording;
    private final Timeline timeline;
    private final Optional<Deployment> present;

    public RecordedDeployment(Recording recording) {
        this(recording, Optional.empty());
    }

    /** Wraps some minutes from the history of a deployment, and keeps a link to the live deployment. */
    public RecordedDeployment(Recording recording, Deployment present) {
        this(recording, Optional.of(present));
    }

    private RecordedDeployment(Recording recording, Optional<Deployment> present) {
        this.recording = recording;
        this.present = present;
        timeline = recording.timeline();
    }

    @Override
    public String name() {
        return recording.deployment();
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
        return recording.toMicros();
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public Optional<History> history() {
        return present.flatMap(Deployment::history);
    }

    @Override
    public Deployment present() {
        return present.orElse(this);
    }
}
