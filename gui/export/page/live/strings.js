// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors
"use strict"
// This script holds the strings of the students' page, and the helper that shows them.

Object.assign(WORDS.en, {
  className: "Raftarium live class", connecting: "Connecting…", live: "Live", offline: "Reconnecting…", ended: "Ended", full: "Full",
  waiting: "You have joined. The lesson will appear here.",
  endedHelp: "The teacher has stopped sharing. To join another class, scan its QR code.",
  fullHelp: "This class is full. You will join as soon as a place is free.",
  offlineHelp: "Cannot reach the teacher’s computer. Your Wi-Fi may be down, or sharing may have stopped.",
  projector: "Look at the projector.", loading: "Loading the cluster…",
  round1: "1st vote", round2: "2nd vote · discuss first", closed: "Voting closed", correct: "✓ You were right",
  answer: "The answer is {0}", number: "Question {0} of {1}", turnout: "{0} of {1} voted", voters: "{0} voted",
  choose: "Tap an answer to vote.", sending: "Sending your vote…", received: "Vote received. You can still change it.",
  late: "The round closed before your last tap was counted.", first: "Your first vote was {0}.",
  changed: "You changed from {0} to {1} after the discussion.", yours: "You voted for {0}.", counted: "Vote received.",
  paused: "Paused", reviewing: "Looking back", task: "This task is done on the teacher’s computer. What would you try?",
  besideEtcd: "This is the Raftarium cluster. Real etcd is on the right of the projector.",
  nextQuestion: "The next question will appear here.", short1: "1st", short2: "2nd",
})
Object.assign(WORDS.zh, {
  className: "Raftarium 实时课堂", connecting: "正在连接…", live: "实时", offline: "正在重连…", ended: "已结束", full: "已满",
  waiting: "你已加入。课程内容会显示在这里。",
  endedHelp: "老师已停止共享。要加入其他课堂，请扫描它的二维码。",
  fullHelp: "课堂人数已满，有空位时会自动加入。",
  offlineHelp: "连不上老师的电脑。可能是 Wi-Fi 断了，也可能是共享已经停止。",
  projector: "请看投影。", loading: "正在加载集群…",
  round1: "第一轮", round2: "第二轮 · 先讨论", closed: "投票已结束", correct: "✓ 你答对了",
  answer: "答案是 {0}", number: "第 {0} 题，共 {1} 题", turnout: "已投 {0}/{1} 人", voters: "{0} 人投票",
  choose: "点击一个答案来投票。", sending: "正在提交…", received: "已收到你的投票，仍可修改。",
  late: "那一轮已经结束，你最后一次点击没有计入。", first: "你第一轮选的是 {0}。",
  changed: "讨论后你从 {0} 改成了 {1}。", yours: "你选的是 {0}。", counted: "已收到你的投票。",
  paused: "已暂停", reviewing: "回看", task: "这个任务在老师的电脑上完成。你会怎么做？",
  besideEtcd: "这里显示的是 Raftarium 集群，真正的 etcd 在投影的右边。",
  nextQuestion: "下一题会自动显示在这里。", short1: "一轮", short2: "二轮",
})

/** Leaves an unchanged text alone, so that screen readers do not repeat it.
 * @param {string} id @param {string} text */
function setText(id, text) {
  const element = part(id, HTMLElement)
  if (element.textContent !== text) element.textContent = text
}
