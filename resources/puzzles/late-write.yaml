turns: true
number: 12
title: {en: "The late write", zh_CN: "迟到的写入"}
task:
  en: "Alice holds the lock. Let her send a write now that commits only after Bob has taken the lock."
  zh_CN: "Alice 持有锁。请让她现在发出一次写入，而这次写入要等 Bob 拿到锁之后才提交。"
cluster: {nodes: 3}
prepare: ["at n1 grant 60", "at n1 put lock Alice --lease 1"]
moves:
  - "isolate"
  - "heal"
  - "timeout"
  - "expire"
  - "put x 1"
  - do: "txn lock=Bob if lock@0 --client Bob"
    say: {en: "Bob tries to take the lock", zh_CN: "Bob 尝试获取锁"}
goals:
  - say:
      en: "Alice has sent x = 1 while she holds the lock, and is waiting."
      zh_CN: "Alice 在持有锁时发出了 x = 1，正在等待。"
    when: "outcome('Alice') == 'waiting' and value(leader, 'lock') == 'Alice'"
  - say: {en: "Bob holds the lock.", zh_CN: "Bob 持有锁。"}
    when: "value(leader, 'lock') == 'Bob'"
  - say: {en: "Alice’s write is committed now.", zh_CN: "Alice 的写入这时才提交。"}
    when: "value(leader, 'x') == '1'"
never:
  - say:
      en: "Alice’s write was committed before Bob took the lock."
      zh_CN: "Bob 还没拿到锁，Alice 的写入就提交了。"
    when: "value(leader, 'x') == '1' and (value(leader, 'lock') != 'Bob' or mod_revision(leader, 'x') < mod_revision(leader, 'lock'))"
  - say:
      en: "Alice’s node forwarded x = 1 to a leader that it could not reach. It does not send the write again, so the write is lost."
      zh_CN: "Alice 连的节点把 x = 1 转发给了一个连不上的领导者。它不会重发，所以这次写入丢了。"
    when: "forwarded('Alice') != '' and logs_with('put x = 1') == 0"
hints:
  - en: "A follower forwards a write to its leader at once. A node that knows no leader keeps the write until it finds one."
    zh_CN: "跟随者会立刻把写入转发给领导者。不知道领导者是谁的节点会先留着写入，等找到领导者再转发。"
  - en: "Isolate a follower and time it out, so that it forgets its leader. Let Alice write there."
    zh_CN: "隔离一个跟随者并让它超时，它就不认原来的领导者了。让 Alice 向它写入。"
  - en: "Then let the lease run out, let Bob take the lock at the leader, and heal the links."
    zh_CN: "然后等租约到期，让 Bob 在领导者那里获取锁，再修复链路。"
point:
  en: "A lock that rests on a lease cannot stop a request that is already in flight. Alice should have written in a transaction that compares the lock’s revision, which is called fencing."
  zh_CN: "靠租约维持的锁拦不住已经发出的请求。Alice 应该用事务来写入，并在事务里比较锁的修订版本，这种做法叫 fencing。"
lesson: leases
solutions:
  - ["isolate n3", "timeout n3", "at n3 put x 1", "expire", "at n1 txn lock=Bob if lock@0 --client Bob", "heal"]
mistakes:
  # The write is forwarded at once, and lost on the cut link.
  - ["isolate n3", "at n3 put x 1"]
  # Both requests wait at one node, and Alice's is first.
  - ["isolate n3", "timeout n3", "at n3 put x 1", "expire", "at n3 txn lock=Bob if lock@0 --client Bob", "heal"]
  # Alice writes only after she has lost the lock.
  - ["expire", "at n1 txn lock=Bob if lock@0 --client Bob", "at n1 put x 1"]
