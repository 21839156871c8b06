package org.clusterarium.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Scoop (Windows) and Homebrew (macOS) need to install the portable archives of a release: {@code clusterarium.json} and {@code clusterarium.rb}. It needs no
 * other class, so that a release can run this file as it is: {@code java PackageManagers.java SHA256SUMS PROJECT TAG OUTPUT}.
 *
 * @param project address of the repository, such as {@code https://example.org/owner/name}
 * @param tag of the release
 * @param archives by system and processor, such as {@code macos-aarch64}
 */
record PackageManagers(String project, String tag, Map<String, Archive> archives) {
    private static final Pattern SUM =
            Pattern.compile("(?m)^([0-9a-f]{64})  (clusterarium-([\\d.]+)-(\\w+-\\w+)\\.zip)$");
    private static final String MAC_ARM = "macos-aarch64";
    private static final String MAC_INTEL = "macos-x86_64";
    private static final String WINDOWS = "windows-amd64";
    private static final String DESCRIPTION = "Runs, watches and simulates Redis and Valkey clusters";

    /** A portable archive and its checksum. */
    record Archive(String name, String version, String sha256) {}

    /** Ends with exit code 2 if the arguments are not four, and with 1 if an archive is missing in the list. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 4) {
            System.err.println("Usage: PackageManagers SHA256SUMS PROJECT TAG OUTPUT");
            System.exit(2);
        }
        Path output = Path.of(arguments[3]);
        try {
            PackageManagers release = of(Files.readString(Path.of(arguments[0])), arguments[1], arguments[2]);
            Files.writeString(output.resolve("clusterarium.json"), release.scoop());
            Files.writeString(output.resolve("clusterarium.rb"), release.homebrew());
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    /** @throws IllegalArgumentException if the checksums of a system's archive are missing */
    static PackageManagers of(String checksums, String project, String tag) {
        Map<String, Archive> archives = new TreeMap<>();
        Matcher sum = SUM.matcher(checksums);
        while (sum.find()) {
            archives.put(sum.group(4), new Archive(sum.group(2), sum.group(3), sum.group(1)));
        }
        for (String system : new String[] {MAC_ARM, MAC_INTEL, WINDOWS}) {
            if (!archives.containsKey(system)) {
                throw new IllegalArgumentException("The checksums name no portable archive for " + system);
            }
        }
        return new PackageManagers(project, tag, archives);
    }

    private Archive archiveFor(String system) {
        return Objects.requireNonNull(archives.get(system));
    }

    private String address(Archive archive) {
        return project + "/releases/download/" + tag + "/" + archive.name();
    }

    /** The manifest of a Scoop bucket. */
    String scoop() {
        Archive archive = archiveFor(WINDOWS);
        return """
                {
                    "version": "%s",
                    "description": "%s",
                    "homepage": "%s",
                    "license": "Apache-2.0",
                    "architecture": {
                        "64bit": {
                            "url": "%s",
                            "hash": "%s"
                        }
                    },
                    "extract_dir": "Clusterarium",
                    "bin": "bin/clusterarium.cmd",
                    "shortcuts": [["Clusterarium.exe", "Clusterarium"]]
                }
                """.formatted(archive.version(), DESCRIPTION, project, address(archive), archive.sha256());
    }

    /** The cask of a Homebrew tap. A formula would not put the bundle into Applications, and would rewrite its libraries. */
    String homebrew() {
        return """
                cask "clusterarium" do
                  version "%s"

                %s%s
                  name "Clusterarium"
                  desc "%s"
                  homepage "%s"

                  app "Clusterarium.app"
                  binary "#{appdir}/Clusterarium.app/Contents/Resources/bin/clusterarium"
                end
                """.formatted(
                        archiveFor(MAC_ARM).version(),
                        download("arm", MAC_ARM),
                        download("intel", MAC_INTEL),
                        DESCRIPTION,
                        project);
    }

    private String download(String processor, String system) {
        Archive archive = archiveFor(system);
        return """
                  on_%s do
                    sha256 "%s"
                    url "%s"
                  end
                """.formatted(processor, archive.sha256(), address(archive));
    }
}
