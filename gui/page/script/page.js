// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script holds the page's playback position and updates the elements that show it.

const REST_NS = 4e9, REST_LEFT_NS = 0.7e9  // an idle period, and how much of it is played
const ANIMATION_NS = 3e9  // an animation delays the skipping of an idle period by at most this much
const SLOW_MESSAGE_NS = 40e6

const SIGNS = { play: "M4 2l10 6-10 6z", pause: "M3 2h4v12H3zM9 2h4v12H9z" }

/** "#t=39.3" or "#0:39.3", in nanoseconds.
 * @param {string} hash */
function timeIn(hash) {
  const seconds = /^#t=(\d+(?:\.\d+)?)$/.exec(hash), clock = /^#(?:(\d+):)?(\d+):(\d+(?:\.\d+)?)$/.exec(hash)
  if (seconds) return Number(seconds[1]) * 1e9
  return clock ? (Number(clock[1] ?? 0) * 3600 + Number(clock[2]) * 60 + Number(clock[3])) * 1e9 : undefined
}

class Page {
  /** @param {SessionData} session */
  constructor(session) {
    this.session = session
    this.answers = new Answers(session)
    /** @type {Recording | undefined} */
    this.recording = undefined
    this.timeline = new Timeline(sentencesOf(session, []), new Float64Array(), session.lasts)
    this.at = Math.min(timeIn(location.hash) ?? 0, session.lasts)
    this.playing = false
    this.speed = 1
    this.lastFrame = 0
    this.tellsAt = 0
    this.place = -1  // index of the highlighted caption
    /** @type {{kind: "keys" | "why" | "way", node?: string, entry?: number, subject?: boolean}} */
    this.details = { kind: "keys" }
    this.views = new ViewSwitch(session, () => this.refresh())
    this.canvas = part("stage", HTMLCanvasElement)
    this.dark = matchMedia("(prefers-color-scheme: dark)")
    this.still = matchMedia("(prefers-reduced-motion: reduce)")
  }

  async load() {
    this.say()
    this.notice(say("reading"))
    this.recording = await Recording.open(this.session)
    let shown = false
    while (await this.recording.readOn()) {
      if (shown || this.recording.lasts() < this.at + 1e9) continue
      shown = true  // the rest loads in the background
      this.notice("")
      this.takeSteps()
    }
    this.notice("")
    this.takeSteps()
  }
  takeSteps() {
    if (!this.recording) return
    this.timeline = new Timeline(sentencesOf(this.session, this.recording.happened()), this.recording.steps(), this.session.lasts)
    this.list()
    this.views.fill(this.recording.views())
    this.show()
    this.offerSpeeds()
  }

  // --- time ---
  /** @param {number} at */
  go(at) {
    this.at = Math.min(this.session.lasts, Math.max(0, at))
    this.show()
  }
  /** @param {number} direction */
  step(direction) {
    this.play(false)
    this.go(this.timeline.stepFrom(this.at, direction))
  }
  /** @param {number} direction */
  goSentence(direction) {
    const place = this.timeline.partAt(this.at), from = this.timeline.begins[place]
    const back = direction < 0 && this.at > from + 1e9 ? 0 : direction
    this.go(this.timeline.begins[Math.min(this.timeline.begins.length - 1, Math.max(0, place + back))])
  }
  /** @param {boolean} on */
  play(on) {
    if (on === this.playing) return
    if (on && this.at >= this.session.lasts) this.at = 0
    this.playing = on
    this.lastFrame = 0
    this.sayPlay()
    if (on) requestAnimationFrame(now => this.frame(now))
    else this.show()
  }
  /** The question that is to be answered before time goes on from one instant to another.
   * @param {number} from @param {number} to */
  questionIn(from, to) {
    return this.timeline.sentences.find(({ question }) =>
      question && question.at >= from && question.at < to && this.answers.of(question) === undefined)?.question
  }
  /** @param {number} now */
  frame(now) {
    if (!this.playing) return
    const passed = this.lastFrame ? Math.min(100, now - this.lastFrame) : 0, from = this.at
    this.lastFrame = now
    let to = from + passed * 1e6 * this.speed
    const next = this.timeline.stepFrom(from, 1)
    // Skip long idle periods, but let the view finish its animation first.
    const previous = this.timeline.stepFrom(from + 2e5, -1)
    const animating = this.recording?.isMoving() && from - previous < ANIMATION_NS * this.speed
    if (!animating && next - previous > REST_NS * Math.max(1, this.speed)) to = Math.max(to, next - REST_LEFT_NS * this.speed)
    const question = this.questionIn(from, to)
    if (question) {
      this.go(question.at)
      return this.play(false)
    }
    this.go(to)
    if (this.at >= this.session.lasts) return this.play(false)
    requestAnimationFrame(later => this.frame(later))
  }

