#!/usr/bin/env bash
# redis_exporter 1.86.0 with Redis 8.0.6. A consumer group has read 5 of 500 orders, and Prometheus has an alarm on redis_stream_group_lag. Then a customer cancels
# one of the unread orders, and the shop deletes it with XDEL.
# Expected: a lag of about 495, or no value. Redis answers with nil for a lag that it cannot calculate after such a deletion.
# Found: the exporter reports a lag of 0, so the alarm ends while 494 orders wait. Its log says nothing about it.
. "$(dirname "$0")/lib/servers.bash"

exporter=$cache/redis-exporter-1.86.0/files/usr/bin/prometheus-redis-exporter
[ -x "$exporter" ] || unpack sid "$cache/redis-exporter-1.86.0" prometheus-redis-exporter=1.86.0-1
server redis-8.0.6 24981
for order in {1..500}; do echo "XADD orders $order-0 item tea"; done | cli 24981 >/dev/null
cli 24981 XGROUP CREATE orders billing 0 >/dev/null
cli 24981 XREADGROUP GROUP billing worker COUNT 5 STREAMS orders '>' >/dev/null

(exec 3<>/dev/tcp/127.0.0.1/24980) 2>/dev/null && not_tried "port 24980 is in use"
"$exporter" -redis.addr redis://127.0.0.1:24981 -web.listen-address 127.0.0.1:24980 -check-single-streams orders 2>"$work/exporter" & pid[24980]=$!
lag() { exec 3<>/dev/tcp/127.0.0.1/24980; printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3; awk '/^redis_stream_group_lag/ { print $2 }' <&3; exec 3>&-; }
await 20 '[ "$(lag)" = 495 ]'
cli 24981 XDEL orders 100-0 >/dev/null
waiting=$(cli 24981 XRANGE orders '(5-0' + | grep -c tea) reported=$(lag)
echo "before the deletion: a lag of 495. After it: $waiting orders wait, and the exporter reports a lag of $reported"
[ "$reported" = 0 ] || changed "it no longer reports 0"
as_found "an unknown lag is reported as none"
