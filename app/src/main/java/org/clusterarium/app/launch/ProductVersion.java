package org.clusterarium.app.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;

/** The version of the build, for {@code --version} and the window. */
public final class ProductVersion {
    private ProductVersion() {}

    /** The version of the program, then what it runs on. */
    public static List<String> lines() {
        Properties build = new Properties();
        try (InputStream text = ProductVersion.class.getResourceAsStream("build.properties")) {
            if (text != null) {
                build.load(text);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The version cannot be read", e);
        }
        return List.of(
                "clusterarium " + build.getProperty("version", "unknown"),
                "JDK " + Runtime.version() + ", " + System.getProperty("os.name") + " "
                        + System.getProperty("os.arch"));
    }
}
