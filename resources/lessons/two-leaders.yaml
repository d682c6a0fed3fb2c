title: {en: "Voting twice in one term", zh_CN: "一个任期投两次票"}
about:
  en: "What if nodes could vote twice? See why Raft allows only one vote per term."
  zh_CN: "节点可以投两次票会怎样？“每个任期一票”这条规则有什么用？"
minutes: 6
cluster: {nodes: 3, without: one-vote-a-term}
steps:
  - do: ["play two-leaders 0"]
    say:
      en: "We have removed one rule: these three nodes vote for any candidate that asks."
      zh_CN: "这三个节点少了一条规则，所以谁来请求就投给谁。"
    point: ["flags missing-rule"]
  - first: {en: "Messages wait until we deliver them. Both n1 and n2 time out, and n1’s RequestVote reaches n3 first.", zh_CN: "每条消息都要等我们放行。我们让 n1 和 n2 都超时，n1 的 RequestVote 先到 n3。"}
    do: ["play two-leaders 4"]
    wait: "role(n1) == 'leader' and role(n2) == 'candidate'"
    say:
      en: "n1 becomes leader with its own vote and n3’s. n2 doesn’t know this yet."
      zh_CN: "n1 有自己的一票和 n3 的一票，当选了。n2 还不知道。"
    header: [leader]
    point: ["at n1 votes", "at n3 votes"]
  - ask: {en: "n2’s RequestVote is still in flight. If it reaches n3, how many leaders will this term have?", zh_CN: "n2 的 RequestVote 还在路上。如果它到了 n3，这个任期会有几个领导者？"}
    pick: number
    choices:
      - {value: "0", right: "roles('leader') == 0"}
      - {value: "1", right: "roles('leader') == 1"}
      - {value: "2", right: "roles('leader') == 2", expected: true}
    task:
      en: "Make n2 a leader too, in the same term as n1. To deliver a message, click it."
      zh_CN: "让 n2 也当上领导者，而且和 n1 在同一个任期。点击一条消息，就可以送达它。"
    hints:
      - {when: "last(n3) > last(n2)", en: "n3 now has an entry that n2 lacks, so it won’t vote for n2. Click “Reset this step”.", zh_CN: "n3 已经有了 n2 缺少的条目，不会再投给 n2。请点击“重置这一步”。"}
      - {when: "role(n2) == 'follower' or term(n2) != term(n1)", en: "n2 is no longer a candidate in n1’s term. Click “Reset this step”.", zh_CN: "n2 已经不是 n1 那个任期的候选人了。请点击“重置这一步”。"}
      - {en: "n2 needs n3’s vote. First its request has to get to n3, and then the vote has to get back.", zh_CN: "n2 需要 n3 的一票。它的请求要先到 n3，选票还要送回来。"}
      - {en: "If you dropped the request or the vote, click “Reset this step”.", zh_CN: "如果你丢弃了请求或选票，请点击“重置这一步”。"}
    solution: ["play two-leaders"]
    mistakes:
      - ["hold n1 n3 --off"]
      - ["hold n2 n3 --off"]
    done: "roles('leader') == 2 and term(n1) == term(n2)"
    wait: "roles('leader') == 2"
    say:
      en: "n3 has voted twice, so n1 and n2 each have a majority in the same term. This is split brain, and a safety check turns red."
      zh_CN: "n3 投了两次票，n1 和 n2 在同一个任期里都有了多数票。这就是脑裂，一项安全检查变红了。"
    header: [checks]
    term: {en: "split brain", zh_CN: "脑裂"}
    point: ["at n3 votes", "checks"]
  - first: {en: "Now we restore the rule and replay the same steps on fresh nodes.", zh_CN: "现在恢复这条规则，换一批新节点，重放同样的步骤。"}
    do: ["play two-leaders 4 --with-rule"]
    wait: "role(n1) == 'leader' and role(n2) == 'candidate'"
    say:
      en: "Once again, n1 is the leader and n2’s RequestVote is in flight to n3."
      zh_CN: "n1 又当选了，n2 的 RequestVote 又在去 n3 的路上。"
    point: ["node n1", "at n2 message vote-request to n3"]
  - ask: {en: "n3 doesn’t know that n1 has won. Which node will have its vote once n2’s request has arrived?", zh_CN: "n3 还不知道 n1 已经当选。n2 的请求到达之后，n3 的票归谁？"}
    pick: node
    choices:
      - {value: "n1", right: "vote(n3) == n1", expected: true}
      - {value: "n2", right: "vote(n3) == n2"}
      - {value: "n3", right: "vote(n3) == n3"}
    task:
      en: "Click n2’s RequestVote, which is waiting on its way to n3, and choose “Deliver”."
      zh_CN: "n2 的 RequestVote 正停在去 n3 的路上。点击它，选择“送达”。"
    next: {en: "Deliver it to n3", zh_CN: "送达 n3"}
    solution: ["hold n2 n3 --off"]
    done: "rejected(n3) == n2"
    wait: "roles('leader') == 1"
    say:
      en: "n3 rejects the request. Any two majorities share a node, and that node has only one vote."
      zh_CN: "n3 拒绝了。任何两个多数派都有共同的节点，而这个节点只有一票。"
    point: ["at n3 votes", "at n3 message vote-rejected to n2"]
