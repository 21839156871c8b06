package org.clusterarium.views.slotmap;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.clusterarium.views.control.Parts;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.NodeNames;

/** A menu of the largest slots by the map's measure, which are hard to spot among thousands of cells. Choosing one selects it. */
final class LargestSlots extends MenuButton {
    private static final int MAX = 12;

    private final SlotMapViewModel viewModel;
    private final Messages messages;
    private final HeatWords words;
    private IntConsumer onOpen = slot -> {};

    LargestSlots(SlotMapViewModel viewModel, Messages messages) {
        this.viewModel = viewModel;
        this.messages = messages;
        words = new HeatWords(messages);
        setId("largest-slots");
        getStyleClass().addAll("flat", "compact");
        setMinWidth(USE_PREF_SIZE);
        update();
        // add a placeholder, because a menu without items does not open
        getItems().add(new MenuItem());
        setOnShowing(event -> getItems()
                .setAll(viewModel
                        .heat()
                        .heat()
                        .get()
                        .map(heat -> heat.largest(MAX).stream()
                                .map(slot -> item(heat, slot))
                                .toList())
                        .orElse(List.of())));
    }

    /** Sets an additional action for the slot that the user chooses, such as showing its keys. */
    void setOnOpen(IntConsumer open) {
        onOpen = open;
    }

    /** Called once per frame. */
    void update() {
        Optional<SlotHeat> known = viewModel
                .heat()
                .heat()
                .get()
                .filter(heat -> !heat.scale().bounds().isEmpty());
        Parts.show(this, known.isPresent());
        known.map(heat -> heat.readings().measure().name().toLowerCase(Locale.ROOT))
                .ifPresent(measure -> setText(messages.get("largest." + measure)));
    }

    private MenuItem item(SlotHeat heat, int slot) {
        NodeNames names = NodeNames.of(viewModel.moment().snapshot().get());
        String owner = viewModel.ownerOf(slot).map(names::of).orElse("");
        String amount = words.amount(heat.readings().measure(), heat.readings().value(slot));
        MenuItem item = new MenuItem(messages.get("largest.slot", Integer.toString(slot), amount, owner));
        item.setMnemonicParsing(false);
        item.setOnAction(event -> {
            viewModel.select(slot);
            onOpen.accept(slot);
        });
        return item;
    }
}
