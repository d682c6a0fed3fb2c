title: {en: "What if nodes don’t wait for fsync?", zh_CN: "节点不等 fsync，会怎样？"}
about:
  en: "n2 acknowledges x = 1 before it is on disk. The client is told that the write succeeded, and then n2 loses power."
  zh_CN: "n2 的磁盘还没有存下 x = 1，它就应答了。客户端得知写入成功，随后 n2 断电。"
with:
  en: "n3 still lacks x = 1, but n2 never acknowledged it, so no client was told that the write succeeded."
  zh_CN: "这里 n3 同样没有 x = 1。但 n2 从未确认过它，所以没有客户端收到“已写入”。"
costs:
  en: "every write waits for fsync on a majority."
  zh_CN: "每次写入都要等多数派完成 fsync。"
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
