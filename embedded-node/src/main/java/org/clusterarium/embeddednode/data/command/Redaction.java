package org.clusterarium.embeddednode.data.command;

import java.util.function.Predicate;
import org.clusterarium.embeddednode.config.ConfigStore;
import org.clusterarium.embeddednode.config.Directive;
import org.clusterarium.model.deployment.SecretParameters;

/** Redacts secrets in command arguments, for SLOWLOG and MONITOR (redactClientCommandArgument, networking.c). */
public final class Redaction {
    private static final byte[] REDACTED = Arguments.bytes("(redacted)");

    private static final Predicate<String> IS_SECRET = name -> {
        Directive<?> directive = ConfigStore.find(name);
        return directive == null || directive.isSecret();
    };

    private Redaction() {}

    /** A copy in which secrets are replaced. */
    public static byte[][] of(byte[][] args) {
        byte[][] shown = args.clone();
        SecretParameters.in(args.length, at -> Arguments.text(args[at]), IS_SECRET).stream()
                .forEach(at -> shown[at] = REDACTED);
        return shown;
    }
}
