title: {en: "Raft’s five guarantees", zh_CN: "Raft 的五条保证"}
about:
  en: "Figure 3 of the Raft paper lists five properties that hold no matter what fails. We put each one to the test."
  zh_CN: "不管出什么故障，始终成立的是什么？这是 Raft 论文的图 3。每一条都来试一试。"
minutes: 8
looks: cells
# CheckQuorum is off because the old leader would otherwise step down while the class talks.
cluster: {nodes: 3, check-quorum: off}
rewindable: true
steps:
  - wait: "calm"
    say:
      en: "Raft makes five guarantees, even if nodes crash or messages are lost. The safety checks at the top of the window monitor them."
      zh_CN: "不管是节点宕机还是消息丢失，Raft 都保证五件事。窗口顶部的安全检查一直在验证它们。"
    header: [checks]
    point: ["checks"]
    show: {disc: term}
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    ask: {en: "{boss} crashes, and {a} and {b} request votes at the same moment. Can both win in the same term?", zh_CN: "{boss} 宕机了，{a} 和 {b} 在同一时刻请求投票。它们会在同一个任期里都当上领导者吗？"}
    choices:
      - {en: "Yes, if their requests cross in flight.", zh_CN: "会，如果两边的请求恰好同时发出。", right: "roles('leader') == 2 and term(a) == term(b)"}
      - {en: "No, each node has one vote per term.", zh_CN: "不会，每个节点每个任期只有一票。", right: "roles('leader') == 1", expected: true}
      - {en: "No, the higher node ID breaks the tie.", zh_CN: "不会，平票时 ID 较大的节点获胜。", position: 2}
    task:
      en: "Crash the leader: click {boss} and choose “Kill”."
      zh_CN: "让领导者宕机：点击 {boss}，选择“杀死”。"
    next: {en: "Kill {boss}", zh_CN: "杀死 {boss}"}
    solution: ["kill {boss}"]
    done: "process(boss) == 'stopped'"
    do: ["campaign {a}", "campaign {b}"]
    wait: "leader != '' and calm"
    say:
      en: "Election safety: each term has at most one leader. A tie has no winner, and leads to another term. Here, {leader} won term {term(leader)}."
      zh_CN: "选举安全性：一个任期最多有一个领导者。平票时没有人当选，只能再选一个任期。这里 {leader} 赢得了任期 {term(leader)}。"
    header: [term, leader]
    term: {en: "Election safety", zh_CN: "选举安全性"}
    point: ["tally", "node {leader}"]
  - first: {en: "{boss} comes back.", zh_CN: "接下来我们重启 {boss}。"}
    do: ["start --node {boss}"]
    wait: "running == 3 and calm"
  # {d}’s timer is frozen, so that the vote cannot split.
  - remember: {old: "leader", c: "follower(1)", d: "follower(2)", place: "last(leader) + 1", then: "term"}
    ask: {en: "{old}, the leader of term {then}, is isolated and appends x = 3. Which term will the others’ entry at that index have?", zh_CN: "任期 {then} 的领导者 {old} 被隔离后追加了 x = 3。另外两个节点在同一索引上的条目，任期会是多少？"}
    pick: number
    choices:
      - {value: "{then}", right: "termat(leader, place) == then"}
      - {value: "{then + 1}", right: "termat(leader, place) == then + 1", expected: true}
      - {value: "{then + 2}", right: "termat(leader, place) == then + 2"}
      - {en: "They skip that index", zh_CN: "它们会跳过这个索引"}
    task:
      en: "Cut off the leader: click {old} and choose “Isolate”."
      zh_CN: "把领导者隔离：点击 {old}，选择“隔离”。"
    next: {en: "Isolate {old}", zh_CN: "隔离 {old}"}
    solution: ["partition {old}"]
    done: "in_touch(old) == 1"
    do:
      - "hold {d} timers"
      - {background: "at {old} put x 3"}
      - {until: "leader != '' and leader != old and commit(leader) == last(leader)"}
      - "hold '*' timers --off"
      - "at {leader} put x 8"
    wait: "leader != '' and leader != old and commit(leader) >= entry(leader, 'put x = 8') and entry(leader, 'put x = 8') > 0 and entry(old, 'put x = 3') == place"
    say:
      en: "Leader append-only: while a node is the leader, it only adds entries. {old} keeps x = 3, which can be overwritten only after it steps down."
      zh_CN: "领导者只追加：节点在担任领导者期间只会添加条目。{old} 还留着 x = 3，要等它下台，这个条目才会被覆盖。"
    term: {en: "Leader append-only", zh_CN: "领导者只追加"}
    show: {picture: "logs", entry: "place"}
    point: ["entry put x = 3", "entry put x = 8"]
  - task:
      en: "Reconnect {old}, and watch x = 3 in its log: click “Heal all”."
      zh_CN: "让 {old} 重新连上，注意它日志里的 x = 3：点击“全部修复”。"
    next: {en: "Heal all", zh_CN: "全部修复"}
    solution: ["heal"]
    done: "cut_links == 0"
    wait: "running == 3 and calm and logs_with('put x = 3') == 0 and logs_with('put x = 8') == 3"
    say:
      en: "Log matching: if two logs share an entry, they also share all the entries before it. The conflicting entries were overwritten."
      zh_CN: "日志匹配：两份日志有一个条目一致，它前面的就全都一致。后面不一样的已经被替换了。"
    term: {en: "Log matching", zh_CN: "日志匹配"}
    show: {picture: logs, entry: "place"}
    point: ["log {old}", "client Alice"]
  - remember: {now: "leader"}
    ask: {en: "x = 8 is committed, and then {now} crashes. Could the next leader be missing x = 8?", zh_CN: "x = 8 已提交。{now} 宕机了。下一个领导者会不会缺少 x = 8？"}
    choices:
      - {en: "Yes, if it was lagging behind.", zh_CN: "会，如果它的日志比较落后。", right: "entry(leader, 'put x = 8') == 0"}
      - {en: "No, a node without it can’t win.", zh_CN: "不会，缺少它就无法当选。", right: "entry(leader, 'put x = 8') > 0", expected: true}
      - {en: "Yes, but it fetches x = 8 after winning.", zh_CN: "会，但它当选后会取回 x = 8。", position: 1}
    task:
      en: "Crash the leader: click {now} and choose “Kill”."
      zh_CN: "让领导者宕机：点击 {now}，选择“杀死”。"
    next: {en: "Kill {now}", zh_CN: "杀死 {now}"}
    solution: ["kill {now}"]
    done: "process(now) == 'stopped'"
    do: ["hold {follower(1)} timers"]
    wait: "leader != '' and leader != now"
    say:
      en: "Leader completeness: a committed entry is in the log of every later leader. The new leader, {leader}, has x = 8."
      zh_CN: "领导者完整性：已提交的条目，此后每个领导者的日志里都有。新领导者 {leader} 也有 x = 8。"
    header: [commit]
    term: {en: "Leader completeness", zh_CN: "领导者完整性"}
    point: ["at {leader} entry put x = 8", "node {leader}"]
  - first: {en: "{now} comes back. Then we read x from each node’s local store.", zh_CN: "接下来我们重启 {now}，然后分别向每个节点读它自己的 x。"}
    do: ["hold * timers --off", "start --node {now}", {until: "running == 3 and calm"}, "at n1 get x --serializable --client Alice as one", "at n2 get x --serializable --client Bob as two", "at n3 get x --serializable --client Carol as three"]
    show: {picture: "ring"}
    wait: "one == '8' and two == '8' and three == '8'"
    say:
      en: "State machine safety: all nodes apply the same entries in the same order. n1 returns {one}, n2 returns {two} and n3 returns {three}."
      zh_CN: "状态机安全性：大家以相同的顺序应用相同的条目。n1 说是 {one}，n2 说是 {two}，n3 说是 {three}。"
    term: {en: "State machine safety", zh_CN: "状态机安全性"}
    point: ["client Alice", "client Bob", "client Carol"]
  - remember: {steady: "leader", other: "follower"}
    task:
      en: "Try to break a guarantee. Kill, freeze or isolate nodes until {steady} is replaced as leader."
      zh_CN: "试着破坏一条保证：随意杀死、冻结或隔离节点，直到 {steady} 以外的节点当上领导者。"
    hints:
      - {when: "in_touch < majority", en: "No node can be elected now. That’s safe, but the cluster can’t make progress. Start or resume a node, or press H to heal the links.", zh_CN: "现在谁也无法当选：这很安全，但什么也做不了。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "leader == steady and in_touch(steady) == 2", en: "{steady} still has a majority, so it stays the leader. Undo that, and try something on {steady} itself.", zh_CN: "{steady} 仍有多数派，所以还是领导者。先恢复原状，再对 {steady} 本身试试。"}
      - {en: "Click {steady}. Everything you need is in its menu.", zh_CN: "点击 {steady}：需要的都在它的菜单里。"}
    solution: ["kill {steady}"]
    mistakes:
      - ["kill {other}"]
      - ["kill {other}", "kill {steady}"]
    wait: "leader != '' and leader != steady"
    say:
      en: "{leader} is the new leader. Look at the safety checks: the cluster may have stalled briefly, but every guarantee held."
      zh_CN: "{leader} 当上了领导者。看看安全检查：集群可能停顿了一会儿，但哪条保证也没有被破坏。"
    point: ["checks", "node {leader}"]
review:
  - ask: {en: "Do the guarantees depend on clocks?", zh_CN: "这些保证依赖时钟吗？"}
    choices:
      - {en: "No, a bad clock costs only availability.", zh_CN: "不依赖，时钟不准只影响可用性。", right: true}
      - {en: "Yes, a timeout that is too short loses data.", zh_CN: "依赖，超时设得太短就会丢数据。"}
      - {en: "No, the leader keeps the clocks in sync.", zh_CN: "不依赖，领导者会校准各节点的时钟。"}
    say: {en: "Whatever the timers do, votes and terms keep the cluster correct.", zh_CN: "不管计时器怎样，选票和任期都让集群保持正确。"}
  - ask: {en: "Which guarantee ensures that an acknowledged write is never lost?", zh_CN: "哪条保证让应答过的写入不会消失？"}
    choices:
      - {en: "Leader completeness", zh_CN: "领导者完整性", right: true}
      - {en: "Leader append-only", zh_CN: "领导者只追加"}
      - {en: "Election safety", zh_CN: "选举安全性", position: 2}
    say: {en: "A leader that lacked a committed entry could overwrite it, so such a node must never be elected.", zh_CN: "缺少已提交条目的领导者可能把它覆盖掉，所以这样的节点绝不能当选。"}
  - ask: {en: "Can a follower’s store lag behind the leader’s?", zh_CN: "跟随者的存储可以落后吗？"}
    choices:
      - {en: "Yes, it applies the same entries later.", zh_CN: "可以，它只是晚一些应用相同的条目。", right: true}
      - {en: "No, state machine safety forbids that.", zh_CN: "不可以，状态机安全性不允许落后。", position: 1}
      - {en: "Yes, it may apply entries in any order.", zh_CN: "可以，它还能打乱应用条目的顺序。", position: 2}
    say: {en: "The guarantee covers what is applied at each index, not when it is applied.", zh_CN: "这条保证说的是每个索引上应用什么，而不是什么时候应用。"}
plan:
  - {minutes: 3, en: "Which promises must a bank keep even when its computers fail?", zh_CN: "银行的电脑出故障时，哪些承诺仍然必须兑现？"}
  - {minutes: 8, en: "Run the lesson. Keep the names of the five guarantees on the board.", zh_CN: "上这一课；把五个名称写在黑板上。"}
  - {minutes: 10, en: "In groups, work out which guarantee would break if nodes could vote twice in one term.", zh_CN: "分组讨论：如果节点在一个任期里可以投两次票，会破坏哪条保证？"}
misconceptions:
  - wrong: {en: "Raft guarantees that there is always a leader.", zh_CN: "Raft 保证始终有领导者。"}
    right: {en: "Raft guarantees at most one leader per term, not at least one. Without a quorum, no leader can be elected.", zh_CN: "Raft 保证的是一个任期最多有一个领导者，而不是至少有一个。没有多数派，就选不出领导者。"}
