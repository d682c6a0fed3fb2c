title: {en: "Log replication and commit", zh_CN: "日志复制与提交"}
about:
  en: "We stop an entry partway through replication to five nodes. At what point does it count as written?"
  zh_CN: "一个条目正发往五个节点，在半路被暂扣：什么时候才算写入？"
minutes: 9
looks: cells
# CheckQuorum is off because the leader would otherwise step down while the class talks. A later lesson covers it.
cluster: {nodes: 5, check-quorum: off}
rewindable: true
steps:
  - wait: "calm"
    say:
      en: "All five logs are identical. {leader} is the leader, so every write goes through it."
      zh_CN: "五份日志都相同。{leader} 是领导者：每次写入都要经过它。"
    header: [leader]
    point: ["log"]
    show: {picture: logs, disc: term}
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)", top: "last(leader)"}
    ask: {en: "A client is about to write x = 1. Which index will the write get in the logs?", zh_CN: "一个客户端马上要写入 x = 1。这次写入在日志里的索引会是多少？"}
    pick: number
    choices:
      - {value: "1", right: "entry(boss, 'put x = 1') == 1"}
      - {value: "{top}", right: "entry(boss, 'put x = 1') == top"}
      - {value: "{top + 1}", right: "entry(boss, 'put x = 1') == top + 1", expected: true}
    task:
      en: "You are the client. Type in the Console:\netcdctl put x 1"
      zh_CN: "你来当客户端。在控制台输入：\netcdctl put x 1"
    type: "etcdctl put x 1"
    solution: ["put x 1"]
    done: "entry(boss, 'put x = 1') > 0"
    wait: "entry(boss, 'put x = 1') > 0 and calm"
    say:
      en: "x = 1 is now an entry in the log. Its index is its position, and its term identifies the leader that created it."
      zh_CN: "x = 1 成了日志里的一个条目。索引是它的位置，任期说明是哪个领导者写的。"
    header: [term]
    term: {en: "entry", zh_CN: "条目"}
    show: {picture: "logs", entry: "entry(boss, 'put x = 1')"}
    point: ["entry put x = 1"]
  # From here on, the timers are frozen, so the nodes that hear nothing from {boss} start no election.
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
    first: {en: "{d} crashes and {b} freezes. A client writes x = 5, and we hold some of {boss}’s messages.", zh_CN: "接下来，{d} 宕机，{b} 冻结。一个客户端写入 x = 5，我们暂扣 {boss} 发出的部分消息。"}
    do:
      - "hold '*' timers"
      - "kill {d}"
      - "hold {boss} {b}"
      - "hold {boss} {c}"
      - "pause {b}"
      - {background: "at {boss} put x 5"}
      - {until: "entry(boss, 'put x = 5') > 0 and match(a) >= entry(boss, 'put x = 5')"}
      - "hold {boss} {a}"
    wait: "disks_with('put x = 5') == 2 and entry(a, 'put x = 5') > 0 and commit(boss) < entry(boss, 'put x = 5')"
    hold: timers
    say:
      en: "The AppendEntries with x = 5 reached {a} before we held that link, but not {b} or {c}. Only two of the five disks have the entry."
      zh_CN: "带着 x = 5 的 AppendEntries 赶在暂扣之前到了 {a}，但还没到 {b} 和 {c}。五块磁盘里，只有两块存下了它。"
    term: {en: "AppendEntries", zh_CN: "AppendEntries"}
    show: {picture: ring}
    point: ["entry put x = 5"]
  - ask: {en: "Which held message would get x = 5 committed if it arrived now?", zh_CN: "哪一条暂扣的消息现在送达，就能让 x = 5 提交？"}
    pick: message
    choices:
      - {value: "{boss} to {b}"}
      - {value: "{boss} to {c}", right: "commit(boss) >= entry(boss, 'put x = 5')", expected: true}
      - {en: "None, because all five disks are needed", zh_CN: "哪条都不行，五块磁盘都要存下它"}
    task:
      en: "Click the append that carries x = 5, which is waiting on its way to {c}, and choose “Deliver”."
      zh_CN: "带着 x = 5 的追加消息正停在去 {c} 的路上。点击它，选择“送达”。"
    next: {en: "Deliver it to {c}", zh_CN: "送达 {c}"}
    solution: ["hold {boss} {c} --off"]
    done: "entry(c, 'put x = 5') > 0"
    do: ["hold {boss} {c} --off"]
    wait: "commit(boss) >= entry(boss, 'put x = 5') and commit(c) >= entry(boss, 'put x = 5') and waiting == 0 and disks_with('put x = 5') == 3"
    hold: timers
    say:
      en: "The frozen {b} can’t store anything, but {c} did. Three out of five is a quorum, so x = 5 is committed: {boss} advances its commit index, and responds."
      zh_CN: "{b} 冻结着，存不了；{c} 存下了。五个里有三个就是多数派，条目已提交：{boss} 推进提交索引（commit index），并答复客户端。"
    header: [commit]
    term: {en: "committed", zh_CN: "已提交"}
    show: {picture: ring}
    point: ["entry put x = 5", "client Alice"]
  - ask: {en: "One node has x = 5 on disk, but doesn’t know yet that it is committed. Which one?", zh_CN: "有一个节点存下了 x = 5，却还不知道它已经提交。是哪一个？"}
    pick: node
    choices:
      - {value: "{boss}", right: "entry(boss, 'put x = 5') > commit(boss)"}
      - {value: "{a}", right: "entry(a, 'put x = 5') > commit(a)", expected: true}
      - {value: "{b}", right: "entry(b, 'put x = 5') > commit(b)"}
      - {value: "{c}", right: "entry(c, 'put x = 5') > commit(c)"}
    wait: "commit(a) < entry(a, 'put x = 5')"
    hold: timers
    say:
      en: "{a}’s cell is still only outlined. A follower can’t count the other disks, so it has to be told by the leader."
      zh_CN: "{a} 的格子还是空心的。跟随者不知道有几个节点存下了它，只能等领导者通知。"
    show: {picture: logs}
    point: ["at {a} entry put x = 5"]
  - first: {en: "We have been holding {boss}’s messages to {a}. Now we let them through.", zh_CN: "{boss} 发给 {a} 的消息一直被我们暂扣着，现在放行。"}
    do: ["hold {boss} {a} --off"]
    wait: "applied(a) >= entry(a, 'put x = 5')"
    hold: timers
    say:
      en: "{a} now knows that x = 5 is committed. Every append and heartbeat carries the leader’s commit index."
      zh_CN: "{a} 现在知道 x = 5 已经提交了。每条追加消息和心跳都带着领导者的提交索引。"
    point: ["at {a} entry put x = 5", "at {boss} message heartbeat to {a}"]
  - first: {en: "A client reads x from {boss}.", zh_CN: "接下来，一个客户端向 {boss} 读 x。"}
    do: ["at {boss} get x as seen"]
    wait: "seen == '5'"
    hold: timers
    say:
      en: "Once an entry is committed, it is applied to the key-value store. The client now reads x = {seen}."
      zh_CN: "先提交，再应用到存储：现在客户端读到 x = {seen}。"
    term: {en: "applied", zh_CN: "应用"}
    point: ["client Alice"]
    show: {picture: ring}
  - ask: {en: "{b} resumes and {d} restarts. Does an operator need to copy the entry to them?", zh_CN: "{b} 解冻，{d} 重新启动。需要人工把条目复制给它们吗？"}
    choices:
      - {en: "Yes, the leader doesn’t resend entries.", zh_CN: "需要，领导者不会重发条目。"}
      - {en: "No, the leader sends all that they lack.", zh_CN: "不需要，领导者会补发缺少的条目。", right: "last(d) == last(leader)", expected: true}
      - {en: "No, they fetch it from the nearest follower.", zh_CN: "不需要，它们会向别的跟随者索取。"}
    task:
      en: "Bring it back: click {d} and choose “Start”."
      zh_CN: "重启这个节点：点击 {d}，选择“启动”。"
    next: {en: "Start {d}", zh_CN: "启动 {d}"}
    solution: ["start --node {d}"]
    done: "process(d) == 'running'"
    do: ["heal", "resume {b}", {until: "running == 5 and calm"}]
    wait: "running == 5 and calm and logs_with('put x = 5') == 5"
    say:
      en: "{leader} sent them everything they missed, and all five logs are identical again."
      zh_CN: "{leader} 把它们缺的都发了过去：五份日志又相同了。"
    show: {picture: logs, select: "{leader}"}
    point: ["entry put x = 5"]
  - remember: {a: "follower(1)", b: "follower(2)", c: "follower(3)", old: "leader", mark: "revision"}
    task:
      en: "Make a write hang, so that it can’t be committed."
      zh_CN: "让一次写入卡住，无法提交。"
    hints:
      - {when: "in_touch < majority", en: "Too few nodes are left to commit anything. Now click “Write”.", zh_CN: "剩下的节点已经提交不了任何内容。现在点击“写入”。"}
      - {when: "revision > mark", en: "That write was committed, because a majority could store it. Leave the leader at most one follower, then write again.", zh_CN: "这次写入提交了，因为多数派能存下它。最多给领导者留一个跟随者，然后重新写入。"}
      - {en: "Three of the five nodes must store a write before it is committed.", zh_CN: "五个里要有三个存下它。"}
      - {en: "Choose “Freeze” from the menus of three followers, then write a key.", zh_CN: "在三个跟随者的菜单里选择“冻结”，然后写一个键。"}
    solution: ["pause {a}", "pause {b}", "pause {c}", {background: "put y 7"}]
    mistakes:
      - ["pause {a}", "pause {b}", "put y 7"]
      - ["pause {a}", "pause {b}", "pause {c}", {refused: "at {leader} get x as never"}]
    wait: "((in_touch < majority or hanging >= majority) and (last(leader) > commit(leader) or (leader == '' and waiting > 0))) or (process(old) == 'running' and in_touch(old) < majority and last(old) > commit(old))"
    say:
      en: "The write is stuck without a quorum. A client gives up on such a write after a few seconds, without knowing whether it will ever be committed."
      zh_CN: "凑不齐多数派，写入就卡住了。客户端几秒之后会放弃等待，却无从知道这次写入最终会不会提交。"
    point: ["entry put"]
