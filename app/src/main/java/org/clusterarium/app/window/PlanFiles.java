package org.clusterarium.app.window;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.util.Subscription;
import org.clusterarium.app.engine.monitor.remote.RemoteSession;
import org.clusterarium.app.engine.storage.PlanStore;
import org.clusterarium.app.launch.FileKind;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.plan.DeploymentIdentity;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.preview.SavedPlan;
import org.clusterarium.views.shell.FileAction;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowViewModel;
import org.clusterarium.views.words.CoverWords;

/**
 * Files with plans: what is staged can be saved, and a file can be chosen or dropped onto the window to be staged. The same files are written
 * and applied by the command line.
 */
final class PlanFiles extends WindowFiles {
    PlanFiles(WindowViewModel window, FileDialogs dialogs) {
        super(window, dialogs);
    }

    @Override
    void install() {
        window.savePlan().set(Optional.of(this::save));
        offerToOpen(FileKind.PLAN, FileAction.OPEN_PLAN, this::open);
        takeDropped(FileKind.PLAN, plans -> plans.forEach(this::open));
    }

    /** Reads a plan file, and stages the plan as soon as the window shows the cluster it was made for. Callable from any thread. */
    void openWhenShown(Path file) {
        read(file, plan -> stageWhenShown(plan, file));
    }

    private void stageWhenShown(Plan plan, Path file) {
        ReadOnlyObjectProperty<DeploymentSnapshot> snapshot = window.moment().snapshot();
        if (isMadeFor(plan, snapshot.get())) {
            window.staged().stage(plan);
            return;
        }
        window.showNotice(new Notice(
                Notice.Severity.INFO,
                text(FileKind.PLAN, "waits", file.getFileName().toString())));
        AtomicReference<Subscription> waiting = new AtomicReference<>(Subscription.EMPTY);
        waiting.set(snapshot.subscribe((before, now) -> {
            if (isMadeFor(plan, now)) {
                waiting.getAndSet(Subscription.EMPTY).unsubscribe();
                window.onWindowThread(() -> window.staged().stage(plan));
            }
        }));
    }

    private static boolean isMadeFor(Plan plan, DeploymentSnapshot snapshot) {
        return plan.madeFor()
                .nodes()
                .equals(DeploymentIdentity.of(snapshot.topology()).nodes());
    }

    private void save(Plan plan) {
        String name = plan.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        // a plan that was read from a file keeps the servers that it was made for
        Plan stored = plan.servers().isEmpty()
                        && window.moment().deployment().get().orElse(null) instanceof RemoteSession remote
                ? plan.withServers(remote.gateway()::sighting)
                : plan;
        SavedPlan document = new SavedPlan(stored, cover(plan));
        save(FileKind.PLAN, name, file -> PlanStore.save(document, file));
    }

    private Optional<SavedPlan.Cover> cover(Plan plan) {
        return window.staged()
                .staged()
                .get()
                .filter(staged -> staged.plan().equals(plan))
                .map(staged -> words(plan)
                        .cover(
                                window.moment().deployment().get().orElseThrow().name(),
                                System.currentTimeMillis(),
                                staged.picture().topology(),
                                staged.preview().risks()));
    }

    private CoverWords words(Plan plan) {
        return new CoverWords(plan, window.appearance().language().get());
    }

    private void open(Path file) {
        read(file, window.staged()::stage);
    }

    /** @param taker gets the plan on the window's thread */
    private void read(Path chosen, Consumer<Plan> taker) {
        load(FileKind.PLAN, chosen, file -> {
            SavedPlan saved = PlanStore.read(file);
            window.onWindowThread(() -> {
                saved.cover()
                        .map(words(saved.plan())::heading)
                        .ifPresent(heading -> window.showNotice(new Notice(Notice.Severity.INFO, heading)));
                taker.accept(saved.plan());
            });
        });
    }
}
