place: 2.8
title: {en: "Figure 8 of the Raft paper", zh_CN: "Raft 论文的图 8"}
about:
  en: "An entry reaches two of five disks, and then three. When is it safe? This is the hardest case in the Raft paper."
  zh_CN: "一个条目先存到五块磁盘里的两块，后来是三块。它什么时候才安全？这是 Raft 论文里最难的一种情形。"
minutes: 10
# A spontaneous election would change the story, so the nodes are paused while the class talks, and wait 25 s for a
# leader while they run.
cluster: {nodes: 5, pre-vote: off, check-quorum: off}
rewindable: true
steps:
  - wait: "calm"
  # A paused node still receives its messages when it resumes, so we partition the network as well. The two large values
  # after x = old do not fit in one message, so {b} gets x = old and the first value in one message and the rest in
  # another.
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
    first:
      en: "We partition and freeze {b}, {c} and {d}. Then a client writes x = old, followed by two large values."
      zh_CN: "{b}、{c} 和 {d} 被隔开，并且冻结。然后一个客户端写入 x = old，再写两个很大的值。"
    do: ["hold '*' timers", "partition {boss},{a} {b},{c},{d}", "hold {b} {d}", "hold {c} {d}", {until: "in_touch(d) == 1"}, "pause {b}", "pause {c}", "pause {d}", {background: "at {boss} put x old"}, {until: "entry(a, 'put x = old') > 0"}, {background: "at {boss} fill large/ 2 1000000"}]
    wait: "durable(boss) >= entry(boss, 'put x = old') and durable(a) >= entry(a, 'put x = old') and entry(a, 'put x = old') > 0 and last(a) > entry(a, 'put x = old') + 1"
    hold: timers
    say:
      en: "{boss} and {a} have x = old on disk. That’s two nodes out of five."
      zh_CN: "x = old 写进了 {boss} 和 {a} 的磁盘：五块里的两块。"
    show: {picture: "logs", entry: "entry(boss, 'put x = old')"}
    point: ["entry put x = old"]
  # The votes for {d} have been held since the last step. They are released once its outgoing messages are held, so
  # that it crashes before replicating its first entry.
  - remember: {place: "entry(a, 'put x = old')"}
    ask: {en: "{boss} crashes, and {b}, {c} and {d} resume without x = old. Can one of them be elected?", zh_CN: "{boss} 宕机了。{b}、{c} 和 {d} 醒来，它们没有 x = old。其中一个能当选吗？"}
    choices:
      - {en: "Yes, if all three of them agree.", zh_CN: "能，只要这三个节点都同意。", right: "termat(d, last(d)) > termat(boss, last(boss))", expected: true}
      - {en: "No, they lack an entry that {a} has.", zh_CN: "不能，它们缺一个 {a} 有的条目。", right: "termat(d, last(d)) <= termat(boss, last(boss))"}
      - {en: "Yes, but it fetches x = old first.", zh_CN: "能，但要先取回 x = old。", position: 1}
    task:
      en: "Crash the leader: click {boss} and choose “Kill”."
      zh_CN: "让领导者宕机：点击 {boss}，选择“杀死”。"
    next: {en: "Kill {boss}", zh_CN: "杀死 {boss}"}
    solution: ["kill {boss}"]
    done: "process(boss) == 'stopped'"
    do:
      - "pause {a}"
      - "resume {b}"
      - "resume {c}"
      - "resume {d}"
      - {until: "running == 3"}
      - "campaign {d}"
      - {until: "vote(b) == d and vote(c) == d"}
      - "hold {d} {b}"
      - "hold {d} {c}"
      - "hold {b} {d} --off"
      - "hold {c} {d} --off"
      - {until: "role(d) == 'leader' and termat(d, last(d)) == term(d) and durable(d) >= last(d)"}
      - "kill {d}"
      - "pause {b}"
      - "pause {c}"
    wait: "process(d) == 'stopped' and paused == 3 and termat(d, last(d)) > termat(b, last(b)) and termat(d, last(d)) > termat(c, last(c))"
    hold: timers
    say:
      en: "{d} won with three votes and wrote its term’s first entry to its own disk, then crashed before it could replicate it."
      zh_CN: "{d} 得到三票当选，把自己任期的第一个条目写进自己的磁盘，还没发出去就宕机了。"
    header: [term]
    show: {picture: "logs", entry: "place"}
    point: ["at {d} entry noop", "at {d} votes"]
  # {d} has already used the next term, so this takes two or three attempts. Only one direction of the link to {b} is
  # open at a time, so that {boss} crashes before it can send the rest of its log.
  - ask: {en: "{boss} is reelected and copies x = old to {b}, its third disk. Which is the last entry that {boss} considers committed?", zh_CN: "{boss} 重新当选，把 x = old 复制给 {b}，五块磁盘里已有三块存下了它。{boss} 认定已提交的最后一个条目是哪个？"}
    pick: entry
    choices:
      - {value: "{place - 1}", right: "commit(boss) == place - 1", expected: true}
      - {value: "{place}", right: "commit(boss) == place"}
      - {value: "{place + 1}", right: "commit(boss) == place + 1"}
    task:
      en: "Bring the old leader back: click {boss} and choose “Start”."
      zh_CN: "让旧领导者回来：点击 {boss}，选择“启动”。"
    next: {en: "Start {boss}", zh_CN: "启动 {boss}"}
    solution: ["start --node {boss}"]
    done: "process(boss) == 'running'"
    do:
      - "heal {boss} {b}"
      - "hold {b} {boss}"
      - "resume {a}"
      - "resume {b}"
      - {until: "running == 3"}
      - "campaign {boss}"
      - "campaign {boss}"
      - "campaign {boss}"
      - {until: "vote(b) == boss and term(b) == term(boss)"}
      - "hold {boss} {b}"
      - "hold {b} {boss} --off"
      - {until: "role(boss) == 'leader'"}
      - "hold {b} {boss}"
      - "hold {boss} {b} --off"
      - {until: "leader(b) == boss"}
      - "hold {boss} {b}"
      - "hold {b} {boss} --off"
      - {until: "next_index(b) == place"}
      - "hold {b} {boss}"
      - "hold {boss} {b} --off"
      - {until: "entry(b, 'put x = old') > 0"}
      - "cut {boss} {b} --one-way"
      - "hold {b} {boss} --off"
      - {until: "match(b) >= place"}
      - "kill {boss}"
      - "pause {a}"
      - "pause {b}"
    wait: "process(boss) == 'stopped' and paused == 3 and disks_with('put x = old') == 3"
    within: 90s
    hold: timers
    say:
      en: "{boss} didn’t commit x = old, because a leader only counts replicas of entries from its current term. Then it crashed again."
      zh_CN: "{boss} 没有提交 x = old：领导者只统计自己任期的条目存了几份。然后它又宕机了。"
    header: [leader, commit]
    show: {picture: logs, entry: "place"}
    point: ["entry put x = old"]
  # The timers stay frozen until {d} has won. Then they run, because the task needs them.
  - ask: {en: "{boss} is down, and {a} is frozen. If {b}, {c} and {d} come back, which of them can be elected?", zh_CN: "{boss} 宕机了，{a} 还冻结着。如果 {b}、{c} 和 {d} 都回来，其中哪一个能当选？"}
    pick: node
    choices:
      - {value: "{b}", right: "leader == b"}
      - {value: "{c}", right: "leader == c"}
      - {value: "{d}", right: "leader == d", expected: true}
      - {en: "None of them", zh_CN: "哪个都不能"}
    task:
      en: "Let’s try {d}: click it and choose “Start”."
      zh_CN: "用 {d} 试一试：点击它，选择“启动”。"
    next: {en: "Start {d}", zh_CN: "启动 {d}"}
    solution: ["start --node {d}"]
    done: "process(d) == 'running'"
    do:
      - "heal"
      - "resume {b}"
      - "resume {c}"
      - {until: "process(d) == 'running'"}
      - "campaign {d}"
      - "campaign {d}"
      - "campaign {d}"
      - {until: "leader == d and commit(d) == last(d)"}
      - "hold '*' timers --off"
    wait: "leader == d and commit(d) == last(d) and last(b) == last(d) and last(c) == last(d) and logs_with('put x = old') == 2"
    within: 90s
    hold: timers
    say:
      en: "{d} won: even {b} voted for it, because its last entry has a higher term. x = old was in conflict with {d}’s log, so {b} has lost it."
      zh_CN: "{d} 当选了：它的最后一个条目任期更高，所以连 {b} 也投给了它。x = old 与 {d} 的日志冲突，于是 {b} 上的那份被覆盖了。"
    term: {en: "conflict", zh_CN: "冲突"}
    show: {picture: logs, entry: "place"}
    point: ["log {b}", "at {b} comparison"]
  - task:
      en: "{boss} and {a} still have x = old in their logs. Get it out of every log."
      zh_CN: "{boss} 和 {a} 的日志里还有 x = old。让它从所有日志里消失。"
    hints:
      - {when: "in_touch < majority", en: "The cluster needs three of its five nodes to make progress. Bring back the ones that are down.", zh_CN: "五个里要有三个在运行才能继续。让缺席的节点回来。"}
      - {en: "A log is repaired only while its node hears from the leader. Click {boss} and {a}.", zh_CN: "节点要能收到领导者的消息，日志才会被修正。点击 {boss} 和 {a} 看看。"}
    solution: ["start --node {boss}", "resume {a}"]
    mistakes:
      - ["start --node {boss}"]
      - ["resume {a}"]
    done: "logs_with('put x = old') == 0 and calm"
    wait: "logs_with('put x = old') == 0 and calm"
    say:
      en: "x = old is gone from every log. No guarantee is violated, because the write was never acknowledged to the client."
      zh_CN: "哪份日志里都没有 x = old 了。这不违反任何保证：写它的客户端从未收到“已写入”的应答。"
    show: {picture: logs, entry: "place"}
    point: ["log {boss}", "log {a}", "client Alice"]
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
    term: {en: "empty entry", zh_CN: "空条目"}
    show: {picture: logs}
    point: ["entry noop"]
