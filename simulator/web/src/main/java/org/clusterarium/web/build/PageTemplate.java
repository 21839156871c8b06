package org.clusterarium.web.build;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.clusterarium.views.theme.WebColours;

/** Puts everything that a page needs into one file. Only the scenario is missing. */
final class PageTemplate {
    private static final String WASM_RUNTIME = "/org/teavm/backend/wasm/wasm-gc-runtime.min.js";

    private final Path sources;
    private final String address;

    /**
     * @param address where the pages are published, such as {@code https://example.org/clusterarium/}; empty if nowhere
     * @throws IllegalArgumentException if that is no address of a web site
     */
    PageTemplate(Path sources, String address) {
        if (!address.isBlank() && !address.matches("https?://[\\w.~:/%-]+")) {
            throw new IllegalArgumentException("page.address must be like https://example.org/path, not " + address);
        }
        this.address = address.isBlank() ? "" : address.replaceFirst("/*$", "/");
        this.sources = sources;
    }

    String withWasm(Path wasm) throws IOException {
        try (InputStream runtime =
                Objects.requireNonNull(PageTemplate.class.getResourceAsStream(WASM_RUNTIME), WASM_RUNTIME)) {
            return page("wasm", new String(runtime.readAllBytes(), StandardCharsets.UTF_8), wasm);
        }
    }

    String withScript(Path script) throws IOException {
        return page("javascript", "", script);
    }

    private String page(String kind, String runtime, Path code) throws IOException {
        return linked(source("page.html"))
                .replace("/*STYLE*/", WebColours.css() + source("page.css") + source("lesson.css"))
                .replace("/*RUNTIME*/", runtime)
                .replace("/*KIND*/", kind)
                .replace(
                        "/*SCRIPT*/",
                        source("address.js") + source("picture.js") + source("lesson.js") + source("page.js"))
                .replace("/*CODE*/", packed(Files.readAllBytes(code)));
    }

    /** Inserts the public address into the HTML. Without an address, the product name has no link and chats get no preview picture. */
    String linked(String html) {
        return address.isEmpty()
                ? html.replaceAll("(?m)^.*id=\"(preview|lessons)\".*\n", "").replace(" href=\"/*ADDRESS*/\"", "")
                : html.replace("/*ADDRESS*/", address);
    }

    private String source(String name) throws IOException {
        return Files.readString(sources.resolve(name));
    }

    /** Compresses with gzip and encodes as Base64. Browsers unpack it in a few milliseconds. */
    private static String packed(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed) {
            {
                def.setLevel(Deflater.BEST_COMPRESSION);
            }
        }) {
            gzip.write(content);
        }
        return Base64.getEncoder().encodeToString(packed.toByteArray());
    }
}
