title: {en: "Two candidates at once", zh_CN: "同时有两个候选人"}
about:
  en: "Two nodes start an election at the same moment. Who wins, and what happens then?"
  zh_CN: "两个节点在同一时刻发起选举。谁会当选？然后会怎样？"
minutes: 6
looks: cells
cluster: {nodes: 5, pre-vote: off, check-quorum: off}
rewindable: true
steps:
  - wait: "calm"
    say:
      en: "In a five-node cluster, it takes three votes to win an election. {leader} won the last one."
      zh_CN: "五个节点，三票才能当选。上一次当选的是 {leader}。"
    point: ["votes"]
    show: {disc: term}
  # Show an ordinary election first. At this pace, one timer runs out well before the others.
  - remember: {first_one: "leader"}
    task:
      en: "Start with an ordinary election. Crash the leader: click {first_one} and choose “Kill”."
      zh_CN: "先看一次普通的选举。让领导者宕机：点击 {first_one}，选择“杀死”。"
    next: {en: "Kill {first_one}", zh_CN: "杀死 {first_one}"}
    solution: ["kill {first_one}"]
    done: "process(first_one) == 'stopped'"
    wait: "leader != '' and leader != first_one and calm"
    say:
      en: "{leader}’s timer ran out first. It voted for itself, sent RequestVote to the others, and won once it had three votes."
      zh_CN: "{leader} 的计时器最先走完。它投给自己一票，再向其他节点发送 RequestVote；有了三张选票，它就当选了。"
    term: {en: "votes", zh_CN: "选票"}
    show: {timers: on}
    point: ["votes"]
  - first: {en: "{first_one} comes back. Then we freeze the timers, to set up the next election.", zh_CN: "我们重启 {first_one}，然后冻结计时器，安排下一次选举。"}
    do: ["start --node {first_one}"]
    wait: "running == 5 and calm"
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)", old: "term"}
    do: ["hold '*' timers", "kill {boss}", "cut {a} {b}", "cut {a} {d}", "cut {b} {c}"]
    wait: "process(boss) == 'stopped'"
    hold: timers
    say:
      en: "We killed the leader and cut three links, on purpose. Look at who can still reach whom."
      zh_CN: "我们特意杀死了领导者，还切断了三条链路。看看谁还能联系到谁。"
    point: ["node {a}", "node {b}"]
  - ask: {en: "{a}’s timer runs out. How many votes will it get, including its own?", zh_CN: "如果 {a} 的计时器走完，算上自己的一票，它能得到几票？"}
    pick: number
    choices:
      - {value: "1", right: "votes(a) == 1"}
      - {value: "2", right: "votes(a) == 2", expected: true}
      - {value: "3", right: "votes(a) == 3"}
      - {value: "4", right: "votes(a) == 4"}
    task:
      en: "Make its timer run out: click {a} and choose “Time out now”."
      zh_CN: "让它的计时器到期：点击 {a}，选择“立即超时”。"
    next: {en: "Time out {a}", zh_CN: "让 {a} 超时"}
    solution: ["timeout {a}"]
    done: "term(a) > old"
    wait: "votes(a) == 2 and vote(c) == a"
    hold: timers
    say:
      en: "{a} reaches only {c}, so it has two votes. It needs three."
      zh_CN: "{a} 只能联系到 {c}，所以只有两票，而当选需要三票。"
    point: ["tally", "node {a}"]
  - ask: {en: "Now {b}’s timer runs out too. Who becomes the leader of this term?", zh_CN: "如果 {b} 的计时器也走完，这个任期的领导者会是谁？"}
    pick: node
    choices:
      - {value: "{a}", right: "leader == a"}
      - {value: "{b}", right: "leader == b"}
      - {en: "No one", zh_CN: "没有人", right: "leader == ''", expected: true}
    task:
      en: "Make its timer run out: click {b} and choose “Time out now”."
      zh_CN: "让它的计时器到期：点击 {b}，选择“立即超时”。"
    next: {en: "Time out {b}", zh_CN: "让 {b} 超时"}
    solution: ["timeout {b}"]
    done: "term(b) > old"
    wait: "term(a) == term(b) and vote(a) == a and vote(b) == b and vote(c) == a and vote(d) == b and votes(a) == 2 and votes(b) == 2 and roles('leader') == 0"
    hold: timers
    say:
      en: "Each candidate has two votes but needs three. This is a split vote, and the term has no leader."
      zh_CN: "各得两票，而当选需要三票：这就是选票瓜分（split vote）。这个任期没有领导者。"
    header: [term, leader]
    term: {en: "split vote", zh_CN: "选票瓜分"}
    point: ["tally", "node {a}", "node {b}"]
  - ask: {en: "The links are restored. What happens next?", zh_CN: "断开的链路重新接上。接下来会怎样？"}
    choices:
      - {en: "The tie lasts until an operator breaks it.", zh_CN: "僵局持续到有人干预为止。", right: "leader == ''"}
      - {en: "One of the nodes times out and starts a new term.", zh_CN: "某个节点超时，开始新的任期。", right: "leader != ''", expected: true, position: 1}
      - {en: "The nodes vote again in the same term.", zh_CN: "大家留在原任期，重新投票。"}
    task:
      en: "Restore the links: click “Heal all”."
      zh_CN: "恢复链路：点击“全部修复”。"
    next: {en: "Heal all", zh_CN: "全部修复"}
    solution: ["heal"]
    done: "cut_links == 0"
    wait: "leader != '' and leader != boss"
    say:
      en: "This time {leader} won a majority and became leader for term {term}. Timeouts are random, so a tie rarely repeats."
      zh_CN: "这一次 {leader} 得到多数票，成了任期 {term} 的领导者。超时时间是随机的，所以很少连续平票。"
    point: ["timers", "tally"]
  - remember: {one: "leader", two: "follower(1)", three: "follower(2)"}
    task:
      en: "Leave the cluster without a leader, and make it impossible to elect one."
      zh_CN: "让集群没有领导者，而且再也选不出来。"
    hints:
      - {when: "in_touch < majority and roles('leader') > 0", en: "No other node can win now, but a node still wears the crown. Kill that node.", zh_CN: "别的节点都无法当选了，但还有一个节点戴着王冠。把它杀死。"}
      - {en: "A candidate needs three votes. How many nodes can you leave running?", zh_CN: "当选要三票。最多可以剩下几个节点？"}
      - {en: "Choose “Kill” for the leader and for one more node, so that only two are left.", zh_CN: "对领导者和另一个节点选择“杀死”，只留下两个。"}
    solution: ["kill {one}", "kill {two}"]
    mistakes:
      - ["kill {one}"]
      - ["kill {two}", "kill {three}"]
    wait: "in_touch < majority and roles('leader') == 0"
    say:
      en: "No candidate can get three votes now, however many terms go by. There will be no leader until three nodes can reach each other."
      zh_CN: "现在谁也凑不齐三票，换多少个任期都一样。要等三个节点能互相联系，才会再有领导者。"
    point: ["members"]
  # Otherwise, failed elections would go on beside the review questions.
  - do: ["hold '*' timers"]
