title: {en: "Cause a split vote", zh_CN: "制造一次选票瓜分（split vote）"}
task:
  en: "The cluster has five nodes, and {leader} is the leader. Cause an election that ends in a split vote; cutting nodes off and waiting doesn’t count. Then let the cluster elect a leader again."
  zh_CN: "集群有五个节点，{leader} 是领导者。请让某个任期的选举出现选票瓜分（只是隔离节点然后干等，不算），再让集群重新选出领导者。"
hints:
  - {en: "Two nodes must each become a candidate before either receives the other’s vote request.", zh_CN: "两个节点都必须在收到对方的投票请求之前成为候选人。"}
  - {en: "These raftariumctl cluster commands will help: hold '*' timers, partition, campaign and heal.", zh_CN: "可以使用这些 raftariumctl cluster 命令：hold '*' timers、partition、campaign 和 heal。"}
cluster: {nodes: 5, pre-vote: off, check-quorum: off}
goals:
  - say: {en: "You have made candidates compete in one term: at least three nodes have voted, but no candidate can win a majority.", zh_CN: "你让几个候选人在同一任期内竞争：至少有三个节点投了票，但没有候选人能赢得多数票。"}
    when: "votes_are_split and vote_responses > 0 and (timing_actions > 0 or supported_candidates(term) >= 2)"
    points: 3
  - say: {en: "At least three nodes are up, and they all follow one leader again.", zh_CN: "至少有三个节点在运行，并且重新跟随同一个领导者。"}
    when: "calm and running >= majority"
forbidden: [remove, force-new]
solutions:
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "kill {boss}", "partition {a},{c} {b},{d}", "campaign {a}", "campaign {b}"]
      wait: "vote(c) == a and vote(d) == b"
    - {do: ["heal", "hold '*' timers --off"], wait: "calm"}
  # There are three candidates, and no node is killed.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "partition {a},{boss} {b},{d} {c}", "campaign {a}", "campaign {b}", "campaign {c}"]
      wait: "vote(boss) == a and vote(d) == b and vote(c) == c"
    - {do: ["heal", "hold '*' timers --off"], wait: "calm"}
  # Three nodes are up, and each becomes a candidate before the others' requests arrive, so all the requests are rejected.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "kill {boss}", "kill {d}", "hold '*' '*'", "campaign {a}", "campaign {b}", "campaign {c}"]
      wait: "roles('candidate') == 3"
    - {do: ["heal", "hold '*' timers --off"], wait: "calm"}
mistakes:
  # There are two candidates, but one of them wins.
  - - remember: {a: "follower(1)", b: "follower(2)"}
      do: ["hold '*' timers", "partition {a}", "campaign {a}", "campaign {b}"]
      wait: "leader == b"
    - {do: ["heal"], wait: "calm"}
  # No candidate wins, but only because too few nodes are up.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "kill {boss}", "kill {c}", "kill {d}", "cut {a} {b}", "campaign {a}", "campaign {b}"]
      wait: "roles('candidate') == 2"
  # Every node is isolated, so the candidates vote for themselves and no one hears them.
  - - remember: {a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
      do: ["hold '*' timers", "partition n1 n2 n3 n4 n5", "campaign {a}", "campaign {b}", "campaign {c}", "campaign {d}"]
      wait: "roles('candidate') == 4"
    - {do: ["heal", "hold '*' timers --off"], wait: "calm"}
  # The vote is split, but instead of a new election, every node except the old leader is killed.
  - - remember: {a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)", boss: "leader"}
      do: ["hold '*' timers", "partition {a},{c} {b},{d} {boss}", "pause {boss}", "campaign {a}", "campaign {b}"]
      wait: "votes_are_split"
    - {do: ["kill {a}", "kill {b}", "kill {c}", "kill {d}", "resume {boss}"], wait: "running == 1 and calm"}
  # Two nodes are killed and one is isolated, and the student only waits. No two candidates compete for a vote.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
      do: ["kill {boss}", "kill {a}", "partition {b}"]
      wait: "roles('candidate') == 2"
    - {do: ["heal"], wait: "calm"}
