title: {en: "Network partitions", zh_CN: "网络分区与修复"}
about:
  en: "A network failure splits five nodes into two groups. See which side can write, and how CheckQuorum and PreVote help."
  zh_CN: "网络故障把五个节点分成两边。哪一边可以写入？CheckQuorum 和 PreVote 又带来了什么？"
minutes: 10
looks: cells
cluster: {nodes: 5}
rewindable: true
steps:
  - wait: "calm"
    hold: timers
  # x = 3 must reach {boss} while it is still the leader. A node without a leader would keep the request and forward it
  # once the partition heals.
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)", old: "term"}
    ask: {en: "A partition separates {boss} and {a} from the other three, and a client sends x = 3 to {boss}. Which side can commit writes?", zh_CN: "网络分区把 {boss} 和 {a} 与另外三个节点隔开，一个客户端向 {boss} 写 x = 3。哪一边能提交写入？"}
    choices:
      - {en: "The side with the leader", zh_CN: "有领导者的那一边", right: "leader == boss"}
      - {en: "The side with three nodes", zh_CN: "有三个节点的那一边", right: "leader == b or leader == c or leader == d", expected: true}
      - {en: "Each side on its own", zh_CN: "两边各自都能提交"}
    task:
      en: "Split the network: click “Partition”, and draw a line that separates {boss} and {a} from the other three."
      zh_CN: "把网络分开：点击“分区”，划一条线，把 {boss} 和 {a} 与另外三个节点隔开。"
    next: {en: "Split off {boss} and {a}", zh_CN: "隔开 {boss} 和 {a}"}
    solution: ["partition {boss},{a} {b},{c},{d}"]
    done: "in_touch(boss) == 2 and in_touch(a) == 2"
    do:
      - {background: "at {boss} put x 3"}
      - {until: "disks_with('put x = 3') == 2"}
      - "hold '*' timers --off"
      - {until: "leader != '' and term > old and role(boss) != 'leader' and commit(leader) == last(leader)"}
      - "hold '*' timers"
    wait: "leader != '' and term > old and role(boss) != 'leader' and commit(leader) == last(leader)"
    hold: timers
    say:
      en: "The other three elected {leader}. {boss} could no longer reach a quorum, so it stepped down. This is called CheckQuorum."
      zh_CN: "另一边的三个节点选出了 {leader}。{boss} 收不到多数派的消息，就自己下台：这就是 CheckQuorum。"
    term: {en: "CheckQuorum", zh_CN: "CheckQuorum"}
    show: {disc: term}
    point: ["node {leader}", "node {boss}"]
  - remember: {now: "leader"}
    first:
      en: "On the majority side, another client sends x = 8 to {now}."
      zh_CN: "接下来，在节点多的一边，另一个客户端向 {now} 写 x = 8。"
    do: ["at {now} put x 8"]
    show: {disc: value}
    wait: "value(b, 'x') == '8' and value(c, 'x') == '8' and value(d, 'x') == '8' and logs_with('put x = 3') == 2 and commit(a) < entry(a, 'put x = 3')"
    hold: timers
    say:
      en: "The majority side has committed x = 8. Only {boss} and {a} have x = 3 in their logs, and two out of five can’t commit it."
      zh_CN: "节点多的一边提交了 x = 8。x = 3 只在 {boss} 和 {a} 的日志里：五个里只有两个，提交不了。"
    header: [commit]
    point: ["entry put x = 3", "entry put x = 8"]
  - remember: {since: "term(a)"}
    ask: {en: "{a} is in term {since}, and its timer runs out. Which term will it be in afterward?", zh_CN: "{a} 现在处于任期 {since}，它的计时器走完了。之后它的任期是多少？"}
    pick: number
    choices:
      - {value: "{since}", right: "term(a) == since", expected: true}
      - {value: "{since + 1}", right: "term(a) == since + 1"}
      - {value: "{since + 2}", right: "term(a) == since + 2"}
    task:
      en: "Make its timer run out: click {a} and choose “Time out now”."
      zh_CN: "让它的计时器到期：点击 {a}，选择“立即超时”。"
    next: {en: "Time out {a}", zh_CN: "让 {a} 超时"}
    solution: ["timeout {a}"]
    done: "role(a) == 'pre-candidate' and votes(a) == 2"
    wait: "role(a) == 'pre-candidate' and term(a) == since and votes(a) == 2"
    hold: timers
    say:
      en: "With PreVote, a node polls the others before starting a new term. This side has only two votes, so the term stays the same."
      zh_CN: "有了 PreVote，节点开始新任期之前会先问一声。这一边只有两票，所以任期不变。"
    header: [term]
    term: {en: "PreVote", zh_CN: "PreVote"}
    show: {disc: term}
    point: ["tally", "node {a}"]
  - ask: {en: "The partition heals. What will x be on {boss}?", zh_CN: "网络分区修复之后，{boss} 上的 x 会是多少？"}
    pick: number
    choices:
      - {value: "3", right: "value(boss, 'x') == '3'"}
      - {value: "8", right: "value(boss, 'x') == '8'", expected: true}
      - {en: "The two writes are merged", zh_CN: "两次写入会合并"}
    task:
      en: "Heal the partition, and watch x = 3: click “Heal all”."
      zh_CN: "修复网络分区，注意看 x = 3：点击“全部修复”。"
    next: {en: "Heal all", zh_CN: "全部修复"}
    solution: ["heal"]
    done: "cut_links == 0"
    wait: "calm and logs_with('put x = 8') == 5 and logs_with('put x = 3') == 0"
    say:
      en: "{boss} and {a} now follow {leader}, whose log has overwritten x = 3. That write was never acknowledged, and x is 8 everywhere."
      zh_CN: "{boss} 和 {a} 跟随了 {leader}，x = 3 被它的日志覆盖。这次写入从未得到确认，现在各处的 x 都是 8。"
    show: {disc: value}
    point: ["entry put x = 3", "client Alice"]
  - do: ["protocol --pre-vote off --check-quorum off"]
    say:
      en: "We have turned off PreVote and CheckQuorum, as in Figure 2 of the Raft paper."
      zh_CN: "现在 PreVote 和 CheckQuorum 都关掉了，就像 Raft 论文的图 2 那样。"
    point: ["flags pre-vote check-quorum"]
  - remember: {lone: "follower", steady: "leader", then: "term"}
    task:
      en: "Cut off a follower, and watch its term: click {lone} and choose “Isolate”."
      zh_CN: "隔离一个跟随者，注意它的任期：点击 {lone}，选择“隔离”。"
    next: {en: "Isolate {lone}", zh_CN: "隔离 {lone}"}
    solution: ["partition {lone}"]
    done: "in_touch(lone) == 1"
    wait: "term(lone) > then + 1"
    hold: timers
    say:
      en: "On its own, {lone} starts one election after another. It has reached term {term(lone)}, while the others are still in term {then}."
      zh_CN: "孤立的 {lone} 一次次开始新任期：它已经到了任期 {term(lone)}，其他节点还在任期 {then}。"
    show: {disc: term}
    point: ["terms", "node {lone}"]
  - ask: {en: "{lone} reconnects with its higher term. What happens to {steady}?", zh_CN: "{lone} 带着很高的任期回来。这对 {steady} 有什么影响？"}
    choices:
      - {en: "It stays leader and ignores {lone}’s term.", zh_CN: "它继续领导，不理会 {lone} 的任期。", right: "term == then"}
      - {en: "It steps down and adopts {lone}’s term.", zh_CN: "它下台，并改用 {lone} 的任期。", right: "term > then", expected: true, position: 1}
      - {en: "It stays leader and lowers {lone}’s term.", zh_CN: "它继续领导，让 {lone} 降回原任期。", position: 2}
    task:
      en: "Reconnect {lone}: click “Heal all”."
      zh_CN: "让 {lone} 重新连上：点击“全部修复”。"
    next: {en: "Heal all", zh_CN: "全部修复"}
    solution: ["heal"]
    done: "cut_links == 0"
    wait: "calm and running == 5 and term(lone) == term(steady) and term > then and logs_with('put x = 3') == 0"
    say:
      en: "The higher term forced {steady}, the healthy leader of term {then}, to step down, and caused a needless election. PreVote prevents this."
      zh_CN: "更高的任期迫使 {steady} 退位，尽管它是任期 {then} 健康的领导者，还引发了一次多余的选举。PreVote 能避免这种情况。"
    header: [leader]
    point: ["terms", "node {steady}"]
  - do: ["protocol --pre-vote on --check-quorum on"]
  - task:
      en: "PreVote and CheckQuorum are on again. Partition the network so that no side can write."
      zh_CN: "PreVote 和 CheckQuorum 已重新开启。划出一个网络分区，让任何一边都不能写入。"
    hints:
      - {when: "running < 5", en: "Use only partitions, and keep all five nodes running. Choose “Start” or “Resume” from the menu of any node that is down.", zh_CN: "五个节点都要在运行，只切断链路：在缺席节点的菜单里选择“启动”或“解冻”。"}
      - {when: "in_touch >= majority and in_touch < running", en: "One side still has three nodes, so it can write. Split that side too.", zh_CN: "有一边仍有三个节点，还能写入。把这一边也分开。"}
      - {en: "Every side must have fewer than three nodes.", zh_CN: "任何一边都不能有三个节点。"}
      - {en: "Aim for groups of two, two and one. Choose “Partition” (P), and draw a second line.", zh_CN: "二、二、一：选择“分区”（P），再划一条线。"}
    solution: ["partition n1,n2 n3,n4 n5"]
    mistakes:
      - ["partition n1,n2 n3,n4,n5"]
      - ["kill n1", "kill n2", "kill n3"]
    wait: "running == 5 and in_touch < majority and roles('leader') == 0"
    say:
      en: "No group has a quorum, so there is no leader and nothing can be written. But no committed data is lost."
      zh_CN: "哪一组都没有多数派：没有领导者，什么也写不进去，已提交的内容也不会丢。"
    point: ["members"]
  - do: ["heal"]
