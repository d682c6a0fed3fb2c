place: 4.2
title: {en: "One member at a time", zh_CN: "一次只变更一个成员"}
about:
  en: "We want to add two members to a three-member cluster. Why not add both at once?"
  zh_CN: "三个成员的集群要增加两个成员。为什么不一步到位？"
minutes: 7
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {disc: term}
  - do: ["put x 1"]
    wait: "calm"
    say:
      en: "With three members, the quorum is two. We want to add two more members, which will raise the quorum to three out of five."
      zh_CN: "现在有三个成员，两个同意就能作决定。还要加入两个：以后就是五个里三个同意。"
    point: ["members"]
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    ask: {en: "Suppose both join at once, before {boss} and {a} find out. Could two leaders be elected in one term?", zh_CN: "假设两个同时加入，而 {boss} 和 {a} 还不知道。同一个任期里会不会选出两个领导者？"}
    choices:
      - {en: "No, any two majorities share a member.", zh_CN: "不会，任意两个多数派都有重叠。"}
      - {en: "Yes, with 2 of 3 votes and 3 of 5 votes.", zh_CN: "会，旧的三个里两票，新的五个里三票。", right: true, position: 1}
      - {en: "No, each member has one vote per term.", zh_CN: "不会，每个成员每个任期只投一票。"}
    do: ["add"]
    wait: "members == 4 and running == 4 and voters == 4 and calm"
    within: 60s
    say:
      en: "{boss} and {a} could elect one leader, and {b} and the new members another. So etcd adds members one at a time, {newest} first."
      zh_CN: "{boss} 和 {a} 能选出一个，{b} 和两个新成员又能选出一个。所以 etcd 一次只变更一个：{newest} 先单独加入。"
    header: [leader]
    point: ["members", "node {newest}"]
  - remember: {fresh: "newest"}
    ask: {en: "We partition the four members: {boss} and {a} on one side, {b} and {fresh} on the other. Which side has a leader?", zh_CN: "网络分区把四个成员隔开：{boss} 和 {a} 在这边，{b} 和 {fresh} 在那边。哪一边会有领导者？"}
    choices:
      - {en: "Both sides", zh_CN: "两边都有", right: "roles('leader') == 2"}
      - {en: "Just one side", zh_CN: "只有一边有", right: "roles('leader') == 1"}
      - {en: "Neither side", zh_CN: "两边都没有", right: "roles('leader') == 0", expected: true}
    do: ["partition {boss},{a} {b},{fresh}"]
    wait: "in_touch < majority and roles('leader') == 0"
    hold: timers
    within: 60s
    say:
      en: "The quorum is now three of four, so neither side has one. Any three members overlap with any two of the original three."
      zh_CN: "多数派现在是四个里的三个，所以哪一侧都凑不够。任意三个成员，和原来三个里的任意两个，一定有重叠。"
    point: ["members"]
  - first: {en: "We heal the partition, and the second new member joins.", zh_CN: "修复网络分区，然后第二个新成员加入。"}
    do: ["heal", {until: "running == 4 and calm"}, "add"]
    wait: "members == 5 and running == 5 and voters == 5 and calm"
    within: 90s
    say:
      en: "We reached five voters in two steps. Each membership change is a log entry and must wait for the previous one to finish."
      zh_CN: "分两步，有了五个投票成员。每次成员变更都是日志里的一个条目，要等前一次变更完成。"
    term: {en: "membership change", zh_CN: "成员变更"}
    show: {picture: logs}
    point: ["entry add {fresh}", "entry add {newest}", "members"]
  - task:
      en: "Now remove a member. Choose “More” → “Remove from the cluster…” from its menu."
      zh_CN: "再移出一个成员：在它的菜单里选择“更多”→“移出集群…”。"
    hints:
      - {when: "in_touch < majority", en: "Removing a member requires three of the five members to be up. Start or resume a node, or press H to heal the links.", zh_CN: "五个里要有三个在运行才能作决定。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "running < members", en: "A node that is down is still a member. Choose “More” → “Remove from the cluster…” from its menu.", zh_CN: "宕机的节点仍是成员。请在它的菜单里选择“更多”→“移出集群…”。"}
      - {en: "Click a node to open its menu.", zh_CN: "点击一个节点会打开它的菜单。"}
    solution: ["remove {follower}"]
    mistakes:
      - ["kill {follower}"]
      - ["partition {follower}"]
    wait: "members < 5 and voters == members"
    say:
      en: "{voters} voters remain, and the quorum is {majority}."
      zh_CN: "还剩 {voters} 个投票成员，要 {majority} 个同意。"
    point: ["members"]
review:
  - ask: {en: "Can a running cluster safely change several members in one step?", zh_CN: "不停机的集群，能安全地一步变更几个成员吗？"}
    choices:
      - {en: "Yes, if the old and new majorities both agree.", zh_CN: "能，只要新旧两个多数派都同意。", right: true}
      - {en: "Yes, if the new members have caught up first.", zh_CN: "能，只要新成员事先已经追上日志。"}
      - {en: "No, it always risks electing two leaders.", zh_CN: "不能，这样总有可能选出两个领导者。"}
    say: {en: "This is called joint consensus. Raft supports it, but etcd doesn’t use it.", zh_CN: "这就是联合共识。Raft 有这种方法，etcd 不用它。"}
    replay: 5
  - ask: {en: "You need to move a three-member cluster to three new machines. Which approach is safe?", zh_CN: "三个成员的集群要换成三台新机器。哪种办法安全？"}
    choices:
      - {en: "Add a new member, remove an old one, and repeat.", zh_CN: "加一台新的，移出一台旧的，依次进行。", right: true}
      - {en: "Stop the old members, add new ones, and start them.", zh_CN: "停掉旧的，加入新的，再启动它们。"}
      - {en: "Edit --initial-cluster, copy it over, and restart.", zh_CN: "改好 --initial-cluster，分发下去，再重启。", position: 1}
    say: {en: "After every step, there is still a majority that has all the data.", zh_CN: "每一步之后，都有一个拥有全部数据的多数派。"}
  - ask: {en: "Why must the old and new majorities overlap during a membership change?", zh_CN: "成员变更时，多数派为什么必须有重叠？"}
    choices:
      - {en: "So that they can’t each elect a leader.", zh_CN: "这样它们就不能各选出一个领导者。", right: true}
      - {en: "So that the leader belongs to both of them.", zh_CN: "这样领导者就同时属于两边。"}
      - {en: "So that clients can keep their connections.", zh_CN: "这样客户端的连接就不会中断。", position: 2}
    say: {en: "A member that is in both majorities votes only once per term, so two candidates can’t both win, whichever member list each one uses.", zh_CN: "两边共同的成员每个任期只投一票，所以不管各自按哪份名单计算，两个候选人都不可能同时当选。"}
    replay: 4
plan:
  - {minutes: 10, en: "Draw three circles, then add two more. Find a majority of the three and a majority of the five that don’t overlap.", zh_CN: "画三个圆圈，再画两个。找出两个没有共同节点的多数派。"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 5, en: "Look up joint consensus in the glossary (F1).", zh_CN: "在术语表（F1）里查一查联合共识。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "All members switch to the new member list at the same moment.", zh_CN: "所有成员在同一时刻改用新的成员名单。"}
    right: {en: "In etcd, each member starts counting the new one only after applying the entry that adds it. Until they all have, the members disagree about the size of the cluster.", zh_CN: "在 etcd 里，每个成员应用了那个条目，才开始把它算在内。在那之前，大家对总数的看法并不一致。"}
