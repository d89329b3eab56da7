//! Changes a meeting's agenda: its topics, its order, and the item that is before the meeting.

use std::collections::BTreeSet;

use voting_api::codes::Code;
use voting_api::{AgendaItem, AgendaOrder, AgendaStatus, NewTopic};
use voting_core::election::{Attachment, MAX_ATTACHMENTS, MAX_TEXT_BYTES};
use voting_core::entry::{Proceeding, Topic};
use voting_core::ids::{ElectionId, ItemId};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{Item, Outline, item_model};

use super::order::{
    check_nobody_is_voting, check_not_over, check_sitting, check_undecided, invalid, item_id, line, malformed, out_of_order,
    passage,
};
use super::service::Meetings;

impl Meetings {
    /// Puts a topic at the end of the agenda, unless the meeting has had one with this id.
    pub async fn add_topic(&self, meeting: ElectionId, id: ItemId, new: &NewTopic) -> Result<AgendaItem, Problem> {
        let topic = requested_topic(id, new)?;
        self.elections.keep_documents(meeting, &topic).await?;
        self.elections
            .proceed(meeting, &|_, now| {
                if now.proceedings().topic(id).is_some() || now.proceedings().is_withdrawn(id) {
                    return Ok(None);
                }
                check_not_over(now)?;
                Ok(Some(Proceeding::Topic(topic.clone())))
            })
            .await?;
        self.outlined(meeting, |outline| Ok(item_model(outline, outline.item(id).ok_or(Code::NoItem)?)))
    }

    /// Replaces a topic that has not been decided. It keeps its place.
    pub async fn replace_topic(&self, meeting: ElectionId, id: &str, new: &NewTopic) -> Result<(), Problem> {
        let topic = requested_topic(item_id(id)?, new)?;
        self.elections.keep_documents(meeting, &topic).await?;
        self.elections
            .proceed(meeting, &|state, now| {
                if now.proceedings().topic(topic.id) == Some(&topic) {
                    return Ok(None);
                }
                changeable_topic(&Outline::of(state, now), topic.id)?;
                Ok(Some(Proceeding::Topic(topic.clone())))
            })
            .await
    }

    /// Takes a topic off the agenda, unless the meeting has turned to it.
    pub async fn remove_topic(&self, meeting: ElectionId, id: &str) -> Result<(), Problem> {
        let id = item_id(id)?;
        self.elections
            .proceed(meeting, &|state, now| {
                let outline = Outline::of(state, now);
                if now.proceedings().is_withdrawn(id) && outline.find(id).is_none() {
                    return Ok(None);
                }
                let item = changeable_topic(&outline, id)?;
                if item.taken_up_at().is_some() {
                    return Err(out_of_order("refusal-topic-taken-up", &[("title", item.title())]));
                }
                Ok(Some(Proceeding::Withdrawal(id)))
            })
            .await
    }

    /// Puts these items first. The others follow in their present order.
    pub async fn order_agenda(&self, meeting: ElectionId, order: &AgendaOrder) -> Result<(), Problem> {
        let first = order.items.iter().map(|id| item_id(id)).collect::<Result<Vec<_>, _>>()?;
        let listed: BTreeSet<ItemId> = first.iter().copied().collect();
        if listed.len() < first.len() {
            return Err(invalid("items", "refusal-item-twice", &[]));
        }
        self.elections
            .proceed(meeting, &|state, now| {
                let present: Vec<ItemId> = Outline::of(state, now).items.iter().map(|item| item.own.id).collect();
                let new: Vec<ItemId> = first.iter().chain(present.iter().filter(|id| !listed.contains(*id))).copied().collect();
                if new.len() > present.len() {
                    let detail = "one of these items is not on the agenda: load the agenda again, and order that";
                    return Err(Problem::new(Code::NoItem, detail));
                }
                if new == present {
                    return Ok(None);
                }
                check_not_over(now)?;
                Ok(Some(Proceeding::Order(new)))
            })
            .await
    }

    /// Takes up an item or, without one, ends the debate.
    pub async fn set_floor(&self, meeting: ElectionId, item: Option<&str>) -> Result<(), Problem> {
        let id = item.map(item_id).transpose()?;
        self.elections
            .proceed(meeting, &|state, now| {
                check_sitting(now)?;
                let outline = Outline::of(state, now);
                let Some(id) = id else {
                    let is_debating = outline.items.iter().any(|item| outline.status(item) == AgendaStatus::Debating);
                    return Ok(is_debating.then_some(Proceeding::Debate(None)));
                };
                let item = outline.item(id).ok_or(Code::NoItem)?;
                if matches!(outline.status(item), AgendaStatus::Debating | AgendaStatus::Voting) {
                    return Ok(None);
                }
                check_nobody_is_voting(state, now)?;
                check_undecided(&item.own)?;
                if !item.is_waiting() {
                    return Err(out_of_order("refusal-item-dealt-with", &[("title", item.title())]));
                }
                Ok(Some(Proceeding::Debate(Some(id))))
            })
            .await
    }
}

fn changeable_topic<'o, 'a>(outline: &'o Outline<'a>, id: ItemId) -> Result<&'o Item<'a>, Problem> {
    let item = outline.item(id).ok_or(Code::NoItem)?;
    if outline.meeting.proceedings().topic(id).is_none() {
        return Err(Problem::new(Code::NoItem, format!("`{}` is no topic, but a vote or a decision", item.title())));
    }
    check_not_over(outline.meeting)?;
    check_undecided(&item.own)?;
    Ok(item)
}

fn requested_topic(id: ItemId, new: &NewTopic) -> Result<Topic, Problem> {
    let mut topic = Topic::new(id, line("title", &new.title)?);
    topic.text = passage("text", new.text.as_deref().unwrap_or_default(), MAX_TEXT_BYTES)?;
    let documents = new.attachments.as_deref().unwrap_or_default();
    if documents.len() > MAX_ATTACHMENTS {
        return Err(invalid("attachments", "refusal-too-many-documents", &[("most", &MAX_ATTACHMENTS.to_string())]));
    }
    for (at, document) in documents.iter().enumerate() {
        let field = format!("attachments[{at}]");
        let attachment = document.attachment().map_err(|error| malformed(&field, error))?;
        topic.attachments.push(Attachment { name: line(&format!("{field}.name"), &attachment.name)?, ..attachment });
    }
    Ok(topic)
}
