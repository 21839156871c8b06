# Java libraries in pinned versions from Maven's central repository, for findings about them.
. "$(dirname "${BASH_SOURCE[0]}")/common.bash"

# library GROUP:ARTIFACT:VERSION[:jar:CLASSIFIER]…: puts them, without what they depend on, into $cache/jars
library() {
  local one
  for one in "$@"; do
    mvn -q -B dependency:copy -Dartifact="$one" -DoutputDirectory="$cache/jars" >"$work/mvn" 2>&1 || not_tried "$one cannot be had: $(grep -m1 ERROR "$work/mvn")"
  done
}

# java_at_least VERSION: the folder of an installed JDK of that version or later
java_at_least() {
  local home version
  for home in "${JAVA_HOME:-}" /usr/lib/jvm/*; do
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release" 2>/dev/null)
    [ "${version:-0}" -ge "$1" ] && { echo "$home"; return; }
  done
  return 1
}
