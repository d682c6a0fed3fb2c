title: {en: "What if a node can vote twice?", zh_CN: "节点可以投两次票，会怎样？"}
about:
  en: "n3 votes for both n1 and n2 in the same term, so each has a majority."
  zh_CN: "n3 在同一个任期里既投给 n1，又投给 n2：两个都有了多数票。"
with:
  en: "n3 has only one vote in this term, and it went to n1. n2 can’t get a majority, so there is only one leader."
  zh_CN: "n3 在这个任期只有一票，已经给了 n1。n2 得不到多数票，领导者只有一个。"
costs:
  en: "votes can split, leaving a term with no leader."
  zh_CN: "选票可能分散，那个任期就没有领导者。"
without: one-vote-a-term
steps:
  - timer: n1
  - timer: n2
  - arrives: vote request from n1 to n3
  - arrives: vote from n3 to n1
  - arrives: vote request from n2 to n3
    say:
      en: "n3 has already voted for n1, and now votes for n2 too. The check fails now, because that is n3’s second vote in this term."
      zh_CN: "n3 已经投给了 n1，现在又投给 n2。安全检查此刻就失败了：这是 n3 在这个任期的第二票。"
  - arrives: vote from n3 to n2
