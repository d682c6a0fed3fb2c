// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script handles pointer and keyboard input, links, saving and printing.

const SWIPE = 50

/** @param {Page} page */
function listenToKeys(page) {
  document.addEventListener("keydown", event => {
    if (part("playback", HTMLElement).hidden) return  // the keys scroll the document
    if (event.ctrlKey || event.metaKey || event.altKey || event.target instanceof HTMLSelectElement) return
    const onButton = event.target instanceof HTMLButtonElement || event.target instanceof HTMLLIElement
    /** @type {Record<string, () => void>} */
    const acts = {
      ArrowRight: () => event.shiftKey ? page.stepEvent(1) : page.stepCaption(1),
      ArrowLeft: () => event.shiftKey ? page.stepEvent(-1) : page.stepCaption(-1),
      PageDown: () => page.stepCaption(1),
      PageUp: () => page.stepCaption(-1),
      Home: () => page.go(0),
      End: () => page.go(page.timeline.lasts),
    }
    const act = event.key === " " && !onButton ? () => page.togglePlay() : acts[event.key]
    if (!act) return
    event.preventDefault()
    act()
  })
}

/** @param {Page} page */
function listenToHands(page) {
  const canvas = page.canvas, scrub = part("scrub", HTMLInputElement)
  scrub.addEventListener("input", () => {
    const share = Number(scrub.value) / 10000
    page.play(false)
    page.go(page.timeline.timeOf(share))
  })
  let from = { x: 0, y: 0 }
  canvas.addEventListener("pointerdown", event => { from = { x: event.clientX, y: event.clientY } })
  canvas.addEventListener("pointerup", event => {
    const x = event.clientX - from.x, y = event.clientY - from.y, box = canvas.getBoundingClientRect()
    if (Math.abs(x) > SWIPE && Math.abs(x) > 2 * Math.abs(y)) return page.stepCaption(x < 0 ? 1 : -1)
    if (Math.hypot(x, y) > SWIPE) return
    page.click(event.clientX - box.left, event.clientY - box.top)
    updateTooltip(event)
  })
  /** @param {PointerEvent} event */
  function updateTooltip(event) {
    const box = canvas.getBoundingClientRect(), x = event.clientX - box.left, y = event.clientY - box.top
    showTooltip(page.recording?.tooltipAt(x, y) ?? "", x + canvas.offsetLeft, y + canvas.offsetTop)
  }
  canvas.addEventListener("pointermove", updateTooltip)
  // A finger leaves as soon as it is lifted, so its tooltip stays until the next tap.
  canvas.addEventListener("pointerleave", event => { if (event.pointerType !== "touch") showTooltip("", 0, 0) })
  for (const type of ["pointerdown", "keydown"]) document.addEventListener(type, () => showTooltip("", 0, 0))
  for (const [id, kind] of /** @type {const} */ ([["showKeys", "keys"], ["showWhy", "why"], ["showWay", "way"]]))
    part(id, HTMLElement).onclick = () => {
      page.details.kind = kind
      page.refresh()
    }
  part("back", HTMLElement).onclick = () => page.stepCaption(-1)
  part("next", HTMLElement).onclick = () => page.stepCaption(1)
  part("play", HTMLElement).onclick = () => page.togglePlay()
  part("clearResults", HTMLElement).onclick = () => page.clearAnswers()
  part("language", HTMLElement).onclick = () => page.speakOther()
}

/** @param {string} text */
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text)
  } catch {  // not available for every file: URL
    const field = made("textarea", text)
    document.body.append(field)
    field.select()
    document.execCommand("copy")
    field.remove()
  }
}

/** @param {Page} page */
function offerLinks(page) {
  const link = part("link", HTMLElement)
  link.onclick = async () => {
    const hash = `#t=${(page.at / 1e9).toFixed(2).replace(/\.?0+$/, "")}`
    await copy(location.href.replace(/#.*$/, "") + hash)
    location.replace(hash)
    link.textContent = say("copied")
    setTimeout(() => { link.textContent = say("link") }, 1500)
  }
  addEventListener("hashchange", () => {
    const at = timeIn(location.hash)
    if (at === undefined || Math.abs(at - page.at) < 1e7) return
    page.play(false)
    page.go(at)
  })
  part("save", HTMLElement).onclick = async () => {
    const name = page.session.title.en.replace(/[^\p{L}\p{N}]+/gu, "-").toLowerCase()
    download(new Blob([await unpacked("recording")]), `${name}.raftrace`)
  }
}

/** The document is printed instead of the player, with its answers. */
function unfoldAnswers() {
  for (const answer of Array.from(document.querySelectorAll("details"))) answer.open = true
}

/** Shows the player, or else the document with the reason why the recording does not play.
 * @param {string} [problem] */
function showPlayer(problem) {
  document.documentElement.classList.toggle("scripted", !problem)
  part("playback", HTMLElement).hidden = Boolean(problem)
  if (!problem) return
  part("about", HTMLElement).textContent = problem
  document.documentElement.setAttribute("data-ready", "false")
}

/** @param {Page} page */
function begin(page) {
  listenToKeys(page)
  listenToHands(page)
  offerLinks(page)
  const again = () => page.show()
  new ResizeObserver(again).observe(page.canvas)
  new ResizeObserver(again).observe(part("views", HTMLElement))
  page.dark.addEventListener("change", again)
  addEventListener("beforeprint", unfoldAnswers)
  if (typeof DecompressionStream === "undefined" || typeof WebAssembly === "undefined") return showPlayer(say("old"))
  page.load().then(() => document.documentElement.setAttribute("data-ready", "true"),
    error => showPlayer(say("broken") + String(error?.message ?? error)))
}

showPlayer()  // before the document is parsed, so that it does not flash
addEventListener("DOMContentLoaded", () => {
  const session = document.getElementById("session")
  if (!session) return showPlayer(say("broken") + say("incomplete"))
  const page = new Page(JSON.parse(session.textContent ?? "{}"))
  Object.assign(globalThis, { raftarium: page })  // for the browser console and for tests
  begin(page)
})
