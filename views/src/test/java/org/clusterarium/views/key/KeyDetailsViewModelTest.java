package org.clusterarium.views.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.key.KeyDetailsViewModel.Shown;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.KeyWords;
import org.junit.jupiter.api.Test;

class KeyDetailsViewModelTest {
    private final SampleKeys servers = new SampleKeys("cart:1", "cart:2");
    private final MomentViewModel moment = new MomentViewModel();
    private final KeyDetailsViewModel key = new KeyDetailsViewModel(moment, Runnable::run);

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
    void whatIsRefusedIsExplainedBesideTheKey() {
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
