#!/usr/bin/env bash
# redis-replicator 3.11.0 with Redis 8.0.6. A program follows a master with this library, to keep a copy up to date. A shop stores its best sellers with ZRANGESTORE
# (Redis 6.2) and its nearest branches with GEORADIUS ... STORE (Redis 3.2).
# Expected: an event for each write, as for the far newer HSETEX, or a call of the exception listener.
# Found: neither listener hears of these two writes, so a copy lacks their keys. The library only logs a warning, and goes on.
. "$(dirname "$0")/lib/clients.bash"

client com.moilioncircle:redis-replicator:3.11.0 org.slf4j:slf4j-simple:2.0.17
server redis-8.0.6 24975
cli 24975 ZADD sales 5 tea 9 cake >/dev/null
cli 24975 GEOADD branches 13.4 52.5 north >/dev/null

cat >"$work/Follow.java" <<'END'
import com.moilioncircle.redis.replicator.*;
import com.moilioncircle.redis.replicator.cmd.Command;
import com.moilioncircle.redis.replicator.cmd.impl.*;
import com.moilioncircle.redis.replicator.event.PreCommandSyncEvent;
import java.io.*;
import java.net.Socket;

public class Follow {
    public static void main(String[] none) throws Exception {
        Socket shop = new Socket("127.0.0.1", 24975);
        String writes = "ZRANGESTORE best sales 0 0 REV\r\nGEORADIUS branches 13.4 52.5 5 km STORE near\r\nHSETEX cart EX 600 FIELDS 1 tea 2\r\n";
        Replicator source = new RedisReplicator("redis://127.0.0.1:24975");
        source.addExceptionListener((replicator, failure, event) -> System.out.println("exception " + failure));
        source.addEventListener((replicator, event) -> {
            try {
                if (event instanceof PreCommandSyncEvent) shop.getOutputStream().write(writes.getBytes());
                if (event instanceof Command && !(event instanceof PingCommand || event instanceof SelectCommand)) {
                    System.out.println("event " + event.getClass().getSimpleName());
                }
                if (event instanceof HSetExCommand) replicator.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        source.open();
    }
}
END
program redis-replicator-3.11.0 "$work/Follow.java"
[ "$(cli 24975 EXISTS best near cart)" = 3 ] || not_tried "the master did not take the three writes"
[ "$(cat "$work/said")" = "event HSetExCommand" ] || changed "the listeners hear more"
as_found "of three writes, the listeners hear only of the last"
