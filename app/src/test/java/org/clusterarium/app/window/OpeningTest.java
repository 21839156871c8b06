package org.clusterarium.app.window;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.storage.Settings;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.topology.NodeAddress;
import org.junit.jupiter.api.Test;

class OpeningTest {
    private static final NodeAddress SERVER = NodeAddress.of("10.0.0.1", 6379);
    private static final ConnectionSettings SAVED = ConnectionSettings.to("shop", List.of(SERVER));

    private static Settings settings(Optional<String> last, ConnectionSettings... saved) {
        return new Settings(Settings.DEFAULT.window(), last, List.of(saved));
    }

    @Test
    void theFirstStartOffersAChoiceAndLaterOnesAllDeployments() {
        assertThat(Opening.last(settings(Optional.empty()))).isEqualTo(new Opening.Choice());
        assertThat(Opening.last(settings(Optional.of("three hosts")))).isEqualTo(new Opening.Lab());
        assertThat(Opening.last(settings(Optional.of("three hosts"), SAVED))).isEqualTo(new Opening.All());
    }

    @Test
    void anAddressLeadsToItsSavedConnection() {
        assertThat(Opening.on(SERVER, settings(Optional.empty(), SAVED)))
                .isEqualTo(new Opening.Connection(SAVED, true));
        NodeAddress other = NodeAddress.of("10.0.0.2", 6379);
        assertThat(Opening.on(other, settings(Optional.empty(), SAVED)))
                .isEqualTo(new Opening.Connection(ConnectionSettings.to("10.0.0.2:6379", List.of(other)), false));
    }
}
