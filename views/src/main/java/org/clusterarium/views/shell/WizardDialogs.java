package org.clusterarium.views.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Lab;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.model.plan.ClusterSurvey;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.ClusterNode;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.operation.DragContent;
import org.clusterarium.views.operation.StagedPlanViewModel;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.WizardView;
import org.clusterarium.views.wizard.WizardViewModel;
import org.clusterarium.views.wizard.addnode.QuickAdd;
import org.clusterarium.views.wizard.catalog.WizardCatalog;
import org.clusterarium.views.wizard.catalog.WizardForms;
import org.clusterarium.views.wizard.catalog.WizardGate;
import org.clusterarium.views.wizard.catalog.WizardKind;
import org.clusterarium.views.wizard.create.CreateViewModel;
import org.clusterarium.views.wizard.rebalance.RebalanceViewModel;

/** The overlay that holds the wizards, and the menu items and actions that open them. A wizard that cannot be opened shows the reason. */
final class WizardDialogs extends StackPane {
    private final WindowViewModel window;
    private final Locale language;
    private final WizardGate gate;
    private final WizardViewModel frame;
    private final Subscription deployments;
    private Optional<String> connectionAwaitingCreation = Optional.empty();
    private int awaitedReplicas;
    private Optional<WizardView> view = Optional.empty();

    /** Whether a node starts whose plan has not begun. A double click must not start a second one. */
    private boolean isAddingNode;

    WizardDialogs(WindowViewModel window, Locale language) {
        this.window = window;
        this.language = language;
        gate = new WizardGate(
                window.moment(), () -> window.health().verdict().get().map(HealthVerdict::health), language);
        window.operations()
                .drag()
                .allowOnly(dragged -> gate.notOffered(
                                dragged instanceof DragContent.Node ? WizardKind.REPLICATE : WizardKind.RESHARD)
                        .isEmpty());
        frame = new WizardViewModel(
                window.moment(),
                window.windowThread(),
                ForkJoinPool.commonPool(),
                (plan, survey) -> stage(window.staged(), plan, survey),
                language);
        window.staged().setReplanner(frame::replan);
        setPickOnBounds(false);
        // subscribe after the wizard frame, which closes the open wizard when another deployment is shown
        deployments = window.moment().deployment().subscribe(shown -> {
            isAddingNode = false;
            shown.ifPresent(this::createIfAwaited);
        });
    }

    /** Opens the wizard that makes a cluster as soon as the connection to its empty servers is shown. */
    void createWhenConnected(String connection, int replicas) {
        awaitedReplicas = replicas;
        connectionAwaitingCreation = Optional.of(connection);
    }

    private void createIfAwaited(Deployment shown) {
        if (connectionAwaitingCreation.equals(Optional.of(shown.name()))) {
            connectionAwaitingCreation = Optional.empty();
            create();
            if (frame.request().get().orElse(null) instanceof CreateViewModel wizard) {
                wizard.propose(awaitedReplicas);
            }
        }
    }

    /** Opens the wizard that makes a cluster of the servers shown. */
    void create() {
        List<NodeAddress> servers = window.moment()
                .deployment()
                .get()
                .flatMap(Deployment::remote)
                .map(connection -> connection.settings().seeds())
                .orElseGet(() -> emptyLabServers(window.moment().snapshot().get()));
        open(WizardCatalog.creation(servers, language));
    }

    void dispose() {
        deployments.unsubscribe();
        view.ifPresent(WizardView::dispose);
        frame.dispose();
    }

    boolean isOpen() {
        return frame.request().get().isPresent();
    }

    /** Whether an operation blocks the wizards. It follows the polls of the servers. */
    ObservableValue<Boolean> areBlocked() {
        return window.moment().snapshot().map(any -> gate.running().isPresent());
    }

    WizardGate gate() {
        return gate;
    }

    /** Opens a wizard. The view is created on first use, so that the window starts faster. */
    private void open(WizardRequest request) {
        if (view.isEmpty()) {
            view = Optional.of(new WizardView(frame, WizardForms::of, language));
            view.ifPresent(getChildren()::setAll);
        }
        frame.open(request);
    }

    void open(WizardKind kind, Optional<NodeId> node, Optional<String> host) {
        if (kind == WizardKind.CREATE) {
            create();
            return;
        }
        open(WizardCatalog.request(kind, node, host, language));
    }

