place: 7.3
title: {en: "Figure 8 without its rule", zh_CN: "没有那条规则的图 8"}
about:
  en: "A leader commits an old entry because a majority has it. That sounds right, and loses a write."
  zh_CN: "多数派有了旧条目，领导者就提交它。听起来没错，却会丢掉写入。"
minutes: 6
cluster: {nodes: 3, without: own-term-commits}
steps:
  - do: ["play figure-8 0"]
    wait: "leader == n1"
    say:
      en: "These three processes lack one rule: their leader commits whatever a majority has, of any term."
      zh_CN: "这三个进程少了一条规则：只要多数派有了，不论哪个任期的条目，领导者都提交。"
  - first: {en: "A client writes x = 1 at n1. Before it gets anywhere else, n3 is elected.", zh_CN: "一个客户端在 n1 写入 x = 1。它还没传出去，n3 就当选了。"}
    do: ["play figure-8 4"]
    wait: "role(n3) == 'leader' and termat(n3, last(n1)) == 3"
    say:
      en: "n1 has x = 1 of term 2. At the same index n3 has its empty entry of term 3."
      zh_CN: "n1 有任期 2 的 x = 1。在同一个索引上，n3 有任期 3 的空条目。"
  - first: {en: "n1 is elected again, and copies x = 1 to n2. The value is so large that it travels alone.", zh_CN: "n1 重新当选，把 x = 1 复制给 n2。这个值很大，所以单独占一条消息。"}
    do: ["play figure-8 12 as light"]
    wait: "term(n1) == 4 and commit(n1) == last(n2) and light == 'leaders-have-all'"
    say:
      en: "Two of three have x = 1, so n1 commits it and answers the client. A light turns red already."
      zh_CN: "三个里有两个存了 x = 1，n1 就提交并应答客户端。一盏指示灯已经变红。"
  - ask: {en: "n3 asks for votes once more. Does n2, which has x = 1, vote for it?", zh_CN: "n3 再次请求投票。有 x = 1 的 n2 会投给它吗？"}
    choices:
      - {en: "No: n3 lacks a committed entry.", zh_CN: "不会：n3 缺少已提交的条目。", right: "vote(n2) != n3"}
      - {en: "Yes: the log of n3 ends with a higher term.", zh_CN: "会：n3 日志末尾的任期更高。", right: "vote(n2) == n3"}
    do: ["play figure-8"]
    wait: "role(n3) == 'leader' and term(n3) == 5"
    say:
      en: "Term 3 beats term 2. n3 leads, and its log will replace x = 1, which was committed."
      zh_CN: "任期 3 高于任期 2。n3 当选了，它的日志会覆盖已经提交的 x = 1。"
  - first: {en: "The rule comes back: new processes, and the same steps.", zh_CN: "规则回来了：换一批新进程，步骤不变。"}
    do: ["play figure-8 12 --with-rule"]
    wait: "term(n1) == 4 and commit(n1) < last(n2)"
    say:
      en: "Two of three have x = 1, and n1 does not commit. It waits until they have its entry of term 4."
      zh_CN: "三个里有两个存了 x = 1，n1 却不提交。它要等多数派存下任期 4 的条目。"
  - ask: {en: "Can n3 still be elected?", zh_CN: "n3 还能当选吗？"}
    choices:
      - {en: "Yes, just as before.", zh_CN: "能，和刚才一样。", right: "role(n3) == 'leader'"}
      - {en: "No: the rule prevents that.", zh_CN: "不能：规则会阻止它。", right: "role(n3) != 'leader'"}
    do: ["play figure-8 --with-rule as light"]
    wait: "role(n3) == 'leader' and term(n3) == 5 and light == ''"
    say:
      en: "It can. But x = 1 was never committed, so no promise is broken."
      zh_CN: "能。但 x = 1 从未提交，所以没有打破任何承诺。"
review:
  - ask: {en: "What does a voter compare first?", zh_CN: "投票时先比较什么？"}
    choices:
      - {en: "The commit indexes", zh_CN: "提交索引"}
      - {en: "The terms of the last entries", zh_CN: "最后一个条目的任期", right: true}
    say:
      en: "A voter need not know what is committed."
      zh_CN: "投票的成员未必知道哪些条目已经提交。"
  - ask: {en: "Had n2 got the entry of term 4, could n3 have won?", zh_CN: "如果 n2 收到了任期 4 的条目，n3 还能当选吗？"}
    choices:
      - {en: "No: two of three would have had newer logs.", zh_CN: "不能：三个里有两个的日志比它新。", right: true}
      - {en: "Yes, in a term that is high enough.", zh_CN: "能，只要任期够高。"}
    say:
      en: "That is why an entry of the own term makes all before it safe."
      zh_CN: "所以，自己任期的条目能保住它前面的所有条目。"
  - ask: {en: "Why does a new leader write an empty entry?", zh_CN: "新领导者为什么要写一个空条目？"}
    choices:
      - {en: "To test its disk", zh_CN: "为了测试磁盘"}
      - {en: "To commit older entries without waiting for a client", zh_CN: "不用等客户端，就能提交旧条目", right: true}
    say:
      en: "It is the first entry of its own term."
      zh_CN: "这是它自己任期的第一个条目。"
plan:
  - {minutes: 10, en: "Recall lesson 2.8. Who would drop the rule to save a round trip?", zh_CN: "回顾第 2.8 课。谁愿意为了省一次往返而去掉这条规则？"}
  - {minutes: 15, en: "Take the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Play it without the empty entry: raftarium --schedule first-entry.", zh_CN: "演示没有空条目的情况：raftarium --schedule first-entry。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "The rule keeps old entries from being overwritten.", zh_CN: "这条规则防止旧条目被覆盖。"}
    right: {en: "It keeps them from being called committed while they can be.", zh_CN: "它只是保证：还可能被覆盖的条目，不会被说成已提交。"}
