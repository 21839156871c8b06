package org.clusterarium.views.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.views.SampleDeployment;
import org.junit.jupiter.api.Test;

/** The way back from the page of the migration. */
class MigrationPageTest {
    private final WindowViewModel window = new WindowViewModel(WindowSettings.DEFAULT, Runnable::run);

    @Test
    void backLeadsToThePageFromWhichTheUserCame() {
        window.watch(new SampleDeployment(SampleDeployment.START));
        for (Page before : List.of(new Page.Watching(), new Page.All())) {
            window.show(before);
            window.show(new Page.Migration());

            window.leaveMigration();

            assertThat(window.page().get()).isEqualTo(before);
        }
    }
}
