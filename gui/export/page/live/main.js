// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"
// This script starts the students' page. Voting works even if the stage cannot be loaded.

class ClassPage {
  constructor() {
    this.connection = new Connection(() => this.show())
    /** @type {LiveStage | undefined} */
    this.stage = undefined
    /** @type {"" | "loading" | "projector"} what takes the place of a missing stage */
    this.stageNotice = ""
    this.openRound = ""
  }

  start() {
    const saved = remembered("language")
    if (saved === "en" || saved === "zh") language = saved
    part("language", HTMLElement).onclick = () => {
      language = language === "en" ? "zh" : "en"
      remembered("language", language)
      this.stage?.recording.speak()
      this.show()
    }
    // iOS silently drops the connections of a hidden page.
    document.addEventListener("visibilitychange", () => { if (!document.hidden) this.connection.polling.abort() })
    this.show()
    this.connection.run(() => this.stage)
    document.documentElement.dataset.ready = "true"
  }

  async loadStage() {
    this.stageNotice = "loading"
    try {
      this.stage = await LiveStage.load(this.connection)
    } catch {
      this.stageNotice = "projector"
    }
  }

  show() {
    const { status, update } = this.connection
    const screen = status === "ended" || status === "full" ? undefined : this.connection.screen, question = screen?.question
    const title = screen && said(screen.title), hasStage = Boolean(screen?.view.view)
    if (status === "live" && !this.stageNotice) this.loadStage()
    document.documentElement.lang = language === "zh" ? "zh-CN" : "en"
    document.body.className = `${status} ${!question ? "" : question.open ? "voting" : question.earlier ? "earlier" : "revealed"}`
    this.showAnswers(screen)
    setText("title", document.title = title || say("className"))
    const playback = screen?.reviewing ? "reviewing" : hasStage && this.stage?.update?.speed === 0 ? "paused" : "live"
    setText("status", say(status === "live" ? playback : status))
    setText("aside", screen?.task ? say("task") : screen?.besideEtcd ? say("besideEtcd") : "")
    setText("language", say("language"))
    setText("problem", say(`${status}Help`) ?? "")
    setText("caption", !screen ? "" : screen.finished ? say("finished") : hasStage ? said(screen.caption) : say("waiting"))
    setText("next", question?.earlier && !screen?.reviewing && question.number < question.count ? say("nextQuestion") : "")
    if (!this.stage) setText("notice", this.stageNotice && say(this.stageNotice))
    part("picture", HTMLElement).hidden = !hasStage || Boolean(screen?.noPicture)
    part("question", HTMLElement).hidden = !question
    if (question && update) showBallot(this.connection, question, update)

    // On a small phone, the choices start below the stage.
    const openRound = question?.open ? `${question.id} ${update?.round}` : ""
    if (openRound !== this.openRound) part(openRound ? "question" : "top", HTMLElement).scrollIntoView({ block: "nearest" })
    this.openRound = openRound
  }

  /** The answers replace the stage after a lesson. They also appear while the page is offline, because a phone that
   * was asleep when sharing stopped never learns that the class is over.
   * @param {ClassScreen | undefined} screen */
  showAnswers(screen) {
    const { status, answers } = this.connection, lessons = answers.results()
    const isOver = lessons.length > 0 && status !== "connecting" && (!screen?.view.view || screen.finished)
    const visible = isOver || (lessons.length > 0 && status === "offline")
    document.body.classList.toggle("finished", isOver)
    part("results", HTMLElement).hidden = !visible
    if (visible) showResults(lessons)
  }
}

const classPage = new ClassPage()
classPage.start()
