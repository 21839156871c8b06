package org.clusterarium.model.operation;

/**
 * An operation that was still running when its application ended.
 *
 * @param state from its journal, with running steps marked as interrupted
 * @param startedMillis Unix time
 * @param recovery its current state in the cluster, and how to resume it or roll it back
 */
public record UnfinishedOperation(OperationState state, long startedMillis, Recovery recovery) {
    /** The operation's id; see {@link Operation#id()}. */
    public String id() {
        return state.operation().id();
    }
}
