turns: true
number: 1
title: {en: "Pick a leader", zh_CN: "选一个领导者"}
task: {en: "The leader has crashed. Make n3 the new leader.", zh_CN: "领导者宕机了。请让 n3 成为新的领导者。"}
cluster: {nodes: 3, pre-vote: off, check-quorum: off}
prepare: ["kill n1"]
moves: ["timeout"]
goals:
  - say: {en: "n3 is the leader.", zh_CN: "n3 是领导者。"}
    when: "leader == n3"
hints:
  - en: "A follower starts an election when its election timer runs out. In a puzzle, the timers wait for you."
    zh_CN: "跟随者的选举计时器到期后，它就会发起选举。在谜题里，计时器会一直等你操作。"
  - en: "Click n3, and choose “Time out n3”."
    zh_CN: "点击 n3，选择“让 n3 超时”。"
point:
  en: "The node whose timer runs out first starts a new term and asks for votes. Two of three votes are a majority, so n3 won without n1."
  zh_CN: "谁的计时器先到期，谁就开始新的任期并请求投票。三票里有两票就是多数，所以没有 n1，n3 也能当选。"
lesson: election
solutions:
  - ["timeout n3"]
mistakes:
  # The wrong node wins.
  - ["timeout n2"]
