package org.clusterarium.views.wizard.newlab;

import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.watch.NewLab;

/** The model of the new lab dialog: the kind of lab and its size. Needs no UI toolkit. */
public final class NewLabViewModel {
    private final Consumer<NewLab> start;
    private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper();
    private final ObjectProperty<NewLab.Kind> kind = new SimpleObjectProperty<>(NewLab.Kind.CLUSTER);
    private final BooleanProperty simulated = new SimpleBooleanProperty();
    private final IntegerProperty hosts = new SimpleIntegerProperty();
    private final ReadOnlyIntegerWrapper minMasters = new ReadOnlyIntegerWrapper();
    private final ReadOnlyIntegerWrapper minSentinels = new ReadOnlyIntegerWrapper();
    private final IntegerProperty zones = new SimpleIntegerProperty();
    private final IntegerProperty masters = new SimpleIntegerProperty();
    private final IntegerProperty replicas = new SimpleIntegerProperty();
    private final IntegerProperty sentinels = new SimpleIntegerProperty();
    private final IntegerProperty quorum = new SimpleIntegerProperty();
    private final IntegerProperty timeoutMillis = new SimpleIntegerProperty();
    private final IntegerProperty seed = new SimpleIntegerProperty();

    /** @param start starts what was chosen */
    public NewLabViewModel(Consumer<NewLab> start) {
        this.start = start;
        sentinels.subscribe(count -> quorum.set(NewLab.majority(count.intValue())));
        kind.subscribe(chosen -> {
            // set the minimums first, or a spinner would reject a smaller value
            minMasters.set(chosen == NewLab.Kind.SENTINELS || chosen == NewLab.Kind.REPLICATION ? 1 : 3);
            minSentinels.set(chosen == NewLab.Kind.SENTINELS ? 1 : 0);
            fill(chosen.defaults());
            if (chosen == NewLab.Kind.SERVERS) {
                simulated.set(false);
            }
        });
    }

    private void fill(NewLab usual) {
        hosts.set(usual.hosts());
        zones.set(usual.zones());
        masters.set(usual.masters());
        replicas.set(usual.replicas());
        sentinels.set(usual.sentinels());
        timeoutMillis.set(usual.timeoutMillis());
    }

    /** Opens the dialog; what was chosen before is kept. */
    public void open() {
        open.set(true);
    }

    public void cancel() {
        open.set(false);
    }

    /** The total number of masters and replicas. */
    int nodes() {
        return masters.get() * (replicas.get() + 1);
    }

    boolean isQuorumTooHigh() {
        return kind.get() == NewLab.Kind.SENTINELS && quorum.get() > sentinels.get();
    }

    /** Starts the lab and closes the dialog, unless it has too many nodes or too few Sentinels. */
    public void start() {
        if (nodes() > NewLab.MAX_NODES || isQuorumTooHigh() || hasTooManyZones()) {
            return;
        }
        open.set(false);
        start.accept(new NewLab(
                        kind.get(),
                        simulated.get() && kind.get() != NewLab.Kind.SERVERS,
                        hosts.get(),
                        masters.get(),
                        replicas.get(),
                        sentinels.get(),
                        timeoutMillis.get(),
                        seed.get())
                .inZones(zones.get())
                .withQuorum(quorum.get() == NewLab.majority(sentinels.get()) ? 0 : quorum.get()));
    }

    /** The fewest masters: with fewer than three, no election is possible. */
    ReadOnlyIntegerProperty minMasters() {
        return minMasters.getReadOnlyProperty();
    }

    ReadOnlyIntegerProperty minSentinels() {
        return minSentinels.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty isOpen() {
        return open.getReadOnlyProperty();
    }

    /** The kind of lab. Changing it resets the numbers to that kind's defaults. */
    public ObjectProperty<NewLab.Kind> kind() {
        return kind;
    }

    /** Whether the lab is a simulation, which runs in virtual time. */
    public BooleanProperty simulated() {
        return simulated;
    }

    public IntegerProperty hosts() {
        return hosts;
    }

    /** The number of zones; 0 for none. */
    public IntegerProperty zones() {
        return zones;
    }

    boolean hasTooManyZones() {
        return zones.get() > hosts.get();
    }

    public IntegerProperty masters() {
        return masters;
    }

    public IntegerProperty replicas() {
        return replicas;
    }

    public IntegerProperty sentinels() {
        return sentinels;
    }

    /** The quorum of the Sentinels. Changing their number sets it to a majority. */
    public IntegerProperty quorum() {
        return quorum;
    }

    public IntegerProperty timeoutMillis() {
        return timeoutMillis;
    }

    /** The seed of a simulation; 0 for any. */
    public IntegerProperty seed() {
        return seed;
    }
}
