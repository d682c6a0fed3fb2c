title: {en: "A leader without followers", zh_CN: "没有跟随者的领导者"}
about:
  en: "Nobody has answered n1 for a long time. It still takes writes that it cannot commit."
  zh_CN: "很久没有成员应答 n1 了。它仍然接受写入，却无法提交。"
with:
  en: "n1 has noticed that no majority answers, and stepped down. Clients that ask for a leader can go elsewhere."
  zh_CN: "n1 发现没有多数派应答，就下台了。需要领导者的客户端可以改找别的成员。"
costs:
  en: "slow answers can end a lead, and cause an election."
  zh_CN: "应答太慢也会让领导者下台，引起一次选举。"
without: check-quorum
leader: n1
steps:
  - timer: n1
  - timer: n1
  - writes: x = 1 at n1
