title: {en: "Does real etcd do the same?", zh_CN: "真正的 etcd 也是这样吗？"}
about:
  en: "Partition a Raftarium cluster and a real etcd cluster side by side. This lesson needs etcd to be installed."
  zh_CN: "并排运行 Raftarium 集群和真正的 etcd 集群，对两者做同样的网络分区。本课需要先安装 etcd。"
minutes: 6
looks: cells
cluster: {nodes: 3}
engine: both
steps:
  - wait: "calm and running == 3"
    within: 60s
  - do: ["transfer n1", {until: "calm and leader == 'n1'"}, "put x 5"]
    wait: "calm and leader == 'n1' and logs_with('put x = 5') == 3"
    within: 60s
    show: {disc: value}
    say:
      en: "We run the same steps on Raftarium and on unmodified etcd. In both, n1 leads and x is 5. The terms can differ, because the first leader is random."
      zh_CN: "我们对 Raftarium 和未经修改的 etcd 执行同样的步骤。两边都由 n1 领导，x 都是 5。第一任领导者是随机的，所以任期可能不同。"
    header: [leader]
    point: ["entry put x = 5", "node n1"]
  - say:
      en: "A proxy shows us every Raft message that etcd sends. It can’t see etcd’s election timers, so they aren’t drawn."
      zh_CN: "etcd 发出的每条 Raft 消息都经过一个代理，所以我们看得见。代理看不到选举计时器，所以没有画出来。"
    point: ["at n1 message heartbeat"]
  - ask: {en: "We isolate n1 in both clusters. What does etcd’s n1 do?", zh_CN: "在两个集群里都把 n1 隔离。etcd 的 n1 会怎么做？"}
    choices:
      - {en: "It leads until it hears of a new term.", zh_CN: "继续领导，直到得知新的任期。", right: "role(n1) == 'leader'"}
      - {en: "It steps down after an election timeout.", zh_CN: "超时之后，自己下台。", right: "role(n1) != 'leader'", expected: true}
      - {en: "It exits with an error about the quorum.", zh_CN: "报告失去多数派，然后退出。", position: 2}
    do: ["partition n1"]
    wait: "leader != '' and leader != 'n1' and role(n1) == 'pre-candidate' and term(n1) < term"
    within: 90s
    show: {disc: term}
    say:
      en: "In both clusters, n2 and n3 elected a new leader. n1 stepped down, and now asks for votes without raising its term."
      zh_CN: "两个集群里，n2 和 n3 都选出了新领导者。n1 下了台，正在试探能否当选，但任期不变。"
    header: [term]
    point: ["node n1"]
  - first: {en: "A client writes x = 8 to n2 in each cluster.", zh_CN: "接下来，客户端向两个集群的 n2 写入 x = 8。"}
    do: ["at n2 put x 8"]
    wait: "logs_with('put x = 8') == 2 and applied(n2) >= entry(n2, 'put x = 8') and applied(n3) >= entry(n3, 'put x = 8')"
    show: {disc: value}
    say:
      en: "Two out of three nodes are a quorum, so both clusters committed x = 8. The isolated n1 still has x = 5."
      zh_CN: "三个里有两个就是多数派，所以两个集群都提交了 x = 8。被隔离的 n1 上，x 还是 5。"
    header: [commit]
    point: ["node n1"]
  - ask: {en: "We heal both partitions. What will x be on etcd’s n1?", zh_CN: "修复两边的网络分区。etcd 的 n1 上，x 会是多少？"}
    pick: number
    choices:
      - {value: "8", right: "logs_with('put x = 8') == 3", expected: true}
      - {value: "5"}
      - {en: "n1 rejects reads until it is restarted", zh_CN: "n1 在重启之前拒绝读取"}
    do: ["heal"]
    wait: "calm and logs_with('put x = 8') == 3"
    within: 60s
    say:
      en: "n1 caught up in both clusters. The timing differed, but the outcome is the same, because both follow Raft’s rules."
      zh_CN: "两个集群的 n1 都追了上来。时间有先有后，结果却相同，因为两者遵守同样的 Raft 规则。"
    point: ["node n1"]
review:
  - ask: {en: "Why might the two clusters elect different nodes?", zh_CN: "为什么两个集群可能选出不同的节点？"}
    choices:
      - {en: "Their election timeouts are random.", zh_CN: "它们的选举超时是随机的。", right: true}
      - {en: "Their rules for voting are different.", zh_CN: "它们的投票规则不一样。"}
      - {en: "Each prefers its lowest member ID.", zh_CN: "它们各自优先选 ID 最小的。", position: 1}
    say: {en: "The rules are the same. Any node with an up-to-date log can win if its timer expires first.", zh_CN: "规则是一样的。只要日志足够新，谁的计时器先到期，谁就可能当选。"}
    replay: 4
  - ask: {en: "Why did the isolated n1 step down?", zh_CN: "被隔离的 n1 为什么下台？"}
    choices:
      - {en: "The new leader told it to step down.", zh_CN: "新的领导者通知它下台。"}
      - {en: "It no longer heard from a quorum.", zh_CN: "它收不到多数派的应答了。", right: true}
      - {en: "Its term reached a fixed time limit.", zh_CN: "它的任期到了固定的时限。"}
    say: {en: "No message could reach n1. With CheckQuorum, a leader that can’t reach a quorum steps down by itself.", zh_CN: "任何消息都到不了 n1。有了 CheckQuorum，联系不上多数派的领导者会自己下台。"}
  - ask: {en: "Why are etcd’s election timers not drawn?", zh_CN: "为什么没有画出 etcd 的选举计时器？"}
    choices:
      - {en: "etcd holds elections without any timers.", zh_CN: "etcd 的选举不使用计时器。"}
      - {en: "They don’t appear in etcd’s messages or WAL.", zh_CN: "消息和 WAL 里都没有计时器。", right: true}
      - {en: "etcd runs a timer only on the leader.", zh_CN: "etcd 的计时器仅在领导者上运行。"}
    say: {en: "etcd has the same timers, but they exist only in its memory, where the proxy can’t see them.", zh_CN: "etcd 也有同样的计时器，但它们只存在于内存中，代理看不到。"}
    replay: 3
plan:
  - {minutes: 3, en: "Ask the class which parts of the earlier lessons they expect to differ in real etcd.", zh_CN: "问一问学生：前几课的内容，哪些在真正的 etcd 里可能不一样？"}
  - {minutes: 6, en: "Run the lesson, and compare the two clusters after each step.", zh_CN: "上这一课，每一步之后比较两个集群。"}
  - {minutes: 25, en: "Create a cluster with the etcd engine, and let students kill and partition its nodes.", zh_CN: "用 etcd 引擎新建一个集群，让学生杀死节点、划出网络分区。"}
misconceptions:
  - wrong: {en: "A production system must use a different algorithm from the one in the paper.", zh_CN: "生产系统用的算法肯定和论文里的不一样。"}
    right: {en: "etcd follows the paper, with extensions such as PreVote and CheckQuorum.", zh_CN: "etcd 遵循论文，只是加上了 PreVote 和 CheckQuorum 等扩展。"}
