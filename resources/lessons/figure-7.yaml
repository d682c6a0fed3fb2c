title: {en: "Figure 7 of the Raft paper", zh_CN: "Raft 论文的图 7"}
about:
  en: "Seven nodes have seven different logs. Who can be elected, and how does the winner repair the others?"
  zh_CN: "七个节点，七份不同的日志。谁能当选？当选者又怎样修复其他节点的日志？"
minutes: 6
cluster:
  logs: |
    top 1 1 1 4 4 5 5 6 6 6
    (a) 1 1 1 4 4 5 5 6 6
    (b) 1 1 1 4
    (c) 1 1 1 4 4 5 5 6 6 6 6
    (d) 1 1 1 4 4 5 5 6 6 6 7 7
    (e) 1 1 1 4 4 4 4
    (f) 1 1 1 2 2 2 3 3 3 3 3
rewindable: true
steps:
  - say:
      en: "These are the logs of Figure 7, with a term in each cell. n1 is the top row, and n2 to n7 are (a) to (f). There is no leader yet."
      zh_CN: "这是图 7 的七份日志，格子里的数字是任期。n1 是最上面一行，n2 到 n7 是 (a) 到 (f)。现在还没有领导者。"
    header: [term, leader]
    point: ["log"]
  - ask: {en: "A winner needs four votes. Which of n2, n6 and n7 could get them?", zh_CN: "当选需要四票。n2、n6 和 n7 里，哪一个可能当选？"}
    pick: node
    choices:
      - {value: "n2", right: "could_win(n2)", expected: true}
      - {value: "n6", right: "could_win(n6)"}
      - {value: "n7", right: "could_win(n7)"}
      - {en: "None of them", zh_CN: "哪个都不能"}
    say:
      en: "The last term counts before the length, so n3, n6 and even n7 would vote for n2. n1, n4 and n5 could win too."
      zh_CN: "先比最后一个条目的任期，再比长度，所以 n3、n6 甚至 n7 都会投给 n2。n1、n4 和 n5 也可能当选。"
    point: ["log n2"]
  - task:
      en: "We’ll save n7’s repair for last. Click n7 and choose “Kill”."
      zh_CN: "n7 留到最后再修复。点击 n7，选择“杀死”。"
    next: {en: "Kill n7", zh_CN: "杀死 n7"}
    solution: ["kill n7"]
    done: "process(n7) == 'stopped'"
    wait: "process(n7) == 'stopped'"
    hold: timers
    say:
      en: "Compare the others with n1. n2 and n3 lack entries, n4 and n5 have extra ones, and n6 differs from entry 6 on."
      zh_CN: "把其他日志和 n1 的比一比：n2 和 n3 缺少条目，n4 和 n5 多出了条目，n6 从条目 6 开始不一样。"
    point: ["log n1"]
  - ask: {en: "n1 wins term 8, as in the paper. What happens to n5’s two entries of term 7?", zh_CN: "和论文里一样，n1 赢得任期 8。n5 那两个任期 7 的条目会怎样？"}
    choices:
      - {en: "The leader copies them to its log.", zh_CN: "领导者把它们复制过来。", right: "termat(n1, 11) == 7"}
      - {en: "n5 deletes the two entries.", zh_CN: "n5 把它们从日志里删掉。", right: "termat(n5, 11) == 8", expected: true}
      - {en: "n5 keeps them for later.", zh_CN: "n5 把它们留着，以后再用。"}
    task:
      en: "Start the election: click n1 and choose “Time out now”."
      zh_CN: "发起选举：点击 n1，选择“立即超时”。"
    next: {en: "Time out n1", zh_CN: "让 n1 超时"}
    solution: ["timeout n1"]
    done: "term(n1) == 8"
    wait: "leader == n1 and calm"
    hold: timers
    say:
      en: "etcd’s new leader appends a no-op at once, which replaced the extra entries of n4 and n5. In the figure, they stay until n1 appends something."
      zh_CN: "etcd 的新领导者会立即追加一个空条目，它取代了 n4 和 n5 多出的条目。在图里，它们要等 n1 追加新条目时才会被覆盖。"
    header: [commit]
    point: ["log n4", "log n5", "at n1 entry noop"]
  - do: ["hold '*' timers --off"]
    say:
      en: "n2, n3 and n6 rejected the first append, so n1 backed up to where each log matches its own, and sent the rest. n6 lost two entries."
      zh_CN: "n2、n3 和 n6 拒绝了第一次追加，于是 n1 回退到各自日志与它一致的位置，再发送后面的条目。n6 有两个条目被覆盖。"
    point: ["log n2", "log n3", "log n6"]
  - ask: {en: "When n7 comes back, how many of its 11 entries will it keep?", zh_CN: "n7 重启后，它的 11 个条目能留下几个？"}
    pick: number
    choices:
      - {value: "0"}
      - {value: "3", right: "termat(n7, 3) == 1 and termat(n7, 4) == 4", expected: true}
      - {value: "10", right: "termat(n7, 10) == 3"}
    task:
      en: "Get n7’s log repaired."
      zh_CN: "让 n7 的日志得到修复。"
    hints:
      - {when: "in_touch < majority", en: "The cluster needs four of its seven nodes to make progress. Bring back the ones that are down.", zh_CN: "七个里要有四个在运行才能继续。让缺席的节点回来。"}
      - {en: "n7 must be running and hear from the leader. Click n7.", zh_CN: "n7 要在运行，并且能收到领导者的消息。点击 n7 看看。"}
    mistakes:
      - ["put x 1"]
    solution: ["start --node n7"]
    done: "termat(n7, 4) == 4 and calm"
    wait: "termat(n7, 4) == 4 and calm"
    say:
      en: "n7 kept three. Backing up one entry at a time, as in Figure 2, takes seven rejections. etcd needs one, because that rejection names n7’s term 3."
      zh_CN: "n7 留下了三个。按论文图 2 每次回退一个条目，要被拒绝七次。etcd 只需一次，因为拒绝消息里带着冲突条目的任期 3。"
    point: ["log n7", "at n7 message append-rejected"]
