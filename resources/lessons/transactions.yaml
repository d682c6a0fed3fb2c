title: {en: "Transactions and retries", zh_CN: "事务与重试"}
about:
  en: "Two clients update the same key, and a third one retries after a timeout. What can go wrong, and how do you prevent it?"
  zh_CN: "两个客户端修改同一个键，又有客户端在超时后重试。会出什么问题？怎样避免？"
minutes: 11
looks: cells
# CheckQuorum is off so that the leader does not step down while the followers are frozen and the class talks.
cluster: {nodes: 3, check-quorum: off}
steps:
  - wait: "calm"
    show: {disc: "term"}
  - first: {en: "There are ten tickets left. Alice and Bob both check the count.", zh_CN: "还剩十张票。接下来，Alice 和 Bob 都去查看余票。"}
    do: ["put tickets 10", "at {leader} get tickets --client Alice as alice", "at {leader} get tickets --client Bob as bob"]
    wait: "alice == '10' and bob == '10'"
    say:
      en: "They both read {alice}, and each wants to sell one ticket."
      zh_CN: "两人都读到 {alice}，都想卖出一张。"
    point: ["client Alice", "client Bob"]
  - ask: {en: "Each subtracts one and writes the result. What is the final count?", zh_CN: "两人各自把读到的数减一，再先后写回。最后存储里是几张票？"}
    pick: number
    choices:
      - {value: "8", right: "left_over == '8'"}
      - {value: "9", right: "left_over == '9'", expected: true}
      - {value: "10", right: "left_over == '10'"}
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
  - ask: {en: "Alice’s compare-and-swap arrives first, and then Bob’s. How many of the two write anything?", zh_CN: "Alice 的请求先到，Bob 的随后到。两个请求里有几个真的写入了？"}
    pick: number
    choices:
      - {value: "0", right: "hers + his == 0"}
      - {value: "1", right: "hers + his == 1", expected: true}
      - {value: "2", right: "hers + his == 2"}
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
    show: {picture: "store", layers: ["chart"]}
    point: ["client Alice", "client Bob", "key tickets = 6"]
  - remember: {mark: "revision"}
    task:
      en: "Complete your sale, in a way that can’t overwrite anyone else’s. Use the “Keys” tab."
      zh_CN: "把你的这张票卖出去，而且不能覆盖别人卖出的票。请使用“键”标签页。"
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
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    first: {en: "Now a different problem. We freeze {a} and {b}, and Alice writes x = 1.", zh_CN: "再看另一个问题。我们冻结 {a} 和 {b}，然后 Alice 写入 x = 1。"}
    do: ["heal", {until: "calm and running == 3"}, "put x 0", {until: "calm"}, "pause {a}", "pause {b}", {refused: "at {boss} put x 1 --client Alice"}]
    wait: "entry(boss, 'put x = 1') > 0 and durable(boss) >= entry(boss, 'put x = 1') and paused == 2"
    say:
      en: "x = 1 is on only one of three disks, so {boss} can’t acknowledge it. Alice gives up after a few seconds, with a timeout."
      zh_CN: "三块磁盘里只有一块存下了 x = 1，{boss} 不能答复“已写入”。几秒后 Alice 等到超时，放弃了。"
    show: {picture: ring}
    point: ["client Alice", "entry put x = 1"]
  - ask: {en: "x was 0, and Alice’s write x = 1 has timed out. What will x be once the followers resume?", zh_CN: "x 原来是 0，Alice 写入 x = 1 超时了。跟随者解冻之后，x 会是多少？"}
    pick: number
    choices:
      - {value: "0", right: "seen == '0'"}
      - {value: "1", right: "seen == '1'", expected: true}
      - {en: "It differs from node to node", zh_CN: "各节点上不一样"}
    task:
      en: "Wake them up: click {a} and choose “Resume”. Then do the same for {b}."
      zh_CN: "把它们唤醒：点击 {a}，选择“解冻”。再对 {b} 做同样的操作。"
    next: {en: "Resume both", zh_CN: "解冻两个节点"}
    solution: ["resume {a}", "resume {b}"]
    done: "paused == 0"
    do: [{until: "calm"}, "at {boss} get x --client Bob as seen"]
    wait: "seen == '1'"
    say:
      en: "x is {seen}. A timeout doesn’t tell you whether a write succeeded. The entry stayed in the log and was committed later."
      zh_CN: "x 是 {seen}。超时既不表示成功，也不表示失败：条目还在日志里，后来就提交了。"
    point: ["client Alice", "client Bob"]
  - ask: {en: "Bob writes x = 2. Then Alice’s client retries x = 1, just to be safe. What will x be?", zh_CN: "Bob 写入 x = 2。然后 Alice 的客户端为了保险，又写了一次 x = 1。x 会是多少？"}
    pick: number
    choices:
      - {value: "1", right: "after == '1'", expected: true}
      - {value: "2", right: "after == '2'"}
      - {en: "The retry is rejected", zh_CN: "重试会被拒绝"}
    do: ["at {boss} put x 2 --client Bob", "at {boss} put x 1 --client Alice", "at {boss} get x --client Bob as after"]
    wait: "after == '1'"
    say:
      en: "x is {after}. The cluster treats a retry as a brand-new write, so it overwrote Bob’s value."
      zh_CN: "x 是 {after}。对集群来说，重复的写入就是一次新的写入，于是 Bob 写的值没了。"
    show: {picture: store, layers: [chart], select: "{boss}"}
    point: ["key x = 2", "key x = 1"]
  - remember: {then: "revision"}
    ask: {en: "Alice writes x = 3 only if x hasn’t changed since revision {then}, then retries. How many times is it written?", zh_CN: "这次 Alice 写入 x = 3，但仅当 x 在修订版本 {then} 之后没有变过；然后重试一次。一共写了几次？"}
    pick: number
    choices:
      - {value: "0", right: "hers + again == 0"}
      - {value: "1", right: "hers + again == 1", expected: true}
      - {value: "2", right: "hers + again == 2"}
    do: ["at {boss} txn x=3 if x@{then} as hers", "at {boss} txn x=3 if x@{then} as again"]
    say:
      en: "Once, because the first write changed x. Resending the same transaction is safe, but its failed compare doesn’t mean nothing was written."
      zh_CN: "一次，因为第一次写入改变了 x。原样重发这个事务是安全的，但比较失败并不说明之前没有写入。"
    show: {picture: store, layers: [chart, transactions], accent: transactions, select: "{boss}"}
    point: ["key x = 3", "client Alice"]
