title: {en: "Figure 8: is a majority always enough?", zh_CN: "图 8：多数派都有，就一定够吗？"}
about:
  en: "n1 commits x = 1 because two of the three nodes have it. But n3 has been elected with a different entry at that index, and will overwrite it."
  zh_CN: "三个里有两个存了 x = 1，n1 就提交了它。可是 n3 已经当选，它在同一位置上是另一个条目，会把 x = 1 覆盖掉。"
with:
  en: "n3 is still elected, but n1 doesn’t commit x = 1, which is from an earlier term. No guarantee is violated."
  zh_CN: "这里 n3 同样当选。但 x = 1 属于旧任期，n1 没有提交它：没有违反任何保证。"
costs:
  en: "old entries must wait until an entry from the current term is committed."
  zh_CN: "旧条目要等新任期的条目提交。"
without: own-term-commits
leader: n1
steps:
  - writes: x = 1 at n1
    bytes: 1100000
  - timer: n3
  - arrives: vote request from n3 to n2
  - arrives: vote from n2 to n3
  - arrives: vote request from n3 to n1
  - timer: n1
  - arrives: vote request from n1 to n2
  - arrives: vote from n2 to n1
  - arrives: append from n1 to n2
    nth: 2
  - arrives: rejection from n2 to n1
  - arrives: append from n1 to n2
    nth: 2
  - arrives: vote request from n1 to n3
  - timer: n3
  - arrives: vote request from n3 to n2
  - arrives: vote from n2 to n3
  # The acknowledgment comes last, so that the safety check fails when the picture shows both leaders’ logs.
  - arrives: acknowledgement from n2 to n1
