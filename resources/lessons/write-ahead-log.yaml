place: 3.1
number: 10
title: {en: "kill -9: what the disk remembers", zh_CN: "kill -9：磁盘记得什么"}
about:
  en: "Every node is killed in the middle of a write. What survives the restart, and why?"
  zh_CN: "写到一半，所有节点同时被杀死。重新启动后还剩下什么？为什么？"
minutes: 8
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
  - remember: {boss: "leader"}
    first: {en: "A client writes x = 5.", zh_CN: "一个客户端写入 x = 5。"}
    do: ["put x 5"]
    wait: "entry(boss, 'put x = 5') > 0 and durable(boss) >= entry(boss, 'put x = 5')"
    say:
      en: "The write was acknowledged only after at least two nodes had saved x = 5 to a file called the write-ahead log (WAL)."
      zh_CN: "x = 5 先写进了至少两个节点的文件，客户端才得到应答：这个文件就是预写日志（WAL）。"
    term: {en: "write-ahead log", zh_CN: "预写日志"}
    show: {tab: "wal", select: "{boss}", entry: "entry(boss, 'put x = 5')"}
  - ask: {en: "We kill all three nodes at once and restart them. What survives?", zh_CN: "三个节点同时被杀死，然后重新启动。还剩下什么？"}
    choices:
      - {en: "Nothing, because their memory is gone.", zh_CN: "什么也没有：内存没有了。", right: "entry(n1, 'put x = 5') == 0"}
      - {en: "Every acknowledged write.", zh_CN: "所有得到过应答的写入。", right: "entry(n1, 'put x = 5') > 0"}
    do: ["kill n1", "kill n2", "kill n3", "start"]
    wait: "running == 3 and calm"
    say:
      en: "Each node replayed its WAL record by record, and applied the entries that weren’t in its store yet."
      zh_CN: "每个节点都逐条记录地重放了自己的 WAL，并应用了存储里还没有的条目。"
    term: {en: "record", zh_CN: "记录"}
  - first: {en: "Now we stall all three disks.", zh_CN: "现在让三块磁盘都卡住。"}
    do: ["disk slow n1 24h", "disk slow n2 24h", "disk slow n3 24h"]
    say:
      en: "We have stalled every fsync, the system call that flushes data to disk. Data is only durable once fsync completes."
      zh_CN: "我们卡住了所有 fsync（把数据刷到磁盘的系统调用）。fsync 完成，数据才真正落盘。"
    term: {en: "fsync", zh_CN: "fsync"}
  - remember: {now: "leader"}
    ask: {en: "A client writes y = 6. We kill and restart all nodes before any fsync completes. Does y = 6 survive?", zh_CN: "写入 y = 6，fsync 还没完成，三个节点就全被杀死并重启。y = 6 还在吗？"}
    choices:
      - {en: "No, it was never fsynced.", zh_CN: "不在：fsync 从未完成。", right: "entry(n1, 'put y = 6') == 0"}
      - {en: "Yes, the operating system already had it.", zh_CN: "在：操作系统已经拿到了它。", right: "entry(n1, 'put y = 6') > 0"}
    do: [{background: "put y 6"}, {until: "entry(n1, 'put y = 6') > 0 and entry(n2, 'put y = 6') > 0 and entry(n3, 'put y = 6') > 0 and durable(now) < entry(now, 'put y = 6')"}, "kill n1", "kill n2", "kill n3", "disk heal n1", "disk heal n2", "disk heal n3", "start"]
    wait: "running == 3 and calm"
    say:
      en: "kill -9 stops the process, not the machine, so the operating system still wrote the data out. A power failure could have lost it."
      zh_CN: "kill -9 结束的是进程，不是机器：操作系统仍会写下已经交给它的内容。要是断电，就可能丢了。"
  - remember: {last_one: "revision"}
    task:
      en: "These are the records in one node’s WAL. Write a key, then find its record."
      zh_CN: "这些是一个节点的 WAL 记录。写一个键，然后找到它的记录。"
    hints:
      - {when: "in_touch < majority", en: "Writes require two of the three nodes to be up. Bring a node back.", zh_CN: "三个里要有两个在运行才能写入。让一个节点回来。"}
      - {en: "Press C to open the controls, and write a key. Its record is near the end, before the commit record.", zh_CN: "按 C 打开控制栏，在那里写一个键。它的记录靠近末尾，后面还有一条记录提交的。"}
    solution: ["put z 7"]
    wait: "revision > last_one and calm"
    say:
      en: "Each record has a length, a checksum and a payload. Every entry this node has acknowledged and every vote it has cast is here."
      zh_CN: "每条记录都有长度、校验和与内容。这个节点确认过的条目和投出的选票都写在这里。"
    show: {tab: "wal"}
review:
  - ask: {en: "When can a follower acknowledge an entry?", zh_CN: "跟随者什么时候可以确认一个条目？"}
    choices:
      - {en: "As soon as it receives the entry.", zh_CN: "收到以后。"}
      - {en: "Once its fsync has completed.", zh_CN: "fsync 完成以后。", right: true}
    say: {en: "An acknowledgment is a promise that must survive even a power failure.", zh_CN: "确认是一个承诺，断电也不能让它失效。"}
  - ask: {en: "Besides entries, what must be on disk?", zh_CN: "除了条目，还有什么必须落盘？"}
    choices:
      - {en: "The node’s current term and vote", zh_CN: "任期和选票", right: true}
      - {en: "The list of clients", zh_CN: "客户端列表"}
    say: {en: "A node that forgot its vote could vote twice in the same term.", zh_CN: "忘记自己投过票的节点，可能在一个任期里投两次。"}
  - ask: {en: "A power failure leaves a torn record at the end of the WAL. What does the node do?", zh_CN: "断电使 WAL 末尾的记录残缺。节点会怎么做？"}
    choices:
      - {en: "It truncates the incomplete record and continues.", zh_CN: "截掉不完整的记录，继续工作。", right: true}
      - {en: "It deletes the whole WAL.", zh_CN: "删除整个 WAL。"}
    say: {en: "A torn record was never acknowledged, so it is safe to drop. If an earlier record is corrupt, the node won’t start.", zh_CN: "残缺的记录从未确认过。如果损坏的是更早的记录，节点会拒绝启动。"}
plan:
  - {minutes: 5, en: "Imagine pulling the plug on your computer. What would your text editor remember?", zh_CN: "想象拔掉电源：你的文本编辑器还记得什么？"}
  - {minutes: 20, en: "Run the lesson. The second question surprises most students, so ask them to explain their answers.", zh_CN: "上这一课。第二题出乎多数人意料：请他们说出理由。"}
  - {minutes: 10, en: "In the WAL tab, choose “Damage a copy…”, flip a bit, and read the error message.", zh_CN: "在 WAL 标签页选择“损坏一份副本…”，翻转一个比特，并阅读拒绝的理由。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "kill -9 loses any data that hasn’t been fsynced.", zh_CN: "kill -9 会丢失还没有 fsync 的内容。"}
    right: {en: "That only happens if the whole machine goes down. When just the process is killed, as in this lesson, the kernel still writes out its data.", zh_CN: "只有机器崩溃才会。对本课的进程来说，内核会继续写。"}
