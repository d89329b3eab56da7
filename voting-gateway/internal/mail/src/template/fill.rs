//! Fills in a template for one recipient.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_api::OrganisationProfile;

use super::block::{Block, Span};
use super::figures::Figures;
use super::html::Page;
use super::notice::NoticeText;
use super::placeholders::{Part, parts};
use super::{Language, Template, plain};
use crate::{Letter, one_line};

/// The value of each placeholder.
pub type Values = BTreeMap<&'static str, String>;

/// Everything that one mail says.
#[derive(Debug, Clone)]
pub struct Draft {
    pub language: Language,
    pub template: Template,
    /// It may have placeholders.
    pub heading: String,
    /// The words on the button, which a paragraph of only `{link}` becomes.
    pub button: String,
    pub values: Values,
    /// What `{result}` stands for.
    pub figures: Vec<Figures>,
    /// A meeting's notice. It needs no placeholder, so that an organiser's own text cannot leave it out.
    pub notice: Option<Arc<NoticeText>>,
    /// Paragraphs about corrections and replacements. They need no placeholder either, and come before the link.
    pub remarks: Vec<String>,
    /// A paragraph that ends with an address, such as that of a partner's recount. It comes after the link.
    pub further_link: Option<(String, String)>,
    /// Whom the subject names, because others get mail at the same address.
    pub addressee: Option<String>,
    /// Whether a reply reaches the office.
    pub takes_replies: bool,
}

impl Draft {
    /// Starts from the texts in a section of the language's catalogue.
    pub fn new(section: &str, language: Language, values: Values) -> Self {
        let heading = language.template(&format!("{section}-heading"), &[]);
        Self::with_template(Template::of(section, language), heading, section, language, values)
    }

    /// Takes only the button from the section. A mail without a link has none.
    pub fn with_template(template: Template, heading: String, section: &str, language: Language, values: Values) -> Self {
        Self {
            language,
            template,
            heading,
            button: language.optional(&format!("{section}-button")).unwrap_or_default(),
            values,
            figures: Vec::new(),
            notice: None,
            remarks: Vec::new(),
            further_link: None,
            addressee: None,
            takes_replies: true,
        }
    }

    /// Writes the mail from `organisation` to the recipient with this name and address.
    pub fn letter(mut self, organisation: &OrganisationProfile, (name, address): (&str, &str)) -> Letter {
        self.sign(organisation);
        let (language, blocks) = (self.language, self.blocks());
        let sender = self.values.get("organiser").map_or("", String::as_str);
        Letter {
            name: name.to_owned(),
            address: address.to_owned(),
            reply_to: Some(organisation.email.clone()).filter(|email| self.takes_replies && !email.is_empty()),
            subject: self.subject(),
            text: plain::text(&blocks, organisation, language),
            html: Page { language, organisation, sender, heading: &self.line(&self.heading) }.html(&blocks),
            id: String::new(),
        }
    }

    /// Fills in who writes and whom to ask. A text that has no place for the contact gets it at its end.
    fn sign(&mut self, organisation: &OrganisationProfile) {
        let OrganisationProfile { name, contact, email, phone, .. } = organisation;
        if !name.is_empty() {
            self.values.insert("organiser", name.clone());
        }
        let ways = [email.as_str(), phone.as_str()].into_iter().filter(|way| !way.is_empty()).collect::<Vec<_>>().join(", ");
        let whom = if contact.is_empty() || ways.is_empty() { format!("{contact}{ways}") } else { format!("{contact} ({ways})") };
        if !whom.is_empty() && !self.template.text.contains("{contact}") {
            self.template.text.push_str("\n\n{contact}");
        }
        if whom.is_empty() && !self.takes_replies {
            return;
        }
        let sentence = if whom.is_empty() { "mail-frame-reply" } else { "mail-frame-ask" };
        self.values.insert("contact", self.language.say(sentence, &[("contact", whom.trim_end_matches('.'))]));
    }

    fn subject(&self) -> String {
        let subject = self.line(&self.template.subject);
        match self.addressee.as_deref().filter(|_| !self.template.subject.contains("{name}")) {
            Some(name) => one_line(&self.language.say("mail-frame-subject-for", &[("name", name), ("subject", &subject)])),
            None => subject,
        }
    }

