//! The servers and limits of well-known mail providers, as their documentation gives them.

use crate::mail::Security;

/// What a provider's customers would otherwise have to look up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct MailProvider {
    /// The value of `mail.provider`.
    pub name: &'static str,
    /// The SMTP server, its port and its security.
    pub smtp: (&'static str, u16, Security),
    /// The IMAP server, which has TLS on port 993.
    pub imap: &'static str,
    /// The most mails per minute.
    pub per_minute: u32,
    /// The most mails in any 24 hours.
    pub per_day: u32,
    /// Where the owner of the mailbox gives consent. `{tenant}` stands for the organisation's id at the provider.
    pub authorize_url: &'static str,
    /// Where tokens are issued, also with `{tenant}`.
    pub token_url: &'static str,
    /// The OAuth scopes for sending.
    pub scope: &'static str,
    /// The further scope for reading the mailbox, if there is one.
    pub imap_scope: Option<&'static str>,
}

/// Sources:
/// * servers and ports: <https://developers.google.com/gmail/imap>
/// * the scope: <https://developers.google.com/gmail/xoauth2_protocol>
/// * the OAuth addresses and parameters: `src/auth/oauth2client.ts` in <https://github.com/googleapis/google-auth-library-nodejs>
/// * limits per day: <https://support.google.com/a/answer/166852> for Workspace, and Gmail Help's "Limits for sending & getting mail"
///
/// The limit per minute is our own choice. Gmail also has port 465, but more hosting providers block that.
const GMAIL: MailProvider = MailProvider {
    name: "gmail",
    smtp: ("smtp.gmail.com", 587, Security::Starttls),
    imap: "imap.gmail.com",
    per_minute: 60,
    per_day: 500,
    // Google issues a refresh token only for offline access, and only when it has shown its consent page.
    authorize_url: "https://accounts.google.com/o/oauth2/v2/auth?access_type=offline&prompt=consent",
    token_url: "https://oauth2.googleapis.com/token",
    scope: "https://mail.google.com/",
    imap_scope: None,
};

/// The providers that have a preset.
pub const MAIL_PROVIDERS: &[MailProvider] = &[
    // Sources, under https://learn.microsoft.com:
    // * the SMTP server and the limits: "How to set up a multifunction device or application to send email using Microsoft 365"
    // * the IMAP server: "POP3 and IMAP4 in Exchange Online"
    // * the OAuth addresses: "OAuth 2.0 and OIDC authentication flow in the Microsoft identity platform"
    // * the scopes: "Authenticate an IMAP, POP or SMTP connection using OAuth"
    MailProvider {
        name: "microsoft-365",
        smtp: ("smtp.office365.com", 587, Security::Starttls),
        imap: "outlook.office365.com",
        per_minute: 30,
        per_day: 10_000,
        authorize_url: "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/authorize",
        token_url: "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token",
        scope: "offline_access https://outlook.office.com/SMTP.Send",
        imap_scope: Some("https://outlook.office.com/IMAP.AccessAsUser.All"),
    },
    GMAIL,
    MailProvider { name: "google-workspace", per_day: 2_000, ..GMAIL },
];
