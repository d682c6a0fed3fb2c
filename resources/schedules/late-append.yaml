title: {en: "What if followers always truncate?", zh_CN: "跟随者总是截断日志，会怎样？"}
about:
  en: "A delayed AppendEntries makes n2 truncate x = 2 from its log. x = 2 was committed, but the new leader no longer has it."
  zh_CN: "一条旧的 AppendEntries 迟到，把 n2 日志里的 x = 2 截掉了。x = 2 已经提交，新领导者却没有它。"
with:
  en: "The delayed AppendEntries contains nothing new, so n2 truncates nothing. It becomes leader with both writes."
  zh_CN: "迟到的 AppendEntries 没有新内容，n2 什么也不截。它带着两次写入当选。"
costs:
  en: "a follower must compare the terms of entries it already has."
  zh_CN: "已有的条目，跟随者还要比较一次任期。"
without: cut-only-conflicts
leader: n1
steps:
  - writes: x = 1 at n1
  - writes: x = 2 at n1
  - arrives: append from n1 to n2
    nth: 2
  - arrives: rejection from n2 to n1
  - arrives: append from n1 to n2
    nth: 2
  - arrives: acknowledgement from n2 to n1
  - arrives: append from n1 to n2
    say:
      en: "The delayed message holds only x = 1, so n2 removes x = 2. The check fails now, because x = 2 is committed but only n1 still has it."
      zh_CN: "迟到的消息里只有 x = 1，n2 于是截掉了 x = 2。安全检查此刻就失败了：x = 2 已经提交，却只剩 n1 有它。"
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
