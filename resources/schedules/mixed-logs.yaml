title: {en: "What if followers skip the consistency check?", zh_CN: "跟随者不检查前一个条目，会怎样？"}
about:
  en: "n1 appends the new leader’s entries without checking the preceding entry, which the leader never had."
  zh_CN: "n1 不检查前一个条目就追加了新领导者的条目，而领导者从未有过那个条目。"
with:
  en: "n1 rejects the AppendEntries because the preceding entry has a different term. The leader will retry from an earlier index."
  zh_CN: "前一个条目的任期对不上，n1 拒绝了这条 AppendEntries。领导者会从更早的位置再试。"
costs:
  en: "extra round trips to find where two logs diverge."
  zh_CN: "要多几次往返，才能找到两份日志的分岔处。"
without: previous-must-match
leader: n1
steps:
  - writes: x = 1 at n1
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
  - arrives: append from n2 to n3
  - timer: n3
  - arrives: vote request from n3 to n2
  - arrives: vote from n2 to n3
  - arrives: append from n3 to n1
