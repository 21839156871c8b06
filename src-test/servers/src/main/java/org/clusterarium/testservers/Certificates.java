package org.clusterarium.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Throw-away certificates made by openssl; skips the test where it is not installed. */
public final class Certificates {
    /** How long a certificate is valid, unless a test says otherwise. */
    static final int DAYS = 365;

    private final Path folder;

    private Certificates(Path folder) {
        this.folder = folder;
    }

    /** Makes an authority {@code ca}, and certificates signed by it for each name. */
    public static Certificates in(Path folder, String... names) {
        TestServer.installed("openssl");
        Certificates certificates = new Certificates(folder);
        certificates.run(
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-days",
                "" + DAYS,
                "-subj",
                "/CN=Test CA",
                "-keyout",
                "ca.key",
                "-out",
                "ca.crt");
        for (String name : names) {
            certificates.sign(name, DAYS);
        }
        return certificates;
    }

    /** The certificate for a name. */
    public String certificate(String name) {
        return folder.resolve(name + ".crt").toString();
    }

    /** The path of the private key for a name, in PKCS#8 format. */
    public String key(String name) {
        return folder.resolve(name + ".key").toString();
    }

    /** Makes or replaces the certificate for a name; it has expired if the number of days is negative. */
    public void sign(String name, int days, String... otherNames) {
        try {
            Files.writeString(
                    folder.resolve(name + ".ext"),
                    Stream.concat(Stream.of(name), Stream.of(otherNames))
                            .collect(Collectors.joining(",DNS:", "subjectAltName=DNS:", "\n")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        run(
                "req",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-subj",
                "/CN=" + name,
                "-keyout",
                name + ".key",
                "-out",
                name + ".csr");
        run(
                "x509",
                "-req",
                "-in",
                name + ".csr",
                "-CA",
                "ca.crt",
                "-CAkey",
                "ca.key",
                "-CAcreateserial",
                "-days",
                Integer.toString(days),
                "-extfile",
                name + ".ext",
                "-out",
                name + ".crt");
    }

    private void run(String... arguments) {
        try {
            Process process = new ProcessBuilder(Stream.concat(Stream.of("openssl"), Stream.of(arguments))
                            .toList())
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("openssl.log").toFile()))
                    .start();
            if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IllegalStateException("openssl " + List.of(arguments) + " failed: "
                        + Files.readString(folder.resolve("openssl.log")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
