// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script divides the timeline into one part per caption. All parts are equally wide. Within a part, position
// follows the events, so a busy tenth of a second can fill a third of it.

const SENTENCES_MOST = 60
const APART_NS = 1.5e9

/** What was told; where nobody told anything, what happened: a new leader, a death, a wall, a write.
 * @param {SessionData} session @param {Happened[]} happened @param {number} [earliest] @returns {Caption[]} */
function sentencesOf(session, happened, earliest = 0) {
  /** @type {Caption[]} */
  const told = [...session.captions, ...session.marks.map(mark => ({ at: mark.at, text: { en: mark.text, zh: mark.text } }))]
  if (told.length === 0) {
    // A long session omits its writes. The end of a fault is always kept, or the fault's caption would outlast the
    // fault.
    const severe = happened.length > SENTENCES_MOST ? happened.filter(line => line.severity > 0) : happened
    let last = -APART_NS
    for (const line of severe) {
      if (line.at < earliest - 1.5e6 || (line.at - last < APART_NS && line.severity === 0)) continue
      last = line.at
      told.push({ at: line.at, text: { en: line.text, zh: line.text } })
    }
  }
  told.sort((a, b) => a.at - b.at)
  // Captions of the same moment would hide each other.
  let previous = -Infinity
  return told.map(caption => ({ ...caption, at: previous = Math.max(caption.at, earliest, previous + 1e6) }))
}

class Timeline {
  /** @param {Caption[]} sentences @param {Float64Array} steps @param {number} lasts @param {number} [earliest] */
  constructor(sentences, steps, lasts, earliest = 0) {
    this.sentences = sentences
    this.steps = steps
    this.lasts = Math.max(lasts, (sentences.at(-1)?.at ?? 0) + 1e6)
    /** @type {Quiz[]} */
    this.quizzes = []
    this.begins = sentences.map(({ at }) => at)
    sentences.forEach((answer, place) => {
      if (!answer.question) return
      // A question begins the part of the first caption after it. That can be an announcement before the answer.
      let first = place
      while (first > 0 && sentences[first - 1].at > answer.question.at + 1e6 && !sentences[first - 1].question) --first
      const from = Math.min(sentences[first].at, Math.max(answer.question.at, earliest, (sentences[first - 1]?.at ?? -1e6) + 5e5))
      this.begins[first] = from
      this.quizzes.push({ question: answer.question, answer, from, first, last: place })
    })
    this.cues = [...this.begins, ...sentences.map(({ at }) => at)].sort((a, b) => a - b)
    this.begins[0] = earliest
  }

  /** Returns the question that is asked or answered at this time.
   * @param {number} at */
  quizAt(at) {
    const place = this.partAt(at)
    return this.quizzes.find(({ from, last }) => from <= at && place <= last)
  }
  /** Returns the caption on screen. There is none from the time a question is asked until the next caption.
   * @param {number} at @returns {Caption | undefined} */
  captionAt(at) {
    const caption = this.sentences[this.partAt(at)]
    return caption && caption.at <= at ? caption : undefined
  }
  /** Returns the next time at which a caption or question appears, or the end.
   * @param {number} at */
  cueAfter(at) { return this.cues.find(cue => cue > at) ?? this.lasts }

  /** Returns the time of the picture that a caption describes. A sheet's caption describes what is about to happen.
   * @param {Caption} caption */
  pictureTime(caption) { return isSheet(caption) ? Math.max(caption.at, this.cueAfter(caption.at) - JUST_BEFORE_NS) : caption.at }
  /** Returns the times at which Next and Back stop. An open question takes the place of the captions that it hides.
   * @param {Quiz[]} open */
  stops(open) {
    const visible = this.sentences.filter((_, place) => !open.some(({ first, last }) => first <= place && place <= last))
    return [...open.map(({ from }) => from), ...visible.map(caption => this.pictureTime(caption))].sort((a, b) => a - b)
  }

  /** How many steps there are up to `at`.
   * @param {number} at */
  stepsUntil(at) {
    let low = 0, high = this.steps.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.steps[middle] <= at) low = middle + 1
      else high = middle
    }
    return low
  }
  /** The place of the sentence of an instant.
   * @param {number} at */
  partAt(at) {
    let place = this.begins.length - 1
    while (place > 0 && this.begins[place] > at) --place
    return place
  }
  /** @param {number} place */
  endOf(place) { return this.begins[place + 1] ?? this.lasts }

  /** The marks that divide a part evenly: its beginning, its steps, its end.
   * @param {number} place */
  marksOf(place) {
    const from = this.begins[place], to = this.endOf(place)
    const inside = Array.from(this.steps.subarray(this.stepsUntil(from), this.stepsUntil(to))).filter(step => step > from && step < to)
    return [from, ...inside, to]
  }
  /** 0..1 along the bars.
   * @param {number} at */
  shareOf(at) {
    const place = this.partAt(at), marks = this.marksOf(place)
    let piece = 0
    while (piece < marks.length - 2 && marks[piece + 1] <= at) ++piece
    const inside = Math.min(1, Math.max(0, (at - marks[piece]) / Math.max(1, marks[piece + 1] - marks[piece])))
    return (place + (piece + inside) / (marks.length - 1)) / this.begins.length
  }
  /** @param {number} share */
  timeOf(share) {
    const along = Math.min(0.999999, Math.max(0, share)) * this.begins.length, place = Math.floor(along)
    const marks = this.marksOf(place), inside = (along - place) * (marks.length - 1), piece = Math.floor(inside)
    return marks[piece] + (inside - piece) * (marks[piece + 1] - marks[piece])
  }
  /** The next event that changes something, or the last one; the ends beyond them.
   * @param {number} at @param {number} direction */
  stepFrom(at, direction) {
    if (direction > 0) return this.steps[this.stepsUntil(at + 1e5)] ?? this.lasts
    return this.steps[this.stepsUntil(at - 1e5) - 1] ?? 0
  }
}
