package org.clusterarium.views.migration;

import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.util.Subscription;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.migration.Migrations;
import org.clusterarium.views.control.Changes;

/** What the user has chosen as the source of a migration, or as its target. */
final class SideChoice {
    final ObjectProperty<Optional<ConnectionSettings>> connection = new SimpleObjectProperty<>(Optional.empty());
    /** The masters to choose from; empty until a preview has found Sentinels that watch several. */
    final ObjectProperty<List<String>> masters = new SimpleObjectProperty<>(List.of());

    final StringProperty master = new SimpleStringProperty("");
    /** The name that the user types to confirm a connection that is labelled PROD. */
    final StringProperty typedName = new SimpleStringProperty("");

    SideChoice() {
        connection.map(any -> name()).subscribe((before, after) -> {
            masters.set(List.of());
            master.set("");
            typedName.set("");
        });
    }

    /** The name of the chosen connection; empty if none is chosen. */
    String name() {
        return connection.get().map(ConnectionSettings::name).orElse("");
    }

    boolean isProduction() {
        return connection
                .get()
                .filter(one -> one.label() == ConnectionLabel.PROD)
                .isPresent();
    }

    /** This side of the migration; empty while the connection, the master or the typed production name is missing. */
    Optional<Migrations.End> end() {
        boolean isComplete = (!isProduction() || typedName.get().equals(name()))
                && (masters.get().isEmpty() || !master.get().isEmpty());
        return connection
                .get()
                .filter(any -> isComplete)
                .map(chosen -> new Migrations.End(chosen, master.get(), typedName.get()));
    }

    Subscription subscribe(Runnable changed) {
        return Changes.follow(changed, connection, masters, master, typedName);
    }
}
