title: {en: "Adding and removing members", zh_CN: "添加与移除成员"}
about:
  en: "A new member needs all the data, and changes the quorum. How does it join without putting the cluster at risk?"
  zh_CN: "新成员需要全部数据，还会改变多数派的大小。它怎样加入，才不会危及集群？"
minutes: 10
looks: cells
cluster: {nodes: 3}
rewindable: true
steps:
  - wait: "calm"
    show: {disc: term}
  - do: ["put x 1"]
    say:
      en: "This cluster has three members, all of them voters, so the quorum is two. We want to add a member that has no data yet."
      zh_CN: "现在有三个投票成员，两个同意就能作决定。接下来要加入一个新成员，它还没有数据。"
    term: {en: "voters", zh_CN: "投票成员"}
    point: ["members"]
  - remember: {boss: "leader"}
    ask: {en: "Sending all its data to a new member saturates {boss}’s network link for a while. What can happen?", zh_CN: "为了把全部数据发给新成员，{boss} 的网络会被占满一段时间。可能发生什么？"}
    choices:
      - {en: "The followers lose committed entries.", zh_CN: "跟随者丢掉已提交的条目。"}
      - {en: "The leader drops the new member.", zh_CN: "领导者把新成员移出集群。"}
      - {en: "The followers elect another leader.", zh_CN: "跟随者选出另一个领导者。", right: "leader != boss", expected: true}
    first: {en: "We stage that overload by holding everything that {boss} sends.", zh_CN: "我们暂扣 {boss} 发出的所有消息，来模拟这种过载。"}
    do: ["hold {boss} '*'"]
    wait: "leader != '' and leader != boss and commit(leader) == last(leader)"
    within: 60s
    say:
      en: "No heartbeat from {boss} got through, so {leader} took over. A new member that takes all the bandwidth can starve the heartbeats like this."
      zh_CN: "{boss} 的心跳发不出去，于是 {leader} 接任了领导者。新成员如果占满了带宽，就会这样把心跳挤掉。"
    header: [leader]
    point: ["at {boss} message heartbeat", "node {leader}", "votes"]
  - do: ["heal"]
    wait: "calm"
  - remember: {place: "last(leader) + 1"}
    ask: {en: "The new member joins as a learner, without a vote. What will the quorum be?", zh_CN: "新成员以学习者的身份加入，没有投票权。多数派会是几个节点？"}
    pick: number
    choices:
      - {value: "2", right: "majority == 2", expected: true}
      - {value: "3", right: "majority == 3"}
      - {value: "4", right: "majority == 4"}
    task:
      en: "Add the member: in the “Members” tab, click “Add a learner”."
      zh_CN: "添加这个成员：在“成员”标签页里点击“添加学习者”。"
    next: {en: "Add a learner", zh_CN: "添加学习者"}
    solution: ["add --learner"]
    done: "members == 4"
    wait: "members == 4 and role(newest) == 'learner' and running == 4 and majority == 2"
    within: 60s
    say:
      en: "{newest} is a learner. It receives the log, but doesn’t count toward the quorum, so commits don’t wait while it catches up."
      zh_CN: "{newest} 是学习者（learner）。它接收日志，但不计入多数派，所以在它追赶期间，提交不必等它。"
    term: {en: "learner", zh_CN: "学习者"}
    show: {tab: members}
    point: ["members", "node {newest}"]
  - remember: {fresh: "newest"}
    ask: {en: "The list of members is changed through the log too. Which entry added {fresh}?", zh_CN: "成员名单也要通过日志来修改。是哪个条目添加了 {fresh}？"}
    pick: entry
    choices:
      - {value: "{place - 2}", right: "place == place - 2"}
      - {value: "{place - 1}", right: "place == place - 1"}
      - {value: "{place}", right: "place == place", expected: true}
    wait: "calm and match(fresh) == last(leader)"
    say:
      en: "Entry {place} is a membership change, or ConfChange entry. Each node switches to the new list when it applies that entry."
      zh_CN: "条目 {place} 是一次成员变更，也叫 ConfChange 条目。每个节点应用这个条目时，就改用新的名单。"
    term: {en: "membership change", zh_CN: "成员变更"}
    show: {picture: logs}
    point: ["entry add"]
  - ask: {en: "{fresh} has caught up, and can be promoted to voter. What will the quorum be then?", zh_CN: "{fresh} 已经追上，可以提升为投票成员了。那时多数派是几个节点？"}
    pick: number
    choices:
      - {value: "2", right: "majority == 2"}
      - {value: "3", right: "majority == 3", expected: true}
      - {value: "4", right: "majority == 4"}
    task:
      en: "Give it a vote: click {fresh} and choose “Promote to voter”."
      zh_CN: "给它投票权：点击 {fresh}，选择“提升为投票成员”。"
    next: {en: "Promote {fresh}", zh_CN: "提升 {fresh}"}
    solution: ["promote {fresh}"]
    done: "voters == 4"
    wait: "voters == 4 and role(fresh) != 'learner' and calm"
    say:
      en: "{fresh} has been promoted to voter. From now on, the quorum is three out of four."
      zh_CN: "提升完成：{fresh} 有了投票权。从现在起，四个里要有三个同意。"
    term: {en: "promoted", zh_CN: "提升"}
    show: {picture: ring}
    point: ["members", "node {fresh}"]
  - remember: {lead: "leader", a: "follower(1)"}
    ask: {en: "A partition splits the four voters into two and two. How many leaders will there be after a few seconds?", zh_CN: "网络分区把四个投票成员分成两组，每组两个。几秒之后会有几个领导者？"}
    pick: number
    choices:
      - {value: "0", right: "roles('leader') == 0", expected: true}
      - {value: "1", right: "roles('leader') == 1"}
      - {value: "2", right: "roles('leader') == 2"}
    do: ["partition {lead},{a}"]
    wait: "in_touch < majority and roles('leader') == 0"
    within: 60s
    say:
      en: "Neither side has three voters. Any three also overlap with any two of the old three, so adding one member at a time can’t give two leaders."
      zh_CN: "哪一边都凑不够三个。新的多数派（四个里的三个）和旧的多数派（三个里的两个）一定有重叠，所以一次只加一个成员，不会选出两个领导者。"
    point: ["members"]
  - do: ["heal"]
    wait: "running == 4 and calm"
  - remember: {old: "follower(1)"}
    task:
      en: "Bring the quorum back down to two."
      zh_CN: "让多数派重新变回两个节点。"
    hints:
      - {when: "in_touch < majority", en: "A change of members needs a quorum too. Start or resume a node, or press H to heal the links.", zh_CN: "成员变更也需要多数派同意。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "running < members", en: "A node that is down is still a member. Look under “More” in its menu.", zh_CN: "宕机的节点仍是成员。看看它菜单里的“更多”。"}
      - {en: "Choose “More” → “Remove from the cluster…” from a node’s menu.", zh_CN: "在一个节点的菜单里选择“更多”→“移出集群…”。"}
    solution: ["remove {old}"]
    mistakes:
      - ["kill {old}"]
      - ["partition {old}"]
    done: "voters == 3"
    wait: "voters == 3 and calm"
    within: 60s
    say:
      en: "Stopping a node isn’t enough. It counts toward the quorum until a ConfChange entry removes it."
      zh_CN: "光停掉节点是不够的。要等一个 ConfChange 条目把它移除，计算多数派时才不再算它。"
    show: {picture: logs}
    point: ["members", "entry remove"]
review:
  - ask: {en: "Why not promote a learner right away?", zh_CN: "为什么不立即提升学习者？"}
    choices:
      - {en: "It would raise the quorum before it could help.", zh_CN: "它会抬高多数派的门槛却帮不上忙。", right: true}
      - {en: "It could be elected leader with an empty log.", zh_CN: "它可能带着空日志当选领导者。"}
      - {en: "It would stop receiving the entries that it lacks.", zh_CN: "它会再也收不到自己缺少的旧条目。"}
    say: {en: "etcd rejects the promotion until the learner has nearly caught up with the leader.", zh_CN: "学习者基本追上领导者之前，etcd 会拒绝提升。"}
  - ask: {en: "One of three members has failed permanently. What is the safe way to replace it?", zh_CN: "三个成员里有一个永久损坏。怎样替换才安全？"}
    choices:
      - {en: "Remove the failed member, then add a new one.", zh_CN: "先移除坏的成员，再添加新的。", right: true}
      - {en: "Add a new voter, then remove the failed one.", zh_CN: "先添加投票成员，再移除坏的。"}
      - {en: "Wipe the failed member, then reuse its ID.", zh_CN: "先清空坏的成员，再沿用它的 ID。", position: 2}
    say:
      en: "Adding first needs three of four while only two work, so etcd reports “unhealthy cluster”. A wiped member has forgotten its votes, so it needs a new ID."
      zh_CN: "先添加的话，四个里要有三个同意，而能工作的只有两个。所以 etcd 会报错“unhealthy cluster”。清空的成员忘了自己投过的票，不能沿用旧 ID。"
  - ask: {en: "Can a running cluster safely change several members in one step?", zh_CN: "不停机的集群，能安全地一次变更多个成员吗？"}
    choices:
      - {en: "Yes, if the old and new majorities both agree.", zh_CN: "能，只要新旧两个多数派都同意。", right: true}
      - {en: "Yes, if the new members have caught up first.", zh_CN: "能，只要新成员事先已经追上日志。"}
      - {en: "No, it always risks electing two leaders.", zh_CN: "不能，这样总有可能选出两个领导者。"}
    say:
      en: "This is called joint consensus. Raft supports it, but etcd doesn’t use it."
      zh_CN: "这就是联合共识。Raft 支持联合共识，但 etcd 没有采用。"
plan:
  - {minutes: 3, en: "A new colleague takes part in a vote on their first day. What could go wrong?", zh_CN: "新同事第一天就参加表决。可能出什么问题？"}
  - {minutes: 10, en: "Run the lesson. Watch the voter groups in the Members tab.", zh_CN: "上这一课；观察“成员”标签页里的投票组。"}
  - {minutes: 10, en: "On paper, plan how to replace all three machines with no downtime.", zh_CN: "在纸上计划：不停机地更换全部三台机器。"}
misconceptions:
  - wrong: {en: "A stopped member no longer counts toward the cluster size.", zh_CN: "成员停掉以后，就不算在总数里了。"}
    right: {en: "A member counts until it is removed. The quorum is a majority of all voters, not just the ones that are running.", zh_CN: "没有移除，就一直算在内：多数派按全部投票成员算，不按正在运行的算。"}
  - wrong: {en: "All members switch to the new member list at the same moment.", zh_CN: "所有成员在同一时刻改用新的成员名单。"}
    right: {en: "In etcd, each member starts counting the new one only after applying the entry that adds it. Until they all have, the members disagree about the size of the cluster.", zh_CN: "在 etcd 里，每个成员应用了那个条目，才开始把它算在内。在那之前，大家对总数的看法并不一致。"}
