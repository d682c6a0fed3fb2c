title: {en: "Backup and disaster recovery", zh_CN: "备份与灾难恢复"}
about:
  en: "Keys are deleted by mistake, then the quorum is lost, and finally every node. What can each kind of recovery bring back?"
  zh_CN: "先是误删了键，然后失去多数派，最后所有节点都没了。各种恢复办法分别能找回什么？"
minutes: 12
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {picture: store, layers: [chart], disc: term}
  - first: {en: "We write two keys and save a copy of the store to a file.", zh_CN: "我们写入两个键，并把存储保存到文件。"}
    do: ["put course/room H-104", "put course/students 40", "at {leader} save course.db as bytes"]
    wait: "calm"
    say:
      en: "The snapshot is {bytes / 1024} KiB. This is what etcdctl snapshot save does, and it doesn’t block writes."
      zh_CN: "存储的快照共 {bytes / 1024} KiB，做法与 etcdctl snapshot save 相同。其间写入照常进行。"
    term: {en: "snapshot", zh_CN: "快照"}
    point: ["file course.db"]
  - remember: {good: "revision"}
    ask: {en: "Someone deletes every key under course/. On how many of the three nodes does a read still find them?", zh_CN: "有人删除了 course/ 下的所有键。三个节点里，还有几个能读到它们？"}
    pick: number
    choices:
      - {value: "0", right: "there == ''", expected: true}
      - {value: "1"}
      - {value: "2"}
    task:
      en: "Make that mistake. Type in the Console:\netcdctl del course/ --prefix"
      zh_CN: "我们来故意误删一次。在控制台输入：\netcdctl del course/ --prefix"
    type: "etcdctl del course/ --prefix"
    solution: ["delete-keys 'course/*'"]
    done: "leader != '' and deleted(leader, 'course/room') > 0 and deleted(leader, 'course/students') > 0"
    do: ["at {follower} get course/room --client Carol as there"]
    wait: "calm"
    say:
      en: "Replicas protect against hardware failure, not human error. For that you need a backup, or the keys’ old versions."
      zh_CN: "副本防得了机器损坏，防不了人犯错。误删要靠备份或旧版本来挽回。"
    term: {en: "backup", zh_CN: "备份"}
    show: {select: "{follower}"}
    point: ["key course/room deleted", "key course/students deleted"]
  - task:
      en: "This is the Keys workspace. Bring both keys back, with the values that they had."
      zh_CN: "这是键工作区。把这两个键找回来，值要和原来一样。"
    hints:
      - {en: "The store still has the old versions. Set “As of revision” to {good}, select a key, and click “Restore”.", zh_CN: "存储里还留着旧版本。把“截至修订版本”设为 {good}，选中一个键，再点击“恢复”。"}
    solution: ["put-back --revision {good} 'course/*'"]
    mistakes:
      - ["put course/room H-104"]
      - ["put course/room 1", "put course/students 1"]
    done: "leader != '' and value(leader, 'course/room') == 'H-104' and value(leader, 'course/students') == '40'"
    wait: "calm"
    show: {workspace: keys}
  - say:
      en: "The old versions were still in the store, because it hadn’t been compacted. Restoring them was just another write."
      zh_CN: "存储还没有压缩过，所以旧版本都还在。恢复它们不过是又一次写入。"
    point: ["key course/room = H-104"]
  - remember: {boss: "leader", other: "follower(1)", one: "follower(2)"}
    task:
      en: "Now the next disaster. First shut down a follower: click {one} and choose “More” → “Stop (SIGTERM)”."
      zh_CN: "再看下一场灾难。先关掉一个跟随者：点击 {one}，选择“更多”→“停止（SIGTERM）”。"
    next: {en: "Stop {one}", zh_CN: "停止 {one}"}
    solution: ["stop {one}"]
    done: "process(one) == 'stopped'"
    do: ["at {boss} put course/exam May"]
    wait: "calm and disks_with('put course/exam = May') == 2"
    say:
      en: "While {one} is down, a client writes course/exam. It is committed on {boss} and {other}."
      zh_CN: "{one} 宕机期间，一个客户端写入了 course/exam。它已在 {boss} 和 {other} 上提交。"
    header: [commit]
    show: {picture: ring, select: "{one}"}
    point: ["entry put course/exam", "client Alice"]
  - ask: {en: "A fire destroys {boss} and {other}. Then {one} comes back. Who becomes the leader?", zh_CN: "{boss} 和 {other} 被烧毁了。{one} 回来了。之后谁是领导者？"}
    pick: node
    choices:
      - {value: "{one}", right: "leader == one"}
      - {en: "Whichever node an operator names", zh_CN: "运维人员指定的节点"}
      - {en: "No one", zh_CN: "没有人", right: "leader == ''", expected: true}
    do: ["kill {other}", "kill {boss}", "start --node {one}"]
    wait: "running == 1 and role(one) == 'pre-candidate'"
    say:
      en: "One node out of three can’t elect a leader or remove a member. Raft itself offers no way out."
      zh_CN: "三个里只剩一个，选不出领导者，也移除不了成员。单靠 Raft 无法恢复。"
    header: [leader]
    point: ["members", "node {one}"]
  - remember: {reused: "last(one) + 1"}
    ask: {en: "--force-new-cluster turns {one} into a cluster of its own. The old one had three keys. How many will it have?", zh_CN: "--force-new-cluster 让 {one} 自己组成一个集群。原来的集群有三个键，新集群会有几个？"}
    pick: number
    choices:
      - {value: "0", right: "keys(one) == 0"}
      - {value: "1", right: "keys(one) == 1"}
      - {value: "2", right: "keys(one) == 2", expected: true}
      - {value: "3", right: "keys(one) == 3"}
    task:
      en: "Make it a one-node cluster. Type in the Console:\ncluster force-new {one}"
      zh_CN: "让它成为单节点集群。在控制台输入：\ncluster force-new {one}"
    type: "cluster force-new {one}"
    solution: ["force-new {one}"]
    done: "process(one) == 'running' and voters == 1"
    do: [{until: "leader == one and voters == 1"}, "at {one} get course/exam --client Bob as exam"]
    wait: "leader == one and voters == 1 and exam == ''"
    say:
      en: "{one} never got course/exam, so that committed write is lost. Its index is reused in the same term, which violates a safety check."
      zh_CN: "{one} 从未收到 course/exam，所以这次已提交的写入丢了。它的索引在同一任期内被重复使用，违反了一项安全检查。"
    header: [checks]
    show: {entry: reused}
    point: ["client Bob", "checks"]
  - remember: {top: "revision(one)"}
    ask: {en: "{one} fails too, at revision {top}. We restore the snapshot, which was saved at revision {good}. What will the revision be?", zh_CN: "假设 {one} 在修订版本 {top} 时也坏了。我们用修订版本 {good} 时保存的快照来恢复。之后修订版本是多少？"}
    pick: number
    choices:
      - {value: "0", right: "revision == 0"}
      - {value: "1", right: "revision == 1"}
      - {value: "{good}", right: "revision == good", expected: true}
      - {value: "{top}", right: "revision == top"}
    first: {en: "We run etcdutl snapshot restore (etcdctl before 3.5), and start a new cluster.", zh_CN: "我们执行 etcdutl snapshot restore（3.5 之前用 etcdctl），再启动一个新集群。"}
    do: ["kill {one}", "wipe '*'", "restore course.db", "start", {until: "running == 1 and calm"}, "at {leader} get course/room --client Alice as room"]
    wait: "calm and room == 'H-104'"
    say:
      en: "The new cluster is back at revision {good}, as in the snapshot. Every later write is lost, and clients that remember a higher revision must start over."
      zh_CN: "新集群回到了快照里的修订版本 {good}。之后的写入全都丢了，记着更高修订版本的客户端也得从头再来。"
    term: {en: "new cluster", zh_CN: "新集群"}
    show: {picture: store, layers: [chart], select: "{leader}"}
    point: ["client Alice", "file course.db"]
  - task:
      en: "The data is on a single disk now. Get it onto a second one."
      zh_CN: "数据现在只在一块磁盘上。让第二块磁盘也存下它。"
    hints:
      - {en: "{one} must be running. Click it and bring it back.", zh_CN: "{one} 必须在运行：点击它，让它回来。", when: "leader == ''"}
      - {en: "In the “Members” tab, choose “Add a voter”.", zh_CN: "“成员”标签页里有“添加投票成员”。"}
    solution: ["add"]
    mistakes:
      - ["put x 2"]
      - ["restart {one}"]
    wait: "running > 1 and members > 1 and calm"
    say:
      en: "The cluster is growing again, one member at a time. It needs three voters before it can tolerate a failure."
      zh_CN: "集群一次加一个成员，逐步恢复规模。要有三个投票成员，才经得起再失去一个。"
    show: {picture: ring, tab: members}
    point: ["members", "node {newest}"]
