package org.clusterarium.views.shell;

import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.trace.TraceEvent;
import org.clusterarium.views.fleet.FleetRow;
import org.clusterarium.views.fleet.FleetView;

/** Carries out the actions of the page of all deployments: open, connect, edit, migrate, disconnect and forget. */
record FleetNavigation(WindowViewModel window, ConnectionDialogs dialogs) implements FleetView.Navigation {
    @Override
    public void open(FleetRow row) {
        row.deployment().ifPresentOrElse(window::watch, () -> row.settings().ifPresent(dialogs::openSaved));
    }

    @Override
    public void open(FleetRow row, Incident incident) {
        open(row);
        if (row.deployment().filter(shown -> shown.history().isEmpty()).isPresent()) {
            // a lab has no history page, but its timeline has the incident
            window.moment().seekEvent(firstEventMicros(incident));
            window.navigation().show("topology");
        } else {
            window.history().showIncident(incident.startMicros());
            window.navigation().show("history");
        }
    }

    /** An incident is dated between two polls, which can be just before its fault. */
    private long firstEventMicros(Incident incident) {
        return window.moment().timeline().stream()
                .flatMap(past -> past.events(incident.headlineMicros(), Long.MAX_VALUE).stream())
                .mapToLong(TraceEvent::timeMicros)
                .findFirst()
                .orElse(incident.headlineMicros());
    }

    @Override
    public void startLab() {
        window.program().get().ifPresent(program -> program.startLab().run());
    }

    @Override
    public void connectNew() {
        dialogs.openNew();
    }

    @Override
    public void chooseNotifications() {
        dialogs.openNotifications();
    }

    @Override
    public void migrate(ConnectionSettings source) {
        window.fleet().migration().get().ifPresent(page -> page.propose(source));
        window.show(new Page.Migration());
    }

    @Override
    public void edit(ConnectionSettings settings) {
        dialogs.edit(settings);
    }

    @Override
    public void askForPassword(ConnectionSettings settings) {
        dialogs.askForPassword(settings);
    }

    @Override
    public void copy(ConnectionSettings settings) {
        dialogs.copy(settings);
    }

    @Override
    public void disconnect(String name) {
        dialogs.unlessBusy(name, Connections::close);
    }

    @Override
    public void forget(String name) {
        dialogs.unlessBusy(name, Connections::forget);
    }
}
