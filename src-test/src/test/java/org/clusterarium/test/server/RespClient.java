package org.clusterarium.test.server;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * One plain connection. Replies are text (bytes as ISO 8859-1), whole numbers as Long, lists, null, or an {@link ErrorReply}.
 */
public final class RespClient implements AutoCloseable {
    private static final int CONNECT_MILLIS = 5_000;
    /** A node with {@code appendfsync always} answers when the disk has the write, and a busy disk may take long. */
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket = new Socket();
    private final InputStream in;

    /** An error of the server, without the dash. */
    public record ErrorReply(String text) {}

    /** Connects, and authenticates unless the password is empty. */
    public RespClient(int port, String password) throws IOException {
        this("127.0.0.1", port, password);
    }

    /** The same at another address of this machine. */
    public RespClient(String host, int port, String password) throws IOException {
        this(host, port, password, TIMEOUT_MILLIS);
    }

    private RespClient(String host, int port, String password, int replyMillis) throws IOException {
        socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
        socket.setSoTimeout(replyMillis);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
        if (!password.isEmpty() && !"OK".equals(call("AUTH", password))) {
            throw new IOException("the password is refused on port " + port);
        }
    }

    /** For nodes that may hang: gives up on a reply after five seconds. */
    public static RespClient impatient(String host, int port, String password) throws IOException {
        return new RespClient(host, port, password, 5_000);
    }

    /** Chooses a database for this connection. */
    public void select(int database) throws IOException {
        if (database != 0 && !"OK".equals(call("SELECT", Integer.toString(database)))) {
            throw new IOException("there is no database " + database);
        }
    }

    public Object call(String... command) throws IOException {
        return call(List.of(command));
    }

    public Object call(List<String> command) throws IOException {
        send(command);
        return reply();
    }

    /** Sends without waiting for the reply. */
    public void send(List<String> command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(("*" + command.size() + "\r\n").getBytes(StandardCharsets.US_ASCII));
        for (String word : command) {
            byte[] bytes = word.getBytes(StandardCharsets.ISO_8859_1);
            out.writeBytes(("$" + bytes.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
            out.writeBytes(bytes);
            out.write('\r');
            out.write('\n');
        }
        out.writeTo(socket.getOutputStream());
    }

    /** The next reply. */
    public Object reply() throws IOException {
        String line = line();
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '$' -> bulk(Integer.parseInt(rest));
            case ':' -> Long.parseLong(rest);
            case '*' -> list(Integer.parseInt(rest));
            case '-' -> new ErrorReply(rest);
            default -> rest;
        };
    }

    private String bulk(int length) throws IOException {
        if (length < 0) {
            return null;
        }
        byte[] bytes = in.readNBytes(length);
        line();
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private List<Object> list(int length) throws IOException {
        if (length < 0) {
            return null;
        }
        List<Object> all = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            all.add(reply());
        }
        return all;
    }

    private String line() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("closed by the server");
            }
            if (c != '\r') {
                text.append((char) c);
            }
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
