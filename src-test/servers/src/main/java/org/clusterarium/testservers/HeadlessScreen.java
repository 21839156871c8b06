package org.clusterarium.testservers;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.invoke.MethodHandles;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Switches off the screen of JavaFX's headless platform before the first test. Windows are still painted, and scenes can still make snapshots.
 * Only a robot's screen capture stays empty.
 *
 * <p>JavaFX copies each frame to that screen pixel by pixel, which took most of the processor time of window tests. The screen also overflows if a window is
 * taller than 1000 pixels. JavaFX has no option for this, so the method that copies is replaced by an empty one.
 */
public final class HeadlessScreen implements LauncherSessionListener {
    private static final String PACKAGE = "com.sun.glass.ui.headless";
    private static final String COPYING_METHOD = "blit";

    // a process can open several sessions, and a class can be defined only once
    private static boolean isOff;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if (!isOff && "Headless".equals(System.getProperty("glass.platform"))) {
            isOff = true;
            switchOff();
        }
    }

    private static void switchOff() {
        try {
            Class<?> neighbour =
                    Class.forName(PACKAGE + ".HeadlessTimer", false, HeadlessScreen.class.getClassLoader());
            try (InputStream window = neighbour.getResourceAsStream("HeadlessWindow.class")) {
                MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup())
                        .defineClass(withoutCopying(window.readAllBytes()));
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("The headless platform of JavaFX has changed", e);
        }
    }

    private static byte[] withoutCopying(byte[] window) throws NoSuchMethodException {
        ClassModel original = ClassFile.of().parse(window);
        if (original.methods().stream().noneMatch(HeadlessScreen::copies)) {
            throw new NoSuchMethodException(COPYING_METHOD);
        }
        ClassTransform emptied = (type, part) -> {
            if (part instanceof MethodModel method && copies(method)) {
                type.withMethodBody(
                        method.methodName(), method.methodType(), method.flags().flagsMask(), CodeBuilder::return_);
            } else {
                type.with(part);
            }
        };
        return ClassFile.of().transformClass(original, emptied);
    }

    private static boolean copies(MethodModel method) {
        return method.methodName().equalsString(COPYING_METHOD);
    }
}
