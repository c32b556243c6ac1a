#!/usr/bin/env bash
# Processor seconds of three commands for 300, 3 000 and 30 000 members, as the rows of docs/performance.md:
#   cargo build --release --locked && benches/scale.sh [PATTERN]
# PATTERN selects rows. A command is given up after 120 seconds.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd) pattern=${1:-}
program=${FOLKMOOT_PROGRAM:-$root/target/release/folkmoot}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
TIMEFORMAT='%U %S'

# row ORGANISATION COMMAND ARGUMENT...
row() {
  local line="| $1 | \`$2\` |" n
  [[ "$1 $2" =~ $pattern ]] || return 0
  for n in 300 3000 30000; do
    rm -rf out
    if { time timeout 120 "$program" "$2" "$root/benches/scale/$1.toml" "${@:3}" --set "people.members.count=$n" \
      --replicates 2 --threads 1 --plots none --out out >log 2>&1; } 2>seconds; then
      line+=$(awk '{ printf " %.2f |", $1 + $2 }' seconds)
    else
      cat log >&2
      line+=' failed |'
    fi
  done
  echo "$line"
}

for organisation in token_vote club fund; do
  row $organisation run
  row $organisation compare --no-verdicts --with 'longer:decisions.operational.route.veto.optimistic.window="14 days"'
  row $organisation sweep --vary veto
done
