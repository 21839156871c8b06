package org.clusterarium.app.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.clusterarium.model.migration.Notice;
import org.clusterarium.model.migration.Notice.Kind;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final Notice ONE = Notice.of(Kind.STILL_READ_ONLY, "db1:6379", "ACL SETUSER default +@all");
    private static final Notice BOTH =
            Notice.of(Kind.STILL_READ_ONLY, "db1:6379, db2:6379", "ACL SETUSER default +@all");
    private static final Notice OTHER = Notice.of(Kind.SOURCE_CHECKED, "old");

    private final Progress progress = new Progress();

    @Test
    void aNoteIsRenewedOnlyIfItWasMadeAndHasChanged() {
        progress.renew(Kind.STILL_READ_ONLY, List.of(ONE));
        assertThat(progress.notes()).isEmpty();

        progress.note(ONE);
        progress.note(OTHER);
        progress.renew(Kind.STILL_READ_ONLY, List.of(ONE));
        assertThat(progress.notes()).containsExactly(ONE, OTHER);

        progress.renew(Kind.STILL_READ_ONLY, List.of(BOTH));
        assertThat(progress.notes()).containsExactly(OTHER, BOTH);
    }
}
