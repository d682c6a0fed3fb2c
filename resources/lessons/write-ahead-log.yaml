place: 3.1
number: 10
title: {en: "kill −9: what the disk remembers", zh_CN: "kill −9：磁盘记得什么"}
about:
  en: "All processes die at once, in the middle of a write. What is there when they start again, and why?"
  zh_CN: "写到一半，所有进程同时被杀死。重新启动后还剩下什么？为什么？"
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
      en: "The client got its answer only when at least two members had x = 5 in a file: the write-ahead log."
      zh_CN: "x = 5 先写进了至少两个成员的文件，客户端才得到应答：这个文件就是预写日志（WAL）。"
    term: {en: "write-ahead log", zh_CN: "预写日志"}
    show: {tab: "wal", select: "{boss}", entry: "entry(boss, 'put x = 5')"}
  - ask: {en: "All three processes are killed at once and started again. What is left?", zh_CN: "三个进程同时被杀死，然后重新启动。还剩下什么？"}
    choices:
      - {en: "Nothing: their memory is gone.", zh_CN: "什么也没有：内存没有了。", right: "entry(n1, 'put x = 5') == 0"}
      - {en: "Everything that was answered.", zh_CN: "所有得到过应答的写入。", right: "entry(n1, 'put x = 5') > 0"}
    do: ["kill n1", "kill n2", "kill n3", "start"]
    wait: "running == 3 and calm"
    say:
      en: "Each member read its log, record by record, and applied the entries that its store did not have yet."
      zh_CN: "每个成员都逐条记录地读了自己的日志，并应用了存储里还没有的条目。"
    term: {en: "record", zh_CN: "记录"}
  - first: {en: "All three disks are made to hang now.", zh_CN: "现在让三块磁盘都卡住。"}
    do: ["disk slow n1 24h", "disk slow n2 24h", "disk slow n3 24h"]
    say:
      en: "This is arranged: no sync ends now. Only after a sync is data surely on the disk."
      zh_CN: "这是特意安排的：同步完成，数据才真正落盘；而现在没有一次同步能完成。"
    term: {en: "sync", zh_CN: "同步"}
  - remember: {now: "leader"}
    ask: {en: "y = 6 is written. Before any sync has ended, all are killed and started again. Is y = 6 there?", zh_CN: "写入 y = 6，还没有同步完，三个进程就全被杀死并重启。y = 6 还在吗？"}
    choices:
      - {en: "No: it was never synced.", zh_CN: "不在：它从未同步完成。", right: "entry(n1, 'put y = 6') == 0"}
      - {en: "Yes: the operating system had it already.", zh_CN: "在：操作系统已经拿到了它。", right: "entry(n1, 'put y = 6') > 0"}
    do: [{background: "put y 6"}, {until: "entry(n1, 'put y = 6') > 0 and entry(n2, 'put y = 6') > 0 and entry(n3, 'put y = 6') > 0 and durable(now) < entry(now, 'put y = 6')"}, "kill n1", "kill n2", "kill n3", "disk heal n1", "disk heal n2", "disk heal n3", "start"]
    wait: "running == 3 and calm"
    say:
      en: "kill −9 ends the process, not the machine: the system still writes what it was given. A power cut could have lost it."
      zh_CN: "kill −9 结束的是进程，不是机器：操作系统仍会写下已经交给它的内容。要是断电，就可能丢了。"
  - remember: {last_one: "revision"}
    task:
      en: "These are the records of one member. Write a key, and find it among them."
      zh_CN: "这些是一个成员的记录。写一个键，然后在其中找到它。"
    hints:
      - {when: "in_touch < majority", en: "Two of three must run to write anything. Bring one back.", zh_CN: "三个里要有两个在运行才能写入。让一个成员回来。"}
      - {en: "The controls open with C: write a key there. Its record is near the end; one about the commit follows it.", zh_CN: "按 C 打开控制栏，在那里写一个键。它的记录靠近末尾，后面还有一条记录提交的。"}
    solution: ["put z 7"]
    wait: "revision > last_one and calm"
    say:
      en: "Each record has a length, a checksum and its content. Whatever this member has promised stands here."
      zh_CN: "每条记录都有长度、校验和与内容。这个成员作出的每个承诺都写在这里。"
    show: {tab: "wal"}
review:
  - ask: {en: "When may a follower acknowledge an entry?", zh_CN: "跟随者什么时候可以确认一个条目？"}
    choices:
      - {en: "When it has received it.", zh_CN: "收到以后。"}
      - {en: "When its sync has ended.", zh_CN: "同步完成以后。", right: true}
    say: {en: "An acknowledgement is a promise that also a power cut must not break.", zh_CN: "确认是一个承诺，断电也不能让它失效。"}
  - ask: {en: "What else than entries must be on disk?", zh_CN: "除了条目，还有什么必须落盘？"}
    choices:
      - {en: "The term and the vote", zh_CN: "任期和选票", right: true}
      - {en: "The list of clients", zh_CN: "客户端列表"}
    say: {en: "A member that forgot its vote could vote twice in one term.", zh_CN: "忘记自己投过票的成员，可能在一个任期里投两次。"}
  - ask: {en: "The end of a log was torn by a power cut. What does the member do?", zh_CN: "断电使日志末尾残缺。成员会怎么做？"}
    choices:
      - {en: "It cuts off the incomplete record and goes on.", zh_CN: "截掉不完整的记录，继续工作。", right: true}
      - {en: "It deletes the log.", zh_CN: "删除日志。"}
    say: {en: "A torn record was never acknowledged. If an earlier record is damaged, the member refuses to start.", zh_CN: "残缺的记录从未确认过。如果损坏的是更早的记录，成员会拒绝启动。"}
plan:
  - {minutes: 5, en: "Pull the plug in thought: what does your text editor remember?", zh_CN: "想象拔掉电源：你的文本编辑器还记得什么？"}
  - {minutes: 20, en: "Take the lesson. The second question surprises most: ask for reasons.", zh_CN: "上这一课。第二题出乎多数人意料：请他们说出理由。"}
  - {minutes: 10, en: "In the WAL tab choose “Damage a copy…”, flip a bit, and read the refusal.", zh_CN: "在 WAL 标签页选择“弄坏一份副本…”，翻转一个比特，并阅读拒绝的理由。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "kill −9 loses what was not synced.", zh_CN: "kill −9 会丢失没有同步的内容。"}
    right: {en: "Only a crash of the machine does. For the processes of this lesson the kernel goes on writing.", zh_CN: "只有机器崩溃才会。对本课的进程来说，内核会继续写。"}
