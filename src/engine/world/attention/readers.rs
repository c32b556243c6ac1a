//! The state of each reader of one open proposal: a row per member, stored in columns.
//!
//! Large bodies have thousands of readers for each open proposal, and most steps of a stage look at
//! one property of all of them: who may still act, who took part, whose weight it was. Each such
//! step is one walk over one narrow column.

use super::discussion::Discussion;
use super::reading_queue::{ReadingAssignment, ReadingQueue};
use crate::reuse::{ReusableBuffer, take_and_refill};
use crate::scenario::{Group, Scenario};
use crate::world::{Members, Slot};
use folkmoot_base::math;
use folkmoot_base::math::simd::{positions, vectorised};
use folkmoot_base::random::Stream;
use folkmoot_base::units::{GroupId, PartyId};
use std::mem::take;
use std::ops::Range;

/// The bit flags of one reader for one proposal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::world) struct Flags(u8);

impl Flags {
    /// No flag.
    pub(crate) const NONE: Flags = Flags(0);
    /// The proposal is assigned to the reader, and is still unread.
    pub(crate) const QUEUED: Flags = Flags(1);
    /// The reader's need of attention is still stored as its uniform random number. Few read in
    /// time, so most needs are never computed.
    pub(crate) const LATENT: Flags = Flags(1 << 1);
    /// The reader has read the proposal. What was read in one stage stays read.
    pub(crate) const READ: Flags = Flags(1 << 2);
    /// The reader is in the present electorate and may still act.
    pub(crate) const MAY_ACT: Flags = Flags(1 << 3);
    /// The reader objected in the stage that last asked it.
    pub(crate) const OBJECTED: Flags = Flags(1 << 4);

    /// The reader has a seat in the stage that was last open to its body.
    pub(crate) const SEATED: Flags = Flags(1 << 5);
    /// The reader has voted for the proposal in some stage.
    pub(crate) const APPROVED: Flags = Flags(1 << 6);
    /// The uniform random number for the reader's error of judgement has been drawn into
    /// `Readers::luck`, together with those of its group.
    pub(crate) const MAY_ERR: Flags = Flags(1 << 7);

    /// Returns whether any flag in `marks` is set.
    pub(crate) fn any(self, marks: Flags) -> bool {
        self.0 & marks.0 != 0
    }

    /// Returns whether all of `these` flags are set and none of `those`.
    pub(crate) fn only(self, these: Flags, those: Flags) -> bool {
        self.0 & (these.0 | those.0) == these.0
    }

    /// Sets the flags in `marks`.
    pub(crate) fn set(&mut self, marks: Flags) {
        self.0 |= marks.0;
    }

    /// Sets the flags in `marks` if a condition holds, without a branch.
    pub(crate) fn set_if(&mut self, marks: Flags, condition: bool) {
        self.0 |= marks.0 * u8::from(condition);
    }

    /// Clears the flags in `marks` if a condition holds, without a branch.
    pub(crate) fn clear_if(&mut self, marks: Flags, condition: bool) {
        self.0 &= !(marks.0 * u8::from(condition));
    }

    /// Resets the flags for a new stage: a member who `is_there` is seated and may act, and any
    /// earlier objection is forgotten.
    pub(crate) fn seat(&mut self, is_there: bool) {
        // Without a branch, so that many are seated at once.
        let kept = self.0 & !(Flags::OBJECTED.0 | Flags::SEATED.0);
        self.0 = kept | ((Flags::MAY_ACT.0 | Flags::SEATED.0) * u8::from(is_there));
    }

    /// Clears the flags in `marks`.
    pub(crate) fn clear(&mut self, marks: Flags) {
        self.0 &= !marks.0;
    }

    /// Clears the flags in `marks`, and returns whether any of them was set.
    pub(crate) fn take(&mut self, marks: Flags) -> bool {
        let was_set = self.any(marks);
        self.clear(marks);
        was_set
    }
}

impl std::ops::BitOr for Flags {
    type Output = Flags;
    fn bitor(self, other: Flags) -> Flags {
        Flags(self.0 | other.0)
    }
}

