// Sends COUNT payments to a stream; every second one is by card.
const { Kafka, Partitioners } = require('kafkajs');

async function main(bootstrap, topic, count) {
  const kafka = new Kafka({ brokers: bootstrap.split(',') });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  const messages = Array.from({ length: Number(count) }, (_, id) => ({
    key: `customer-${id % 100}`,
    value: JSON.stringify({ order: id }),
    headers: { method: id % 2 === 0 ? 'card' : 'invoice' },
  }));
  await producer.connect();
  await producer.send({ topic, messages });
  await producer.disconnect();
}

if (process.argv.length !== 5) {
  console.error('usage: node send-payments.js BOOTSTRAP STREAM COUNT');
  process.exit(2);
}
main(...process.argv.slice(2));
