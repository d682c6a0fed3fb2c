turns: true
number: 7
title: {en: "On two disks", zh_CN: "两块磁盘上都有"}
task:
  en: "Get x = 1 onto two disks, and then make the cluster lose it."
  zh_CN: "先让 x = 1 写到两块磁盘上，再让集群把它丢掉。"
cluster: {nodes: 5}
moves: ["partition", "isolate", "heal", "timeout", "put x 1"]
goals:
  - say: {en: "x = 1 is on exactly two disks.", zh_CN: "恰好有两块磁盘上存着 x = 1。"}
    when: "disks_with('put x = 1') == 2"
  - say: {en: "No node has x = 1 anymore.", zh_CN: "没有任何节点还存着 x = 1。"}
    when: "logs_with('put x = 1') == 0"
never:
  - say: {en: "x = 1 is committed, so nothing can remove it now.", zh_CN: "x = 1 已经提交，再也丢不掉了。"}
    when: "value(n1, 'x') == '1' or value(n2, 'x') == '1' or value(n3, 'x') == '1' or value(n4, 'x') == '1' or value(n5, 'x') == '1'"
hints:
  - en: "Click “Partition”, and drag a line so that the leader can reach only one follower."
    zh_CN: "点击“分区”，拖出一条线，让领导者只能连上一个跟随者。"
  - en: "The other three nodes can elect a leader that has never seen x = 1. What happens when the two sides meet again?"
    zh_CN: "另外三个节点可以选出一个从没见过 x = 1 的领导者。两边重新连通后会怎样？"
point:
  en: "An entry that is on disk is not yet committed, and a new leader may overwrite it. No promise was broken, because Alice never got an acknowledgment."
  zh_CN: "条目落了盘，不等于已经提交，新的领导者可以覆盖它。这没有违背任何承诺，因为 Alice 从未得到确认。"
lesson: figure-8
solutions:
  - ["partition n1,n2", "at n1 put x 1", "timeout n3", "heal"]
mistakes:
  # Without a new leader, the write commits.
  - ["partition n1,n2", "at n1 put x 1", "heal"]
  # The write is on only one disk.
  - ["isolate n1", "at n1 put x 1", "timeout n3", "heal"]
