turns: true
number: 8
title: {en: "An error, but written", zh_CN: "报了错，却写成了"}
task:
  en: "Make Alice’s write end with an error, and get it committed all the same."
  zh_CN: "让 Alice 的写入以出错告终，但这次写入最终仍被提交。"
cluster: {nodes: 5}
moves: ["kill", "start", "partition", "isolate", "heal", "timeout", "put x 1"]
goals:
  - say: {en: "Alice got an error, and x = 1 is in a log.", zh_CN: "Alice 收到了错误，而 x = 1 已经进了日志。"}
    when: "outcome('Alice') == 'error' and logs_with('put x = 1') > 0"
  - say: {en: "The leader has committed and applied x = 1.", zh_CN: "领导者提交并应用了 x = 1。"}
    when: "value(leader, 'x') == '1'"
never:
  - say:
      en: "Alice’s write was acknowledged, so she will get no error."
      zh_CN: "Alice 的写入得到了确认，她不会再收到错误了。"
    when: "outcome('Alice') == 'ok'"
  - say:
      en: "Alice’s node forwarded x = 1 to a leader that it could not reach. It does not send the write again, so the write is lost."
      zh_CN: "Alice 连的节点把 x = 1 转发给了一个连不上的领导者。它不会重发，所以这次写入丢了。"
    when: "forwarded('Alice') != '' and logs_with('put x = 1') == 0"
  - say:
      en: "Alice got an error, and no log has x = 1, so it can never be committed."
      zh_CN: "Alice 收到了错误，而且没有哪份日志里有 x = 1，它再也不可能提交了。"
    when: "outcome('Alice') == 'error' and logs_with('put x = 1') == 0"
hints:
  - en: "Alice gets an error if her node dies while she is waiting. She waits for as long as the leader has no majority."
    zh_CN: "Alice 等待时，如果她连的节点宕机了，她就会收到错误。只要领导者连不上多数派，她就得一直等。"
  - en: "Leave the leader with one follower, and let Alice write at that follower."
    zh_CN: "让领导者只连得上一个跟随者，再让 Alice 向这个跟随者写入。"
point:
  en: "An error or a timeout means that the outcome is unknown, not that the write failed. A client must check, or use a transaction that is safe to repeat."
  zh_CN: "出错或超时只说明结果未知，并不说明写入失败了。客户端必须自己去确认，或者使用可以安全重试的事务。"
lesson: transactions
solutions:
  - ["partition n1,n2", "at n2 put x 1", "kill n2", "heal"]
  - ["partition n1,n2", "at n1 put x 1", "kill n1", "heal", "timeout n2"]
mistakes:
  # The write is forwarded to a dead leader.
  - ["kill n1", "at n2 put x 1"]
  # The write is lost with its only copy.
  - ["isolate n1", "at n1 put x 1", "kill n1", "timeout n2"]
  # The write succeeds at once.
  - ["at n2 put x 1"]
