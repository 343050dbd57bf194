"""The server's .deb in a clean Debian that systemd has booted."""

import json
import os
import re
import shutil
from pathlib import Path

from support import Case, Container, capabilities, eventually, package, run

# What systemd needs to start services, and to isolate them.
SYSTEMD_CAPABILITIES = """CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL MKNOD NET_ADMIN SETGID SETPCAP SETUID
    SYS_ADMIN SYS_CHROOT SYS_PTRACE""".split()


def clean_root():
    """A minimal Debian 12 as a tarball. It is kept for the next run."""
    path = Path(os.environ["KINFOLIO_CACHE"]) / "tools/debian-12.tar"
    if not path.exists():
        draft = path.with_name("debian-12.new.tar")
        run("mmdebstrap", "--variant=apt", "--include=systemd,dbus,ca-certificates,curl,sudo", "bookworm", draft)
        draft.rename(path)
    return path


class Service(Case):
    def boot(self):
        self.root = self.folder / "root"
        self.root.mkdir()
        run("tar", "-C", self.root, "-xf", clean_root())
        process = {
            "args": ["/lib/systemd/systemd"],
            "env": ["container=runc", "PATH=/usr/sbin:/usr/bin:/sbin:/bin"],
            "capabilities": capabilities(SYSTEMD_CAPABILITIES),
            "noNewPrivileges": False,
            "rlimits": [],
        }
        mounts = [
            {"destination": "/run", "type": "tmpfs", "source": "tmpfs", "options": ["mode=755"]},
            {"destination": "/sys/fs/cgroup", "type": "cgroup", "source": "cgroup", "options": ["rw"]},
        ]
        system = Container(self.folder / "system", self.root, process, mounts, read_only=False)
        self.addCleanup(system.stop)
        state = lambda: system.attempt("systemctl", "is-system-running").stdout.strip()
        eventually("systemd has booted", lambda: state() in ("running", "degraded"))
        return system

    def test_the_deb_is_installed_started_by_its_unit_and_imports_photos(self):
        system = self.boot()
        shutil.copy(package("kinfolio-server_*.deb"), self.root / "server.deb")
        system.run("dpkg", "--install", "/server.deb")
        with (self.root / "etc/default/kinfolio").open("a") as settings:
            settings.write('KINFOLIO_FOUND="The Millers"\n')
        system.run("systemctl", "enable", "--now", "kinfolio")

        def main_process():
            page = lambda: system.attempt("curl", "--silent", "--fail", "http://127.0.0.1:8787/").stdout
            self.assertIn("/assets/", eventually("it serves", page))
            return system.run("systemctl", "show", "--value", "--property=MainPID", "kinfolio").strip()

        def kinfolio(*words):
            return json.loads(system.run("sudo", "-u", "kinfolio", "kinfolio", *words, "--json"))

        first = main_process()
        status = system.run("cat", f"/proc/{first}/status")
        for line in r"Uid:\s+[1-9]", r"CapBnd:\s+0+\n", r"NoNewPrivs:\s+1", r"Seccomp:\s+2":
            self.assertRegex(status, line)
        self.assertRegex(system.run("cat", f"/proc/{first}/mountinfo"), r" / ro[ ,]")
        exposure = re.search(r"kinfolio.service: ([\d.]+)", system.run("systemd-analyze", "security", "kinfolio"))
        self.assertLess(float(exposure[1]), 2)

        system.run("kinfolio", "sample", "--count", "12", "--to", "/home/photos")
        system.run("chmod", "-R", "a+rX", "/home/photos")
        kinfolio("import", "/home/photos")
        eventually("search finds the photos", lambda: kinfolio("search", "")["total"] == 12)
        self.assertTrue(kinfolio("invite")["invitation"].startswith("kinfolio1"))

        # This root has no ffmpeg, but it has the package's models and a real systemd-logind.
        report = system.run("kinfolio", "doctor", "--to", "/root/report.txt")
        for works in "previews  works", "Faces: works", "renaming  works", "power     works":
            self.assertIn(works, report)

        # An update restarts the service, which keeps its vote.
        system.run("dpkg", "--install", "/server.deb")
        self.assertNotEqual(main_process(), first)
        socket = "/var/lib/kinfolio/.local/share/kinfolio/api.sock"
        ledger = json.loads(system.run("curl", "--silent", "--unix-socket", socket, "http://localhost/api/v1/ledger"))
        self.assertEqual((ledger["standing"], ledger["quorum"]), ("good", True))
        eventually("search finds the photos", lambda: kinfolio("search", "")["total"] == 12)

        system.run("dpkg", "--purge", "kinfolio-server")
        self.assertEqual(system.attempt("systemctl", "is-active", "kinfolio").stdout, "inactive\n")
        originals = self.root.glob("var/lib/kinfolio/.local/share/kinfolio/blobs/??/??/*")
        self.assertEqual(len(list(originals)), 12)
