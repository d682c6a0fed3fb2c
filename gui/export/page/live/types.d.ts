// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These are the messages of a live class; see cluster/classroom/README.md.

interface ClassQuestion {
  id: number
  number: number
  count: number
  text: Said
  choices: Said[]
  open: boolean
  earlier: boolean
  totals?: number[][]
  right?: number
}

interface ClassScreen {
  title: Said
  caption: Said
  view: ViewChoice
  finished: boolean
  reviewing: boolean
  task: boolean
  besideEtcd: boolean
  noPicture: boolean
  question?: ClassQuestion
}

/** A question's ID is the sum of its lesson's ID and its number. */
interface RevealedLesson {
  id: number
  title: Said
  questions: RevealedQuestion[]
}

/** The ballot has the student's choice in each round, or -1. */
interface Receipt {
  question: number
  serial: number
  ballot: number[]
}

interface StageUpdate {
  at: number
  speed: number
  begin: number
  next: number
  restart: boolean
  chunks: string[]
}

interface ClassUpdate {
  tick: number
  round: number
  students: number
  voted: number
  receipt: Receipt
  screen?: ClassScreen
  revealed?: RevealedLesson
  stage?: StageUpdate
}

interface Vote {
  question: number
  round: number
  choice: number
}
