title: {en: "Reading from a stale leader", zh_CN: "从过时的领导者读取"}
about:
  en: "The leader has all the data. Why should it check with anyone before serving a read?"
  zh_CN: "领导者有全部数据。应答读请求之前，它为什么还要问别人？"
minutes: 6
cluster: {nodes: 3, without: reads-ask-a-majority}
steps:
  - do: ["play read-from-yesterday 0"]
    wait: "leader == n1"
    say:
      en: "We have disabled the rule that a leader checks with a majority before it serves a read."
      zh_CN: "我们关掉了一条规则：领导者应答读请求之前，本来要先向多数派确认。"
    header: [leader]
    point: ["flags missing-rule"]
  - first: {en: "No messages reach n1. n2 is elected, and a client writes x = 1 to it.", zh_CN: "接下来，消息都到不了 n1。n2 将当选，一个客户端在 n2 写入 x = 1。"}
    do: ["play read-from-yesterday 8"]
    wait: "revision(n2) == 2 and role(n1) == 'leader'"
    say:
      en: "n2 has committed x = 1 and acknowledged it. n1 still believes that it is the leader, and its log lacks the write."
      zh_CN: "n2 提交了 x = 1，并告诉了客户端。n1 仍以为自己是领导者，它的日志里没有这次写入。"
    header: [commit]
    point: ["entry put x = 1", "client Alice", "node n1"]
  - ask: {en: "A client reads x with an ordinary, linearizable read. Which node would say that x doesn’t exist?", zh_CN: "客户端以默认的线性一致方式读取 x。哪个节点会说 x 不存在？"}
    pick: node
    choices:
      - {value: "n1", right: "read_result(n1, 'x') == 'absent'", expected: true}
      - {value: "n2"}
      - {value: "n3"}
      - {en: "None of them", zh_CN: "哪个都不会"}
    task:
      en: "Get a linearizable read to miss x = 1, although that write has been acknowledged."
      zh_CN: "x = 1 已经得到确认。想办法发起一次线性一致读，却读不到这个值。"
    hints:
      - {when: "role(n1) != 'leader'", en: "n1 has stepped down, so it no longer serves reads. Click “Reset this step”.", zh_CN: "n1 已经下台，不会再直接应答读请求。请点击“重置这一步”。"}
      - {when: "read_serializable(n1) or read_serializable(n2) or read_serializable(n3)", en: "A serializable read doesn’t count, because it is allowed to be stale.", zh_CN: "可串行化读不算，因为它本来就允许读到旧值。"}
      - {when: "read_result(n2, 'x') == 'found' or read_result(n3, 'x') == 'found'", en: "That node has x = 1. To choose another, click it and choose “Send request”.", zh_CN: "这个节点有 x = 1。想换一个节点，请点击它，选择“发送请求”。"}
      - {en: "Click a node and choose “Send request”.", zh_CN: "点击一个节点，选择“发送请求”。"}
    solution: ["at n1 get x as missed"]
    mistakes:
      - ["at n2 get x --serializable as seen"]
      - ["at n1 get x --serializable as seen"]
    done: "read_result(n1, 'x') == 'absent' and not read_serializable(n1)"
    wait: "read_result(n1, 'x') == 'absent' and not read_serializable(n1)"
    say:
      en: "n1 reports that x doesn’t exist. Nothing is wrong with the logs, yet the client got a stale read, so a safety check turns red."
      zh_CN: "n1 应答说没有 x。每份日志都没有问题，客户端却得到了旧的应答：一项安全检查变红了。"
    header: [checks]
    point: ["node n1", "checks"]
  - first: {en: "Now we restore the rule and replay the same steps on fresh nodes.", zh_CN: "现在恢复这条规则，换一批新节点，重放同样的步骤。"}
    do: ["play read-from-yesterday 8 --with-rule"]
    wait: "revision(n2) == 2 and role(n1) == 'leader'"
    say:
      en: "Once again, x = 1 is committed and n1 knows nothing about it."
      zh_CN: "x = 1 又提交了，n1 还是一无所知。"
    point: ["entry put x = 1", "node n1"]
  - ask: {en: "The client reads x from n1 again. What does n1 do this time?", zh_CN: "客户端再向 n1 读 x。这次 n1 会怎么做？"}
    choices:
      - {en: "It asks whether it is still the leader.", zh_CN: "询问自己是否仍是领导者。", right: true}
      - {en: "It fetches the latest value from n2.", zh_CN: "从 n2 取来 x 最新的值。"}
      - {en: "It checks whether its term has expired.", zh_CN: "查看自己的任期是否到期。", position: 2}
    do: ["play read-from-yesterday --with-rule as light"]
    wait: "light == '' and revision(n1) == 1"
    say:
      en: "n1 sends heartbeats, and responds only once a quorum has confirmed that it still leads (ReadIndex). So the client waits."
      zh_CN: "n1 发出心跳，等多数派确认它仍是领导者之后才应答（ReadIndex）。所以客户端还在等。"
    show: {picture: logs}
    point: ["client Alice", "at n1 message heartbeat"]
