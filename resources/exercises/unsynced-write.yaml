title: {en: "Lose an unsynced write", zh_CN: "丢掉一次未落盘的写入"}
task:
  en: "Write x = 1 so that it reaches a member's log, but no disk. Then make it disappear for good, without deleting anybody's data."
  zh_CN: "写入 x = 1，让它进入某个成员的日志，却没有存进任何磁盘。再让它永远消失，但不许删除任何成员的数据。"
hints:
  - {en: "A disk hangs with: raftariumctl cluster disk slow n1 24h. A leader sends entries before its own disk has them.", zh_CN: "让磁盘卡住：raftariumctl cluster disk slow n1 24h。领导者不等自己的磁盘存好，就会发出条目。"}
  - {en: "Who must lead before the dead member comes back?", zh_CN: "宕机的成员回来之前，必须先由谁当上领导者？"}
cluster: {nodes: 3, check-quorum: off}
goals:
  - say: {en: "A member dies with x = 1 in its log, while no disk has confirmed it.", zh_CN: "一个成员宕机时日志里有 x = 1，而且没有任何磁盘确认存下了它。"}
    when: >-
      disks_with('put x = 1') == 0 and (process(n1) == 'stopped' and entry(n1, 'put x = 1') > 0
      or process(n2) == 'stopped' and entry(n2, 'put x = 1') > 0 or process(n3) == 'stopped' and entry(n3, 'put x = 1') > 0)
    points: 2
  - say: {en: "All three run and agree, and no log has x = 1.", zh_CN: "三个成员都在运行并且一致，哪份日志里都没有 x = 1。"}
    when: "running == 3 and calm and logs_with('put x = 1') == 0"
    points: 2
never:
  - say: {en: "x = 1 was committed, and Raft does not lose that.", zh_CN: "x = 1 已经提交，Raft 不会再丢掉它。"}
    when: "entry(leader, 'put x = 1') > 0 and commit(leader) >= entry(leader, 'put x = 1')"
forbidden: [wipe, remove, restore, force-new]
solutions:
  - - remember: {boss: "leader"}
      do: ["disk slow {boss} 24h", "partition {boss}", {background: "at {boss} put x 1"}]
      wait: "entry(boss, 'put x = 1') > 0"
    - {do: ["kill {boss}"], wait: "calm"}
    - {do: ["disk heal {boss}", "heal", "start --node {boss}"], wait: "running == 3 and calm"}
  # The others are dead meanwhile.
  - - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
      do: ["kill {a}", "kill {b}", "disk slow {boss} 24h", {background: "at {boss} put x 1"}]
      wait: "entry(boss, 'put x = 1') > 0"
    - {do: ["kill {boss}", "start --node {a}", "start --node {b}"], wait: "running == 2 and calm"}
    - {do: ["disk heal {boss}", "start --node {boss}"], wait: "running == 3 and calm"}
mistakes:
  # It is lost, but a disk had it.
  - - remember: {boss: "leader"}
      do: ["partition {boss}", {background: "at {boss} put x 1"}]
      wait: "disks_with('put x = 1') == 1"
    - {do: ["kill {boss}"], wait: "calm"}
    - {do: ["heal", "start --node {boss}"], wait: "running == 3 and calm"}
  # The followers get it.
  - - remember: {boss: "leader"}
      do: ["disk slow {boss} 24h", {background: "at {boss} put x 1"}]
      wait: "disks_with('put x = 1') == 2"
    - {do: ["kill {boss}"], wait: "calm"}
