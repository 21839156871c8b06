package org.clusterarium.views.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javafx.beans.binding.BooleanExpression;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.control.Pill;
import org.clusterarium.views.control.Pill.Tone;
import org.clusterarium.views.control.TabStops;
import org.clusterarium.views.whatif.Outlook.HostChoice;
import org.clusterarium.views.whatif.Outlook.NodeChoice;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** The what-if page: hosts and nodes to choose from, each host with what its death alone would do, and the forecast in words. */
public final class WhatIfView extends VBox {
    private final WhatIfViewModel viewModel;
    private final Messages texts;
    private final VBox hosts = Parts.column("whatif-hosts");
    private final VBox verdict = Parts.column("whatif-forecast");
    private final VBox forecast = Parts.column("whatif-forecast");
    private final CheckBox coverage = new CheckBox("cluster-require-full-coverage");
    private final Label coverageSourceNote = Parts.paragraph("", "muted", "small");
    private final Map<String, ToggleButton> hostToggles = new TreeMap<>();
    private final Map<NodeId, ToggleButton> nodeToggles = new TreeMap<>();
    private final Map<String, DamageLabel> hostMarks = new TreeMap<>();
    private final Subscription updates;
    private final ForecastView duration;
    private List<String> builtRows = List.of();

    /** @param durations the model that forecasts how long the outage would last */
    public WhatIfView(WhatIfViewModel viewModel, ForecastViewModel durations, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        setId("whatif");
        getStyleClass().add("whatif");
        Parts.style(this, WhatIfView.class, "WhatIf.css");
        Button clear = Parts.button("whatif-clear", texts.get("clear"), viewModel::clear, "compact");
        Label intro = Parts.paragraph(texts.get("intro"), "muted", "small");
        intro.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(intro, Priority.ALWAYS);
        HBox head = Parts.row("whatif-head", intro, clear);
        forecast.setId("whatif-forecast");
        CheckBox answers =
                Parts.wrapped(Parts.check("whatif-answers", texts.get("answers"), viewModel.showsHostDamage()));
        coverage.setId("whatif-coverage");
        coverage.setMnemonicParsing(false);
        coverage.setOnAction(event -> viewModel.chooseFullCoverage(coverage.isSelected()));
        duration = new ForecastView(durations, Messages.of(ForecastView.class, "Forecast", texts.locale()));
        TabStops.join(hosts);
        ZonesView zones = new ZonesView(viewModel, texts);
        getChildren().setAll(head, zones, hosts, verdict, duration, forecast, answers, coverage, coverageSourceNote);
        updates = Subscription.combine(
                viewModel.choices().subscribe(this::showHosts),
                viewModel
                        .pauseSeconds()
                        .subscribe(any -> showHosts(viewModel.choices().get())),
                viewModel.zones().subscribe(_ -> zones.show()),
                viewModel.choices().subscribe(_ -> zones.show()),
                viewModel.pauseSeconds().subscribe(_ -> zones.show()),
                viewModel.showsHostDamage().subscribe(_ -> zones.show()),
                viewModel.outlook().subscribe(this::showForecast),
                viewModel.coverageSource().subscribe(this::showCoverageSource),
                viewModel.hasSlots().subscribe(any -> showControls()),
                viewModel.isExternal().subscribe(any -> showControls()));
    }

    private void showControls() {
        boolean isPredictable = !viewModel.isExternal().get();
        duration.setDisable(!isPredictable);
        Parts.show(coverage, isPredictable && viewModel.hasSlots().get());
        Parts.show(coverageSourceNote, isPredictable && viewModel.hasSlots().get());
    }

    public void dispose() {
        updates.unsubscribe();
        duration.dispose();
    }

    /** Scrolls to the forecast, if there is one. */
    public void revealForecast() {
        duration.revealAnswer();
    }

    /** Called once per frame while the page is shown. */
    public void pulse(long elapsedWallMicros) {
        viewModel.pulse(elapsedWallMicros);
    }

    private void showHosts(List<HostChoice> choices) {
        List<String> wanted = choices.stream()
                .map(host -> host.name()
                        + host.label()
                        + host.nodes().stream().map(NodeChoice::id).toList())
                .toList();
        if (!wanted.equals(builtRows)) {
            builtRows = wanted;
            rebuild(choices);
        }
        for (HostChoice host : choices) {
            Optional.ofNullable(hostToggles.get(host.name())).ifPresent(toggle -> toggle.setSelected(host.isChosen()));
            Optional.ofNullable(hostMarks.get(host.name()))
                    .ifPresent(mark -> mark.show(
                            host.alone(),
                            viewModel.hasSlots().get(),
                            viewModel.pauseSeconds().get()));
            host.nodes()
                    .forEach(node -> Optional.ofNullable(nodeToggles.get(node.id()))
                            .ifPresent(toggle -> show(toggle, node, host)));
        }
    }

