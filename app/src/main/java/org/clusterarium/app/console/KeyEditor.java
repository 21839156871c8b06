package org.clusterarium.app.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.clusterarium.app.storage.OwnerOnly;
import org.clusterarium.model.deployment.NodeReply;
import org.clusterarium.model.key.KeyChange;
import org.clusterarium.model.key.KeyContent;
import org.clusterarium.model.key.KeyDetails;
import org.clusterarium.model.key.KeyId;
import org.clusterarium.model.key.KeyProblem;
import org.clusterarium.model.key.KeyRefusedException;
import org.clusterarium.model.key.KeyService;
import org.clusterarium.model.keyspace.KeyType;
import org.clusterarium.model.text.ShellText;
import org.clusterarium.views.words.KeyWords;

/** {@code cluster edit-key}: changes a key, and tells the command that undoes it. */
final class KeyEditor {
    private static final String EXPIRY = "expiresAtMillis";
    private static final String DUMP = "dump";

    private final Jobs.Console console;
    private final KeyService desk;
    private final ConnectionRequest request;
    private final KeyWords words;

    KeyEditor(Jobs.Console console, KeyService desk, ConnectionRequest request, KeyWords words) {
        this.console = console;
        this.desk = desk;
        this.request = request;
        this.words = words;
    }

    int edit(KeyRequest.Edit wanted) throws IOException {
        KeyDetails details = KeyJob.await(desk.describe(wanted.key()));
        boolean isRestore = wanted.change() instanceof KeyRequest.Change.Restore;
        if (details.facts().isEmpty() && !isRestore) {
            return console.failed(words.missing(details));
        }
        KeyChange change = change(details, wanted);
        boolean isLost = wanted.copy().isEmpty()
                && (change instanceof KeyChange.Delete
                        || change instanceof KeyChange.Put put && put.before().isPresent());
        String question = verb(change) + " " + wanted.key().name() + " on "
                + details.node().hostAndPort() + "? " + (isLost ? "Only --copy would let you undo it. " : "")
                + "Type yes: ";
        if (!wanted.yes() && !console.isConfirmed(question)) {
            return console.failed("Nothing was changed. --yes changes it without asking.");
        }
        if (wanted.copy().filter(Files::exists).isPresent()) {
            return console.failed("There is already a file " + wanted.copy().get() + ".");
        }
        KeyChange.Done done = change(wanted, change);
        String text = words.done(change, done);
        Optional<String> undo = done.undo()
                .flatMap(back -> option(back, wanted.copy(), details))
                .map(option -> "clusterarium cluster edit-key " + place() + " "
                        + ShellText.quoted(done.key().name())
                        + (done.key().database() == 0
                                ? ""
                                : " --database " + done.key().database()) + " " + option);
        console.tell(
                () -> {
                    ObjectNode json = new ObjectMapper()
                            .createObjectNode()
                            .put("ok", true)
                            .put("key", done.key().name())
                            .put("text", text);
                    undo.ifPresent(command -> json.put("undo", command));
                    return json;
                },
                () -> {
                    console.out().println(text);
                    undo.ifPresent(command -> console.out().println("To undo it, run: " + command));
                });
        return 0;
    }

    private static String verb(KeyChange change) {
        return switch (change) {
            case KeyChange.Delete delete -> "Delete";
            case KeyChange.Rename rename -> "Rename";
            case KeyChange.Restore restore -> "Restore";
            default -> "Change";
        };
    }

    /** Without a copy where one is wanted, nothing stays changed. */
    private KeyChange.Done change(KeyRequest.Edit wanted, KeyChange change) throws IOException {
        Optional<Path> file = wanted.copy();
        if (file.isPresent()) {
            // so that a folder that cannot be written is found out before
            OwnerOnly.create(file.get());
        }
        try {
            KeyChange.Done done = KeyJob.await(desk.change(wanted.key(), change));
            if (file.isPresent() && done.undo().isPresent()) {
                save(file.get(), done.key(), done.undo().get());
            }
            return done;
        } catch (KeyRefusedException refused) {
            if (file.isPresent()) {
                Files.delete(file.get());
            }
            throw refused;
        }
    }

