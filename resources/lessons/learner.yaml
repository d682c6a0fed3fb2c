place: 4.1
number: 13
title: {en: "Adding and removing members", zh_CN: "添加与移除成员"}
about:
  en: "A new member joins as a non-voting learner and is promoted once it has caught up. Then another member leaves."
  zh_CN: "新成员先不带投票权加入，准备好后获得投票权；另一个成员离开。"
minutes: 8
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {disc: term}
  - do: ["put x 1"]
    say:
      en: "This cluster has three members, all of them voters, so the quorum is two. We want to add a member that has no data yet."
      zh_CN: "现在有三个投票成员，两个同意就能作决定。接下来要加入一个新成员，它还没有数据。"
    term: {en: "voters", zh_CN: "投票成员"}
    point: ["members"]
  - ask: {en: "If the new member could vote right away, how many of the four would have to agree?", zh_CN: "假如新成员一加入就有投票权，四个里要几个同意？"}
    choices:
      - {en: "Two of the four", zh_CN: "四个里要两个"}
      - {en: "Three of the four", zh_CN: "四个里要三个", right: true}
      - {en: "All of the four", zh_CN: "四个都要同意"}
    do: ["add --learner"]
    wait: "members == 4 and role(newest) == 'learner' and running == 4 and majority == 2"
    within: 60s
    say:
      en: "That’s why {newest} joins as a learner. It receives the log, but it can’t vote and doesn’t count toward the quorum."
      zh_CN: "所以 {newest} 先以学习者（learner）的身份加入：它接收日志，但没有投票权，也不计入多数派。"
    term: {en: "learner", zh_CN: "学习者"}
    point: ["members", "node {newest}"]
  - remember: {fresh: "newest"}
    wait: "calm and match(fresh) == last(leader)"
    say:
      en: "{fresh} has caught up. It now has the same log as the leader, {leader}."
      zh_CN: "{fresh} 已经收齐了日志。它的日志和领导者 {leader} 的一致了。"
    header: [leader]
    point: ["log {fresh}", "log {leader}"]
    show: {picture: logs}
  - first: {en: "Now we promote {fresh} to voter.", zh_CN: "现在把 {fresh} 提升为投票成员。"}
    do: ["promote {fresh}"]
    wait: "voters == 4 and role(fresh) != 'learner' and calm"
    say:
      en: "{fresh} has been promoted to voter. From now on, the quorum is three out of four."
      zh_CN: "提升完成：{fresh} 有了投票权。从现在起，四个里要有三个同意。"
    term: {en: "promoted", zh_CN: "提升"}
    point: ["members", "node {fresh}"]
    show: {picture: ring}
  - remember: {old: "follower(1)"}
    ask: {en: "We want to retire {old} permanently. Is killing it enough?", zh_CN: "{old} 要永久离开。杀死它就够了吗？"}
    choices:
      - {en: "Yes, a node that is down is no longer a member.", zh_CN: "够了，宕机的节点就不再是成员。"}
      - {en: "No, it still counts toward the cluster’s size.", zh_CN: "不够，它仍然算在成员总数里。", right: true}
      - {en: "No, it leaves when its data is deleted.", zh_CN: "不够，要删掉它的数据才算离开。", position: 1}
    do: ["remove {old}"]
    wait: "voters == 3 and members == 3 and calm"
    within: 60s
    say:
      en: "{old} was removed through a log entry. Every member that has applied the entry now counts three voters."
      zh_CN: "移除 {old} 的，是日志里的一个条目。成员应用了这个条目，就只算三个投票成员。"
    point: ["members", "entry remove"]
    show: {picture: logs}
  - remember: {mark: "revision"}
    task:
      en: "Write a key in the “Keys” tab to check that the cluster still works after these changes."
      zh_CN: "在“键”标签页里写一个键，看看变更后的集群能否服务。"
    hints:
      - {when: "in_touch < majority", en: "Writes require two of the three voters to be up. Start or resume a node, or press H to heal the links.", zh_CN: "三个投票成员里要有两个在运行才能写入。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "revision > mark", en: "That was a delete. Choose “New key…” to write a key.", zh_CN: "刚才是删除。请选择“新建键…”写入一个键。"}
      - {en: "Choose “New key…”, enter a key and a value, and save it.", zh_CN: "选择“新建键…”，输入键和值，然后保存。"}
    solution: ["put x 2"]
    mistakes:
      - ["del x"]
      - ["at {leader} get x as seen"]
    wait: "last_put(leader, '*') > mark"
    say:
      en: "The store is at revision {revision}. The cluster kept serving requests while its membership changed."
      zh_CN: "存储现在处于修订版本（revision）{revision}。成员变了，而集群一直在服务。"
    header: [revision]
    show: {picture: store, tab: keys, layers: [chart], select: "{leader}"}
    point: ["members", "layer chart"]
review:
  - ask: {en: "Why not promote a learner right away?", zh_CN: "为什么不立即提升学习者？"}
    choices:
      - {en: "It would raise the quorum before it could help.", zh_CN: "它会抬高多数派的门槛却帮不上忙。", right: true}
      - {en: "It could be elected leader with an empty log.", zh_CN: "它可能带着空日志当选领导者。"}
      - {en: "It would stop receiving the entries that it lacks.", zh_CN: "它会再也收不到自己缺少的旧条目。"}
    say: {en: "etcd rejects the promotion until the learner has nearly caught up with the leader.", zh_CN: "学习者基本追上领导者之前，etcd 会拒绝提升。"}
    replay: 3
  - ask: {en: "One of three members has failed permanently. What is the safe way to replace it?", zh_CN: "三个成员里有一个永久损坏。怎样替换才安全？"}
    choices:
      - {en: "Remove the failed member, then add a new one.", zh_CN: "先移除坏的成员，再添加新的。", right: true}
      - {en: "Add a new voter, then remove the failed one.", zh_CN: "先添加投票成员，再移除坏的。"}
      - {en: "Wipe the failed member, then reuse its ID.", zh_CN: "先清空坏的成员，再沿用它的 ID。", position: 2}
    say: {en: "Adding first raises the quorum to three of four. If the new member fails to start, you can’t commit anything, not even its removal.", zh_CN: "先添加，就有四个投票成员，要三个同意。万一新的启动不了，什么也决定不了，连移除它都不行。"}
  - ask: {en: "Can clients read from a learner?", zh_CN: "客户端可以从学习者读取吗？"}
    choices:
      - {en: "Yes, with serializable reads.", zh_CN: "可以，但必须用可串行化读。", right: true}
      - {en: "Yes, with linearizable reads.", zh_CN: "可以，要用线性一致读。"}
      - {en: "No, it rejects every read.", zh_CN: "不可以，它拒绝所有读取。", position: 2}
    say: {en: "Linearizable reads and all writes fail with “rpc not supported for learner”.", zh_CN: "线性一致读和所有写入都会得到“rpc not supported for learner”。"}
    replay: 4
plan:
  - {minutes: 5, en: "A new colleague takes part in a vote on their first day. What could go wrong?", zh_CN: "新同事第一天就参加表决。可能出什么问题？"}
  - {minutes: 20, en: "Run the lesson. Watch the voter groups in the Members tab.", zh_CN: "上这一课；观察“成员”标签页里的投票组。"}
  - {minutes: 10, en: "On paper, plan how to replace all three machines with no downtime.", zh_CN: "在纸上计划：不停机地更换全部三台机器。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "A stopped member no longer counts toward the cluster size.", zh_CN: "成员停掉以后，就不算在总数里了。"}
    right: {en: "A member counts until it is removed. The quorum is a majority of all voters, not just the ones that are running.", zh_CN: "没有移除，就一直算在内：多数派按全部投票成员算，不按正在运行的算。"}
