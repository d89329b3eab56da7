//! The languages of minutes. Their texts are in the crate `voting-wording`, which stays out of this crate's interface.

/// A language in which minutes can be written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Language(pub(crate) voting_wording::Language);

impl Language {
    /// Its texts stand in for those that another language lacks.
    pub const ENGLISH: Self = Self(voting_wording::Language::ENGLISH);

    /// Lists the languages that have a catalogue.
    pub fn all() -> impl Iterator<Item = Self> {
        voting_wording::Language::all().map(Self)
    }

    /// Finds the language of a tag such as `de` or `de-AT`.
    #[must_use]
    pub fn find(tag: &str) -> Option<Self> {
        voting_wording::Language::find(tag).map(Self)
    }

    /// Returns its tag, such as `de`.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        self.0.tag()
    }
}
