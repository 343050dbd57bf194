"""Timing, waiting, working in the background, and quantiles."""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager
from typing import TypeVar

T = TypeVar("T")


def seconds(action: Callable[..., object], *arguments: object, **options: object) -> float:
    began = time.monotonic()
    action(*arguments, **options)
    return time.monotonic() - began


def milliseconds(action: Callable[..., object], *arguments: object, **options: object) -> float:
    return seconds(action, *arguments, **options) * 1000


def wait_for(ask: Callable[[], T], pause_s: float = 0.2, limit_s: float = 900) -> T:
    """Returns the first answer that is true."""
    deadline = time.monotonic() + limit_s
    while not (answer := ask()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"the condition does not hold after {limit_s} s")
        time.sleep(pause_s)
    return answer


def in_thread(action: Callable[..., T], *arguments: object, **options: object) -> Future[T]:
    """Unlike the threads of an executor, this one does not keep an interrupted benchmark from ending."""
    future: Future[T] = Future()

    def work() -> None:
        try:
            future.set_result(action(*arguments, **options))
        except Exception as error:
            future.set_exception(error)

    threading.Thread(target=work, daemon=True).start()
    return future


@contextmanager
def sampling(take: Callable[[], T], pause_s: float) -> Iterator[list[T]]:
    """Takes samples in the background while the block runs, and at least one."""
    samples: list[T] = []
    stop = threading.Event()

    def repeat() -> None:
        samples.append(take())
        while not stop.wait(pause_s):
            samples.append(take())

    sampler = in_thread(repeat)
    try:
        yield samples
    finally:
        stop.set()
    sampler.result()


def quantile_low(numbers: Sequence[float], share: float) -> float:
    """Like `statistics.median_low`, for any share."""
    return sorted(numbers)[int(share * (len(numbers) - 1))]


def quantile_high(numbers: Sequence[float], share: float) -> float:
    """Like `statistics.median_high`, for any share below 1."""
    return sorted(numbers)[int(share * len(numbers))]
