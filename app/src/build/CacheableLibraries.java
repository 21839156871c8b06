import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.attribute.ModuleAttribute;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * Changes the jars whose classes JDK 25 would not keep in an AOT cache: those for Java 5 or older, and the signed one of Bouncy Castle. Their code stays the same.
 * Argument: the folder with the jars, which are changed in place. A second run changes nothing.
 */
final class CacheableLibraries {
    private static final int FIRST_WITH_STACK_MAPS = ClassFile.JAVA_6_VERSION;
    private static final String PROVIDERS = "META-INF/services/java.security.Provider";

    private CacheableLibraries() {}

    public static void main(String[] arguments) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(arguments[0]))) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                if (!oldClasses(jar).isEmpty()) {
                    change(jar, zip -> modernise(jar, zip));
                } else if (jar.getFileName().toString().startsWith("bcprov-") && offersProviders(jar)) {
                    change(jar, CacheableLibraries::unsignAndDropProviders);
                }
            }
        }
    }

    private interface Change {
        void apply(FileSystem zip) throws IOException;
    }

    /** Begins with a copy, which takes the jar's place when it is whole. */
    private static void change(Path jar, Change change) throws IOException {
        Path copy = jar.resolveSibling(jar.getFileName() + ".new");
        Files.copy(jar, copy, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem zip = open(copy)) {
            change.apply(zip);
        }
        Files.move(copy, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    private static boolean offersProviders(Path jar) throws IOException {
        try (FileSystem zip = open(jar)) {
            return Files.exists(zip.getPath(PROVIDERS));
        }
    }

    /**
     * The program only reads and writes ASN.1 and PEM with Bouncy Castle. But the first TLS connection makes the JDK create each security provider of the module
     * path, which loads 650 of its classes. The signature would not survive that change.
     */
    private static void unsignAndDropProviders(FileSystem zip) throws IOException {
        Files.delete(zip.getPath(PROVIDERS));
        try (DirectoryStream<Path> signatures = Files.newDirectoryStream(zip.getPath("META-INF"), "*.{SF,RSA,DSA}")) {
            for (Path file : signatures) {
                Files.delete(file);
            }
        }
        Path manifestFile = zip.getPath(JarFile.MANIFEST_NAME);
        Manifest manifest = new Manifest(new ByteArrayInputStream(Files.readAllBytes(manifestFile)));
        manifest.getEntries().clear();
        try (OutputStream out = Files.newOutputStream(manifestFile)) {
            manifest.write(out);
        }
        Path descriptor = zip.getPath("META-INF/versions/9/module-info.class");
        ClassTransform withoutProviders = (made, element) -> made.with(
                element instanceof ModuleAttribute module
                        ? ModuleAttribute.of(
                                module.moduleName(),
                                module.moduleFlagsMask(),
                                module.moduleVersion().orElse(null),
                                module.requires(),
                                module.exports(),
                                module.opens(),
                                module.uses(),
                                List.of())
                        : element);
        Files.write(descriptor, ClassFile.of().transformClass(ClassFile.of().parse(descriptor), withoutProviders));
    }

    /** Gives the classes the form of Java 8, with the stack maps that were unknown before Java 6. */
    private static void modernise(Path jar, FileSystem zip) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            ClassFile format = ClassFile.of(
                    ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofClassLoading(loader)));
            for (String name : oldClasses(jar)) {
                Path file = zip.getPath(name);
                ClassModel old = format.parse(Files.readAllBytes(file));
                ClassTransform newer = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
                        .andThen(ClassTransform.endHandler(made -> made.withVersion(ClassFile.JAVA_8_VERSION, 0)));
                Files.write(file, format.transformClass(old, newer));
            }
        }
    }

    private static List<String> oldClasses(Path jar) throws IOException {
        try (FileSystem zip = open(jar);
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            List<Path> classes = files.filter(file -> file.toString().endsWith(".class"))
                    .filter(file -> !file.startsWith("/META-INF"))
                    .toList();
            // a library is compiled for one version
            if (classes.isEmpty() || !isOld(classes.getLast())) {
                return List.of();
            }
            return classes.stream()
                    .filter(CacheableLibraries::isOld)
                    .map(Path::toString)
                    .toList();
        }
    }

    private static boolean isOld(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] start = in.readNBytes(8);
            return start[7] < FIRST_WITH_STACK_MAPS;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FileSystem open(Path jar) throws IOException {
        return FileSystems.newFileSystem(URI.create("jar:" + jar.toUri()), Map.of());
    }
}
