"""A test client; Client.java describes its arguments and output."""
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer


def produce(bootstrap, topic):
    def check(error, _):
        if error:
            raise KafkaException(error)

    producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})
    for line in sys.stdin:
        key, value = line.split()
        producer.produce(topic, value, key, on_delivery=check)
    producer.flush()


def consume(bootstrap, topic):
    def assigned(_, partitions):
        print("assigned:", *([p.partition] for p in partitions), file=sys.stderr, flush=True)

    stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopped.set())
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": topic, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic], on_assign=assigned)
    while not stopped.is_set():
        record = consumer.poll(0.1)
        if record is None:
            continue
        if record.error():
            if record.error().fatal():
                raise KafkaException(record.error())
            print(record.error(), file=sys.stderr)  # Such as a change of the coordinator.
            continue
        print(record.key().decode(), record.value().decode(), flush=True)
    consumer.close()


{"produce": produce, "consume": consume}[sys.argv[1]](*sys.argv[2:])
