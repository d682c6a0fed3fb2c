title: {en: "Bring n3 back without a snapshot", zh_CN: "不用快照，让 n3 追上来"}
task:
  en: "Each node takes a snapshot every 100 log entries and then discards all but the last 100 entries. The log currently ends at index {commit}. Keep n3 down for 150 writes, then let it catch up from the log alone."
  zh_CN: "每个节点每追加 100 个日志条目就保存一次快照，之后只保留最近的 100 个条目。当前日志的最后一个索引是 {commit}。请让 n3 在宕机期间错过 150 次写入，再让它只靠日志追上来。"
hints:
  - {en: "To write many keys at once, run: raftariumctl bench put --total 150 --clients 10", zh_CN: "批量写入可以用：raftariumctl bench put --total 150 --clients 10"}
  - {en: "At which indexes is the log compacted, and which entries are discarded? You get to choose when n3 goes down.", zh_CN: "日志会在哪些索引处压缩？每次丢弃哪些条目？n3 何时宕机由你决定。"}
cluster: {nodes: 3, pace: etcd, snapshot-count: 100}
prepare:
  - {do: ["at n1 fill old/ 80 10"], wait: "calm"}
goals:
  - say: {en: "n3 is down and has missed 150 writes.", zh_CN: "n3 已宕机，错过了 150 次写入。"}
    when: "process(n3) == 'stopped' and revision - revision(n3) >= 150"
  - say: {en: "n3 is up and has applied every entry in the leader’s log.", zh_CN: "n3 已恢复运行，并应用了领导者日志中的全部条目。"}
    when: "process(n3) == 'running' and calm"
    points: 3
never:
  - say: {en: "The leader had already discarded entries that a node needed, so it sent a snapshot.", zh_CN: "某个节点需要的条目已被领导者丢弃，因此领导者发送了快照。"}
    when: "snapshots > 0"
forbidden: [wipe, remove, restore, force-new]
solutions:
  - - {do: ["at n1 fill early/ 40 10"], wait: "calm"}
    - {do: ["kill n3"], wait: "calm"}
    - {do: ["at n1 fill missed/ 150 10"], wait: "calm"}
    - {do: ["start --node n3"], wait: "running == 3 and calm"}
mistakes:
  # n3 is killed right away, so the second snapshot discards entries that it needs.
  - - {do: ["kill n3"], wait: "calm"}
    - {do: ["at n1 fill missed/ 150 10"], wait: "calm and first(leader) > last(n3) + 1"}
    - {do: ["start --node n3"], wait: "running == 3 and calm"}
  # Too few writes.
  - - {do: ["kill n3"], wait: "calm"}
    - {do: ["at n1 fill missed/ 50 10", "start --node n3"], wait: "running == 3 and calm"}
  # The writes are made while n3 is up, and it is only restarted afterward.
  - - {do: ["at n1 fill early/ 150 10"], wait: "calm"}
    - {do: ["kill n3", {until: "stopped == 1"}, "start --node n3"], wait: "running == 3 and calm"}
