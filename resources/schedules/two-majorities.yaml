title: {en: "What if only the new voters count?", zh_CN: "只按新的投票成员计票，会怎样？"}
about:
  en: "n1 commits an entry as the only voter in the new configuration. n2 and n3 still use the old one and elect a leader that lacks the entry."
  zh_CN: "n1 作为唯一的新投票成员提交了条目。n2 和 n3 仍按原来的三个计票，选出了缺少该条目的领导者。"
with:
  en: "Until the change is complete, n1 also needs a majority of the old voters, so it can’t commit anything alone."
  zh_CN: "变更结束之前，n1 还需要旧投票成员的多数。单靠自己，它什么也提交不了。"
costs:
  en: "a membership change takes two entries, and needs a majority of both the old and new voters until it completes."
  zh_CN: "一次成员变更需要两个条目，其间新旧两组的多数派都得同意。"
without: both-majorities
leader: n1
steps:
  - voters: n1 at n1
  - arrives: append from n1 to n2
  - arrives: acknowledgement from n2 to n1
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
