package org.clusterarium.embeddednode.protocol.replication;

import org.clusterarium.embeddednode.core.Client;

/** A client that introduced itself as replica with REPLCONF, and after PSYNC receives the stream. */
final class AttachedReplica {
    final Client client;
    int listeningPort;
    String announcedIp = "";
    boolean understandsNewIds;
    boolean online;
    long acknowledgedOffset;
    long acknowledgedAtMillis;

    AttachedReplica(Client client) {
        this.client = client;
    }

    /** The IP that the replica announced, or else the one it connects from. */
    String ip() {
        String address = client.remoteAddress();
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? address : address.substring(0, colon);
        return announcedIp.isEmpty() ? host : announcedIp;
    }

    /** {@code ip:port} for the log ({@code replicationGetSlaveName}). */
    String name() {
        return ip() + ":" + (listeningPort == 0 ? "<unknown-replica-port>" : Integer.toString(listeningPort));
    }

    long lagSeconds(long nowMillis) {
        return (nowMillis - acknowledgedAtMillis) / 1000;
    }
}
