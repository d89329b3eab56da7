//! Mails the scrutineer about a list that awaits approval, and about objections.
//!
//! Their link always shows the present state. So the first change is mailed at once, and those that follow it share one later mail.

use std::time::Duration;

use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;

use super::Next;
use super::desk::{Desk, Mailed};
use super::post::{Post, Readers};

/// The least time between two requests for approval, unless the first was answered.
const LIST_GAP: Duration = Duration::from_hours(1);
/// The least time between two mails about objections.
const OBJECTION_GAP: Duration = Duration::from_mins(30);

impl Mailed {
    /// Says when this mail is due, after the `last` one of its kind.
    fn due_after(&self, last: Option<&Self>, gap: Duration) -> Next {
        match last.filter(|last| last.to == self.to) {
            Some(last) if last.about == self.about => Next::Idle,
            Some(last) if self.at < last.at.saturating_add(gap) => Next::Later,
            _ => Next::Now,
        }
    }
}

impl Desk<'_> {
    pub(super) async fn tell_scrutineer(&mut self) -> Result<Next, Problem> {
        let Some(scrutineer) = self.home.scrutineer.clone() else { return Ok(Next::Idle) };
        let (code, at) = (self.scrutineer_code(&scrutineer), self.guard.clock.now());
        let mail = |about: String| Mailed { to: sha256_hex(&code), about, at };
        let request = mail(self.state.offered.map(|version| version.to_string()).unwrap_or_default());
        let report = mail(self.state.objections_made.to_string());
        let is_waiting = self.state.is_waiting && !self.record.has_come_to_nothing();
        let asks = if is_waiting { request.due_after(self.state.asked.as_ref(), LIST_GAP) } else { Next::Idle };
        let has_objections = self.state.objections > 0;
        let reports = if has_objections { report.due_after(self.state.reported.as_ref(), OBJECTION_GAP) } else { Next::Idle };
        if asks != Next::Now && reports != Next::Now {
            return Ok(asks.min(reports));
        }
        let mut post = Post::open(self, Readers::Scrutineer).await?;
        if post.left_today() == 0 || !self.guard.mail.can_send().await? {
            return Ok(Next::Later);
        }
        let (writer, title) = (self.writer().await?, self.record.title.clone());
        let letter = if reports == Next::Now {
            self.state.reported = Some(report);
            writer.objections(&scrutineer, &title, &code, self.state.objections)
        } else {
            self.state.asked = Some(request);
            writer.request(&scrutineer, &title, &code, self.state.approved.is_none())
        };
        post.add(self, &format!("{code} {:?} {:?}", self.state.asked, self.state.reported), letter)?;
        post.send(self, Vec::new()).await?;
        // The other kind may be due as well.
        Ok(Next::Now)
    }
}

#[cfg(test)]
mod tests {
    use voting_core::time::Timestamp;

    use super::*;

    #[test]
    fn a_run_of_changes_shares_one_later_mail_but_a_new_scrutineer_gets_theirs_at_once() {
        let mail = |to: &str, about: &str, minutes| Mailed {
            to: to.to_owned(),
            about: about.to_owned(),
            at: Timestamp::default().saturating_add(Duration::from_mins(minutes)),
        };
        let first = mail("Sue", "1", 0);
        assert_eq!(first.due_after(None, LIST_GAP), Next::Now);
        let later = [mail("Sue", "1", 90), mail("Sue", "2", 59), mail("Sue", "9", 60), mail("Tom", "1", 1)];
        assert_eq!(later.map(|mail| mail.due_after(Some(&first), LIST_GAP)), [Next::Idle, Next::Later, Next::Now, Next::Now]);
    }
}
