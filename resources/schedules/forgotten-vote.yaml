title: {en: "What if votes aren’t saved to disk?", zh_CN: "选票不写进磁盘，会怎样？"}
about:
  en: "n3 votes, restarts, and votes again in the same term, because it never saved its vote to disk."
  zh_CN: "n3 投了票，重新启动后又投了一次，因为那一票没有写进磁盘。"
with:
  en: "n3 reads its vote back from disk and rejects n2."
  zh_CN: "n3 从磁盘上读回了自己的那一票，于是拒绝 n2。"
costs:
  en: "one fsync before each vote."
  zh_CN: "每次投票之前都要做一次 fsync。"
without: votes-are-stored
steps:
  - timer: n1
  - timer: n2
  - arrives: vote request from n1 to n3
  - arrives: vote from n3 to n1
  - dies: n3
  - starts: n3
  - arrives: vote request from n2 to n3
    say:
      en: "n3 has forgotten that it voted for n1, and votes for n2. The check fails now, because that is n3’s second vote in this term."
      zh_CN: "n3 忘了自己投给过 n1，又投给 n2。安全检查此刻就失败了：这是 n3 在这个任期的第二票。"
  - arrives: vote from n3 to n2
