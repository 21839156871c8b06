package org.clusterarium.views.wizard.catalog;

import java.util.List;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.clusterarium.model.plan.ClusterPicture.Measure;
import org.clusterarium.views.control.FormArea;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.ScreenReaderText;
import org.clusterarium.views.wizard.FormPane;
import org.clusterarium.views.wizard.OptionWords;
import org.clusterarium.views.wizard.WizardRequest;
import org.clusterarium.views.wizard.addnode.AddNodeViewModel;
import org.clusterarium.views.wizard.backup.BackupViewModel;
import org.clusterarium.views.wizard.create.CreateViewModel;
import org.clusterarium.views.wizard.credentials.CertificatesViewModel;
import org.clusterarium.views.wizard.credentials.PasswordViewModel;
import org.clusterarium.views.wizard.failover.FailoverViewModel;
import org.clusterarium.views.wizard.importing.ImportViewModel;
import org.clusterarium.views.wizard.layout.AddShardViewModel;
import org.clusterarium.views.wizard.layout.NewServers;
import org.clusterarium.views.wizard.layout.RemoveShardViewModel;
import org.clusterarium.views.wizard.layout.ReplaceHostViewModel;
import org.clusterarium.views.wizard.layout.SpreadViewModel;
import org.clusterarium.views.wizard.maintenance.MaintenanceViewModel;
import org.clusterarium.views.wizard.rebalance.RebalanceViewModel;
import org.clusterarium.views.wizard.removenode.RemoveNodeViewModel;
import org.clusterarium.views.wizard.removenode.RemoveNodeViewModel.Outcome;
import org.clusterarium.views.wizard.replicate.ReplicateViewModel;
import org.clusterarium.views.wizard.reshard.ReshardViewModel;
import org.clusterarium.views.wizard.restore.RestoreViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The pages of all wizards. Each method puts the fields of one wizard into an empty form. */
public final class WizardForms {
    private static final int ADDRESS_LINES = 8;

    private final FormPane form;
    private final Messages texts;
    private final boolean isFirstPage;

    private WizardForms(WizardRequest request, int page) {
        form = new FormPane(request);
        texts = request.texts();
        isFirstPage = page == 0;
    }

    /**
     * The form of a page, counted from 0.
     *
     * @throws IllegalArgumentException for a request that {@link WizardCatalog} does not make
     */
    public static FormPane of(WizardRequest request, int page) {
        WizardForms forms = new WizardForms(request, page);
        switch (request) {
            case CreateViewModel create -> forms.create(create);
            case AddNodeViewModel add -> forms.addNode(add);
            case RemoveNodeViewModel remove -> forms.removeNode(remove);
            case AddShardViewModel add -> forms.addShard(add);
            case RemoveShardViewModel remove -> forms.form.node("master", remove.master());
            case ReplaceHostViewModel replace -> forms.replaceHost(replace);
            case SpreadViewModel _ -> forms.form.outcome("result", "explain.plan");
            case ReshardViewModel reshard -> forms.reshard(reshard);
            case RebalanceViewModel rebalance -> forms.rebalance(rebalance);
            case FailoverViewModel failover -> forms.failover(failover);
            case MaintenanceViewModel maintenance -> forms.maintenance(maintenance);
            case ReplicateViewModel replicate -> forms.replicate(replicate);
            case ImportViewModel keys -> forms.importKeys(keys);
            case BackupViewModel backup -> forms.form.check("fromReplicas", backup.fromReplicas());
            case PasswordViewModel password -> forms.password(password);
            case CertificatesViewModel _ -> forms.form.add("files", forms.form.note("explain.files"));
            case RestoreViewModel restore -> forms.restore(restore);
            default -> throw new IllegalArgumentException("No form for " + request.name());
        }
        return forms.form;
    }

    private void create(CreateViewModel request) {
        if (isFirstPage) {
            form.text("addresses", new FormArea(), request.addresses()).setPrefRowCount(ADDRESS_LINES);
            form.sentence("explain.addresses");
            return;
        }
        VBox buttons = Parts.column("wizard-choice");
        ToggleGroup group = new ToggleGroup();
        for (int each : request.possibleReplicas()) {
            RadioButton button = new RadioButton(texts.get("replicas", each, request.masters(each)));
            button.setId("create-replicas-" + each);
            button.setToggleGroup(group);
            button.setSelected(request.replicas().get() == each);
            button.selectedProperty().subscribe((was, isSelected) -> {
                if (isSelected) {
                    request.replicas().set(each);
                }
            });
            buttons.getChildren().add(button);
        }
        form.add("replicas", buttons);
        form.sentence("explain.replicas");
    }

