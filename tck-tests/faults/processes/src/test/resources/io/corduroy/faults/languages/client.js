// Like client.py, on rhea and stompit.
const [protocol, role, kind, name, portList] = process.argv.slice(2);
const ports = portList.split(',').map(Number);
const PAUSE_MS = 200;
let attempts = 0;
let numbers = 0;

const nextNode = () => ({ host: '127.0.0.1', port: ports[attempts++ % ports.length] });

function amqp() {
  const container = require('rhea').create_container({ id: `${name}-${role}` });
  const connection = container.connect({ connection_details: nextNode, max_reconnect_delay: 1000 });
  const address = `${kind}://${name}`;
  if (role === 'produce') {
    const sender = connection.open_sender(address);
    sender.on('accepted', ({ delivery }) => console.log(delivery.number));
    setInterval(() => {
      if (sender.sendable()) {
        const number = String(numbers++);
        sender.send({ body: number, durable: true }).number = number;
      }
    }, PAUSE_MS);
  } else {
    const source = kind === 'topic' ? { address, durable: 2, expiry_policy: 'never' } : { address };
    const receiver = connection.open_receiver({ name: 'all', source });
    receiver.on('receiver_open', () => console.log('subscribed'));
    receiver.on('message', ({ message }) => console.log(`${message.body} ${message.delivery_count > 0}`));
  }
}

function stomp() {
  const durable = role === 'consume' && kind === 'topic';
  const destination = `/${kind}/${name}`;
  let timer;
  const reconnect = (error) => {
    console.error(error.message);
    clearInterval(timer);
    timer = setTimeout(stomp, PAUSE_MS);
  };
  require('stompit').connect({ ...nextNode(), connectHeaders: durable ? { 'client-id': name } : {} }, (error, client) => {
    if (error) {
      return reconnect(error);
    }
    client.on('error', reconnect);
    if (role === 'produce') {
      timer = setInterval(() => {
        const number = String(numbers++);
        client.send({ destination, persistent: 'true' }, { onReceipt: () => console.log(number) }).end(number);
      }, PAUSE_MS);
      return;
    }
    const headers = { destination, ack: 'client', ...(durable && { 'activemq.subscriptionName': 'all' }) };
    client.subscribe(headers, (lost, message) => message?.readString('utf-8', (cut, body) => {
      if (!cut) {
        console.log(`${body} ${message.headers.redelivered}`);
        client.ack(message);
      }
    }));
    // The library asks for no receipt of a subscription, so an empty transaction confirms it.
    client.begin().commit({ onReceipt: () => console.log('subscribed') });
  });
}

const run = { amqp, stomp }[protocol];
if (role === 'produce') {
  process.stdin.on('end', run).resume();
} else {
  run();
}
