turns: true
number: 6
title: {en: "Make a tie", zh_CN: "打成平票"}
task:
  en: "Make an election end in a tie between exactly two candidates."
  zh_CN: "让一次选举以平票收场，而且恰好只有两个候选人。"
cluster: {nodes: 5, pre-vote: off, check-quorum: off}
prepare: ["kill n1"]
moves: ["timeout", "deliver"]
goals:
  - say:
      en: "Two nodes are candidates in the same term, and each has two votes."
      zh_CN: "两个节点是同一任期的候选人，各得两票。"
    when: "votes_are_split and roles('candidate') == 2 and supported_candidates(term) == 2"
hints:
  - en: "Two nodes must become candidates before either of them receives the other’s vote request."
    zh_CN: "两个节点都得在收到对方的投票请求之前成为候选人。"
  - en: "A node votes for the first candidate that it hears from. Click a voter to choose which request it gets."
    zh_CN: "节点会把票投给最先找到它的候选人。点击投票的节点，就能决定它先收到谁的请求。"
point:
  en: "Each node votes once in a term, so this term will never have a leader. Election timeouts are random, so that one node usually asks first in the next term."
  zh_CN: "每个节点在一个任期里只投一票，所以这个任期永远不会有领导者。选举超时是随机的，所以到了下个任期，通常会有一个节点抢先发起选举。"
lesson: split-vote
solutions:
  - ["timeout n2", "timeout n3", "deliver n2 n4", "deliver n3 n5"]
mistakes:
  # One candidate gets both votes.
  - ["timeout n2", "timeout n3", "deliver n2 n4", "deliver n2 n5"]
  # Everybody is a candidate.
  - ["timeout n2", "timeout n3", "timeout n4", "timeout n5"]
