package org.clusterarium.app.engine.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.kubernetes.KubeRight;
import org.clusterarium.model.kubernetes.KubeTarget;
import org.clusterarium.model.kubernetes.SecretKey;
import tools.jackson.databind.JsonNode;

/** Reads the Secrets that the user has agreed to, and no others. Their values stay in memory. Thread-safe. */
final class AgreedSecrets {
    /** They are read again after this time, because passwords and certificates are renewed. */
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final KubeApi api;
    private final KubeTarget target;
    private final Map<String, Read> byName = new HashMap<>();

    private record Read(Map<String, String> data, long timeNanos) {}

    AgreedSecrets(KubeApi api, KubeTarget target) {
        this.api = api;
        this.target = target;
    }

    /** Blocks. Empty if the user has not agreed, or no key of the Secret has such a value. */
    synchronized Optional<String> read(SecretKey.Use use) throws TroubleException {
        SecretKey place = target.secrets().get(use);
        if (place == null) {
            return Optional.empty();
        }
        Map<String, String> data = data(place.secret());
        return (place.key().isEmpty() ? use.choose(data.keySet()) : Optional.of(place.key()))
                .map(data::get)
                // a shell drops the line end of a file too
                .map(value -> new String(Base64.getMimeDecoder().decode(value), UTF_8).replaceFirst("[\\r\\n]+$", ""));
    }

    private Map<String, String> data(String name) throws TroubleException {
        Read known = byName.get(name);
        if (known == null || System.nanoTime() - known.timeNanos() > FRESH_NANOS) {
            try {
                JsonNode secret = api.get(
                        KubeApi.path(target.namespace(), "secrets", name),
                        new KubeRight("get", "secrets/" + name, target.namespace()));
                known = new Read(PodJson.texts(secret.path("data")), System.nanoTime());
            } catch (IOException e) {
                throw KubeApi.trouble(e);
            }
            byName.put(name, known);
        }
        return known.data();
    }
}
