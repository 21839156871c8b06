package org.clusterarium.web.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Compiles the simulator for browsers and writes the pages without their scenario. Compiles only if a class has changed that is in the pages.
 *
 * <p>Arguments: folder of this module, whether to compile if something changed, whether to compile the page in JavaScript too, and the public address of the
 * pages, if they have one. An old page that is not compiled again is deleted, so that the program never saves a page that simulates differently from the program.
 */
public final class PageBuild {
    private static final String RESULT = "classes/clusterarium-page";
    private static final List<String> MODULES =
            List.of("model", "embedded-node", "simulator", "views", "simulator/web");

    private final Path project;
    private final Path target;

    private PageBuild(Path project) {
        this.project = project;
        target = project.resolve("target");
    }

    public static void main(String[] arguments) throws IOException {
        PageBuild build = new PageBuild(Path.of(arguments[0]));
        boolean compiles = Boolean.parseBoolean(arguments[1]);
        boolean withJavaScript = compiles && Boolean.parseBoolean(arguments[2]);
        PageTemplate template =
                new PageTemplate(build.project.resolve("src/main/page"), arguments.length > 3 ? arguments[3] : "");
        // one after the other: both at once failed in one of five builds
        build.update(new Page("wasm.html", "simulator.wasm", PageCompiler::wasm, template::withWasm), compiles);
        build.update(
                new Page("javascript.html", "simulator.mjs", PageCompiler::javaScript, template::withScript),
                withJavaScript);
        if (!compiles && !Files.exists(build.target.resolve(RESULT).resolve("wasm.html"))) {
            System.out.println("The web page is left out of this build. -Dpage.compile=true compiles it.");
        }
    }

    /**
     * One of the two pages.
     *
     * @param code the name of the file that TeaVM writes
     * @param compilation writes that file, and returns the names of the classes in it
     */
    private record Page(
            String name, String code, BiFunction<PageCompiler, String, Collection<String>> compilation, Filling html) {}

    /** Puts compiled code into the template. */
    private interface Filling {
        String with(Path code) throws IOException;
    }

    private void update(Page page, boolean compiles) throws IOException {
        Path code = target.resolve("page").resolve(page.code());
        Path stamp = code.resolveSibling(page.code() + ".stamp");
        Path html = Files.createDirectories(target.resolve(RESULT)).resolve(page.name());
        // the stamp holds the hash of the sources, and then the names of the compiled classes
        List<String> stampLines = Files.exists(stamp) ? Files.readAllLines(stamp) : List.of("");
        if (!stampLines.getFirst().equals(hash(stampLines.subList(1, stampLines.size())))) {
            for (Path old : List.of(stamp, code, html)) {
                Files.deleteIfExists(old);
            }
            if (!compiles) {
                return;
            }
            List<String> lines =
                    new ArrayList<>(new TreeSet<>(page.compilation().apply(compiler(), page.code())));
            lines.addFirst(hash(lines));
            Files.write(stamp, lines);
        }
        Files.writeString(html, page.html().with(code));
    }

    private PageCompiler compiler() throws IOException {
        Path classes = target.resolve("page/classes");
        delete(classes);
        BrowserClasses.write(ClassFolder.own(System.getProperty("java.class.path")), classes);
        return new PageCompiler(classes, target.resolve("page"));
    }

    /** A hash of the sources of the compiled code: class files differ with the options of the compiler. */
    private String hash(Collection<String> reached) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String source : sources(reached)) {
                digest.update(Files.readAllBytes(Path.of(source)));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    private Collection<String> sources(Collection<String> reached) throws IOException {
        TreeSet<String> names = new TreeSet<>(BrowserClasses.textFiles());
        reached.forEach(type -> names.add(type.replaceAll("\\$.*", "").replace('.', '/') + ".java"));
        TreeSet<String> files = new TreeSet<>();
        for (String module : MODULES) {
            Path main =
                    project.resolve("../..").resolve(module).resolve("src/main").normalize();
            for (String name : names) {
                Path file = main.resolve(name.endsWith(".java") ? "java" : "resources")
                        .resolve(name);
                if (Files.exists(file)) {
                    files.add(file.toString());
                }
            }
        }
        try (Stream<Path> own = Files.walk(project.resolve("src/main/java"))) {
            own.filter(Files::isRegularFile).forEach(file -> files.add(file.toString()));
        }
        return files;
    }

    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> found = Files.walk(folder)) {
            found.sorted(Comparator.reverseOrder()).forEach(path -> {
                try {
                    Files.delete(path);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    /** The project's own classes and texts on the class path, in folders or jars. */
    static final class ClassFolder {
        private static final String OWN = "org/clusterarium";

        private ClassFolder() {}

        /** Contents by their paths, in order. */
        static SortedMap<String, byte[]> own(String classPath) throws IOException {
            SortedMap<String, byte[]> files = new TreeMap<>();
            for (String entry : classPath.split(java.io.File.pathSeparator)) {
                Path path = Path.of(entry);
                if (Files.isDirectory(path)) {
                    collect(path, files);
                } else if (path.getFileName().toString().startsWith("clusterarium-")) {
                    try (FileSystem jar = FileSystems.newFileSystem(path, Map.of())) {
                        collect(jar.getPath("/"), files);
                    }
                }
            }
            return files;
        }

        private static void collect(Path root, SortedMap<String, byte[]> files) throws IOException {
            Path own = root.resolve(OWN);
            if (!Files.isDirectory(own)) {
                return;
            }
            try (Stream<Path> found = Files.walk(own)) {
                for (Path file : found.filter(Files::isRegularFile).toList()) {
                    String name = root.relativize(file).toString().replace('\\', '/');
                    files.put(name, Files.readAllBytes(file));
                }
            }
        }
    }
}