review:
  - ask: {en: "What makes split votes rare?", zh_CN: "是什么让选票瓜分很少发生？"}
    choices:
      - {en: "Randomized election timeouts", zh_CN: "随机的选举超时", right: true}
      - {en: "An odd number of nodes", zh_CN: "奇数个投票成员"}
      - {en: "Tie-breaking by node ID", zh_CN: "平票时比较节点 ID"}
    say: {en: "With randomized timeouts, one node usually starts and wins an election before any other node times out.", zh_CN: "超时是随机的，所以通常有一个节点先发起选举并当选，这时其他节点还没有超时。"}
    replay: 6
  - ask: {en: "Five is an odd number. Can a five-node cluster still have a split vote?", zh_CN: "五是奇数，五个节点的集群也会出现选票瓜分吗？"}
    choices:
      - {en: "Yes, if a node is down or three nodes compete.", zh_CN: "会，如果缺一个节点或有三个候选人。", right: true}
      - {en: "No, one side always gets more votes.", zh_CN: "不会，总有一方得到的票比较多。"}
      - {en: "Yes, but it takes a node that votes twice.", zh_CN: "会，但前提是有节点投了两次票。", position: 1}
    say: {en: "You just saw it happen. Four nodes were left, and they split two against two.", zh_CN: "你已经看到了：剩下四个，投成了 2 比 2。"}
  - ask: {en: "What does a split vote cost?", zh_CN: "选票瓜分的代价是什么？"}
    choices:
      - {en: "The loss of the last few committed entries", zh_CN: "丢失最近提交的几个条目"}
      - {en: "About one election timeout without a leader", zh_CN: "大约一个选举超时里没有领导者", right: true}
      - {en: "About one election timeout with two leaders", zh_CN: "大约一个选举超时里有两个领导者", position: 2}
    say: {en: "A split vote only delays the election. Committed entries are not affected.", zh_CN: "选票瓜分只会推迟选举。已提交的内容不受影响。"}
    replay: 6
plan:
  - {minutes: 5, en: "Have four students vote between two candidates until one wins. What helps break the tie?", zh_CN: "让四名学生给两个候选人投票，直到有人当选。什么办法有用？"}
  - {minutes: 6, en: "Run the lesson. Point out that the split vote is staged, and explain why.", zh_CN: "上这一课。说明选票瓜分是特意安排的，以及为什么。"}
  - {minutes: 10, en: "Step through the messages in the term with the split vote. Which nodes rejected which candidate?", zh_CN: "逐条查看那个任期的消息：谁拒绝了谁？"}
misconceptions:
  - wrong: {en: "An odd number of nodes prevents split votes.", zh_CN: "节点数为奇数就不会选票瓜分。"}
    right: {en: "Votes can still split if a node is down or if there are three candidates.", zh_CN: "并非如此：可能有节点缺席，也可能有三个候选人。"}
