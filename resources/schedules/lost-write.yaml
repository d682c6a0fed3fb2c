title: {en: "An acknowledged write is gone", zh_CN: "已应答的写入不见了"}
about:
  en: "n2 confirms x = 1 before its disk has it. The client is told that it is written; then n2 loses its power."
  zh_CN: "n2 的磁盘还没有存下 x = 1，它就应答了。客户端得知写入成功，随后 n2 断电。"
with:
  en: "n3 lacks x = 1 here, too. But n2 never confirmed it, so no client was told that it is written."
  zh_CN: "这里 n3 同样没有 x = 1。但 n2 从未确认过它，所以没有客户端收到“已写入”。"
costs:
  en: "each write waits for the disks of a majority."
  zh_CN: "每次写入都要等多数派的磁盘。"
without: answer-after-disk
leader: n1
steps:
  - hangs: n2
  - writes: x = 1 at n1
  - arrives: append from n1 to n2
  - arrives: acknowledgement from n2 to n1
  - forgets: n2
  - starts: n2
  - timer: n3
  - arrives: vote request from n3 to n2
  - arrives: vote from n2 to n3
