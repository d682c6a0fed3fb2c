title: {en: "Figure 8", zh_CN: "图 8"}
about:
  en: "n1 commits x = 1 because two of the three nodes have it. n3 is elected anyway, with a different entry at that index."
  zh_CN: "三个里有两个存了 x = 1，n1 就提交了它。n3 却照样当选，它在同一位置上是另一个条目。"
with:
  en: "n3 is still elected, but n1 never committed x = 1, which is from an earlier term. No guarantee is violated."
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
  - arrives: acknowledgement from n2 to n1
  - arrives: vote request from n1 to n3
  - timer: n3
  - arrives: vote request from n3 to n2
  - arrives: vote from n2 to n3
