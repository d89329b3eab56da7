// A real OpenID Connect provider: the package `oidc-provider`. It gets pages of our own, because its default ones load remote fonts.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const html = (body) => `<!doctype html><title>Provider</title>${body}`;
const LOGIN = html('<form><label>User <input name="user"></label><button>Enter</button><button name="refuse">Refuse</button></form>');
const LEAVE = '<button form="op.logoutForm" name="logout" value="yes">Leave</button>';

/** Shows the form, then signs the user in and grants all scopes. */
async function interact(provider, request, response) {
  const form = new URL(request.url, provider.issuer).searchParams;
  if (form.has('refuse')) return provider.interactionFinished(request, response, { error: 'access_denied' });
  if (!form.has('user')) return response.setHeader('content-type', 'text/html').end(LOGIN);
  const { params } = await provider.interactionDetails(request, response);
  const accountId = form.get('user');
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  return provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

/** Returns the package's settings, with a new signing key. */
function configuration({ id, gateway, secret, method, algorithm, people, claimsInToken }) {
  const { privateKey } = algorithm === 'ES256' ? generateKeyPairSync('ec', { namedCurve: 'P-256' }) : generateKeyPairSync('rsa', { modulusLength: 2048 });
  return {
    // The library's own dispatcher refuses loopback, where the gateway under test waits for the notice of a sign-out.
    fetch: (url, request) => fetch(url, new URL(url).origin === gateway ? { ...request, dispatcher: undefined } : request),
    clients: [
      {
        client_id: 'voting',
        client_secret: secret,
        token_endpoint_auth_method: method,
        id_token_signed_response_alg: algorithm,
        redirect_uris: [`${gateway}/app/signed-in`],
        post_logout_redirect_uris: [`${gateway}/app/login`],
        backchannel_logout_uri: `${gateway}/auth/providers/${id}/logout`,
        backchannel_logout_session_required: true,
      },
    ],
    clientAuthMethods: [method],
    jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }), kid: randomUUID() }] },
    // Ports do not separate cookies.
    cookies: { keys: [secret], names: { session: `${id}-session` } },
    pkce: { required: () => true },
    claims: { email: ['email', 'email_verified', 'hd'], profile: ['name'], membership: ['number', 'groups', 'hasgroups'] },
    // Like Google and Entra, some put the claims into the ID token.
    conformIdTokenClaims: !claimsInToken,
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...people[sub] }) }),
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    renderError: (context, error) => (context.body = error),
    features: {
      devInteractions: { enabled: false },
      backchannelLogout: { enabled: true },
      rpInitiatedLogout: {
        logoutSource: (context, form) => (context.body = html(form + LEAVE)),
        postLogoutSuccessSource: (context) => (context.body = html('<h1>You have left</h1>')),
      },
    },
  };
}

/** Answers a request to sign in as Google does: it accepts only three prompts, and keeps its session whatever is asked. */
function asGoogle(request, response) {
  const url = new URL(request.url, 'http://localhost');
  if (url.pathname !== '/auth') return;
  if (![null, 'none', 'consent', 'select_account'].includes(url.searchParams.get('prompt'))) return void response.writeHead(400).end('Invalid prompt');
  for (const name of ['prompt', 'max_age']) url.searchParams.delete(name);
  request.url = url.pathname + url.search;
}

/** Starts a provider for the gateway at the URL `gateway`. `people` maps user names to claims. */
export async function startProvider(options) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const issuer = `http://127.0.0.1:${server.address().port}`;
  let provider;
  const control = {
    issuer,
    /** While true, it drops every connection. */
    isDown: false,
    rotateKey: () => void (provider = new Provider(issuer, configuration(options))),
    stop: () => server.close().closeAllConnections(),
  };
  control.rotateKey();
  server.on('request', (request, response) => {
    if (options.id === 'google') asGoogle(request, response);
    if (response.writableEnded) return;
    if (control.isDown) request.socket.destroy();
    else if (request.url.startsWith('/interaction/')) void interact(provider, request, response);
    else void provider.callback()(request, response);
  });
  return control;
}
