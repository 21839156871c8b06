package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DistanceTest {
    private static final long MILLI = 1_000_000;
    private static final Distance FAR = Distance.UNKNOWN.after(20 * MILLI);

    @Test
    void aSlowAnswerDoesNotMakeAServerFar() {
        Distance near = FAR.after(MILLI / 10).after(500 * MILLI);
        assertThat(near.scale(200, 5_000)).isEqualTo(200);
        assertThat(Distance.UNKNOWN.scale(200, 5_000)).isEqualTo(200);
        assertThat(FAR.scale(200, 5_000)).isEqualTo(5_000);
    }

    @Test
    void theRoundTripIsNotTakenForTheTimeOfTheServer() {
        assertThat(FAR.keysAfter(500, 22 * MILLI)).isEqualTo(2_000);
        assertThat(FAR.keysAfter(8_000, 180 * MILLI)).isEqualTo(8_000);
        assertThat(FAR.keysAfter(8_000, 1_620 * MILLI)).isEqualTo(800);
    }
}
