turns: true
number: 11
title: {en: "Missed events", zh_CN: "错过的事件"}
task:
  en: "Carol watches x at n3. Make her miss a change for good."
  zh_CN: "Carol 在 n3 上监听 x。请让她永远错过一次变更。"
cluster: {nodes: 3}
prepare: ["at n3 watch x --client Carol"]
moves: ["isolate", "heal", "trim", "compact", "put x 1", "put x 2"]
goals:
  - say:
      en: "The store has been compacted past a change that Carol has not seen."
      zh_CN: "存储已被压缩，压缩点越过了一次 Carol 还没看到的变更。"
    when: "compacted(n1) > revision(n3) + 1"
    hidden: true
  - say:
      en: "Carol’s watch is canceled, because a change that she needs is gone."
      zh_CN: "Carol 的监听被取消了，因为她需要的一次变更已经没有了。"
    when: "watchers(n3, 'canceled') > 0"
hints:
  - en: "Compaction deletes old revisions, but keeps the latest. So x must change twice while n3 is isolated."
    zh_CN: "压缩会删除旧的修订版本，只留下最新的。所以在 n3 被隔离期间，x 得变两次。"
  - en: "If n3 catches up from the log, it applies each write in turn, and Carol sees them all. Make it need a snapshot."
    zh_CN: "如果 n3 靠日志追赶，它会逐个应用写入，Carol 就全都看得到。要让它不得不用快照。"
point:
  en: "A watch never skips a change silently: if the history has been compacted, etcd cancels the watch. The client must then read the current values, and watch again from that revision."
  zh_CN: "监听从不悄悄跳过变更：历史一旦被压缩，etcd 就会取消监听。客户端必须重新读取当前的值，再从那个修订版本开始监听。"
lesson: compaction
solutions:
  - ["isolate n3", "at n1 put x 1", "at n1 put x 2", "compact n1", "trim n1", "heal"]
mistakes:
  # n3 replays the log, so Carol sees both writes.
  - ["isolate n3", "at n1 put x 1", "at n1 put x 2", "compact n1", "heal"]
  # The snapshot still has the whole history.
  - ["isolate n3", "at n1 put x 1", "at n1 put x 2", "trim n1", "heal"]