  // --- display ---
  /** @param {string} text @param {boolean} [wrong] */
  notice(text, wrong = false) {
    const notice = part("notice", HTMLElement)
    notice.textContent = text
    notice.className = wrong ? "wrong" : ""
  }
  /** @returns {Viewport} */
  viewport() {
    const box = this.canvas.getBoundingClientRect()
    return {
      width: box.width, height: box.height, corner: this.views.corner(box), sharpness: devicePixelRatio, speed: this.speed,
      playing: this.playing, dark: this.dark.matches, still: this.still.matches, values: this.session.values,
    }
  }
  /** Like show(), but also updates the panels during playback. */
  refresh() {
    this.tellsAt = 0
    this.show()
  }
  /** @param {number} x @param {number} y */
  click(x, y) {
    const hit = this.recording?.clickAt(x, y) ?? {}
    if (hit.entry) this.details = { ...hit, kind: "way" }
    else if (hit.subject || hit.node) this.details = { ...hit, kind: "why", entry: this.details.entry }
    else if (this.details.subject && !this.recording?.whySelection(this.at)) this.details = { kind: "keys" }
    this.refresh()
  }
  show() {
    const place = this.timeline.partAt(this.at), sentence = this.timeline.sentences[place], share = this.timeline.shareOf(this.at)
    this.showSentence(sentence, place)
    part("clock", HTMLElement).replaceChildren(made("b", clockText(this.at)), ` ${say("of")} ${clockText(this.session.lasts, 0)}`)
    part("head", HTMLElement).style.left = `${100 * share}%`
    const scrub = part("scrub", HTMLInputElement)
    scrub.value = String(Math.round(10000 * share))
    scrub.setAttribute("aria-valuetext", clockText(this.at))
    Array.from(part("bars", HTMLElement).children).forEach((bar, number) => {
      const filled = Math.min(1, Math.max(0, share * this.timeline.begins.length - number))
      if (bar.firstElementChild instanceof HTMLElement) bar.firstElementChild.style.width = `${100 * filled}%`
    })
    const recording = this.recording
    if (!recording || recording.lasts() < Math.min(this.at, this.session.lasts - 1e6)) return
    recording.chooseView(this.views.select(captionView(this.session.captions, this.at, this.answers)))
    recording.draw(this.canvas, this.at, this.viewport())
    if (this.playing && performance.now() < this.tellsAt) return
    this.tellsAt = performance.now() + 250
    showQuestion(sentence, this.at, this.answers, choice => this.answer(choice))
    this.tell(recording)
    if (!this.playing) this.canvas.setAttribute("aria-label", recording.description())
  }
  /** @param {Caption | undefined} sentence @param {number} place */
  showSentence(sentence, place) {
    const element = part("sentence", HTMLElement)
    // Hide the answer until the question has been answered.
    const before = sentence && this.at < sentence.at ? this.timeline.sentences[place - 1] : sentence
    const text = before && this.at >= before.at ? said(before.text) : place === 0 && sentence ? said(sentence.text) : ""
    // If there is no earlier caption to show, also hide the answer until the event has happened.
    const hidden = sentence?.question && (!before || (before === sentence && this.answers.of(sentence.question) === undefined))
    const shown = hidden && sentence.question ? said(sentence.question.text) : text
    if (element.textContent !== shown) {
      element.textContent = shown
      element.className = shown.length > (language === "zh" ? 45 : 105) ? "long" : ""
    }
    if (this.place === place) return
    this.place = place
    part("counter", HTMLElement).textContent = `${place + 1} ${say("of")} ${this.timeline.begins.length}`
    const rows = part("sentences", HTMLElement).children
    for (let row = 0; row < rows.length; ++row) {
      const button = rows[row].firstElementChild
      if (row !== place) button?.removeAttribute("aria-current")
      else button?.setAttribute("aria-current", "true")
    }
    this.centre()
  }
  /** Brings the present sentence into the middle, but never moves the time under a finger that holds it. */
  centre() {
    const along = part("along", HTMLElement), current = part("sentences", HTMLElement).children[this.place]
    if (!(current instanceof HTMLElement) || part("scrub", HTMLElement).matches(":active")) return
    along.scrollLeft = current.offsetLeft - (along.clientWidth - current.clientWidth) / 2
  }
  /** @param {number} choice */
  answer(choice) {
    const sentence = this.timeline.sentences[this.timeline.partAt(this.at)]
    if (!sentence?.question) return
    this.answers.give(sentence.question, choice)
    this.refresh()
    this.play(true)
  }
  /** @param {Recording} recording */
  tell(recording) {
    const { kind, node, entry, subject } = this.details, stages = part("stages", HTMLElement), told = part("told", HTMLElement)
    for (const [id, one] of /** @type {const} */ ([["showKeys", "keys"], ["showWhy", "why"], ["showWay", "way"]])) {
      part(id, HTMLElement).setAttribute("aria-pressed", String(kind === one))
      part(id, HTMLElement).hidden = (one === "why" && !node && !subject) || (one === "way" && !entry)
    }
    const hint = part("hint", HTMLElement)
    if (kind === "keys") {
      const answer = recording.keysAt(this.at)
      told.textContent = ""
      stages.replaceChildren(...keyRows(answer, this.session.values))
      hint.textContent = answer.keys.length === 0 ? `${say("none")} ${say("hint")}` : this.session.values ? say("hint") : say("noValues")
      return
    }
    const answer = kind === "way" ? recording.writeAt(this.at, entry ?? 0)
      : subject ? recording.whySelection(this.at) : recording.whyNode(this.at, node ?? "")
    told.textContent = answer ? answer.text : ""
    stages.replaceChildren(...stageRows(answer?.stages ?? [], this.at, at => this.go(at)))
    hint.textContent = answer ? "" : say("unknown")
  }

