/**
 * The newer features that the build may contain, and why the oldest browsers can do without them.
 *
 * If the check names a feature that is not here: avoid it, add it to `src/compat/`, or ask for it before you use it. Then list it.
 */

export interface Handled {
  /** Matches the end of the feature's path in MDN's data. */
  feature: RegExp;
  /** The built files, or the selectors, that may use it. By default all. */
  where?: RegExp;
  why: string;
}

const PAGES = /^(?!(counter|keeper|mixer|verifier|worker)-)/;
const CURVE = /^(casting|keeper|SealCheck|sha2|verifier|worker)-/;

export const HANDLED: readonly Handled[] = [
  { feature: /Array\.(at|findLastIndex)|Object\.hasOwn|setBigUint64/, where: /^(?!(counter|mixer)-)/, why: 'polyfills.ts' },
  { feature: /Array\.(findLast|toReversed|toSorted)/, where: PAGES, why: 'pagePolyfills.ts' },
  { feature: /gap\.flex_context/, why: 'flexGap.ts' },
  { feature: /HTMLDialogElement(\.showModal)?/, where: /^(application|dialog)-/, why: 'dialog.ts' },
  { feature: /selectors\.backdrop/, where: /^\.dialog/, why: 'dialog.ts' },

  { feature: /AbortSignal\.timeout_static|BroadcastChannel|Navigator\.locks/, where: /^index-/, why: 'asked for first' },
  { feature: /Intl\.(DisplayNames|ListFormat)/, where: /^application-/, why: 'asked for first, or unused' },
  { feature: /Intl\.DisplayNames/, where: /^Members-/, why: 'asked for first' },
  {
    feature: /HTMLDialogElement\.show/,
    where: /^(meetings|useOpenQuestion|Wizard)-/,
    why: 'the editor has a function of this name',
  },
  { feature: /BarcodeDetector/, where: /^ScanForm-/, why: 'asked for first' },
  { feature: /ArrayBuffer\.resize/, where: /^qrReader-/, why: 'the library has a function of this name' },
  { feature: /Intl\.supportedValuesOf/, where: /^draft-/, why: 'asked for first' },
  { feature: /createImageBitmap/, where: /^Photo-/, why: 'asked for first' },
  { feature: /Navigator\.wakeLock/, where: /^useUpToDate-/, why: 'asked for first' },
  { feature: /Navigator\.share/, where: /^casting-/, why: 'asked for first' },
  { feature: /isConditionalMediationAvailable_static/, where: /^LoginForm-/, why: 'only offers passkeys, and may fail' },
  {
    feature: /reportError|startViewTransition|Navigator\.connection|Window\.(navigation|setImmediate)/,
    where: /^application-/,
    why: 'React asks first',
  },
  { feature: /Uint8Array\.(fromHex|toHex)/, where: CURVE, why: 'the library asks first' },
  { feature: /Blob\.bytes|Iterator\.take/, why: 'the codec has methods of these names' },

  {
    feature: /FinalizationRegistry|Symbol\.dispose/,
    where: /^(counter|mixer|verifier)-/,
    why: 'asked for first; counting and mixing need a newer browser',
  },
  { feature: /options_(signDisplay|unit|unitDisplay)_parameter/, where: /^Network-/, why: 'this page needs Safari 14.1' },

  {
    feature: /properties\.(accent-color|color-scheme|cursor\.\w+|print-color-adjust|scroll-behavior|text-size-adjust|text-wrap)/,
    why: 'only looks',
  },
  { feature: /media\.(forced-colors|prefers-contrast)|selectors\.file-selector-button/, why: 'only looks' },
  { feature: /content-visibility|details-content/, where: /details-content/, why: 'only opens sections in print' },
  { feature: /overflow-wrap\.anywhere/, why: 'the body has `word-wrap`' },
  { feature: /scroll-margin-(bottom|top)/, why: 'only keeps a field clear of the bar beside it' },
  { feature: /selectors\.focus-visible/, where: /^[^,]*$/, why: 'the browser draws its own ring' },
  { feature: /selectors\.has/, where: /:has\((>input)?:focus-visible\)/, why: 'vote.css has `:focus-within` for them' },
  {
    feature: /selectors\.has/,
    where: /\.verdict|\.entry|aria-busy|\.wizard-foot|\.question-columns|\.list-reason/,
    why: 'only adjusts spaces',
  },
  { feature: /selectors\.has/, where: /:has\(\.letter\)/, why: 'only keeps the header off a printed letter' },
];
