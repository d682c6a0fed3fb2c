# SPDX-License-Identifier: Apache-2.0
"""Tests raftarium --browser. packaging/try_image.sh also runs TestGuard and TestTab against the container image."""
import http.server
import os
import re
import shutil
import signal
import socket
import stat
import struct
import subprocess
import sys
import threading
import unittest
from pathlib import Path

from web_app import ALT, CTRL, KEYS_TAB, KILL_LEADER, META, PARTITION, PATIENCE_S, App, Home, Tab, wait_for

sys.path += [str(Path(__file__).parents[2] / folder) for folder in ("web/page", "runner")]
from browse import can_start  # noqa: E402
from skips import skip_without  # noqa: E402

NEW_KEY, VALUE_EDITOR = (55, 72), (600, 400)
SHOW_HINT, SAVE_SUBMISSION, PROGRESS = (110, 640), (60, 680), (190, 128)


def is_running(pid: int) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def display_server(app: App) -> tuple[int, list[str]]:
    return next((pid, words) for pid, words in app.processes().items() if words[0].endswith("vnc"))


def display_folder(app: App) -> Path:
    """Returns the path as the X server's process sees it."""
    words = display_server(app)[1]
    return Path(words[words.index("-auth") + 1]).parent


def listening_addresses(app: App) -> list[str]:
    """Returns the local addresses of TCP listeners and UDP sockets, as /proc/net writes them."""
    sockets = {os.readlink(fd) for pid in app.processes() for fd in Path(f"/proc/{pid}/fd").iterdir() if fd.exists()}
    tables = [path for name in ("tcp", "tcp6", "udp", "udp6") if (path := Path("/proc/net", name)).exists()]
    rows = [line.split() for table in tables for line in table.read_text().splitlines()[1:]]
    return [row[1] for row in rows if row[3] in ("0A", "07") and f"socket:[{row[9]}]" in sockets]


def client_frame(payload: bytes) -> bytes:
    return bytes([0x82, 0x80 | len(payload)]) + bytes(4) + payload


