package org.clusterarium.app.console;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.clusterarium.app.servers.GatewayOptions.GatewayLimits;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.HealthCheck;
import org.clusterarium.model.check.SentinelFinding;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.model.topology.SentinelReports.SentinelReport;
import org.clusterarium.views.operation.Confirmation;
import org.clusterarium.views.words.FindingWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sentinel check}. */
@Command(
        name = "check",
        description = {
            "Checks whether the Sentinels could fail over now, and finds what prevents it.",
            "Exit codes: 0 healthy, 1 outage, 3 a server did not answer, 4 at risk."
        })
final class SentinelCheckCommand extends ServerCommand {
    /** So soon after a failover or a start Sentinels are still finding each other. */
    private static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    @Mixin
    private final Seeds seeds = new Seeds();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Option(names = "--files", description = "Also test whether each Sentinel can write its configuration file.")
    private boolean files;

    @Mixin
    private final HealthReport.AcceptedRisks accepted = new HealthReport.AcceptedRisks();

    @Override
    int run() throws IOException {
        ConnectionRequest request = request(seeds.all);
        Connection connection =
                connect(this, request, files ? ConnectionMode.OPERATE : ConnectionMode.OBSERVE, confirmation.name);
        Found found = Found.at(connection);
        long deadline = System.nanoTime() + SETTLING_NANOS;
        while ((found.isTransient() || !connection.troubles().isEmpty()) && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_NANOS);
            connection = connection.again();
            found = Found.at(connection);
        }
        List<Finding> all = new ArrayList<>(found.findings());
        if (files) {
            all.addAll(unwritable(connection, found.reports()));
        }
        SentinelStatus status = new SentinelStatus(found.reports(), console);
        ClusterTopology servers = connection.views().isEmpty() ? ClusterTopology.EMPTY : connection.topology();
        FindingWords words = FindingWords.ofAddresses(servers, found.reports().addresses(), Locale.ENGLISH);
        HealthReport report = HealthReport.of(
                all,
                connection.troubles(),
                servers,
                connection.gateway().routes(),
                environment.settings(request).allowance().with(accepted.kinds),
                words);
        console.tell(
                () -> status.document(report.document(finding -> new HealthReport.SlotSetDetails(Optional.empty()))),
                () -> report.print(console, status::print, "The Sentinels would replace every master that dies."));
        return report.exitCode();
    }

    @Override
    int fail(Throwable failure) {
        super.fail(failure);
        return HealthReport.UNKNOWN;
    }

    /** A Sentinel must answer, but no server needs to. */
    private static Connection connect(
            ServerCommand command, ConnectionRequest request, ConnectionMode mode, String confirmation)
            throws IOException {
        Connection connection = command.connect(
                request, new ConnectionFactory.Options(mode, GatewayLimits.REMOTE, confirmation, false));
        if (connection.watching().ofSeeds().isEmpty() && connection.sentinels().isEmpty()) {
            throw new IOException(
                    "No Sentinel was found, neither at the given address nor among the clients of the servers.");
        }
        return connection;
    }

    /** What the Sentinels say, with what the servers would answer them, and what is wrong about it. */
    private record Found(SentinelReports reports, List<Finding> findings) {
        static Found at(Connection connection) {
            if (connection.answers().isEmpty()) {
                return new Found(connection.sentinels(), HealthCheck.check(Optional.empty(), connection.sentinels()));
            }
            ClusterSurvey survey = connection.survey(Set.of());
            SentinelReports reports = survey.picture().watching().reports();
            return new Found(reports, HealthCheck.check(Optional.of(survey.observation()), reports));
        }

        boolean isTransient() {
            return findings.stream().anyMatch(finding -> finding.state() != HealthState.HEALTHY);
        }
    }

    private static List<Finding> unwritable(Connection connection, SentinelReports reports) {
        List<Finding> findings = new ArrayList<>();
        for (SentinelReport sentinel : reports.all()) {
            if (sentinel.answers()) {
                NodeReply reply =
                        connection.gateway().ask(sentinel.address(), NodeCommand.of("SENTINEL", "FLUSHCONFIG"));
                if (reply instanceof NodeReply.Failure refused) {
                    findings.add(new SentinelFinding.FileUnwritable(sentinel.key(), refused.message()));
                }
            }
        }
        return findings;
    }

    /** {@code sentinel info}. */
    @Command(
            name = "info",
            description = "Says for each master whether the Sentinels would replace it, and what each Sentinel thinks.")
    static final class Info extends ServerCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Override
        int run() throws IOException {
            Connection connection = SentinelCheckCommand.connect(this, request(seeds.all), ConnectionMode.OBSERVE, "");
            SentinelStatus status = new SentinelStatus(Found.at(connection).reports(), console);
            console.tell(() -> status.document(null), status::print);
            return 0;
        }
    }
}
