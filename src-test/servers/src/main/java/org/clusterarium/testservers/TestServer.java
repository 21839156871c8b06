package org.clusterarium.testservers;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/**
 * A real Redis or Valkey server that tests run against. Redis 7.0 is the one that is installed on the machine; {@code .ci/servers} unpacks the others into the
 * folder {@code CLUSTERARIUM_SERVERS}, by default {@code ~/.cache/clusterarium/servers}. Servers without a package can be {@linkplain #isBuiltByHand built by hand}.
 */
public enum TestServer {
    REDIS_6("redis60"),
    REDIS_6_2("redis62"),
    REDIS_7(""),
    REDIS_7_2("redis72"),
    REDIS_7_4("redis74"),
    REDIS_8("redis8"),
    REDIS_8_6("redis86"),
    REDIS_8_8("redis88"),
    VALKEY_8("valkey8"),
    VALKEY_9("valkey9"),
    REDIS_8_10("redis810"),
    REDIS_8_12("redis812"),
    VALKEY_9_2("valkey92");

    private final String folder;

    TestServer(String folder) {
        this.folder = folder;
    }

    /** The server executable, to be followed by a configuration file or options; skips the test if it is missing. */
    public String server() {
        return program("redis-server");
    }

    /** The command-line client of this server version; skips the test if it is missing. */
    public String cli() {
        return program("redis-cli");
    }

    /** Whether this server has no package, so that CI lacks it too. Its tests run only where somebody has put a build into its folder. It needs no TLS. */
    public boolean isBuiltByHand() {
        return this == REDIS_8_10 || this == REDIS_8_12 || this == VALKEY_9_2;
    }

    /** Whether tests of this server can run here, or else must report that it is missing. */
    public boolean isExpected() {
        return !isBuiltByHand() || Files.isDirectory(unpacked().resolve(folder));
    }

    private String program(String name) {
        Assumptions.assumeTrue(
                isExpected(),
                () -> "no build of " + this + " is in " + unpacked().resolve(folder));
        if (folder.isEmpty()) {
            return installed(name);
        }
        Path program = unpacked().resolve(folder).resolve(name);
        Needed.that(Files.isExecutable(program), name + " of " + this + " is not at " + program + ": run .ci/servers");
        return program.toString();
    }

    private static Path unpacked() {
        String folder = System.getenv("CLUSTERARIUM_SERVERS");
        return folder == null
                ? Path.of(System.getProperty("user.home"), ".cache", "clusterarium", "servers")
                : Path.of(folder).toAbsolutePath();
    }

    /** A program on the PATH; skips the test where it is missing. */
    public static String installed(String program) {
        Needed.that(find(program).isPresent(), program + " is not installed: .ci/run has the packages that tests need");
        return program;
    }

    /** Where a program is on the PATH. On Windows it finds none, because the tests of these programs also need signals and a Unix shell. */
    public static Optional<Path> find(String program) {
        if (OS.WINDOWS.isCurrentOs()) {
            return Optional.empty();
        }
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
