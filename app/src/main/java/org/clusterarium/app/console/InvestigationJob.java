package org.clusterarium.app.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.clusterarium.app.servers.survey.NodeInvestigator;
import org.clusterarium.app.servers.survey.WallClock;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.investigate.ClientConnection;
import org.clusterarium.model.investigate.ClientList;
import org.clusterarium.model.investigate.ClosedConnections;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.model.observe.NodeObservation;
import org.clusterarium.views.investigate.Report;
import org.clusterarium.views.investigate.Reporter;
import org.clusterarium.views.words.HotKeyWords;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.TroubleWords;

/** {@code cluster slowlog}, {@code clients}, {@code config} and {@code latency}: one table of what all nodes say. */
public final class InvestigationJob {
    private static final int MOST_SHOWN = 10;

    private final ClusterJob cluster;
    private final Jobs.Console console;
    private final InvestigationWords words = new InvestigationWords(Locale.ENGLISH);

    public InvestigationJob(ClusterJob cluster, Jobs.Console console) {
        this.cluster = cluster;
        this.console = console;
    }

    /** Returns 1 if a node did not answer, or nothing was closed. */
    public int run(ConnectionRequest request, Investigation wanted) {
        if (wanted instanceof Investigation.Clients clients && clients.kill().isPresent()) {
            Investigation.Kill kill = clients.kill().get();
            return cluster.look(
                    request, ConnectionMode.OPERATE, kill.confirmation(), look -> close(look, clients.all(), kill));
        }
        return switch (wanted) {
            case Investigation.Question question ->
                cluster.look(
                        request,
                        ConnectionMode.OBSERVE,
                        "",
                        look -> tell(
                                look, report(investigator(look), question), arrangement(question), question.layout()));
            case Investigation.Hot hot ->
                cluster.look(request, ConnectionMode.OPERATE, hot.confirmation(), look -> tellHotKeys(look, hot));
        };
    }

    private int tellHotKeys(ClusterJob.Connected look, Investigation.Hot wanted) {
        Investigator nodes = investigator(look);
        HotKeys.Way way = wanted.clients() ? HotKeys.Way.MONITOR : nodes.hotKeyWay();
        console.err().println(new HotKeyWords(Locale.ENGLISH).cost(way, wanted.seconds()));
        console.err().flush();
        if (!wanted.yes() && !console.isConfirmed("Start? Type yes: ")) {
            return console.failed("Nothing was started. --yes starts without asking.");
        }
        AtomicBoolean isStopped = new AtomicBoolean();
        try (SafeStop ignored =
                new SafeStop(() -> isStopped.set(true), "Stopped. The servers will soon end the extra work.")) {
            HotKeySearch search = new HotKeySearch(way, Duration.ofSeconds(wanted.seconds()), isStopped::get);
            Report report = new Reporter(Locale.ENGLISH).hotKeys(nodes, search);
            return tell(look, report, Report.Arrangement.BY_KEY, wanted.layout());
        }
    }

    private int tell(
            ClusterJob.Connected look, Report report, Report.Arrangement arrangement, Investigation.Layout layout) {
        List<String> missing = missing(look, report.participation());
        int answered = report.participation().answered();
        if (answered == 0) {
            return console.failed(String.join(System.lineSeparator(), missing));
        }
        List<String> notes = new ArrayList<>(report.notes());
        notes.addAll(missing);
        int all = look.answers().size() + look.troubles().size();
        Table table = report.tables()
                .getOrDefault(arrangement, report.tables().firstEntry().getValue());
        new TableReport(console, words).tell(words.partly(report.summary(), answered, all), table, layout, notes);
        return missing.isEmpty() ? 0 : 1;
    }

    private static Report report(Investigator nodes, Investigation.Question wanted) {
        Reporter reporter = new Reporter(Locale.ENGLISH);
        return switch (wanted) {
            case Investigation.SlowCommands slow -> reporter.slowLog(nodes, slow.shown(), since(slow));
            case Investigation.Clients clients -> reporter.clients(nodes, clients.all());
            case Investigation.Configuration configuration -> reporter.configuration(nodes);
            case Investigation.Latency latency -> reporter.latency(nodes);
        };
    }

    private static Report.Arrangement arrangement(Investigation.Question wanted) {
        return switch (wanted) {
            case Investigation.SlowCommands slow -> slow.arrangement();
            case Investigation.Clients clients ->
                clients.byAddress() ? Report.Arrangement.BY_ADDRESS : Report.Arrangement.BY_CLIENT;
            case Investigation.Configuration configuration -> Report.Arrangement.BY_OPTION;
            case Investigation.Latency latency -> Report.Arrangement.BY_COMMAND;
        };
    }

    private static Investigator investigator(ClusterJob.Connected look) {
        return new NodeInvestigator(
                new NodeInvestigator.Ways(look.gateway(), look.secrets()),
                look.answers().stream().map(NodeObservation::address).toList());
    }

    private static long since(Investigation.SlowCommands wanted) {
        return wanted.minutes().isEmpty()
                ? 0
                : TimeUnit.MICROSECONDS.toSeconds(WallClock.micros())
                        - TimeUnit.MINUTES.toSeconds(wanted.minutes().getAsInt());
    }

    /** Which nodes are not in the table, why, and the way out. */
    private List<String> missing(ClusterJob.Connected look, Participation nodes) {
        TroubleWords troubles = new TroubleWords(Locale.ENGLISH);
        List<String> missing =
                new ArrayList<>(look.troubles().stream().map(troubles::whole).toList());
        missing.addAll(words.missing(nodes));
        if (!nodes.crowded().isEmpty()) {
            missing.add("--all asks such nodes anyway.");
        }
        return missing;
    }

    private int close(ClusterJob.Connected look, boolean all, Investigation.Kill kill) {
        Investigator nodes = investigator(look);
        List<ClientConnection> found = nodes.clients(all).called(kill.who());
        missing(look, nodes.participation()).forEach(console::complain);
        if (found.isEmpty()) {
            return console.failed("No client has the address or name " + kill.who() + ".");
        }
        String connections = Counted.of(found.size(), "connection") + " of " + kill.who();
        if (!console.json()) {
            found.stream()
                    .limit(MOST_SHOWN)
                    .forEach(client -> console.out()
                            .println(client.address() + " " + client.text("name") + " on "
                                    + client.node().hostAndPort()));
            console.out().flush();
        }
        if (!kill.yes() && !console.isConfirmed("Close " + connections + "? Type yes: ")) {
            return console.failed("No connection was closed. --yes closes them without asking.");
        }
        ClosedConnections result = nodes.close(found);
        String done = "Closed " + result.closed() + " of " + connections + ".";
        new TableReport(console, words)
                .tell(
                        new InvestigationWords.Summary(done, ""),
                        new ClientList(found).each(),
                        new Investigation.Layout("", "", false),
                        List.of());
        result.refusals().forEach((node, reason) -> console.complain(node.hostAndPort() + " refuses it: " + reason));
        return result.closed() > 0 && result.refusals().isEmpty() ? 0 : 1;
    }
}
