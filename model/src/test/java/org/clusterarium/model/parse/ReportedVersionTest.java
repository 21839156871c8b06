package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportedVersionTest {

    @Test
    void versionsAreOrderedByTheirNumbers() {
        assertThat(List.of("redis 7.0.9", "redis 7.0.15", "valkey 8.6.0", "redis 8.10.0", "other"))
                .isSortedAccordingTo(ReportedVersion.OLDEST_FIRST);
    }

    @ParameterizedTest
    @CsvSource({
        "8.6,8.6",
        "Valkey-9.1,valkey 9.1",
        "REDIS 8.8.0,redis 8.8.0",
        "v8.0,8.0",
        "valkey-9,",
        "banana,",
        "8.x,"
    })
    void aTypedVersionIsRead(String text, String expected) {
        assertThat(ReportedVersion.typed(text)).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "9.1,redis 8.8.0,valkey 9.1",
        "8.6,valkey 8.1.1,redis 8.6",
        "8.0,valkey 7.2.5,valkey 8.0",
        "9.4,redis 8.8.0,redis 9.4",
        "redis 9.1,redis 8.8.0,redis 9.1"
    })
    void aBareNumberMeansTheProductThatHasSuchARelease(String wanted, String running, String meant) {
        assertThat(ReportedVersion.withProduct(wanted, running)).isEqualTo(meant);
    }

    @ParameterizedTest
    @CsvSource({
        "redis 8.0.6,valkey 8.1.1,false",
        "valkey 9.1.2,redis 8.8.0,false",
        "redis 7.4.7,valkey 9.1.2,true",
        "redis 8.0.6,redis 8.8.0,true",
        "clusterarium 1.0.0,valkey 9.1.2,true"
    })
    void onlyTheNewerServersOfTwoProductsShareNoBus(String one, String other, boolean shares) {
        assertThat(ReportedVersion.named(one)
                        .orElseThrow()
                        .sharesBusWith(ReportedVersion.named(other).orElseThrow()))
                .isEqualTo(shares);
    }
}
