package org.clusterarium.app.engine.monitor.poll;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.NodeId;

/**
 * Asks for a survey when a master has run CLIENT PAUSE or CLIENT UNPAUSE. Most servers do not report a pause of writes, and without a waiting client no poll shows it.
 * Their count of these commands does. Thread-safe; no method blocks.
 */
final class PauseCounts {
    private static final NodeCommand QUESTION = NodeCommand.of("INFO", "commandstats");
    private static final Pattern CALLS = Pattern.compile("(?m)^cmdstat_client(\\|(un)?pause)?:calls=\\d+");
    private static final long INTERVAL_MICROS = 2_000_000;
    /** Servers before 7.0 count all subcommands of CLIENT as one, also those of each new connection. Their counts cause a survey no more often than this. */
    private static final long VAGUE_INTERVAL_MICROS = 15_000_000;
    /** With more masters the interval grows, so that the number of questions per second does not. */
    private static final int MASTERS_PER_INTERVAL = 10;

    private final BiFunction<ClusterNode, List<NodeCommand>, CompletionStage<List<NodeReply>>> ask;
    private final Runnable survey;
    private final Map<NodeId, List<String>> counts = new HashMap<>();
    private long askedMicros = Long.MIN_VALUE / 2;
    private long vagueMicros = Long.MIN_VALUE / 2;

    /** @param survey asks for a survey, which tests whether a master is paused */
    PauseCounts(BiFunction<ClusterNode, List<NodeCommand>, CompletionStage<List<NodeReply>>> ask, Runnable survey) {
        this.ask = ask;
        this.survey = survey;
    }

    /** Reads the counts of the masters that answer, if they are due. */
    synchronized void poll(DeploymentSnapshot now) {
        List<ClusterNode> masters = now.topology().masters().stream()
                .filter(master -> now.answers(master.id())
                        && !Objects.requireNonNull(now.nodes().get(master.id()))
                                .obstacles()
                                .contains(WriteObstacle.UNTOLD))
                .toList();
        if (now.timeMicros() - askedMicros < INTERVAL_MICROS * Math.ceilDiv(masters.size(), MASTERS_PER_INTERVAL)) {
            return;
        }
        askedMicros = now.timeMicros();
        counts.keySet().removeIf(id -> !now.nodes().containsKey(id));
        masters.forEach(master -> ask.apply(master, List.of(QUESTION))
                .thenAccept(replies -> replies.getFirst().text().ifPresent(text -> note(master.id(), text))));
    }

    private synchronized void note(NodeId master, String commandStats) {
        List<String> calls = CALLS.matcher(commandStats)
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
        boolean isVague = calls.stream().anyMatch(line -> !line.contains("|"));
        if (counts.computeIfAbsent(master, first -> calls).equals(calls)
                || isVague && askedMicros - vagueMicros < VAGUE_INTERVAL_MICROS) {
            return;
        }
        counts.put(master, calls);
        vagueMicros = isVague ? askedMicros : vagueMicros;
        survey.run();
    }
}
