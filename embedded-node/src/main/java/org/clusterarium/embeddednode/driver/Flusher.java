package org.clusterarium.embeddednode.driver;

import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Flushes sockets at the end of each event loop turn, after writing the AOF ({@code beforeSleep}). Many clients thus share one disk write, and no write is
 * acknowledged before it is in the AOF.
 */
final class Flusher {
    private final Executor endOfTurn;
    private final Runnable beforeSockets;
    private List<Channel> waiting = new ArrayList<>();
    private List<Channel> spare = new ArrayList<>();
    private boolean scheduled;

    Flusher(Executor endOfTurn, Runnable beforeSockets) {
        this.endOfTurn = endOfTurn;
        this.beforeSockets = beforeSockets;
    }

    /** The channel has something to send. Adding it more than once does no harm. */
    void add(Channel channel) {
        int size = waiting.size();
        if (size == 0 || waiting.get(size - 1) != channel) {
            waiting.add(channel);
        }
        schedule();
    }

    /** Schedules a flush at the end of this turn, even if only the AOF has data. */
    void schedule() {
        if (!scheduled) {
            scheduled = true;
            endOfTurn.execute(this::flush);
        }
    }

    /** Writes the AOF and flushes the sockets immediately. */
    void flush() {
        scheduled = false;
        beforeSockets.run();
        List<Channel> now = waiting;
        waiting = spare;
        spare = now;
        for (Channel channel : now) {
            channel.flush();
        }
        now.clear();
    }
}
