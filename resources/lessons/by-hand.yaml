title: {en: "Starting a cluster by hand", zh_CN: "亲手搭一个集群"}
about:
  en: "Start three members one at a time, and learn what each of etcd’s startup flags means."
  zh_CN: "逐个启动三个成员，了解 etcd 各个启动参数的含义。"
minutes: 6
looks: cells
cluster: {nodes: 3}
engine: raftarium  # no proxy sees the vote requests that a lone etcd member sends to stopped ones
steps:
  - wait: "running == 3 and last(n1) > 0 and last(n2) > 0 and last(n3) > 0"
    show: {disc: term}
  - do: ["stop n1", "stop n2", "stop n3", "wipe '*'"]
    wait: "stopped == 3"
    say:
      en: "We have three machines with empty disks. Each member gets its own --name, and a --data-dir for its log and store."
      zh_CN: "三台机器，磁盘都是空的。每个成员有自己的 --name，还有存放日志和存储的 --data-dir。"
    point: ["at n1 flags name data-dir", "at n2 flags name data-dir", "at n3 flags name data-dir"]
  - say:
      en: "Each member listens on two ports, one for clients and one for peers. The defaults are 2379 and 2380, but we picked free ports."
      zh_CN: "每个成员监听两个端口，一个给客户端，一个给其他成员。默认是 2379 和 2380，这里用的是空闲端口。"
    point: ["at n1 flags listen-client-urls listen-peer-urls"]
  - say:
      en: "If others reach the member at a different address, set it with --advertise-client-urls and --initial-advertise-peer-urls."
      zh_CN: "如果别人要通过另一个地址访问它，就用 --advertise-client-urls 和 --initial-advertise-peer-urls 指定。"
    point: ["at n1 flags advertise-client-urls initial-advertise-peer-urls"]
  - ask: {en: "n1 starts with --initial-cluster n1=…,n2=…,n3=…. How many more members must start before there can be a leader?", zh_CN: "n1 带着 --initial-cluster n1=…,n2=…,n3=… 启动。还要再启动几个成员，才可能有领导者？"}
    pick: number
    choices:
      - {value: "0", right: "majority - running == 0"}
      - {value: "1", right: "majority - running == 1", expected: true}
      - {value: "2", right: "majority - running == 2"}
    task:
      en: "Start the first member: click n1 and choose “Start”."
      zh_CN: "启动第一个成员：点击 n1，选择“启动”。"
    next: {en: "Start n1", zh_CN: "启动 n1"}
    solution: ["start --node n1"]
    done: "process(n1) == 'running'"
    wait: "role(n1) == 'pre-candidate' and last(n1) == 3"
    say:
      en: "Every node’s log starts with the three members, already committed. A quorum is two, but n1 has only its own support."
      zh_CN: "每个节点一启动就把三个成员写进日志，直接算作已提交。多数派是两个，而现在只有 n1 自己。"
    show: {picture: logs}
    point: ["tally", "at n1 entry add n3"]
  - task:
      en: "Get the cluster to elect a leader."
      zh_CN: "让集群有一个领导者。"
    hints:
      - {en: "Two of the three nodes must be up and able to reach each other.", zh_CN: "三个里要有两个在运行，并且能互相联系。", when: "running == 0 or paused > 0 or in_touch < running"}
      - {en: "Click n2 and choose “Start”.", zh_CN: "点击 n2，选择“启动”。"}
    solution: ["start --node n2"]
    mistakes:
      - ["campaign n1"]
      - ["kill n1", "start --node n2"]
    wait: "calm and running >= 2"
    say:
      en: "A quorum is up. Members recognize each other as one cluster if they have the same member list and --initial-cluster-token."
      zh_CN: "多数派在运行了。只要成员名单和 --initial-cluster-token 相同，各成员就会认定彼此属于同一个集群。"
    point: ["at {leader} flags initial-cluster-token", "members"]
  - first: {en: "Now we bring up all the members, and a client writes x = 1.", zh_CN: "接下来我们让所有成员都运行起来，一个客户端写入 x = 1。"}
    do: ["heal", "start", {until: "running == members and calm"}, "put x 1"]
    wait: "running == members and calm"
    say:
      en: "The cluster is complete. Any additional member must first be registered with etcdctl member add."
      zh_CN: "集群齐了。再要加成员，得先用 etcdctl member add 登记。"
    point: ["members"]
  - ask: {en: "We register a new member and start it with an empty disk. What will its log contain?", zh_CN: "登记了一个新成员，它带着空磁盘启动。它的日志里会有什么？"}
    choices:
      - {en: "Just the writes made after it joined", zh_CN: "仅有它加入之后的写入", right: "logs_with('put x = 1') < members"}
      - {en: "The writes from before and after it joined", zh_CN: "它加入之前和之后的写入", right: "logs_with('put x = 1') == members", expected: true}
      - {en: "The writes that we copy from a backup", zh_CN: "我们从备份复制过去的写入"}
    task:
      en: "In the “Members” tab, click “Add a voter”. That runs etcdctl member add, and starts the new node."
      zh_CN: "在“成员”标签页里点击“添加投票成员”。它会执行 etcdctl member add，并启动新节点。"
    next: {en: "Add a voter", zh_CN: "添加投票成员"}
    solution: ["add"]
    done: "members > 3"
    wait: "voters > 3 and running == members and calm"
    within: 60s
    say:
      en: "The new member uses --initial-cluster-state existing, so it joins the cluster and gets its log from the leader."
      zh_CN: "新成员用的是 --initial-cluster-state existing：它不建立集群，日志从领导者那里来。"
    header: [leader]
    show: {tab: members}
    point: ["at {newest} flags initial-cluster-state", "node {newest}"]
