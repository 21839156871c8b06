package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.recording.Recording;
import org.clusterarium.model.watch.Deployment;
import org.clusterarium.model.watch.RecordedDeployment;
import org.clusterarium.testservers.Await;
import org.clusterarium.views.shell.Notice;
import org.clusterarium.views.shell.WindowSettings;
import org.clusterarium.views.shell.WindowViewModel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another future takes a while. Meanwhile the user may cancel it, or look at something else. */
class RunningLabsTest {
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Runnable::run);
    private final RunningLabs running = new RunningLabs(window);
    private final Deployment original = named("original");
    private final Deployment future = named("future");
    private final List<Deployment> ended = new ArrayList<>();
    private RunningLabs.StartListener ready;

    private static Deployment named(String name) {
        return new RecordedDeployment(
                new Recording(name, 0, 1, List.of(DeploymentSnapshot.EMPTY), List.of(), List.of()));
    }

    @BeforeEach
    void askForAnotherFuture() {
        window.watch(original);
        ready = running.prepare(original, "another future");
    }

    private void press(String button) {
        Notice.Step step = window.notice().get().flatMap(Notice::step).orElseThrow();
        assertThat(step.name()).isEqualTo(button);
        window.dismissNotice();
        step.run().run();
    }

    @Test
    void theNextLabCanWaitUntilAnEndedOneHasGivenUpItsPorts() throws InterruptedException {
        CompletableFuture<Void> closing = new CompletableFuture<>();
        ready.accept(future, closing::join);
        running.end(future);
        Thread next = Thread.ofVirtual().start(() -> assertThatNoException().isThrownBy(running::awaitEnded));

        Await.until("the next lab waits", () -> next.getState() == Thread.State.WAITING);
        closing.complete(null);

        next.join();
    }

    @Test
    void aCancelledFutureIsEndedAndNeverShown() {
        press("Cancel");
        ready.accept(future, () -> ended.add(future));

        assertThat(ended).containsExactly(future);
        assertThat(window.deployments()).containsExactly(original);
        assertThat(window.notice().get()).isEmpty();
        assertThat(running.canEnd(future)).isFalse();
    }

    @Test
    void itReportsItsProgressAndStopsTheWorkWhenItIsCancelled() {
        ready.reached(40);
        assertThat(window.notice().get().orElseThrow().text()).isEqualTo("Preparing another future: 40%");

        press("Cancel");

        assertThatThrownBy(() -> ready.reached(41)).isInstanceOf(CancellationException.class);
        assertThat(window.notice().get()).isEmpty();
    }

    @Test
    void itOpensIfTheUserStillWaits() {
        ready.accept(future, () -> ended.add(future));

        assertThat(ended).isEmpty();
        assertThat(window.moment().deployment().get()).contains(future);
        assertThat(window.notice().get()).isEmpty();
    }

    @Test
    void itIsOnlyOfferedIfTheUserHasMovedOn() {
        Deployment lesson = named("lesson");
        window.watch(lesson);
        ready.accept(future, () -> ended.add(future));
        assertThat(window.moment().deployment().get()).contains(lesson);

        press("Open");
        assertThat(window.moment().deployment().get()).contains(future);
    }
}
