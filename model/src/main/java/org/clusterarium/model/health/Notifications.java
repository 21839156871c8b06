package org.clusterarium.model.health;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Port for configuring and testing notification channels. Safe to call from any thread; nothing blocks. */
public interface Notifications {
    /**
     * The channels on which notifications are sent.
     *
     * @param desktop whether the desktop shows them
     * @param webhook HTTP or HTTPS address that gets them as JSON; empty for none. It often contains a token, so it is never printed
     * @param command line for the system's shell, which gets them as JSON on its standard input; empty for none
     */
    record Channels(boolean desktop, String webhook, String command) {
        public static final Channels DEFAULT = new Channels(true, "", "");

        /** Whether the webhook is empty, or an address that can be used. */
        public boolean hasUsableWebhook() {
            return webhook.isEmpty() || webhook.matches("(?i)https?://[^\\s/@]+(/\\S*)?");
        }

        @Override
        public String toString() {
            return "Channels[hidden]";
        }
    }

    Channels channels();

    /** Switches to these channels and saves them. */
    void use(Channels channels);

    /** Sends one test notification on each channel. Never fails: the result lists the errors, and is empty if all arrived. */
    CompletionStage<List<String>> test(Channels channels);
}
