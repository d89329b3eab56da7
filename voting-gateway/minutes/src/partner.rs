//! The partner of an election or a meeting.

/// Another organisation, whose server held half the key and recounts at its own address.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Partner {
    /// The organisation's name.
    pub name: String,
    /// The address of its page about the election or meeting.
    pub page: String,
    /// Whether that page needs a pass, which the minutes do not have.
    pub is_for_members: bool,
}

impl Partner {
    /// Names a partner with a public page.
    pub fn new(name: impl Into<String>, page: impl Into<String>) -> Self {
        Self { name: name.into(), page: page.into(), is_for_members: false }
    }

    /// Says whether the page is only for members.
    #[must_use]
    pub fn for_members(self, is_for_members: bool) -> Self {
        Self { is_for_members, ..self }
    }
}
