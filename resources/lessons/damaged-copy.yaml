place: 6.5
title: {en: "A damaged copy", zh_CN: "损坏的副本"}
about:
  en: "One bit changes in the store of one member. Raft does not notice. Who does?"
  zh_CN: "一个成员的存储里有一个比特变了。Raft 发现不了。谁能发现？"
minutes: 6
cluster: {nodes: 3, corrupt-check-time: 3s}
steps:
  - wait: "calm"
  - first: {en: "A client writes price = 200.", zh_CN: "一个客户端写入 price = 200。"}
    do: ["put price 200"]
    wait: "calm"
    say:
      en: "All three have applied price = 200 to their stores."
      zh_CN: "三个成员都把 price = 200 应用到了存储里。"
  - remember: {bad: "follower(1)", good: "follower(2)"}
    first: {en: "{bad} is stopped, and one bit of that value is changed in its file, as a bad disk might do.", zh_CN: "停止 {bad}，并在它的文件里改掉这个值的一个比特，就像磁盘出了毛病。"}
    do: ["stop {bad}", "damage {bad} price"]
    wait: "process(bad) == 'stopped'"
    say:
      en: "The store of {bad} is damaged. Its log is as it was."
      zh_CN: "{bad} 的存储损坏了，日志还是原样。"
  - ask: {en: "{bad} starts again, and a client reads the price there. What does it get?", zh_CN: "{bad} 重新启动，一个客户端向它读 price。会得到什么？"}
    choices:
      - {en: "200: the leader repairs it.", zh_CN: "200：领导者会修好它。", right: "seen == '200'"}
      - {en: "Another price.", zh_CN: "另一个价格。", right: "seen != '200'"}
    do: ["start --node {bad}", {until: "running == 3 and calm"}, "at {bad} get price as seen"]
    say:
      en: "{bad} answers {seen}. Raft compares the indexes and terms of logs; it never looks into a store."
      zh_CN: "{bad} 的应答是 {seen}。Raft 只比较日志的索引和任期，从不查看存储。"
  - wait: "alarms > 0"
    say:
      en: "Here the leader compares hashes of all stores every 3 s; by default etcd does not. It has raised the alarm CORRUPT."
      zh_CN: "这里的领导者每 3 秒比较一次各个存储的哈希（etcd 默认不比较）。它发出了 CORRUPT 告警。"
    term: {en: "alarm", zh_CN: "告警"}
  - ask: {en: "Two of three are sound. Can a client write at {good}?", zh_CN: "三个里有两个完好。客户端能在 {good} 写入吗？"}
    choices:
      - {en: "Yes: two are a majority.", zh_CN: "能：两个就是多数派。"}
      - {en: "No: all refuse writes.", zh_CN: "不能：所有成员都拒绝写入。", right: true}
    do: [{refused: "at {good} put price 250"}]
    say:
      en: "The write is refused. A person has to decide which copy is right."
      zh_CN: "写入被拒绝了。哪个副本是对的，要由人来判断。"
  - first: {en: "{bad} is removed, and joins again without data. Then the alarm is disarmed.", zh_CN: "移除 {bad}，让它不带数据重新加入。然后解除告警。"}
    do: ["wipe {bad}", {until: "running == 3 and calm"}, "disarm", "put open yes", "at {bad} get price as mended"]
    wait: "alarms == 0 and calm"
    within: 60s
    say:
      en: "{bad} has built a new store from the leader’s log, and answers {mended}. Writes are taken again."
      zh_CN: "{bad} 用领导者的日志重建了存储，应答是 {mended}。写入恢复了。"
  - remember: {mark: "revision"}
    task:
      en: "Write a key, to see that the cluster serves again."
      zh_CN: "写一个键，看看集群是否恢复了服务。"
    hints:
      - {en: "Two of three must run, and reach each other.", zh_CN: "三个里要有两个在运行，并且能互相联系。", when: "in_touch < majority"}
      - {en: "The controls (C) have “Write a key”, and the tab “Keys” has “New Key…”.", zh_CN: "控制栏（C）里有“写入一个键”，“键”标签页里有“新建键…”。"}
    solution: ["put price 250"]
    wait: "revision > mark and alarms == 0"
    say:
      en: "It is written. The leader goes on comparing the hashes, and no alarm is on."
      zh_CN: "写入成功。领导者继续比较哈希，没有告警。"
review:
  - ask: {en: "How do you find the member that differs?", zh_CN: "怎样找出不一致的成员？"}
    choices:
      - {en: "etcdctl endpoint hashkv --cluster", zh_CN: "etcdctl endpoint hashkv --cluster", right: true}
      - {en: "etcdctl member list", zh_CN: "etcdctl member list"}
    say:
      en: "At one revision, and compacted alike, sound stores have the same hash."
      zh_CN: "修订版本和压缩位置都相同时，完好的存储哈希也相同。"
  - ask: {en: "Is it enough to disarm the alarm?", zh_CN: "只解除告警够不够？"}
    choices:
      - {en: "Yes: that repairs it.", zh_CN: "够：这样就修好了。"}
      - {en: "No: the copy stays wrong.", zh_CN: "不够：副本还是错的。", right: true}
    say:
      en: "The next comparison raises it again."
      zh_CN: "下一次比较又会发出告警。"
  - ask: {en: "Can the damaged member become the leader?", zh_CN: "损坏的成员能当选领导者吗？"}
    choices:
      - {en: "Yes: voters look at its log alone.", zh_CN: "能：投票只看日志。", right: true}
      - {en: "No: nobody votes for it.", zh_CN: "不能：没有成员投给它。"}
    say:
      en: "Then its snapshots could spread the damage."
      zh_CN: "那时，它的快照还可能把损坏传开。"
plan:
  - {minutes: 10, en: "Which faults does Raft bear, and which does it not?", zh_CN: "Raft 能容忍哪些故障，不能容忍哪些？"}
  - {minutes: 15, en: "Take the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Do it by hand: raftariumctl cluster damage, then etcdctl endpoint hashkv --cluster.", zh_CN: "动手做一遍：raftariumctl cluster damage，再执行 etcdctl endpoint hashkv --cluster。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "A majority outvotes a wrong value.", zh_CN: "多数派会否决错误的值。"}
    right: {en: "A read takes its value from one store. Nobody votes on it.", zh_CN: "读到的值只来自一个存储，没有谁对它投票。"}
