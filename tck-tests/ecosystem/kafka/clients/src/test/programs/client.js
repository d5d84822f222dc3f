// A test client; Client.java describes its arguments and output.
const { readFileSync } = require('node:fs');
const { Kafka } = require('kafkajs');

const [mode, bootstrap, topic] = process.argv.slice(2);
const logCreator = () => ({ log }) => console.error(JSON.stringify(log));
const kafka = new Kafka({ brokers: bootstrap.split(','), logCreator });

async function produce() {
  const lines = readFileSync(0, 'utf8').trim().split('\n');
  const messages = lines.map((line) => line.split(' ')).map(([key, value]) => ({ key, value }));
  const producer = kafka.producer({ idempotent: true }); // if one partition fails, it resends those of the same node too
  await producer.connect();
  await producer.send({ topic, messages });
  await producer.disconnect();
}

async function consume() {
  const consumer = kafka.consumer({ groupId: topic });
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) =>
    console.error('assigned:', ...(payload.memberAssignment[topic] ?? []).map((partition) => `[${partition}]`)));
  process.on('SIGTERM', () => consumer.disconnect());
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => console.log(`${message.key} ${message.value}`) });
}

({ produce, consume })[mode]();