    private void addNode(AddNodeViewModel request) {
        if (isFirstPage) {
            addNodeSource(request);
            return;
        }
        if (request.isSentinel()) {
            form.sentence(request.isUnwatched() ? "explain.firstSentinel" : "explain.sentinel");
            return;
        }
        form.choice("role", request.roles(), request.role());
        form.check("rebalance", request.rebalance());
        form.showFieldWhile("rebalance", request.role().map(AddNodeViewModel.Role.MASTER::equals));
        form.node("master", request.master());
        form.showFieldWhile("master", request.role().map(AddNodeViewModel.Role.REPLICA_OF_CHOSEN::equals));
    }

    private void addNodeSource(AddNodeViewModel request) {
        form.choice("source", List.of(AddNodeViewModel.Source.values()), request.source());
        form.showFieldWhile("source", request.hosts().map(hosts -> !hosts.isEmpty()));
        form.choice("kind", List.of(AddNodeViewModel.Kind.values()), request.kind());
        form.showFieldWhile("kind", request.hasKinds());
        ComboBox<String> host = form.add("host", new ComboBox<>());
        host.setMaxWidth(Double.MAX_VALUE);
        host.setConverter(Parts.names(request::hostLabel));
        request.hosts().subscribe(names -> host.getItems().setAll(names));
        host.valueProperty().bindBidirectional(request.host());
        form.text("address", request.address());
        ObservableValue<Boolean> isOwn = request.source().map(AddNodeViewModel.Source.OWN_SERVER::equals);
        form.showFieldWhile("host", isOwn.map(own -> !own));
        form.showFieldWhile("address", isOwn);
        form.sentence("explain.host", isOwn.map(own -> !own));
        form.sentence("explain.address", isOwn);
    }

    private void removeNode(RemoveNodeViewModel request) {
        form.node("node", request.node());
        form.choice("measure", List.of(Measure.SLOTS, Measure.KEYS, Measure.BYTES), request.measure());
        form.showFieldWhile(
                "measure", request.node().value().map(node -> node.slots() > 0).orElse(false));
        form.check("hardReset", request.hardReset());
        form.showFieldWhile("hardReset", request.resettable());
        form.check("shutdown", request.shutdown());
        form.showFieldWhile(
                "shutdown", request.outcome().map(Outcome::offersShutdown).orElse(true));
        for (Outcome outcome : Outcome.values()) {
            form.sentence(
                    "explain." + outcome, request.outcome().map(outcome::equals).orElse(false));
        }
    }

    private void addShard(AddShardViewModel request) {
        if (isFirstPage) {
            newServers(request.servers());
        }
        form.outcome("result", "explain.plan");
    }

    private void replaceHost(ReplaceHostViewModel request) {
        if (isFirstPage) {
            ComboBox<String> host = form.add("host", new ComboBox<>());
            host.setMaxWidth(Double.MAX_VALUE);
            host.valueProperty().bindBidirectional(request.host());
            request.hosts().subscribe(names -> {
                String chosen = request.host().get();
                host.getItems().setAll(names);
                host.setValue(chosen);
            });
            newServers(request.servers());
            form.text("sentinels", request.servers().sentinels());
            form.showFieldWhile("sentinels", request.asksForSentinels());
        }
        form.outcome("result", "explain.plan");
    }

    private void newServers(NewServers servers) {
        ObservableValue<Boolean> isTyped = servers.isLab().map(isLab -> !isLab);
        form.text("addresses", new FormArea(), servers.addresses()).setPrefRowCount(ADDRESS_LINES / 2);
        form.showFieldWhile("addresses", isTyped);
        form.sentence("explain.addresses", isTyped);
        form.sentence("explain.lab", servers.isLab());
    }

    private void reshard(ReshardViewModel request) {
        form.node("target", request.target());
        form.choice("way", List.of(ReshardViewModel.SlotChoice.values()), request.slotChoice());
        form.text("number", request.number());
        form.ticks("sources", request.sources(), node -> id(node.address()), form::label);
        form.text("slots", request.slots());
        form.showFieldWhile("number", request.slotChoice().map(ReshardViewModel.SlotChoice.NUMBER::equals));
        form.showFieldWhile("sources", request.slotChoice().map(ReshardViewModel.SlotChoice.NUMBER::equals));
        form.showFieldWhile("slots", request.slotChoice().map(ReshardViewModel.SlotChoice.CHOSEN::equals));
    }

