"""An idempotent producer for BOOTSTRAP TOPIC that prints VALUE OFFSET for each record, and pauses for a line of input."""
import sys

from confluent_kafka import KafkaException, Producer


def report(error, record):
    if error:
        raise KafkaException(error)
    print(record.value().decode(), record.offset(), flush=True)


def send(values):
    for value in values:
        producer.produce(topic, str(value), on_delivery=report)
    producer.flush()


bootstrap, topic = sys.argv[1:]
producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True, "batch.num.messages": 10})
send(range(30))
sys.stdin.readline()
send(range(30, 300))
