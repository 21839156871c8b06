package org.clusterarium.model.deployment;

import java.time.Instant;

/**
 * The certificate that a server has presented in a handshake.
 *
 * @param identity its issuer and serial number
 * @param seenMillis the time of the handshake
 */
public record ServerCertificate(String identity, long endMillis, long seenMillis) {
    private static final long NOTICE_MILLIS = 30L * 24 * 60 * 60 * 1_000;

    /** Whether it ends within 30 days, or has ended. */
    public boolean endsSoon() {
        return endMillis - seenMillis <= NOTICE_MILLIS;
    }

    /** The day of its end in UTC, such as {@code 2031-05-17}. */
    public String lastDay() {
        return Instant.ofEpochMilli(endMillis).toString().split("T", 2)[0];
    }
}
