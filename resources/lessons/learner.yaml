place: 4.1
number: 13
title: {en: "Learner, promote, remove", zh_CN: "学习者、提升与移除"}
about:
  en: "A new member joins without a vote, gets one when it is ready, and another one leaves."
  zh_CN: "新成员先不带投票权加入，准备好后获得投票权；另一个成员离开。"
minutes: 8
cluster: {nodes: 3}
steps:
  - wait: "calm"
  - do: ["put x 1"]
    say:
      en: "Three voters: two of them decide. A new member is to join, and it has no data yet."
      zh_CN: "现在有三个投票成员，两个同意就能作决定。接下来要加入一个新成员，它还没有数据。"
    term: {en: "voters", zh_CN: "投票成员"}
  - ask: {en: "Suppose the new member had a vote at once. How many of the four would have to agree?", zh_CN: "假如新成员一加入就有投票权，四个里要几个同意？"}
    choices:
      - {en: "Two, as before", zh_CN: "两个，和以前一样"}
      - {en: "Three, while one of them is empty", zh_CN: "三个，而其中一个还是空的", right: "voters == 3 and members == 4"}
    do: ["add --learner"]
    wait: "members == 4 and role(newest) == 'learner' and running == 4"
    within: 60s
    say:
      en: "So {newest} joins as a learner: it gets the log, but has no vote and counts for no majority."
      zh_CN: "所以 {newest} 先以学习者（learner）的身份加入：它接收日志，但没有投票权，也不计入多数派。"
    term: {en: "learner", zh_CN: "学习者"}
    show: {tab: "members"}
  - remember: {fresh: "newest"}
    wait: "calm and match(fresh) == last(leader)"
    say:
      en: "{fresh} has everything now. The leader {leader} sees that its log matches."
      zh_CN: "{fresh} 已经收齐了日志。领导者 {leader} 看到，它的日志和自己的一致了。"
  - first: {en: "{fresh} is given a vote.", zh_CN: "现在授予 {fresh} 投票权。"}
    do: ["promote {fresh}"]
    wait: "voters == 4 and role(fresh) != 'learner' and calm"
    say:
      en: "Promoted: {fresh} votes, and three of four decide from now on."
      zh_CN: "提升完成：{fresh} 有了投票权。从现在起，四个里要有三个同意。"
    term: {en: "Promoted", zh_CN: "提升"}
  - remember: {old: "follower(1)"}
    ask: {en: "{old} is to leave for good. Is it enough to kill it?", zh_CN: "{old} 要永久离开。杀死它就够了吗？"}
    choices:
      - {en: "Yes, gone is gone.", zh_CN: "够了，没了就是没了。"}
      - {en: "No: a dead member still counts.", zh_CN: "不够：它宕机了，也还算在总数里。", right: "voters == 3 and members == 3"}
    do: ["remove {old}"]
    wait: "voters == 3 and members == 3 and calm"
    within: 60s
    say:
      en: "{old} was removed by an entry of the log. Each member that has applied this entry counts three voters."
      zh_CN: "移除 {old} 的，是日志里的一个条目。成员应用了这个条目，就只算三个投票成员。"
  - remember: {mark: "revision"}
    task:
      en: "Write a key, to see that the changed cluster serves."
      zh_CN: "写一个键，看看变更后的集群能否服务。"
    hints:
      - {when: "in_touch < majority", en: "Two of three voters must run to write anything. Bring one back.", zh_CN: "三个投票成员里要有两个在运行才能写入。让一个成员回来。"}
      - {en: "The controls (C) have “Write a key”, and the tab “Keys” has “New Key…”.", zh_CN: "控制栏（C）里有“写入一个键”，“键”标签页里有“新建键…”。"}
    solution: ["put x 2"]
    wait: "revision > mark"
    say:
      en: "Revision {revision}: members changed while the cluster went on serving."
      zh_CN: "修订版本 {revision}：成员变了，而集群一直在服务。"
review:
  - ask: {en: "Why not promote a learner at once?", zh_CN: "为什么不立即提升学习者？"}
    choices:
      - {en: "It would count for the majority without being able to help.", zh_CN: "它会计入多数派，却帮不上忙。", right: true}
      - {en: "It could become leader with an empty log.", zh_CN: "它可能带着空日志当上领导者。"}
    say: {en: "etcd refuses it until the learner is in sync with the leader.", zh_CN: "在学习者与领导者同步之前，etcd 会拒绝提升。"}
  - ask: {en: "Three members, one dead for good. What first?", zh_CN: "三个成员，一个永久损坏。先做什么？"}
    choices:
      - {en: "Remove the dead one, then add a new one.", zh_CN: "先移除坏的，再添加新的。", right: true}
      - {en: "Add a new voter, then remove the dead one.", zh_CN: "先添加新的投票成员，再移除坏的。"}
    say: {en: "Added first, it makes four voters, and three must agree. If it does not start, nothing can be decided, not even its removal.", zh_CN: "先添加，就有四个投票成员，要三个同意。万一新的启动不了，什么也决定不了，连移除它都不行。"}
  - ask: {en: "Can clients read from a learner?", zh_CN: "客户端可以从学习者读取吗？"}
    choices:
      - {en: "Hardly: it answers serializable reads only.", zh_CN: "很有限：它只应答可串行化读。", right: true}
      - {en: "Yes, everything", zh_CN: "可以，什么都行"}
    say: {en: "Other calls get “rpc not supported for learner”.", zh_CN: "其他调用会得到“rpc not supported for learner”。"}
plan:
  - {minutes: 5, en: "A new colleague joins a vote on their first day. What could go wrong?", zh_CN: "新同事第一天就参加表决。可能出什么问题？"}
  - {minutes: 20, en: "Take the lesson; watch the voter groups in the tab Members.", zh_CN: "上这一课；观察“成员”标签页里的投票组。"}
  - {minutes: 10, en: "Plan on paper: replace all three machines without an outage.", zh_CN: "在纸上计划：不停机地更换全部三台机器。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "A stopped member does not count any more.", zh_CN: "成员停掉以后，就不算在总数里了。"}
    right: {en: "It counts until it is removed: the majority is of all voters, not of those that run.", zh_CN: "没有移除，就一直算在内：多数派按全部投票成员算，不按正在运行的算。"}
