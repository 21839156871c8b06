package org.clusterarium.views.hosts;

import java.util.LinkedHashMap;
import java.util.Map;
import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The sums below the hosts tree. */
public final class TotalsView extends VBox {
    private final Messages messages;
    private final Quantities quantities;
    private final GridPane grid = new GridPane();
    private final Map<String, Label> values = new LinkedHashMap<>();
    private final Subscription updates;

    public TotalsView(HostsTreeViewModel viewModel, Messages messages) {
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        getStyleClass().add("totals");
        Parts.style(this, TotalsView.class, "Hosts.css");
        setMinHeight(USE_PREF_SIZE);
        Label title = Parts.label(messages.get("totals").toUpperCase(messages.locale()), "section-title");
        ColumnConstraints names = new ColumnConstraints();
        names.setHgrow(Priority.ALWAYS);
        ColumnConstraints figures = new ColumnConstraints();
        figures.setHalignment(HPos.RIGHT);
        grid.getColumnConstraints().setAll(names, figures);
        grid.getStyleClass().add("totals-grid");
        getChildren().setAll(title, grid);
        updates = viewModel.totals().subscribe(this::show);
    }

    public void dispose() {
        updates.unsubscribe();
    }

    private void show(Totals totals) {
        put(
                "nodes",
                messages.get(
                        "totals.nodes.value", quantities.count(totals.answering()), quantities.count(totals.nodes())));
        put("masters", quantities.count(totals.masters()));
        put("replicas", quantities.count(totals.replicas()));
        // every server that tells its figures uses some memory
        boolean isKnown = totals.memoryBytes() > 0 || totals.keys() > 0;
        put("keys", isKnown ? quantities.count(totals.keys()) : Quantities.UNKNOWN);
        put("data", isKnown ? quantities.bytes(totals.dataBytes()) : Quantities.UNKNOWN);
        put("memory", isKnown ? quantities.bytes(totals.memoryBytes()) : Quantities.UNKNOWN);
        put("ops", messages.get("totals.ops.value", quantities.count(totals.opsPerSecond())));
    }

    private void put(String key, String text) {
        values.computeIfAbsent(key, this::addRow).setText(text);
    }

    private Label addRow(String key) {
        Label name = Parts.label(messages.get("totals." + key), "totals-name");
        Label value = Parts.fixedLabel("", "totals-value");
        grid.addRow(values.size(), name, value);
        return value;
    }
}
