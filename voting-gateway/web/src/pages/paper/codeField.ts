/** Takes a scanned code out of its field at once, because a scanner starts on the next code without waiting. */
export function takeCode(field: HTMLInputElement | null): string {
  if (!field) return '';
  const code = field.value.trim();
  field.value = '';
  field.focus();
  return code;
}
