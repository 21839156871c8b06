package org.clusterarium.views.wizard.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.clusterarium.model.plan.Plan;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.views.words.Messages;
import org.clusterarium.views.words.PlanWords;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ActionNamesTest {
    @ParameterizedTest
    @EnumSource(
            names = {
                "CREATE",
                "ADD_NODE",
                "REMOVE_NODE",
                "RESHARD",
                "REBALANCE",
                "FAILOVER",
                "MAINTENANCE",
                "REPLICATE",
                "IMPORT",
                "BACKUP",
                "RESTORE"
            })
    void menuWizardAndPlanHaveOneName(WizardKind kind) {
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            String name = new PlanWords(language, NodeId::shortForm).kind(Plan.PlanKind.valueOf(kind.name()));
            assertThat(Messages.of(WizardGate.class, "Catalog", language).get("name." + kind))
                    .isEqualTo(name + "…");
            assertThat(WizardCatalog.request(kind, Optional.empty(), Optional.empty(), language)
                            .texts()
                            .get("title"))
                    .isEqualTo(name);
        }
    }
}
