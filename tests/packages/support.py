"""What the tests of the packages share: commands, waiting, and containers under runc."""

import json
import os
import shutil
import subprocess
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
TIMEOUT_S = 120


def package(pattern):
    """The one file in target/package whose name fits."""
    [found] = (PROJECT / "target/package").glob(pattern)
    return found


def attempt(*words, **options):
    """Runs a command to its end, whatever its exit code is."""
    if "input" not in options:
        options["stdin"] = subprocess.DEVNULL
    return subprocess.run([str(word) for word in words], capture_output=True, text=True, **options)


def run(*words, **options):
    """Runs a command that must succeed, and returns its output."""
    done = attempt(*words, **options)
    assert done.returncode == 0, f"{words} ended with {done.returncode}:\n{done.stdout}\n{done.stderr}"
    return done.stdout


def eventually(what, look):
    """Waits until `look` returns something, and returns that."""
    deadline = time.monotonic() + TIMEOUT_S
    while not (found := look()):
        assert time.monotonic() < deadline, f"waited {TIMEOUT_S} s until {what}"
        time.sleep(0.3)
    return found


class Case(unittest.TestCase):
    """A test with a folder of its own."""

    def setUp(self):
        self.folder = Path(tempfile.mkdtemp(prefix="kinfolio-"))
        self.addCleanup(shutil.rmtree, self.folder)

    def assert_serves_and_imports(self, program):
        """From a folder outside the project, `program` founds a household, imports photos and shows the web UI."""
        home = self.folder / "home"
        home.mkdir()
        options = {"cwd": home, "env": {"HOME": str(home), "PATH": os.environ["PATH"]}}
        serve = [program, "serve", "--found", "Home", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"]
        with subprocess.Popen(serve, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, **options) as server:
            try:
                api = server.stdout.readline().split()[1].removeprefix("api=")
                run(program, "sample", "--count", "5", "--to", "photos", **options)
                run(program, "import", "photos", **options)
                found = lambda: json.loads(run(program, "search", "", "--json", **options))["total"]
                eventually("search finds the photos", lambda: found() == 5)
                direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
                with direct.open(f"http://{api}/") as page:
                    self.assertIn("/assets/", page.read().decode())
            finally:
                server.terminate()
        self.assertEqual(server.returncode, 0)


class Container:
    """A running container. Without `network`, the name of a network namespace, it has only loopback."""

    def __init__(self, bundle, root, process, mounts, network=None, read_only=True):
        bundle.mkdir()
        self.log = bundle / "log"
        self.runc = ["runc", "--root", bundle / "state"]
        self.name = f"{bundle.parent.name}-{bundle.name}"
        run("runc", "spec", "--bundle", bundle)
        config = json.loads((bundle / "config.json").read_text())
        config["root"] = {"path": str(root), "readonly": read_only}
        config["process"].update(terminal=False, **process)
        replaced = [mount["destination"] for mount in mounts]
        config["mounts"] = [mount for mount in config["mounts"] if mount["destination"] not in replaced] + mounts
        namespaces = [{"type": kind} for kind in ("pid", "ipc", "uts", "mount", "cgroup")]
        namespaces.append({"type": "network", **({"path": f"/run/netns/{network}"} if network else {})})
        config["linux"]["namespaces"] = namespaces
        (bundle / "config.json").write_text(json.dumps(config))
        with self.log.open("w") as log:
            command = [*self.runc, "run", "--bundle", bundle, self.name]
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def attempt(self, *words, **options):
        assert self.process.poll() is None, f"the container has ended:\n{self.log.read_text()}"
        return attempt(*self.runc, "exec", self.name, *words, **options)

    def run(self, *words, **options):
        return run(*self.runc, "exec", self.name, *words, **options)

    def stop(self, signal="KILL"):
        """Sends the signal to its first process, and returns the exit code."""
        if self.process.poll() is None:
            run(*self.runc, "kill", self.name, signal)
        return self.process.wait(TIMEOUT_S)


def bind(source, destination, mode):
    return {"destination": destination, "type": "bind", "source": str(source), "options": ["bind", mode]}


def capabilities(names):
    return {kind: [f"CAP_{name}" for name in names] for kind in ("bounding", "effective", "permitted")}
