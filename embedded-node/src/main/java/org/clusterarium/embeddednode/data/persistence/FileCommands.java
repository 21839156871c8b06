package org.clusterarium.embeddednode.data.persistence;

import static org.clusterarium.embeddednode.data.command.CommandList.command;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.clusterarium.embeddednode.core.Client;
import org.clusterarium.embeddednode.core.CommandCall;
import org.clusterarium.embeddednode.core.CommandSpec;
import org.clusterarium.embeddednode.core.NodeEnvironment;

/** SAVE, BGSAVE, LASTSAVE, BGREWRITEAOF and SHUTDOWN ({@code rdb.c}, {@code aof.c}). */
final class FileCommands {
    private final NodeEnvironment node;
    private final ImageProducer images;
    private final RdbSaver saver;
    private final AppendOnlyFile aof;
    private final Shutdown shutdown;

    FileCommands(NodeEnvironment node, ImageProducer images, RdbSaver saver, AppendOnlyFile aof, Shutdown shutdown) {
        this.node = node;
        this.images = images;
        this.saver = saver;
        this.aof = aof;
        this.shutdown = shutdown;
    }

    List<CommandSpec> specs() {
        return List.of(
                command("save", this::save),
                command("bgsave", this::backgroundSave),
                command("lastsave", call -> call.reply().integer(saver.lastSaveSeconds())),
                command("bgrewriteaof", this::rewriteAof),
                command("shutdown", shutdown::command));
    }

    private void save(CommandCall call) {
        if (images.isBusyWith(ImageProducer.Purpose.RDB)) {
            call.reply().error("ERR Background save already in progress");
            return;
        }
        if (images.isBusy()) {
            aof.schedule();
        }
        Client client = call.client();
        node.clients().block(client);
        saver.saveSynchronously(failure -> {
            client.reply().okOrError(failure);
            node.clients().unblock(client);
        });
    }

    private void backgroundSave(CommandCall call) {
        boolean schedule = call.args().length == 2
                && new String(call.args()[1], StandardCharsets.UTF_8).equalsIgnoreCase("schedule");
        if (call.args().length > 1 && !schedule) {
            call.reply().error("ERR syntax error");
        } else if (images.isBusyWith(ImageProducer.Purpose.RDB)) {
            call.reply().error("ERR Background save already in progress");
        } else if (call.inTransaction() || images.isBusy() && schedule) {
            saver.schedule();
            call.reply().simple("Background saving scheduled");
        } else if (images.isBusy()) {
            call.reply()
                    .error("ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE SCHEDULE in"
                            + " order to schedule a BGSAVE whenever possible.");
        } else {
            saver.saveInBackground();
            call.reply().simple("Background saving started");
        }
    }

    private void rewriteAof(CommandCall call) {
        if (images.isBusyWith(ImageProducer.Purpose.AOF)) {
            call.reply().error("ERR Background append only file rewriting already in progress");
        } else if (call.inTransaction()) {
            aof.schedule();
            call.reply().simple("Background append only file rewriting scheduled");
        } else {
            boolean started = aof.rewriteOrSchedule();
            call.reply().simple("Background append only file rewriting " + (started ? "started" : "scheduled"));
        }
    }
}
