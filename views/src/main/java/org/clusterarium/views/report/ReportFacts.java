package org.clusterarium.views.report;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.history.Chart;
import org.clusterarium.model.history.MemoryForecast;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.views.history.Review;

/**
 * The data of a report.
 *
 * @param name of the deployment
 * @param review of the period, with the first chart
 * @param charts the further ones
 * @param state the newest that is known; {@link DeploymentSnapshot#EMPTY} if none is
 * @param health of that state
 * @param isSurveyed whether the servers were asked; otherwise the health ignores their settings
 * @param configuration empty if the servers could not be asked
 */
public record ReportFacts(
        String name,
        Review review,
        List<Chart> charts,
        MemoryForecast forecast,
        DeploymentSnapshot state,
        Health health,
        boolean isSurveyed,
        Optional<Differences> configuration) {
    /** @param asked how many servers reported their configuration */
    public record Differences(int asked, List<ConfigurationComparison.Option> options) {}

    /** What a report shows of one incident. */
    public sealed interface Replay {
        /** No server failed in the period, or the format cannot replay. */
        record None() implements Replay {}

        /**
         * @param html the web page of the simulator
         * @param assumedMillis the timeout of the simulation if the real one is unknown
         */
        record Simulated(Incident incident, String html, OptionalLong assumedMillis) implements Replay {}

        /** @param reason a sentence */
        record Impossible(String reason) implements Replay {}
    }
}
