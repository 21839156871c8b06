package org.clusterarium.installer;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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
            System.err.println("No installer was made: " + reason(e));
            System.exit(1);
        }
    }

    /** Describes an error. For a file system error it adds the type, because the message is often only the file name. */
    private static String reason(IOException e) {
        return e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
    }

    /** Runs the steps of the installer build in order. */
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
            writeDescriptors(new Descriptors(sources, descriptors), icons);
            log.println("Linking the runtime");
            Path runtime = work.resolve("runtime");
            Path libraries = work.resolve("libraries");
            program.moveNativeLibraries(libraries);
            RuntimeImage.link(program.modules(), new ModuleNaming(program.modules()).complete(), runtime);
            NativeLibraries.add(libraries, runtime.resolve(system.libraryFolder()));
            JpackageOptions options = new JpackageOptions(
                    system,
                    version,
                    new JpackageOptions.Layout(runtime, icons.file(system.iconSuffix()), descriptors, output));
            new Tool("jpackage").run(options.image(program.launcherOptions()));
            completeImage(program, work);
            String name = system.archiveName(version, System.getProperty("os.arch"));
            archive(version, output.resolve(name + ".zip"));
            for (String type : PackageTools.usable(system, System.getenv().getOrDefault("PATH", ""), log)) {
                log.println("Making the ." + type);
                new Tool("jpackage").run(options.installer(type));
            }
            if (system == TargetSystem.MACOS) {
                // rename the .dmg: jpackage's name has the build number, and is the same for ARM and Intel
                Files.move(
                        output.resolve(system.programName() + "-" + system.packageVersion(version) + ".dmg"),
                        output.resolve(name + ".dmg"));
            }
            Checksums.write(output, log);
        }

        private void writeDescriptors(Descriptors descriptors, IconFiles icons) throws IOException {
            descriptors.write(system, icons);
            if (system == TargetSystem.WINDOWS) {
                descriptors.writeWixSource();
            }
        }

        private void archive(String version, Path zip) throws IOException {
            log.println("Making the .zip");
            Path image = output.resolve(system.image());
            if (system == TargetSystem.MACOS) {
                new MacBundle(image).signAndPack(TargetSystem.release(version), zip);
            } else {
                PortableArchive.write(image, zip);
            }
        }

        /** Adds what jpackage does not put into an image: options for {@code java}, notices, the AOT caches, and the launcher script. */
        private void completeImage(ProgramFiles program, Path work) throws IOException {
            Path image = output.resolve(system.image());
            Path appFolder = image.resolve(system.programFolder());
            program.copyDocuments(appFolder);
            Files.write(appFolder.resolve(ProgramFiles.OPTIONS), program.options());
            for (String name :
                    List.of(ProgramFiles.SHORT_OPTIONS, ProgramFiles.LONG_OPTIONS, ProgramFiles.BULK_OPTIONS)) {
                Files.copy(dist.resolve("conf").resolve(name), appFolder.resolve(name));
            }
            if (system == TargetSystem.LINUX) {
                Path launcher = image.resolve("bin").resolve(system.programName());
                Files.copy(sources.resolve("linux").resolve("start"), launcher, StandardCopyOption.REPLACE_EXISTING);
                Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
            } else if (system == TargetSystem.WINDOWS) {
                Files.copy(
                        sources.resolve("windows").resolve("clusterarium.cmd"),
                        Files.createDirectories(image.resolve("bin")).resolve("clusterarium.cmd"));
            } else {
                Path command = Files.createDirectories(image.resolve("Contents/Resources/bin"))
                        .resolve("clusterarium");
                Files.copy(sources.resolve("macos").resolve("clusterarium"), command);
                Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            log.println("Training the AOT caches");
            AotTraining training =
                    new AotTraining(image.resolve(system.runtimeFolder()), appFolder.resolve(ProgramFiles.OPTIONS));
            training.window(work.resolve("training"), appFolder.resolve(ProgramFiles.CACHE));
            if (system == TargetSystem.LINUX) {
                training.headlessLab(work.resolve("rehearsal"), appFolder.resolve(ProgramFiles.COMMANDS_CACHE));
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

        private void deleteTree(Path folder) throws IOException {
            if (!Files.exists(folder)) {
                return;
            }
            List<Path> files;
            try (Stream<Path> tree = Files.walk(folder)) {
                files = tree.sorted(Comparator.reverseOrder()).toList();
            }
            for (Path file : files) {
                if (system == TargetSystem.WINDOWS) {
                    // jpackage makes its launcher read-only, and Windows does not delete such a file
                    Files.setAttribute(file, "dos:readonly", false, LinkOption.NOFOLLOW_LINKS);
                }
                Files.delete(file);
            }
        }
    }

    /** The systems' own packaging tools, which jpackage calls. */
    static final class PackageTools {
        private static final Map<String, String> TOOLS =
                Map.of("deb", "dpkg-deb", "rpm", "rpmbuild", "msi", "wix.exe", "dmg", "hdiutil");

        private PackageTools() {}

        /**
         * The types of packages whose tools are installed. The log names the others.
         *
         * @param path the value of {@code PATH}
         * @throws IOException if there is no such type
         */
        static List<String> usable(TargetSystem system, String path, PrintStream log) throws IOException {
            List<String> usable = new ArrayList<>();
            List<String> missing = new ArrayList<>();
            for (String type : system.packageTypes()) {
                String tool = TOOLS.getOrDefault(type, type);
                // File, unlike Path, accepts the stray quotes that a PATH of Windows can have
                if (Arrays.stream(path.split(File.pathSeparator))
                        .anyMatch(folder -> new File(folder, tool).canExecute())) {
                    usable.add(type);
                } else {
                    missing.add("The ." + type + " needs " + tool + ", which is not on the PATH.");
                }
            }
            if (usable.isEmpty()) {
                throw new IOException(String.join(" ", missing) + " docs/install.md names the packaging tools.");
            }
            missing.forEach(log::println);
            return usable;
        }
    }

    /** {@code SHA256SUMS} beside the packages, in the form that {@code sha256sum --check} reads. */
    static final class Checksums {
        private Checksums() {}

        /** Writes the checksums of all packages in a folder and logs their sizes. */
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

        /** Copies the POSIX permissions; does nothing on Windows, which has none. */
        private static void copyPermissions(Path from, Path to) throws IOException {
            if (Files.getFileAttributeView(from, PosixFileAttributeView.class) != null) {
                Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
            }
        }
    }

    /** A Java runtime with the program in it, the modules that it reads, and no others. */
    static final class RuntimeImage {
        /** JDK modules loaded as services, which no module requires: locale data, character sets, and elliptic curves for TLS. */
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
