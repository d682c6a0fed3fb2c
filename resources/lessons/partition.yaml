place: 2.5
number: 8
title: {en: "Partition and heal", zh_CN: "网络分区与修复"}
about:
  en: "A broken network splits five members. Which side may write, and what CheckQuorum and PreVote add."
  zh_CN: "网络故障把五个成员分成两边。哪一边可以写入？CheckQuorum 和 PreVote 又带来了什么？"
minutes: 10
looks: cells
cluster: {nodes: 5}
steps:
  - wait: "calm"
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)", old: "term"}
    ask: {en: "A wall divides {boss} and {a} from the other three. Which side can write?", zh_CN: "一道墙把 {boss} 和 {a} 与另外三个隔开。哪一边可以写入？"}
    choices:
      - {en: "That of {boss}: it has the leader.", zh_CN: "{boss} 这边：领导者在这里。", right: "leader == boss"}
      - {en: "That with three members.", zh_CN: "有三个成员的那边。", right: "leader == b or leader == c or leader == d"}
      - {en: "Both", zh_CN: "两边都可以"}
    do: ["partition {boss},{a} {b},{c},{d}"]
    wait: "leader != '' and leader != boss and term > old and role(boss) != 'leader'"
    show: {disc: term}
    hold: timers
    say:
      en: "The three elected {leader}. {boss} heard from no majority and stepped down: that is CheckQuorum."
      zh_CN: "另一边的三个成员选出了 {leader}。{boss} 收不到多数派的消息，就自己下台：这就是 CheckQuorum。"
    term: {en: "CheckQuorum", zh_CN: "CheckQuorum"}
  - remember: {now: "leader"}
    first:
      en: "A client on each side writes: x = 3 at {a}, and x = 8 at {now}."
      zh_CN: "两边各有一个客户端在写入：向 {a} 写 x = 3，向 {now} 写 x = 8。"
    do: [{background: "at {a} put x 3"}, "at {now} put x 8"]
    show: {disc: value}
    wait: "entry(now, 'put x = 8') > 0 and commit(now) >= entry(now, 'put x = 8') and entry(a, 'put x = 3') == 0"
    hold: timers
    say:
      en: "x = 8 is committed on the larger side. x = 3 was sent to {a}, which knows no leader: it cannot be written there."
      zh_CN: "成员多的一边提交了 x = 8。x = 3 发给了 {a}，而 {a} 找不到领导者：在那边写不进去。"
  - remember: {since: "term(a)"}
    ask: {en: "{a} has heard from no leader for too long. What does it do?", zh_CN: "{a} 太久没有领导者的消息了。它会做什么？"}
    choices:
      - {en: "It begins a new term, and another, and another.", zh_CN: "一个接一个地开始新任期。", right: "term(a) > since"}
      - {en: "It asks whether it could win, and stays in its term.", zh_CN: "先问别人会不会投票给自己，任期不变。", right: "term(a) == since"}
    do: ["campaign {a}"]
    show: {disc: term}
    wait: "role(a) == 'pre-candidate'"
    hold: timers
    say:
      en: "PreVote: it asks before it begins a new term. Nobody across the wall hears it, and two votes are too few."
      zh_CN: "PreVote：开始新任期之前先问一声。墙那边没有人听见，而两票不够。"
    term: {en: "PreVote", zh_CN: "PreVote"}
  - first: {en: "The wall is taken away.", zh_CN: "现在把墙拆掉。"}
    do: ["heal"]
    wait: "calm and running == 5"
    say:
      en: "{boss} and {a} follow {leader}, and have taken its log."
      zh_CN: "{boss} 和 {a} 跟随 {leader}，也接受了它的日志。"
  - do: ["protocol --pre-vote off --check-quorum off"]
    say:
      en: "Now PreVote and CheckQuorum are off, as in Figure 2 of the Raft paper. One member will be cut off."
      zh_CN: "现在 PreVote 和 CheckQuorum 都关掉了，就像 Raft 论文的图 2 那样。接下来断开一个成员。"
  - remember: {lone: "follower", steady: "leader", then: "term"}
    first: {en: "{lone} is cut off from all others. Watch its term.", zh_CN: "{lone} 与其他成员都断开了。注意它的任期。"}
    do: ["partition {lone}"]
    wait: "term(lone) > then + 1"
    hold: timers
    say:
      en: "{lone}, alone, begins term after term: it is in term {term(lone)} by now, and the others are still in {then}."
      zh_CN: "孤立的 {lone} 一次次开始新任期：它已经到了任期 {term(lone)}，其他成员还在任期 {then}。"
  - ask: {en: "{lone} comes back with its high term. What does that do to {steady}?", zh_CN: "{lone} 带着很高的任期回来。这对 {steady} 有什么影响？"}
    choices:
      - {en: "Nothing: it leads on in its term.", zh_CN: "没有影响：它在原任期继续当领导者。", right: "term == then"}
      - {en: "It must step down, though all was well.", zh_CN: "它必须下台，尽管一切正常。", right: "term > then"}
    do: ["heal"]
    wait: "calm and running == 5 and term(lone) == term(steady)"
    say:
      en: "The higher term deposed a healthy leader, and a new election cost time. PreVote prevents that."
      zh_CN: "更高的任期把一个好好的领导者赶下了台，重新选举又花了时间。有了 PreVote 就不会这样。"
  - do: ["protocol --pre-vote on --check-quorum on"]
  - task:
      en: "Draw a partition in which no side can write."
      zh_CN: "划出一个网络分区，让任何一边都不能写入。"
    hints:
      - {when: "running < 5", en: "All five must live, and only links be cut: choose “Start” or “Resume” in the menu of the missing one.", zh_CN: "五个成员都要在运行，只切断链路：在缺席成员的菜单里选择“启动”或“继续”。"}
      - {en: "No side may have three members.", zh_CN: "任何一边都不能有三个成员。"}
      - {en: "Two, two and one: choose “Draw a partition” (P), and draw a second line.", zh_CN: "二、二、一：选择“划出网络分区”（P），再划一条线。"}
    solution: ["partition n1,n2 n3,n4 n5"]
    wait: "running == 5 and in_touch < majority and roles('leader') == 0"
    say:
      en: "No group has a majority: nobody leads, nothing is written, and nothing committed is lost."
      zh_CN: "哪一组都没有多数派：没有领导者，什么也写不进去，已提交的内容也不会丢。"
  - do: ["heal"]
