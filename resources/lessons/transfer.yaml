title: {en: "Transferring leadership", zh_CN: "移交领导权"}
about:
  en: "You don’t have to kill a leader to take it down for maintenance. See what a leadership transfer can and can’t do."
  zh_CN: "领导者要停机维护，不必直接杀死它：移交能做到什么，又做不到什么？"
minutes: 5
looks: cells
cluster: {nodes: 3}
rewindable: true
steps:
  - wait: "calm"
    show: {disc: term}
  - do: ["put x 1"]
    wait: "calm"
    say:
      en: "The leader, {leader}, needs an upgrade. If we simply killed it, clients would have to wait for an election."
      zh_CN: "{leader} 是领导者，但需要升级。如果为此杀死它，客户端就要等一次选举。"
    header: [leader]
    show: {disc: term}
    point: ["node {leader}"]
  - remember: {boss: "leader", next: "follower", old: "term"}
    ask: {en: "{boss} leads term {old}, and transfers leadership to {next}. Which term will {next} lead?", zh_CN: "{boss} 是任期 {old} 的领导者，它把领导权移交给 {next}。{next} 会成为哪个任期的领导者？"}
    pick: number
    choices:
      - {value: "{old}", right: "term == old"}
      - {value: "{old + 1}", right: "term == old + 1", expected: true}
      - {value: "{old + 2}", right: "term == old + 2"}
    task:
      en: "Hand over: click {next} and choose “More” → “Transfer leadership”."
      zh_CN: "进行移交：点击 {next}，选择“更多”→“把领导权移交给它”。"
    next: {en: "Transfer to {next}", zh_CN: "移交给 {next}"}
    solution: ["transfer {next}"]
    done: "leader == next"
    wait: "leader == next and calm and term > old"
    say:
      en: "{boss}’s TimeoutNow message told {next} to campaign at once. The term went from {old} to {term}, which shows that {next} was elected."
      zh_CN: "{boss} 用 TimeoutNow 消息让 {next} 立即竞选。任期原来是 {old}，现在是 {term}：{next} 是选出来的。"
    header: [term]
    term: {en: "campaign", zh_CN: "竞选"}
    point: ["node {next}", "at {boss} message campaign-now to {next}"]
  - task:
      en: "Take the old leader down for its upgrade: click {boss} and choose “Freeze”."
      zh_CN: "让旧领导者停下来升级：点击 {boss}，选择“冻结”。"
    next: {en: "Freeze {boss}", zh_CN: "冻结 {boss}"}
    solution: ["pause {boss}"]
    done: "process(boss) == 'paused'"
    do: ["at {next} put x 2"]
    wait: "process(boss) == 'paused' and disks_with('put x = 2') == 2 and commit(next) >= entry(next, 'put x = 2')"
    say:
      en: "A client has written x = 2 through {next}, although {boss} is frozen. No election was needed."
      zh_CN: "{boss} 冻结着，客户端仍通过 {next} 写入了 x = 2，也不需要重新选举。"
    point: ["client Alice", "node {boss}"]
  - ask: {en: "{next} tries to transfer leadership back to the frozen {boss}. Who is the leader afterward?", zh_CN: "{next} 试图把领导权交还给冻结中的 {boss}。之后谁是领导者？"}
    pick: node
    choices:
      - {value: "{boss}", right: "leader == boss"}
      - {value: "{next}", right: "leader == next", expected: true}
      - {en: "No one", zh_CN: "没有人", right: "leader == ''"}
    do: [{refused: "transfer {boss}"}]
    wait: "leader == next"
    say:
      en: "The transfer failed because the successor never responded. After one election timeout, the leader cancels it and stays in charge."
      zh_CN: "移交没有成功：继任者没有回音。等满一个选举超时，领导者就取消移交，继续领导。"
    point: ["action transfer", "node {next}", "node {boss}"]
  - task:
      en: "The upgrade is done. Make {boss} the leader again, without killing any node."
      zh_CN: "升级完成了。不杀死任何节点，让 {boss} 重新当上领导者。"
    hints:
      - {when: "stopped > 0", en: "A node has been killed. Choose “Start” from its menu, then continue.", zh_CN: "有节点被杀死了：在它的菜单里选择“启动”，再继续。"}
      - {when: "process(boss) == 'running' and leader != boss", en: "{boss} is back as a follower. Now choose “More” → “Transfer leadership” from its menu.", zh_CN: "{boss} 回来了，现在是跟随者。接着在它的菜单里选择“更多”→“把领导权移交给它”。"}
      - {en: "In {boss}’s menu, choose “Resume” and then “More” → “Transfer leadership”.", zh_CN: "先“解冻”，再“更多”→“把领导权移交给它”，都在 {boss} 的菜单里。"}
    solution: ["resume {boss}", "transfer {boss}"]
    mistakes:
      - ["resume {boss}", {until: "running == 3 and calm"}]
      - ["kill {next}", "resume {boss}"]
    wait: "leader == boss and calm and stopped == 0"
    say:
      en: "Leadership has moved back to {boss}. A rolling upgrade of etcd uses such transfers, one node at a time."
      zh_CN: "领导权又回到了 {boss}。etcd 的滚动升级就是这样，一次移交、升级一个节点。"
    point: ["node {boss}"]
