title: {en: "Acknowledging before fsync", zh_CN: "不等 fsync 就确认"}
about:
  en: "Nodes respond faster if they don’t wait for fsync. What’s the risk?"
  zh_CN: "不等 fsync 完成就应答，节点会更快。风险是什么？"
minutes: 6
cluster: {nodes: 3, without: answer-after-disk}
steps:
  - do: ["play lost-write 0"]
    wait: "leader == n1 and leader(n2) == n1 and leader(n3) == n1"
    say:
      en: "We have removed one rule: these three nodes acknowledge an entry before it is on disk."
      zh_CN: "这三个节点少了一条规则，所以条目还没落盘，它们就确认。"
    point: ["flags missing-rule"]
  - first: {en: "n2’s disk hangs. A client writes x = 1, and n1 sends it to n2.", zh_CN: "n2 的磁盘将会卡住。一个客户端写入 x = 1，n1 把它发给 n2。"}
    do: ["play lost-write 4"]
    wait: "commit(n1) >= entry(n1, 'put x = 1') and disks_with('put x = 1') == 1"
    say:
      en: "n2 acknowledges x = 1, so n1 counts two replicas and reports success to the client. In fact, x = 1 is on only one disk."
      zh_CN: "n2 确认了，n1 以为已有两份落盘，就告诉客户端写入成功。其实只有一块磁盘存了 x = 1。"
    point: ["entry put x = 1", "client Alice"]
  - ask: {en: "n2 loses power and restarts. How many logs will still have x = 1?", zh_CN: "n2 断电后重新启动。还有几份日志里有 x = 1？"}
    pick: number
    choices:
      - {value: "0", right: "logs_with('put x = 1') == 0"}
      - {value: "1", right: "logs_with('put x = 1') == 1", expected: true}
      - {value: "2", right: "logs_with('put x = 1') == 2"}
    do: ["play lost-write 6"]
    wait: "process(n2) == 'running' and entry(n2, 'put x = 1') == 0"
    say:
      en: "x = 1 is gone from n2’s log, and only n1 has it. A power failure erases whatever wasn’t synced."
      zh_CN: "n2 的日志里没有 x = 1 了，现在只有 n1 还有它。断电会抹掉所有没落盘的内容。"
    point: ["entry put x = 1"]
  - task:
      en: "Lose the acknowledged write: get a node elected that lacks x = 1. You can time out nodes, and click messages to deliver them."
      zh_CN: "让得到确认的写入丢失：选出一个没有 x = 1 的领导者。你可以让节点超时，也可以点击消息来送达它。"
    hints:
      - {when: "logs_with('put x = 1') > 1", en: "A majority has x = 1 again, so it can’t be lost. Click “Reset this step”.", zh_CN: "多数派又有了 x = 1，它丢不了了。请点击“重置这一步”。"}
      - {when: "role(n2) == 'candidate' or role(n3) == 'candidate'", en: "Deliver the messages that wait between n2 and n3.", zh_CN: "请送达停在 n2 和 n3 之间的消息。"}
      - {en: "Choose “Time out now” for n3. Which node would vote for it?", zh_CN: "对 n3 选择“立即超时”。哪个节点会投给它？"}
    solution: ["play lost-write"]
    mistakes:
      - ["timeout n3"]
      - ["timeout n3", "hold n3 n1 --off", "hold n1 n3 --off"]
    done: "leader != '' and entry(leader, 'put x = 1') == 0"
    wait: "leader != '' and entry(leader, 'put x = 1') == 0"
    say:
      en: "{leader} is elected without x = 1 and will overwrite it on n1. That write had been acknowledged, so a safety check turns red."
      zh_CN: "{leader} 当选了，它没有 x = 1，还会把 n1 上的那份覆盖掉。这次写入已经得到确认，所以一项安全检查变红了。"
    header: [checks]
    point: ["log {leader}", "client Alice", "checks"]
  - first: {en: "Now we restore the rule and replay the same steps on fresh nodes.", zh_CN: "现在恢复这条规则，换一批新节点，重放同样的步骤。"}
    do: ["play lost-write 4 --with-rule"]
    wait: "logs_with('put x = 1') == 2 and commit(n1) < entry(n1, 'put x = 1')"
    say:
      en: "n2 has x = 1 in memory, but won’t acknowledge it until fsync completes. The client keeps waiting."
      zh_CN: "x = 1 在 n2 的内存里；fsync 完成之前，n2 不作确认。客户端还在等。"
    point: ["entry put x = 1", "client Alice"]
  - ask: {en: "n2 loses power again, and n3 requests votes. Does the rule keep x = 1 from being lost?", zh_CN: "n2 再次断电，n3 请求投票。这条规则保得住 x = 1 吗？"}
    choices:
      - {en: "Yes, n3 loses the election this time.", zh_CN: "保得住，这一次 n3 会落选。", right: "role(n3) != 'leader'"}
      - {en: "No, n3 wins the election without it.", zh_CN: "保不住，n3 没有它也能当选。", right: "role(n3) == 'leader'", expected: true}
      - {en: "Yes, n3 wins and fetches it from n1.", zh_CN: "保得住，n3 会从 n1 取回它。"}
    do: ["play lost-write --with-rule as light"]
    wait: "role(n3) == 'leader' and light == ''"
    say:
      en: "n3 is elected, and x = 1 is lost again. But this time the write was never acknowledged, so every safety check passes."
      zh_CN: "n3 当选了，x = 1 又丢了。但这次写入从未得到确认，所以安全检查全部通过。"
    point: ["checks", "node n3"]