review:
  - ask: {en: "n5 had the most up-to-date log. Why was it safe to elect n1 instead?", zh_CN: "n5 的日志最新。为什么选 n1 也是安全的？"}
    choices:
      - {en: "n5’s extra entries were only no-ops.", zh_CN: "n5 多出的条目都只是空条目。"}
      - {en: "n5’s extra entries were saved in a snapshot.", zh_CN: "n5 多出的条目已经存进了快照。"}
      - {en: "n5’s extra entries were never committed.", zh_CN: "n5 多出的条目从未提交过。", right: true}
    say: {en: "A committed entry is on a majority, and that majority never votes for a node without it.", zh_CN: "已提交的条目在多数派上，而这个多数派不会投票给缺少它的节点。"}
    replay: 1
  - ask: {en: "Suppose that n2 had won instead of n1. What would have become of entry 10 of term 6?", zh_CN: "假如当选的是 n2 而不是 n1，任期 6 的条目 10 会怎样？"}
    choices:
      - {en: "n2 would have fetched it from n1.", zh_CN: "n2 会从 n1 取回它。"}
      - {en: "n2 would have committed it.", zh_CN: "n2 会提交它。"}
      - {en: "n2 would have overwritten it.", zh_CN: "n2 会把它覆盖掉。", right: true}
    say: {en: "Entries flow only from the leader to its followers, and n2’s log ends at entry 9.", zh_CN: "条目只会从领导者流向跟随者，而 n2 的日志到条目 9 就结束了。"}
    replay: 1
  - ask: {en: "Which of these entries would have survived, whoever had won?", zh_CN: "无论谁当选，下面哪个条目都会保留下来？"}
    choices:
      - {en: "Entry 9 of term 6", zh_CN: "任期 6 的条目 9", right: true}
      - {en: "Entry 7 of term 4", zh_CN: "任期 4 的条目 7"}
      - {en: "Entry 11 of term 7", zh_CN: "任期 7 的条目 11"}
    say: {en: "Only n1, n2, n4 and n5 could win, and all four have entry 9 of term 6.", zh_CN: "只有 n1、n2、n4 和 n5 可能当选，而它们都有任期 6 的条目 9。"}
    replay: 1
plan:
  - {minutes: 5, en: "Show Figure 7. For each node, count the votes that it could get.", zh_CN: "展示图 7。数一数每个节点能得到几票。"}
  - {minutes: 6, en: "Run the lesson. In step 2, check the counts with “Who could win?”.", zh_CN: "上这一课。在第 2 步用“谁可能当选？”核对票数。"}
  - {minutes: 5, en: "Go back to step 1, choose “Try it yourself”, and time out n5 instead. Which entries survive now?", zh_CN: "回到第 1 步，选择“自己动手”，这次让 n5 超时。哪些条目留了下来？"}
misconceptions:
  - wrong: {en: "The node with the longest log wins.", zh_CN: "日志最长的节点当选。"}
    right: {en: "Any node can win whose log is at least as up to date as those of a majority. Length counts only if the last terms are equal.", zh_CN: "只要日志不比多数派的旧，就可能当选。最后的任期相同时才比长度。"}
  - wrong: {en: "A new leader merges its followers’ logs.", zh_CN: "新领导者会合并各个跟随者的日志。"}
    right: {en: "A leader never takes entries from a follower. It makes each follower’s log match its own.", zh_CN: "领导者从不从跟随者那里取条目，它只让跟随者的日志与自己的一致。"}
