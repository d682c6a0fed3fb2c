title: {en: "Elections and random timeouts", zh_CN: "选举与随机超时"}
about:
  en: "Learn why a follower starts an election, who wins it, and why the timeouts are random."
  zh_CN: "跟随者为什么请求投票？谁能得到选票？计时器为什么是随机的？"
minutes: 8
# With CheckQuorum, a follower whose timer is frozen would ignore candidates.
cluster: {nodes: 3, check-quorum: off}
engine: raftarium  # the captions describe the election timers
rewindable: true
steps:
  - wait: "calm"
    say:
      en: "The ring around each follower shows its election timeout. It drains steadily, and every heartbeat from {leader} refills it."
      zh_CN: "跟随者外面的圆环就是它的选举超时，会逐渐缩短；{leader} 每来一次心跳，圆环就重新填满。"
    term: {en: "election timeout", zh_CN: "选举超时"}
    point: ["timers", "at {leader} message heartbeat"]
  - do: ["hold '*' timers"]
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", old: "term"}
    ask: {en: "{boss} is about to freeze. What will {a} and {b} do?", zh_CN: "{boss} 马上会停住不动。{a} 和 {b} 会做什么？"}
    choices:
      - {en: "They wait for {boss} to resume.", zh_CN: "一直等到 {boss} 恢复运行。"}
      - {en: "The first to time out seeks votes.", zh_CN: "先超时的那个去争取选票。", right: "role(a) == 'pre-candidate'", expected: true}
      - {en: "The deputy that {boss} chose takes over.", zh_CN: "由 {boss} 指定的副手接任。"}
    task:
      en: "Stop the heartbeats: click {boss} and choose “Freeze”."
      zh_CN: "让心跳停下来：点击 {boss}，选择“冻结”。"
    next: {en: "Freeze {boss}", zh_CN: "冻结 {boss}"}
    solution: ["pause {boss}"]
    done: "process(boss) == 'paused'"
    do: ["hold {a} {b}", "hold {a} timers --off", {until: "role(a) == 'pre-candidate'"}, "hold '*' timers"]
    wait: "role(a) == 'pre-candidate' and term(a) == old"
    hold: timers
    say:
      en: "{a}’s timer ran out. Before it starts an election, it asks whether it could win. This poll is a pre-vote. We hold its message and all timers."
      zh_CN: "{a} 的计时器走完了。发起选举之前，它先问一问自己能否当选，这叫预投票（pre-vote）。我们暂扣了它的消息，也停住了所有计时器。"
    term: {en: "pre-vote", zh_CN: "预投票"}
    point: ["at {a} message pre-vote-request to {b}", "node {a}"]
  - ask: {en: "{b} is going to support {a}. What will {a}’s term be when it becomes the leader?", zh_CN: "{b} 会支持 {a}。{a} 当选时，它的任期是多少？"}
    pick: number
    choices:
      - {value: "{old}", right: "term(a) == old"}
      - {value: "{old + 1}", right: "term(a) == old + 1", expected: true}
      - {value: "{old + 2}", right: "term(a) == old + 2"}
    task:
      en: "Click {a}’s pre-vote request, which is waiting on its way to {b}, and choose “Deliver”."
      zh_CN: "{a} 的预投票请求正停在去 {b} 的路上。点击它，选择“送达”。"
    next: {en: "Deliver it to {b}", zh_CN: "送达 {b}"}
    solution: ["hold {a} {b} --off"]
    done: "term(a) > old"
    do: ["hold {a} {b} --off"]
    wait: "leader == a and commit(a) == last(a)"
    hold: timers
    say:
      en: "{a} became a candidate for the next term, and sent RequestVote. With its own vote and {b}’s, it is the leader of term {term(a)}."
      zh_CN: "{a} 成为下一个任期的候选人，发出 RequestVote。有了自己和 {b} 的两票，它成了任期 {term(a)} 的领导者。"
    header: [leader, term]
    term: {en: "candidate", zh_CN: "候选人"}
    point: ["tally", "at {a} message vote-request", "node {a}"]
  - say:
      en: "Each election starts a new numbered period called a term. This election took the cluster from term {old} to term {term}."
      zh_CN: "每次选举都开始一段带编号的时期，叫任期（term）：原来是 {old}，现在是 {term}。"
    term: {en: "term", zh_CN: "任期"}
    point: ["node {boss}", "node {leader}"]
  - say:
      en: "A new leader first appends an empty entry, a no-op. Committing it also commits whatever earlier leaders left in the log."
      zh_CN: "新领导者先追加一个空条目（no-op）。它一提交，以前的领导者留在日志里的条目也就都提交了。"
    term: {en: "no-op", zh_CN: "空条目"}
    point: ["at {a} entry noop"]
  - ask: {en: "{boss} resumes, still believing that it is the leader. Which node steps down?", zh_CN: "{boss} 醒来时，仍以为自己是领导者。哪个节点会下台？"}
    pick: node
    choices:
      - {value: "{boss}", right: "role(boss) == 'follower'", expected: true}
      - {value: "{a}", right: "role(a) == 'follower'"}
      - {en: "Neither of them", zh_CN: "两个都不下台"}
    task:
      en: "Wake it up: click {boss} and choose “Resume”."
      zh_CN: "把它唤醒：点击 {boss}，选择“解冻”。"
    next: {en: "Resume {boss}", zh_CN: "解冻 {boss}"}
    solution: ["resume {boss}"]
    done: "process(boss) == 'running'"
    wait: "process(boss) == 'running' and calm and role(boss) == 'follower' and leader == a"
    say:
      en: "{boss} is now a follower in term {term}. Votes, appends and heartbeats carry a term, and a leader that sees a higher one steps down."
      zh_CN: "{boss} 现在是任期 {term} 的跟随者。投票、追加和心跳消息都带着任期，领导者一看到更高的任期就下台。"
    point: ["terms", "node {boss}"]
  - remember: {now: "leader", other: "follower"}
    task:
      en: "Get a node other than {now} elected, any way you like."
      zh_CN: "用任何办法，让 {now} 以外的节点当上领导者。"
    hints:
      - {en: "“Time out now” isn’t enough, because the leader’s next heartbeat ends the attempt.", zh_CN: "光选“立即超时”不够：领导者的下一次心跳一到，这次尝试就结束了。"}
      - {when: "in_touch < majority", en: "A node can’t get two votes on its own. Start or resume a node, or press H to heal the links.", zh_CN: "一个节点单独凑不齐两票。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "leader == ''", en: "There is no leader at the moment. Wait for an election.", zh_CN: "现在没有领导者。请等待选举。"}
      - {when: "leader == now and running < 3", en: "Losing a follower doesn’t start an election, because {now} still sends heartbeats. Bring the follower back, and try {now}.", zh_CN: "少一个跟随者不会引起选举，因为 {now} 还在发心跳。让跟随者回来，再对 {now} 试试。"}
      - {en: "What triggered the last election? Click {now}.", zh_CN: "刚才是什么让其他节点行动起来的？点击 {now}。"}
      - {en: "Choose “Kill” or “Freeze” from {now}’s menu, or “More” → “Transfer leadership” from another node’s menu.", zh_CN: "在 {now} 的菜单里选择“杀死”或“冻结”；或者在另一个节点的菜单里选择“更多”→“把领导权移交给它”。"}
    solution: ["kill {now}"]
    mistakes:
      - ["kill {other}"]
      - ["kill {other}", "kill {now}"]
    wait: "leader != '' and leader != now"
    say:
      en: "{leader} is the leader for term {term(leader)}. Whichever method you used, that node had to win an election."
      zh_CN: "{leader} 成了任期 {term(leader)} 的领导者。不管用哪种办法，都要赢得选票。"
    point: ["votes"]
review:
  - ask: {en: "Why are election timeouts randomized?", zh_CN: "超时为什么是随机的？"}
    choices:
      - {en: "So that attackers can’t predict an election.", zh_CN: "让攻击者猜不到选举的时间。"}
      - {en: "So that one node starts before the rest.", zh_CN: "让某个节点比别人先发起选举。", right: true}
      - {en: "So that the nodes take turns as leader.", zh_CN: "让各节点轮流当领导者。"}
    say: {en: "With identical timeouts, several nodes would often become candidates at once and split the vote.", zh_CN: "如果超时都一样，常会有几个节点同时成为候选人，选票就被瓜分了。"}
    replay: 1
  - ask: {en: "How many times can a node vote in one term?", zh_CN: "一个节点在一个任期里可以投几次票？"}
    choices:
      - {en: "Once in the whole term", zh_CN: "整个任期只能投一次", right: true}
      - {en: "Once for each candidate", zh_CN: "给每个候选人各投一次"}
      - {en: "Once after each restart", zh_CN: "每次重启之后可以投一次", position: 1}
    say: {en: "Only once, so a term never has two leaders. The vote is saved to disk, so the node remembers it after a restart.", zh_CN: "一次。所以一个任期不会有两个领导者。选票记在磁盘上，重启也不会忘。"}
    replay: 4
  - ask: {en: "By default, etcd’s election timeout is 1 to 2 s. What if messages are sometimes delayed by 3 s?", zh_CN: "etcd 默认的选举超时是 1 到 2 秒。如果消息有时延迟 3 秒呢？"}
    choices:
      - {en: "A leader can be replaced although it is healthy.", zh_CN: "正常的领导者也会被换掉。", right: true}
      - {en: "A committed write can be lost.", zh_CN: "已提交的写入可能会丢失。"}
      - {en: "Two leaders can win the same term.", zh_CN: "同一任期可能选出两个领导者。", position: 1}
    say: {en: "The cluster may be briefly unavailable, but it never loses data. Timing affects availability, not safety.", zh_CN: "集群可能暂时不可用，但不会丢数据：时序只影响可用性，不影响安全性。"}
plan:
  - {minutes: 3, en: "Watch the rings for a minute. What refills them?", zh_CN: "看一分钟圆环。是什么把它们重新填满？"}
  - {minutes: 8, en: "Run the lesson. Let a student take the controls for the task.", zh_CN: "上这一课；到任务时请一名学生操作。"}
  - {minutes: 10, en: "Switch the pace to the Raft paper’s timing, then to etcd’s. What changes, and what stays the same?", zh_CN: "把节奏改为“论文”，再改为“etcd”：什么没变，什么变了？"}
misconceptions:
  - wrong: {en: "The old leader appoints the new one.", zh_CN: "新领导者由旧领导者指定。"}
    right: {en: "Leaders are always elected. Even a leadership transfer just tells a follower to start an election right away.", zh_CN: "由选票产生。即使是移交，也只是让某个跟随者立即请求投票。"}
  - wrong: {en: "A timeout proves that a node has crashed.", zh_CN: "超时证明节点已经宕机。"}
    right: {en: "A timeout only proves that no response arrived in time. The node may be frozen or unreachable, and may come back as if nothing had happened.", zh_CN: "它只证明没有及时应答。节点可能被冻结或断了网，回来时还以为什么也没发生。"}
  - wrong: {en: "New entries wait for the next heartbeat.", zh_CN: "条目要等下一次心跳才发出。"}
    right: {en: "The leader sends new entries immediately, without waiting for a heartbeat.", zh_CN: "领导者会立即发出新条目，不等心跳。"}
