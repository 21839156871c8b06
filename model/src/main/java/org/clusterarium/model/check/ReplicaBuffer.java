package org.clusterarium.model.check;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A master's {@code client-output-buffer-limit} for replicas, above which it disconnects one. Writes during a full sync accumulate in that buffer.
 *
 * @param bytes the smaller of the hard and the soft limit
 * @param text the setting as the server reports it, such as {@code slave 268435456 67108864 60}
 */
public record ReplicaBuffer(long bytes, String text) {
    /** The default soft limit, allowed for one minute. A smaller limit may be what aborts a full sync. */
    private static final long DEFAULT_BYTES = 64L << 20;

    private static final Pattern LIMITS =
            Pattern.compile("\\b(?:slave|replica) ([0-9]{1,18}) ([0-9]{1,18}) [0-9]{1,18}");

    /** Parses the limit from a server's settings; empty if there is no limit or it is unknown. */
    public static Optional<ReplicaBuffer> of(Map<String, String> settings) {
        Matcher limits = LIMITS.matcher(settings.getOrDefault(ConfigurationCheck.OUTPUT_LIMIT, ""));
        if (!limits.find()) {
            return Optional.empty();
        }
        long hard = Long.parseLong(limits.group(1));
        long soft = Long.parseLong(limits.group(2));
        long smallest = hard == 0 ? soft : soft == 0 ? hard : Math.min(hard, soft);
        return smallest == 0 ? Optional.empty() : Optional.of(new ReplicaBuffer(smallest, limits.group()));
    }

    boolean isSmall() {
        return bytes < DEFAULT_BYTES;
    }
}
