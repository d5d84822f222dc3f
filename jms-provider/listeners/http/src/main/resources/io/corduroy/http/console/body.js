// Shows a message body, and downloads it.

import {download} from './api.js';
import {button, errorBox, fill, h} from './dom.js';
import {bytes} from './format.js';

const MAX_DEPTH = 32;
const JSON_TOKEN = /"(?:[^"\\]|\\.)*"|\{\s*}|\[\s*]|[{}[\],:]|[^\s{}[\],:]+/g;
const EXTENSIONS = {text: 'txt', bytes: 'bin', object: 'ser'};

/** Bytes are shown as text if they are UTF-8, otherwise in hexadecimal. */
export function bodyOf(message) {
  if (message.base64 == null) return message.text ?? `Cannot be decoded: ${message.error}`;
  const data = Uint8Array.from(atob(message.base64), c => c.charCodeAt(0));
  try {
    return new TextDecoder('utf-8', {fatal: true}).decode(data, {stream: message.truncated});
  } catch {
    return Array.from(data, value => value.toString(16).padStart(2, '0')).join(' ');
  }
}

/**
 * Indents a JSON object or array; undefined for any other text. Only white space changes: parsing and printing
 * would round large numbers, drop repeated keys and reorder numeric ones.
 */
function indented(text) {
  try {
    if (!(JSON.parse(text) instanceof Object)) return undefined;
  } catch {
    return undefined;
  }
  let depth = 0;
  const newLine = () => `\n${'  '.repeat(Math.min(depth, MAX_DEPTH))}`;
  return text.match(JSON_TOKEN).map(token => {
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') {
      depth--;
      return newLine() + token;
    }
    return ['{', '[', ','].includes(token) ? token + newLine() : token === ':' ? ': ' : token;
  }).join('');
}

function downloadButton(source, message, extension, error) {
  let running = false;
  const element = button('Download', async () => {
    if (running) return;
    running = true;
    fill(error);
    fill(element, 'Downloading…');
    try {
      const href = URL.createObjectURL(await download({...source, id: message.id, address: message.address}));
      h('a', {href, download: `${message.id.replace(/\W/g, '-')}.${extension}`}).click();
      setTimeout(() => URL.revokeObjectURL(href), 60_000);
    } catch (failure) {
      fill(error, failure.message);
    }
    running = false;
    fill(element, 'Download');
  });
  return element;
}

/** `source` is the kind and the name of the message's destination. */
export function bodyView(source, message) {
  const type = message['body-type'];
  const raw = bodyOf(message);
  const json = message.truncated ? undefined : indented(raw);
  const content = h('pre', {}, json ?? raw);
  const error = errorBox();
  const format = h('input', {
    type: 'checkbox', name: 'format', checked: true, change: () => fill(content, format.checked ? json : raw),
  });
  return [
    h('div', {class: 'bar'}, h('h3', {}, `Body (${type ?? 'unknown'}, ${bytes(message['body-bytes'])})`),
      json && h('label', {}, format, ' Format JSON'),
      EXTENSIONS[type] && downloadButton(source, message, json ? 'json' : EXTENSIONS[type], error)),
    error,
    message.truncated && h('p', {class: 'warn'}, 'Only the first 64 KiB are shown.'),
    content,
  ];
}