review:
  - ask: {en: "What would have gone wrong if the leader had committed x = old once it was on three disks?", zh_CN: "如果三块磁盘存下 x = old 时领导者就提交了它，会出什么问题？"}
    choices:
      - {en: "An acknowledged write would have been lost.", zh_CN: "得到应答的写入会丢失。", right: true}
      - {en: "The next election would have had no winner.", zh_CN: "下一次选举会选不出领导者。", position: 1}
      - {en: "Two leaders would have shared the same term.", zh_CN: "同一任期会出现两个领导者。", position: 1}
    say: {en: "A committed entry must never change, so committing it at that point would have been wrong.", zh_CN: "已提交的内容绝不能再变。所以那时提交就错了。"}
    replay: 4
  - ask: {en: "So how does an entry from an earlier term ever get committed?", zh_CN: "那么，旧任期的条目到底怎样才会提交？"}
    choices:
      - {en: "A later entry from the current term is committed.", zh_CN: "它后面有当前任期的条目提交了。", right: true}
      - {en: "It stays on a majority for an election timeout.", zh_CN: "它在多数派上保存满一个选举超时。"}
      - {en: "The leader rewrites it with the current term.", zh_CN: "领导者把它的任期改成当前任期。", position: 1}
    say: {en: "Once a majority has that later entry, no node without it can win an election.", zh_CN: "多数派有了后面那个条目，缺少它的节点就不可能当选。"}
    replay: 4
  - ask: {en: "{b} had x = old and {d} didn’t. Why did {b} still vote for {d}?", zh_CN: "{b} 有 x = old，{d} 没有。{b} 为什么还投票给 {d}？"}
    choices:
      - {en: "{d}’s last entry had a higher term.", zh_CN: "{d} 的最后一个条目任期更高。", right: true}
      - {en: "{d}’s request was the first to arrive.", zh_CN: "{d} 的投票请求最先到达。"}
      - {en: "{d}’s commit index was higher.", zh_CN: "{d} 的提交索引比它的更高。", position: 2}
    say: {en: "{d}’s last entry has a higher term, so its log counts as more up to date.", zh_CN: "{d} 的最后一个条目任期更高，所以它的日志算是比较新的。"}
