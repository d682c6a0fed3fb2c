title: {en: "What if a new leader skips its empty entry?", zh_CN: "新领导者不写空条目，会怎样？"}
about:
  en: "Both running nodes have x = 1, but it is from an earlier term, so it stays uncommitted until the next write."
  zh_CN: "运行中的两个节点都有 x = 1，但它属于旧任期。没有新的写入，它就一直不能提交。"
with:
  en: "n2 commits an empty entry in its own term, which also commits x = 1."
  zh_CN: "n2 提交了自己任期的空条目，x = 1 也随之提交。"
costs:
  en: "one extra entry on every disk for each election."
  zh_CN: "每次选举，每块磁盘都多存一个条目。"
without: first-entry
leader: n1
steps:
  - writes: x = 1 at n1
  - arrives: append from n1 to n2
  - arrives: append from n1 to n3
  - dies: n1
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
  - arrives: append from n2 to n3
  - arrives: acknowledgement from n3 to n2
