package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.clusterarium.model.plan.Balance;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.model.plan.Plan.PlannedNode;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.preview.PlanPreview;
import org.clusterarium.model.preview.PlanPreview.NodeChange;
import org.clusterarium.model.preview.PlanPreview.NodeState;
import org.clusterarium.model.preview.Risk;
import org.clusterarium.model.text.WireNames;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.Quantities;

/** Shows a plan: its steps, what they carry, each node before and after, and what could go wrong. */
final class PlanReport {
    private final Jobs.Console console;
    private final Plan plan;
    private final PlanWords words;
    private final ClusterTopology now;

    /** @param now empty if no cluster was asked */
    PlanReport(Jobs.Console console, Plan plan, ClusterTopology now) {
        this.console = console;
        this.plan = plan;
        this.now = now;
        this.words = new PlanWords(Locale.ENGLISH, this::name);
    }

    /** The steps alone. */
    void steps() {
        console.tell(this::json, this::printSteps);
    }

    void whole(PreviewedPlan draft) {
        PlanPreview preview = draft.preview();
        console.tell(() -> json(draft, preview), () -> {
            boolean isExplained = plan.isEmpty() && !draft.notes().isEmpty();
            if (plan.kind() == PlanKind.FIX && isExplained) {
                console.out().println("Nothing can be repaired now without a person's decision:");
            } else if (plan.kind() != PlanKind.REBALANCE || !isExplained) {
                printSteps();
            }
            printFigures(preview);
            preview.nodes().stream()
                    .filter(NodeChange::isChanged)
                    .forEach(change -> console.out()
                            .printf(
                                    Locale.ROOT,
                                    "  %s: %s -> %s%s%n",
                                    name(change.node()),
                                    shape(change.before()),
                                    shape(change.after()),
                                    words.load(plan, change.node())
                                            .map(load -> "; " + load)
                                            .orElse("")));
            preview.risks().forEach(risk -> console.out().println(mark(risk) + " " + words.risk(risk)));
            draft.notes().forEach(note -> console.out().println("[NOTE] " + note));
        });
    }

    private static String mark(Risk risk) {
        return risk.level() == Risk.Level.LOW ? "[NOTE]" : "[WARNING]";
    }

    private void printSteps() {
        if (plan.isEmpty()) {
            console.out().println("Nothing to do.");
        }
        for (PlanStep step : plan.steps()) {
            console.out().println(text(step));
            if (step instanceof PlanStep.MoveSlots moved) {
                words.why(plan, moved.move()).ifPresent(why -> console.out().println("  Why: " + why));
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
            console.out()
                    .printf(
                            Locale.ROOT,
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

    private ObjectNode json() {
        ObjectNode json =
                new ObjectMapper().createObjectNode().put("kind", plan.kind().name());
        json.put("slots", plan.movedSlots().size());
        ArrayNode moves = json.putArray("moves");
        for (SlotMove move : plan.moves()) {
            ObjectNode told = moves.addObject()
                    .put("from", move.source().value())
                    .put("to", move.target().value())
                    .put("count", move.slots().size())
                    .put("slots", move.slots().toString());
            words.why(plan, move).ifPresent(why -> told.put("why", why));
        }
        plan.balance().ifPresent(balance -> put(json.putObject("balance"), balance));
        ArrayNode steps = json.putArray("steps");
        for (PlanStep step : plan.steps()) {
            steps.addObject().put("kind", WireNames.of(step)).put("text", text(step));
        }
        return json;
    }

    private ObjectNode json(PreviewedPlan draft, PlanPreview preview) {
        ObjectNode json = json().put("millis", preview.time().leastMillis())
                .put("mostMillis", preview.time().mostMillis());
        preview.movedKeys().ifPresent(keys -> json.put("keys", keys));
        preview.movedBytes().ifPresent(bytes -> json.put("bytes", bytes));
        ArrayNode nodes = json.putArray("nodes");
        for (NodeChange change : preview.nodes()) {
            ObjectNode node = nodes.addObject().put("id", change.node().value());
            put(node, "before", change.before());
            put(node, "after", change.after());
        }
        ArrayNode risks = json.putArray("risks");
        for (Risk risk : preview.risks()) {
            risks.addObject()
                    .put("level", risk.level().name())
                    .put("kind", WireNames.of(risk))
                    .put("text", words.risk(risk));
        }
        ArrayNode notes = json.putArray("notes");
        draft.notes().forEach(notes::add);
        return json;
    }

    private static void put(ObjectNode json, Balance balance) {
        ArrayNode masters = json.put("measure", balance.measure().name()).putArray("masters");
        for (Balance.Load load : balance.masters()) {
            masters.addObject()
                    .put("id", load.node().value())
                    .put("before", load.before())
                    .put("after", load.after())
                    .put("share", load.share());
        }
    }

    private static void put(ObjectNode json, String name, Optional<NodeState> shape) {
        shape.ifPresent(known -> {
            ObjectNode node = json.putObject(name).put("slots", known.slots().size());
            known.master().ifPresent(master -> node.put("master", master.value()));
            known.keys().ifPresent(keys -> node.put("keys", keys));
            known.bytes().ifPresent(bytes -> node.put("bytes", bytes));
        });
    }

    private String name(NodeId id) {
        return now.node(id)
                .map(ClusterNode::address)
                .filter(address -> !address.host().isEmpty())
                .or(() -> plan.node(id).map(PlannedNode::address))
                .map(NodeAddress::hostAndPort)
                .map(address -> address + " (" + id.shortForm() + "...)")
                .orElse(id.value());
    }
}
