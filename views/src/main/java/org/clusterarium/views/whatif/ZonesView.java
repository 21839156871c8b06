package org.clusterarium.views.whatif;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** The zones of a deployment, each with what its loss alone would do. Hidden if there are none. */
final class ZonesView extends VBox {
    private final WhatIfViewModel viewModel;
    private final Messages texts;
    private final Label summary = Parts.paragraph("");
    private final Map<String, Row> rows = new TreeMap<>();

    private record Row(ToggleButton toggle, DamageLabel mark) {}

    ZonesView(WhatIfViewModel viewModel, Messages texts) {
        this.viewModel = viewModel;
        this.texts = texts;
        getStyleClass().add("whatif-hosts");
        summary.setId("whatif-zones");
        summary.setText(texts.get("zones.safe"));
    }

    void show() {
        List<ZoneChoice> zones = viewModel.zones().get();
        Parts.show(this, !zones.isEmpty());
        Parts.show(summary, viewModel.showsHostDamage().get() && viewModel.survivesAnyZone());
        if (!List.copyOf(rows.keySet())
                .equals(zones.stream().map(ZoneChoice::name).toList())) {
            rows.clear();
            getChildren().setAll(summary);
        }
        for (ZoneChoice zone : zones) {
            Row row = rows.computeIfAbsent(zone.name(), this::addRow);
            row.toggle().setSelected(viewModel.isChosen(zone));
            row.toggle().setOnAction(_ -> viewModel.toggleZone(zone));
            row.mark()
                    .show(
                            zone.alone(),
                            viewModel.hasSlots().get(),
                            viewModel.pauseSeconds().get());
            Parts.show(row.mark(), viewModel.showsHostDamage().get());
        }
    }

    private Row addRow(String zone) {
        ToggleButton toggle = new ToggleButton(texts.get("zone", zone));
        toggle.setId("whatif-zone-" + zone);
        toggle.setMnemonicParsing(false);
        toggle.getStyleClass().add("whatif-host");
        DamageLabel mark = new DamageLabel(texts);
        getChildren().add(Parts.column("whatif-row", toggle, mark));
        return new Row(toggle, mark);
    }
}
