package org.clusterarium.views.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.clusterarium.views.sentinel.SentinelBoard.Cell;
import org.clusterarium.views.sentinel.SentinelBoard.MasterCard;
import org.clusterarium.views.words.Messages;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SentinelViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final SentinelViewModel sentinels = new SentinelViewModel(
            moment, Messages.of(SentinelView.class, "Sentinel", Locale.ENGLISH), ZoneOffset.UTC, Runnable::run);

    @BeforeEach
    void show() {
        moment.deployment().set(Optional.of(SampleSentinels.recorded()));
    }

    private MasterCard card() {
        return sentinels.board().get().masters().getFirst();
    }

    @Test
    void oneSentenceSaysWhetherTheMasterWouldBeReplaced() {
        assertThat(card().name()).isEqualTo("shop");
        assertThat(card().verdict()).isEqualTo("Would fail over: yes, to 10.0.0.2. Survives the loss of 1 Sentinel.");
        assertThat(card().replicas())
                .containsExactly(
                        "10.0.0.2 would take over (replica-priority 100).",
                        "10.0.0.3 cannot take over: its replica-priority is 0.");
    }

    @Test
    void theOpinionThatDiffersStandsOut() {
        assertThat(card().rows()).hasSize(3);
        assertThat(card().rows().getFirst().cells())
                .filteredOn(Cell::isAbnormal)
                .containsExactly(new Cell("SDOWN", true));
        assertThat(card().rows().getLast().cells()).noneMatch(Cell::isAbnormal);
    }

    @Test
    void thePastCannotBeChanged() {
        sentinels.failOver("shop");

        assertThat(sentinels.problem().get()).contains("Go live first.");
    }

    @Test
    void aClusterHasNoSentinels() {
        moment.deployment().set(Optional.of(new SampleDeployment(SampleDeployment.START)));

        assertThat(sentinels.board().get()).isEqualTo(SentinelBoard.EMPTY);
    }
}
