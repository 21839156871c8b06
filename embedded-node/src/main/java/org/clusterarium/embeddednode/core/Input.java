package org.clusterarium.embeddednode.core;

import java.util.List;
import org.clusterarium.embeddednode.protocol.bus.BusMessage;
import org.jspecify.annotations.Nullable;

/**
 * Everything that can happen to a node. A driver turns sockets, timers and files into inputs; {@link NodeCore#step} answers with {@link Effect}s. Clients and
 * inbound links are numbered by the driver with negative numbers, outbound links (bus, master and peer links, each kind counted separately) by the core with
 * positive ones; a number is never used twice. A peer link is a client connection that the node opens to another server, as a Sentinel and MIGRATE do.
 */
public sealed interface Input {
    /** Time has passed. The driver sends one at least every 100 ms; the core decides which of its timers are due. */
    record Tick() implements Input {}

    /** A client connected. Addresses are {@code ip:port}. */
    record ClientOpened(long client, String remoteAddress, String localAddress) implements Input {}

    /** Whole commands parsed from one read of a client, in order: argument vectors with the command name first, never empty. */
    record ClientCommands(long client, List<byte[][]> commands) implements Input {}

    /** The client broke RESP; it gets the error ({@code ERR Protocol error: …}, without dash) and is closed after the commands before it. */
    record ClientProtocolError(long client, String error) implements Input {}

    record ClientClosed(long client) implements Input {}

    /** A peer connected to our bus port. Addresses are IP texts without port. */
    record BusAccepted(long link, String remoteIp, String localIp) implements Input {}

    /** An outbound link asked for with {@link Effect.OpenBusLink} is connected. */
    record BusConnected(long link, String localIp) implements Input {}

    /** A whole, well-formed message arrived. */
    record BusReceived(long link, BusMessage message) implements Input {}

    /** A link was closed by the peer or the network, or could not be opened. Not sent for links that the core closed. */
    record BusClosed(long link) implements Input {}

    /** The connection asked for with {@link Effect.OpenMasterLink} is up. */
    record MasterLinkConnected(long link) implements Input {}

    /** Raw bytes from the master, in order, in any slicing. The core takes ownership of the array. */
    record MasterLinkReceived(long link, byte[] bytes) implements Input {}

    /** The master link broke or could not be opened. */
    record MasterLinkClosed(long link, String reason) implements Input {}

    /** The connection asked for with {@link Effect.OpenPeerLink} is up; the local address is an IP text without port. */
    record PeerLinkConnected(long link, String localIp) implements Input {}

    /** Raw bytes from the other server, in order, in any slicing. */
    record PeerLinkReceived(long link, byte[] bytes) implements Input {}

    /** The connection broke or could not be opened. Not sent for links that the core closed. */
    record PeerLinkClosed(long link, String reason) implements Input {}

    /** A Sentinel's script of {@link Effect.RunScript} runs as that process. Not sent for one that could not be started. */
    record ScriptStarted(long script, long processId) implements Input {}

    /** A Sentinel's script has ended. Exit code 2 means that it could not be started; a code above 128 stands for a signal. */
    record ScriptEnded(long script, int exitCode) implements Input {}

    /** The process was asked to end (SIGTERM): same as SHUTDOWN without arguments. */
    record ShutdownRequested() implements Input {}

    /**
     * What the node's files hold. Given before any other input, when there is anything to load, and after {@link Effect.ReadDataset}; errors in it lead to
     * {@link Effect.Exit}.
     */
    record DatasetFound(StoredDataset dataset) implements Input {}

    /** A part of an image is written: the next one may come. */
    record ImagePartWritten(long image) implements Input {}

    /** The image of {@link Effect.BeginRdb} or {@link Effect.BeginAof} is installed, or has failed and left nothing behind. {@code failure} is null on success. */
    record ImageAnswered(long image, @Nullable String failure) implements Input {}

    /** The AOF's write status changed. With a {@code failure}, the last {@link Effect.AppendAof} is not on disk and will be retried; null means writes work again. */
    record AofWritten(@Nullable String failure) implements Input {}

    /** What the file of {@code aclfile} holds; null with the problem when it cannot be read. One answer per effect, in order. */
    record AclFileRead(@Nullable String text, String problem) implements Input {}

    /** The file of {@code aclfile} was replaced, or could not be: the problem is then not empty. */
    record AclFileSaved(String problem) implements Input {}

    /** The result of {@link Effect.RewriteConfigFile}. With a {@code failure}, the file is unchanged. One answer per effect, in order. */
    record ConfigFileAnswered(@Nullable String failure) implements Input {}
}
