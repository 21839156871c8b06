#!/usr/bin/env bash
# redis-dump 0.1.10 of npm with Redis 8.0.6. A shop has a stream of events and three prices. It makes a backup, and restores it with redis-cli.
# Expected: the tool is older than streams, so it leaves the stream out or reports an error. The prices stay the same.
# Found: each key that comes after the stream in the alphabet gets the value of the next key, and the last one gets the text "undefined". The tool reads
# no value for the stream, but still counts it when it pairs keys with values. It ends with exit code 0 and no warning.
. "$(dirname "$0")/lib/npm.bash"

packages redis-dump@0.1.10
server redis-8.0.6 24610
server redis-8.0.6 24611
cli 24610 XADD events '*' sold lamp >/dev/null
cli 24610 MSET price:car 20000 price:lamp 30 price:tea 4 >/dev/null

timeout 60 node "$work/node_modules/redis-dump/bin/cli/redis-dump" -h 127.0.0.1 -p 24610 >"$work/backup" 2>"$work/errors" || changed "the tool fails"
grep -qi -e stream -e events "$work/errors" && changed "the tool warns"
cli 24611 <"$work/backup" >/dev/null
prices() { cli "$1" MGET price:car price:lamp price:tea | paste -sd' '; }
echo "car, lamp and tea cost $(prices 24610). After the restore they cost $(prices 24611)"
[ "$(prices 24611)" = "30 4 undefined" ] || changed "the values are not those of the next keys"
as_found "one stream shifts the values of all later keys"
