package org.clusterarium.app.engine.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.clusterarium.app.engine.connect.ClientCertificate;
import org.clusterarium.app.engine.connect.NodeSecret;
import org.clusterarium.app.engine.connect.NodeSecret.SecretSupplier;
import org.clusterarium.app.engine.connect.ServerGateway;
import org.clusterarium.model.deployment.AclRights;
import org.clusterarium.model.deployment.ConnectionSettings;
import org.clusterarium.model.deployment.NodeCommand;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.deployment.Trouble;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.model.topology.SentinelReports;

/**
 * Explains why no server of a new session has answered, and what the user can do.
 *
 * @param words describes one trouble and its remedy
 */
record NoAnswerText(
        ConnectionSettings settings, ServerGateway gateway, SecretSupplier secrets, Function<Trouble, String> words) {

    /** Returns one line for each trouble, and hints about the options that would help. Can block for one command. */
    String of(SentinelReports sentinels, List<Trouble> troubles) {
        List<String> lines = new ArrayList<>(troubles.stream()
                .map(trouble -> ClientCertificate.explain(trouble, settings.tls()))
                .map(words)
                .distinct()
                .toList());
        if (!sentinels.isEmpty()) {
            String masters = sentinels.describeMasters();
            lines.addFirst(words.apply(new Trouble(settings.seeds().get(0), TroubleKind.SENTINEL, masters, 0)));
        }
        if (lines.isEmpty()) {
            lines.add(refusal(settings.seeds().get(0)));
        }
        Optional<NodeSecret> given = secrets.secretFor(settings.seeds().get(0));
        boolean isPasswordMissing = given.filter(login -> !login.hasPassword()).isPresent()
                && troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.WRONG_PASSWORD);
        if (isPasswordMissing) {
            lines.add("No password was given for user " + settings.user() + ".");
        }
        if (isPasswordMissing || troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.PASSWORD_NEEDED)) {
            lines.add("The password comes from " + Environment.PASSWORD_VARIABLE
                    + ", --askpass, --pass-file or --pass-command; that of Sentinels from "
                    + Environment.SENTINEL_PASSWORD_VARIABLE
                    + ".");
        }
        if (settings.kubernetes().filter(target -> target.secrets().isEmpty()).isPresent()
                && troubles.stream()
                        .anyMatch(trouble ->
                                trouble.kind().isLoginFailure() || trouble.kind() == TroubleKind.TLS_UNTRUSTED)) {
            lines.add("With --read-secrets, passwords and certificates come from the Secrets that the pods use.");
        }
        if (!settings.user().isEmpty()
                && !isPasswordMissing
                && troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.WRONG_PASSWORD)) {
            lines.add("If this is a Sentinel, its user comes from --sentinel-user.");
        }
        if (troubles.stream().anyMatch(trouble -> trouble.kind() == TroubleKind.TLS_WRONG_NAME)) {
            lines.add("--sni gives the name in the certificate; --tls-skip-name-check accepts any name.");
        }
        return String.join(System.lineSeparator(), lines);
    }

    /** Explains why a server that is reachable does not return its cluster view to this user. */
    private String refusal(NodeAddress seed) {
        NodeReply reply = gateway.forPolling().ask(seed, NodeCommand.of("CLUSTER", "NODES"));
        if (!(reply instanceof NodeReply.Error refused)) {
            return "No usable answer from " + seed.hostAndPort() + ".";
        }
        String user = secrets.secretFor(seed).flatMap(NodeSecret::user).orElse("default");
        return "No usable answer from " + seed.hostAndPort() + ": " + refused.message()
                + (refused.code().equals("NOPERM")
                        ? ". This grants what is needed to look at a cluster: "
                                + AclRights.grant(user, List.of("cluster|nodes", "info"), true)
                        : "");
    }
}
