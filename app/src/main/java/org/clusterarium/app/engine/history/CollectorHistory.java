package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.io.StringReader;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.clusterarium.app.engine.connect.GatewayOptions.Tunnel;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.HistorySource;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.history.History;
import org.clusterarium.model.history.Metric;
import org.clusterarium.model.history.Point;
import org.clusterarium.model.history.SlotSample;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.MalformedTextException;
import org.clusterarium.model.text.RecordFile;
import org.clusterarium.model.text.TextLimits;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;

/** Client for the history that {@code clusterarium watch} serves over HTTP; each call is one request. {@link #answer} is the server side. */
public final class CollectorHistory implements History {
    /** The default port of the collector. */
    public static final int PORT = 9479;

    public static final String PATH = "/history";

    private static final TextLimits LIMITS = TextLimits.withNumberedNodes(InputLimit.RECORDING_LINES);
    private static final RecordFile<Question> QUESTIONS = new RecordFile<>("Question", Question.class, LIMITS);
    private static final RecordFile<Answer> ANSWERS = new RecordFile<>("Answer", Answer.class, LIMITS, 2);

    private final HistorySource source;
    private final Tunnel tunnel;
    private final Supplier<List<NodeId>> members;

    /** What is asked for. */
    public enum Topic {
        DEPLOYMENTS,
        POINTS,
        INCIDENTS,
        SNAPSHOT,
        CHANGES,
        SLOTS
    }

    /**
     * A request to the collector.
     *
     * @param members some servers of the deployment, because the collector may know it by another name
     * @param node the node whose points are wanted; empty for all nodes
     */
    public record Question(
            Topic topic,
            String deployment,
            List<NodeId> members,
            Optional<NodeId> node,
            Metric metric,
            long fromMicros,
            long toMicros) {}

    /** The collector's response. Only the requested topic and the names of all deployments are filled in. */
    public record Answer(
            List<String> deployments,
            boolean isKnown,
            Map<NodeId, List<Point>> points,
            List<Incident> incidents,
            Optional<DeploymentSnapshot> snapshot,
            List<Long> changes,
            List<SlotSample> slots) {}

    /**
     * @param tunnel to the SSH server of the source, if it has one; stays open
     * @param members some servers of the deployment that will be asked for, as far as they are known
     */
    public CollectorHistory(HistorySource source, Tunnel tunnel, Supplier<List<NodeId>> members) {
        this.source = source;
        this.tunnel = tunnel;
        this.members = members;
    }

    /**
     * The server side: parses a request and returns the response as text.
     *
     * @throws MalformedTextException if the text is not a valid request
     */
    public static String answer(String text, History history) throws IOException {
        Question asked = QUESTIONS.read(new StringReader(text));
        List<String> names = history.deployments();
        Optional<String> known = find(asked, names, history);
        String name = known.orElse("");
        Topic topic = known.isEmpty() ? Topic.DEPLOYMENTS : asked.topic();
        long from = asked.fromMicros();
        long to = asked.toMicros();
        Answer answer = new Answer(
                names,
                known.isPresent(),
                topic == Topic.POINTS ? points(asked, name, history) : Map.of(),
                topic == Topic.INCIDENTS ? history.incidents(name, from, to) : List.of(),
                topic == Topic.SNAPSHOT ? history.snapshotAt(name, to) : Optional.empty(),
                topic == Topic.CHANGES ? history.changes(name, from, to) : List.of(),
                topic == Topic.SLOTS ? history.slots(name, from, to) : List.of());
        StringBuilder out = new StringBuilder();
        ANSWERS.write(answer, out);
        return out.toString();
    }

    private static Map<NodeId, List<Point>> points(Question asked, String name, History history) throws IOException {
        if (asked.node().isEmpty()) {
            return history.points(name, asked.metric(), asked.fromMicros(), asked.toMicros());
        }
        NodeId node = asked.node().get();
        return Map.of(node, history.points(name, node, asked.metric(), asked.fromMicros(), asked.toMicros()));
    }

