// SPDX-License-Identifier: Apache-2.0
// This script runs in the frame of index.html. It shows the app with noVNC, and exchanges JSON messages with
// gui/app/web/browser_tab.cpp over the same WebSocket.
import RFB from "./novnc/core/rfb.js";
import { forwardKeyboard } from "./keyboard.js";

/**
 * @typedef {{title: string, cursor: string, caret: [number, number, number] | null}} State
 * @typedef {{state?: State, copy?: string, replaced?: true, stopped?: true}} Message
 */

const MIN_WIDTH = 900, MIN_HEIGHT = 600; // of the app's window; a smaller tab shows it scaled down
const MAX_SCALE = 4;
const MAX_PASTE_LENGTH = 2_000_000;
const PASTE_KEYSYM = 0x1008ff6d;
const COPY_RETRY_DELAYS_MS = [100, 250, 500, 900];

const frame = /** @type {HTMLIFrameElement} */ (frameElement);
const input = /** @type {HTMLTextAreaElement} */ (document.querySelector("textarea"));
const notice = /** @type {HTMLElement} */ (parent.document.getElementById("notice"));
const socket = new WebSocket(`ws://${parent.location.host}/websocket${takeToken()}`);
let scale = 1;
let pendingCopy = ""; // text that the browser has not yet allowed this page to copy
let copyRetries = 0; // the number of timers that will still try
// The server has just sent this page, so a connection that never opens was rejected for its token. Later, this is
// "replaced" or "stopped" if the app has said why it closes the connection.
let endedBy = "token";

/**
 * Moves the token from the address bar, which may be on a projector, to the tab's storage. A reload then gets this page
 * from /app, which needs no token.
 * @returns {string} the query that has the token
 */
function takeToken() {
    let query = parent.location.search || parent.history.state?.query || "";
    try {
        query ||= parent.sessionStorage.getItem("query") ?? "";
        parent.sessionStorage.setItem("query", query);
    } catch {
        // The browser blocks storage. The history entry's state survives a reload too, but not a retyped address.
    }
    parent.history.replaceState({ query }, "", "/app");
    return query;
}

/**
 * @param {string} text
 * @param {string} label of the button, or empty for none
 * @param {() => void} [action]
 */
function showNotice(text, label, action) {
    const [paragraph, button] = /** @type {HTMLElement[]} */ (Array.from(notice.children));
    paragraph.textContent = text;
    button.textContent = label;
    button.hidden = label === "";
    button.onclick = () => {
        hideNotice();
        action?.();
    };
    notice.hidden = false;
}

function hideNotice() {
    notice.hidden = true;
    input.focus();
}

/** @param {object} message */
function send(message) {
    if (socket.readyState === WebSocket.OPEN) socket.send(JSON.stringify(message));
}

function fitFrame() {
    const { innerWidth: width, innerHeight: height, devicePixelRatio: ratio } = parent;
    if (width === 0 || height === 0) return;
    const logicalPixels = Math.max(1, MIN_WIDTH / width, MIN_HEIGHT / height); // for each CSS pixel
    scale = Math.min(Math.max(1, ratio), MAX_SCALE);
    const pixels = scale * logicalPixels;
    frame.style.width = `${Math.ceil(width * pixels)}px`;
    frame.style.height = `${Math.ceil(height * pixels)}px`;
    frame.style.transform = `scale(${1 / pixels})`;
    send({ scale });
}

// The ratio also changes without a resize, when the window moves to another screen.
function followPixelRatio() {
    fitFrame();
    const query = parent.matchMedia(`(resolution: ${parent.devicePixelRatio}dppx)`);
    query.addEventListener("change", followPixelRatio, { once: true });
}

/**
 * Unlike navigator.clipboard, this also works with --listen, where the page is not a secure context.
 * @param {string} text
 */
function copy(text) {
    document.oncopy = event => {
        event.clipboardData?.setData("text/plain", text);
        event.preventDefault();
    };
    input.value = " "; // Safari copies only if something is selected
    input.select();
    const copied = document.execCommand("copy");
    input.value = "";
    pendingCopy = !copied && copyRetries > 0 ? text : "";
    if (!copied && copyRetries === 0)
        showNotice("The browser needs a click to copy this text.\n浏览器需要你点击一次才能复制这段文本。", "Copy 复制", () => copy(text));
}

