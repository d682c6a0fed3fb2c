title: {en: "Revisions", zh_CN: "修订版本"}
about:
  en: "Every change to the store gets a number, its revision. What does that number count, and what can you do with it?"
  zh_CN: "存储的每次变更都有一个编号，叫修订版本（revision）。它是怎样计数的？又有什么用？"
minutes: 8
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {picture: "store", layers: ["chart"], accent: "chart"}
  - task:
      en: "The store is empty. Type in the Console:\netcdctl put x a"
      zh_CN: "存储还是空的。在控制台输入：\netcdctl put x a"
    type: "etcdctl put x a"
    solution: ["put x a"]
    done: "leader != '' and value(leader, 'x') == 'a'"
    wait: "calm"
    say:
      en: "An empty store starts at revision 1, and x = a has created revision {revision}."
      zh_CN: "空的存储处于修订版本（revision）1，而 x = a 产生了修订版本 {revision}。"
    header: [revision]
    term: {en: "revision", zh_CN: "修订版本"}
    point: ["key x = a"]
  - remember: {then: "revision"}
    ask: {en: "A client writes x = b and then y = 1. What will the store’s revision be?", zh_CN: "客户端先写入 x = b，再写入 y = 1。存储的修订版本会是多少？"}
    pick: number
    choices:
      - {value: "{then}", right: "revision == then"}
      - {value: "{then + 1}", right: "revision == then + 1"}
      - {value: "{then + 2}", right: "revision == then + 2", expected: true}
    do: ["put x b", "put y 1"]
    wait: "calm and revision > then + 1"
    say:
      en: "It’s {revision}. The revision is a single counter for the whole store, like the page numbers in a diary."
      zh_CN: "是 {revision}。修订版本是整个存储共用的一个计数器，就像日记的页码。"
    point: ["key y = 1"]
  - ask: {en: "x used to be “a” and is now “b”. Can a client still read the old value?", zh_CN: "x 以前是 a，现在是 b。客户端还能读到 a 吗？"}
    choices:
      - {en: "No, the new value has replaced it.", zh_CN: "不能，新值已经覆盖了它。", right: "seen == 'b'"}
      - {en: "Yes, by reading at revision {then}.", zh_CN: "能，指定修订版本 {then} 就行。", right: "seen == 'a'", expected: true}
      - {en: "Yes, by reading from a follower.", zh_CN: "能，改从跟随者读取就行。"}
    task:
      en: "Try it. Type in the Console:\netcdctl get x --rev={then}"
      zh_CN: "试试看。在控制台输入：\netcdctl get x --rev={then}"
    type: "etcdctl get x --rev={then}"
    solution: ["at {leader} get x --revision {then} as tried"]
    done: "read_revision(n1, 'x') == then or read_revision(n2, 'x') == then or read_revision(n3, 'x') == then"
    do: ["at {leader} get x --revision {then} as seen"]
    wait: "seen == 'a'"
    say:
      en: "The read at revision {then} returns “{seen}”. Every version of a key (v1, v2 and so on) is kept until the store is compacted."
      zh_CN: "键的每个版本（version）在图中记作 v1、v2，会一直保留，直到被压缩（compaction）删除。所以在修订版本 {then} 读到的是 {seen}。"
    term: {en: "version", zh_CN: "版本"}
    show: {layers: ["chart", "versions", "read"], accent: "read", select: "{leader}"}
    point: ["key x = a", "layer read"]
  - remember: {born: "create_revision(leader, 'x')", changed_at: "mod_revision(leader, 'x')", writes: "version(leader, 'x')"}
    ask: {en: "A key’s mod_revision is the revision of its last write. What is the mod_revision of x?", zh_CN: "键的 mod_revision 是它最后一次被写入时的修订版本。x 的 mod_revision 是多少？"}
    pick: number
    choices:
      - {value: "1", right: "mod_revision(leader, 'x') == 1"}
      - {value: "{then}", right: "mod_revision(leader, 'x') == then"}
      - {value: "{then + 1}", right: "mod_revision(leader, 'x') == then + 1", expected: true}
      - {value: "{then + 2}", right: "mod_revision(leader, 'x') == then + 2"}
    task:
      en: "Ask for all the fields. Type in the Console:\netcdctl get x -w=json"
      zh_CN: "看看所有字段。在控制台输入：\netcdctl get x -w=json"
    type: "etcdctl get x -w=json"
    solution: ["at {leader} get x as latest"]
    done: "(read_result(n1, 'x') == 'found' and read_revision(n1, 'x') == 0) or (read_result(n2, 'x') == 'found' and read_revision(n2, 'x') == 0) or (read_result(n3, 'x') == 'found' and read_revision(n3, 'x') == 0)"
    wait: "calm"
    say:
      en: "x has create_revision {born}, mod_revision {changed_at} and version {writes}. The header has the store’s revision. JSON shows keys and values in base64."
      zh_CN: "x 的 create_revision 是 {born}，mod_revision 是 {changed_at}，version 是 {writes}。header 里是存储的修订版本。键和值用 base64 表示。"
    show: {layers: [chart, versions], accent: versions}
    point: ["key x = b"]
  - remember: {before: "revision"}
    ask: {en: "The store is at revision {before}. One transaction writes x and y. What will the revision be?", zh_CN: "存储现在是修订版本 {before}。一个事务同时写入 x 和 y。修订版本会变成多少？"}
    pick: number
    choices:
      - {value: "{before + 1}", right: "revision == before + 1", expected: true}
      - {value: "{before + 2}", right: "revision == before + 2"}
      - {value: "{before + 3}", right: "revision == before + 3"}
    do: ["at {leader} txn x=c y=2 as done"]
    wait: "calm and revision > before"
    say:
      en: "It increases by one. Both changes belong to revision {revision}, and a second number, the sub-revision, tells them apart."
      zh_CN: "只增加 1。两项变更都属于修订版本 {revision}，靠第二个编号区分，这就是子版本（sub-revision）。"
    term: {en: "sub-revision", zh_CN: "子版本"}
    show: {layers: ["chart", "transactions"], accent: "chart"}
    point: ["key x = c", "key y = 2"]
  - remember: {mark: "revision"}
    task:
      en: "This is the Keys workspace. Select x to see its versions. Then get x back to version 1."
      zh_CN: "这是键工作区。选中 x，看看它的各个版本。然后想办法让 x 的版本号重新变成 1。"
    hints:
      - {when: "leader != '' and value(leader, 'y') != '2'", en: "This task is about x. Put y back to 2, because the next steps use it.", zh_CN: "这个任务针对的是 x。后面还要用到 y，请把它改回 2。"}
      - {when: "leader != '' and not exists(leader, 'x')", en: "x is gone. Now create it again with “New key…”.", zh_CN: "x 已经删除了。现在用“新建键…”重新创建它。"}
      - {when: "mod_revision(leader, 'x') > mark", en: "Every write raises the version, even of an old value. What could make it start over?", zh_CN: "每次写入都会让版本加 1，写回旧值也一样。怎样才能让它从头算起？"}
      - {en: "The version counts the writes since the key was created. Try “Delete”.", zh_CN: "版本记录的是键创建以来的写入次数。试试“删除”。"}
    solution: ["del x", "put x d"]
    mistakes:
      - ["put x a"]
      - ["del x"]
      - ["del y", "put y 1"]
    done: "leader != '' and version(leader, 'x') == 1 and value(leader, 'y') == '2'"
    wait: "calm"
    show: {workspace: keys}
  - say:
      en: "A delete is a change too. It adds a tombstone, and you can still read the earlier values of x."
      zh_CN: "删除也是一次变更：它留下一个墓碑（tombstone）。x 以前的值仍然可以读到。"
    term: {en: "tombstone", zh_CN: "墓碑"}
    show: {layers: [chart, versions], accent: chart, keys: [x]}
    point: ["key x deleted"]
  - say:
      en: "The life of a key, from its first write to its tombstone, is called a generation. The version starts at 1 in each one."
      zh_CN: "一个键从第一次写入到留下墓碑，这段历史叫做一代（generation）。每一代的版本都从 1 开始。"
    term: {en: "generation", zh_CN: "generation"}
    show: {layers: [chart, versions, generations], accent: generations, keys: []}
    point: ["layer generations"]
