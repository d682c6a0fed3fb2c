// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"
// Connection joins the class, polls for updates and sends votes. It recovers from lost connections by itself.

const RESPONSE_MS = 5000, DOWNLOAD_MS = 120000, RETRY_MS = 1000
const ENDED = -1  // takes the place of an HTTP status

const retryPause = () => new Promise(resolve => setTimeout(resolve, RETRY_MS * (0.5 + Math.random())))

class Connection {
  /** @param {() => void} changed */
  constructor(changed) {
    this.changed = changed
    this.tokenName = `token${location.pathname.toUpperCase()}`
    this.token = remembered(this.tokenName)
    /** @type {"connecting" | "live" | "offline" | "full" | "ended"} */
    this.status = "connecting"
    /** @type {ClassUpdate | undefined} */
    this.update = undefined
    /** @type {ClassScreen | undefined} */
    this.screen = undefined
    /** @type {Receipt | undefined} */
    this.receipt = undefined
    /** @type {Vote | undefined} the latest tap, until the server has responded to it */
    this.pending = undefined
    /** @type {Vote | undefined} */
    this.rejected = undefined
    this.answers = new ClassAnswers()
    this.polling = new AbortController()
  }

  /** Returns status 0 if there is no complete response, and ENDED if the teacher's computer says that the class is over.
   * @param {string} route @param {{body?: object, control?: AbortController, withinMs?: number}} options */
  async request(route, { body, control = new AbortController(), withinMs = RESPONSE_MS } = {}) {
    const timer = setTimeout(() => control.abort(), withinMs)
    try {
      const response = await fetch(route, {
        method: body ? "POST" : "GET", body: body && JSON.stringify(body), headers: { "X-Class-Token": this.token },
        signal: control.signal, credentials: "omit",
      })
      if (response.headers.has("X-Class-Ended")) return { status: ENDED }
      const text = await response.text()
      return { status: response.status, data: response.ok && route !== "player" ? JSON.parse(text) : text }
    } catch {
      return { status: 0 }
    } finally {
      clearTimeout(timer)
    }
  }

  /** Another tab may have joined in the meantime, and both must use the same vote. */
  async join() {
    const ofOtherTab = () => remembered(this.tokenName) === this.token ? "" : remembered(this.tokenName)
    const { status, data } = ofOtherTab() ? { status: 200, data: {} } : await this.request("join", { body: {} })
    if (status !== 200) return status
    this.token = ofOtherTab() || remembered(this.tokenName, data.token)
    this.receipt = undefined
    return status
  }

  /** @param {() => LiveStage | undefined} currentStage */
  async run(currentStage) {
    for (let status = this.token ? 200 : 401; status !== ENDED;) {
      status = status === 401 || status === 409 ? await this.join() : await this.poll(currentStage())
      if (status === 401 || status === 200) continue
      this.status = status === ENDED ? "ended" : status === 409 ? "full" : "offline"
      this.changed()
      await retryPause()
    }
  }

  /** @param {LiveStage | undefined} stage */
  async poll(stage) {
    // After a failure, the question comes first, because catching up with the stage can take a while.
    const chunk = this.status === "live" ? stage?.wantedChunk() : undefined
    const query = `after=${this.status === "live" ? this.update?.tick : 0}${chunk === undefined ? "" : `&chunk=${chunk}`}`
    this.polling = new AbortController()
    const { status, data } = await this.request(`poll?${query}`, { control: this.polling })
    if (status !== 200) {
      stage?.interrupt()
      return status
    }
    this.status = "live"
    this.update = data
    this.screen = data.screen ?? this.screen
    this.takeReceipt(data.receipt)
    if (data.revealed) this.answers.takeLesson(data.revealed)
    this.changed()
    if (chunk !== undefined) await stage?.take(data.stage)
    return status
  }

  /** @param {Receipt} receipt */
  takeReceipt(receipt) {
    if (receipt.serial < (this.receipt?.serial ?? 0)) return
    this.receipt = receipt
    this.answers.takeReceipt(receipt)
  }

  /** Sends one vote at a time, so that the last tap wins.
   * @param {Vote} tapped */
  async vote(tapped) {
    const isSending = this.pending !== undefined
    this.pending = tapped
    this.rejected = undefined
    this.changed()
    while (!isSending && this.pending && this.status !== "ended") {
      const sent = /** @type {Vote} */ (this.pending), { status, data } = await this.request("vote", { body: sent })
      if (status === 200) this.takeReceipt(data)
      if (status !== 200 && status !== 409) {
        await retryPause()
      } else if (this.pending === sent) {
        this.pending = undefined
        if (status === 409) this.rejected = sent
      }
      this.changed()
    }
  }
}
