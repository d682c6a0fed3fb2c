title: {en: "A corrupted replica", zh_CN: "损坏的副本"}
about:
  en: "One bit flips in one node’s store. Who notices, and how do you repair it?"
  zh_CN: "一个节点的存储里有一个比特变了。谁会发现？怎样修复？"
minutes: 6
looks: cells
cluster: {nodes: 3, corrupt-check-time: 3s}
steps:
  - wait: "calm"
    show: {disc: term}
  - first: {en: "A client writes price = 200.", zh_CN: "接下来，一个客户端写入 price = 200。"}
    do: ["put price 200"]
    wait: "calm"
    say:
      en: "All three nodes have applied price = 200 to their stores."
      zh_CN: "三个节点都把 price = 200 应用到了存储里。"
    point: ["key price = 200", "node"]
    show: {picture: store, layers: [chart]}
  - remember: {bad: "follower(1)", good: "follower(2)"}
    first: {en: "We stop {bad} and flip one bit of that value in its database file, as a faulty disk might.", zh_CN: "我们停止 {bad}，并在它的文件里改掉这个值的一个比特，就像磁盘出了毛病。"}
    do: ["stop {bad}", "damage {bad} price"]
    wait: "process(bad) == 'stopped'"
    say:
      en: "{bad}’s store is now corrupt, but its log is intact."
      zh_CN: "{bad} 的存储损坏了，日志还是原样。"
    point: ["at {bad} stored price", "at {bad} entry put price = 200"]
    show: {picture: ring}
  - ask: {en: "{bad} restarts, and a client reads the price from each node. Which node returns a wrong price?", zh_CN: "{bad} 重新启动，一个客户端分别向各节点读 price。哪个节点会返回错误的价格？"}
    pick: node
    choices:
      - {value: "{bad}", right: "seen != '200'", expected: true}
      - {value: "{good}"}
      - {en: "None, because the leader repairs it", zh_CN: "哪个都不会，领导者会修好它"}
    task:
      en: "Bring it back: click {bad} and choose “Start”."
      zh_CN: "重启这个节点：点击 {bad}，选择“启动”。"
    next: {en: "Start {bad}", zh_CN: "启动 {bad}"}
    solution: ["start --node {bad}"]
    done: "process(bad) == 'running'"
    do: [{until: "running == 3 and calm"}, "at {bad} get price as seen"]
    say:
      en: "{bad} returns {seen}, although its log says 200. Raft keeps the logs the same, but never looks inside the store."
      zh_CN: "{bad} 的应答是 {seen}，而它的日志里写的是 200。Raft 只保证日志一致，从不查看存储。"
    point: ["client Alice", "at {bad} entry put price = 200"]
  - wait: "alarms > 0 and calm"
    say:
      en: "{bad}’s store differs from the leader’s, so the CORRUPT alarm is on. etcd finds this by comparing hashes, if that check is enabled."
      zh_CN: "{bad} 的存储与领导者的不同，于是出现了 CORRUPT 告警。etcd 靠比较哈希来发现这种情况，但这项检查默认不开启。"
    header: [leader]
    term: {en: "alarm", zh_CN: "告警"}
    point: ["alarms", "at {leader} stored price", "at {bad} stored price"]
  - ask: {en: "Two of the three nodes are healthy. Can a client write through {good}?", zh_CN: "三个里有两个完好。客户端能在 {good} 写入吗？"}
    choices:
      - {en: "Yes, two healthy nodes are a quorum.", zh_CN: "能，两个完好的节点就是多数派。"}
      - {en: "No, the alarm applies to the whole cluster.", zh_CN: "不能，告警对整个集群都有效。", right: true}
      - {en: "Yes, to any key but the damaged one.", zh_CN: "能，只有损坏的那个键不能写。", position: 1}
    do: [{refused: "at {good} put price 250"}]
    say:
      en: "The write is rejected. An operator has to decide which replica is correct."
      zh_CN: "写入被拒绝了。哪个副本是对的，要由人来判断。"
    show: {picture: logs}
    point: ["client Alice", "alarms", "entry alarm raise"]
  - remember: {before: "member_id(bad)"}
    task:
      en: "Repair the cluster: it should accept writes again, and {bad}’s price should be 200. Its menu can help."
      zh_CN: "修复集群：让它重新接受写入，并且让 {bad} 的价格恢复为 200。可以从该节点的菜单入手。"
    hints:
      - {when: "member_id(bad) != before and alarms > 0", en: "{bad} is whole again, but the alarm stays until someone clears it. Type etcdctl alarm disarm in the Console.", zh_CN: "{bad} 已经修好，但告警要有人解除才会消失。请在控制台输入 etcdctl alarm disarm。"}
      - {en: "etcdctl alarm disarm isn’t enough, because the next check finds the same damage.", zh_CN: "光执行 etcdctl alarm disarm 不够，下一次检查还会发现同样的损坏。"}
      - {en: "{bad} can get all its data from the leader again. In its menu, choose “More” → “Wipe data…”.", zh_CN: "{bad} 可以从领导者那里重新取得全部数据。在它的菜单里选择“更多”→“清空数据…”。"}
    solution: ["wipe {bad}", {until: "running == 3 and calm"}, "disarm"]
    mistakes:
      - ["disarm"]
      - ["restart {bad}", "disarm"]
    done: "member_id(bad) != before and running == 3 and calm and alarms == 0"
    do: ["at {leader} put open yes --client Bob", "at {bad} get price --client Alice as mended"]
    wait: "alarms == 0 and calm and mended == '200'"
    within: 60s
    say:
      en: "{bad} now returns {mended}, and writes are accepted again. A node that rejoins without data rebuilds its store from the leader."
      zh_CN: "{bad} 现在的应答是 {mended}，写入也恢复了。节点不带数据重新加入时，会从领导者那里重建存储。"
    show: {picture: ring, tab: console}
    point: ["client Alice", "client Bob"]
