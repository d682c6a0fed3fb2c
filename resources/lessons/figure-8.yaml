title: {en: "Figure 8 of the Raft paper", zh_CN: "Raft 论文的图 8"}
about:
  en: "An entry reaches two of five disks, and then three. When is it safe? This is the hardest case in the Raft paper."
  zh_CN: "一个条目先存到五块磁盘里的两块，后来是三块。它什么时候才安全？这是 Raft 论文里最难的一种情形。"
minutes: 10
cluster:
  logs: |
    S1: 1(x=1) 2(x=old) 4(noop)
    S2: 1 2
    S3: 1 2
    S4: 1
    S5: 1 3(x=new)
    commit: 1
rewindable: true
steps:
  - remember: {boss: "'n1'", b: "'n3'", d: "'n5'", place: "2"}
    say:
      en: "This is Figure 8 (c), with S1 to S5 as n1 to n5. n1 wrote x = old as the leader of term 2, but crashed before a majority had it."
      zh_CN: "这是图 8 (c)，S1 到 S5 就是 n1 到 n5。n1 在任期 2 担任领导者时写入了 x = old，但还没复制到多数派就宕机了。"
    header: [term]
    point: ["at n1 entry put x = old"]
  - say:
      en: "n5’s entry 2 is x = new, from term 3. n5 led that term with the votes of n3 and n4, and crashed before anyone got a copy."
      zh_CN: "n5 的条目 2 是任期 3 的 x = new。n5 靠 n3 和 n4 的选票赢得那个任期，还没复制给任何节点就宕机了。"
    header: [term, commit]
    point: ["at n5 entry put x = new"]
  - ask: {en: "While {boss} led term 4, x = old reached its third disk, on {b}. Which is the last entry that {boss} could commit then?", zh_CN: "{boss} 在任期 4 担任领导者时，x = old 存到了第三块磁盘（{b}）上。那时 {boss} 最多能提交到哪个条目？"}
    pick: entry
    choices:
      - {value: "{place - 1}", right: true}
      - {value: "{place}"}
      - {value: "{place + 1}"}
    say:
      en: "Only entry 1. A leader counts only replicas of entries from its own term. n1’s entry of term 4 is on one disk, so x = old isn’t committed."
      zh_CN: "只到条目 1。领导者只统计本任期条目的副本数。n1 任期 4 的条目只在一块磁盘上，所以 x = old 没有提交。"
    point: ["entry put x = old", "at n1 entry noop"]
  - ask: {en: "n1 crashes again. Neither n4 nor n5 has x = old. Which of them can be elected?", zh_CN: "n1 再次宕机。n4 和 n5 都没有 x = old，其中哪一个能当选？"}
    pick: node
    choices:
      - {value: "n4", right: "could_win(n4)"}
      - {value: "n5", right: "could_win(n5)", expected: true}
      - {en: "Neither of them", zh_CN: "哪个都不能"}
    task:
      en: "Crash n1: click it and choose “Kill”."
      zh_CN: "让 n1 宕机：点击它，选择“杀死”。"
    next: {en: "Kill n1", zh_CN: "杀死 n1"}
    solution: ["kill n1"]
    done: "process(n1) == 'stopped'"
    wait: "process(n1) == 'stopped'"
    hold: timers
    say:
      en: "n5’s log ends in term 3, so it is more up to date than those of n2 and n3, which end in term 2. They would vote for n5."
      zh_CN: "n5 的日志以任期 3 结尾，n2 和 n3 的以任期 2 结尾，所以 n5 的日志比较新，它们会投票给 n5。"
    point: ["at n5 entry put x = new"]
  - task:
      en: "Let’s try it: click n5 and choose “Time out now”."
      zh_CN: "试一试：点击 n5，选择“立即超时”。"
    next: {en: "Time out n5", zh_CN: "让 n5 超时"}
    solution: ["timeout n5"]
    done: "term(n5) == 5"
    wait: "leader == n5 and calm"
    hold: timers
    say:
      en: "This is panel (d). n5 won term 5. x = old was in conflict with n5’s log, so n2 and n3 have replaced it with x = new."
      zh_CN: "这就是图中的 (d)。n5 赢得任期 5。x = old 与 n5 的日志冲突，于是 n2 和 n3 把它换成了 x = new。"
    term: {en: "conflict", zh_CN: "冲突"}
    header: [leader, commit]
    point: ["at n3 entry put x = new", "at n3 comparison"]
  - do: ["hold '*' timers --off"]
    wait: "calm and not could_win(n1)"
    say:
      en: "Unlike in the figure, etcd’s leader appends a no-op, an empty entry. It is on a majority, so n1 can’t win anymore. Panel (e) shuts out S5 the same way."
      zh_CN: "与图中不同，etcd 的领导者会先追加一个空条目（no-op）。它已在多数派上，所以 n1 无法再当选。(e) 里的 S5 也是这样出局的。"
    term: {en: "empty entry", zh_CN: "空条目"}
    point: ["at n5 entry noop", "at n1 entry put x = old"]
  - task:
      en: "n1 still has x = old in its log. Get it out of every log."
      zh_CN: "n1 的日志里还有 x = old。让它从所有日志里消失。"
    hints:
      - {when: "in_touch < majority", en: "The cluster needs three of its five nodes to make progress. Bring back the ones that are down.", zh_CN: "五个里要有三个在运行才能继续。让缺席的节点回来。"}
      - {en: "A log is repaired only while its node hears from the leader. Click n1.", zh_CN: "节点要能收到领导者的消息，日志才会被修正。点击 n1 看看。"}
    solution: ["start --node n1"]
    mistakes:
      - ["del x"]
    done: "logs_with('put x = old') == 0 and calm"
    wait: "logs_with('put x = old') == 0 and calm"
    say:
      en: "x = new has replaced x = old in every log. No guarantee is violated, because x = old was never committed."
      zh_CN: "每份日志里的 x = old 都被 x = new 取代了。这不违反任何保证，因为 x = old 从未提交。"
    point: ["entry put x = new", "entry put x = old"]
  - remember: {next: "follower", top: "last(leader)"}
    ask: {en: "{next} takes over as leader, and no client writes anything. How many entries are added to the log?", zh_CN: "{next} 接任领导者，没有客户端写入。日志会增加几个条目？"}
    pick: number
    choices:
      - {value: "0", right: "last(next) - top == 0"}
      - {value: "1", right: "last(next) - top == 1", expected: true}
      - {value: "3", right: "last(next) - top == 3"}
    task:
      en: "Hand over: click {next} and choose “More” → “Transfer leadership”."
      zh_CN: "进行移交：点击 {next}，选择“更多”→“把领导权移交给它”。"
    next: {en: "Transfer to {next}", zh_CN: "移交给 {next}"}
    solution: ["transfer {next}"]
    done: "leader == next"
    wait: "leader == next and calm"
    say:
      en: "This is what the empty entry is for. It belongs to the leader’s own term, so it can be committed, and that commits everything before it."
      zh_CN: "这就是空条目的用处。它属于领导者自己的任期，所以可以提交；它一提交，前面的条目也就全部提交了。"
    point: ["entry noop"]
