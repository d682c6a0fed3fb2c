title: {en: "A slow disk", zh_CN: "慢磁盘"}
about:
  en: "A disk hangs, and then a second one. Which writes are still committed?"
  zh_CN: "先是一块磁盘卡住，然后是第二块。哪些写入还能提交？"
minutes: 6
cluster: {nodes: 3}
rewindable: true
steps:
  - do: [{until: "calm"}, "put x 0"]
    wait: "disks_with('put x = 0') == 3 and calm"
    say:
      en: "Each row is one node’s WAL. All three nodes called fsync to make x = 0 durable, and every fsync takes time."
      zh_CN: "每一行是一个节点的 WAL。三个节点都调用了 fsync 让 x = 0 落盘，而每次 fsync 都需要时间。"
    term: {en: "fsync", zh_CN: "fsync"}
    show: {picture: "disk", layers: ["nodes"], accent: "nodes"}
    point: ["entry put x = 0"]
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    ask: {en: "We are about to stall the disk of {boss}, the leader. Can a write still be committed?", zh_CN: "我们马上要卡住领导者 {boss} 的磁盘。写入还能提交吗？"}
    choices:
      - {en: "No, the leader has to store it first.", zh_CN: "不能，领导者必须先存下它。", right: "commit(boss) < entry(boss, 'put x = 1')"}
      - {en: "Yes, the two followers form a quorum.", zh_CN: "能，两个跟随者就够了。", right: "commit(boss) >= entry(boss, 'put x = 1')", expected: true, position: 1}
      - {en: "Yes, the leader’s memory counts as a disk.", zh_CN: "能，领导者的内存也算一份。", position: 2}
    task:
      en: "Stall the leader’s disk. Type in the Console:\ncluster disk slow {boss} 24h"
      zh_CN: "让领导者的磁盘卡住。在控制台输入：\ncluster disk slow {boss} 24h"
    type: "cluster disk slow {boss} 24h"
    solution: ["disk slow {boss} 24h"]
    done: "hanging >= 1"
    do: [{background: "at {boss} put x 1"}]
    wait: "entry(boss, 'put x = 1') > durable(boss) and durable(a) >= entry(boss, 'put x = 1') and durable(b) >= entry(boss, 'put x = 1') and commit(boss) >= entry(boss, 'put x = 1')"
    hold: timers
    say:
      en: "Both followers have x = 1 on disk, so our leader commits it, as Raft allows. An etcd leader would wait for its own disk, and soon be replaced."
      zh_CN: "两个跟随者都已落盘，我们的领导者就按 Raft 的规则提交了 x = 1。换成真正的 etcd，领导者会等自己的磁盘，很快就被取代。"
    header: [leader, commit]
    show: {select: "{boss}"}
    point: ["entry put x = 1"]
  - ask: {en: "Now we stall {a}’s disk too, and a client writes x = 2. Which node will have it on disk?", zh_CN: "现在再卡住 {a} 的磁盘，然后一个客户端写入 x = 2。哪个节点能让它落盘？"}
    pick: node
    choices:
      - {value: "{boss}", right: "durable(boss) >= entry(boss, 'put x = 2')"}
      - {value: "{a}", right: "durable(a) >= entry(boss, 'put x = 2')"}
      - {value: "{b}", right: "durable(b) >= entry(boss, 'put x = 2')", expected: true}
      - {en: "None of them", zh_CN: "哪个都不能"}
    do: ["disk slow {a} 24h", {background: "at {boss} put x 2"}]
    wait: "entry(boss, 'put x = 2') > 0 and durable(b) >= entry(boss, 'put x = 2') and written(a) >= entry(boss, 'put x = 2') and disks_with('put x = 2') == 1 and waiting > 0"
    hold: timers
    say:
      en: "Only {b} has x = 2 on disk, so the write can’t be committed. No node has crashed, yet latency has turned into an outage."
      zh_CN: "只有 {b} 让 x = 2 落了盘，所以它无法提交。没有节点宕机，延迟却变成了停机。"
    term: {en: "latency", zh_CN: "延迟"}
    point: ["at {b} entry put x = 2"]
  - do: ["hold '*' timers --off"]
  - task:
      en: "Get x = 2 committed."
      zh_CN: "让 x = 2 提交。"
    hints:
      - {when: "in_touch < majority", en: "Writes require two of the three nodes to be up. Start or resume a node, or press H to heal the links.", zh_CN: "三个里要有两个在运行才能写入。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {en: "{b}’s disk is fine. Select {a} or {boss}. In the “Node” tab, click “Actions ▾” and choose “More” → “Clear disk faults”.", zh_CN: "{b} 的磁盘是好的。选中 {a} 或 {boss}，在“节点”标签页里点击“操作 ▾”，再选择“更多”→“修复它的磁盘”。"}
    solution: ["disk heal {a}"]
    mistakes:
      - ["disk heal {b}"]
      - [{refused: "at {boss} put x 2"}]
    wait: "leader != '' and entry(leader, 'put x = 2') > 0 and commit(leader) >= entry(leader, 'put x = 2') and disks_with('put x = 2') >= 2"
    say:
      en: "A majority now has x = 2 on disk, so it is committed, even if the client has already given up waiting."
      zh_CN: "多数派已经让 x = 2 落盘，所以它提交了，哪怕客户端早已不再等待。"
    show: {layers: ["nodes"], tab: "node", select: "{a}"}
    point: ["entry put x = 2"]
  - first: {en: "We clear any disk faults that are left.", zh_CN: "如果还有磁盘故障，我们把它们全部修好。"}
    do: ["disk heal {boss}", "disk heal {a}", "disk heal {b}", "heal", "start"]
    wait: "hanging == 0 and disks_with('put x = 2') == 3"
    say:
      en: "Every disk has x = 2 now, but a commit never waits for the last one. A write is as fast as the fastest majority of the disks."
      zh_CN: "现在每块磁盘都有 x = 2 了，不过提交从不等最后一块。写入有多快，取决于最快的那个多数派。"
    show: {layers: [nodes], select: "{boss}"}
    point: ["node {boss}", "at {boss} entry put x = 2"]
review:
  - ask: {en: "In a five-node cluster, how many followers can have slow disks without slowing down commits?", zh_CN: "五个节点的集群里，最多几个跟随者的磁盘变慢，提交也不会变慢？"}
    choices:
      - {en: "Two", zh_CN: "两个", right: true}
      - {en: "Four", zh_CN: "四个"}
      - {en: "None", zh_CN: "零个"}
    say: {en: "A commit waits only for the three fastest disks. Clients that are connected to a slow follower may still have to wait for it.", zh_CN: "提交只等最快的三块磁盘。不过，连着慢跟随者的客户端仍可能要等它。"}
  - ask: {en: "Why not just skip the fsync?", zh_CN: "为什么不干脆省掉 fsync？"}
    choices:
      - {en: "A power failure could lose acknowledged writes.", zh_CN: "断电可能丢失已应答的写入。", right: true}
      - {en: "The followers couldn’t receive new entries.", zh_CN: "跟随者会收不到新的条目。"}
      - {en: "A kill -9 could erase the data in the page cache.", zh_CN: "kill -9 可能清空页缓存。", position: 2}
    say: {en: "A power failure can hit every node at once. Then no copy survives, even though the write was acknowledged.", zh_CN: "断电可能同时影响所有节点。那就一份也不剩了，而客户端已经收到“已写入”。"}
  - ask: {en: "What is the top hardware requirement in etcd’s documentation?", zh_CN: "etcd 的文档对硬件的首要要求是什么？"}
    choices:
      - {en: "Processors with many cores", zh_CN: "核数很多的处理器"}
      - {en: "Disks with low write latency", zh_CN: "写入延迟很低的磁盘", right: true}
      - {en: "Disks with a very large capacity", zh_CN: "容量非常大的磁盘"}
    say: {en: "etcd’s hardware guide calls fast disks the most critical factor for performance and stability, because every write waits for fsync.", zh_CN: "etcd 的硬件指南说，快速的磁盘是性能和稳定性最关键的因素，因为每次写入都要等 fsync。"}
plan:
  - {minutes: 3, en: "How long does an fsync take on this machine? Check the chart in the Node tab.", zh_CN: "这台机器的一次 fsync 要多久？看看“节点”标签页里的曲线。"}
  - {minutes: 6, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "In pairs, work out when an entry is committed if fsync takes 1, 2, 3, 50 and 90 ms on the five nodes.", zh_CN: "两人一组：五个节点的 fsync 分别用时 1、2、3、50 和 90 毫秒。条目什么时候提交？"}
misconceptions:
  - wrong: {en: "The leader must have an entry on its own disk before it can commit it.", zh_CN: "领导者必须先把条目存到自己的磁盘才能提交。"}
    right: {en: "In Raft, the leader’s disk counts the same as any other, so a quorum of followers is enough. An etcd leader, however, does wait for its own disk.", zh_CN: "按 Raft，它的磁盘和别的一样，只算一份；没有它，也能凑成多数派。etcd 的领导者则确实要等自己的磁盘。"}
