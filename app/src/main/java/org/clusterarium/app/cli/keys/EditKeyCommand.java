package org.clusterarium.app.cli.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.engine.session.ConnectionRequest;
import org.clusterarium.app.engine.storage.Json;
import org.clusterarium.app.engine.storage.OwnerOnly;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.embeddednode.driver.BusyFiles;
import org.clusterarium.model.deployment.ConnectionMode;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyProblem;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.InputLimit;
import org.clusterarium.model.text.ShellText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code cluster edit-key}. */
@Command(
        name = "edit-key",
        description = {
            "Changes, renames or deletes a key. It asks first, and then prints how to undo it.",
            "To undo --delete and --set, you need --copy."
        })
public final class EditKeyCommand extends KeyCommand {
    @Mixin
    private final KeyArguments key = new KeyArguments();

    @ArgGroup(multiplicity = "1")
    @SuppressWarnings("NullAway.Init")
    private Changes changes;

    @Option(names = "--copy", paramLabel = "FILE", description = "Save in this new file what is deleted or replaced.")
    private Optional<Path> copy = Optional.empty();

    @Option(names = "--yes", description = "Do it without asking.")
    private boolean yes;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    /** The options that choose the change. Exactly one must be given. */
    static final class Changes {
        @Option(names = "--expire", paramLabel = "SECONDS", description = "Let the key expire after this time.")
        private @Nullable Long expire;

        @Option(names = "--persist", description = "Let the key never expire.")
        private boolean persist;

        @Option(
                names = "--rename",
                paramLabel = "NAME",
                description = "Rename the key. In a cluster, both names must belong to the same slot.")
        private @Nullable String name;

        @Option(names = "--delete", description = "Delete the key, or only the element of --element.")
        private boolean delete;

        @Option(
                names = "--set",
                paramLabel = "FILE",
                description =
                        "Replace a string, or the element of --element, with a file. /dev/stdin is the standard input.")
        private @Nullable Path value;

        @Option(names = "--restore", paramLabel = "FILE", description = "Bring back a key from a file of --copy.")
        private @Nullable Path copy;
    }

    @Override
    protected int run() throws IOException {
        if (changes.expire != null && changes.expire < 1) {
            throw usageError("--expire needs at least 1 second. --persist lets a key never expire.");
        }
        if (key.element.isPresent() && !changes.delete && changes.value == null) {
            throw usageError("--element works only with --delete and --set. The other options change the whole key.");
        }
        ConnectionRequest request = request(requireOneSeed(key.seeds()));
        KeyService service = service(request, ConnectionMode.OPERATE, confirmation.name);
        KeyDetails details = await(service.describe(key.id()));

        if (details.facts().isEmpty() && changes.copy == null) {
            return console.failed(words.missing(details));
        }
        KeyChange change = change(service, details);
        boolean isLost = copy.isEmpty()
                && (change instanceof KeyChange.Delete
                        || change instanceof KeyChange.Put put && put.before().isPresent());
        String question = verb(change) + " " + key.id().name() + " on "
                + details.node().hostAndPort() + "? " + (isLost ? "Only --copy would let you undo it. " : "")
                + "Type yes: ";
        if (!yes && !console.isConfirmed(question)) {
            return console.failed("Nothing was changed. --yes changes it without asking.");
        }
        if (copy.filter(Files::exists).isPresent()) {
            return console.failed("There is already a file " + copy.get() + ".");
        }
        KeyChange.Done done = apply(service, change);
        String text = words.done(change, done);
        Optional<String> undo = done.undo()
                .flatMap(undoChange -> undoOption(undoChange, copy, details))
                .map(undoOption -> "clusterarium cluster edit-key " + serverArguments(request) + " "
                        + quoted(done.key().name())
                        + (done.key().database() == 0
                                ? ""
                                : " --database " + done.key().database()) + " " + undoOption);
        console.printResult(() -> new Document(true, done.key().name(), text, undo), () -> {
            console.println(text);
            undo.ifPresent(
                    command -> console.println("To undo it, run with the same options for the connection: " + command));
        });
        return 0;
    }

    private static String verb(KeyChange change) {
        return switch (change) {
            case KeyChange.Delete delete -> "Delete";
            case KeyChange.Rename rename -> "Rename";
            case KeyChange.Restore restore -> "Restore";
            case KeyChange.Expire _, KeyChange.ExpireAt _, KeyChange.Put _ -> "Change";
        };
    }

    /** Applies the change and saves the copy, if one was requested. If the copy cannot be saved, the change is undone. */
    private KeyChange.Done apply(KeyService service, KeyChange change) throws IOException {

        if (copy.isPresent()) {
            // create the file first, so that an unwritable folder fails before the change
            OwnerOnly.create(copy.get());
        }
        boolean isSaved = false;
        try {
            KeyChange.Done done = await(service.change(key.id(), change));
            if (copy.isPresent() && done.undo().isPresent()) {
                save(service, copy.get(), done.key(), done.undo().get());
                isSaved = true;
            }
            return done;
        } finally {
            // an empty file would block the next attempt
            if (copy.filter(Files::exists).isPresent() && !isSaved) {
                BusyFiles.delete(copy.get());
            }
        }
    }

