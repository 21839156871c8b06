package org.clusterarium.model.deployment;

import java.util.List;

/** The Pub/Sub channels on which Sentinels publish. */
public final class SentinelChannels {
    /** The channel on monitored servers where each Sentinel announces its address and its current master ({@code sentinel.c}, SENTINEL_HELLO_CHANNEL). */
    public static final String HELLO = "__sentinel__:hello";

    /** Patterns for the events that a Sentinel publishes to its own clients, such as {@code +sdown}. */
    public static final List<String> EVENTS = List.of("+*", "-*");

    private SentinelChannels() {}
}