class OtherSite(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n<title>Another site</title>")


class WebTest(unittest.TestCase):
    def setUp(self) -> None:
        has_novnc = any(Path("/usr/share", folder).is_dir() for folder in ("novnc", "webapps/novnc"))
        has_server = shutil.which("Xtigervnc") or shutil.which("Xvnc")
        skip_without(self, has_novnc and has_server and shutil.which("xsettingsd"), "needs TigerVNC, noVNC and xsettingsd")
        self.home = Home()
        self.addCleanup(self.home.remove)

    def start(self, *arguments: str) -> App:
        app = App(self.home, *arguments)
        self.addCleanup(app.stop)
        return app

    def open_tab(self, name: str = "chromium") -> Tab:
        skip_without(self, can_start(), "needs a Chromium that can start")
        tab = Tab(self.home.folder / name)
        self.addCleanup(tab.close)
        tab.set_screen(1366, 768)
        return tab

    def request(self, app: App, target: str, then: bytes = b"", **headers: str) -> socket.socket:
        headers = {"Host": f"127.0.0.1:{app.port}", **headers}
        if target.startswith("/websocket"):
            headers |= {"Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Version": "13",
                        "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ=="}
        connection = socket.create_connection(("127.0.0.1", app.port), PATIENCE_S)
        self.addCleanup(connection.close)
        lines = [f"GET {target} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items()), "", ""]
        connection.sendall("\r\n".join(lines).encode() + then)
        return connection

    def status(self, app: App, target: str, then: bytes = b"", **headers: str) -> int:
        return int(self.request(app, target, then, **headers).recv(12, socket.MSG_WAITALL)[9:])


class TestGuard(WebTest):
    def test_needs_the_token_its_own_origin_and_a_local_host_name(self) -> None:
        app = self.start("--lessons")
        self.assertRegex(app.url, r"^http://127\.0\.0\.1:\d+/\?token=[0-9a-f]{32}$")
        # This is a whole VNC session that presses Ctrl+Q.
        keys = b"".join(struct.pack(">BBxxI", 4, 1, keysym) for keysym in (0xFFE3, ord("q")))
        quit_app = client_frame(b"RFB 003.008\n\x01\x01" + keys)
        own = f"http://127.0.0.1:{app.port}"
        for path in ("/", "/websocket"):
            for query in ("", "token=", "token=" + "0" * 32, app.query[:-1], app.query + "0", "token=x&" + app.query):
                with self.subTest(path=path, query=query):
                    self.assertEqual(self.status(app, f"{path}?{query}", quit_app, Origin=own), 403)
            for origin in ("http://other.example", "null", "http://127.0.0.1", f"http://127.0.0.1:{app.port + 1}", own + ".example"):
                with self.subTest(path=path, origin=origin):
                    self.assertEqual(self.status(app, f"{path}?{app.query}", quit_app, Origin=origin), 403)
            for host in (f"other.example:{app.port}", "localhost.example", f"127.0.0.1.example:{app.port}"):
                with self.subTest(path=path, host=host):
                    self.assertEqual(self.status(app, f"{path}?{app.query}", quit_app, Host=host, Origin="http://" + host), 421)
        for path in ("/novnc/core/../../../../etc/passwd", "/novnc/vnc.html", "/index.html", "//"):
            with self.subTest(path=path):
                self.assertEqual(self.status(app, f"{path}?{app.query}"), 404)
        # An SSH tunnel or a published port may have another number.
        self.assertEqual(self.status(app, f"/?{app.query}", Host="localhost:1"), 200)
        self.assertIsNone(app.process.poll())

        # The same input works with the token, so it was the guard that stopped it.
        def quits() -> bool:
            accepted.sendall(client_frame(keys))  # the window may not have the focus yet
            return app.process.poll() is not None

        accepted = self.request(app, f"/websocket?{app.query}", quit_app, Origin=own)
        self.assertEqual(accepted.recv(12, socket.MSG_WAITALL), b"HTTP/1.1 101")
        try:
            wait_for("the app to quit", quits)
        except ConnectionError:
            pass
        self.assertEqual(app.process.wait(PATIENCE_S), 0)

    def test_display_is_private(self) -> None:
        app = self.start("--lessons")
        pid, words = display_server(app)
        folder = Path(f"/proc/{pid}/root{display_folder(app)}")
        self.assertEqual(stat.S_IMODE(folder.stat().st_mode), 0o700)
        self.assertEqual(stat.S_IMODE((folder / "vnc").stat().st_mode), 0o600)
        self.assertEqual({int(address[-4:], 16) for address in listening_addresses(app)}, {app.port})

        def x_server_accepts(cookie: bytes) -> bool:
            name = b"MIT-MAGIC-COOKIE-1" if cookie else b""
            with socket.socket(socket.AF_UNIX) as connection:
                connection.connect(f"\0/tmp/.X11-unix/X{words[1][1:]}")
                connection.sendall(struct.pack("<cxHHHHxx", b"l", 11, 0, len(name), len(cookie))
                                   + name + bytes(-len(name) % 4) + cookie)
                return connection.recv(1) == b"\x01"

        self.assertFalse(x_server_accepts(b""))
        self.assertFalse(x_server_accepts(bytes(16)))
        self.assertTrue(x_server_accepts((folder / "authority").read_bytes()[-16:]))


class TestStart(WebTest):
    def error(self, *arguments: str) -> str:
        result = subprocess.run(self.home.command("raftarium", *arguments), env=self.home.environment, text=True,
                                capture_output=True, timeout=PATIENCE_S, check=False)
        self.assertGreater(result.returncode, 0)
        self.assertEqual(result.stdout, "")
        return result.stderr

    def test_errors_name_their_cause(self) -> None:
        self.assertIn("add --browser", self.error())
        self.assertIn("--port needs --browser", self.error("--port", "8000"))
        self.assertIn("--port 70000: expected a port", self.error("--browser", "--port", "70000"))
        self.assertIn("--listen myserver: expected an IP address", self.error("--browser", "--listen", "myserver"))
        self.assertIn("--screenshot cannot be used with", self.error("--browser", "--screenshot", "a.png"))
        self.assertIn("cannot create the shared folder /dev/null/x",
                      self.error("--browser", "--port", "0", "--shared-folder", "/dev/null/x"))
        with socket.create_server(("127.0.0.1", 0)) as taken:
            port = str(taken.getsockname()[1])
            self.assertRegex(self.error("--browser", "--port", port), f"{port}: cannot listen.*another port with --port")

    def test_names_a_missing_file_in_the_terminal(self) -> None:
        missing = self.home.folder / "missing"
        self.assertIn(f"cannot open {missing}", self.start("--offline", str(missing)).log.read_text())

    def test_warns_if_a_container_shares_the_checkout(self) -> None:
        self.home.environment["RAFTARIUM_CONTAINER"] = "1"
        (self.home.shared / "packaging").mkdir()
        (self.home.shared / "packaging/in_container.sh").touch()
        app = self.start("--lessons")
        wait_for("the warning", lambda: "RAFTARIUM_SHARED_FOLDER=~/Raftarium-shared" in app.log.read_text())

    def test_names_missing_and_broken_packages(self) -> None:
        self.home.environment |= {"PATH": str(self.home.folder), "XDG_DATA_DIRS": str(self.home.folder)}
        self.assertIn(" tigervnc-standalone-server novnc xsettingsd\n", self.error("--browser"))
        del self.home.environment["XDG_DATA_DIRS"]
        for name in ("Xtigervnc", "xsettingsd"):
            (self.home.folder / name).write_text("#!/bin/sh\necho no fonts\nexit 1\n")
            (self.home.folder / name).chmod(0o755)
        self.assertIn("Xtigervnc did not start. Its output was:\nno fonts", self.error("--browser"))

    def test_listens_on_loopback_and_leaves_nothing_behind(self) -> None:
        self.home.shared.rmdir()
        app = self.start("--lessons")
        self.assertTrue(self.home.shared.is_dir())
        self.assertEqual(listening_addresses(app), [f"0100007F:{app.port:04X}"])
        folder = display_folder(app)
        self.assertEqual(app.stop(), 0)
        self.assertFalse(folder.exists())

        self.addCleanup(signal.signal, signal.SIGHUP, signal.signal(signal.SIGHUP, signal.SIG_IGN))  # as nohup does
        crashing = self.start("--lessons")
        ignored = re.findall(r"SigIgn:\s+(\w+)", Path(f"/proc/{crashing.process.pid}/status").read_text())[0]
        self.assertTrue(int(ignored, 16) & 1 << (signal.SIGHUP - 1))
        self.assertNotEqual(crashing.query, app.query)
        self.addCleanup(shutil.rmtree, display_folder(crashing))
        processes = crashing.processes()
        self.assertGreaterEqual(len(processes), 3)
        crashing.process.kill()
        wait_for("the display to exit with the app", lambda: not any(map(is_running, processes)))


class TestTab(WebTest):
    def test_a_whole_session(self) -> None:
        app = self.start("--open", "demo", "--pace", "paper")
        tab = self.open_tab()
        tab.show(app.url)
        tab.wait_for("document.title === 'demo – Raftarium'")
        for width, height, ratio in ((1280, 720, 1.5), (1536, 864, 1.25), (1366, 768, 2)):  # the second only zooms
            tab.set_screen(width, height, ratio)
            tab.wait_until_filled()

        leader = wait_for("a leader", self.home.leader)
        tab.click_when_enabled(*KILL_LEADER)
        wait_for("another leader", lambda: self.home.leader() not in (None, leader))
        self.assertEqual(self.home.ctl("cluster", "status").count(" running "), 4 + 1)  # the nodes and the clock

        tab.set_screen(1366, 768)
        processes = app.processes()
        tab.show(app.url)
        self.assertEqual(app.processes(), processes)
        self.paste_type_and_copy(tab)

        tab.press("1", CTRL)
        tab.wait_until_filled()
        tab.click_when_enabled(*PARTITION)
        tab.mouse("mouseMoved", 60, 470)
        tab.wait_for("getComputedStyle(frames[0].document.body).cursor === 'crosshair'")
        tab.drag((60, 470), (300, 470), (690, 470))
        wait_for("a partition", lambda: "n1 -> n3: cut" in self.home.ctl("cluster", "status"))

        self.assertEqual(tab.script_errors(), [])
        self.assertEqual(app.stop(), 0)
        self.assertIn("Raftarium has stopped", tab.notice())
        self.assertRegex(app.log.read_text(), r"\AOpen this address.*\n(Files are .*\n)?Press Ctrl\+C.*\n\Z")  # and no warnings
        wait_for("all processes to exit", lambda: not any(map(is_running, processes)))

    def paste_type_and_copy(self, tab: Tab) -> None:
        value = "领导者 <b>\"😀\"</b>\n第二行"
        tab.clipboard(value)  # typing must not replace it
        tab.click(*KEYS_TAB)
        tab.click_when_enabled(*NEW_KEY)
        tab.wait_until_typing()
        # After Ctrl+Tab, the browser sends no keyup for Ctrl.
        tab.call("Input.dispatchKeyEvent", type="keyDown", key="Control", code="ControlLeft", location=1, modifiers=CTRL)
        tab.type("Key-")
        tab.compose("ni hao", "你好")
        tab.type("é!")
        tab.click(*VALUE_EDITOR)
        tab.press("v", CTRL)
        tab.type(".")
        tab.press("a", CTRL)
        tab.press("c", CTRL)
        wait_for("the copied value", lambda: tab.clipboard() == value + ".")
        tab.press("Enter", CTRL)
        endpoint = re.findall(r"running .* (127\.0\.0\.1:\d+)", self.home.ctl("cluster", "status"))[0]
        stored = wait_for("the key", lambda: self.home.ctl("--endpoints", endpoint, "get", "--prefix", "Key-"))
        self.assertEqual(stored, f"Key-你好é!\n{value}.\n")
        tab.wait_until_typing(False)

    def test_a_pasted_letter_is_not_a_shortcut(self) -> None:
        app = self.start("--open", "demo", "--nodes", "1")
        tab = self.open_tab()
        tab.show(app.url)
        tab.click(*KEYS_TAB)
        tab.click_when_enabled(*NEW_KEY)
        tab.wait_until_typing()
        for letter in "aqZ":  # with Ctrl, they select all, quit and undo
            tab.clipboard(letter)
            tab.press("v", CTRL)
        tab.press("a", CTRL)
        tab.press("c", CTRL)
        wait_for("the pasted letters", lambda: tab.clipboard() == "aqZ")

    def test_copies_by_safaris_rules(self) -> None:
        app = self.start("--open", "demo", "--nodes", "1")
        tab = self.open_tab()
        tab.show(app.url)
        # The timers run when the test says so, because a busy machine may take more than a second to answer.
        tab.run("""{ const frame = frames[0], execute = frame.document.execCommand.bind(frame.document), setTimer = frame.setTimeout;
            Object.assign(window, {timers: [], allowed: false, rejected: 0});
            frame.setTimeout = (action, delay) => frame.event?.type === "keydown" && delay < 1000 ? timers.push(action) : setTimer(action, delay);
            frame.document.execCommand = command => allowed ? execute(command) : !++rejected; }""")
        tab.press("k", CTRL)
        tab.wait_until_typing()
        tab.type("x")
        tab.press("a", CTRL)
        tab.clipboard("old")
        tab.press("c", CTRL)
        tab.wait_for("rejected")
        self.assertTrue(tab.run("document.getElementById('notice').hidden"))
        tab.run("allowed = true; timers.splice(0).forEach(action => action()); allowed = false")
        wait_for("the copied text", lambda: tab.clipboard() == "x")

        tab.press("c", CTRL)
        tab.run("timers.splice(0).forEach(action => action())")
        self.assertIn("needs a click", tab.notice())

    def test_the_address_bar_shows_no_token(self) -> None:
        app = self.start("--open", "demo", "--nodes", "1")
        address = f"http://127.0.0.1:{app.port}/app"
        tab = self.open_tab()
        tab.show(app.url)
        self.assertEqual(tab.run("location.href"), address)
        tab.reload()
        tab.wait_until_filled()
        tab.load("about:blank")
        tab.show(address)

        # Someone who reads the address from the projector gets no further, and does not disconnect the tab.
        onlooker = self.open_tab("onlooker")
        onlooker.load(address)
        wait_for("the onlooker's notice", lambda: "no valid token" in onlooker.notice())
        self.assertTrue(tab.run("document.getElementById('notice').hidden"))

        app.stop()
        restarted = self.start("--open", "demo", "--port", str(app.port))
        tab.reload()
        wait_for("the notice of the old token", lambda: "no valid token" in tab.notice())
        tab.show(restarted.url)
        self.assertEqual(tab.script_errors(), [])

    def test_option_is_alt_on_a_mac(self) -> None:
        app = self.start("--open", "demo", "--nodes", "1")
        mac = self.open_tab()
        mac.call("Emulation.setUserAgentOverride", userAgent="Macintosh", platform="MacIntel")
        mac.show(app.url)
        mac.click(*KEYS_TAB)
        mac.click_when_enabled(*NEW_KEY)
        mac.wait_until_typing()
        mac.run("""{ const sockets = frames[0].WebSocket.prototype, send = sockets.send;
            window.sent = "";
            sockets.send = function (data) {
                if (typeof data !== "string") sent += Array.from(data, byte => byte.toString(16).padStart(2, "0")).join("");
                send.call(this, data);
            }; }""")
        mac.press("ArrowLeft", ALT)
        mac.wait_for("/0000ffe9.*0000ff51.*0000ff51.*0000ffe9/.test(sent)")  # the keysyms Alt_L and Left, down and up
        mac.press("@", ALT)  # as on a German keyboard
        mac.press("a", META)
        mac.press("c", META)
        wait_for("the character that Option typed", lambda: mac.clipboard() == "@")

    def test_a_submission_is_saved_in_the_shared_folder(self) -> None:
        app = self.start("--exercise", "split-vote", "--student", "张三")
        tab = self.open_tab()
        tab.show(app.url)
        tab.click_when_enabled(*SHOW_HINT)
        leader = wait_for("a leader", self.home.leader)
        a, b, c, d = (name for name in ("n1", "n2", "n3", "n4", "n5") if name != leader)
        for command in ("hold * timers", f"kill {leader}", f"partition {a},{c} {b},{d}", f"campaign {a}", f"campaign {b}"):
            self.home.ctl("cluster", *command.split())
        wait_for("the first goal", lambda: tab.pixels(*PROGRESS)[0][1] > 150)
        for command in ("heal", "hold * timers --off", f"campaign {a}"):
            self.home.ctl("cluster", *command.split())
        wait_for("the completed exercise", lambda: tab.pixels(*SAVE_SUBMISSION)[0][1] > 150)
        tab.click(*SAVE_SUBMISSION)
        tab.wait_until_typing()
        tab.press("Enter")
        wait_for("the submission", (self.home.shared / "split-vote-张三.raftrace").exists)
        self.assertRegex(self.home.ctl("exercise", "grade", "split-vote-张三.raftrace", "--exercise", "split-vote"), "4 ?(/|of) ?4")

    def test_other_pages_and_a_chinese_mac(self) -> None:
        app = self.start("--open", "demo", "--nodes", "1")
        tab = self.open_tab()
        tab.load(app.url.partition("?")[0])
        self.assertIn("no valid token", tab.run("document.body.innerText"))

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), OtherSite) as other:
            threading.Thread(target=other.serve_forever, daemon=True).start()
            tab.load(f"http://127.0.0.1:{other.server_port}/")
            outcome = tab.run(f"""new Promise(resolve => {{
                const socket = new WebSocket('ws://127.0.0.1:{app.port}/websocket?{app.query}');
                socket.onopen = socket.onerror = event => resolve(event.type); }})""")
            self.assertEqual(outcome, "error")
            other.shutdown()

        tab.show(app.url)
        mac = self.open_tab("mac")
        mac.call("Emulation.setUserAgentOverride", userAgent="Macintosh", platform="MacIntel", acceptLanguage="zh-CN")
        mac.show(app.url)
        self.assertIn("open in another tab", tab.notice())
        mac.press("k", META)
        mac.wait_until_typing()
        mac.compose("yan shi zhe", "演示者模式")
        mac.press("Enter")
        mac.wait_until_typing(False)
        mac.press("Enter")
        mac.wait_for("document.title.includes('观众')")
        mac.press("Escape")
        mac.wait_for("document.title === 'demo – Raftarium'")
        mac.press("k", META)
        mac.wait_until_typing()


if __name__ == "__main__":
    unittest.main()
