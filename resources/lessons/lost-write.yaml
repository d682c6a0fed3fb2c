place: 7.2
title: {en: "An acknowledged write is gone", zh_CN: "已应答的写入不见了"}
about:
  en: "Members that answer before their disk has an entry are faster. What do they risk?"
  zh_CN: "不等磁盘存好就应答，成员会更快。风险是什么？"
minutes: 6
cluster: {nodes: 3, without: answer-after-disk}
steps:
  - do: ["play lost-write 0"]
    wait: "leader == n1"
    say:
      en: "These three processes lack one rule: they confirm an entry before their disk has it."
      zh_CN: "这三个进程少了一条规则：磁盘还没存下条目，它们就确认。"
  - first: {en: "The disk of n2 hangs. A client writes x = 1, and n1 sends it to n2.", zh_CN: "n2 的磁盘卡住了。一个客户端写入 x = 1，n1 把它发给 n2。"}
    do: ["play lost-write 4"]
    wait: "commit(n1) >= entry(n1, 'put x = 1') and disks_with('put x = 1') == 1"
    say:
      en: "n2 has confirmed: n1 counts two disks, and tells the client that x = 1 is written. One disk has it."
      zh_CN: "n2 确认了：n1 算作两块磁盘，告诉客户端“已写入”。可是只有一块磁盘存了 x = 1。"
  - ask: {en: "n2 loses its power and starts again. Can n3, which lacks x = 1, be elected?", zh_CN: "n2 断电后重新启动。没有 x = 1 的 n3 能当选吗？"}
    choices:
      - {en: "No: x = 1 is committed.", zh_CN: "不能：x = 1 已经提交。", right: "role(n3) != 'leader'"}
      - {en: "Yes: n2 lacks it, too.", zh_CN: "能：n2 也没有它。", right: "role(n3) == 'leader'"}
    do: ["play lost-write as light"]
    wait: "role(n3) == 'leader' and logs_with('put x = 1') == 1 and light == 'leaders-have-all'"
    say:
      en: "n3 leads without x = 1, and will overwrite it on n1. The client was promised that write: a light turns red."
      zh_CN: "n3 当选了，它没有 x = 1，还会把 n1 上的那份覆盖掉。对客户端的承诺落空，一盏指示灯变红了。"
  - first: {en: "The rule comes back: new processes, and the same steps.", zh_CN: "规则回来了：换一批新进程，步骤不变。"}
    do: ["play lost-write 4 --with-rule"]
    wait: "logs_with('put x = 1') == 2 and commit(n1) < entry(n1, 'put x = 1')"
    say:
      en: "n2 has x = 1 in its memory, and stays silent until its disk has it. The client waits."
      zh_CN: "x = 1 在 n2 的内存里；磁盘存好之前，n2 不作应答。客户端还在等。"
  - ask: {en: "Again n2 loses its power, and n3 asks for votes. Does the rule save x = 1?", zh_CN: "n2 再次断电，n3 请求投票。这条规则保得住 x = 1 吗？"}
    choices:
      - {en: "Yes: n3 is refused.", zh_CN: "保得住：n3 会被拒绝。", right: "role(n3) != 'leader'"}
      - {en: "No: n3 wins without it.", zh_CN: "保不住：n3 没有它也能当选。", right: "role(n3) == 'leader'"}
    do: ["play lost-write --with-rule as light"]
    wait: "role(n3) == 'leader' and light == ''"
    say:
      en: "n3 leads without x = 1 again. But nobody was told that it is written, so no light is red."
      zh_CN: "n3 还是当选了，还是没有 x = 1。但谁也没有收到“已写入”，所以没有指示灯变红。"
review:
  - ask: {en: "Which writes does Raft keep for certain?", zh_CN: "Raft 保证保住哪些写入？"}
    choices:
      - {en: "All that reached a leader", zh_CN: "所有到达领导者的"}
      - {en: "Those that were committed", zh_CN: "已经提交的", right: true}
    say:
      en: "A write without an answer may stay or go."
      zh_CN: "没有得到应答的写入，可能留下，也可能消失。"
  - ask: {en: "What does the rule cost?", zh_CN: "这条规则的代价是什么？"}
    choices:
      - {en: "Each write waits for the disks of a majority.", zh_CN: "每次写入都要等多数派的磁盘。", right: true}
      - {en: "Each write waits for all disks.", zh_CN: "每次写入都要等所有磁盘。"}
    say:
      en: "That is why etcd wants fast disks."
      zh_CN: "所以 etcd 需要快速的磁盘。"
  - ask: {en: "A disk says that it has stored what is only in its cache. Is the cluster safe?", zh_CN: "数据只在缓存里，磁盘却说已经存好。集群还安全吗？"}
    choices:
      - {en: "Yes: there are three members.", zh_CN: "安全：有三个成员。"}
      - {en: "No: a power cut can do what we saw.", zh_CN: "不安全：一断电就可能重演刚才的事。", right: true}
    say:
      en: "Raft relies on what a disk says."
      zh_CN: "Raft 依赖磁盘说的是真话。"
plan:
  - {minutes: 10, en: "Where are bytes after write(), and where after fsync()?", zh_CN: "write() 之后字节在哪里？fsync() 之后呢？"}
  - {minutes: 15, en: "Take the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Set the exercise: raftariumctl exercise run unsynced-write.", zh_CN: "布置练习：raftariumctl exercise run unsynced-write。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Copies in the memory of a majority are safe enough.", zh_CN: "多数派的内存里都有，就够安全了。"}
    right: {en: "One power cut can turn that majority into a minority.", zh_CN: "一次断电就能让这个多数派变成少数派。"}
