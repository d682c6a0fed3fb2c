// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script holds the page's playback position and updates the elements that show it.

const LOADED_AHEAD_NS = 30e9  // the page appears once this much of the recording follows its first moment
const MAX_KEYS = 500  // see player/answers.cpp
const SLOW_MESSAGE_NS = 40e6
const AUTO_SPEED = 0  // stands for Auto in a list of speeds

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
    this.linkedAt = timeIn(location.hash)
    this.start = 0  // where the page opens without a link
    this.at = Math.min(this.linkedAt ?? 0, session.lasts)
    this.isReady = false  // enough has been loaded to draw
    this.pacer = new Pacer(session.captions.length > 0 || session.marks.length > 0)
    this.playing = false
    this.playsUntil = Infinity
    this.isStepping = true  // unless the reader has pressed Play, playback after an answer stops at its explanation
    this.speed = 1
    // Without captions of its own, a recording is described as in the app, and Auto speed gives time to read.
    this.freePlay = session.captions.length === 0
    document.querySelector("main")?.classList.toggle("free-play", this.freePlay)
    this.auto = false
    this.slowdown = 1
    this.lastFrame = 0
    this.frameRequest = 0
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
    const needed = Math.max(this.at, this.session.captions[1]?.at ?? 0) + LOADED_AHEAD_NS
    while (await this.recording.readOn())
      if (!this.isReady && this.recording.lasts() >= needed) this.takeSteps()  // the rest loads in the background
    this.takeSteps()
  }
  takeSteps() {
    if (!this.recording) return
    const steps = this.recording.steps(), { start, earliest } = playbackRange(this.session, this.recording, steps)
    this.timeline = new Timeline(sentencesOf(this.session, this.recording.happened(), earliest), steps, this.session.lasts, earliest)
    this.start = start
    this.at = Math.max(earliest, this.isReady || this.linkedAt !== undefined ? this.at : start)
    if (!this.isReady) this.auto = this.freePlay
    this.isReady = true
    this.notice("")
    this.list()
    this.views.fill(this.recording.views())
    this.show()
    this.offerSpeeds()
  }

  // --- time ---
  /** @param {number} at */
  go(at) {
    this.at = Math.min(this.timeline.lasts, Math.max(this.timeline.begins[0], at))
    this.show()
  }
  /** @param {number} direction */
  stepEvent(direction) {
    this.play(false)
    this.go(this.timeline.stepFrom(this.at, direction))
  }
  /** Goes to the next or previous caption or open question. Going on from an open question skips it.
   * @param {number} direction */
  stepCaption(direction) {
    if (!this.isReady) return
    const { timeline } = this, open = this.openQuiz(), caption = timeline.captionAt(this.at)
    this.play(false)
    this.isStepping = true
    if (open && direction > 0) {
      this.answers.give(open.question, SKIPPED)
      this.list()
      return this.go(timeline.pictureTime(timeline.sentences[open.first]))
    }
    const shown = open ? open.from : caption && !this.showsResults() ? timeline.pictureTime(caption) : this.at
    const stops = timeline.stops(timeline.quizzes.filter(quiz => this.isOpen(quiz)))
    this.go(direction > 0 ? stops.find(stop => stop > shown) ?? timeline.lasts : stops.filter(stop => stop < shown).pop() ?? 0)
  }
  togglePlay() {
    this.isStepping = false
    if (this.openQuiz()) return this.answer(SKIPPED)
    if (!this.playing && this.at >= this.timeline.lasts) this.at = this.start
    this.play(!this.playing)
  }
  /** @param {boolean} on @param {number} [until] */
  play(on, until = Infinity) {
    this.playsUntil = until
    if (on === this.playing || (on && !this.isReady)) return
    this.playing = on
    cancelAnimationFrame(this.frameRequest)
    this.lastFrame = 0
    this.sayPlay()
    if (on) this.frameRequest = requestAnimationFrame(now => this.frame(now))
    else this.show()
  }
  /** @param {Quiz} quiz */
  isOpen(quiz) { return this.answers.of(quiz.question) === undefined }
  /** Returns the current question if the reader has not answered it yet. */
  openQuiz() {
    const quiz = this.timeline.quizAt(this.at)
    return quiz && this.isOpen(quiz) ? quiz : undefined
  }
  /** The reader's answers take the place of the picture at the very end. */
  showsResults() { return this.at >= this.timeline.lasts && this.timeline.quizzes.length > 0 && this.isReady && !this.openQuiz() }
  /** @param {number} passedMs real time since the last frame */
  advance(passedMs) {
    this.slowdown = this.auto ? this.recording?.player._autoSpeedAt(this.at) ?? 1 : 1
    if (!this.openQuiz())
      this.at = this.pacer.advance(this.timeline, this.at, passedMs, this.speed * this.slowdown, this.recording?.isMoving() ?? false)
    this.at = Math.min(this.at, this.playsUntil)
    if (this.openQuiz() || this.at >= Math.min(this.playsUntil, this.timeline.lasts)) this.play(false)
  }
  /** @param {number} now */
  frame(now) {
    this.advance(this.lastFrame ? Math.min(250, now - this.lastFrame) : 0)
    this.lastFrame = now
    if (!this.playing) return
    this.show()
    this.frameRequest = requestAnimationFrame(later => this.frame(later))
  }

  // --- display ---
  /** @param {string} text */
  notice(text) { part("notice", HTMLElement).textContent = text }
  /** @param {ViewChoice} choice */
  showsValues(choice) { return this.session.values && !hasRingLook(choice, "terms") }
  /** @param {ViewChoice} choice @returns {Viewport} */
  viewport(choice) {
    const box = this.canvas.getBoundingClientRect()
    return {
      width: box.width, height: box.height, corner: this.views.corner(box), sharpness: devicePixelRatio, speed: this.speed * this.slowdown,
      freePlay: this.freePlay,
      playing: this.playing && !this.pacer.holding, dark: this.dark.matches, still: this.still.matches, values: this.showsValues(choice),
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
    const open = this.openQuiz(), share = this.timeline.shareOf(this.at)
    this.showSentence(open)
    part("clock", HTMLElement).replaceChildren(made("b", clockText(this.at)), ` ${say("of")} ${clockText(this.session.lasts, 0)}`)
    part("head", HTMLElement).style.left = `${100 * share}%`
    const scrub = part("scrub", HTMLInputElement)
    scrub.value = String(Math.round(10000 * share))
    scrub.setAttribute("aria-valuetext", clockText(this.at))
    Array.from(part("bars", HTMLElement).children).forEach((bar, number) => {
      const filled = Math.min(1, Math.max(0, share * this.timeline.begins.length - number))
      if (bar.firstElementChild instanceof HTMLElement) bar.firstElementChild.style.width = `${100 * filled}%`
    })
    const atEnd = this.showsResults()
    part("results", HTMLElement).hidden = !atEnd
    part("playback", HTMLElement).classList.toggle("finished", atEnd)
    if (atEnd) return showResults([{ heading: say("yourAnswers"), results: this.answers.results(this.timeline.quizzes) }])
    const recording = this.recording
    if (!recording || !this.isReady || (!recording.whole && recording.lasts() < this.at)) return
    // Until a question is answered, the picture and the panels stay at the moment when it was asked.
    const { captions } = this.session, caption = open?.answer ?? currentCaption(captions, this.at)
    const at = caption?.replayAt ?? (open ? open.from : this.at)
    part("playback", HTMLElement).classList.toggle("no-picture", caption?.noPicture ?? false)
    if (caption?.noPicture) return
    const choice = this.views.select(caption?.replayAt !== undefined ? { view: DEFAULT_VIEW, ...caption.view, pendingRequest: "" }
      : open ? questionView(captions, open) : captionView(captions, at))
    recording.chooseView(choice)
    recording.draw(this.canvas, at, this.viewport(choice))
    if (this.playing && performance.now() < this.tellsAt) return
    this.tellsAt = performance.now() + 250
    this.tell(recording, at)
    if (!this.playing) this.canvas.setAttribute("aria-label", recording.description())
  }
  /** @param {Quiz | undefined} open */
  showSentence(open) {
    const element = part("sentence", HTMLElement), place = this.timeline.partAt(this.at)
    const question = this.timeline.quizAt(this.at)?.question, caption = open ? undefined : this.timeline.captionAt(this.at)
    const words = caption?.text ?? question?.text
    const describesFrame = this.freePlay && this.session.marks.length === 0
    const shown = !this.isReady ? "" : this.showsResults() ? say("finished")
      : describesFrame ? this.recording?.captionAt(this.at) ?? "" : words ? said(words) : say("start")
    showQuestion(this.isReady ? question : undefined, !caption, this.answers, choice => this.answer(choice))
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
    const quiz = this.timeline.quizAt(this.at)
    if (!quiz) return
    this.answers.give(quiz.question, choice)
    this.at = quiz.from
    this.list()
    this.refresh()
    this.play(true, this.isStepping ? this.timeline.pictureTime(quiz.answer) : Infinity)
    part("play", HTMLElement).focus({ preventScroll: true })  // the button that had the focus is gone
  }
  clearAnswers() {
    this.answers.clear()
    this.list()
    this.go(this.start)
    part("play", HTMLElement).focus({ preventScroll: true })
  }
  /** @param {Recording} recording @param {number} at */
  tell(recording, at) {
    const { kind, node, entry, subject } = this.details, stages = part("stages", HTMLElement), told = part("told", HTMLElement)
    for (const [id, one] of /** @type {const} */ ([["showKeys", "keys"], ["showWhy", "why"], ["showWay", "way"]])) {
      part(id, HTMLElement).setAttribute("aria-pressed", String(kind === one))
      part(id, HTMLElement).hidden = (one === "why" && !node && !subject) || (one === "way" && !entry)
    }
    const hint = part("hint", HTMLElement)
    if (kind === "keys") {
      const answer = recording.keysAt(at)
      told.textContent = answer.keys.length >= MAX_KEYS ? say("manyKeys") : answer.known ? "" : say("unknownKeys")
      stages.replaceChildren(...keyRows(answer, this.session.values))
      hint.textContent = answer.keys.length === 0 && answer.known ? `${say("none")} ${say("hint")}` : this.session.values ? say("hint") : say("noValues")
      return
    }
    const answer = kind === "way" ? recording.writeAt(at, entry ?? 0)
      : subject ? recording.whySelection(at) : recording.whyNode(at, node ?? "")
    told.textContent = answer ? answer.text : ""
    stages.replaceChildren(...stageRows(answer?.stages ?? [], at, time => this.go(time)))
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
      const isOpen = this.timeline.quizzes.some(quiz => quiz.first <= place && place <= quiz.last && this.isOpen(quiz))
      button.append(made("code", clockText(at, 0)), made("span", isOpen ? say("question") : said(sentence.text)))
      button.onclick = () => this.go(at)
      row.append(button)
      return row
    }))
    this.place = -1
  }
  offerSpeeds() {
    const isFast = (this.recording?.player._messageNs() ?? 1e9) < SLOW_MESSAGE_NS
    this.auto &&= !isFast  // like the app's, it assumes the classroom pace
    const speeds = isFast ? [0.01, 0.1, 1] : this.freePlay ? [AUTO_SPEED, 0.1, 1, 2] : [0.1, 1, 2]
    part("speeds", HTMLElement).replaceChildren(...speeds.map(speed => {
      const button = made("button", speed === AUTO_SPEED ? say("auto") : speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}×`)
      button.type = "button"
      button.setAttribute("aria-pressed", String(speed === (this.auto ? AUTO_SPEED : this.speed)))
      button.onclick = () => {
        // A phone shows only the current speed, so a tap on it selects the next one.
        const isAlone = part("speeds", HTMLElement).offsetWidth < 2 * button.offsetWidth
        const chosen = isAlone ? speeds[(speeds.indexOf(speed) + 1) % speeds.length] : speed
        this.auto = chosen === AUTO_SPEED
        this.speed = this.auto ? 1 : chosen
        this.offerSpeeds()
        part("speeds", HTMLElement).querySelectorAll("button")[speeds.indexOf(chosen)].focus()
      }
      return button
    }))
  }
  sayPlay() {
    part("playWord", HTMLElement).textContent = say(this.playing ? "pause" : "play")
    part("play", HTMLElement).setAttribute("aria-label", say(this.playing ? "pause" : "play"))
    document.getElementById("playSign")?.setAttribute("d", this.playing ? SIGNS.pause : SIGNS.play)
  }
  say() {
    document.documentElement.lang = language === "zh" ? "zh-CN" : "en"
    document.title = said(this.session.title)
    part("title", HTMLElement).textContent = said(this.session.title)
    part("made", HTMLElement).replaceChildren(`${say("madeWith")} `, made("b", "Raftarium"))
    for (const id of ["origin", "language", "link", "save", "clearResults"]) part(id, HTMLElement).textContent = say(id)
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
