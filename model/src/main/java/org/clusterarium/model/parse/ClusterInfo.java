package org.clusterarium.model.parse;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.clusterarium.model.parse.FieldReader.MalformedReplyException;
import org.clusterarium.model.topology.BusMessageType;

/**
 * CLUSTER INFO of one node. Counters that a server does not report are 0.
 *
 * @param ok its {@code cluster_state}
 * @param knownNodes all nodes in its table, dead and handshaking ones included
 * @param size masters with at least one slot
 * @param messagesSent since its start, by type; types never sent are absent, and all are in servers before 4.0
 * @param messagesReceived as {@code messagesSent}
 */
public record ClusterInfo(
        boolean ok,
        int slotsAssigned,
        int slotsOk,
        int slotsPfail,
        int slotsFail,
        int knownNodes,
        int size,
        long currentEpoch,
        long myEpoch,
        Map<BusMessageType, Long> messagesSent,
        Map<BusMessageType, Long> messagesReceived) {
    private static final String WHAT = "CLUSTER INFO";

    public ClusterInfo {
        messagesSent = copy(messagesSent);
        messagesReceived = copy(messagesReceived);
    }

    private static Map<BusMessageType, Long> counters(InfoReply info, String direction) {
        Map<BusMessageType, Long> counters = new EnumMap<>(BusMessageType.class);
        for (BusMessageType type : BusMessageType.values()) {
            info.number("cluster_stats_messages_" + type.counterName() + "_" + direction)
                    .ifPresent(count -> counters.put(type, count));
        }
        return counters;
    }

    private static Map<BusMessageType, Long> copy(Map<BusMessageType, Long> counters) {
        Map<BusMessageType, Long> copy = new EnumMap<>(BusMessageType.class);
        copy.putAll(counters);
        return Collections.unmodifiableMap(copy);
    }

    /** @throws MalformedReplyException if a line has no form or {@code cluster_state} is missing or unknown */
    public static ClusterInfo parse(String reply) {
        InfoReply info = InfoReply.parse(WHAT, reply);
        String state = info.text("cluster_state")
                .orElseThrow(() -> new MalformedReplyException(WHAT, 0, "no field cluster_state"));
        if (!state.equals("ok") && !state.equals("fail")) {
            throw new MalformedReplyException(
                    WHAT, 0, "cluster_state must be ok or fail, not " + MalformedReplyException.quoted(state));
        }
        return new ClusterInfo(
                state.equals("ok"),
                count(info, "cluster_slots_assigned"),
                count(info, "cluster_slots_ok"),
                count(info, "cluster_slots_pfail"),
                count(info, "cluster_slots_fail"),
                count(info, "cluster_known_nodes"),
                count(info, "cluster_size"),
                info.number("cluster_current_epoch").orElse(0),
                info.number("cluster_my_epoch").orElse(0),
                counters(info, "sent"),
                counters(info, "received"));
    }

    private static int count(InfoReply info, String name) {
        return (int) info.number(name).orElse(0);
    }
}
