#!/usr/bin/env bash
# redis-py 8.1.0 with its default settings, and three Sentinels of Redis 8.6.3. The first Sentinel in the list is silent, as on a host without power. The
# master and the other two Sentinels are healthy. A new process stores an order.
# Expected: after one timeout of 5 seconds, the client asks the next Sentinel.
# Found: the order takes about a minute. The client asks the silent Sentinel eleven times, because its connections to Sentinels have the ten retries of an
# ordinary client. With sentinel_kwargs={"retry": Retry(NoBackoff(), 0)}, the order takes 5 seconds.
. "$(dirname "$0")/lib/servers.bash"
[ -e "$cache/redis-py-8.1.0" ] || python3 -m pip install --quiet --target "$cache/redis-py-8.1.0" redis==8.1.0 >"$work/pip" 2>&1 ||
  not_tried "redis-py cannot be had: $(tail -1 "$work/pip")"

server redis-8.6.3 31420
for port in 31421 31422 31423; do
  printf 'port %s\nbind 127.0.0.1\nsentinel monitor shop 127.0.0.1 31420 2\n' $port >"$work/$port.conf"
  "$cache/redis-8.6.3/sentinel" "$work/$port.conf" >/dev/null 2>&1 & pid[$port]=$!
  await 20 "cli $port ping | grep -q PONG"
done
kill -STOP "${pid[31421]}"

read -r usual without < <(PYTHONPATH=$cache/redis-py-8.1.0 timeout 150 python3 - <<'END'
import time
from redis.backoff import NoBackoff
from redis.retry import Retry
from redis.sentinel import Sentinel

def seconds(**settings):
    start = time.monotonic()
    Sentinel([("127.0.0.1", port) for port in (31421, 31422, 31423)], **settings).master_for("shop").set("order", "lamp")
    return round(time.monotonic() - start)

print(seconds(), seconds(sentinel_kwargs={"retry": Retry(NoBackoff(), 0)}))
END
) || not_tried "the order was not stored"
echo "the order took $usual s with the default settings, and $without s without retries"
[ "$usual" -ge 50 ] || changed "the client asks the next Sentinel sooner"
as_found "one silent Sentinel of three delays a write by $usual s"