    private void rebuild(List<HostChoice> choices) {
        hostToggles.clear();
        hostMarks.clear();
        nodeToggles.clear();
        List<Node> rows = new ArrayList<>();
        for (HostChoice host : choices) {
            ToggleButton toggle = new ToggleButton(NodeNames.shorten(host.label()));
            toggle.setId("whatif-" + host.name());
            toggle.setMnemonicParsing(false);
            toggle.getStyleClass().add("whatif-host");
            toggle.setMinWidth(USE_PREF_SIZE);
            toggle.setTooltip(new Tooltip(texts.get("host.help", host.name())));
            toggle.setOnAction(event -> viewModel.toggleHost(host.name()));
            DamageLabel mark = new DamageLabel(texts);
            // the damage of a whole host would read as the answer for one of its nodes
            mark.visibleProperty()
                    .bind(viewModel
                            .showsHostDamage()
                            .and(BooleanExpression.booleanExpression(
                                    viewModel.choices().map(WhatIfView::hasNoChosenNode))));
            mark.managedProperty().bind(viewModel.showsHostDamage());
            // long names go on below their host
            FlowPane nodes = new FlowPane(toggle);
            nodes.getStyleClass().add("whatif-nodes");
            for (NodeChoice node : host.nodes()) {
                ToggleButton chip = chip(node);
                nodeToggles.put(node.id(), chip);
                nodes.getChildren().add(chip);
            }
            hostToggles.put(host.name(), toggle);
            hostMarks.put(host.name(), mark);
            rows.add(Parts.column("whatif-row", nodes, mark));
        }
        hosts.getChildren().setAll(rows);
    }

    private static boolean hasNoChosenNode(List<HostChoice> choices) {
        return choices.stream().flatMap(host -> host.nodes().stream()).noneMatch(NodeChoice::isChosen);
    }

    private ToggleButton chip(NodeChoice node) {
        ToggleButton chip = new ToggleButton(node.name());
        chip.setMnemonicParsing(false);
        chip.getStyleClass().add("whatif-node");
        chip.setOnAction(event -> viewModel.toggleNode(node.id()));
        return chip;
    }

    private void show(ToggleButton chip, NodeChoice node, HostChoice host) {
        chip.setSelected(node.isChosen() || host.isChosen());
        chip.setDisable(node.isDead() || host.isChosen());
        String role = texts.get(node.isDead() ? "node.dead" : node.isMaster() ? "node.master" : "node.replica");
        chip.setText((node.isMaster() ? "● " : "○ ") + node.name());
        chip.setAccessibleText(node.name() + ", " + role);
        if (chip.getTooltip() == null || !chip.getTooltip().getText().equals(role)) {
            chip.setTooltip(new Tooltip(role));
        }
    }

    private void showForecast(Optional<Outlook> outlook) {
        forecast.getChildren().clear();
        Parts.show(forecast, outlook.filter(made -> !made.lines().isEmpty()).isPresent());
        Pill.setTone(
                verdict, outlook.map(made -> DamageLabel.tone(made.damage())).orElse(Tone.MUTED));
        Label headline = Parts.paragraph(outlook.map(Outlook::headline).orElse(texts.get("choose")));
        headline.setId("whatif-verdict");
        verdict.getChildren().setAll(headline);
        outlook.ifPresent(made -> {
            headline.getStyleClass().add("whatif-verdict");
            headline.setGraphic(DamageLabel.icon(made.damage()));
            Pill.setTone(headline, DamageLabel.tone(made.damage()));
            made.lines().forEach(line -> forecast.getChildren().add(line(line)));
        });
    }

    private static HBox line(Outlook.Line line) {
        Label icon = new Label("", DamageLabel.icon(line.damage()));
        Pill.setTone(icon, DamageLabel.tone(line.damage()));
        icon.setMinWidth(USE_PREF_SIZE);
        Label text = Parts.paragraph(line.text(), "small");
        HBox row = Parts.row("whatif-line", icon, text);
        row.setMinHeight(USE_PREF_SIZE);
        return row;
    }

    private void showCoverageSource(WhatIfViewModel.CoverageSource how) {
        coverage.setSelected(viewModel.requiresFullCoverage());
        coverageSourceNote.setText(texts.get("coverage." + how.name()));
    }
}
