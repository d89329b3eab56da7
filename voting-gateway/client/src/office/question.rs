//! Describing the questions of a new election.

use voting_api::full::NewContest;
use voting_api::{AttachmentModel, MemberGroup, NewAudience, OptionModel, PresentationModel, RulesDocument};
use voting_core::Digest;
use voting_core::count::RequiredMajority;
use voting_core::election::{Attachment, Contest, CountMethodId, Majority};

/// A question of a [`Draft`](super::Draft). For a rule that has no method here, fill in a [`NewContest`] and convert it.
///
/// ```
/// use voting_client::{Audience, Question};
///
/// let board = Question::ranking_for_seats("Board", 2, ["Ada", "Bob", "Cyd"]);
/// let amendment = Question::motion("Amend the statutes").text("Section 4 now reads: …").required("3/4".parse()?);
/// let youth = Question::choose_one("Youth seat", ["Ada", "Bob"]).audience(Audience::group("Section", "Youth"));
/// let discharge = Question::motion("Discharge the treasurer").audience(Audience::everyone().except(["17"])).by_head();
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct Question {
    pub(super) contest: NewContest,
}

/// The voters who may answer a question.
#[derive(Debug, Clone)]
#[must_use]
pub struct Audience(NewAudience);

impl Question {
    /// A question with any count method.
    pub fn new(title: impl Into<String>, method: CountMethodId, options: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let Contest { title, options, .. } = Contest::new(title, method, options);
        NewContest::new(title, method, &options).into()
    }

    /// Voters mark one option, and the most votes win.
    pub fn choose_one(title: impl Into<String>, options: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::new(title, CountMethodId::Plurality, options)
    }

    /// Voters mark every option that they approve of, and the most votes win.
    pub fn choose_any(title: impl Into<String>, options: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::new(title, CountMethodId::Approval, options)
    }

    /// Voters rank the options, and one wins by instant runoff.
    pub fn ranking(title: impl Into<String>, options: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::new(title, CountMethodId::InstantRunoff, options)
    }

    /// Voters rank the options, and several win by the single transferable vote, under the Scottish rules.
    pub fn ranking_for_seats(title: impl Into<String>, seats: u16, options: impl IntoIterator<Item = impl Into<String>>) -> Self {
        Self::new(title, CountMethodId::ScottishStv, options).seats(seats)
    }

    /// A motion. Voters choose `For` or `Against`, or abstain with a blank. A tie fails.
    pub fn motion(title: impl Into<String>) -> Self {
        let mut motion = Self::choose_one(title, ["For", "Against"]);
        motion.contest.motion = Some(true);
        motion
    }

    /// Sets the number of seats to fill. The default is one.
    pub const fn seats(mut self, seats: u16) -> Self {
        self.contest.seats = Some(seats);
        self
    }

    /// Sets how many options a voter may mark, rank or score.
    pub const fn at_most(mut self, options: u16) -> Self {
        self.contest.max = Some(options);
        self
    }

    /// Sets the majority that a winner needs to one of the named ones. [`Self::required`] takes any.
    pub fn majority(mut self, majority: Majority) -> Self {
        (self.contest.majority, self.contest.required_majority) = (Some(majority.into()), None);
        self
    }

    /// Sets the share of the votes that a winner needs.
    pub fn required(mut self, majority: RequiredMajority) -> Self {
        (self.contest.majority, self.contest.required_majority) = (None, Some(majority.into()));
        self
    }

    /// Sets the turnout that the question needs, as a percentage of those who may answer it.
    pub const fn quorum(mut self, percent: u8) -> Self {
        self.contest.quorum_percent = Some(percent);
        self
    }

    /// Adds the full wording.
    pub fn text(mut self, text: impl Into<String>) -> Self {
        self.contest.text = Some(text.into());
        self
    }

    /// Adds a document that the gateway has stored.
    pub fn attachment(mut self, attachment: &Attachment) -> Self {
        self.contest.attachments.get_or_insert_default().push(AttachmentModel::from(attachment));
        self
    }

