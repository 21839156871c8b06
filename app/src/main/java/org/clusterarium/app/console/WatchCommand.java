package org.clusterarium.app.console;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.clusterarium.app.history.CollectorHistory;
import org.clusterarium.model.health.Notifications;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code clusterarium watch}. */
@Command(
        name = "watch",
        description = {
            "Records figures and incidents without the window, and sends notifications. Runs until you stop it.",
            "Serves /metrics for Prometheus, and the history for the window.",
            "Without an address, it watches the connections that you saved in the window."
        })
final class WatchCommand implements Callable<Integer> {
    @Mixin
    private final Arguments on = new Arguments();

    @Override
    public Integer call() {
        return on.jobs().watch(on.checked(on::watch), on.console());
    }

    /** The deployments, and where news of them goes. */
    static final class Arguments extends ConnectionArguments {
        @Parameters(
                paramLabel = "[NAME=]ADDRESS",
                arity = "0..*",
                description =
                        "One for each deployment, such as orders=db1:6379. Separate several servers of it by commas.")
        private List<String> deployments = List.of();

        @Option(
                names = "--secrets",
                paramLabel = "FILE",
                description = {
                    "File with lines such as password=… or orders.password=…. Only you may be able to read it.",
                    "The default is the systemd credential with the name secrets."
                })
        private Optional<Path> secrets = Optional.empty();

        @Option(
                names = "--listen",
                paramLabel = "HOST:PORT",
                description = "Where to serve /metrics and the history, or off (default 127.0.0.1:"
                        + CollectorHistory.PORT + ").")
        private String listen = "127.0.0.1:" + CollectorHistory.PORT;

        @Option(
                names = "--webhook",
                paramLabel = "URL",
                description =
                        "Post notifications there as JSON. If the URL is a secret, write webhook=URL into the secrets file.")
        private String webhook = "";

        @Option(
                names = "--notify-command",
                paramLabel = "COMMAND",
                description = "Run this shell command for each notification. It gets the JSON as its input.")
        private String command = "";

        @Option(names = "--test-notification", description = "Send a test notification, and end.")
        private boolean isTest;

        WatchRequest watch() {
            List<ConnectionRequest> requests =
                    new ArrayList<>(deployments.stream().map(this::deployment).toList());
            if (isNamed() && requests.isEmpty()) {
                requests.add(request(List.of()));
            } else if (isNamed()) {
                throw bad("Name the deployments either by addresses, or by -h, -p or --connection.");
            }
            if (requests.stream().map(one -> one.settings().name()).distinct().count() < requests.size()) {
                throw bad("Two deployments have the same name.");
            }
            return new WatchRequest(
                    requests,
                    secrets,
                    listen.equals("off") ? Optional.empty() : Optional.of(address(listen)),
                    new Notifications.Channels(false, webhook, command),
                    isTest);
        }

        private ConnectionRequest deployment(String text) {
            // in an address, an equals sign can only be part of a password, which is refused
            int equals = text.matches("[^=:/@]+=.*") ? text.indexOf('=') : -1;
            ConnectionRequest request =
                    request(List.of(text.substring(equals + 1).split(",")));
            return equals < 0 ? request : request.named(text.substring(0, equals));
        }
    }
}
