package org.clusterarium.installer;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the jpackage options for each system. It has no side effects, so the options of every system can be tested on any machine. */
final class JpackageOptions {
    static final String MAIN = "org.clusterarium.app/org.clusterarium.app.cli.Main";
    static final String VENDOR = "The Clusterarium project";

    private static final String DESCRIPTION = "See, operate and break Redis and Valkey clusters";
    /** Lets a newer Windows package replace an older one; never changes. */
    private static final String UPGRADE_ID = "5e5c8f0e-7f64-4f0b-9a53-1f5a3a1c2d67";

    private final TargetSystem system;
    private final String version;
    private final Layout layout;

    /**
     * Where things are.
     *
     * @param runtime folder of the linked runtime with the program in it
     * @param icon the icon in the system's format
     * @param descriptors folder with file associations and what overrides jpackage's own resources
     * @param output where images and packages go
     */
    record Layout(Path runtime, Path icon, Path descriptors, Path output) {}

    JpackageOptions(TargetSystem system, String version, Layout layout) {
        this.system = system;
        this.version = system.packageVersion(version);
        this.layout = layout;
    }

    /**
     * The options for the image: everything unpacked, as an installation has it.
     *
     * @param javaOptions of the launcher
     */
    List<String> image(List<String> javaOptions) {
        List<String> options = new ArrayList<>(List.of("--type", "app-image"));
        common(options);
        option(options, "--runtime-image", layout.runtime());
        option(options, "--module", MAIN);
        option(options, "--icon", layout.icon());
        for (String javaOption : javaOptions) {
            option(options, "--java-options", javaOption);
        }
        if (system == TargetSystem.MACOS) {
            // both go into Info.plist, which jpackage writes with the image
            option(options, "--mac-package-identifier", "org.clusterarium");
            associations(options);
        }
        return options;
    }

    /** The options for a package of the image. */
    List<String> installer(String type) {
        List<String> options = new ArrayList<>(List.of("--type", type));
        common(options);
        option(options, "--app-image", layout.output().resolve(system.image()));
        switch (system) {
            case LINUX -> linux(options, type);
            case WINDOWS -> windows(options);
            case MACOS -> {}
        }
        return options;
    }

    private void associations(List<String> options) {
        for (String association : Descriptors.ASSOCIATIONS) {
            option(options, "--file-associations", layout.descriptors().resolve(association));
        }
    }

    /** Adds the Windows options. Uninstalling the msi deletes its whole folder, so the folder is fixed and differs from the default, which holds the user's journals. */
    private void windows(List<String> options) {
        associations(options);
        options.addAll(List.of("--win-per-user-install", "--win-menu", "--win-shortcut-prompt"));
        option(options, "--win-upgrade-uuid", UPGRADE_ID);
        option(options, "--install-dir", "Programs\\" + system.programName());
        option(options, "--resource-dir", layout.descriptors());
    }

    private void linux(List<String> options, String type) {
        associations(options);
        options.addAll(List.of(
                "--linux-shortcut", "--linux-menu-group", "Development;Database", "--linux-app-category", "database"));
        option(options, "--install-dir", "/opt");
        option(options, "--resource-dir", layout.descriptors());
        if (type.equals("deb")) {
            // a deb must name a maintainer, and the project has no mail address yet
            option(options, "--linux-deb-maintainer", "nobody@clusterarium.invalid");
        } else {
            option(options, "--linux-package-deps", "gtk3");
            option(options, "--linux-rpm-license-type", "Apache-2.0");
        }
    }

    private void common(List<String> options) {
        option(options, "--name", system.programName());
        option(options, "--app-version", version);
        option(options, "--vendor", VENDOR);
        option(options, "--description", DESCRIPTION);
        option(options, "--dest", layout.output());
    }

    private static void option(List<String> options, String name, Object value) {
        options.add(name);
        options.add(value.toString());
    }
}
