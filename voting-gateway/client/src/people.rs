//! Managing other people's accounts, as an administrator.

use http::Method;
use voting_api::{NewPerson, Person, PersonChange, PersonPage, SetupLink};

use crate::client::Client;
use crate::error::Result;

/// The most accounts that a gateway returns at a time.
const PAGE_LEN: &str = "1000";

/// The accounts of a gateway. Its client must be signed in as an administrator.
#[derive(Debug, Clone)]
pub struct People(Client);

impl Client {
    /// Returns the handle for managing accounts.
    #[must_use]
    pub fn people(&self) -> People {
        People(self.clone())
    }
}

impl People {
    /// Returns everybody whose name or address contains `text`, in order of name.
    pub async fn search(&self, text: &str) -> Result<Vec<Person>> {
        let query = [("search", Some(text)), ("limit", Some(PAGE_LEN))];
        self.0.get_pages("/people", &query, |page: PersonPage| (page.people, page.next)).await
    }

    /// Finds the person with this e-mail address or id.
    pub async fn find(&self, address_or_id: &str) -> Result<Option<Person>> {
        let wanted = address_or_id.trim().to_lowercase();
        let candidates = self.search(if wanted.contains('@') { &wanted } else { "" }).await?;
        Ok(candidates.into_iter().find(|person| person.email == wanted || person.id == wanted))
    }

    /// Adds a person, and has a link made with which they set a password. An existing account gets a new link, and keeps its
    /// other roles.
    pub async fn invite(&self, new: &NewPerson) -> Result<SetupLink> {
        let person = match self.0.post("/people", new).await {
            Err(error) if error.has_code("account_exists") => self.find(&new.email).await?.ok_or(error)?,
            added => return added,
        };
        let mut roles = person.roles.clone();
        roles.extend(new.roles.iter().filter(|role| !person.roles.contains(role)));
        if roles != person.roles || new.name.is_some() {
            self.change(&person, &PersonChange { name: new.name.clone(), roles: Some(roles) }).await?;
        }
        self.0.act(format!("/people/{}/link", person.id)).await
    }

    /// Changes somebody's name or roles.
    pub async fn change(&self, person: &Person, change: &PersonChange) -> Result<Person> {
        self.0.put(&format!("/people/{}", person.id), change).await
    }

    /// Removes somebody's second factors, and ends their sessions and tokens.
    pub async fn reset_factors(&self, person: &Person) -> Result<()> {
        self.act_on(person, "reset-factors").await
    }

    /// Removes somebody's account.
    pub async fn remove(&self, person: &Person) -> Result<()> {
        self.act_on(person, "remove").await
    }

    async fn act_on(&self, person: &Person, action: &str) -> Result<()> {
        let request = self.0.request(Method::POST, format!("/people/{}/{action}", person.id));
        request.bytes("application/json", "{}").send().await.map(drop)
    }
}
