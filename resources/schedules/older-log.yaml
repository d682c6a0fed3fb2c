title: {en: "What if votes ignore the candidate’s log?", zh_CN: "投票时不看候选人的日志，会怎样？"}
about:
  en: "x = 1 is committed on n1 and n2, but n2 still votes for n3, which doesn’t have that entry."
  zh_CN: "x = 1 已在 n1 和 n2 上提交。n3 没有它，n2 却照样投给 n3。"
with:
  en: "n2 rejects n3 because n3’s log is less up to date. Only a node that has x = 1 can be elected."
  zh_CN: "n3 的日志比较旧，n2 拒绝了它。只有存着 x = 1 的节点才能当选。"
costs:
  en: "the first candidate may be unable to win, so elections can take longer."
  zh_CN: "最先请求的节点未必能当选，选举可能更久。"
without: newer-log-wins
leader: n1
steps:
  - writes: x = 1 at n1
  - arrives: append from n1 to n2
  - arrives: acknowledgement from n2 to n1
  - timer: n3
  - arrives: vote request from n3 to n2
    say:
      en: "n2 has x = 1, but votes for n3, which doesn’t. The check fails now, because this vote is all that n3 needs to win."
      zh_CN: "n2 有 x = 1，却投给了没有它的 n3。安全检查此刻就失败了：有了这一票，n3 就能当选。"
  - arrives: vote from n2 to n3