review:
  - ask: {en: "What does the leader do with writes during a transfer?", zh_CN: "移交期间，领导者怎样处理写入？"}
    choices:
      - {en: "It stops accepting new writes.", zh_CN: "暂时不接受新的写入。", right: true}
      - {en: "It undoes its uncommitted writes.", zh_CN: "撤销还没有提交的写入。"}
      - {en: "It shares them with its successor.", zh_CN: "和继任者一起接受写入。"}
    say: {en: "If the leader kept accepting writes, the successor might never catch up.", zh_CN: "如果领导者继续接受写入，继任者可能永远追不上。"}
    replay: 3
  - ask: {en: "Why can the successor campaign while the other nodes still have a working leader?", zh_CN: "大家都能收到领导者的消息，为什么继任者还可以竞选？"}
    choices:
      - {en: "Its RequestVote is flagged as a transfer.", zh_CN: "它的 RequestVote 注明了这是移交。", right: true}
      - {en: "Its log is longer than the leader’s log.", zh_CN: "它的日志比现任领导者的还要长。"}
      - {en: "It inherits the votes of the old leader.", zh_CN: "它继承了旧领导者得到的选票。", position: 1}
    say: {en: "Normally, nodes ignore vote requests while they are still hearing from a leader.", zh_CN: "平时，只要还能收到领导者的消息，节点就会忽略投票请求。"}
    replay: 3
  - ask: {en: "What does an etcd leader do when it receives SIGTERM?", zh_CN: "etcd 的领导者收到 SIGTERM 时会自动做什么？"}
    choices:
      - {en: "It transfers leadership, then exits.", zh_CN: "先移交领导权，再退出。", right: true}
      - {en: "It takes a snapshot, then exits.", zh_CN: "先保存一份快照，再退出。"}
      - {en: "It removes its membership, then exits.", zh_CN: "先把自己移出集群，再退出。", position: 2}
    say: {en: "That’s why a graceful shutdown is less disruptive than kill -9.", zh_CN: "所以正常停止比 kill -9 温和。"}
plan:
  - {minutes: 3, en: "In a relay race, when does the second runner start running?", zh_CN: "接力赛：第二棒什么时候起跑？"}
  - {minutes: 5, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 15, en: "Kill the leader, then try a transfer. Compare the two gaps in the client lane of the timeline.", zh_CN: "先杀死领导者，再做一次移交：在时间线的客户端泳道上比较两次停顿。"}
misconceptions:
  - wrong: {en: "A transfer appoints the new leader.", zh_CN: "移交就是指定新领导者。"}
    right: {en: "A transfer only tells the chosen node to start an election as soon as it has caught up.", zh_CN: "移交只是让选定的节点在追上日志后立即发起选举。"}