plan:
  - {minutes: 5, en: "Draw Figure 8 of the paper on the board, up to panel (c). What could happen next?", zh_CN: "在黑板上画出论文的图 8，画到 (c) 为止。接下来可能发生什么？"}
  - {minutes: 10, en: "Run the lesson. Write each node’s term next to its name, since the terms decide every vote. The large values are only there to make x = old travel separately from the entries after it.", zh_CN: "上这一课。把任期写在名字旁边：每次投票都由它决定。两个很大的值只有一个用处：让 x = old 先到，后面的条目留在下一条消息里。"}
  - {minutes: 5, en: "Complete the figure together. Panel (d) is what the class just saw, and panel (e) shows when it is safe to commit.", zh_CN: "一起把图补全：(d) 就是刚才看到的，(e) 是可以安全提交的情形。"}
misconceptions:
  - wrong: {en: "An entry that is on a majority of disks can’t be lost.", zh_CN: "多数磁盘上都有的内容不会丢。"}
    right: {en: "The entry can be lost as long as a node whose last entry has a higher term could still win an election. Only committed entries are safe.", zh_CN: "只要日志末尾任期更高的节点还可能当选，就可能丢。已提交的才不会丢。"}
  - wrong: {en: "An entry is committed as soon as a majority has stored it.", zh_CN: "多数派存下的就是已提交的。"}
    right: {en: "That’s true only if the entry is from the leader’s current term, or comes before a committed entry from that term.", zh_CN: "条目要么属于领导者自己的任期，要么后面有一个这样的条目已经提交，才算已提交。"}
