place: 6.6
title: {en: "The last survivor", zh_CN: "最后的幸存者"}
about:
  en: "The quorum is lost for good, and there is no backup. One node can carry on, but at a price."
  zh_CN: "多数派永远没有了，也没有备份。剩下的一个节点可以继续，但有代价。"
minutes: 6
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
  - first: {en: "A client writes x = 1.", zh_CN: "一个客户端写入 x = 1。"}
    do: ["put x 1"]
    wait: "calm"
    say:
      en: "All three nodes have x = 1."
      zh_CN: "三个节点都有 x = 1。"
    point: ["entry put x = 1"]
  - remember: {boss: "leader", other: "follower(1)", one: "follower(2)"}
    first: {en: "{one} goes down briefly. Meanwhile, a client writes x = 2.", zh_CN: "{one} 暂时宕机。这期间一个客户端写入 x = 2。"}
    do: ["stop {one}", "at {boss} put x 2"]
    wait: "calm and disks_with('put x = 2') == 2 and entry(one, 'put x = 2') == 0"
    say:
      en: "x = 2 is committed on {boss} and {other}, and acknowledged to the client."
      zh_CN: "x = 2 已在 {boss} 和 {other} 上提交，客户端也知道了。"
    header: [commit]
    point: ["entry put x = 2", "client Alice"]
  - ask: {en: "A fire destroys {boss} and {other}. Then {one} comes back. Who becomes the leader?", zh_CN: "{boss} 和 {other} 被烧毁了。{one} 回来了。之后谁是领导者？"}
    choices:
      - {en: "{one}, because it is the last node left.", zh_CN: "{one}，因为只剩下它一个节点。", right: "leader == one"}
      - {en: "No one, because {one} has only one vote.", zh_CN: "没有人，因为 {one} 只有一票。", right: "leader == ''", expected: true, position: 1}
      - {en: "{one}, once the others’ membership expires.", zh_CN: "{one}，等其他成员超时被除名。"}
    do: ["kill {other}", "kill {boss}", "start --node {one}"]
    wait: "running == 1 and role(one) == 'pre-candidate'"
    hold: timers
    say:
      en: "One node out of three can’t elect a leader or remove a member. Raft itself offers no way out."
      zh_CN: "三个里只剩一个，选不出领导者，也移除不了成员。Raft 自己没有出路。"
    header: [leader]
    point: ["members", "node {one}", "client Alice"]
  - ask: {en: "We restart {one} with --force-new-cluster. What is x now?", zh_CN: "用 --force-new-cluster 启动 {one}。之后 x 是多少？"}
    choices:
      - {en: "It is 2, because that was committed.", zh_CN: "是 2，因为这次写入早就已经提交了。", right: "seen == '2'"}
      - {en: "It is 1, because {one} missed a write.", zh_CN: "是 1，因为 {one} 错过了一次写入。", right: "seen == '1'", expected: true}
      - {en: "It is gone, because the cluster is new.", zh_CN: "不存在，因为集群是新建的。", right: "seen == ''"}
    first: {en: "{one} restarts as a one-node cluster.", zh_CN: "{one} 以单节点集群的身份重启。"}
    do: ["force-new {one}", {until: "leader == one and voters == 1"}, "at {one} get x --client Bob as seen"]
    wait: "leader == one and voters == 1 and seen == '1'"
    say:
      en: "x is {seen}. Alice’s committed write x = 2 is lost. Raft alone would never allow that, so a safety check turns red."
      zh_CN: "x = {seen}。Alice 已提交的写入 x = 2 丢了。这是 Raft 本身绝不允许的，所以安全检查变红了。"
    point: ["client Bob", "client Alice", "checks"]
  - task:
      en: "The data is now on a single disk. Add a second replica in the “Members” tab."
      zh_CN: "数据现在只在一块磁盘上。请在“成员”标签页里添加第二个副本。"
    hints:
      - {en: "{one} must be running. Click it and bring it back.", zh_CN: "{one} 必须在运行：点击它，让它回来。", when: "leader == ''"}
      - {en: "In the “Members” tab, choose “Add a voter”.", zh_CN: "“成员”标签页里有“添加投票成员”。"}
    show: {tab: "members"}
    solution: ["add"]
    mistakes:
      - ["put x 2"]
      - ["restart {one}"]
    wait: "logs_with('put x = 1') > 1 and running > 1 and calm"
    say:
      en: "The cluster is growing again, one member at a time. It needs three members before it can tolerate a failure."
      zh_CN: "集群一次加一个成员，逐步恢复规模。要有三个成员，才经得起再失去一个。"
    point: ["at {newest} entry put x = 1", "members"]
review:
  - ask: {en: "Two of five etcd nodes survive. Which should you start with --force-new-cluster?", zh_CN: "五个 etcd 节点里剩下两个。该用 --force-new-cluster 启动哪一个？"}
    choices:
      - {en: "Both of them at the same time", zh_CN: "同时启动这两个节点"}
      - {en: "The one with the higher saved commit index", zh_CN: "启动提交索引更高的那个", right: true}
      - {en: "The one with the larger database file", zh_CN: "启动数据库文件更大的那个"}
    say:
      en: "etcd 3.5 discards the entries beyond the saved commit index, however long the log is. Using the flag on both would create two clusters."
      zh_CN: "不管日志多长，etcd 3.5 都会丢弃已保存的提交索引之后的条目。两个节点都强制启动，就成了两个集群。"
  - ask: {en: "The other nodes are unreachable but may still be running. Should you use the flag?", zh_CN: "其他节点联系不上，但可能还在运行。该用这个参数吗？"}
    choices:
      - {en: "Yes, they usually catch up on reconnecting.", zh_CN: "该用，它们重新连上后通常会跟上。"}
      - {en: "No, they could carry on as a second cluster.", zh_CN: "不该用，它们可能成为另一个集群。", right: true}
      - {en: "No, the flag could erase their data as well.", zh_CN: "不该用，这个参数可能清空它们的数据。", position: 1}
    say:
      en: "If the other nodes are still running and have a quorum, they will keep accepting writes as a separate cluster."
      zh_CN: "其他节点如果还在运行并且构成多数派，就会作为另一个集群继续接受写入。"
    replay: 4
  - ask: {en: "Should you leave the flag in the startup script?", zh_CN: "这个参数要留在启动脚本里吗？"}
    choices:
      - {en: "No, each start would drop the other members.", zh_CN: "不要，每次启动都会移除其他成员。", right: true}
      - {en: "Yes, or the old members would be added back.", zh_CN: "要，否则旧成员又会被加回来。", position: 1}
      - {en: "No, each start could erase the node’s keys.", zh_CN: "不要，每次启动都可能清空节点上所有的键。", position: 1}
    say:
      en: "The flag would remove all the other members on every restart."
      zh_CN: "每启动一次，它都会再把其他成员全部移除。"
    replay: 5
plan:
  - {minutes: 10, en: "Why can’t one node out of three decide on its own that the other two are dead?", zh_CN: "三个里的一个，为什么不能自己认定另外两个已经没了？"}
  - {minutes: 15, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Compare this with restoring a backup: raftariumctl exercise run restore.", zh_CN: "和备份比一比：raftariumctl exercise run restore。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Every node has every committed write.", zh_CN: "每个节点都有全部已提交的写入。"}
    right: {en: "Each committed write is on a majority of the nodes, but the survivor may not be one of them.", zh_CN: "每次写入只保证多数派有，幸存者未必在其中。"}
