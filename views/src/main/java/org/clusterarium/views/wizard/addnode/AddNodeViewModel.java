package org.clusterarium.views.wizard.addnode;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.wizard.AddressWords;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** Where the empty node is, and what it shall be in the cluster. The first page asks it whether it could become a member. A lab starts the node itself. */
public final class AddNodeViewModel extends WizardRequest {
    /** What the node shall be. */
    public enum Role {
        MASTER,
        REPLICA_OF_POOREST,
        REPLICA_OF_CHOSEN
    }

    /** Where the node comes from. */
    public enum Source {
        JAVA_NODE,
        OWN_SERVER
    }

    private final ObjectProperty<Source> source = new SimpleObjectProperty<>(Source.OWN_SERVER);
    private final ReadOnlyObjectWrapper<List<String>> hosts = new ReadOnlyObjectWrapper<>(List.of());
    private final StringProperty host = new SimpleStringProperty("");
    private final StringProperty address = new SimpleStringProperty("");
    private final ObjectProperty<Role> role = new SimpleObjectProperty<>(Role.REPLICA_OF_POOREST);
    private final BooleanProperty rebalance = new SimpleBooleanProperty(true);
    private final NodeChoice master = new NodeChoice(Optional.empty());
    private final AddressWords addresses;
    private Optional<EmptyNode> candidate = Optional.empty();

    public AddNodeViewModel(Locale language) {
        super("add-node", 2, Messages.of(AddNodeViewModel.class, "AddNode", language));
        addresses = new AddressWords(language);
        watch(() -> candidate = Optional.empty(), address, source, host);
        watch(role, rebalance, master.value());
        remember(role, Role::valueOf);
    }

    @Override
    protected void fill(WizardSubject looked) {
        master.offer(looked.homes());
        if (hosts.get().isEmpty()) {
            hosts.set(labHosts(looked).map(LabHosts::names).orElse(List.of()));
            hosts.get().stream().findFirst().ifPresent(emptiest -> {
                host.set(emptiest);
                source.set(Source.JAVA_NODE);
            });
        }
        if (!roles().contains(role.get())) {
            role.set(Role.REPLICA_OF_POOREST);
        }
    }

    @Override
    protected CompletionStage<Void> leave() {
        WizardSubject looked = subject().orElseThrow();
        CompletionStage<NodeAddress> place = source.get() == Source.JAVA_NODE
                ? labHosts(looked).orElseThrow().emptyNode(host.get())
                : CompletableFuture.completedFuture(addresses.one(address.get()));
        List<Object> asked = choices();
        return place.thenCompose(looked.operations()::candidate).thenAccept(found -> {
            if (asked.equals(choices())) {
                candidate = Optional.of(found);
                changed();
            }
        });
    }

    private List<Object> choices() {
        return List.of(source.get(), host.get(), address.get());
    }

    private static Optional<LabHosts> labHosts(WizardSubject looked) {
        return looked.lab().map(lab -> new LabHosts(lab, looked.picture().topology()));
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject looked) {
        if (candidate.isEmpty()) {
            return source.get() == Source.JAVA_NODE
                    ? () -> new WizardDraft.Missing(texts().get("missing.host"))
                    : missing();
        }
        EmptyNode newcomer = candidate.get();
        Role wanted = role.get();
        Optional<NodeId> followed = master.chosen().map(node -> node.id());
        if (wanted == Role.REPLICA_OF_CHOSEN && followed.isEmpty()) {
            return problem("master", "noMaster");
        }
        Optional<RebalanceRequest> shares =
                rebalance.get() ? Optional.of(RebalanceRequest.bySlots()) : Optional.empty();
        return planned(() -> switch (wanted) {
            case MASTER -> AddNodePlanner.asMaster(looked.picture(), newcomer, shares);
            case REPLICA_OF_POOREST -> AddNodePlanner.asReplica(looked.picture(), newcomer, Optional.empty());
            case REPLICA_OF_CHOSEN -> AddNodePlanner.asReplica(looked.picture(), newcomer, followed);
        });
    }

    @Override
    protected String blamed() {
        return candidate.isPresent() ? "role" : source.get() == Source.JAVA_NODE ? "host" : "address";
    }

    /** What it can be: another master only where there are several. */
    public List<Role> roles() {
        boolean hasShards = subject()
                .filter(looked -> !looked.picture().topology().has(Capability.SHARDS))
                .isEmpty();
        return hasShards ? List.of(Role.values()) : List.of(Role.REPLICA_OF_POOREST, Role.REPLICA_OF_CHOSEN);
    }

    public ObjectProperty<Source> source() {
        return source;
    }

    /** The hosts on which a lab can start the node; none for real servers. */
    public ReadOnlyObjectProperty<List<String>> hosts() {
        return hosts.getReadOnlyProperty();
    }

    /** One of {@link #hosts()}, for {@link Source#JAVA_NODE}. */
    public StringProperty host() {
        return host;
    }

    /** {@code host:port}, for {@link Source#OWN_SERVER}. */
    public StringProperty address() {
        return address;
    }

    public ObjectProperty<Role> role() {
        return role;
    }

    /** Whether a new master gets its share of the slots at once. */
    public BooleanProperty rebalance() {
        return rebalance;
    }

    /** The master to follow, for {@link Role#REPLICA_OF_CHOSEN}. */
    public NodeChoice master() {
        return master;
    }
}
