// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"

// This script holds the page's own strings, which must work before the player loads. The player's strings come from the
// app's translations.

/** @type {Record<Language, Record<string, string>>} */
const WORDS = {
  en: {
    language: "中文", madeWith: "made with", origin: "recorded from real processes", of: "of", play: "Play", pause: "Pause",
    back: "Previous caption", next: "Next caption", link: "Copy link to this moment", copied: "Copied", save: "Save recording",
    scrub: "Time", speed: "Speed", auto: "Auto", keys: "All keys", why: "Why?", way: "Trace", you: "your answer", right: "correct",
    skip: "Skip", from: "leader", none: "No keys are stored yet.", noValues: "Values were omitted from this page.",
    hint: "Click a node to see why it has its current role, or click a log entry to trace its path.",
    unknown: "Nothing was recorded about this item.", reading: "Loading the recording…",
    old: "This browser cannot play the recording. Use a browser from 2023 or later, with WebAssembly enabled.",
    broken: "The recording cannot be played: ",
    question: "Question", incomplete: "the file is incomplete.", manyKeys: "The 500 most recently changed keys",
    unknownKeys: "Only observed changes are listed. The other keys are unknown.",
    start: "The recording begins.", view: "View", follow: "Follow lesson", lesson: "Lesson", votes: "Votes:",
    finished: "The lesson is complete.", yourAnswers: "Your answers", noAnswers: "No questions answered",
    score: "{0} of {1} correct", scoreAndUnanswered: "{0} · {1} not answered", unanswered: "Not answered",
    yourAnswer: "You chose {0}: {1}", rightAnswer: "The answer is {0}: {1}",
    resultsNote: "This list is kept only in your browser.", saveResults: "Save answers", clearResults: "Clear answers",
  },
  zh: {
    language: "English", madeWith: "制作工具：", origin: "录自真实运行的进程", of: "/", play: "播放", pause: "暂停",
    back: "上一条字幕", next: "下一条字幕", link: "复制此刻的链接", copied: "已复制", save: "保存录像",
    scrub: "时间", speed: "速度", auto: "自动", keys: "所有键", why: "为什么？", way: "追踪", you: "你选的", right: "正确",
    skip: "跳过", from: "领导者", none: "还没有存储任何键。", noValues: "制作本页面时没有保留键的值。",
    hint: "点击节点查看它为什么是这个角色，或点击日志条目追踪它的路径。",
    unknown: "没有关于它的记录。", reading: "正在读取录像……",
    old: "这个浏览器无法播放录像：请使用 2023 年或以后的版本，并启用 WebAssembly。", broken: "无法播放录像：",
    question: "问题", incomplete: "文件不完整。", manyKeys: "最近变更的 500 个键",
    unknownKeys: "这里只列出观察到的变更，其他键未知。",
    start: "录像开始。", view: "视图", follow: "跟随课程", lesson: "课程", votes: "票数：",
    finished: "本课已结束。", yourAnswers: "你的答案", noAnswers: "没有作答的题目",
    score: "作答 {1} 题，答对 {0} 题", scoreAndUnanswered: "{0}，{1} 题未作答", unanswered: "未作答",
    yourAnswer: "你选了 {0}：{1}", rightAnswer: "答案是 {0}：{1}",
    resultsNote: "这份记录只保存在你的浏览器里。", saveResults: "保存答案", clearResults: "清除答案",
  },
}

/** @type {Language} */
let language = [navigator.language, document.documentElement.lang].some(code => /^zh/i.test(code)) ? "zh" : "en"

/** @param {string} word */
const say = word => WORDS[language][word]
/** @param {string} name @param {(string | number)[]} values */
const format = (name, ...values) => say(name).replace(/\{(\d)\}/g, (_, place) => String(values[place]))
/** @param {Said} words */
const said = words => (words[language] || words.en).replace(/ = /g, "\u00a0=\u00a0")

/** @template {HTMLElement} T @param {string} id @param {new () => T} type @returns {T} */
function part(id, type) {
  const found = document.getElementById(id)
  if (found instanceof type) return found
  throw new Error(`no ${id}`)
}

/** An element with a text: what users typed is never read as HTML.
 * @template {keyof HTMLElementTagNameMap} K @param {K} tag @param {string} [text] @param {string} [style] @returns {HTMLElementTagNameMap[K]} */
function made(tag, text = "", style = "") {
  const element = document.createElement(tag)
  element.textContent = text
  if (style) element.className = style
  return element
}

/** @param {Blob} content @param {string} fileName */
function download(content, fileName) {
  const address = URL.createObjectURL(content), anchor = made("a")
  anchor.href = address
  anchor.download = fileName
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(address), 10_000)
}

/** 0:39.3
 * @param {number} ns @param {number} [decimals] */
function clockText(ns, decimals = 1) {
  const units = Math.floor(Math.max(0, ns) / 10 ** (9 - decimals)), perSecond = 10 ** decimals, seconds = Math.floor(units / perSecond)
  const minutes = Math.floor(seconds / 60), hours = Math.floor(minutes / 60)
  const rest = decimals > 0 ? "." + String(units % perSecond).padStart(decimals, "0") : ""
  const head = hours > 0 ? `${hours}:${String(minutes % 60).padStart(2, "0")}` : String(minutes)
  return `${head}:${String(seconds % 60).padStart(2, "0")}${rest}`
}
