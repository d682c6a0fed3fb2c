title: {en: "Compaction and defragmentation", zh_CN: "压缩与碎片整理"}
about:
  en: "Old versions fill up the disk. How do you get rid of them, and when does the file shrink?"
  zh_CN: "旧版本会占满磁盘。怎样清除它们？文件什么时候才会变小？"
minutes: 10
cluster: {nodes: 1}
steps:
  - wait: "calm"
    show: {picture: "store", layers: ["chart"], select: "n1"}
  - first: {en: "A client writes x three times and y twice.", zh_CN: "接下来，一个客户端将写三次 x，写两次 y。"}
    do: ["put x a", "put y 1", "put x b", "put y 2", "put x c", "stall compaction n1"]
    wait: "calm and revision == 6"
    say:
      en: "The store has only two keys, but its database file, the backend, holds five rows. Every write adds another."
      zh_CN: "存储里只有两个键，数据库文件（后端）里却有五行。每写一次，就多一行。"
    show: {layers: ["chart", "backend"], accent: "backend"}
    point: ["layer backend"]
  - task:
      en: "Discard the history before revision 5. Type in the Console:\netcdctl compaction 5"
      zh_CN: "清除修订版本 5 之前的历史。在控制台输入：\netcdctl compaction 5"
    type: "etcdctl compaction 5"
    solution: ["at n1 compact 5"]
    done: "compacted(n1) == 5"
    wait: "compacted(n1) == 5 and purged(n1) < 5"
    say:
      en: "A compaction first sets a boundary, here at revision 5. We’ve stalled it at that point, so all five rows are still on disk."
      zh_CN: "压缩（compaction）先划出一条边界，这里是修订版本 5。我们让它暂停在这一步，所以五行都还在磁盘上。"
    header: [revision]
    term: {en: "compaction", zh_CN: "压缩"}
    show: {layers: ["chart", "compaction", "backend"], accent: "compaction"}
    point: ["layer compaction", "layer backend"]
  - task:
      en: "x = a is still on disk. Can you read it? Type in the Console:\netcdctl get x --rev=2"
      zh_CN: "x = a 还在磁盘上。还能读到它吗？在控制台输入：\netcdctl get x --rev=2"
    type: "etcdctl get x --rev=2"
    solution: [{refused: "at n1 get x --revision 2 as never"}]
    done: "read_revision(n1, 'x') == 2"
    say:
      en: "The read fails, even though x = a hasn’t been removed yet. Revisions before the boundary count as compacted right away."
      zh_CN: "x = a 还没有清除，读取却失败了。边界一旦划定，在它之前的修订版本就算已压缩。"
    show: {layers: ["chart", "read"], accent: "read"}
    point: ["layer read"]
  - ask: {en: "We let the compaction at revision 5 finish. How many of the five rows will be left?", zh_CN: "让压缩到修订版本 5 的操作继续完成。五行里会剩下几行？"}
    pick: number
    choices:
      - {value: "1"}
      - {value: "2"}
      - {value: "3", right: "purged(n1) == 5", expected: true}
      - {value: "4"}
    do: ["unstall n1"]
    wait: "purged(n1) == 5"
    say:
      en: "x = a and y = 1 are gone. x = b and y = 2 stay, because a read at revision 5 needs them, and x = c is newer."
      zh_CN: "x = a 和 y = 1 被清除了。在修订版本 5 读取还要用到 x = b 和 y = 2，x = c 又在它之后，所以它们都留下了。"
    show: {layers: ["chart", "compaction"], accent: "compaction"}
    point: ["key x = b", "layer compaction"]
  - first: {en: "Now a client writes 200 large keys, three times each.", zh_CN: "现在，一个客户端写入 200 个很大的键，每个写三次。"}
    do: ["at n1 fill data/ 200 10000", "at n1 fill data/ 200 10000", "at n1 fill data/ 200 10000"]
    wait: "calm and saved(n1) == applied(n1)"
    say:
      en: "After three rounds of 200 writes, the store is at revision {revision}. The file has grown to hold every version, not only the latest."
      zh_CN: "三轮各 200 次写入之后，存储到了修订版本 {revision}。文件变大了，因为它保存每一个版本，而不只是最新的。"
    show: {layers: ["size"], accent: "size"}
    point: ["layer size", "client Alice"]
  - remember: {full: "db_size(n1)", top: "revision"}
    ask: {en: "We compact away all the old versions. How big is the file afterward?", zh_CN: "再压缩一次，清除所有旧版本。之后文件有多大？"}
    choices:
      - {en: "About a third of its old size", zh_CN: "大约是原来的三分之一", right: "db_size(n1) * 2 < full"}
      - {en: "About the same size as before", zh_CN: "大约和原来一样大", right: "db_size(n1) * 2 >= full", expected: true}
      - {en: "About the size of an empty store", zh_CN: "大约和空的存储一样大", position: 2}
    do: ["compact"]
    wait: "purged(n1) >= top and db_used(n1) * 2 < full"
    say:
      en: "The file didn’t shrink. Only about a third of it is in use, and the rest has become free pages."
      zh_CN: "文件没有变小。只有大约三分之一还在使用，其余都成了空闲页。"
    term: {en: "free pages", zh_CN: "空闲页"}
    point: ["layer size"]
  - remember: {before: "db_size(n1)"}
    ask: {en: "A client updates 100 of the keys. What happens to the free pages?", zh_CN: "一个客户端更新其中 100 个键。空闲页会怎样？"}
    choices:
      - {en: "They stay empty, and the file grows.", zh_CN: "仍然空着，文件继续变大。", right: "db_size(n1) * 10 > before * 11"}
      - {en: "They are reused, and the file keeps its size.", zh_CN: "被重新使用，文件大小基本不变。", right: "db_size(n1) * 10 <= before * 11", expected: true}
      - {en: "They are released, and the file shrinks.", zh_CN: "还给文件系统，文件随之变小。", position: 2}
    do: ["at n1 fill data/ 100 10000"]
    wait: "calm and saved(n1) == applied(n1)"
    say:
      en: "The 100 new versions went into free pages, so more of the file is in use, while its size is about the same."
      zh_CN: "100 个新版本写进了空闲页，所以使用中的部分变多了，文件大小却基本没变。"
    point: ["layer size", "client Alice"]
  - remember: {mark: "revision"}
    task:
      en: "Shrink the file as far as it will go, without deleting any key. The “Storage” tab has what you need."
      zh_CN: "不删除任何键，把文件缩到最小。需要的操作都在“空间”标签页里。"
    hints:
      - {when: "purged(n1) < mark and db_size(n1) * 10 < before * 9", en: "That released the free pages, but old versions still take up space. Choose “Compact…”, and defragment again.", zh_CN: "空闲页释放了，但旧版本还占着空间。请选择“压缩…”，然后再整理一次碎片。"}
      - {en: "The compaction freed pages, and a defragmentation releases them. Click n1 under “Defragment one node at a time”.", zh_CN: "压缩腾出了空闲页，整理碎片才会释放它们。请点击“逐个节点整理碎片”下面的 n1。", when: "purged(n1) >= mark"}
      - {en: "Start with “Compact…”, which removes the old versions.", zh_CN: "先选择“压缩…”，清除旧版本。"}
    solution: ["compact", "defragment n1"]
    mistakes:
      - ["compact"]
      - ["defragment n1", "compact"]
    wait: "purged(n1) >= mark and db_size(n1) * 12 < full * 5"
    show: {tab: "storage", layers: ["size"], accent: "size"}
  - say:
      en: "Defragmentation copied the data in use to a new, smaller file, and released the rest of the space to the file system."
      zh_CN: "碎片整理（defragmentation）把使用中的数据复制到一个更小的新文件，其余的空间还给了文件系统。"
    term: {en: "Defragmentation", zh_CN: "碎片整理"}
    show: {layers: ["size"]}
    point: ["layer size"]
