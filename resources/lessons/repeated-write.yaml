place: 5.6
title: {en: "Retrying a write", zh_CN: "重试写入"}
about:
  en: "A client gets no response, so it retries the write. When is that harmful, and how do you make it safe?"
  zh_CN: "客户端没有收到应答，就再写一次。什么时候会惹祸？怎样才安全？"
minutes: 7
# CheckQuorum is off so that the leader does not step down while the followers are paused and the class talks.
looks: cells
cluster: {nodes: 3, check-quorum: off}
steps:
  - wait: "calm"
  - do: ["put x 0"]
    wait: "calm"
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    first: {en: "We freeze {a} and {b}. Then Alice writes x = 1.", zh_CN: "{a} 和 {b} 被冻结。然后 Alice 写入 x = 1。"}
    do: ["pause {a}", "pause {b}", {refused: "at {boss} put x 1"}]
    wait: "entry(boss, 'put x = 1') > 0 and durable(boss) >= entry(boss, 'put x = 1') and paused == 2"
    say:
      en: "x = 1 is on only one of three disks, so {boss} can’t acknowledge it. Alice gives up after a few seconds, with a timeout."
      zh_CN: "三块磁盘里只有一块存下了 x = 1，{boss} 不能答复“已写入”。几秒后 Alice 等到超时，放弃了。"
    point: ["client Alice", "entry put x = 1"]
  - ask: {en: "Alice’s write has timed out. Now {a} and {b} resume. What is x?", zh_CN: "Alice 的写入超时了。现在 {a} 和 {b} 醒来。x 是多少？"}
    choices:
      - {en: "0, because her write was canceled.", zh_CN: "是 0，因为她的写入被取消了。", right: "seen == '0'"}
      - {en: "1, because her write still commits.", zh_CN: "是 1，因为写入后来提交了。", right: "seen == '1'", expected: true}
      - {en: "0 or 1, because the nodes now disagree.", zh_CN: "是 0 或 1，因为各节点不再一致。"}
    do: ["resume {a}", "resume {b}", {until: "calm"}, "at {boss} get x as seen"]
    wait: "seen == '1'"
    say:
      en: "x is {seen}. A timeout doesn’t tell you whether a write succeeded. The entry stayed in the log and was committed later."
      zh_CN: "x 是 {seen}。超时既不表示成功，也不表示失败：条目还在日志里，后来就提交了。"
    header: [commit]
    point: ["client Alice", "client Bob"]
  - ask: {en: "Bob writes x = 2. Then Alice’s client retries x = 1, just to be safe. What is x?", zh_CN: "Bob 写入 x = 2。然后 Alice 的客户端为了保险，又写了一次 x = 1。x 是多少？"}
    choices:
      - {en: "2, because etcd recognizes the retry.", zh_CN: "是 2，因为 etcd 认得出这是重试。", right: "after == '2'"}
      - {en: "1, because the retry is a new write.", zh_CN: "是 1，因为重试是一次新的写入。", right: "after == '1'", expected: true}
      - {en: "2, because etcd rejects conflicting writes.", zh_CN: "是 2，因为 etcd 会拒绝冲突的写入。", position: 1}
    do: ["at {boss} put x 2 --client Bob", "at {boss} put x 1 --client Alice", "at {boss} get x --client Bob as after"]
    wait: "after == '1'"
    say:
      en: "x is {after}. The cluster treats a retry as a brand-new write, so it overwrote Bob’s value."
      zh_CN: "x 是 {after}。对集群来说，重复的写入就是一次新的写入，于是 Bob 写的值没了。"
    point: ["key x = 2", "key x = 1"]
    show: {picture: store, layers: [chart], select: "{boss}"}
  - remember: {then: "revision"}
    ask: {en: "Alice writes x = 3 only if x hasn’t changed since revision {then}, then retries. How many times is it written?", zh_CN: "这次 Alice 写入 x = 3，但仅当 x 在修订版本（revision）{then} 之后没有变过；然后重复一次。一共写了几次？"}
    choices:
      - {en: "Once, because the retry’s compare fails.", zh_CN: "一次，因为重试时比较失败。", right: "hers == 1 and again == 0", expected: true}
      - {en: "Twice, because both compares succeed.", zh_CN: "两次，因为两次比较都成功。", right: "hers == 1 and again == 1"}
      - {en: "Never, because the retry undoes the write.", zh_CN: "零次，因为重试撤销了写入。"}
    do: ["at {boss} txn x=3 if x@{then} as hers", "at {boss} txn x=3 if x@{then} as again"]
    say:
      en: "Once, because the first write changed x. Resending the same transaction is safe, but its failed compare doesn’t mean nothing was written."
      zh_CN: "一次，因为第一次写入改变了 x。原样重发这个事务是安全的，但比较失败并不说明之前没有写入。"
    term: {en: "transaction", zh_CN: "事务"}
    point: ["key x = 3", "client Alice"]
    show: {picture: store, layers: [chart, transactions], accent: transactions, select: "{boss}"}
  - remember: {mark: "revision"}
    task:
      en: "Write x again in the “Keys” tab, and look at its new revision. The next conditional write would check that revision."
      zh_CN: "在“键”标签页里再写一次 x，看看它的新修订版本：下一次条件写入要检查的就是它。"
    hints:
      - {when: "in_touch < majority", en: "Writes require two of the three nodes to be up. Start or resume a node, or press H to heal the links.", zh_CN: "三个里要有两个在运行才能写入。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "deleted(leader, 'x') > 0", en: "You deleted x. Choose “New key…” and write it again.", zh_CN: "x 被删除了。请选择“新建键…”重新写入它。"}
      - {when: "revision > mark", en: "That was a different key. Select x and choose “Edit”.", zh_CN: "刚才写的是别的键。请选中 x，再选择“编辑”。"}
      - {en: "In the “Keys” tab, select x and choose “Edit”.", zh_CN: "“键”标签页里有“编辑”：先选中 x。"}
    solution: ["put x 4"]
    mistakes:
      - ["put y 4"]
      - ["del x"]
    wait: "leader != '' and mod_revision(leader, 'x') > mark"
    say:
      en: "x was last modified at revision {mod_revision(leader, 'x')}. A write that still expects revision {mark} now has no effect."
      zh_CN: "x 最后一次修改是在修订版本 {mod_revision(leader, 'x')}。谁还拿修订版本 {mark} 当条件，就什么也写不进去。"
    header: [revision]
    show: {picture: store, tab: keys, layers: [chart], keys: [x]}
    point: ["key x"]
review:
  - ask: {en: "Which write is safe to retry, even if another client writes in between?", zh_CN: "即使中间有别的客户端写过，哪种写入也可以放心重试？"}
    choices:
      - {en: "“x = 5 if x’s mod revision is 12”", zh_CN: "“如果 x 的 mod revision 是 12，就写入 5”", right: true}
      - {en: "“x = 5 if x’s current value is 4”", zh_CN: "“如果 x 现在的值仍然是 4，就写入 5”"}
      - {en: "“delete x if x exists at that moment”", zh_CN: "“如果 x 这个键此刻仍然存在，就把它删除”", position: 2}
    say: {en: "A revision never repeats, so the retry fails if the first attempt succeeded. But another client may write 4 again, or recreate x.", zh_CN: "修订版本不会重复，所以第一次成功后，重试必然失败。值却可能重复：别的客户端可能再写入 4，或者重新创建 x。"}
    replay: 5
  - ask: {en: "How does the Raft paper prevent a retried command from being applied twice?", zh_CN: "Raft 论文怎样避免重复的命令被应用两次？"}
    choices:
      - {en: "Clients give each command a serial number.", zh_CN: "客户端给每条命令编上序号。", right: true}
      - {en: "Leaders drop uncommitted commands on a timeout.", zh_CN: "领导者丢弃超时未提交的命令。", position: 1}
      - {en: "Leaders drop commands that look the same.", zh_CN: "领导者丢弃内容相同的命令。", position: 2}
    say: {en: "etcd doesn’t number commands. Instead, you make the write conditional on the key’s revision.", zh_CN: "etcd 没有这种编号：你要用键的修订版本作为写入的条件。"}
  - ask: {en: "A conditional write that also sets a unique marker key times out. How can the client tell whether it happened?", zh_CN: "一次条件写入超时了，它同时会写一个唯一的标记键。客户端怎样才能确定它是否生效？"}
    choices:
      - {en: "It resends the write, then reads the marker.", zh_CN: "先原样重发这次写入，再读标记键。", right: true}
      - {en: "It reads the marker, and trusts its absence.", zh_CN: "马上读标记键，没有就是没生效。"}
      - {en: "It resends the write, and trusts a failed compare.", zh_CN: "原样重发，比较失败就是没生效。", position: 1}
    say: {en: "Once the resent write gets a response, the first one can no longer take effect, so the marker settles it. A read alone could come too early.", zh_CN: "重发的请求得到应答后，第一次请求就不可能再生效，这时标记键才能说明结果。只读不重发，可能读得太早。"}
plan:
  - {minutes: 5, en: "You’re paying online and the page hangs. Do you click “Pay” again?", zh_CN: "你在网上付款，页面卡住了。你会再点一次“付款”吗？"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "On paper, work out how to make “withdraw 10 from the account” safe to retry.", zh_CN: "在纸上设计：怎样让“从账户扣 10 元”可以放心重复？"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "A write that timed out did not happen.", zh_CN: "超时的写入没有发生。"}
    right: {en: "The write may already have happened, or it may still happen, so reading the key doesn’t settle it. Make the write conditional and include a unique marker. After a timeout, resend it unchanged until you get a response, and then look for the marker.", zh_CN: "写入可能已经发生，也可能稍后才发生，所以读一下这个键并不能断定。应当使用条件写入，并带上唯一的标记。超时后原样重发，直到收到应答，再去查标记。"}
