title: {en: "Figure 8 without its rule", zh_CN: "没有提交规则的图 8"}
about:
  en: "A leader commits an entry from an earlier term because a majority has it. That sounds reasonable. Is it safe?"
  zh_CN: "多数派有了旧任期的条目，领导者就提交它。听起来没错，但安全吗？"
minutes: 6
cluster: {nodes: 3, without: own-term-commits}
steps:
  - do: ["play figure-8 0"]
    wait: "leader == n1"
    say:
      en: "We have removed one rule: here, the leader commits any entry that a majority has, whatever its term."
      zh_CN: "这三个节点少了一条规则，所以只要多数派有了，不论哪个任期的条目，领导者都提交。"
    header: [term, leader, commit]
    point: ["flags missing-rule"]
  - first: {en: "A client writes x = 1 to n1. Before the entry is replicated, n3 is elected.", zh_CN: "接下来，一个客户端将在 n1 写入 x = 1。不等它传出去，n3 就会当选。"}
    do: ["play figure-8 4"]
    wait: "role(n3) == 'leader' and termat(n3, last(n1)) == 3"
    say:
      en: "n1 has x = 1 from term 2. At the same index, n3 has its empty entry from term 3."
      zh_CN: "n1 有任期 2 的 x = 1。在同一个索引上，n3 有任期 3 的空条目。"
    point: ["at n1 entry put x = 1", "at n3 entry noop"]
  - first: {en: "n1 is reelected and replicates x = 1 to n2. We padded the value, so that it is sent in a message of its own.", zh_CN: "n1 重新当选，把 x = 1 复制给 n2。我们给这个值加了填充，让它单独占一条消息。"}
    do: ["play figure-8 12 as light"]
    wait: "term(n1) == 4 and termat(n2, last(n2)) == 2 and last(n2) == last(n3) and light == ''"
    say:
      en: "Two of the three nodes have x = 1. n1 will commit it as soon as n2’s acknowledgment arrives."
      zh_CN: "三个里有两个存了 x = 1。n2 的确认一到，n1 就会提交它。"
    point: ["entry put x = 1", "at n2 message append-accepted to n1"]
  - remember: {place: "last(n2)"}
    ask: {en: "Meanwhile, n3 requests votes again. Will n2, which has x = 1, vote for it?", zh_CN: "这时 n3 再次请求投票。有 x = 1 的 n2 会投给它吗？"}
    choices:
      - {en: "No, n3 lacks an entry that a majority has.", zh_CN: "不会，n3 缺少多数派都有的条目。", right: "vote(n2) != n3"}
      - {en: "Yes, n3’s last entry has a higher term.", zh_CN: "会，n3 最后一个条目的任期更高。", right: "vote(n2) == n3", expected: true}
      - {en: "Yes, n2 votes for any node with a new term.", zh_CN: "会，谁发起新任期，n2 就投给谁。", position: 1}
    task:
      en: "Get n3 elected while n1 still leads. You can time out nodes, and click messages to deliver them. Several may wait in one place."
      zh_CN: "趁 n1 还是领导者，让 n3 当选。你可以让节点超时，也可以点击消息来送达它；同一处可能停着几条消息。"
    hints:
      - {when: "termat(n2, last(n2)) == 4", en: "n2 has n1’s entry from term 4 now, so n3 can’t win. Click “Reset this step”.", zh_CN: "n2 已经有了 n1 任期 4 的条目，n3 赢不了了。请点击“重置这一步”。"}
      - {when: "role(n1) != 'leader'", en: "n1 has stepped down, so it can’t commit anything. Click “Reset this step”.", zh_CN: "n1 已经下台，什么也提交不了了。请点击“重置这一步”。"}
      - {en: "Choose “Time out now” for n3. Then deliver everything that waits between n3 and n2, one message at a time.", zh_CN: "对 n3 选择“立即超时”。再把停在 n3 和 n2 之间的消息逐条送达。"}
    solution: ["play figure-8 15"]
    mistakes:
      - ["timeout n3"]
      - ["timeout n3", "hold n3 n1 --off", "hold n1 n3 --off"]
    done: "role(n3) == 'leader' and term(n3) > 4 and role(n1) == 'leader'"
    wait: "role(n3) == 'leader'"
    say:
      en: "Term 3 beats term 2, so n3 is elected. Its log will overwrite x = 1, even though a majority has that entry."
      zh_CN: "任期 3 高于任期 2，所以 n3 当选了。尽管多数派都有 x = 1，它还是会被 n3 的日志覆盖。"
    point: ["at n2 comparison", "node n3"]
  - task:
      en: "Click n2’s acknowledgment, which is waiting on its way to n1, and choose “Deliver”."
      zh_CN: "n2 的确认消息正停在去 n1 的路上。点击它，选择“送达”。"
    next: {en: "Deliver it to n1", zh_CN: "送达 n1"}
    solution: ["hold n2 n1 --off"]
    done: "commit(n1) >= place"
    wait: "commit(n1) >= place"
    say:
      en: "n1 commits x = 1 and tells the client that the write succeeded. The new leader doesn’t have it, so a safety check turns red."
      zh_CN: "n1 提交了 x = 1，告诉客户端写入成功。新领导者却没有它，于是一项安全检查变红了。"
    header: [checks]
    point: ["client Alice", "log n3", "checks"]
  - ask: {en: "We restore the rule and replay the same steps on fresh nodes. Who leads the latest term in the end?", zh_CN: "恢复这条规则，换一批新节点，重放同样的步骤。最后，最新任期的领导者是谁？"}
    pick: node
    choices:
      - {value: "n1", right: "leader == n1"}
      - {value: "n2", right: "leader == n2"}
      - {value: "n3", right: "leader == n3", expected: true}
    do: ["play figure-8 --with-rule as light"]
    wait: "role(n3) == 'leader' and term(n3) == 5 and commit(n1) < last(n2) and light == ''"
    say:
      en: "n3 still wins. But n1 doesn’t commit x = 1 until a majority has its entry from term 4, so no guarantee is violated."
      zh_CN: "n3 还是当选了。但 n1 要等多数派存下任期 4 的条目才提交 x = 1，所以没有违反任何保证。"
    point: ["checks", "node n3"]
