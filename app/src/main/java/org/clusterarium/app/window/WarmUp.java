package org.clusterarium.app.window;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.Locale;

/**
 * Starts the parts of the JDK that every short command needs: virtual threads, sockets, files and number formats. A second processor does this while the
 * first one reads the command line. Nothing is sent, and no class of the program is touched, so the two threads cannot block each other.
 */
final class WarmUp {
    private WarmUp() {}

    static void start() {
        Thread.ofPlatform().daemon().start(() -> Thread.startVirtualThread(WarmUp::run));
    }

    private static void run() {
        try (Socket socket = new Socket()) {
            socket.setTcpNoDelay(true);
            String host = InetAddress.getByName("127.0.0.1").getHostAddress();
            ProxySelector.getDefault().select(URI.create("socket://" + host + ":1"));
            Files.getLastModifiedTime(Path.of("."));
            new MessageFormat("{0} {0,choice,0#a|1<b}", Locale.ENGLISH).format(new Object[] {1.5});
        } catch (IOException e) {
            // the command will meet the same problem, and tell it
        }
    }
}
