place: 6.2
number: 22
title: {en: "Backup and disaster recovery", zh_CN: "备份与灾难恢复"}
about:
  en: "Someone deletes keys by mistake, and then the nodes are lost for good. Each disaster needs a different kind of recovery."
  zh_CN: "误删的键，以及永久失去的节点：两种灾难，两种不同的恢复办法。"
minutes: 8
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {picture: store, layers: [chart], disc: term}
  - first: {en: "We write two keys and save a copy of the store to a file.", zh_CN: "写入两个键，并把存储保存到文件。"}
    do: ["put course/room H-104", "put course/students 40", "at {leader} save course.db as bytes"]
    wait: "calm"
    say:
      en: "The snapshot is {bytes / 1024} KiB. This is what etcdctl snapshot save does, and it doesn’t block writes."
      zh_CN: "存储的快照共 {bytes / 1024} KiB，做法与 etcdctl snapshot save 相同。其间写入照常进行。"
    term: {en: "snapshot", zh_CN: "快照"}
    point: ["file course.db"]
  - remember: {good: "revision"}
    ask: {en: "Someone deletes every key under course/. Do the other nodes still return them?", zh_CN: "有人删除了 course/ 下的所有键。在其他节点上还读得到吗？"}
    choices:
      - {en: "Yes, each replica keeps its own copy.", zh_CN: "读得到，每个副本都留着一份。", right: "there == 'H-104'"}
      - {en: "No, the delete was replicated too.", zh_CN: "读不到，删除也被复制了。", right: "there == ''", expected: true}
      - {en: "Yes, until they take their next snapshot.", zh_CN: "读得到，直到下一次快照为止。"}
    do: ["delete-keys 'course/*'", "at {follower} get course/room as there"]
    wait: "calm"
    show: {select: "{follower}"}
    say:
      en: "Replicas protect against hardware failure, not human error. For that you need a backup, or the keys’ old versions."
      zh_CN: "副本防得了机器损坏，防不了人犯错。误删要靠备份或旧版本来挽回。"
    term: {en: "backup", zh_CN: "备份"}
    point: ["key course/room deleted", "key course/students deleted"]
  - first: {en: "We restore the keys to their values at revision {good}. Then a client adds course/exam.", zh_CN: "把这些键恢复到修订版本（revision）{good} 时的样子。随后，客户端写入 course/exam。"}
    do: ["put-back --revision {good} 'course/*'", "put course/exam May", "at {follower} get course/room as again"]
    wait: "again == 'H-104'"
    say:
      en: "The old versions were still in the store, so course/room is back to {again}."
      zh_CN: "旧版本还留着：course/room 又是 {again} 了。"
    point: ["key course/room = H-104"]
  - remember: {a: "follower(1)", b: "follower(2)", boss: "leader"}
    ask: {en: "A fire destroys {a} and {b}. Can {boss} carry on alone?", zh_CN: "{a} 和 {b} 被烧毁了。{boss} 可以独自继续工作吗？"}
    choices:
      - {en: "Yes, it has a full copy of the data.", zh_CN: "可以，它仍然有全部的数据。", right: "roles('leader') == 1"}
      - {en: "No, it is only one node out of three.", zh_CN: "不可以，三个里只剩一个不够多数派。", right: "roles('leader') == 0", expected: true}
      - {en: "No, it holds just a third of the keys.", zh_CN: "不可以，它只存了三分之一的键。", position: 2}
    do: ["kill {a}", "kill {b}", {refused: "remove {a}"}]
    wait: "stopped == 2 and roles('leader') == 0"
    hold: timers
    show: {picture: "ring", select: "{boss}"}
    say:
      en: "{boss} can’t even remove the failed members, because that needs a quorum too."
      zh_CN: "{boss} 连移除宕机的成员都做不到：移除也要多数派同意。"
    point: ["action remove {a}", "members"]
  - first: {en: "A client sends {boss} a serializable read.", zh_CN: "一个客户端向 {boss} 发出可串行化读。"}
    do: ["at {boss} get course/students --serializable as left_over"]
    wait: "left_over == '40'"
    say:
      en: "The read returns {left_over} students. {boss} was the last leader, so it has every acknowledged write; another node might not."
      zh_CN: "仍然可以读到：{left_over} 名学生。{boss} 是最后一任领导者，应答过的写入都在；换成别的节点就未必了。"
    header: [leader]
    point: ["client Alice"]
  - first:
      en: "The fire reaches {boss} too. We run etcdutl snapshot restore (etcdctl before 3.5) for each of three new members."
      zh_CN: "{boss} 也被烧毁了。我们为三个新成员各执行一次 etcdutl snapshot restore（3.5 之前用 etcdctl）。"
    do:
      - "kill {boss}"
      - "wipe '*'"
      - "restore course.db"
      - "start"
      - {until: "running == 3 and calm"}
      - "at {leader} get course/room --client Alice as room"
      - "at {leader} get course/exam --client Bob as exam"
    wait: "calm and room == 'H-104' and exam == ''"
    say:
      en: "The new cluster has course/room, but course/exam is missing. Every write made after the snapshot is lost."
      zh_CN: "新集群里有 course/room，却没有 course/exam。快照之后的写入全都丢失了。"
    term: {en: "new cluster", zh_CN: "新集群"}
    point: ["client Bob", "client Alice", "file course.db"]
    show: {picture: store, layers: [chart], select: "{leader}"}
  - task:
      en: "Only the clients can replace what was lost. Write course/exam = May again in the “Keys” tab."
      zh_CN: "丢失的数据只能靠客户端补回。请在“键”标签页中重新写入 course/exam = May。"
    hints:
      - {when: "exists(leader, 'course/exam') and value(leader, 'course/exam') != 'May'", en: "course/exam exists, but its value must be exactly May. Select the key and choose “Edit”.", zh_CN: "course/exam 已经存在，但它的值必须正好是 May。请选中这个键，选择“编辑”。"}
      - {en: "Choose “New key…”, and enter course/exam and May.", zh_CN: "选择“新建键…”，输入 course/exam 和 May。"}
    solution: ["put course/exam May"]
    mistakes:
      - ["put course/room May"]
      - ["put course/exam June"]
    wait: "calm and value(leader, 'course/exam') == 'May'"
    say:
      en: "course/exam is back. The more often you take a snapshot, the less there is to write again."
      zh_CN: "course/exam 回来了。快照做得越勤，需要补写的就越少。"
    show: {picture: "store", tab: "keys", layers: ["chart"], select: "{leader}"}
    point: ["key course/exam = May"]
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
    replay: 7
  - ask: {en: "What do you know about a backup that no one has ever tried restoring?", zh_CN: "一份从未试过恢复的备份，可靠性如何？"}
    choices:
      - {en: "It is reliable if the file has a plausible size.", zh_CN: "只要文件大小正常就是可靠的。"}
      - {en: "It is unproven until you have restored it.", zh_CN: "如果没有恢复过就无法确定。", right: true}
      - {en: "It is reliable if saving reported no error.", zh_CN: "只要保存时没报错就是可靠的。", position: 2}
    say: {en: "A backup is only useful if you can actually restore it.", zh_CN: "真能恢复出来，备份才有用。"}
plan:
  - {minutes: 5, en: "Who here has a backup? Who has ever restored one?", zh_CN: "谁有备份？谁恢复过？"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "In a terminal, save a snapshot and restore it to a new cluster, as described in cluster/COURSE.md.", zh_CN: "按 cluster/COURSE.md 在终端保存快照，并恢复成一个新集群。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "With replication, you don’t need backups.", zh_CN: "有了复制就不需要备份。"}
    right: {en: "Replication copies mistakes just as faithfully as it copies data.", zh_CN: "复制会忠实地复制数据，也会忠实地复制错误。"}
