package org.clusterarium.model.kubernetes;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A place in a Secret of Kubernetes. It never holds the value.
 *
 * @param key empty if the pod takes the whole Secret; {@link Use#choose} then picks the key
 */
public record SecretKey(String secret, String key) {
    /** What a value is needed for. */
    public enum Use {
        PASSWORD("(default-|redis-|valkey-)?password|auth", "(?!.*sentinel).*(pass|auth).*"),
        SENTINEL_PASSWORD(".*sentinel.*(pass|auth).*"),
        AUTHORITY("ca\\.(crt|pem)", "ca[-_.].*(?<!key)"),
        CERTIFICATE("(tls|client)\\.crt", "(?!ca[-_.]).*(\\.crt|\\.cert|cert\\.pem)"),
        PRIVATE_KEY("(tls|client)\\.key", "(?!ca[-_.]).*(\\.key|key\\.pem)");

        private final String[] patterns;

        Use(String... patterns) {
            this.patterns = patterns;
        }

        /** The key that has this value, by the usual names. Empty if none fits, or several fit equally. */
        public Optional<String> choose(Collection<String> keys) {
            return Stream.of(patterns)
                    .map(pattern -> keys.stream()
                            .filter(key -> key.toLowerCase(Locale.ROOT).matches(pattern))
                            .toList())
                    .filter(found -> found.size() == 1)
                    .map(List::getFirst)
                    .findFirst();
        }

        public boolean isForTls() {
            return this != PASSWORD && this != SENTINEL_PASSWORD;
        }
    }
}
