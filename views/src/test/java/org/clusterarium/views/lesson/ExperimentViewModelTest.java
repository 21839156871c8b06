package org.clusterarium.views.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.views.SampleDeployment;
import org.clusterarium.views.moment.MomentViewModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentViewModelTest {
    private final MomentViewModel moment = new MomentViewModel();
    private final SampleDeployment sample = new SampleDeployment(SampleDeployment.KILL - 1_000_000);
    private final ExperimentViewModel experiment =
            new ExperimentViewModel(moment, new SimpleObjectProperty<>(Optional.empty()), Runnable::run);

    @Test
    void oneLineIsDoneAfterTheOther() {
        experiment.text().set("# a death\nkill host02\n\nuntil promoted\nboot host02");
        assertThat(experiment.canBegin()).isFalse();
        moment.deployment().set(Optional.of(sample));
        experiment.begin();
        assertThat(experiment.line().get()).isEqualTo(2);

        experiment.pulse(1_000_000);
        assertThat(sample.injected()).containsExactly(new Fault.KillHost("host02"));
        assertThat(experiment.line().get()).isEqualTo(4);

        sample.setNow(SampleDeployment.END);
        experiment.pulse(1_000_000);
        experiment.pulse(1_000_000);
        assertThat(sample.injected()).endsWith(new Fault.BootHost("host02"));
        assertThat(experiment.isRunning()).isFalse();
        assertThat(experiment.result()).isPresent();
    }

    @Test
    void aStoppedExperimentDoesNothingMore() {
        moment.deployment().set(Optional.of(sample));
        experiment.text().set("wait 1\nkill host01");
        experiment.begin();
        experiment.stop();
        sample.setNow(SampleDeployment.END);
        experiment.pulse(1_000_000);
        assertThat(sample.injected()).isEmpty();
        assertThat(experiment.result()).isEmpty();
    }

    @Test
    void anErrorIsReportedWithItsLineAndPreventsTheStart() {
        moment.deployment().set(Optional.of(sample));
        experiment.text().set("kill host01\nburn host02");
        assertThat(problemIn(Locale.ENGLISH)).startsWith("Line 2: 'burn' is not known");
        assertThat(problemIn(Locale.SIMPLIFIED_CHINESE)).startsWith("第 2 行：无法识别“burn”");
        assertThat(experiment.canBegin()).isFalse();
        experiment.text().set("kill host01");
        assertThat(experiment.problem().get()).isEmpty();
        assertThat(experiment.canBegin()).isTrue();
    }

    @Test
    void linesAreCompleted() {
        sample.setNow(SampleDeployment.END);
        moment.deployment().set(Optional.of(sample));
        assertThat(experiment.suggestions("cut")).contains("cut off host01");
        assertThat(experiment.suggestions("until p")).containsExactly("until promoted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill host09", "kill host09 node 1", "cut off host01 host09", "disk host09 full"})
    void anUnknownHostIsReportedBeforeAnyLineRuns(String line) {
        experiment.text().set("kill host01\n\n" + line);
        assertThat(experiment.problem().get()).isEmpty();
        moment.deployment().set(Optional.of(sample));

        assertThat(problemIn(Locale.ENGLISH))
                .startsWith("Line 3: This lab has no host 'host09'. Its hosts are: host01");
        assertThat(experiment.canBegin()).isFalse();
        experiment.text().set("start host04\nkill host04");
        assertThat(experiment.canBegin()).isTrue();
    }

    private String problemIn(Locale language) {
        return new ExperimentWords(language).problem(experiment.problem().get().orElseThrow());
    }
}
