package org.clusterarium.test.installer;

import java.lang.reflect.Field;

/** Starts the installer build for {@code src-test/windows}. Wine 8 fails the system call with which jpackage copies files, so Java must not use it. */
final class InstallerOnWine {
    private InstallerOnWine() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Field unsupported =
                Class.forName("sun.nio.ch.FileChannelImpl").getDeclaredField("transferToDirectNotSupported");
        unsupported.setAccessible(true);
        unsupported.set(null, true);
        Class.forName("org.clusterarium.installer.InstallerMain")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }
}
