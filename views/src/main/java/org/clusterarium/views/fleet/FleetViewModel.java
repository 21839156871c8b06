package org.clusterarium.views.fleet;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Fleet;
import org.clusterarium.model.health.Notifications;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.migration.MigrationViewModel;
import org.clusterarium.views.moment.MomentViewModel;

/** All deployments, whether one of them is shown or not. Belongs to the window's thread. */
public final class FleetViewModel {
    private static final long PACE_MICROS = 500_000;
    /** The interval for showing new metrics while all deployments are healthy. Painting them costs as much as polling the servers. */
    private static final long CALM_MICROS = 15_000_000;

    private final List<Deployment> open;
    private final Supplier<Optional<Connections>> connections;
    private final ObjectProperty<Fleet> fleet = new SimpleObjectProperty<>(Fleet.NONE);
    private final ReadOnlyObjectWrapper<List<FleetRow>> rows = new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<String> group = new SimpleObjectProperty<>("");
    private final ObjectProperty<Optional<Notifications>> notifications = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<MigrationViewModel>> migration = new SimpleObjectProperty<>(Optional.empty());
    private final Map<String, RecordedDay> loadedHistory = new HashMap<>();
    private long historyReadMicros;
    private long untilRefreshMicros;
    private long sinceShownMicros;

    /** @param open changes with the deployments of the window */
    public FleetViewModel(List<Deployment> open, Supplier<Optional<Connections>> connections) {
        this.open = open;
        this.connections = connections;
    }

    /** The source of all deployments' statuses; set by the application. */
    public ObjectProperty<Fleet> fleet() {
        return fleet;
    }

    /** Where notifications go; set by the application. */
    public ObjectProperty<Optional<Notifications>> notifications() {
        return notifications;
    }

    /** The migration from one deployment to another; set by the application. */
    public ObjectProperty<Optional<MigrationViewModel>> migration() {
        return migration;
    }

    /** The rows, the worst state first. */
    public ReadOnlyObjectProperty<List<FleetRow>> rows() {
        return rows.getReadOnlyProperty();
    }

    /** The group that is shown; empty for all. */
    public ObjectProperty<String> group() {
        return group;
    }

    /** Whether saved connections may exist that have no row yet. */
    boolean isStarting() {
        return connections.get().filter(known -> known.saved().isEmpty()).isEmpty();
    }

    /** The groups that the user has made. */
    SortedSet<String> groups() {
        return rows.get().stream()
                .map(FleetRow::group)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** How many deployments are in each state; those that are fine are left out, and so are simulations and the one that is shown. */
    public Map<HealthState, Long> troubles(Optional<Deployment> shown) {
        return rows.get().stream()
                .filter(row -> !row.isSimulation())
                .filter(row -> shown.isEmpty() || !row.deployment().equals(shown))
                .flatMap(row -> row.state().stream())
                .filter(state -> state != HealthState.HEALTHY && state != HealthState.MAINTENANCE)
                .collect(Collectors.groupingBy(
                        state -> state, () -> new EnumMap<>(HealthState.class), Collectors.counting()));
    }

    /** The state of one deployment; empty while it is not known. */
    public Optional<HealthState> state(Deployment deployment) {
        return rows.get().stream()
                .filter(row -> row.deployment().equals(Optional.of(deployment)))
                .findFirst()
                .flatMap(FleetRow::state);
    }

    /** The present state of the real servers whose past is shown; empty while the window is live, and for labs and recordings. */
    public Optional<HealthState> presentBehind(MomentViewModel moment) {
        return moment.deployment()
                .get()
                .filter(any -> !moment.live().get())
                .map(Deployment::present)
                .filter(present -> present.remote().isPresent())
                .flatMap(this::state);
    }

    /**
     * Returns since when a deployment is in this state, such as "since 02:47:10"; empty if it is in another one.
     *
     * @param recoveredMicros it is not healthy since an earlier time. Its own page finds risks that this list does not, because it reads the slow logs
     */
    public String since(Deployment deployment, HealthState state, long recoveredMicros, Locale language) {
        long earliest = state == HealthState.HEALTHY ? recoveredMicros : Long.MIN_VALUE;
        return rowIn(deployment, state)
                .map(row -> new FleetWords(language, ZoneId.systemDefault()).since(row, earliest))
                .orElse("");
    }

    private Optional<FleetRow> rowIn(Deployment deployment, HealthState state) {
        return rows.get().stream()
                .filter(row -> row.deployment().equals(Optional.of(deployment))
                        && row.state().equals(Optional.of(state)))
                .findFirst();
    }

    /** Called once per frame, with the wall time since the last call. */
    public void pulse(long elapsedWallMicros) {
        migration.get().ifPresent(page -> page.pulse(elapsedWallMicros));
        untilRefreshMicros -= elapsedWallMicros;
        sinceShownMicros += elapsedWallMicros;

        if (untilRefreshMicros <= 0) {
            untilRefreshMicros = PACE_MICROS;
            List<FleetRow> next = read();
            if (sinceShownMicros >= CALM_MICROS || !isCalm(next)) {
                show(next);
            }
        }
    }

    /** Whether all are healthy, and only figures differ from what is shown. */
    private boolean isCalm(List<FleetRow> next) {
        return next.stream().allMatch(row -> row.state().orElse(HealthState.HEALTHY) == HealthState.HEALTHY)
                && next.stream()
                        .map(FleetRow::outline)
                        .toList()
                        .equals(rows.get().stream().map(FleetRow::outline).toList());
    }

    /**
     * Shows the last day of saved deployments to which the program is about to connect.
     *
     * @param days by the name of the connection
     * @param nowMicros Unix time at which they were read
     */
    public void showHistory(Map<String, RecordedDay> days, long nowMicros) {
        loadedHistory.putAll(days);
        historyReadMicros = nowMicros;
        refresh();
    }

    /** Reads everything again. */
    public void refresh() {
        show(read());
    }

    private void show(List<FleetRow> next) {
        sinceShownMicros = 0;
        rows.set(next);
    }

    private List<FleetRow> read() {
        Map<String, DeploymentStatus> statuses = new LinkedHashMap<>();
        fleet.get().now().forEach(status -> statuses.put(status.name(), status));
        Map<String, RecordedDay> recorded = fleet.get().recorded();
        loadedHistory.keySet().removeAll(recorded.keySet());
        List<FleetRow> next = new ArrayList<>();
        Map<String, ConnectionSettings> closed = new LinkedHashMap<>();
        connections.get().ifPresent(known -> known.saved().forEach(saved -> closed.put(saved.name(), saved)));
        for (Deployment one : open) {
            Optional<ConnectionSettings> saved = Optional.ofNullable(closed.remove(one.name()));
            next.add(new FleetRow(
                    one.name(),
                    saved.or(() -> one.remote().map(remote -> remote.settings())),
                    Optional.of(one),
                    Optional.ofNullable(statuses.get(one.name())),
                    Optional.ofNullable(recorded.getOrDefault(one.name(), loadedHistory.get(one.name()))),
                    historyReadMicros));
        }
        closed.values()
                .forEach(saved -> next.add(new FleetRow(
                        saved.name(),
                        Optional.of(saved),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.ofNullable(loadedHistory.get(saved.name())),
                        historyReadMicros)));
        next.sort(FleetRow.WORST_FIRST);
        return List.copyOf(next);
    }
}