    private static void save(KeyService service, Path file, KeyId key, KeyChange undoChange) throws IOException {
        try {
            if (undoChange instanceof KeyChange.Restore restore) {
                Files.writeString(
                        file,
                        Json.write(new Copy(
                                restore.expiresAtMillis(),
                                restore.dump().bytes(),
                                Optional.of(true).filter(any -> restore.isBlessed()))));
            } else if (undoChange instanceof KeyChange.Put put && put.after().isPresent()) {
                Files.write(file, put.after().get().bytes());
            } else {
                BusyFiles.delete(file);
            }
        } catch (IOException notSaved) {
            await(service.change(key, undoChange));
            throw notSaved;
        }
    }

    private String serverArguments(ConnectionRequest request) {
        return request.saved().isPresent()
                ? "--connection " + quoted(request.saved().get())
                : request.settings()
                        .kubernetes()
                        .map(target -> "--context " + quoted(target.context()) + " --namespace "
                                + quoted(target.namespace()) + (target.secrets().isEmpty() ? " " : " --read-secrets ")
                                + quoted(target.name()))
                        .orElseGet(() -> request.seeds().getFirst().hostAndPort());
    }

    private String quoted(String word) {
        return ShellText.quoted(word, environment.system());
    }

    /** The option of the command that undoes a change; empty if a copy is needed and missing. */
    private Optional<String> undoOption(KeyChange undoChange, Optional<Path> copy, KeyDetails before) {
        Optional<String> file = copy.map(path -> quoted(path.toString()));
        return switch (undoChange) {
            case KeyChange.Expire expire -> Optional.of("--persist");
            case KeyChange.ExpireAt expire ->
                before.facts()
                        .map(KeyDetails.Facts::ttlMillis)
                        .map(left -> "--expire " + Math.max(1, TimeUnit.MILLISECONDS.toSeconds(left.orElse(0))));
            case KeyChange.Rename rename -> Optional.of("--rename " + quoted(rename.name()));
            case KeyChange.Delete delete -> Optional.of("--delete");
            case KeyChange.Restore restore -> file.map(name -> "--restore " + name);
            case KeyChange.Put put -> {
                String element = put.name().isEmpty() ? "" : " --element " + quoted(put.name());
                yield put.after().isEmpty()
                        ? Optional.of("--delete" + element)
                        : file.map(name -> "--set " + name + element);
            }
        };
    }

    record Document(boolean ok, String key, String text, Optional<String> undo) {}

    /** The file of {@code --copy} for a whole key. */
    record Copy(long expiresAtMillis, byte @Nullable [] dump, Optional<Boolean> blessed) {}

    private KeyChange change(KeyService service, KeyDetails details) throws IOException {
        if (changes.name != null) {
            return new KeyChange.Rename(changes.name);
        } else if (changes.value != null) {
            return put(service, details, Optional.of(TextFiles.bytes(changes.value, InputLimit.VALUE_FILE)));
        } else if (changes.copy != null) {
            return restored(changes.copy);
        } else if (changes.delete) {
            return key.element.isEmpty()
                    ? new KeyChange.Delete(copy.isEmpty())
                    : put(service, details, Optional.empty());
        }
        return new KeyChange.Expire(TimeUnit.SECONDS.toMillis(
                changes.persist || changes.expire == null ? KeyChange.NEVER : changes.expire));
    }

    private static KeyChange restored(Path file) throws IOException {
        Optional<Copy> saved = Json.read(file, InputLimit.KEY_COPY, Copy.class);
        byte[] dump = saved.map(Copy::dump).orElse(null);
        if (dump == null) {
            throw new IOException(file
                    + " is not a copy of a whole key. If it is a copy from --set or --element, use --set with it.");
        }
        return new KeyChange.Restore(
                new NodeReply.Text(dump),
                saved.get().expiresAtMillis(),
                saved.get().blessed().orElse(false));
    }

    private KeyChange put(KeyService service, KeyDetails details, Optional<byte[]> value) {
        KeyType type = details.facts().orElseThrow().type();
        if (key.element.isEmpty() && type != KeyType.STRING) {
            throw new KeyRefusedException(KeyProblem.OTHER_TYPE);
        }
        String name = key.element.orElse("");
        Optional<NodeReply.Text> before = await(service.element(details, name))
                .map(KeyContent.Element::value)
                .map(KeyContent.Value::stored);
        return new KeyChange.Put(type, name, before, value.map(NodeReply.Text::new), KeyChange.NEVER);
    }
}