review:
  - ask: {en: "Does compaction remove the latest version of a key?", zh_CN: "压缩会删除键的最新版本吗？"}
    choices:
      - {en: "No, unless the key has been deleted.", zh_CN: "不会，除非这个键已被删除。", right: true}
      - {en: "Yes, if it is older than the boundary.", zh_CN: "会，如果它早于压缩的边界。"}
      - {en: "Yes, if no one has read it recently.", zh_CN: "会，如果最近没有人读过它。"}
    say: {en: "Compaction keeps every version that is still visible at the compaction revision or later.", zh_CN: "压缩只清除旧版本，在压缩点及之后仍能读到的值都会保留。"}
  - ask: {en: "Does defragmenting one node defragment them all?", zh_CN: "整理一次碎片，是不是所有节点都整理好了？"}
    choices:
      - {en: "Yes, it is replicated through the log.", zh_CN: "是，它会通过日志复制过去。"}
      - {en: "No, each node rewrites its own file.", zh_CN: "不是，每个节点要整理自己的文件。", right: true}
      - {en: "Yes, as long as that node is the leader.", zh_CN: "是，只要整理的是领导者。", position: 1}
    say: {en: "Compaction is replicated through the log, but defragmentation is done on each node separately.", zh_CN: "压缩通过日志复制到所有节点；碎片整理要逐个节点进行。"}
  - ask: {en: "Why not defragment all the nodes at once?", zh_CN: "为什么不能同时整理所有节点？"}
    choices:
      - {en: "They would all stop serving requests.", zh_CN: "它们会同时停止应答请求。", right: true}
      - {en: "They would all lose their old versions.", zh_CN: "它们会同时丢掉键的旧版本。"}
      - {en: "Their revisions might no longer match.", zh_CN: "它们的修订版本可能会不一致。", position: 1}
    say: {en: "Defragment one node at a time, and do the leader last.", zh_CN: "应逐个节点整理碎片，最后整理领导者。"}
plan:
  - {minutes: 3, en: "Ask the class what happens to the space when you delete a file from a full disk.", zh_CN: "从满的磁盘上删除一个文件：空间到哪里去了？"}
  - {minutes: 10, en: "Run the lesson. Write the file size and the size in use on the board at each step.", zh_CN: "上这一课，把每一步的文件大小和使用量写在黑板上。"}
  - {minutes: 10, en: "Plan a maintenance schedule for a cluster. How often should each step run, and in what order?", zh_CN: "为集群制订维护计划：多久一次，按什么顺序？"}
misconceptions:
  - wrong: {en: "Compaction makes the file smaller.", zh_CN: "压缩会让文件变小。"}
    right: {en: "Compaction frees pages inside the file. Only defragmentation shrinks the file itself.", zh_CN: "它只在文件内部腾出空闲页。只有碎片整理才让文件变小。"}
