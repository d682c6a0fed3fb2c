title: {en: "Linearizable and stale reads", zh_CN: "线性一致读与陈旧读"}
about:
  en: "A leader that has lost its quorum may still believe it is the leader. Which reads can it safely serve?"
  zh_CN: "失去多数派的领导者仍以为自己是领导者。它可以应答什么，不可以应答什么？"
minutes: 8
# CheckQuorum is off because it would make the stale leader step down, leaving nothing to show.
looks: cells
cluster: {nodes: 3, check-quorum: off}
rewindable: true
steps:
  # A follower’s timer is frozen, so that the same node wins in every run.
  - do: [{until: "calm"}, "put x old", {until: "calm"}, "hold {follower(2)} timers"]
    wait: "calm"
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    task:
      en: "All three nodes have x = old. Cut off the leader: click {boss} and choose “Isolate”."
      zh_CN: "三个节点都有 x = old。把领导者隔离：点击 {boss}，选择“隔离”。"
    next: {en: "Isolate {boss}", zh_CN: "隔离 {boss}"}
    solution: ["partition {boss}"]
    done: "in_touch(boss) == 1"
    do: ["hold {b} timers"]
    wait: "commit(a) >= entry(boss, 'put x = old') and commit(b) >= entry(boss, 'put x = old')"
    hold: timers
    say:
      en: "{a} and {b} will elect a new leader, and {boss} has no way of finding out. CheckQuorum is off, so it doesn’t step down."
      zh_CN: "{a} 和 {b} 会选出新的领导者，却没有人能通知 {boss}。本课关掉了 CheckQuorum，所以它不会自行下台。"
    header: [leader]
    point: ["node {boss}"]
  - wait: "leader != boss and leader != '' and role(boss) == 'leader'"
    do: ["hold {b} timers"]
  - remember: {now: "leader"}
    do: ["hold {b} timers --off", "at {now} put x new"]
    wait: "roles('leader') == 2 and term(boss) < term(now) and entry(boss, 'put x = new') == 0"
    say:
      en: "{now} leads a new term and has already written x = new. {boss} still believes it is the leader, which makes it a stale leader."
      zh_CN: "{now} 是新任期的领导者，已经写入了 x = new。{boss} 仍以为自己是领导者，它成了过时的领导者。"
    header: [term]
    term: {en: "stale leader", zh_CN: "过时的领导者"}
    point: ["node {boss}", "node {now}", "entry put x = new"]
  - ask: {en: "A serializable read returns the node’s local value at once. Which node would return x = old?", zh_CN: "可串行化读（serializable）直接返回节点本地的值。哪个节点会返回 x = old？"}
    pick: node
    choices:
      - {value: "{boss}", right: "value(boss, 'x') == 'old'", expected: true}
      - {value: "{a}", right: "value(a, 'x') == 'old'"}
      - {value: "{b}", right: "value(b, 'x') == 'old'"}
      - {en: "None of them", zh_CN: "哪个都不会"}
    task:
      en: "Read from the stale leader: click {boss} and choose “Send request” → “Read here (serializable)”."
      zh_CN: "向过时的领导者读取：点击 {boss}，选择“发送请求”→“从此节点读取（可串行化）”。"
    next: {en: "Read from {boss}", zh_CN: "向 {boss} 读取"}
    solution: ["at {boss} get x --serializable as tried"]
    done: "read_result(boss, 'x') == 'found'"
    do: ["at {boss} get x --serializable --client Alice as seen"]
    wait: "seen == 'old' and value(b, 'x') == 'new'"
    say:
      en: "The client gets “{seen}”, a stale read. Reading from a node’s local store is fast, but the data may be out of date."
      zh_CN: "“{seen}”是陈旧读：很快，直接来自这个节点自己的存储，但可能已经过时。"
    term: {en: "stale read", zh_CN: "陈旧读"}
    show: {disc: term}
    point: ["client Alice"]
  - ask: {en: "Another client reads x from {boss}, this time with the default consistency. What happens?", zh_CN: "另一个客户端用默认方式向 {boss} 读 x。这次呢？"}
    choices:
      - {en: "The client gets no response.", zh_CN: "客户端得不到应答。", right: "role(boss) == 'leader' and leader != boss"}
      - {en: "The client gets “old” again.", zh_CN: "客户端也得到 old。"}
      - {en: "The client gets “new” from {now}.", zh_CN: "客户端从 {now} 得到 new。", position: 1}
    do: [{refused: "at {boss} get x --client Bob as never"}]
    say:
      en: "The read gets no response, because {boss} first needs a quorum to confirm that it is still the leader. This check is called ReadIndex."
      zh_CN: "读取得不到应答，因为先要由多数派确认 {boss} 仍是领导者（ReadIndex）。"
    term: {en: "ReadIndex", zh_CN: "ReadIndex"}
    point: ["client Bob"]
  - task:
      en: "Reconnect {boss}, so that a client can try again: click “Heal all”."
      zh_CN: "让 {boss} 重新连上，好让客户端再读一次：点击“全部修复”。"
    next: {en: "Heal all", zh_CN: "全部修复"}
    solution: ["heal"]
    done: "cut_links == 0"
    do: [{until: "calm"}, "at {boss} get x --client Bob as fresh"]
    wait: "fresh == 'new' and role(boss) == 'follower'"
    say:
      en: "{boss} is a follower now. It checked with the leader before returning “{fresh}”, which makes this read linearizable."
      zh_CN: "{boss} 现在是跟随者：它先问领导者，然后应答 {fresh}。这样的读是线性一致的。"
    term: {en: "linearizable", zh_CN: "线性一致"}
    point: ["client Bob", "at {boss} message read-index", "node {boss}"]
  - remember: {lead: "leader", other: "follower"}
    task:
      en: "Make two nodes believe that they are the leader at the same time, while all three keep running."
      zh_CN: "让两个节点同时以为自己是领导者，而且三个节点都要保持运行。"
    hints:
      - {when: "running < 3", en: "Use only partitions, and keep all three nodes running. Choose “Start” or “Resume” from the menu of any node that is down.", zh_CN: "三个节点都要在运行，只切断链路：在缺席节点的菜单里选择“启动”或“解冻”。"}
      - {when: "in_touch < majority or (in_touch(lead) == 2)", en: "{lead} must be on its own, and the other two must stay connected. Press H to heal the links, and try again.", zh_CN: "{lead} 要单独在一边，另外两个要保持连通。按 H 修复链路，再试一次。"}
      - {when: "role(lead) != 'leader'", en: "{lead} is no longer the leader. Isolate the node with the crown instead.", zh_CN: "{lead} 已经不是领导者了。请改为隔离戴王冠的节点。"}
      - {en: "Choose “Isolate” from {lead}’s menu, or use “Partition” (P).", zh_CN: "在 {lead} 的菜单里选择“隔离”，或者用“分区”（P）。"}
    solution: ["partition {lead}"]
    mistakes:
      - ["partition {other}"]
      - ["pause {lead}", {until: "leader != ''"}, "resume {lead}"]
    wait: "roles('leader') == 2 and leader != '' and running == 3 and in_touch(leader) == 2"
    say:
      en: "Two nodes believe they are the leader, but {leader} has the higher term. With CheckQuorum on, the other would have stepped down."
      zh_CN: "有两个节点都以为自己是领导者，{leader} 的任期更高。如果打开了 CheckQuorum，另一个会自己下台。"
    show: {disc: term}
    point: ["node {leader}"]
