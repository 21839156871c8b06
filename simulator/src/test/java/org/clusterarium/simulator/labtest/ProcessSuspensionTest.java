package org.clusterarium.simulator.labtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ProcessSuspensionTest {
    private static final int TIMEOUT_MILLIS = 60_000;

    /** Connects to the port of its argument, and sends back what it receives. */
    static final class Echo {
        public static void main(String[] arguments) throws IOException {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]))) {
                socket.getInputStream().transferTo(socket.getOutputStream());
            }
        }
    }

    @Test
    void aSuspendedProcessAnswersOnlyAfterItIsResumed() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(TIMEOUT_MILLIS);
            Process echo = start(listener.getLocalPort());
            try (Socket socket = listener.accept()) {
                ProcessSuspension.set(echo.pid(), true);
                // a signal reaches the threads of a process one after the other
                socket.setSoTimeout(300);
                assertThatThrownBy(() -> {
                            for (int attempt = 0; attempt < 100_000; attempt++) {
                                socket.getOutputStream().write('x');
                                socket.getInputStream().read();
                            }
                        })
                        .isInstanceOf(SocketTimeoutException.class);

                ProcessSuspension.set(echo.pid(), false);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                assertThat(socket.getInputStream().read()).isEqualTo('x');
            } finally {
                echo.destroyForcibly().waitFor();
            }
        }
    }

    private static Process start(int port) throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path classes = Path.of(
                Echo.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return new ProcessBuilder(java.toString(), "-cp", classes.toString(), Echo.class.getName(), "" + port).start();
    }
}
