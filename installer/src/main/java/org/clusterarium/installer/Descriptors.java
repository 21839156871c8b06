package org.clusterarium.installer;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Writes the platform descriptors for jpackage: file associations, package scripts, and the PATH entry on Windows. */
final class Descriptors {
    /** The kinds of files that the program opens, each described in a file. */
    static final List<String> ASSOCIATIONS = List.of("recording.properties", "plan.properties");

    /** jpackage's description of an msi. Only a JDK for Windows has it. */
    private static final URI WIX_TEMPLATE = URI.create("jrt:/jdk.jpackage/jdk/jpackage/internal/resources/main.wxs");

    private static final String FILES = "<ComponentGroupRef Id=\"Files\"/>";

    private final Path sources;
    private final Path folder;

    /**
     * @param sources this module's {@code src/main}
     * @param folder where jpackage reads them; made when missing
     */
    Descriptors(Path sources, Path folder) {
        this.sources = sources;
        this.folder = folder;
    }

    /** Copies the descriptors of a system, and makes the file associations with the icon in its format. */
    void write(TargetSystem system, IconFiles icons) throws IOException {
        Files.createDirectories(folder);
        Path own = sources.resolve(system.name().toLowerCase(java.util.Locale.ROOT));
        if (Files.isDirectory(own)) {
            try (Stream<Path> files = Files.list(own)) {
                for (Path file : files.toList()) {
                    Files.copy(file, folder.resolve(file.getFileName()));
                }
            }
        }
        for (String association : ASSOCIATIONS) {
            Files.write(
                    folder.resolve(association),
                    Stream.concat(
                                    Files.readAllLines(sources.resolve(association)).stream(),
                                    Stream.of("icon="
                                            + icons.file(system.iconSuffix())
                                                    .toString()
                                                    .replace('\\', '/')))
                            .toList());
        }
    }

    /** Writes jpackage's own description of an msi, with the PATH entry of {@code overrides.wxi} added. jpackage has no option for that. */
    void writeWixSource() throws IOException {
        Files.writeString(folder.resolve("main.wxs"), withPathEntry(Files.readString(Path.of(WIX_TEMPLATE))));
    }

    /** @throws IOException if the template has no place for the entry */
    static String withPathEntry(String template) throws IOException {
        if (!template.contains(FILES)) {
            throw new IOException("The PATH entry cannot be added: main.wxs of this JDK has no " + FILES);
        }
        return template.replace(FILES, FILES + "<ComponentGroupRef Id=\"CommandOnPath\"/>");
    }
}
