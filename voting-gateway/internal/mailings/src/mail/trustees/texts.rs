//! The wording of mails about turns. What users have entered appears only as placeholders, which are escaped when filled in.

use voting_gateway_mail::template::{Draft, Language, Template, Values};

use super::turn::Task;

/// What a mail says about the visit that it asks for.
pub(super) struct Visit {
    pub(super) task: Task,
    pub(super) is_reminder: bool,
    /// The most visits that follow before voting opens.
    pub(super) visits_left: usize,
    /// Whether rankings are mixed after the close, which can take a visit of its own.
    pub(super) is_mixed: bool,
    /// Whether it is for a meeting or one of its votes, where the trustee is needed again and again.
    pub(super) is_for_meeting: bool,
}

impl Visit {
    pub(super) const fn of_organiser(task: Task, is_for_meeting: bool) -> Self {
        Self { task, is_reminder: false, visits_left: 0, is_mixed: false, is_for_meeting }
    }

    pub(super) fn draft(&self, language: Language, mut values: Values) -> Draft {
        let outlook: Vec<_> = self.outlook().into_iter().map(|id| language.template(id, &[])).collect();
        values.insert("visits", self.visits_left.to_string());
        draft(self.section(), &outlook.join(" "), self.is_reminder, language, values)
    }

    const fn section(&self) -> &'static str {
        match self.task {
            Task::Key => "mail-trustee-key",
            Task::Ceremony(_) => "mail-trustee-ceremony",
            Task::Mix => "mail-trustee-mix",
            Task::Decrypt => "mail-trustee-decrypt",
            Task::StartCeremony => "mail-trustee-start-ceremony",
            Task::Publish if self.is_for_meeting => "mail-trustee-publish-meeting",
            Task::Publish => "mail-trustee-publish",
        }
    }

    /// Returns the ids of the sentences about further visits.
    fn outlook(&self) -> Vec<&'static str> {
        let before = match (self.task, self.visits_left) {
            (Task::StartCeremony | Task::Publish, _) => return Vec::new(),
            (Task::Mix | Task::Decrypt, _) if self.is_for_meeting => return vec!["mail-trustee-visits-keep-open"],
            (Task::Mix, _) => return vec!["mail-trustee-visits-after-mixing"],
            (Task::Decrypt, _) => return vec!["mail-trustee-visits-last"],
            (_, 0) => "mail-trustee-visits-none",
            (_, 1) => "mail-trustee-visits-one",
            _ => "mail-trustee-visits-several",
        };
        let after = match (self.is_for_meeting, self.is_mixed) {
            (true, _) => "mail-trustee-visits-during-meeting",
            (false, true) => "mail-trustee-visits-afterwards-mixed",
            (false, false) => "mail-trustee-visits-afterwards",
        };
        vec![before, after]
    }
}

/// Drafts a mail from the messages whose ids begin with `section`. `outlook` follows the link.
pub(super) fn draft(section: &str, outlook: &str, is_reminder: bool, language: Language, values: Values) -> Draft {
    let [heading, purpose, action] =
        ["subject", "purpose", "action"].map(|key| language.template(&format!("{section}-{key}"), &[]));
    let greeting = language.template("mail-trustee-greeting", &[]);
    let subject = if is_reminder { "mail-trustee-reminder" } else { "mail-trustee-subject" };
    let template = Template {
        subject: language.template(subject, &[("subject", &heading)]),
        text: format!("{greeting}\n\n{purpose}\n\n{action}\n\n{{link}}\n\n{outlook}\n\n{{contact}}\n\n{{organiser}}"),
    };
    Draft::with_template(template, heading, section, language, values)
}
