// Connections, producers, consumers and transactions.

import {rowsOf} from './api.js';
import {action} from './dialogs.js';
import {badge, link} from './dom.js';
import {duration, label} from './format.js';
import {destinationLink} from './routing.js';
import {actions, amount, table, text} from './table.js';

const STATUS = {
  ...text('status'),
  cell: row => badge(label(row.status), ['connected', 'active', 'browsing'].includes(row.status) ? 'good' : 'warn'),
};
const CLIENT = {
  ...text('client-id', 'Client'),
  cell: ({connection, 'client-id': name}) => link('consumers', {connection}, name || connection),
};

const USER = {
  ...text('user'),
  cell: ({user, 'password-used': used}) => ['old', 'replaced'].includes(used) ? [user, ' ', badge(`${label(used)} password`, 'warn')] : user,
};

/** A client that is reconnecting has no address. */
const PEER = {...text('peer', 'Address'), cell: row => row.status === 'connected' ? row.peer || '–' : STATUS.cell(row)};
const SEND_RATE = amount('send-rate', 'Sent/s');
const ACK_RATE = amount('ack-rate', 'Acked/s');
const DESTINATION = {
  ...text('name', 'Destination'), cell: row => destinationLink(row.kind.endsWith('queue') ? 'queue' : 'topic', row.name),
};

/** The client ID of a connection. Its own ID stands in if it has none, or if the user may not list connections. */
export async function nameOfConnection(connection) {
  const rows = await rowsOf('connection/list', {client: connection}).catch(failure => failure.status === 403 ? [] : Promise.reject(failure));
  return rows.find(row => row.connection === connection)?.['client-id'] || connection;
}

const disconnect = (connection, subject) => action('Disconnect', 'connection/close', {
  subject, fixed: {connection},
  confirm: 'I understand that its unacknowledged messages will be redelivered.', done: () => 'Closed the connection.',
});

export const connections = () => ({
  title: 'Connections',
  buttons: action('Disconnect many', 'connection/close-all', {
    preview: ({total}) => `${total} connections match.`,
    confirm: 'I understand that their unacknowledged messages will be redelivered.', done: ({total}) => `Closed ${total} connections.`,
  }),
  parts: [table({
    title: 'All connections', operation: 'connection/list', keys: ['connection'], empty: 'No client is connected.',
    columns: [CLIENT, USER, PEER, text('protocol'), text('node'),
      amount('connected-ms', 'Age', duration), amount('consumers'), amount('in-flight'), SEND_RATE, ACK_RATE,
      actions(row => disconnect(row.connection, row['client-id'] || row.connection))],
  }), table({
    title: 'Rates by user', operation: 'connection/rates', query: {sort: '-send-rate'}, paged: true, keys: ['user'],
    empty: 'No client has sent or acknowledged a message.', columns: [text('user'), SEND_RATE, ACK_RATE],
  })],
});

export const producerTable = options => table({
  operation: 'producer/list', query: {sort: '-send-rate'}, keys: ['name', 'kind', 'connection', 'user'], empty: 'There are no producers.',
  columns: [
    DESTINATION, {...CLIENT, cell: row => row.connection ? CLIENT.cell(row) : '–'}, text('user'), text('peer', 'Address'),
    text('protocol'), STATUS, amount('sent'), SEND_RATE, amount('idle-ms', 'Idle for', duration),
  ],
  ...options,
});

export const producers = () => ({title: 'Producers', parts: [producerTable({title: 'All producers'})]});

export const consumerTable = options => table({
  operation: 'consumer/list', keys: ['connection', 'consumer', 'partition'], empty: 'There are no consumers.',
  columns: [
    DESTINATION, text('subscription'), CLIENT, text('user'), text('selector'), text('stream-partition', 'Partition'), text('partition', 'Log'),
    STATUS, amount('in-flight'), amount('held-ms', 'Held for', duration),
  ],
  ...options,
});

export async function consumers({connection}) {
  const name = connection && await nameOfConnection(connection).catch(() => connection); // the table reports failures
  return {
    title: 'Consumers',
    buttons: connection && disconnect(connection, name),
    parts: [consumerTable({title: connection ? `Consumers of connection ${name}` : 'All consumers', body: {connection}})],
  };
}

function decisions({branch, state}) {
  const decide = (verb, operation, confirm) => action(verb, `transaction/${operation}`, {
    subject: branch, fixed: {branch}, confirm,
    done({rows}) {
      if (rows.length === 0) return 'The branch no longer exists.';
      return operation === 'forget' ? 'Forgot the branch.' : `The branch is ${rows[0].state}.`;
    },
  });
  const risk = 'I understand that the outcome may differ from that of the other resources in this transaction.';
  return ['prepared', 'in doubt'].includes(state)
    ? [decide('Commit', 'commit', risk), decide('Roll back', 'rollback', risk)]
    : decide('Forget', 'forget', 'I understand that the transaction manager will not learn the outcome.');
}

function abort({transaction, state}) {
  return transaction.startsWith('kafka:') && state === 'open' && action('Roll back', 'transaction/rollback', {
    subject: transaction, fixed: {branch: transaction},
    summary: 'Abort the transaction that this transactional ID has open now.',
    confirm: 'I understand that its records are discarded and its producer is fenced.',
    done: ({rows}) => rows.length === 0 ? 'The transaction has already ended.' : 'The transaction is rolled back.',
  });
}

export const transactions = () => ({
  title: 'Transactions',
  parts: [table({
    title: 'Open and in-doubt transactions', operation: 'transaction/list', query: {sort: '-age-ms'},
    keys: ['transaction', 'branch', 'partition'], empty: 'No transaction is open or in doubt.',
    columns: [
      {title: 'XA branch or transaction', cell: row => row.branch || row.transaction}, text('client-id'),
      text('user'), text('topics', 'Streams'),
      {...text('state'), cell: row => badge(label(row.state), row.state === 'open' ? 'muted' : 'warn')},
      amount('partition'), amount('sends'), amount('acknowledgments', 'Acks'), amount('age-ms', 'Age', duration),
      actions(row => row.branch ? decisions(row) : abort(row)),
    ],
  })],
});
