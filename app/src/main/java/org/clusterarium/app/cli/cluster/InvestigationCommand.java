package org.clusterarium.app.cli.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.TableReport;
import org.clusterarium.app.engine.monitor.survey.NodeInvestigator;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.investigate.ClientConnection;
import org.clusterarium.model.investigate.ClientList;
import org.clusterarium.model.investigate.ClosedConnections;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.investigate.SlowCommand;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.investigate.Report;
import org.clusterarium.views.investigate.Reporter;
import org.clusterarium.views.words.HotKeyWords;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.TroubleWords;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base of the commands that ask all nodes the same question and show one table. They return 1 if a node did not answer. */
public abstract class InvestigationCommand extends ServerCommand {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Mixin
    private final TableReport table = new TableReport();

    final Session connect(ConnectionMode mode, String confirmation) throws IOException {
        ConnectionRequest request = request(seeds.all);
        table.validate(this);
        return connect(request, mode, confirmation);
    }

    /** Asks read-only, and prints the answers. */
    final int ask(Report.Arrangement arrangement, BiFunction<Reporter, Investigator, Report> question)
            throws IOException {
        Session session = connect(ConnectionMode.OBSERVE, "");
        return printReport(session, question.apply(new Reporter(Locale.ENGLISH), investigator(session)), arrangement);
    }

    final int printReport(Session session, Report report, Report.Arrangement arrangement) {
        List<String> missing = missing(session, report.participation());
        int answered = report.participation().answered();
        if (answered == 0) {
            return console.failed(String.join(System.lineSeparator(), missing));
        }
        List<String> notes = new ArrayList<>(report.notes());
        notes.addAll(missing);
        int all = session.answers().size() + session.troubles().size();
        Table rows = report.tables()
                .getOrDefault(arrangement, report.tables().firstEntry().getValue());
        table.write(
                console, new InvestigationWords(Locale.ENGLISH).partly(report.summary(), answered, all), rows, notes);
        return missing.isEmpty() ? 0 : 1;
    }

    private static Investigator investigator(Session session) {
        return new NodeInvestigator(
                new NodeInvestigator.Access(session.gateway(), session.secrets()), session.addresses());
    }

    /** Returns notes on which nodes are missing from the table, why, and how to include them. */
    private static List<String> missing(Session session, Participation nodes) {
        List<String> missing = new ArrayList<>(
                session.troubles().stream().map(TroubleWords::inEnglish).toList());
        missing.addAll(new InvestigationWords(Locale.ENGLISH).missing(nodes));
        if (!nodes.crowded().isEmpty()) {
            missing.add("--all asks such nodes anyway.");
        }
        return missing;
    }

    /** {@code cluster slowlog}. */
    @Command(
            name = "slowlog",
            description = {
                "Shows the slow commands of all nodes, the newest first.",
                "Arguments are hidden, because they can be personal data."
            })
    public static final class Slowlog extends InvestigationCommand {
        @Option(names = "--by-command", description = "Add up the time of each command.")
        private boolean byCommand;

        @Option(names = "--by-key", description = "Add up the time of each key, and show their names.")
        private boolean byKey;

        @Option(names = "--show", paramLabel = "WHAT", description = "Show arguments: keys, or values for all of them.")
        private @Nullable Shown shown;

        @Option(names = "--minutes", paramLabel = "NUMBER", description = "Only commands of the last minutes.")
        private @Nullable Integer minutes;

        /** Which arguments of slow commands are shown: only keys, or values too. */
        enum Shown {
            KEYS,
            VALUES
        }

        @Override
        protected int run() throws IOException {
            if (byCommand && byKey) {
                throw usageError("Choose --by-command or --by-key.");
            }
            SlowCommand.Arguments arguments = shown == Shown.VALUES
                    ? SlowCommand.Arguments.VALUES
                    : shown == Shown.KEYS || byKey ? SlowCommand.Arguments.KEYS : SlowCommand.Arguments.NONE;
            Report.Arrangement arrangement = byKey
                    ? Report.Arrangement.BY_KEY
                    : byCommand ? Report.Arrangement.BY_COMMAND : Report.Arrangement.BY_TIME;
            long since = minutes == null
                    ? 0
                    : TimeUnit.MICROSECONDS.toSeconds(Time.REAL.nowMicros()) - TimeUnit.MINUTES.toSeconds(minutes);
            return ask(arrangement, (reporter, nodes) -> reporter.slowLog(nodes, arguments, since));
        }
    }

    /** {@code cluster clients}. */
    @Command(
            name = "clients",
            description = {
                "Shows the clients of all nodes, the busiest first. It watches them for a second.",
                "--kill closes connections. The clients can connect again."
            })
    public static final class Clients extends InvestigationCommand {
        private static final int MAX_SHOWN = 10;

        @Option(names = "--by-address", description = "One row for each address.")
        private boolean byAddress;

