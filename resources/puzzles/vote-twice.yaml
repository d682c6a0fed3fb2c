turns: true
number: 15
title: {en: "Vote twice", zh_CN: "投两次票"}
task:
  en: "These nodes don’t save their votes to disk. Elect two leaders in the same term."
  zh_CN: "这些节点不把投票写到磁盘上。请在同一个任期里选出两个领导者。"
cluster: {nodes: 3, pre-vote: off, check-quorum: off, without: votes-are-stored}
prepare: ["kill n1", "start n1"]
moves: ["kill", "start", "timeout", "deliver"]
goals:
  - say: {en: "Two nodes are leaders of the same term.", zh_CN: "两个节点是同一任期的领导者。"}
    when: "roles('leader') == 2 and term(n1) == term(n2) and term(n2) == term(n3)"
hints:
  - en: "Two candidates need two votes each, but there are only three nodes."
    zh_CN: "两个候选人各需要两票，可是一共只有三个节点。"
  - en: "Restart the voter between the two vote requests."
    zh_CN: "在两个投票请求之间，重启投票的那个节点。"
point:
  en: "A node that forgets its vote can vote twice in one term, so it must fsync the vote before it responds. For the same reason, a node that has lost its disk must rejoin as a new member."
  zh_CN: "节点忘了自己投过票，就可能在一个任期里投两次，所以必须先把投票落盘再应答。同理，丢了磁盘的节点必须以新成员的身份重新加入。"
lesson: two-leaders
solutions:
  - ["timeout n1", "timeout n2", "deliver n1 n3", "kill n3", "start n3", "deliver n2 n3"]
mistakes:
  # The voter remembers its vote.
  - ["timeout n1", "timeout n2", "deliver n1 n3", "deliver n2 n3"]
  # The leaders have different terms.
  - ["timeout n1", "deliver n1 n3", "timeout n2", "timeout n2", "deliver n2 n3"]
