title: {en: "What if a new leader serves reads right away?", zh_CN: "新领导者立刻应答读请求，会怎样？"}
about:
  en: "n2 has x = 1 in its log but doesn’t know yet that it is committed. As the new leader, it serves a read that misses the write."
  zh_CN: "n2 的日志里有 x = 1，但还不知道它已提交。n2 刚成为领导者就应答，结果没有 x = 1。"
with:
  en: "n2 delays the read until it has committed an entry in its own term."
  zh_CN: "n2 让读请求等着，直到它提交了自己任期的条目。"
costs:
  en: "after an election, reads must wait for one commit."
  zh_CN: "选举之后，读请求要先等一次提交。"
without: reads-need-own-term
leader: n1
steps:
  - writes: x = 1 at n1
  - arrives: append from n1 to n2
  - arrives: acknowledgement from n2 to n1
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
  - reads: x at n2
  - arrives: heartbeat from n2 to n3
  - arrives: heartbeat answer from n3 to n2
