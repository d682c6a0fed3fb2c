place: 5.2
number: 16
title: {en: "Compaction and defragmentation", zh_CN: "压缩与碎片整理"}
about:
  en: "Old versions fill up the disk. Compaction removes them, but it takes a separate step, defragmentation, to release the space."
  zh_CN: "旧版本会占满磁盘。压缩（compaction）负责删掉旧版本，碎片整理才把空间还给磁盘：这是两回事。"
minutes: 8
cluster: {nodes: 1}
steps:
  - wait: "calm"
  - first: {en: "A client writes 200 keys, three times each.", zh_CN: "一个客户端写入 200 个键，每个写三次。"}
    do: ["at n1 fill data/ 200 10000", "at n1 fill data/ 200 10000", "at n1 fill data/ 200 10000", "at n1 size as full"]
    say:
      en: "The 600 versions of these 200 keys take up {full / 1024} KiB on disk."
      zh_CN: "这 200 个键的 600 个版本，在磁盘上占 {full / 1024} KiB。"
    show: {tab: "storage"}
  - ask: {en: "Compaction removes all the old versions. How big is the file afterward?", zh_CN: "压缩会删掉所有旧版本。删完之后，文件有多大？"}
    choices:
      - {en: "A third of its previous size", zh_CN: "原来的三分之一", right: "size_now * 2 < full"}
      - {en: "The same size as before", zh_CN: "和以前一样大", right: "size_now * 2 >= full"}
    do: ["compact", "at n1 size as size_now", "at n1 used as used_now"]
    wait: "compacted(n1) > 1"
    say:
      en: "The file didn’t shrink. It is {size_now / 1024} KiB, but only {used_now / 1024} KiB of that is in use."
      zh_CN: "文件没有变小：有 {size_now / 1024} KiB，其中只有 {used_now / 1024} KiB 在使用。"
    term: {en: "in use", zh_CN: "在使用"}
  - first: {en: "A client tries to read a key at revision 2.", zh_CN: "一个客户端要读一个键在修订版本（revision）2 的值。"}
    do: [{refused: "at n1 get data/1 --revision 2 as never"}]
    say:
      en: "The read fails. Once a revision has been compacted, it can no longer be read."
      zh_CN: "读取被拒绝了：压缩掉的内容再也读不到。"
    term: {en: "compacted", zh_CN: "压缩"}
  - ask: {en: "What happens to the free pages in the file?", zh_CN: "文件里的空闲页会怎样？"}
    choices:
      - {en: "They are wasted.", zh_CN: "白白浪费了。", right: "size_more * 4 > size_now * 5"}
      - {en: "They are reused, so the file doesn’t have to grow.", zh_CN: "放新数据：文件不必变大。", right: "size_more * 4 <= size_now * 5"}
    do: ["at n1 fill more/ 100 10000", "at n1 size as size_more"]
    say:
      en: "After 100 more keys, the file is {size_more / 1024} KiB. The new data went into free pages."
      zh_CN: "又写了 100 个键，文件是 {size_more / 1024} KiB：它们用了空闲页。"
    term: {en: "free pages", zh_CN: "空闲页"}
  - task:
      en: "Compact up to the current revision, then release the free space to the file system."
      zh_CN: "先压缩到当前的修订版本，再把空闲的空间还给磁盘。"
    hints:
      - {en: "In the “Storage” tab, use “Compact…” and then “Defragment”.", zh_CN: "“存储”标签页里有“压缩…”和“整理碎片”。"}
    solution: ["compact", "defragment n1"]
    wait: "compacted(n1) > 601"
  - do: ["defragment n1", "at n1 size as small"]
    say:
      en: "Defragmentation copied the live data into a new file, which is only {small / 1024} KiB."
      zh_CN: "碎片整理把在用的内容写进一个新文件：{small / 1024} KiB。"
    term: {en: "Defragmentation", zh_CN: "碎片整理"}
review:
  - ask: {en: "Does compaction remove the latest version of a key?", zh_CN: "压缩会删除键的最新版本吗？"}
    choices:
      - {en: "No, unless the key was deleted.", zh_CN: "不会，除非这个键已被删除。", right: true}
      - {en: "Yes.", zh_CN: "会"}
    say: {en: "Compaction keeps every version that is still visible at the compaction revision or later.", zh_CN: "在压缩到的修订版本及以后能读到的内容都会保留。"}
  - ask: {en: "Does defragmenting one node defragment them all?", zh_CN: "整理一次碎片，是不是所有节点都整理好了？"}
    choices:
      - {en: "Yes, defragmentation is replicated through the log.", zh_CN: "是，它会写入日志。"}
      - {en: "No, each node has its own file.", zh_CN: "不是：每个节点的文件是自己的。", right: true}
    say: {en: "Compaction is replicated through the log, but defragmentation is done on each node separately.", zh_CN: "压缩通过日志复制到所有节点；碎片整理要逐个节点进行。"}
  - ask: {en: "Why not defragment all the nodes at once?", zh_CN: "为什么不同时整理所有节点？"}
    choices:
      - {en: "A node can’t serve requests while it defragments.", zh_CN: "节点在整理时不应答请求。", right: true}
      - {en: "It would lose data.", zh_CN: "会丢失数据。"}
    say: {en: "Defragment one node at a time, and do the leader last.", zh_CN: "一个接一个，领导者放在最后。"}
plan:
  - {minutes: 5, en: "Ask the class what happens to the space when you delete a file from a full disk.", zh_CN: "从满的磁盘上删除一个文件：空间到哪里去了？"}
  - {minutes: 20, en: "Run the lesson. Write the four file sizes on the board.", zh_CN: "上这一课；把四个大小写在黑板上。"}
  - {minutes: 10, en: "Plan a maintenance schedule for a cluster. How often should each step run, and in what order?", zh_CN: "为集群制订维护计划：多久一次，按什么顺序？"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Compaction makes the file smaller.", zh_CN: "压缩会让文件变小。"}
    right: {en: "Compaction frees pages inside the file. Only defragmentation shrinks the file itself.", zh_CN: "它只在文件内部腾出空闲页。只有碎片整理才让文件变小。"}
