package org.clusterarium.installer;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * {@code mvn -Pinstaller package}: makes the image and the packages of the system it runs on. Arguments: the folder with the packaged
 * program ({@code app/target/dist}), the folder with this module's sources, the output folder, the version.
 */
public final class InstallerMain {
    private InstallerMain() {}

    /** Ends with a message and exit code 1 when something is missing. */
    public static void main(String[] arguments) {
        if (arguments.length != 4) {
            System.err.println("Usage: InstallerMain DIST SOURCES OUTPUT VERSION");
            System.exit(2);
        }
        try {
            TargetSystem system = TargetSystem.named(System.getProperty("os.name"));
            new InstallerBuild(system, Path.of(arguments[0]), Path.of(arguments[1]), Path.of(arguments[2]), System.out)
                    .run(arguments[3]);
        } catch (IOException e) {
            System.err.println("No installer was made: " + e.getMessage());
            System.exit(1);
        }
    }

    /** The steps, in their order. */
    private record InstallerBuild(TargetSystem system, Path dist, Path sources, Path output, PrintStream log) {
        void run(String version) throws IOException {
            deleteTree(output);
            Files.createDirectories(output);
            Path work = output.resolve("work");
            ProgramFiles program = new ProgramFiles(system, dist, work.resolve("modules"));
            program.copy();
            IconFiles icons = new IconFiles(sources.resolve("icon").resolve("clusterarium.svg"), work.resolve("icons"));
            icons.write();
            Path descriptors = work.resolve("descriptors");
            new Descriptors(sources, descriptors).write(system, icons);
            log.println("Linking the runtime");
            Path runtime = work.resolve("runtime");
            Path libraries = work.resolve("libraries");
            program.moveNativeLibraries(libraries);
            RuntimeImage.link(program.modules(), new ModuleNaming(program.modules()).complete(), runtime);
            copyFiles(libraries, runtime.resolve(system.libraryFolder()));
            JpackageOptions options = new JpackageOptions(
                    system,
                    version,
                    new JpackageOptions.Layout(runtime, icons.file(system.iconSuffix()), descriptors, output));
            new Tool("jpackage").run(options.image(program.launcherOptions()));
            complete(program, work);
            for (String type : system.packageTypes()) {
                if (PackageTools.present(type)) {
                    log.println("Making the ." + type);
                    new Tool("jpackage").run(options.installer(type));
                } else {
                    log.println("No ." + type + ": " + PackageTools.neededFor(type) + " is not installed");
                }
            }
            log.println("Making the .zip");
            PortableArchive.write(
                    output.resolve(system.image()),
                    output.resolve("clusterarium-" + system.packageVersion(version) + "-"
                            + system.name().toLowerCase(Locale.ROOT) + "-" + System.getProperty("os.arch") + ".zip"));
            Checksums.write(output, log);
        }

