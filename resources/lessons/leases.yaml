place: 5.5
number: 18
title: {en: "Leases", zh_CN: "租约"}
about:
  en: "Keys disappear when no one renews their lease. This is how a cluster notices that a client is gone."
  zh_CN: "没有人续约，键就消失：集群就这样察觉客户端已经离开。"
minutes: 7
cluster: {nodes: 3}
steps:
  - wait: "calm"
  # The TTL is long enough for a class to discuss the question.
  - do: ["at {leader} grant 600 as lease", "attach {lease} worker/1 alive", "renew {lease}"]
    wait: "leader != '' and leases(leader) == 1 and left(lease) > 0"
    say:
      en: "A worker holds a lease with a ten-minute time to live (TTL), and the key worker/1 is attached to it. The clock is ticking."
      zh_CN: "一个工作进程持有生存时间（TTL）为十分钟的租约，键 worker/1 绑定在上面。倒计时已经开始。"
    term: {en: "lease", zh_CN: "租约"}
    show: {tab: "leases"}
  - remember: {boss: "leader"}
    ask: {en: "The leader, {boss}, crashes before the TTL runs out. What happens to the lease?", zh_CN: "计时过程中，领导者 {boss} 宕机了。租约会怎样？"}
    choices:
      - {en: "It expires, because {boss} was timing it.", zh_CN: "它结束了：时钟在 {boss} 那里。", right: "leases(leader) == 0"}
      - {en: "It survives, and the next leader takes over the countdown.", zh_CN: "它还在：由下一个领导者计时。", right: "leases(leader) == 1"}
    do: ["kill {boss}"]
    wait: "leader != '' and leader != boss and left(lease) > 0"
    say:
      en: "{leader} restarts the ten-minute countdown. A leader change can extend a lease beyond its TTL, but never cuts it short."
      zh_CN: "{leader} 从头开始计这十分钟：换了领导者，租约可能比约定的长，绝不会短。"
  - first: {en: "The worker shuts down cleanly and gives up its lease.", zh_CN: "工作进程正常退出，并交还租约。"}
    do: ["revoke {lease}", "at {leader} get worker/1 as seen"]
    wait: "leader != '' and leases(leader) == 0"
    say:
      en: "The lease was revoked, and the key worker/1 was deleted along with it."
      zh_CN: "租约被撤销了，键 worker/1 也随之消失。"
    term: {en: "revoked", zh_CN: "撤销"}
  - ask: {en: "Another worker crashes without warning. Who deletes its key?", zh_CN: "另一个工作进程一声不响地宕机了。谁来删除它的键？"}
    choices:
      - {en: "No one", zh_CN: "没有人", right: "leases(leader) == 1"}
      - {en: "The leader, once the lease expires", zh_CN: "租约到期时，由领导者发起删除", right: "leases(leader) == 0"}
    do: ["at {leader} grant 5 as short", "attach {short} worker/2 alive"]
    wait: "leader != '' and leases(leader) == 0"
    within: 60s
    say:
      en: "No one renewed the lease, so it expired. The leader revoked it through the log, and every node deleted the key."
      zh_CN: "没有人续约，租约到期了：领导者通过日志撤销它，所有节点都删除了这个键。"
    term: {en: "expired", zh_CN: "到期"}
  - do: ["start --node {boss}"]
  - task:
      en: "Grant a lease of your own in the “Leases” tab."
      zh_CN: "在“租约”标签页中自己授予一个租约。"
    hints:
      - {en: "Enter a TTL in seconds, then choose “Grant a lease”.", zh_CN: "输入秒数，然后选择“授予租约”。"}
    solution: ["grant --ttl 60"]
    wait: "leader != '' and leases(leader) > 0"
    say:
      en: "You can renew the lease or let it expire. Services keep renewing a lease to show that they are still alive."
      zh_CN: "给它续约，或任它到期：服务就是这样表明自己还活着的。"
review:
  - ask: {en: "Who keeps track of a lease’s remaining time?", zh_CN: "谁来计算租约的时间？"}
    choices:
      - {en: "Every node, using its own clock", zh_CN: "每个节点用自己的时钟"}
      - {en: "Only the leader", zh_CN: "只有领导者", right: true}
    say: {en: "The followers know about the lease, but they wait for the leader to revoke it through the log.", zh_CN: "其他节点知道有这个租约，但等日志中领导者的决定。"}
  - ask: {en: "Is it safe for a worker to keep working after its lease expires?", zh_CN: "租约到期的工作进程可以继续工作吗？"}
    choices:
      - {en: "No, another worker may have taken over.", zh_CN: "不可以：别的进程可能已经接替了它。", right: true}
      - {en: "Yes, until it is told to stop.", zh_CN: "可以，直到有人叫它停下。"}
    say: {en: "The worker must track the time itself and stop before the lease can expire.", zh_CN: "它必须看着自己的时钟，在租约可能结束之前停下。"}
  - ask: {en: "Ten keys are attached to one lease. How many renewals does it take to keep them all?", zh_CN: "十个键挂在一个租约上。需要续约几次？"}
    choices:
      - {en: "One", zh_CN: "一次", right: true}
      - {en: "Ten", zh_CN: "十次"}
    say: {en: "You renew the lease, not the individual keys.", zh_CN: "续的是租约，不是键。"}
plan:
  - {minutes: 5, en: "Think of a parking meter. Who checks whether your time is up, and whose clock counts?", zh_CN: "想想停车计时器：谁来检查是否超时？以谁的时钟为准？"}
  - {minutes: 20, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "On paper, design a system of three workers in which exactly one is active at a time.", zh_CN: "在纸上设计：三个工作进程，始终只有一个在工作。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "A lease is enough to make a lock safe.", zh_CN: "有了租约，锁就是安全的。"}
    right: {en: "A paused client may wake up after its lease has expired. Its writes still need to be checked, for example against the key’s revision.", zh_CN: "暂停的客户端可能醒得太晚。它写的内容必须检查，例如用键的修订版本（revision）。"}
