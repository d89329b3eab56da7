/** Returns a device's code as the terminal shows it, such as `AB12-CD34`, or null if the text is none. */
export function userCode(text: string): string | null {
  const digits = text.normalize('NFKC').replace(/[^\p{L}\p{N}]/gu, '').toUpperCase();
  return /^[0-9A-Z]{8}$/.test(digits) ? `${digits.slice(0, 4)}-${digits.slice(4)}` : null;
}
