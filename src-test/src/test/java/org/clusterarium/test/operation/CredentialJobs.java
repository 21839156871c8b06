package org.clusterarium.test.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.clusterarium.test.server.CliNode;
import org.clusterarium.test.server.RespClient;
import org.clusterarium.testservers.Certificates;
import org.clusterarium.testservers.FreePorts;

/** Draws changes of a password and reloads of certificates. The program and the replicas log in as the user whose password changes. */
final class CredentialJobs {
    private static final String USER = "dba";
    private static final String CERTIFICATE = "server";
    private static final int DAYS = 90;

    private final Path folder;
    private final Certificates certificates;
    private final Map<CliNode, Integer> tlsPorts = new LinkedHashMap<>();

    private String old = "password-0";
    private String next = old;
    private int changes;
    private boolean isReload;

    /** Gives the running servers the user and a TLS port. The writer goes on as the default user, without TLS. */
    CredentialJobs(List<CliNode> members, Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.certificates = Certificates.in(folder, CERTIFICATE);
        for (CliNode node : members) {
            tlsPorts.put(node, FreePorts.next(1));
            require(node, "ACL", "SETUSER", USER, "on", ">" + old, "~*", "&*", "+@all");
            require(node, "CONFIG", "SET", "masteruser", USER, "masterauth", old, "tls-auth-clients", "no");
            require(
                    node,
                    "CONFIG",
                    "SET",
                    "tls-cert-file",
                    certificates.certificate(CERTIFICATE),
                    "tls-key-file",
                    certificates.key(CERTIFICATE));
            require(node, "CONFIG", "SET", "tls-port", "" + tlsPorts.get(node));
            require(node, "CONFIG", "REWRITE");
        }
    }

    private static void require(CliNode node, String... command) throws IOException {
        assertThat(reply(node, command)).as(String.join(" ", command)).isEqualTo("OK");
    }

    private static Object reply(CliNode node, String... command) throws IOException {
        try (RespClient client = new RespClient(node.port(), "")) {
            return client.call(command);
        }
    }

    /** The words of the next job, for {@link #withLogin}. */
    List<String> draw(String seed, Random random) throws IOException {
        old = acceptedByAll();
        isReload = random.nextInt(3) == 0;
        if (isReload) {
            certificates.sign(CERTIFICATE, DAYS);
        } else {
            next = "password-" + ++changes;
        }
        return List.of("cluster", isReload ? "reload-certificates" : "change-password", seed, "--yes");
    }

    /** Whether the job goes to the TLS ports, and so past any proxy. */
    boolean usesTls() {
        return isReload;
    }

    /** Completes the words of the job or of its {@code resume}, with a password that works at this moment. */
    List<String> withLogin(List<String> words) throws IOException {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of("--user", USER, "--pass-file", file("login", acceptedByAll())));
        if (isReload) {
            all.addAll(List.of("--tls", "--insecure"));
            tlsPorts.forEach((node, port) -> {
                Collections.replaceAll(all, node.address(), "127.0.0.1:" + port);
                // Redis 7.0 lists the plain ports also to a TLS client
                all.add("--address-map=" + node.address() + "=127.0.0.1:" + port);
            });
        } else {
            all.addAll(List.of("--new-pass-file", file("next", next)));
            all.addAll(words.contains("resume") ? List.of("--old-pass-file", file("old", old)) : List.of());
        }
        return all;
    }

    private String file(String name, String password) throws IOException {
        return Files.writeString(folder.resolve(name), password).toString();
    }

    private String acceptedByAll() throws IOException {
        for (String password : List.of(old, next)) {
            if (accepting(password) == tlsPorts.size()) {
                return password;
            }
        }
        throw new AssertionError("neither the old nor the new password works on all servers");
    }

    private int accepting(String password) throws IOException {
        int count = 0;
        for (CliNode node : tlsPorts.keySet()) {
            count += "OK".equals(reply(node, "AUTH", USER, password)) ? 1 : 0;
        }
        return count;
    }

    /** However the job has ended, each server can become the replica of any other. */
    void requireSound(boolean isDone) throws IOException {
        for (CliNode node : tlsPorts.keySet()) {
            String sent = (String) ((List<?>) reply(node, "CONFIG", "GET", "masterauth")).getLast();
            assertThat(accepting(sent))
                    .as("servers that accept the masterauth of " + node.address())
                    .isEqualTo(tlsPorts.size());
        }
        if (isDone) {
            requireDone();
        }
    }

    /** What a job promises by ending well. */
    private void requireDone() throws IOException {
        if (isReload) {
            String renewed = Files.readString(Path.of(certificates.certificate(CERTIFICATE)))
                    .strip();
            tlsPorts.values()
                    .forEach(port -> assertThat(
                                    CliNode.run(List.of("openssl", "s_client", "-connect", "127.0.0.1:" + port), ""))
                            .contains(renewed));
        } else {
            assertThat(accepting(old))
                    .as("servers that accept the old password")
                    .isZero();
            assertThat(acceptedByAll()).isEqualTo(next);
        }
    }
}
