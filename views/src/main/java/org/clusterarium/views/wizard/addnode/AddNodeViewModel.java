package org.clusterarium.views.wizard.addnode;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.clusterarium.model.plan.AddNodePlanner;
import org.clusterarium.model.plan.EmptyNode;
import org.clusterarium.model.plan.LayoutPlanner;
import org.clusterarium.model.plan.RebalancePlanner.RebalanceRequest;
import org.clusterarium.model.plan.SentinelPlanner;
import org.clusterarium.model.topology.Capability;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SentinelReports;
import org.clusterarium.views.wizard.AddressInputParser;
import org.clusterarium.views.wizard.NodeChoice;
import org.clusterarium.views.wizard.WizardDraft;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardSubject;
import org.clusterarium.views.words.Messages;

/** The wizard that adds a node: where the empty node is, and which role it gets. The first page checks that it can join. A lab starts the node itself. */
public final class AddNodeViewModel extends WizardRequest {

    /** The kind of node that a lab without a cluster starts. */
    public enum Kind {
        SERVER,
        SENTINEL
    }

    /** The role of the new node. */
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
    private final NodeChoice master;
    private final AddressInputParser addresses;
    private final ObjectProperty<Kind> kind = new SimpleObjectProperty<>(Kind.SERVER);
    private final BooleanProperty canStartSentinel = new SimpleBooleanProperty();
    private final Optional<String> wantedHost;
    private final Optional<NodeId> wantedMaster;
    private boolean hasRole;
    private Optional<LabHosts> lab = Optional.empty();
    private Optional<EmptyNode> candidate = Optional.empty();
    private Optional<NodeAddress> sentinel = Optional.empty();

    /**
     * @param wantedMaster the master that needs a replica
     * @param wantedHost the lab host that the user preselected
     */
    public AddNodeViewModel(Optional<NodeId> wantedMaster, Optional<String> wantedHost, Locale language) {
        this(wantedMaster.map(any -> Role.REPLICA_OF_CHOSEN), wantedMaster, wantedHost, language);
    }

    /** Creates the wizard with the role of a master chosen, whatever the cluster lacks. */
    public static AddNodeViewModel ofMaster(Locale language) {
        return new AddNodeViewModel(Optional.of(Role.MASTER), Optional.empty(), Optional.empty(), language);
    }

    private AddNodeViewModel(
            Optional<Role> wantedRole, Optional<NodeId> wantedMaster, Optional<String> wantedHost, Locale language) {
        super("add-node", 2, Messages.of(AddNodeViewModel.class, "AddNode", language));
        addresses = new AddressInputParser(language);
        this.wantedHost = wantedHost;
        this.wantedMaster = wantedMaster;
        master = new NodeChoice(wantedMaster);
        watch(this::forgetNode, address, source, host, kind);
        watch(role, rebalance, master.value());
        wantedRole.ifPresent(role::set);
        hasRole = wantedRole.isPresent();
        kind.subscribe((before, after) -> lab.ifPresent(this::offer));
    }

    private void forgetNode() {
        candidate = Optional.empty();
        sentinel = Optional.empty();
    }

    @Override
    protected void fill(WizardSubject surveyed) {
        master.offer(surveyed.followableMasters());
        if (lab.isEmpty()) {
            lab = surveyed.lab()
                    .map(port -> new LabHosts(port, surveyed.picture().topology(), surveyed.hosts()));
            lab.ifPresent(this::offer);
        }
        canStartSentinel.set(lab.isPresent() && !surveyed.picture().topology().has(Capability.BUS));
        if (!hasRole) {
            role.set(LayoutPlanner.lacksReplica(surveyed.picture()) ? Role.REPLICA_OF_POOREST : Role.MASTER);
            hasRole = true;
        }
        if (!roles().contains(role.get())) {
            role.set(Role.REPLICA_OF_POOREST);
        }
    }

    private void offer(LabHosts known) {
        hosts.set(known.names());
        host.set(wantedHost
                .filter(hosts.get()::contains)
                .orElse(
                        kind.get() == Kind.SENTINEL
                                ? known.hostWithoutSentinel(sentinels())
                                : wantedMaster
                                        .map(known::hostApartFrom)
                                        .orElse(hosts.get().getFirst())));
        source.set(Source.JAVA_NODE);
    }