review:
  - ask: {en: "What does linearizability guarantee?", zh_CN: "“线性一致”承诺了什么？"}
    choices:
      - {en: "A read sees every write acknowledged before it.", zh_CN: "读取能看到之前应答过的所有写入。", right: true}
      - {en: "Every node has the same data at every moment.", zh_CN: "所有节点的数据在任何时刻都一样。"}
      - {en: "Every request gets a response during a partition.", zh_CN: "发生分区时所有请求也都有应答。"}
    say: {en: "The cluster behaves as if there were one copy of the data and every operation took effect at a single instant.", zh_CN: "就好像只有一份数据，每次调用都发生在某一个瞬间。"}
  - ask: {en: "When is a serializable read good enough?", zh_CN: "什么时候用可串行化读就够了？"}
    choices:
      - {en: "When slightly old data does no harm", zh_CN: "稍旧的数据也无妨的时候", right: true}
      - {en: "When checking who holds a lock", zh_CN: "要确认锁在谁手里的时候", position: 1}
      - {en: "Whenever the read goes to the leader", zh_CN: "读请求发给领导者的时候", position: 1}
    say: {en: "Serializable reads don’t need a leader, so they keep working during an outage.", zh_CN: "可串行化读不需要领导者，所以故障期间也能用。"}
    replay: 5
  - ask: {en: "Can a linearizable read be served without adding to the log?", zh_CN: "线性一致读可以不写日志吗？"}
    choices:
      - {en: "Yes, a round of heartbeats is enough.", zh_CN: "可以，一轮心跳就够了。", right: true}
      - {en: "No, it has to be ordered like a write.", zh_CN: "不可以，它要和写入一样排序。"}
      - {en: "No, it needs an empty entry of its own.", zh_CN: "不可以，每次读都要一个空条目。", position: 1}
    say: {en: "The leader records its commit index, confirms its leadership with a quorum, and serves the read once that index is applied.", zh_CN: "领导者记下提交索引，由多数派确认它仍是领导者；等到应用了这个索引，再应答读取。"}
plan:
  - {minutes: 3, en: "Someone hands you yesterday’s newspaper and says it’s today’s. How could you tell?", zh_CN: "你在昨天的报纸上读“今天”的新闻。怎样才能发现？"}
  - {minutes: 8, en: "Run the lesson. Pause when there are two leaders, and let students work out which one can commit.", zh_CN: "上这一课。在出现两个领导者时停下：让学生找出谁能提交。"}
  - {minutes: 10, en: "Run etcdctl get x on both sides of the partition, with --consistency=s and then --consistency=l.", zh_CN: "用 etcdctl：在两边分别执行 get x --consistency=s 和 =l。"}
misconceptions:
  - wrong: {en: "Reading from the leader always returns the latest value.", zh_CN: "从领导者读到的一定最新。"}
    right: {en: "That’s true only if a quorum confirms that the node is still the leader.", zh_CN: "只有多数派确认它仍是领导者时才如此。"}
