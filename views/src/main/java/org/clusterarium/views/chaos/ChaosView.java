package org.clusterarium.views.chaos;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.DisabledHints;
import org.clusterarium.views.control.Hint;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.FaultWords;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The chaos panel: the repair, the fail back, the network and the faults that last. Hosts and nodes have their switches in the picture. */
public final class ChaosView extends VBox {

    private final ChaosViewModel viewModel;
    private final Messages messages;

    private final Button heal;
    private final StackPane healBox;
    private final Button failBack = new Button();
    private final StackPane failBackBox = new StackPane(failBack);
    private final Label obstacleLine = new Label();
    private final Button fork = new Button();
    private final ActiveFaultsView activeFaults;

    private final NetworkConditionsChoice weather;
    private final GroupsView groups;
    private final ZoneButtons zones;

    private final Subscription updates;

    public ChaosView(ChaosViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        heal = new Button(new FaultWords(messages.locale()).of(new Fault.HealAll()));
        healBox = new StackPane(heal);

        activeFaults = new ActiveFaultsView(viewModel.lab(), messages);
        weather = new NetworkConditionsChoice(messages, viewModel.lab()::inject);
        groups = new GroupsView(viewModel.lab(), messages);
        zones = new ZoneButtons(viewModel.lab(), messages);
        weather.getChildren().add(groups.opener());
        getStyleClass().add("chaos");
        getStylesheets()
                .add(Objects.requireNonNull(ChaosView.class.getResource("Chaos.css"))
                        .toExternalForm());
        failBack.setText(messages.get("failBack"));
        failBack.setId("fail-back");
        failBack.getStyleClass().add("compact");
        failBack.setOnAction(event -> viewModel.lab().failBack());
        heal.setId("heal-all");
        heal.getStyleClass().add("compact");
        heal.setOnAction(event -> viewModel.lab().inject(new Fault.HealAll()));
        obstacleLine.setWrapText(true);
        obstacleLine.getStyleClass().add("obstacle");
        fork.setText(messages.get("fork"));
        fork.setId("chaos-fork");
        fork.getStyleClass().add("compact");
        HBox head = new HBox(healBox, failBackBox);
        head.getStyleClass().add("chaos-head");

        // parts that appear and disappear go below the buttons, so that the buttons do not move

        getChildren().setAll(head, zones, weather, groups, activeFaults, obstacleLine, fork);
        // where there is too little room, the panel is scrolled instead of cut off
        setMinHeight(USE_PREF_SIZE);
        updates = Subscription.combine(
                viewModel.hosts().subscribe(value -> showHosts()),
                viewModel.obstacle().subscribe(value -> showHosts()),
                viewModel.displaced().subscribe(value -> showHosts()),
                viewModel.weather().subscribe(value -> showHosts()),
                viewModel.weather().subscribe(weather::show));
    }

    /** Sets the action that forks a simulation at the moment shown, so that faults can be injected there. */
    public void setOnFork(Runnable action) {
        fork.setOnAction(event -> action.run());
    }

    public void dispose() {
        updates.unsubscribe();
        viewModel.dispose();
    }

    private void showHosts() {
        Optional<String> obstacle = viewModel.obstacle().get().map(this::text);
        boolean isLab = !viewModel.obstacle().get().equals(Optional.of(LabControl.Obstacle.NOT_A_LAB));
        obstacleLine.setText(obstacle.orElse(""));
        Parts.show(obstacleLine, isLab && obstacle.isPresent());
        Parts.show(fork, viewModel.canFork());
        weather.setDisable(obstacle.isPresent());
        groups.setDisable(obstacle.isPresent());

        List<HostControl> hosts = isLab ? viewModel.hosts().get() : List.of();
        groups.show(hosts);
        zones.show(hosts);
        zones.setDisable(obstacle.isPresent());
        activeFaults.show(hosts, obstacle.isEmpty());
        String help = !viewModel.displaced().get()
                ? "failBack.nothing"
                : viewModel.canHeal() ? "failBack.healFirst" : "failBack.help";
        failBack.setDisable(obstacle.isPresent() || !viewModel.canFailBack());
        DisabledHints.explain(failBackBox, failBack, obstacle.orElse(messages.get(help)));
        heal.setDisable(obstacle.isPresent() || !viewModel.canHeal());
        DisabledHints.explain(
                healBox, heal, obstacle.orElse(messages.get(viewModel.canHeal() ? "heal.help" : "heal.nothing")));
    }