    fn blocks(&self) -> Vec<Block<'_>> {
        let has_code = self.values.contains_key("access_code");
        // A voter who has no access code gets no paragraph about it.
        let applies = |paragraph: &&str| has_code || !paragraph.contains("{access_code}") || paragraph.contains("{link}");
        let is_spelled_out = !(has_code && self.template.text.contains("{access_code}")) && self.figures.is_empty();
        let (mut blocks, mut has_button) = (Vec::new(), false);
        let (mut notice, mut is_past_link) = (self.notice.as_deref(), false);
        let mut remarks = self.remarks.iter().map(|remark| Block::Paragraph(vec![Span::Text(one_line(remark))]));
        let mut further_link = self
            .further_link
            .as_ref()
            .map(|(words, link)| Block::Paragraph(vec![Span::Text(format!("{}\n", one_line(words))), Span::Link(one_line(link))]));
        for paragraph in self.template.text.split("\n\n").filter(applies) {
            blocks.extend(further_link.take_if(|_| is_past_link));
            if ["{period}", "{link}", "{result}", "{contact}"].into_iter().any(|placeholder| paragraph.contains(placeholder)) {
                blocks.extend(remarks.by_ref());
            }
            // The notice may be long, so the link comes first.
            if let Some(notice) = notice.take_if(|_| is_past_link && paragraph.trim() == "{contact}") {
                self.add_notice(&mut blocks, notice);
            }
            is_past_link |= paragraph.contains("{link}");
            match paragraph.trim() {
                "{link}" if !has_button => {
                    has_button = true;
                    blocks.push(Block::Button { link: self.line("{link}"), label: &self.button, is_spelled_out });
                }
                "{period}" => blocks.push(self.deadline()),
                _ => {
                    let spans = self.spans(paragraph.trim_matches('\n'));
                    if spans.iter().any(|span| !span.as_str().trim().is_empty()) {
                        blocks.push(Block::Paragraph(spans));
                    }
                    if paragraph.contains("{result}") {
                        blocks.extend(self.figures.iter().map(Block::Figures));
                    }
                }
            }
        }
        blocks.extend(remarks.chain(further_link));
        if let Some(notice) = notice {
            self.add_notice(&mut blocks, notice);
        }
        blocks
    }

    /// Says when, and for a meeting also where.
    fn deadline(&self) -> Block<'static> {
        let when = self.line("{period}");
        Block::Deadline(match self.notice.as_ref().and_then(|notice| notice.place.as_ref()) {
            Some(place) => format!("{when}\n{place}"),
            None => when,
        })
    }

    fn add_notice(&self, blocks: &mut Vec<Block<'_>>, notice: &NoticeText) {
        if !self.template.text.split("\n\n").any(|paragraph| paragraph.trim() == "{period}") {
            blocks.push(self.deadline());
        }
        for block in &notice.blocks {
            blocks.push(block.clone());
        }
    }

    fn line(&self, template: &str) -> String {
        one_line(&self.spans(template).iter().map(Span::as_str).collect::<String>())
    }

    fn spans(&self, template: &str) -> Vec<Span> {
        let mut spans = Vec::new();
        for part in parts(template) {
            match part {
                Part::Text(text) => spans.push(Span::Text(text.to_owned())),
                Part::Placeholder(name) => {
                    match self.values.get(name).map(|value| one_line(value)).filter(|value| !value.is_empty()) {
                        Some(value) => spans.push(match name {
                            "link" | "code_page" | "page" => Span::Link(value),
                            "access_code" | "code" => Span::Code(value),
                            _ => Span::Text(value),
                        }),
                        // Without a name, "Hello {name}," becomes "Hello,", and "Hola, {name}:" becomes "Hola:".
                        None => {
                            if let Some(Span::Text(before)) = spans.last_mut() {
                                before.truncate(before.trim_end_matches([' ', ',']).len());
                            }
                        }
                    }
                }
            }
        }
        spans
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn draft(section: &str, language: Language, name: &str, title: &str) -> Draft {
        let link = "https://vote.example.org/vote/1#ABCDE-FGHJK";
        let values = [("name", name), ("title", title), ("link", link), ("code_page", "https://vote.example.org/typed")];
        Draft::new(section, language, values.map(|(key, value)| (key, value.to_owned())).into())
    }

    fn written(draft: Draft) -> Letter {
        draft.letter(&OrganisationProfile::default(), ("", ""))
    }

    #[test]
    fn text_of_users_stays_text() {
        let template = Template { subject: "{title}".into(), text: "Hello {name},\n\n<i>{title}</i> &\n{link}".into() };
        let title = "Board\r\nBcc: all@example.org\n\n<b>now</b>";
        let Letter { subject, text, html, .. } =
            written(Draft { template, ..draft("mail-invitation", Language::ENGLISH, "Ann \"<Ace>\" Lee", title) });
        assert_eq!(subject, "Board Bcc: all@example.org <b>now</b>");
        assert!(text.starts_with("Hello Ann \"<Ace>\" Lee,\n\n<i>Board Bcc: all@example.org <b>now</b></i> &\nhttps://"), "{text}");
        assert!(html.contains(">Hello Ann &quot;&lt;Ace&gt;&quot; Lee,<") && html.contains(">&lt;i&gt;Board Bcc: "), "{html}");
        assert!(
            html.contains("&lt;b&gt;now&lt;/b&gt;&lt;/i&gt; &amp;<br>\n<a href=\"https://vote.example.org/vote/1#ABCDE-FGHJK\"")
        );
    }

    #[test]
    fn an_organisers_template_is_not_fluent() {
        let own = "{ $name } { result-carried } { \"x\" }\n# *[one] = {name}";
        let template = Template { subject: "Vote".into(), text: own.into() };
        let text = written(Draft { template, ..draft("mail-invitation", Language::ENGLISH, "{title}", "Board") }).text;
        assert_eq!(text, own.replace("{name}", "{title}"));
    }

    #[test]
    fn whoever_has_no_name_is_greeted_all_the_same() {
        for (tag, greeting) in [("en", "Hello,"), ("de", "Guten Tag,"), ("fr", "Bonjour,"), ("es", "Hola:")] {
            let text = written(draft("mail-invitation", Language::of(tag).unwrap(), "", "Board")).text;
            assert!(text.starts_with(greeting), "{text}");
        }
    }

    #[test]
    fn the_access_code_has_a_line_of_its_own_if_there_is_one() {
        let of_meetings = ["mail-meeting", "mail-moved", "mail-adjourned"];
        let others = ["mail-invitation", "mail-reminder", "mail-restored", "mail-proxies", "mail-correction", "mail-replacement"];
        for section in others.into_iter().chain(of_meetings) {
            for language in Language::all() {
                let mut draft = draft(section, language, "Ann", "Board");
                assert!(!written(draft.clone()).text.contains("/typed"), "{section} {language:?}");
                draft.values.insert("access_code", "ABCDE-FGHJK".to_owned());
                let text = written(draft).text;
                assert!(text.contains("/typed") && text.lines().any(|line| line == "ABCDE-FGHJK"), "{text}");
            }
        }
    }

    #[test]
    fn a_further_link_follows_the_first_whatever_the_text() {
        let further_link = Some(("<b>Recount</b>:".to_owned(), "https://partner.example/1".to_owned()));
        for (own, before) in [("{link}\n\nGoodbye", "#ABCDE-FGHJK"), ("Hello", "Hello")] {
            let (template, further_link) = (Template { subject: "Result".into(), text: own.into() }, further_link.clone());
            let Letter { text, html, .. } =
                written(Draft { template, further_link, ..draft("mail-result", Language::ENGLISH, "", "") });
            assert!(text.contains(&format!("{before}\n\n<b>Recount</b>:\nhttps://partner.example/1")), "{text}");
            assert!(html.contains("&lt;/b&gt;:<br>\n<a href=\"https://partner.example/1\""), "{html}");
        }
    }

    #[test]
    fn nothing_is_loaded_from_elsewhere() {
        let html = written(draft("mail-invitation", Language::ENGLISH, "Ann", "Board")).html;
        for loaded in ["<img", "<script", "<link", "src=", "url(", "@import"] {
            assert!(!html.contains(loaded), "{loaded}");
        }
    }

    proptest! {
        #[test]
        fn no_value_gets_out_of_the_html(name in ".{0,30}", title in ".{0,30}") {
            let tags = |name: &str, title: &str| {
                let own = || name.to_owned();
                let organisation = OrganisationProfile { name: own(), contact: own(), address: one_line(name), ..Default::default() };
                draft("mail-invitation", Language::GERMAN, name, title).letter(&organisation, ("", "")).html.matches('<').count()
            };
            prop_assert_eq!(tags(&format!("x{name}"), &format!("x{title}")), tags("x", "x"));
        }
    }
}
