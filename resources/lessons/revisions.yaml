place: 5.1
number: 15
title: {en: "Revisions: nothing is overwritten", zh_CN: "修订版本：旧值不会被覆盖"}
about:
  en: "The store keeps every version of a key, each tagged with an ever-increasing revision number. What does that number count?"
  zh_CN: "键的每个版本都会保存，并带着一个只增不减的编号：修订版本（revision）。这个编号是怎样计数的？"
minutes: 7
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {picture: "store", layers: ["chart"], accent: "chart"}
  - first: {en: "A client writes x = a to the empty store.", zh_CN: "一个客户端向空的存储写入 x = a。"}
    do: ["put x a"]
    wait: "calm and revision == 2"
    say:
      en: "x = a is the first change. An empty store starts at revision 1, so this write creates revision 2."
      zh_CN: "x = a 是第一次变更。空的存储处于修订版本（revision）1，所以这次写入产生了修订版本 2。"
    header: [revision]
    term: {en: "revision", zh_CN: "修订版本"}
    point: ["key x = a"]
  - remember: {then: "revision"}
    ask: {en: "A client writes x = b and then y = 1. What will the store’s revision be?", zh_CN: "客户端先写入 x = b，再写入 y = 1。存储的修订版本会是多少？"}
    choices:
      - {en: "{then + 1}, because each key has its own counter.", zh_CN: "{then + 1}，因为每个键各有一个计数器。", right: "revision == then + 1"}
      - {en: "{then + 2}, because all keys share one counter.", zh_CN: "{then + 2}，因为所有键共用一个计数器。", right: "revision == then + 2", expected: true}
      - {en: "{then + 1}, because only a new key is counted.", zh_CN: "{then + 1}，因为只有新建的键才计数。", position: 1}
    do: ["put x b", "put y 1"]
    wait: "calm and revision > then + 1"
    say:
      en: "It’s {revision}. The revision is a single counter for the whole store, like the page numbers in a diary."
      zh_CN: "是 {revision}。修订版本是整个存储共用的计数器，每次变更加 1，就像日记的页码。"
    point: ["key y = 1"]
  - ask: {en: "x used to be “a” and is now “b”. Can a client still read the old value?", zh_CN: "x 以前是 a，现在是 b。客户端还能读到 a 吗？"}
    choices:
      - {en: "No, the new value has replaced it.", zh_CN: "不能，新值已经覆盖了它。", right: "seen == 'b'"}
      - {en: "Yes, by reading at revision {then}.", zh_CN: "能，指定修订版本 {then} 就行。", right: "seen == 'a'", expected: true}
      - {en: "Yes, by reading from a follower.", zh_CN: "能，改从跟随者读取就行。"}
    do: ["at {leader} get x --revision {then} as seen"]
    wait: "seen == 'a'"
    say:
      en: "The read at revision {then} returns “{seen}”. Every version of a key (v1, v2 and so on) is kept until the store is compacted."
      zh_CN: "键的每个版本（version）都会保留到存储被压缩为止，图中记作 v1、v2。所以在修订版本 {then} 读到的是 {seen}。"
    term: {en: "version", zh_CN: "版本"}
    show: {layers: ["chart", "versions", "read"], accent: "read", pending: "get x --rev={then}", select: "{leader}"}
    point: ["key x = a", "layer read"]
  - remember: {before: "revision"}
    ask: {en: "One transaction writes x and y. How much does the revision increase?", zh_CN: "一个事务同时写入 x 和 y。修订版本会增加多少？"}
    choices:
      - {en: "By one, for the whole transaction.", zh_CN: "增加 1，整个事务算一次。", right: "revision == before + 1", expected: true}
      - {en: "By two, one for each of the keys.", zh_CN: "增加 2，每个键各算一次。", right: "revision == before + 2"}
      - {en: "By three, for two writes and a commit.", zh_CN: "增加 3，提交也算一次。", position: 2}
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
      en: "Delete x in the “Keys” tab, and watch what happens to its history."
      zh_CN: "在“键”标签页中删除 x，看看它的历史有什么变化。"
    hints:
      - {en: "You deleted y, but the task is to delete only x. Write y = 2 again, and make sure that x is deleted.", zh_CN: "y 被删掉了，而任务是只删除 x。请重新写入 y = 2，并确保 x 已删除。", when: "leader != '' and not exists(leader, 'y')"}
      - {when: "mod_revision(leader, 'x') > mark", en: "You changed the value of x, but the key still exists. Select x, then choose “Delete”.", zh_CN: "x 的值变了，但这个键还在。请选中 x，再选择“删除”。"}
      - {en: "Select x in the “Keys” tab, then choose “Delete”.", zh_CN: "在“键”标签页中选中 x，再选择“删除”。"}
    solution: ["del x"]
    mistakes:
      - ["del y"]
      - ["del y", "del x"]
      - ["put x gone"]
    wait: "leader != '' and deleted(leader, 'x') > 0 and exists(leader, 'y')"
    say:
      en: "A delete is a change too. It adds a tombstone at revision {deleted(leader, 'x')}, and you can still read the earlier values of x."
      zh_CN: "删除也是一次变更：它在修订版本 {deleted(leader, 'x')} 留下一个墓碑（tombstone）。x 以前的值仍然可以读到。"
    term: {en: "tombstone", zh_CN: "墓碑"}
    show: {tab: "keys", layers: ["chart"], accent: "chart", keys: ["x"]}
    point: ["key x deleted"]
  - say:
      en: "The life of a key, from its first write to its tombstone, is called a generation."
      zh_CN: "一个键从第一次写入到留下墓碑，这段历史叫做一代（generation）。"
    term: {en: "generation", zh_CN: "generation"}
    show: {layers: ["chart", "generations"], accent: "generations", keys: []}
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
  - ask: {en: "A key is deleted and then written again. What is its version now?", zh_CN: "一个键被删除后又重新写入。这时它的版本是多少？"}
    choices:
      - {en: "The same as for a brand-new key.", zh_CN: "和全新的键一样。", right: true}
      - {en: "One higher than before the delete.", zh_CN: "比删除之前多 1。", position: 1}
      - {en: "The same as the store’s revision.", zh_CN: "和存储的修订版本一样。", position: 1}
    do: ["at {leader} del x", "put x d"]
    wait: "calm and version(leader, 'x') == 1"
    say: {en: "x = d is version 1 of a new generation. The version counts the writes to a key since it was last created.", zh_CN: "x = d 是新一代的版本 1。版本（version）记录的是键最近一次创建以来的写入次数。"}
    show: {layers: ["chart", "versions", "generations"], accent: "versions"}
  - ask: {en: "Do all nodes assign the same revision to the same change?", zh_CN: "各个节点给同一次变更的修订版本相同吗？"}
    choices:
      - {en: "Yes, they apply the same log in order.", zh_CN: "相同，它们按顺序应用同一份日志。", right: true}
      - {en: "No, each counts the requests it receives.", zh_CN: "不同，各自只数自己收到的请求。"}
      - {en: "Yes, they keep their clocks synchronized.", zh_CN: "相同，它们的时钟保持同步。", position: 1}
    say: {en: "All nodes assign the same revisions, so a client can compare revisions that come from different nodes.", zh_CN: "各节点分配的修订版本一致，所以客户端可以比较来自不同节点的修订版本。"}
    show: {layers: ["chart"]}
plan:
  - {minutes: 5, en: "Who here uses version control? How useful would it be without the history?", zh_CN: "谁用过版本控制？如果没有旧版本，它会是什么样？"}
  - {minutes: 20, en: "Run the lesson with etcdctl open in a terminal alongside it.", zh_CN: "上这一课，旁边的终端里打开 etcdctl。"}
  - {minutes: 10, en: "In the Keys tab, drag the slider back through the revisions.", zh_CN: "在“键”标签页里往回拖动滑块，逐个查看修订版本。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Each key has its own revision counter.", zh_CN: "修订版本是某个键的编号。"}
    right: {en: "The revision counter belongs to the whole store. The per-key counter is called the version.", zh_CN: "修订版本属于整个存储。每个键自己的计数叫版本（version）。"}
