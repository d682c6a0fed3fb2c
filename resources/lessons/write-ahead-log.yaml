title: {en: "kill -9: what the disk remembers", zh_CN: "kill -9：磁盘记得什么"}
about:
  en: "Every node is killed in the middle of a write. What survives the restart, and why?"
  zh_CN: "写到一半，所有节点同时被杀死。重新启动后还剩下什么？为什么？"
minutes: 14
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {picture: "disk", layers: ["tape"]}
  - remember: {boss: "leader"}
    do: ["stall backend {boss}"]
    wait: "stalled(boss, 'backend') and saved(boss) == applied(boss)"
  - task:
      en: "Let’s follow a write all the way to the disk. Type in the Console:\netcdctl put x 5"
      zh_CN: "我们跟着一次写入，一直走到磁盘。在控制台输入：\netcdctl put x 5"
    type: "etcdctl put x 5"
    solution: ["at {boss} put x 5"]
    done: "entry(boss, 'put x = 5') > 0"
    wait: "disks_with('put x = 5') == 3 and calm"
    say:
      en: "{boss} has turned the request into a log entry, which holds the command, the current term and the next free index."
      zh_CN: "{boss} 把请求变成了一个日志条目，里面有这条命令、当前任期和下一个可用的索引。"
    header: [term]
    show: {select: "{boss}", layers: ["request", "entry"], accent: "entry", keys: ["x"]}
    point: ["layer entry"]
  - say:
      en: "Before {boss} touches any key, it appends the entry to a file called the write-ahead log (WAL)."
      zh_CN: "{boss} 在修改任何键之前，先把条目追加到一个文件的末尾。这个文件就是预写日志（WAL）。"
    term: {en: "write-ahead log", zh_CN: "预写日志"}
    show: {layers: ["request", "entry", "tape"], accent: "tape"}
    point: ["entry put x = 5"]
  - say:
      en: "In the file, the entry is one record: a length, a type, a CRC checksum that detects damage, and the data. These are its real bytes."
      zh_CN: "在文件里，这个条目是一条记录：长度、类型、用来发现损坏的 CRC 校验和，以及数据。这些就是它真实的字节。"
    term: {en: "record", zh_CN: "记录"}
    show: {layers: ["record"], accent: "record"}
    point: ["layer record"]
  - say:
      en: "Each node calls fsync to flush the record to its disk. Once a majority has done so, the entry is committed."
      zh_CN: "每个节点都调用 fsync，让这条记录落盘。多数派都落盘以后，条目就提交了。"
    term: {en: "fsync", zh_CN: "fsync"}
    show: {layers: ["nodes", "commit"], accent: "commit"}
    point: ["entry put x = 5"]
  - say:
      en: "Then {boss} applies the entry to its store, in memory. The store is saved to a file, the backend, only later. We’ve stalled that."
      zh_CN: "接着，{boss} 把条目应用到内存中的存储。存储稍后才保存到后端（backend）文件，我们暂停了这一步。"
    show: {layers: [stores], accent: stores}
    point: ["key x = 5"]
  # The timers are held, so that the survivors elect no leader while the student kills the nodes one by one.
  - first: {en: "A client writes a = 1.", zh_CN: "接下来，一个客户端写入 a = 1。"}
    do: ["at {boss} put a 1 --client Alice"]
    wait: "disks_with('put a = 1') == 3 and calm"
    hold: timers
    say:
      en: "The consistent index is the last entry that the backend contains. It usually catches up within 100 ms, but we have stalled it at {saved(boss)}."
      zh_CN: "一致性索引（consistent index）标明后端保存到了哪个条目。它通常在 100 毫秒内就会跟上，但我们让它停在了 {saved(boss)}。"
    term: {en: "consistent index", zh_CN: "一致性索引"}
    show: {layers: ["stores"]}
    point: ["layer stores"]
  - remember: {base: "saved(boss)"}
    ask: {en: "Both writes were acknowledged. If all three nodes are killed now, how many of the two survive?", zh_CN: "两次写入都已得到应答。如果现在杀死全部三个节点，其中几次能留下来？"}
    pick: number
    choices:
      - {value: "0"}
      - {value: "1"}
      - {value: "2", right: "disks_with('put a = 1') > 0", expected: true}
    task:
      en: "Kill all three nodes: click each one and choose “Kill”."
      zh_CN: "杀死全部三个节点：逐个点击，选择“杀死”。"
    next: {en: "Kill all three", zh_CN: "杀死三个节点"}
    solution: ["kill n1", "kill n2", "kill n3"]
    done: "stopped == 3"
    wait: "stopped == 3 and disks_with('put x = 5') == 3 and disks_with('put a = 1') == 3"
    say:
      en: "kill -9 has ended all three processes, and everything they held in memory is gone. Both writes are still in all three WALs."
      zh_CN: "kill -9 结束了三个进程，它们内存里的一切也随之消失。但两次写入都还在三份 WAL 里。"
    show: {picture: "disk", layers: ["nodes"], accent: "nodes"}
    point: ["entry put x = 5", "entry put a = 1"]
  - say:
      en: "{boss} has lost its store, and its backend ends at index {base}. On this node, x = 5 and a = 1 now exist only in the WAL."
      zh_CN: "{boss} 内存中的存储丢了，后端又只保存到索引 {base}。在这个节点上，x = 5 和 a = 1 现在只存在于 WAL 里。"
    show: {select: "{boss}", layers: ["tape", "stores"], accent: "stores"}
    point: ["entry put x = 5", "entry put a = 1"]
  - task:
      en: "Restart only one node, so that it gets no help: click {boss} and choose “Start”."
      zh_CN: "只重启一个节点，让它得不到任何帮助：点击 {boss}，选择“启动”。"
    next: {en: "Start {boss}", zh_CN: "启动 {boss}"}
    solution: ["start --node {boss}"]
    done: "process(boss) == 'running'"
    wait: "replayed(boss) > 0 and saved(boss) >= entry(boss, 'put x = 5') and applied(boss) < entry(boss, 'put a = 1')"
    say:
      en: "{boss} skipped the entries up to {base}, its old consistent index, and replayed x = 5: it read the entry from the WAL and applied it again."
      zh_CN: "{boss} 跳过了原来的一致性索引 {base} 及之前的条目，然后重放了 x = 5：从 WAL 读出这个条目，再应用一次。"
    term: {en: "replayed", zh_CN: "重放"}
    show: {layers: ["restart", "stores"], accent: "restart", keys: ["x"]}
    point: ["entry put x = 5", "key x = 5"]
  - say:
      en: "Replay stops at the commit index in the last HardState record. That index is only saved along with the next write, so a = 1 waits for a leader."
      zh_CN: "重放到最后一条硬状态（HardState）记录里的提交索引为止。提交索引要随下一次写入才保存，所以 a = 1 得等领导者来确认。"
    header: [leader]
    term: {en: "HardState", zh_CN: "硬状态"}
    show: {layers: ["restart"], keys: []}
    point: ["entry put a = 1"]
  - first: {en: "Now we restart the other two nodes.", zh_CN: "接下来我们重启另外两个节点。"}
    do: ["hold * timers", "hold {boss} timers --off", "start", {until: "leader != ''"}, "hold * timers --off"]
    wait: "running == 3 and calm and saved(boss) >= entry(boss, 'put a = 1')"
    say:
      en: "The nodes have elected a leader, and {boss} has applied a = 1 too. No acknowledged write was lost."
      zh_CN: "节点们选出了领导者，{boss} 也应用了 a = 1。得到过应答的写入一个也没有丢。"
    show: {layers: ["tape", "stores"], accent: "stores", keys: ["a"]}
    point: ["key a = 1"]
  - remember: {now: "leader"}
    first: {en: "Now we stall all three disks, and clients write y = 6 and z = 7.", zh_CN: "现在让三块磁盘都卡住，然后客户端写入 y = 6 和 z = 7。"}
    do:
      - {until: "calm and durable(n1) == last(now) and durable(n2) == last(now) and durable(n3) == last(now)"}
      # A node that began an election would wait forever for its disk, and reject the leader's entries.
      - "hold * timers"
      - "disk slow n1 24h"
      - "disk slow n2 24h"
      - "disk slow n3 24h"
      - {background: "at {now} put y 6 --client Alice"}
      - {until: "logs_with('put y = 6') == 3 and written(n1) == last(n1) and written(n2) == last(n2) and written(n3) == last(n3)"}
      - {background: "at {now} put z 7 --client Bob"}
    wait: "logs_with('put y = 6') == 3 and logs_with('put z = 7') == 3 and disks_with('put y = 6') == 0"
    hold: timers
    say:
      en: "{now}’s fsync hasn’t finished, so y = 6 and z = 7 are not yet synced. During an fsync, later entries wait in a node’s memory."
      zh_CN: "{now} 的 fsync 还没完成，所以 y = 6 和 z = 7 都还没落盘。fsync 进行期间，后来的条目要在节点的内存里等着。"
    show: {picture: "disk", select: "{now}", layers: ["tape"], keys: ["y"]}
    point: ["entry put y = 6", "entry put z = 7"]
  - ask: {en: "We kill all three nodes again, before any fsync completes. Does y = 6 survive?", zh_CN: "fsync 还没完成，我们就再次杀死全部三个节点。y = 6 还在吗？"}
    choices:
      - {en: "No, its fsync didn’t complete.", zh_CN: "不在，它的 fsync 还没有完成。", right: "written(now) < entry(now, 'put y = 6')"}
      - {en: "Yes, the operating system has it.", zh_CN: "还在，操作系统已经拿到了它。", right: "written(now) >= entry(now, 'put y = 6')", expected: true}
      - {en: "No, a restart drops uncommitted entries.", zh_CN: "不在，重启会丢弃未提交的条目。", position: 2}
    task:
      en: "Kill all three nodes again: click each one and choose “Kill”."
      zh_CN: "再次杀死全部三个节点：逐个点击，选择“杀死”。"
    next: {en: "Kill all three", zh_CN: "杀死三个节点"}
    solution: ["kill n1", "kill n2", "kill n3"]
    done: "stopped == 3"
    wait: "stopped == 3"
    say:
      en: "kill -9 ends the process, not the machine. y = 6 was already written to the file, so it survives. z = 7 wasn’t, and is gone."
      zh_CN: "kill -9 结束的是进程，不是机器。y = 6 已经写进文件，所以还在；z = 7 还没写，所以丢了。"
    point: ["entry put y = 6"]
  - say:
      en: "y = 6 is in the page cache, the operating system’s memory for file data. A power failure would erase it, so nodes acknowledge only after fsync."
      zh_CN: "y = 6 在页缓存（page cache）里，那是操作系统存放文件内容的内存。断电会把它抹掉，所以节点要等 fsync 完成才确认。"
    term: {en: "page cache", zh_CN: "页缓存"}
    show: {layers: ["cache"], accent: "cache"}
    point: ["entry put y = 6"]
  - first: {en: "We fix the disks and restart all three nodes.", zh_CN: "我们修好磁盘，重启全部三个节点。"}
    do: ["disk heal n1", "disk heal n2", "disk heal n3", "start"]
    wait: "running == 3 and calm and disks_with('put y = 6') == 3 and logs_with('put z = 7') == 0"
    say:
      en: "y = 6 is now committed, and a new entry took the index of z = 7. Neither client got a response, so neither can tell what became of its write."
      zh_CN: "y = 6 现在提交了，z = 7 的索引则被新条目占用。两个客户端都没有收到应答，所以都不知道自己的写入结局如何。"
    show: {layers: ["commit"], accent: "commit"}
    point: ["entry put y = 6", "client Alice", "client Bob"]
  - remember: {last_one: "revision"}
    task:
      en: "Get a record with the key k and the value 9 into the WAL, any way you like."
      zh_CN: "用任何办法，让 WAL 里出现一条键为 k、值为 9 的记录。"
    hints:
      - {when: "in_touch < majority", en: "Two of the three nodes must be up. Start or resume a node in the “Ring” view, or press H to heal the links.", zh_CN: "三个里要有两个在运行。请在“环形”视图里启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "revision > last_one and logs_with('put k = 9') == 0", en: "That was a different write. Use the key k and the value 9.", zh_CN: "刚才写入的不是它。键要用 k，值要用 9。"}
      - {en: "Any write becomes a record. In the Console, try etcdctl put.", zh_CN: "每次写入都会成为一条记录。在控制台里试试 etcdctl put。"}
    solution: ["put k 9"]
    mistakes:
      - ["put k 8"]
      - ["put x 9"]
    wait: "leader != '' and value(leader, 'k') == '9' and calm"
    say:
      en: "0x6b is the key k, and 0x39 is the value 9. Nothing in the record says “committed”, because it was written before the entry was committed."
      zh_CN: "0x6b 是键 k，0x39 是值 9。记录里没有“已提交”的标记，因为写下它的时候，条目还没有提交。"
    show: {tab: console, layers: ["record"], accent: "record", keys: ["k"]}
    point: ["layer record"]
  # The entry is selected only after the answer, when the read has given `found` a value.
  - remember: {place: "entry(leader, 'put x = 5')"}
    ask: {en: "This is the WAL workspace. Find the record of your first write, x = 5. What is its index?", zh_CN: "这是 WAL 工作区。找到你第一次写入 x = 5 的那条记录。它的索引是多少？"}
    pick: number
    choices:
      - {value: "{place}", right: "place == place", expected: true}
      - {value: "{place + 1}", right: "place == place + 1"}
      - {value: "{place + 2}", right: "place == place + 2"}
    do: ["at {leader} get x as found"]
    say:
      en: "x = 5 is entry {place}. Select any record to see what its fields mean, and what it did to the store."
      zh_CN: "x = 5 是条目 {place}。选中任意一条记录，就能看到各字段的含义，以及它对存储做了什么。"
    show: {workspace: wal, layers: [tape], keys: [x], entry: "place * (found == '5')"}
    point: ["layer tape"]
review:
  - ask: {en: "When can a follower acknowledge an entry?", zh_CN: "跟随者什么时候可以确认一个条目？"}
    choices:
      - {en: "Once it has received the entry.", zh_CN: "收到这个条目以后。"}
      - {en: "Once it has fsynced the entry.", zh_CN: "让这个条目落盘以后。", right: true}
      - {en: "Once it has applied the entry.", zh_CN: "应用了这个条目以后。"}
    say: {en: "An acknowledgment is a promise that must survive even a power failure.", zh_CN: "确认是一个承诺，断电也不能让它失效。"}
  - ask: {en: "Besides entries, what must be on disk?", zh_CN: "除了条目，还有什么必须落盘？"}
    choices:
      - {en: "The node’s term and its vote", zh_CN: "节点当前的任期和选票", right: true}
      - {en: "The followers’ match indexes", zh_CN: "各个跟随者的匹配索引"}
      - {en: "The name of the current leader", zh_CN: "当前领导者的名字", position: 1}
    say: {en: "A node that forgot its vote could vote twice in the same term.", zh_CN: "忘记自己投过票的节点，可能在一个任期里投两次。"}
    replay: 4
  - ask: {en: "A power failure leaves a torn record at the end of the WAL. What does the node do?", zh_CN: "断电使 WAL 末尾的记录残缺。节点会怎么做？"}
    choices:
      - {en: "It drops the record and carries on.", zh_CN: "截掉这条记录，继续工作。", right: true}
      - {en: "It deletes the WAL and starts over.", zh_CN: "删除整个 WAL，从头开始。"}
      - {en: "It repairs the record from its checksum.", zh_CN: "根据校验和，修复这条记录。", position: 1}
    say: {en: "A torn record was never acknowledged, so it is safe to drop. If an earlier record is corrupt, the node won’t start.", zh_CN: "残缺的记录从未确认过，所以可以放心丢弃。如果损坏的是更早的记录，节点会拒绝启动。"}
    replay: 5
plan:
  - {minutes: 3, en: "Imagine pulling the plug on your computer. What would your text editor remember?", zh_CN: "想象拔掉电源：你的文本编辑器还记得什么？"}
  - {minutes: 14, en: "Run the lesson. The second question surprises most students, so ask them to explain their answers.", zh_CN: "上这一课。第二题出乎多数人意料：请他们说出理由。"}
  - {minutes: 10, en: "In the WAL tab, choose “Damage a copy…”, flip a bit, and read the error message.", zh_CN: "在 WAL 标签页选择“损坏一份副本…”，翻转一个比特，并阅读拒绝的理由。"}
misconceptions:
  - wrong: {en: "kill -9 loses data that was written to a file but not yet fsynced.", zh_CN: "已经写进文件但还没有 fsync 的内容，会被 kill -9 弄丢。"}
    right: {en: "That only happens if the whole machine goes down. When just the process is killed, the kernel still writes out that data. z = 7 was lost because the process had not written it yet.", zh_CN: "只有整台机器宕机才会。如果只杀死进程，内核仍会把这些内容写到磁盘。z = 7 丢了，是因为进程还没把它写进文件。"}