review:
  - ask: {en: "How do you find the node whose data differs?", zh_CN: "怎样找出不一致的节点？"}
    choices:
      - {en: "etcdctl endpoint hashkv --cluster", zh_CN: "etcdctl endpoint hashkv --cluster", right: true}
      - {en: "etcdctl member list --write-out=table", zh_CN: "etcdctl member list --write-out=table"}
      - {en: "etcdctl endpoint health --cluster", zh_CN: "etcdctl endpoint health --cluster"}
    say:
      en: "Healthy stores have the same hash, as long as they are at the same revision and compacted to the same point."
      zh_CN: "修订版本和压缩位置都相同时，完好的存储哈希也相同。"
    replay: 3
  - ask: {en: "Is disarming the alarm enough?", zh_CN: "只解除告警够不够？"}
    choices:
      - {en: "Yes, disarming it also repairs the store.", zh_CN: "够，解除告警时会修好存储。"}
      - {en: "No, the replica still has the wrong data.", zh_CN: "不够，副本里的数据还是错的。", right: true}
      - {en: "No, the store must also be defragmented.", zh_CN: "不够，还要整理碎片才能修好。"}
    say:
      en: "The next hash check will raise the alarm again."
      zh_CN: "下一次比较又会发出告警。"
    replay: 6
  - ask: {en: "Can the corrupted node become the leader?", zh_CN: "损坏的节点能当选领导者吗？"}
    choices:
      - {en: "Yes, elections look only at logs and terms.", zh_CN: "能，选举只看日志和任期。", right: true}
      - {en: "No, the alarm takes away its right to vote.", zh_CN: "不能，告警取消了它的资格。"}
      - {en: "No, voters compare their hashes first.", zh_CN: "不能，投票前会先比较哈希。", position: 1}
    say:
      en: "If the corrupted node becomes the leader, its snapshots can spread the corruption to other nodes."
      zh_CN: "损坏的节点当上领导者后，它的快照还可能把损坏传给其他节点。"
    replay: 4
plan:
  - {minutes: 5, en: "Which kinds of faults can Raft tolerate, and which can’t it?", zh_CN: "Raft 能容忍哪些故障，不能容忍哪些？"}
  - {minutes: 6, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Try it yourself: run raftariumctl cluster damage, then etcdctl endpoint hashkv --cluster.", zh_CN: "动手做一遍：raftariumctl cluster damage，再执行 etcdctl endpoint hashkv --cluster。"}
misconceptions:
  - wrong: {en: "The majority will outvote a corrupt value.", zh_CN: "多数派会否决错误的值。"}
    right: {en: "A read gets its value from a single node’s store. There is no vote on the result.", zh_CN: "读到的值只来自一个存储，没有谁对它投票。"}
