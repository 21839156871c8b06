package org.clusterarium.embeddednode.data.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.clusterarium.embeddednode.data.rdb.RdbFormatException.Kind;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.keyspace.MemoryModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files and DUMP payloads that Redis 8.8.0, 8.10 and 8.12, and Valkey 9.2 have written. */
class RecordedFormatsTest {
    private static final String REDIS = "redis-8.12";
    private static final String VALKEY = "valkey-9.2";
    private static final String LZ4 = "valkey-9.2.lz4";
    private static final long EXPIRY = 4_000_000_000_000L;

    /** One line of {@code recorded.txt}. */
    private record Key(String file, String name, KeyType type, long memory, String dump, String again) {
        byte[] payload() {
            return HexFormat.of().parseHex(dump);
        }
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = RecordedFormatsTest.class.getResourceAsStream("/rdb/" + name)) {
            return in.readAllBytes();
        }
    }

    private static byte[] image(String file) throws IOException {
        return resource(file + ".rdb");
    }

    private static RdbFile open(byte[] image) throws IOException {
        return RdbFile.open(new RdbFileTest.Image(image), true);
    }

    private static List<Key> keys(String file) throws IOException {
        return new String(resource("recorded.txt"), StandardCharsets.US_ASCII)
                .lines()
                .filter(line -> line.startsWith(file.replace(".lz4", "") + " "))
                .map(line -> line.split(" "))
                .map(words -> new Key(
                        words[0], words[1], KeyType.named(words[2]), Long.parseLong(words[3]), words[4], words[5]))
                .toList();
    }

    private static Key key(String file, String name) throws IOException {
        return keys(file).stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static byte[] dump(String name) throws IOException {
        return key(name.startsWith("paths") ? VALKEY : REDIS, name).payload();
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-8.8", "redis-8.10", REDIS, VALKEY, LZ4})
    void eachKeyOfAFileHasTheTypeValueAndMarkThatItsServerReported(String name) throws IOException {
        Map<String, byte[]> sent = RdbFileTest.payloads(image(name));
        assertThat(sent).hasSameSizeAs(keys(name));
        RdbFile file = open(image(name));
        while (file.next()) {
            Key key = key(name, new String(file.key(), StandardCharsets.US_ASCII));
            byte[] payload = file.payload();
            assertThat(file.type()).as(key.name()).isEqualTo(key.type());
            assertThat(file.isBlessed()).as(key.name()).isEqualTo(key.name().startsWith("blessed"));
            assertThat(payload).as(key.name()).isEqualTo(sent.get(key.name())).startsWith(key.payload()[0]);
            assertThat(SameValue.in(payload, key.payload())).as(key.name()).isTrue();
        }
        file.requireAllKeys();
    }

    @ParameterizedTest
    @CsvSource({
        "redis-8.12, text, 8, 0", "redis-8.12, blessed:text, 17, 0", "redis-8.12, plain:small, 10, 2",
                "redis-8.12, template:compressed, 15, 2",
        "redis-8.12, template:array, 15, 2", "redis-8.12, set:small, 17, 2", "redis-8.12, set:large, 17, 140",
                "redis-8.12, bitmap:runs, 17, 0",
        "valkey-9.2, paths:many, 81, 30", "redis-8.8, boundary, 14, 2"
    })
    void aKeyNeedsTheOldestVersionThatCanStoreIt(String name, String key, int version, long elements)
            throws IOException {
        RdbFile file = at(name, key);
        assertThat(file.keyVersion()).isEqualTo(version);
        assertThat(file.size().elements()).isEqualTo(elements);
    }

    private static RdbFile at(String name, String key) throws IOException {
        RdbFile file = open(image(name));
        do {
            assertThat(file.next()).isTrue();
        } while (!new String(file.key(), StandardCharsets.US_ASCII).equals(key));
        return file;
    }

    @ParameterizedTest
    @CsvSource({
        "redis-8.12, bitmap:small",
        "redis-8.12, bitmap:sparse",
        "redis-8.12, bitmap:dense",
        "valkey-9.2, paths:small",
        "valkey-9.2, paths:many"
    })
    void memoryIsCloseToWhatTheServerReported(String name, String key) throws IOException {
        RdbFile file = at(name, key);
        assertThat(MemoryModel.of(file.aux()).of(file.type(), file.keyLength(), file.expires(), file.size()))
                .isCloseTo(key(name, key).memory(), withinPercentage(10));
    }

    @ParameterizedTest
    @CsvSource({"redis-8.12, set:large", "redis-8.12, bitmap:dense", "valkey-9.2, paths:table"})
    void aValueIsTheSameAfterRestoreAlthoughItsBytesDiffer(String file, String name) throws IOException {
        Key key = key(file, name);
        assertThat(key.again()).isNotEqualTo(key.dump());
        assertThat(SameValue.in(key.payload(), HexFormat.of().parseHex(key.again())))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "template:small, plain:small, true", "template:small, template:array, false", "set:persisted, set:plain, true",
                "set:small, set:plain, false",
        "set:small, set:later, false", "bitmap:small, bitmap:other, false", "bitmap:dense, bitmap:runs, true",
                "bitmap:dense, bitmap:sparse, false",
        "paths:small, paths:other, false", "paths:small, plain:small, false"
    })
    void valuesAreComparedByContent(String one, String other, boolean isSame) throws IOException {
        assertThat(SameValue.canCompare(dump(one), dump(other))).isTrue();
        assertThat(SameValue.in(dump(one), dump(other))).isEqualTo(isSame);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set:small", "set:large"})
    void theExpiryOfAMemberIsRead(String name) throws IOException {
        assertThat(PortableValue.hasFieldExpiringBefore(dump(name), EXPIRY)).isFalse();
        assertThat(PortableValue.hasFieldExpiringBefore(dump(name), EXPIRY + 1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"template:small", "template:array", "template:long-names", "set:persisted"})
    void anOlderServerGetsAPlainValue(String name) throws IOException {
        byte[] older = PortableValue.of(dump(name), version -> version <= 9).payload();
        assertThat(DumpPayload.version(older)).isLessThanOrEqualTo(9);
        assertThat(SameValue.in(older, dump(name))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"set:small", "set:large", "bitmap:small", "paths:small"})
    void aValueThatWouldLoseSomethingHasNoOlderForm(String name) {
        assertThatThrownBy(() -> PortableValue.of(dump(name), version -> version <= 15))
                .hasMessageContaining("no older form");
    }

    @Test
    void aListpackWithAShortBackLengthKeepsItsVersionOrIsRewritten() throws IOException {
        byte[] dumped = key("redis-8.8", "boundary").payload();
        assertThat(PortableValue.of(dumped, version -> version <= 17).payload()).isEqualTo(dumped);
        byte[] older = PortableValue.of(dumped, version -> version <= 11).payload();
        assertThat(older[0]).isEqualTo((byte) RdbFormat.TYPE_HASH);
        assertThat(SameValue.in(older, dumped)).isTrue();
    }

    /** The file with another version, and with more bytes in front of its end. */
    private static byte[] changed(String name, int version, int... more) throws IOException {
        byte[] image = image(name);
        RdbOutput out = new RdbOutput();
        out.writeRaw(RdbFormat.magic(version), 0, RdbFormat.MAGIC_LENGTH);
        out.writeRaw(image, RdbFormat.MAGIC_LENGTH, image.length - RdbFormat.MAGIC_LENGTH - 9);
        Arrays.stream(more).forEach(out::writeByte);
        out.writeByte(RdbFormat.END);
        out.writeLittleEndian(out.checksum(), 8);
        return out.toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "redis-8.12, 18, 36",
        "redis-8.10, 15, 33",
        "valkey-9.2, 82, 24",
        "valkey-9.2, 82, 33",
        "valkey-9.2, 82, 241",
        "valkey-9.2, 81, 242"
    })
    void aHigherVersionIsReadUpToAnUnknownType(String name, int version, int type) throws IOException {
        assertThat(RdbFileTest.payloads(changed(name, version))).hasSameSizeAs(keys(name));
        byte[] plain = changed(name, version, type, 1, 'k', 1, 'v');
        for (byte[] image : List.of(plain, framed(plain))) {
            RdbFile file = open(image);
            List<byte[]> read = new ArrayList<>();
            assertThatThrownBy(() -> {
                        while (file.next()) {
                            read.add(file.key());
                        }
                    })
                    .hasMessageContaining(" " + type)
                    .isInstanceOfSatisfying(
                            RdbFormatException.class,
                            unread -> assertThat(unread.kind()).isEqualTo(Kind.NEWER));
            assertThat(read).hasSameSizeAs(keys(name));
        }
    }

    /** An image in Valkey's envelope and frame, in blocks that are stored as they are. */
    private static byte[] framed(byte[] plain) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(image(LZ4), 0, Lz4Source.ENVELOPE_BYTES + 7);
        for (int at = 0; at < plain.length; at += 65_001) {
            int length = Math.min(65_001, plain.length - at);
            out.write(littleEndian(length | Integer.MIN_VALUE));
            out.write(plain, at, length);
            out.write(littleEndian(XxHash32.of(plain, at, length)));
        }
        out.write(littleEndian(0));
        out.write(littleEndian(XxHash32.of(plain, 0, plain.length)));
        return out.toByteArray();
    }

    private static byte[] littleEndian(int number) {
        return ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(number)
                .array();
    }

    @Test
    void longValuesOfACompressedFileAreReadASecondTime() throws IOException {
        byte[] plain = RdbFileTest.withLongValues();
        Map<String, byte[]> expected = RdbFileTest.payloads(plain);
        Map<String, byte[]> found = RdbFileTest.payloads(framed(plain));
        assertThat(found)
                .hasSameSizeAs(expected)
                .allSatisfy((key, payload) ->
                        assertThat(Arrays.mismatch(payload, expected.get(key))).isNegative());
    }

    @Test
    void aCompressedFileThatIsCutOrChangedAnywhereIsRefused() throws IOException {
        byte[] image = image(LZ4);
        for (int at = image.length - 1; at >= 0; at -= 3) {
            byte[] cut = Arrays.copyOf(image, at);
            byte[] changed = image.clone();
            changed[at] ^= 0x10;
            assertThatThrownBy(() -> RdbFileTest.payloads(cut)).isInstanceOf(RdbFormatException.class);
            assertThatThrownBy(() -> RdbFileTest.payloads(changed)).isInstanceOf(RdbFormatException.class);
        }
    }

    @Test
    void zstdIsNamed() throws IOException {
        byte[] image = image(LZ4);
        image[4] = 2;
        assertThatThrownBy(() -> open(image)).hasMessageContaining("zstd");
    }

    @Test
    void damagedValuesAreNeverTheSameAsOthersAndFailNoReader() throws IOException {
        byte[] image = image(REDIS);
        for (int at = 0; at < image.length; at++) {
            byte[] changed = image.clone();
            changed[at] ^= (byte) (1 << at % 8);
            assertThatThrownBy(() -> RdbFileTest.payloads(changed)).isInstanceOf(RdbFormatException.class);
        }
        for (String name : List.of("bitmap:runs", "bitmap:sparse", "set:small", "template:small", "paths:small")) {
            byte[] other = dump(
                    name.startsWith("bitmap")
                            ? "bitmap:small"
                            : name.startsWith("set")
                                    ? "set:large"
                                    : name.startsWith("paths") ? "paths:many" : "template:array");
            byte[] payload = dump(name);
            for (int at = 1; at < payload.length; at++) {
                byte[] changed = payload.clone();
                changed[at] ^= (byte) (1 << at % 8);
                assertThat(SameValue.in(changed, other)).isFalse();
            }
        }
    }
}
