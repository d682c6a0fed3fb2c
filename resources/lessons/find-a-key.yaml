title: {en: "How the store finds a key", zh_CN: "存储怎样找到一个键"}
about:
  en: "A store keeps many versions of each key in one file. How does it find the right one?"
  zh_CN: "存储把每个键的许多版本都放在一个文件里。它怎样找到要找的那一个？"
minutes: 7
cluster: {nodes: 1}
steps:
  - wait: "calm"
    show: {picture: "store", layers: ["backend"], accent: "backend", select: "n1"}
  - first: {en: "A client writes x = a, y = 1 and x = b.", zh_CN: "接下来，一个客户端依次写入 x = a、y = 1 和 x = b。"}
    do: ["put x a", "put y 1", "put x b"]
    wait: "calm and revision == 4"
    say:
      en: "Each write adds a row to the database file, or backend. The rows are sorted by revision and sub-revision: 2.0, 3.0 and 4.0."
      zh_CN: "每次写入都在数据库文件里新增一行，这个文件也叫后端（backend）。各行按修订版本和子版本排序：2.0、3.0、4.0。"
    header: [revision]
    point: ["layer backend"]
  - say:
      en: "In etcd, this file is a bbolt (boltdb) database: a B+ tree on disk, keyed by revision. Our nodes use LMDB, which has the same design."
      zh_CN: "在 etcd 里，这个文件是 bbolt（boltdb）数据库：磁盘上的一棵 B+ 树，以修订版本为键。我们的节点用的是 LMDB，设计相同。"
    term: {en: "bbolt", zh_CN: "bbolt"}
    point: ["layer backend"]
  - task:
      en: "The file isn’t sorted by key, so how is x found? Type in the Console:\netcdctl get x"
      zh_CN: "文件不按键排序，那怎样找到 x？在控制台输入：\netcdctl get x"
    type: "etcdctl get x"
    solution: ["at n1 get x as tried"]
    done: "read_result(n1, 'x') == 'found'"
    do: ["at n1 get x as newest_x"]
    wait: "newest_x == 'b'"
    say:
      en: "The key index, a B-tree in memory, lists the revisions of x: 2.0 and 4.0. The store picks the newest and fetches “{newest_x}” from that row."
      zh_CN: "键索引（key index）是内存中的一棵 B 树，记着 x 的修订版本：2.0 和 4.0。存储选出最新的一个，再到那一行取出值 {newest_x}。"
    term: {en: "key index", zh_CN: "键索引"}
    show: {layers: ["index", "backend", "read"], accent: "index"}
    point: ["layer index", "layer read"]
  - ask: {en: "A client reads x at revision 3. From which revision’s row does the value come?", zh_CN: "客户端在修订版本 3 读 x。值来自哪个修订版本的那一行？"}
    pick: number
    choices:
      - {value: "2", right: "seen == 'a'", expected: true}
      - {value: "3"}
      - {value: "4"}
    task:
      en: "Try it. Type in the Console:\netcdctl get x --rev=3"
      zh_CN: "试试看。在控制台输入：\netcdctl get x --rev=3"
    type: "etcdctl get x --rev=3"
    solution: ["at n1 get x --revision 3 as tried"]
    done: "read_revision(n1, 'x') == 3"
    do: ["at n1 get x --revision 3 as seen"]
    say:
      en: "The key index finds the last change to x at or before revision 3. That’s 2.0, so you get “{seen}”."
      zh_CN: "键索引找出 x 不晚于修订版本 3 的最后一次变更，也就是 2.0，所以得到 {seen}。"
    point: ["key x = a", "layer read"]
  - ask: {en: "n1 restarts and loses its key index. Can it still find the old value of x?", zh_CN: "n1 重启，内存中的键索引没有了。它还找得到 x 的旧值吗？"}
    choices:
      - {en: "No, it finds only the latest value.", zh_CN: "找不到，它只能找到最新的值。", right: "again != 'a'"}
      - {en: "Yes, it scans the rows of its backend file.", zh_CN: "找得到，它会扫描后端文件。", right: "again == 'a'", expected: true}
      - {en: "Yes, it replays its WAL from the start.", zh_CN: "找得到，它会从头重放 WAL。", position: 1}
    task:
      en: "Wipe out its memory, and we’ll restart it: click n1 and choose “Kill”."
      zh_CN: "让它丢掉内存里的一切，我们随即重启它：点击 n1，选择“杀死”。"
    next: {en: "Kill n1", zh_CN: "杀死 n1"}
    solution: ["kill n1"]
    done: "process(n1) == 'stopped'"
    do: ["start --node n1", {until: "calm"}, "at n1 get x --revision 3 as again"]
    say:
      en: "n1 finds “{again}”. Each row also contains its key, so a node rebuilds the key index at startup by scanning all the rows."
      zh_CN: "n1 找到了 {again}。每一行里也存着键，所以节点启动时扫描所有行，就能重建键索引。"
    show: {layers: [index, backend, rebuild], accent: rebuild}
    point: ["layer rebuild", "client Alice"]
  - remember: {mark: "revision"}
    task:
      en: "Add a row to the backend, without changing what a read of any key returns."
      zh_CN: "给后端添一行，但每个键读出来的值都不能变。"
    hints:
      - {when: "running == 0", en: "n1 is down. Switch to the “Ring” view, click n1 and start it.", zh_CN: "n1 已宕机。请切换到“环形”视图，点击 n1 并启动它。"}
      - {when: "revision > mark", en: "That changed a result. Make x = b and y = 1 again, and delete any other key.", zh_CN: "这改变了读到的结果。请把 x 改回 b，y 改回 1，并删掉其他的键。"}
      - {en: "Every put adds a row, whatever value it writes.", zh_CN: "不管写的是什么值，每次写入都会添一行。"}
    solution: ["put x b"]
    mistakes:
      - ["at n1 get x as read_only"]
      - ["at n1 del z"]
      - ["put x c"]
      - ["put z 1"]
    wait: "calm and revision > mark and keys(n1) == 2 and (value(n1, 'x') == 'b' or changed(n1, 'x') <= mark) and (value(n1, 'y') == '1' or changed(n1, 'y') <= mark)"
    say:
      en: "Every change adds a row at the end of the backend, even a delete, or a put of the same value. No earlier row is overwritten."
      zh_CN: "每次变更都会在后端的末尾新增一行，删除和写入相同的值也不例外。原有的行不会被覆盖。"
    show: {tab: console, layers: ["backend"], accent: "backend"}
    point: ["layer backend"]
  - first: {en: "A client deletes y and then tries to read it.", zh_CN: "接下来，一个客户端删除 y，然后试着读取它。"}
    do: ["at n1 del y", "at n1 get y as gone"]
    wait: "gone == '' and deleted(n1, 'y') > 0"
    say:
      en: "The newest revision of y in the key index is a tombstone, so the store responds without fetching a row."
      zh_CN: "在键索引里，y 最新的修订版本是墓碑，所以存储不必读取任何一行就能应答。"
    show: {layers: ["index", "backend", "read"], accent: "index"}
    point: ["layer index", "layer read"]
