title: {en: "A follower crashes and catches up", zh_CN: "跟随者宕机与追赶"}
about:
  en: "A follower misses some writes. What does the leader send it, and can the leader tell why it was silent?"
  zh_CN: "一个跟随者错过了几次写入。领导者会发给它什么？又能否知道它为什么没有回音？"
minutes: 7
looks: cells
cluster: {nodes: 3}
rewindable: true
steps:
  - wait: "calm"
    show: {disc: term}
  - first: {en: "A client writes a = 1.", zh_CN: "接下来，一个客户端写入 a = 1。"}
    do: ["put a 1"]
    wait: "calm"
    say:
      en: "{leader} tracks a match index for each follower: the highest index where that follower’s log is known to match its own."
      zh_CN: "{leader} 为每个跟随者记着一个匹配索引（match index）：到这个索引为止，两份日志一致。"
    term: {en: "match index", zh_CN: "匹配索引"}
    show: {picture: logs}
    point: ["match"]
  - remember: {boss: "leader", away: "follower", before: "commit"}
    ask: {en: "We kill {away}. Will {boss} still accept writes?", zh_CN: "{away} 被杀死。{boss} 还接受写入吗？"}
    choices:
      - {en: "Yes, two of the three nodes are up.", zh_CN: "接受，三个里还有两个在运行。", right: "commit > before + 2", expected: true}
      - {en: "No, it has to wait for {away} to return.", zh_CN: "不接受，它要等 {away} 回来。", right: "commit <= before + 2"}
      - {en: "Yes, but it has to remove {away} first.", zh_CN: "接受，但它要先把 {away} 移除。", position: 1}
    task:
      en: "Crash the follower: click {away} and choose “Kill”."
      zh_CN: "让跟随者宕机：点击 {away}，选择“杀死”。"
    next: {en: "Kill {away}", zh_CN: "杀死 {away}"}
    solution: ["kill {away}"]
    done: "process(away) == 'stopped'"
    do: ["put a 2", "put a 3", "put a 4"]
    wait: "process(away) == 'stopped' and entry(boss, 'put a = 4') > 0 and commit >= entry(boss, 'put a = 4') and entry(away, 'put a = 2') == 0"
    say:
      en: "All three writes succeeded. {away}’s log stops at the point where it crashed."
      zh_CN: "三次写入都成功了。{away} 的日志停在它宕机的地方。"
    show: {picture: "logs"}
    point: ["log {away}", "entry put a = 4"]
  - remember: {end: "last(away)"}
    ask: {en: "{away} restarts. Which entry will {boss} send it first?", zh_CN: "{away} 重新启动。{boss} 最先发给它哪个条目？"}
    pick: entry
    choices:
      - {value: "{end + 1}", right: "entry(away, 'put a = 2') == end + 1", expected: true}
      - {value: "{end + 2}"}
      - {value: "{end + 3}"}
    task:
      en: "Bring it back: click {away} and choose “Start”."
      zh_CN: "重启这个节点：点击 {away}，选择“启动”。"
    next: {en: "Start {away}", zh_CN: "启动 {away}"}
    solution: ["start --node {away}"]
    done: "process(away) == 'running'"
    wait: "process(away) == 'running' and entry(away, 'put a = 4') > 0 and calm"
    say:
      en: "A leader sends only what comes after a follower’s match index. {away} has accepted the entries from index {end + 1} on."
      zh_CN: "领导者只发送跟随者的匹配索引之后的条目。{away} 已经接受了从索引 {end + 1} 开始的条目。"
    point: ["at {away} entry put a = 2", "at {away} message append-accepted to {boss}"]
  - remember: {mark: "revision", slow: "follower(2)"}
    task:
      en: "Make a follower miss at least two writes without killing it."
      zh_CN: "让一个跟随者错过至少两次写入，但不要杀死它。"
    hints:
      - {when: "stopped > 0", en: "Killing a node doesn’t count. Choose “Start” to bring it back, then try something less drastic.", zh_CN: "宕机的不算。先“启动”它，再想一个温和些的办法。"}
      - {when: "in_touch < majority", en: "Writes require two of the three nodes. Start or resume a node, or press H to heal the links.", zh_CN: "三个里要留下两个，否则什么也写不进去。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "in_touch(n1) + in_touch(n2) + in_touch(n3) < 9", en: "Now click “Write” twice.", zh_CN: "现在点击两次“写入”。"}
      - {when: "revision > mark", en: "Every follower received that write. Freeze or isolate a follower first, then write twice.", zh_CN: "每个跟随者都收到了这次写入。先冻结或隔离一个跟随者，再写两次。"}
      - {en: "Try cutting a link or freezing a node. Then write a key twice.", zh_CN: "可以切断链路，也可以冻结节点。然后写两次键。"}
    solution: ["pause {slow}", "put a 7", "put a 8"]
    mistakes:
      - ["pause {slow}", "put a 5"]
      - ["kill {slow}", "put a 5", "put a 6", "start --node {slow}"]
      - ["transfer {slow}", "put a 5", "put a 6"]
    wait: "running + paused == 3 and revision > mark + 1 and ((in_touch(n1) < 3 and revision(n1) + 1 < revision) or (in_touch(n2) < 3 and revision(n2) + 1 < revision) or (in_touch(n3) < 3 and revision(n3) + 1 < revision))"
    say:
      en: "The leader sees only that a follower is silent, not whether it is slow, frozen, isolated or down. A failure detector can only guess."
      zh_CN: "领导者只知道跟随者没有回音，不知道它是变慢、冻结、断网还是宕机。故障检测器只能靠猜。"
    header: [leader]
    term: {en: "failure detector", zh_CN: "故障检测器"}
    point: ["log"]
  - do: ["heal"]
review:
  - ask: {en: "A process hasn’t responded for 10 s. Has it crashed?", zh_CN: "一个进程 10 秒没有回应。它宕机了吗？"}
    choices:
      - {en: "It has, because no freeze lasts that long.", zh_CN: "宕机了，因为冻结不会这么久。"}
      - {en: "We can’t tell, because a slow one is silent too.", zh_CN: "无法断定，因为很慢的进程也没有回音。", right: true}
      - {en: "It hasn’t, if its connection is still open.", zh_CN: "没有宕机，只要连接还开着。", position: 1}
    say: {en: "It could be slow, frozen or unreachable, and it could come back at any time.", zh_CN: "它可能很慢、被冻结或断开，随时可能回来。"}
  - ask: {en: "In a three-node cluster, one follower is down. Which clients notice?", zh_CN: "三个节点里有一个跟随者宕机了。哪些客户端会察觉？"}
    choices:
      - {en: "Those that were connected to that node", zh_CN: "正好连着那个节点的客户端", right: true}
      - {en: "Those that try to write while it is down", zh_CN: "在此期间写入的客户端"}
      - {en: "Those whose keys were stored on that node", zh_CN: "键正好存在那个节点上的客户端"}
    say: {en: "A majority is still up, so the cluster keeps serving requests.", zh_CN: "多数派还在，集群照常服务。"}
    replay: 3
  - ask: {en: "A follower has an entry that conflicts with the leader’s log. Can it keep that entry?", zh_CN: "跟随者有一个条目与领导者的日志冲突。它可以保留这个条目吗？"}
    choices:
      - {en: "Yes, if it has already saved the entry to disk.", zh_CN: "可以，只要这个条目已经落盘。"}
      - {en: "No, the leader’s entry takes its place.", zh_CN: "不可以，它会被领导者的条目替换。", right: true}
      - {en: "No, it must erase its whole log and start over.", zh_CN: "不可以，它必须清空日志从头再来。", position: 1}
    say: {en: "Such an entry was never committed, so the leader’s log takes precedence.", zh_CN: "那样的条目从未提交；以领导者的日志为准。"}
plan:
  - {minutes: 3, en: "You were out sick for a week. How do you find out what you missed?", zh_CN: "你病了一周。怎样弄清错过了什么？"}
  - {minutes: 7, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 15, en: "Choose “Try it yourself”, and kill, freeze and isolate a follower in turn. On the timeline, compare how it comes back each time.", zh_CN: "选择“自己动手”，依次杀死、冻结和隔离一个跟随者。在时间线上比较它每次是怎样回来的。"}
misconceptions:
  - wrong: {en: "A returning node brings its old data back into the cluster.", zh_CN: "回来的节点会把旧数据带进集群。"}
    right: {en: "The node returns as a follower, and any entries that conflict with the leader’s log are discarded.", zh_CN: "它只是跟随：与领导者日志不符的部分会被截掉。"}
  - wrong: {en: "A timeout proves that a process has crashed.", zh_CN: "超时证明进程已经宕机。"}
    right: {en: "A timeout only proves that no response arrived in time. The process may still be running.", zh_CN: "它只证明没有及时应答。进程可能仍在活动。"}
