place: 5.7
title: {en: "How the store finds a key", zh_CN: "存储怎样找到一个键"}
about:
  en: "The database file is sorted by revision, not by key. An in-memory index maps each key to its revisions."
  zh_CN: "数据库文件按修订版本（revision）排序，而不是按键排序。内存里的索引把两者连起来。"
minutes: 6
cluster: {nodes: 1}
steps:
  - wait: "calm"
  - first: {en: "A client writes x = a, y = 1 and x = b.", zh_CN: "一个客户端依次写入 x = a、y = 1 和 x = b。"}
    do: ["put x a", "put y 1", "put x b"]
    wait: "calm and revision == 4"
    say:
      en: "Each write adds a new row to the database file, stored under its revision: 2, 3 and 4."
      zh_CN: "每次写入都是文件里新的一行，按修订版本存放：2、3、4。"
    show: {tab: "storage", select: "n1"}
  - first: {en: "A client reads x.", zh_CN: "一个客户端读 x。"}
    do: ["at n1 get x as newest_x"]
    say:
      en: "The in-memory key index shows that x changed at revisions 2 and 4. Row 4 holds its current value, “{newest_x}”."
      zh_CN: "内存里的键索引记着：x 在 2 和 4 变更过。值在文件的第 4 号行里：{newest_x}。"
  - ask: {en: "Revision 3 changed y. What do you get if you read x at revision 3?", zh_CN: "修订版本 3 写的是 y。在修订版本 3 读 x，会得到什么？"}
    choices:
      - {en: "Nothing, because x has no row 3.", zh_CN: "什么也没有：x 没有 3 号行。", right: "seen == ''"}
      - {en: "“a”, from row 2.", zh_CN: "a，来自 2 号行。", right: "seen == 'a'"}
      - {en: "“b”, from row 4.", zh_CN: "b，来自 4 号行。", right: "seen == 'b'"}
    do: ["at n1 get x --revision 3 as seen"]
    say:
      en: "You get “{seen}”. The index finds the last change to x at or before revision 3."
      zh_CN: "得到 {seen}：索引选出 x 不晚于 3 的最后一次变更。"
  - ask: {en: "n1 restarts and loses everything in memory. Can it still find the old value of x?", zh_CN: "n1 重启，内存没有了。它还找得到旧的 x 吗？"}
    choices:
      - {en: "No, only the latest value.", zh_CN: "找不到，只剩最新的。", right: "again != 'a'"}
      - {en: "Yes.", zh_CN: "找得到。", right: "again == 'a'"}
    do: ["restart n1", {until: "calm"}, "at n1 get x --revision 3 as again"]
    say:
      en: "It finds “{again}”. Each row also contains its key, so a node rebuilds the index at startup by scanning all the rows."
      zh_CN: "它找到了 {again}。每一行里也存着键：节点启动时读遍所有行，重建索引。"
  - task:
      en: "Add a row to the database file."
      zh_CN: "给文件添一行。"
    hints:
      - {en: "n1 must be running. Click it and bring it back.", zh_CN: "n1 必须在运行：点击它，让它回来。", when: "running == 0"}
      - {en: "In the “Keys” tab, choose “New Key…”. Deleting a key also adds a row.", zh_CN: "“键”标签页里有“新建键…”。删除也会添一行。"}
    show: {tab: "keys"}
    solution: ["put x c"]
    wait: "calm and revision > 4"
    say:
      en: "The store is at revision {revision}. No row was overwritten, and the index points to both the old rows and the new one."
      zh_CN: "存储到了修订版本 {revision}。没有哪一行被覆盖：旧行和新行都能通过索引找到。"
review:
  - ask: {en: "Why is a node with many old versions slow to start?", zh_CN: "旧版本很多的节点，为什么启动得慢？"}
    choices:
      - {en: "It fetches them from the leader.", zh_CN: "它要从领导者那里取来。"}
      - {en: "It scans every row to rebuild its index.", zh_CN: "它要读遍所有行来建索引。", right: true}
    say:
      en: "Compaction speeds up startup and shrinks the index."
      zh_CN: "压缩之后，启动更快，索引也更小。"
  - ask: {en: "Who benefits from the database file being sorted by revision?", zh_CN: "文件按修订版本排序，对谁有好处？"}
    choices:
      - {en: "An unsynced watcher that is catching up", zh_CN: "正在追赶的 watcher", right: true}
      - {en: "A client listing keys by prefix", zh_CN: "按前缀列出键的客户端"}
    say:
      en: "All the changes after a given revision are stored next to each other."
      zh_CN: "某个修订版本之后的所有变更，都挨在一起。"
  - ask: {en: "Can a client store a 10 MiB file under one key?", zh_CN: "客户端能把 10 MiB 的文件存进一个键吗？"}
    choices:
      - {en: "Yes, as long as it fits in the quota.", zh_CN: "能，只要不超过配额。"}
      - {en: "No, requests are limited to 1.5 MiB by default.", zh_CN: "不能：一个请求默认最大 1.5 MiB。", right: true}
    say:
      en: "Each write is a single log entry, so a large one holds up all the writes behind it."
      zh_CN: "一次写入就是一个日志条目，后面的条目都要等它。"
plan:
  - {minutes: 10, en: "How would you find a word in a diary? How would an index at the back help?", zh_CN: "怎样在日记里找一个词？末尾加上索引会怎样？"}
  - {minutes: 15, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Inspect the rows directly with raftariumctl db dump.", zh_CN: "直接看看这些行：raftariumctl db dump。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "The database file maps keys to values.", zh_CN: "文件里是从键到值的映射。"}
    right: {en: "The file maps revisions to records. The mapping from keys to revisions is kept in memory.", zh_CN: "文件里是从修订版本到记录的映射。从键到修订版本的映射在内存里。"}
