package org.clusterarium.views.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import javafx.scene.control.Hyperlink;
import javafx.stage.Stage;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.Health;
import org.clusterarium.model.check.Health.HealthState;
import org.clusterarium.model.check.ReplicationFinding;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.DeploymentKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.health.DayLog;
import org.clusterarium.model.health.DeploymentStatus;
import org.clusterarium.model.health.Figures;
import org.clusterarium.model.health.Fleet;
import org.clusterarium.model.health.HealthVerdict;
import org.clusterarium.model.health.RecordedDay;
import org.clusterarium.model.incident.Incident;
import org.clusterarium.model.incident.IncidentFact;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.views.FxStage;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.fleet.FleetIncidents.FleetIncident;
import org.clusterarium.views.sentinel.SampleSentinels;
import org.clusterarium.views.theme.Theme;
import org.junit.jupiter.api.Test;

class FleetViewModelTest {
    private static final long SECOND = 1_000_000;

    private final SampleRemote shop = new SampleRemote(ConnectionLabel.PROD);
    private final SampleDeployment lab = new SampleDeployment(SampleDeployment.KILL);
    private final List<Deployment> open = new ArrayList<>(List.of(lab, shop));
    private final FleetViewModel fleet = new FleetViewModel(open, Optional::empty);
    private final FleetWords words = new FleetWords(Locale.ENGLISH, ZoneOffset.UTC);

    private static DeploymentStatus status(
            Deployment of, HealthState state, List<Incident> recorded, Finding... findings) {
        DeploymentSnapshot now = of.timeline().snapshotAt(of.nowMicros());
        return new DeploymentStatus(
                of.name(),
                new HealthVerdict(
                        new Health(state, List.of(findings), List.of()),
                        AlarmSuppression.NONE,
                        false,
                        OptionalLong.empty()),
                now.timeMicros(),
                now,
                Figures.of(now, Optional.empty()),
                List.of(),
                List.of(),
                new RecordedDay(List.of(), recorded, List.of(), Map.of()));
    }

    private void see(HealthState ofShop, HealthState ofLab) {
        fleet.fleet()
                .set(() -> List.of(
                        status(shop, ofShop, List.of()),
                        status(
                                lab,
                                ofLab,
                                List.of(new Incident(
                                        0,
                                        OptionalLong.empty(),
                                        HealthState.OUTAGE,
                                        List.of(new IncidentFact.WritesRefused(0, 1, OptionalLong.of(8 * SECOND))),
                                        Map.of())))));
        fleet.refresh();
    }

    private List<String> names() {
        return fleet.rows().get().stream().map(FleetRow::name).toList();
    }

    @Test
    void theWorstComesFirstAndIsTheAnswer() {
        see(HealthState.HEALTHY, HealthState.OUTAGE);

        assertThat(names()).containsExactly(lab.name(), "shop");
        assertThat(words.headline(fleet.rows().get())).isEqualTo(lab.name() + " has an outage.");
        assertThat(words.otherStates(fleet.rows().get())).isEqualTo("1 is healthy");
    }

    @Test
    void aSimulationIsNamedAsOneAndRaisesNoAlarmBesideRealServers() {
        lab.setKind(DeploymentKind.SIMULATED_LAB);
        see(HealthState.HEALTHY, HealthState.OUTAGE);
        List<FleetRow> rows = fleet.rows().get();

        assertThat(words.tags(rows.getFirst())).isEqualTo("Simulation");
        assertThat(FleetRow.summarized(rows)).extracting(FleetRow::name).containsExactly("shop");
        assertThat(words.otherStates(rows)).isEqualTo(words.text("rest.simulations"));
        assertThat(FleetRow.summarized(rows.subList(0, 1)))
                .as("nothing else is watched")
                .hasSize(1);
        assertThat(fleet.troubles(Optional.empty())).isEmpty();
    }

    @Test
    void theRowOfAnOutageLeavesRoomForTheOthers() {
        open.set(0, new SampleDeployment(SampleDeployment.FAIL));
        see(HealthState.HEALTHY, HealthState.OUTAGE);
        assertThat(words.next(fleet.rows().get().getFirst())).isNotEmpty();
        FleetView.Navigation nowhere = (FleetView.Navigation) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {FleetView.Navigation.class},
                (proxy, method, arguments) -> null);
        FleetView view = FxStage.onFx(() -> new FleetView(fleet, nowhere, Locale.ENGLISH));
        Stage stage = FxStage.show(view, Theme.DARK, 1440, 400);
        FxStage.settle(stage, () -> {});

        double height = FxStage.onFx(
                () -> view.lookup(".table-row-cell:outage").getLayoutBounds().getHeight());
        FxStage.onFx(stage::close);

