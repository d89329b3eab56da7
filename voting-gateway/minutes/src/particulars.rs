//! What minutes record beyond [`Minutes`](crate::Minutes), which cannot grow.

use crate::held::HeldVote;
use crate::partner::Partner;
use crate::proceedings::Proceedings;
use crate::units::Units;

/// The facts that most minutes do without.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Particulars {
    /// The votes of a meeting whose figures are held back.
    pub held: Vec<HeldVote>,
    /// What the weights of the roll stand for.
    pub units: Units,
    /// Whether so few [trustees](crate::Secrecy::Trustees) were needed that the server's operator could have obtained two results.
    pub has_weak_threshold: bool,
    /// Whether all authorities run on one server, so that their signatures are one operator's.
    pub is_single_server: bool,
    /// Whether a majority [of the roll](crate::Base::Entitled) includes members who were absent, and so not entitled to vote.
    pub majorities_include_absent: bool,
    /// What a meeting did besides voting, and what its secretary has written.
    pub proceedings: Proceedings,
    /// Paragraphs that must be read before the results, such as corrections of the wording. They are printed as they are.
    pub remarks: Vec<String>,
    /// The partner that held half the key. It is named instead of the [trustees](crate::Secrecy::Trustees).
    pub partner: Option<Partner>,
}

impl Default for Particulars {
    fn default() -> Self {
        Self {
            held: Vec::new(),
            units: Units::WHOLE,
            has_weak_threshold: false,
            is_single_server: false,
            majorities_include_absent: false,
            proceedings: Proceedings::default(),
            remarks: Vec::new(),
            partner: None,
        }
    }
}
