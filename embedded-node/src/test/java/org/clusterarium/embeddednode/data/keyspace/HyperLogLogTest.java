package org.clusterarium.embeddednode.data.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HyperLogLogTest {
    private static final long SPARSE_BYTES = 3000;

    private static HyperLogLog with(int elements) {
        HyperLogLog made = HyperLogLog.empty();
        for (int element = 0; element < elements; element++) {
            made.add(("element " + element).getBytes(StandardCharsets.US_ASCII), SPARSE_BYTES);
        }
        return made;
    }

    @Test
    void estimatesAreNearTheTruthInBothForms() {
        assertThat(HyperLogLog.empty().cardinality()).isZero();
        assertThat(with(1).cardinality()).isOne();
        assertThat(with(500).isDense()).isFalse();
        assertThat(with(500).cardinality()).isCloseTo(500, within(15L));
        assertThat(with(200_000).isDense()).isTrue();
        assertThat(with(200_000).cardinality()).isCloseTo(200_000, within(4_000L));
    }

    @Test
    void theBytesOfAValueStayAsTheyAre() {
        byte[] stored = with(3000).bytes();
        byte[] before = stored.clone();
        HyperLogLog same = HyperLogLog.of(stored);
        assertThat(same).isNotNull();
        same.add(new byte[] {1, 2, 3, 4}, SPARSE_BYTES);
        same.cacheCardinality(7);
        assertThat(same.cachedCardinality()).isEqualTo(7);
        same.invalidateCardinality();
        assertThat(same.cachedCardinality()).isNegative();
        assertThat(stored).isEqualTo(before);
    }

    @Test
    void damagedBytesAreReadOrRefusedButNothingElse() {
        SplittableRandom random = new SplittableRandom(400);
        for (int i = 0; i < 400; i++) {
            int place = random.nextInt(0, 901);
            byte value = (byte) random.nextInt();
            int cut = random.nextInt(0, 4);
            byte[] stored = with(500).bytes();
            byte[] bytes = Arrays.copyOf(stored, stored.length - cut);
            bytes[place] = value;
            HyperLogLog read = HyperLogLog.of(bytes);
            boolean header = Arrays.equals(stored, 0, 5, bytes, 0, 5);
            assertThat(read != null).isEqualTo(header);
            if (read != null && read.isValid()) {
                read.add(new byte[] {1}, SPARSE_BYTES);
                assertThat(read.cardinality()).isBetween(1L, Long.MAX_VALUE);
            } else {
                assertThat(Arrays.equals(bytes, stored)).isFalse();
            }
        }
    }
}
