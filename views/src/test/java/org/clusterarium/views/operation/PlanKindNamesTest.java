package org.clusterarium.views.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.clusterarium.model.plan.Plan.PlanKind;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.PlanWords;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The strip about changes names each plan, whichever page it comes from. */
class PlanKindNamesTest {
    @ParameterizedTest
    @EnumSource(PlanKind.class)
    void everyKindOfPlanHasAName(PlanKind kind) {
        for (Locale language : new Locale[] {Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE}) {
            assertThat(Messages.of(PlanWords.class, "Plan", language)
                            .has("kind." + kind.name().toLowerCase(Locale.ROOT)))
                    .isTrue();
        }
    }
}
