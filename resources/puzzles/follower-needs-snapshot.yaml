turns: true
number: 10
title: {en: "Too far behind", zh_CN: "落后太多"}
task: {en: "Make the leader send a snapshot to a follower.", zh_CN: "让领导者给一个跟随者发送快照。"}
cluster: {nodes: 3}
moves: ["kill", "start", "isolate", "heal", "timeout", "trim", "put x 1"]
goals:
  - say: {en: "A follower has received a snapshot.", zh_CN: "有跟随者收到了快照。"}
    when: "snapshots > 0"
hints:
  - en: "A leader sends entries for as long as it has the ones that a follower lacks."
    zh_CN: "只要跟随者缺的条目还在领导者的日志里，领导者就会发送条目。"
  - en: "Let a follower miss a write, and trim the leader’s log before that follower returns."
    zh_CN: "让一个跟随者错过一次写入，并在它回来之前裁剪领导者的日志。"
point:
  en: "The leader had dropped an entry that the follower needed, so it had to send its whole store. etcd keeps 5,000 entries after a snapshot, so that a short outage needs no such transfer."
  zh_CN: "跟随者需要的条目已被领导者丢弃，所以领导者只能发送整个存储。etcd 在快照之后仍保留 5,000 个条目，这样短暂掉线就不必传输快照。"
lesson: snapshot
solutions:
  - ["isolate n3", "at n1 put x 1", "trim n1", "heal"]
  - ["kill n3", "at n1 put x 1", "trim n1", "start n3"]
mistakes:
  # The follower has missed nothing.
  - ["isolate n3", "trim n1", "heal"]
  # The leader still has the entry.
  - ["isolate n3", "at n1 put x 1", "trim n2", "heal"]
