package org.clusterarium.app.engine.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.clusterarium.model.key.KeyContent.Form;
import org.clusterarium.model.key.KeyContent.Value;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class ValueDecoderTest {
    private final ValueDecoder decoder = new ValueDecoder();

    private Value decode(byte[] stored) {
        return decoder.decode(stored, true);
    }

    private Value decode(String stored) {
        return decode(stored.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] zipped(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(packed)) {
            zip.write(bytes);
        }
        return packed.toByteArray();
    }

    private static byte[] serialized(Object object) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream stream = new ObjectOutputStream(bytes)) {
            stream.writeObject(object);
        }
        return bytes.toByteArray();
    }

    @Test
    void textAndJsonStayAsTheyAreStored() {
        assertThat(decode("42").forms()).containsExactly(Form.TEXT);
        assertThat(decode("{\"a\": [1]}").text()).isEqualTo("{\"a\": [1]}");
        assertThat(decode("{\"a\": [1]}").forms()).containsExactly(Form.JSON);
        assertThat(decode("{\"a\": [1]} and more").forms()).containsExactly(Form.TEXT);
        assertThat(decode("{\"a\": 1}").isEditable()).isTrue();
    }

    @Test
    void aPartEndsBeforeALetterThatIsCut() {
        byte[] part = Arrays.copyOf("Grüße".getBytes(StandardCharsets.UTF_8), 3);
        assertThat(decoder.decode(part, false).text()).isEqualTo("Gr");
        assertThat(decode(part).forms()).containsExactly(Form.BINARY);
    }

    @Test
    void packedValuesAreUnpackedToALimit() throws IOException {
        Value value = decode(zipped("{\"a\":1}".getBytes(StandardCharsets.UTF_8)));
        assertThat(value.forms()).containsExactly(Form.GZIP, Form.JSON);
        assertThat(value.text()).isEqualTo("{\"a\":1}");
        assertThat(value.isEditable()).isFalse();

        Value bomb = decode(zipped(new byte[50_000_000]));
        assertThat(bomb.isWhole()).isFalse();
        assertThat(decode(zipped(" ".repeat(5_000_000).getBytes(StandardCharsets.UTF_8)))
                        .text())
                .hasSize(ValueDecoder.MAX_UNPACKED);
    }

    @Test
    void messagePackIsShownAsJson() {
        Value value = decode(HexFormat.of().parseHex("82a5746f74616ccb4044f33333333333a56974656d73930102a178"));
        assertThat(value.forms()).containsExactly(Form.MESSAGE_PACK);
        assertThat(value.text()).isEqualTo("{\"total\":41.9,\"items\":[1,2,\"x\"]}");
        // a list that claims to have two thousand million elements
        assertThat(decode(HexFormat.of().parseHex("dd7fffffff")).forms()).containsExactly(Form.BINARY);
    }

    @Test
    void messagePackHasKeysAndValuesThatJsonLacks() {
        // {1: nil, the byte "b": the bytes 1 and 2, "u": 2^64 - 1, "t": true}
        assertThat(decode(HexFormat.of().parseHex("8401c0c40162c4020102a175cfffffffffffffffffa174c3"))
                        .text())
                .isEqualTo("{\"1\":null,\"b\":\"AQI=\",\"u\":18446744073709551615,\"t\":true}");
    }

    @Test
    void valuesThatJsonCannotShowAsAWholeAreNotDecoded() {
        assertThat(List.of("9201", "91a561", "910101", "91c1", "8201a161a131a162"))
                .allSatisfy(hex ->
                        assertThat(decode(HexFormat.of().parseHex(hex)).forms()).containsExactly(Form.BINARY));
        assertThat(decode("[1] [2]".getBytes(StandardCharsets.UTF_8)).forms()).containsExactly(Form.TEXT);
    }

    /** As a shop might store it. */
    @SuppressWarnings("unused") // the test reads them from the stream
    private static final class Cart implements Serializable {
        private static final long serialVersionUID = 1L;

        private final String owner = "ann";
        private final BigDecimal total = new BigDecimal("41.90");
        private final ArrayList<Object> items = new ArrayList<>(List.of(7, "ann", DayOfWeek.FRIDAY));
        private final int[] sizes = {1, 2};
        private final Map<String, Long> counts = new LinkedHashMap<>(Map.of("tea", 3L));
        private final Cart self = this;
    }

    @Test
    void fieldsOfJavaObjectsAreShownWithoutTheirClass() throws IOException {
        Value value = decode(serialized(new Cart()));
        assertThat(value.forms()).containsExactly(Form.JAVA);
        var json = new ObjectMapper().readTree(value.text());
        assertThat(json.path("@class").asString()).isEqualTo(Cart.class.getName());
        assertThat(json.path("owner").asString()).isEqualTo("ann");
        assertThat(json.path("items").path("@content").toString()).isEqualTo("[7,\"ann\",\"FRIDAY\"]");
        assertThat(json.path("sizes").toString()).isEqualTo("[1,2]");
        assertThat(json.path("counts").path("tea").asInt()).isEqualTo(3);
        assertThat(json.path("self").path("@same").asString()).isEqualTo(Cart.class.getName());
        assertThat(json.path("total").path("scale").asInt()).isEqualTo(2);

        assertThat(decode(serialized("name")).text()).isEqualTo("\"name\"");
    }

    @Test
    void damagedValuesAreBytes() throws IOException {
        byte[] cart = serialized(new Cart());
        Random random = new Random(3);
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = Arrays.copyOf(cart, 4 + random.nextInt(cart.length - 4));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            assertThat(decode(damaged).text()).isNotEmpty();
        }
        assertThat(decode(Arrays.copyOf(cart, cart.length - 1)).forms()).containsExactly(Form.BINARY);
    }
}
