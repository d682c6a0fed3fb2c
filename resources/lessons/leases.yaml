title: {en: "Leases", zh_CN: "租约"}
about:
  en: "A client can attach its keys to a lease. What happens to them when the client, or the leader, is gone?"
  zh_CN: "客户端可以把键绑定在租约上。客户端或者领导者不在了，这些键会怎样？"
minutes: 7
cluster: {nodes: 3}
steps:
  - wait: "calm"
    show: {picture: "store", layers: ["chart", "leases"], accent: "leases"}
  # The TTL is longer than a class, so the lease cannot expire during a discussion.
  - first: {en: "A worker requests a lease and attaches the key worker/1 to it.", zh_CN: "一个工作进程将申请租约，并把键 worker/1 绑定在上面。"}
    do: ["at {leader} grant 3600 as lease", "attach {lease} worker/1 alive"]
    wait: "calm and leases(leader) == 1 and left(lease) > 0"
    say:
      en: "The lease has a time to live (TTL) of 3600 seconds, and the countdown has begun. The key worker/1 lasts only as long as the lease."
      zh_CN: "这个租约（lease）的生存时间（TTL）是 3600 秒，倒计时已经开始。租约一结束，键 worker/1 就会被删除。"
    term: {en: "lease", zh_CN: "租约"}
    show: {select: "{leader}"}
    point: ["layer leases", "key worker/1"]
  - remember: {before: "revision"}
    ask: {en: "The store is at revision {before}. What will its revision be after the worker renews its lease?", zh_CN: "存储现在是修订版本 {before}。工作进程续约之后，修订版本是多少？"}
    pick: number
    choices:
      - {value: "{before}", right: "revision == before", expected: true}
      - {value: "{before + 1}", right: "revision == before + 1"}
      - {value: "{before + 2}", right: "revision == before + 2"}
    first: {en: "The worker is still alive, so it renews its lease. Watch the countdown.", zh_CN: "工作进程还活着，所以它会续约。注意看倒计时。"}
    do: [{until: "left(lease) <= 3594"}, "at {leader} renew {lease}"]
    wait: "calm and left(lease) > 0"
    say:
      en: "The countdown has restarted from 3600 seconds. A renewal changes no key, so the revision is still {revision}."
      zh_CN: "倒计时从 3600 秒重新开始。续约不修改任何键，所以修订版本仍是 {revision}。"
    point: ["layer leases"]
  - remember: {boss: "leader"}
    ask: {en: "The leader, {boss}, crashes. What happens to the lease?", zh_CN: "倒计时还没结束，领导者 {boss} 宕机了。租约会怎样？"}
    choices:
      - {en: "It expires, because {boss} was timing it.", zh_CN: "会到期，因为计时的是 {boss}。", right: "leases(leader) == 0"}
      - {en: "It survives, and the next leader times it.", zh_CN: "会保留，改由新的领导者计时。", right: "leases(leader) == 1", expected: true}
      - {en: "It survives, but it can no longer expire.", zh_CN: "会保留，但再也不会到期。", position: 1}
    task:
      en: "Crash the leader: click {boss} and choose “Kill”."
      zh_CN: "让领导者宕机：点击 {boss}，选择“杀死”。"
    next: {en: "Kill {boss}", zh_CN: "杀死 {boss}"}
    solution: ["kill {boss}"]
    done: "process(boss) == 'stopped'"
    wait: "leader != '' and leader != boss and left(lease) > 0 and exists(leader, 'worker/1')"
    say:
      en: "{leader} restarted the countdown from 3600 seconds plus one election timeout. A leader change extends a lease, but never cuts it short."
      zh_CN: "{leader} 从 3600 秒加一个选举超时重新开始倒计时。更换领导者可能让租约超出 TTL，但绝不会让它提前到期。"
    header: [leader]
    show: {select: "{leader}"}
    point: ["layer leases", "node {leader}"]
  - task:
      en: "The worker shuts down cleanly, and gives up its lease. Type in the Console:\netcdctl lease revoke {lease}"
      zh_CN: "工作进程正常退出，交还租约。在控制台输入：\netcdctl lease revoke {lease}"
    type: "etcdctl lease revoke {lease}"
    solution: ["revoke {lease}"]
    done: "leader != '' and leases(leader) == 0"
    do: ["start --node {boss}"]
    wait: "leader != '' and leases(leader) == 0 and deleted(leader, 'worker/1') > 0"
    say:
      en: "The lease was revoked, and the key worker/1 was deleted along with it. We also restart {boss}."
      zh_CN: "租约被撤销了，键 worker/1 也随之删除。我们还重启了 {boss}。"
    term: {en: "revoked", zh_CN: "撤销"}
    show: {select: "{leader}"}
    point: ["key worker/1 deleted"]
  - wait: "calm and running == 3"
  - remember: {now: "leader", a: "follower(1)"}
    ask: {en: "Another worker writes a key through {a}, with a 5-second lease, and crashes. Who decides to delete the key?", zh_CN: "另一个工作进程通过 {a} 写入一个键，租约是 5 秒，随后这个进程崩溃了。由谁决定删除这个键？"}
    choices:
      - {en: "{a}, which took the request", zh_CN: "接受请求的 {a}"}
      - {en: "Each node, by its own clock", zh_CN: "各节点按自己的时钟决定"}
      - {en: "{now}, which is the leader", zh_CN: "担任领导者的 {now}", right: true}
    first: {en: "The worker writes worker/2 with its lease, and never renews it.", zh_CN: "接下来，工作进程写入 worker/2 并绑定租约，之后再也不续约。"}
    do: ["at {a} grant 5 as short", "at {a} put worker/2 alive --lease {short}"]
    wait: "calm and leases(leader) == 0 and deleted(leader, 'worker/2') > 0"
    within: 60s
    say:
      en: "No one renewed the lease, so it expired. The leader revoked it through the log, which deleted worker/2."
      zh_CN: "没有人续约，租约到期了。领导者通过日志撤销它，worker/2 随之被删除。"
    term: {en: "expired", zh_CN: "到期"}
    show: {select: "{leader}", keys: [worker/2]}
    point: ["key worker/2 deleted", "entry lease revoke {short}", "node {leader}"]
  - task:
      en: "Create a key named temp that will disappear by itself."
      zh_CN: "创建一个名为 temp 的键，让它到时候自己消失。"
    hints:
      - {when: "exists(leader, 'temp') and leases(leader) == 0", en: "temp has no lease, so it would stay forever. Get one with etcdctl lease grant 600.", zh_CN: "temp 没有绑定租约，会一直留着。请先用 etcdctl lease grant 600 申请一个。"}
      - {when: "leases(leader) > 0", en: "You have a lease. Now run etcdctl put temp 1 --lease=ID, and replace ID with the one that was printed.", zh_CN: "租约有了。现在执行 etcdctl put temp 1 --lease=ID，把 ID 换成刚才输出的那串字符。"}
      - {en: "Start with a lease: etcdctl lease grant 600", zh_CN: "先申请一个租约：etcdctl lease grant 600"}
    solution: ["at {leader} grant 3600 as own", "attach {own} temp 1"]
    mistakes:
      - ["put temp 1"]
      - ["grant --ttl 3600"]
    done: "leader != '' and lease(leader, 'temp') != ''"
    say:
      en: "temp lasts only as long as its lease. A service keeps renewing its lease to show that it is still alive."
      zh_CN: "租约一结束，temp 就会消失。服务靠不断续约来表明自己还在。"
    show: {tab: console, layers: [chart, leases], accent: leases, select: "{leader}"}
    point: ["layer leases"]
