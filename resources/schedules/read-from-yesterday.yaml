title: {en: "What if a leader serves reads on its own?", zh_CN: "领导者独自应答读请求，会怎样？"}
about:
  en: "n2 is the new leader and has written x = 1. n1 doesn’t know this and serves a read from its stale data."
  zh_CN: "n2 已是领导者，并写入了 x = 1。n1 还不知道，就用自己手里的旧数据应答。"
with:
  en: "n1 first checks that a quorum still recognizes it as leader. The check fails, so it doesn’t return stale data."
  zh_CN: "n1 先问多数派是否还跟随它。已经没有了，所以它不会给出旧的应答。"
costs:
  en: "one round of heartbeats for each batch of reads."
  zh_CN: "每批读请求都要多一轮心跳。"
without: reads-ask-a-majority
leader: n1
steps:
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
  - writes: x = 1 at n2
  - arrives: append from n2 to n3
  - arrives: acknowledgement from n3 to n2
  - arrives: append from n2 to n3
  - arrives: acknowledgement from n3 to n2
  - reads: x at n1
