// SPDX-License-Identifier: Apache-2.0
// noVNC listens for keys on its canvas, where input methods and pasting do not work. So a hidden text area has the
// focus instead, and passes on the keys that are not text.

const IME_KEY_CODE = 229;
// With Ctrl or Command, these reload, zoom, paste, or manage the browser's tabs and windows.
const BROWSER_SHORTCUTS = ["r", "+", "=", "-", "0", "v", "l", "n", "t", "w", "tab"];
const BROWSER_KEYS = ["F5", "F11", "F12"];
const MODIFIERS = ["Control", "Meta", "Shift", "Alt"];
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
 * Returns the key that noVNC must see, so that a Mac's Command key reaches the app as Ctrl, and Option as Alt. On a Mac,
 * noVNC sends the left Command key as Alt, and Option as a key that only selects other characters.
 * @param {KeyboardEvent} event
 * @returns {KeyboardEventInit}
 */
function keyForNoVnc({ key, code, location }) {
    if (isMac && key === "Meta") return { key: "Control", code: code.replace("Meta", "Control"), location };
    if (isMac && key === "Alt") return { key: "Meta", code: "MetaLeft", location: KeyboardEvent.DOM_KEY_LOCATION_LEFT };
    return { key, code, location };
}

/**
 * @param {HTMLTextAreaElement} input is read-only unless a text field of the app has the focus
 * @param {HTMLCanvasElement} canvas noVNC's
 * @param {(text: string, typed: boolean) => void} insertText
 */
export function forwardKeyboard(input, canvas, insertText) {
    /** @type {Map<string, KeyboardEvent>} by code */
    const heldModifiers = new Map();

    /**
     * @param {string} type
     * @param {KeyboardEvent} event
     */
    function forward(type, event) {
        const { key, code } = event;
        if (type === "keyup") heldModifiers.delete(code);
        else if (MODIFIERS.includes(key)) heldModifiers.set(code, event);
        canvas.dispatchEvent(new KeyboardEvent(type, keyForNoVnc(event)));
    }

    /**
     * After a shortcut of the browser's own, such as Ctrl+Tab, the page gets no keyup for the modifier.
     * @param {KeyboardEvent | PointerEvent} event
     */
    function releaseStaleModifiers(event) {
        if (event.getModifierState("AltGraph")) return; // Windows reports it as Ctrl and Alt, which noVNC merges
        for (const pressed of heldModifiers.values())
            if (!event.getModifierState(pressed.key)) forward("keyup", pressed);
    }

    function flushText() {
        insertText(input.value, Array.from(heldModifiers.values()).every(({ key }) => key === "Shift"));
        input.value = "";
        input.className = "";
    }

    addEventListener("pointerdown", releaseStaleModifiers, true);
    input.addEventListener("keydown", event => {
        releaseStaleModifiers(event);
        if (isLeftToBrowser(event, !input.readOnly)) return;
        event.preventDefault();
        forward("keydown", event);
        // macOS sends no keyup for a key that is released while Command is down.
        if (event.metaKey && !MODIFIERS.includes(event.key)) forward("keyup", event);
    });
    input.addEventListener("keyup", event => forward("keyup", event));
    input.addEventListener("compositionstart", () => (input.className = "composing"));
    input.addEventListener("compositionend", flushText);
    input.addEventListener("input", event => /** @type {InputEvent} */ (event).isComposing || flushText());
    input.addEventListener("paste", event => {
        event.preventDefault();
        const text = event.clipboardData?.getData("text/plain") ?? "";
        insertText(isWindows ? text.replaceAll("\r\n", "\n") : text, false); // Windows adds carriage returns to copied text
    });
}
