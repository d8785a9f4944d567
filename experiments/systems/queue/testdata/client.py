"""A client of RabbitMQ on the loopback interface, for TestRealRabbitMQ.

    client.py PORT QUEUE TYPE consume PREFETCH HEARTBEAT
    client.py PORT QUEUE TYPE publish COUNT PER_SECOND

Both print "ready" when they begin. A consumer works for 100 ms on a message. It then prints how
many seconds ago that was published, and whether it was redelivered.
"""
import sys
import time

import pika

port, queue, queue_type, role, *numbers = sys.argv[1:]


def open_channel(heartbeat):
    broker = pika.ConnectionParameters("127.0.0.1", int(port), heartbeat=heartbeat, connection_attempts=180, retry_delay=1)
    channel = pika.BlockingConnection(broker).channel()
    channel.queue_declare(queue, durable=True, arguments={"x-queue-type": queue_type})
    return channel


def handle(channel, delivery, _, published):
    time.sleep(0.1)
    channel.basic_ack(delivery.delivery_tag)
    print(time.monotonic() - float(published), delivery.redelivered, flush=True)


def consume(prefetch, heartbeat):
    channel = open_channel(heartbeat)
    channel.basic_qos(prefetch_count=prefetch)
    channel.basic_consume(queue, handle)
    print("ready", flush=True)
    channel.start_consuming()


def publish(count, per_second):
    channel = open_channel(0)
    channel.confirm_delivery()
    print("ready", flush=True)
    began = time.monotonic()
    for i in range(count):
        time.sleep(max(0, began + i / per_second - time.monotonic()))
        channel.basic_publish("", queue, str(time.monotonic()))


{"consume": consume, "publish": publish}[role](*map(int, numbers))
