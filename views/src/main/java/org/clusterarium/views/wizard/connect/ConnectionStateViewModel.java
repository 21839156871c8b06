package org.clusterarium.views.wizard.connect;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.NodeStatus;
import org.clusterarium.model.deployment.Permission;
import org.clusterarium.model.deployment.RemoteConnection;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Changes;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;
import org.clusterarium.views.words.TroubleWords;

/** The state of the shown deployment's connection: which nodes do not reply and since when, and which ACL permissions the user lacks. */
public final class ConnectionStateViewModel {
    /**
     * The texts of the connection page.
     *
     * @param title the state in one sentence
     * @param facts values by their names
     * @param routes the address that works from here, for each announced one that does not
     * @param stale the nodes that give no usable reply, each with its reason and remedy
     * @param missing the permissions that the user lacks, grouped by purpose
     * @param grant the command that would grant them; empty if nothing is missing
     */
    public record State(
            String title,
            SequencedMap<String, String> facts,
            Map<String, String> routes,
            List<String> stale,
            List<String> missing,
            Optional<String> grant) {}

    private final MomentViewModel moment;
    private final Messages texts;
    private final TroubleWords troubles;
    private final DateTimeFormatter clock;
    private final ReadOnlyObjectWrapper<State> state;
    private final Subscription updates;
    private final Map<Trouble, String> staleLines = new HashMap<>();

    /** @param zone the time zone for times of day */
    public ConnectionStateViewModel(MomentViewModel moment, Messages texts, ZoneId zone) {
        this.moment = moment;
        this.texts = texts;
        troubles = new TroubleWords(texts.locale());
        clock = Quantities.timeOfDay(zone);
        state = new ReadOnlyObjectWrapper<>(current());
        updates = Changes.follow(this::update, moment.snapshot(), moment.deployment());
    }

    /** The page's texts. The property changes only when they do. */
    public ReadOnlyObjectProperty<State> state() {
        return state.getReadOnlyProperty();
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void update() {
        state.set(current());
    }

    private State current() {
        return moment.deployment()
                .get()
                .flatMap(Deployment::remote)
                .map(this::of)
                .orElseGet(() -> new State(
                        texts.get("state.none"),
                        new LinkedHashMap<>(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        Optional.empty()));
    }

    private SequencedMap<String, String> facts(ConnectionSettings settings, String user) {
        SequencedMap<String, String> facts = new LinkedHashMap<>();
        DeploymentSnapshot now = moment.snapshot().get();
        facts.put(
                texts.get("state.shape"),
                texts.get("shape." + now.topology().shape().name()));
        facts.put(
                texts.get("state.nodes"),
                texts.get(
                        "state.nodes.value",
                        now.nodes().values().stream()
                                .filter(NodeStatus::reachable)
                                .count(),
                        now.nodes().size()));
        facts.put(
                texts.get("field.seeds"),
                settings.seeds().stream().map(NodeAddress::hostAndPort).collect(Collectors.joining(", ")));
        settings.kubernetes().ifPresent(target -> {
            facts.put(texts.get("field.context"), target.context());
            facts.put(texts.get("field.namespace"), target.namespace());
        });
        facts.put(texts.get("field.user"), user);
        facts.put(texts.get("state.encryption"), texts.get(settings.tls().enabled() ? "state.tls" : "state.noTls"));
        if (settings.ssh().enabled()) {
            facts.put(texts.get("state.ssh"), settings.ssh().host());
        }
        return facts;
    }

    private State of(RemoteConnection connection) {
        String user = connection.settings().user().isEmpty()
                ? "default"
                : connection.settings().user();
        List<Permission> missing = connection.missing().stream()
                .filter(permission -> permission.purpose() != Permission.Purpose.NOT_OFFERED)
                .toList();
        List<String> lacks = new ArrayList<>();
        for (Permission.Purpose purpose : Permission.Purpose.values()) {
            String commands = missing.stream()
                    .filter(permission -> permission.purpose() == purpose)
                    .map(Permission::command)
                    .collect(Collectors.joining(", "));
            if (!commands.isEmpty()) {
                lacks.add(texts.get("missing." + purpose.name(), commands));
            }
        }
        connection.missingInKubernetes().forEach(right -> lacks.add(texts.get("missing.kubernetes", right.text())));
        if (!connection.permissionsKnown()) {
            lacks.add(texts.get("missing.unknown"));
        }
        List<Trouble> troubled = connection.troubles();
        List<String> rights = missing.stream().map(Permission::command).toList();
        return new State(
                texts.get(
                        !troubled.isEmpty() ? "state.troubled" : rights.isEmpty() ? "state.fine" : "state.lacking",
                        connection.settings().name(),
                        troubled.size()),
                facts(connection.settings(), user),
                connection.routes().asText(),
                staleLines(troubled),
                lacks,
                rights.isEmpty() ? Optional.empty() : Optional.of(AclRights.grant(user, rights, true)));
    }

    /** Keeps the lines of troubles that last, because a thousand silent members would be worded again for each poll. */
    private List<String> staleLines(List<Trouble> troubled) {
        staleLines.keySet().retainAll(new HashSet<>(troubled));
        return troubled.stream()
                .map(trouble -> staleLines.computeIfAbsent(trouble, this::stale))
                .toList();
    }

    private String stale(Trouble trouble) {
        String since = clock.format(Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(trouble.sinceMicros())));
        return texts.get("state.stale", since, troubles.full(trouble));
    }
}
