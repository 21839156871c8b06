package org.clusterarium.model.topology;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * A dry-run check whether a server would accept a Sentinel's commands to become master or follow a new one ({@code sentinel.c}, sentinelSendSlaveOf).
 *
 * @param user the Sentinels' user on that server; empty if unknown
 * @param denied permissions that this user lacks, named as in ACL rules
 * @param missing commands that the server does not have under their usual names
 * @param isEmpty whether it is a replica without keys and without a link, while its master has keys
 * @param hidesRights whether the server does not tell who the Sentinels' user is, or what it may do
 */
public record PromotionCheck(
        String user, Set<String> denied, Set<String> missing, boolean isEmpty, boolean hidesRights) {
    /** Nothing was found that would hinder a Sentinel. */
    public static final PromotionCheck FINE = new PromotionCheck("", Set.of(), Set.of(), false);

    /** The server answers other commands, but did not answer this check. */
    public static final PromotionCheck UNANSWERED = new PromotionCheck("", Set.of(), Set.of(), false, true);

    /** The right to the channel on which Sentinels find each other. Without it, they count as disconnected from the server. */
    public static final String HELLO_CHANNEL = "&__sentinel__:hello";

    private static final Set<String> AROUND_SLAVEOF = Set.of("multi", "config|rewrite", "client|kill", "exec");

    public PromotionCheck {
        denied = Set.copyOf(denied);
        missing = Set.copyOf(missing);
    }

    /** The result at a server that hides no rights. */
    public PromotionCheck(String user, Set<String> denied, Set<String> missing, boolean isEmpty) {
        this(user, denied, missing, isEmpty, false);
    }

    /** Whether the denied rights keep the server from becoming the master. Without MULTI, it runs each command alone, so SLAVEOF does not fail with the others. */
    boolean deniesPromotion() {
        return denied.contains("multi") ? !AROUND_SLAVEOF.containsAll(denied) : !denied.isEmpty();
    }

    /** The denied rights as ACL SETUSER grants them, such as {@code +config|rewrite +slaveof}. */
    public String grant() {
        return denied.stream()
                .sorted()
                .map(right -> right.equals(HELLO_CHANNEL) ? right : "+" + right)
                .collect(Collectors.joining(" "));
    }
}
