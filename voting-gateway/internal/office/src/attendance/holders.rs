//! Finds the people to whom a member can give their proxy.

use std::collections::HashSet;

use voting_api::NewRepresentative;
use voting_api::codes::Code;
use voting_api::full::{Fields, Holder};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::search::{Search, Searchable};
use voting_gateway_rolls::roll::{Company, Participant, Representative, ShownName, typed_label};

use super::service::Door;

/// The shortest search for a holder, in characters. With [`MAX_HOLDERS`], it keeps a member from simply listing the roll.
const MIN_SEARCH_LEN: usize = 2;
/// The most people whom a search returns.
const MAX_HOLDERS: usize = 10;
/// The most members of one name among whom a distinction is looked for.
const MAX_NAMESAKES: usize = 100;

impl Door {
    /// Returns the others whom a search finds. Without one, it returns the chair and the outsiders whom the member has named.
    pub async fn holders(
        &self,
        election: &ElectionState,
        asker: &Participant,
        search: Option<&str>,
    ) -> Result<Vec<Holder>, Problem> {
        let member = asker.member()?.label.as_str();
        let (company, chair) = (self.company(election).await?, self.rolls.chair(election).await?);
        let is_offered = |one: &&Representative| search.is_some() || one.named_by.as_deref() == Some(member);
        let outsiders = company.representatives().iter().filter(is_offered).cloned().map(Participant::Representative);
        let offered: Vec<_> = chair.into_iter().chain(outsiders).filter(|holder| company.may_choose(member, holder)).collect();
        // The chair is not added to what a search finds: a program may give the proxy to the only result.
        let mut found = match search {
            Some(search) => self.search(election, &company, &offered, search).await?,
            None => offered,
        };
        let mut seen = HashSet::from([member.to_owned()]);
        found.retain(|holder| seen.insert(holder.label()));
        found.sort_by_key(|holder| !company.is_chair(holder));
        Ok(found.iter().take(MAX_HOLDERS).map(|holder| holder_model(&company, holder)).collect())
    }

    /// Adds an outsider whom only this member can choose. The member still has to grant the proxy.
    pub async fn name_outsider(
        &self,
        meeting: &ElectionState,
        asker: &Participant,
        new: &NewRepresentative,
    ) -> Result<Holder, Problem> {
        let added = self.rolls.add_representative(meeting, new, Some(asker.member()?)).await?;
        let company = self.company(meeting).await?;
        Ok(holder_model(&company, &Participant::Representative(added)))
    }

    /// Finds people by a whole number or address, by words of their name, or by a name with its distinction.
    ///
    /// Parts of numbers and addresses do not match, or a member could work out the others' addresses letter by letter.
    async fn search(
        &self,
        election: &ElectionState,
        company: &Company,
        offered: &[Participant],
        search: &str,
    ) -> Result<Vec<Participant>, Problem> {
        if let Some(voter) = self.rolls.by_label(election.id(), search).await? {
            return Ok(vec![Participant::Member(voter)]);
        }
        if search.contains('@') {
            let voters = self.rolls.voters_at(election, &typed_label(search), MAX_HOLDERS).await?;
            return Ok(voters.into_iter().map(Participant::Member).collect());
        }
        let found = self.named(company, offered, search, MAX_HOLDERS + 1).await?;
        let parts = search.trim_end().strip_suffix(')').and_then(|rest| rest.rsplit_once('('));
        let Some((name, wanted)) = parts.filter(|_| found.is_empty()) else { return Ok(found) };
        let mut namesakes = self.named(company, offered, name, MAX_NAMESAKES).await?;
        namesakes.retain(|one| company.shown(one).distinction.is_some_and(|own| own.eq_ignore_ascii_case(wanted.trim())));
        Ok(namesakes)
    }

    /// Returns those of `offered` whose name has all of these words, and up to `limit` such members.
    async fn named(
        &self,
        company: &Company,
        offered: &[Participant],
        name: &str,
        limit: usize,
    ) -> Result<Vec<Participant>, Problem> {
        let words = Search::of(name);
        if words.letters() < MIN_SEARCH_LEN {
            return Err(Problem::new(Code::InvalidRequest, format!("`q` needs at least {MIN_SEARCH_LEN} letters of a name")));
        }
        let members = self.rolls.search_names(company.election(), &words, limit).await?;
        let has_words = |one: &&Participant| words.finds(&[&Searchable::of(&[one.name()])]);
        Ok(offered.iter().filter(has_words).cloned().chain(members.into_iter().map(Participant::Member)).collect())
    }
}

fn holder_model(company: &Company, person: &Participant) -> Holder {
    let ShownName { name, distinction } = company.shown(person);
    let holder = Fields::<Holder> {
        name,
        distinction,
        pseudonym: company.pseudonym(person).to_string(),
        chair: company.is_chair(person).then_some(true),
        representative: person.is_representative().then_some(true),
    };
    holder.build()
}
