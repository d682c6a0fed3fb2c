title: {en: "What if a node applies entries right away?", zh_CN: "条目一到就应用，会怎样？"}
about:
  en: "n1 applies x = 1 as soon as it appends the entry to its log, but the next leader has a different entry at that index."
  zh_CN: "x = 1 刚进入自己的日志，n1 就应用了它。下一个领导者在同一位置上是别的条目。"
with:
  en: "x = 1 stays in n1’s log without being applied. No client has seen it, so the new leader can safely overwrite it."
  zh_CN: "x = 1 留在 n1 的日志里，没有被应用。谁也没见过它，新领导者可以把它换掉。"
costs:
  en: "clients wait for a round trip to a majority."
  zh_CN: "客户端要等一次到多数派的往返。"
without: committed-first
leader: n1
steps:
  - writes: x = 1 at n1
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
