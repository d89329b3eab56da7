/** German texts for meetings and proxies on the administration's other pages. */
import type en from './adminMeetings.en';

export default {
  title: 'Versammlungen',
  plan: 'Eine Versammlung mit Abstimmungen planen',
  back: 'Zurück zur Versammlung',
  past: 'Frühere Versammlungen',
  members: '{count, plural, =0 {Noch keine Mitglieder} one {1 Mitglied} other {# Mitglieder}}',
  stages: { draft: 'Entwurf', announced: 'Angekündigt', open: 'Läuft', over: 'Beendet', cancelled: 'Abgesagt' },
  letter: {
    greeting:
      '{office} lädt Sie zu dieser Versammlung ein. Bringen Sie diesen Brief mit und, wenn Sie eines haben, Ihr Smartphone.',
    keep: 'Dieser Code ist nur für Sie und gilt für die ganze Versammlung. Geben Sie ihn nicht weiter.',
  },
  rules: {
    title: 'Vollmachten',
    allow: 'Mitglieder dürfen sich von einem anderen Mitglied vertreten lassen',
    allowHint:
      'Das geht über den eigenen Link, oder Sie tragen eine schriftliche Vollmacht ein. Erlauben Sie es nur, wenn Ihre Satzung es vorsieht.',
    mostHeld: 'Höchstzahl der Vollmachten je Person',
    mostHeldHint: 'Die eigene Stimme zählt nicht mit.',
    mostPercent: 'Höchster Stimmenanteil je Person in Prozent',
    mostPercentHint: 'Optional. Die eigenen Stimmen zählen mit.',
    either: 'Es genügt, eine der beiden Grenzen einzuhalten',
    summary: 'Bis zu {count, plural, one {1 Vollmacht} other {# Vollmachten}} je Person',
    summaryPercent:
      'Bis zu {count, plural, one {1 Vollmacht} other {# Vollmachten}} {either, select, true {oder bis zu} other {und bis zu}} {percent} % der Stimmen je Person',
  },
  proxies: {
    title: 'Vollmachten',
    none: 'Niemand hat eine Vollmacht erteilt.',
    line: '{holder} hat die Vollmacht von {member}.',
    record: 'Schriftliche Vollmacht eintragen',
    member: 'Wer die Vollmacht erteilt',
    holder: 'Wer bevollmächtigt wird',
    save: 'Vollmacht eintragen',
    recorded: '{holder} hat jetzt die Vollmacht von {member}.',
    revoke: 'Widerrufen',
    revokeOf: 'Vollmacht von {member} widerrufen',
    revoked: 'Die Vollmacht von {member} ist widerrufen.',
  },
} satisfies typeof en;