review:
  - ask: {en: "What would have gone wrong if the leader had committed x = old once it was on three disks?", zh_CN: "如果三块磁盘存下 x = old 时领导者就提交了它，会出什么问题？"}
    choices:
      - {en: "An acknowledged write would have been lost.", zh_CN: "得到应答的写入会丢失。", right: true}
      - {en: "The next election would have had no winner.", zh_CN: "下一次选举会选不出领导者。", position: 1}
      - {en: "Two leaders would have shared the same term.", zh_CN: "同一任期会出现两个领导者。", position: 1}
    say: {en: "A committed entry must never change, so committing it at that point would have been wrong.", zh_CN: "已提交的内容绝不能再变。所以那时提交就错了。"}
    replay: 3
  - ask: {en: "So how does an entry from an earlier term ever get committed?", zh_CN: "那么，旧任期的条目到底怎样才会提交？"}
    choices:
      - {en: "A later entry from the current term is committed.", zh_CN: "它后面有当前任期的条目提交了。", right: true}
      - {en: "It stays on a majority for an election timeout.", zh_CN: "它在多数派上保存满一个选举超时。"}
      - {en: "The leader rewrites it with the current term.", zh_CN: "领导者把它的任期改成当前任期。", position: 1}
    say: {en: "Once a majority has that later entry, no node without it can win an election.", zh_CN: "多数派有了后面那个条目，缺少它的节点就不可能当选。"}
    replay: 3
  - ask: {en: "{b} had x = old and {d} didn’t. Why did {b} still vote for {d}?", zh_CN: "{b} 有 x = old，{d} 没有。{b} 为什么还投票给 {d}？"}
    choices:
      - {en: "{d}’s last entry had a higher term.", zh_CN: "{d} 的最后一个条目任期更高。", right: true}
      - {en: "{d}’s request was the first to arrive.", zh_CN: "{d} 的投票请求最先到达。"}
      - {en: "{d}’s commit index was higher.", zh_CN: "{d} 的提交索引比它的更高。", position: 2}
    say: {en: "{d}’s last entry has a higher term, so its log counts as more up to date.", zh_CN: "{d} 的最后一个条目任期更高，所以它的日志算是比较新的。"}
plan:
  - {minutes: 5, en: "Draw Figure 8 of the paper on the board, up to panel (c). What could happen next?", zh_CN: "在黑板上画出论文的图 8，画到 (c) 为止。接下来可能发生什么？"}
  - {minutes: 10, en: "Run the lesson. Write each node’s term next to its name, since the terms decide every vote.", zh_CN: "上这一课。把任期写在名字旁边：每次投票都由它决定。"}
  - {minutes: 5, en: "For panel (e), go back to step 1, choose “Try it yourself”, kill n5, and time out n1. Can n5 still win afterward?", zh_CN: "要看 (e)，回到第 1 步，选择“自己动手”，杀死 n5，再让 n1 超时。之后 n5 还能当选吗？"}
misconceptions:
  - wrong: {en: "An entry that is on a majority of disks can’t be lost.", zh_CN: "多数磁盘上都有的内容不会丢。"}
    right: {en: "The entry can be lost as long as a node whose last entry has a higher term could still win an election. Only committed entries are safe.", zh_CN: "只要日志末尾任期更高的节点还可能当选，就可能丢。已提交的才不会丢。"}
  - wrong: {en: "An entry is committed as soon as a majority has stored it.", zh_CN: "多数派存下的就是已提交的。"}
    right: {en: "That’s true only if the entry is from the leader’s current term, or comes before a committed entry from that term. Chapter 7 disables this rule in “Figure 8 without its rule”.", zh_CN: "条目要么属于领导者自己的任期，要么后面有一个这样的条目已经提交，才算已提交。第 7 章的“没有提交规则的图 8”会关掉这条规则。"}
