package org.clusterarium.model.parse;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.topology.BusMessageType;

/**
 * What the program needs of CLUSTER INFO.
 *
 * @param ok its {@code cluster_state}
 * @param messagesSent since the start of the node, by type; types never sent are absent, and all are in servers before 4.0
 * @param usesRaft whether the node speaks Raft instead of gossip
 */
public record ClusterInfo(boolean ok, long currentEpoch, Map<BusMessageType, Long> messagesSent, boolean usesRaft) {
    private static final String WHAT = "CLUSTER INFO";

    /** @throws MalformedReplyException if a line is malformed or {@code cluster_state} is missing or unknown */
    public static ClusterInfo parse(String reply) {
        InfoReply info = InfoReply.parse(WHAT, reply);
        String state = info.text("cluster_state")
                .orElseThrow(() -> new MalformedReplyException(WHAT, 0, "no field cluster_state"));
        if (!state.equals("ok") && !state.equals("fail")) {
            throw new MalformedReplyException(
                    WHAT, 0, "cluster_state must be ok or fail, not " + MalformedReplyException.quoted(state));
        }
        Map<BusMessageType, Long> sent = new EnumMap<>(BusMessageType.class);
        for (BusMessageType type : BusMessageType.values()) {
            info.number("cluster_stats_messages_" + type.counterName() + "_sent")
                    .ifPresent(count -> sent.put(type, count));
        }
        return new ClusterInfo(
                state.equals("ok"),
                info.number("cluster_current_epoch").orElse(0),
                Collections.unmodifiableMap(sent),
                info.text("cluster_raft_role").isPresent());
    }
}
