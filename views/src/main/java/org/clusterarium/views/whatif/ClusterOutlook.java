package org.clusterarium.views.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterarium.model.check.LossForecast;
import org.clusterarium.model.check.ServerState;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.whatif.Outlook.Damage;
import org.clusterarium.views.whatif.Outlook.Line;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.Quantities;

/** Predicts what the loss of nodes does to a cluster: the majority, the failover of each shard, and slot coverage. */
final class ClusterOutlook implements OutageForecaster {
    private static final int MAX_LISTED_SHARDS = 12;

    private final DeploymentSnapshot snapshot;
    private final Map<NodeId, ServerState> surveyed;
    private final boolean requiresFullCoverage;
    private final Messages texts;
    private final Quantities quantities;

    ClusterOutlook(
            DeploymentSnapshot snapshot,
            Map<NodeId, ServerState> surveyed,
            boolean requiresFullCoverage,
            Messages texts) {
        this.snapshot = snapshot;
        this.surveyed = surveyed;
        this.requiresFullCoverage = requiresFullCoverage;
        this.texts = texts;
        quantities = new Quantities(texts.locale());
    }

    @Override
    public Damage damage(Set<NodeId> dying, Set<String> hosts) {
        return damage(LossForecast.of(snapshot, surveyed, dying));
    }

    private Damage damage(LossForecast forecast) {
        if (forecast.stops(requiresFullCoverage)) {
            return Damage.STOP;
        }
        if (!forecast.gone().isEmpty()) {
            return Damage.GONE;
        }
        return forecast.interrupted().isEmpty() ? Damage.NONE : Damage.PAUSE;
    }

    @Override
    public Outlook predict(Set<NodeId> dying, Set<String> hosts) {
        LossForecast forecast = LossForecast.of(snapshot, surveyed, dying);
        NodeNames names = NodeNames.of(snapshot);
        Damage damage = damage(forecast);
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(
                forecast.hasMajority() ? Damage.NONE : Damage.STOP,
                texts.get(
                        forecast.hasMajority() ? "majority" : "majority.lost",
                        forecast.votes().living(),
                        forecast.votes().all(),
                        forecast.votes().needed())));
        forecast.shards().stream().limit(MAX_LISTED_SHARDS).forEach(fate -> lines.add(line(fate, forecast, names)));
        if (forecast.shards().size() > MAX_LISTED_SHARDS) {
            lines.add(new Line(damage, texts.get("shard.more", forecast.shards().size() - MAX_LISTED_SHARDS)));
        }
        addCoverage(lines, forecast);
        if (!forecast.unprotected().isEmpty()) {
            lines.add(new Line(Damage.PAUSE, texts.get("unprotected", names(forecast.unprotected(), names))));
        }
        return new Outlook(damage, headline(damage, forecast), lines);
    }

    private String headline(Damage damage, LossForecast forecast) {
        return switch (damage) {
            case NONE -> texts.get("verdict.NONE");
            case PAUSE ->
                texts.get(
                        "verdict.PAUSE", quantities.count(forecast.interrupted().size()));
            case UNKNOWN, GONE, LOST ->
                texts.get("verdict.GONE", quantities.count(forecast.gone().size()));
            case STOP -> texts.get(forecast.hasMajority() ? "verdict.STOP.coverage" : "verdict.STOP.majority");
        };
    }

    private Line line(LossForecast.ShardOutcome fate, LossForecast forecast, NodeNames names) {
        String master = names.of(fate.master());
        String slots = quantities.count(fate.slots().size());
        if (fate.candidates().isEmpty()) {
            String key = forecast.hasMajority() ? "shard.gone" : "shard.noVote";
            return new Line(Damage.GONE, texts.get(key, master, slots));
        }
        String successor = names.of(fate.candidates().getFirst());
        String text = fate.candidates().size() == 1
                ? texts.get("shard.heir", master, slots, successor)
                : texts.get(
                        "shard.heirs",
                        master,
                        slots,
                        successor,
                        fate.candidates().size());
        String behind = fate.lagBytes().isPresent() && fate.lagBytes().getAsLong() > 0
                ? " "
                        + texts.get(
                                "shard.behind", quantities.bytes(fate.lagBytes().getAsLong()))
                : "";
        return new Line(Damage.PAUSE, text + behind);
    }

    private void addCoverage(List<Line> lines, LossForecast forecast) {
        if (!forecast.hasMajority()) {
            lines.add(new Line(Damage.STOP, texts.get("coverage.noMajority")));
        } else if (!forecast.gone().isEmpty()) {
            lines.add(new Line(
                    requiresFullCoverage ? Damage.STOP : Damage.GONE,
                    texts.get(
                            requiresFullCoverage ? "coverage.required" : "coverage.notRequired",
                            quantities.count(HashSlot.COUNT - forecast.gone().size()))));
        } else if (!forecast.interrupted().isEmpty()) {
            lines.add(new Line(Damage.PAUSE, texts.get(requiresFullCoverage ? "pause.required" : "pause.notRequired")));
        }
    }

    private static String names(List<NodeId> nodes, NodeNames names) {
        return nodes.stream().distinct().limit(MAX_LISTED_SHARDS).map(names::of).collect(Collectors.joining(", "));
    }
}
