// A reverse proxy that serves gateways below paths.
import http from 'node:http';
import net from 'node:net';

/**
 * Proxies HTTP and WebSockets. Each place maps a `path` to a gateway, and removes that prefix if `stripped`. `answer` returns
 * true if it has handled a request itself.
 */
export async function startProxy(places, answer = () => false) {
  /** Returns the gateway and the upstream path for a URL. */
  const behind = (address) => {
    const { path = '', target, stripped } = places.find(({ path = '' }) => address === path || address.startsWith(`${path}/`)) ?? {};
    if (target === undefined) return null;
    const { hostname, port } = new URL(target);
    return { hostname, port, path: stripped ? address.slice(path.length) || '/' : address };
  };
  const server = http.createServer((request, response) => {
    if (answer(request, response)) return;
    const to = behind(request.url);
    if (to === null) return void response.writeHead(404).end('nothing is here');
    const passed = http.request({ ...to, method: request.method, headers: request.headers }, (answered) => {
      response.writeHead(answered.statusCode, answered.headers);
      answered.pipe(response);
    });
    passed.on('error', () => response.destroy());
    request.pipe(passed);
  });
  server.on('upgrade', (request, socket, head) => {
    const to = behind(request.url);
    if (to === null) return socket.destroy();
    const through = net.connect(Number(to.port), to.hostname, () => {
      const headers = Object.entries(request.headers).map(([name, value]) => `${name}: ${value}`);
      through.write(`${request.method} ${to.path} HTTP/1.1\r\n${headers.join('\r\n')}\r\n\r\n`);
      through.write(head);
      through.pipe(socket).pipe(through);
    });
    for (const end of [through, socket]) end.on('error', () => (through.destroy(), socket.destroy()));
  });
  await new Promise((resolve) => server.listen(0, 'localhost', resolve));
  return { url: `http://localhost:${server.address().port}`, stop: () => (server.closeAllConnections(), server.close()) };
}
