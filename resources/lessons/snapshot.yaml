place: 3.3
number: 12
title: {en: "A follower that needs a snapshot", zh_CN: "需要快照的跟随者"}
about:
  en: "Logs cannot grow for ever. What happens to a follower whose entries the leader has thrown away?"
  zh_CN: "日志不能无限增长。如果领导者已经丢掉了某个跟随者缺少的条目，会怎样？"
minutes: 7
# Real members save a snapshot every 10,000 or 100,000 entries. Nobody would wait for that.
cluster: {nodes: 3, snapshot-count: 10}
steps:
  - wait: "calm"
  - do: ["put x 1"]
    wait: "leader != '' and entry(leader, 'put x = 1') > 0 and calm"
    say:
      en: "Three logs that still begin with their first entry. They cannot grow for ever."
      zh_CN: "三份日志都还保留着第一个条目。但它们不能无限增长。"
    show: {picture: "logs"}
  - remember: {boss: "leader", away: "follower(1)", b: "follower(2)"}
    first: {en: "{away} dies. Then a client writes y = 7.", zh_CN: "{away} 宕机了。然后一个客户端写入 y = 7。"}
    do: ["kill {away}", "put y 7"]
    wait: "process(away) == 'stopped' and entry(boss, 'put y = 7') > 0"
    say:
      en: "{away} misses y = 7: its log ends at index {last(away)}."
      zh_CN: "{away} 错过了 y = 7：它的日志停在索引 {last(away)}。"
    show: {entry: "entry(boss, 'put y = 7')"}
  - remember: {end: "last(away)"}
    ask: {en: "40 more writes follow. Does {boss} keep every entry until {away} is back?", zh_CN: "接着又写入 40 次。{boss} 会把每个条目都留到 {away} 回来吗？"}
    choices:
      - {en: "Yes: somebody still needs them.", zh_CN: "会：还有成员需要它们。", right: "first(boss) <= end + 1"}
      - {en: "No: it saves its store, and forgets old entries.", zh_CN: "不会：它保存自己的存储，然后忘掉旧条目。", right: "first(boss) > end + 1"}
    do: ["at {boss} fill data/ 40 20"]
    wait: "first(boss) > end + 1"
    say:
      en: "It saved a snapshot, all keys at one index, and its log begins at index {first(boss)} now."
      zh_CN: "它保存了一份快照，也就是到某个索引为止的所有键；它的日志现在从索引 {first(boss)} 开始。"
    term: {en: "snapshot", zh_CN: "快照"}
    show: {picture: "logs"}
  - say:
      en: "This is arranged: here ten entries are enough for a snapshot. etcd waits for 10,000, before version 3.6 for 100,000."
      zh_CN: "这是特意安排的：这里满十个条目就做快照。etcd 要满 10,000 个；3.6 版之前是 100,000 个。"
  - ask: {en: "{away} is back, and the entries after index {end} are gone. How does it catch up?", zh_CN: "{away} 重新启动。索引 {end} 之后的条目已经没有了。它怎样追上？"}
    choices:
      - {en: "It cannot.", zh_CN: "追不上。", right: "last(away) < first(boss)"}
      - {en: "{boss} sends it the snapshot.", zh_CN: "{boss} 把快照发给它。", right: "last(away) >= first(boss)"}
      - {en: "Clients write again.", zh_CN: "客户端重新写入。"}
    do: ["start --node {away}"]
    wait: "process(away) == 'running' and last(away) >= last(boss) and calm"
    say:
      en: "{away} got the snapshot in place of what it had, and follows the log from there."
      zh_CN: "{away} 用快照换掉了原来的数据，从那里起继续跟随日志。"
    show: {picture: "ring"}
  - first: {en: "A client asks {away} itself for y.", zh_CN: "一个客户端直接向 {away} 读 y。"}
    do: ["at {away} get y --serializable as seen"]
    say:
      en: "{away} answers y = {seen}, though the entry that wrote it never reached its log."
      zh_CN: "{away} 应答 y = {seen}，尽管写入它的那个条目从未到过它的日志。"
  - task:
      en: "Leave {b} so far behind that only a snapshot can help it."
      zh_CN: "让 {b} 落后到只有快照才能帮它。"
    hints:
      - {when: "in_touch < majority", en: "Two of three must run, or nothing can be written. Bring one back that is not {b}.", zh_CN: "三个里要有两个在运行，否则什么也写不进去。让 {b} 以外的成员回来。"}
      - {en: "It must miss more entries than the others keep: ten to twenty.", zh_CN: "它错过的条目要比其他成员保留的多：十到二十个。"}
      - {en: "Choose “Kill” in the menu of {b}. Then write many keys: the controls (C) have “Load”.", zh_CN: "在 {b} 的菜单里选择“杀死”。然后写很多键：控制栏（C）里有“负载”。"}
    solution: ["kill {b}", "at {boss} fill more/ 40 20"]
    wait: "leader != '' and leader != b and first(leader) > last(b) + 1"
    say:
      en: "The log of {b} ends at {last(b)}, that of {leader} begins further on: they no longer meet."
      zh_CN: "{b} 的日志停在 {last(b)}，{leader} 的日志从更后面才开始：两者已经接不上了。"
    show: {picture: "logs"}
  - first: {en: "{b} comes back.", zh_CN: "{b} 回来了。"}
    do: ["heal", "start --node {b}"]
    wait: "running == 3 and calm"
    say:
      en: "A snapshot closed the gap: the two logs meet again."
      zh_CN: "传过一份快照，缺口就补上了：两份日志又接上了。"
