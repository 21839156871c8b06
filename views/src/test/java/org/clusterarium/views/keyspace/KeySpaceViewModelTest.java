package org.clusterarium.views.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.keyspace.KeyGroup;
import org.clusterarium.model.keyspace.KeyInventory;
import org.clusterarium.model.keyspace.KeyOrigin;
import org.clusterarium.model.keyspace.KeyReport;
import org.clusterarium.model.keyspace.KeySource;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.ReasonWords;
import org.junit.jupiter.api.Test;

class KeySpaceViewModelTest {
    private static final KeyOrigin REPLICAS = new KeyOrigin.Servers(false);

    private final SampleOperations servers = new SampleOperations();
    private final MomentViewModel moment = new MomentViewModel();
    private final KeySpaceViewModel page = new KeySpaceViewModel(moment, Runnable::run);

    private void connect() {
        moment.deployment().set(Optional.of(new SampleRemote(ConnectionLabel.NONE).offering(servers)));
    }

    private static KeyInventory keys(int count, String problem) {
        KeyGroup all = new KeyGroup("", count, 100L * count);
        KeyReport report = new KeyReport(all, List.of(), List.of(all), List.of(), List.of(), List.of(), List.of());
        return new KeyInventory(report, List.of(new KeySource("10.0.0.1:6379", 5, count, problem)));
    }

    private Optional<Long> before() {
        return page.state().get().before().map(report -> report.all().keys());
    }

    @Test
    void aSecondReadingIsComparedWithTheFirst() {
        connect();
        servers.read(keys(7, ""));
        page.read(REPLICAS);
        assertThat(page.state().get().keys()).contains(keys(7, ""));
        assertThat(before()).isEmpty();

        servers.read(keys(9, ""));
        page.read(REPLICAS);
        assertThat(before()).contains(7L);

        page.read(new KeyOrigin.Files(List.of("other.rdb")));
        assertThat(before()).as("other keys").isEmpty();
    }

    @Test
    void keysOfAFileStayKeysOfAFileUntilTheServersWereRead() {
        connect();
        servers.read(keys(7, ""));
        page.read(new KeyOrigin.Files(List.of("other.rdb")));
        List<Boolean> ofFiles = new ArrayList<>();
        page.state().subscribe(state -> ofFiles.add(state.isOfFiles()));

        page.read(REPLICAS);

        assertThat(ofFiles).as("before, during and after the reading").containsExactly(true, true, false);
    }

    @Test
    void afterAFailedReadingTheServersAreNotComparedWithAFile() {
        connect();
        servers.read(keys(7, ""));
        page.read(new KeyOrigin.Files(List.of("other.rdb")));
        servers.failToRead();
        page.read(REPLICAS);

        servers.read(keys(9, ""));
        page.read(REPLICAS);

        assertThat(before()).isEmpty();
    }

    @Test
    void aPartOfTheKeysIsNotCompared() {
        connect();
        servers.read(keys(7, "Stopped"));
        page.read(REPLICAS);
        page.read(REPLICAS);
        assertThat(before()).isEmpty();
    }

    @Test
    void theLastResultStaysWhenTheNextReadingFails() {
        connect();
        page.read(REPLICAS);
        assertThat(new ReasonWords(Locale.SIMPLIFIED_CHINESE, NodeId::shortForm)
                        .of(page.state().get().failure().orElseThrow()))
                .startsWith("没有从节点可以代替 cache-a:7000");
        assertThat(page.state().get().isReading()).isFalse();
        assertThat(page.place())
                .get()
                .satisfies(place -> assertThat(place.total()).isEqualTo(3));
    }

    @Test
    void anotherDeploymentHasOtherKeys() {
        connect();
        servers.read(keys(7, ""));
        page.read(REPLICAS);
        connect();
        assertThat(page.state().get().keys()).isEmpty();
    }
}
