place: 1.2
number: 2
title: {en: "Raft in five minutes", zh_CN: "五分钟看懂 Raft"}
about:
  en: "Three nodes elect a leader, agree on a write, and keep going when the leader crashes."
  zh_CN: "三个节点选出领导者，就一次写入达成一致；领导者宕机后，它们照样工作。"
minutes: 5
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
    say:
      en: "Three nodes have just elected {leader} as their leader. The other two are followers."
      zh_CN: "三个节点刚刚选出了 {leader}：它是领导者（leader），其余是跟随者（follower）。"
    header: [leader]
    term: {en: "leader", zh_CN: "领导者"}
    show: {select: "{leader}"}
    point: ["node {leader}"]
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    first:
      en: "A client writes x = 5. Watch the write travel to {boss} and then on to the followers."
      zh_CN: "一个客户端写入 x = 5。看它怎么走：先到 {boss}，再到其他节点。"
    do: ["at {boss} put x 5"]
    wait: "logs_with('put x = 5') == 3 and calm"
    say:
      en: "{boss} appended x = 5 to its log, the ordered list of all changes, and sent it to {a} and {b}. Now all three have it."
      zh_CN: "{boss} 把 x = 5 加进自己的日志（所有变更的清单），再发给 {a} 和 {b}：现在三个节点都有了。"
    term: {en: "log", zh_CN: "日志"}
    point: ["entry put x = 5"]
  # From here on, the timers and the messages from {boss} to {b} are held, so two nodes have the entry and one does not,
  # no matter how long the class talks.
  - ask: {en: "The next write, x = 8, can’t reach {b}. When can {boss} tell the client that the write succeeded?", zh_CN: "接着写入 x = 8，但 {b} 收不到。{boss} 什么时候可以答复客户端“已写入”？"}
    choices:
      - {en: "As soon as {boss} has it on its own disk.", zh_CN: "{boss} 自己把它落盘以后。"}
      - {en: "As soon as two nodes have it on disk.", zh_CN: "两个节点落盘以后。", right: "commit(boss) >= entry(boss, 'put x = 8')", expected: true}
      - {en: "As soon as all three have it on disk.", zh_CN: "三个节点全都落盘以后。", right: "commit(boss) < entry(boss, 'put x = 8')"}
    do: ["hold '*' timers", "hold {boss} {b}", "at {boss} put x 8"]
    wait: "entry(boss, 'put x = 8') > 0 and commit(boss) >= entry(boss, 'put x = 8') and entry(b, 'put x = 8') == 0 and disks_with('put x = 8') == 2"
    hold: timers
    say:
      en: "Two out of three is enough. x = 8 is now committed, and no single failure can undo it."
      zh_CN: "三个里有两个存下就够了：x = 8 已提交，坏掉任何一个节点，它都不会丢。"
    header: [commit]
    term: {en: "committed", zh_CN: "已提交"}
    point: ["entry put x = 8"]
  - ask: {en: "We kill {boss}. What happens next?", zh_CN: "{boss} 被杀死。会发生什么？"}
    choices:
      - {en: "{a} and {b} elect a new leader.", zh_CN: "{a} 和 {b} 选出新的领导者。", right: "leader == a or leader == b", expected: true}
      - {en: "{a} and {b} wait until {boss} is back.", zh_CN: "{a} 和 {b} 一直等 {boss} 回来。", right: "leader == ''"}
      - {en: "The client picks a new leader.", zh_CN: "客户端挑选新的领导者。"}
    do: ["heal", "kill {boss}"]
    wait: "leader != '' and leader != boss"
    say:
      en: "A leader sends regular heartbeats. When they stopped, {leader} requested votes and became leader for term {term(leader)}."
      zh_CN: "{leader} 收不到心跳（领导者定期发出的消息），于是请求投票，成了任期 {term(leader)} 的领导者。"
    header: [term]
    term: {en: "heartbeats", zh_CN: "心跳"}
    point: ["tally", "node {leader}"]
  - remember: {now: "leader"}
    first:
      en: "A client reads x from the new leader, {now}."
      zh_CN: "一个客户端向新的领导者 {now} 读 x。"
    do: ["at {now} get x as seen"]
    wait: "seen == '8'"
    say:
      en: "x is still {seen}. A node can only be elected if it has every committed write."
      zh_CN: "x 仍然是 {seen}：谁能当选，谁的日志里就一定有全部已提交的内容。"
    point: ["client Alice"]
  - task:
      en: "Bring {boss} back: click it and choose “Start”."
      zh_CN: "让 {boss} 回来：点击它，选择“启动”。"
    hints:
      - {when: "stopped > 1", en: "One node can’t win an election on its own. Start the crossed-out nodes.", zh_CN: "一个节点单独当不了领导者。把画着叉的都启动。"}
      - {when: "paused > 0 or in_touch < running", en: "The nodes must be able to talk to each other. Choose “Resume” for a frozen node, and press H to heal the links.", zh_CN: "节点之间要能互相联系。对冻结的节点选择“解冻”，再按 H 修复链路。"}
      - {en: "The stopped node is crossed out. Click it to open its menu.", zh_CN: "停止的节点画着叉。点击它会打开菜单。"}
    solution: ["start --node {boss}"]
    mistakes:
      - ["restart {now}"]
      - ["partition {boss}", "start --node {boss}"]
    wait: "process(boss) == 'running' and calm"
    say:
      en: "{boss} is running again and has caught up on everything it missed."
      zh_CN: "{boss} 又在运行了，错过的内容也补上了。"
    point: ["log {boss}"]
