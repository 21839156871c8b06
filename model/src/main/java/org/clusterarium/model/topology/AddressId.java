package org.clusterarium.model.topology;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Derives node ids from addresses. Outside a cluster, a server's run id changes with every start, so only its address is stable. */
public final class AddressId {
    private AddressId() {}

    /** Always the same id for the same host and port. */
    public static NodeId of(NodeAddress address) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-1");
            byte[] hash = digest.digest(address.hostAndPort().getBytes(StandardCharsets.UTF_8));
            return new NodeId(HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime has SHA-1", e);
        }
    }
}
