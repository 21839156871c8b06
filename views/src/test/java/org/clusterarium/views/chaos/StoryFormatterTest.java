package org.clusterarium.views.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.deployment.DeploymentSnapshot;
import org.clusterarium.model.deployment.Fault;
import org.clusterarium.model.deployment.WriteObstacle;
import org.clusterarium.model.topology.ParsedSentinelEvent;
import org.clusterarium.model.topology.ReplicaFitness;
import org.clusterarium.model.topology.ReplicaFitness.ReplicaComparison;
import org.clusterarium.model.trace.FailoverStory;
import org.clusterarium.model.trace.StoryKind;
import org.clusterarium.model.trace.StoryStep;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoryFormatterTest {
    @ParameterizedTest
    @EnumSource(StoryKind.class)
    void everyStepIsASentenceInBothLanguagesWithAnyNumbers(StoryKind kind) {
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            for (int count : new int[] {0, 1, 2, 3, 4, 5_461}) {
                StoryStep step = new StoryStep(
                        kind,
                        1,
                        1,
                        Optional.of(SampleDeployment.HOST01_6381),
                        Optional.of(SampleDeployment.HOST02_6381),
                        Optional.of(new Fault.KillHost("host01")),
                        Optional.of(ParsedSentinelEvent.of("+sdown", "master shop 10.0.0.1 6379")),
                        Optional.of(new StoryStep.RejectionReason(ReplicaFitness.FIT, ReplicaComparison.DATA)),
                        Optional.of(WriteObstacle.PROVEN.get(count % WriteObstacle.PROVEN.size())),
                        count,
                        2,
                        7,
                        1_000);
                FailoverStory story = new FailoverStory(0, List.of(step));
                assertThat(new StoryFormatter(language).sentences(Optional.of(story), DeploymentSnapshot.EMPTY))
                        .singleElement()
                        .satisfies(sentence ->
                                assertThat(sentence.text()).isNotBlank().doesNotContain("{", "step."));
            }
        }
    }
}
