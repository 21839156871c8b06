package org.clusterarium.model.migration;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;
import org.clusterarium.model.parse.KnownDefect;
import org.clusterarium.model.parse.ReportedVersion;

/** A command that some servers do not always replicate, although it has changed a key. A cheap question to both sides shows that change. */
public enum SilentChange {
    XDELEX(KnownDefect.DELREF_UNREPLICATED),
    XAUTOCLAIM(KnownDefect.CONSUMER_UNREPLICATED_BY_REDIS, KnownDefect.CONSUMER_UNREPLICATED_BY_VALKEY),
    BITFIELD(KnownDefect.GROWTH_UNREPLICATED_BY_REDIS, KnownDefect.GROWTH_UNREPLICATED_BY_VALKEY);

    private static final List<String> GROUP_FIELDS = List.of("name", "consumers", "pending");

    private final Set<KnownDefect> defects;

    SilentChange(KnownDefect... defects) {
        this.defects = Set.of(defects);
    }

    /** Whether one of these servers has the defect. Servers that hide their version may have it. */
    public boolean affects(List<ReportedVersion> versions) {
        return versions.isEmpty()
                || defects.stream().anyMatch(defect -> versions.stream().anyMatch(defect::affects));
    }

    /** How often a server has run the command; empty if it has not answered INFO commandstats. */
    public OptionalLong calls(InfoReply commandStats) {
        return commandStats.fields().isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(commandStats
                        .part("cmdstat_" + name().toLowerCase(Locale.ROOT), "calls")
                        .orElse(0));
    }

    /** The type of the keys that it changes. */
    public String type() {
        return this == BITFIELD ? "string" : "stream";
    }

    public NodeCommand question(Key key) {
        return this == BITFIELD ? NodeCommand.of("STRLEN", key) : NodeCommand.of("XINFO", "GROUPS", key);
    }

    /** Whether the replies to {@link #question} show such a change. Both must be no errors. */
    public boolean isShownBy(NodeReply source, NodeReply target) {
        return source instanceof NodeReply.Int length && target instanceof NodeReply.Int copied
                ? length.value() > copied.value()
                : !groups(source).equals(groups(target));
    }

    /** Leaves out the fields that differ between versions. */
    private static List<NodeReply> groups(NodeReply reply) {
        return reply.items().stream()
                .map(NodeReply::fields)
                .flatMap(group -> GROUP_FIELDS.stream().map(field -> group.getOrDefault(field, new NodeReply.Nil())))
                .toList();
    }
}
