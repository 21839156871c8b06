package org.clusterarium.embeddednode.core;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a client has chosen with CLIENT TRACKING ON. Mutable, owned by the core. */
public final class TrackingMode {
    /** The CLIENT ID of the client that receives its invalidation messages; 0 for itself. */
    public long redirect;

    /** The client of {@link #redirect} is gone. */
    public boolean brokenRedirect;

    public boolean broadcast;
    public boolean optIn;
    public boolean optOut;

    /** Whether the client wants no messages about its own changes. */
    public boolean noLoop;

    /** CLIENT CACHING was sent: the next command is the exception of OPTIN or OPTOUT. */
    public boolean exception;

    /** The client's prefixes in broadcast mode, each with the keys that have changed in this step. */
    public final Map<byte[], Set<byte[]>> prefixes = new TreeMap<>(Arrays::compareUnsigned);
}
