#!/usr/bin/env python3
"""web/toolchain/sources.py against a server on this machine, which plays both a project's site and Debian's mirror."""
import hashlib
import http.server
import io
import json
import os
import subprocess
import sys
import tarfile
import tempfile
import threading
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[3] / "web/toolchain/sources.py"


def archive_with(text):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as tar:
        member = tarfile.TarInfo("demo-1.0/origin")
        member.size = len(text)
        tar.addfile(member, io.BytesIO(text))
    return packed.getvalue()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.server.files.get(self.path, b"")
        self.send_response(200 if body else 404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class Sources(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.work = Path(folder.name)
        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.site = f"http://127.0.0.1:{server.server_port}"
        upstream, debian = archive_with(b"upstream"), archive_with(b"debian")
        self.files = server.files = {"/demo.tar.gz": upstream, "/debian/pool/demo.tar.gz": debian}
        pin = {"version": "1.0",
               "upstream": {"address": f"{self.site}/demo.tar.gz", "sha256": hashlib.sha256(upstream).hexdigest()},
               "debian": {"address": "pool/demo.tar.gz", "sha256": hashlib.sha256(debian).hexdigest()}}
        (self.work / "pins.json").write_text(json.dumps({"demo": pin}))

    def fetch(self, distribution):
        (self.work / "apt-get").write_text(f"#!/bin/sh\necho {self.site}/{distribution}/\n")
        (self.work / "apt-get").chmod(0o755)
        environment = {"PATH": f"{self.work}:{os.environ['PATH']}", "XDG_CACHE_HOME": str(self.work), "no_proxy": "127.0.0.1"}
        return subprocess.run([sys.executable, SCRIPT, self.work / "pins.json", "demo"], env=environment, capture_output=True,
                              text=True, timeout=60, check=False)

    def origin(self, distribution):
        done = self.fetch(distribution)
        self.assertEqual(done.returncode, 0, done.stderr)
        return (Path(done.stdout.strip()) / "origin").read_text()

    def test_without_a_debian_mirror_it_comes_from_upstream_and_then_from_the_cache(self):
        self.assertEqual(self.origin("ubuntu"), "upstream")
        self.files.clear()
        self.assertEqual(self.origin("ubuntu"), "upstream")

    def test_upstream_has_what_debian_has_removed(self):
        del self.files["/debian/pool/demo.tar.gz"]
        self.assertEqual(self.origin("debian"), "upstream")

    @unittest.skipUnless(Path("/usr/lib/apt/apt-helper").exists(), "needs apt")
    def test_debian_has_what_upstream_lacks(self):
        del self.files["/demo.tar.gz"]
        self.assertEqual(self.origin("debian"), "debian")

    def test_another_archive_is_refused_and_not_kept(self):
        self.files["/demo.tar.gz"] = archive_with(b"changed")
        done = self.fetch("ubuntu")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("demo.tar.gz: its SHA-256 is", done.stderr)
        self.assertEqual(os.listdir(self.work / "netsplit/src"), [".lock"])


if __name__ == "__main__":
    unittest.main()
