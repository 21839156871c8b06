package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/** Single HTTP requests with limits of time and size. Messages name only the host, because the rest of an address may be a token. */
public final class Http {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 30_000;
    private static final int MAX_BYTES = 64 << 20;
    private static final int SUCCESS = 2;

    private Http() {}

    /** The server answered, but with an error. */
    public static final class StatusException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int status;

        StatusException(String host, int status) {
            super(host + " answered with HTTP status " + status);
            this.status = status;
        }

        public int status() {
            return status;
        }
    }

    /**
     * Sends a POST request, and returns the text of the answer. Blocks. Redirects are errors.
     *
     * @param type media type of the body
     * @throws IOException if the address cannot be used, the server cannot be reached, or the answer is an error or longer than 64 MB
     */
    public static String post(String address, String type, String body) throws IOException {
        HttpURLConnection connection = open(address);
        String host = connection.getURL().getHost();
        try {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", type);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
            if (connection.getResponseCode() / 100 != SUCCESS) {
                throw new StatusException(host, connection.getResponseCode());
            }
            try (InputStream in = connection.getInputStream()) {
                byte[] answer = in.readNBytes(MAX_BYTES);
                if (in.read() >= 0) {
                    throw new IOException("the answer is too long");
                }
                return new String(answer, StandardCharsets.UTF_8);
            }
        } catch (StatusException refused) {
            connection.disconnect();
            throw refused;
        } catch (IOException e) {
            connection.disconnect();
            String why = e instanceof UnknownHostException ? "this name is unknown" : e.getMessage();
            throw new IOException(host + " cannot be reached: " + why, e);
        }
    }

    /** Sends names and values as a form. Otherwise as {@link #post(String, String, String)}. */
    static String post(String address, Map<String, ?> form) throws IOException {
        return post(
                address,
                "application/x-www-form-urlencoded",
                form.entrySet().stream()
                        .map(one -> encoded(one.getKey()) + "=" + encoded(one.getValue()))
                        .collect(Collectors.joining("&")));
    }

    private static String encoded(Object value) {
        return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }

    private static HttpURLConnection open(String address) throws IOException {
        try {
            if (new URI(address).toURL().openConnection() instanceof HttpURLConnection connection) {
                connection.setConnectTimeout(CONNECT_MILLIS);
                connection.setReadTimeout(READ_MILLIS);
                connection.setInstanceFollowRedirects(false);
                return connection;
            }
        } catch (URISyntaxException | MalformedURLException | IllegalArgumentException malformed) {
            // its message would repeat the address
        }
        throw new IOException("This is no HTTP address");
    }
}