    /** Adds a node to a host of a lab at once; without a name, to a new host. It says why if it cannot. */
    void addNode(Optional<String> host) {
        MomentViewModel moment = window.moment();
        Optional<String> obstacle = gate.obstacle(WizardKind.ADD_NODE);
        if (obstacle.isPresent()) {
            window.showNotice(new Notice(Notice.Severity.INFO, gate.refusal(WizardKind.ADD_NODE, obstacle.get())));
        } else if (!isAddingNode) {
            isAddingNode = true;
            moment.resumeSimulation();
            Lab lab = moment.deployment().get().flatMap(Deployment::lab).orElseThrow();
            QuickAdd.start(
                            lab,
                            moment.operations().orElseThrow(),
                            moment.snapshot().get(),
                            host)
                    .whenComplete((begun, failure) -> window.onWindowThread(() -> {
                        isAddingNode = false;
                        if (failure != null) {
                            window.showNotice(new Notice(Notice.Severity.WARNING, Failures.message(failure)));
                        }
                    }));
        }
    }

    void addSentinel() {
        open(WizardCatalog.newSentinel(language));
    }

    /** Opens the wizard that adds a node, with the role of a master chosen. */
    void addMaster() {
        open(WizardCatalog.newMaster(language));
    }

    /** Opens the wizard that rebalances the masters by a measure. */
    void rebalance(Measure by) {
        open(new RebalanceViewModel(Optional.of(by), language));
    }

    /** The menu items of all wizards, for the top bar. They apply to the selected node or host. */
    List<MenuItem> menu() {
        return Parts.separated(Stream.of(WizardKind.Group.values())
                .map(group -> offered()
                        .filter(kind -> kind.group() == group)
                        .map(kind -> item(
                                kind, selectedNode(), window.selection().host().get()))
                        .toList())
                .toList());
    }

    /** The wizards that fit the deployment: a cluster cannot be created again, and other servers have no slots. */
    private Stream<WizardKind> offered() {
        return Stream.of(WizardKind.values())
                .filter(kind -> kind != WizardKind.CREATE || gate.obstacle(kind).isEmpty())
                .filter(gate::fits);
    }

    /** The wizards for a host's context menu. */
    List<MenuItem> hostMenuItems(String host) {
        MenuItem replace = item(WizardKind.REPLACE_HOST, Optional.empty(), Optional.of(host));
        replace.setText(gate.labelOfNode(WizardKind.REPLACE_HOST));
        return List.of(item(WizardKind.MAINTENANCE, Optional.empty(), Optional.of(host)), replace);
    }

    /** The wizards for a node's context menu. */
    List<MenuItem> nodeMenuItems(NodeId id) {
        ClusterTopology topology = window.moment().snapshot().get().topology();
        Optional<ClusterNode> node = topology.node(id);
        List<WizardKind> kinds = new ArrayList<>();
        if (node.filter(ClusterNode::isMaster).isPresent() && gate.fits(WizardKind.RESHARD)) {
            kinds.add(WizardKind.RESHARD);
        }
        kinds.add(WizardKind.FAILOVER);
        kinds.add(WizardKind.REMOVE_NODE);
        return kinds.stream()
                .map(kind -> {
                    MenuItem item = item(kind, Optional.of(id), Optional.empty());
                    item.setText(gate.labelOfNode(kind));
                    return item;
                })
                .toList();
    }

    private MenuItem item(WizardKind kind, Optional<NodeId> node, Optional<String> host) {
        Optional<String> obstacle = gate.obstacle(kind);
        MenuItem item = new MenuItem(gate.label(kind));
        item.setMnemonicParsing(false);
        item.setId("open-" + kind.id());
        item.setDisable(obstacle.isPresent());
        item.setOnAction(event -> open(kind, node, host));
        return item;
    }

    /** The wizards as actions for the palette and the keys: Delete on a selected node removes it. */
    List<WindowAction> actions() {
        return offered().map(this::action).toList();
    }

    WindowAction action(WizardKind kind) {
        boolean deletes = kind == WizardKind.REMOVE_NODE && selectedNode().isPresent();
        return new WindowAction(
                "wizard." + kind.id(),
                gate.name(kind),
                deletes ? List.of(KeyCombination.valueOf("Delete")) : List.of(),
                gate.obstacle(kind),
                () -> open(kind, selectedNode(), window.selection().host().get()));
    }

    private Optional<NodeId> selectedNode() {
        return window.selection().node().get();
    }

    /** The servers of a lab that has no cluster yet. */
    private static List<NodeAddress> emptyLabServers(DeploymentSnapshot now) {

        return now.topology().nodes().stream()
                .filter(any -> now.topology().isUnformed())
                .map(node -> node.address().withoutBus())
                .toList();
    }

    private void stage(StagedPlanViewModel staged, Plan plan, ClusterSurvey survey) {
        boolean isAtomic = frame.method().atomic().get();
        staged.stage(plan, survey, () -> {
            if (!plan.moves().isEmpty()) {
                staged.method().atomic().set(isAtomic);
            }
        });
    }
}