    private void save(Path file, KeyId key, KeyChange back) throws IOException {
        try {
            if (back instanceof KeyChange.Restore restore) {
                ObjectNode json = new ObjectMapper().createObjectNode().put(EXPIRY, restore.expiresAtMillis());
                Files.write(
                        file, json.put(DUMP, restore.dump().bytes()).toString().getBytes(StandardCharsets.UTF_8));
            } else if (back instanceof KeyChange.Put put && put.after().isPresent()) {
                Files.write(file, put.after().get().bytes());
            } else {
                Files.delete(file);
            }
        } catch (IOException notSaved) {
            KeyJob.await(desk.change(key, back));
            throw notSaved;
        }
    }

    private String place() {
        return request.saved().isPresent()
                ? "--connection " + ShellText.quoted(request.saved().get())
                : request.seeds().getFirst().hostAndPort();
    }

    /** Of the command that undoes it; empty if a copy is needed and missing. */
    private static Optional<String> option(KeyChange back, Optional<Path> copy, KeyDetails before) {
        Optional<String> file = copy.map(path -> ShellText.quoted(path.toString()));
        return switch (back) {
            case KeyChange.Expire expire -> Optional.of("--persist");
            case KeyChange.ExpireAt expire ->
                before.facts()
                        .map(KeyDetails.Facts::ttlMillis)
                        .map(left -> "--expire " + Math.max(1, TimeUnit.MILLISECONDS.toSeconds(left.orElse(0))));
            case KeyChange.Rename rename -> Optional.of("--rename " + ShellText.quoted(rename.name()));
            case KeyChange.Delete delete -> Optional.of("--delete");
            case KeyChange.Restore restore -> file.map(name -> "--restore " + name);
            case KeyChange.Put put -> {
                String element = put.name().isEmpty() ? "" : " --element " + ShellText.quoted(put.name());
                yield put.after().isEmpty()
                        ? Optional.of("--delete" + element)
                        : file.map(name -> "--set " + name + element);
            }
        };
    }

    private KeyChange change(KeyDetails details, KeyRequest.Edit wanted) throws IOException {
        return switch (wanted.change()) {
            case KeyRequest.Change.Expire expire -> new KeyChange.Expire(TimeUnit.SECONDS.toMillis(expire.seconds()));
            case KeyRequest.Change.Rename rename -> new KeyChange.Rename(rename.name());
            case KeyRequest.Change.Delete delete ->
                delete.element().isEmpty()
                        ? new KeyChange.Delete(wanted.copy().isEmpty())
                        : put(details, delete.element(), Optional.empty());
            case KeyRequest.Change.Set set -> put(details, set.element(), Optional.of(Files.readAllBytes(set.file())));
            case KeyRequest.Change.Restore restore -> restored(restore.file());
        };
    }

    private static KeyChange restored(Path file) throws IOException {
        JsonNode saved = new ObjectMapper().readTree(file.toFile());
        byte[] dump = saved.path(DUMP).binaryValue();
        if (dump == null) {
            throw new IOException(file
                    + " is not a copy of a whole key. If it is a copy from --set or --element, use --set with it.");
        }
        return new KeyChange.Restore(
                new NodeReply.Text(dump), saved.path(EXPIRY).asLong());
    }

    private KeyChange put(KeyDetails details, Optional<String> element, Optional<byte[]> value) {
        KeyType type = details.facts().orElseThrow().type();
        if (element.isEmpty() && type != KeyType.STRING) {
            throw new KeyRefusedException(KeyProblem.OTHER_TYPE);
        }
        String name = element.orElse("");
        Optional<NodeReply.Text> before = KeyJob.await(desk.element(details, name))
                .map(KeyContent.Element::value)
                .map(KeyContent.Value::stored);
        return new KeyChange.Put(type, name, before, value.map(NodeReply.Text::new), KeyChange.NEVER);
    }
}
