package org.clusterarium.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.Sample;
import org.clusterarium.model.check.Finding;
import org.clusterarium.model.check.MembershipFinding;
import org.clusterarium.model.check.ReplicationFinding;
import org.junit.jupiter.api.Test;

class PastFindingsTest {
    @Test
    void aMasterWithoutSentinelsIsAtRiskInThePastToo() {
        PastFindings past = new PastFindings();
        Finding unwatched = new ReplicationFinding.NoAutomaticFailover(Sample.M1);

        past.note(10, List.of(unwatched, new MembershipFinding.NotAsked(Sample.R1)));
        past.note(20, List.of());

        assertThat(past.at(5)).as("before the first survey").containsExactly(unwatched);
        assertThat(past.at(15)).containsExactly(unwatched);
        assertThat(past.at(25)).isEmpty();
    }

    @Test
    void aRiskThatThePollsShowedEndsWhenTheyNoLongerDo() {
        PastFindings past = new PastFindings();
        Finding down = new MembershipFinding.NodeFailed(Sample.R1, List.of());
        past.note(10, List.of(down));

        assertThat(past.unpolledRisks(15, then -> List.of(down), then -> true)).isEmpty();
    }

    @Test
    void aSurveyedRiskLastsWhileItWasSeenAndThenUntilTheServersChange() {
        PastFindings past = new PastFindings();
        Finding risk = new MembershipFinding.NodeFailed(Sample.R1, List.of());
        past.note(10, List.of(risk));
        past.note(20, List.of(risk));

        assertThat(past.unpolledRisks(15, then -> List.of(), then -> false)).containsExactly(risk);
        assertThat(past.unpolledRisks(25, then -> List.of(), then -> true)).containsExactly(risk);
        assertThat(past.unpolledRisks(25, then -> List.of(), then -> false)).isEmpty();
    }
}
