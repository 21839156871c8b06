package org.clusterarium.model.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import org.clusterarium.model.Seeds;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Pacing;
import org.clusterarium.model.operation.MigrateCommand.BatchSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrateTuningTest {
    private static final long NODE_TIMEOUT_MILLIS = 15_000;

    private long calls;
    private long micros;

    @ParameterizedTest
    @ValueSource(longs = {0, 500, 20_000})
    void theRoundTripDoesNotShrinkABatch(long roundTripMicros) {
        BatchSize size = settle(new MigrateTuning(roundTripMicros, NODE_TIMEOUT_MILLIS), 10);
        assertThat(size.keys()).isEqualTo(200);
        assertThat(size.limits().listedKeys()).isEqualTo(20_000);
    }

    @Test
    void slowKeysGetSmallBatchesAndShortLists() {
        BatchSize size = settle(new MigrateTuning(20_000, NODE_TIMEOUT_MILLIS), 5_000);
        assertThat(size.keys()).isEqualTo(4);
        assertThat(size.limits().listedKeys()).isEqualTo(40);
    }

    /** Each command then takes longer than any batch should, also with one key. */
    @ParameterizedTest
    @ValueSource(longs = {21_000, 80_000})
    void aFarTargetStillGetsManyKeysAtOnce(long targetMicros) {
        MigrateTuning tuning = new MigrateTuning(0, NODE_TIMEOUT_MILLIS);
        assertThat(play(tuning, 30, keys -> targetMicros + 10L * keys).keys()).isBetween(100, 200);
    }

    /** A target in another zone is too far for the rule by which batches grow. */
    @Test
    void batchesRecoverFromAStallAtAnyDistanceOfTheTarget() {
        Seeds.each(300, random -> {
            long targetMicros = random.nextLong(100_000);
            long stallMicros = random.nextLong(200_000, 2_000_000);
            MigrateTuning tuning = new MigrateTuning(random.nextLong(20_000), NODE_TIMEOUT_MILLIS);
            play(tuning, random.nextInt(2, 10), keys -> targetMicros + 10L * keys);
            play(tuning, random.nextInt(1, 4), keys -> stallMicros);
            assertThat(play(tuning, 60, keys -> targetMicros + 10L * keys).keys())
                    .isBetween(32, 300);
        });
    }

    @Test
    void aProbeEndsIfItsCommandsCannotBeMeasured() {
        MigrateTuning tuning = new MigrateTuning(0, NODE_TIMEOUT_MILLIS);
        assertThat(play(tuning, 2, keys -> 5_000L * keys).keys()).isEqualTo(1);
        for (int reply = 0; reply < 4; reply++) {
            tuning.measured(new NodeReply.Error("NOPERM"));
        }
        assertThat(tuning.size(OperationPace.FULL).keys()).isEqualTo(4);
    }

    @Test
    void theTimeOfOtherCommandsIsIgnored() {
        MigrateTuning tuning = new MigrateTuning(0, NODE_TIMEOUT_MILLIS);
        settle(tuning, 10);
        tuning.moved(1, 100);
        tuning.measured(NodeReply.Text.of("cmdstat_migrate:calls=" + (calls + 2) + ",usec=" + (micros + 9_000_000)));
        assertThat(tuning.size(OperationPace.FULL).keys()).isEqualTo(200);
    }

    @Test
    void theSourceIsKeptBusyAtAnyDistanceOfADesktop() {
        for (long roundTrip : new long[] {2_000, 20_000, 150_000}) {
            MigrateTuning tuning = new MigrateTuning(roundTrip, NODE_TIMEOUT_MILLIS);
            long commandMicros = 10L * settle(tuning, 10).keys();
            Pacing pacing = tuning.pacing();
            assertThat((double) commandMicros / pacing.gapMicros()).isBetween(0.5, 0.95);
        }
    }

    /** Each command in flight waits for its whole timeout, one after the other. */
    @Test
    void aTargetThatHangsCannotGetItsSourceSuspected() {
        Seeds.each(300, random -> {
            long nodeTimeout = random.nextLong(1_000, 60_000);
            MigrateTuning tuning = new MigrateTuning(random.nextLong(300_000), nodeTimeout);
            settle(tuning, random.nextInt(1, 500));
            for (int timeouts = random.nextInt(4); timeouts > 0; timeouts--) {
                tuning.timedOut();
            }
            int timeout = tuning.size(OperationPace.FULL).timeoutMillis();
            int inFlight = tuning.pacing().inFlight(timeout);
            assertThat(timeout).isGreaterThanOrEqualTo(200);
            assertThat((long) inFlight * timeout).isLessThanOrEqualTo(Math.max(timeout, nodeTimeout / 3));
        });
    }

    private BatchSize settle(MigrateTuning tuning, long microsPerKey) {
        return play(tuning, 10, keys -> keys * microsPerKey);
    }

    private BatchSize play(MigrateTuning tuning, int rounds, IntToLongFunction microsOfKeys) {
        for (int round = 0; round < rounds; round++) {
            int keys = tuning.size(OperationPace.FULL).keys();
            tuning.moved(1, keys);
            calls++;
            micros += microsOfKeys.applyAsLong(keys);
            tuning.measured(NodeReply.Text.of(
                    "# Commandstats\r\ncmdstat_migrate:calls=" + calls + ",usec=" + micros + ",usec_per_call=1.00"));
        }
        return tuning.size(OperationPace.FULL);
    }
}
