//! The promises that are checked, how often each applied, and the findings.

use std::collections::BTreeMap;

macro_rules! promises {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// Something that `explain` or the reference says of every run.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Promise {
            $($(#[$doc])* $name,)*
        }

        pub const PROMISES: &[Promise] = &[$(Promise::$name,)*];
    };
}

promises! {
    /// Whoever votes, objects or is drawn holds a seat on that day.
    ActsWithSeat,
    /// In a stage with a record date, it held one on that date, and has not been excluded since.
    ActsByRecordDate,
    /// Whoever must stand aside casts no ballot.
    StandsAside,
    /// A tally has no more ballots than those in office cast, and those whose ballots are kept.
    CountsWithSeat,
    /// Delegates carry only the votes of members who were entitled and still are.
    DelegatesWithSeat,
    /// A council passes nothing without enough approvals that count.
    EnoughApprovals,
    /// Without a record date, those entitled are those in office.
    ElectorateInOffice,
    /// Only those in office attend a meeting, each of them has a say, and nothing is taken up
    /// without a quorum.
    MeetingInOffice,
    /// A meeting decides if, and only if, enough are present, and proxies count only where they may.
    MeetingQuorum,
    /// A stage opens after its body's meeting on the same day only if it says so, and then it does.
    SameMeeting,
    /// Nobody calls a special meeting for an honest proposal where nobody tries to.
    SpecialCalls,
    /// Every bill that falls due is paid or owed, and no proposal is paid from the pool while one is owed.
    FixedCosts,
    /// A seat is filled anew when its term ends, and not before it is vacant.
    TermsEnd,
    /// Whoever is elected may stand, and takes a seat that is open.
    ElectedEligible,
    /// Where winners need confirmation, only those who got it take or keep a seat.
    Confirmed,
    /// Nobody serves beyond a term limit.
    TermLimit,
    /// Whoever is barred from a term does not fill a vacancy in it.
    BarredForTerm,
    /// Suspensions and the bar after a removal begin and end as their rules say.
    ExclusionTerms,
    /// Whoever is too long in arrears has no seat.
    Arrears,
    /// No proposal above a `request` limit is carried out.
    RequestLimit,
    /// No period commits more than its limit.
    PeriodLimit,
    /// No period commits more to one member than its limit.
    MemberLimit,
    /// A wallet is all that its holders can spend.
    WalletLimit,
    /// Instalments pay no more than was committed, and nothing to a suspended member.
    Instalments,
    /// What exceeds a limit with `beyond` goes to that stage, and nothing else does.
    Referral,
    /// A later instalment that needs a review is paid only if most reviewers do not oppose it.
    Review,
    /// Notice is given and taken back only when the exit terms allow it.
    NoticeAllowed,
    /// Nobody leaves or withdraws money against the exit terms.
    ExitTerms,
    /// No proposal stays open while a body that could decide it keeps meeting.
    BusinessTakenUp,
    /// A council's stage ends once it has its approvals, or all its members have spoken.
    CouncilConcludes,
    /// Only members of a bloc follow one, never on a motion, and whoever boycotts takes no part.
    BlocLine,
    /// A metric that counts events equals their number.
    MetricCounts,
}

/// A broken promise.
#[derive(Clone, Debug)]
pub struct Finding {
    pub promise: Promise,
    pub tick: u32,
    pub detail: String,
}

/// The result of an audit.
#[derive(Debug, Default)]
pub struct Report {
    pub n_applied: BTreeMap<Promise, u64>,
    pub findings: Vec<Finding>,
    /// The tick under audit.
    pub tick: u32,
}

impl Report {
    /// Notes that a promise applied, and whether it was kept.
    pub fn check(&mut self, promise: Promise, is_kept: bool, detail: impl FnOnce() -> String) {
        *self.n_applied.entry(promise).or_default() += 1;
        if !is_kept {
            self.findings.push(Finding { promise, tick: self.tick, detail: detail() });
        }
    }
}
