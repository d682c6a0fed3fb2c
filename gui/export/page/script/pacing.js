// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script decides where playback starts and how fast it moves: it waits while a caption is being read, and skips
// idle periods afterward.

const GLANCE_MS = 1000, WORD_MS = 330, HAN_CHARACTER_MS = 200  // 180 words or 300 characters per minute
const MAX_READING_MS = 20_000
const IDLE_NS = 2.5e9, IDLE_LEFT_NS = 1e9  // an idle period, and how much of it is played
const ANIMATION_NS = 3e9  // an animation delays the skipping of an idle period by at most this much
const JUST_BEFORE_NS = 2e5
const MAX_SETUP_NS = 60e9  // anything longer before the first caption is part of the session, not a lesson's setup
const MAX_STARTUP_STEPS = 500

/** @param {string} text */
function readingMs(text) {
  const han = text.match(/\p{Script=Han}/gu) ?? []
  const words = text.replace(/[\p{Script=Han}，。：；？！、]/gu, " ").match(/\S+/g) ?? []
  return Math.min(MAX_READING_MS, GLANCE_MS + WORD_MS * words.length + HAN_CHARACTER_MS * han.length)
}

/** Returns the first time at which every node has reported and, if `needsLeader` is set, one of them leads. If that
 * does not happen before `until`, it settles for less.
 * @param {Recording} recording @param {Float64Array} steps @param {number} until @param {boolean} needsLeader */
function firstLiveTime(recording, steps, until, needsLeader) {
  let best = { at: 0, score: 0 }
  for (const step of steps.subarray(0, MAX_STARTUP_STEPS)) {
    if (step > until && best.score > 0) break
    const at = step + 1e6  // a step stands for all events of a millisecond
    /** @type {{leader: string, nodes: {known?: boolean}[]}} */
    const { leader, nodes } = recording.stateAt(at)
    const known = nodes.filter(node => node.known).length, hasLeader = /[^0]/.test(leader)
    const score = known + Number(needsLeader && hasLeader)
    if (score > best.score) best = { at, score }
    if (known > 0 && known === nodes.length && (hasLeader || !needsLeader)) break
  }
  return best.at
}

/** Returns the time at which the page opens, and the earliest time that the reader can reach.
 * @param {SessionData} session @param {Recording} recording @param {Float64Array} steps */
function playbackRange(session, recording, steps) {
  const [first, second] = session.captions
  const until = second ? Math.min(second.at, second.question?.at ?? Infinity) - 1e6 : session.lasts
  const live = firstLiveTime(recording, steps, first ? until : 30e9, !first)
  if (!first) return { start: live, earliest: live }
  // A sheet's first caption precedes the setup, so the page opens on the result.
  const setUp = isSheet(first) ? steps.filter(step => step < until - 1e6).at(-1) ?? 0 : -Infinity
  const start = Math.min(session.lasts, Math.max(live, first.question?.at ?? first.at, setUp + 1e6))
  const hasEarlierMark = session.marks.some(mark => mark.at < start)
  return { start, earliest: start - live < MAX_SETUP_NS && !hasEarlierMark ? start : live }
}

class Pacer {
  /** @param {boolean} waitsForReader the captions were written by someone, so playback waits while each is read */
  constructor(waitsForReader) {
    this.waitsForReader = waitsForReader
    /** @type {Caption | undefined} */
    this.caption = undefined
    this.readMs = 0  // how long the caption has been on screen during playback
    this.holding = false
  }

  /** Returns the next playback position. It never passes the start of a caption or question, so none is missed.
   * @param {Timeline} timeline @param {number} from @param {number} passedMs @param {number} speed
   * @param {boolean} isAnimating */
  advance(timeline, from, passedMs, speed, isAnimating) {
    const caption = timeline.captionAt(from)
    this.readMs = caption === this.caption ? this.readMs + passedMs * Math.max(1, speed) : 0
    this.caption = caption
    const cue = timeline.cueAfter(from)
    let to = from + passedMs * 1e6 * speed
    this.holding = false
    if (this.waitsForReader && caption && this.readMs < readingMs(said(caption.text))) {
      // The picture stays as the caption describes it. A sheet's caption describes what is about to happen.
      const change = isSheet(caption) ? cue : Math.min(cue, timeline.stepFrom(caption.at + 1e6, 1))
      const limit = from < change ? change - JUST_BEFORE_NS : cue - JUST_BEFORE_NS
      this.holding = to > limit
      return Math.max(from, Math.min(to, limit))
    }
    const next = Math.min(cue, timeline.stepFrom(from, 1))
    const waitsForAnimation = isAnimating && from - timeline.stepFrom(from + 2e5, -1) < ANIMATION_NS * speed
    if (!waitsForAnimation && next - from > IDLE_NS * speed) to = Math.max(to, next - IDLE_LEFT_NS * speed)
    return Math.min(to, cue)
  }
}