        assertThat(height).isBetween(40.0, 150.0);
    }

    @Test
    void theFirstPageNamesTheWorstIncidentOfTheNight() {
        long now = shop.nowMicros();
        Incident outage = incident(now - 6 * 3_600 * SECOND, HealthState.OUTAGE);
        Incident later = incident(now - 3_600 * SECOND, HealthState.AT_RISK);
        Incident old = incident(now - 30 * 3_600 * SECOND, HealthState.OUTAGE);
        fleet.fleet().set(() -> List.of(status(shop, HealthState.HEALTHY, List.of(old, outage, later))));
        fleet.refresh();
        List<Object> opened = new ArrayList<>();
        FleetView.Navigation ways = (FleetView.Navigation) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {FleetView.Navigation.class},
                (proxy, method, arguments) -> opened.add(arguments[1]));

        String sentence = FxStage.onFx(() -> {
            Hyperlink worst = (Hyperlink) new FleetView(fleet, ways, Locale.ENGLISH).lookup("#fleet-worst");
            worst.fire();
            return worst.getText();
        });

        assertThat(sentence)
                .startsWith(
                        "2 incidents of any cause in the last 24 hours. The worst was in shop: writes stopped for 8.0 s");
        assertThat(opened).containsExactly(outage);
    }

    @Test
    void lastNightIsReportedBeforeAnyServerHasAnswered() {
        Incident outage = incident(shop.nowMicros() - 6 * 3_600 * SECOND, HealthState.OUTAGE);
        remember(List.of(), List.of(outage));

        assertThat(FleetIncident.ofLastDay(fleet.rows().get())).containsExactly(new FleetIncident("shop", outage));
        assertThat(words.lastIncident(fleet.rows().get().getFirst())).endsWith(", 8.0 s");
    }

    @Test
    void lastNightIsReportedBeforeAnyConnectionIsOpen() {
        Connections saved = (Connections) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connections.class},
                (proxy, method, arguments) ->
                        List.of(shop.remote().orElseThrow().settings()));
        FleetViewModel starting = new FleetViewModel(List.of(), () -> Optional.of(saved));
        Incident old = incident(shop.nowMicros() - 30 * 3_600 * SECOND, HealthState.OUTAGE);
        Incident outage = incident(shop.nowMicros() - 6 * 3_600 * SECOND, HealthState.OUTAGE);

        starting.showHistory(
                Map.of("shop", new RecordedDay(List.of(), List.of(old, outage), List.of(), Map.of())),
                shop.nowMicros());

        assertThat(FleetIncident.ofLastDay(starting.rows().get())).containsExactly(new FleetIncident("shop", outage));
        assertThat(words.headline(starting.rows().get())).isEqualTo("Connecting…");
    }

    @Test
    void aNightWithoutARecordingIsNotCalledCalm() {
        assertThat(words.lastDaySummary(fleet.rows().get(), true)).isEmpty();

        remember(lastHours(9), List.of());
        assertThat(words.lastDaySummary(fleet.rows().get(), true))
                .startsWith("No incident was seen, but 15 of the last 24 hours were not recorded.");

        remember(lastHours(24), List.of());
        assertThat(words.lastDaySummary(fleet.rows().get(), true)).isEqualTo("No incident in the last 24 hours.");
        assertThat(words.lastDaySummary(fleet.rows().get(), false)).isEmpty();

        List<FleetRow> withClosed = new ArrayList<>(fleet.rows().get());
        withClosed.add(
                new FleetRow("billing", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), 0));
        assertThat(words.lastDaySummary(withClosed, true)).endsWith("not connected are not counted.");
    }

    @Test
    void aDayWithAnIncidentWasRecordedInPart() {
        remember(List.of(), List.of());

        assertThat(words.lastDaySummary(fleet.rows().get(), false))
                .startsWith("Most of these hours were not recorded.");
    }

    @Test
    void aDeploymentWithAnsweringNodesIsNotCalledSilent() {
        see(HealthState.UNKNOWN, HealthState.HEALTHY);
        assertThat(words.headline(fleet.rows().get())).isEqualTo("The state of shop is unknown.");

        see(HealthState.UNKNOWN, HealthState.OUTAGE);
        assertThat(words.otherStates(fleet.rows().get())).isEqualTo("1 is in an unknown state");
    }

    private List<DayLog.Slice> lastHours(int hours) {
        return IntStream.rangeClosed(1, 6 * hours)
                .mapToObj(i -> new DayLog.Slice(
                        shop.nowMicros() - i * DayLog.SLICE_MICROS, OptionalDouble.of(1), HealthState.HEALTHY))
                .toList();
    }

    /** The history is read, and no server has answered yet. */
    private void remember(List<DayLog.Slice> slices, List<Incident> incidents) {
        fleet.fleet().set(new Fleet() {
            @Override
            public List<DeploymentStatus> now() {
                return List.of();
            }

            @Override
            public Map<String, RecordedDay> recorded() {
                return Map.of("shop", new RecordedDay(slices, incidents, List.of(), Map.of()));
            }
        });
        fleet.refresh();
    }

    @Test
    void eachMasterOfTheSameSentinelsHasItsOwnRow() {
        DeploymentStatus whole = status(shop, HealthState.OUTAGE, List.of());
        List<DeploymentStatus> masters = List.of(
                named("carts", status(shop, HealthState.HEALTHY, List.of()), List.of()),
                named("orders", whole, List.of()));
        fleet.fleet().set(() -> List.of(named("shop", whole, masters), status(lab, HealthState.AT_RISK, List.of())));
        fleet.refresh();
        List<FleetRow> rows = FleetRow.byMaster(fleet.rows().get());

        assertThat(rows).extracting(FleetRow::name).containsExactly("shop / orders", lab.name(), "shop / carts");
        assertThat(words.headline(rows)).isEqualTo("shop / orders has an outage.");
    }

    private static DeploymentStatus named(String name, DeploymentStatus of, List<DeploymentStatus> masters) {
        return new DeploymentStatus(
                name,
                of.verdict(),
                0,
                false,
                of.snapshot(),
                of.figures(),
                List.of(),
                List.of(),
                RecordedDay.NONE,
                masters);
    }

    private static Incident incident(long start, HealthState worst) {
        OptionalLong end = OptionalLong.of(start + 8 * SECOND);
        return new Incident(start, end, worst, List.of(new IncidentFact.WritesRefused(start, 1, end)), Map.of());
    }

    @Test
    void productionComesFirstAmongEqualOnes() {
        see(HealthState.HEALTHY, HealthState.HEALTHY);

        assertThat(names()).containsExactly("shop", lab.name());
        assertThat(words.headline(fleet.rows().get())).isEqualTo("All deployments are healthy.");
        assertThat(words.otherStates(fleet.rows().get())).isEmpty();
    }

    @Test
    void notAllAreHealthyWhileOneStillConnects() {
        fleet.fleet().set(() -> List.of(status(shop, HealthState.HEALTHY, List.of())));
        fleet.refresh();

        assertThat(words.headline(fleet.rows().get())).isEqualTo("Connecting…");
    }

    @Test
    void onlyTheTroublesOfOthersAreCounted() {
        see(HealthState.AT_RISK, HealthState.OUTAGE);

        assertThat(fleet.troubles(Optional.of(shop))).isEqualTo(Map.of(HealthState.OUTAGE, 1L));
        assertThat(fleet.troubles(Optional.empty())).isEqualTo(Map.of(HealthState.OUTAGE, 1L, HealthState.AT_RISK, 1L));
    }

    @Test
    void aRowReportsItsLastOutageAndWhyNoServerAnswers() {
        see(HealthState.UNKNOWN, HealthState.HEALTHY);
        FleetRow silent = fleet.rows().get().getFirst();
        FleetRow fine = fleet.rows().get().getLast();

        assertThat(words.problem(silent)).startsWith("Nothing is listening on 10.0.0.7:6379");
        assertThat(words.lastIncident(silent)).isEqualTo("none seen");
        assertThat(words.lastIncident(fine)).endsWith(", 8.0 s");
    }

    @Test
    void aRecordingIsNotSaidToConnect() {
        FleetRow row = new FleetRow(
                "logs",
                Optional.empty(),
                Optional.of(SampleSentinels.recorded()),
                Optional.empty(),
                Optional.empty(),
                0);
        assertThat(words.state(row)).isEqualTo("Recording");
        assertThat(words.headline(List.of(row))).doesNotContain("Connecting");
    }

    @Test
    void lostKeysComeBeforeOtherRisksAndAreNamed() {
        Finding loss = new ReplicationFinding.MasterLostKeys(SampleDeployment.HOST02_6381, 0, 900, false);
        fleet.fleet()
                .set(() -> List.of(
                        status(shop, HealthState.AT_RISK, List.of()),
                        status(lab, HealthState.AT_RISK, List.of(), loss)));
        fleet.refresh();

        List<FleetRow> rows = fleet.rows().get();
        assertThat(rows).extracting(words::state).containsExactly("Keys lost", "At risk");
        assertThat(words.headline(rows)).isEqualTo(lab.name() + " has lost keys.");
        assertThat(words.otherStates(rows)).isEqualTo("1 is at risk");
    }
}
