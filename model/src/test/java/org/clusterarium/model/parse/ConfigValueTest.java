package org.clusterarium.model.parse;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigValueTest {
    @ParameterizedTest
    @CsvSource({
        "1073741824, 1GB, true",
        "1000000000, 1g, true",
        "1073741824, 1g, false",
        "yes, YES, true",
        "Secret, Secret, true",
        "Secret, secret, false",
        "normal 0 0 0 slave 268435456, normal 0 0 0  slave 256mb, true",
        "0, 99999999999999999999gb, false"
    })
    void aValueIsTheSameInAnotherSpelling(String reported, String wanted, boolean isSame) {
        assertThat(ConfigValue.areSame(reported, wanted)).isEqualTo(isSame);
    }
}
