"""The tarballs, the app's .deb and .rpm, and the installation with cargo."""

import os
import re
import shutil
import unittest

from support import PROJECT, Case, attempt, package, run


class Files(Case):
    def assert_has_the_app(self, prefix):
        self.assertIn("kinfolio-desktop", run(prefix / "bin/kinfolio-desktop", "--version"))
        entry = prefix / "share/applications/app.kinfolio.desktop.desktop"
        self.assertEqual(run("desktop-file-validate", entry), "")
        [icon] = re.findall(r"^Icon=(.*)$", entry.read_text(), re.MULTILINE)
        self.assertEqual(len(list(prefix.glob(f"share/icons/hicolor/*/apps/{icon}.*"))), 5)
        for page, option in ("kinfolio-desktop", "--background"), ("kinfolio-serve", "--advertise"):
            self.assertIn(option, run("man", "-M", prefix / "share/man", page, env={**os.environ, "LC_ALL": "C"}))
        for shell in "bash-completion/*/kinfolio", "zsh/*/_kinfolio", "fish/*/kinfolio.fish":
            [script] = prefix.glob(f"share/{shell}")
            self.assertIn("advertise", script.read_text())
        licences = (prefix / "share/doc/kinfolio-desktop/THIRD-PARTY-LICENCES").read_text()
        for name in "GeoNames", "\ntantivy ", "\nsvelte ", "libjpeg-turbo":
            self.assertTrue(name in licences, name)

    def test_the_servers_tarball_imports_photos(self):
        run("tar", "-C", self.folder, "--strip-components=1", "-xf", package("kinfolio-server-*.tar.gz"))
        self.assert_serves_and_imports(self.folder / "bin/kinfolio")

    def test_the_apps_tarball_installs_itself_and_imports_photos(self):
        run("tar", "-C", self.folder, "--strip-components=1", "-xf", package("kinfolio-desktop-*.tar.gz"))
        prefix = self.folder / "my programs"
        run(self.folder / "install", prefix)
        self.assert_has_the_app(prefix)
        self.assert_serves_and_imports(prefix / "bin/kinfolio")

    def test_the_apps_deb_is_complete_and_apt_would_install_it(self):
        deb = package("kinfolio-desktop_*.deb")
        run("dpkg-deb", "--extract", deb, self.folder)
        self.assert_has_the_app(self.folder / "usr")
        self.assertIn("libwebkit2gtk-4.1-0", run("dpkg-deb", "--field", deb, "Depends"))
        self.assertIn("Inst kinfolio-desktop", run("apt-get", "install", "--simulate", deb))

    def test_the_apps_rpm_is_complete(self):
        rpm = package("*.rpm")
        run("rpm", "--root", self.folder, "--install", "--nodeps", rpm)
        self.assert_has_the_app(self.folder / "usr")
        self.assertIn("libwebkit2gtk-4.1.so.0", run("rpm", "--root", self.folder, "--query", "--requires", "-p", rpm))

    def test_a_clone_gets_its_web_ui_from_the_build_script(self):
        clone, script = self.folder / "clone", self.folder / "build"
        run("git", "clone", "--quiet", "--depth=1", PROJECT.as_uri(), clone)
        crate = clone / "src-tauri/crates/interfaces/web-ui"
        run("rustc", "--edition=2024", "-o", script, crate / "build.rs")
        without_npm = attempt(script, cwd=crate, env={"PATH": str(self.folder)})
        self.assertEqual(without_npm.returncode, 1)
        self.assertIn("It needs Node.js", without_npm.stdout)
        run(script, cwd=crate, env={"PATH": str(self.folder), "KINFOLIO_WEB_UI": "off"})
        self.assertFalse((clone / "ui/dist").exists())

        self.assertIn("rerun-if-changed=../../../../ui/dist", run(script, cwd=crate))
        assets = re.findall(r'"/(assets/[^"]+)"', (clone / "ui/dist/index.html").read_text())
        self.assertTrue(assets and all((clone / "ui/dist" / asset).exists() for asset in assets), assets)
        self.assertFalse((clone / "ui/node_modules").exists())

    def test_cargo_installs_a_program_with_the_web_ui(self):
        install = ["cargo", "install", "--locked", "--git", PROJECT.as_uri(), "--root", self.folder, "kinfolio-cli"]
        # In the project's own target folder, cargo would take the build script for already run.
        install += ["--target-dir", self.folder / "target"]
        run(*install, "--rev", run("git", "-C", PROJECT, "rev-parse", "HEAD").strip(), cwd=self.folder)
        self.assert_serves_and_imports(self.folder / "bin/kinfolio")

    @unittest.skipUnless(shutil.which("actionlint"), "actionlint is not installed")
    def test_the_release_workflow_is_valid(self):
        run("actionlint", PROJECT / ".github/workflows/release.yml")
