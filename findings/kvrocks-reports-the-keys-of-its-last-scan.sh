#!/usr/bin/env bash
# Kvrocks 2.14.0 from conda-forge, which needs micromamba. A client writes 50 keys and asks how many there are, as tools do before they call a server empty.
# Expected: DBSIZE and the keyspace line of INFO say 50, or the server refuses the question.
# Found: both say 0, in the words of Redis. They give the result of the last DBSIZE SCAN, so they still say 50 after all keys are deleted.
. "$(dirname "$0")/lib/servers.bash"

command -v micromamba >/dev/null || not_tried "micromamba is missing"
root=$cache/kvrocks-2.14.0 port=25417
[ -e "$root/bin/kvrocks" ] || micromamba create -q -y -p "$root" -c conda-forge kvrocks=2.14.0 redis-server >/dev/null || not_tried "Kvrocks could not be installed"
ask() { "$root/bin/redis-cli" -p $port "$@" | tr -d '\r'; }
counts() { echo "$(ask dbsize) $(ask info keyspace | sed -n 's/^db0:keys=\([0-9]*\).*/\1/p')"; }
"$root/bin/kvrocks" --port $port --bind 127.0.0.1 --dir "$work" --log-dir "$work" & pid[$port]=$!
await 20 "ask ping | grep -q PONG"

for i in $(seq 50); do echo "SET key$i value"; done | ask >/dev/null
written=$(counts)
ask dbsize scan >/dev/null
await 20 '[ "$(ask dbsize)" = 50 ]'
ask del $(seq -f 'key%g' 50) >/dev/null
deleted=$(counts)
echo "DBSIZE and INFO with 50 keys: $written; with none: $deleted"
[ "$written" = "0 0" ] && [ "$deleted" = "50 50" ] || changed "the counts follow the keys"
as_found "a server with 50 keys reported 0, and an empty one reported 50"
