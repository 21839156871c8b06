package org.clusterarium.views.moment;

import java.util.Optional;
import java.util.Set;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.lesson.PictureChoice;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;

/** The current selection (node, host, slots), shared by tree, topology, slot map and timeline. */
public final class SelectionViewModel {
    /** Value of {@link #slot()} when no slot is selected. */
    public static final int NO_SLOT = -1;

    private final ObjectProperty<Optional<NodeId>> node = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<String>> host = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Set<String>> whatIfHosts = new SimpleObjectProperty<>(Set.of());
    private final ObjectProperty<SlotSet> slots = new SimpleObjectProperty<>(SlotSet.EMPTY);
    private final ObjectProperty<PictureChoice> picture = new SimpleObjectProperty<>(PictureChoice.DEFAULT);
    private final IntegerProperty slot = new SimpleIntegerProperty(NO_SLOT);

    public ObjectProperty<Optional<NodeId>> node() {
        return node;
    }

    public ObjectProperty<Optional<String>> host() {
        return host;
    }

    /** Slots chosen to be moved; empty for none. */
    public ObjectProperty<SlotSet> slots() {
        return slots;
    }

    /** 0 … 16383 or {@link #NO_SLOT}. */
    public IntegerProperty slot() {
        return slot;
    }

    /** The hosts whose failure the page <i>What if</i> predicts; empty while that page is hidden. */
    public ObjectProperty<Set<String>> whatIfHosts() {
        return whatIfHosts;
    }

    /** The layout of the picture, the news that it follows, and the node whose beliefs it shows. */
    public ObjectProperty<PictureChoice> picture() {
        return picture;
    }
}