review:
  - ask: {en: "You have five nodes and no backup. What are you not protected against?", zh_CN: "五个节点，没有备份。防不住什么？"}
    choices:
      - {en: "A disk that fails without warning", zh_CN: "一块磁盘突然损坏"}
      - {en: "A delete that is noticed too late", zh_CN: "一次误删很久才发现", right: true}
      - {en: "Two nodes that fail at the same time", zh_CN: "两个节点同时宕机", position: 1}
    say: {en: "All five nodes apply the delete, and compaction then removes the old value.", zh_CN: "五个节点都会执行删除，随后的压缩又会清掉旧值。"}
  - ask: {en: "Why should you restore with a new --initial-cluster-token?", zh_CN: "恢复集群时，为什么要换一个新的 --initial-cluster-token？"}
    choices:
      - {en: "So that surviving old members are rejected.", zh_CN: "让幸存的旧成员无法混进来。", right: true}
      - {en: "So that clients have to log in once again.", zh_CN: "让客户端全部重新登录一次。"}
      - {en: "So that the revisions start again at 1.", zh_CN: "让修订版本从 1 重新开始。"}
    say: {en: "With the same token and peer URLs, the cluster ID stays the same, so an old member with a different log could rejoin.", zh_CN: "token 和 peer URL 都不变，集群 ID 就不变。这样旧成员就可能混进来，而它的日志和新集群的对不上。"}
  - ask: {en: "Two of five etcd nodes survive. Which should you start with --force-new-cluster?", zh_CN: "五个 etcd 节点里剩下两个。该用 --force-new-cluster 启动哪一个？"}
    choices:
      - {en: "Both of them at the same time", zh_CN: "同时启动这两个节点"}
      - {en: "The one with the higher saved commit index", zh_CN: "启动提交索引更高的那个", right: true}
      - {en: "The one with the larger database file", zh_CN: "启动数据库文件更大的那个"}
    say:
      en: "etcd 3.5 discards the entries beyond the saved commit index, however long the log is. Using the flag on both would create two clusters."
      zh_CN: "不管日志多长，etcd 3.5 都会丢弃已保存的提交索引之后的条目。两个节点都强制启动，就成了两个集群。"
plan:
  - {minutes: 3, en: "Who here has a backup? Who has ever restored one?", zh_CN: "谁有备份？谁恢复过？"}
  - {minutes: 12, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "In a terminal, save a snapshot and restore it to a new cluster, as described on the guide's page “An etcd course on Raftarium”.", zh_CN: "按指南中的“An etcd course on Raftarium”一页，在终端保存快照，并恢复成一个新集群。"}
misconceptions:
  - wrong: {en: "With replication, you don’t need backups.", zh_CN: "有了复制就不需要备份。"}
    right: {en: "Replication copies mistakes just as faithfully as it copies data.", zh_CN: "复制会忠实地复制数据，也会忠实地复制错误。"}
  - wrong: {en: "Every node has every committed write.", zh_CN: "每个节点都有全部已提交的写入。"}
    right: {en: "Each committed write is on a majority of the nodes, but the survivor may not be one of them.", zh_CN: "每次写入只保证多数派有，幸存者未必在其中。"}
