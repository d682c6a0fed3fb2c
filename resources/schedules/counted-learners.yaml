title: {en: "What if learners count toward the quorum?", zh_CN: "学习者也计入多数派，会怎样？"}
about:
  en: "n1 commits x = 1 because a learner has it. But learners can’t vote, so n2 is elected without the entry."
  zh_CN: "一个学习者存了 x = 1，n1 就提交了它。可学习者没有投票权：n2 没有它也照样当选。"
with:
  en: "n2 is still elected, but only one of the three voters had x = 1, so it was never committed."
  zh_CN: "这里 n2 同样当选。但三个投票成员中只有一个存了 x = 1：它从未提交。"
costs:
  en: "a learner’s replica never speeds up a write."
  zh_CN: "学习者的副本不会让写入更快。"
without: learners-do-not-count
members: 4
leader: n1
voters: n1, n2, n3
steps:
  - writes: x = 1 at n1
  - arrives: append from n1 to n4
  - arrives: acknowledgement from n4 to n1
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
