turns: true
number: 3
title: {en: "Depose from afar", zh_CN: "隔空罢免"}
task:
  en: "n3 is isolated, and PreVote is off. Use n3 to make the healthy leader step down."
  zh_CN: "n3 被隔离了，预投票（PreVote）已关闭。请利用 n3，让健康的领导者下台。"
cluster: {nodes: 3, pre-vote: off}
prepare: ["isolate n3"]
moves: ["timeout n3", "heal"]
goals:
  - say: {en: "n1 is not the leader anymore.", zh_CN: "n1 不再是领导者。"}
    when: "role(n1) != 'leader'"
hints:
  - en: "A leader steps down as soon as it hears of a higher term."
    zh_CN: "领导者一得知有更高的任期，就会下台。"
  - en: "Time out n3 to raise its term, and then heal the links."
    zh_CN: "让 n3 超时来提高它的任期，再修复链路。"
point:
  en: "n3 won no election, but its higher term alone forced a healthy leader to step down. With PreVote, a node raises its term only after a majority has said that it would vote for that node."
  zh_CN: "n3 并没有当选，但光凭更高的任期，就逼得健康的领导者下了台。开启预投票后，节点要先确认多数派愿意投票给它，才会提高任期。"
lesson: partition
solutions:
  - ["timeout n3", "heal"]
mistakes:
  # Nobody hears of the higher term.
  - ["timeout n3", "timeout n3"]
  # n3 returns with its old term.
  - ["heal"]
