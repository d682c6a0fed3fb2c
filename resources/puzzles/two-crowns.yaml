turns: true
number: 4
title: {en: "Two leaders at once", zh_CN: "同时有两个领导者"}
task:
  en: "Have two leaders at once, and get each of them to accept a write."
  zh_CN: "让集群同时有两个领导者，并让它们各收下一次写入。"
cluster: {nodes: 3}
moves: ["kill", "start", "isolate", "heal", "timeout", "put x 1", "put x 2 --client Bob"]
goals:
  - say: {en: "Two running nodes believe that they are the leader.", zh_CN: "两个运行中的节点都认为自己是领导者。"}
    when: "roles('leader') == 2"
  - say: {en: "Each leader has a different write in its log.", zh_CN: "两个领导者的日志里各有一次不同的写入。"}
    when: "roles('leader') == 2 and logs_with('put x = 1') > 0 and logs_with('put x = 2') > 0 and logs_with('put x = 1') != logs_with('put x = 2') and waiting == 1"
hints:
  - en: "A leader that hears from nobody does not learn that it has been replaced."
    zh_CN: "领导者收不到任何消息，就不知道自己已经被取代了。"
  - en: "Isolate n1, and time out another node. Then click each leader, and send it a write."
    zh_CN: "隔离 n1，再让另一个节点超时。然后分别点击两个领导者，各发一次写入。"
point:
  en: "Two nodes can both believe that they lead, but only in different terms. Only the leader with a majority can commit, so the other leader’s client is still waiting."
  zh_CN: "两个节点可以都自认为是领导者，但它们的任期一定不同。只有连得上多数派的那个才能提交，所以另一个的客户端还在等待。"
lesson: partition
solutions:
  - ["isolate n1", "timeout n2", "at n1 put x 1", "at n2 put x 2 --client Bob"]
mistakes:
  # A dead leader does not count.
  - ["kill n1", "timeout n2", "at n2 put x 1", "start n1"]
  # Both writes go to one leader.
  - ["isolate n1", "timeout n2", "at n2 put x 1", "at n2 put x 2 --client Bob"]
