# Servers in pinned versions, for findings about them. They come from Debian's packages, are unpacked but not installed, listen on 127.0.0.1 only, and
# end with the script.
. "$(dirname "${BASH_SOURCE[0]}")/common.bash"

# package NAME: suite, package with its version, and the name its programs begin with
package() {
  case $1 in
    valkey-9.1.2) echo sid valkey-tools=9.1.2-1 valkey ;;
    valkey-8.1.1) echo trixie valkey-tools=8.1.1+dfsg1-3+deb13u3 valkey ;;
    redis-8.6.3) echo experimental+sid redis-tools=5:8.6.3-1 redis ;;
    redis-8.0.6) echo sid redis-tools=5:8.0.6-3 redis ;;
    redis-7.0.15) echo bookworm redis-tools=5:7.0.15-1~deb12u7 redis ;;
    *) not_tried "no package is known for $1" ;;
  esac
}

# unpack [--complete|--source] SUITE[+SUITE…] FOLDER PACKAGE…: puts the files of these packages into FOLDER/files, if --complete with all that they depend on
unpack() {
  local get=(download) kind=deb
  [ "$1" = --source ] && { get=(source --download-only) kind=deb-src; shift; }
  [ "$1" = --complete ] && { get=(install --download-only --no-install-recommends -y -o Dir::State::status=/dev/null -o "Dir::Cache::archives=$3"); shift; }
  local suite=$1 root=$2 mirror state=$cache/apt${kind#deb}-$1 p; shift 2
  mirror=$(grep -hEo 'https?://[^ ]+/debian/?( |$)' /etc/apt/sources.list /etc/apt/sources.list.d/* 2>/dev/null | grep -v security | head -1 | tr -d ' ')
  [ -n "$mirror" ] || not_tried "this system has no mirror of Debian's packages"
  mkdir -p "$state/lists/partial" "$state/archives/partial" "$root/partial"
  for p in ${suite//+/ }; do echo "$kind [signed-by=$(ls /usr/share/keyrings/debian-archive-keyring.* | head -1)] $mirror $p main"; done >"$state/sources.list"
  local options=(-qq -o "Dir::Etc::sourcelist=$state/sources.list" -o Dir::Etc::sourceparts=/dev/null -o "Dir::State::Lists=$state/lists" -o "Dir::Cache=$state" -o APT::Sandbox::User=root)
  [ -e "$state/updated" ] || { apt-get "${options[@]}" update && touch "$state/updated"; } || not_tried "the lists of $suite could not be read"
  (cd "$root" && apt-get "${options[@]}" "${get[@]}" "$@") || not_tried "$1 is no longer served"
  [ $kind = deb ] || { mkdir -p "$root/files"; tar -xf "$root"/*.orig.tar.* -C "$root/files" --strip-components=1; return; }
  for p in "$root"/*.deb; do dpkg -x "$p" "$root/files"; done; rm -f "$root"/*.deb
}

# wrap PROGRAM FILE [NAME]: makes FILE run this unpacked program, as NAME, with the libraries that were unpacked with it
wrap() {
  local files=${1%/usr/*bin/*} loader path
  loader=$(find "$files" -name 'ld-linux-*.so.*' | head -1); path=$(find "$files" -name '*.so*' -printf '%h\n' | sort -u | paste -sd:)
  printf '#!/bin/sh\nexec "%s" --argv0 "%s" --library-path "%s" "%s" "$@"\n' "$loader" "${3:-$1}" "$path" "$1" >"$2"; chmod +x "$2"
}

# whole FOLDER PROGRAM PACKAGE…: unpacks these packages with all that they depend on into $root, where run is this program of theirs
whole() {
  root=$cache/$1; local program=$2; shift 2
  [ -x "$root/run" ] || { unpack --complete sid "$root" "$@"; wrap "$root/files/usr/$program" "$root/run"; }
}

# install NAME: unpacks these servers with the libraries they were built for
install() {
  local suite package brand root=$cache/$1
  read -r suite package brand <<<"$(package "$1")"
  [ -x "$root/server" ] && return
  if [ "$suite" = bookworm ]; then unpack --complete "$suite" "$root" "$package"   # its libraries have other names
  else unpack "$suite" "$root" "$package" libc6 libatomic1 libjemalloc2 liblzf1 libssl3t64 libsystemd0 libstdc++6 libgcc-s1 libcap2 libzstd1 zlib1g liblua5.1-0 libhiredis1.1.0; fi
  local tool program
  for tool in cli server sentinel; do   # server and sentinel are the program that also checks RDB files, under another name
    program=$root/files/usr/bin/$brand-$tool; [ -e "$program" ] || program=$root/files/usr/bin/$brand-check-rdb
    wrap "$program" "$root/$tool" "$brand-$tool"
  done
  "$root/server" --version
}

# server NAME PORT [OPTION…]: starts one and waits until it answers
server() {
  local name=$1 port=$2; shift 2; install "$name"; mkdir -p "$work/$port"
  (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null && not_tried "port $port is in use"
  "$cache/$name/server" --port "$port" --bind 127.0.0.1 --dir "$work/$port" --save '' --repl-diskless-sync-delay 0 "$@" >>"$work/$port/log" 2>&1 & pid[$port]=$!
  await 20 "cli $port ping | grep -q PONG"
}
# node NAME PORT [OPTION…]: the same in cluster mode, with its bus 500 ports above
node() { local name=$1 port=$2; shift 2; server "$name" "$port" --cluster-enabled yes --cluster-port $((port + 500)) --cluster-node-timeout 5000 "$@"; }
cli() { local port=$1 any=("$cache"/*/cli); shift; "${any[0]}" -p "$port" "$@" 2>&1; }
# await SECONDS 'CONDITION': goes on as soon as it holds
await() { local end=$((SECONDS + $1)); until eval "$2" >/dev/null 2>&1; do [ $SECONDS -lt $end ] || not_tried "after $1 s this did not hold: $2"; sleep 0.1; done; }
# meet PORT PORT…: makes these nodes one cluster, the slots shared out in this order
meet() {
  local ports=("$@") i
  for i in "${!ports[@]}"; do
    cli "${ports[$i]}" cluster addslotsrange $((16384 * i / $#)) $((16384 * (i + 1) / $# - 1)) >/dev/null
    cli "$1" cluster meet 127.0.0.1 "${ports[$i]}" $((ports[i] + 500)) >/dev/null
  done
  for i in "${ports[@]}"; do await 30 "cli $i cluster info | grep -q cluster_state:ok && [ \$(cli $i cluster nodes | grep -c ' connected') = $# ]"; done
}
