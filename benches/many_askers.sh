#!/usr/bin/env bash
# Prints a scenario with 40 groups of funders, 20 committees, 20 teams and 20 kinds of spending.
set -euo pipefail

echo 'schema = 1
question = "How long does a stress test of many askers take?"
horizon = "1 year"
bodies.assembly.kind = "stakeholder_group"'

for n in {0..39}; do
  echo "people.f$n = { archetype = 'institutional_funder', count = 2, pledge = $((50000 + 1000 * n)), seats = ['assembly', 'c$((n / 2))'] }"
done

for n in {0..19}; do
  echo "bodies.c$n.kind = 'council'"
  echo "cells.t$n = { members = 3, work = { kind = 'k$n', arrivals = '1 per month', size = 3000 } }"
  echo "decisions.k$n.route = [{ vote = { body = 'c$n', period = '7 days' } }]"
done
