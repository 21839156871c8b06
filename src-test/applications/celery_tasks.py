# The server is broker and result store: a group, a chord, a chain, a countdown, a retry and a failure.
import os, sys, time
from celery import Celery, chord, group
from celery.contrib.testing.worker import start_worker

url = f"redis://127.0.0.1:{sys.argv[1]}"
app = Celery("tasks", broker=url, backend=url)


@app.task(name="double")
def double(number):
    return number * 2


@app.task(name="total")
def total(numbers):
    return sum(numbers)


@app.task(name="flaky", bind=True)
def flaky(task):
    if task.request.retries < 2:
        raise task.retry(countdown=0.1)
    return task.request.retries


@app.task(name="bad")
def bad():
    raise ValueError("refused")


with start_worker(app, pool="solo", perform_ping_check=False, loglevel="critical"):
    added = sum(group(double.s(number) for number in range(100))().get())
    joined = chord(double.s(number) for number in range(10))(total.s()).get()
    chained = (double.s(1) | double.s() | double.s())().get()
    start = time.time()
    double.apply_async([1], countdown=1).get()
    delayed = time.time() - start >= 1
    print(f"group={added} chord={joined} chain={chained} delayed={delayed} retries={flaky.delay().get()} failed={bad.delay().get(propagate=False)}", flush=True)
    os._exit(0)