review:
  - ask: {en: "Why is a node with many old versions slow to start?", zh_CN: "存了大量历史版本的节点，为什么启动得慢？"}
    choices:
      - {en: "It fetches the versions from the leader.", zh_CN: "它要从领导者那里取回这些版本。"}
      - {en: "It scans every row to rebuild its index.", zh_CN: "它要扫描所有的行来重建索引。", right: true}
      - {en: "It replays every write since the first one.", zh_CN: "它要重放有史以来的每次写入。"}
    say:
      en: "Compaction deletes old versions, which speeds up startup and shrinks the index."
      zh_CN: "压缩（compaction）会删除旧版本，所以压缩之后启动更快，索引也更小。"
    show: {layers: ["index", "backend"], accent: "backend"}
  - ask: {en: "Who benefits from the database file being sorted by revision?", zh_CN: "文件按修订版本排序，对谁有好处？"}
    choices:
      - {en: "A watcher catching up on past changes", zh_CN: "正在补读历史变更的监听者（watcher）", right: true}
      - {en: "A client listing the keys with a prefix", zh_CN: "按前缀列出一批键的客户端"}
      - {en: "A client reading a key’s latest value", zh_CN: "读取某个键最新值的客户端", position: 2}
    say:
      en: "All the changes after a given revision are stored next to each other."
      zh_CN: "某个修订版本之后的所有变更，都挨在一起。"
    show: {layers: ["backend"]}
  - ask: {en: "Can a client store a 10 MiB file under one key?", zh_CN: "客户端能把 10 MiB 的文件存进一个键吗？"}
    choices:
      - {en: "Yes, as long as it fits in the quota.", zh_CN: "能，存储的配额比这大得多。"}
      - {en: "No, it exceeds the default request limit.", zh_CN: "不能，它超过了默认的请求大小上限。", right: true}
      - {en: "No, values have to be valid UTF-8 text.", zh_CN: "不能，etcd 的值只能是 UTF-8 文本。", position: 2}
    say:
      en: "By default, a request can be at most 1.5 MiB. Each write is a single log entry, so a large one holds up all the writes behind it."
      zh_CN: "一个请求默认最大 1.5 MiB。一次写入就是一个日志条目，太大就会挡住后面的写入。"
plan:
  - {minutes: 5, en: "How would you find a word in a diary? How would an index at the back help?", zh_CN: "怎样在日记里找一个词？末尾加上索引会怎样？"}
  - {minutes: 7, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Inspect the rows directly with raftariumctl db dump.", zh_CN: "直接看看这些行：raftariumctl db dump。"}
misconceptions:
  - wrong: {en: "The database file maps keys to values.", zh_CN: "文件里是从键到值的映射。"}
    right: {en: "The file maps revisions to records. The mapping from keys to revisions is kept in memory.", zh_CN: "文件里是从修订版本到记录的映射。从键到修订版本的映射在内存里。"}
