"""A node for unique-ids. Its argument chooses how it waits, or what it does wrong."""
import itertools
import json
import os
import random
import select
import signal
import subprocess
import sys
import threading
import time

HOW = sys.argv[1]
counter = itertools.count()


def send(message, dest, body):
    os.write(1, json.dumps({"src": message["dest"], "dest": dest, "body": body}).encode() + b"\n")


def new_id():
    if HOW == "counter":
        return next(counter)
    if HOW == "real_pid":
        return [os.readlink("/proc/self"), next(counter)]
    with open("/dev/urandom", "rb", buffering=0) as device:
        return [os.urandom(8).hex(), time.time_ns(), os.getpid(), hash("text"), device.read(4).hex()]


def answer(message):
    body = message["body"]
    send(message, message["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "id": new_id()})


def tick():
    while True:
        time.sleep(1)
        print("tick", int(time.time()), random.random(), os.urandom(4).hex(), file=sys.stderr)


async def serve_with_asyncio():
    loop = asyncio.get_running_loop()
    reader = asyncio.StreamReader()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    async for line in reader:
        await asyncio.sleep(random.random() / 10)
        await loop.run_in_executor(None, answer, json.loads(line))


def handle(message):
    if message["body"]["type"] == "noise":
        if HOW == "flood":
            for _ in range(2):
                send(message, message["src"], message["body"])
        return
    if HOW == "threads":
        threading.Timer(0.01, answer, [message]).start()
        return
    answer(message)
    if HOW in ("flood", "large"):
        send(message, "n0", {"type": "noise", "padding": "x" * (200_000 if HOW == "large" else 0)})
    if HOW == "crash" and message["body"]["type"] == "generate":
        sys.exit(7)
    while HOW == "endless_line":
        os.write(1, b"x" * 1_000_000)
    while HOW == "busy" and not select.select([0], [], [], 0)[0]:
        pass


if HOW == "asyncio":
    import asyncio  # It takes longer to import than most of these runs take.

    asyncio.run(serve_with_asyncio())
if HOW == "threads":
    threading.Thread(target=tick).start()
if HOW == "alarm":
    signal.alarm(1000)
if HOW == "children":
    children = [subprocess.Popen(["sleep", "100"], start_new_session=leaves) for leaves in (False, True)]
    with open("pids", "a") as pids:
        print(os.readlink("/proc/self"), *(child.pid for child in children), file=pids)
with open(0, "rb", buffering=0 if HOW == "busy" else -1) as lines:
    for text in lines:
        handle(json.loads(text))
