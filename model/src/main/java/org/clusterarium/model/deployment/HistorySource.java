package org.clusterarium.model.deployment;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterarium.model.deployment.ConnectionSettings.SshSettings;

/**
 * Where the history of a deployment is read.
 *
 * @param text as the user wrote it: empty for the file on this computer, {@code http(s)://HOST:PORT} for a collector or Prometheus, or
 *     {@code ssh://[USER@]HOST[:PORT][/COLLECTOR_PORT]} for a collector on another computer
 */
public record HistorySource(String text) {
    public static final HistorySource LOCAL = new HistorySource("");

    private static final String HOST = "(\\[[0-9a-fA-F:]+]|[\\w.-]+)";
    private static final Pattern SSH = Pattern.compile("ssh://([^/]+)(?:/(\\d{1,5})?)?");
    private static final Pattern HTTP = Pattern.compile("https?://" + HOST + "(:\\d{1,5})?(/[\\w./-]*)?");

    /** Whether the text is empty, or has one of the forms above. None of them has room for a password. */
    public boolean isValid() {
        return isLocal() || ssh().enabled() || HTTP.matcher(text).matches();
    }

    public boolean isLocal() {
        return text.isEmpty();
    }

    /** The SSH server on which the collector runs; not enabled for other sources. It is used with the user's usual keys. */
    public SshSettings ssh() {
        Matcher ssh = SSH.matcher(text);
        return ssh.matches() ? SshSettings.parse(ssh.group(1), "").orElse(SshSettings.NONE) : SshSettings.NONE;
    }

    /** The collector's port on the SSH server; empty for the default. */
    public OptionalInt collectorPort() {
        Matcher ssh = SSH.matcher(text);
        return ssh.matches() && ssh.group(2) != null
                ? OptionalInt.of(Integer.parseInt(ssh.group(2)))
                : OptionalInt.empty();
    }

    /** The HTTP address without a slash at its end. */
    public String base() {
        return text.replaceAll("/+$", "");
    }
}
