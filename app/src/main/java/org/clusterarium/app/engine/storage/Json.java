package org.clusterarium.app.engine.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.NodeId;
import org.clusterarium.model.topology.SlotSet;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Writes records as JSON and reads them: the answers of {@code --json}, and the files of the program. A field is left out if its value is null or an empty
 * {@link Optional}.
 */
public final class Json {
    /** Has the defaults of Jackson 2, in which the order of fields and the names of constants became a stable format. */
    static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(InputLimit.JSON_NESTING.count())
                            .build())
                    .build())
            .configureForJackson2()
            .addModule(new SimpleModule()
                    .addSerializer(NodeId.class, new AsText<>(NodeId::value))
                    .addSerializer(NodeAddress.class, new AsText<>(NodeAddress::hostAndPort))
                    .addSerializer(SlotSet.class, ToStringSerializer.instance)
                    .addSerializer(Path.class, ToStringSerializer.instance)
                    .addSerializer(Instant.class, ToStringSerializer.instance))
            .changeDefaultPropertyInclusion(
                    any -> JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private Json() {}

    /** The value as JSON on one line. */
    public static String write(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /** The value as indented JSON, for files that users may edit. */
    public static byte[] indented(Object value) {
        return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(value);
    }

    /**
     * Reads a file. Unknown fields are ignored.
     *
     * @return empty if the file is not JSON of this type; the reason is not given, because it would quote the file
     */
    public static <T> Optional<T> read(Path file, InputLimit size, Class<T> type) throws IOException {
        return TextFiles.read(file, size, text -> {
            try {
                return Optional.ofNullable(MAPPER.readValue(text, type));
            } catch (JacksonIOException unreadable) {
                throw unreadable.getCause();
            } catch (StreamConstraintsException beyond) {
                throw new IOException(file + " was refused: " + beyond.getOriginalMessage(), beyond);
            } catch (JacksonException other) {
                return Optional.empty();
            }
        });
    }

    /** Reads a text of any shape. The result is a missing node if the text is not JSON. */
    public static JsonNode tree(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException other) {
            return MAPPER.missingNode();
        }
    }

    /** Loads the classes that writing needs. */
    public static void warmUp() {
        write(new Sample(List.of(Optional.of("")), 0));
    }

    record Sample(List<Optional<String>> texts, long number) {}

    private static final class AsText<T> extends ValueSerializer<T> {
        private final Function<T, String> text;

        AsText(Function<T, String> text) {
            this.text = text;
        }

        @Override
        public void serialize(T value, JsonGenerator json, SerializationContext context) {
            json.writeString(text.apply(value));
        }
    }
}
