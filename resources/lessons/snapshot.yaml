title: {en: "A follower falls far behind", zh_CN: "落后太多的跟随者"}
about:
  en: "Logs can’t grow forever. How does a follower catch up after it has been down for a long time?"
  zh_CN: "日志不能无限增长。跟随者宕机很久之后，怎样才能追上？"
minutes: 7
# Production clusters take a snapshot every 10,000 or 100,000 entries, which would take too long in class.
cluster: {nodes: 3, snapshot-count: 10}
rewindable: true
steps:
  - wait: "calm"
    show: {picture: "disk", layers: ["nodes"], accent: "nodes"}
  - do: ["put x 1"]
    wait: "disks_with('put x = 1') == 3 and calm"
    say:
      en: "All three logs still go back to their very first entry, but they can’t keep growing forever."
      zh_CN: "三份日志都还保留着第一个条目。但它们不能无限增长。"
    point: ["layer nodes"]
  - remember: {boss: "leader", away: "follower(1)", b: "follower(2)"}
    task:
      en: "Crash a follower, so that it misses the next writes: click {away} and choose “Kill”."
      zh_CN: "让一个跟随者宕机，错过接下来的写入：点击 {away}，选择“杀死”。"
    next: {en: "Kill {away}", zh_CN: "杀死 {away}"}
    solution: ["kill {away}"]
    done: "process(away) == 'stopped'"
    do: ["put y 7"]
    wait: "process(away) == 'stopped' and entry(boss, 'put y = 7') > 0 and entry(away, 'put y = 7') == 0"
    say:
      en: "{away} has missed y = 7. Its log ends at index {last(away)}."
      zh_CN: "{away} 错过了 y = 7：它的日志停在索引 {last(away)}。"
    point: ["log {away}", "entry put y = 7"]
  - remember: {end: "last(away)"}
    ask: {en: "Clients make 40 more writes. Will {boss} keep every entry until {away} is back?", zh_CN: "接着又写入 40 次。{boss} 会把每个条目都留到 {away} 回来吗？"}
    choices:
      - {en: "Yes, it keeps whatever a follower needs.", zh_CN: "会，跟随者需要的条目它都留着。", right: "first(boss) <= end + 1"}
      - {en: "No, it saves its store and drops old entries.", zh_CN: "不会，它保存存储后就丢弃旧条目。", right: "first(boss) > end + 1", expected: true}
      - {en: "No, it drops each entry once it is committed.", zh_CN: "不会，每个条目一提交它就马上丢弃。"}
    do: ["at {boss} fill data/ 40 3"]
    wait: "first(boss) > end + 1 and calm and applied(boss) - wal_snapshot(boss) <= 10"
    say:
      en: "{boss} has discarded the old entries, including entry {end + 1}, which {away} needs next. This is log compaction."
      zh_CN: "{boss} 丢弃了旧条目，其中就有 {away} 接下来需要的条目 {end + 1}。这叫日志压缩。"
    point: ["log {boss}", "log {away}"]
  - say:
      en: "That is safe because {boss} first took a snapshot: it saved its store, wrote this file, and marked index {wal_snapshot(boss)} with a record in the WAL."
      zh_CN: "这样做是安全的，因为 {boss} 先做了快照：保存存储，写下这个文件，再用一条 WAL 记录标出索引 {wal_snapshot(boss)}。"
    term: {en: "snapshot", zh_CN: "快照"}
    show: {select: "{boss}", layers: ["snapshot", "tape"], accent: "snapshot"}
    point: ["layer snapshot"]
  - say:
      en: "For this lesson, nodes take a snapshot once more than 10 entries have piled up. etcd’s default is 10,000 (100,000 before version 3.6)."
      zh_CN: "本课里，新条目超过 10 个就做一次快照。etcd 默认是 10,000 个（3.6 版之前是 100,000 个）。"
    show: {layers: ["snapshot"]}
    point: ["at {boss} flags snapshot-count", "layer snapshot"]
  - ask: {en: "{away} comes back, but the entries that it needs next are gone. How does it catch up?", zh_CN: "{away} 重新启动。它接下来需要的条目已经没有了。它怎样追上？"}
    choices:
      - {en: "It can’t, so it has to be replaced.", zh_CN: "它追不上，只能换掉这个节点。", right: "last(away) < first(boss)"}
      - {en: "{boss} sends it a snapshot, then new entries.", zh_CN: "{boss} 先发快照，再发条目。", right: "last(away) >= first(boss)", expected: true}
      - {en: "Clients notice, and repeat their writes.", zh_CN: "客户端发现后，会重新写入。"}
    task:
      en: "Bring it back: click {away} and choose “Start”."
      zh_CN: "重启这个节点：点击 {away}，选择“启动”。"
    next: {en: "Start {away}", zh_CN: "启动 {away}"}
    solution: ["start --node {away}"]
    done: "process(away) == 'running'"
    wait: "process(away) == 'running' and last(away) >= last(boss) and wal_snapshot(away) > end and calm"
    say:
      en: "{away} received a fresh snapshot with a copy of the whole store (InstallSnapshot in the paper). Normal replication continues from there."
      zh_CN: "{away} 收到了一份新快照，附带整个存储的副本（论文里的 InstallSnapshot）。之后的日志照常复制。"
    show: {select: "{away}", layers: ["snapshot", "tape"]}
    point: ["layer snapshot"]
  - ask: {en: "{away}’s log has never had the write y = 7. What does a client get if it reads y from {away}’s own store?", zh_CN: "{away} 的日志里从来没有过 y = 7。客户端从 {away} 自己的存储里读 y，会得到什么？"}
    pick: number
    choices:
      - {value: "7", right: "seen == '7'", expected: true}
      - {en: "No value", zh_CN: "得不到值"}
      - {en: "An error", zh_CN: "得到错误"}
    do: ["at {away} get y --serializable as seen"]
    wait: "seen == '7' and entry(away, 'put y = 7') == 0"
    say:
      en: "{away} returns y = {seen}, even though the entry for that write never reached its log."
      zh_CN: "{away} 应答 y = {seen}，尽管写入它的那个条目从未到过它的日志。"
    show: {layers: [tape]}
    point: ["client Alice", "layer tape"]
  - task:
      en: "Make {b} fall so far behind that it needs a snapshot to catch up."
      zh_CN: "让 {b} 落后到只能靠快照才能追上。"
    hints:
      - {when: "process(b) == 'paused'", en: "Messages pile up for a frozen node, and it reads them when it resumes. Select {b} and press K to kill it instead.", zh_CN: "发给冻结节点的消息会积压着，它解冻后还能读到。请选中 {b}，按 K 杀死它。"}
      - {when: "in_touch < majority", en: "Writes require two of the three nodes to be up. In the “Ring” view, start a node other than {b}.", zh_CN: "三个里要有两个在运行才能写入。在“环形”视图里启动 {b} 以外的节点。"}
      - {when: "in_touch(b) < 3", en: "{b} is missing writes now. Press C, scroll down to “Load”, and run it until {b} is more than 20 entries behind.", zh_CN: "{b} 现在收不到写入了。按 C，向下滚动到“负载”，让它运行到 {b} 落后 20 个条目以上。"}
      - {en: "The other nodes keep only the last 10 to 20 entries, so make {b} miss more than 20 writes.", zh_CN: "其他节点只保留最近 10 到 20 个条目，所以要让 {b} 错过 20 次以上的写入。"}
      - {en: "Kill {b} in the “Ring” view. Then write lots of keys with “Load”, at the bottom of the Faults panel (C).", zh_CN: "在“环形”视图里杀死 {b}。然后用故障面板（C）底部的“负载”写入很多键。"}
    solution: ["kill {b}", "at {boss} fill more/ 40 3"]
    mistakes:
      - ["kill {b}", "at {boss} fill more/ 3 3"]
      - ["at {boss} fill more/ 40 3"]
    wait: "leader != '' and leader != b and process(b) != 'paused' and in_touch(b) < 3 and first(leader) > last(b) + 1"
    say:
      en: "{b}’s log ends at index {last(b)}, and {leader} has already discarded the entry that comes next."
      zh_CN: "{b} 的日志停在索引 {last(b)}，而紧接着的那个条目，{leader} 已经丢弃了。"
    show: {picture: "disk", select: "{b}", layers: ["nodes"], accent: "nodes"}
    point: ["log {b}", "log {leader}"]
  - remember: {behind: "last(b)", top: "commit"}
    first: {en: "{b} comes back.", zh_CN: "接下来我们重启 {b}。"}
    do: ["heal", "start"]
    wait: "process(b) == 'running' and wal_snapshot(b) > behind and applied(b) >= top"
    say:
      en: "{b} has installed a snapshot in place of the entries it missed."
      zh_CN: "{b} 安装了一份快照，用它代替错过的条目。"
    header: [leader]
    show: {select: "{b}", layers: ["snapshot", "tape"], accent: "snapshot"}
    point: ["layer snapshot"]
