package org.clusterarium.app.engine.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.Config;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.clusterarium.model.text.Failures;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the credential plugin of a kubeconfig. The library would read its messages as a part of its answer, so that a mere warning makes the login fail, and
 * the user never sees the address at which to log in.
 */
final class CredentialPlugin {
    /** The user may have to log in with a browser. */
    private static final long TIMEOUT_MINUTES = 5;

    private CredentialPlugin() {}

    /**
     * Gives the configuration the token or the certificate that the plugin prints. Blocks.
     *
     * @param kubeconfig a command with a relative path starts from its folder
     * @throws UncheckedIOException if it gives neither; the message has nothing of its answer
     */
    static void logIn(ExecConfig plugin, File kubeconfig, Config config) {
        try {
            JsonNode status = run(plugin, kubeconfig).path("status");
            String token = PodJson.text(status, "token");
            String key = PodJson.text(status, "clientKeyData");
            if (token.isEmpty() && key.isEmpty()) {
                throw new IOException("the credential plugin " + plugin.getCommand() + " gave no login");
            }
            config.setAutoOAuthToken(token.isEmpty() ? null : token);
            if (!key.isEmpty()) {
                config.setClientCertData(PodJson.text(status, "clientCertificateData"));
                config.setClientKeyData(key);
                config.setClientKeyAlgo(Config.getKeyAlgorithm(new ByteArrayInputStream(key.getBytes(UTF_8))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(Failures.message(e), e);
        }
    }

    private static JsonNode run(ExecConfig plugin, File kubeconfig) throws IOException {
        File program = new File(plugin.getCommand());
        List<String> words = new ArrayList<>(plugin.getArgs());
        words.addFirst(
                program.getParent() == null
                        ? program.getPath()
                        : kubeconfig.toPath().resolveSibling(program.toPath()).toString());
        ProcessBuilder command = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);
        plugin.getEnv()
                .forEach(variable ->
                        command.environment().put(variable.getName(), Objects.toString(variable.getValue(), "")));
        Map<String, Object> request = Map.of(
                "apiVersion",
                String.valueOf(plugin.getApiVersion()),
                "kind",
                "ExecCredential",
                "spec",
                Map.of("interactive", false));
        command.environment().put("KUBERNETES_EXEC_INFO", JsonMapper.shared().writeValueAsString(request));
        Process process = command.start();
        process.onExit().orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).exceptionally(late -> process.destroyForcibly());
        process.getOutputStream().close();
        try (InputStream answer = process.getInputStream()) {
            return KubeApi.parse(new String(answer.readAllBytes(), UTF_8));
        }
    }
}
