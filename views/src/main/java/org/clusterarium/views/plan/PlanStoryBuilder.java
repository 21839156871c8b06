package org.clusterarium.views.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Projection;
import org.clusterarium.model.preview.KubernetesRisk;
import org.clusterarium.model.preview.MoveRates.Estimate;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.PlanPreview.NodeChange;
import org.clusterarium.model.preview.PlanPreview.NodeState;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.ShardNumbering;
import org.clusterarium.model.topology.ShortNames;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.plan.PlanStory.Fact;
import org.clusterarium.views.plan.PlanStory.NodeLine;
import org.clusterarium.views.plan.PlanStory.Warning;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.Quantities;

/** Builds the localized {@link PlanStory} of a plan and its preview. Needs no toolkit. */
public final class PlanStoryBuilder {
    /** With so few nodes in all, the unchanged ones are shown as well. */
    private static final int SMALL_CLUSTER = 8;

    private static final int MAX_LISTED = 3;

    private final NodeNames names;
    private final ShardNumbering shards;
    private final Locale language;
    private final Messages texts;
    private final Quantities quantities;

    /** @param shards the numbering by which the window colours nodes now */
    public PlanStoryBuilder(NodeNames names, ShardNumbering shards, Locale language) {
        this.names = names;
        this.shards = shards;
        this.language = language;
        texts = Messages.of(PlanWords.class, "Plan", language);
        quantities = new Quantities(language);
    }

    /** What nodes of a plan are called: as elsewhere in the window, newcomers by their address, those of a new cluster as they will be. */
    public NodeNaming names(Plan plan) {
        return plan.kind() == PlanKind.CREATE
                ? ShortNames.of(plan.nodes().stream().collect(Collectors.toMap(PlannedNode::id, PlannedNode::address)))
                : names.after(plan);
    }

    public PlanStory build(Plan plan, PlanPreview preview) {
        NodeNaming planNames = names(plan);
        Function<NodeId, String> nameOf = planNames::of;
        PlanWords words = new PlanWords(language, planNames);
        Map<NodeId, String> hosts = hosts(plan);
        ShardNumbering numbers = hosts.isEmpty() ? shards : shards.next(Projection.after(ClusterTopology.EMPTY, plan));
        List<NodeLine> all = preview.nodes().stream()
                .map(change -> line(change, nameOf, numbers, words.load(plan, change.node())))
                .toList();
        boolean changes = all.stream().anyMatch(NodeLine::changed);
        List<NodeLine> shown = all.stream()
                .filter(line -> line.changed() || changes && all.size() <= SMALL_CLUSTER && line.master())
                .sorted(Comparator.comparing((NodeLine line) -> hosts.getOrDefault(line.id(), ""))
                        .thenComparing(line -> !line.changed())
                        .thenComparing(line -> !line.master())
                        .thenComparing(NodeLine::name))
                .toList();
        int changed = (int) all.stream().filter(NodeLine::changed).count();

        List<String> notes = Stream.concat(
                        preview.risks().stream()
                                .filter(PlanStoryBuilder::isRoutine)
                                .map(words::risk),
                        Stream.of(words.examined(preview)))
                .toList();
        return new PlanStory(
                facts(plan, preview, preview.time()),
                shown,
                all.size() - Math.max(changed, shown.size()),
                plan.steps().stream()
                        .map(step -> new PlanStory.Step(
                                words.step(step),
                                step instanceof PlanStep.MoveSlots moved
                                        ? words.why(plan, moved.move())
                                        : Optional.empty()))
                        .toList(),
                warnings(preview.risks(), words),
                notes,
                words.unexamined(preview),
                preview.keysSeen(),
                hosts);
    }

    /** The host of each node of a new cluster; the placement decides whether it survives the loss of a host. Empty for other plans. */
    private static Map<NodeId, String> hosts(Plan plan) {
        return plan.kind() == PlanKind.CREATE
                ? plan.nodes().stream().collect(Collectors.toMap(PlannedNode::id, PlannedNode::host))
                : Map.of();
    }

