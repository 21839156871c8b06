package org.clusterarium.app.engine.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.clusterarium.model.topology.NodeAddress;

/** As much of the API of Kubernetes as a connection uses, on a loopback port. Its pods belong to the deployment {@code orders}. */
final class ImitatedApi implements AutoCloseable {
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    /** The paths that were asked for. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** The status for each path that contains the key. */
    final Map<String, Integer> refusals = new ConcurrentHashMap<>();

    /** The content of the Secret {@code login}, which all pods mount under {@link #volume}. */
    final Map<String, String> secret = new ConcurrentHashMap<>();

    volatile String volume = "data";

    private final Map<String, Member> pods = new ConcurrentHashMap<>();
    private final List<DataOutputStream> watches = new CopyOnWriteArrayList<>();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    private record Member(String json, NodeAddress server) {}

    ImitatedApi() throws IOException {
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                try {
                    Socket client = listener.accept();
                    open.add(client);
                    Thread.startVirtualThread(() -> serve(client));
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    /** Writes a kubeconfig with the context {@code test}. Only the token {@code sesame} is accepted. */
    Path kubeconfig(Path folder, String user) throws IOException {
        return Files.writeString(folder.resolve("kubeconfig"), """
                current-context: test
                clusters: [{name: test, cluster: {server: 'http://127.0.0.1:%d'}}]
                users: [{name: test, user: %s}]
                contexts: [{name: test, context: {cluster: test, user: test, namespace: shop}}]
                """.formatted(listener.getLocalPort(), user));
    }

    /** Adds or replaces a pod. Its forwards lead to the server, whatever its IP address is. */
    void put(String name, String ip, String node, NodeAddress server) throws IOException {
        String json = """
                {"metadata": {"name": "%s", "uid": "%s", "labels": {"app.kubernetes.io/instance": "orders"}},
                 "spec": {"nodeName": "%s", "volumes": [{"name": "%s", "secret": {"secretName": "login"}}], "containers": [
                   {"name": "redis", "args": ["redis-server", "--port", "%d"], "volumeMounts": [{"name": "%4$s", "mountPath": "/in"}]}]},
                 "status": {"podIP": "%2$s", "conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(name, ip, node, volume, server.port());
        pods.put(name, new Member(json, server));
        for (DataOutputStream watch : watches) {
            report(watch);
        }
    }

    private synchronized void report(DataOutputStream watch) throws IOException {
        for (Member pod : pods.values()) {
            frame(watch, 1, "{\"type\": \"MODIFIED\", \"object\": " + pod.json() + "}");
        }
    }

    private void serve(Socket client) {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(client.getOutputStream()));
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            String path = head.toString().split(" ", -1)[1];
            requests.add(path);
            int status = refusals.keySet().stream()
                    .filter(path::contains)
                    .findFirst()
                    .map(refusals::get)
                    .orElse(head.indexOf("Bearer sesame") < 0 ? 401 : 200);
            if (status != 200 || !path.contains("?")) {
                byte[] body = (status == 200 ? answer(path) : "{}").getBytes(UTF_8);
                out.writeBytes("HTTP/1.1 " + status + " X\r\nConnection: close\r\nContent-Length: " + body.length
                        + "\r\n\r\n");
                out.write(body);
                out.flush();
            } else if (path.contains("watch=")) {
                upgrade(head.toString(), out, "");
                watches.add(out);
                report(out);
                in.read();
                watches.remove(out);
            } else {
                upgrade(head.toString(), out, "Sec-WebSocket-Protocol: " + PodForward.PROTOCOL + "\r\n");
                forward(pods.get(path.split("/", -1)[6]).server(), in, out);
            }
        } catch (IOException | NoSuchAlgorithmException ended) {
            open.remove(client);
        }
    }

    private String answer(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return switch (name) {
            case "pods" ->
                pods.values().stream().map(Member::json).collect(Collectors.joining(",", "{\"items\": [", "]}"));
            case "login" ->
                secret.entrySet().stream()
                        .map(one -> "\"%s\": \"%s\""
                                .formatted(
                                        one.getKey(),
                                        Base64.getEncoder()
                                                .encodeToString(one.getValue().getBytes(UTF_8))))
                        .collect(Collectors.joining(",", "{\"data\": {", "}}"));
            default ->
                "{\"metadata\": {\"name\": \"%s\", \"labels\": {\"%s\": \"zone-of-%1$s\"}}}"
                        .formatted(name, PodJson.ZONE);
        };
    }

    private static void upgrade(String head, DataOutputStream out, String more)
            throws IOException, NoSuchAlgorithmException {
        String key = head.replaceFirst("(?is).*Sec-WebSocket-Key: (\\S+).*", "$1");
        byte[] digest = MessageDigest.getInstance("SHA-1").digest((key + ACCEPT_SUFFIX).getBytes(UTF_8));
        out.writeBytes("HTTP/1.1 101 X\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "
                + Base64.getEncoder().encodeToString(digest) + "\r\n" + more + "\r\n");
        out.flush();
    }

    private static void forward(NodeAddress server, DataInputStream in, DataOutputStream out) throws IOException {
        frame(out, 2, "\0pp");
        frame(out, 2, "\1pp");
        try (Socket pod = new Socket(server.host(), server.port())) {
            Thread.startVirtualThread(() -> passOn(in, pod));
            byte[] buffer = new byte[4096];
            for (int length; (length = pod.getInputStream().read(buffer, 1, buffer.length - 1)) > 0; ) {
                frame(out, 2, buffer, 1 + length);
            }
        } catch (ConnectException refused) {
            frame(out, 2, "\1dial tcp4: connect: connection refused");
        }
    }

    private static void passOn(DataInputStream in, Socket pod) {
        try (pod) {
            boolean isFirstPart = true;
            for (int start = in.readUnsignedByte(); (start & 15) != 8; start = in.readUnsignedByte()) {
                int length = in.readUnsignedByte() & 127;
                length = length == 126 ? in.readUnsignedShort() : length;
                byte[] mask = in.readNBytes(4);
                byte[] bytes = in.readNBytes(length);
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] ^= mask[i % 4];
                }
                if (length > 0) {
                    pod.getOutputStream().write(bytes, isFirstPart ? 1 : 0, isFirstPart ? length - 1 : length);
                    isFirstPart = start >= 128;
                }
            }
        } catch (IOException ended) {
            // closing the pod's socket ends the other direction
        }
    }

    private static void frame(DataOutputStream out, int kind, String text) throws IOException {
        frame(out, kind, text.getBytes(UTF_8), text.length());
    }

    private static void frame(DataOutputStream out, int kind, byte[] bytes, int length) throws IOException {
        out.write(128 + kind);
        out.write(Math.min(length, 126));
        if (length >= 126) {
            out.writeShort(length);
        }
        out.write(bytes, 0, length);
        out.flush();
    }

    /** Breaks all forwards and watches. */
    void hangUp() throws IOException {
        watches.clear();
        for (Closeable client : open) {
            client.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        hangUp();
    }
}
