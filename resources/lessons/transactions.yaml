place: 5.4
number: 19
title: {en: "Transactions", zh_CN: "事务"}
about:
  en: "Two clients update the same key, and one update is lost. A conditional write prevents this."
  zh_CN: "两个客户端修改同一个键，其中一个修改丢了。加一个条件就能避免。"
minutes: 7
looks: cells
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {disc: "term"}
  - first: {en: "There are ten tickets left. Alice and Bob both check the count.", zh_CN: "还剩十张票。Alice 和 Bob 都去查看余票。"}
    do: ["put tickets 10", "at {leader} get tickets --client Alice as alice", "at {leader} get tickets --client Bob as bob"]
    wait: "alice == '10' and bob == '10'"
    say:
      en: "They both read {alice}, and each wants to sell one ticket."
      zh_CN: "两人都读到 {alice}，都想卖出一张。"
    point: ["client Alice", "client Bob"]
  - ask: {en: "Each subtracts one and writes the result. What is the final count?", zh_CN: "两人各自把读到的数减一，再先后写回。最后存储里是几张票？"}
    choices:
      - {en: "8, because both sales count.", zh_CN: "8 张，因为两次卖票都记上了。", right: "left_over == '8'"}
      - {en: "9, because one sale is overwritten.", zh_CN: "9 张，因为漏记了一次卖票。", right: "left_over == '9'", expected: true}
      - {en: "9, because Bob’s write is rejected.", zh_CN: "9 张，因为 Bob 的写入被拒绝了。"}
    do: ["at {leader} put tickets 9 --client Alice", "at {leader} put tickets 9 --client Bob", "at {leader} get tickets --client Carol as left_over"]
    wait: "calm and mod_revision(leader, 'tickets') == 4"
    say:
      en: "The count is {left_over}, but two tickets were sold. This is a lost update: Bob’s write at revision 4 overwrote Alice’s at revision 3."
      zh_CN: "卖出了两张，余票却是 {left_over}。这就是丢失更新：Bob 在修订版本（revision）4 的写入，覆盖了 Alice 在修订版本 3 的写入。"
    header: [revision]
    term: {en: "lost update", zh_CN: "丢失更新"}
    show: {picture: "store", layers: ["chart"], accent: "chart", select: "{leader}"}
    point: ["key tickets = 9", "client Alice", "client Bob"]
  - remember: {then: "revision"}
    do: ["at {leader} get tickets --client Alice as alice", "at {leader} get tickets --client Bob as bob"]
    say:
      en: "For the next sale, both read {alice}. Each will use a compare-and-swap: write 8, but only if tickets was last modified at revision {then}."
      zh_CN: "再卖票时，两人都读到 {alice}，并准备改用比较并交换（CAS）：仅当 tickets 的最后一次修改仍在修订版本 {then}，才写入 8。"
    term: {en: "compare-and-swap", zh_CN: "比较并交换"}
    show: {picture: "ring"}
    point: ["client Alice", "client Bob"]
  - ask: {en: "Alice’s compare-and-swap arrives first. What happens to Bob’s?", zh_CN: "Alice 的请求先到。Bob 的写入会怎样？"}
    choices:
      - {en: "It succeeds and also writes 8.", zh_CN: "会成功，同样写入 8。", right: "his == 1"}
      - {en: "It fails and writes nothing.", zh_CN: "会失败，什么也不写入。", right: "his == 0", expected: true}
      - {en: "It is retried and writes 7.", zh_CN: "会自动重试，写入 7。", position: 1}
    do: ["at {leader} txn tickets=8 if tickets@{then} --client Alice as hers", "at {leader} txn tickets=8 if tickets@{then} --client Bob as his"]
    wait: "calm and hers == 1"
    say:
      en: "Alice’s transaction succeeds and Bob’s writes nothing. The compare and the write are one atomic step, so nothing can come between them."
      zh_CN: "Alice 的事务（transaction）成功了，Bob 的什么也没写。比较和写入是一个原子操作，中间插不进别的操作。"
    term: {en: "transaction", zh_CN: "事务"}
    show: {picture: "store", layers: ["chart", "transactions"], accent: "transactions", pending: "if mod(tickets) = {then} then put tickets = 8", select: "{leader}"}
    point: ["client Alice", "client Bob"]
  - remember: {fresh: "revision"}
    first: {en: "Bob sent his request only once and it was rejected, so he has sold nothing. He rereads the count and tries again, adding a receipt, bob = 1.", zh_CN: "Bob 的请求只发过一次，而且被拒绝了，所以票肯定没卖出。他重新读取余票再试，同时写下收据 bob = 1。"}
    do: ["at {leader} get tickets --client Bob as seen", "at {leader} txn tickets=7 bob=1 if tickets@{fresh} --client Bob as again"]
    wait: "calm and revision > fresh and again == 1 and mod_revision(leader, 'bob') == mod_revision(leader, 'tickets')"
    say:
      en: "Bob read {seen}, and now his compare succeeds. The receipt is written with the sale, so it proves the sale even if the response is lost."
      zh_CN: "Bob 读到 {seen}，这次比较成功了。余票和收据由一个事务同时写入，所以即使应答丢失，收据也能证明票已卖出。"
    show: {select: "{leader}"}
    point: ["key tickets = 7", "key bob", "client Bob"]
  - remember: {read_at: "revision"}
    first: {en: "Now you play Alice. You read 7 and try to sell a ticket, but Bob is faster.", zh_CN: "现在你来扮演 Alice。你读到 7，想卖出一张，但 Bob 抢先了。"}
    do:
      - "at {leader} get tickets --client Alice as alice"
      - "at {leader} txn tickets=6 if tickets@{read_at} --client Bob as his"
      - "at {leader} txn tickets=6 if tickets@{read_at} --client Alice as hers"
    wait: "calm and his == 1 and hers == 0"
    say:
      en: "Your compare failed, because Bob changed tickets after you read it. Your sale has not been counted."
      zh_CN: "你的比较失败了，因为在你读取之后，Bob 修改了 tickets。你卖的这张还没有记上。"
    show: {picture: "ring"}
    point: ["client Alice", "client Bob"]
  - remember: {mark: "revision"}
    task:
      en: "Retry your sale: read tickets in the “Keys” tab, and use “Edit” to subtract one. It saves with a compare-and-swap."
      zh_CN: "重试一次：在“键”标签页中读取 tickets，用“编辑”把它减一。保存时会使用比较并交换。"
    hints:
      - {when: "revision > mark and not swapped(leader, 'tickets') and changed(leader, 'tickets') > mark", en: "A plain put could overwrite another sale. Use “Edit” to set tickets to 6, and then to 5.", zh_CN: "普通的写入可能覆盖别人卖出的票。请用“编辑”先把 tickets 改为 6，再改为 5。"}
      - {when: "changed(leader, 'tickets') > mark", en: "Bob left 6 tickets, so your sale should leave 5.", zh_CN: "Bob 卖完还剩 6 张，所以你卖完应该剩 5 张。"}
      - {en: "Bob left 6 tickets. Select tickets, choose “Edit” and save 5.", zh_CN: "Bob 卖完还剩 6 张。选中 tickets，选择“编辑”，保存为 5。"}
    solution: ["at {leader} txn tickets=5 if tickets@{mod_revision(leader, 'tickets')} --client Alice as retried"]
    mistakes:
      - ["put tickets 5", "at {leader} txn tickets=5 if tickets@{read_at} as failed"]
      - ["at {leader} txn tickets=6 if tickets@{mark} as miscounted"]
    wait: "calm and value(leader, 'tickets') == '5' and swapped(leader, 'tickets')"
    say:
      en: "This time the compare succeeded, and the count is 5. Both Bob’s sale and yours are counted."
      zh_CN: "这次比较成功了，余票是 5。Bob 和你卖出的票都记上了。"
    show: {picture: store, tab: keys, layers: [chart, transactions], accent: chart, keys: [tickets]}
    point: ["key tickets = 5"]
