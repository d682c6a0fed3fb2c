// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"
// This script shows the question, the student's vote, and the results after the reveal.

/** @param {number[]} votes */
const sum = votes => votes.reduce((total, count) => total + count, 0)

/** @param {ClassQuestion} question @param {number} place */
function choiceButton(question, place) {
  const button = made("button", "", place === question.right ? "right" : "")
  const label = made("span", said(question.choices[place]) + (place === question.right ? " ✓" : "")), shares = made("b")
  const rounds = (question.totals ?? []).filter(votes => sum(votes) > 0)
  for (const [round, votes] of rounds.entries()) {
    const share = `${Math.round(100 * votes[place] / sum(votes))}%`, bar = made("span", "", "bar")
    bar.style.setProperty("--share", share)
    label.append(bar)
    shares.appendChild(made("span", share)).dataset.round = rounds.length > 1 ? say(`short${round + 1}`) : ""
  }
  button.type = "button"
  button.disabled = !question.open
  button.hidden = question.earlier && place !== question.right
  button.append(made("i", letter(place)), label, shares)
  return button
}

/** @param {number[]} ballot */
function resultText([first, second]) {
  if (first >= 0 && second >= 0 && first !== second) return format("changed", letter(first), letter(second))
  return Math.max(first, second) >= 0 ? format("yours", letter(Math.max(first, second))) : ""
}

/** @param {Connection} connection @param {ClassQuestion} question @param {ClassUpdate} update */
function showBallot(connection, question, { round, voted, students }) {
  const { receipt, pending, rejected } = connection, list = part("choices", HTMLElement), { id, open, right } = question
  const ballot = receipt?.question === id ? receipt.ballot : [-1, -1]
  const chosen = (open ? round === 2 : ballot[1] >= 0) ? ballot[1] : ballot[0]
  const sending = pending?.question === id && pending.round === round ? pending.choice : -1

  // The buttons stay while the question is open, because replacing one under a finger would lose the tap.
  const content = JSON.stringify([question, language])
  if (list.dataset.content !== content) list.replaceChildren(...question.choices.map((_, place) => choiceButton(question, place)))
  list.dataset.content = content
  list.querySelectorAll("button").forEach((button, choice) => {
    button.setAttribute("aria-pressed", String(choice === chosen))
    button.classList.toggle("sending", choice === sending)
    button.onclick = () => connection.vote({ question: id, round, choice })
  })

  const voters = (question.totals ?? []).map(sum).filter(Boolean).pop() ?? 0
  setText("badge", open ? say(round === 2 ? "round2" : "round1") : right === undefined ? say("closed")
    : right === chosen ? say("correct") : format("answer", letter(right)))
  setText("number", format("number", question.number, question.count))
  setText("turnout", open ? format("turnout", voted, students) : format("voters", voters))
  setText("asked", said(question.text))
  const wasLate = rejected?.question === id && ballot[rejected.round - 1] !== rejected.choice
  setText("receipt", [
    wasLate ? say("late") : "",
    !open ? resultText(ballot) : say(sending >= 0 ? "sending" : chosen < 0 ? "choose" : connection.status === "live" ? "received" : "counted"),
    open && round === 2 && ballot[0] >= 0 ? format("first", letter(ballot[0])) : "",
  ].filter(Boolean).join(language === "zh" ? "" : " "))
}
