package org.clusterarium.app.cli.sentinel;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.clusterarium.app.cli.base.HealthReport;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.engine.connect.GatewayOptions.GatewayLimits;
import org.clusterarium.app.engine.operation.run.StoredFactsReader;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.session.Sessions;
import org.clusterarium.app.engine.session.SettledCheck;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.health.HealthEvidence;
import org.clusterarium.model.health.HealthRules;
import org.clusterarium.model.plan.StoredFacts;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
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
public final class SentinelCheckCommand extends ServerCommand {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Option(names = "--files", description = "Also test whether each Sentinel can write its configuration file.")
    private boolean files;

    @Mixin
    private final HealthReport.AcceptedRisks accepted = new HealthReport.AcceptedRisks();

    @Override
    protected int run() throws IOException {
        ConnectionRequest request = request(seeds.all);
        SettledCheck check = SettledCheck.ofSentinels(
                connect(this, request, files ? ConnectionMode.OPERATE : ConnectionMode.OBSERVE, confirmation.name));
        Session session = check.session();
        HealthEvidence evidence = check.evidence();
        if (files) {
            evidence.withUnwritableFiles(unwritable(session, check.sentinels()));
        }
        SentinelStatus status = new SentinelStatus(check.sentinels(), console);
        ClusterTopology servers = session.views().isEmpty() ? ClusterTopology.EMPTY : session.topology();
        evidence.with(new StoredFacts(
                StoredFactsReader.openJournals(environment.journals(console::warn), servers), List.of(), List.of()));
        FindingWords words = FindingWords.forTerminal(servers, check.sentinels().addresses(), Locale.ENGLISH);
        HealthReport report = HealthReport.of(
                        HealthRules.findings(evidence),
                        session.troubles(),
                        servers,
                        session.gateway().routes(),
                        environment.settings(request).suppression().with(accepted.kinds),
                        words)
                .withVersions(evidence.versions());
        console.printResult(
                () -> status.document(report.document(finding -> new HealthReport.SlotSetDetails(Optional.empty()))),
                () -> report.print(console, status::print, "The Sentinels would replace every master that dies."));
        return report.exitCode();
    }

    @Override
    protected int fail(Throwable failure) {
        super.fail(failure);
        return HealthReport.UNKNOWN;
    }

    /** Connects to the deployment. A Sentinel must answer, but the servers may be down. */
    private static Session connect(
            ServerCommand command, ConnectionRequest request, ConnectionMode mode, String confirmation)
            throws IOException {
        Session session =
                command.connect(request, new Sessions.Options(mode, GatewayLimits.REMOTE, confirmation, false));
        if (session.watching().ofSeeds().isEmpty() && session.sentinels().isEmpty()) {
            throw new IOException(
                    "No Sentinel was found, neither at the given address nor among the clients of the servers.");
        }
        return session;
    }

    /** Lets each Sentinel write its file, and returns the errors. */
    private static Map<NodeId, String> unwritable(Session session, SentinelReports reports) {
        Map<NodeId, String> errors = new LinkedHashMap<>();
        for (SentinelReport sentinel : reports.all()) {
            if (sentinel.answers()) {
                NodeReply reply = session.gateway().ask(sentinel.address(), NodeCommand.of("SENTINEL", "FLUSHCONFIG"));
                if (reply instanceof NodeReply.Error refused) {
                    errors.put(sentinel.key(), refused.message());
                }
            }
        }
        return errors;
    }

    /** {@code sentinel info}. */
    @Command(
            name = "info",
            description = "Says for each master whether the Sentinels would replace it, and what each Sentinel thinks.")
    public static final class Info extends ServerCommand {
        @Mixin
        private final Seeds seeds = new Seeds();

        @Override
        protected int run() throws IOException {
            Session session = SentinelCheckCommand.connect(this, request(seeds.all), ConnectionMode.OBSERVE, "");
            SentinelStatus status =
                    new SentinelStatus(SettledCheck.once(session).sentinels(), console);
            console.printResult(() -> status.document(null), status::print);
            return 0;
        }
    }
}
