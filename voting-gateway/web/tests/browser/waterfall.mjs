// Records the HTTP requests of a page in Chromium.

/**
 * Returns a list that grows with the page's requests. Times are seconds since the first request, and `bytes` includes the headers.
 * A `network` throttles the page. The WebSocket is not listed, and a headless browser asks for no icon.
 */
export async function waterfallOf(context, page, network) {
  const tools = await context.newCDPSession(page);
  const requests = [];
  let zero;
  tools.on('Network.requestWillBeSent', ({ requestId: id, request: { method, url }, timestamp, type }) => {
    zero ??= timestamp;
    const { pathname, search } = new URL(url);
    requests.push({ id, type, name: `${method} ${pathname}${search}`, start: timestamp - zero, end: undefined, bytes: 0 });
  });
  const finish = ({ requestId, timestamp, encodedDataLength: bytes = 0 }) =>
    Object.assign(requests.findLast(({ id }) => id === requestId) ?? {}, { end: timestamp - zero, bytes });
  tools.on('Network.loadingFinished', finish);
  tools.on('Network.loadingFailed', finish);
  await tools.send('Network.enable');
  if (network) await tools.send('Network.emulateNetworkConditions', network);
  return requests;
}

export const bytesOf = (requests) => requests.reduce((sum, { bytes }) => sum + bytes, 0);

export function printWaterfall(requests) {
  for (const { start, end, bytes, name } of requests) {
    console.log(
      `${start.toFixed(2).padStart(7)} to${(end?.toFixed(2) ?? '?').padStart(6)} s${(bytes / 1_000).toFixed(1).padStart(7)} kB  ${name}`,
    );
  }
}
