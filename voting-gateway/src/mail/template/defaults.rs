//! The default mail templates.

use super::{Kind, Language};

/// Subject and text.
#[rustfmt::skip]
pub(super) const fn default_template(kind: Kind, language: Language) -> (&'static str, &'static str) {
    match (kind, language) {
        (Kind::Invitation, Language::En) => ("{title}: your voting link", "
Hello {name},

You are invited to vote in: {title}

This is your personal link. Open it, mark your choice and confirm it. You need no password.

{link}

{period}

If the link does not work, go to {code_page} and type this access code:
{access_code}

Please keep this mail to yourself: whoever has the link or the code can vote in your place. If you have a question, just reply.

{organiser}"),
        (Kind::Invitation, Language::De) => ("{title}: Ihr Link zur Abstimmung", "
Guten Tag {name},

Sie sind zu dieser Abstimmung eingeladen: {title}

Das ist Ihr persönlicher Link. Öffnen Sie ihn, kreuzen Sie Ihre Wahl an und bestätigen Sie sie. Ein Passwort brauchen Sie nicht.

{link}

{period}

Falls der Link nicht funktioniert, öffnen Sie {code_page} und geben Sie diesen Zugangscode ein:
{access_code}

Bitte geben Sie diese Mail nicht weiter: Wer den Link oder den Code hat, kann an Ihrer Stelle abstimmen. Wenn Sie eine Frage haben, antworten Sie einfach.

{organiser}"),
        (Kind::Reminder, Language::En) => ("{title}: you can still vote", "
Hello {name},

we have no vote from you yet in: {title}

{period} Open your personal link, mark your choice and confirm it:

{link}

If the link does not work, go to {code_page} and type this access code:
{access_code}

If you do not want to vote, there is nothing to do. If you have a question, just reply.

{organiser}"),
        (Kind::Reminder, Language::De) => ("{title}: Sie können noch abstimmen", "
Guten Tag {name},

von Ihnen liegt noch keine Stimme vor: {title}

{period} Öffnen Sie Ihren persönlichen Link, kreuzen Sie Ihre Wahl an und bestätigen Sie sie:

{link}

Falls der Link nicht funktioniert, öffnen Sie {code_page} und geben Sie diesen Zugangscode ein:
{access_code}

Wenn Sie nicht abstimmen möchten, brauchen Sie nichts zu tun. Wenn Sie eine Frage haben, antworten Sie einfach.

{organiser}"),
        (Kind::Restored, Language::En) => ("{title}: we have no vote from you", "
Hello {name},

This is about your vote in: {title}

Our voting server failed and had to be restored from a backup. Votes cast after that backup was made were lost, and we have no vote from you.

If you have already voted, please vote again, even if you have a receipt. Your vote will count only once. We are sorry for the trouble.

{period} This is your personal link:

{link}

If the link does not work, go to {code_page} and type this access code:
{access_code}

If you have a question, just reply.

{organiser}"),
        (Kind::Restored, Language::De) => ("{title}: Von Ihnen liegt keine Stimme vor", "
Guten Tag {name},

es geht um Ihre Stimme in dieser Abstimmung: {title}

Unser Server ist ausgefallen und musste aus einer Sicherung wiederhergestellt werden. Stimmen, die nach dieser Sicherung abgegeben wurden, sind verloren gegangen. Von Ihnen liegt keine Stimme vor.

Falls Sie schon abgestimmt haben, stimmen Sie bitte noch einmal ab, auch wenn Sie eine Quittung haben. Ihre Stimme zählt nur einmal. Bitte entschuldigen Sie die Umstände.

{period} Das ist Ihr persönlicher Link:

{link}

Falls der Link nicht funktioniert, öffnen Sie {code_page} und geben Sie diesen Zugangscode ein:
{access_code}

Wenn Sie eine Frage haben, antworten Sie einfach.

{organiser}"),
        (Kind::Meeting, Language::En) => ("{title}: your link for the meeting", "
Hello {name},

You are invited to this meeting: {title}

{period}

This is your personal link. Use it to check in and to vote, in the hall or from home. It works for every vote of the meeting, and you need no password.

{link}

If the link does not work, go to {code_page} and type this access code:
{access_code}

Please keep this mail to yourself: whoever has the link or the code can vote in your place. If you have a question, just reply.

{organiser}"),
        (Kind::Meeting, Language::De) => ("{title}: Ihr Link zur Versammlung", "
Guten Tag {name},

Sie sind zu dieser Versammlung eingeladen: {title}

{period}

Das ist Ihr persönlicher Link. Damit melden Sie sich an und stimmen ab, im Saal oder von zu Hause. Er gilt für alle Abstimmungen der Versammlung. Ein Passwort brauchen Sie nicht.

{link}

Falls der Link nicht funktioniert, öffnen Sie {code_page} und geben Sie diesen Zugangscode ein:
{access_code}

Bitte geben Sie diese Mail nicht weiter: Wer den Link oder den Code hat, kann an Ihrer Stelle abstimmen. Wenn Sie eine Frage haben, antworten Sie einfach.

{organiser}"),
        (Kind::Correction, Language::En) => ("{title}: your link has changed", "
Hello {name},

your link for this vote has changed: {title}

Please use this one. The old link no longer works.

{link}

If the link does not work, go to {code_page} and type this access code:
{access_code}

{period} If you have a question, just reply.

{organiser}"),
        (Kind::Correction, Language::De) => ("{title}: Ihr Link hat sich geändert", "
Guten Tag {name},

Ihr Link zu dieser Abstimmung hat sich geändert: {title}

Bitte benutzen Sie diesen. Der alte Link gilt nicht mehr.

{link}

Falls der Link nicht funktioniert, öffnen Sie {code_page} und geben Sie diesen Zugangscode ein:
{access_code}

{period} Wenn Sie eine Frage haben, antworten Sie einfach.

{organiser}"),
        (Kind::Recorded, Language::En) => ("{title}: your vote is recorded", "
Hello {name},

your vote is recorded: {title}

This is the code of your ballot:

{code}

With it you can see for yourself that your ballot is there: {link}

If you have not voted, please reply at once: somebody else may have used your link.

{organiser}"),
        (Kind::Recorded, Language::De) => ("{title}: Ihre Stimme ist verzeichnet", "
Guten Tag {name},

Ihre Stimme ist verzeichnet: {title}

Das ist der Code Ihres Stimmzettels:

{code}

Damit können Sie selbst nachsehen, dass Ihr Stimmzettel vorhanden ist: {link}

Wenn Sie nicht abgestimmt haben, antworten Sie bitte sofort: Dann hat vielleicht jemand anders Ihren Link benutzt.

{organiser}"),
        (Kind::Result, Language::En) => ("{title}: the result", "
Hello {name},

The result is ready: {title}

{link}

Thank you for taking part.

{organiser}"),
        (Kind::Result, Language::De) => ("{title}: das Ergebnis", "
Guten Tag {name},

das Ergebnis liegt vor: {title}

{link}

Danke, dass Sie dabei waren.

{organiser}"),
        (Kind::AccountInvitation, Language::En) => ("Your account for elections", "
Hello {name},

an account has been made for you. Choose a password here, and you can sign in as {address}:

{link}

The link works once. If you did not expect this mail, there is nothing to do."),
        (Kind::AccountInvitation, Language::De) => ("Ihr Konto für Wahlen", "
Guten Tag {name},

für Sie wurde ein Konto angelegt. Wählen Sie hier ein Passwort, dann können Sie sich als {address} anmelden:

{link}

Der Link gilt einmal. Wenn Sie diese Mail nicht erwartet haben, brauchen Sie nichts zu tun."),
        (Kind::AccountReset, Language::En) => ("A new password", "
Hello {name},

somebody, most likely you, asked for a new password for {address}. Choose it here:

{link}

The link works once. If it was not you, there is nothing to do: your password stays as it is."),
        (Kind::AccountReset, Language::De) => ("Ein neues Passwort", "
Guten Tag {name},

jemand, vermutlich Sie selbst, hat ein neues Passwort für {address} verlangt. Wählen Sie es hier:

{link}

Der Link gilt einmal. Wenn Sie es nicht waren, brauchen Sie nichts zu tun: Ihr Passwort bleibt, wie es ist."),
        (Kind::AccountAlert, Language::En) => ("{event}", "
Hello {name},

this concerns your account {address}:

{event}.
Device: {device}
Time: {time}

If you expected this, there is nothing to do. If not, end the sessions that you do not know, change your password, and tell an administrator:

{link}"),
        (Kind::AccountAlert, Language::De) => ("{event}", "
Guten Tag {name},

dies betrifft Ihr Konto {address}:

{event}.
Gerät: {device}
Zeit: {time}

Wenn Sie das erwartet haben, brauchen Sie nichts zu tun. Sonst beenden Sie unbekannte Sitzungen, ändern Sie Ihr Passwort und verständigen Sie die Verwaltung:

{link}"),
    }
}
