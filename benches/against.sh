#!/usr/bin/env bash
# How many times faster the release build is than another build: benches/against.sh OTHER_PROGRAM [PATTERN]
# The two take turns, and each ratio is the median over the rounds of their processor times.
set -euo pipefail
other=$(realpath "${1:?the path of the build to compare with}") pattern=${2:-}
cd "$(dirname "$0")/.."
own=$PWD/target/release/folkmoot
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
export FOLKMOOT_BROWSER=none

# seconds PROGRAM ARGUMENT...: the processor time of a command that writes a folder.
seconds() {
  local TIMEFORMAT='%U %S'
  rm -rf "$out/results"
  { time "$@" --out "$out/results" >/dev/null 2>&1; } 2>&1 | awk '{ print $1 + $2 }'
}

# ratio NAME ROUNDS ARGUMENT...
ratio() {
  local name=$1 rounds=$2 round before after
  shift 2
  [[ $name =~ $pattern ]] || return 0
  for ((round = 0; round < rounds; round++)); do
    before=$(seconds "$other" "$@") && after=$(seconds "$own" "$@") || exit 1
    echo "$before $after"
  done | awk '{ print $1 / $2, $1, $2 }' | sort -g |
    awk -v name="$name" -v middle=$(((rounds + 1) / 2)) 'NR == middle { printf "%-28s %.2f times (%.2f s to %.2f s)\n", name, $1, $2, $3 }'
}

ratio 'fixed cost of run' 9 run scenarios/partnership.toml --replicates 1
ratio 'run with all metrics' 5 run scenarios/partnership.toml --replicates 500 --plots none --threads 1
ratio 'brief' 3 brief scenarios/funder_control.toml scenarios/partnership.toml --honest --trials 40
ratio 'stress' 1 stress scenarios/partnership.toml --plots none
