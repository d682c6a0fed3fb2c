title: {en: "Why consensus?", zh_CN: "为什么要达成一致"}
about:
  en: "A single node stores a value, then crashes. Would two nodes do better? What about three?"
  zh_CN: "一个节点保存着一个值，然后它宕机了。两个节点会更好吗？三个呢？"
minutes: 6
looks: cells
cluster: {nodes: 1}
rewindable: true
steps:
  - wait: "calm"
  - first: {en: "We start with one node, a process on this machine. A client writes x = 8.", zh_CN: "先从一个节点开始，它是本机上的一个进程。一个客户端写入 x = 8。"}
    do: ["put x 8"]
    wait: "disks_with('put x = 8') == 1"
    say:
      en: "Node n1 stores x = 8. The programs that read and write its data are called clients."
      zh_CN: "节点 n1 保存着 x = 8。读写它的程序叫做客户端。"
    header: []
    term: {en: "clients", zh_CN: "客户端"}
    point: ["node n1", "client Alice"]
  - ask: {en: "We kill n1. What does a client get when it reads x?", zh_CN: "n1 被杀死。客户端读 x 会得到什么？"}
    choices:
      - {en: "It gets 8 from the disk.", zh_CN: "从磁盘得到 8。"}
      - {en: "It gets no response at all.", zh_CN: "得不到任何应答。", right: "process(n1) == 'stopped'", position: 1}
      - {en: "It gets an empty value.", zh_CN: "得到一个空的值。"}
    task:
      en: "Crash the node: click n1 and choose “Kill”."
      zh_CN: "让节点宕机：点击 n1，选择“杀死”。"
    next: {en: "Kill n1", zh_CN: "杀死 n1"}
    solution: ["kill n1"]
    done: "process(n1) == 'stopped'"
    do: [{refused: "at n1 get x as seen"}]
    wait: "process(n1) == 'stopped'"
    say:
      en: "There is no response. When everything depends on one node, that node is a single point of failure."
      zh_CN: "没有任何应答。如果一切都依赖一个节点，这个节点就是单点故障。"
    term: {en: "single point of failure", zh_CN: "单点故障"}
    point: ["client Alice"]
  - task:
      en: "See whether x is still there: click n1 and choose “Start”."
      zh_CN: "看看 x 还在不在：点击 n1，选择“启动”。"
    next: {en: "Start n1", zh_CN: "启动 n1"}
    solution: ["start --node n1"]
    done: "process(n1) == 'running'"
    do: [{until: "calm"}, "at n1 get x as seen"]
    wait: "seen == '8'"
    say:
      en: "x is {seen}. A single node keeps its data through a crash, but it can’t answer while it is down."
      zh_CN: "x 是 {seen}。单个节点宕机后数据还在，但宕机期间谁也读不到。"
    point: ["client Alice"]
  - first: {en: "A second node joins, with its own disk.", zh_CN: "接下来，第二个节点加入，它有自己的磁盘。"}
    do: ["add"]
    wait: "members == 2 and running == 2 and calm and logs_with('put x = 8') == 2 and logs_with('publish n2') == 2"
    say:
      en: "{newest} has copied all the data, so the value is now in two places. Each copy is called a replica."
      zh_CN: "{newest} 复制了全部内容：现在这个值存了两份，每一份叫做一个副本。"
    term: {en: "replica", zh_CN: "副本"}
    point: ["entry put x = 8"]
  - remember: {second: "newest"}
    ask: {en: "{second} crashes. Can n1 safely keep accepting writes on its own?", zh_CN: "如果 {second} 宕机，n1 可以独自继续接受写入吗？"}
    choices:
      - {en: "Yes, it still has a complete copy of the data.", zh_CN: "可以，它那里仍然有全部的数据。"}
      - {en: "No, the other node may just be unreachable.", zh_CN: "不可以，对方也许只是断了网。", right: "roles('leader') == 0"}
      - {en: "No, some keys may be only on the other node.", zh_CN: "不可以，有些键也许只存在对方那里。"}
    task:
      en: "Crash the second node: click {second} and choose “Kill”."
      zh_CN: "让第二个节点宕机：点击 {second}，选择“杀死”。"
    next: {en: "Kill {second}", zh_CN: "杀死 {second}"}
    solution: ["kill {second}"]
    done: "process(second) == 'stopped'"
    wait: "roles('leader') == 0 and process(second) == 'stopped'"
    hold: timers
    say:
      en: "n1 no longer leads, because {second} might just be unreachable. If both carried on alone, x could end up with two values."
      zh_CN: "n1 不再是领导者：{second} 也许还活着，只是网线断了。如果两边各写各的，x 就可能有两个值。"
    point: ["members", "node n1"]
  - first: {en: "{second} comes back, and a third node joins.", zh_CN: "我们重启 {second}，再加入第三个节点。"}
    do: ["start --node {second}", {until: "running == 2 and calm"}, "add"]
    wait: "members == 3 and running == 3 and calm and entry(leader, 'publish n3') > 0"
    within: 60s
    say:
      en: "With three nodes, any two form a majority, also called a quorum."
      zh_CN: "现在有三个节点，任意两个就是多数派，也叫法定人数（quorum）。"
    term: {en: "majority", zh_CN: "多数派"}
    point: ["members"]
  - remember: {third: "newest"}
    ask: {en: "{third} crashes, and then a client writes x = 9. On how many disks will x = 9 be committed?", zh_CN: "{third} 宕机后，一个客户端写入 x = 9。它提交时会在几块磁盘上？"}
    pick: number
    choices:
      - {value: "1", right: "disks_with('put x = 9') == 1"}
      - {value: "2", right: "disks_with('put x = 9') == 2", expected: true}
      - {value: "3", right: "disks_with('put x = 9') == 3"}
      - {en: "It is never committed", zh_CN: "它提交不了"}
    task:
      en: "Crash the third node: click {third} and choose “Kill”."
      zh_CN: "让第三个节点宕机：点击 {third}，选择“杀死”。"
    next: {en: "Kill {third}", zh_CN: "杀死 {third}"}
    solution: ["kill {third}"]
    done: "process(third) == 'stopped'"
    do: ["put x 9"]
    wait: "process(third) == 'stopped' and leader != '' and calm and disks_with('put x = 9') == 2"
    say:
      en: "The write x = 9 succeeds. Two of the three nodes have it, so any majority includes a node that does. This is consensus."
      zh_CN: "x = 9 写入成功：三个里有两个存下了它，而任意两个节点里，至少有一个存着它。这就是共识。"
    term: {en: "consensus", zh_CN: "共识"}
    point: ["entry put x = 9"]
  - task:
      en: "Get x = 9 onto all three disks."
      zh_CN: "让三块磁盘都存下 x = 9。"
    hints:
      - {when: "stopped > 1", en: "One node out of three is not a majority. Start all the crossed-out nodes.", zh_CN: "三个里只剩一个，不是多数派。把画着叉的都启动。"}
      - {when: "paused > 0 or in_touch < running", en: "The nodes must be able to talk to each other. Choose “Resume” for a frozen node, and press H to heal the links.", zh_CN: "节点之间要能互相联系。对冻结的节点选择“解冻”，再按 H 修复链路。"}
      - {en: "Which node lacks x = 9, and why? Click it.", zh_CN: "哪个节点没有 x = 9？为什么？点击它看看。"}
    solution: ["start --node {third}"]
    mistakes:
      - ["restart {second}"]
      - ["kill n1", "kill {second}", "start --node {third}"]
    wait: "process(third) == 'running' and entry(third, 'put x = 9') > 0 and calm"
    say:
      en: "{third} got x = 9 from the other nodes. No one had to copy it over by hand."
      zh_CN: "{third} 从其他节点那里得知了 x = 9：不需要有人手工告诉它。"
    point: ["at {third} entry put x = 9"]
