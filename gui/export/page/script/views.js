// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

"use strict"

// This script decides which stage view is shown, and manages the view switch and the tooltip.

const DEFAULT_VIEW = "ring"

const REQUEST_LAYERS = ["read", "request", "stream"]  // these show the request that a question is about

/** See cluster/observe/trace/ring_looks.h.
 * @param {ViewChoice | undefined} choice @param {string} look */
const hasRingLook = (choice, look) => choice?.view === DEFAULT_VIEW && (choice.layers ?? []).includes(look)
/** @param {Caption} caption */
const isSheet = caption => hasRingLook(caption.view, "sheet")

/** Returns the caption that is current at this time. A caption with a question becomes current when the question is asked.
 * @param {Caption[]} captions @param {number} at @returns {Caption | undefined} */
function currentCaption(captions, at) {
  return captions.filter(({ question, at: shownAt }) => (question?.at ?? shownAt) <= at).pop() ?? captions[0]
}

/** @param {Caption[]} captions @param {number} at @returns {ViewChoice} */
function captionView(captions, at) {
  const caption = currentCaption(captions, at)
  return { view: DEFAULT_VIEW, ...caption?.view, pendingRequest: "", ...(caption && at < caption.at ? { targets: [] } : {}) }
}

/** Returns the view behind an open question. The recorded view explains the answer, so this leaves out what it
 * emphasizes or adds to the previous view.
 * @param {Caption[]} captions @param {Quiz} quiz @returns {ViewChoice} */
function questionView(captions, quiz) {
  const recorded = { view: DEFAULT_VIEW, ...quiz.answer.view, targets: [] }
  if (recorded.view === DEFAULT_VIEW) return { ...recorded, node: "" }
  const previous = captions.filter(({ at }) => at < quiz.from).pop()?.view
  const known = previous?.view === recorded.view ? previous.layers ?? [] : undefined
  const layers = (recorded.layers ?? []).filter(layer =>
    REQUEST_LAYERS.includes(layer) || (known ? known.length === 0 || known.includes(layer) : layer !== recorded.accent))
  return { ...recorded, layers: layers.length > 0 ? layers : known ?? [], accent: "" }
}

class ViewSwitch {
  /** @param {SessionData} session @param {() => void} changed */
  constructor(session, changed) {
    this.changed = changed
    this.canFollow = session.captions.some(({ view }) => view && view.view !== DEFAULT_VIEW)
    this.chosen = ""  // by the reader; empty while the page follows the captions
    this.shown = ""
    this.element = part("views", HTMLElement)
    this.buttons = part("viewButtons", HTMLElement)
    this.menu = part("viewMenu", HTMLSelectElement)
    this.menu.onchange = () => this.choose(this.menu.value)
  }

  /** @param {{name: string, title: string}[]} views */
  fill(views) {
    const options = this.canFollow ? [{ name: "", title: say("follow") }, ...views] : views
    this.buttons.replaceChildren(...options.map(({ name, title }) => {
      const button = made("button", title)
      button.type = "button"
      button.value = name
      button.onclick = () => this.choose(name)
      return button
    }))
    this.menu.replaceChildren(...options.map(({ name, title }) => new Option(name ? title : say("lesson"), name)))
    this.element.hidden = this.menu.hidden = false
    this.mark()
  }
  /** @param {string} name */
  choose(name) {
    this.chosen = name
    this.mark()
    this.changed()
  }

  /** The caption's node, layers and keys apply as long as its own view is shown.
   * @param {ViewChoice} ofCaption @returns {ViewChoice} */
  resolve(ofCaption) { return !this.chosen || this.chosen === ofCaption.view ? ofCaption : { view: this.chosen } }
  /** Like resolve(), but also marks the result in the switch.
   * @param {ViewChoice} ofCaption */
  select(ofCaption) {
    const choice = this.resolve(ofCaption)
    if (choice.view !== this.shown) {
      this.shown = choice.view
      this.mark()
    }
    return choice
  }
  mark() {
    const pressed = this.chosen || (this.canFollow ? "" : DEFAULT_VIEW)
    this.menu.value = pressed
    for (const button of Array.from(this.buttons.querySelectorAll("button"))) {
      button.setAttribute("aria-pressed", String(button.value === pressed))
      button.classList.toggle("shown", button.value === this.shown)
    }
  }

  /** Returns the part of the canvas that the switch covers, with a margin.
   * @param {DOMRect} canvas */
  corner(canvas) {
    const box = this.element.getBoundingClientRect()
    if (box.width === 0) return { width: 0, height: 0 }
    return { width: box.right - canvas.left + 8, height: box.bottom - canvas.top + 4 }
  }
}

/** Shows the text next to a point of #picture. An empty text hides the tooltip.
 * @param {string} text @param {number} x @param {number} y */
function showTooltip(text, x, y) {
  const tooltip = part("tooltip", HTMLElement), picture = part("picture", HTMLElement)
  tooltip.hidden = !text
  if (!text) return
  tooltip.textContent = text
  const fitsBelow = y + 20 + tooltip.offsetHeight < picture.clientHeight
  tooltip.style.left = `${Math.max(8, Math.min(x + 14, picture.clientWidth - tooltip.offsetWidth - 8))}px`
  tooltip.style.top = `${Math.max(0, fitsBelow ? y + 20 : y - tooltip.offsetHeight - 8)}px`
}
