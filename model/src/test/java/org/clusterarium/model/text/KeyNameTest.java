package org.clusterarium.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyNameTest {
    private static final byte[] SPRING = {(byte) 0xac, (byte) 0xed, 0, 5, 't', 0, 1, 'k'};

    @ParameterizedTest
    @ValueSource(strings = {"cart:1", "", "购物车", "a\"b", "\\x41", "\"", "with space"})
    void printableNamesStayUnchanged(String name) {
        assertThat(KeyName.exact(name.getBytes(StandardCharsets.UTF_8))).isEqualTo(name);
        assertThat(KeyName.bytes(name)).isEqualTo(name.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void otherBytesAreWrittenAsRedisCliDoes() {
        assertThat(KeyName.exact(SPRING)).isEqualTo("\"\\xac\\xed\\x00\\x05t\\x00\\x01k\"");
        assertThat(KeyName.bytes("\"\\xac\\xed\\x00\\x05t\\x00\\x01k\"")).isEqualTo(SPRING);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"\"a\\nb\",a_b", "\"a\\\"b\",a\"b", "\"é\",é", "\"a\\x4\",ax4", "\"a\\\",\"a\\\""})
    void quotesAreUnderstoodAsInRedisCli(String typed, String key) {
        assertThat(KeyName.bytes(typed)).isEqualTo(key.replace('_', '\n').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everyKeyIsFoundAgain() {
        Random random = new Random(7);
        byte[] letters = "\"\\xa0nrt".getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i < 20_000; i++) {
            byte[] key = new byte[random.nextInt(8)];
            random.nextBytes(key);
            for (int at = 0; at < key.length; at++) {
                key[at] = random.nextBoolean() ? letters[random.nextInt(letters.length)] : key[at];
            }
            assertThat(KeyName.bytes(KeyName.exact(key))).isEqualTo(key);
        }
    }
}