review:
  - ask: {en: "What is in a snapshot?", zh_CN: "快照里有什么？"}
    choices:
      - {en: "All entries of the log", zh_CN: "日志的所有条目"}
      - {en: "The store as it was at one index", zh_CN: "到某个索引为止的存储内容", right: true}
      - {en: "The last ten writes", zh_CN: "最近十次写入"}
    say: {en: "What the entries led to, not the entries: that is why it may replace them.", zh_CN: "是条目产生的结果，而不是条目本身：所以它可以代替它们。"}
  - ask: {en: "Why does the leader keep some entries that its snapshot already covers?", zh_CN: "快照已经包含了旧条目，领导者为什么还留着一些？"}
    choices:
      - {en: "For followers that are only a little behind", zh_CN: "留给只落后一点的跟随者", right: true}
      - {en: "As a backup", zh_CN: "作为备份"}
    say: {en: "A few entries are quickly sent; a whole store may take minutes.", zh_CN: "几个条目很快就能发完；整个存储可能要几分钟。"}
  - ask: {en: "May a snapshot hold a write that was never committed?", zh_CN: "快照里会有从未提交的写入吗？"}
    choices:
      - {en: "Yes, if the leader was quick.", zh_CN: "会，如果领导者动作快。"}
      - {en: "No: only applied entries are in the store.", zh_CN: "不会：存储里只有已应用的条目。", right: true}
    say: {en: "Applied means committed before; so a snapshot can never be taken back.", zh_CN: "应用之前必已提交；所以快照永远不会被收回。"}
plan:
  - {minutes: 5, en: "You missed a month of minutes. Do you read them all, or ask how things stand?", zh_CN: "你错过了一个月的会议记录。你会全部读完，还是问现在的情况？"}
  - {minutes: 20, en: "Take the lesson; at the task a student steers.", zh_CN: "上这一课；到任务时请一名学生操作。"}
  - {minutes: 10, en: "What does a snapshot of 2 GiB cost the leader? Look at etcd's defaults: every 10,000 entries (100,000 before 3.6), 5,000 kept.", zh_CN: "发送 2 GiB 的快照会让领导者付出什么？看看 etcd 的默认值：每 10,000 个条目一次（3.6 之前是 100,000 个），保留 5,000 个。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "The log is the database, so nothing of it may be deleted.", zh_CN: "日志就是数据库，所以不能删除任何内容。"}
    right: {en: "The store is the database. Once it is saved up to an index, the log can forget the entries up to there.", zh_CN: "存储才是数据库。它保存到某个索引之后，日志就可以忘掉那之前的条目。"}