review:
  - ask: {en: "Can two nodes both believe they are the leader?", zh_CN: "会不会同时有两个节点都以为自己是领导者？"}
    choices:
      - {en: "Yes, but only in different terms.", zh_CN: "会，但它们的任期一定不同。", right: true}
      - {en: "No, the old one always steps down first.", zh_CN: "不会，旧的总是先下台。"}
      - {en: "Yes, even within the same term.", zh_CN: "会，甚至在同一个任期里。", position: 2}
    say: {en: "The old leader can’t commit any new write, because a majority has moved on to a newer term.", zh_CN: "旧领导者提交不了任何新的写入，因为多数派已经进入更高的任期。"}
  - ask: {en: "What happens to entries that exist only on the minority side?", zh_CN: "只存在于少数派一边的条目会怎样？"}
    choices:
      - {en: "They are merged into the new leader’s log.", zh_CN: "会合并进新领导者的日志。"}
      - {en: "They are replaced by the new leader’s entries.", zh_CN: "会被新领导者的条目替换掉。", right: true}
      - {en: "They are committed once the partition heals.", zh_CN: "会在分区修复之后提交。", position: 1}
    say: {en: "Raft never merges logs. The leader’s log always wins, which is why x = 3 disappeared.", zh_CN: "Raft 从不合并日志，总以领导者的为准。x = 3 就是这样消失的。"}
  - ask: {en: "One data center has three nodes and another has two. The link between them fails. Which writes stop?", zh_CN: "五个节点分在两个机房，3 个和 2 个。机房之间的链路断了。哪些写入会停止？"}
    choices:
      - {en: "Writes in the smaller data center", zh_CN: "较小的那个机房里的写入", right: true}
      - {en: "Writes in both of the data centers", zh_CN: "两个机房里的写入", position: 1}
      - {en: "Writes on the side without the old leader", zh_CN: "没有原领导者的那一边的写入", position: 1}
    say: {en: "Losing the larger data center would stop all writes, which is why clusters are often spread across three sites.", zh_CN: "如果失去的是较大的机房，全部写入都会停止：所以集群通常分布在三个机房。"}
plan:
  - {minutes: 3, en: "Split the class into two groups that can’t talk to each other. Who gets to decide where to have lunch?", zh_CN: "把班级分成两半，互相不能说话。谁来决定午饭？"}
  - {minutes: 10, en: "Run the lesson. Let a student draw the partitions.", zh_CN: "上这一课；由一名学生来划分区。"}
  - {minutes: 5, en: "On the timeline, compare how the terms change with and without PreVote.", zh_CN: "在时间线上比较：打开和关闭 PreVote 时，任期各是怎样变化的。"}
misconceptions:
  - wrong: {en: "When a partition heals, the data from the two sides is merged.", zh_CN: "分区修复后，两边的数据会合并。"}
    right: {en: "The minority side couldn’t commit anything, so there is nothing to merge.", zh_CN: "其中一边什么也提交不了，所以没有可合并的。"}
