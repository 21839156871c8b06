package org.clusterarium.views.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.key.KeySearchViewModel.State;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.Test;

class KeySearchViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final Queue<Runnable> later = new ArrayDeque<>();
    private final KeySearchViewModel keys = new KeySearchViewModel(moment, later::add);

    KeySearchViewModelTest() {
        moment.deployment()
                .set(Optional.of(
                        new SampleRemote(ConnectionLabel.DEV).offering(new SampleKeys("cart:1", "cart:2", "cart:3"))));
    }

    private State next() {
        later.remove().run();
        return keys.state().get().orElseThrow();
    }

    @Test
    void theWindowShowsTheNewestStateWhenItHasTime() {
        keys.find(" cart:* ");
        State newest = next();
        assertThat(newest.search().pattern()).isEqualTo("cart:*");
        assertThat(newest.found()).hasSize(3);
        assertThat(newest.isRunning()).isFalse();
        assertThat(later).as("older states").isEmpty();
    }

    @Test
    void aLaterSearchReplacesTheFirst() {
        keys.find("cart:*");
        keys.showSlot(7);
        while (!later.isEmpty()) {
            later.remove().run();
        }
        assertThat(keys.state().get().orElseThrow().search().slot()).hasValue(7);
        assertThat(keys.state().get().orElseThrow().found()).hasSize(3);
    }
}
