"""Prints the next COUNT orders of a stream as a member of the group "shipping"."""
import json
import sys

from confluent_kafka import Consumer, KafkaException

if len(sys.argv) != 4:
    sys.exit("usage: read_orders.py BOOTSTRAP STREAM COUNT")
bootstrap, stream, remaining = sys.argv[1], sys.argv[2], int(sys.argv[3])

consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "shipping", "auto.offset.reset": "earliest"})
consumer.subscribe([stream])
try:
    while remaining > 0:
        record = consumer.poll(1)
        if record is None:
            continue
        if record.error():
            if record.error().fatal():
                raise KafkaException(record.error())
            print(record.error(), file=sys.stderr)  # Such as a change of the coordinator.
            continue
        region = dict(record.headers())["region"].decode()
        print(record.key().decode(), region, json.loads(record.value())["cents"])
        remaining -= 1
finally:
    consumer.close()  # Commits the offsets.
