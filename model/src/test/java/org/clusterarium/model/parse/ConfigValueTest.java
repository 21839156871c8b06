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

    @ParameterizedTest
    @CsvSource({
        "notify-keyspace-events, AKE, KEA, true",
        "notify-keyspace-events, AKE, KEAx, true",
        "notify-keyspace-events, AKE, KEAd, true",
        "notify-keyspace-events, AKE, KEg$lshzxet, true",
        "notify-keyspace-events, AKE, KEg, false",
        "notify-keyspace-events, gKE, KEgd, false",
        "notify-keyspace-events, xE, Ex, true",
        "notify-keyspace-events, AKE, KEAn, false",
        "notify-keyspace-events, xe, Ex, false",
        "client-output-buffer-limit, normal 0 0 0 slave 1024 2048 60 pubsub 1 2 3, replica 1kb 2kb 60, true",
        "client-output-buffer-limit, normal 0 0 0 slave 1024 2048 60 pubsub 1 2 3, pubsub 1 2 3 normal 0 0 0, true",
        "client-output-buffer-limit, normal 0 0 0 slave 1024 2048 60 pubsub 1 2 3, replica 1 2 3, false",
        "dbfilename, ab, ba, false"
    })
    void aServerMayReorderOrCompleteAValue(String option, String reported, String wanted, boolean isSet) {
        assertThat(ConfigValue.isSet(option, reported, wanted)).isEqualTo(isSet);
    }
}
