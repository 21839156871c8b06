package org.clusterarium.app.window;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.clusterarium.model.text.OperatingSystem;

/** Whether there is a display to open a window on. */
public final class Display {
    /** Environment variable that forbids the window when it is 1. */
    public static final String HEADLESS_VARIABLE = "CLUSTERARIUM_HEADLESS";

    /** The device files of the kernel's graphics drivers, of NVIDIA's, and of WSL. */
    private static final List<String> GRAPHICS_DEVICES = List.of("dri", "nvidia0", "dxg");

    private Display() {}

    /** Whether a display exists. On Linux, X11 or Wayland must announce one; macOS and Windows are taken to have one. */
    public static boolean isPresent(Properties properties, Map<String, String> environment) {
        if ("1".equals(environment.get(HEADLESS_VARIABLE))
                || Boolean.parseBoolean(properties.getProperty("java.awt.headless"))) {
            return false;
        }
        boolean announces = OperatingSystem.of(properties) == OperatingSystem.LINUX;
        return !announces || isSet(environment, "DISPLAY") || isSet(environment, "WAYLAND_DISPLAY");
    }

    /** Makes JavaFX draw into memory. Only before the toolkit has started. */
    static void useHeadlessPlatform() {
        System.setProperty("glass.platform", "Headless");
        System.setProperty("prism.order", "sw");
        System.setProperty("java.awt.headless", "true");
    }

    /**
     * Selects software rendering on Linux without a graphics device: emulated OpenGL would cost half a second and 50 MB more at startup.
     * Call before the toolkit starts; {@code -Dprism.order} overrides it.
     *
     * @param devices the system's device folder
     */
    static void chooseRendering(Properties properties, Path devices) {
        boolean linux =
                properties.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("linux");
        boolean accelerated = GRAPHICS_DEVICES.stream().map(devices::resolve).anyMatch(Files::exists);
        if (linux && !accelerated && properties.getProperty("prism.order") == null) {
            properties.setProperty("prism.order", "sw");
        }
    }

    private static boolean isSet(Map<String, String> environment, String name) {
        return !environment.getOrDefault(name, "").isEmpty();
    }
}
