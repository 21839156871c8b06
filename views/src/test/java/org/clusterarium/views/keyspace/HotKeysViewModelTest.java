package org.clusterarium.views.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterarium.model.deployment.ConnectionSettings.ConnectionLabel;
import org.clusterarium.model.investigate.HotKeySearch;
import org.clusterarium.model.investigate.HotKeys.Method;
import org.clusterarium.model.investigate.Investigator;
import org.clusterarium.model.investigate.Participation;
import org.clusterarium.model.investigate.Table;
import org.clusterarium.views.SampleOperations;
import org.clusterarium.views.SampleRemote;
import org.clusterarium.views.investigate.Report;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.words.InvestigationWords.Summary;
import org.junit.jupiter.api.Test;

class HotKeysViewModelTest {
    private final SampleOperations servers = new SampleOperations();
    private final MomentViewModel moment = new MomentViewModel();
    private final List<HotKeySearch> searches = new ArrayList<>();
    private final HotKeysViewModel page = new HotKeysViewModel(moment, Runnable::run, this::answer);

    private Report answer(Investigator nodes, HotKeySearch search) {
        searches.add(search);
        return new Report(
                new Summary("cart:17 is hot", ""),
                new LinkedHashMap<>(Map.of(Report.Arrangement.BY_KEY, new Table(List.of(), List.of()))),
                List.of(),
                new Participation(1, 1, Map.of(), Map.of()),
                Set.of());
    }

    private void connect() {
        moment.deployment().set(Optional.of(new SampleRemote(ConnectionLabel.NONE).offering(servers)));
    }

    @Test
    void serversAreWatchedForSomeSecondsByTheChosenMethod() {
        connect();
        page.search(Method.MONITOR);

        assertThat(searches).singleElement().satisfies(search -> {
            assertThat(search.way()).isEqualTo(Method.MONITOR);
            assertThat(search.most()).hasSeconds(HotKeysViewModel.SECONDS);
            assertThat(search.isStopped().getAsBoolean()).isFalse();
            page.stop();
            assertThat(search.isStopped().getAsBoolean()).isTrue();
        });
        assertThat(page.state().get().report()).isPresent();
    }

    @Test
    void aSearchEndsWithItsDeployment() {
        connect();
        page.search(Method.HOTKEYS);
        connect();
        assertThat(searches.getFirst().isStopped().getAsBoolean()).isTrue();
        assertThat(page.state().get().report()).isEmpty();
    }

    @Test
    void theLastResultStaysWhenServersCannotBeAsked() {
        connect();
        page.search(Method.HOTKEYS);
        servers.refuseInvestigations();
        page.search(Method.HOTKEYS);
        assertThat(page.state().get().failure()).contains("No node answers.");
        assertThat(page.state().get().report()).isPresent();
        assertThat(page.state().get().isSearching()).isFalse();
    }
}
