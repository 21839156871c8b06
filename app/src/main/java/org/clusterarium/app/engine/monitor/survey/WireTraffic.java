package org.clusterarium.app.engine.monitor.survey;

import java.util.OptionalLong;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;

/**
 * The total network bytes of a server, used to check its figures for slots and keys. Those can be a hundred times too high. They count what scripts read, and in a
 * transaction each reply again with all later ones (findings/slot-stats-overlook-the-busiest-slot.sh, findings/hot-keys-rank-a-counter-above-the-pages.sh).
 *
 * @param bytes cumulative bytes received and sent; empty if the server does not report them
 */
record WireTraffic(OptionalLong bytes) {
    static final NodeCommand QUESTION = NodeCommand.of("INFO", "stats");

    /** The two figures are not read at the same moment, so they may differ by this factor. */
    private static final long TOLERATED_FACTOR = 2;

    static WireTraffic of(NodeReply reply) {
        InfoReply info = InfoReply.of(reply);
        long in = info.number("total_net_input_bytes").orElse(-1);
        long out = info.number("total_net_output_bytes").orElse(-1);
        return new WireTraffic(in < 0 || out < 0 ? OptionalLong.empty() : OptionalLong.of(in + out));
    }

    /**
     * Returns by which factor a figure is too high; empty if it may be right.
     *
     * @param countedBytes what the server has counted for slots or keys between this reading and the later one
     */
    OptionalLong overstatement(WireTraffic later, long countedBytes) {
        long real = bytes.isPresent() ? later.bytes.orElse(0) - bytes.getAsLong() : 0;
        return real > 0 && countedBytes > TOLERATED_FACTOR * real
                ? OptionalLong.of(countedBytes / real)
                : OptionalLong.empty();
    }
}
