package org.clusterarium.app.console;

import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.history.CollectorHistory;
import org.clusterarium.model.deployment.ConnectionSettings.HistorySource;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code clusterarium incident}: each method is a command. */
@Command(
        name = "incident",
        mixinStandardHelpOptions = true,
        versionProvider = ProductVersion.class,
        addMethodSubcommands = false,
        description = "Tells what happened to your servers.",
        synopsisSubcommandLabel = "COMMAND")
final class IncidentCommand {
    static final List<String> NAMES = List.of("list", "show", "read");

    private static final int DAYS_KEPT = 366;

    @Command(name = "list", description = "Lists the incidents that the window or clusterarium watch has recorded.")
    static int list(
            @Mixin HistoryArguments on,
            @Option(
                            names = "--days",
                            paramLabel = "N",
                            defaultValue = "7",
                            description = "How far to look back (default 7).")
                    int days) {
        if (days < 1) {
            throw on.bad("--days needs at least 1.");
        }
        return on.jobs().tellIncidents(on.request(days, Optional.empty(), Optional.empty()), on.console());
    }

    @Command(name = "show", description = "Tells a recorded incident from its beginning to its end.")
    static int show(
            @Mixin HistoryArguments on,
            @Mixin ReportArguments report,
            @Parameters(
                            paramLabel = "ID",
                            defaultValue = IncidentJob.Request.LAST,
                            description = "As incident list shows it (default: the last incident).")
                    String id) {
        return on.jobs().tellIncidents(on.request(DAYS_KEPT, Optional.of(id), report.request()), on.console());
    }

    @Command(
            name = "read",
            description = {
                "Reads log files of Redis or Valkey servers and Sentinels, and tells the last failover.",
                "Name the logs of all servers: plain, rotated or compressed files, or folders with them.",
                "Logs do not say who owns which slots. To add that, name a nodes.conf, too."
            })
    static int read(@Mixin ReadArguments on) {
        return on.jobs().readLogs(on.request(), on.console());
    }

    /** Which history is read. */
    static final class HistoryArguments extends OutputOptions {
        @Option(names = "--deployment", paramLabel = "NAME", description = "Only the incidents of this deployment.")
        private Optional<String> deployment = Optional.empty();

        @Option(
                names = "--from",
                paramLabel = "URL",
                description = "Ask a collector: http://127.0.0.1:" + CollectorHistory.PORT
                        + " on this computer, or ssh://USER@HOST.")
        private String from = "";

        @SuppressWarnings("UnusedVariable") // picocli acts on it
        @Option(
                names = {"-h", "--help"},
                usageHelp = true,
                description = "Show this help message and exit.")
        private boolean help;

        IncidentJob.Request request(int days, Optional<String> id, Optional<ReportRequest> report) {
            HistorySource source = new HistorySource(from);
            if (!source.isValid()) {
                throw bad("--from needs http://HOST:PORT or ssh://USER@HOST, without a password.");
            }
            return new IncidentJob.Request(source, deployment, Duration.ofDays(days), id, report);
        }
    }

    /** Whether a report is saved, and how. */
    static final class ReportArguments {
        @Option(
                names = "--out",
                paramLabel = "FILE",
                description = "Save a report with charts and a replay: HTML, or Markdown if FILE ends in .md.")
        private Optional<Path> out = Optional.empty();

        @ArgGroup
        private final NameChoice names = new NameChoice();

        Optional<ReportRequest> request() {
            return out.map(file -> new ReportRequest(file, names.decided()));
        }
    }

    /** The logs, and what becomes of them. */
    static final class ReadArguments extends OutputOptions {
        @Parameters(paramLabel = "FILE", arity = "1..*", description = "Log files, or folders with them.")
        private List<Path> files = List.of();

        @Option(names = "--out", paramLabel = "FILE", description = "Save it as a recording, which the window replays.")
        private Optional<Path> out = Optional.empty();

        @Option(
                names = "--time-zone",
                paramLabel = "ZONE",
                description =
                        "Time zone of servers whose logs do not tell it, such as Europe/Berlin or UTC (default: that of this computer).")
        private Optional<String> zone = Optional.empty();

        LogRequest request() {
            return new LogRequest(files, out, zone.map(this::zone).orElseGet(ZoneId::systemDefault));
        }

        private ZoneId zone(String name) {
            try {
                return ZoneId.of(name);
            } catch (java.time.DateTimeException e) {
                throw bad("There is no time zone " + name + ".");
            }
        }
    }
}
