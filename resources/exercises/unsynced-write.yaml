title: {en: "Get an unsynced write overwritten", zh_CN: "让一次未落盘的写入被覆盖"}
task:
  en: "Write x = 1 so that it reaches a node’s log but is not fsynced to any disk. Then make the write disappear for good, without deleting any node’s data."
  zh_CN: "写入 x = 1，让它进入某个节点的日志，但在任何节点上都没有落盘。再让这次写入永久丢失，但不能删除任何节点的数据。"
hints:
  - {en: "To stall a disk, run: raftariumctl cluster disk slow n1 24h. Remember that a leader sends entries to its followers before its own fsync completes.", zh_CN: "让磁盘卡住可以用：raftariumctl cluster disk slow n1 24h。注意，领导者在自己落盘之前就会把条目发给跟随者。"}
  - {en: "Which node needs to be the leader before the crashed node comes back?", zh_CN: "宕机的节点恢复之前，必须先由哪个节点当选领导者？"}
cluster: {nodes: 3, check-quorum: off}
goals:
  - say: {en: "A node crashes with x = 1 in its log, before any node has fsynced that entry.", zh_CN: "某个节点宕机时日志中有 x = 1，而该条目在任何节点上都尚未落盘。"}
    when: >-
      disks_with('put x = 1') == 0 and (process(n1) == 'stopped' and entry(n1, 'put x = 1') > 0
      or process(n2) == 'stopped' and entry(n2, 'put x = 1') > 0 or process(n3) == 'stopped' and entry(n3, 'put x = 1') > 0)
    points: 2
  - say: {en: "All three nodes are up and in sync, and no log contains x = 1.", zh_CN: "三个节点都在运行且状态一致，所有日志中都没有 x = 1。"}
    when: "running == 3 and calm and logs_with('put x = 1') == 0"
    points: 2
never:
  - say: {en: "x = 1 was committed, and Raft never loses a committed entry.", zh_CN: "x = 1 已经提交，而 Raft 不会丢失已提交的条目。"}
    when: "entry(leader, 'put x = 1') > 0 and commit(leader) >= entry(leader, 'put x = 1')"
forbidden: [wipe, remove, restore, force-new]
solutions:
  - - remember: {boss: "leader"}
      do: ["disk slow {boss} 24h", "partition {boss}", {background: "at {boss} put x 1"}]
      wait: "entry(boss, 'put x = 1') > 0"
    - {do: ["kill {boss}"], wait: "calm"}
    - {do: ["disk heal {boss}", "heal", "start --node {boss}"], wait: "running == 3 and calm"}
  # The other nodes are down during the write.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
      do: ["kill {a}", "kill {b}", "disk slow {boss} 24h", {background: "at {boss} put x 1"}]
      wait: "entry(boss, 'put x = 1') > 0"
    - {do: ["kill {boss}", "start --node {a}", "start --node {b}"], wait: "running == 2 and calm"}
    - {do: ["disk heal {boss}", "start --node {boss}"], wait: "running == 3 and calm"}
mistakes:
  # The write is lost, but it had been fsynced.
  - - remember: {boss: "leader"}
      do: ["partition {boss}", {background: "at {boss} put x 1"}]
      wait: "disks_with('put x = 1') == 1"
    - {do: ["kill {boss}"], wait: "calm"}
    - {do: ["heal", "start --node {boss}"], wait: "running == 3 and calm"}
  # The followers receive the write.
  - - remember: {boss: "leader"}
      do: ["disk slow {boss} 24h", {background: "at {boss} put x 1"}]
      wait: "disks_with('put x = 1') == 2"
    - {do: ["kill {boss}"], wait: "calm"}
  # The node comes back before another has been elected, and the operating system has kept the write.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
      do: ["hold '*' timers", "kill {a}", "kill {b}", "disk slow {boss} 24h", {background: "at {boss} put x 1"}]
      wait: "entry(boss, 'put x = 1') > 0 and written(boss) >= entry(boss, 'put x = 1')"
    - {do: ["kill {boss}", "disk heal {boss}", "start --node {boss}", "start --node {a}", "hold '*' timers --off"], wait: "running == 2 and calm"}
    - {do: ["start --node {b}"], wait: "running == 3 and calm"}
