package org.clusterarium.app.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.clusterarium.model.deployment.Secrets.Purpose.SERVERS;

import com.github.javakeyring.Keyring;
import com.github.javakeyring.internal.KeyringBackend;
import java.lang.reflect.Constructor;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterarium.model.text.OperatingSystem;
import org.junit.jupiter.api.Test;

class KeychainTest {
    /** Ignores the case of names, as the Credential Manager of Windows does. */
    private final Map<String, String> stored = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private boolean dropsWrites;

    private Keychain keychain(OperatingSystem system) throws ReflectiveOperationException {
        Constructor<Keyring> keyring = Keyring.class.getDeclaredConstructor(KeyringBackend.class);
        keyring.setAccessible(true);
        return new Keychain(Optional.of(keyring.newInstance(new Backend())), system);
    }

    @Test
    void namesThatDifferOnlyInCaseKeepTheirOwnPasswords() throws Exception {
        Keychain keychain = keychain(OperatingSystem.WINDOWS);
        keychain.write("Orders", SERVERS, "first".toCharArray());
        assertThat(keychain.read("orders", SERVERS)).isEmpty();
        keychain.write("orders", SERVERS, "second".toCharArray());
        assertThat(keychain.read("Orders", SERVERS)).map(String::new).contains("first");
        keychain.delete("Orders");
        assertThat(keychain.read("orders", SERVERS)).map(String::new).contains("second");
    }

    @Test
    void aPasswordOfAnEarlierVersionIsFoundReplacedAndDeleted() throws Exception {
        for (OperatingSystem system : OperatingSystem.values()) {
            Keychain keychain = keychain(system);
            stored.put("Clusterarium|servers:Orders", "old");
            assertThat(keychain.read("Orders", SERVERS)).map(String::new).contains("old");
            keychain.write("Orders", SERVERS, "new".toCharArray());
            assertThat(keychain.read("Orders", SERVERS)).map(String::new).contains("new");
            keychain.delete("Orders");
            assertThat(stored).isEmpty();
        }
    }

    @Test
    void aWriteThatTheKeychainDropsSilentlyIsNoSuccess() throws Exception {
        Keychain keychain = keychain(OperatingSystem.LINUX);
        assertThat(keychain.write("orders", SERVERS, "old".toCharArray())).isTrue();

        dropsWrites = true;

        assertThat(keychain.write("orders", SERVERS, "new".toCharArray())).isFalse();
        assertThat(keychain.write("sessions", SERVERS, "new".toCharArray())).isFalse();
    }

    private final class Backend implements KeyringBackend {
        @Override
        public String getPassword(String service, String account) {
            return stored.get(service + "|" + account);
        }

        @Override
        public void setPassword(String service, String account, String password) {
            if (!dropsWrites) {
                stored.put(service + "|" + account, password);
            }
        }

        @Override
        public void deletePassword(String service, String account) {
            stored.remove(service + "|" + account);
        }

        @Override
        public void close() {}
    }
}
