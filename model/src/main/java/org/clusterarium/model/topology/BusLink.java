package org.clusterarium.model.topology;

/**
 * A connection of the cluster bus as one of its ends describes it (CLUSTER LINKS, since redis 7.0). Two nodes have two of them, one in each direction.
 *
 * @param peer the node at the other end
 * @param outgoing whether this end made it, and sends its PINGs over it
 * @param createdMillis when it was made, by the clock of the reporting node
 * @param waitingBytes messages in the send buffer that the other end has not taken yet
 */
public record BusLink(NodeId peer, boolean outgoing, long createdMillis, long waitingBytes) {}