/// What a member did in a stage, as far as the rule counts it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::world) enum StageAction {
    /// Nothing that counts.
    #[default]
    None,
    /// Voted in favour.
    Yes,
    /// Voted against.
    No,
    /// Abstained.
    Abstain,
    /// Objected, and the grounds are being judged.
    Judged,
    /// Objected, and the objection stands.
    Stands,
    /// Voted against, with a veto.
    Veto,
}

impl StageAction {
    /// Every action, in the order of declaration.
    pub(crate) const ALL: [StageAction; 7] = [
        StageAction::None,
        StageAction::Yes,
        StageAction::No,
        StageAction::Abstain,
        StageAction::Judged,
        StageAction::Stands,
        StageAction::Veto,
    ];

    /// Returns whether the act is a ballot.
    pub(crate) fn is_ballot(self) -> bool {
        matches!(
            self,
            StageAction::Yes | StageAction::No | StageAction::Abstain | StageAction::Veto
        )
    }
}

/// The readers of one open proposal, by party.
#[derive(Clone, Debug)]
pub(in crate::world) struct Readers {
    /// The flags of each reader.
    pub marks: Vec<Flags>,
    /// What each reader did in the present stage.
    pub act: Vec<StageAction>,
    /// One number for each reader, whose meaning depends on the reader's flags:
    ///
    /// * `READ`: its error in judging the proposal, standard normal;
    /// * `LATENT`: the uniform number that its need of attention follows from;
    /// * else, once drawn: the attention in items that it still needed when the proposal was last
    ///   queued. For a queued independent reader, this is divided by the proposal's salience and
    ///   counted from the opening of the stage.
    pub number: Vec<f64>,
    /// Each reader's uniform random number for its error of judgement, filled only for groups that
    /// draw them together (see `caches_error_draws`). Empty if there is no such group.
    pub luck: Vec<f64>,
    /// For each group, whether its members' needs of attention have been drawn into `number`.
    pub drawn: Vec<bool>,
    /// The stream of errors of the group that read last, whose next reader is likely to find its
    /// number in the same block.
    pub last_error_stream: Option<(GroupId, Stream)>,
    /// Whether each reader acts without having examined the proposal; empty without `diffusion`.
    pub is_skimming: Vec<bool>,
    pub discussion: Discussion,
}

impl Readers {
    /// Creates the state of a proposal that nobody has read.
    pub(crate) fn new(scenario: &Scenario) -> Readers {
        let n_parties = scenario.groups.last().map_or(0, |group| group.parties().end);
        let n_lucky = if scenario.groups.iter().any(caches_error_draws) { n_parties } else { 0 };
        let vigilance = &scenario.organisation.vigilance;
        Readers {
            marks: vec![Flags::default(); n_parties],
            act: vec![StageAction::None; n_parties],
            number: vec![0.0; n_parties],
            luck: vec![0.0; n_lucky],
            drawn: vec![false; scenario.groups.len()],
            is_skimming: vec![false; if vigilance.diffusion.0 > 0.0 { n_parties } else { 0 }],
            discussion: Discussion::with_room_for(vigilance.voices),
            last_error_stream: None,
        }
    }

    /// Returns a fresh state for another proposal, in these buffers. Old numbers stay, because the
    /// flags say which of them are valid.
    pub(crate) fn restarted(&mut self) -> Readers {
        Readers {
            marks: take_and_refill(&mut self.marks, Flags::NONE),
            act: take_and_refill(&mut self.act, StageAction::None),
            number: take(&mut self.number),
            luck: take(&mut self.luck),
            drawn: take_and_refill(&mut self.drawn, false),
            is_skimming: take_and_refill(&mut self.is_skimming, false),
            discussion: self.discussion.emptied(),
            last_error_stream: None,
        }
    }

    /// Returns whether any flag in `marks` is set for a party.
    pub(crate) fn has(&self, party: PartyId, marks: Flags) -> bool {
        self.marks[party.idx()].any(marks)
    }

    /// Returns the parties in a range for which any flag in `marks` is set, in order.
    pub(crate) fn marked(
        &self,
        range: Range<usize>,
        marks: Flags,
    ) -> impl Iterator<Item = PartyId> {
        let first = range.start;
        positions(&self.marks[range], move |own| own.any(marks))
            .map(move |at| PartyId::at(first + at))
    }

