package org.clusterarium.views.wizard.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.Test;

class ConnectionStateViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final ConnectionStateViewModel model = new ConnectionStateViewModel(
            moment, Messages.of(ConnectView.class, "Connect", Locale.ENGLISH), ZoneOffset.UTC);

    @Test
    void staleDataItsAgeAndMissingRightsAreShown() {
        moment.deployment().set(Optional.of(new SampleRemote(ConnectionLabel.PROD)));
        ConnectionStateViewModel.State state = model.state().get();
        assertThat(state.title()).isEqualTo("1 node of shop gives no usable answer.");
        assertThat(state.facts()).containsEntry("Kind", "cluster").containsEntry("Encryption", "none");
        assertThat(state.routes()).containsEntry("172.17.0.2:6379", "localhost:6380");
        assertThat(state.stale())
                .singleElement()
                .asString()
                .contains("01:00:00", "Nothing is listening on 10.0.0.7:6379.", "Check the port");
        assertThat(state.missing())
                .containsExactly("Needed to see everything: cluster|links", "Needed for changes: cluster|setslot");
        assertThat(state.grant()).contains("ACL SETUSER default +cluster|links +cluster|setslot");
    }

    @Test
    void aLabHasNoConnection() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.END)));
        assertThat(model.state().get().facts()).isEmpty();
        assertThat(model.state().get().title()).contains("on your computer");
    }
}
