title: {en: "A write that waits for the next one", zh_CN: "要等下一次写入的写入"}
about:
  en: "Both members that run have x = 1, but it is of an older term. It stays uncommitted until somebody writes again."
  zh_CN: "运行中的两个成员都有 x = 1，但它属于旧任期。没有新的写入，它就一直不能提交。"
with:
  en: "n2 has committed an empty entry of its own term, and with it x = 1."
  zh_CN: "n2 提交了自己任期的空条目，x = 1 也随之提交。"
costs:
  en: "one more entry, on every disk, for each election."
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
