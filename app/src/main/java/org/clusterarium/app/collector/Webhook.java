package org.clusterarium.app.collector;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.clusterarium.app.collector.IncidentDocument.NotificationDocument;
import org.clusterarium.app.engine.connect.HttpProxies;
import org.clusterarium.app.engine.history.Http;

/** Posts notifications to one URL, and retries. The URL is a secret, so messages name only its host. */
final class Webhook {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    /** After a longer Retry-After, the user is better told at once that the notification has not arrived. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

    private static final int MAX_QUOTED = 300;

    /** Shorter parts of a URL are words such as "send", not tokens. */
    private static final int SHORTEST_TOKEN = 8;

    private final URI url;
    private final WebhookService service;
    private final HttpProxies proxies;

    /** @param retryAfter the least time before the next attempt; empty if another attempt is in vain */
    private record Failure(String message, Optional<Duration> retryAfter) {}

    Webhook(String address, HttpProxies proxies) throws IOException {
        try {
            url = new URI(address);
        } catch (URISyntaxException quotesTheAddress) {
            throw new IOException("This is no HTTP address");
        }
        service = WebhookService.at(url);
        this.proxies = proxies;
    }

    /**
     * Blocks until the service has accepted the notification.
     *
     * @param pauses the least delay before each retry
     * @throws IOException with the cause of the last failure
     */
    void post(NotificationDocument notification, List<Duration> pauses) throws IOException, InterruptedException {
        String body = service.body(notification);
        HttpProxies.Route route = proxies.routeTo(url);
        Iterator<Duration> next = pauses.iterator();
        for (Optional<Failure> failure = attempt(body, route); failure.isPresent(); failure = attempt(body, route)) {
            Optional<Duration> wait = failure.get().retryAfter().filter(asked -> asked.compareTo(LONGEST_WAIT) <= 0);
            if (wait.isEmpty() || !next.hasNext()) {
                throw new IOException(failure.get().message() + route.description());
            }
            Thread.sleep(Collections.max(List.of(wait.get(), next.next())));
        }
    }

    private Optional<Failure> attempt(String body, HttpProxies.Route route) {
        try {
            return service.refusal(Http.post(url.toString(), "application/json; charset=utf-8", body, route))
                    .map(refusal -> new Failure(
                            url.getHost() + " did not accept the message" + quoted(refusal.words()),
                            Optional.of(Duration.ZERO).filter(_ -> refusal.isTemporary())));
        } catch (Http.StatusException refused) {
            boolean isTemporary = refused.status() >= SERVER_ERROR || refused.status() == TOO_MANY_REQUESTS;
            // chat services explain an error in a few words, while other servers send a whole page
            String words = service == WebhookService.OTHER ? "" : quoted(refused.answer());
            return Optional.of(new Failure(
                    refused.getMessage() + words,
                    Optional.of(refused.retryAfter()).filter(_ -> isTemporary)));
        } catch (IOException e) {
            return Optional.of(new Failure(String.valueOf(e.getMessage()), Optional.of(Duration.ZERO)));
        }
    }

    /** The words of the service on one line, after a colon. Some errors repeat the token of the URL. */
    private String quoted(String answer) {
        String words = answer;
        for (String part : (url.getRawPath() + "?" + url.getRawQuery()).split("[/?&=@]")) {
            words = part.length() < SHORTEST_TOKEN ? words : words.replace(part, "…");
        }
        words = words.replaceAll("[\\p{Cc}\\s]+", " ").strip();
        return words.isEmpty() ? "" : ": " + words.substring(0, Math.min(words.length(), MAX_QUOTED));
    }
}
