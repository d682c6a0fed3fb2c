title: {en: "What if a leader never checks its quorum?", zh_CN: "领导者从不检查多数派，会怎样？"}
about:
  en: "n1 hasn’t heard from its followers in a long time, but it still accepts writes that it can’t commit."
  zh_CN: "很久没有节点应答 n1 了。它仍然接受写入，却无法提交。"
with:
  en: "n1 notices that it has lost its quorum and steps down. Clients that need a leader can try another node."
  zh_CN: "n1 发现没有多数派应答，就下台了。需要领导者的客户端可以改找别的节点。"
costs:
  en: "slow responses can make a leader step down and trigger an election."
  zh_CN: "应答太慢也会让领导者下台，引起一次选举。"
without: check-quorum
leader: n1
steps:
  - timer: n1
  - timer: n1
  - writes: x = 1 at n1
