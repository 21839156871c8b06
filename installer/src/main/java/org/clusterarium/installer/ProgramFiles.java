package org.clusterarium.installer;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The packaged program: its jars, its native libraries, the options it is started with. */
final class ProgramFiles {
    /** Name of the window's AOT cache in the launcher's {@code $APPDIR}. */
    static final String CACHE = "clusterarium.aot";

    /** Name of the AOT cache for headless labs and simulations, in the same folder. */
    static final String COMMANDS_CACHE = "commands.aot";

    /** Name of the AOT cache for the cluster and Sentinel commands; the next constant names its options file. */
    static final String CLUSTER_CACHE = "cluster.aot";

    static final String CACHED_OPTIONS = "cached.options";

    /** Names of the files with the options for short commands, long work and bulk work, of which each start adds one. */
    static final String SHORT_OPTIONS = "short.options";

    static final String LONG_OPTIONS = "long.options";

    static final String BULK_OPTIONS = "bulk.options";

    /** Options of every start, as a file that {@code java} reads; beside the cache. */
    static final String OPTIONS = "java.options";

    /** Folder with the licences of the libraries, as text and as an SBOM. */
    static final String LEGAL_FOLDER = "legal";

    private static final String APPDIR = "$APPDIR";
    private static final List<String> NATIVE_SUFFIXES = List.of(".so", ".dll", ".dylib");
    /** JavaFX's jars without a system in their names are empty. */
    private static final int EMPTY_JAR_BYTES = 1_000;

    private final TargetSystem system;
    private final Path dist;
    private final Path modules;

    /**
     * @param system that it is packaged for
     * @param dist folder with the program as Maven packaged it
     * @param modules folder to copy its jars to
     */
    ProgramFiles(TargetSystem system, Path dist, Path modules) {
        this.system = system;
        this.dist = dist;
        this.modules = modules;
    }

    /** Copies all jars except the empty ones. */
    void copy() throws IOException {
        Files.createDirectories(modules);
        for (Path jar : jars(dist.resolve("lib"))) {
            if (Files.size(jar) > EMPTY_JAR_BYTES) {
                Files.copy(jar, modules.resolve(jar.getFileName()));
            }
        }
    }

    /** Folder with the copied jars. */
    Path modules() {
        return modules;
    }

    /** Options of jpackage's launcher. */
    List<String> launcherOptions() throws IOException {
        List<String> options = options();
        options.addAll(optionsIn(LONG_OPTIONS));
        options.add("-XX:AOTCache=" + APPDIR + "/" + CACHE);
        return options;
    }

    /** The options of every start. */
    List<String> options() throws IOException {
        List<String> options = new ArrayList<>();
        List<String> files = new ArrayList<>(List.of("jvm.options", "installed.options"));
        if (system == TargetSystem.LINUX) {
            files.add("linux.options");
        }
        for (String file : files) {
            options.addAll(optionsIn(file));
        }
        return options;
    }

    private List<String> optionsIn(String file) throws IOException {
        return Files.readAllLines(dist.resolve("conf").resolve(file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** Copies what lies beside the jars: notices of libraries, man pages, completion for shells and the systemd unit. */
    void copyDocuments(Path appFolder) throws IOException {
        for (String name : List.of(LEGAL_FOLDER, "share")) {
            Path from = dist.resolve(name);
            if (Files.isDirectory(from)) {
                copyTree(from, appFolder.resolve(name));
            }
        }
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    /**
     * Moves the native libraries of JavaFX out of its jars, to go beside those of the runtime, where JavaFX looks first.
     * Otherwise it would extract copies into the user's home, which no uninstaller removes.
     */
    void moveNativeLibraries(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Path jar : jars(modules)) {
            if (jar.getFileName().toString().startsWith("javafx-")) {
                moveNativeLibraries(jar, folder);
            }
        }
    }

    private static void moveNativeLibraries(Path jar, Path folder) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> files = Files.list(zip.getPath("/"))) {
            for (Path file : files.filter(ProgramFiles::isNative).toList()) {
                Files.copy(file, folder.resolve(file.getFileName().toString()));
                Files.delete(file);
            }
        }
    }

    private static boolean isNative(Path file) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return NATIVE_SUFFIXES.stream().anyMatch(name::endsWith);
    }

    private static List<Path> jars(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }
}
