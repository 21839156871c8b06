package org.clusterarium.views.investigate;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.clusterarium.model.investigate.ConfigurationComparison;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** The configuration of all nodes side by side. A value can be planned for some nodes, or for all. */
public final class ConfigurationSubject implements Subject {
    private final Reporter reporter;
    private final Messages texts;
    private final Planner planner;

    /** Plans a value and shows the plan. */
    public interface Planner {
        /**
         * Asks the nodes for their values, and stages the plan.
         *
         * @param rewrite whether CONFIG REWRITE saves the value
         * @param problem called on the window's thread with the reason if planning fails
         */
        void plan(String option, String value, Set<String> nodes, boolean rewrite, Consumer<String> problem);
    }

    public ConfigurationSubject(Locale language, UnaryOperator<String> names, Planner planner) {
        reporter = new Reporter(language, names);
        texts = Messages.of(InvestigationView.class, "Investigate", language);
        this.planner = planner;
    }

    @Override
    public Report query(Investigator nodes) {
        return reporter.configuration(nodes);
    }

    @Override
    public List<Node> rowControls(Row row) {
        if (row.text("state").equals(ConfigurationComparison.State.HIDDEN.name())) {
            return List.of();
        }
        String option = row.text("option");
        Set<String> rowNodes = nodes(row.text("nodes")).collect(Collectors.toSet());
        List<Row> optionRows = row.table().rows().stream()
                .map(other -> new Row(row.table(), other))
                .filter(other -> other.text("option").equals(option))
                .toList();
        Set<String> allNodes =
                optionRows.stream().flatMap(other -> nodes(other.text("nodes"))).collect(Collectors.toSet());
        // users click the deviating row to correct it, so propose the most common value, not the row's own
        Row proposed = optionRows.stream()
                .filter(other -> row.text("state").equals(ConfigurationComparison.State.DIFFERS.name()))
                .max(Comparator.comparingLong(
                        other -> nodes(other.text("nodes")).count()))
                .orElse(row);
        TextField value = new TextField(proposed.text("value"));
        value.setId("configuration-value");
        Label name = new Label(texts.get("value", option));
        name.setLabelFor(value);
        CheckBox all = new CheckBox(texts.get("value.all", allNodes.size()));
        all.setSelected(!row.text("state").equals(ConfigurationComparison.State.OWN.name()));
        boolean isChoice = rowNodes.size() < allNodes.size();
        Parts.show(all, isChoice);
        CheckBox rewrite = Parts.wrapped(new CheckBox(texts.get("value.rewrite")));
        rewrite.setId("configuration-rewrite");
        rewrite.setSelected(true);
        Label problem = Parts.label("", "obstacle");
        problem.setWrapText(true);
        Button plan = new Button(texts.get("value.plan"));
        plan.setId("configuration-plan");
        plan.setOnAction(event -> planner.plan(
                option,
                value.getText().strip(),
                all.isSelected() ? allNodes : rowNodes,
                rewrite.isSelected(),
                problem::setText));
        value.setOnAction(event -> plan.fire());
        return List.of(name, value, all, rewrite, plan, problem);
    }

    private static Stream<String> nodes(String text) {
        return Stream.of(text.split(" ")).filter(node -> !node.isEmpty());
    }
}
