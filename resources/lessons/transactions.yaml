place: 5.4
number: 19
title: {en: "Transactions", zh_CN: "事务"}
about:
  en: "Two clients update the same key, and one update is lost. A conditional write prevents this."
  zh_CN: "两个客户端修改同一个键，其中一个修改丢了。加一个条件就能避免。"
minutes: 7
cluster: {nodes: 3}
steps:
  - wait: "calm"
  - first: {en: "There are ten tickets left. Alice and Bob both check the count.", zh_CN: "还剩十张票。Alice 和 Bob 都去看还有几张。"}
    do: ["put tickets 10", "at {leader} get tickets as alice", "at {leader} get tickets as bob"]
    say:
      en: "They both read {alice}, and each wants to sell one ticket."
      zh_CN: "两人都读到 {alice}，都想卖出一张。"
  - ask: {en: "Alice subtracts one and writes the result, and then Bob does the same. What count ends up in the store?", zh_CN: "两人先后写入自己算出的结果。存储里是几张票？"}
    choices:
      - {en: "8", zh_CN: "8", right: "left_over == '8'"}
      - {en: "9, because one sale is lost", zh_CN: "9：丢了一次销售。", right: "left_over == '9'"}
    do: ["put tickets 9", "put tickets 9", "at {leader} get tickets as left_over"]
    say:
      en: "The count is {left_over}, but two tickets were sold. This is a lost update: Bob’s write overwrote Alice’s."
      zh_CN: "是 {left_over}，但卖出了两张：这是丢失更新。Bob 的写入覆盖了 Alice 的。"
    term: {en: "lost update", zh_CN: "丢失更新"}
  - remember: {then: "revision"}
    say:
      en: "They try again with a compare-and-swap: write 8, but only if tickets hasn’t changed since revision {then}."
      zh_CN: "两人再试一次，这次用比较并交换（CAS）：写入 8，但仅当 tickets 在修订版本（revision）{then} 之后没有变过。"
    term: {en: "compare-and-swap", zh_CN: "比较并交换"}
  - ask: {en: "Alice goes first, and Bob follows with the same condition. What happens to his write?", zh_CN: "Alice 在先，然后 Bob 带着同样的条件到来。他的写入会怎样？"}
    choices:
      - {en: "It succeeds too.", zh_CN: "也会执行。", right: "his == 1"}
      - {en: "Nothing is written, because his condition fails.", zh_CN: "什么也不写：他的条件不成立。", right: "his == 0"}
    do: ["at {leader} txn tickets=8 if tickets@{then} as hers", "at {leader} txn tickets=8 if tickets@{then} as his"]
    say:
      en: "This is a transaction. The check and the write are one atomic step in the log, so nothing can come between them."
      zh_CN: "这就是事务：检查和写入在日志中是同一步，没有人能插到中间。"
    term: {en: "transaction", zh_CN: "事务"}
  - first: {en: "Bob rereads the count and retries. Along with the sale, he writes a receipt, bob = 1.", zh_CN: "Bob 重新读取，再试一次。卖票的同时，他写下一张收据 bob = 1。"}
    do: ["at {leader} get tickets as seen"]
    wait: "calm"
  - remember: {fresh: "revision"}
    do: ["at {leader} txn tickets=7 bob=1 if tickets@{fresh} as again"]
    wait: "calm and revision > fresh"
    say:
      en: "Bob read {seen}. Then a single transaction wrote both tickets = 7 and his receipt."
      zh_CN: "他读到 {seen}。然后一个事务同时写入了 tickets = 7 和他的收据。"
  - remember: {mark: "revision", had: "last(leader)"}
    task:
      en: "Sell one more ticket by writing tickets = 6."
      zh_CN: "再卖一张票：写入 tickets = 6。"
    hints:
      - {en: "Open the controls (C) and set the key tickets to 6.", zh_CN: "在控制栏（C）里，把键 tickets 写为 6。"}
    solution: ["put tickets 6"]
    # Also accept an etcdctl transaction that reads the key if its condition fails.
    wait: "leader != '' and revision > mark and (entry(leader, 'put tickets = 6') > had or entry(leader, 'txn 1 op') > had or entry(leader, 'txn 2 ops') > had)"
    say:
      en: "The store is at revision {revision}. A transaction that still expects revision {mark} would now write nothing."
      zh_CN: "存储现在处于修订版本 {revision}。谁还拿修订版本 {mark} 当条件，就什么也写不进去。"
review:
  - ask: {en: "The leader crashes during a transaction that writes three keys. What could end up in the store?", zh_CN: "事务写三个键时领导者宕机了。存储里可能是什么？"}
    choices:
      - {en: "All three changes, or none", zh_CN: "三个都变了，或者都没变", right: true}
      - {en: "One or two of them", zh_CN: "只变了一两个"}
    say: {en: "A transaction is a single log entry, so it is applied completely or not at all.", zh_CN: "它是日志里的一个条目：要么有，要么没有。"}
  - ask: {en: "In a condition, what does revision 0 mean?", zh_CN: "条件中的“修订版本 0”是什么意思？"}
    choices:
      - {en: "The key doesn’t exist.", zh_CN: "这个键不存在。", right: true}
      - {en: "Any revision matches.", zh_CN: "任何修订版本都可以。"}
    say: {en: "This lets exactly one of many clients create a key, which is the basis for a lock.", zh_CN: "于是很多客户端里只有一个能创建这个键：这是实现锁的基础。"}
  - ask: {en: "Does a client need to hold a lock between its read and its write?", zh_CN: "客户端计算时必须持有锁吗？"}
    choices:
      - {en: "No, it just retries if someone else got there first.", zh_CN: "不必：先尝试，如果别人更快就重新读取。", right: true}
      - {en: "Yes.", zh_CN: "必须"}
    say: {en: "This is called optimistic concurrency control.", zh_CN: "这叫做乐观并发控制。"}
plan:
  - {minutes: 5, en: "Have two students update the same number on the board, closing their eyes between reading the number and writing the new one.", zh_CN: "两名学生修改黑板上的同一个数字，读和写之间闭上眼睛。"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Write the same transaction with etcdctl txn.", zh_CN: "用 etcdctl txn 写出同样的操作。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "Consensus alone prevents lost updates.", zh_CN: "有了共识就不会丢失更新。"}
    right: {en: "Consensus only puts writes in order. You need a condition to check that a write is still valid when it is applied.", zh_CN: "共识只给写入排顺序。一次写入能否跟在另一次之后，要由条件来决定。"}