review:
  - ask: {en: "Whose disks count toward the majority?", zh_CN: "哪些磁盘计入多数派？"}
    choices:
      - {en: "The followers’, but not the leader’s", zh_CN: "跟随者的，不包括领导者"}
      - {en: "The voters’, including the leader’s", zh_CN: "投票成员的，包括领导者", right: true}
      - {en: "The members’, including the learners’", zh_CN: "所有成员的，包括学习者", position: 1}
    say: {en: "The leader counts itself too, but only once the entry is on its own disk. A learner is a member without a vote, so it never counts.", zh_CN: "领导者自己的磁盘存下条目之后，它才把自己算进去。学习者（learner）是没有投票权的成员，从不计入。"}
  - ask: {en: "A client gets no response to a write. What can it conclude?", zh_CN: "客户端的写入没有收到应答。它能得出什么结论？"}
    choices:
      - {en: "The write has been rolled back.", zh_CN: "这次写入已经被撤回。"}
      - {en: "The write has been committed.", zh_CN: "这次写入已经提交。"}
      - {en: "The write could go either way.", zh_CN: "两种结果都有可能。", right: true}
    say: {en: "The outcome is unknown. Even reading the key doesn’t settle it, because the write may take effect later or may already have been overwritten.", zh_CN: "结果是未知的。读一下这个键也无法断定：写入可能稍后才生效，也可能已经被别人覆盖。"}
  - ask: {en: "An entry is only on the leader’s disk. What state is it in?", zh_CN: "只在领导者磁盘上的条目是什么状态？"}
    choices:
      - {en: "Committed, but not yet applied", zh_CN: "已经提交，但还没有应用"}
      - {en: "Stored, but not yet committed", zh_CN: "已经存下，但还没有提交", right: true}
      - {en: "Applied, but not yet committed", zh_CN: "已经应用，但还没有提交", position: 2}
    say:
      en: "If the next leader doesn’t have the entry, it may be overwritten."
      zh_CN: "下一个领导者如果没有它，它就可能被覆盖。"
plan:
  - {minutes: 3, en: "Ask the class when an email counts as sent: when it’s written, when it’s handed off, or when it’s read?", zh_CN: "提问：邮件什么时候算发出？写好时、交出时，还是被读到时？"}
  - {minutes: 9, en: "Run the lesson. Before each reveal, have students vote, discuss for two minutes, and vote again.", zh_CN: "上这一课。先投票，讨论两分钟，再投一次，然后揭晓。"}
  - {minutes: 10, en: "Switch to the Logs view. Ask students to explain what outlined cells, filled cells and dots mean.", zh_CN: "切换到“日志”视图，请学生解释空心格、实心格和圆点各表示什么。"}
misconceptions:
  - wrong: {en: "An entry must reach a majority of the followers.", zh_CN: "条目必须到达多数跟随者。"}
    right: {en: "It must reach a majority of all voters, and the leader is one of them.", zh_CN: "必须到达的是多数投票成员，领导者也算在内。"}
  - wrong: {en: "A write is safe as soon as the leader has it.", zh_CN: "领导者有了，写入就安全了。"}
    right: {en: "If the leader crashes at that point, the write may be lost. It is safe only once it is committed.", zh_CN: "如果领导者这时宕机，写入就可能丢失。提交之后才安全。"}
