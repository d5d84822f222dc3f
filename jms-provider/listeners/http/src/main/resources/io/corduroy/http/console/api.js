// Calls the management API. The session token belongs to this tab; there are no cookies.

const TOKEN = 'corduroy-token';
let description;

/** The user, the node ID and whether the node is part of a cluster. */
export const session = {};

const pending = new Set();

/** How long the oldest open request has waited for its response. */
export const longestWaitMs = () => Math.max(0, ...[...pending].map(({startMs}) => performance.now() - startMs));

/** A request is never given up, because the server may still carry it out. The page shows that it waits. */
async function request(path, options, asBlob) {
  const wait = {startMs: performance.now()};
  pending.add(wait);
  try {
    const response = await respond(path, options);
    if (response.ok && asBlob) pending.delete(wait); // a download takes as long as its size needs
    return await read(response, path, options, asBlob);
  } finally {
    pending.delete(wait);
    dispatchEvent(new Event('request-ended'));
  }
}

function respond(path, options) {
  return fetch(`api/v1/${path}`, options).catch(() => {
    throw new Error('The server is unreachable.');
  });
}

async function read(response, path, options, asBlob) {
  if (response.ok && asBlob) {
    return response.blob().catch(() => {
      throw new Error('The download was interrupted. The message may have been consumed.');
    });
  }
  const result = await response.json().catch(() => {
    if (response.ok) throw new Error('The response was interrupted.');
    return {message: `${response.status} ${response.statusText}`};
  });
  if (response.ok && options) dispatchEvent(new CustomEvent('staleness', {detail: result.stale}));
  if (response.ok) return result;
  if (response.status === 401 && !path.startsWith('session/')) dispatchEvent(new Event('session-ended'));
  throw Object.assign(new Error(result.message), {status: response.status, code: result.code});
}

/** JSON that is sent as it was typed. Parsing and printing would turn 10.0 into 10, and round large numbers. */
export class JsonText {
  constructor(text) {
    JSON.parse(text); // so that it is exactly one value
    this.text = text;
  }
}

const member = ([name, value]) => `${JSON.stringify(name)}:${value instanceof JsonText ? value.text : JSON.stringify(value)}`;

function post(body, authorization = sessionStorage.getItem(TOKEN)) {
  const headers = {'Content-Type': 'application/json', 'X-Requested-With': 'console'};
  if (authorization) headers.Authorization = authorization;
  return {method: 'POST', headers, body: `{${Object.entries(body).filter(([, value]) => value !== undefined).map(member).join()}}`};
}

export const call = (operation, body = {}, query = {}, authorization = undefined) =>
  request(`${operation}?${new URLSearchParams(query)}`, post(body, authorization));

/** Whether the same request may succeed later: the server was unreachable or unavailable. */
export const isOutage = failure => Boolean(failure) && !(failure.status < 500);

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
