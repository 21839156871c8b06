package org.clusterarium.model.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HashSlotTest {
    /** As the cluster specification defines it, bit by bit. */
    private static int slot(byte[] bytes, int from, int to) {
        int crc = 0;
        for (int i = from; i < to; i++) {
            crc ^= (bytes[i] & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? crc << 1 ^ 0x1021 : crc << 1;
            }
        }
        return (crc & 0xffff) % HashSlot.COUNT;
    }

    @Test
    void everyPartOfAnArrayHasTheSlotOfTheSpecification() {
        byte[] bytes = new byte[60];
        new Random(1).nextBytes(bytes);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = bytes[i] == '{' ? (byte) 'x' : bytes[i];
        }
        for (int from = 0; from < bytes.length; from++) {
            for (int to = from; to <= bytes.length; to++) {
                assertThat(HashSlot.of(bytes, from, to)).as(from + " to " + to).isEqualTo(slot(bytes, from, to));
            }
        }
    }

    @Test
    void aTagDecidesAtAnyPosition() {
        int slot = slot("user:17".getBytes(StandardCharsets.US_ASCII), 0, 7);
        for (int before = 0; before < 20; before++) {
            String key = "x".repeat(before) + "{user:17}" + "y".repeat(20 - before) + "{z}";
            assertThat(HashSlot.of(key.getBytes(StandardCharsets.US_ASCII)))
                    .as(key)
                    .isEqualTo(slot);
        }
        byte[] empty = "a{}b{c}".getBytes(StandardCharsets.US_ASCII);
        assertThat(HashSlot.of(empty)).isEqualTo(slot(empty, 0, empty.length));
    }
}
