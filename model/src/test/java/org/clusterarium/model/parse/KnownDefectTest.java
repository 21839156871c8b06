package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which versions have a defect. */
class KnownDefectTest {
    @ParameterizedTest
    @CsvSource({
        "MSETEX_NOT_REDIRECTED, valkey 9.0.3, false",
        "MSETEX_NOT_REDIRECTED, valkey 9.1.0, true",
        "MSETEX_NOT_REDIRECTED, valkey 9.1.4, true",
        "MSETEX_NOT_REDIRECTED, valkey 9.1.5, false",
        "MSETEX_NOT_REDIRECTED, valkey 9.2.0, false",
        "MSETEX_NOT_REDIRECTED, redis 9.1.0, false",
        "PENDING_FORGOTTEN_BY_VALKEY, valkey 9.0.9, false",
        "PENDING_FORGOTTEN_BY_VALKEY, valkey 9.2.1, true",
        "PENDING_FORGOTTEN_BY_VALKEY, valkey 10.0.0, false",
        "REFUSED_KEYS_LOST, redis 8.10.5, true",
        "REFUSED_KEYS_LOST, redis 8.12.0, false",
        "FUNCTIONS_REPLACED, redis 8.2.9, false",
        "FUNCTIONS_REPLACED, redis 9.0.0, true",
        "STALE_UNCLAIMED_MARK, redis 7.0.12, false",
        "STALE_UNCLAIMED_MARK, redis 7.0.15, true",
        "STALE_UNCLAIMED_MARK, redis 7.2.3, true",
        "STALE_UNCLAIMED_MARK, redis 7.2.4, false",
        "STALE_UNCLAIMED_MARK, redis 7.4.0, false"
    })
    void eachReleaseLineHasItsOwnFix(KnownDefect defect, String version, boolean isAffected) {
        assertThat(defect.affects(ReportedVersion.named(version).orElseThrow())).isEqualTo(isAffected);
    }

    @ParameterizedTest
    @CsvSource({"THIRD_NODE_GETS_SLOT, valkey 9.1.2, Valkey 9.1.5", "MSETEX_LOST, redis 8.8.0, Redis 8.12.0"})
    void theNearestFixIsNamed(KnownDefect defect, String version, String fix) {
        assertThat(defect.fixFor(ReportedVersion.named(version).orElseThrow()).orElseThrow())
                .hasToString(fix);
    }
}