    private List<NodeAddress> sentinels() {
        return subject().stream()
                .flatMap(surveyed -> surveyed.picture().watching().reports().all().stream())
                .map(SentinelReports.SentinelReport::address)
                .toList();
    }

    @Override
    protected CompletionStage<Void> checkFirstPage() {
        CompletionStage<NodeAddress> place = source.get() == Source.JAVA_NODE
                ? lab.orElseThrow().emptyNode(place())
                : CompletableFuture.completedFuture(addresses.one(address.get()));
        return isSentinel()
                ? applyIfCurrent(place, found -> sentinel = Optional.of(found))
                : applyIfCurrent(
                        place.thenCompose(subject().orElseThrow().inspection()::candidate),
                        found -> candidate = Optional.of(found));
    }

    /** Applies an asynchronous result, unless the user has changed the choices meanwhile. */
    private <T> CompletionStage<Void> applyIfCurrent(CompletionStage<T> answer, Consumer<T> consumer) {
        List<Object> asked = choices();
        return answer.thenAcceptAsync(
                found -> {
                    if (asked.equals(choices())) {
                        consumer.accept(found);
                        changed();
                    }
                },
                subject().orElseThrow().windowThread());
    }

    private List<Object> choices() {
        return List.of(source.get(), place(), address.get());
    }

    private LabHosts.Place place() {
        return new LabHosts.Place(host.get(), isSentinel());
    }

    @Override
    protected void closed(boolean isStaged) {
        boolean isNeeded = isStaged && source.get() == Source.JAVA_NODE;
        lab.ifPresent(known -> known.removeAllBut(isNeeded ? Optional.of(place()) : Optional.empty()));
    }

    @Override
    protected Supplier<WizardDraft> drafting(WizardSubject surveyed) {
        if (sentinel.isPresent()) {
            NodeAddress started = sentinel.get();
            return planned(() -> SentinelPlanner.add(surveyed.picture(), started));
        }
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
            case MASTER -> AddNodePlanner.asMaster(surveyed.picture(), newcomer, shares);
            case REPLICA_OF_POOREST -> AddNodePlanner.asReplica(surveyed.picture(), newcomer, Optional.empty());
            case REPLICA_OF_CHOSEN -> AddNodePlanner.asReplica(surveyed.picture(), newcomer, followed);
        });
    }

    @Override
    protected String errorField() {
        return candidate.isPresent() ? "role" : source.get() == Source.JAVA_NODE ? "host" : "address";
    }

    /** The possible roles. Master is offered only if the deployment has shards. */
    public List<Role> roles() {
        boolean hasShards = subject()
                .filter(surveyed -> !surveyed.picture().topology().has(Capability.SHARDS))
                .isEmpty();
        return hasShards ? List.of(Role.values()) : List.of(Role.REPLICA_OF_POOREST, Role.REPLICA_OF_CHOSEN);
    }

    public ObjectProperty<Kind> kind() {
        return kind;
    }

    /** Whether {@link #kind()} can be chosen: a lab without a cluster starts the node. */
    public ObservableValue<Boolean> hasKinds() {
        return canStartSentinel.and(source.isEqualTo(Source.JAVA_NODE));
    }

    /** Whether the new node is a Sentinel, which has no further choices. */
    public boolean isSentinel() {
        return source.get() == Source.JAVA_NODE && kind.get() == Kind.SENTINEL;
    }

    /** Whether no Sentinel exists whose settings a new one could copy. */
    public boolean isUnwatched() {
        return subject()
                .filter(surveyed ->
                        surveyed.picture().watching().reports().masterNames().isEmpty())
                .isPresent();
    }

    /** How one of {@link #hosts()} is shown. */
    public String hostLabel(String name) {
        return lab.filter(known -> known.newHostName().equals(name)).isPresent() ? texts().get("host.new", name) : name;
    }

    public ObjectProperty<Source> source() {
        return source;
    }

    /** The hosts on which a lab can start the node, and a new one; none for real servers. */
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
