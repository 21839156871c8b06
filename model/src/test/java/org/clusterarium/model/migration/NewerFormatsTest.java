package org.clusterarium.model.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.clusterarium.model.parse.ReportedVersion.RdbVersions;
import org.junit.jupiter.api.Test;

class NewerFormatsTest {
    private static ValueFormats side(int format, boolean isNewer) {
        return new ValueFormats(List.of(new RdbVersions(format, format, format)), isNewer, Set.of(), false);
    }

    @Test
    void onlyAFormatThatCannotBeConvertedNeedsATargetThatReadsIt() {
        assertThat(side(14, false).mayRefuseValuesOf(side(15, true))).isTrue();
        assertThat(side(15, true).mayRefuseValuesOf(side(15, true))).isFalse();
        assertThat(side(10, false).mayRefuseValuesOf(side(14, false))).isFalse();
    }
}
