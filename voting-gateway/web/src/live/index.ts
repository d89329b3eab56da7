/**
 * Live updates: a client of docs/websocket.md that survives lost connections, other gateways, and gaps.
 */
export { createLive } from './client';