review:
  - ask: {en: "Does this kind of read add an entry to the log?", zh_CN: "这样的读请求会往日志里写条目吗？"}
    choices:
      - {en: "No, a round of heartbeats confirms the leadership.", zh_CN: "不会，只需要一轮心跳。", right: true}
      - {en: "Yes, each read appends one empty entry.", zh_CN: "会，每个读请求写一个空条目。"}
      - {en: "No, unless the client reads from a follower.", zh_CN: "不会，除非是从跟随者读取。", position: 1}
    say:
      en: "A linearizable read costs a network round trip, but no disk write."
      zh_CN: "线性一致读需要一次网络往返，但不用写磁盘。"
  - ask: {en: "Suppose a leader that loses its quorum steps down after a timeout. Is that enough to prevent stale reads?", zh_CN: "失去多数派的领导者超时后就下台，这样够不够防止陈旧读？"}
    choices:
      - {en: "Yes, it steps down before anyone is elected.", zh_CN: "够，它总会在别人当选之前下台。"}
      - {en: "No, a new leader may be elected before it notices.", zh_CN: "不够，它察觉之前别人可能已经当选。", right: true}
      - {en: "Yes, because the nodes’ clocks usually agree.", zh_CN: "够，各节点的时钟通常是一致的。"}
    say:
      en: "A frozen leader can’t tell how much time has passed, so it may serve a stale read as soon as it resumes."
      zh_CN: "冻结过的领导者不知道自己停了多久，一醒来就可能返回旧数据。"
    replay: 2
  - ask: {en: "Can an etcd client opt out of this rule?", zh_CN: "etcd 的客户端可以不要这条规则吗？"}
    choices:
      - {en: "No, the rule applies to every read.", zh_CN: "不可以，每次读取都要遵守。"}
      - {en: "Yes, by passing --consistency=s.", zh_CN: "可以，加上 --consistency=s。", right: true}
      - {en: "Yes, by connecting to a follower.", zh_CN: "可以，改连一个跟随者就行。", position: 1}
    say:
      en: "That requests a serializable read. Any node can serve it immediately, but the value may be stale."
      zh_CN: "这是可串行化读（serializable）：任何节点都能立刻应答，但给出的可能是旧值。"
plan:
  - {minutes: 5, en: "How can a leader find out that it has been replaced?", zh_CN: "领导者怎样才能发现自己已被取代？"}
  - {minutes: 6, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Show the other half of the rule: raftarium --schedule new-leader-reads.", zh_CN: "演示这条规则的另一半：raftarium --schedule new-leader-reads。"}
misconceptions:
  - wrong: {en: "A response from the leader is always up to date.", zh_CN: "领导者的应答一定是最新的。"}
    right: {en: "That’s true only if the node is still the leader, and it can’t know that without asking the others.", zh_CN: "前提是它仍是领导者，而这一点不问其他节点就无法知道。"}
