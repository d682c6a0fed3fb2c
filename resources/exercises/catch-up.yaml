title: {en: "Bring n3 back without a snapshot", zh_CN: "不用快照，让 n3 追上来"}
task:
  en: "Every 100 entries these members save a snapshot and forget all but the last 100. The log ends at index {commit}. n3 has to be dead for 150 writes, and then catch up from the log alone."
  zh_CN: "这些成员每 100 个条目保存一次快照，并且只留下最后 100 个条目。日志现在到索引 {commit}。n3 要在宕机期间错过 150 次写入，然后只靠日志追上来。"
hints:
  - {en: "Many writes at once: raftariumctl bench put --total 150 --clients 10", zh_CN: "一次写很多：raftariumctl bench put --total 150 --clients 10"}
  - {en: "At which indexes is the log cut, and up to where? You choose when n3 dies.", zh_CN: "日志在哪些索引处被截短？截到哪里？n3 何时宕机由你决定。"}
cluster: {nodes: 3, pace: etcd, snapshot-count: 100}
prepare:
  - {do: ["at n1 fill old/ 80 10"], wait: "calm"}
goals:
  - say: {en: "n3 is dead, and has missed 150 writes.", zh_CN: "n3 已宕机，错过了 150 次写入。"}
    when: "process(n3) == 'stopped' and revision - revision(n3) >= 150"
  - say: {en: "n3 runs, and has applied all that the leader has.", zh_CN: "n3 在运行，并且应用了领导者的全部条目。"}
    when: "process(n3) == 'running' and calm"
    points: 3
never:
  - say: {en: "The leader had forgotten entries that a member lacked, and sent it a snapshot.", zh_CN: "有成员缺少的条目已被领导者丢弃，领导者给它发了快照。"}
    when: "snapshots > 0"
forbidden: [wipe, remove, restore, force-new]
solutions:
  - - {do: ["at n1 fill early/ 40 10"], wait: "calm"}
    - {do: ["kill n3"], wait: "calm"}
    - {do: ["at n1 fill missed/ 150 10"], wait: "calm"}
    - {do: ["start --node n3"], wait: "running == 3 and calm"}
mistakes:
  # At once: the second snapshot cuts off what n3 needs.
  - - {do: ["kill n3"], wait: "calm"}
    - {do: ["at n1 fill missed/ 150 10"], wait: "calm and first(leader) > last(n3) + 1"}
    - {do: ["start --node n3"], wait: "running == 3 and calm"}
  # Too few writes.
  - - {do: ["kill n3"], wait: "calm"}
    - {do: ["at n1 fill missed/ 50 10", "start --node n3"], wait: "running == 3 and calm"}
