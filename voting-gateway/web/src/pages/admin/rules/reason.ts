/** Makes a sentence of the gateway's reason, which is written for a terminal: without the path of the key, and with real quotation marks. */
export function plainReason(reason: string): string {
  const withoutPath = reason.replace(/^contests\[\d+\][\w.[\]-]*: /, '').replace(/^contests\[\d+\] /, 'it ');
  const words = withoutPath.replace(/`[\w-]+(?:\[\d+\]|\.[\w-]+)+`: /g, '').replace(/`([^`]*)`/g, '“$1”');
  return words.charAt(0).toUpperCase() + words.slice(1);
}
