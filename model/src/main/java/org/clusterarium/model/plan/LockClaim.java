package org.clusterarium.model.plan;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.plan.Plan.PlanKind;

/**
 * A program's claim to be the only one that changes slots and members. The servers keep it as the name of a connection. Other releases read that name, so its
 * layout must stay.
 *
 * @param host empty if the program does not know the name of its computer
 * @param ticket tells claims apart; of two that are made at the same moment, the lower one wins
 */
public record LockClaim(String operation, String user, String host, long process, String ticket) {
    static final String PREFIX = "clusterarium-lock:";

    private static final Pattern NAME =
            Pattern.compile(PREFIX + "(asks|holds):([^:]*):([^:@]*)@([^:]*):([0-9]{1,18}):([^:]+)");
    private static final Pattern UNFIT = Pattern.compile("[^A-Za-z0-9._-]");

    /** Replaces the characters that the name of a connection cannot have. */
    public LockClaim {
        operation = fit(operation);
        user = fit(user);
        host = fit(host);
        ticket = fit(ticket);
    }

    private static String fit(String text) {
        return UNFIT.matcher(text).replaceAll("_");
    }

    /** The word for an operation of this kind in a claim. */
    public static String wordFor(PlanKind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a plan changes slots or members. A failover does not: it must be possible at any time. */
    public static boolean isNeededFor(Plan plan) {
        return switch (plan.kind()) {
            case CREATE, RESHARD, REBALANCE, ADD_NODE, REMOVE_NODE, REPLICATE, MIGRATION -> true;
            case ADD_SHARD, REMOVE_SHARD, REPLACE_HOST, SPREAD -> true;
            case FAILOVER, MAINTENANCE, IMPORT, BACKUP, CONFIGURE, PASSWORD, CERTIFICATES, SENTINEL -> false;
            case FIX, RESTORE, UNDO -> plan.steps().stream().anyMatch(step -> changesLayout(step, plan.steps()));
        };
    }

    /** Whether a repair must wait for the holder of the lock. An empty one does too: what it cannot repair may be that program's work in progress. */
    public static boolean delaysRepair(Plan repair) {
        return repair.isEmpty() || isNeededFor(repair);
    }

    private static boolean changesLayout(PlanStep step, List<PlanStep> all) {
        return switch (step) {
            case PlanStep.MoveSlots _, PlanStep.MoveKeys _, PlanStep.DeleteCopies _, PlanStep.DropCopies _ -> true;
            case PlanStep.AddSlots _, PlanStep.ClaimSlots _, PlanStep.YieldSlots _ -> true;
            case PlanStep.CloseSlots _, PlanStep.DeleteSlots _ -> true;
            case PlanStep.Meet _, PlanStep.Forget _, PlanStep.Reset _, PlanStep.Detach _ -> true;
            // outside a cluster, a failover includes pointing the replicas at the new master
            case PlanStep.Replicate _ -> all.stream().noneMatch(PlanStep.Failover.class::isInstance);
            default -> false;
        };
    }

    /**
     * The name of a connection that makes this claim.
     *
     * @param isHeld false while the program still looks for other claims
     */
    public String name(boolean isHeld) {
        return PREFIX
                + String.join(
                        ":", isHeld ? "holds" : "asks", operation, user + "@" + host, Long.toString(process), ticket);
    }

    /** The claim that a connection of this name makes; empty for any other connection. */
    static Optional<LockClaim> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new LockClaim(
                        parts.group(2), parts.group(3), parts.group(4), Long.parseLong(parts.group(5)), parts.group(6)))
                : Optional.empty();
    }
}
