package org.clusterarium.app.engine.connect;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.model.deployment.PasswordHolder;
import org.clusterarium.model.deployment.SecretLabels;
import org.clusterarium.model.topology.NodeAddress;

/** The {@link PasswordHolder} of a connection to real servers. Thread-safe. */
final class HeldPasswords implements PasswordHolder {
    private final SecretSupplier logins;
    private final SecretLabels labels;
    private volatile Optional<String> next = Optional.empty();
    private volatile Optional<String> old = Optional.empty();

    HeldPasswords(SecretSupplier logins, SecretLabels labels) {
        this.logins = logins;
        this.labels = labels;
    }

    @Override
    public void hold(char[] newPassword, Optional<char[]> oldPassword) {
        next = Optional.of(new String(newPassword)).filter(text -> !text.isEmpty());
        old = oldPassword.map(String::new);
    }

    @Override
    public Optional<String> next() {
        return next;
    }

    @Override
    public Optional<String> old(String user, NodeAddress server) {
        return old.or(() -> login(user, server).map(own -> new String(own.password())));
    }

    @Override
    public String label(String password) {
        return labels.ofPassword(password.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void adopt(String user, List<NodeAddress> servers) {
        servers.stream()
                .flatMap(server -> login(user, server).stream())
                .distinct()
                .forEach(own -> own.renew(next.orElseThrow().toCharArray()));
    }

    private Optional<NodeSecret> login(String user, NodeAddress server) {
        return logins.secretFor(server)
                .filter(own -> own.user().orElse("default").equals(user));
    }
}
