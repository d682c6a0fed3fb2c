place: 4.3
title: {en: "A cluster by hand", zh_CN: "亲手搭一个集群"}
about:
  en: "Three members are started one after the other. What does each of etcd’s flags tell them?"
  zh_CN: "逐个启动三个成员。etcd 的每个参数告诉了它们什么？"
minutes: 6
cluster: {nodes: 3}
steps:
  - wait: "running == 3"
  - do: ["kill n1", "kill n2", "kill n3", "wipe '*'"]
    wait: "stopped == 3"
    say:
      en: "Three machines with empty disks. Each member gets its own --name, and a --data-dir for its log and store."
      zh_CN: "三台机器，磁盘都是空的。每个成员有自己的 --name，还有存放日志和存储的 --data-dir。"
  - say:
      en: "A member opens two ports: --listen-client-urls for clients (2379 by default), --listen-peer-urls for members (2380)."
      zh_CN: "每个成员开两个端口：--listen-client-urls 给客户端（默认 2379），--listen-peer-urls 给其他成员（默认 2380）。"
  - say:
      en: "Others may reach it by another address: --advertise-client-urls and --initial-advertise-peer-urls say which."
      zh_CN: "别人访问它时可能要用另一个地址：--advertise-client-urls 和 --initial-advertise-peer-urls 说的就是这个地址。"
  - ask: {en: "n1 starts alone, with --initial-cluster n1=…,n2=…,n3=…. Does it become the leader?", zh_CN: "n1 带着 --initial-cluster n1=…,n2=…,n3=… 独自启动。它会当选吗？"}
    choices:
      - {en: "Yes: the first one founds the cluster.", zh_CN: "会：第一个成员建立集群。", right: "leader == n1"}
      - {en: "No: it needs a second vote.", zh_CN: "不会：它还需要一票。", right: "leader == ''"}
    do: ["start --node n1"]
    wait: "role(n1) == 'pre-candidate' and last(n1) == 3"
    say:
      en: "n1 has written the three members into its log. It asks for votes, and nobody answers."
      zh_CN: "n1 把三个成员写进了日志。它请求投票，却没有谁应答。"
  - task:
      en: "Give the cluster a leader."
      zh_CN: "让集群有一个领导者。"
    hints:
      - {en: "Two of three must run, and reach each other.", zh_CN: "三个里要有两个在运行，并且能互相联系。", when: "running == 0 or paused > 0 or in_touch < running"}
      - {en: "Click n2, and choose “Start”.", zh_CN: "点击 n2，选择“启动”。"}
    solution: ["start --node n2"]
    wait: "calm"
    say:
      en: "A majority runs. Its members have the same list and --initial-cluster-token, so they computed the same cluster id."
      zh_CN: "多数派在运行了。这些成员的名单和 --initial-cluster-token 都相同，所以算出的集群 ID 也相同。"
  - first: {en: "Now all of them run, and a client writes x = 1.", zh_CN: "现在所有成员都运行起来，一个客户端写入 x = 1。"}
    do: ["heal", "start", {until: "running == members and calm"}, "put x 1"]
    wait: "running == members and calm"
    say:
      en: "The cluster is complete. A further member must be announced first: etcdctl member add."
      zh_CN: "集群齐了。再要加成员，得先用 etcdctl member add 登记。"
  - ask: {en: "One is announced, and starts with an empty disk. What will its log hold?", zh_CN: "登记了一个新成员，它带着空磁盘启动。它的日志里会有什么？"}
    choices:
      - {en: "Only what is written from now on.", zh_CN: "只有从现在起写入的内容。", right: "logs_with('put x = 1') < members"}
      - {en: "All that the others have, x = 1 too.", zh_CN: "其他成员有的全都有，包括 x = 1。", right: "logs_with('put x = 1') == members"}
    do: ["add"]
    wait: "voters > 3 and running == members and calm"
    within: 60s
    say:
      en: "The new one has --initial-cluster-state existing: it founds nothing, and gets its log from the leader."
      zh_CN: "新成员用的是 --initial-cluster-state existing：它不建立集群，日志从领导者那里来。"
review:
  - ask: {en: "You change --initial-cluster and restart a member that has data. What changes?", zh_CN: "改了 --initial-cluster，再重启一个已有数据的成员。会有什么变化？"}
    choices:
      - {en: "It takes the new list.", zh_CN: "它会采用新名单。"}
      - {en: "Nothing: it has its members on its disk.", zh_CN: "没有变化：成员名单在它的磁盘上。", right: true}
    say:
      en: "That list counts at the first start only."
      zh_CN: "这份名单只在第一次启动时有效。"
  - ask: {en: "Where may 0.0.0.0 stand?", zh_CN: "0.0.0.0 可以写在哪里？"}
    choices:
      - {en: "In --listen-peer-urls", zh_CN: "--listen-peer-urls 里", right: true}
      - {en: "In --initial-advertise-peer-urls", zh_CN: "--initial-advertise-peer-urls 里"}
    say:
      en: "It means all addresses of this machine. No other machine can call it."
      zh_CN: "它表示本机的所有地址，别的机器无法用它来连接。"
  - ask: {en: "One of the three gets another token. What happens?", zh_CN: "三个里有一个用了别的 token。会怎样？"}
    choices:
      - {en: "It joins as a follower.", zh_CN: "它作为跟随者加入。"}
      - {en: "The others refuse its messages.", zh_CN: "其他成员拒绝它的消息。", right: true}
    say:
      en: "It has computed other ids: it belongs to another cluster."
      zh_CN: "它算出的 ID 不同，属于另一个集群。"
plan:
  - {minutes: 10, en: "What must three machines know to find each other?", zh_CN: "三台机器要知道什么，才能找到彼此？"}
  - {minutes: 15, en: "Take the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Start three members in terminals, as cluster/README.md shows.", zh_CN: "按 cluster/README.md，在终端里启动三个成员。"}
  - {minutes: 10, en: "The three questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "The first member that starts is the leader.", zh_CN: "最先启动的成员就是领导者。"}
    right: {en: "It waits for a majority of its list, like any other.", zh_CN: "它和别的成员一样，要等名单里的多数派。"}
