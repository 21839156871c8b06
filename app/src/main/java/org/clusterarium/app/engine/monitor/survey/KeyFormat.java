package org.clusterarium.app.engine.monitor.survey;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.clusterarium.app.engine.time.Time;
import org.clusterarium.model.deployment.ClusterGateway;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.ReportedVersion;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.clusterarium.model.plan.PlanObstacle;
import org.clusterarium.model.plan.Reason;
import org.clusterarium.model.plan.RefusedException;
import org.clusterarium.model.topology.NodeAddress;

/**
 * The RDB format in which a server sends and accepts keys, according to its own replies.
 *
 * @param version that it reports
 * @param dumped the format from the trailer of a dump; empty before Redis 7.0, and if this user may not run the command
 */
public record KeyFormat(Optional<ReportedVersion> version, Optional<RdbVersions> dumped) {
    /** The command that reveals the format. It changes nothing and reads no key, but its reply has the same trailer as that of DUMP. */
    public static final NodeCommand QUESTION = NodeCommand.of("FUNCTION", "DUMP");

    /** The format of a server that has not answered. */
    public static final KeyFormat UNKNOWN = new KeyFormat(Optional.empty(), Optional.empty());

    /** @param dump the answer to {@link #QUESTION} */
    public static KeyFormat of(InfoReply info, NodeReply dump) {
        Optional<ReportedVersion> version = ReportedVersion.of(info);
        // ignore the dump of this program's Java node: it reads newer formats than it writes
        boolean isJavaNode = version.filter(own -> own.product() == ReportedVersion.Product.CLUSTERARIUM)
                .isPresent();
        return new KeyFormat(
                version,
                dump instanceof NodeReply.Text payload && !isJavaNode
                        ? RdbVersions.ofDump(payload.bytes())
                        : Optional.empty());
    }

    /** Asks servers, and blocks. */
    public static Map<NodeAddress, KeyFormat> ask(ClusterGateway gateway, List<NodeAddress> servers) {
        return NodeQueries.each(
                Time.REAL,
                servers,
                server -> gateway.sendAll(server, List.of(NodeCommand.of("INFO", "server"), QUESTION))
                        .thenApply(replies -> of(InfoReply.of(replies.get(0)), replies.get(1)))
                        .exceptionally(silent -> UNKNOWN));
    }

    /**
     * Asks the servers, and blocks.
     *
     * @throws RefusedException naming the first target that cannot read keys of the source
     */
    public static void require(ClusterGateway gateway, NodeAddress source, List<NodeAddress> targets) {
        Map<NodeAddress, KeyFormat> formats =
                ask(gateway, Stream.concat(Stream.of(source), targets.stream()).toList());
        KeyFormat writer = formats.getOrDefault(source, UNKNOWN);
        for (NodeAddress target : targets) {
            KeyFormat reader = formats.getOrDefault(target, UNKNOWN);
            if (reader.cannotRead(writer, RdbVersions::acceptsKeysOf)) {
                Reason why = Reason.of(
                        PlanObstacle.KEYS_TOO_NEW,
                        source.hostAndPort(),
                        writer.name(),
                        target.hostAndPort(),
                        reader.name());
                throw new RefusedException(
                        why.text() + ". Try clusterarium migrate, which also copies between versions.", why);
            }
        }
    }

    /** Returns the format that the server reported, or else the one that its version is known to write. */
    public Optional<RdbVersions> known() {
        return dumped.or(() -> version.flatMap(RdbVersions::of));
    }

    /**
     * Whether this server may be unable to read what the writer writes. False if one of them reports neither format nor version.
     *
     * @param reads compares the reader's format with the writer's
     */
    public boolean cannotRead(KeyFormat writer, BiPredicate<RdbVersions, RdbVersions> reads) {
        if (known().isPresent() && writer.known().isPresent()) {
            return !reads.test(known().get(), writer.known().get());
        }
        return version.flatMap(own -> writer.version.filter(other -> !RdbVersions.proves(own, other, reads)))
                .isPresent();
    }

    /** Returns a name for messages, such as {@code Redis 8.8.0}, or {@code RDB 14} if the server hides its version. */
    public String name() {
        return version.map(ReportedVersion::toString)
                .or(() -> dumped.map(format -> "RDB " + format.written()))
                .orElse("?");
    }
}
