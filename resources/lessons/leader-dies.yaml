title: {en: "The leader crashes", zh_CN: "领导者宕机"}
about:
  en: "Learn which nodes can become the next leader, and why a committed write survives every change of leader."
  zh_CN: "谁可以接任？为什么换了领导者，已提交的写入也不会丢？"
minutes: 9
looks: cells
cluster: {nodes: 3}
rewindable: true
steps:
  - wait: "calm"
    show: {disc: term}
  - remember: {boss: "leader", a: "follower(1)", b: "follower(2)"}
    first:
      en: "We cut the link between {boss} and {b}. Then a client writes x = 5."
      zh_CN: "接下来，我们切断 {boss} 与 {b} 之间的链路，然后一个客户端写入 x = 5。"
    do: ["hold '*' timers", "cut {boss} {b}", "at {boss} put x 5"]
    hold: timers
    wait: "entry(boss, 'put x = 5') > 0 and commit(a) >= entry(boss, 'put x = 5') and entry(b, 'put x = 5') == 0"
    say:
      en: "x = 5 is committed on {boss} and {a}, but {b} has never seen it."
      zh_CN: "x = 5 已存到 {boss} 和 {a} 上并已提交，而 {b} 从没见过它。"
    header: [commit]
    show: {picture: "logs", entry: "entry(boss, 'put x = 5')"}
    point: ["entry put x = 5"]
  # The election advances one message at a time, so that {a}’s first append is still waiting afterward.
  - ask: {en: "{boss} crashes. {a} and {b} can still reach each other. Who becomes the next leader?", zh_CN: "如果 {boss} 宕机，而 {a} 和 {b} 还能互相联系，谁会当领导者？"}
    pick: node
    choices:
      - {value: "{a}", right: "leader == a", expected: true}
      - {value: "{b}", right: "leader == b"}
      - {en: "Whichever times out first", zh_CN: "先超时的那个"}
    task:
      en: "Crash the leader: click {boss} and choose “Kill”."
      zh_CN: "让领导者宕机：点击 {boss}，选择“杀死”。"
    next: {en: "Kill {boss}", zh_CN: "杀死 {boss}"}
    solution: ["kill {boss}"]
    done: "process(boss) == 'stopped'"
    do:
      - "hold {a} {b}"
      - "timeout {b}"
      - {until: "role(b) == 'pre-candidate'"}
      - "timeout {a}"
      - {until: "role(a) == 'pre-candidate'"}
      - "deliver all"
      - {until: "role(a) == 'candidate'"}
      - "hold {b} {a}"
      - "hold {a} {b} --off"
      - {until: "vote(b) == a"}
      - "hold {a} {b}"
      - "hold {b} {a} --off"
      - {until: "leader == a"}
      - "hold {b} {a}"
    wait: "process(boss) == 'stopped' and leader != '' and entry(leader, 'put x = 5') > 0"
    hold: timers
    say:
      en: "{leader} wins, because it has x = 5. Timing out first isn’t enough: a candidate’s log must be at least as up to date as its voter’s."
      zh_CN: "{leader} 当选了，因为它有 x = 5。仅仅先超时还不够：候选人的日志至少要和投票者的一样新。"
    term: {en: "up to date", zh_CN: "一样新"}
    show: {picture: ring}
    point: ["at {b} comparison", "at {leader} entry put x = 5"]
  - remember: {known: "last(b)"}
    wait: "leader == a and last(a) > known + 1"
    hold: timers
    say:
      en: "{a} sends {b} only entry {last(a)}. A new leader first guesses that a follower’s log is the same as its own. This is a probe."
      zh_CN: "{a} 只给 {b} 发了条目 {last(a)}。新领导者总是先假定跟随者的日志和自己的相同，这叫探测（probe）。"
    term: {en: "probe", zh_CN: "探测"}
    point: ["at {a} message append to {b}", "log {b}"]
  - ask: {en: "The append also names the entry before the new one, which {b} lacks. What does {b} do?", zh_CN: "这条追加消息还注明了前一个条目，而 {b} 没有它。{b} 会怎么做？"}
    choices:
      - {en: "It stores the entry and leaves a gap.", zh_CN: "存下新条目并留出空位。"}
      - {en: "It waits for {boss} to fill the gap.", zh_CN: "等 {boss} 来补上空位。"}
      - {en: "It rejects the append as a whole.", zh_CN: "拒绝整条追加消息。", right: "last(b) == known", expected: true}
    task:
      en: "Click {a}’s append, which is held on the link to {b}, and choose “Deliver”."
      zh_CN: "{a} 的追加消息正停在去 {b} 的路上。点击它，选择“送达”。"
    next: {en: "Deliver it to {b}", zh_CN: "送达 {b}"}
    solution: ["hold {a} {b} --off"]
    done: "leader(b) == a"
    do: ["hold {a} {b} --off"]
    wait: "leader(b) == a and last(b) == known"
    hold: timers
    say:
      en: "{b} rejected the append, because a log never has gaps. Its own log is unchanged."
      zh_CN: "{b} 拒绝了这条追加消息，因为日志不能有空位。它自己的日志没有变。"
    point: ["at {b} message append-rejected to {a}", "log {b}"]
  - ask: {en: "The rejection says where {b}’s log ends, so {a} backs up. With which entry will its next append start?", zh_CN: "拒绝消息说明了 {b} 的日志到哪里为止，于是 {a} 回退。它的下一条追加消息从哪个条目开始？"}
    pick: entry
    choices:
      - {value: "{known - 1}"}
      - {value: "{known}"}
      - {value: "{known + 1}", right: "last(b) == last(a)", expected: true}
      - {value: "{known + 2}"}
    task:
      en: "Click {b}’s rejection, which is held on the link to {a}, and choose “Deliver”."
      zh_CN: "{b} 的拒绝消息正停在去 {a} 的路上。点击它，选择“送达”。"
    next: {en: "Deliver it to {a}", zh_CN: "送达 {a}"}
    solution: ["hold {b} {a} --off"]
    done: "last(b) > known"
    do: ["hold {b} {a} --off"]
    wait: "calm and entry(b, 'put x = 5') > 0"
    say:
      en: "{a} backed up to index {known}, where the two logs agree, and sent everything after it. x = 5 has outlived the leader that wrote it."
      zh_CN: "{a} 回退到两份日志一致的索引 {known}，再发出它后面的所有条目。写入 x = 5 的领导者不在了，x = 5 还在。"
    header: [leader]
    show: {picture: logs}
    point: ["at {b} entry put x = 5"]
  - ask: {en: "{boss} comes back. Who is the leader afterward?", zh_CN: "如果 {boss} 重新启动，之后谁是领导者？"}
    pick: node
    choices:
      - {value: "{boss}", right: "leader == boss"}
      - {value: "{a}", right: "leader == a", expected: true}
      - {value: "{b}", right: "leader == b"}
    task:
      en: "Bring it back: click {boss} and choose “Start”."
      zh_CN: "重启这个节点：点击 {boss}，选择“启动”。"
    next: {en: "Start {boss}", zh_CN: "启动 {boss}"}
    solution: ["start --node {boss}"]
    done: "process(boss) == 'running'"
    do: ["heal"]
    wait: "process(boss) == 'running' and calm"
    say:
      en: "Every node starts up as a follower. {boss} stays one as long as heartbeats from {leader} keep arriving."
      zh_CN: "每个节点都以跟随者的身份启动。只要还能收到 {leader} 的心跳，{boss} 就一直是跟随者。"
    show: {picture: ring}
    point: ["node {boss}", "at {leader} message heartbeat to {boss}"]
  - task:
      en: "Make {boss} the leader again."
      zh_CN: "让 {boss} 重新当上领导者。"
    hints:
      - {when: "role(boss) == 'pre-candidate' and leader != ''", en: "“Time out now” isn’t enough, because the leader’s next heartbeat ends the attempt.", zh_CN: "光选“立即超时”不够：领导者的下一次心跳一到，这次尝试就结束了。"}
      - {when: "process(boss) != 'running'", en: "{boss} must be running to become leader. Choose “Start” or “Resume” from its menu.", zh_CN: "{boss} 要在运行才能当领导者：在它的菜单里选择“启动”或“解冻”。"}
      - {when: "in_touch < majority", en: "{boss} needs two votes. Start or resume a node, or press H to heal the links.", zh_CN: "{boss} 需要两票。请启动或解冻一个节点，或者按 H 修复链路。"}
      - {when: "leader != '' and leader != a", en: "{leader} is the leader now, not {boss}. Look under “More” in {boss}’s menu.", zh_CN: "现在的领导者是 {leader}，不是 {boss}。看看 {boss} 菜单里的“更多”。"}
      - {en: "{boss}’s log is fully up to date now. Check its menu for a way to make it the leader.", zh_CN: "它的日志现在不比别人差。{boss} 的菜单能帮上忙。"}
      - {en: "Choose “More” → “Transfer leadership” from {boss}’s menu.", zh_CN: "在 {boss} 的菜单里选择“更多”→“把领导权移交给它”。"}
    solution: ["transfer {boss}"]
    mistakes:
      - ["transfer {b}"]
      - ["restart {boss}"]
    wait: "leader == boss"
    say:
      en: "{boss} is the leader again, in a new term. Leadership never returns automatically; it takes an election every time."
      zh_CN: "{boss} 又当上了领导者，但已是新的任期：领导权不会自动恢复，每次都要重新赢得选票。"
    header: [term]
    point: ["votes"]
