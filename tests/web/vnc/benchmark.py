# SPDX-License-Identifier: Apache-2.0
"""Measures raftarium --browser in headless Chromium on the same machine. ./dev bench gui runs this."""
import statistics
import time

from web_app import CANVAS, CLUSTER_TAB, KEYS_TAB, App, Home, Tab, wait_for

SECONDS = 10
CLICKS = 20

# noVNC draws into a hidden canvas, and copies it to the visible one at the end of each update from the server.
# A click is answered by the first update in which the clicked tab has the selected color.
PROBES = f"""{{
    const canvas = {CANVAS}, context = canvas.getContext('2d'), drawImage = context.drawImage;
    window.updates = 0;
    context.drawImage = (...args) => {{
        drawImage.apply(context, args);
        ++window.updates;
        window.onUpdate?.();
    }};
    frames[0].addEventListener('mousedown', event => {{
        const start = performance.now(), x = event.clientX, y = event.clientY - 10 * devicePixelRatio; // above the label
        window.answered = new Promise(resolve => window.onUpdate = () => {{
            if (context.getImageData(x, y, 1, 1).data[1] < 150) return;
            window.onUpdate = null;
            resolve(performance.now() - start);
        }});
    }}, true);
}}"""


def received_bytes(tab: Tab) -> int:
    frames = (event["params"]["response"] for event in tab.events if event["method"] == "Network.webSocketFrameReceived")
    return sum(len(frame["payloadData"]) * 3 // 4 for frame in frames)


def measure(tab: Tab) -> str:
    tab.run("window.updates = 0")
    time.sleep(SECONDS)
    updates = tab.run("window.updates") / SECONDS

    milliseconds = []
    for click in range(2 + CLICKS):
        tab.click(*(CLUSTER_TAB if click % 2 else KEYS_TAB))
        milliseconds.append(tab.run("Promise.race([window.answered, new Promise((_, fail) => setTimeout(fail, 10000))])"))
        time.sleep(0.4)
    first, later = milliseconds[0], milliseconds[2:]

    # Reporting each message slows the browser down, so the traffic is measured separately.
    tab.events.clear()
    tab.call("Network.enable")
    start = time.monotonic()
    tab.run("new Promise(resolve => setTimeout(resolve, 4000))")
    tab.call("Network.disable")
    traffic = received_bytes(tab) / 1024 / (time.monotonic() - start)
    return (f"{updates:.0f} updates a second, {traffic:.0f} KiB/s; switching workspaces takes {statistics.median(later):.0f} ms "
            f"(median), {max(later):.0f} ms (slowest of {CLICKS}), {first:.0f} ms (first time)")


def main() -> None:
    print("In a browser, with five idle nodes at classroom pace (limits at 1366×768: 25 updates a second, 150 ms for a click):")
    for ratio in (1, 2):
        home = Home()
        app = App(home, "--open", "bench")
        tab = Tab(home.folder / "chromium")
        try:
            tab.set_screen(1366, 768, ratio)
            tab.show(app.url)
            wait_for("a leader", home.leader)
            time.sleep(8)  # for the first writes
            tab.run(PROBES)
            print(f"  1366×768 at {ratio}× density: {measure(tab)}", flush=True)
        finally:
            tab.close()
            app.stop()
            home.remove()


if __name__ == "__main__":
    main()
