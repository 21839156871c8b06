package org.clusterarium.views.page;

import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import org.clusterarium.views.control.Parts;

/** Names and values below each other; values can be selected and copied. */
public final class Fields extends GridPane {
    public Fields() {
        getStyleClass().add("page-fields");
        Parts.namesAndValues(this);
    }

    public void add(String name, String value) {
        Label label = Parts.label(name, "muted");
        GridPane.setValignment(label, VPos.TOP);
        CopyableText text = new CopyableText(value);

        label.setLabelFor(text);
        addRow(getRowCount(), label, text);
    }
}
