package org.clusterarium.views.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.key.KeyDetailsViewModel.AppliedChange;
import org.clusterarium.views.key.KeyDetailsViewModel.Pending;
import org.clusterarium.views.key.KeyDetailsViewModel.Shown;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.KeyWords;
import org.junit.jupiter.api.Test;

class KeyDetailsViewModelTest {
    private final SampleKeys servers = new SampleKeys("cart:1", "cart:2");
    private final MomentViewModel moment = new MomentViewModel();
    private final KeyEdits edits = new KeyEdits();
    private final KeyDetailsViewModel key = new KeyDetailsViewModel(moment, Runnable::run, edits);

    private Shown open(ConnectionLabel label, String name) {
        moment.deployment().set(Optional.of(new SampleRemote(label).offering(servers)));
        key.open(name, 0);
        return shown();
    }

    private Shown shown() {
        return key.shown().get().orElseThrow();
    }

    private String value() {
        return shown().content().orElseThrow().elements().getFirst().value().text();
    }

    @Test
    void valuesAreNotReadBeforeTheUserAsks() {
        Shown shown = open(ConnectionLabel.DEV, "cart:1");
        assertThat(shown.details().orElseThrow().facts()).isPresent();
        assertThat(shown.content()).isEmpty();
        assertThat(servers.reads()).isZero();

        key.reveal();
        assertThat(value()).isEqualTo("secret of cart:1");
        key.open("cart:2", 0);
        assertThat(value()).isEqualTo("secret of cart:2");
        key.hide();
        assertThat(shown().content()).isEmpty();
    }

    @Test
    void inProductionTheChoiceHoldsForOneKey() {
        open(ConnectionLabel.PROD, "cart:1");
        key.reveal();
        key.open("cart:2", 0);
        assertThat(shown().content()).isEmpty();
        assertThat(servers.reads()).isEqualTo(1);
    }

    @Test
    void aChangeIsShownAndCanBeUndone() {
        open(ConnectionLabel.DEV, "cart:1");
        key.reveal();
        KeyContent.Element element = shown().content().orElseThrow().elements().getFirst();
        key.put(element, Optional.of("new"));
        assertThat(value()).isEqualTo("new");
        key.undo();
        assertThat(value()).isEqualTo("secret of cart:1");

        key.change(new KeyChange.Rename("cart:3"));
        assertThat(shown().key().name()).isEqualTo("cart:3");
        key.undo();
        assertThat(servers.values()).containsOnlyKeys("cart:1", "cart:2");
    }

    @Test
    void aDeletionCanBeUndoneOnAnotherPageAndAfterANewConnection() {
        open(ConnectionLabel.DEV, "cart:1");
        key.change(new KeyChange.Delete(false));
        assertThat(servers.values()).as("before the consent").containsKey("cart:1");
        key.confirm();
        assertThat(servers.values()).containsOnlyKeys("cart:2");
        assertThat(open(ConnectionLabel.DEV, "cart:2").made()).isEmpty();
        assertThat(open(ConnectionLabel.DEV, "cart:1").made()).isPresent();

        KeyDetailsViewModel otherPage = new KeyDetailsViewModel(moment, Runnable::run, edits);
        otherPage.open(otherPage.edits().getFirst());
        otherPage.undo();

        assertThat(servers.values()).containsEntry("cart:1", "secret of cart:1");
        assertThat(key.edits())
                .singleElement()
                .extracting(AppliedChange::change)
                .isInstanceOf(KeyChange.Restore.class);
    }

    @Test
    void aChangeIsKeptForItsOwnDeploymentIfTheUserHasLeftBeforeItsAnswer() {
        Queue<Runnable> answers = new ArrayDeque<>();
        KeyDetailsViewModel slow = new KeyDetailsViewModel(moment, answers::add, edits);
        open(ConnectionLabel.DEV, "cart:1");
        slow.open("cart:1", 0);
        slow.change(new KeyChange.Rename("cart:3"));
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));
        answers.forEach(Runnable::run);

        assertThat(slow.edits()).isEmpty();
        assertThat(open(ConnectionLabel.DEV, "cart:3").made()).isPresent();
    }

    @Test
    void inProductionEveryChangeAndEveryUndoAsks() {
        open(ConnectionLabel.PROD, "cart:1");
        key.change(new KeyChange.Rename("cart:3"));
        Pending asked = key.pending().get().orElseThrow();
        assertThat(asked.deployment()).isEqualTo("shop (PROD)");
        assertThat(new KeyWords(Locale.ENGLISH).action(asked.key(), asked.change()))
                .isEqualTo("Rename cart:1 to cart:3");

        key.open("cart:2", 0);
        key.confirm();
        assertThat(servers.values()).as("another key ends the question").containsOnlyKeys("cart:1", "cart:2");

        key.change(new KeyChange.Rename("cart:3"));
        key.confirm();
        key.undo();
        assertThat(servers.values()).containsOnlyKeys("cart:1", "cart:3");
        key.confirm();
        assertThat(servers.values()).containsOnlyKeys("cart:1", "cart:2");
    }

    @Test
    void aRefusalIsExplainedBesideTheKey() {
        open(ConnectionLabel.DEV, "cart:1");
        key.change(new KeyChange.Rename("cart:2"));
        KeyWords words = new KeyWords(Locale.ENGLISH);
        assertThat(shown().failure().map(words::problem)).contains("Another key already has this name.");
        assertThat(shown().details()).isPresent();

        key.find("nothing");
        assertThat(shown().failure().map(words::problem)).contains("The key has no such element.");
        key.find("field");
        assertThat(value()).isEqualTo("secret of cart:1");
        assertThat(shown().failure()).isEmpty();
    }

    @Test
    void anotherDeploymentHasOtherKeys() {
        open(ConnectionLabel.DEV, "cart:1");
        moment.deployment().set(Optional.of(new SampleRemote(ConnectionLabel.DEV)));
        assertThat(key.shown().get()).isEmpty();
        assertThat(key.isAvailable()).isFalse();
    }
}