review:
  - ask: {en: "Which writes does Raft guarantee to keep?", zh_CN: "Raft 保证哪些写入不会丢？"}
    choices:
      - {en: "Every write that reached the leader", zh_CN: "到达了领导者的写入"}
      - {en: "Every write that was committed", zh_CN: "已经提交了的写入", right: true}
      - {en: "Every write that reached one disk", zh_CN: "落到一块磁盘上的写入", position: 1}
    say:
      en: "An unacknowledged write may or may not survive."
      zh_CN: "没有得到应答的写入，可能留下，也可能消失。"
  - ask: {en: "What does the rule cost?", zh_CN: "这条规则的代价是什么？"}
    choices:
      - {en: "Each write waits for fsync on a majority.", zh_CN: "每次写入都要等多数派完成 fsync。", right: true}
      - {en: "Each write waits for fsync on every node.", zh_CN: "每次写入都要等所有节点完成 fsync。"}
      - {en: "Each read waits for fsync on the leader.", zh_CN: "每次读取都要等领导者完成 fsync。", position: 2}
    say:
      en: "That’s why etcd needs fast disks."
      zh_CN: "所以 etcd 需要快速的磁盘。"
    replay: 5
  - ask: {en: "A disk reports that data is durable when it has only been cached. Is the cluster safe?", zh_CN: "数据只在缓存里，磁盘却说已经存好。集群还安全吗？"}
    choices:
      - {en: "Yes, the other nodes still have copies.", zh_CN: "安全，其他节点上总还有副本。"}
      - {en: "No, a power failure can undo a commit.", zh_CN: "不安全，断电会危及已提交的写入。", right: true}
      - {en: "Yes, the WAL’s checksums can restore it.", zh_CN: "安全，WAL 的校验和能恢复数据。"}
    say:
      en: "Raft assumes that data really is durable once fsync returns."
      zh_CN: "Raft 假定 fsync 返回时，数据确实已经落盘。"
plan:
  - {minutes: 5, en: "Where is your data after write() returns? And after fsync()?", zh_CN: "write() 之后字节在哪里？fsync() 之后呢？"}
  - {minutes: 6, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Assign the exercise: raftariumctl exercise run unsynced-write.", zh_CN: "布置练习：raftariumctl exercise run unsynced-write。"}
misconceptions:
  - wrong: {en: "A write is safe enough once a majority has it in memory.", zh_CN: "多数派的内存里都有，就够安全了。"}
    right: {en: "A single power failure can turn that majority into a minority.", zh_CN: "一次断电就能让这个多数派变成少数派。"}