review:
  - ask: {en: "A put writes the same value that the key already has. What happens?", zh_CN: "写入的值与键现有的值相同。会发生什么？"}
    choices:
      - {en: "Neither the revision nor the version goes up", zh_CN: "修订版本和键的版本都不变"}
      - {en: "Both the revision and the version go up", zh_CN: "修订版本和键的版本都加 1", right: true}
      - {en: "The revision goes up but the version doesn’t", zh_CN: "修订版本加 1 而键的版本不变", position: 1}
    do: ["put y 2"]
    wait: "calm"
    say: {en: "We wrote y = 2 again. Every put counts as a change, whatever value it writes.", zh_CN: "我们又写了一次 y = 2。不管写的是什么值，每次写入都算一次变更。"}
    show: {layers: ["chart", "versions"], accent: "versions"}
  - ask: {en: "What does a request do to the revision if it deletes a key that doesn’t exist?", zh_CN: "一个请求删除了并不存在的键。修订版本会怎样？"}
    choices:
      - {en: "It stays the same, as nothing changed.", zh_CN: "保持不变，因为什么也没有改变。", right: true}
      - {en: "It goes up, as the log has a new entry.", zh_CN: "加 1，因为日志多了一个条目。"}
      - {en: "It goes up, as a tombstone is added.", zh_CN: "加 1，因为多了一个墓碑。"}
    say:
      en: "The revision goes up once for each request or transaction that writes or deletes a key."
      zh_CN: "请求或事务真的写入或删除了键，修订版本才加 1。"
  - ask: {en: "Do all nodes assign the same revision to the same change?", zh_CN: "各个节点给同一次变更的修订版本相同吗？"}
    choices:
      - {en: "Yes, they apply the same log in order.", zh_CN: "相同，它们按顺序应用同一份日志。", right: true}
      - {en: "No, each counts the requests it receives.", zh_CN: "不同，各自只数自己收到的请求。"}
      - {en: "Yes, they keep their clocks synchronized.", zh_CN: "相同，它们的时钟保持同步。", position: 1}
    say: {en: "All nodes assign the same revisions, so a client can compare revisions that come from different nodes.", zh_CN: "各节点分配的修订版本一致，所以客户端可以比较来自不同节点的修订版本。"}
    show: {layers: ["chart"]}
plan:
  - {minutes: 3, en: "Who here uses version control? How useful would it be without the history?", zh_CN: "谁用过版本控制？如果没有旧版本，它会是什么样？"}
  - {minutes: 8, en: "Run the lesson. Let a student type the commands.", zh_CN: "上这一课，请一名学生输入命令。"}
  - {minutes: 10, en: "In the Keys tab, drag the slider back through the revisions.", zh_CN: "在“键”标签页里往回拖动滑块，逐个查看修订版本。"}
misconceptions:
  - wrong: {en: "Each key has its own revision counter.", zh_CN: "修订版本是某个键的编号。"}
    right: {en: "The revision counter belongs to the whole store. The per-key counter is called the version.", zh_CN: "修订版本属于整个存储。每个键自己的计数叫版本（version）。"}