review:
  - ask: {en: "What does a snapshot contain?", zh_CN: "快照里有什么？"}
    choices:
      - {en: "Every log entry up to a given index", zh_CN: "到某个索引为止的日志条目"}
      - {en: "The contents of the store at a given index", zh_CN: "到某个索引为止的存储内容", right: true}
      - {en: "The writes since the previous snapshot", zh_CN: "上一次快照之后的写入"}
    say: {en: "A snapshot holds the result of applying the entries, not the entries themselves. That’s why it can replace them.", zh_CN: "是条目产生的结果，而不是条目本身：所以它可以代替它们。"}
    replay: 4
  - ask: {en: "Why does the leader keep some entries that its snapshot already covers?", zh_CN: "快照已经包含了旧条目，领导者为什么还留着一些？"}
    choices:
      - {en: "To serve followers that are slightly behind", zh_CN: "留给只落后一点的跟随者", right: true}
      - {en: "To undo them if the next leader lacks them", zh_CN: "以便换了领导者之后撤销它们", position: 1}
      - {en: "To let clients read the keys’ old revisions", zh_CN: "让客户端能读取旧的修订版本", position: 1}
    say: {en: "Sending a few entries is quick, but sending the whole store can take minutes.", zh_CN: "几个条目很快就能发完；整个存储可能要几分钟。"}
    replay: 4
  - ask: {en: "Can a snapshot contain a write that was never committed?", zh_CN: "快照里会有从未提交的写入吗？"}
    choices:
      - {en: "Yes, if the leader took it too early.", zh_CN: "会，如果领导者做快照太早。"}
      - {en: "No, it holds only applied entries.", zh_CN: "不会，快照里只有已应用的条目。", right: true}
      - {en: "No, it waits for all nodes to have the write.", zh_CN: "不会，快照要等所有节点都存下。", position: 1}
    say:
      en: "An entry is applied only after it is committed, so a snapshot never has to be rolled back."
      zh_CN: "条目先提交再应用，所以快照不需要回滚。"
    replay: 5
plan:
  - {minutes: 3, en: "You’ve missed a month of meetings. Do you read the minutes of every meeting, or just ask for a summary?", zh_CN: "你错过了一个月的会议记录。你会全部读完，还是问现在的情况？"}
  - {minutes: 7, en: "Run the lesson. Let a student take the controls for the task.", zh_CN: "上这一课；到任务时请一名学生操作。"}
  - {minutes: 10, en: "What does it cost the leader to send a 2 GiB snapshot? Consider etcd’s defaults: it takes a snapshot every 10,000 entries (100,000 before 3.6) and keeps the last 5,000.", zh_CN: "发送 2 GiB 的快照会让领导者付出什么？看看 etcd 的默认值：每 10,000 个条目一次（3.6 之前是 100,000 个），保留 5,000 个。"}
misconceptions:
  - wrong: {en: "The log is the database, so none of it can be deleted.", zh_CN: "日志就是数据库，所以不能删除任何内容。"}
    right: {en: "The store is the database. Once it has been saved up to some index, the log entries up to that index can be discarded.", zh_CN: "存储才是数据库。它保存到某个索引之后，日志就可以忘掉那之前的条目。"}