    private String text(LabControl.Obstacle obstacle) {
        return messages.get("obstacle." + obstacle.name().toLowerCase(Locale.ROOT));
    }

    /** Lists the hosts' active faults, each with a Heal button. It sits below the buttons so that they do not move. */
    private static final class ActiveFaultsView extends VBox {
        private final LabControl lab;
        private final Messages messages;
        private final FaultWords words;

        ActiveFaultsView(LabControl lab, Messages messages) {
            this.lab = lab;
            this.messages = messages;
            words = new FaultWords(messages.locale());
            setId("lasting-faults");
        }

        /** @param isPossible whether faults can be healed now */
        void show(List<HostControl> hosts, boolean isPossible) {
            getChildren()
                    .setAll(hosts.stream()
                            .flatMap(host -> host.activeFaults().stream().map(fault -> line(host, fault, isPossible)))
                            .toList());
            Parts.show(this, !getChildren().isEmpty());
        }

        private HBox line(HostControl host, Fault.Lasting fault, boolean isPossible) {
            Label name = new Label(host.name());
            name.getStyleClass().add("faulty-host");
            name.setMinWidth(Region.USE_PREF_SIZE);
            Label mark = new Label(words.mark(fault));
            Hint.explain(mark, words.done(fault, NodeId::shortForm));
            HBox.setHgrow(mark, Priority.ALWAYS);
            mark.setMaxWidth(Double.MAX_VALUE);
            Button heal = new Button(messages.get("heal"));
            heal.setMinWidth(Region.USE_PREF_SIZE);
            heal.getStyleClass().add("compact");
            heal.setDisable(!isPossible);
            heal.setOnAction(event -> lab.inject(
                    fault instanceof Fault.Cut
                            ? host.networkToggle()
                            : fault.healedBy().orElseThrow()));
            HBox line = new HBox(name, mark, heal);
            line.getStyleClass().add("node-control");
            return line;
        }
    }

    /** A drop-down for latency and packet loss between the hosts: realistic presets, plus the current setting. */
    static final class NetworkConditionsChoice extends HBox {
        private static final Map<Fault.NetworkLatency, String> PRESETS = known();

        private final ComboBox<Fault.NetworkLatency> choice = new ComboBox<>();
        private boolean isSetByProgram;

        /** @param onChoice receives the user's choice */
        NetworkConditionsChoice(Messages messages, java.util.function.Consumer<Fault.NetworkLatency> onChoice) {
            Quantities quantities = new Quantities(messages.locale());
            choice.setId("weather");
            choice.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(choice, Priority.ALWAYS);
            choice.setConverter(new StringConverter<>() {
                @Override
                public String toString(Fault.NetworkLatency weather) {
                    if (weather == null) {
                        return "";
                    }
                    String name = PRESETS.get(weather);
                    return name == null
                            ? messages.get(
                                    "weather.other",
                                    quantities.millis(weather.minMicros()),
                                    quantities.millis(weather.maxMicros()))
                            : messages.get("weather." + name);
                }

                @Override
                public Fault.NetworkLatency fromString(String text) {
                    throw new UnsupportedOperationException("It is chosen, not written");
                }
            });
            Hint.explain(choice, messages.get("weather.help"));
            choice.setOnAction(event -> {
                if (!isSetByProgram) {
                    onChoice.accept(choice.getValue());
                }
            });
            Label label = new Label(messages.get("weather"));
            label.setLabelFor(choice);
            label.setMinWidth(USE_PREF_SIZE);
            getStyleClass().add("chaos-weather");
            getChildren().setAll(label, choice);
            show(Fault.NetworkLatency.QUIET);
        }

        private static Map<Fault.NetworkLatency, String> known() {
            Map<Fault.NetworkLatency, String> known = new LinkedHashMap<>();
            known.put(Fault.NetworkLatency.QUIET, "quiet");
            known.put(new Fault.NetworkLatency(10_000, 15_000, 0), "near");
            known.put(new Fault.NetworkLatency(80_000, 120_000, 0), "far");
            known.put(new Fault.NetworkLatency(100, 400, 50_000), "lossy");
            return known;
        }

        void show(Fault.NetworkLatency now) {
            isSetByProgram = true;
            List<Fault.NetworkLatency> all = new ArrayList<>(PRESETS.keySet());
            if (!all.contains(now)) {
                all.add(now);
            }
            if (!all.equals(choice.getItems())) {
                choice.getItems().setAll(all);
            }
            choice.setValue(now);
            isSetByProgram = false;
        }
    }
}
