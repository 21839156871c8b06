package org.clusterarium.app.collector;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.clusterarium.app.engine.history.CollectorHistory;
import org.clusterarium.model.history.History;
import org.clusterarium.model.text.MalformedTextException;

/**
 * The HTTP server of {@code clusterarium watch}; read-only. Every client that reaches the port can read {@code /metrics}. Only clients on the same machine,
 * including SSH tunnels, can read the history. They must run as the same user or as root, unless the history is shared.
 */
public final class CollectorServer implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 16_384;
    private static final Pattern LOOPBACK_NAME = Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");

    private final HttpServer server;

    /** Each request has a thread of its own, so a client that stalls holds up no other. */
    private final ExecutorService requestThreads = Executors.newVirtualThreadPerTaskExecutor();

    /** Reads the history on platform threads, because SQLite would pin the carrier of a virtual thread. */
    private final ExecutorService historyThreads = Executors.newFixedThreadPool(
            4, Thread.ofPlatform().name("collector-history").daemon().factory());

    private final Supplier<String> metrics;
    private final History history;
    private final boolean isShared;

    /**
     * Begins to listen.
     *
     * @param metrics makes the answer to {@code /metrics}; may block
     * @param isShared whether all users of this machine may read the history
     * @throws IOException if the address is in use, or not one of this machine
     */
    public CollectorServer(InetSocketAddress address, Supplier<String> metrics, History history, boolean isShared)
            throws IOException {
        this.isShared = isShared;
        this.metrics = metrics;
        this.history = history;
        // set timeouts, in seconds: without them the JDK keeps the connection of a stalled client for ever
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "30");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "120");
        server = HttpServer.create(address, 0);
        server.createContext("/", this::handle);
        server.setExecutor(requestThreads);
        server.start();
    }

    /** Returns the bound address, with the port that the system chose if port 0 was requested. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (path.equals("/metrics")) {
                answer(exchange, HttpURLConnection.HTTP_OK, metrics.get());
            } else if (!path.equals(CollectorHistory.PATH)) {
                answer(exchange, HttpURLConnection.HTTP_NOT_FOUND, "The figures are at /metrics.\n");
            } else if (!isLocal(exchange)) {
                answer(exchange, HttpURLConnection.HTTP_FORBIDDEN, "Read the history through SSH.\n");
            } else if (isShared
                    || SocketOwners.now().isOwner(exchange.getRemoteAddress(), exchange.getLocalAddress())) {
                answerHistory(exchange);
            } else {
                answer(exchange, HttpURLConnection.HTTP_FORBIDDEN, "This history is not shared with other users.\n");
            }
        }
    }

    /** Whether the request comes from a local program. Web pages in a local browser are rejected: they send another Host header, or an Origin header. */
    private static boolean isLocal(HttpExchange exchange) {
        String host = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Host"), "");
        return exchange.getRemoteAddress().getAddress().isLoopbackAddress()
                && LOOPBACK_NAME.matcher(host).matches()
                && !exchange.getRequestHeaders().containsKey("Origin");
    }

    private void answerHistory(HttpExchange exchange) throws IOException {
        String question = new String(exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES), StandardCharsets.UTF_8);
        int status = HttpURLConnection.HTTP_OK;
        String text;
        try {
            text = historyThreads
                    .submit(() -> CollectorHistory.answer(question, history))
                    .get();
        } catch (ExecutionException e) {
            status = e.getCause() instanceof MalformedTextException
                    ? HttpURLConnection.HTTP_BAD_REQUEST
                    : HttpURLConnection.HTTP_INTERNAL_ERROR;
            text = Objects.requireNonNullElse(e.getCause(), e).getMessage() + "\n";
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
            return;
        }
        answer(exchange, status, text);
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        requestThreads.shutdownNow();
        historyThreads.shutdownNow();
    }
}