        @Option(names = "--all", description = "Also ask servers with more than 1,500 clients. The answer blocks them.")
        private boolean all;

        @Option(
                names = "--kill",
                paramLabel = "WHO",
                description = "Close the connections of an address or a client name, on all nodes.")
        private @Nullable String who;

        @Option(names = "--yes", description = "Close them without asking.")
        private boolean yes;

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        @Override
        protected int run() throws IOException {
            if (who == null) {
                return ask(
                        byAddress ? Report.Arrangement.BY_ADDRESS : Report.Arrangement.BY_CLIENT,
                        (reporter, nodes) -> reporter.clients(nodes, all));
            } else if (who.isBlank()) {
                throw usageError("--kill needs an address or the name of a client.");
            }
            return kill(connect(ConnectionMode.OPERATE, confirmation.name), who);
        }

        private int kill(Session session, String name) {
            Investigator nodes = investigator(session);
            List<ClientConnection> found = nodes.clients(all).matching(name);
            missing(session, nodes.participation()).forEach(console::warn);
            if (found.isEmpty()) {
                return console.failed("No client has the address or name " + name + ".");
            }
            String sessions = Counted.of(found.size(), "connection") + " of " + name;
            if (!console.json()) {
                found.stream()
                        .limit(MAX_SHOWN)
                        .forEach(client -> console.println(client.address() + " " + client.text("name") + " on "
                                + client.node().hostAndPort()));
            }
            if (!yes && !console.isConfirmed("Close " + sessions + "? Type yes: ")) {
                return console.failed("No connection was closed. --yes closes them without asking.");
            }
            ClosedConnections result = nodes.close(found);
            String done = "Closed " + result.closed() + " of " + sessions + ".";
            new TableReport()
                    .write(console, new InvestigationWords.Summary(done, ""), new ClientList(found).each(), List.of());

            result.refusals().forEach((node, reason) -> console.warn(node.hostAndPort() + " refuses it: " + reason));
            return result.closed() > 0 && result.refusals().isEmpty() ? 0 : 1;
        }
    }

    /** {@code cluster config}. */
    @Command(
            name = "config",
            description = {
                "Compares the configuration of all nodes. Differences come first.",
                "Passwords are hidden. 'cluster set-config' changes options."
            })
    public static final class Config extends InvestigationCommand {

        @Override
        protected int run() throws IOException {
            return ask(Report.Arrangement.BY_OPTION, Reporter::configuration);
        }
    }

    /** {@code cluster latency}. */
    @Command(
            name = "latency",
            description = {
                "Shows how long each command takes on each node, the slowest first.",
                "Servers measure this since they started."
            })
    public static final class Latency extends InvestigationCommand {

        @Override
        protected int run() throws IOException {
            return ask(Report.Arrangement.BY_COMMAND, Reporter::latency);
        }
    }

    /** {@code cluster hotkeys}. */
    @Command(
            name = "hotkeys",
            description = {
                "Finds the keys that clients use most. This costs the servers some time. The command first says how much.",
                "Redis 8.6 measures it with HOTKEYS, and Valkey 9.2 with hotkeys-top-k above 0.",
                "Servers with an LFU policy know how often each key is used.",
                "All others show a sample of their commands with MONITOR."
            })
    public static final class Hotkeys extends InvestigationCommand {
        private static final int MAX_SECONDS = 300;

        @Option(names = "--clients", description = "Also say which clients use the keys. This needs MONITOR.")
        private boolean clients;

        @Option(
                names = "--seconds",
                paramLabel = "NUMBER",
                defaultValue = "5",
                description = "Watch the servers for at most this many seconds (default: ${DEFAULT-VALUE}).")
        private int seconds;

        @Option(names = "--yes", description = "Start without asking.")
        private boolean yes;

        @Mixin
        private final Confirmation confirmation = new Confirmation();

        @Override
        protected int run() throws IOException {
            if (seconds < 1 || seconds > MAX_SECONDS) {
                throw usageError("--seconds can be 1 to " + MAX_SECONDS + ".");
            }
            Session session = connect(ConnectionMode.OPERATE, confirmation.name);
            Investigator nodes = investigator(session);
            HotKeys.Method method = clients ? HotKeys.Method.MONITOR : nodes.hotKeyMethod();
            console.note(new HotKeyWords(Locale.ENGLISH).cost(method, seconds));
            if (!yes && !console.isConfirmed("Start? Type yes: ")) {
                return console.failed("Nothing was started. --yes starts without asking.");
            }
            AtomicBoolean isStopped = new AtomicBoolean();
            try (SafeStop ignored =
                    new SafeStop(() -> isStopped.set(true), "Stopped. The servers will soon end the extra work.")) {
                HotKeySearch search = new HotKeySearch(method, Duration.ofSeconds(seconds), isStopped::get);
                Report report = new Reporter(Locale.ENGLISH).hotKeys(nodes, search);
                return printReport(session, report, Report.Arrangement.BY_KEY);
            }
        }
    }
}
