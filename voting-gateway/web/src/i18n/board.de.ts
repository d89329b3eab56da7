/** German texts for the public ballot list. */
import type en from './board.en';

export default {
  title: 'Öffentliche Stimmzettelliste',
  lead: 'Jeder verzeichnete Stimmzettel mit seinem Code, ohne Namen. Der Code von Ihrem steht auf Ihrer Quittung.',
  meeting: 'Nachweis der Versammlung',
  meetingLead: 'Ein Prüfpaket belegt alle Abstimmungen der Versammlung: wer abstimmen durfte, das Quorum und das Ergebnis.',
  paper: 'Stimmzettel auf Papier stehen nicht auf dieser Liste.',
  replaced: 'Durch einen Stimmzettel auf Papier ersetzt',
  search: 'Nach einem Code suchen',
  bundle: 'Prüfpaket herunterladen',
  bundleBusy: 'Wird heruntergeladen …',
  export: 'Herunterladen und selbst prüfen',
  total: '{count} Stimmzettel',
  cancelled: 'Die Wahl wurde abgebrochen: Keiner ihrer Stimmzettel zählt.',
  found: '{count, plural, =0 {Kein Code passt} one {1 Code passt} other {# Codes passen}}',
  empty: 'Noch ist kein Stimmzettel verzeichnet. Der erste erscheint hier von selbst.',
  caption: 'Verzeichnete Stimmzettel',
  code: 'Stimmzettelcode',
  time: 'Verzeichnet',
  more: 'Mehr zeigen',
} satisfies typeof en;
