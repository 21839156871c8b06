package org.clusterarium.installer;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** A system that there is an installer for: what its packages are called and where its image keeps the program. */
enum TargetSystem {
    LINUX(List.of("deb", "rpm"), "png", Path.of("clusterarium"), Path.of("lib", "app"), Path.of("lib", "runtime")),
    WINDOWS(List.of("msi"), "ico", Path.of("Clusterarium"), Path.of("app"), Path.of("runtime")),
    MACOS(
            List.of("dmg"),
            "icns",
            Path.of("Clusterarium.app"),
            Path.of("Contents", "app"),
            Path.of("Contents", "runtime", "Contents", "Home"));

    private final List<String> packageTypes;
    private final String iconSuffix;
    private final Path image;
    private final Path programFolder;
    private final Path runtimeFolder;

    TargetSystem(List<String> packageTypes, String iconSuffix, Path image, Path programFolder, Path runtimeFolder) {
        this.packageTypes = packageTypes;
        this.iconSuffix = iconSuffix;
        this.image = image;
        this.programFolder = programFolder;
        this.runtimeFolder = runtimeFolder;
    }

    /** The system with this {@code os.name}. */
    static TargetSystem named(String osName) {
        String name = osName.toLowerCase(Locale.ROOT);
        if (name.startsWith("windows")) {
            return WINDOWS;
        }
        return name.startsWith("mac") ? MACOS : LINUX;
    }

    /** What jpackage calls the packages of this system, the usual one first. */
    List<String> packageTypes() {
        return packageTypes;
    }

    /** Format of the program's icon. */
    String iconSuffix() {
        return iconSuffix;
    }

    /** What the program and its launcher are called: a command on Linux, a title elsewhere. */
    String programName() {
        return image.toString().replace(".app", "");
    }

    /** Folder of the image below the place where jpackage makes it. */
    Path image() {
        return image;
    }

    /** Where the launcher's {@code $APPDIR} is, from the image. */
    Path programFolder() {
        return programFolder;
    }

    /** Where the Java runtime is, from the image. */
    Path runtimeFolder() {
        return runtimeFolder;
    }

    /** Where the runtime keeps its native libraries, from the runtime. */
    String libraryFolder() {
        return this == WINDOWS ? "bin" : "lib";
    }

    /** The version without its suffix: {@code 0.1.0} for {@code 0.1.0-SNAPSHOT}. */
    static String release(String version) {
        return version.replaceAll("-.*", "");
    }

    /** Name of the ZIP file without its ending, such as {@code clusterarium-0.1.0-macos-aarch64}. */
    String archiveName(String version, String processor) {
        return String.join("-", "clusterarium", release(version), name().toLowerCase(Locale.ROOT), processor);
    }

    /**
     * The version that jpackage gets. On macOS it refuses a first number of 0, so there it gets a build number that keeps the order of releases: 1.1.0 for
     * 0.1.0, and 2.0.0 for 1.0.0. {@link MacBundle} sets the version that users see.
     *
     * @param version of the build, such as {@code 0.1.0-SNAPSHOT}
     */
    String packageVersion(String version) {
        String[] numbers = release(version).split("\\.", 2);
        return this == MACOS ? (Integer.parseInt(numbers[0]) + 1) + "." + numbers[1] : release(version);
    }
}