review:
  - ask: {en: "What does a node compare first when deciding whether to vote for a candidate?", zh_CN: "投票时先比较什么？"}
    choices:
      - {en: "The commit indexes of the two logs", zh_CN: "两份日志的提交索引"}
      - {en: "The terms of the two logs’ last entries", zh_CN: "两份日志末尾条目的任期", right: true}
      - {en: "The number of entries in the two logs", zh_CN: "两份日志里条目的数量", position: 2}
    say:
      en: "The voting node may not know which entries are committed."
      zh_CN: "投票的节点未必知道哪些条目已经提交。"
  - ask: {en: "If n2 had received the entry from term 4, could n3 have won?", zh_CN: "如果 n2 收到了任期 4 的条目，n3 还能当选吗？"}
    choices:
      - {en: "No, both other logs would be more up to date.", zh_CN: "不能，另外两份日志都比它的新。", right: true}
      - {en: "Yes, if it campaigned with a high enough term.", zh_CN: "能，只要它竞选时的任期够高。"}
      - {en: "No, n2 would have no vote left in later terms.", zh_CN: "不能，n2 在以后的任期都没有票了。", position: 1}
    say:
      en: "That’s why committing an entry from the current term makes all the earlier entries safe."
      zh_CN: "所以，自己任期的条目能保住它前面的所有条目。"
    replay: 3
  - ask: {en: "Why does a new leader append an empty entry?", zh_CN: "新领导者为什么要写一个空条目？"}
    choices:
      - {en: "To check that its own disk still works", zh_CN: "为了检查自己的磁盘是否正常"}
      - {en: "To commit the entries from earlier terms", zh_CN: "为了提交以前任期留下的条目", right: true}
      - {en: "To record which nodes have voted for it", zh_CN: "为了记下哪些节点给它投了票"}
    say:
      en: "The empty entry belongs to the leader’s own term, so committing it also commits all the earlier entries."
      zh_CN: "空条目属于领导者自己的任期，它一提交，前面的条目也就都提交了。"
    replay: 2
plan:
  - {minutes: 5, en: "Recap Figure 8. Ask who would be willing to drop the commit rule to save a round trip.", zh_CN: "回顾图 8。谁愿意为了省一次往返而去掉这条规则？"}
  - {minutes: 6, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Show what happens without the empty entry: raftarium --schedule first-entry.", zh_CN: "演示没有空条目的情况：raftarium --schedule first-entry。"}
misconceptions:
  - wrong: {en: "The rule prevents old entries from being overwritten.", zh_CN: "这条规则防止旧条目被覆盖。"}
    right: {en: "The rule only prevents old entries from being declared committed while they can still be overwritten.", zh_CN: "它只是保证：还可能被覆盖的条目，不会被说成已提交。"}