    private static Optional<String> find(Question asked, List<String> names, History history) throws IOException {
        if (names.contains(asked.deployment())) {
            return Optional.of(asked.deployment());
        }
        for (String name : asked.members().isEmpty() ? List.<String>of() : names) {
            Optional<DeploymentSnapshot> last = history.snapshotAt(name, Long.MAX_VALUE);
            if (last.isPresent()
                    && asked.members().stream().anyMatch(last.get().topology().byId()::containsKey)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    @Override
    public List<String> deployments() throws IOException {
        return ask(Topic.DEPLOYMENTS, "", 0, 0).deployments();
    }

    @Override
    public Map<NodeId, List<Point>> points(String deployment, Metric metric, long fromMicros, long toMicros)
            throws IOException {
        return ask(new Question(
                        Topic.POINTS, deployment, members.get(), Optional.empty(), metric, fromMicros, toMicros))
                .points();
    }

    @Override
    public List<Point> points(String deployment, NodeId node, Metric metric, long fromMicros, long toMicros)
            throws IOException {
        return ask(new Question(
                        Topic.POINTS, deployment, members.get(), Optional.of(node), metric, fromMicros, toMicros))
                .points()
                .getOrDefault(node, List.of());
    }

    @Override
    public List<Incident> incidents(String deployment, long fromMicros, long toMicros) throws IOException {
        return ask(Topic.INCIDENTS, deployment, fromMicros, toMicros).incidents();
    }

    @Override
    public Optional<DeploymentSnapshot> snapshotAt(String deployment, long timeMicros) throws IOException {
        return ask(Topic.SNAPSHOT, deployment, timeMicros, timeMicros).snapshot();
    }

    @Override
    public List<Long> changes(String deployment, long fromMicros, long toMicros) throws IOException {
        return ask(Topic.CHANGES, deployment, fromMicros, toMicros).changes();
    }

    @Override
    public List<SlotSample> slots(String deployment, long fromMicros, long toMicros) throws IOException {
        return ask(Topic.SLOTS, deployment, fromMicros, toMicros).slots();
    }

    private Answer ask(Topic topic, String deployment, long fromMicros, long toMicros) throws IOException {
        return ask(
                new Question(topic, deployment, members.get(), Optional.empty(), Metric.MEMORY, fromMicros, toMicros));
    }

    private Answer ask(Question question) throws IOException {
        StringBuilder text = new StringBuilder();
        QUESTIONS.write(question, text);
        Answer answer;
        try {
            answer = ANSWERS.read(new StringReader(post(text.toString())));
        } catch (MalformedTextException e) {
            throw new IOException(source.text() + " is no collector of this version: " + e.getMessage(), e);
        }
        if (!answer.isKnown() && question.topic() != Topic.DEPLOYMENTS) {
            throw new IOException("The collector at " + source.text() + " does not watch " + question.deployment());
        }
        return answer;
    }

    private String post(String question) throws IOException {
        if (!source.ssh().enabled()) {
            return post(source.base(), question);
        }
        int port = source.collectorPort().orElse(PORT);
        InetSocketAddress endpoint;
        try {
            endpoint = tunnel.route(NodeAddress.of("127.0.0.1", port))
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException | RejectedExecutionException e) {
            boolean isPortClosed = Failures.cause(e) instanceof TroubleException trouble
                    && (trouble.kind() == TroubleKind.REFUSED || trouble.kind() == TroubleKind.SSH_NO_CONNECTION);
            throw isPortClosed
                    ? noCollector(port, e)
                    : new IOException("SSH to " + source.ssh().host() + " failed: " + Failures.message(e), e);
        }
        try {
            return post("http://127.0.0.1:" + endpoint.getPort(), question);
        } catch (ForbiddenException refused) {
            throw refused;
        } catch (IOException e) {
            throw noCollector(port, e);
        }
    }

    private String post(String base, String question) throws IOException {
        try {
            return Http.post(base + PATH, "text/plain", question);
        } catch (Http.StatusException e) {
            throw e.status() == HttpURLConnection.HTTP_FORBIDDEN ? new ForbiddenException(source, e) : e;
        }
    }

    private static final class ForbiddenException extends IOException {
        private static final long serialVersionUID = 1L;

        ForbiddenException(HistorySource source, Exception cause) {
            super(
                    source.text()
                            + " refuses access (HTTP 403). A collector gives its history only to its own user on its own computer."
                            + " Connect through SSH as that user, or start clusterarium watch with --share-history.",
                    cause);
        }
    }

    private IOException noCollector(int port, Exception cause) {
        return new IOException(
                "No collector answers on port " + port + " of " + source.ssh().host()
                        + ". Start clusterarium watch there.",
                cause);
    }
}