review:
  - ask: {en: "The leader crashes during a transaction that writes three keys. What could end up in the store?", zh_CN: "事务写三个键时领导者宕机了。存储里可能是什么？"}
    choices:
      - {en: "Either all three changes or none of them", zh_CN: "所有键都变了或者都没变", right: true}
      - {en: "The changes that were made before the crash", zh_CN: "宕机之前写到的那些键变了"}
      - {en: "Different changes on different nodes for good", zh_CN: "各节点上变了的键永远不同", position: 2}
    say: {en: "A transaction is a single log entry, so it is applied completely or not at all.", zh_CN: "事务是日志里的一个条目，所以要么全部生效，要么都不生效。"}
  - ask: {en: "Every write has a revision above 0. What does comparing a key’s mod revision with 0 check?", zh_CN: "每次写入的修订版本都大于 0。那么在条件里把键的 mod revision 和 0 比较，是在检查什么？"}
    choices:
      - {en: "That the key doesn’t exist yet", zh_CN: "这个键还不存在", right: true}
      - {en: "That the key has an empty value", zh_CN: "这个键的值是空的"}
      - {en: "That the key was written just once", zh_CN: "这个键只写过一次", position: 1}
    say: {en: "This lets exactly one of many clients create a key, which is the basis for a lock.", zh_CN: "于是很多客户端里只有一个能创建这个键：这是实现锁的基础。"}
  - ask: {en: "With compare-and-swap, can a client do without a lock between its read and its write?", zh_CN: "使用比较并交换时，客户端在读取和写入之间可以不加锁吗？"}
    choices:
      - {en: "Yes, the compare detects any change in between.", zh_CN: "可以，比较能发现其间发生的修改。", right: true}
      - {en: "No, another write could slip in unnoticed.", zh_CN: "不可以，别的写入可能悄悄插进来。"}
      - {en: "No, a compare works only under a lock.", zh_CN: "不可以，持有锁时比较才有效。", position: 2}
    say: {en: "This is optimistic concurrency control. But a resent request fails its compare if the first one succeeded, so check the receipt first.", zh_CN: "这叫做乐观并发控制。但如果第一次请求已经成功，重发的请求也会比较失败，所以重新开始之前要先查收据。"}
    replay: 5
plan:
  - {minutes: 5, en: "Have two students update the same number on the board, closing their eyes between reading the number and writing the new one.", zh_CN: "两名学生修改黑板上的同一个数字，读和写之间闭上眼睛。"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Write the same transaction with etcdctl txn.", zh_CN: "用 etcdctl txn 写出同样的操作。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Consensus alone prevents lost updates.", zh_CN: "有了共识就不会丢失更新。"}
    right: {en: "Consensus only puts writes in order. You need a condition to check that a write is still valid when it is applied.", zh_CN: "共识只给写入排顺序。一次写入能否跟在另一次之后，要由条件来决定。"}
