#!/usr/bin/env bash
# Builds this checkout and an earlier commit, and measures both in turns: benches/against.sh COMMIT [PATTERN]
# A ratio is of processor time unless it says otherwise, and the median where there are several rounds. PATTERN selects rows by name.
# All rows take about half an hour, and need GNU time, valgrind and, for the threads, two idle cores.
set -euo pipefail
cd "$(dirname "$0")/.."
commit=$(git rev-parse --short=8 "${1:?the commit to compare with}^{commit}") pattern=${2:-}
old=$PWD/target/baseline/$commit new=$PWD
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
export FOLKMOOT_BROWSER=none
partnership=scenarios/partnership.toml shape=scenarios/bench/r1_shape.toml

[ -f "$old/extracted" ] || { mkdir -p "$old" && git archive "$commit" | tar -x -C "$old" && touch "$old/extracted"; }
# build TREE: builds the program and the workload of a checkout.
build() {
  local options=(--quiet --release --locked --manifest-path "$1/Cargo.toml" --target-dir "$1/target") workload
  cargo build "${options[@]}"
  workload=$(cargo build "${options[@]}" --bench workload --message-format json | sed -n 's/.*"executable":"\([^"]*\/workload-[0-9a-f]*\)".*/\1/p')
  cp "$workload" "$1/target/release/workload"
}

# An earlier commit may break the lints of a later Rust.
RUSTFLAGS=--cap-lints=allow build "$old"
build "$new"

# measure TREE PROGRAM ARGUMENT...: prints processor seconds, elapsed seconds and peak megabytes.
measure() {
  local command=("$1/target/release/$2" "${@:3}")
  # With a folder, `compare` would also search for tipping points.
  [ "$2" = workload ] || [ "$3" = compare ] || command+=(--out "$out/results")
  rm -rf "$out/results"
  /usr/bin/time -o "$out/time" -f '%U %S %e %M' "${command[@]}" >"$out/log" 2>&1 || { cat "$out/log" >&2; return 1; }
  awk '{ print $1 + $2, $3, $4 / 1000 }' "$out/time"
}

# count TREE ARGUMENT...: the instructions of the workload, whose own output is left in a file.
count() {
  valgrind --tool=callgrind --callgrind-out-file=/dev/null "$1/target/release/workload" "${@:2}" 2>&1 >"$out/log" |
    awk '/Collected/ { print $NF }'
}

# instructions TREE MODE: millions of instructions for one more run of the partnership.
instructions() {
  echo "$(count "$1" "$2" $partnership 1) $(count "$1" "$2" $partnership 101)" | awk '{ printf "%.2f\n", ($2 - $1) / 1e8 }'
}

wanted() { [[ $1 =~ $pattern ]]; }

# median NAME: reads two numbers a line, and prints the line with the median ratio.
median() {
  awk '{ print $1 / $2, $1, $2 }' | sort -g |
    awk -v name="$1" '{ line[NR] = sprintf("%-44s %.2f times (%s and %s)", name, $1, $2, $3) } END { print line[int((NR + 1) / 2)] }'
}

# ratio NAME ROUNDS PROGRAM ARGUMENT...: before against now.
ratio() {
  local name=$1 rounds=$2 round before after
  shift 2
  wanted "$name" || return 0
  for ((round = 0; round < rounds; round++)); do
    if ((round % 2)); then
      after=$(measure "$new" "$@") && before=$(measure "$old" "$@") || exit 1
    else
      before=$(measure "$old" "$@") && after=$(measure "$new" "$@") || exit 1
    fi
    echo "$before $after"
  done >"$out/rounds"
  cut -d ' ' -f 1,4 "$out/rounds" | median "$name"
  [ "$1" = workload ] || cut -d ' ' -f 2,5 "$out/rounds" | median "$name, elapsed"
}

# threads NAME ROUNDS ARGUMENT...: elapsed time on one thread against two.
threads() {
  local name=$1 rounds=$2 round one two
  shift 2
  wanted "$name" || return 0
  for ((round = 0; round < rounds; round++)); do
    one=$(measure "$new" folkmoot "$@" --threads 1) && two=$(measure "$new" folkmoot "$@" --threads 2) || exit 1
    echo "$one $two" | cut -d ' ' -f 2,5
  done | median "$name"
}

# cost NAME PROGRAM ARGUMENT...: time and memory now.
cost() {
  local name=$1
  shift
  ! wanted "$name" || measure "$new" "$@" | awk -v name="$name" '{ printf "%-44s %.2f s, %.0f MB\n", name, $1, $3 }'
}

# growth NAME EDIT...: instructions for each pair, and memory, of one run of the reference model.
growth() {
  local run=(engine "$shape" 1 people.members.count=3000 "${@:2}") total pairs
  wanted "$1" || return 0
  total=$(count "$new" "${run[@]}") && pairs=$(cut -d ' ' -f 1 "$out/log")
  measure "$new" workload "${run[@]}" |
    awk -v name="$1" -v total="$total" -v pairs="$pairs" '{ printf "%-44s %.0f instructions a pair, %.0f MB\n", name, total / pairs, $3 }'
}

for mode in engine metrics; do
  ! wanted "$mode, instructions" || echo "$(instructions "$old" $mode) $(instructions "$new" $mode)" | median "$mode, instructions"
  ratio "$mode, time" 15 workload $mode $partnership 250
done
ratio 'reference model' 9 workload engine $shape 10 people.members.count=3000
ratio 'fixed cost of run' 15 folkmoot run $partnership --replicates 1
for rule in veto quorum exit; do
  ratio "sweep, $rule" 5 folkmoot sweep $partnership --vary $rule
done
ratio 'compare, three rule sets' 3 folkmoot compare scenarios/{funder_control,partnership,partnership_budgets}.toml
ratio 'brief, funders' 1 folkmoot brief scenarios/funder_control.toml $partnership
ratio 'brief, board' 1 folkmoot brief $partnership scenarios/board_approval.toml
ratio 'stress, default' 1 folkmoot stress $partnership
benches/many_askers.sh >"$out/askers.toml"
ratio 'stress, many askers' 1 folkmoot stress "$out/askers.toml" --replicates 10
ratio 'stress, phases' 3 folkmoot stress scenarios/partnership_lifecycle.toml --no-mitigations --search-runs 4000
threads 'threads, one page' 3 brief scenarios/funder_control.toml $partnership
threads 'threads, stress' 1 stress $partnership
if wanted 'first attacks'; then
  SECONDS=0
  "$new/target/release/folkmoot" stress $partnership --no-mitigations --force --out "$out/results" 2>&1 | while read -r line; do
    case $line in
      'Provisional'*) printf '%-44s %s s\n' 'first attacks, preview' $SECONDS ;;
      'Named attacks'*) printf '%-44s %s s\n' 'first attacks, all rows' $SECONDS ;;
    esac
  done
fi
cost 'million, engine' workload engine benches/million.toml 1
cost 'million, ten metrics' workload metrics benches/million.toml 1
cost 'million, run' folkmoot run benches/million.toml --threads 1
if wanted 'million, run against engine'; then
  for _ in 1 2 3 4 5; do
    whole=$(measure "$new" folkmoot run benches/million.toml --threads 1) && engine=$(measure "$new" workload engine benches/million.toml 2) || exit 1
    echo "$whole $engine" | cut -d ' ' -f 1,4
  done | median 'million, run against engine'
fi
growth 'growth, 3 000 members'
growth 'growth, ten times the members' people.members.count=30000
growth 'growth, ten times the horizon' 'horizon="2000 days"'
growth 'growth, ten times the proposals' cells.{first,second}.work.arrivals='"5 per day"'
