"""The app in a headless Chromium, controlled through the DevTools protocol."""

import json
import os
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack

from bench.support import folders, system
from bench.support.device import Server
from bench.support.results import Json
from bench.support.timing import wait_for

PIXEL_RATIO = 2
FLAGS = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--remote-debugging-pipe",
]
# Chromium reads commands from descriptor 3 and answers on 4. Each message ends with a zero byte.
WITH_PIPES = 'exec "$0" "$@" 3<&0 4>&1 </dev/null >/dev/null'
SIGN_IN = """(token) => fetch('/api/v1/session', {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ token }),
}).then((answer) => answer.status)"""


class Page:
    """The only page of a new Chromium."""

    def __init__(self, stack: ExitStack, width: int, height: int) -> None:
        command = ["chromium", *FLAGS, f"--user-data-dir={folders.temporary(stack)}", "about:blank"]
        self.chromium = system.start(stack, "sh", "-c", WITH_PIPES, *command, stdin=subprocess.PIPE)
        self.messages = self.read_messages()
        self.last_id = 0
        self.session: dict[str, str] = {}
        self.trace_events: list[Json] = []
        self.is_tracing = False

        def pages() -> list[str]:
            targets = self.call("Target.getTargets")["targetInfos"]
            return [target["targetId"] for target in targets if target["type"] == "page"]

        self.session = self.call("Target.attachToTarget", targetId=wait_for(pages)[0], flatten=True)
        self.call("Performance.enable")
        self.call("Page.enable")
        screen = {"width": width, "height": height, "deviceScaleFactor": PIXEL_RATIO, "mobile": False}
        self.call("Emulation.setDeviceMetricsOverride", **screen)

    def sign_in(self, server: Server, address: str | None = None) -> None:
        """`address` is another one that leads to the server."""
        self.call("Page.navigate", url=f"http://{address or server.address}")
        self.wait_for_element("[data-testid=sign-in]")
        self.evaluate(f"({SIGN_IN})({json.dumps(server.token)})")
        self.call("Page.reload")

    def evaluate(self, expression: str) -> Json:
        answer = self.call("Runtime.evaluate", expression=expression, awaitPromise=True, returnByValue=True)
        if "exceptionDetails" in answer:
            raise RuntimeError(answer["exceptionDetails"])
        return answer["result"].get("value")

    def wait_for(self, expression: str) -> None:
        wait_for(lambda: self.evaluate(expression), pause_s=0.05, limit_s=60)

    def wait_for_element(self, selector: str) -> None:
        self.wait_for(f"document.querySelector({json.dumps(selector)}) !== null")

    def trace(self, action: Callable[[], None]) -> list[Json]:
        """The events of all threads during an action."""
        categories = ["toplevel", "devtools.timeline", "disabled-by-default-devtools.timeline"]
        self.trace_events = []
        self.is_tracing = True
        self.call("Tracing.start", traceConfig={"includedCategories": categories}, transferMode="ReportEvents")
        action()
        self.call("Tracing.end")
        while self.is_tracing:
            self.note_event(next(self.messages))
        return self.trace_events

    def heap_bytes(self) -> int:
        self.call("HeapProfiler.collectGarbage")
        metrics = self.call("Performance.getMetrics")["metrics"]
        return next(metric["value"] for metric in metrics if metric["name"] == "JSHeapUsedSize")

    def call(self, method: str, **params: Json) -> Json:
        assert self.chromium.stdin
        self.last_id += 1
        command = {"id": self.last_id, "method": method, "params": params, **self.session}
        self.chromium.stdin.write(json.dumps(command).encode() + b"\0")
        self.chromium.stdin.flush()
        while (message := next(self.messages)).get("id") != self.last_id:
            self.note_event(message)
        if "error" in message:
            raise RuntimeError(f"{method}: {message['error']['message']}")
        return message["result"]

    def note_event(self, message: Json) -> None:
        match message.get("method"):
            case "Tracing.dataCollected":
                self.trace_events += message["params"]["value"]
            case "Tracing.tracingComplete":
                self.is_tracing = False

    def read_messages(self) -> Iterator[Json]:
        assert self.chromium.stdout
        rest = b""
        while received := os.read(self.chromium.stdout.fileno(), 1 << 20):
            *complete, rest = (rest + received).split(b"\0")
            yield from map(json.loads, complete)
        raise RuntimeError("Chromium has ended")