    /** @param time how long the moves take at the chosen pace */
    public List<Fact> facts(Plan plan, PlanPreview preview, Estimate time) {
        List<Fact> facts = new ArrayList<>();
        int slots = plan.movedSlots().size();
        if (slots > 0) {
            facts.add(fact("from", list(plan, plan.moves().stream().map(SlotMove::source))));
            facts.add(fact("to", list(plan, plan.moves().stream().map(SlotMove::target))));
            List<String> amounts = new ArrayList<>(List.of(texts.get("amount.slots", slots)));
            preview.movedKeys().ifPresent(keys -> amounts.add(texts.get("amount.keys", keys)));
            preview.movedBytes().ifPresent(bytes -> amounts.add(quantities.bytes(bytes)));
            facts.add(fact("moves", String.join(" · ", amounts)));
            facts.add(fact("time", quantities.duration(time)));
        } else {
            if (preview.nodes().stream().anyMatch(NodeChange::isChanged)) {
                facts.add(fact(
                        "nodes",
                        list(
                                plan,
                                preview.nodes().stream()
                                        .filter(NodeChange::isChanged)
                                        .map(NodeChange::node))));
            }
            facts.add(fact("steps", quantities.count(plan.steps().size())));
        }
        return facts;
    }

    private Fact fact(String key, String value) {
        return new Fact(texts.get("fact." + key), value);
    }

    private String list(Plan plan, Stream<NodeId> nodes) {
        return new FindingWords(language, names(plan), MAX_LISTED)
                .nodes(nodes.distinct().toList());
    }

    /** Whether a note holds for every plan of its kind, and so tells nothing about this one. */
    private static boolean isRoutine(Risk risk) {
        return switch (risk) {
            case Risk.ByServers _,
                    Risk.RolesSaved _,
                    Risk.Emptied _,
                    Risk.SpareMigrates _,
                    Risk.FullSync _,
                    Risk.FailoverBlocked _ -> true;
            default -> false;
        };
    }

    private NodeLine line(
            NodeChange change, Function<NodeId, String> nameOf, ShardNumbering numbers, Optional<String> load) {
        Optional<NodeState> shape = change.after().or(change::before);
        boolean master = shape.filter(known -> known.master().isEmpty()).isPresent();
        NodeId leader = shape.flatMap(NodeState::master).orElse(change.node());
        return new NodeLine(
                change.node(),
                nameOf.apply(change.node()),
                master,
                numbers.of(leader),
                slots(change.before()),
                slots(change.after()),
                describeChange(change, nameOf),
                load,
                change.isChanged());
    }

    private static int slots(Optional<NodeState> shape) {
        return shape.map(NodeState::slots).map(SlotSet::size).orElse(0);
    }

    private String describeChange(NodeChange change, Function<NodeId, String> nameOf) {
        if (!change.isChanged()) {
            return texts.get("change.same");
        }
        Optional<NodeId> before = change.before().flatMap(NodeState::master);
        Optional<NodeId> after = change.after().flatMap(NodeState::master);
        if (change.after().isEmpty()) {
            return texts.get("change.leaves");
        }
        if (change.before().isEmpty()) {
            return after.map(master -> texts.get("change.newReplica", nameOf.apply(master)))
                    .orElseGet(() -> slots(change.after()) == 0
                            ? texts.get("change.joins")
                            : texts.get("change.joinsWith", quantities.count(slots(change.after()))));
        }
        if (before.isPresent() && after.isPresent() && !before.equals(after)) {
            return texts.get("change.follows", nameOf.apply(before.get()), nameOf.apply(after.get()));
        }
        if (before.isPresent() && after.isEmpty()) {
            return texts.get("change.promoted");
        }
        return after.map(master -> texts.get("change.demoted", nameOf.apply(master)))
                .orElseGet(() -> texts.get(
                        "change.slots",
                        quantities.count(slots(change.before())),
                        quantities.count(slots(change.after()))));
    }

    private static boolean belongsToCombinedWarning(Risk risk) {
        return risk instanceof Risk.Irreversible(PlanStep step) && !(step instanceof PlanStep.Forget);
    }

    /** Turns risks into warnings. Irreversible steps, except forgetting a node, are combined into one warning. */
    private List<Warning> warnings(List<Risk> risks, PlanWords words) {
        List<Warning> warnings = new ArrayList<>();
        for (Risk risk : risks) {
            if (!belongsToCombinedWarning(risk) && !isRoutine(risk)) {
                warnings.add(new Warning(
                        risk.level(),
                        words.level(risk.level()),
                        words.risk(risk),
                        risk instanceof KubernetesRisk.OperatorUndoes undoes
                                && !undoes.pause().isEmpty()));
            }
        }
        String irreversibleSteps = risks.stream()
                .filter(PlanStoryBuilder::belongsToCombinedWarning)
                .map(risk -> words.step(((Risk.Irreversible) risk).step()))
                .collect(Collectors.joining(texts.get("separator")));
        if (!irreversibleSteps.isEmpty()) {
            warnings.add(new Warning(
                    Risk.Level.LOW,
                    words.level(Risk.Level.LOW),
                    texts.get("risk.Irreversible", irreversibleSteps),
                    false));
        }
        return warnings;
    }
}
