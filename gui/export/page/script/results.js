// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script shows a student's answers and score at the end of a handout or a live class.

const SKIPPED = -1

/** @param {number} choice */
const letter = choice => String.fromCharCode(65 + choice)

/** A question without an answer does not count as wrong. The app counts in the same way; see scoreText() in
 * gui/teaching/lessons/answer_sheet.h.
 * @param {Result[]} results */
function scoreText(results) {
  const answered = results.filter(({ chosen, choices }) => chosen in choices), unanswered = results.length - answered.length
  if (answered.length === 0) return say("noAnswers")
  const score = format("score", answered.filter(({ chosen, right }) => chosen === right).length, answered.length)
  return unanswered === 0 ? score : format("scoreAndUnanswered", score, unanswered)
}

/** @param {Result} result */
function resultRow({ number, text, choices, right, explanation, chosen }) {
  const verdict = !(chosen in choices) ? "unanswered" : chosen === right ? "right" : "wrong", row = made("li", "", verdict)
  /** @param {string} label @param {number} choice */
  const line = (label, choice) => format(label, letter(choice), said(choices[choice]))
  const own = { unanswered: () => `– ${say("unanswered")}`, right: () => `✓ ${line("yourAnswer", chosen)}`, wrong: () => `✗ ${line("yourAnswer", chosen)}` }
  row.append(made("h3", `${number}. ${said(text)}`), made("p", own[verdict](), "own"))
  if (verdict !== "right") row.append(made("p", line("rightAnswer", right), "solution"))
  row.append(made("p", said(explanation), "explanation"))
  return row
}

/** Fills #results. It is left alone if nothing has changed, so that it keeps its scroll position and selection.
 * @param {{heading: string, results: Result[]}[]} lessons */
function showResults(lessons) {
  const list = part("resultList", HTMLElement), content = JSON.stringify([lessons, language])
  if (list.dataset.content === content) return
  list.dataset.content = content
  list.replaceChildren(...lessons.flatMap(({ heading, results }) => {
    const rows = made("ol")
    rows.append(...results.map(resultRow))
    return [made("h2", heading), made("p", scoreText(results), "score"), rows]
  }))
  part("resultsNote", HTMLElement).textContent = say("resultsNote")
  const save = part("saveResults", HTMLElement)
  save.textContent = say("saveResults")
  save.onclick = () => {
    const lines = Array.from(list.querySelectorAll("h2, h3, p"), line => (line.matches("p") ? "" : "\n") + line.textContent)
    download(new Blob([lines.join("\n").trim(), "\n"], { type: "text/plain;charset=utf-8" }), "raftarium-answers.txt")
  }
}
