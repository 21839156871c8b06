package org.clusterarium.views.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.views.migration.FakeMigrations.NEW;
import static org.clusterarium.views.migration.FakeMigrations.OLD;
import static org.clusterarium.views.migration.FakeMigrations.SHOP;
import static org.clusterarium.views.migration.FakeMigrations.preview;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.migration.MigrationException;
import org.clusterarium.model.migration.MigrationRecord;
import org.clusterarium.model.migration.MigrationStatus.Phase;
import org.clusterarium.model.migration.Migrations.Outlook;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.clusterarium.model.migration.UnusableSideException;
import org.clusterarium.model.operation.OperationPace;
import org.clusterarium.views.migration.MigrationViewModel.Choice;
import org.clusterarium.views.migration.MigrationViewModel.Finished;
import org.clusterarium.views.migration.MigrationViewModel.Finishing;
import org.clusterarium.views.migration.MigrationViewModel.Preview;
import org.clusterarium.views.migration.MigrationViewModel.Running;
import org.junit.jupiter.api.Test;

class MigrationViewModelTest {
    private static final Notice NOT_EMPTY = Notice.of(Kind.TARGET_NOT_EMPTY, "new", 3L);
    private static final Notice DATABASES = Notice.of(Kind.DATABASES, "new", "1");
    private static final MigrationRecord BEGUN = MigrationRecord.of("old", "new");

    private final FakeMigrations port = new FakeMigrations();
    private final MigrationViewModel model = new MigrationViewModel(port, Runnable::run);

    private void choose(ConnectionSettings source, ConnectionSettings target) {
        model.propose(source);
        model.target().connection.set(Optional.of(target));
        model.preview();
    }

    private void answer(Optional<MigrationRecord> earlier, Notice... notices) {
        port.looked.complete(new Outlook(preview("old", "new", notices), earlier));
    }

    private void run() {
        choose(OLD, NEW);
        answer(Optional.empty());
        model.start();
        port.started.complete(port);
    }

    @Test
    void productionIsNotOpenedWithoutItsTypedName() {
        choose(OLD, SHOP);
        model.target().typedName.set("sho");
        model.preview();
        assertThat(port.calls).isEmpty();

        model.target().typedName.set("shop");
        model.preview();
        assertThat(port.calls).containsExactly("open old// shop//shop");

        answer(Optional.empty());
        model.back();
        assertThat(model.canPreview()).as("the name counts once").isFalse();
    }

    @Test
    void aConnectionIsNotMigratedToItself() {
        choose(OLD, OLD);
        assertThat(model.isSame()).isTrue();
        assertThat(port.calls).isEmpty();
    }

    @Test
    void sentinelsWithSeveralMastersNeedAChoice() {
        choose(OLD, NEW);
        port.looked.completeExceptionally(new UnusableSideException("new", "", List.of(), List.of("a", "b")));
        assertThat(model.target().masters.get()).containsExactly("a", "b");
        assertThat(model.canPreview()).isFalse();

        model.target().master.set("b");
        model.preview();
        assertThat(port.calls).containsExactly("open old// new//", "close", "open old// new/b/");
    }

    @Test
    void aCancelledPreviewEndsItsConnectionsAndItsAnswerIsDropped() {
        choose(OLD, NEW);
        model.back();
        answer(Optional.empty());
        assertThat(port.calls).endsWith("close");
        assertThat(model.step().get()).isInstanceOf(Choice.class);
        assertThat(model.canPreview()).isTrue();
    }

    @Test
    void eachRiskNeedsItsOwnTick() {
        choose(OLD, NEW);
        answer(Optional.empty(), NOT_EMPTY, DATABASES, Notice.of(Kind.BECOMES_CLUSTER));
        model.accepted().add(Kind.TARGET_NOT_EMPTY);
        model.start();
        assertThat(port.calls).hasSize(1);

        model.accepted().add(Kind.DATABASES);
        model.pace().set(new OperationPace(500));
        model.start();
        model.start();
        assertThat(port.calls).hasSize(2).endsWith("start [TARGET_NOT_EMPTY, DATABASES] 500");
    }

    @Test
    void ticksDoNotOutliveTheirPreview() {
        choose(OLD, NEW);
        answer(Optional.empty(), NOT_EMPTY);
        model.accepted().add(Kind.TARGET_NOT_EMPTY);
        model.back();
        model.preview();
        answer(Optional.empty(), NOT_EMPTY);
        assertThat(model.canStart()).isFalse();
    }

    @Test
    void aRefusalCannotBeAccepted() {
        choose(OLD, NEW);
        answer(Optional.empty(), Notice.of(Kind.SAME_DEPLOYMENT));
        model.accepted().add(Kind.SAME_DEPLOYMENT);
        assertThat(model.canStart()).isFalse();
    }

    @Test
    void aRiskThatCameAfterThePreviewGetsItsTick() {
        choose(OLD, NEW);
        answer(Optional.empty());
        model.start();
        port.started.completeExceptionally(new MigrationException(NOT_EMPTY));
        assertThat(((Preview) model.step().get()).notices()).containsExactly(NOT_EMPTY);
        assertThat(model.canStart()).isFalse();
    }

    @Test
    void anUnfinishedMigrationIsFoundByItsServersAndKeepsItsRisks() {
        MigrationRecord earlier = MigrationRecord.of("127.0.0.1:7001", "new")
                .withServers(List.of("127.0.0.1:7001"), List.of())
                .accepting(Set.of(Kind.DATABASES));
        port.records.add(earlier);
        model.refresh();
        model.choose(model.unfinished().get().getFirst());
        answer(Optional.of(earlier), DATABASES);
        assertThat(port.calls).containsExactly("open old// new//");
        assertThat(model.canStart()).isTrue();
    }

    @Test
    void aRiskThatHasStoppedItIsOfferedButItsCauseMayBeGone() {
        run();
        Notice loss = Notice.of(Kind.SOURCE_EMPTY, "old", 0L, 9L);
        port.phase = Phase.FAILED;
        port.trouble = Optional.of(loss);
        port.ended.completeExceptionally(new MigrationException(loss));
        model.resume();
        answer(Optional.of(BEGUN));
        assertThat(((Preview) model.step().get()).stoppedBy()).contains(loss);
        assertThat(model.accepted()).isEmpty();
        assertThat(model.canStart()).isTrue();

        model.accepted().add(Kind.SOURCE_EMPTY);
        model.start();
        assertThat(port.calls).doesNotContain("close").endsWith("start [SOURCE_EMPTY] 0");
    }

    @Test
    void aRunningMigrationIsNeverLeftAndTakesTheLimit() {
        run();
        model.back();
        model.leave();
        model.pace().set(new OperationPace(250));
        assertThat(model.step().get()).isInstanceOf(Running.class);
        assertThat(port.calls).doesNotContain("close", "stop");
        assertThat(port.limit).isEqualTo(250);
    }

    @Test
    void theFinishAsksFirstAndReportsWhatStaysReadOnly() {
        port.switches = 1;
        run();
        Running before = (Running) model.step().get();
        model.askToFinish();
        assertThat(model.step().get()).isEqualTo(new Finishing("new", "old", true, before));

        model.finish();
        List<Notice> notes = List.of(Notice.of(Kind.STILL_READ_ONLY, "old", "ACL SETUSER default +@all"));
        port.finished.complete(notes);
        assertThat(port.calls).endsWith("finish false", "close");
        assertThat(model.step().get()).isEqualTo(new Finished(notes));
        assertThat(model.running().get()).isEmpty();
    }
}
