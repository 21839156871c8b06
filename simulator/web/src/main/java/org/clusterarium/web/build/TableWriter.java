package org.clusterarium.web.build;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the source of a class that fills the tables of {@code web.jdk} with what reflection and resource bundles know here. */
final class TableWriter {
    private static final String NAME = "WrittenTables";
    private static final Map<Class<?>, Class<?>> BOXES =
            Map.of(int.class, Integer.class, long.class, Long.class, boolean.class, Boolean.class);

    private final Set<Class<?>> sealed = new LinkedHashSet<>();
    private final Set<Class<?>> records = new LinkedHashSet<>();
    private final List<String> statements = new ArrayList<>();

    private TableWriter() {}

    /**
     * Generates the Java source.
     *
     * @param roots sealed types whose records are read and written as text
     * @param bundles names of resource bundles
     */
    static String source(List<Class<?>> roots, List<String> bundles) {
        TableWriter writer = new TableWriter();
        roots.forEach(writer::add);
        writer.sealed.forEach(writer::writeSealed);
        writer.records.forEach(writer::writeRecord);
        for (String bundle : bundles) {
            Map<String, String> english = texts(bundle);
            writer.writeTexts(bundle, english);
            Map<String, String> chinese = new TreeMap<>(english);
            chinese.putAll(texts(bundle + "_zh_CN"));
            writer.writeTexts(bundle + "_zh_CN", chinese);
        }
        return writer.classSource();
    }

    private void add(Class<?> type) {
        if (type.isSealed() && sealed.add(type)) {
            Stream.of(type.getPermittedSubclasses()).forEach(this::add);
        }
        if (type.isRecord() && type.getName().startsWith("org.clusterarium.") && records.add(type)) {
            for (RecordComponent component : type.getRecordComponents()) {
                add(component.getGenericType());
            }
        }
    }

    private void add(Type type) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(this::add);
        } else {
            add((Class<?>) type);
        }
    }

    private static String generic(Type type) {
        return type instanceof ParameterizedType generic
                ? "new ParameterizedType("
                        + Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
                                .map(TableWriter::generic)
                                .collect(Collectors.joining(", "))
                        + ")"
                : literal((Class<?>) type);
    }

    private void writeSealed(Class<?> type) {
        statements.add("Tables.sealed(" + literal(type) + ", "
                + Stream.of(type.getPermittedSubclasses())
                        .map(TableWriter::literal)
                        .collect(Collectors.joining(", ")) + ");");
    }

    private void writeRecord(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        List<String> arguments = new ArrayList<>();
        StringBuilder accessors = new StringBuilder();
        for (RecordComponent component : components) {
            Class<?> declared = component.getType();
            arguments.add(
                    "(" + BOXES.getOrDefault(declared, declared).getCanonicalName() + ") c[" + arguments.size() + "]");
            accessors.append(",\n    new RecordComponent(%s, %s, %s, %s, r -> ((%s) r).%s())"
                    .formatted(
                            quoted(component.getName()),
                            literal(declared),
                            generic(component.getGenericType()),
                            Stream.of(component.getAnnotations())
                                    .map(annotation -> literal(annotation.annotationType()))
                                    .collect(Collectors.joining(", ", "java.util.List.of(", ")")),
                            type.getCanonicalName(),
                            component.getName()));
        }
        statements.add("Tables.record(%s, c -> new %s(%s)%s);"
                .formatted(literal(type), type.getCanonicalName(), String.join(", ", arguments), accessors));
    }

    private void writeTexts(String bundle, Map<String, String> texts) {
        statements.add("Tables.texts(" + quoted(bundle)
                + texts.entrySet().stream()
                        .map(text -> ",\n    " + quoted(text.getKey()) + ", " + quoted(text.getValue()))
                        .collect(Collectors.joining())
                + ");");
    }

    /** Texts of a {@code .properties} file in order of their keys. */
    static Map<String, String> texts(String bundle) {
        String file = "/" + bundle.replace('.', '/') + ".properties";
        try (InputStream in = TableWriter.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException("There is no " + file);
            }
            Reader text = new InputStreamReader(in, StandardCharsets.UTF_8);
            Properties properties = new Properties();
            properties.load(text);
            return properties.stringPropertyNames().stream()
                    .collect(
                            Collectors.toMap(key -> key, properties::getProperty, (one, other) -> other, TreeMap::new));
        } catch (IOException e) {
            throw new IllegalStateException("Cannot read " + file, e);
        }
    }

    private static String literal(Class<?> type) {
        return type.getCanonicalName() + ".class";
    }

    static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (char letter : text.toCharArray()) {
            switch (letter) {
                case '"', '\\' -> quoted.append('\\').append(letter);
                // not a Unicode escape, which the compiler would read as the end of the line
                case '\n' -> quoted.append("\\n");
                default -> {
                    if (letter < ' ' || letter > '~') {
                        quoted.append("\\u%04x".formatted((int) letter));
                    } else {
                        quoted.append(letter);
                    }
                }
            }
        }
        return quoted.append('"').toString();
    }

    /** Assembles the class with one method per statement: a single method would be too long for a class file. */
    private String classSource() {
        StringBuilder source = new StringBuilder(
                "package org.clusterarium.web.jdk;\npublic final class " + NAME + " implements Tables.Source {\n");
        StringBuilder calls = new StringBuilder();
        for (int i = 0; i < statements.size(); i++) {
            source.append("  private static void fill").append(i).append("() {\n    ");
            source.append(statements.get(i)).append("\n  }\n");
            calls.append(" fill").append(i).append("();");
        }
        return source + "  @Override public void fill() {" + calls + " }\n}\n";
    }
}
