place: 2.7
number: 9
title: {en: "Stored doesn’t mean committed", zh_CN: "存下不等于提交"}
about:
  en: "Watch an entry vanish from two disks, and learn why a leader only counts replicas of entries from its current term."
  zh_CN: "一个条目已经写进两块磁盘，却还是消失了。领导者为什么只统计本任期条目的副本数？"
minutes: 9
looks: cells
cluster: {nodes: 5, check-quorum: off}
steps:
  - wait: "calm"
    show: {disc: term}
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)", c: "follower(3)", d: "follower(4)"}
    first:
      en: "We partition {boss} and {a} from the others. On their side, a client writes x = old."
      zh_CN: "网络分区把 {boss} 和 {a} 与其他节点隔开。在它们这一边，一个客户端写入 x = old。"
    do: ["hold '*' timers", "partition {boss},{a} {b},{c},{d}", {background: "at {boss} put x old"}]
    hold: timers
    wait: "role(boss) == 'leader' and disks_with('put x = old') == 2 and commit(boss) < entry(boss, 'put x = old')"
    say:
      en: "{boss} and {a} both have x = old on disk, but two nodes out of five can’t commit anything."
      zh_CN: "x = old 写进了 {boss} 和 {a} 的磁盘。但五个里只有两个，什么也提交不了。"
    header: [commit]
    show: {picture: "logs", entry: "entry(boss, 'put x = old')"}
    point: ["entry put x = old"]
  - first: {en: "On the other side, the three nodes elect a leader, and a client writes x = new.", zh_CN: "分区的另一边，三个节点选出领导者，一个客户端写入 x = new。"}
    wait: "leader != boss and leader != '' and commit(leader) == last(leader)"
  - remember: {now: "leader", place: "entry(boss, 'put x = old')"}
    do: ["at {now} put x new"]
    wait: "commit(now) >= entry(now, 'put x = new') and termat(now, place) > termat(boss, place)"
    say:
      en: "The new leader, {now}, committed x = new. The two sides’ logs now differ starting at index {place}. This is a conflict."
      zh_CN: "那边的领导者是 {now}，它提交了 x = new。从索引 {place} 起，两边的日志不一样：这就是冲突。"
    header: [leader]
    term: {en: "conflict", zh_CN: "冲突"}
    show: {picture: "logs", entry: "place"}
    point: ["entry put x = old", "entry put x = new"]
  - ask: {en: "The partition heals. Which log survives?", zh_CN: "网络分区修复了。保留哪份日志？"}
    choices:
      - {en: "{boss}’s, because its entry was written first.", zh_CN: "{boss} 的，因为它的条目先写入。", right: "entry(boss, 'put x = old') > 0"}
      - {en: "{now}’s, because it leads a higher term.", zh_CN: "{now} 的，因为它是更高任期的领导者。", right: "entry(boss, 'put x = old') == 0", expected: true, position: 1}
      - {en: "Both, because the two logs are merged.", zh_CN: "两份都保留，因为日志会合并。"}
    do: ["heal"]
    wait: "calm and running == 5 and logs_with('put x = new') == 5 and logs_with('put x = old') == 0"
    say:
      en: "x = old has been removed from both logs. No guarantee is violated, because the write was never acknowledged to the client."
      zh_CN: "x = old 从两份日志里截掉了。这不违反任何保证：写它的客户端从未收到“已写入”的应答。"
    show: {picture: "logs", entry: "place"}
    point: ["client Alice", "entry put x = old"]
  - remember: {next: "follower"}
    ask: {en: "{next} takes over as leader, and no client writes anything. How many entries are added to the log?", zh_CN: "{next} 接任，没有人写入。日志会增加几个条目？"}
    choices:
      - {en: "No new entry", zh_CN: "一个也不增加", right: "termat(next, last(next)) < term(next)"}
      - {en: "One empty entry", zh_CN: "增加一个空条目", right: "termat(next, last(next)) == term(next) and termat(next, last(next) - 1) < term(next)", expected: true, position: 1}
      - {en: "One entry per vote", zh_CN: "每张选票增加一个"}
    do: ["transfer {next}"]
    wait: "leader == next and calm"
    say:
      en: "Every new leader first appends an empty entry (a no-op) in its own term. Once that is committed, so is everything before it."
      zh_CN: "每个领导者都先写一个自己任期的空条目（noop）。它一提交，前面的也就全部提交了。"
    header: [term]
    term: {en: "empty entry", zh_CN: "空条目"}
    point: ["entry noop"]
  - ask: {en: "An entry from an earlier term is on three of five disks. Can the leader consider it committed?", zh_CN: "一个旧任期的条目，五块磁盘里已有三块存下了它。领导者能认定它已提交吗？"}
    choices:
      - {en: "Yes, three of five is a majority.", zh_CN: "能，五个里有三个就是多数派。"}
      - {en: "No, a later leader can still overwrite it.", zh_CN: "不能，以后的领导者还能覆盖它。", right: true}
      - {en: "No, the leader discards old entries.", zh_CN: "不能，旧任期的条目必须丢弃。"}
    # Write a key so that the Rules tab shows the rule being used.
    do: ["put y 1"]
    wait: "calm"
    say:
      en: "A leader only counts replicas of entries from its current term, as it just did for y = 1. The next lesson shows why."
      zh_CN: "领导者只统计自己任期的条目存了几份，刚才的 y = 1 就是这样。为什么？看下一课。"
    point: ["entry put y = 1"]
  - remember: {last_leader: "leader", heir: "follower"}
    task:
      en: "In the “Node” tab, use “Actions ▾” to make another node the leader. Watch the logs for its empty entry."
      zh_CN: "用“节点”标签页里的“操作 ▾”让另一个节点当上领导者，并在日志里留意它的空条目。"
    hints:
      - {when: "in_touch < majority", en: "An election requires three of the five nodes. Start or resume a node, or press H to heal the links.", zh_CN: "五个里要有三个才能选出领导者。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {en: "Select {heir}, click “Actions ▾” and choose “More” → “Transfer leadership”.", zh_CN: "选中 {heir}，点击“操作 ▾”，再选择“更多”→“把领导权移交给它”。"}
    solution: ["transfer {heir}"]
    mistakes:
      - ["put y 2"]
      - ["kill {heir}"]
    wait: "leader != '' and leader != last_leader and commit(leader) == last(leader) and termat(leader, last(leader)) == term(leader)"
    say:
      en: "{leader} is the leader for term {term(leader)}. Its first entry in this term is the empty one, shown as noop."
      zh_CN: "{leader} 是任期 {term(leader)} 的领导者。它在这个任期的第一个条目，就是空条目 noop。"
    show: {picture: "logs", tab: "node", select: "{heir}"}
    point: ["at {leader} entry noop"]
review:
  - ask: {en: "When is an entry permanently safe?", zh_CN: "条目什么时候才永远安全？"}
    choices:
      - {en: "Once the leader has it on disk", zh_CN: "领导者把它落盘以后"}
      - {en: "Once the leader has committed it", zh_CN: "领导者把它提交以后", right: true}
      - {en: "Once any majority has it on disk", zh_CN: "任意一个多数派落盘以后", position: 2}
    say: {en: "Once an entry is committed, every node that could become leader has it.", zh_CN: "条目一旦提交，每个可能当选的节点都有它。"}
    replay: 2
  - ask: {en: "What would go wrong without the empty entry?", zh_CN: "没有空条目会出什么问题？"}
    choices:
      - {en: "Old entries would wait for the next write.", zh_CN: "旧条目要等到下一次写入才能提交。", right: true}
      - {en: "Old entries would be lost in each election.", zh_CN: "每次选举都会丢掉旧任期的条目。"}
      - {en: "Followers wouldn’t learn who the leader is.", zh_CN: "跟随者无法得知新的领导者是谁。", position: 1}
    say: {en: "A new leader wouldn’t know which entries are committed, so it couldn’t serve reads.", zh_CN: "新领导者无法知道什么已提交，也就无法应答读取。"}
    replay: 6
  - ask: {en: "Can a committed entry in a follower’s log ever be overwritten?", zh_CN: "跟随者日志里已提交的条目，会被覆盖吗？"}
    choices:
      - {en: "No, every later leader has the same entry.", zh_CN: "不会，以后所有的领导者都有它。", right: true}
      - {en: "Yes, if a leader with a higher term says so.", zh_CN: "会，只要更高任期的领导者要求。"}
      - {en: "Yes, if it hasn’t been applied there yet.", zh_CN: "会，只要它还没有被应用。", position: 2}
    say: {en: "Every later leader has all the committed entries, so its log never conflicts with them.", zh_CN: "此后的每个领导者都有全部已提交的条目，所以它的日志不会与这些条目冲突。"}
    replay: 4
plan:
  - {minutes: 10, en: "Two sets of notes from the same lecture differ from page 5 onward. Which do you copy, and why?", zh_CN: "同一门课的两本笔记，从第 5 页起不一样。你抄哪一本？为什么？"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 5, en: "In the Rules tab, look at the rule that a leader only counts replicas of current-term entries.", zh_CN: "在“规则”标签页里，看看“只统计当前任期条目的副本”这条规则。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "An entry is committed as soon as a majority has stored it.", zh_CN: "多数派存下的就是已提交的。"}
    right: {en: "That’s true only if the entry is from the leader’s current term, or comes before a committed entry from that term.", zh_CN: "条目要么属于领导者自己的任期，要么后面有一个这样的条目已经提交，才算已提交。"}
