turns: true
number: 2
title: {en: "No majority", zh_CN: "凑不齐多数"}
task: {en: "Kill as few nodes as you can, so that an election fails.", zh_CN: "杀死尽量少的节点，让一次选举失败。"}
cluster: {nodes: 5, pre-vote: off, check-quorum: off}
moves: ["kill", "timeout"]
goals:
  - say:
      en: "The cluster has no leader, and a candidate cannot win its election."
      zh_CN: "集群没有领导者，候选人也赢不了选举。"
    when: "leader == '' and roles('candidate') > 0 and running < majority"
never:
  - say: {en: "You killed more nodes than necessary.", zh_CN: "你杀死的节点比需要的多。"}
    when: "running < 2"
hints:
  - en: "A candidate needs the votes of more than half of all five nodes, whether they are up or down."
    zh_CN: "不论节点是否在运行，候选人都需要全部五个节点里过半数的选票。"
  - en: "Kill the leader and two more nodes. Then time out one of the others."
    zh_CN: "杀死领导者和另外两个节点，再让剩下的一个节点超时。"
point:
  en: "Five nodes need three votes, so they survive two failures but not three. The two survivors cannot tell a crash from a partition, so they must not elect a leader alone."
  zh_CN: "五个节点需要三票，所以能承受两个节点故障，三个就不行了。剩下的两个节点分不清宕机和网络分区，所以不能自行选出领导者。"
lesson: why-agree
solutions:
  - ["kill n1", "kill n2", "kill n3", "timeout n4"]
mistakes:
  # Three nodes are still a majority.
  - ["kill n1", "kill n2", "timeout n4"]
  # One kill is unnecessary.
  - ["kill n1", "kill n2", "kill n3", "kill n4"]
