//! The table of rule changes that `stress` proposes.

use super::text::{Renderer, paragraph, plan_text, verb, with_interval};
use crate::cli::command_line::Line;
use crate::cli::number_format::{aligned_table, header_row};
use crate::story::words::joined;
use crate::stress::{Attack, Mean, Remedies, Remedy, Vulnerabilities};
use crate::text::capital;
use crate::units::Money;
use folkmoot_base::format::{percent, short, with_noun};

/// The rules as they are, then every change behind its letter.
pub(crate) fn lettered(remedies: &Remedies) -> impl Iterator<Item = (String, &Remedy)> + Clone {
    let changes = ('A'..)
        .map(String::from)
        .zip(remedies.changes.iter().chain(&remedies.pair).chain(&remedies.triple));
    std::iter::once(("now".to_owned(), &remedies.baseline)).chain(changes)
}

pub(crate) fn name(remedy: &Remedy) -> String {
    if remedy.change.edits.is_empty() {
        "Current rules".to_owned()
    } else {
        capital(&remedy.change.words)
    }
}

impl Renderer<'_> {
    pub(super) fn render_rule_changes(
        &self,
        holes: &Vulnerabilities,
        remedies: &Remedies,
    ) -> String {
        let mut text = format!("\n{}\n", self.describe_best_changes(holes, remedies));
        let share =
            |share: Option<Mean>| share.map_or_else(|| "-".to_owned(), |share| percent(share.mean));
        let row = |(letter, remedy): (String, &Remedy)| {
            let [modest, rich] = remedy.new_plans.each_ref().map(|new| {
                new.as_ref().map_or_else(|| "-".to_owned(), |new| with_interval(new.damage, ""))
            });
            let rich = rich
                + &remedy.new_plans[1].as_ref().map_or_else(String::new, |new| {
                    format!(" for {}", self.approx(new.price.mean))
                });
            let (wait, kept) = (
                days(remedy.burden.delay_median_censored_days),
                remedy.value_kept.map_or("-".to_owned(), percent),
            );
            let higher_price =
                remedy.old_price.filter(|price| *price > 1.25 * holes.holes[0].price.mean);
            let higher_price = higher_price.filter(|_| {
                remedy.old_plans[0].is_some_and(|left| 2.0 * left.mean > holes.holes[0].damage.mean)
            });
            let old = share(remedy.old_plans[0])
                + &higher_price
                    .map_or_else(String::new, |price| format!(" for {}", self.approx(price)));
            vec![letter, old, modest, rich, wait, share(remedy.burden.good_blocked_share), kept]
        };
        let [means, most] = [Some(remedies.means), self.terms.budget.map(Money::major)]
            .map(|sum| sum.map_or("any budget".to_owned(), |sum| self.approx(sum)));
        text += &format!(
            "What an adversary {}, and the effect on honest proposals when nobody attacks:\n",
            verb(self.terms.goal)
        );
        let heads = [
            ",attack 1,adapted plan,adapted plan,median,good work,value".to_owned(),
            format!(",unchanged,with {means},with {most},wait,blocked,kept"),
        ];
        text += &aligned_table(
            heads.iter().map(|head| header_row(head)).chain(lettered(remedies).map(row)),
        );
        text += &format!("{}\n\n", self.scenario.describe_value_unit());
        for (letter, remedy) in lettered(remedies).skip(1) {
            let doubt = if remedy.helps() {
                ""
            } else {
                " No significant benefit against an adapted plan."
            };
            let harm =
                remedy.burden.harm_passed_share.zip(remedies.baseline.burden.harm_passed_share);
            let harm = harm.filter(|(then, now)| then.low > now.high + 0.05).map_or_else(
                String::new,
                |(then, now)| {
                    format!(
                        " More harmful but honest proposals pass: {}, up from {}.",
                        percent(then.mean),
                        percent(now.mean)
                    )
                },
            );
            text += &paragraph(
                &format!(
                    "{}.{doubt}{harm}{}",
                    name(remedy),
                    self.describe_side_effects(remedy, &remedies.baseline)
                ),
                &format!("{letter}  "),
            );
        }
        let mut basis = format!("{} single rule changes were tested", remedies.n_tried);
        if remedies.n_too_costly > 0 {
            basis += &format!(
                "; {} of them would block or delay too much honest work",
                remedies.n_too_costly
            );
        }
        if remedies.n_packages_tried > 0 {
            basis += &format!(
                ". {} packages of two or three changes were tested too",
                remedies.n_packages_tried
            );
        }
        basis += if lettered(remedies).count() == 1 {
            ". No acceptable change weakens attack 1."
        } else {
            ". Those listed weaken attack 1 or raise its cost, and leave the adversary the smallest net gain. Gains within 5 % of \
             the money count as equal; the change that hinders honest work least then comes first."
        };
        text + &paragraph(&basis, "") + &best_mitigations(holes, remedies)
    }

    /// Describes the single change that helps most, and the package that helps more.
    fn describe_best_changes(&self, holes: &Vulnerabilities, remedies: &Remedies) -> String {
        let single = remedies.changes.iter().find(|remedy| remedy.helps());
        let package = if single.is_some() {
            "A package of changes helps more"
        } else {
            "No single change helps significantly, but a package does"
        };
        let describe = |(best, opening): (Option<&Remedy>, &str)| {
            let (letter, best) = lettered(remedies)
                .find(|(_, remedy)| Some(&remedy.change) == best.map(|best| &best.change))?;
            Some(self.describe_change(holes, remedies, best, &format!("{opening} ({letter})")))
        };
        let texts: Vec<String> =
            [(single, "One change helps most"), (remedies.best_package(), package)]
                .into_iter()
                .filter_map(describe)
                .collect();
        if texts.is_empty() {
            let hint = "If recruiting this many members at this cost is unrealistic, set `--budget` or `[prices]`.";
            return paragraph(
                &format!(
                    "No tested change helps significantly against an adversary who adapts. {hint}"
                ),
                "",
            );
        }
        texts.join("\n")
    }

    /// Lists the costs that the table has no column for, where a change clearly raises them.
    fn describe_side_effects(&self, remedy: &Remedy, baseline: &Remedy) -> String {
        let rise = |then: Option<Mean>, now: Option<Mean>| {
            then.filter(|then| then.low > now.map_or(0.0, |now| now.high))
        };
        let (then, now) = (&remedy.burden, &baseline.burden);
        let mut text = String::new();
        if let Some(delay) = rise(then.delivery_delay_median_days, now.delivery_delay_median_days) {
            text += &format!(
                " Work is done after {} instead of {}.",
                days(Some(delay)),
                days(now.delivery_delay_median_days)
            );
        }
        if let Some(cost) = then.control_cost.filter(|cost| cost.mean > 0.0) {
            text += &format!(" Audits cost {} in all.", self.approx(cost.mean));
        }
        for (when, burden) in [
            ("Without an attack", Some(then)),
            ("Under the adapted attack", remedy.burden_under_attack.as_ref()),
        ] {
            let Some(burden) = burden else { continue };
            let [suspended, dismissed] =
                [burden.suspended_days_innocent, burden.dismissed_innocent]
                    .map(|one| one.filter(|one| short(one.mean) != "0"));
            let suspended = suspended.map(|time| {
                format!("innocent members are suspended for {} in all", days(Some(time)))
            });
            let dismissed =
                dismissed.map(|n| format!("{} innocent members are dismissed", short(n.mean)));
            let both: Vec<String> = suspended.into_iter().chain(dismissed).collect();
            if !both.is_empty() {
                text += &format!(" {when}, {} on average.", both.join(" and "));
            }
        }
        text
    }

    /// Describes a change, what it costs, and what the adversary does then.
    fn describe_change(
        &self,
        holes: &Vulnerabilities,
        remedies: &Remedies,
        best: &Remedy,
        opening: &str,
    ) -> String {
        let damage =
            |remedy: &Remedy| remedy.new_plans[0].as_ref().map_or(0.0, |new| new.damage.mean);
        let warning = if damage(best) > 0.75 * damage(&remedies.baseline) {
            ", but most of the damage remains"
        } else {
            ""
        };
        let mut text = format!("{opening}{warning}. {}. ", name(best));
        let (verb, means) = (verb(self.terms.goal), self.approx(remedies.means));
        let [modest, rich] = best
            .new_plans
            .each_ref()
            .map(|new| new.as_ref().filter(|new| new.is_hole(self.terms.goal)));
        let before =
            percent(remedies.baseline.new_plans[0].as_ref().unwrap_or(&holes.holes[0]).damage.mean);
        let enough = if holes.holes[0].largest_outlay.major() > remedies.means {
            "usually enough"
        } else {
            "enough"
        };
        text += &match modest {
            None if rich.is_none() => "With this change, no worthwhile attack was found".to_owned(),
            None => format!(
                "With this change, no worthwhile attack was found within a budget of {means}"
            ),
            Some(new) => {
                format!(
                    "With {means} ({enough} for attack 1), an adversary who adapts then {verb} {} instead of {before}, using {}",
                    percent(new.damage.mean),
                    new.who
                )
            }
        };
        let richer = rich.filter(|rich| rich.outlay > remedies.means);
        text += &richer.map_or_else(
            || ".".to_owned(),
            |new| {
                format!(
                    "; an adversary who spends {} still {verb} {}.",
                    self.approx(new.outlay),
                    percent(new.damage.mean)
                )
            },
        );
        text += &describe_unmitigated(holes, best);
        let [now, then] = [&remedies.baseline, best].map(|remedy| {
            let stopped = remedy
                .burden
                .good_blocked_share
                .map_or_else(|| "none".to_owned(), |share| percent(share.mean));
            [
                days(remedy.burden.delay_median_censored_days),
                days(remedy.burden.delay_p90_censored_days),
                stopped,
            ]
        });
        let measures = [
            "the median wait is",
            "the 90th percentile wait is",
            "the share of good work blocked is",
        ];
        let costs = measures.iter().zip(then.iter().zip(&now));
        let changed = costs.filter(|(_, (then, now))| then != now);
        let costs: Vec<String> =
            changed.map(|(what, (then, now))| format!("{what} {then} instead of {now}")).collect();
        let costs = if costs.is_empty() {
            "decisions take no longer and reject no more good work".to_owned()
        } else {
            costs.join("; ")
        };
        text += &format!(" When nobody attacks, {costs}.");
        text.extend(best.value_kept.map(|kept| {
            format!(" Honest work delivers {} of the value that it does now.", percent(kept))
        }));
        if let Some(new) = richer.or(modest) {
            let which = if richer.is_some() { "more expensive" } else { "adapted" };
            text +=
                &format!(" The {which} attack is carried out by {}: {}", new.who, plan_text(new));
        }
        format!(
            "{}  Try it:{}\n",
            paragraph(&text, ""),
            Line(String::new()).sets(&best.change.edits).0
        )
    }
}

