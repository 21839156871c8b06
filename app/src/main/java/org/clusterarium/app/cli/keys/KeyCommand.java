package org.clusterarium.app.cli.keys;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.cli.base.ServerCommand;
import org.clusterarium.app.cli.base.TableReport;
import org.clusterarium.app.cli.base.Terminal;
import org.clusterarium.app.engine.key.KeyWork;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.session.Session;
import org.clusterarium.app.launch.SafeStop;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.SeedText;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeySearch;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.topology.ClusterTopology;
import org.clusterarium.model.topology.NodeAddress;
import org.clusterarium.views.words.KeyWords;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base of the commands for single keys. */
public abstract class KeyCommand extends ServerCommand {
    final KeyWords words = new KeyWords(Locale.ENGLISH);

    final KeyService service(ConnectionRequest request, ConnectionMode mode, String confirmation) throws IOException {
        Session session = connect(request, mode, confirmation);
        ClusterTopology topology = session.topology();
        return new KeyWork(session.gateway().onKeys(), () -> topology);
    }

    @Override
    protected final boolean selectsDatabase() {
        return true;
    }

    @Override
    protected final int fail(Throwable failure) {
        return failure instanceof KeyRefusedException refused
                ? console.failed(words.problem(refused))
                : super.fail(failure);
    }

    /**
     * Waits for the result.
     *
     * @throws KeyRefusedException if the work failed with this exception
     */
    static <T> T await(CompletionStage<T> work) {
        try {
            return work.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Failures.cause(e) instanceof KeyRefusedException refused ? refused : e;
        }
    }

    /** The arguments that name a key: seed nodes, key name, database and element. */
    static final class KeyArguments {
        @Parameters(
                paramLabel = "[HOST:PORT] KEY",
                arity = "1..*",
                description = {
                    "A node of the deployment, then the key.",
                    "In quotes, \\x stands for a byte, as in redis-cli: \"\\\"\\xac\\xed\\\"\""
                })
        @SuppressWarnings("NullAway.Init")
        private List<String> words;

        @Option(
                names = "--database",
                paramLabel = "NUMBER",
                description = "Database of the key (default: that of the address, or 0).")
        private @Nullable Integer database;

        @Option(
                names = "--element",
                paramLabel = "NAME",
                description = "Only this field of a hash, member of a set, or index in a list.")
        Optional<String> element = Optional.empty();

        KeyId id() {
            return new KeyId(words.getLast(), database == null ? SeedText.database(seeds()) : database);
        }

        List<String> seeds() {
            return words.subList(0, words.size() - 1);
        }
    }

    /** {@code cluster key}. */
    @Command(
            name = "key",
            description = {
                "Shows where a key is, its type, size, expiry and encoding.",
                "Values are not read unless you ask for them, because they can be personal data."
            })
    public static final class Show extends KeyCommand {
        /** Maximum number of characters printed per value. A longer value would fill the terminal. */
        private static final int MAX_VALUE_LENGTH = 2_000;

        @Mixin
        private final KeyArguments key = new KeyArguments();

        @Option(names = "--show", description = "Also read and show the first elements.")
        private boolean isShown;

        @Override
        protected int run() throws IOException {
            KeyService service = service(request(requireOneSeed(key.seeds())), ConnectionMode.OBSERVE, "");
            KeyDetails details = await(service.describe(key.id()));
            if (details.facts().isEmpty()) {
                console.printResult(
                        () -> Document.of(details, List.of()), () -> console.println(words.missing(details)));
                return 1;
            }
            KeyType type = details.facts().get().type();
            KeyContent content = isShown ? content(service, details, key.element) : new KeyContent(List.of());
            console.printResult(() -> Document.of(details, content.elements()), () -> {
                console.println(details.key().name());
                print(words.facts(details));
                if (isShown) {
                    console.println("");
                    print(type, content);
                }
            });
            if (!isShown && !console.json()) {
                console.note("--show also reads the first elements.");
            }
            return 0;
        }

        private static KeyContent content(KeyService service, KeyDetails details, Optional<String> element) {
            return element.isEmpty()
                    ? await(service.read(details))
                    : new KeyContent(await(service.element(details, element.get())).stream()
                            .toList());
        }

        private void print(Map<String, String> rows) {
            int width = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
            rows.forEach((name, text) -> console.println(name + " ".repeat(width + 2 - name.length()) + text));
        }

        private void print(KeyType type, KeyContent content) {
            if (!content.elements().isEmpty()) {
                console.println(words.first(type, content) + ":");
            }
            for (KeyContent.Element element : content.elements()) {
                boolean hasName = type.hasNamedValues();
                String value = element.value().text();
                String shown = value.length() <= MAX_VALUE_LENGTH
                        ? value
                        : value.substring(0, MAX_VALUE_LENGTH) + "… (--json shows more)";
                console.println((hasName ? element.name() + "  " : "") + shown);
                words.storedBytes(element.value()).ifPresent(bytes -> console.println("  " + bytes));
            }
            String gap = words.gap(type, content);
            if (!gap.isEmpty()) {
                console.println(gap);
            }
        }
    }

