package org.clusterarium.app.cli.operation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.app.cli.base.Counted;
import org.clusterarium.app.launch.Console;
import org.clusterarium.model.plan.Balance;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.PlanPreview.NodeChange;
import org.clusterarium.model.preview.PlanPreview.NodeState;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.preview.RiskCheck;
import org.clusterarium.model.preview.SavedPlan;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.ShortNames;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.CoverWords;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.Quantities;
import org.jspecify.annotations.Nullable;

/** Prints a plan: its steps, how much data they move, each node before and after, and the risks. */
final class PlanReport {
    private final Console console;
    private final Plan plan;
    private final PlanWords words;
    private final ShortNames names;
    private final ClusterTopology now;

    /** @param now the current topology; empty if the user named no cluster */
    PlanReport(Console console, Plan plan, ClusterTopology now) {
        this.console = console;
        this.plan = plan;
        this.now = now;
        this.names = ShortNames.of(now);
        this.words = new PlanWords(Locale.ENGLISH, this::name);
    }

    /** Prints a plan with its preview. */
    static void print(Console console, PreviewedPlan planned) {
        new PlanReport(console, planned.plan(), planned.topology()).printWithPreview(planned);
    }

    /** Prints the steps and what the file has kept, without a preview. */
    void steps(Optional<SavedPlan.Cover> cover) {
        console.printResult(() -> document(null, cover), () -> {
            printSteps();
            cover.map(new CoverWords(plan, Locale.ENGLISH)::sections)
                    .orElse(List.of())
                    .forEach(console::println);
        });
    }

    private void printWithPreview(PreviewedPlan planned) {
        PlanPreview preview = planned.preview();
        console.printResult(() -> document(preview(preview, planned.notes()), Optional.empty()), () -> {
            boolean isExplained = plan.isEmpty() && !planned.notes().isEmpty();
            if (plan.kind() == PlanKind.FIX && isExplained) {
                console.println("Nothing can be repaired now without a person's decision:");
            } else if (plan.kind() != PlanKind.REBALANCE || !isExplained) {
                printSteps();
            }
            printFigures(preview);
            preview.nodes().stream()
                    .filter(NodeChange::isChanged)
                    .forEach(change -> console.printf(
                            "  %s: %s -> %s%s%n",
                            name(change.node()),
                            shape(change.before()),
                            shape(change.after()),
                            words.load(plan, change.node())
                                    .map(load -> "; " + load)
                                    .orElse("")));
            preview.risks().forEach(risk -> console.println(mark(risk) + " " + words.risk(risk)));
            if (!plan.isEmpty()) {
                console.println(words.examined(preview));
            }
            planned.notes().forEach(note -> console.println("[NOTE] " + note));
        });
    }

    private static String mark(Risk risk) {
        return risk.level() == Risk.Level.LOW ? "[NOTE]" : "[WARNING]";
    }

    private void printSteps() {
        if (plan.isEmpty()) {
            console.println("Nothing to do.");
        }
        for (PlanStep step : plan.steps()) {
            console.println(text(step));
            if (step instanceof PlanStep.MoveSlots moved) {
                words.why(plan, moved.move()).ifPresent(why -> console.println("  Why: " + why));
            }
        }
    }

    private String text(PlanStep step) {
        if (step instanceof PlanStep.MoveSlots(SlotMove(NodeId source, NodeId target, var slots))) {
            return String.format(
                    Locale.ROOT,
                    "Moving %s from %s to %s: %s",
                    Counted.of(slots.size(), "slot"),
                    name(source),
                    name(target),
                    slots);
        }
        return words.step(step);
    }

    private void printFigures(PlanPreview preview) {
        if (!plan.moves().isEmpty()) {
            StringBuilder line = new StringBuilder();
            preview.movedKeys()
                    .ifPresent(keys -> line.append(Counted.of(keys, "key")).append(", "));
            preview.movedBytes().ifPresent(bytes -> line.append(bytes).append(" bytes, "));
            console.printf(
                    "%s, %sabout %s%n",
                    Counted.of(plan.movedSlots().size(), "slot"),
                    line,
                    new Quantities(Locale.ENGLISH).duration(preview.time()));
        }
    }

    private String shape(Optional<NodeState> shape) {
        return shape.map(known -> known.master()
                        .map(master -> "replica of " + name(master))
                        .orElseGet(() -> "master"
                                + (now.has(Capability.SLOTS)
                                        ? ", " + Counted.of(known.slots().size(), "slot")
                                        : "")
                                + keys(known.keys())))
                .orElse("no member");
    }

    private static String keys(OptionalLong keys) {
        return keys.isPresent() ? ", " + Counted.of(keys.getAsLong(), "key") : "";
    }

    private String name(NodeId id) {
        return now.node(id)
                .map(ClusterNode::address)
                .filter(address -> !address.host().isEmpty())
                .or(() -> plan.node(id).map(PlannedNode::address))
                .map(address -> address.host().isEmpty() ? "node" : names.ofAddress(address))
                .map(address -> address + " (" + id.shortForm() + "...)")
                .orElse(id.value());
    }

    private Document document(@Nullable Preview preview, Optional<SavedPlan.Cover> cover) {
        return new Document(
                plan.kind(),
                plan.movedSlots().size(),
                plan.moves().stream()
                        .map(move -> new Move(
                                move.source(), move.target(), move.slots().size(), move.slots(), words.why(plan, move)))
                        .toList(),
                plan.balance().map(Loads::of),
                plan.steps().stream()
                        .map(step -> new Step(WireNames.of(step), text(step)))
                        .toList(),
                cover,
                preview);
    }

    private Preview preview(PlanPreview preview, List<String> notes) {
        return new Preview(
                preview.time().minMillis(),
                preview.time().maxMillis(),
                preview.movedKeys(),
                preview.movedBytes(),
                preview.nodes().stream()
                        .map(one -> new Node(
                                one.node(),
                                one.before().map(State::of),
                                one.after().map(State::of)))
                        .toList(),
                preview.risks().stream()
                        .map(risk -> new Warning(risk.level(), WireNames.of(risk), words.risk(risk)))
                        .toList(),
                preview.checks(true),
                preview.checks(false),
                notes);
    }

    record Document(
            PlanKind kind,
            int slots,
            List<Move> moves,
            Optional<Loads> balance,
            List<Step> steps,
            Optional<SavedPlan.Cover> cover,
            @JsonUnwrapped @Nullable Preview preview) {}

    record Move(NodeId from, NodeId to, int count, SlotSet slots, Optional<String> why) {}

    record Loads(Measure measure, List<Load> masters) {
        static Loads of(Balance balance) {
            return new Loads(
                    balance.measure(),
                    balance.masters().stream()
                            .map(load -> new Load(load.node(), load.before(), load.after(), load.share()))
                            .toList());
        }
    }

    record Load(NodeId id, long before, long after, long share) {}

    record Step(String kind, String text) {}

    record Preview(
            long millis,
            long mostMillis,
            OptionalLong keys,
            OptionalLong bytes,
            List<Node> nodes,
            List<Warning> risks,
            List<RiskCheck> examined,
            List<RiskCheck> notExamined,
            List<String> notes) {}

    record Node(NodeId id, Optional<State> before, Optional<State> after) {}

    record State(int slots, Optional<NodeId> master, OptionalLong keys, OptionalLong bytes) {
        static State of(NodeState node) {
            return new State(node.slots().size(), node.master(), node.keys(), node.bytes());
        }
    }

    record Warning(Risk.Level level, String kind, String text) {}
}