    private void rebalance(RebalanceViewModel request) {
        form.choice("measure", List.of(Measure.values()), request.measure());
        GridPane weights = new GridPane();
        weights.getStyleClass().add("wizard-weights");
        request.shares().subscribe(shares -> {
            weights.getChildren().clear();
            shares.forEach(share -> addWeight(weights, share));
        });
        form.add("weights", weights);
        form.text("threshold", request.threshold());
        form.check("useEmpty", request.useEmpty());
    }

    private void addWeight(GridPane weights, RebalanceViewModel.Share share) {
        Node label = form.label(share.node());
        GridPane.setHgrow(label, Priority.ALWAYS);
        TextField weight = new TextField();
        weight.setId("rebalance-weight-" + id(share.node().address()));
        weight.setPrefColumnCount(4);
        weight.setMinWidth(TextField.USE_PREF_SIZE);
        ScreenReaderText.name(
                weight, texts.get("field.weights") + " " + share.node().name());
        weight.textProperty().bindBidirectional(share.weight());
        weights.addRow(weights.getRowCount(), label, weight);
    }

    private void failover(FailoverViewModel request) {
        OptionWords words = new OptionWords(texts.locale());
        form.node("master", request.master());
        form.node("replica", request.replica(), node -> words.lag(node) + " · " + node.host() + " · " + node.address());
        BooleanExpression dead = request.masterDown();
        // before the survey has come, no replica is chosen, and nothing is known about it
        BooleanExpression hasAllKeys = BooleanExpression.booleanExpression(
                request.replica().value().map(node -> !node.lacksKeys()).orElse(false));
        form.sentence(
                "explain.orderly",
                hasAllKeys.and(dead.or(request.masterSilent()).not()));
        BooleanExpression hangs = dead.not().and(request.masterSilent());
        form.sentence("explain.silent", hangs.and(request.needsVotes()));
        form.sentence("explain.hangs", hangs.and(request.needsVotes().not()));
        form.check("unheard", request.takeover());
        form.showFieldWhile("unheard", hangs.and(request.needsVotes().not()));
        form.sentence(
                "explain.force",
                dead.and(request.needsVotes()).and(request.takeover().not()));
        form.sentence("explain.alone", dead.and(request.needsVotes().not()));
        form.check("takeover", request.takeover());
        form.showFieldWhile("takeover", dead.and(request.needsVotes()));
    }

    private void maintenance(MaintenanceViewModel request) {
        form.choice("purpose", List.of(MaintenanceViewModel.Purpose.values()), request.purpose());
        form.text("version", request.version());
        form.showFieldWhile("version", request.purpose().map(MaintenanceViewModel.Purpose.VERSION::equals));
        form.ticks(
                "hosts",
                request.hosts(),
                host -> id(host.name()),
                host -> new Label(texts.get("host", host.name(), host.masters(), host.replicas())));
        form.check("byZone", request.byZone());
        form.showFieldWhile("byZone", request.offersZones());
        form.check("failBack", request.failBack());
        form.sentence("explain", request.evictsPods().map(evicts -> !evicts));
        form.sentence("explain.pods", request.evictsPods());
    }

    private void replicate(ReplicateViewModel request) {
        form.node("node", request.node());
        form.choice(
                "home",
                List.of(ReplicateViewModel.MasterSelection.CHOSEN, ReplicateViewModel.MasterSelection.POOREST),
                request.masterSelection());
        form.node("master", request.master());
        form.showFieldWhile("master", request.masterSelection().map(ReplicateViewModel.MasterSelection.CHOSEN::equals));
    }

    private void importKeys(ImportViewModel request) {
        if (isFirstPage) {
            form.text("source", request.source());
            form.text("user", request.user());
            form.text("password", new PasswordField(), request.password());
            form.sentence("explain.source");
            return;
        }
        form.ticks("databases", request.databases(), database -> Integer.toString(database.number()), this::label);
        form.sentence("explain.databases");
        form.check("copy", request.copy());
        form.check("replace", request.replace());
    }

    private Label label(ImportViewModel.Database database) {
        String keys = new Quantities(texts.locale()).count(database.keys());
        return new Label(texts.get("database", Integer.toString(database.number()), database.keys(), keys));
    }

    private void restore(RestoreViewModel request) {
        if (isFirstPage) {
            form.text("folder", request.folder());
            form.sentence("explain.folder");
        } else {
            form.check("withoutModules", request.withoutModules());
        }
    }

    private static String id(String text) {
        return text.replaceAll("[^0-9a-zA-Z]", "-");
    }

    private void password(PasswordViewModel request) {
        form.text("user", request.user());
        form.text("next", new PasswordField(), request.next());
        form.text("repeated", new PasswordField(), request.repeated());
        form.text("old", new PasswordField(), request.old());
    }
}
