package org.clusterarium.views.wizard.create;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.operation.Inspection;
import org.clusterarium.model.plan.CreatePlanner;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.ReplicaPlacementPlanner;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.wizard.AddressInputParser;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that creates a cluster: which empty servers form it, and with how many replicas. The first page checks that each server is empty. */
public final class CreateViewModel extends WizardRequest {
    /** The random seed that breaks ties in replica placement. It is also the command line's default. */
    private static final long SEED = 1;

    private final StringProperty addresses = new SimpleStringProperty("");
    private final ObjectProperty<Integer> replicas = new SimpleObjectProperty<>(0);
    private final AddressInputParser parser;
    private List<EmptyNode> nodes = List.of();
    private int proposedReplicas = 1;

    /** @param servers the addresses that are filled in at first */
    public CreateViewModel(List<NodeAddress> servers, Locale language) {
        super("create", 2, Messages.of(CreateViewModel.class, "Create", language));
        parser = new AddressInputParser(language);
        addresses.set(servers.stream().map(NodeAddress::hostAndPort).collect(Collectors.joining("\n")));
        watch(() -> nodes = List.of(), addresses);
        watch(replicas);
    }

    /** Proposes this number of replicas for each master instead of one. */
    public void propose(int replicasOfEach) {
        proposedReplicas = replicasOfEach;
    }

    @Override
    protected CompletionStage<Void> checkFirstPage() {
        List<NodeAddress> entered = parser.all(addresses.get());
        if (entered.size() < ReplicaPlacementPlanner.MIN_MASTERS) {
            throw new IllegalArgumentException(texts().get("few", ReplicaPlacementPlanner.MIN_MASTERS, entered.size()));
        }
        String text = addresses.get();
        Inspection inspection = subject().orElseThrow().inspection();
        List<CompletableFuture<EmptyNode>> checks = entered.stream()
                .map(address -> inspection.candidate(address).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new))
                .thenAcceptAsync(
                        all -> {
                            if (text.equals(addresses.get())) {
                                useNodes(checks.stream()
                                        .map(CompletableFuture::join)
                                        .toList());
                            }
                        },
                        subject().orElseThrow().windowThread());
    }

    private void useNodes(List<EmptyNode> found) {
        nodes = found;
        List<Integer> possible = possibleReplicas();
        // propose fewer replicas if there are too few servers

        replicas.set(possible.get(Math.min(proposedReplicas, possible.size() - 1)));
        changed();
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        if (nodes.isEmpty()) {
            return missing();
        }
        List<EmptyNode> members = nodes;
        int wanted = replicas.get();
        return planned(() -> CreatePlanner.plan(members, wanted, SEED));
    }

    @Override
    protected String errorField() {
        return nodes.isEmpty() ? "addresses" : "replicas";
    }

    /** The servers as {@code host:port}, separated by line breaks or spaces. The others join the first one with MEET. */
    public StringProperty addresses() {
        return addresses;
    }

    /** The number of replicas of each master. */
    public ObjectProperty<Integer> replicas() {
        return replicas;
    }

    /** Numbers of replicas for which the servers suffice, ascending. */
    public List<Integer> possibleReplicas() {
        return IntStream.range(0, Math.max(1, nodes.size() / ReplicaPlacementPlanner.MIN_MASTERS))
                .boxed()
                .toList();
    }

    /** How many masters there will be with so many replicas of each. */
    public int masters(int replicasOfEach) {
        return nodes.size() / (replicasOfEach + 1);
    }
}
