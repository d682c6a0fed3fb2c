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
  - arrives: vote from n3 to n2
