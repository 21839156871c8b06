package org.clusterarium.model.watch;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;

/** The latest survey of one deployment. All monitors of the deployment share it, so a second monitor costs the servers nothing. Thread-safe. */
public final class SharedSurveys {
    private volatile Optional<Run> latest = Optional.empty();

    /**
     * One survey, running or over.
     *
     * @param startSnapshot the snapshot at its start
     * @param countsKeys whether it counts the keys of all slots
     */
    public record Run(DeploymentSnapshot startSnapshot, boolean countsKeys, CompletableFuture<ClusterSurvey> result) {}

    /** Returns the latest survey; empty before the first one has begun. */
    public Optional<Run> latest() {
        return latest;
    }

    /** Begins a survey. Never blocks. */
    public Run start(Inspection servers, DeploymentSnapshot now, boolean countsKeys) {
        Set<Measure> measures = countsKeys ? Set.of(Measure.KEYS) : Set.of();
        Run run = new Run(now, countsKeys, servers.survey(measures).toCompletableFuture());
        latest = Optional.of(run);
        return run;
    }
}