review:
  - ask: {en: "The leader crashes during a transaction that writes three keys. What could end up in the store?", zh_CN: "事务写三个键时领导者宕机了。存储里可能是什么？"}
    choices:
      - {en: "Either all three changes or none of them", zh_CN: "所有键都变了或者都没变", right: true}
      - {en: "The changes that were made before the crash", zh_CN: "宕机之前写到的那些键变了"}
      - {en: "Different changes on different nodes for good", zh_CN: "各节点上变了的键永远不同", position: 2}
    say: {en: "A transaction is a single log entry, so it is applied completely or not at all.", zh_CN: "事务是日志里的一个条目，所以要么全部生效，要么都不生效。"}
  - ask: {en: "Which write is safe to retry, even if another client writes in between?", zh_CN: "即使中间有别的客户端写过，哪种写入也可以放心重试？"}
    choices:
      - {en: "“x = 5 if x’s mod revision is 12”", zh_CN: "“如果 x 的 mod revision 是 12，就写入 5”", right: true}
      - {en: "“x = 5 if x’s current value is 4”", zh_CN: "“如果 x 现在的值仍然是 4，就写入 5”"}
      - {en: "“delete x if x exists at that moment”", zh_CN: "“如果 x 这个键此刻仍然存在，就把它删除”", position: 2}
    say: {en: "A revision never repeats, so the retry fails if the first attempt succeeded. But another client may write 4 again, or recreate x.", zh_CN: "修订版本不会重复，所以第一次成功后，重试必然失败。值却可能重复：别的客户端可能再写入 4，或者重新创建 x。"}
  - ask: {en: "A conditional write that also sets a unique marker key times out. How can the client tell whether it happened?", zh_CN: "一次条件写入超时了，它同时会写一个唯一的标记键。客户端怎样才能确定它是否生效？"}
    choices:
      - {en: "It resends the write, then reads the marker.", zh_CN: "先原样重发这次写入，再读标记键。", right: true}
      - {en: "It reads the marker, and trusts its absence.", zh_CN: "马上读标记键，没有就是没生效。"}
      - {en: "It resends the write, and trusts a failed compare.", zh_CN: "原样重发，比较失败就是没生效。", position: 1}
    say: {en: "Once the resent write gets a response, the first one can no longer take effect, so the marker settles it. A read alone could come too early.", zh_CN: "重发的请求得到应答后，第一次请求就不可能再生效，这时标记键才能说明结果。只读不重发，可能读得太早。"}
plan:
  - {minutes: 3, en: "Have two students update the same number on the board, closing their eyes between reading the number and writing the new one.", zh_CN: "两名学生修改黑板上的同一个数字，读和写之间闭上眼睛。"}
  - {minutes: 11, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Write the same transaction with etcdctl txn.", zh_CN: "用 etcdctl txn 写出同样的操作。"}
misconceptions:
  - wrong: {en: "Consensus alone prevents lost updates.", zh_CN: "有了共识就不会丢失更新。"}
    right: {en: "Consensus only puts writes in order. You need a condition to check that a write is still valid when it is applied.", zh_CN: "共识只给写入排顺序。一次写入能否跟在另一次之后，要由条件来决定。"}
  - wrong: {en: "A write that timed out did not happen.", zh_CN: "超时的写入没有发生。"}
    right: {en: "The write may already have happened, or it may still happen, so reading the key doesn’t settle it. Make the write conditional and include a unique marker. After a timeout, resend it unchanged until you get a response, and then look for the marker.", zh_CN: "写入可能已经发生，也可能稍后才发生，所以读一下这个键并不能断定。应当使用条件写入，并带上唯一的标记。超时后原样重发，直到收到应答，再去查标记。"}
