turns: true
number: 9
title: {en: "The shorter log wins", zh_CN: "日志短的赢了"}
task:
  en: "n1 has the longest log. Get n1 to vote for a node whose log is shorter."
  zh_CN: "n1 的日志最长。请让 n1 把票投给一个日志更短的节点。"
cluster: {nodes: 3}
prepare: ["isolate n1", "at n1 put x 1", "at n1 put x 2 --client Bob", "kill n1", "start n1"]
moves: ["kill", "start", "isolate", "heal", "timeout"]
goals:
  - say:
      en: "A shorter log ends with an entry of a higher term than n1’s log does."
      zh_CN: "有一份更短的日志，它最后一个条目的任期比 n1 的高。"
    when: "termat(n2, last(n2)) > termat(n1, last(n1)) or termat(n3, last(n3)) > termat(n1, last(n1))"
    hidden: true
  - say: {en: "n1 has voted for a node with a shorter log.", zh_CN: "n1 把票投给了一个日志更短的节点。"}
    when: "vote(n1) != '' and vote(n1) != n1"
never:
  - say:
      en: "n1’s entries were overwritten before it voted, so its log is not the longest anymore."
      zh_CN: "n1 还没投票，它的条目就被覆盖了，它的日志不再是最长的。"
    when: "entry(n1, 'put x = 2') == 0 and (vote(n1) == '' or vote(n1) == n1)"
  - say:
      en: "n1 has copied its entries to another node, so its log is not the longest anymore."
      zh_CN: "n1 把条目复制给了别的节点，它的日志不再是最长的。"
    when: "logs_with('put x = 2') > 1"
  - say:
      en: "Another log has grown as long as n1’s, so n1’s log is not the longest anymore."
      zh_CN: "别的日志已经和 n1 的一样长，n1 的日志不再是最长的。"
    when: "entry(n1, 'put x = 2') > 0 and (last(n2) >= last(n1) or last(n3) >= last(n1))"
hints:
  - en: "A voter first compares the terms of the last entries. The length counts only if those terms are equal."
    zh_CN: "投票时先比较最后一个条目的任期。任期相同，才比较日志的长度。"
  - en: "A new leader appends an entry of its own term. Elect one, but don’t let it reach n1."
    zh_CN: "新的领导者会追加一个本任期的条目。先选出一个领导者，但别让它连上 n1。"
  - en: "Kill that leader before you heal the links. Then the third node needs n1’s vote."
    zh_CN: "修复链路之前，先杀死那个领导者。这样，第三个节点就需要 n1 的那一票了。"
point:
  en: "The log whose last entry has the higher term is more up to date, however short it is. n1’s extra entries were never committed, so it is safe to overwrite them."
  zh_CN: "最后一个条目的任期越高，日志就越新，再短也一样。n1 多出来的条目从未提交，所以覆盖它们是安全的。"
lesson: guarantees
solutions:
  - ["timeout n2", "kill n2", "heal", "timeout n3"]
mistakes:
  # The new leader overwrites n1's entries before any vote.
  - ["timeout n2", "heal"]
  # Each election makes the other logs longer.
  - ["timeout n2", "kill n2", "start n2", "timeout n3"]
  # n1 rejects a shorter log of the same term.
  - ["kill n2", "heal", "timeout n3"]
