package org.clusterarium.views.wizard.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.deployment.HostStatus;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.wizard.AddressInputParser;
import org.clusterarium.views.wizard.WizardSubject;

/** The servers and Sentinels that come in a job. The user types their addresses, or a lab starts them on a new host. */
public final class NewServers {
    /** The servers after their check. */
    record Checked(List<EmptyNode> servers, List<NodeAddress> sentinels) {}

    private final StringProperty addresses = new SimpleStringProperty("");
    private final StringProperty sentinels = new SimpleStringProperty("");
    private final BooleanProperty isLab = new SimpleBooleanProperty();
    private final AddressInputParser parser;
    private final List<CompletableFuture<NodeAddress>> started = new ArrayList<>();
    private Optional<Lab> lab = Optional.empty();
    private Optional<Checked> checked = Optional.empty();

    /** Goes up with each change, so that a late answer is dropped. */
    private int revision;

    NewServers(Locale language) {
        parser = new AddressInputParser(language);
    }

    void fill(WizardSubject surveyed) {
        lab = surveyed.lab();
        isLab.set(lab.isPresent());
    }

    /**
     * Checks that all servers are empty.
     *
     * @param labServers how many servers a lab starts
     * @param labSentinels how many Sentinels a lab starts
     * @throws IllegalArgumentException with a message for the user if an address cannot be read
     */
    CompletionStage<Void> check(WizardSubject subject, long labServers, long labSentinels) {
        forget();
        int asked = revision;
        String host =
                Lab.nextHost(subject.hosts().stream().map(HostStatus::host).toList());
        List<CompletableFuture<NodeAddress>> servers =
                lab.map(own -> start(labServers, host, own::startNode)).orElseGet(() -> typed(addresses));
        List<CompletableFuture<NodeAddress>> watchers =
                lab.map(own -> start(labSentinels, host, own::startSentinel)).orElseGet(() -> typed(sentinels));
        return all(servers.stream()
                        .map(server -> server.thenCompose(subject.inspection()::candidate))
                        .toList())
                .thenCombine(all(watchers), Checked::new)
                .thenAcceptAsync(
                        found -> checked = asked == revision ? Optional.of(found) : checked, subject.windowThread());
    }

    private List<CompletableFuture<NodeAddress>> typed(StringProperty field) {
        return field.get().isBlank()
                ? List.of()
                : parser.all(field.get()).stream()
                        .map(CompletableFuture::completedFuture)
                        .toList();
    }

    /** One after the other, because the first one creates the host. */
    private List<CompletableFuture<NodeAddress>> start(
            long count, String host, Function<String, CompletionStage<NodeAddress>> starter) {
        int first = started.size();
        for (int i = 0; i < count; i++) {
            started.add(
                    started.isEmpty()
                            ? starter.apply(host).toCompletableFuture()
                            : started.getLast().thenCompose(_ -> starter.apply(host)));
        }
        return List.copyOf(started.subList(first, started.size()));
    }

    private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(_ -> parts.stream().map(CompletableFuture::join).toList());
    }

    /** Drops the result of the check, and stops what the lab has started for it. */
    void forget() {
        revision++;
        checked = Optional.empty();
        lab.ifPresent(own -> started.forEach(node -> node.thenCompose(own::removeNode)));
        started.clear();
    }

    Optional<Checked> checked() {
        return checked;
    }

    /** The empty servers as {@code host:port}, separated by line breaks or spaces. */
    public StringProperty addresses() {
        return addresses;
    }

    /** The new Sentinels, as {@link #addresses}. */
    public StringProperty sentinels() {
        return sentinels;
    }

    /** Whether a lab starts the servers, so that no address is needed. */
    public ObservableValue<Boolean> isLab() {
        return isLab;
    }
}
