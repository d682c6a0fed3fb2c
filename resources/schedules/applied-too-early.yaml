title: {en: "What if a node applies entries right away?", zh_CN: "条目一到就应用，会怎样？"}
about:
  en: "n2 is elected with a different entry at that index, so it will overwrite x = 1, which n1 has already applied."
  zh_CN: "n2 当选了，它在同一位置上是别的条目，会覆盖 n1 已经应用的 x = 1。"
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
    say:
      en: "n1 applies x = 1 and responds to the client. The check fails right away, because no other node has the entry, so it isn’t committed."
      zh_CN: "n1 应用了 x = 1，并应答客户端。安全检查立刻失败：其他节点都没有这个条目，它还没有提交。"
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
