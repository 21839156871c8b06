package org.clusterarium.web.jdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each stand-in beside its original. */
class StandInsTest {
    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(strings = {"SHA-1", "SHA-256"})
    void digests(String algorithm) throws Exception {
        for (int length = 0; length < 200; length++) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            assertThat(MessageDigest.getInstance(algorithm).digest(bytes))
                    .isEqualTo(
                            java.security.MessageDigest.getInstance(algorithm).digest(bytes));
        }
    }

    @Test
    void randomNumbers() {
        for (int bound = 1; bound < 100; bound++) {
            SplittableRandom mine = new SplittableRandom(bound);
            java.util.SplittableRandom original = new java.util.SplittableRandom(bound);
            for (int i = 0; i < 20; i++) {
                assertThat(mine.nextInt(bound)).isEqualTo(original.nextInt(bound));
            }
        }
    }

    @Test
    void hexadecimalDigits() {
        long value = random.nextLong();

        assertThat(HexFormat.of().toHexDigits(value))
                .isEqualTo(java.util.HexFormat.of().toHexDigits(value));
        assertThat(HexFormat.of().formatHex(new byte[] {0, 9, -1})).isEqualTo("0009ff");
    }

    @Test
    void hashesOfBitSets() {
        for (int i = 0; i < 200; i++) {
            BitSet bits = new BitSet();
            random.ints(i, 0, 16_384).forEach(bits::set);
            assertThat(MissingMethods.hashCode(bits)).isEqualTo(bits.hashCode());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a\n", "a\nb", "a\r\nb\rc\n\n", "\n"})
    void lines(String text) {
        assertThat(MissingMethods.lines(text).toList()).isEqualTo(text.lines().toList());
    }

    @Test
    void numbersWithoutSign() {
        for (String text : List.of("0", "18446744073709551615", "9223372036854775808")) {
            assertThat(MissingMethods.parseUnsignedLong(text)).isEqualTo(Long.parseUnsignedLong(text));
        }
        for (String text : List.of("", "-1", "18446744073709551616", "99999999999999999999", "1x")) {
            assertThatThrownBy(() -> MissingMethods.parseUnsignedLong(text)).isInstanceOf(NumberFormatException.class);
        }
    }

    @Test
    void orderOfBytes() {
        List<byte[]> texts = new ArrayList<>();
        for (String text : List.of("é", "a", "", "ab", "~", "aé")) {
            texts.add(text.getBytes(StandardCharsets.UTF_8));
        }
        for (byte[] one : texts) {
            for (byte[] other : texts) {
                assertThat(Integer.signum(MissingMethods.compareUnsigned(one, other)))
                        .isEqualTo(Integer.signum(Arrays.compareUnsigned(one, other)));
            }
        }
    }

    @Test
    void replacements() {
        Pattern digits = Pattern.compile("\\d+");

        assertThat(MissingMethods.replaceAll(digits.matcher("a1b22"), found -> "<" + found.group() + ">"))
                .isEqualTo(digits.matcher("a1b22").replaceAll(found -> "<" + found.group() + ">"));
    }

    @Test
    void listenersOfFuturesAreCalledInTheSameOrder() {
        List<Integer> told = new ArrayList<>();
        List<Integer> original = new ArrayList<>();
        CompletableFuture<String> mine = new CompletableFuture<>();
        java.util.concurrent.CompletableFuture<String> theirs = new java.util.concurrent.CompletableFuture<>();
        for (int i = 0; i < 5; i++) {
            int number = i;
            mine.thenApply(text -> text + number).thenAccept(text -> told.add(number));
            theirs.thenApply(text -> text + number).thenAccept(text -> original.add(number));
        }
        mine.complete("x");
        theirs.complete("x");

        assertThat(told).isEqualTo(original);
    }
}
