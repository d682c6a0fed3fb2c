// SPDX-License-Identifier: Apache-2.0
// noVNC listens for keys on its canvas, where input methods and pasting do not work. So a hidden text area has the
// focus instead, and passes on the keys that are not text.

const IME_KEY_CODE = 229;
// With Ctrl or Command, these reload, zoom, paste, or manage the browser's tabs and windows.
const BROWSER_SHORTCUTS = ["r", "+", "=", "-", "0", "v", "l", "n", "t", "w", "tab"];
const BROWSER_KEYS = ["F5", "F11", "F12"];
const isMac = /Mac|iPad/.test(navigator.platform);
const isWindows = navigator.platform.startsWith("Win");

/**
 * @param {KeyboardEvent} event
 * @param {boolean} typing whether a text field of the app has the focus
 * @returns {boolean}
 */
function isLeftToBrowser(event, typing) {
    if (event.isComposing || event.keyCode === IME_KEY_CODE || BROWSER_KEYS.includes(event.key)) return true;
    if (event.key === "Insert") return event.shiftKey;
    if ((event.ctrlKey && !event.altKey) || event.metaKey) {
        // A Cyrillic or Greek layout has its shortcuts at the places of the Latin letters.
        const key = event.key > "\x7f" ? event.code.replace("Key", "") : event.key;
        return BROWSER_SHORTCUTS.includes(key.toLowerCase());
    }
    return typing && (event.key === "Dead" || Array.from(event.key).length === 1);
}

/**
 * @param {HTMLTextAreaElement} input is read-only unless a text field of the app has the focus
 * @param {HTMLCanvasElement} canvas noVNC's
 * @param {(text: string) => void} insertText
 */
export function forwardKeyboard(input, canvas, insertText) {
    /**
     * @param {string} type
     * @param {KeyboardEvent} event
     */
    function forward(type, { key, code, location }) {
        const pressed = isMac && key === "Meta" ? { key: "Control", code: code.replace("Meta", "Control") } : { key, code };
        canvas.dispatchEvent(new KeyboardEvent(type, { ...pressed, location }));
    }

    function flushText() {
        insertText(input.value);
        input.value = "";
        input.className = "";
    }

    input.addEventListener("keydown", event => {
        if (isLeftToBrowser(event, !input.readOnly)) return;
        event.preventDefault();
        forward("keydown", event);
        // macOS sends no keyup for a key that is released while Command is down.
        if (event.metaKey && !["Meta", "Shift", "Alt", "Control"].includes(event.key)) forward("keyup", event);
    });
    input.addEventListener("keyup", event => forward("keyup", event));
    input.addEventListener("compositionstart", () => (input.className = "composing"));
    input.addEventListener("compositionend", flushText);
    input.addEventListener("input", event => /** @type {InputEvent} */ (event).isComposing || flushText());
    input.addEventListener("paste", event => {
        event.preventDefault();
        const text = event.clipboardData?.getData("text/plain") ?? "";
        insertText(isWindows ? text.replaceAll("\r\n", "\n") : text); // Windows adds carriage returns to copied text
    });
}