        /** What jpackage does not put into an image: options for {@code java}, notices, the AOT cache, and on Linux a script that starts it all. */
        private void complete(ProgramFiles program, Path work) throws IOException {
            Path image = output.resolve(system.image());
            Path appFolder = image.resolve(system.programFolder());
            program.copyDocuments(appFolder);
            Files.write(appFolder.resolve(ProgramFiles.OPTIONS), program.options());
            if (system == TargetSystem.LINUX) {
                Path launcher = image.resolve("bin").resolve(system.programName());
                Files.copy(sources.resolve("linux").resolve("start"), launcher, StandardCopyOption.REPLACE_EXISTING);
                Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            log.println("Training the AOT caches");
            AotTraining training =
                    new AotTraining(image.resolve(system.runtimeFolder()), appFolder.resolve(ProgramFiles.OPTIONS));
            training.window(work.resolve("training"), appFolder.resolve(ProgramFiles.CACHE));
            if (system == TargetSystem.LINUX) {
                training.commands(work.resolve("rehearsal"), appFolder.resolve(ProgramFiles.COMMANDS_CACHE));
                Files.copy(
                        dist.resolve("conf").resolve(ProgramFiles.CACHED_OPTIONS),
                        appFolder.resolve(ProgramFiles.CACHED_OPTIONS));
                training.cluster(
                        work.resolve("command"),
                        dist.resolve("bin").resolve("make-cache"),
                        image.resolve("bin").resolve(system.programName()),
                        appFolder.resolve(ProgramFiles.CLUSTER_CACHE));
            }
        }

        private static void copyFiles(Path from, Path to) throws IOException {
            try (Stream<Path> files = Files.list(from)) {
                for (Path file : files.toList()) {
                    Files.copy(file, to.resolve(file.getFileName()));
                }
            }
        }

        private static void deleteTree(Path folder) throws IOException {
            if (!Files.exists(folder)) {
                return;
            }
            List<Path> files;
            try (Stream<Path> tree = Files.walk(folder)) {
                files = tree.sorted(Comparator.reverseOrder()).toList();
            }
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    /** The systems' own packaging tools, which jpackage calls. */
    private static final class PackageTools {
        private static final Map<String, String> TOOLS =
                Map.of("deb", "dpkg-deb", "rpm", "rpmbuild", "msi", "wix.exe", "dmg", "hdiutil");

        private PackageTools() {}

        /** The command without which a package of this type cannot be made. */
        static String neededFor(String type) {
            return TOOLS.getOrDefault(type, type);
        }

        /** Whether that command is on the path. */
        static boolean present(String type) {
            String tool = neededFor(type);
            return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                    .map(folder -> Path.of(folder, tool))
                    .anyMatch(Files::isExecutable);
        }
    }

    /** {@code SHA256SUMS} beside the packages, in the form that {@code sha256sum --check} reads. */
    static final class Checksums {
        private Checksums() {}

        /** Writes the sums of all packages in a folder and tells their sizes. */
        static void write(Path folder, PrintStream log) throws IOException {
            List<Path> packages;
            try (Stream<Path> files = Files.list(folder)) {
                packages = files.filter(Files::isRegularFile).sorted().toList();
            }
            StringBuilder sums = new StringBuilder();
            for (Path file : packages) {
                sums.append(sum(file)).append("  ").append(file.getFileName()).append('\n');
                log.println(file + " " + Files.size(file) / 1_000_000 + " MB");
            }
            Files.writeString(folder.resolve("SHA256SUMS"), sums);
        }

        private static String sum(Path file) throws IOException {
            try (InputStream content = Files.newInputStream(file)) {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                new DigestInputStream(content, digest).transferTo(java.io.OutputStream.nullOutputStream());
                return HexFormat.of().formatHex(digest.digest());
            } catch (NoSuchAlgorithmException e) {
                throw new IOException(e);
            }
        }
    }

    /** The program as a ZIP file that is unpacked anywhere and needs no administrator, as in a classroom. */
    static final class PortableArchive {
        private PortableArchive() {}

        /**
         * Packs a folder. Unpacked by {@code unzip}, programs in it can be run as before.
         *
         * @param image becomes the only folder at the top
         */
        static void write(Path image, Path archive) throws IOException {
            List<Path> files;
            try (Stream<Path> tree = Files.walk(image)) {
                files = tree.sorted().toList();
            }
            Map<String, Object> options = Map.of("create", true, "enablePosixFileAttributes", true);
            try (FileSystem zip = FileSystems.newFileSystem(archive, options)) {
                for (Path file : files) {
                    Path inside = zip.getPath(
                            image.getFileName().toString(),
                            image.relativize(file).toString());
                    if (Files.isDirectory(file)) {
                        Files.createDirectories(inside);
                    } else {
                        Files.copy(file, inside);
                    }
                    copyPermissions(file, inside);
                }
            }
        }

        /** Windows has none. */
        private static void copyPermissions(Path from, Path to) throws IOException {
            if (Files.getFileAttributeView(from, PosixFileAttributeView.class) != null) {
                Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
            }
        }
    }

    /** A Java runtime with the program in it, the modules that it reads, and no others. */
    static final class RuntimeImage {
        /** Looked up as services, so that no module names them: languages of the window, character sets, keys of TLS. */
        static final List<String> SERVICES = List.of("jdk.localedata", "jdk.charsets", "jdk.crypto.ec");

        private RuntimeImage() {}

        /**
         * Links the runtime.
         *
         * @param modulePath folder with the program's jars, all with descriptors
         * @param program names of their modules
         * @param folder does not exist yet
         */
        static void link(Path modulePath, Set<String> program, Path folder) throws IOException {
            List<String> modules = new ArrayList<>(program);
            modules.addAll(SERVICES);
            new Tool("jlink")
                    .run(List.of(
                            "--module-path",
                            modulePath.toString(),
                            "--add-modules",
                            String.join(",", modules),
                            "--ignore-signing-information",
                            "--include-locales=en,zh",
                            "--strip-java-debug-attributes",
                            "--no-header-files",
                            "--no-man-pages",
                            "--output",
                            folder.toString()));
        }
    }
}
