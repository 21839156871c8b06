package org.clusterarium.views.chaos;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;

/** One button for each zone of a lab, which kills or boots all its hosts. */
final class ZoneButtons extends FlowPane {
    private static final int GAP = 6;

    private final LabControl lab;
    private final Messages messages;
    private final Map<String, Button> buttons = new TreeMap<>();

    ZoneButtons(LabControl lab, Messages messages) {
        super(GAP, GAP);
        this.lab = lab;
        this.messages = messages;
        setId("chaos-zones");
    }

    void show(List<HostControl> hosts) {
        List<ZoneControl> zones = ZoneControl.of(hosts, lab.moment().snapshot().get());
        Parts.show(this, !zones.isEmpty());
        buttons.keySet().retainAll(zones.stream().map(ZoneControl::name).toList());
        for (ZoneControl zone : zones) {
            // a button stays, so that it keeps the focus
            Button button = buttons.computeIfAbsent(
                    zone.name(), name -> Parts.button("chaos-" + name, "", () -> {}, "compact"));
            button.setText(messages.get(zone.canKill() ? "zone.kill" : "zone.boot", zone.name()));
            button.setOnAction(_ -> zone.toggle().forEach(lab::inject));
        }
        if (!getChildren().equals(List.copyOf(buttons.values()))) {
            getChildren().setAll(buttons.values());
        }
    }
}
