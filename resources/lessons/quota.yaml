place: 6.1
number: 21
title: {en: "The quota alarm", zh_CN: "配额告警"}
about:
  en: "The store is full and rejects writes. Recovery takes four steps: delete keys, compact, defragment and disarm the alarm."
  zh_CN: "存储满了，拒绝写入。四步让它恢复：删除键、压缩、整理碎片、解除告警。"
minutes: 7
cluster: {nodes: 1, quota: 8388608}
steps:
  - wait: "calm"
  - first: {en: "A client writes 50 large keys.", zh_CN: "一个客户端写入 50 个很大的键。"}
    do: ["at n1 fill data/ 50 20000", "at n1 size as bytes"]
    say:
      en: "The store uses {bytes / 1024} KiB. Its size limit, called the quota, is 8 MiB in this cluster."
      zh_CN: "存储占了 {bytes / 1024} KiB。这里最多允许占 8 MiB：这就是配额。"
    term: {en: "quota", zh_CN: "配额"}
    show: {tab: "storage"}
  - ask: {en: "A client tries to write another 11 MiB. What does the node do?", zh_CN: "有人还要写入 11 MiB。节点会怎么做？"}
    choices:
      - {en: "It deletes the oldest keys.", zh_CN: "删除最旧的键。"}
      - {en: "It rejects writes once it hits the quota.", zh_CN: "到达上限后拒绝写入。", right: "alarms == 1"}
      - {en: "It keeps growing and slows down.", zh_CN: "继续变大，并且变慢。", right: "alarms == 0"}
    do: [{refused: "at n1 fill more/ 600 20000"}]
    wait: "alarms == 1"
    say:
      en: "The node has raised the NOSPACE alarm. From now on, every node in the cluster rejects new data."
      zh_CN: "触发了 NOSPACE 告警：从现在起，集群的每个节点都拒绝写入新内容。"
    term: {en: "alarm", zh_CN: "告警"}
  - first: {en: "A client tries to write one tiny key, x = 1.", zh_CN: "一个客户端试着写入一个很小的键 x = 1。"}
    do: [{refused: "at n1 put x 1"}, "at n1 get nothing as seen"]
    say:
      en: "Even that write is rejected. Reads and deletes still work."
      zh_CN: "再小的键也写不进去。读取和删除仍然可以。"
  - task:
      en: "Free up space. Delete the keys that start with more/, then compact and defragment."
      zh_CN: "腾出空间：删除以 more/ 开头的键，然后压缩并整理碎片。"
    hints:
      - {en: "You can delete a whole folder in the “Keys” tab. “Compact…” and “Defragment” are in the “Storage” tab.", zh_CN: "“键”标签页可以删除整个文件夹；“压缩…”和“整理碎片”在“存储”标签页。"}
    solution: ["delete-keys 'more/*'", "compact", "defragment n1"]
    wait: "compacted(n1) > 51"
  - do: ["defragment n1", "at n1 size as small"]
    say:
      en: "The file is back down to {small / 1024} KiB."
      zh_CN: "文件又只占 {small / 1024} KiB 了。"
  - ask: {en: "There is free space now. Will a write be accepted?", zh_CN: "现在有空间了。写入会被接受吗？"}
    choices:
      - {en: "Yes.", zh_CN: "会", right: "alarms == 0"}
      - {en: "No, someone has to disarm the alarm first.", zh_CN: "不会：必须有人解除告警。", right: "alarms == 1"}
    do: [{refused: "at n1 put x 1"}]
    say:
      en: "The alarm stays active until an operator disarms it, so that a full store never goes unnoticed."
      zh_CN: "告警会一直保持到有人解除它：存储满了，必须让人注意到。"
    term: {en: "disarms", zh_CN: "解除"}
  - first: {en: "We disarm the alarm, and the client tries x = 1 again.", zh_CN: "解除告警。客户端再试一次 x = 1。"}
    do: ["disarm", "at n1 put x 1"]
    wait: "alarms == 0"
    say:
      en: "The write x = 1 succeeds. Next time, compact before the store fills up."
      zh_CN: "x = 1 写进去了。下次要在存储满之前压缩。"
review:
  - ask: {en: "What is etcd’s default storage quota?", zh_CN: "etcd 的默认配额是多少？"}
    choices:
      - {en: "2 GiB", zh_CN: "2 GiB", right: true}
      - {en: "The size of the disk", zh_CN: "和磁盘一样大"}
    say: {en: "The default is 2 GiB, and the recommended maximum is 8 GiB.", zh_CN: "默认 2 GiB；不建议超过 8 GiB。"}
  - ask: {en: "Only one of three nodes has a full store. Which nodes reject writes?", zh_CN: "三个节点中只有一个满了。谁拒绝写入？"}
    choices:
      - {en: "Just that one", zh_CN: "那一个"}
      - {en: "All of them", zh_CN: "全部", right: true}
    say: {en: "The alarm is replicated through the log, so every node behaves the same way.", zh_CN: "告警写入日志，所以大家的做法一致。"}
  - ask: {en: "What keeps a busy cluster from filling up?", zh_CN: "怎样防止繁忙的集群被写满？"}
    choices:
      - {en: "Automatic compaction", zh_CN: "自动压缩", right: true}
      - {en: "Adding more nodes", zh_CN: "更多节点"}
    say: {en: "Set --auto-compaction-retention. Adding nodes doesn’t help, because every node stores all the data.", zh_CN: "设置 --auto-compaction-retention。每个节点都存全部内容，增加节点没有用。"}
plan:
  - {minutes: 5, en: "When a mailbox fills up, who notices, and when?", zh_CN: "邮箱满了。谁会发现，什么时候？"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Write up the four steps as a runbook that uses etcdctl.", zh_CN: "把四个步骤写成操作手册，使用 etcdctl。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Deleting keys is enough to make a full store writable again.", zh_CN: "删除键之后，满的存储就能写了。"}
    right: {en: "You also have to compact, defragment and disarm the alarm.", zh_CN: "还要压缩、整理碎片，并解除告警。"}
