"""The image and the Kubernetes manifests. runc starts each pod as the StatefulSet describes it.

Each pod has a network of its own behind a router. As in a cluster, no multicast passes, and a recreated pod has another
IP address. So only the advertised names lead to it. A hosts file stands in for the cluster's DNS.
"""

import json
import os
import re
import secrets

import yaml

from support import PROJECT, Case, Container, attempt, bind, capabilities, eventually, package, run

MANIFESTS = sorted((PROJECT / "deploy/kubernetes").glob("*.yaml"))
NAMESPACE = "photos"


class Cluster:
    def __init__(self, case):
        self.case, self.folder = case, case.folder
        self.set = yaml.safe_load((PROJECT / "deploy/kubernetes/statefulset.yaml").read_text())
        self.pod = self.set["spec"]["template"]["spec"]
        [self.container] = self.pod["containers"]
        self.names = [f"{self.set['metadata']['name']}-{n}" for n in range(self.set["spec"]["replicas"])]
        self.running, self.addresses, self.started = {}, {}, 0
        self.unpack_image()
        self.router = self.network("router")
        run("ip", "netns", "exec", self.router, "sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward")
        self.token = secrets.token_hex(32)
        self.set_secret("kinfolio-token", {"token": self.token})

    def unpack_image(self):
        archive, self.root = self.folder / "image", self.folder / "root"
        for folder in archive, self.root:
            folder.mkdir()
        run("tar", "-C", archive, "-xf", package("*-image-*.tar"))
        blob = lambda entry: archive / "blobs" / entry["digest"].replace(":", "/")
        [listed] = json.loads((archive / "index.json").read_text())["manifests"]
        assert listed["annotations"]["org.opencontainers.image.ref.name"] == self.container["image"], listed
        manifest = json.loads(blob(listed).read_text())
        self.image = json.loads(blob(manifest["config"]).read_text())["config"]
        for layer in manifest["layers"]:
            run("tar", "-C", self.root, "-xf", blob(layer))

    def network(self, name):
        name = f"{self.folder.name}-{name}"
        run("ip", "netns", "add", name)
        self.case.addCleanup(run, "ip", "netns", "del", name)
        run("ip", "-n", name, "link", "set", "lo", "up")
        return name

    def set_secret(self, name, values):
        """Creates or replaces a secret. Running pods see the change in their files."""
        folder = self.folder / name
        folder.mkdir(exist_ok=True)
        [mode] = [one["secret"]["defaultMode"] for one in self.pod["volumes"] if one["secret"]["secretName"] == name]
        for old in folder.iterdir():
            old.unlink()
        for key, value in values.items():
            draft = self.folder / "draft"
            draft.write_text(value)
            draft.chmod(mode)
            os.chown(draft, 0, self.pod["securityContext"]["fsGroup"])
            draft.rename(folder / key)

    def environment(self, name):
        values = dict(entry.split("=", 1) for entry in self.image["Env"])
        for entry in self.container["env"]:
            match entry:
                case {"value": text}:
                    values[entry["name"]] = re.sub(r"\$\((\w+)\)", lambda found: values[found[1]], text)
                case {"valueFrom": {"fieldRef": {"fieldPath": field}}}:
                    values[entry["name"]] = {"metadata.name": name, "metadata.namespace": NAMESPACE}[field]
                case {"valueFrom": {"secretKeyRef": {"name": secret, "key": key, "optional": True}}}:
                    if (self.folder / secret / key).exists():
                        values[entry["name"]] = (self.folder / secret / key).read_text()
                case _:
                    raise AssertionError(f"this test does not know {entry}")
        return [f"{key}={value}" for key, value in values.items()]

    def volume(self, name):
        """The pod's persistent volume. Like a new disk, it belongs to root and is not quite empty."""
        path = self.folder / f"volume-{name}"
        if not path.exists():
            (path / "lost+found").mkdir(parents=True)
            os.chown(path, 0, self.pod["securityContext"]["fsGroup"])
            path.chmod(0o2775)
        return path

    def connect(self, name):
        """Makes a new network for the pod, and points its name there."""
        self.started += 1
        network, port, subnet = self.network(self.started), f"pod{self.started}", f"10.78.{self.started}"
        run("ip", "-n", self.router, "link", "add", port, "type", "veth", "peer", "name", "eth0", "netns", network)
        for namespace, link, host in (self.router, port, 1), (network, "eth0", 2):
            run("ip", "-n", namespace, "address", "add", f"{subnet}.{host}/24", "dev", link)
            run("ip", "-n", namespace, "link", "set", link, "up")
        run("ip", "-n", network, "route", "add", "default", "via", f"{subnet}.1")
        self.addresses[name] = f"{subnet}.2"
        domain = f"{self.set['spec']['serviceName']}.{NAMESPACE}.svc"
        (self.folder / "hosts").write_text("".join(f"{ip} {pod}.{domain}\n" for pod, ip in self.addresses.items()))
        return network

    def start(self, name, volume_mode="rw"):
        network = self.connect(name)
        sources = {one["name"]: self.folder / one["secret"]["secretName"] for one in self.pod["volumes"]}
        sources["data"] = self.volume(name)
        mounts = [bind(self.folder / "hosts", "/etc/hosts", "ro")] + [
            bind(sources[one["name"]], one["mountPath"], "ro" if one.get("readOnly") else volume_mode)
            for one in self.container["volumeMounts"]
        ]
        account, limits = self.pod["securityContext"], self.container["securityContext"]
        assert self.image["User"] == f"{account['runAsUser']}:{account['runAsGroup']}"
        assert limits["capabilities"] == {"drop": ["ALL"]} and limits["readOnlyRootFilesystem"]
        process = {
            "args": self.image["Entrypoint"] + self.container["args"],
            "env": self.environment(name),
            "user": {"uid": account["runAsUser"], "gid": account["runAsGroup"]},
            "capabilities": capabilities([]),
            "noNewPrivileges": not limits["allowPrivilegeEscalation"],
        }
        self.running[name] = Container(self.folder / f"{name}-{self.started}", self.root, process, mounts, network)
        self.case.addCleanup(self.running[name].stop)

    def ask(self, name, path, *more, scheme="http"):
        """The body of a successful answer, or None."""
        assert self.running[name].process.poll() is None, self.running[name].log.read_text()
        [port] = [one["containerPort"] for one in self.container["ports"] if one["name"] == "http"]
        curl = ["curl", "--silent", "--fail", "--noproxy", "*", "--max-time", "10", *more]
        done = attempt("ip", "netns", "exec", self.router, *curl, f"{scheme}://{self.addresses[name]}:{port}{path}")
        return done.stdout if done.returncode == 0 else None

    def api(self, name, path, *more):
        # A token needs TLS. The router has not got the household's certificate.
        options = ["--insecure", "--header", f"Authorization: Bearer {self.token}", *more]
        answer = self.ask(name, f"/api/v1{path}", *options, scheme="https")
        return json.loads(answer) if answer else {}

    def wait_for_probes(self, name):
        for probe in "startupProbe", "livenessProbe", "readinessProbe":
            path = self.container[probe]["httpGet"]["path"]
            eventually(f"{name} answers {path}", lambda: self.ask(name, path) is not None)

    def wait_until_voting(self, names):
        """Waits until these pods reach each other and have the same ledger, and each has had an entry agreed."""

        def is_well():
            ledgers = [self.api(name, "/ledger") for name in names]
            return all(
                ledger.get("standing") == "good"
                and ledger["tip"] == ledgers[0]["tip"]
                and sorted(one["name"] for one in ledger["members"] if one["role"] == "voter") == self.names
                and sorted(one["name"] for one in ledger["members"] if one["reachable"]) == names
                for ledger in ledgers
            )

        for name in names:
            self.wait_for_probes(name)
        eventually(f"{names} vote", is_well)
        for name in names:
            write = lambda: self.api(name, "/ledger/entries", "--data-binary", "entry").get("state") == "committed"
            eventually(f"an entry of {name} is agreed", write)


