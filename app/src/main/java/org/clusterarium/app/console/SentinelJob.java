package org.clusterarium.app.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.MergedView;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;

/** Commands of {@code clusterarium sentinel} that look once and tell. */
public final class SentinelJob {
    /** So soon after a failover or a start Sentinels are still finding each other. */
    private static final long WORD_GOES_ROUND_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long BETWEEN_LOOKS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ClusterJob cluster;
    private final Jobs.Console console;

    public SentinelJob(ClusterJob cluster, Jobs.Console console) {
        this.cluster = cluster;
        this.console = console;
    }

    public int info(ConnectionRequest request) {
        return cluster.lookAtSentinels(
                request,
                ConnectionMode.OBSERVE,
                "",
                look -> status(look, Found.at(look).reports()).info());
    }

    /** @param files whether each Sentinel shall write its file, to see whether it can */
    public int check(ConnectionRequest request, boolean files, String confirmation, Set<String> accepted) {
        ConnectionMode mode = files ? ConnectionMode.OPERATE : ConnectionMode.OBSERVE;
        return ClusterJob.check(work -> cluster.lookAtSentinels(request, mode, confirmation, work), first -> {
            ClusterJob.Connected look = first;
            Found found = Found.at(look);
            long enough = System.nanoTime() + WORD_GOES_ROUND_NANOS;
            while ((found.mayPass() || !look.troubles().isEmpty()) && System.nanoTime() < enough) {
                LockSupport.parkNanos(BETWEEN_LOOKS_NANOS);
                look = look.again();
                found = Found.at(look);
            }
            List<Finding> all = new ArrayList<>(found.findings());
            if (files) {
                all.addAll(unwritable(look, found.reports()));
            }
            return status(look, found.reports())
                    .check(all, look.troubles(), look.gateway().routes(), cluster.allowance(request, accepted));
        });
    }

    /** What the Sentinels say, with what the servers would answer them, and what is wrong about it. */
    private record Found(SentinelReports reports, List<Finding> findings) {
        static Found at(ClusterJob.Connected look) {
            if (look.answers().isEmpty()) {
                return new Found(look.sentinels(), HealthCheck.check(Optional.empty(), look.sentinels()));
            }
            ClusterSurvey survey = look.closer(Set.of());
            SentinelReports reports = survey.picture().watching().reports();
            return new Found(reports, HealthCheck.check(Optional.of(survey.observation()), reports));
        }

        boolean mayPass() {
            return findings.stream().anyMatch(finding -> finding.state() != HealthState.HEALTHY);
        }
    }

    private SentinelStatus status(ClusterJob.Connected look, SentinelReports reports) {
        ClusterTopology servers = look.views().isEmpty() ? ClusterTopology.EMPTY : MergedView.of(look.views());
        return new SentinelStatus(reports, servers, console);
    }

    private static List<Finding> unwritable(ClusterJob.Connected look, SentinelReports reports) {
        List<Finding> findings = new ArrayList<>();
        for (SentinelReport sentinel : reports.all()) {
            if (sentinel.answers()) {
                NodeReply reply = look.gateway().ask(sentinel.address(), NodeCommand.of("SENTINEL", "FLUSHCONFIG"));
                if (reply instanceof NodeReply.Failure refused) {
                    findings.add(new SentinelFinding.FileUnwritable(sentinel.key(), refused.message()));
                }
            }
        }
        return findings;
    }
}
