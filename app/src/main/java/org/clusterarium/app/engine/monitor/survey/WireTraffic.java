package org.clusterarium.app.engine.monitor.survey;

import java.util.OptionalLong;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.parse.InfoReply;

/**
 * What a server has really received and sent. Its figures for slots and keys can be a hundred times as high: they count what scripts read, and in a
 * transaction each reply again with all later ones (findings/slot-stats-overlook-the-busiest-slot.sh, findings/hot-keys-rank-a-counter-above-the-pages.sh).
 *
 * @param bytes since it counts; empty if it does not tell
 */
record WireTraffic(OptionalLong bytes) {
    static final NodeCommand QUESTION = NodeCommand.of("INFO", "stats");

    /** Both figures are not taken at the same moment, so they may differ that much. */
    private static final long TOLERATED_FACTOR = 2;

    static WireTraffic of(NodeReply reply) {
        InfoReply info = InfoReply.of(reply);
        long in = info.number("total_net_input_bytes").orElse(-1);
        long out = info.number("total_net_output_bytes").orElse(-1);
        return new WireTraffic(in < 0 || out < 0 ? OptionalLong.empty() : OptionalLong.of(in + out));
    }

    /**
     * How many times too high a figure is; empty if it may be right.
     *
     * @param countedBytes what the server has counted for slots or keys between this look and the later one
     */
    OptionalLong overstatement(WireTraffic later, long countedBytes) {
        long real = bytes.isPresent() ? later.bytes.orElse(0) - bytes.getAsLong() : 0;
        return real > 0 && countedBytes > TOLERATED_FACTOR * real
                ? OptionalLong.of(countedBytes / real)
                : OptionalLong.empty();
    }
}