review:
  - ask: {en: "Why does a node write its vote to disk before sending it?", zh_CN: "选票为什么要先写进磁盘再发出？"}
    choices:
      - {en: "So that the leader can count it later.", zh_CN: "这样领导者以后可以再来清点。"}
      - {en: "So that it doesn’t vote again after a restart.", zh_CN: "这样节点重启之后就不会再投一次。", right: true}
      - {en: "So that the vote is replicated like an entry.", zh_CN: "这样选票才能像条目一样被复制。", position: 1}
    say:
      en: "Forgetting a vote is as dangerous as voting twice."
      zh_CN: "忘掉自己投过票，和投两次票一样危险。"
  - ask: {en: "With the rule in place, can two nodes both believe they are the leader?", zh_CN: "有了这条规则，还会有两个节点同时自认为是领导者吗？"}
    choices:
      - {en: "No, the rule makes that impossible.", zh_CN: "不会，这条规则排除了这种情况。"}
      - {en: "Yes, if they were elected in different terms.", zh_CN: "会，如果它们的任期不同。", right: true}
      - {en: "Yes, if a vote ends in a tie.", zh_CN: "会，如果某次选举是平票。"}
    say:
      en: "The older leader can’t commit anything new, because a majority has moved on to a later term."
      zh_CN: "旧的那个提交不了新内容：多数派已经离开了它的任期。"
  - ask: {en: "In a five-node cluster, how many nodes must vote twice to get two leaders in one term?", zh_CN: "五个节点的集群里，至少要几个节点投两次票，一个任期才会有两个领导者？"}
    choices:
      - {en: "One", zh_CN: "一个", right: true}
      - {en: "Three", zh_CN: "三个"}
      - {en: "Two", zh_CN: "两个", position: 1}
    say:
      en: "Two leaders need three votes each, or six in total. Five nodes can cast six votes if just one of them votes twice."
      zh_CN: "两个领导者各要三票，共六票。五个节点里只要有一个投两次就够了。"
plan:
  - {minutes: 5, en: "Have five students vote between two candidates, and let one student vote for both.", zh_CN: "让五名学生从两人里选一个，允许其中一名学生举两只手。"}
  - {minutes: 6, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Show what happens when a vote is forgotten: raftarium --schedule forgotten-vote.", zh_CN: "演示忘掉的一票：raftarium --schedule forgotten-vote。"}
misconceptions:
  - wrong: {en: "Requiring a majority is enough to guarantee a single leader.", zh_CN: "只要求多数票，就能保证只有一个领导者。"}
    right: {en: "That only works if no node is counted in two majorities in the same term.", zh_CN: "还要保证同一个任期里，没有谁被算进两个多数派。"}
