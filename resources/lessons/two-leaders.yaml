place: 7.1
title: {en: "Two leaders in one term", zh_CN: "一个任期，两个领导者"}
about:
  en: "Members that may vote twice: what is the rule of one vote a term good for?"
  zh_CN: "成员可以投两次票会怎样？“每个任期一票”这条规则有什么用？"
minutes: 6
cluster: {nodes: 3, without: one-vote-a-term}
steps:
  - do: ["play two-leaders 0"]
    say:
      en: "These three processes lack one rule: they vote for everybody who asks. Each message waits until we let it go."
      zh_CN: "这三个进程少了一条规则：谁来请求就投给谁。每条消息都要等我们放行。"
  - first: {en: "The timers of n1 and n2 run out. The request of n1 reaches n3 first.", zh_CN: "n1 和 n2 的计时器都走完了。n1 的请求先到 n3。"}
    do: ["play two-leaders 4"]
    wait: "role(n1) == 'leader' and role(n2) == 'candidate'"
    say:
      en: "n1 leads, with its own vote and that of n3. n2 has not heard of it."
      zh_CN: "n1 有自己的一票和 n3 的一票，当选了。n2 还不知道。"
  - ask: {en: "Now the request of n2 reaches n3. Who leads afterwards?", zh_CN: "现在 n2 的请求到了 n3。之后谁是领导者？"}
    choices:
      - {en: "n1: it was first.", zh_CN: "n1：它在先。", right: "role(n2) != 'leader'"}
      - {en: "n2: the later vote counts.", zh_CN: "n2：后投的票算数。", right: "role(n1) != 'leader'"}
      - {en: "Both.", zh_CN: "两个都是。", right: "roles('leader') == 2"}
    do: ["play two-leaders as light"]
    wait: "roles('leader') == 2 and light == 'one-leader-a-term'"
    say:
      en: "n3 has voted twice, so n1 and n2 both have a majority. This is a split brain, and a light turns red."
      zh_CN: "n3 投了两次票，n1 和 n2 都有了多数票。这就是脑裂，一盏指示灯变红了。"
    term: {en: "split brain", zh_CN: "脑裂"}
  - first: {en: "The rule comes back: new processes, and the same steps.", zh_CN: "规则回来了：换一批新进程，步骤不变。"}
    do: ["play two-leaders 4 --with-rule"]
    wait: "role(n1) == 'leader' and role(n2) == 'candidate'"
    say:
      en: "Again n1 leads, and again the request of n2 is on its way to n3."
      zh_CN: "n1 又当选了，n2 的请求又在去 n3 的路上。"
  - ask: {en: "n3 has not heard that n1 won. What does it answer n2?", zh_CN: "n3 还不知道 n1 已经当选。它怎样应答 n2？"}
    choices:
      - {en: "Yes: it knows no leader.", zh_CN: "同意：它不知道有领导者。", right: "vote(n3) == n2"}
      - {en: "No: it remembers its own vote.", zh_CN: "拒绝：它记得自己投过票。", right: "vote(n3) == n1"}
    do: ["play two-leaders --with-rule as light"]
    wait: "roles('leader') == 1 and light == ''"
    say:
      en: "n3 refuses. Any two majorities share a member, and that member has one vote."
      zh_CN: "n3 拒绝了。任何两个多数派都有共同的成员，而这个成员只有一票。"
review:
  - ask: {en: "Why is a vote written to disk before it is sent?", zh_CN: "选票为什么要先写进磁盘再发出？"}
    choices:
      - {en: "The leader reads it from there.", zh_CN: "领导者要从那里读取。"}
      - {en: "After a restart the member could vote again.", zh_CN: "否则成员重启后可能再投一次。", right: true}
    say:
      en: "A vote that is forgotten is as bad as a second one."
      zh_CN: "忘掉一票，和多投一票一样糟。"
  - ask: {en: "With the rule, can two members take themselves for the leader at one time?", zh_CN: "有了这条规则，还会有两个成员同时自认为是领导者吗？"}
    choices:
      - {en: "No, never.", zh_CN: "不会。"}
      - {en: "Yes, in different terms.", zh_CN: "会，但任期不同。", right: true}
    say:
      en: "The older one cannot commit anything new: a majority has left its term."
      zh_CN: "旧的那个提交不了新内容：多数派已经离开了它的任期。"
  - ask: {en: "Five members. How many must vote twice for two leaders in one term?", zh_CN: "五个成员。要有几个投两次票，一个任期才会有两个领导者？"}
    choices:
      - {en: "One", zh_CN: "一个", right: true}
      - {en: "Three", zh_CN: "三个"}
    say:
      en: "Three and three votes are six: one more than there are members."
      zh_CN: "三票加三票是六票，只比成员数多一票。"
plan:
  - {minutes: 10, en: "Let five students elect one of two, and allow one of them to raise both hands.", zh_CN: "让五名学生从两人里选一个，允许其中一名学生举两只手。"}
  - {minutes: 15, en: "Take the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Play the forgotten vote: raftarium --schedule forgotten-vote.", zh_CN: "演示忘掉的一票：raftarium --schedule forgotten-vote。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Asking for a majority is enough to get one leader.", zh_CN: "只要求多数票，就能保证只有一个领导者。"}
    right: {en: "Only if nobody counts in two majorities of one term.", zh_CN: "还要保证同一个任期里，没有谁被算进两个多数派。"}
