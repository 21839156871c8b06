package org.clusterarium.views.investigate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.clusterarium.model.investigate.ClientList;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.KeyPositions;
import org.clusterarium.model.investigate.LatencyComparison;
import org.clusterarium.model.investigate.SlowCommand;
import org.clusterarium.model.investigate.SlowLog;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.investigate.Report.Arrangement;
import org.clusterarium.views.words.HotKeyWords;
import org.clusterarium.views.words.InvestigationWords;
import org.clusterarium.views.words.InvestigationWords.Summary;

/** Asks all nodes and puts their answers into words, for the window and the command line alike. Blocks as long as the nodes do. */
public final class Reporter {
    private final InvestigationWords words;
    private final HotKeyWords hotKeyWords;

    /** Names servers by their addresses. */
    public Reporter(Locale language) {
        this(language, UnaryOperator.identity());
    }

    /** @param names turns {@code host:port} into the name of that server */
    public Reporter(Locale language, UnaryOperator<String> names) {
        words = new InvestigationWords(language, names);
        hotKeyWords = new HotKeyWords(language, names);
    }

    /**
     * The slow commands.
     *
     * @param shown which of their arguments may be seen; those arranged by key need {@link SlowCommand.Arguments#KEYS} at least
     * @param sinceSeconds the oldest in Unix time; 0 for all
     */
    public Report slowLog(Investigator nodes, SlowCommand.Arguments shown, long sinceSeconds) {
        SlowLog log = nodes.slowLog().since(sinceSeconds);
        KeyPositions keys = shown == SlowCommand.Arguments.NONE ? KeyPositions.NONE : nodes.keysOf(log);
        SequencedMap<Arrangement, Table> tables = new LinkedHashMap<>();
        tables.put(Arrangement.BY_TIME, log.byTime(shown, keys));
        tables.put(Arrangement.BY_COMMAND, log.byCommand());
        if (shown != SlowCommand.Arguments.NONE) {
            tables.put(Arrangement.BY_KEY, log.byKey(keys));
        }
        Summary summary = words.slowLog(log, keys, log.entries().isEmpty() ? nodes.slowLogThresholds() : Map.of());
        List<List<Object>> blamed = log.culprit(keys)
                .map(culprit -> culprit.log().byTime(shown, keys).rows())
                .orElse(List.of());
        return new Report(summary, tables, List.of(), nodes.participation(), Set.copyOf(blamed));
    }

    /** @param all whether to include nodes with very many clients, which the query stalls */
    public Report clients(Investigator nodes, boolean all) {
        ClientList list = nodes.clients(all);
        SequencedMap<Arrangement, Table> tables = new LinkedHashMap<>();
        tables.put(Arrangement.BY_CLIENT, list.each());
        tables.put(Arrangement.BY_ADDRESS, list.byAddress());
        return report(nodes, words.clients(list), tables, List.of());
    }

    public Report configuration(Investigator nodes) {
        ConfigurationComparison comparison = nodes.configuration();
        Table differing = new ConfigurationComparison(comparison.differences()).table(words::meaning);
        return new Report(
                words.configuration(comparison),
                only(Arrangement.BY_OPTION, comparison.table(words::meaning)),
                List.of(),
                nodes.participation(),
                Set.copyOf(differing.rows()));
    }

    public Report latency(Investigator nodes) {
        LatencyComparison comparison = nodes.latency();
        return report(
                nodes,
                words.latency(comparison),
                only(Arrangement.BY_COMMAND, comparison.table()),
                comparison.events().stream().map(words::event).toList());
    }

    /** The keys that clients use most. */
    public Report hotKeys(Investigator nodes, HotKeySearch search) {
        HotKeys found = nodes.hotKeys(search);
        return report(nodes, hotKeyWords.summary(found), only(Arrangement.BY_KEY, found.table()), List.of());
    }

    private static SequencedMap<Arrangement, Table> only(Arrangement arrangement, Table table) {
        return new LinkedHashMap<>(Map.of(arrangement, table));
    }

    private static Report report(
            Investigator nodes, Summary summary, SequencedMap<Arrangement, Table> tables, List<String> notes) {
        return new Report(summary, tables, notes, nodes.participation(), Set.of());
    }
}
