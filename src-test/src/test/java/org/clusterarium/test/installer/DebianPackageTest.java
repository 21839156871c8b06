package org.clusterarium.test.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterarium.test.Repository;
import org.clusterarium.test.server.Tools;
import org.clusterarium.test.window.VirtualDisplay;
import org.clusterarium.testservers.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package as a user meets it: installed, started from the menu, seen, removed. */
@Tag("slow")
class DebianPackageTest {
    private static final Path MANUAL = Path.of("/usr/share/man/man1/clusterarium-cluster-check.1");
    private static final Path MENU_ENTRY = Path.of("/usr/share/applications/clusterarium.desktop");
    private static final Path PROGRAM = Path.of("/opt/clusterarium");
    private static final Path COMMAND = Path.of("/usr/bin/clusterarium");
    private static final Path NOTICES = Path.of("/usr/share/doc/clusterarium");
    private static final Path KINDS_OF_FILES = Path.of("/usr/share/mime/packages/clusterarium.xml");
    private static final Path ICONS_OF_FILES = Path.of("/usr/share/icons/hicolor/128x128/mimetypes");
    /** Kinds of files that the program opens, with the endings of their names. */
    private static final Map<String, String> ENDINGS =
            Map.of("x-clusterarium-recording", "clusterarium", "x-clusterarium-plan", "clusterarium-plan");

    private static final List<String> LIBRARIES = List.of("lettuce-core", "javafx-controls", "netty-common", "picocli");

    @TempDir
    Path home;

    @AfterEach
    void remove() throws IOException, InterruptedException {
        if (Files.exists(PROGRAM)) {
            run("dpkg", "--remove", "clusterarium");
        }
    }

    @Test
    void itIsInstalledStartedShowsAFormedLabAndGoesWithoutATrace() throws IOException, InterruptedException {
        Path file = debianPackage();
        Tools.needThat(!clusterInfo().contains("cluster_state"), "another lab runs on port 7000: end it first");
        run("dpkg", "--install", file.toString());
        assertThat(COMMAND).isSymbolicLink();
        assertThat(MANUAL).isSymbolicLink().isNotEmptyFile();
        assertThatNoticesNameTheLibraries();
        assertThatItsFilesAreOpenedByAClick();
        run(
                COMMAND.toString(),
                "sim",
                "page",
                "--out",
                home.resolve("page.html").toString());
        assertThat(home.resolve("page.html")).isNotEmptyFile();
        Process program;
        try (VirtualDisplay display = new VirtualDisplay(home)) {
            program = display.start(menuCommand());
            Await.until(
                    "six nodes form a cluster",
                    60,
                    () -> clusterInfo().contains("cluster_state:ok")
                            && clusterInfo().contains("cluster_known_nodes:6"));
            Await.until("three shards are drawn", 60, () -> shardsDrawn(display.name()));
            assertThat(Files.readString(Path.of("/proc/" + program.pid() + "/maps")))
                    .as("JavaFX's own libraries are the installed ones: no copy in the user's home")
                    .contains(PROGRAM.resolve("lib/runtime/lib/libglass.so").toString());
        }
        assertThat(clusterInfo()).doesNotContain("cluster_state");
        try (Stream<Path> temporary = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            assertThat(temporary.map(entry -> entry.getFileName().toString()))
                    .noneMatch(name -> name.startsWith("clusterarium-lab-" + program.pid() + "-"));
        }
        run("dpkg", "--remove", "clusterarium");
        assertThat(Stream.of(PROGRAM, COMMAND, MANUAL, MENU_ENTRY, NOTICES, KINDS_OF_FILES))
                .noneMatch(Files::exists);
        assertThat(ENDINGS.keySet()).noneMatch(kind -> Files.exists(iconOf(kind)));
    }

    private static Path iconOf(String kind) {
        return ICONS_OF_FILES.resolve("application-" + kind + ".png");
    }

    /** The desktop knows the kind of a file by the ending of its name, draws its icon, and gives it to the program that names the kind. */
    private static void assertThatItsFilesAreOpenedByAClick() throws IOException {
        String kinds = Files.readString(KINDS_OF_FILES);
        List<String> entry = Files.readAllLines(MENU_ENTRY);
        List<String> opened = entry.stream()
                .filter(line -> line.startsWith("MimeType="))
                .flatMap(line -> Stream.of(line.substring("MimeType=".length()).split(";")))
                .toList();
        assertThat(entry).anyMatch(line -> line.startsWith("Exec=") && line.endsWith(" %f"));
        ENDINGS.forEach((kind, ending) -> {
            assertThat(kinds)
                    .containsPattern("<mime-type type=\"application/" + kind
                            + "\">(?:(?!</mime-type>)[\\s\\S])*<glob pattern=\"\\*\\." + ending + "\"");
            assertThat(opened).contains("application/" + kind);
            assertThat(iconOf(kind)).isNotEmptyFile();
        });
    }

    /** Maven makes the SBOM only while it is online. */
    private static void assertThatNoticesNameTheLibraries() throws IOException {
        String notices = Files.readString(NOTICES.resolve("THIRD-PARTY-NOTICES.txt"));
        Path sbom = NOTICES.resolve("clusterarium.cdx.json");
        for (String library : LIBRARIES) {
            assertThat(notices).contains(library);
            if (Files.exists(sbom)) {
                assertThat(Files.readString(sbom)).contains("\"" + library + "\"");
            }
        }
    }

    private static Path debianPackage() throws IOException {
        Tools.need("redis-cli");
        Tools.need("dpkg");
        Tools.need("Xvfb");
        Path folder = Repository.root().resolve("installer/target/packages");
        List<Path> found = List.of();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                found = files.filter(path -> path.toString().endsWith(".deb")).toList();
            }
        }
        Tools.needThat(!found.isEmpty(), "there is no .deb: run mvn -Pinstaller package first");
        Tools.needThat("root".equals(System.getProperty("user.name")), "only root can install packages");
        return found.getFirst();
    }

    private static List<String> menuCommand() throws IOException {
        String exec = Files.readAllLines(MENU_ENTRY).stream()
                .filter(line -> line.startsWith("Exec="))
                .findFirst()
                .orElseThrow();
        return List.of(exec.substring("Exec=".length()).replace(" %f", ""));
    }

    private static String clusterInfo() {
        try {
            Process process = new ProcessBuilder("redis-cli", "-h", "127.0.0.11", "-p", "7000", "cluster", "info")
                    .redirectErrorStream(true)
                    .start();
            return new String(process.getInputStream().readAllBytes());
        } catch (IOException e) {
            return e.toString();
        }
    }

    private boolean shardsDrawn(String display) {
        Path picture = home.resolve("screen.png");
        try {
            ProcessBuilder builder = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    ScreenPicture.class.getName(),
                    picture.toString());
            builder.environment().put("DISPLAY", display);
            return builder.inheritIO().start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isZero();
    }
}
