package org.clusterarium.embeddednode.protocol.replication;

import org.clusterarium.embeddednode.core.LogLevel;

/** The phase of the master link while the TCP connection is being opened. */
final class ConnectingState implements MasterLinkState {
    private final MasterFollower follower;
    private final long sinceMillis;

    ConnectingState(MasterFollower follower) {
        this.follower = follower;
        this.sinceMillis = follower.nowMillis();
    }

    @Override
    public void received(byte[] bytes) {
        throw new IllegalStateException("Bytes from a master that is not connected");
    }

    @Override
    public void tick() {
        if (follower.timedOut(sinceMillis)) {
            follower.fail("Timeout connecting to the MASTER...");
        }
    }

    @Override
    public String roleName() {
        return "connecting";
    }

    @Override
    public void lost(String reason) {
        follower.log(LogLevel.WARNING, "Error condition on socket for SYNC: " + reason);
    }
}
