turns: true
number: 14
title: {en: "Votes ignore the log", zh_CN: "投票不看日志"}
task:
  en: "These nodes vote without comparing logs. Make a linearizable read miss an acknowledged write."
  zh_CN: "这些节点投票时不比较日志。请让一次线性一致读漏掉已确认的写入。"
cluster: {nodes: 3, pre-vote: off, check-quorum: off, without: newer-log-wins}
prepare: ["at n1 put x 1"]
moves: ["kill", "start", "isolate", "heal", "timeout", "put x 2", "get x --client Bob"]
goals:
  - say: {en: "Alice’s write of x = 2 is acknowledged.", zh_CN: "Alice 写入 x = 2，并得到了确认。"}
    when: "logs_with('put x = 2') > 0 and outcome('Alice') == 'ok'"
  - say: {en: "A node without x = 2 is the leader.", zh_CN: "一个没有 x = 2 的节点成了领导者。"}
    when: "leader != '' and term(leader) == term and entry(leader, 'put x = 2') == 0"
    hidden: true
  - say: {en: "After that, Bob reads x = 1.", zh_CN: "在这之后，Bob 读到了 x = 1。"}
    when: "stale_read('Bob')"
hints:
  - en: "A linearizable read trusts the leader’s log. Who could be the leader now?"
    zh_CN: "线性一致读以领导者的日志为准。现在谁有可能当上领导者？"
  - en: "Let a follower miss the write. Kill the leader before that follower returns, and then elect it."
    zh_CN: "让一个跟随者错过这次写入。在它回来之前杀死领导者，再让它当选。"
point:
  en: "Without the election restriction, a node that lacks a committed entry can become the leader. Even a linearizable read then misses a write that was acknowledged."
  zh_CN: "没有选举限制，缺少已提交条目的节点也能当上领导者。这时，连线性一致读都会漏掉已确认的写入。"
lesson: guarantees
solutions:
  - ["isolate n3", "at n1 put x 2", "kill n1", "heal", "timeout n3", "at n3 get x --client Bob"]
mistakes:
  # The new leader has the write.
  - ["isolate n3", "at n1 put x 2", "kill n1", "heal", "timeout n2", "at n3 get x --client Bob"]
