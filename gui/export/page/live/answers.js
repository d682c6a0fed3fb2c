// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"
// ClassAnswers collects the revealed questions of a class and this student's votes. It never sends them anywhere.

class ClassAnswers {
  constructor() {
    this.address = location.pathname.toUpperCase()
    /** @type {Record<number, number>} by the question's ID */
    this.choices = {}
    /** @type {Record<number, RevealedLesson>} by the lesson's ID */
    this.lessons = {}
    this.load()
  }

  /** Adds what an earlier visit or another tab has saved. Only the latest class is kept. */
  load() {
    const saved = rememberedObject("class-answers")
    if (saved.address !== this.address) return
    this.choices = { ...saved.choices, ...this.choices }
    this.lessons = { ...saved.lessons, ...this.lessons }
  }
  save() {
    this.load()
    remembered("class-answers", JSON.stringify(this))
  }

  /** The vote of the second round replaces that of the first.
   * @param {Receipt} receipt */
  takeReceipt({ question, ballot: [first, second] }) {
    const choice = second >= 0 ? second : first
    if (choice < 0 || this.choices[question] === choice) return
    this.choices[question] = choice
    this.save()
  }
  /** @param {RevealedLesson} lesson */
  takeLesson(lesson) {
    this.lessons[lesson.id] = lesson
    this.save()
  }

  /** Returns the latest lesson first. */
  results() {
    return Object.values(this.lessons).reverse().map(({ id, title, questions }) => ({
      heading: `${say("yourAnswers")} · ${said(title)}`,
      results: questions.map(question => ({ ...question, chosen: this.choices[id + question.number] ?? SKIPPED })),
    }))
  }
}
