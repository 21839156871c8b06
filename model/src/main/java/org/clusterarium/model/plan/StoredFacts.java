package org.clusterarium.model.plan;

import java.util.List;

/**
 * Facts about a deployment that come from this program's files, because its servers cannot report them.
 *
 * @param operations that were begun on these servers and have not ended, the newest first
 * @param missingReplicas {@code host:port} of replicas outside a cluster that were seen earlier and do not answer now
 * @param otherMasters {@code host:port} of servers outside a cluster that were seen earlier, and are masters of their own now
 */
public record StoredFacts(List<OpenJournal> operations, List<String> missingReplicas, List<String> otherMasters) {
    public static final StoredFacts NONE = new StoredFacts(List.of(), List.of(), List.of());

    public StoredFacts {
        operations = List.copyOf(operations);
        missingReplicas = List.copyOf(missingReplicas);
        otherMasters = List.copyOf(otherMasters);
    }

    /**
     * The journal of an operation that has not ended.
     *
     * @param isUnderWay whether a process still works on the operation
     */
    public record OpenJournal(String fileName, boolean isUnderWay) {}
}
