//! Bars from 0 to 100 % of what each side can stop or withdraw, with a row for each rule set.

use super::canvas::{Anchor, Canvas};
use super::frame::Frame;
use super::labels::shortened;
use super::style::{AMBER, Font, GREY, GRID, Ink, NAME, NOTE, PLUM, STRONG, TEAL};
use folkmoot_analysis::power::authority::side_name;
use folkmoot_analysis::power::{Rights, SideFigures, SidePower, SideRole};
use folkmoot_base::format::whole_percent;
use folkmoot_base::text::capital;

pub(super) const CAPTION: &str = "Can stop: the side refuses every request; the palest part and the higher figure apply if it always takes \
    part. Can withdraw: it decides to leave within a year, or half of a short run. The share of any lead funder is darkest.";

const HEADING_HEIGHT: f64 = 36.0;
const BAR_HEIGHT: f64 = 14.0;
const LINE_HEIGHT: f64 = 15.0;
const LABEL_WIDTH: f64 = 70.0;
const GAP: f64 = 14.0;

/// The maximum number of rule sets that fit above the stacked bars.
const MAX_RULE_SETS: usize = 4;
const INKS: [Ink; MAX_RULE_SETS] = [PLUM, TEAL, AMBER, GREY];

/// A side, and one thing that it can do.
struct SideColumn<'a> {
    power: &'a SidePower,
    what: &'static str,
    /// Returns the share at the usual turnout and the share at full turnout.
    shares: fn(&SideFigures) -> [Option<f64>; 2],
}

/// Shortens a text to a width.
pub(super) fn fitted(text: &str, width: f64, font: Font) -> String {
    shortened(&[text], width, font).concat()
}

fn columns(rights: &Rights) -> Vec<SideColumn<'_>> {
    // The lead funder is a part of the funders' bar, if they have one.
    let has_funders = rights.disputing().any(|it| it.side.role == SideRole::Funders);
    let sides = rights.disputing().filter(|it| it.side.role != SideRole::Lead || !has_funders);
    let stops = sides.map(|power| SideColumn {
        power,
        what: "spending they can stop",
        shares: |it| [it.stop_share, it.stop_share_full_turnout],
    });
    let leaves = rights
        .side(SideRole::Funders)
        .filter(|it| it.side.shows_leaving || it.side.shows_stopping)
        .map(|power| SideColumn {
            power,
            what: "money they can withdraw",
            shares: |it| [it.withdraw_share, None],
        });

    let mut all: Vec<SideColumn> = stops.chain(leaves).collect();
    all.retain(|column| column.power.by_rule_set.iter().any(|it| (column.shares)(it)[0].is_some()));
    all
}

pub(super) fn n_rows(rights: &Rights) -> usize {
    columns(rights).first().map_or(0, |it| it.power.by_rule_set.len().min(MAX_RULE_SETS))
}

fn row_height(rights: &Rights) -> f64 {
    let n_lines = if rights.side(SideRole::Lead).is_some() { 2.0 } else { 1.0 };
    BAR_HEIGHT + n_lines * LINE_HEIGHT + 10.0
}

pub(super) fn height(rights: &Rights) -> f64 {
    match n_rows(rights) {
        0 => 0.0,
        n => HEADING_HEIGHT + n as f64 * row_height(rights) + GAP,
    }
}

pub(super) fn describe(shares: [Option<f64>; 2]) -> String {
    shares.into_iter().flatten().map(whole_percent).collect::<Vec<String>>().join(" to ")
}

pub(super) fn draw(canvas: &mut Canvas, room: Frame, rights: &Rights) {
    let columns = columns(rights);
    let n_rows = n_rows(rights);
    let top_of = |set: usize| room.top + HEADING_HEIGHT + set as f64 * row_height(rights);

    let mut left = room.left;
    if n_rows > 1 {
        for set in 0..n_rows {
            canvas.text(
                &capital(&side_name(set, n_rows)),
                (left, top_of(set) + 1.0),
                Anchor::Left,
                STRONG,
            );
        }
        left += LABEL_WIDTH;
    }

    let width = (room.right - left + GAP) / columns.len() as f64 - GAP;
    for column in &columns {
        let name = fitted(&capital(&column.power.side.name), width, STRONG);
        canvas.text(&name, (left, room.top), Anchor::Left, STRONG);
        canvas.text(column.what, (left, room.top + LINE_HEIGHT), Anchor::Left, NOTE);

        let lead = if column.power.side.role == SideRole::Funders {
            rights.side(SideRole::Lead)
        } else {
            None
        };
        for set in 0..n_rows {
            let top = top_of(set);
            column.draw_bar(
                canvas,
                Frame { left, top, right: left + width, bottom: top + BAR_HEIGHT },
                set,
                lead,
            );
        }
        left += width + GAP;
    }
}

impl SideColumn<'_> {
    /// Draws the bar of one rule set, with the lead funder's part darker, and the figures below it.
    fn draw_bar(&self, canvas: &mut Canvas, bar: Frame, set: usize, lead: Option<&SidePower>) {
        let width = bar.right - bar.left;
        let shares = |power: &SidePower| (self.shares)(&power.by_rule_set[set]);
        let [usual, at_full_turnout] = shares(self.power);

        let ink = INKS[set];
        for (share, ink) in [
            (Some(1.0), GRID),
            (at_full_turnout, ink.faded(0.25)),
            (usual, if lead.is_some() { ink.faded(0.6) } else { ink }),
            (lead.and_then(|lead| shares(lead)[0]), ink),
        ] {
            if let Some(share) = share.filter(|share| *share > 0.0) {
                canvas.fill_box((bar.left, bar.top), (bar.left + share * width, bar.bottom), ink);
            }
        }

        let top = bar.bottom + 3.0;
        canvas.text(&describe([usual, at_full_turnout]), (bar.left, top), Anchor::Left, NAME);
        if let Some(lead) = lead {
            let text = format!("{}: {}", lead.side.name, describe(shares(lead)));
            canvas.text(
                &fitted(&text, width + GAP / 2.0, NOTE),
                (bar.left, top + LINE_HEIGHT),
                Anchor::Left,
                NOTE,
            );
        }
    }
}
