package org.clusterarium.app.engine.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.kubernetes.KubeRight;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.PlainText;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The API of one context. Each call blocks, and is sent once. It fails with a {@link TroubleException} if Kubernetes does not answer or keeps the user out, and
 * with a {@link StatusException} if it refuses the request itself. Thread-safe.
 */
public final class KubeApi {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration WATCH_TIME = Duration.ofMinutes(1);

    private final UserKubeconfig kubeconfig;
    private final String context;
    private final Set<KubeRight> missing = ConcurrentHashMap.newKeySet();

    /** An answer such as 404 or 429, with the message of Kubernetes. */
    public static final class StatusException extends IOException {
        private static final long serialVersionUID = 1L;
        private final int code;

        StatusException(int code, String message) {
            super(message);
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    KubeApi(UserKubeconfig kubeconfig, String context) {
        this.kubeconfig = kubeconfig;
        this.context = context;
    }

    /**
     * The path of a resource of the core group.
     *
     * @param namespace empty for a resource of the whole cluster
     */
    public static String path(String namespace, String... parts) {
        return Stream.concat(
                        namespace.isEmpty() ? Stream.empty() : Stream.of("namespaces", namespace), Stream.of(parts))
                .map(part -> URLEncoder.encode(part, UTF_8))
                .collect(Collectors.joining("/", "/api/v1/", ""));
    }

    /** @param right is named if Kubernetes denies the request */
    public JsonNode get(String path, KubeRight right) throws IOException {
        return send(path, right, request -> request);
    }

    /** @param right is named if Kubernetes denies the request */
    public JsonNode post(String path, String json, KubeRight right) throws IOException {
        return send(path, right, request -> request.post("application/json", json));
    }

    JsonNode list(String namespace, String resource) throws IOException {
        return get(path(namespace, resource), new KubeRight("list", resource, namespace));
    }

    /** The rights that were denied at their last use. */
    List<KubeRight> missingRights() {
        return missing.stream().sorted(Comparator.comparing(KubeRight::text)).toList();
    }

    private JsonNode send(String path, KubeRight right, UnaryOperator<HttpRequest.Builder> method) throws IOException {
        KubeClients.Client client = client();
        HttpResponse<byte[]> response = await(
                () -> client.http()
                        .sendAsync(
                                method.apply(client.http()
                                                .newHttpRequestBuilder()
                                                .uri(client.server() + path))
                                        .build(),
                                byte[].class),
                REQUEST_TIMEOUT,
                right);
        JsonNode body = parse(response.body() == null ? "" : new String(response.body(), UTF_8));
        if (!response.isSuccessful()) {
            throw refusal(response.code(), body.path("message").asString(""), right);
        } else if (!body.isObject()) {
            throw new TroubleException(TroubleKind.KUBE_FAILED, client.server() + " does not answer like Kubernetes");
        }
        missing.remove(right);
        return body;
    }

    /** The text is in no message, because it can be a Secret. */
    static JsonNode parse(String text) {
        try {
            return JsonMapper.shared().readTree(text);
        } catch (JacksonException noJson) {
            return JsonMapper.shared().missingNode();
        }
    }

    /** Opens a connection to a port of a pod. */
    PodForward forward(String namespace, String pod, int port, Duration timeout) throws IOException {
        PodForward forward = new PodForward();
        try {
            // a WebSocket is opened with GET; since Kubernetes 1.35 it needs the right of a POST too
            open(
                    path(namespace, "pods", pod, "portforward") + "?ports=" + port,
                    new KubeRight("get,create", "pods/portforward", namespace),
                    socket -> socket.subprotocol(PodForward.PROTOCOL).buildAsync(forward),
                    timeout);
            return forward;
        } catch (IOException e) {
            forward.close();
            throw e;
        }
    }

    /** Gives the consumer each change of the pods after a version of their list, until Kubernetes ends the watch after a minute. */
    void watchPods(String namespace, String version, Consumer<JsonNode> events)
            throws IOException, InterruptedException {
        BlockingQueue<String> texts = new LinkedBlockingQueue<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public void onMessage(WebSocket socket, String text) {
                texts.add(text);
                socket.request();
            }

            @Override
            public void onClose(WebSocket socket, int code, String reason) {
                texts.add("");
            }

            @Override
            public void onError(WebSocket socket, Throwable error) {
                texts.add("");
            }
        };
        String query = "?watch=true&timeoutSeconds=" + WATCH_TIME.toSeconds() + "&resourceVersion="
                + URLEncoder.encode(version, UTF_8);
        WebSocket watch = open(
                path(namespace, "pods") + query,
                new KubeRight("watch", "pods", namespace),
                socket -> socket.buildAsync(listener),
                REQUEST_TIMEOUT);
        try {
            for (String text = next(texts); !text.isEmpty(); text = next(texts)) {
                events.accept(parse(text));
            }
        } finally {
            watch.sendClose(PodForward.NORMAL_CLOSURE, "");
        }
    }

    private static String next(BlockingQueue<String> texts) throws InterruptedException {
        return Objects.toString(texts.poll(WATCH_TIME.toSeconds(), TimeUnit.SECONDS), "");
    }

    private WebSocket open(
            String path,
            KubeRight right,
            Function<WebSocket.Builder, CompletableFuture<WebSocket>> build,
            Duration timeout)
            throws IOException {
        KubeClients.Client client = client();
        WebSocket socket = await(
                () -> build.apply(client.http()
                        .newWebSocketBuilder()
                        .uri(URI.create(client.server() + path))
                        // without it, Kubernetes answers a watch with 403
                        .header("Origin", client.server())
                        .connectTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)),
                timeout,
                right);
        missing.remove(right);
        return socket;
    }

    private KubeClients.Client client() throws TroubleException {
        return KubeClients.of(kubeconfig, context).get(kubeconfig, context);
    }

    private <T> T await(Supplier<CompletableFuture<T>> request, Duration timeout, KubeRight right) throws IOException {
        try {
            return request.get().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TroubleException(TroubleKind.KUBE_FAILED, "interrupted");
        } catch (TimeoutException late) {
            throw new TroubleException(TroubleKind.KUBE_FAILED, "no answer in time");
        } catch (ExecutionException | RuntimeException failed) {
            String reason = "no connection";
            for (Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
                    cause != null;
                    cause = cause.getCause()) {
                if (cause instanceof WebSocketHandshakeException refused) {
                    throw refusal(refused.getResponse().code(), "", right);
                }
                reason = Objects.toString(cause.getMessage(), reason);
            }
            throw new TroubleException(TroubleKind.KUBE_FAILED, reason);
        }
    }

    private IOException refusal(int code, String message, KubeRight right) throws TroubleException {
        if (code == HttpURLConnection.HTTP_UNAUTHORIZED) {
            KubeClients.of(kubeconfig, context).noteRefusal();
            return new TroubleException(TroubleKind.KUBE_LOGIN, context);
        } else if (code == HttpURLConnection.HTTP_FORBIDDEN) {
            missing.add(right);
            return new TroubleException(TroubleKind.KUBE_FORBIDDEN, right.text());
        }
        return new StatusException(code, message.isEmpty() ? "status " + code : PlainText.line(message));
    }

    /** Any failure of a call as a trouble. */
    public static TroubleException trouble(IOException failure) {
        return failure instanceof TroubleException known
                ? known
                : new TroubleException(TroubleKind.KUBE_FAILED, Failures.message(failure));
    }
}
