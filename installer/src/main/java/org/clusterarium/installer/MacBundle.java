package org.clusterarium.installer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * The last steps for the image of macOS. jpackage has signed it, and the files that we add afterwards break that signature.
 *
 * @param image the folder {@code Clusterarium.app}
 */
record MacBundle(Path image) {
    /**
     * Completes Info.plist, signs the bundle again without a certificate, and packs it.
     *
     * @throws IOException with the output of the tool that failed
     */
    void signAndPack(String release, Path zip) throws IOException {
        for (List<String> command : commands(release, zip)) {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(String.join(" ", command) + " failed: " + output);
            }
        }
    }

    /** The commands to run, in order. Nothing may change the bundle after signing; ditto keeps the symbolic links that the signature covers. */
    List<List<String>> commands(String release, Path zip) {
        String bundle = image.toString();
        String info = image.resolve("Contents", "Info.plist").toString();
        return List.of(
                List.of("plutil", "-replace", "CFBundleShortVersionString", "-string", release, info),
                // macOS 15 lets a program reach the local network only after it has shown the user this reason
                List.of(
                        "plutil",
                        "-replace",
                        "NSLocalNetworkUsageDescription",
                        "-string",
                        "Clusterarium connects to the Redis and Valkey servers that you name.",
                        info),
                List.of("codesign", "--force", "--sign", "-", bundle),
                List.of("codesign", "--verify", "--deep", "--strict", bundle),
                List.of("ditto", "-c", "-k", "--sequesterRsrc", "--keepParent", bundle, zip.toString()));
    }
}
