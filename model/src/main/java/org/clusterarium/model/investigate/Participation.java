package org.clusterarium.model.investigate;

import java.util.Map;
import java.util.Set;
import org.clusterarium.model.topology.NodeAddress;

/**
 * Which nodes answered an investigation.
 *
 * @param answered how many nodes contributed to the latest result
 * @param refusals why each of the remaining nodes did not answer
 * @param crowded nodes whose client list was skipped because it is very long, with their number of clients
 */
public record Participation(
        int asked, int answered, Map<NodeAddress, Refusal> refusals, Map<NodeAddress, Long> crowded) {
    /**
     * Why a node did not answer a query.
     *
     * @param user the ACL user that sent the query
     * @param rights missing permissions as ACL rules; empty if the cause is something else
     * @param reason the server's error message
     * @param unknownCommand the name of the command if the server does not have it; else empty
     */
    public record Refusal(String user, Set<String> rights, String reason, String unknownCommand) {
        /** The node does not answer at all. */
        public static final Refusal SILENT = new Refusal("", Set.of(), "", "");
    }
}
