package org.clusterarium.testservers;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A real headless browser without network access. It opens a page, runs a script and returns the script's result. */
public enum Browser {
    CHROMIUM("chromium") {
        @Override
        List<String> command(String program, Path profile, Path page) {
            return chromium(program, profile, page, "1280,800");
        }
    },
    /** Chromium in a window that is as narrow as it gets, where pages take their layout for phones. */
    PHONE("chromium") {
        @Override
        List<String> command(String program, Path profile, Path page) {
            return chromium(program, profile, page, "390,844");
        }
    },
    FIREFOX("firefox-esr") {
        @Override
        List<String> command(String program, Path profile, Path page) {
            return List.of(
                    program,
                    "--headless",
                    "--no-remote",
                    "--profile",
                    profile.toString(),
                    page.toUri().toString());
        }
    };

    /** Runs before all other scripts and collects the page's errors and warnings, which fail the test. */
    private static final String ERROR_COLLECTOR = """
            <script>
            const complaints = [];
            addEventListener('error', event => complaints.push(event.message));
            addEventListener('unhandledrejection', event => complaints.push(String(event.reason)));
            addEventListener('securitypolicyviolation', event => complaints.push('blocked: ' + event.blockedURI));
            console.error = console.warn = (...words) => complaints.push(words.join(' '));
            </script>
            """;

    private static final String RUN = """
            <script>
            const until = async condition => {
              while (!condition()) await new Promise(next => setTimeout(next, 20));
            };
            (async () => {
              await until(() => document.documentElement.dataset.ready || document.body.className === 'failed');
              const result = document.body.className === 'failed' ? '' : await (async () => { SCRIPT })();
              if (complaints.length) throw new Error(complaints.join('; '));
              return 'ok ' + result;
            })().catch(failure => String(failure)).then(result => {
              const form = document.createElement('form');
              const field = document.createElement('textarea');
              form.method = 'post';
              form.action = 'http://127.0.0.1:PORT/';
              field.name = 'result';
              field.value = result;
              form.append(field);
              document.body.append(form);
              form.submit();
            });
            </script>
            </body>
            """;

    private final String name;

    Browser(String name) {
        this.name = name;
    }

    abstract List<String> command(String program, Path profile, Path page);

    private static List<String> chromium(String program, Path profile, Path page, String size) {
        return List.of(
                program,
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--no-first-run",
                "--window-size=" + size,
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--user-data-dir=" + profile,
                page.toUri().toString());
    }

    /** Finds a program on the PATH; without it the test is skipped, or fails in CI. */
    public static String requireProgram(String program) {
        Optional<Path> found = TestServer.find(program);
        Needed.that(found.isPresent(), program + " is not installed: see CONTRIBUTING.md");
        return found.orElseThrow().toString();
    }

    /**
     * Opens a page.
     *
     * @param html of the page
     * @param script body of an asynchronous function that returns a text; starts when the page is ready, also after each reload
     * @param folder for the profile
     * @throws AssertionError if the page complained about anything
     */
    public String run(String html, String script, Path folder) throws IOException {
        String program = requireProgram(name);
        CompletableFuture<String> result = new CompletableFuture<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.US_ASCII);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
            if (form.startsWith("result=")) {
                result.complete(URLDecoder.decode(form.substring("result=".length()), StandardCharsets.UTF_8)
                        .replace("\r\n", "\n"));
            }
        });
        server.start();
        Path page = folder.resolve("page.html");
        String run = RUN.replace("SCRIPT", script)
                .replace("PORT", Integer.toString(server.getAddress().getPort()));
        Files.writeString(
                page, html.replace("<head>", "<head>" + ERROR_COLLECTOR).replace("</body>", run));
        Path profile = Files.createDirectories(folder.resolve("profile"));
        Process browser = new ProcessBuilder(command(program, profile, page))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("browser.log").toFile())
                .start();
        browser.onExit().thenRun(() -> result.complete(name + " ended"));
        try {
            String output = result.join();
            if (!output.startsWith("ok ")) {
                throw new AssertionError(name + ": " + output);
            }
            return output.substring("ok ".length());
        } finally {
            // only the browser itself is awaited: in a container others may never be reaped
            browser.descendants().toList().forEach(ProcessHandle::destroyForcibly);
            browser.destroyForcibly().onExit().join();
            server.stop(0);
        }
    }
}