    /// Returns whether a party acts without having examined the proposal.
    #[inline]
    pub(crate) fn skims(&self, party: PartyId) -> bool {
        self.is_skimming.get(party.idx()) == Some(&true)
    }

    /// Makes a party examine the proposal, whatever its share of the votes.
    pub(crate) fn examine(&mut self, party: PartyId) {
        self.is_skimming.get_mut(party.idx()).into_iter().for_each(|skims| *skims = false);
    }

    /// Returns how well a party understands the proposal (its context, 0 to 1); 0 if the party only
    /// skims.
    #[inline]
    pub(crate) fn context_of(&self, members: &Members, party: PartyId) -> f64 {
        if self.skims(party) { 0.0 } else { members.table.context()[party.idx()] }
    }

    /// Marks the proposal as read by a party.
    ///
    /// * `error`: the party's error of judgement, standard normal.
    #[inline(always)]
    pub(crate) fn note_read(&mut self, party: PartyId, error: f64) {
        let marks = &mut self.marks[party.idx()];
        marks.set(Flags::READ);
        marks.clear(Flags::LATENT);
        self.number[party.idx()] = error;
    }

    /// Computes a reader's need of attention from its uniform number, if that is still latent.
    ///
    /// * `stretch`: mean attention that the proposal takes, items.
    pub(crate) fn work_out(&mut self, p: usize, stretch: f64) {
        if self.marks[p].take(Flags::LATENT) {
            self.number[p] = -stretch * math::ln(self.number[p]);
        }
    }

    /// Computes the latent need of attention of every queued reader in a range.
    pub(crate) fn work_out_all(&mut self, range: Range<usize>, stretch: f64) {
        let marks = &mut self.marks[range.clone()];
        let numbers = &mut self.number[range];
        vectorised(
            #[inline(always)]
            || work_out_queued(marks, numbers, stretch),
        );
    }

    /// Adds the proposal to the reading queue of a member who shares its attention.
    pub(crate) fn put_on(
        &mut self,
        reading_queue: &mut ReadingQueue,
        party: PartyId,
        paper: ReadingAssignment,
    ) {
        reading_queue.enqueue_item(party, self.number[party.idx()], paper);
        self.marks[party.idx()].set(Flags::QUEUED);
    }

    /// Removes the proposal from a member's reading queue, if it is there, and remembers how much
    /// is unread.
    pub(crate) fn take_off(
        &mut self,
        reading_queue: &mut ReadingQueue,
        party: PartyId,
        slot: Slot,
    ) {
        let p = party.idx();
        if self.marks[p].take(Flags::QUEUED) {
            self.number[p] =
                reading_queue.withdraw_item(party, slot).expect("what is queued lies on the desk");
        }
    }

    /// Removes the proposal from a member's reading for good, without saving the progress.
    pub(crate) fn clear_away(
        &mut self,
        reading_queue: &mut ReadingQueue,
        party: PartyId,
        slot: Slot,
    ) {
        if self.marks[party.idx()].take(Flags::QUEUED) && reading_queue.has_desk(party) {
            reading_queue.withdraw_item(party, slot).expect("what is queued lies on the desk");
        }
    }
}

#[inline(always)]
fn work_out_queued(marks: &mut [Flags], numbers: &mut [f64], stretch: f64) {
    for (marks, number) in marks.iter_mut().zip(numbers) {
        let is_due = marks.only(Flags::QUEUED | Flags::LATENT, Flags::NONE);
        *number = std::hint::select_unpredictable(
            is_due,
            -stretch * math::wide::logarithm(*number),
            *number,
        );
        marks.clear_if(Flags::LATENT, is_due);
    }
}

/// The largest group whose errors of judgement are drawn one by one, as each member reads. A larger
/// group draws them together; the numbers are the same.
const MAX_SIZE_FOR_SINGLE_DRAWS: u32 = 8;

/// Returns whether the errors of a group's members are drawn together and kept with the proposal.
pub(in crate::world) fn caches_error_draws(group: &Group) -> bool {
    !group.alone && group.turnout.is_none() && group.count > MAX_SIZE_FOR_SINGLE_DRAWS
}
