package org.clusterarium.app.engine.history;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterarium.app.engine.connect.HttpProxies;
import org.clusterarium.model.text.InputLimit;
import org.jspecify.annotations.Nullable;

/** Single HTTP requests with limits of time and size. Messages name only the host, because the rest of an address may be a token. */
public final class Http {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 30_000;
    private static final int MAX_BYTES = Math.toIntExact(InputLimit.HTTP_ANSWER.bytes());
    private static final int MAX_ERROR_BYTES = 4_096;
    private static final int SUCCESS = 2;

    private Http() {}

    /** The server answered, but with an error. */
    public static final class StatusException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int status;
        private final String answer;
        private final Duration retryAfter;

        StatusException(HttpURLConnection connection) throws IOException {
            super(connection.getURL().getHost() + " answered with HTTP status " + connection.getResponseCode());
            status = connection.getResponseCode();
            // Retry-After has seconds or a date
            long untilDate = connection.getHeaderFieldDate("Retry-After", 0) - System.currentTimeMillis();
            retryAfter = Duration.ofSeconds(
                    connection.getHeaderFieldLong("Retry-After", Math.ceilDiv(Math.max(0, untilDate), 1_000)));
            try (InputStream in = connection.getErrorStream()) {
                answer = in == null ? "" : new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
            }
        }

        /** The beginning of the answer's body. It may repeat the address. */
        public String answer() {
            return answer;
        }

        /** How long the server asks its client to wait; zero if it does not say. */
        public Duration retryAfter() {
            return retryAfter;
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
        return post(address, type, body, HttpProxies.Route.DIRECT);
    }

    /** As {@link #post(String, String, String)}, by a route that may lead through a proxy. */
    public static String post(String address, String type, String body, HttpProxies.Route route) throws IOException {
        HttpURLConnection connection = open(address, route);
        String host = connection.getURL().getHost();
        try {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", type);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
            if (connection.getResponseCode() / 100 != SUCCESS) {
                throw new StatusException(connection);
            }
            try (InputStream in = connection.getInputStream()) {
                byte[] answer = in.readNBytes(MAX_BYTES);
                if (in.read() >= 0) {
                    throw new IOException("the answer is too long: the limit is " + InputLimit.HTTP_ANSWER.amount());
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

    /** Gives the login to the proxy alone, and only once: the JDK would try a wrong password twenty times. */
    private static final class ProxyLogin extends Authenticator {
        private Optional<PasswordAuthentication> unused;

        ProxyLogin(Optional<PasswordAuthentication> login) {
            unused = login;
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            Optional<PasswordAuthentication> login = unused.filter(_ -> getRequestorType() == RequestorType.PROXY);
            unused = Optional.empty();
            return login.orElse(null);
        }
    }

    private static HttpURLConnection open(String address, HttpProxies.Route route) throws IOException {
        try {
            if (new URI(address).toURL().openConnection(route.proxy()) instanceof HttpURLConnection connection) {
                connection.setConnectTimeout(CONNECT_MILLIS);
                connection.setReadTimeout(READ_MILLIS);
                connection.setInstanceFollowRedirects(false);
                connection.setAuthenticator(new ProxyLogin(route.login()));
                return connection;
            }
        } catch (URISyntaxException | MalformedURLException | IllegalArgumentException malformed) {
            // its message would repeat the address
        }
        throw new IOException("This is no HTTP address");
    }
}