review:
  - ask: {en: "Can two members take themselves for the leader at the same time?", zh_CN: "会不会同时有两个成员都以为自己是领导者？"}
    choices:
      - {en: "Yes, for a while, in different terms.", zh_CN: "会，有一段时间，在不同的任期里。", right: true}
      - {en: "Never", zh_CN: "绝不会"}
    say: {en: "The old one can commit nothing: a majority is in a newer term.", zh_CN: "旧领导者什么也提交不了：多数派已经进入更高的任期。"}
  - ask: {en: "What becomes of entries that only the smaller side has?", zh_CN: "只有成员少的一边才有的条目，会怎样？"}
    choices:
      - {en: "They are merged in.", zh_CN: "会被合并进来。"}
      - {en: "They are replaced by the new leader’s log.", zh_CN: "会被新领导者的日志替换。", right: true}
    say: {en: "There is no merging: one log counts.", zh_CN: "没有合并：只有一份日志算数。"}
  - ask: {en: "Five members in two data centres, 3 and 2. The link between them breaks. Which writes stop?", zh_CN: "五个成员分在两个机房，3 个和 2 个。机房之间的链路断了。哪些写入会停止？"}
    choices:
      - {en: "Those in the smaller one", zh_CN: "较小机房里的", right: true}
      - {en: "All of them", zh_CN: "全部"}
    say: {en: "Were the larger one lost, all writes would stop: that is why people use three places.", zh_CN: "如果失去的是较大的机房，全部写入都会停止：所以人们使用三个地点。"}
plan:
  - {minutes: 5, en: "Two halves of the class may not talk to each other. Who decides about lunch?", zh_CN: "把班级分成两半，互相不能说话。谁来决定午饭？"}
  - {minutes: 25, en: "Take the lesson; a student draws the walls.", zh_CN: "上这一课；由一名学生来画墙。"}
  - {minutes: 5, en: "Compare the two runs on the timeline: the terms tell the story.", zh_CN: "在时间轴上比较两次运行：看任期就明白了。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "After a partition the two sides are merged.", zh_CN: "分区修复后，两边的数据会合并。"}
    right: {en: "One side could not commit anything, so there is nothing to merge.", zh_CN: "其中一边什么也提交不了，所以没有可合并的。"}
