package org.clusterarium.views;

import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.trace.RecordedTimeline;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.Origin;
import org.clusterarium.model.watch.SimulationClock;

/** The failover of {@link SampleDeployment} as a simulation, whose time goes by when {@link #setNow(long)} says so. */
public final class SampleSimulation implements Deployment, SimulationClock {
    private final String name;
    private final Optional<Origin> origin;
    private final RecordedTimeline timeline;
    private long now;
    private double speed = 1;

    private SampleSimulation(String name, long now, Optional<Origin> origin, RecordedTimeline timeline) {
        this.name = name;
        this.now = now;
        this.origin = origin;
        this.timeline = timeline;
    }

    /** A simulation that has come as far as a moment. */
    public static SampleSimulation at(long now) {
        return new SampleSimulation(
                "simulation",
                now,
                Optional.empty(),
                RecordedTimeline.copyOf(new SampleDeployment(now).timeline(), SampleDeployment.END));
    }

    /** Another future of it, in which nothing has happened yet. */
    public SampleSimulation partingAt(long micros, String change) {
        return new SampleSimulation(
                change, now, Optional.of(new Origin(this, micros)), RecordedTimeline.copyOf(timeline, micros));
    }

    /** Moves time. */
    public void setNow(long micros) {
        now = micros;
    }

    /** What happened, to which more can be added. */
    public RecordedTimeline journal() {
        return timeline;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public DeploymentKind kind() {
        return DeploymentKind.SIMULATED_LAB;
    }

    @Override
    public ConnectionMode mode() {
        return ConnectionMode.LAB;
    }

    @Override
    public long nowMicros() {
        return now;
    }

    @Override
    public RecordedTimeline timeline() {
        return timeline;
    }

    @Override
    public Optional<Lab> lab() {
        return Optional.empty();
    }

    @Override
    public Optional<SimulationClock> clock() {
        return Optional.of(this);
    }

    @Override
    public Optional<Origin> origin() {
        return origin;
    }

    @Override
    public double speed() {
        return speed;
    }

    @Override
    public void run(double wanted) {
        speed = wanted;
    }

    @Override
    public void step() {
        now++;
        speed = 0;
    }

    @Override
    public void runToNextEvent() {
        now += 1_000_000;
        speed = 0;
    }

    @Override
    public void runTo(long micros) {
        now = Math.max(now, micros);
        speed = 0;
    }
}