    /// Shows a photo that the gateway has stored beside the option with this index.
    pub fn photo(mut self, option: u16, sha256: Digest) -> Self {
        self.present(option, |presentation| presentation.photo = Some(sha256.to_string()));
        self
    }

    /// Offers a statement that the gateway has stored beside the option with this index.
    pub fn statement(mut self, option: u16, sha256: Digest) -> Self {
        self.present(option, |presentation| presentation.statement = Some(sha256.to_string()));
        self
    }

    /// Adds the option "Re-open nominations". The seats that it wins stay vacant.
    pub fn reopen_nominations(mut self) -> Self {
        if self.contest.reopen.is_none() {
            self.contest.reopen = u16::try_from(self.contest.options.len()).ok();
            self.contest.options.push(OptionModel { name: "Re-open nominations".to_owned(), description: String::new() });
        }
        self
    }

    /// Lets the candidates come from [nominations](crate::nominations), so that it needs none yet. A motion then only keeps a place
    /// for members' motions.
    pub const fn nominated(mut self) -> Self {
        self.contest.nominated = Some(true);
        self
    }

    /// Gives every voter one vote here, whatever their weight.
    pub const fn by_head(mut self) -> Self {
        self.contest.by_head = Some(true);
        self
    }

    /// Lets only these voters answer.
    pub fn audience(mut self, audience: impl Into<Audience>) -> Self {
        self.contest.audience = Some(audience.into().0);
        self
    }

    /// Gives it rules of its own: [`Bylaws`](voting_core::count::bylaws::Bylaws), [saved ones](crate::Client::saved_rules), or
    /// [a rules file](RulesDocument::of). A method in them replaces the question's. Older clients cannot read such an election.
    pub fn rules(mut self, rules: impl Into<RulesDocument>) -> Self {
        self.contest.rules = Some(rules.into());
        self
    }

    /// Says who is in the groups that its conditions name in `among`. Each must be [named](Audience::named) as it is there.
    pub fn groups(mut self, groups: impl IntoIterator<Item = impl Into<Audience>>) -> Self {
        self.contest.groups = Some(groups.into_iter().map(|group| group.into().0).collect());
        self
    }

    fn present(&mut self, option: u16, change: impl FnOnce(&mut PresentationModel)) {
        let all = self.contest.presentations.get_or_insert_default();
        if all.iter().all(|known| known.option != option) {
            all.push(PresentationModel { option, photo: None, statement: None });
        }
        if let Some(presentation) = all.iter_mut().find(|known| known.option == option) {
            change(presentation);
        }
    }
}

impl From<NewContest> for Question {
    fn from(contest: NewContest) -> Self {
        Self { contest }
    }
}

impl Audience {
    /// Everyone on the roll, from whom to make [exceptions](Self::except).
    pub fn everyone() -> Self {
        Self(NewAudience::default())
    }

    /// The voters who have `value` in `column` of the member list.
    pub fn group(column: impl Into<String>, value: impl Into<String>) -> Self {
        Self::groups([MemberGroup::new(column, value)])
    }

    /// The voters who are in at least one of these groups for each column that is named.
    pub fn groups(groups: impl IntoIterator<Item = MemberGroup>) -> Self {
        Self(NewAudience { groups: groups.into_iter().collect(), ..NewAudience::default() })
    }

    /// The audience with this name that a [meeting has](super::Meeting::audiences).
    pub fn of_meeting(name: impl Into<String>) -> Self {
        Self::everyone().named(name)
    }

    /// Leaves out the voters with these member numbers, or e-mail addresses if they have none. Only organisers see who they are.
    pub fn except(mut self, labels: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.0.except.extend(labels.into_iter().map(Into::into));
        self
    }

    /// Sets the name that everyone sees. By default it is made from the groups.
    pub fn named(self, name: impl Into<String>) -> Self {
        Self(NewAudience { name: Some(name.into()), ..self.0 })
    }
}

impl From<Audience> for NewAudience {
    fn from(audience: Audience) -> Self {
        audience.0
    }
}

impl From<NewAudience> for Audience {
    fn from(audience: NewAudience) -> Self {
        Self(audience)
    }
}
