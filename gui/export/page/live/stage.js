// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"
// LiveStage draws the cluster with the handout's player, one second behind the teacher's playhead.

const DELAY_NS = 1e9, MAX_DRIFT_NS = 2.5e9, FRAME_MS = 30
const MAX_UPDATES = 1200  // then the stage starts over without the old heartbeats, which would fill a phone's memory

class LiveStage {
  /** @param {Recording} recording @param {Connection} connection */
  constructor(recording, connection) {
    this.recording = recording
    this.connection = connection
    /** @type {StageUpdate | undefined} */
    this.update = undefined
    this.updates = this.updatedMs = this.drawnMs = this.describedMs = this.at = 0
    this.catchingUp = this.failed = false
    this.canvas = part("stage", HTMLCanvasElement)
    recording.speak()
    this.frame(0)
  }

  /** @param {Connection} connection */
  static async load(connection) {
    if (typeof DecompressionStream === "undefined" || typeof WebAssembly === "undefined") throw new Error("unsupported")
    while (connection.status !== "ended") {
      const { status, data } = await connection.request("player", { withinMs: DOWNLOAD_MS })
      if (status === 200) {
        document.body.append(...new DOMParser().parseFromString(data, "text/html").querySelectorAll("script[type][id]"))
        return new LiveStage(new Recording(await Player({ wasmBinary: await unpacked("player") })), connection)
      }
      await retryPause()
    }
    return undefined
  }

  /** Returns the chunk for the next poll. A long download gets its own request, so that it never delays a question. */
  wantedChunk() {
    if (this.catchingUp || this.failed || !this.connection.screen?.view.view) return undefined
    if (this.updates > 0 && this.updates < MAX_UPDATES) return this.update?.next
    this.catchUp()
    return undefined
  }

  async catchUp() {
    this.catchingUp = true
    const chunk = this.updates < MAX_UPDATES ? this.update?.next ?? 0 : 0
    const { status, data } = await this.connection.request(`poll?after=0&chunk=${chunk}`, { withinMs: DOWNLOAD_MS })
    if (status === 200) await this.take(data.stage)
    this.catchingUp = false
  }

  interrupt() { this.updates = 0 }

  /** @param {StageUpdate | undefined} update */
  async take(update) {
    try {
      const chunks = await Promise.all((update?.chunks ?? []).map(gunzip))
      if (update?.restart) this.recording.clear()
      for (const bytes of chunks) this.recording.append(bytes)
    } catch {
      this.failed = true
    }
    this.updates = !update ? 0 : update.restart ? 1 : this.updates + 1
    this.update = update
    this.updatedMs = performance.now()
  }

  /** Follows the playhead without jumps, although updates arrive unevenly.
   * @param {StageUpdate} update @param {number} nowMs */
  advance({ at, speed }, nowMs) {
    const target = at + speed * Math.min(0, (nowMs - this.updatedMs) * 1e6 - DELAY_NS), drift = target - this.at
    const pace = speed === 0 ? 1 : Math.max(0, speed + drift / DELAY_NS)
    this.at = Math.abs(drift) > MAX_DRIFT_NS * (speed || 1) ? target : Math.min(at, this.at + pace * (nowMs - this.drawnMs) * 1e6)
  }

  /** @param {number} nowMs */
  frame(nowMs) {
    if (this.connection.status !== "ended") requestAnimationFrame(later => this.frame(later))
    const choice = this.connection.screen?.view
    if (!choice?.view) {
      this.update = undefined
      return this.interrupt()
    }
    if (nowMs - this.drawnMs < FRAME_MS) return
    const update = this.update
    if (update) this.advance(update, nowMs)
    this.drawnMs = nowMs
    const isStale = nowMs - this.updatedMs > RESPONSE_MS
    const notice = !update ? "loading" : this.failed || isStale || this.at < update.begin ? "projector" : ""
    setText("notice", notice && say(notice))
    if (!update || notice) return

    const { width, height } = this.canvas.getBoundingClientRect()
    if (width === 0) return  // the student's answers are shown instead
    this.recording.chooseView(choice)
    this.recording.draw(this.canvas, this.at, {
      width, height, corner: { width: 0, height: 0 }, sharpness: devicePixelRatio, speed: update.speed || 1,
      playing: update.speed > 0, dark: matchMedia("(prefers-color-scheme: dark)").matches,
      still: matchMedia("(prefers-reduced-motion: reduce)").matches, values: !choice.layers?.includes("terms"),
      wide: ["store", "watch", "disk"].includes(choice.view),
    })
    if (this.describedMs !== this.updatedMs) this.canvas.setAttribute("aria-label", this.recording.description())
    this.describedMs = this.updatedMs
  }
}
