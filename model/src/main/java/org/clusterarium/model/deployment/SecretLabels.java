package org.clusterarium.model.deployment;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Gives equal passwords equal labels: {@code (hidden)}, {@code (hidden-2)} and so on. A check can then compare the passwords of servers without seeing
 * them. Labels of different instances cannot be compared. Safe to call from any thread.
 */
public final class SecretLabels {
    static final String FIRST = "(hidden)";

    private final Map<String, String> byHash = new HashMap<>();

    public static boolean isLabel(String text) {
        return text.matches("\\(hidden(-[0-9]+)?\\)");
    }

    public String ofPassword(byte[] password) {
        return ofHash(hash(password));
    }

    /** The form in which an ACL has a password. */
    public static String hash(byte[] password) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM has SHA-256", e);
        }
    }

    /** @param hash SHA-256 of a password in hex, as ACL LIST shows it */
    synchronized String ofHash(String hash) {
        String next = byHash.isEmpty() ? FIRST : "(hidden-" + (byHash.size() + 1) + ")";
        return byHash.computeIfAbsent(hash, first -> next);
    }
}