review:
  - ask: {en: "Who decides the order of writes?", zh_CN: "谁决定写入的顺序？"}
    choices:
      - {en: "The leader, through its log", zh_CN: "领导者，依据它的日志", right: true}
      - {en: "The clients, by their clocks", zh_CN: "客户端，依据它们的时钟"}
      - {en: "Each node, as writes arrive", zh_CN: "各节点，依据到达顺序"}
    say: {en: "Each term has at most one leader, and the leader’s log defines the order.", zh_CN: "一个任期最多有一个领导者，顺序就在它的日志里。"}
    replay: 2
  - ask: {en: "What makes a follower start an election?", zh_CN: "什么会让跟随者发起选举？"}
    choices:
      - {en: "Hearing nothing from the leader", zh_CN: "一段时间收不到领导者的消息", right: true}
      - {en: "Falling far behind the leader’s log", zh_CN: "日志比领导者的落后太多"}
      - {en: "Receiving a write from a client", zh_CN: "直接收到了客户端的写入"}
    say: {en: "A follower’s election timer runs out when it stops hearing from the leader.", zh_CN: "领导者没有消息，它的选举计时器就会走完。"}
    replay: 4
  - ask: {en: "The leader crashes before a new entry reaches a majority. What happens to the entry?", zh_CN: "新条目还没有传到多数派，领导者就宕机了。这个条目会怎样？"}
    choices:
      - {en: "It is lost, because it wasn’t committed.", zh_CN: "会丢失，因为它还没有提交。"}
      - {en: "It survives if the next leader has it.", zh_CN: "会保留，只要新领导者有它。", right: true}
      - {en: "It survives as long as one disk has it.", zh_CN: "会保留，只要有一块磁盘存了它。", position: 1}
    say: {en: "The entry survives if the next leader has it; otherwise it is discarded. Either is allowed, because the client never got a response.", zh_CN: "下一个领导者有这个条目就保留，没有就丢弃。客户端还没有收到应答，所以两种结果都可以。"}
plan:
  - {minutes: 5, en: "Let the cluster run, and ask the class what the draining rings might mean.", zh_CN: "让集群运行，问学生：那些慢慢走空的圆环是什么意思？"}
  - {minutes: 15, en: "Run the lesson at a pace that suits the class.", zh_CN: "按学生的节奏上这一课。"}
  - {minutes: 15, en: "Have three students act as nodes, with sheets of paper as logs. The rest of the class decides when the leader crashes.", zh_CN: "三名学生扮演节点，用纸当日志；全班来“杀死”领导者。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "New entries wait for the next heartbeat.", zh_CN: "条目要等下一次心跳才发出。"}
    right: {en: "The leader sends new entries immediately, without waiting for a heartbeat.", zh_CN: "领导者会立即发出新条目，不等心跳。"}
