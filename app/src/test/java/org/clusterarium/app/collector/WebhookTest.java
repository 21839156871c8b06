package org.clusterarium.app.collector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.clusterarium.app.collector.IncidentDocument.NotificationDocument;
import org.clusterarium.app.engine.connect.HttpProxies;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.model.health.Notification;
import org.clusterarium.views.words.IncidentWords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** One server on loopback imitates the chat services and a proxy. */
class WebhookTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final String SLACK = "/services/T01/B01/" + TOKEN;
    private static final String CONNECTOR = "/webhookb2/" + TOKEN;
    private static final String WORKFLOW =
            "/powerautomate/automations/direct/workflows/1/triggers/manual/paths/invoke?sig=" + TOKEN;
    private static final String DINGTALK = "/robot/send?access_token=" + TOKEN;
    private static final String WECOM = "/cgi-bin/webhook/send?key=" + TOKEN;
    private static final String FEISHU = "/open-apis/bot/v2/hook/" + TOKEN;
    private static final String CARD_TEXT = "/attachments/0/content/body/0/inlines/0/text";
    private static final ProxySelector NO_SYSTEM_PROXY = ProxySelector.of(null);

    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    private record Answer(int status, String body, Map<String, String> headers) {}

    private record Request(String target, JsonNode body, String proxyLogin, long nanos) {}

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(new Request(
                    exchange.getRequestURI().toString(),
                    Json.tree(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)),
                    String.valueOf(exchange.getRequestHeaders().getFirst("Proxy-Authorization")),
                    System.nanoTime()));
            Answer answer = answers.remove();
            answer.headers().forEach(exchange.getResponseHeaders()::add);
            exchange.sendResponseHeaders(answer.status(), 0);
            exchange.getResponseBody().write(answer.body().getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(int status, String body) {
        answers.add(new Answer(status, body, Map.of()));
    }

    private void post(String path, String text) throws IOException, InterruptedException {
        post("http://" + address() + path, text, Map.of());
    }

    private static void post(String url, String text, Map<String, String> variables)
            throws IOException, InterruptedException {
        NotificationDocument test =
                IncidentDocument.of(Notification.test(0), new IncidentWords(Locale.ENGLISH, ZoneOffset.UTC));
        new Webhook(url, new HttpProxies(variables, NO_SYSTEM_PROXY))
                .post(
                        new NotificationDocument(test.incident(), test.event(), test.state(), text),
                        List.of(Duration.ZERO));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                SLACK + "|ok|/mrkdwn|false|/text",
                CONNECTOR + "|1|/attachments/0/content/type|AdaptiveCard|" + CARD_TEXT,
                WORKFLOW + "|''|/type|message|" + CARD_TEXT,
                DINGTALK + "|{\"errcode\":0,\"errmsg\":\"ok\"}|/msgtype|text|/text/content",
                WECOM + "|{\"errcode\":0,\"errmsg\":\"ok\"}|/msgtype|text|/text/content",
                FEISHU + "|{\"code\":0,\"msg\":\"success\"}|/msg_type|text|/content/text"
            })
    void eachServiceGetsItsBodyWithPlainText(String path, String success, String kindAt, String kind, String textAt)
            throws Exception {
        answer(200, success);

        post(
                path,
                "订单 at db-1:6379 <!channel> <@all> <at user_id=\"all\"></at> [x](http://a.test) " + "长".repeat(1_000));

        JsonNode body = requests.getFirst().body();
        String text = body.at(textAt).asString();
        assertThat(body.at(kindAt).asString()).isEqualTo(kind);
        assertThat(text)
                .startsWith("Clusterarium: 订单 at db-1:6379 ")
                .endsWith("长…")
                .doesNotContain("@all", "http://");
        if (!textAt.equals(CARD_TEXT)) {
            assertThat(text).doesNotContain("<", ">");
        }
        if (path.equals(WECOM)) {
            assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(2_048);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                SLACK + "|404|no_service|404: no_service",
                SLACK + "|200|<html>Log in</html>|Log in",
                CONNECTOR + "|200|Microsoft Teams endpoint returned HTTP error 413|HTTP error 413",
                DINGTALK
                        + "|200|{\"errcode\":310000,\"errmsg\":\"keywords not in content\"}|310000 keywords not in content",
                DINGTALK + "|200|<html>Log in</html>|Log in",
                WECOM + "|200|{\"errcode\":93000,\"errmsg\":\"invalid key " + TOKEN + "\"}|93000 invalid key",
                FEISHU + "|200|{\"code\":19024,\"msg\":\"Key Words Not Found\"}|19024 Key Words Not Found"
            })
    void aRefusalIsPassedOnWithoutTheToken(String path, int status, String refusal, String told) {
        answer(status, refusal);

        assertThatIOException()
                .isThrownBy(() -> post(path, "down"))
                .withMessageContaining(told)
                .withMessageNotContaining(TOKEN);
        assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                CONNECTOR + "|Microsoft Teams endpoint returned HTTP error 429|1",
                DINGTALK + "|{\"errcode\":410100}|{\"errcode\":0}",
                WECOM + "|{\"errcode\":45009}|{\"errcode\":0}",
                FEISHU + "|{\"code\":11232}|{\"code\":0}"
            })
    void aRateLimitWithStatus200IsRetried(String path, String limit, String success) throws Exception {
        answer(200, limit);
        answer(200, success);

        post(path, "down");

        assertThat(requests).hasSize(2);
    }

    @Test
    void aRetryWaitsAsLongAsTheServiceAsks() throws Exception {
        answers.add(new Answer(429, "", Map.of("Retry-After", "1")));
        answer(200, "ok");

        post(SLACK, "down");

        assertThat(Duration.ofNanos(
                        requests.getLast().nanos() - requests.getFirst().nanos()))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aRetryAfterInTheFarFutureFailsAtOnce() {
        answers.add(new Answer(503, "", Map.of("Retry-After", "Fri, 01 Jan 2100 00:00:00 GMT")));

        assertThatIOException().isThrownBy(() -> post(SLACK, "down")).withMessageContaining("503");
        assertThat(requests).hasSize(1);
    }

    @Test
    void theProxyGetsTheRequestAndItsLogin() throws Exception {
        answers.add(new Answer(407, "", Map.of("Proxy-Authenticate", "Basic realm=\"office\"")));
        answer(200, "");

        post("http://chat.invalid/hook", "<down>", Map.of("http_proxy", "http://ann:p%40ss@" + address()));

        assertThat(requests.getLast().target()).isEqualTo("http://chat.invalid/hook");
        assertThat(requests.getLast().proxyLogin()).isEqualTo("Basic YW5uOnBAc3M=");
        assertThat(requests.getLast().body().path("text").asString()).isEqualTo("<down>");
    }

    @ParameterizedTest
    @CsvSource({
        "https://chat.example.org/, '', 1",
        "http://chat.example.org/, '', 2",
        "http://127.0.0.1/, '', 0",
        "https://chat.example.org/, 'other, .Example.org', 0",
        "http://example.org/, example.org, 0",
        "https://badexample.org/, example.org, 1",
        "https://example.org:8443/, example.org:8443, 0",
        "https://10.1.2.3/, 10.0.0.0/8, 0",
        "https://11.1.2.3/, '10.0.0.0/8,fd00::/8', 1",
        "https://example.org/, 10.0.0.0/8, 1",
        "https://example.org/, *, 0"
    })
    void variablesComeBeforeTheSystemsProxy(URI url, String exempt, int proxyPort) throws IOException {
        ProxySelector system = ProxySelector.of(new InetSocketAddress("127.0.0.1", 2));

        Proxy proxy = new HttpProxies(Map.of("HTTPS_PROXY", "127.0.0.1:1", "no_proxy", exempt), system)
                .routeTo(url)
                .proxy();

        assertThat(proxy.address() instanceof InetSocketAddress at ? at.getPort() : 0)
                .isEqualTo(proxyPort);
    }

    @Test
    void anUnusableProxyIsNamedWithoutItsPassword() {
        assertThatIOException()
                .isThrownBy(
                        () -> post("http://chat.invalid/", "down", Map.of("http_proxy", "ftp://ann:secret@127.0.0.1")))
                .withMessage("http_proxy must be http://host:port or socks5://host:port");
    }
}
