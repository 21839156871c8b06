package org.clusterarium.embeddednode.data.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Arrays of Redis 8.8, and forms of values that no server has yet. */
class NewerValuesTest {
    private static byte[] payload(String hex, int version) {
        byte[] value = HexFormat.of().parseHex(hex.replace(" ", ""));
        RdbOutput out = new RdbOutput();
        out.writeRaw(value, 0, value.length);
        out.writeLittleEndian(version, 2);
        out.writeLittleEndian(out.checksum(), 8);
        return out.toArray();
    }

    @Test
    void anUnknownFormIsPassedOnUnreadOrRefused() {
        byte[] newer = payload("28 01 61", 15);
        assertThat(PortableValue.of(newer, version -> version <= 15).payload()).isEqualTo(newer);
        assertThatThrownBy(() -> PortableValue.of(newer, version -> version <= 14))
                .hasMessageContaining("newer than this program");

        byte[] ofValkey = payload("1c 01 61", 81);
        assertThat(PortableValue.isArray(ofValkey)).isFalse();
        assertThat(PortableValue.of(ofValkey, version -> version == 81).payload())
                .isEqualTo(ofValkey);
        assertThat(SameValue.canCompare(newer, payload("28 01 62", 15))).isFalse();
    }

    @Test
    void anArrayIsKeptAsItIsAndHasNoOlderForm() {
        byte[] array = payload("1c 01 00 00 03 c0 07", 14);
        assertThat(DumpPayload.of(DumpPayload.read(array, DumpVectors.VALUES), true))
                .isEqualTo(array);
        assertThatThrownBy(() -> PortableValue.of(array, version -> version <= 13))
                .hasMessageContaining("no older form");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1c 00 00", "1c 02 00 00 03 01 37", "1c 01 00 00 04 01 37"})
    void anEmptyOrDamagedArrayIsRefused(String hex) {
        assertThatThrownBy(() -> DumpPayload.read(payload(hex, 14), DumpVectors.VALUES))
                .isInstanceOf(RdbFormatException.class);
    }

    @Test
    void arraysDifferInValueIndexAndCursorButNotInTheEncodingOfAText() {
        byte[] array = payload("1c 01 00 00 03 01 37", 14);
        assertThat(SameValue.canCompare(array, array)).isTrue();
        assertThat(SameValue.in(array, payload("1c 01 00 00 03 c0 07", 14))).isTrue();
        assertThat(SameValue.in(array, payload("1c 01 00 00 03 01 38", 14))).isFalse();
        assertThat(SameValue.in(array, payload("1c 01 00 01 03 01 37", 14))).isFalse();
        assertThat(SameValue.in(array, payload("1c 01 01 00 00 03 01 37", 14))).isFalse();
    }
}
