place: 1.4
number: 4
title: {en: "A split vote", zh_CN: "选票分散"}
about:
  en: "Two candidates, two votes each: a term without a leader, and how the next one gets one."
  zh_CN: "两个候选人各得两票：这个任期没有领导者。下一个任期怎样选出领导者？"
minutes: 6
cluster: {nodes: 5, pre-vote: off, check-quorum: off}
steps:
  - wait: "calm"
    say:
      en: "Five members, so three votes elect a leader. {leader} got them."
      zh_CN: "五个成员，三票才能当选。{leader} 得到了这三票。"
  # An ordinary election comes first: at this pace one timer runs out well before the others.
  - remember: {first_one: "leader"}
    first: {en: "{first_one} dies. Whose timer runs out first?", zh_CN: "{first_one} 宕机了。谁的计时器最先走完？"}
    do: ["kill {first_one}"]
    wait: "leader != '' and leader != first_one and calm"
    say:
      en: "{leader}’s timer ran out first. It voted for itself and asked the others, and three votes made it the leader."
      zh_CN: "{leader} 的计时器最先走完。它投给自己一票，再请求其他成员；有了三张选票，它就当选了。"
    term: {en: "votes", zh_CN: "选票"}
    show: {timers: on}
  - first: {en: "{first_one} comes back. Then some links between the followers are cut.", zh_CN: "{first_one} 回来了。然后切断跟随者之间的几条链路。"}
    do: ["start --node {first_one}"]
    wait: "running == 5 and calm"
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)", old: "term"}
    do: ["cut {a} {b}", "cut {a} {d}", "cut {b} {c}"]
    say:
      en: "This is arranged: among the followers, {a} can reach only {c}, and {b} only {d}."
      zh_CN: "这是特意安排的：在跟随者之间，{a} 只能联系到 {c}，{b} 只能联系到 {d}。"
  - ask: {en: "{boss} dies. {a} and {b} ask for votes together. Who leads the next term?", zh_CN: "{boss} 宕机了，{a} 和 {b} 在同一时刻请求投票。下一个任期由谁领导？"}
    choices:
      - {en: "{a}, which asked first.", zh_CN: "{a}，它先请求。"}
      - {en: "Both.", zh_CN: "两个都是。"}
      - {en: "Nobody.", zh_CN: "没有人。", right: "vote(a) == a and vote(b) == b and vote(c) == a and vote(d) == b"}
    # No timer runs meanwhile: these two ask because they are told to.
    do: ["hold '*' timers", "kill {boss}", "campaign {a}", "campaign {b}"]
    wait: "term(a) == term(b) and vote(a) == a and vote(b) == b and vote(c) == a and vote(d) == b and votes(a) == 2 and votes(b) == 2"
    hold: timers
    say:
      en: "Two votes each, and three are needed: a split vote. This term has no leader."
      zh_CN: "各得两票，而当选需要三票：选票分散了。这个任期没有领导者。"
    term: {en: "split vote", zh_CN: "选票分散"}
  - ask: {en: "The cut links are joined again. How does it go on?", zh_CN: "断开的链路重新接上。接下来会怎样？"}
    choices:
      - {en: "It stays so until somebody steps in.", zh_CN: "一直这样，直到有人干预。", right: "leader == ''"}
      - {en: "A timer runs out: a new term, new votes.", zh_CN: "某个计时器走完：新的任期，新的投票。", right: "leader != ''"}
    do: ["heal"]
    wait: "leader != '' and leader != boss"
    say:
      en: "Each timer was set anew, at random. This time {leader} got a majority, and leads in term {term(leader)}."
      zh_CN: "每个计时器都重新随机设定。这次 {leader} 得到了多数票，成了任期 {term(leader)} 的领导者。"
  - remember: {one: "leader", two: "follower(1)"}
    task:
      en: "{running} members run. Stop so many of them that nobody can be elected."
      zh_CN: "现在有 {running} 个成员在运行。停掉几个，让谁也无法当选。"
    hints:
      - {en: "Three votes are needed. How many members may be left?", zh_CN: "当选要三票。最多可以剩下几个成员？"}
      - {en: "Two at most: choose “Kill” in the menus of the others.", zh_CN: "最多两个：在其余成员的菜单里选择“杀死”。"}
    solution: ["kill {one}", "kill {two}"]
    wait: "in_touch < majority"
    say:
      en: "An election takes three votes. Nobody can collect them now, in whatever term, until enough members are back."
      zh_CN: "当选要三票。现在谁也凑不齐了，换多少个任期都一样，要等足够多的成员回来。"
review:
  - ask: {en: "What makes split votes rare?", zh_CN: "是什么让选票分散很少发生？"}
    choices:
      - {en: "Random timeouts", zh_CN: "随机的超时", right: true}
      - {en: "An odd number of members", zh_CN: "成员数是奇数"}
      - {en: "Fast disks", zh_CN: "快速的磁盘"}
    say: {en: "With random timeouts one usually asks, and wins, before the next one wakes.", zh_CN: "超时随机时，通常有一个先请求并当选，其他的还没有醒。"}
  - ask: {en: "Can a cluster of five split its votes, though five is odd?", zh_CN: "五是奇数，五个成员的集群也会选票分散吗？"}
    choices:
      - {en: "Yes, when one is missing, or with three candidates.", zh_CN: "会，比如缺一个成员，或者有三个候选人时。", right: true}
      - {en: "No, never.", zh_CN: "不会。"}
    say: {en: "You have seen it: four were left, and they voted 2 to 2.", zh_CN: "你已经看到了：剩下四个，投成了 2 比 2。"}
  - ask: {en: "What does a split vote cost?", zh_CN: "选票分散的代价是什么？"}
    choices:
      - {en: "Committed entries", zh_CN: "已提交的条目"}
      - {en: "About one election timeout without a leader", zh_CN: "大约一个选举超时的时间里没有领导者", right: true}
    say: {en: "Time only. Nothing that was committed depends on it.", zh_CN: "只有时间。已提交的内容不受影响。"}
plan:
  - {minutes: 10, en: "Let four students vote for two candidates until one wins. What helps?", zh_CN: "让四名学生给两个候选人投票，直到有人当选。什么办法有用？"}
  - {minutes: 15, en: "Take the lesson. Say that the split is arranged, and why.", zh_CN: "上这一课。说明选票分散是特意安排的，以及为什么。"}
  - {minutes: 10, en: "Step through the messages of the split term: who refused whom?", zh_CN: "逐条查看那个任期的消息：谁拒绝了谁？"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "An odd number of members rules split votes out.", zh_CN: "成员数为奇数就不会选票分散。"}
    right: {en: "It does not: members may be missing, and there may be three candidates.", zh_CN: "并非如此：可能有成员缺席，也可能有三个候选人。"}