  // --- elements that are built once per language ---
  list() {
    const { sentences, begins } = this.timeline, bars = part("bars", HTMLElement)
    bars.className = begins.length > 24 ? "dense" : ""
    part("parts", HTMLElement).style.setProperty("--parts", String(begins.length))
    bars.replaceChildren(...begins.map(() => {
      const bar = made("i")
      bar.append(made("b"))
      return bar
    }))
    part("sentences", HTMLElement).replaceChildren(...sentences.map((sentence, place) => {
      const row = made("li"), button = made("button"), at = begins[place]
      button.type = "button"
      const open = sentence.question && this.answers.of(sentence.question) === undefined
      button.append(made("code", clockText(at, 0)), made("span", said(open && sentence.question ? sentence.question.text : sentence.text)))
      button.onclick = () => this.go(at)
      row.append(button)
      return row
    }))
    this.place = -1
  }
  offerSpeeds() {
    const speeds = (this.recording?.player._messageNs() ?? 1e9) < SLOW_MESSAGE_NS ? [0.01, 0.1, 1] : [0.1, 1, 2]
    part("speeds", HTMLElement).replaceChildren(...speeds.map(speed => {
      const button = made("button", speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}×`)
      button.type = "button"
      button.setAttribute("aria-pressed", String(speed === this.speed))
      button.onclick = () => {
        this.speed = speed
        this.offerSpeeds()
      }
      return button
    }))
  }
  sayPlay() {
    part("playWord", HTMLElement).textContent = say(this.playing ? "pause" : "play")
    document.getElementById("playSign")?.setAttribute("d", this.playing ? SIGNS.pause : SIGNS.play)
  }
  say() {
    document.documentElement.lang = language === "zh" ? "zh-CN" : "en"
    document.title = said(this.session.title)
    part("title", HTMLElement).textContent = said(this.session.title)
    part("made", HTMLElement).replaceChildren(`${say("madeWith")} `, made("b", "Raftarium"))
    for (const id of ["origin", "language", "link", "save"]) part(id, HTMLElement).textContent = say(id)
    for (const [id, word] of [["showKeys", "keys"], ["showWhy", "why"], ["showWay", "way"]]) part(id, HTMLElement).textContent = say(word)
    for (const [id, word] of [["back", "back"], ["next", "next"], ["scrub", "scrub"], ["speeds", "speed"], ["viewButtons", "view"], ["viewMenu", "view"]])
      part(id, HTMLElement).setAttribute("aria-label", say(word))
    this.sayPlay()
    this.list()
  }
  speakOther() {
    language = language === "en" ? "zh" : "en"
    this.recording?.speak()
    this.say()
    this.takeSteps()
  }
}