class Containers(Case):
    def test_the_manifests_are_valid(self):
        self.assertEqual(run("kubernetes-validate", "--strict", *MANIFESTS).count("INFO"), 4)

    def test_three_containers_form_a_household_and_go_on_voting_when_recreated(self):
        cluster = Cluster(self)
        names, founder = cluster.names, cluster.names[0]
        cluster.set_secret("kinfolio-setup", {"household": "Home"})
        for name in names:
            cluster.start(name)
        cluster.wait_for_probes(founder)
        kinfolio = lambda name, *words: cluster.running[name].run("kinfolio", *words)
        cluster.set_secret("kinfolio-setup", {name: kinfolio(founder, "invite") for name in names[1:]})
        cluster.wait_until_voting(names)
        kinfolio(names[1], "sample", "--count", "3", "--to", "/data/photos")
        kinfolio(names[1], "import", "/data/photos")

        # While one is away, a majority needs the votes of both others, including those that were recreated before.
        for name in names:
            self.assertEqual(cluster.running[name].stop("TERM"), 0)
            cluster.wait_until_voting([other for other in names if other != name])
            cluster.start(name)
            cluster.wait_until_voting(names)

        for name in names:
            cluster.running[name].stop("KILL")
        for name in names:
            cluster.start(name)
        cluster.wait_until_voting(names)
        for name in names:
            found = lambda: json.loads(kinfolio(name, "search", "", "--json"))["total"]
            eventually(f"{name} finds the photos", lambda: found() == 3)
            originals = lambda: list(cluster.volume(name).glob("library/blobs/??/??/*"))
            eventually(f"{name} has the originals", lambda: len(originals()) == 3)

        # A file-by-file copy of a volume does not vote, and a volume that cannot be written is refused.
        for name in names:
            self.assertEqual(cluster.running[name].stop("TERM"), 0)
        cluster.start(founder, volume_mode="ro")
        self.assertEqual(cluster.running[founder].process.wait(60), 1)
        self.assertIn("XDG_STATE_HOME", cluster.running[founder].log.read_text())
        volume = cluster.volume(founder)
        run("cp", "-a", volume.rename(self.folder / "original"), volume)
        cluster.start(founder)
        ledger = eventually("the copy answers", lambda: cluster.api(founder, "/ledger"))
        self.assertNotEqual(ledger["standing"], "good")
        self.assertIsNone(cluster.ask(founder, "/readyz"))
