package org.clusterarium.views.wizard.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.clusterarium.model.deployment.ConnectReport;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.ConnectionSettings.AlarmSuppression;
import org.clusterarium.model.deployment.Connections;
import org.clusterarium.model.deployment.Secrets;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.setup.Setup;
import org.clusterarium.model.topology.Shape;
import org.clusterarium.model.watch.NewLab;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SetupViewModelTest implements Connections {
    private final List<Setup> written = new ArrayList<>();
    private final List<ConnectionSettings> opened = new ArrayList<>();
    private final List<String> created = new ArrayList<>();
    private final List<Runnable> retries = new ArrayList<>();
    private Optional<Trouble.TroubleKind> trouble = Optional.of(Trouble.TroubleKind.REFUSED);
    private final SetupViewModel dialog = new SetupViewModel(
            (setup, folder) -> {
                written.add(setup);
                return CompletableFuture.completedStage("sesame");
            },
            this,
            Runnable::run,
            retries::add,
            (name, replicas) -> created.add(name + " " + replicas),
            Locale.ENGLISH);

    @BeforeEach
    void fill() {
        dialog.hosts.set("db1, db2 db3");
        dialog.server.set("Valkey 9.2");
    }

    @Test
    void itWaitsForAllServersAndReplacesNoSavedConnection() {
        dialog.replicas.set(2);
        dialog.write();
        assertThat(dialog.status.get()).contains("Waiting for 9 of 9 servers: db1:7000, db2:7000");

        trouble = Optional.of(Trouble.TroubleKind.WRONG_PASSWORD);
        retries.removeFirst().run();
        assertThat(dialog.status.get()).contains("db1:7000 answers, but the login");
        assertThat(opened).isEmpty();

        trouble = Optional.empty();
        retries.removeFirst().run();
        assertThat(created).containsExactly("db1:7000 (2) 2");
        assertThat(opened.getFirst().seeds()).isEqualTo(written.getFirst().servers());
    }

    @Test
    void aClosedDialogConnectsToNothing() {
        dialog.write();
        dialog.close();
        trouble = Optional.empty();
        retries.removeFirst().run();

        assertThat(opened).isEmpty();
        assertThat(retries).isEmpty();
    }

    @Test
    void aLabGivesItsLayout() {
        dialog.kind.set(NewLab.Kind.SENTINELS);
        MomentViewModel moment = new MomentViewModel();
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.COVERED)));
        moment.pulse(0);
        dialog.startFrom(moment.snapshot().get());
        dialog.write();

        assertThat(written.getFirst().layout()).isEqualTo(new Setup.Layout(3, 1, 0));
    }

    @Override
    public CompletionStage<ConnectReport> test(ConnectionSettings settings, Secrets secrets) {
        List<ConnectReport.SeedAnswer> answers = settings.seeds().stream()
                .map(seed -> new ConnectReport.SeedAnswer(
                        seed, trouble.map(kind -> new Trouble(seed, kind, "", 0)), Shape.CLUSTER, "", Optional.empty()))
                .toList();
        return CompletableFuture.completedStage(
                new ConnectReport(Shape.CLUSTER, answers, List.of(), List.of(), true, List.of(), List.of()));
    }

    @Override
    public List<ConnectionSettings> saved() {
        return List.of(ConnectionSettings.to("db1:7000", List.of()));
    }

    @Override
    public void open(ConnectionSettings settings, Secrets secrets, boolean save) {
        opened.add(settings);
    }

    @Override
    public boolean keepsSecrets() {
        return false;
    }

    @Override
    public CompletionStage<Secrets> secretsOf(String name) {
        throw new AssertionError(name);
    }

    @Override
    public void close(String name) {
        throw new AssertionError(name);
    }

    @Override
    public void allow(String name, AlarmSuppression suppression) {
        throw new AssertionError(name);
    }

    @Override
    public void rename(String name, String newName) {
        throw new AssertionError(name);
    }

    @Override
    public void forget(String name) {
        throw new AssertionError(name);
    }
}
