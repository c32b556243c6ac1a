#!/usr/bin/env bash
# Processor time and peak memory of each command, as the rows of docs/performance.md:
#   cargo build --release --locked && benches/commands.sh [PATTERN]
# PATTERN selects rows; one that reads a folder needs the row that writes it. Needs GNU time.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd) pattern=${1:-}
program=${FOLKMOOT_PROGRAM:-$root/target/release/folkmoot}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cp "$root/benches/million.toml" .
for name in partnership partnership_budgets partnership_recall funder_approval funder_control where_it_fails veto quorum exit capture --votes; do "$program" new "$name" >log 2>&1; done

row() {
  [[ $* =~ $pattern ]] || return 0
  /usr/bin/time -o time -f '%U %S %M' "$program" "$@" >log 2>&1 || { cat log >&2; return 1; }
  awk -v name="$*" '{ printf "| `%s` | %.*f | %.0f |\n", name, ($1 + $2 < 1) + ($1 + $2 < 10), $1 + $2, $3 / 1000 }' time
}

row check partnership.toml
row explain partnership.toml
row power partnership.toml
row trace partnership.toml
row run partnership.toml
row run partnership.toml --set replicates=10000 --out many
row run million.toml --replicates 1
row compare funder_approval.toml partnership.toml
row compare funder_approval.toml partnership.toml --no-verdicts
row compare funder_control.toml partnership.toml partnership_budgets.toml partnership_recall.toml
row brief partnership.toml funder_control.toml
row stress partnership.toml
row sensitivity partnership.toml
row sensitivity partnership.toml --rules --front
row sweep where_it_fails.toml --out sweep
row sweep veto.toml
row sweep quorum.toml
row sweep exit.toml
row sweep capture.toml
row summarize sweep
row discover sweep --where 'drained_share > 15%'
row plot sweep
row verify sweep
row import votes.csv --out record
row fit record --out fitted.toml
row backtest record
row validate
