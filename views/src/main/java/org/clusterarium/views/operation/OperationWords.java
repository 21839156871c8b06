package org.clusterarium.views.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.plan.Plan.SlotMove;
import org.clusterarium.model.plan.PlanStep;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.SentinelStep;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.NodeNaming;
import org.clusterarium.model.topology.SlotRange;
import org.clusterarium.model.topology.SlotSet;
import org.clusterarium.views.words.FindingWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.PlanWords;
import org.clusterarium.views.words.Quantities;

/** Steps, amounts and names of operations in the words of the window. */
final class OperationWords {
    private static final Pattern NODE_ID = Pattern.compile("\\b[0-9a-f]{" + NodeId.LENGTH + "}\\b");
    private static final int MAX_RANGES = 4;
    private static final int MAX_CHANGES = 5;

    private final Messages messages;
    private final Quantities quantities;
    private final NodeNaming names;
    private final PlanWords plans;

    /** @param names what nodes are called */
    OperationWords(Messages messages, NodeNaming names) {

        this.messages = messages;
        this.names = names;
        plans = new PlanWords(messages.locale(), names);
        quantities = new Quantities(messages.locale());
    }

    String get(String key, Object... arguments) {
        return messages.get(key, arguments);
    }

    Locale locale() {
        return messages.locale();
    }

    String name(NodeId node) {
        return names.of(node);
    }

    String name(NodeAddress address) {
        return names.ofAddress(address);
    }

    String names(List<NodeId> nodes) {
        return nodes.stream().map(names::of).collect(Collectors.joining(", "));
    }

    /** Why a step failed, with short names instead of the node ids in the servers' replies. */
    String failure(Reason reason) {
        return NODE_ID.matcher(reason(reason)).replaceAll(id -> Matcher.quoteReplacement(name(new NodeId(id.group()))));
    }

    String count(long value) {
        return quantities.count(value);
    }

    String bytes(long value) {
        return quantities.bytes(value);
    }

    /** The first few ranges, and how many more there are. */
    String slots(SlotSet slots) {
        return slots(slots, MAX_RANGES);
    }

    /** Lists the first ranges up to a limit, and how many more there are. */
    String slots(SlotSet slots, int maxRanges) {
        List<SlotRange> ranges = slots.ranges();
        String first =
                ranges.stream().limit(maxRanges).map(OperationWords::range).collect(Collectors.joining(", "));
        return ranges.size() <= maxRanges ? first : get("ranges.more", first, ranges.size() - maxRanges);
    }

    private static String range(SlotRange range) {
        return range.first() == range.last() ? "" + range.first() : range.first() + "–" + range.last();
    }

    /** At least in whole seconds: tenths would suggest more precision than an estimate has. */
    String timeLeft(long millis) {
        return millis < 10_000 ? Math.max(1, Math.round(millis / 1e3)) + " s" : duration(millis);
    }

    String duration(long millis) {
        return quantities.duration(millis);
    }

    /** What a step does or waits for. */
    String step(PlanStep step) {
        return plans.step(step);
    }

    /** What a plan changes, in a few lines: the moves in one, who joins, and then the other changes without their preparations. */
    List<String> gist(Plan plan) {
        List<String> lines = new ArrayList<>();
        if (!plan.moves().isEmpty()) {
            int slots = plan.movedSlots().size();
            lines.add(get(
                    "confirm.moves",
                    get("summary.slots", slots, count(slots)),
                    few(plan.moves().stream().map(SlotMove::source)),
                    few(plan.moves().stream().map(SlotMove::target))));
        }
        if (!plan.newcomers().isEmpty()) {
            lines.add(get("confirm.joins", few(plan.newcomers().stream().map(Plan.PlannedNode::id))));
        }
        plan.steps().stream().filter(OperationWords::hasOwnLine).map(this::step).forEach(lines::add);
        if (lines.isEmpty()) {
            plan.steps().stream().map(this::step).forEach(lines::add);
        }
        return lines.size() <= MAX_CHANGES
                ? lines
                : Stream.concat(
                                lines.stream().limit(MAX_CHANGES),
                                Stream.of(get("confirm.more", lines.size() - MAX_CHANGES)))
                        .toList();
    }

    private static boolean hasOwnLine(PlanStep step) {
        return switch (step) {
            case PlanStep.MoveSlots _,
                    PlanStep.Meet _,
                    PlanStep.SetConfigEpoch _,
                    PlanStep.CopyFunctions _,
                    PlanStep.AwaitAgreement _,
                    PlanStep.AwaitReplica _,
                    PlanStep.AwaitClients _,
                    PlanStep.AwaitReturn _,
                    PlanStep.VerifyRestart _,
                    SentinelStep.Prefer _ -> false;
            default -> true;
        };
    }

    private String few(Stream<NodeId> nodes) {
        return new FindingWords(locale(), names, MAX_CHANGES)
                .nodes(nodes.distinct().toList());
    }

    Optional<String> why(Plan plan, SlotMove move) {
        return plans.why(plan, move);
    }

    String pace(OperationPace pace) {
        if (pace.slotsPerSecond() > 0) {
            return get("pace.slots", count(pace.slotsPerSecond()));
        }
        return pace.isLimited() ? get("pace.limited", quantities.brief(pace.keysPerSecond())) : get("pace.full");
    }

    String kind(Plan plan) {
        return plans.kind(plan.kind());
    }

    String obstacle(Obstacle obstacle) {
        return get("obstacle." + obstacle.name().toLowerCase(Locale.ROOT));
    }

    String problem(StagingProblem problem) {
        String key = "problem." + problem.kind().name().toLowerCase(Locale.ROOT);
        String detail = problem.reason().map(this::failure).orElse("");
        return detail.isEmpty() ? get(key) : get(key) + " " + detail;
    }

    String reason(Reason reason) {
        return plans.reason(reason);
    }

    String reasons(List<Reason> reasons) {
        return reasons.stream().map(this::reason).collect(Collectors.joining(get("separator")));
    }

    /** The amounts of a plan in one line. */
    String summary(StagedPlan plan, OperationPace pace) {
        SlotSet moved = plan.plan().movedSlots();
        if (moved.isEmpty()) {
            return get("summary.steps", plan.plan().steps().size());
        }
        String slots = get("summary.slots", moved.size(), count(moved.size()));
        String keys = plan.preview().movedKeys().isPresent()
                ? " · " + movedKeys(plan.preview().movedKeys().getAsLong())
                : "";
        String bytes = plan.preview().movedBytes().isPresent()
                ? " · " + bytes(plan.preview().movedBytes().getAsLong())
                : "";
        return slots + keys + bytes + " · " + quantities.duration(plan.time(pace));
    }

    private String movedKeys(long keys) {
        return get("summary.keys", count(keys), keys);
    }
}
