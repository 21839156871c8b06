package org.clusterarium.embeddednode.core;

import java.util.List;
import java.util.function.Supplier;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.clusterarium.model.trace.TraceEvent;

/**
 * An action that a node asks its driver to carry out. The effects of a step run in order.
 * Data that must be on disk first (a vote, an acknowledged write with {@code appendfsync always}) precedes the message that announces it.
 */
public sealed interface Effect {
    /** Bytes for a client (replies, or the replication stream to a replica). The driver owns the array from now on. */
    record Reply(long client, byte[] bytes, int offset, int length) implements Effect {}

    /** Close a client, after everything written before has been sent. */
    record CloseClient(long client) implements Effect {}

    /**
     * The client is authenticated, or need not be. The driver informs its {@link org.clusterarium.embeddednode.resp.RequestDecoder}, which until then accepts only
     * small commands.
     */
    record ClientAuthenticated(long client) implements Effect {}

    /** The client became a subscriber, or stopped being one. This decides which output buffer limit applies. */
    record ClientSubscribes(long client, boolean subscribed) implements Effect {}

    /** Stop or resume reading from a client (it is blocked or paused). */
    record SuspendClient(long client, boolean suspended) implements Effect {}

    /** Connect to a peer's bus port. The source address is empty or an IP to bind to. */
    record OpenBusLink(long link, String ip, int busPort, String sourceIp) implements Effect {}

    record SendBus(long link, BusMessage message) implements Effect {}

    record CloseBusLink(long link) implements Effect {}

    /** Connect to a master's client port for replication. */
    record OpenMasterLink(long link, String host, int port, String sourceIp) implements Effect {}

    record SendMasterLink(long link, byte[] bytes) implements Effect {}

    record CloseMasterLink(long link) implements Effect {}

    /** Connect to another server's client port, to send keys there or to watch it. The source address is empty or an IP to bind to. */
    record OpenPeerLink(long link, String host, int port, String sourceIp) implements Effect {}

    record SendPeerLink(long link, byte[] bytes) implements Effect {}

    record ClosePeerLink(long link) implements Effect {}

    /**
     * Replace nodes.conf atomically before the next effect; a killed process leaves the old text or the new one. With fsync it also survives a machine crash.
     *
     * @param text built on demand, on the node's thread. The node's own entry is from this step; those of other nodes may be newer, because gossip would restore
     *     them
     */
    record SaveClusterConfig(Supplier<String> text, boolean fsync) implements Effect {}

    /** Append to the incremental AOF file (already RESP-encoded). The driver applies the fsync policy before it sends later replies. */
    record AppendAof(byte[] bytes) implements Effect {}

    /**
     * Start an image of the dataset that will become the RDB file {@code dir/dbfilename}. {@link ImagePart}s and {@link CompleteImage} follow, or
     * {@link AbandonImage}.
     * Only one image is written at a time, each with its own number.
     * Each part is answered by {@link Input.ImagePartWritten}, and the image by one {@link Input.ImageAnswered} once it is installed or has failed.
     */
    record BeginRdb(long image) implements Effect {}

    /** Begins the image that will be the base of the AOF: an RDB image or commands. See {@link BeginRdb}. */
    record BeginAof(long image, boolean asRdb, AofIncrement increment) implements Effect {}

    /** Where {@link AppendAof} writes once a new AOF base has been started. */
    enum AofIncrement {
        /** Writes go to a new increment of the current AOF, which stays valid whether or not the new base is completed. */
        CONTINUED,
        /** Writes go to an increment that replaces the current AOF together with the new base. It is discarded if the base is not completed. */
        AFTERWARDS,
        /** Nothing is appended: only the base changes. */
        NONE
    }

    /** The next bytes of an image. */
    record ImagePart(long image, byte[] bytes) implements Effect {}

    /**
     * The image is complete: sync it and put it in its place.
     *
     * @param blocking whether nothing else may happen in the node until that is done
     */
    record CompleteImage(long image, boolean blocking) implements Effect {}

    /** The image is no longer wanted; it is not answered. */
    record AbandonImage(long image) implements Effect {}

    /** Write the text as the configuration file (CONFIG REWRITE). Answered by {@link Input.ConfigFileAnswered}. */
    record RewriteConfigFile(String text) implements Effect {}

    /** Read the file of {@code aclfile}. Answered by {@link Input.AclFileRead}. */
    record ReadAclFile() implements Effect {}

    /** Replace the file of {@code aclfile} atomically. Answered by {@link Input.AclFileSaved}. */
    record SaveAclFile(String text) implements Effect {}

    /** Run a program of the user's: its path, then its arguments. Answered by {@link Input.ScriptStarted} and {@link Input.ScriptEnded}. */
    record RunScript(long script, List<String> command) implements Effect {}

    /** End a script as SIGKILL does. */
    record KillScript(long script) implements Effect {}

    /** The process must end with this exit code, after earlier effects are carried out. */
    record Exit(int code) implements Effect {}

    /** Read the AOF or the RDB file again. Answered by {@link Input.DatasetFound}, which is empty if they cannot be read. */
    record ReadDataset(boolean aof) implements Effect {}

    /** Block the node for a while, as DEBUG SLEEP does. */
    record Sleep(long micros) implements Effect {}

    /** A line for the log. */
    record Log(LogLevel level, String text) implements Effect {}

    /** An event for the visualization; ignored by drivers without observers. */
    record Trace(TraceEvent event) implements Effect {}
}
