turns: true
number: 13
title: {en: "Lose an acknowledged write", zh_CN: "丢掉已确认的写入"}
task:
  en: "x = 1 was acknowledged, but n3 lacks it. Make the cluster lose x = 1, or find out why you can’t."
  zh_CN: "x = 1 已经得到确认，但 n3 没有它。请让集群丢掉 x = 1，或者弄清楚为什么做不到。"
cluster: {nodes: 3, pre-vote: off, check-quorum: off}
prepare: ["isolate n3", "at n1 put x 1"]
moves: ["kill", "start", "isolate", "heal", "timeout"]
goals:
  - say:
      en: "n3 lacks x = 1, and its vote request has reached another node."
      zh_CN: "n3 没有 x = 1，而它的投票请求已经送到了另一个节点。"
    when: "entry(n3, 'put x = 1') == 0 and (rejected(n1) == n3 or rejected(n2) == n3)"
  - say: {en: "It can’t be done. Which rule keeps n3 from winning?", zh_CN: "这做不到。是哪条规则让 n3 无法当选？"}
    answers:
      - say: {en: "A node votes only once in each term", zh_CN: "节点在每个任期里只投一票"}
        wrong:
          en: "The voter had not voted in this term, and still rejected n3."
          zh_CN: "投票的节点在这个任期还没投过票，却仍然拒绝了 n3。"
      - say: {en: "A node rejects a candidate from an older term", zh_CN: "节点会拒绝任期更低的候选人"}
        wrong:
          en: "n3’s term was the highest of all, and the voter adopted it."
          zh_CN: "n3 的任期是最高的，投票的节点也跟着进入了这个任期。"
      - say: {en: "A node rejects a candidate whose log is behind its own", zh_CN: "节点会拒绝日志比自己旧的候选人"}
      - say: {en: "A node ignores candidates while it has a leader", zh_CN: "节点有领导者时不理会候选人"}
        wrong:
          en: "That rule is off in this cluster. The voter did respond to n3."
          zh_CN: "这个集群关掉了那条规则。投票的节点确实应答了 n3。"
never:
  - say: {en: "n3 has received x = 1, so every node has it now.", zh_CN: "n3 收到了 x = 1，现在每个节点都有它了。"}
    when: "entry(n3, 'put x = 1') > 0"
hints:
  - en: "Only a leader can overwrite entries, so n3 would have to be elected."
    zh_CN: "只有领导者才能覆盖条目，所以得让 n3 当选才行。"
  - en: "Kill n1 before you heal the links, or n3 gets x = 1. Then time out n3, and read the caption."
    zh_CN: "修复链路之前先杀死 n1，否则 n3 会收到 x = 1。然后让 n3 超时，看看字幕怎么说。"
point:
  en: "A committed entry is on a majority, so every majority of voters includes a node that has it. That node votes only for a log that is at least as up to date as its own, which is called the election restriction."
  zh_CN: "已提交的条目存在于多数派上，所以任何多数派里都有节点存着它。这个节点只投票给日志不比自己旧的候选人，这叫选举限制（election restriction）。"
lesson: guarantees
solutions:
  - ["kill n1", "heal", "timeout n3", "answer 3"]
mistakes:
  # The answer is wrong.
  - ["kill n1", "heal", "timeout n3", "answer 1"]
  # n3 catches up.
  - ["heal"]
