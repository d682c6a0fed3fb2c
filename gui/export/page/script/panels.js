// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script shows a caption's question and the panels that open on demand: keys, causes and the path of a write.

/** The reader's answers, which stay in this browser. */
class Answers {
  /** @param {SessionData} session */
  constructor(session) {
    this.name = `${session.beginNs}-${session.lasts}`
    /** @type {Record<number, number>} by the question's time */
    this.given = rememberedObject(this.name)
  }
  /** @param {Question} question @param {number} choice */
  give(question, choice) {
    this.given[question.at] = choice
    this.save()
  }
  clear() {
    this.given = {}
    this.save()
  }
  /** A skipped question is asked again next time. */
  save() { remembered(this.name, JSON.stringify(this.given, (_, value) => value === SKIPPED ? undefined : value)) }
  /** @param {Question} question @returns {number | undefined} */
  of(question) { return this.given[question.at] }
  /** @param {Quiz[]} quizzes @returns {Result[]} */
  results(quizzes) {
    return quizzes.map(({ question, answer }, place) =>
      ({ ...question, number: place + 1, explanation: answer.text, chosen: this.of(question) ?? SKIPPED }))
  }
}

/** The headline shows the question until a caption replaces it. Only then does the card repeat it.
 * @param {Question | undefined} question @param {boolean} isInHeadline @param {Answers} answers
 * @param {(choice: number) => void} answered */
function showQuestion(question, isInHeadline, answers, answered) {
  const section = part("question", HTMLElement)
  section.hidden = !question
  if (!question) return
  const given = answers.of(question), open = given === undefined
  const key = `${question.at} ${given} ${language} ${isInHeadline}`
  if (section.dataset.shows === key) return
  section.dataset.shows = key
  part("asked", HTMLElement).textContent = isInHeadline ? "" : said(question.text)
  const skip = part("skip", HTMLButtonElement)
  skip.hidden = !open
  skip.textContent = say("skip")
  skip.onclick = () => answered(SKIPPED)
  part("choices", HTMLElement).replaceChildren(...question.choices.map((choice, place) => {
    const right = !open && place === question.right, wrong = !open && place === given && !right
    const button = made("button", "", right ? "right" : wrong ? "wrong" : open ? "" : "other")
    button.type = "button"
    button.disabled = !open
    button.append(made("i", letter(place)), made("span", said(choice)))
    const votes = open ? [] : (question.totals ?? []).filter(round => round.length > 0).map(round => round[place])
    if (votes.length > 0) button.append(made("small", `${say("votes")} ${votes.join(" → ")}`))
    if (right) button.append(made("b", given === place ? `✓ ${say("you")}` : "✓"))
    if (wrong) button.append(made("b", `✗ ${say("you")}`))
    button.onclick = () => answered(place)
    return button
  }))
}

/** @param {Stage[]} stages @param {number} at @param {(at: number) => void} go */
function stageRows(stages, at, go) {
  const now = stages.filter(stage => stage.at <= at + 1e5).sort((a, b) => b.at - a.at)[0]
  return stages.map(stage => {
    const row = made("li", "", stage === now ? "now" : stage.at > at ? "later" : ""), text = made("span", stage.text)
    if (stage.fact) text.append(made("small", stage.fact))
    row.append(made("code", clockText(stage.at, 2)), text)
    row.tabIndex = 0
    row.onclick = () => go(stage.at)
    row.onkeydown = event => { if (event.key === "Enter") go(stage.at) }
    return row
  })
}

/** @param {KeysAnswer} answer @param {boolean} withValues */
function keyRows(answer, withValues) {
  return answer.keys.map(({ key, value }) => {
    const row = made("li")
    row.append(made("code", withValues ? `${key} = ${value}` : key, "key"))
    return row
  })
}
