package org.clusterarium.app.console;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.servers.NodeSecret;
import org.clusterarium.app.servers.ServerGateway;
import org.clusterarium.app.servers.survey.SentinelFinder;
import org.clusterarium.app.servers.survey.SentinelSurvey;
import org.clusterarium.app.servers.survey.WallClock;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/** The Sentinels of a deployment, which are asked only if needed. Blocks. */
final class SentinelLookup {
    private final SentinelSurvey survey;
    private final SentinelFinder finder;
    private final List<NodeAddress> seeds;
    private SentinelReports reports = SentinelReports.EMPTY;
    private boolean isDone;

    /** @param login of the Sentinels, if they have one of their own */
    SentinelLookup(ServerGateway gateway, Optional<NodeSecret> login, List<NodeAddress> seeds) {
        this.survey = new SentinelSurvey(gateway, gateway::routes, login, WallClock::micros);
        this.finder = new SentinelFinder(gateway);
        this.seeds = seeds;
    }

    /** What is known without further questions. */
    SentinelReports known() {
        return reports;
    }

    /** Takes the seeds for Sentinels; nothing if none of them is one. */
    SentinelReports ofSeeds() {
        reports = survey.of(seeds, reports);
        isDone = !reports.isEmpty();
        return reports;
    }

    /** Those that watch the servers that answered; nodes of a cluster need none. */
    SentinelReports watching(List<NodeObservation> servers) {
        boolean canBe = servers.stream().noneMatch(answer -> answer.shape().has(Capability.BUS));
        if (!isDone && canBe) {
            isDone = true;
            List<NodeAddress> found =
                    finder.at(servers.stream().map(NodeObservation::address).toList());
            reports = found.isEmpty() ? reports : survey.traced(found, reports);
        }
        return reports;
    }

    /** Asks them once more. */
    SentinelReports again() {
        reports = survey.of(List.of(), reports);
        return reports;
    }
}
