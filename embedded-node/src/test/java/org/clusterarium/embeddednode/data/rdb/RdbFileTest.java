package org.clusterarium.embeddednode.data.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.clusterarium.embeddednode.config.ServerVersion;
import org.clusterarium.embeddednode.data.keyspace.ListValue;
import org.clusterarium.embeddednode.data.keyspace.StringValue;
import org.clusterarium.model.deployment.NodeCommand.CommandBuffer;
import org.junit.jupiter.api.Test;

/** Keys are read one by one from a file, as {@link RdbReader} reads them from memory. */
class RdbFileTest {
    private static final int LONG = 20 << 20;

    /** Gives a few bytes at a time, as a file may. */
    record Image(byte[] bytes) implements RdbSource {
        private static final int MAX = 100_000;

        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public int read(long offset, byte[] into, int from, int most) {
            int length = (int) Math.min(Math.min(most, MAX), bytes.length - offset);
            System.arraycopy(bytes, (int) offset, into, from, length);
            return length == 0 ? -1 : length;
        }
    }

    /** The payload of each key by its name, taken out of the commands in which it is sent. */
    static Map<String, byte[]> payloads(byte[] image) throws IOException {
        Map<String, byte[]> payloads = new TreeMap<>();
        RdbFile rdb = RdbFile.open(new Image(image), true);
        while (rdb.next()) {
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            rdb.payload(new CommandBuffer(), full -> {
                        full.sendTo(sent);
                        return full;
                    })
                    .sendTo(sent);
            byte[] argument = sent.toByteArray();
            int start = 0;
            while (argument[start] != '\n') {
                start++;
            }
            byte[] payload = Arrays.copyOfRange(argument, start + 1, argument.length - 2);
            assertThat(new String(argument, 0, start - 1, StandardCharsets.US_ASCII))
                    .isEqualTo("$" + payload.length);
            payloads.put(new String(rdb.key(), StandardCharsets.ISO_8859_1), payload);
        }
        return payloads;
    }

    private static void assertSame(byte[] image, Map<String, byte[]> payloads) {
        Map<String, Object> values = new TreeMap<>();
        RdbReader.read(
                image,
                DumpVectors.VALUES,
                (database, key, value, expiry) ->
                        values.put(new String(key, StandardCharsets.ISO_8859_1), ShownValue.of(value)));
        assertThat(payloads.keySet()).isEqualTo(values.keySet());
        payloads.forEach((key, payload) -> {
            assertThat(DumpPayload.isIntact(payload, ServerVersion.REDIS_8_0))
                    .as(key)
                    .isTrue();
            assertThat(ShownValue.of(payload)).as(key).isEqualTo(values.get(key));
        });
    }

    @Test
    void keysOfAServerAreTheSameAsInMemory() throws IOException {
        try (InputStream in = RdbFileTest.class.getResourceAsStream("/replication/redis-7.0.15.disk.rdb")) {
            byte[] image = in.readAllBytes();
            assertSame(image, payloads(image));
        }
    }

    /** Of every type and encoding that servers were seen to write. */
    @Test
    void everyFormOfAValueIsPassedOn() throws IOException {
        int compared = 0;
        for (DumpVectors.Vector vector : DumpVectors.all()) {
            byte[] payload = vector.payload();
            byte[] value = Arrays.copyOfRange(payload, 1, payload.length - 10);
            RdbOutput image = new RdbOutput();
            byte[] magic = RdbFormat.magic(RdbFormat.VERSION_OF_VALKEY);
            image.writeRaw(magic, 0, magic.length);
            image.writeByte(payload[0]);
            image.writeString("key");
            image.writeRaw(value, 0, value.length);
            image.writeByte(RdbFormat.END);
            image.writeLittleEndian(image.checksum(), 8);

            byte[] passed = payloads(image.toArray()).get("key");

            assertThat(passed).as("%s", vector).hasSameSizeAs(payload);
            assertThat(Arrays.copyOf(passed, passed.length - 10))
                    .as("%s", vector)
                    .isEqualTo(Arrays.copyOf(payload, payload.length - 10));
            compared++;
        }
        assertThat(compared).isGreaterThan(50);
    }

    static byte[] withLongValues() {
        RdbWriter writer = new RdbWriter(false);
        ListValue list = DumpVectors.VALUES.list();
        for (int i = 0; i < 40; i++) {
            list.addLast(new byte[LONG / 40]);
        }
        writer.entry(0, new byte[] {'a'}, new StringValue(new byte[LONG]), -1);
        writer.entry(0, new byte[] {'b'}, list, 5);
        writer.entry(0, new byte[] {'c'}, new StringValue(new byte[] {1}), -1);
        return writer.finish();
    }

    @Test
    void valuesLongerThanTheMemoryAreSentInParts() throws IOException {
        byte[] image = withLongValues();
        assertSame(image, payloads(image));
    }

    @Test
    void aFileThatWasCutAnywhereIsRefused() throws IOException {
        byte[] image;
        try (InputStream in = RdbFileTest.class.getResourceAsStream("/replication/redis-7.0.15.disk.rdb")) {
            image = in.readAllBytes();
        }
        for (int length = 0; length < image.length; length += 7) {
            byte[] cut = Arrays.copyOf(image, length);
            assertThatThrownBy(() -> payloads(cut)).isInstanceOf(RdbFormatException.class);
        }
    }

    @Test
    void theChecksumIsThatOfTheWholeFile() throws IOException {
        byte[] image = withLongValues();
        image[image.length / 2] ^= 1;
        assertThatThrownBy(() -> payloads(image)).hasMessageContaining("Wrong RDB checksum");
    }

    @Test
    void damagedFilesAreReadOrRefused() throws IOException {
        Mutations mutations = new Mutations(29, RdbFuzzTest.images());
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] input = mutations.next();
            try {
                payloads(input);
            } catch (RdbFormatException expected) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}
