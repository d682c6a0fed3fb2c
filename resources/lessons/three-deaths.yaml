place: 2.10
number: 25
title: {en: "Three ways to fail", zh_CN: "三种故障"}
about:
  en: "To the rest of the cluster, killed, frozen and isolated nodes all look the same. The difference shows when they come back."
  zh_CN: "被杀死、被冻结、断网：在其他节点看来都一样。区别在回来的时候。"
minutes: 7
looks: cells
cluster: {nodes: 5}
steps:
  - wait: "calm"
    show: {disc: term}
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    ask: {en: "We kill {a} but only freeze {b}. What can {boss} tell from Raft’s messages?", zh_CN: "{a} 被杀死，{b} 只是被冻结。{boss} 从 Raft 的消息里能看出什么？"}
    choices:
      - {en: "That {a} is dead and {b} is still alive.", zh_CN: "{a} 宕机了，{b} 还活着。"}
      - {en: "That neither {a} nor {b} is responding.", zh_CN: "{a} 没有应答，{b} 也没有。", right: "match(a) < last(boss) and match(b) < last(boss)"}
      - {en: "That {a} is silent but {b} still responds.", zh_CN: "{a} 没有应答，{b} 还在应答心跳。"}
    do: ["kill {a}", "pause {b}", "put x 1"]
    wait: "process(b) == 'paused' and entry(boss, 'put x = 1') > 0 and commit(boss) >= entry(boss, 'put x = 1')"
    say:
      en: "Silence doesn’t tell you what went wrong. A failure detector is only ever a guess based on a timeout."
      zh_CN: "没有回音，说明不了原因。故障检测器其实是在猜：等够了时间，就当对方坏了。"
    term: {en: "failure detector", zh_CN: "故障检测器"}
    point: ["node {a}", "node {b}"]
  - ask: {en: "Both nodes come back. Which one has to read its log from disk?", zh_CN: "两个都回来了。哪一个必须从磁盘读取日志？"}
    choices:
      - {en: "The killed node {a}", zh_CN: "被杀死的 {a}", right: true}
      - {en: "The frozen node {b}", zh_CN: "被冻结的 {b}"}
      - {en: "Both {a} and {b}", zh_CN: "{a} 和 {b} 都要"}
    do: ["start --node {a}", "resume {b}"]
    wait: "running == 5 and calm"
    say:
      en: "{b} picked up exactly where it left off, unaware that time had passed. That makes a freeze the most dangerous failure."
      zh_CN: "{b} 从停下的那一步接着做，还以为时间没有过去：所以冻结是最危险的故障。"
    point: ["action resume {b}", "node {b}"]
  - remember: {steady: "leader", c: "follower(3)"}
    first: {en: "Now the third kind of failure: we isolate {c} from the network.", zh_CN: "再看第三种故障：让 {c} 断网。"}
    do: ["partition {c}"]
    wait: "role(c) == 'pre-candidate'"
    hold: timers
    say:
      en: "{c} hears from no one. It can’t tell whether it is isolated or all the others have crashed, so it requests votes."
      zh_CN: "{c} 谁的消息也收不到。它分不清是自己断了网，还是别人都宕机了，于是请求投票。"
    show: {select: "{c}"}
    point: ["node {c}", "at {c} message pre-vote-request"]
  - first: {en: "A client writes x = 2, and then we reconnect {c}.", zh_CN: "一个客户端写入 x = 2，然后 {c} 重新连上。"}
    do: ["at {steady} put x 2", "heal"]
    wait: "running == 5 and calm and entry(c, 'put x = 2') > 0"
    say:
      en: "{c}’s process never stopped while it was isolated, so after reconnecting it only needed the entry that it had missed."
      zh_CN: "{c} 被隔离时进程从未停过，所以重新连上之后，它只需要补上错过的条目。"
    point: ["at {c} entry put x = 2", "node {c}"]
    show: {picture: logs}
  - remember: {lead: "leader"}
    task:
      en: "These failures can happen to a leader too. Try the most dangerous one: freeze the leader."
      zh_CN: "这些故障也会发生在领导者身上。试试最危险的一种：冻结领导者。"
    hints:
      - {when: "in_touch < majority", en: "An election requires three of the five nodes. Start or resume a node, or press H to heal the links.", zh_CN: "五个里要有三个在运行才能选举。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "paused + stopped > 0 and leader != ''", en: "That didn’t freeze a leader. Click {leader}, which wears the crown, and choose “Freeze”.", zh_CN: "还没有领导者被冻结。请点击戴王冠的 {leader}，选择“冻结”。"}
      - {en: "Click the leader and choose “Freeze”.", zh_CN: "点击领导者，选择“冻结”。"}
    solution: ["pause {lead}"]
    mistakes:
      - ["kill {lead}"]
      - ["pause {follower}"]
    wait: "leader != '' and ((process(n1) == 'paused' and role(n1) == 'leader') or (process(n2) == 'paused' and role(n2) == 'leader') or (process(n3) == 'paused' and role(n3) == 'leader') or (process(n4) == 'paused' and role(n4) == 'leader') or (process(n5) == 'paused' and role(n5) == 'leader'))"
    say:
      en: "{leader} is the new leader. When the frozen node resumes, it will think it is still leader until it sees the higher term."
      zh_CN: "现在 {leader} 是领导者。被冻结的那个醒来时仍以为自己是领导者，直到有消息告诉它更高的任期。"
    header: [term, leader]
    point: ["node {leader}"]
review:
  - ask: {en: "A process hasn’t responded for 10 s. Has it crashed?", zh_CN: "一个进程 10 秒没有回应。它宕机了吗？"}
    choices:
      - {en: "It has, because no freeze lasts that long.", zh_CN: "宕机了，因为冻结不会这么久。"}
      - {en: "We can’t tell, because a slow one is silent too.", zh_CN: "无法断定，因为很慢的进程也没有回音。", right: true}
      - {en: "It hasn’t, if its connection is still open.", zh_CN: "没有宕机，只要连接还开着。", position: 1}
    say: {en: "It could be slow, frozen or unreachable, and it could come back at any time.", zh_CN: "它可能很慢、被冻结或断开，随时可能回来。"}
    replay: 2
  - ask: {en: "Which of these can pause a process in production?", zh_CN: "在生产环境中，下面哪种情况会让进程停顿？"}
    choices:
      - {en: "An overloaded host or a VM migration", zh_CN: "机器过载或者虚拟机迁移", right: true}
      - {en: "A cut network cable or a firewall rule", zh_CN: "网线断开或者防火墙拦截"}
      - {en: "A clock that is set to the wrong time", zh_CN: "机器的时钟被设错了时间"}
    say: {en: "Garbage collection can do it too. After a pause, a process can’t assume that what it knew before is still true.", zh_CN: "垃圾回收也会造成停顿。停顿之后，进程不能假定之前知道的事仍然成立。"}
  - ask: {en: "What stops an old leader from writing when it comes back?", zh_CN: "什么机制阻止回来的旧领导者写入？"}
    choices:
      - {en: "The term that each message carries", zh_CN: "每条消息里带着的任期", right: true}
      - {en: "The expiry time of its leadership", zh_CN: "它的领导权的到期时间"}
      - {en: "Its removal from the member list", zh_CN: "它已经被移出成员名单", position: 2}
    say: {en: "The other nodes reject messages from an older term and reply with the current one.", zh_CN: "其他节点拒绝旧任期的消息，并告知自己的任期。"}
    replay: 6
plan:
  - {minutes: 5, en: "A friend isn’t answering your messages. List the possible reasons. Which of them could you tell apart?", zh_CN: "朋友没有回消息。列出原因；哪些能分辨出来？"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "On the timeline, compare how each of the three nodes came back.", zh_CN: "在时间轴上比较三种回来的方式。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "A timeout proves that a process has crashed.", zh_CN: "超时证明进程已经宕机。"}
    right: {en: "A timeout only proves that no response arrived in time. The process may still be running.", zh_CN: "它只证明没有及时应答。进程可能仍在活动。"}
