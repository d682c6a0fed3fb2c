title: {en: "Make a split vote", zh_CN: "制造一次选票分散"}
task:
  en: "Five members, and {leader} leads. Bring about a term in which the votes are split. Then let the cluster find a leader again."
  zh_CN: "五个成员，{leader} 是领导者。请让某个任期的选票分散，再让集群重新选出领导者。"
hints:
  - {en: "Two members must ask for votes before either hears of the other.", zh_CN: "两个成员都要在得知对方之前就请求投票。"}
  - {en: "raftariumctl cluster has: hold '*' timers, partition, campaign, heal.", zh_CN: "raftariumctl cluster 有这些命令：hold '*' timers、partition、campaign、heal。"}
cluster: {nodes: 5, pre-vote: off, check-quorum: off}
goals:
  - say: {en: "Three members or more have voted in one term, and no candidate can win it.", zh_CN: "同一个任期里至少三个成员投了票，却没有候选人能当选。"}
    when: "votes_are_split"
    points: 3
  - say: {en: "All that run follow one leader again.", zh_CN: "所有运行中的成员又跟随同一个领导者。"}
    when: "calm"
forbidden: [remove, force-new]
solutions:
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "kill {boss}", "partition {a},{c} {b},{d}", "campaign {a}", "campaign {b}"]
      wait: "vote(c) == a and vote(d) == b"
    - {do: ["heal", "hold '*' timers --off"], wait: "calm"}
  # Three candidates, and nobody dies.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "partition {a},{boss} {b},{d} {c}", "campaign {a}", "campaign {b}", "campaign {c}"]
      wait: "vote(boss) == a and vote(d) == b and vote(c) == c"
    - {do: ["heal", "hold '*' timers --off"], wait: "calm"}
mistakes:
  # Two candidates, but one of them wins.
  - - remember: {a: "follower(1)", b: "follower(2)"}
      do: ["hold '*' timers", "partition {a}", "campaign {a}", "campaign {b}"]
      wait: "leader == b"
    - {do: ["heal"], wait: "calm"}
  # Nobody wins, but for want of members.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "kill {boss}", "kill {c}", "kill {d}", "cut {a} {b}", "campaign {a}", "campaign {b}"]
      wait: "roles('candidate') == 2"