// The app's text arrives after the click or key press that copied it. Safari allows a copy only in that event's
// handler, or in a timer that the handler sets for less than a second.
function scheduleCopyRetries() {
    for (const delay of COPY_RETRY_DELAYS_MS) {
        ++copyRetries;
        setTimeout(() => {
            --copyRetries;
            if (pendingCopy !== "") copy(pendingCopy);
        }, delay);
    }
}

/**
 * @param {string} text
 * @param {boolean} typed false if the app could take a key press for a shortcut, as it would while Ctrl+V is down
 */
function insertText(text, typed) {
    if (text.length > MAX_PASTE_LENGTH) {
        showNotice("Nothing was pasted, because the text has more than 2 million characters. Use a file in the shared folder."
            + "\n文本超过 200 万个字符，因此没有粘贴。请改用共享文件夹中的文件。", "OK 确定");
    } else if (typed && /^[ -~]$/.test(text)) {
        rfb.sendKey(text.charCodeAt(0), null);
    } else if (text !== "") {
        send({ text });
        rfb.sendKey(PASTE_KEYSYM, null);
    }
}

/** @param {State} state */
function showState({ title, cursor, caret }) {
    parent.document.title = title;
    document.documentElement.style.setProperty("--cursor", cursor);
    input.readOnly = caret === null; // an input method would swallow the one-letter shortcuts
    if (caret === null) return;
    const [left, top, height] = caret.map(length => `${length * scale}px`);
    Object.assign(input.style, { left, top, height, lineHeight: height, fontSize: `calc(${height} * 0.8)` });
}

function showDisconnected() {
    frame.inert = true;
    const reload = () => parent.location.reload();
    if (endedBy === "replaced")
        showNotice("Raftarium is now open in another tab.\nRaftarium 已在另一个标签页中打开。", "Use it here 在此使用", reload);
    else if (endedBy === "stopped")
        showNotice("Raftarium has stopped. Start it again, and open the new address that it prints."
            + "\nRaftarium 已停止。请重新启动，并打开它输出的新地址。", "");
    else if (endedBy === "token")
        showNotice("This tab has no valid token. Open the whole address that Raftarium printed in the terminal."
            + "\n此标签页没有有效的令牌。请打开 Raftarium 在终端中输出的完整地址。", "");
    else
        showNotice("Raftarium cannot be reached. Check that it is still running, and any SSH tunnel too."
            + "\n无法连接到 Raftarium。请确认它仍在运行；如果使用了 SSH 隧道，也请检查隧道。", "Reconnect 重新连接", reload);
}

// This listener comes before noVNC's, which expects only binary messages.
socket.addEventListener("message", event => {
    if (typeof event.data !== "string") return;
    event.stopImmediatePropagation();
    const message = /** @type {Message} */ (JSON.parse(event.data));
    if (message.state) showState(message.state);
    if (message.copy) copy(message.copy);
    if (message.replaced) endedBy = "replaced";
    if (message.stopped) endedBy = "stopped";
});
socket.addEventListener("open", () => {
    endedBy = "";
    send({ connected: true, scale, language: navigator.language });
});
socket.addEventListener("close", showDisconnected);
parent.addEventListener("resize", fitFrame);
followPixelRatio();

const rfb = new RFB(document.body, socket);
// Moving areas are sent as JPEG, and then again without loss. A higher quality costs far more traffic.
Object.assign(rfb, { resizeSession: true, focusOnClick: false, background: "none", qualityLevel: 7 });
rfb.addEventListener("connect", hideNotice);
forwardKeyboard(input, /** @type {HTMLCanvasElement} */ (document.querySelector("canvas")), insertText);
addEventListener("pointerdown", hideNotice, true);
for (const type of ["keydown", "pointerup"]) addEventListener(type, scheduleCopyRetries, true);
parent.addEventListener("focus", () => input.focus());

// By default, the browser would open a dropped file.
addEventListener("dragover", event => event.preventDefault());
addEventListener("drop", event => {
    event.preventDefault();
    showNotice("To open a file, put it in the shared folder (Raftarium in your home folder, by default), and choose Open."
        + "\n要打开文件，请将它放入共享文件夹（默认是主目录中的 Raftarium 文件夹），然后选择“打开”。", "OK 确定");
});