review:
  - ask: {en: "One log ends at (term 2, index 9), another at (term 3, index 5). Which is more up to date?", zh_CN: "两份日志的最后一个条目分别是（任期 2，索引 9）和（任期 3，索引 5）。哪份比较新？"}
    choices:
      - {en: "The first, because it has more entries", zh_CN: "第一份，因为它的条目比较多"}
      - {en: "The second, because its last term is higher", zh_CN: "第二份，因为它末尾的任期更高", right: true}
      - {en: "The second, because it has fewer entries", zh_CN: "第二份，因为它的条目比较少", position: 1}
    say: {en: "The terms of the last entries are compared first. Length only matters when those terms are equal.", zh_CN: "先比最后一个条目的任期；任期相同才比长度。"}
  - ask: {en: "Why is the winner of an election guaranteed to have every committed entry?", zh_CN: "为什么每个可能的当选者都有全部已提交的条目？"}
    choices:
      - {en: "Its voters include a node that has them.", zh_CN: "投票给它的节点里至少有一个存着这些条目。", right: true}
      - {en: "Its clients resend them after the election.", zh_CN: "选举之后客户端会重新发送这些条目。"}
      - {en: "Its voters send them along with their votes.", zh_CN: "投票的节点会把这些条目随选票发给它。", position: 1}
    say: {en: "The two majorities share a node, and that node won’t vote for a candidate that lacks those entries.", zh_CN: "两个多数派必有共同的节点，它不会投票给缺少这些条目的候选人。"}
  - ask: {en: "What does a client notice when the leader crashes?", zh_CN: "领导者宕机时，客户端会察觉到什么？"}
    choices:
      - {en: "Its writes stall until a new leader is elected.", zh_CN: "写入会停顿到选举结束。", right: true}
      - {en: "Its last acknowledged write disappears.", zh_CN: "最近得到应答的写入不见了。"}
      - {en: "Its writes go straight to a standby leader.", zh_CN: "写入立刻转给了备用领导者。", position: 2}
    say: {en: "There is no standby leader. Acknowledged writes are safe. An unacknowledged write may still take effect, so retrying it blindly could apply it twice.", zh_CN: "Raft 没有备用领导者。得到应答的写入不会丢。没有得到应答的写入仍可能生效，所以盲目重试可能写入两次。"}
plan:
  - {minutes: 3, en: "Ask the class what a new leader needs to know before it can take over.", zh_CN: "提问：继任者必须知道什么？"}
  - {minutes: 9, en: "Run the lesson. After the first reveal, ask students to explain the result.", zh_CN: "上这一课；第一次揭晓后追问为什么。"}
  - {minutes: 10, en: "In pairs, compare the last entries of six logs and rank the logs by how up to date they are.", zh_CN: "两人一组：比较六份日志的结尾并排序。"}
misconceptions:
  - wrong: {en: "The node with the longest log wins.", zh_CN: "日志最长的节点当选。"}
    right: {en: "The winner’s log must be at least as up to date as those of a majority, comparing the last entry’s term first and then the length. It doesn’t have to be the most up-to-date log in the cluster.", zh_CN: "当选者的日志至少要和多数派的一样新：先比最后一个条目的任期，相同才比长度。它不必是所有日志里最新的。"}
  - wrong: {en: "The node with the highest term wins.", zh_CN: "任期最高的节点当选。"}
    right: {en: "A higher term only starts an election. To win votes, a candidate needs an up-to-date log.", zh_CN: "更高的任期只是开始一次选举。选票投给日志足够新的节点。"}
