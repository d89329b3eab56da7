/** German texts for choosing trustees in the wizard. */
import type en from './trustees.en';

export default {
  title: 'Wer das Ergebnis öffnet',
  hint: 'Niemand kann einen einzelnen Stimmzettel lesen. Nach dem Ende öffnen diese Personen gemeinsam die Summen, jede mit einem eigenen Schlüssel. Wählen Sie Menschen, die sich nicht miteinander absprechen.',
  office: 'Das tun die Treuhänder dieses Wahlbüros: {names}.',
  others: 'Andere Personen bitten',
  howTo: 'Sobald der Entwurf gespeichert ist, bekommen Sie für jede Person einen Link. Damit macht sie ihren Schlüssel; Sie selbst haben mit keinem zu tun.',
  name: 'Name von Treuhänder {number}',
  namePlaceholder: 'Name, wie ihn alle sehen',
  add: 'Treuhänder hinzufügen',
  remove: 'Treuhänder {number} entfernen',
  removedSaid: 'Treuhänder {number} ist entfernt.',
  removedAllSaid: 'Alle Treuhänder sind entfernt.',
  links: {
    lead: 'Senden Sie jeder Person ihren eigenen Link. Die Wahl kann veröffentlicht werden, wenn alle ihren Schlüssel gemacht haben.',
    awaited: 'hat noch keinen Schlüssel gemacht.',
    made: 'hat einen Schlüssel gemacht.',
    fingerprint: 'Fingerabdruck:',
    copy: 'Link für {name} kopieren',
    mail: 'E-Mail an {name} schreiben',
    mailSubject: 'Bitte an Sie als Treuhänder: {title}',
    mailBody: 'Guten Tag {name},\n\nmöchten Sie zu den Personen gehören, die das Ergebnis dieser Wahl gemeinsam öffnen: {title}?\n\nDieser Link ist nur für Sie. Er führt Sie in wenigen Minuten hindurch:\n{address}\n',
  },
  more: 'Weitere Einstellungen für Treuhänder',
  keysHint: 'Wer schon einen Schlüssel hat, kann Ihnen den öffentlichen geben. Lassen Sie das Feld leer, wenn jemand einen Link bekommt.',
  key: 'Öffentlicher Schlüssel von Treuhänder {number} {name}',
  threshold: 'Treuhänder, die entschlüsseln',
  thresholdHint: 'Von {count}; die übrigen dürfen fehlen.',
  minBallots: 'Wenigstens Stimmzettel',
  minBallotsHint: 'Summen von weniger werden nicht entschlüsselt.',
  summary: '{threshold} von {count, plural, one {1 Treuhänder} other {# Treuhändern}} entschlüsseln',
} satisfies typeof en;
