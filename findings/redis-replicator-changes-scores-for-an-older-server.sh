#!/usr/bin/env bash
# redis-replicator 3.11.0 with Redis 8.0.6. A forum pins a post with the score Double.MAX_VALUE. A migration converts the keys to RDB version 9, which Redis 5 and 6
# read, with the library's DumpRdbVisitor.
# Expected: the same scores, or an error. Version 9 can hold every double.
# Found: the pinned post gets the score 1.8e70 in place of 1.8e308, and falls behind one with 1e100. A score of 1e-70 becomes 0. Nothing is logged.
. "$(dirname "$0")/lib/clients.bash"

client com.moilioncircle:redis-replicator:3.11.0 org.slf4j:slf4j-simple:2.0.17
server redis-8.0.6 24971
server redis-8.0.6 24972
scores=(1.7976931348623157e308 1e100 1e-70)
for score in "${scores[@]}"; do cli 24971 ZADD "posts:$score" "$score" post >/dev/null; done

cat >"$work/Convert.java" <<'END'
import com.moilioncircle.redis.replicator.*;
import com.moilioncircle.redis.replicator.event.PostRdbSyncEvent;
import com.moilioncircle.redis.replicator.rdb.dump.DumpRdbVisitor;
import com.moilioncircle.redis.replicator.rdb.dump.datatype.DumpKeyValuePair;
import java.io.*;
import java.nio.file.*;

public class Convert {
    public static void main(String[] folder) throws Exception {
        Replicator source = new RedisReplicator("redis://127.0.0.1:24971");
        source.setRdbVisitor(new DumpRdbVisitor(source, 9));
        source.addEventListener((replicator, event) -> {
            try {
                if (event instanceof DumpKeyValuePair key) Files.write(Path.of(folder[0], new String(key.getKey())), key.getValue());
                if (event instanceof PostRdbSyncEvent) replicator.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        source.open();
    }
}
END
program redis-replicator-3.11.0 "$work/Convert.java" "$work"
grep -E 'WARN|ERROR' "$work/errors" && changed "the library complains"
copied=()
for score in "${scores[@]}"; do
  [ "$(cli 24972 -x RESTORE "posts:$score" 0 <"$work/posts:$score")" = OK ] || changed "the server refuses the key with $score"
  copied+=("$(cli 24972 ZSCORE "posts:$score" post)")
  echo "$score becomes ${copied[-1]}"
done
[[ ${copied[0]} == 1.79*e+70 && ${copied[1]} == 1e+100 && ${copied[2]} == 0 ]] || changed "the scores are others"
as_found "the highest score is no longer the highest"
