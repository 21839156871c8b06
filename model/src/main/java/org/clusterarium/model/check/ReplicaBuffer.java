package org.clusterarium.model.check;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much may wait at a master for one of its replicas before the master hangs up ({@code client-output-buffer-limit}). What clients write during a full
 * copy waits there.
 *
 * @param bytes the smaller one of the two limits
 * @param text as the server has it, such as {@code slave 268435456 67108864 60}
 */
public record ReplicaBuffer(long bytes, String text) {
    /** What servers begin with for a minute; with less, the limit may be what ends a copy. */
    private static final long DEFAULT_BYTES = 64L << 20;

    private static final Pattern LIMITS =
            Pattern.compile("\\b(?:slave|replica) ([0-9]{1,18}) ([0-9]{1,18}) [0-9]{1,18}");

    /** Empty if there is no limit, or the server does not tell. */
    public static Optional<ReplicaBuffer> of(Map<String, String> settings) {
        Matcher limits = LIMITS.matcher(settings.getOrDefault(ConfigurationCheck.OUTPUT_LIMIT, ""));
        if (!limits.find()) {
            return Optional.empty();
        }
        long hard = Long.parseLong(limits.group(1));
        long soft = Long.parseLong(limits.group(2));
        long least = hard == 0 ? soft : soft == 0 ? hard : Math.min(hard, soft);
        return least == 0 ? Optional.empty() : Optional.of(new ReplicaBuffer(least, limits.group()));
    }

    boolean isSmall() {
        return bytes < DEFAULT_BYTES;
    }
}
