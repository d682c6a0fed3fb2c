title: {en: "What if there is no PreVote?", zh_CN: "没有 PreVote，会怎样？"}
about:
  en: "n3 can’t win, but its higher term forces n1 to step down. x = 1 has to wait for a new election."
  zh_CN: "n3 当选不了，但它的任期更高，n1 只好下台。x = 1 要等下一次选举。"
with:
  en: "n3 sends a PreVote first, without raising its term. n1 stays leader, and x = 1 is committed."
  zh_CN: "n3 先发 PreVote 询问，不提高任期。n1 仍是领导者，x = 1 提交了。"
costs:
  en: "one extra round trip in every election."
  zh_CN: "每次选举都多一次往返。"
without: pre-vote
leader: n1
steps:
  - writes: x = 1 at n1
  - arrives: append from n1 to n2
  - timer: n3
  - arrives: vote request from n3 to n1
  - arrives: acknowledgement from n2 to n1
