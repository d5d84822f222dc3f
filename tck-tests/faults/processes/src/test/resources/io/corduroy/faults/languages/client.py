"""A client that reconnects: client.py amqp|stomp produce|consume queue|topic NAME PORT,PORT,...

A producer begins when its input ends. It prints each number that is confirmed, and repeats none.
A consumer prints "subscribed", and each number with its redelivery flag before it acknowledges it.
"""
import itertools
import sys
import threading
import time

import stomp
from proton import Message
from proton.handlers import MessagingHandler
from proton.reactor import Backoff, Container, DurableSubscription

protocol, role, kind, name, ports = sys.argv[1:]
ports = [int(port) for port in ports.split(",")]
numbers = itertools.count()
PAUSE_S = 0.2
sys.stdout.reconfigure(line_buffering=True)


class Amqp(MessagingHandler):
    def on_start(self, event):
        container = event.container
        container.container_id = f"{name}-{role}"
        urls = [f"amqp://127.0.0.1:{port}" for port in ports]
        connection = container.connect(urls=urls, reconnect=Backoff(max_delay=1))
        if role == "produce":
            self.sender = container.create_sender(connection, f"{kind}://{name}")
            container.schedule(PAUSE_S, self)
        else:
            options = DurableSubscription() if kind == "topic" else None
            container.create_receiver(connection, f"{kind}://{name}", name="all", options=options)

    def on_timer_task(self, event):
        if self.sender.credit > 0:
            number = str(next(numbers))
            self.sender.send(Message(body=number, durable=True)).number = number
        event.container.schedule(PAUSE_S, self)

    def on_accepted(self, event):
        print(event.delivery.number)

    def on_link_opened(self, event):
        if event.receiver:
            print("subscribed")

    def on_message(self, event):
        print(event.message.body, event.message.delivery_count > 0)


class Stomp(stomp.ConnectionListener):
    def __init__(self, port):
        self.lost = threading.Event()
        self.connection = stomp.Connection12([("127.0.0.1", port)], reconnect_attempts_max=1, auto_content_length=False)
        self.connection.set_listener("", self)

    def run(self):
        durable = role == "consume" and kind == "topic"
        self.connection.connect(headers={"client-id": name} if durable else {})
        if role == "consume":
            headers = {"activemq.subscriptionName": "all"} if durable else {}
            self.connection.subscribe(f"/{kind}/{name}", "1", "client-individual", headers, receipt="subscribed")
        while not self.lost.wait(PAUSE_S):
            if role == "produce":
                number = str(next(numbers))
                self.connection.send(f"/{kind}/{name}", number, persistent="true", receipt=number)

    def on_receipt(self, frame):
        print(frame.headers["receipt-id"])

    def on_message(self, frame):
        print(frame.body, frame.headers.get("redelivered", False))
        try:
            self.connection.ack(frame.headers["ack"])
        except (stomp.exception.StompException, OSError):
            self.lost.set()

    def on_error(self, frame):
        print(frame.headers, file=sys.stderr)

    def on_disconnected(self):
        self.lost.set()


if role == "produce":
    sys.stdin.read()
if protocol == "amqp":
    Container(Amqp()).run()
    sys.exit("Proton has given up")
for port in itertools.cycle(ports):
    try:
        Stomp(port).run()
    except (stomp.exception.StompException, OSError) as error:
        print(repr(error), file=sys.stderr)
    time.sleep(PAUSE_S)