/// Names the attacks whose damage the change does not halve; empty if there are none.
fn describe_unmitigated(holes: &Vulnerabilities, remedy: &Remedy) -> String {
    let open = |((hole, left), n): ((&Attack, &Option<Mean>), usize)| {
        let left = left.filter(|left| 2.0 * left.mean > hole.damage.mean)?;
        Some(format!(
            "attack {n} ({} instead of {})",
            percent(left.mean),
            percent(hole.damage.mean)
        ))
    };
    let open: Vec<String> =
        holes.holes.iter().zip(&remedy.old_plans).zip(1..).filter_map(open).collect();
    if open.is_empty() {
        String::new()
    } else {
        format!(" The change does not prevent {}.", joined(&open, "or"))
    }
}

/// Lists the best change against each attack, if the adversary does not adapt.
fn best_mitigations(holes: &Vulnerabilities, remedies: &Remedies) -> String {
    let mut text =
        "\nBest mitigation for each attack, if the adversary does not adapt:\n".to_owned();
    for ((hole, patch), n) in holes.holes.iter().zip(&remedies.patches).zip(1..) {
        let words = match patch {
            Some((change, left)) => {
                format!(
                    "Damage falls from {} to {}. {}.",
                    percent(hole.damage.mean),
                    percent(left.mean),
                    capital(&change.words)
                )
            }
            None => "No acceptable single rule change was found that halves the damage.".to_owned(),
        };
        text += &paragraph(&words, &format!("attack {n}  "));
    }
    text
}

pub(crate) fn days(wait: Option<Mean>) -> String {
    wait.map_or_else(|| "unknown".to_owned(), |wait| with_noun(short(wait.mean), "day"))
}
