title: {en: "A late message deletes a write", zh_CN: "迟到的消息删掉了写入"}
about:
  en: "An old append reached n2 late, and cut x = 2 off its log. x = 2 was committed, and the new leader lacks it."
  zh_CN: "一条旧的追加消息迟到，把 n2 日志里的 x = 2 截掉了。x = 2 已经提交，新领导者却没有它。"
with:
  en: "The late append says nothing new, so n2 cuts nothing off. It leads with both writes."
  zh_CN: "迟到的追加消息没有新内容，n2 什么也不截。它带着两次写入当选。"
costs:
  en: "a follower compares the terms of entries that it has already."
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
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