    record Document(
            String key,
            int database,
            boolean exists,
            NodeAddress node,
            OptionalInt slot,
            @JsonUnwrapped @Nullable Facts facts,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Element> elements) {
        static Document of(KeyDetails key, List<KeyContent.Element> shown) {
            Optional<Facts> facts = key.facts()
                    .map(known -> new Facts(
                            known.typeName(), known.bytes(), known.size(), known.encoding(), known.ttlMillis()));
            List<Element> elements = shown.stream()
                    .map(one -> new Element(
                            one.name(),
                            one.value().text(),
                            one.value().storedBytes(),
                            one.value().isWhole(),
                            one.value().forms()))
                    .toList();
            return new Document(
                    key.key().name(),
                    key.key().database(),
                    facts.isPresent(),
                    key.node(),
                    key.slot(),
                    facts.orElse(null),
                    elements);
        }
    }

    record Facts(String type, long bytes, long size, String encoding, OptionalLong ttlMillis) {}

    record Element(
            String name, String value, Optional<String> stored, boolean isWhole, List<? extends Enum<?>> forms) {}

    /** {@code cluster keys}. */
    @Command(
            name = "keys",
            description = {
                "Finds keys by name on all masters.",
                "It is slow on purpose, so that clients do not notice it. Ctrl-C ends it and shows what was found."
            })
    public static final class Find extends KeyCommand implements KeySearch.Listener {
        private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

        @Mixin
        private final Seeds seeds = new Seeds();

        @Option(
                names = "--match",
                paramLabel = "PATTERN",
                defaultValue = "*",
                description = "Names to look for (default all). * stands for any text: \"cart:*\"")
        private String pattern = "";

        @Option(
                names = "--slot",
                paramLabel = "NUMBER",
                description = "Instead, show the keys of a slot with their sizes.")
        private @Nullable Integer slot;

        @Option(
                names = "--limit",
                paramLabel = "NUMBER",
                defaultValue = "100",
                description = "Stop after this many keys (default 100).")
        private int maxKeys;

        @Option(
                names = "--database",
                paramLabel = "NUMBER",
                description = "Database of the keys (default: that of the address, or 0).")
        private @Nullable Integer database;

        @Option(
                names = "--rate",
                paramLabel = "NUMBER",
                defaultValue = "" + KeySearch.GENTLE_RATE,
                description = "SCAN commands per second on each master (default 15). Each reads about 1,000 keys.")
        private int rate;

        @Mixin
        private final TableReport table = new TableReport();

        private final List<KeySearch.Match> found = new ArrayList<>();
        private long lastProgressNanos;
        private long seen;
        private long all;
        private volatile boolean isStopped;

        private KeySearch search() {
            return new KeySearch(
                    pattern,
                    slot == null ? OptionalInt.empty() : OptionalInt.of(slot),
                    database == null ? SeedText.database(seeds.all) : database,
                    maxKeys,
                    rate,
                    slot != null);
        }

        /** Returns 1 if nothing was found, or the search did not reach its end. */
        @Override
        protected int run() throws IOException {
            if (maxKeys < 1 || rate < 1) {
                throw usageError("--limit and --rate must be at least 1.");
            }
            ConnectionRequest request = request(seeds.all);
            table.validate(this);
            KeyService service = service(request, ConnectionMode.OBSERVE, "");
            lastProgressNanos = System.nanoTime();
            try (SafeStop ignored = new SafeStop(() -> isStopped = true, "Stopped. Nothing was changed.")) {
                Optional<KeyRefusedException> gap = Optional.empty();
                try {
                    await(service.search(search(), this));
                } catch (KeyRefusedException refused) {
                    gap = Optional.of(refused);
                }
                table.write(
                        console,
                        words.found(search(), found.size(), seen, all, !isStopped && gap.isEmpty()),
                        KeySearch.table(found),
                        List.of());
                // the keys of the other masters are still worth showing
                gap.map(words::problem).ifPresent(console::warn);
                return found.isEmpty() || isStopped || gap.isPresent() ? 1 : 0;
            }
        }

        @Override
        public void found(KeySearch.Match key) {
            found.add(key);
        }

        @Override
        public void reached(long seenNow, long allNow) {
            seen = seenNow;
            all = allNow;
            long now = System.nanoTime();
            if (now - lastProgressNanos > PROGRESS_INTERVAL_NANOS && Terminal.showsProgress()) {
                lastProgressNanos = now;
                console.note(
                        words.found(search(), found.size(), seen, all, true).detail());
            }
        }

        @Override
        public boolean isWanted() {
            return !isStopped;
        }
    }
}
