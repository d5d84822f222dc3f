// Calls the management API. The session token belongs to this tab; there are no cookies.

const TOKEN = 'corduroy-token';
let description;

/** The user, the node ID and whether the node is part of a cluster. */
export const session = {};

async function request(path, options, asBlob) {
  const response = await fetch(`api/v1/${path}`, options).catch(() => {
    throw new Error('The server is unreachable.');
  });
  if (response.ok && asBlob) {
    return response.blob().catch(() => {
      throw new Error('The download was interrupted. The message may have been consumed.');
    });
  }
  const result = await response.json().catch(() => ({message: `${response.status} ${response.statusText}`}));
  if (response.ok && options) dispatchEvent(new CustomEvent('staleness', {detail: result.stale}));
  if (response.ok) return result;
  if (response.status === 401 && !path.startsWith('session/')) dispatchEvent(new Event('session-ended'));
  throw Object.assign(new Error(result.message), {status: response.status});
}

function post(body, authorization = sessionStorage.getItem(TOKEN)) {
  const headers = {'Content-Type': 'application/json', 'X-Requested-With': 'console'};
  if (authorization) headers.Authorization = authorization;
  return {method: 'POST', headers, body: JSON.stringify(body)};
}

export const call = (operation, body = {}, query = {}, authorization = undefined) =>
  request(`${operation}?${new URLSearchParams(query)}`, post(body, authorization));

/** The whole body of a message, as a Blob. */
export const download = message => request('message/download', post(message), true);

export const rowsOf = async (operation, body) => (await call(operation, body)).rows;

/** Without credentials, tries the stored token, a client certificate or anonymous access. */
export async function signIn(credentials) {
  const bytes = credentials && new TextEncoder().encode(`${credentials.user}:${credentials.password}`);
  Object.assign(session, await call('session/open', {}, {}, bytes && `Basic ${btoa(String.fromCharCode(...bytes))}`));
  if (session.token) sessionStorage.setItem(TOKEN, `Bearer ${session.token}`);
  description ??= await request('openapi.json');
}

export const forgetSession = () => sessionStorage.removeItem(TOKEN);

/** The summary and the arguments of an operation, from the OpenAPI description. */
export function describe(operation) {
  const {summary, requestBody} = description.paths[`/api/v1/${operation}`].post;
  return {summary, required: [], ...requestBody.content['application/json'].schema};
}
