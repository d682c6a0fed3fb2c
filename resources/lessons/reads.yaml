place: 2.6
number: 20
title: {en: "Linearizable and stale reads", zh_CN: "线性一致读与陈旧读"}
about:
  en: "A leader without a majority still believes that it leads. What it may answer, and what not."
  zh_CN: "失去多数派的领导者仍以为自己是领导者。它可以应答什么，不可以应答什么？"
minutes: 8
# CheckQuorum would make the old leader step down, and end what is to be seen.
looks: cells
cluster: {nodes: 3, check-quorum: off}
steps:
  - wait: "calm"
  - do: ["put x old"]
    wait: "calm"
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    first: {en: "All three have x = old. Now {boss} is cut off from {a} and {b}.", zh_CN: "三个成员都有 x = old。现在把 {boss} 与 {a}、{b} 断开。"}
    wait: "commit(a) >= entry(boss, 'put x = old') and commit(b) >= entry(boss, 'put x = old')"
    do: ["partition {boss} {a},{b}"]
    say:
      en: "{a} and {b} will elect one of themselves, and nobody can tell {boss}."
      zh_CN: "{a} 和 {b} 会选出新的领导者，却没有人能通知 {boss}。"
  - wait: "leader != boss and leader != '' and role(boss) == 'leader'"
  - remember: {now: "leader"}
    do: ["at {now} put x new"]
    say:
      en: "Two leaders: {boss} in the old term, {now} in the new one, and {now} has already written x = new."
      zh_CN: "有两个领导者：{boss} 在旧任期，{now} 在新任期，而且 {now} 已经写入了 x = new。"
    term: {en: "Two leaders", zh_CN: "两个领导者"}
  - ask: {en: "A client asks {boss} for x, and takes whatever it has. What does it get?", zh_CN: "客户端向 {boss} 读 x，有什么就要什么。它会得到什么？"}
    choices:
      - {en: "old", zh_CN: "old", right: "seen == 'old'"}
      - {en: "new", zh_CN: "new", right: "seen == 'new'"}
    do: ["at {boss} get x --serializable as seen"]
    say:
      en: "“{seen}” is a stale read: fast, from this member’s own store, and possibly behind."
      zh_CN: "“{seen}”是陈旧读：很快，直接来自这个成员自己的存储，但可能已经过时。"
    term: {en: "stale read", zh_CN: "陈旧读"}
  - ask: {en: "Another client asks {boss} for x, as reads are by default. What now?", zh_CN: "另一个客户端用默认方式向 {boss} 读 x。这次呢？"}
    choices:
      - {en: "It gets no answer.", zh_CN: "它得不到应答。", right: "role(boss) == 'leader' and leader != boss"}
      - {en: "It gets old, too.", zh_CN: "也得到 old。"}
    do: [{refused: "at {boss} get x as never"}]
    say:
      en: "No answer is better than a wrong one: first a majority must confirm that {boss} still leads (ReadIndex)."
      zh_CN: "宁可不答，也不能答错：先要由多数派确认 {boss} 仍是领导者（ReadIndex）。"
    term: {en: "ReadIndex", zh_CN: "ReadIndex"}
  - first: {en: "The links are joined again. Then a client asks {boss} once more.", zh_CN: "链路重新接上。然后客户端再向 {boss} 读一次。"}
    do: ["heal"]
    wait: "calm"
  - do: ["at {boss} get x as fresh"]
    say:
      en: "{boss} follows now: it asked the leader first, and then answered {fresh}. Such a read is linearizable."
      zh_CN: "{boss} 现在是跟随者：它先问领导者，然后应答 {fresh}。这样的读是线性一致的。"
    term: {en: "linearizable", zh_CN: "线性一致"}
  - remember: {lead: "leader"}
    task:
      en: "Bring about a stale leader once more: cut {lead} off from all others."
      zh_CN: "再造一个过时的领导者：把 {lead} 与其他所有成员断开。"
    hints:
      - {when: "running < 3", en: "All three must live, and only links be cut: choose “Start” or “Resume” in the menu of the missing one.", zh_CN: "三个成员都要在运行，只切断链路：在缺席成员的菜单里选择“启动”或“继续”。"}
      - {en: "Choose “Cut off from all” in the menu of {lead}, or “Draw a partition” (P).", zh_CN: "在 {lead} 的菜单里选择“与所有节点切断”，或者用“划出网络分区”（P）。"}
    solution: ["partition {leader}"]
    wait: "roles('leader') == 2 and leader != ''"
    say:
      en: "Two members take themselves for the leader; {leader} is the one of the newer term. With CheckQuorum on, the other would have stepped down."
      zh_CN: "有两个成员都以为自己是领导者，{leader} 的任期更高。如果打开了 CheckQuorum，另一个会自己下台。"
review:
  - ask: {en: "What does “linearizable” promise?", zh_CN: "“线性一致”承诺了什么？"}
    choices:
      - {en: "A read sees every write that was answered before it began.", zh_CN: "读取开始之前已经应答过的写入，它全都能看到。", right: true}
      - {en: "Every member always has the same data.", zh_CN: "每个成员的数据任何时刻都一样。"}
    say: {en: "As if there were one copy, and each call happened at one moment.", zh_CN: "就好像只有一份数据，每次调用都发生在某一个瞬间。"}
  - ask: {en: "When is a serializable read good enough?", zh_CN: "什么时候用可串行化读就够了？"}
    choices:
      - {en: "Where an old answer does no harm", zh_CN: "旧的应答也无害的时候", right: true}
      - {en: "For locks", zh_CN: "用于锁"}
    say: {en: "It is served without a leader, too: also during an outage.", zh_CN: "没有领导者时它也能得到服务：故障期间也行。"}
  - ask: {en: "Must a linearizable read go into the log?", zh_CN: "线性一致读必须写入日志吗？"}
    choices:
      - {en: "No: one round of heartbeats is enough.", zh_CN: "不必：一轮心跳就够了。", right: true}
      - {en: "Yes", zh_CN: "必须"}
    say: {en: "The leader notes its commit index, a majority confirms that it still leads, and the read waits until that index is applied.", zh_CN: "领导者记下提交索引，由多数派确认它仍是领导者；等到应用了这个索引，再应答读取。"}
plan:
  - {minutes: 5, en: "You read today’s news in yesterday’s paper. How would you notice?", zh_CN: "你在昨天的报纸上读“今天”的新闻。怎样才能发现？"}
  - {minutes: 20, en: "Take the lesson. Stop at the two leaders: let them find out who can commit.", zh_CN: "上这一课。在出现两个领导者时停下：让学生找出谁能提交。"}
  - {minutes: 10, en: "With etcdctl: get x --consistency=s and =l, at both sides.", zh_CN: "用 etcdctl：在两边分别执行 get x --consistency=s 和 =l。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Whoever reads from the leader reads the newest.", zh_CN: "从领导者读到的一定最新。"}
    right: {en: "Only if a majority confirms that it still is the leader.", zh_CN: "只有多数派确认它仍是领导者时才如此。"}