review:
  - ask: {en: "Do the followers count a lease down too?", zh_CN: "跟随者也会给租约倒计时吗？"}
    choices:
      - {en: "Yes, each deletes the keys on its own.", zh_CN: "会，各自到时间就删除键。"}
      - {en: "No, they wait for the leader’s revocation.", zh_CN: "不会，它们等领导者来撤销。", right: true}
      - {en: "No, they don’t know that the lease exists.", zh_CN: "不会，它们不知道有这个租约。"}
    say: {en: "The followers know about the lease, but they wait for the leader to revoke it through the log.", zh_CN: "跟随者知道有这个租约，但要等领导者通过日志撤销它。"}
  - ask: {en: "Is it safe for a worker to keep working after its lease expires?", zh_CN: "租约到期的工作进程可以继续工作吗？"}
    choices:
      - {en: "No, another worker may have taken over.", zh_CN: "不可以，别的进程可能已经接替了它。", right: true}
      - {en: "Yes, etcd usually stops it in time.", zh_CN: "可以，etcd 通常会及时叫停它。"}
      - {en: "Yes, it can usually renew the lease later.", zh_CN: "可以，事后通常还能补上续约。", position: 2}
    say:
      en: "A clock check isn’t enough, as the worker may be paused right after it. Fence each write: make it conditional on the create revision of the leased key."
      zh_CN: "光检查租约是否到期还不够，因为进程可能刚检查完就被暂停。每次写入都要先比较绑定租约的那个键的创建修订版本（create revision），这叫做 fencing。"
    replay: 7
  - ask: {en: "Ten keys are attached to one lease. How many renewals does it take to keep them all?", zh_CN: "十个键挂在一个租约上。需要续约几次？"}
    choices:
      - {en: "One renewal for the lease", zh_CN: "给租约续约一次", right: true}
      - {en: "One renewal for each key", zh_CN: "给每个键各续约一次"}
      - {en: "No renewal while they are written", zh_CN: "一直写入就不用续约", position: 1}
    say: {en: "You renew the lease, not the individual keys.", zh_CN: "续的是租约，不是键。"}
plan:
  - {minutes: 3, en: "Think of a parking meter. Who checks whether your time is up, and whose clock counts?", zh_CN: "想想停车计时器：谁来检查是否超时？以谁的时钟为准？"}
  - {minutes: 7, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "On paper, design a system of three workers in which exactly one is active at a time.", zh_CN: "在纸上设计：三个工作进程，始终只有一个在工作。"}
misconceptions:
  - wrong: {en: "A lease is enough to make a lock safe.", zh_CN: "有了租约，锁就是安全的。"}
    right: {en: "A paused client may wake up after its lease has expired. Its writes still need to be checked, for example against the key’s revision.", zh_CN: "暂停的客户端可能醒得太晚。它写的内容必须检查，例如用键的修订版本（revision）。"}
