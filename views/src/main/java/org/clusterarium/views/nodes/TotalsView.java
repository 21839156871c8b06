package org.clusterarium.views.nodes;

import java.util.LinkedHashMap;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.util.Subscription;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.Quantities;

/** The sums above the table of nodes. */
public final class TotalsView extends FlowPane {
    private final Messages messages;
    private final Quantities quantities;

    private final Map<String, Label> values = new LinkedHashMap<>();
    private final Subscription updates;

    public TotalsView(MomentViewModel moment, Messages messages) {
        this.messages = messages;
        quantities = new Quantities(messages.locale());
        getStyleClass().add("totals");
        Parts.style(this, TotalsView.class, "Nodes.css");
        setMinHeight(USE_PREF_SIZE);
        updates = moment.snapshot().map(Totals::of).subscribe(this::show);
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
        // every server that reports its figures uses some memory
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
        getChildren().add(Parts.row("totals-pair", name, value));
        return value;
    }
}
