place: 5.7
title: {en: "How the store finds a key", zh_CN: "存储怎样找到一个键"}
about:
  en: "The file is sorted by revision, not by key. An index in memory leads from one to the other."
  zh_CN: "文件按修订版本排序，而不是按键排序。内存里的索引把两者连起来。"
minutes: 6
cluster: {nodes: 1}
steps:
  - wait: "calm"
  - first: {en: "A client writes x = a, y = 1 and x = b.", zh_CN: "一个客户端依次写入 x = a、y = 1 和 x = b。"}
    do: ["put x a", "put y 1", "put x b"]
    wait: "calm and revision == 4"
    say:
      en: "Each write is a new row in the file, filed under its revision: 2, 3 and 4."
      zh_CN: "每次写入都是文件里新的一行，按修订版本存放：2、3、4。"
    show: {tab: "storage", select: "n1"}
  - first: {en: "A client reads x.", zh_CN: "一个客户端读 x。"}
    do: ["at n1 get x as newest_x"]
    say:
      en: "The key index in memory says that x changed at 2 and 4. Row 4 of the file has the value: {newest_x}."
      zh_CN: "内存里的键索引记着：x 在 2 和 4 变更过。值在文件的第 4 号行里：{newest_x}。"
  - ask: {en: "Revision 3 wrote y. What does a read of x at revision 3 give?", zh_CN: "修订版本 3 写的是 y。在修订版本 3 读 x，会得到什么？"}
    choices:
      - {en: "Nothing: x has no row 3.", zh_CN: "什么也没有：x 没有 3 号行。", right: "seen == ''"}
      - {en: "a, from row 2.", zh_CN: "a，来自 2 号行。", right: "seen == 'a'"}
      - {en: "b, from row 4.", zh_CN: "b，来自 4 号行。", right: "seen == 'b'"}
    do: ["at n1 get x --revision 3 as seen"]
    say:
      en: "It gives {seen}: the index chooses the last change of x that is not later than 3."
      zh_CN: "得到 {seen}：索引选出 x 不晚于 3 的最后一次变更。"
  - ask: {en: "n1 restarts, and its memory is gone. Can it still find the old x?", zh_CN: "n1 重启，内存没有了。它还找得到旧的 x 吗？"}
    choices:
      - {en: "No, only the newest.", zh_CN: "找不到，只剩最新的。", right: "again != 'a'"}
      - {en: "Yes.", zh_CN: "找得到。", right: "again == 'a'"}
    do: ["restart n1", {until: "calm"}, "at n1 get x --revision 3 as again"]
    say:
      en: "It finds {again}. Each row has its key, too: at its start a member reads all rows, and builds the index anew."
      zh_CN: "它找到了 {again}。每一行里也存着键：成员启动时读遍所有行，重建索引。"
  - task:
      en: "Add a row to the file."
      zh_CN: "给文件添一行。"
    hints:
      - {en: "n1 must run: click it, and bring it back.", zh_CN: "n1 必须在运行：点击它，让它回来。", when: "running == 0"}
      - {en: "The tab “Keys” has “New Key…”. A delete makes a row, too.", zh_CN: "“键”标签页里有“新建键…”。删除也会添一行。"}
    show: {tab: "keys"}
    solution: ["put x c"]
    wait: "calm and revision > 4"
    say:
      en: "The store is at revision {revision}. No row was overwritten: the index leads to the old ones and to the new one."
      zh_CN: "存储到了修订版本 {revision}。没有哪一行被覆盖：旧行和新行都能通过索引找到。"
review:
  - ask: {en: "Why does a member with many old versions start slowly?", zh_CN: "旧版本很多的成员，为什么启动得慢？"}
    choices:
      - {en: "It fetches them from the leader.", zh_CN: "它要从领导者那里取来。"}
      - {en: "It reads all rows to build its index.", zh_CN: "它要读遍所有行来建索引。", right: true}
    say:
      en: "Compaction makes both the start and the index smaller."
      zh_CN: "压缩之后，启动更快，索引也更小。"
  - ask: {en: "Who gains from a file in the order of revisions?", zh_CN: "文件按修订版本排序，对谁有好处？"}
    choices:
      - {en: "A watcher that catches up", zh_CN: "正在追赶的监听者", right: true}
      - {en: "A client that lists keys by prefix", zh_CN: "按前缀列出键的客户端"}
    say:
      en: "All changes since a revision lie one behind the other."
      zh_CN: "某个修订版本之后的所有变更，都挨在一起。"
  - ask: {en: "Can a client store a file of 10 MB under one key?", zh_CN: "客户端能把 10 MB 的文件存进一个键吗？"}
    choices:
      - {en: "Yes, up to the quota.", zh_CN: "能，只要不超过配额。"}
      - {en: "No: by default a request has 1.5 MiB at most.", zh_CN: "不能：一个请求默认最大 1.5 MiB。", right: true}
    say:
      en: "A write is one entry of the log, and all later ones wait behind it."
      zh_CN: "一次写入就是一个日志条目，后面的条目都要等它。"
plan:
  - {minutes: 10, en: "How do you find a word in a diary? What does an index at its end change?", zh_CN: "怎样在日记里找一个词？末尾加上索引会怎样？"}
  - {minutes: 15, en: "Take the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Look at the rows themselves: raftariumctl db dump.", zh_CN: "直接看看这些行：raftariumctl db dump。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "The file maps keys to values.", zh_CN: "文件里是从键到值的映射。"}
    right: {en: "It maps revisions to records. The way from a key to them is in memory.", zh_CN: "文件里是从修订版本到记录的映射。从键到修订版本的路在内存里。"}
