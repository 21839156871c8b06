package org.clusterarium.app.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import org.clusterarium.app.cli.operation.PreviewedPlan;
import org.clusterarium.app.cli.operation.SlotMoveCommand;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.plan.ReshardPlanner;
import org.clusterarium.model.plan.ReshardPlanner.ReshardRequest;
import org.clusterarium.model.topology.HashSlot;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code cluster reshard}. */
@Command(
        name = "reshard",
        description = {
            "Moves slots with their keys to a master.",
            "Ctrl-C stops at a safe point. 'cluster resume' then continues or goes back."
        })
public final class ReshardCommand extends SlotMoveCommand {
    @Mixin
    private final Seeds seeds = new Seeds();

    @Option(
            names = {"--to", "--cluster-to"},
            paramLabel = "NODE",
            required = true,
            description = "The master that gets the slots.")
    private String to = "";

    @ArgGroup(exclusive = true, multiplicity = "1")
    @SuppressWarnings("NullAway.Init")
    private SlotSelection selection;

    @Override
    protected ConnectionRequest servers() {
        Amount amount = selection.amount;
        if (amount != null && (amount.slots < 1 || amount.slots > HashSlot.COUNT)) {
            throw usageError("--slots must be 1 to " + HashSlot.COUNT + ", not " + amount.slots);
        }
        return request(seeds.all);
    }

    @Override
    protected boolean movesSlots() {
        return true;
    }

    @Override
    protected PreviewedPlan plan(Surveyed cluster) {
        NodeId target = cluster.node(to);
        Amount amount = selection.amount;
        if (amount != null) {
            List<NodeId> sources = amount.from.contains("all")
                    ? List.of()
                    : amount.from.stream().map(cluster::node).toList();
            return cluster.with(
                    ReshardPlanner.plan(cluster.picture(), new ReshardRequest.Number(target, amount.slots, sources)));
        }
        Plan plan = ReshardPlanner.plan(cluster.picture(), new ReshardRequest.Chosen(target, selection.chosen));
        SlotSet alreadyOwned = selection.chosen.minus(plan.movedSlots());
        String alreadyOwnedNote =
                Reason.of(PlanObstacle.OWNS_ALREADY, to, alreadyOwned).text();
        if (plan.isEmpty()) {
            throw new RefusedException(PlanObstacle.OWNS_ALREADY, to, alreadyOwned);
        }
        return cluster.with(plan, alreadyOwned.isEmpty() ? List.of() : List.of(alreadyOwnedNote));
    }

    /** The slots to move: either a number of slots or explicit ranges. */
    static final class SlotSelection {
        @ArgGroup(exclusive = false)
        private @Nullable Amount amount;

        @Option(
                names = "--slot-ranges",
                paramLabel = "SLOTS",
                converter = Slots.class,
                description = "These slots, such as 0-99,5000. Without --from.")
        private SlotSet chosen = SlotSet.EMPTY;
    }

    /** A number of slots to move, and the masters to take them from. */
    static final class Amount {
        @Option(
                names = {"--slots", "--cluster-slots"},
                paramLabel = "NUMBER",
                required = true,
                description = "The number of slots.")
        private int slots;

        @Option(
                names = {"--from", "--cluster-from"},
                paramLabel = "NODE",
                split = ",",
                description = "Masters that give the slots, by id or address (default: all others).")
        private List<String> from = new ArrayList<>();
    }

    /** Parses slot numbers and ranges, such as {@code 0-99,5000}. */
    static final class Slots implements ITypeConverter<SlotSet> {
        @Override
        public SlotSet convert(String text) {
            SlotSet slots;
            try {
                slots = SlotSet.parse(text);
            } catch (IllegalArgumentException unreadable) {
                throw new TypeConversionException(
                        "'" + unreadable.getMessage() + "' is no slot from 0 to 16383, nor a range such as 0-99");
            }
            if (slots.isEmpty()) {
                throw new TypeConversionException("no slots are named");
            }
            return slots;
        }
    }
}
