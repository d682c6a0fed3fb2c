title: {en: "A leader that will not go", zh_CN: "不肯下台的领导者"}
about:
  en: "n1 hears of a higher term, and leads on in it, although n2 was elected there."
  zh_CN: "n1 得知有更高的任期，就在那个任期里继续领导，而 n2 才是那里选出来的。"
with:
  en: "n1 hears of the higher term and follows n2."
  zh_CN: "n1 得知有更高的任期，就转而跟随 n2。"
costs:
  en: "whoever raises the term can depose a healthy leader."
  zh_CN: "谁提高任期，谁就能赶走健康的领导者。"
without: higher-term-wins
leader: n1
steps:
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
  - arrives: append from n2 to n1
