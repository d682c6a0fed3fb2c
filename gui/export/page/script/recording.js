// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script loads the embedded recording and wraps the WebAssembly player.

const EVENTS_AT_ONCE = 6000
// In a smaller picture, the views start to leave things out, such as the roles beside the logs, so the drawing is scaled
// down a little instead.
const FULL_WIDTH = 392, FULL_HEIGHT = 360, MIN_SCALE = 0.81
const WIDE_WIDTH = 600, WIDE_HEIGHT = 400
const MAX_NARROW_WIDTH = 559  // scaling must not switch a view to its wide layout; see isNarrow() in gui/kit/canvas

/** @param {string} base64 @returns {Promise<Uint8Array<ArrayBuffer>>} */
async function gunzip(base64) {
  const text = atob(base64)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; ++i) bytes[i] = text.charCodeAt(i)
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))
  return new Uint8Array(await new Response(stream).arrayBuffer())
}

/** @param {string} id */
const unpacked = id => gunzip(document.getElementById(id)?.textContent ?? "")

/** Lets the page answer to its reader. */
const pause = () => new Promise(resolve => {
  const channel = new MessageChannel()
  channel.port1.onmessage = () => resolve(undefined)
  channel.port2.postMessage(0)
})

class Recording {
  /** @param {PlayerModule} player */
  constructor(player) {
    this.player = player
    this.whole = false
    this.scale = 1  // of the last drawing
    this.chosenView = ""  // as last passed to the player
  }

  /** @param {SessionData} session */
  static async open(session) {
    const [wasmBinary, bytes] = await Promise.all([unpacked("player"), unpacked("recording")])
    const recording = new Recording(await Player({ wasmBinary }))
    recording.speak()
    const wrong = recording.player.UTF8ToString(recording.withText(session.beginNs, begin =>
      recording.player._openRecording(recording.copied(bytes), bytes.length, begin)))
    if (wrong) throw new Error(wrong)
    return recording
  }

  /** Takes in more; false at the end. */
  async readOn() {
    await pause()
    const share = this.player._readOn(EVENTS_AT_ONCE)
    if (share < 0) throw new Error(this.player.UTF8ToString(this.player._whatIsWrong()))
    this.whole = share >= 1
    return !this.whole
  }

  /** Continues a live session.
   * @param {Uint8Array} bytes */
  append(bytes) {
    if (!this.player._appendRecording(this.copied(bytes), bytes.length)) throw new Error("the events are damaged")
  }

  clear() {
    this.player._clearRecording()
    this.chosenView = ""
  }

  /** @param {Uint8Array} bytes */
  copied(bytes) {
    const address = this.player._malloc(bytes.length + 1)
    this.player.HEAPU8.set(bytes, address)
    this.player.HEAPU8[address + bytes.length] = 0
    return address
  }
  /** @template T @param {string} text @param {(address: number) => T} use */
  withText(text, use) {
    const address = this.copied(new TextEncoder().encode(text))
    const result = use(address)
    this.player._free(address)
    return result
  }
  /** Texts of the player are in the page's language from now on. */
  speak() {
    const table = new TextEncoder().encode(document.getElementById(`translations-${language}`)?.textContent ?? "")
    this.player._speak(this.copied(table), table.length)
  }

  lasts() { return this.player._lasts() }
  steps() {
    const first = this.player._steps() / 8
    return this.player.HEAPF64.slice(first, first + this.player._stepCount())
  }

  /** @returns {{name: string, title: string}[]} */
  views() { return JSON.parse(this.player.UTF8ToString(this.player._views())) }
  /** @param {ViewChoice} choice */
  chooseView({ view, node = "", layers = [], accent = "", pendingRequest = "", keys = [], targets = [] }) {
    // Targets are separated by carriage returns, and their fields by tabs.
    const pointed = targets.map(fields => fields.map(field => `${field.replace(/[\t\r]/g, " ")}\t`).join("")).join("\r")
    const lines = [view, node, layers.join(" "), accent, pendingRequest, pointed, ...keys].map(line => line.replace(/\n/g, " ")).join("\n")
    if (lines === this.chosenView) return
    this.chosenView = lines
    this.withText(lines, address => this.player._chooseView(address))
  }

  /** @param {HTMLCanvasElement} canvas @param {number} at @param {Viewport} view */
  draw(canvas, at, view) {
    const minScale = view.width > MAX_NARROW_WIDTH ? 1 : Math.max(MIN_SCALE, view.width / MAX_NARROW_WIDTH)
    this.scale = view.wide ? Math.min(1, view.width / WIDE_WIDTH, view.height / WIDE_HEIGHT)
      : Math.min(1, Math.max(minScale, Math.min(view.width / FULL_WIDTH, view.height / FULL_HEIGHT)))
    const width = view.width / this.scale, height = view.height / this.scale
    const unit = Math.min(1.25, Math.max(0.62, Math.min(width / 940, height / 552))), letters = Math.round(Math.max(13, 16 * unit))
    const first = this.player._draw(at, width, height, view.corner.width, view.corner.height, unit, letters, view.speed,
      Number(view.playing), Number(view.dark), Number(view.still), Number(view.values), Number(view.freePlay ?? false)) / 4
    const count = this.player._shapeNumbers()
    const texts = this.drawnTexts()
    // Read the memory last, because it may have moved.
    paint(canvas, width, height, view.sharpness * this.scale, this.player.HEAPF32.subarray(first, first + count), texts)
  }

  // --- queries about the last drawing ---
  /** @returns {DrawnText[]} */
  drawnTexts() { return JSON.parse(this.player.UTF8ToString(this.player._drawnTexts())) }
  description() { return this.player.UTF8ToString(this.player._description()) }
  isMoving() { return this.player._isMoving() !== 0 }
  /** @param {number} x @param {number} y */
  tooltipAt(x, y) { return this.player.UTF8ToString(this.player._tooltipAt(x / this.scale, y / this.scale)) }
  /** @param {number} x @param {number} y @returns {{node?: string, entry?: number, subject?: boolean}} */
  clickAt(x, y) { return JSON.parse(this.player.UTF8ToString(this.player._clickAt(x / this.scale, y / this.scale))) }
  clearSelection() { this.player._clearSelection() }

  // --- queries about the session ---
  /** @param {number} at */
  stateAt(at) { return JSON.parse(this.player.UTF8ToString(this.player._stateAt(at))) }
  /** @param {number} at */
  captionAt(at) { return this.player.UTF8ToString(this.player._captionAt(at)) }
  /** @returns {Happened[]} */
  happened() { return JSON.parse(this.player.UTF8ToString(this.player._happened())) }
  /** @param {number} at @returns {KeysAnswer} */
  keysAt(at) { return JSON.parse(this.player.UTF8ToString(this.player._keysAt(at))) }
  /** @param {number} at @param {number} index @returns {Answer | null} */
  writeAt(at, index) { return JSON.parse(this.player.UTF8ToString(this.player._writeAt(at, index))) }
  /** @param {number} at @returns {Answer | null} */
  whySelection(at) { return JSON.parse(this.player.UTF8ToString(this.player._whySelection(at))) }
  /** @param {number} at @param {string} id @returns {Answer | null} */
  whyNode(at, id) {
    return JSON.parse(this.player.UTF8ToString(this.withText(id, address => this.player._whyNode(at, address))))
  }
}
