package org.clusterarium.embeddednode.protocol.sentinel;

import org.jspecify.annotations.Nullable;

/** The timing settings of SENTINEL DEBUG, in its order, with their defaults in milliseconds. */
enum Timing {
    INFO_PERIOD(10_000),
    PING_PERIOD(1000),
    ASK_PERIOD(1000),
    PUBLISH_PERIOD(2000),
    DEFAULT_DOWN_AFTER(30_000),
    DEFAULT_FAILOVER_TIMEOUT(180_000),
    TILT_TRIGGER(2000),
    TILT_PERIOD(30_000),
    SLAVE_RECONF_TIMEOUT(10_000),
    MIN_LINK_RECONNECT_PERIOD(15_000),
    ELECTION_TIMEOUT(10_000),
    SCRIPT_MAX_RUNTIME(60_000),
    SCRIPT_RETRY_DELAY(30_000);

    private final long defaultMillis;

    Timing(long defaultMillis) {
        this.defaultMillis = defaultMillis;
    }

    long defaultMillis() {
        return defaultMillis;
    }

    /** Returns the name as SENTINEL DEBUG writes it, such as {@code INFO-PERIOD}. */
    String shownName() {
        return name().replace('_', '-');
    }

    /** The one of that name, in any case; null when there is none. */
    static @Nullable Timing named(String name) {
        for (Timing timing : values()) {
            if (timing.shownName().equalsIgnoreCase(name)) {
                return timing;
            }
        }
        return null;
    }
}