review:
  - ask: {en: "How many nodes can a five-node cluster lose and still accept writes?", zh_CN: "五个节点里最多坏几个，写入还能继续？"}
    choices:
      - {en: "One", zh_CN: "一个"}
      - {en: "Two", zh_CN: "两个", right: true}
      - {en: "Four", zh_CN: "四个"}
    say: {en: "Three out of five is a majority, so two nodes can be down.", zh_CN: "五个里有三个就是多数派，所以可以缺两个。"}
  - ask: {en: "Does a four-node cluster tolerate more failures than a three-node cluster?", zh_CN: "四个节点的集群，是不是比三个节点的更能容错？"}
    choices:
      - {en: "Yes, it can lose two nodes instead of one.", zh_CN: "是，它可以容忍两个节点宕机。"}
      - {en: "No, it needs three nodes for a majority.", zh_CN: "不是，它的多数派是三个节点。", right: true}
      - {en: "No, an even number can’t elect a leader.", zh_CN: "不是，偶数个节点选不出领导者。"}
    say: {en: "A majority of four is three, so the fourth node adds no fault tolerance.", zh_CN: "四个节点的多数派是三个：多出来的第四个并不增加容错能力。"}
  - ask: {en: "Why do any two majorities have a node in common?", zh_CN: "为什么任意两个多数派都有共同的节点？"}
    choices:
      - {en: "Each has more than half of the nodes.", zh_CN: "每个多数派都超过一半。", right: true}
      - {en: "Each must include the current leader.", zh_CN: "每个多数派都包含领导者。", position: 1}
      - {en: "Each cluster has an odd number of nodes.", zh_CN: "集群的节点数是奇数。", position: 1}
    say: {en: "Two groups that each contain more than half must overlap, and the shared node knows what was decided.", zh_CN: "两组都超过一半，就必有重叠：重叠的节点知道已经决定了什么。"}
plan:
  - {minutes: 5, en: "Ask the class what would happen to their data if their laptop died right now.", zh_CN: "先问学生：如果这台电脑现在坏了，你的数据在哪里？"}
  - {minutes: 6, en: "Run the lesson. Have the class vote before each reveal.", zh_CN: "上这一课；每次揭晓前先让大家投票。"}
  - {minutes: 10, en: "In pairs, draw five nodes and try to find two majorities that don’t overlap. Why is it impossible?", zh_CN: "两人一组：试画出五个节点里两个不重叠的多数派。为什么画不出来？"}
misconceptions:
  - wrong: {en: "Adding a node always makes a cluster more fault tolerant.", zh_CN: "每加一个节点，集群都更能容错。"}
    right: {en: "It takes two more nodes to tolerate one more failure. A cluster of three or four nodes tolerates one failure, and a cluster of five tolerates two.", zh_CN: "每多两个节点，才多容忍一个故障：三个和四个都容忍一个，五个容忍两个。"}
  - wrong: {en: "Four nodes are safer than three.", zh_CN: "四个节点比三个更安全。"}
    right: {en: "Both tolerate only one failure, because a four-node cluster needs three nodes to agree.", zh_CN: "两者都只能缺一个：四个节点里要有三个同意。"}