review:
  - ask: {en: "You change --initial-cluster and restart a member that already has data. What happens?", zh_CN: "改了 --initial-cluster，再重启一个已有数据的成员。会有什么变化？"}
    choices:
      - {en: "It switches to the list in the flag.", zh_CN: "它改用参数里的新名单。"}
      - {en: "It keeps using the member list saved on its disk.", zh_CN: "它沿用磁盘上的名单。", right: true}
      - {en: "It erases its data and starts a new cluster.", zh_CN: "它清空数据并建立新集群。", position: 2}
    say:
      en: "The --initial-cluster flag is only used the first time a member starts."
      zh_CN: "--initial-cluster 只在成员第一次启动时有效。"
  - ask: {en: "The members run on different machines. In which flag does the address 0.0.0.0 work?", zh_CN: "各成员在不同的机器上。0.0.0.0 写在哪个参数里能正常工作？"}
    choices:
      - {en: "In --listen-peer-urls", zh_CN: "--listen-peer-urls", right: true}
      - {en: "In --initial-advertise-peer-urls", zh_CN: "--initial-advertise-peer-urls"}
      - {en: "In --initial-cluster", zh_CN: "--initial-cluster"}
    say:
      en: "0.0.0.0 means “listen on every interface”. It isn’t an address that other machines can connect to."
      zh_CN: "0.0.0.0 表示监听本机的所有网络接口，别的机器无法用它来连接。"
  - ask: {en: "One of the three members starts with a different cluster token. What happens?", zh_CN: "三个成员里有一个用了别的 --initial-cluster-token。会怎样？"}
    choices:
      - {en: "The others accept it as a follower.", zh_CN: "其他成员接受它为跟随者。"}
      - {en: "The others reject its messages.", zh_CN: "其他成员拒绝它的消息。", right: true}
      - {en: "The others send it the right token.", zh_CN: "其他成员把正确的 token 发给它。", position: 1}
    say:
      en: "That member computes a different cluster ID, so the others treat it as part of another cluster."
      zh_CN: "它算出的集群 ID 不同，其他成员会认为它属于另一个集群。"
plan:
  - {minutes: 5, en: "What do three machines need to know in order to find each other?", zh_CN: "三台机器要知道什么，才能找到彼此？"}
  - {minutes: 6, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Start three members in separate terminals, as described on the guide's page about raftarium-node.", zh_CN: "按指南中介绍 raftarium-node 的页面，在终端里启动三个成员。"}
misconceptions:
  - wrong: {en: "The first member to start becomes the leader.", zh_CN: "最先启动的成员就是领导者。"}
    right: {en: "Like any other member, the first one needs votes from a majority of the listed members.", zh_CN: "它和别的成员一样，要等名单里的多数派。"}
