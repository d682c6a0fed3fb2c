title: {en: "What if a leader never steps down?", zh_CN: "领导者从不下台，会怎样？"}
about:
  en: "n1 adopts a higher term but doesn’t step down, even though n2 won the election for that term."
  zh_CN: "n1 得知有更高的任期，就在那个任期里继续领导，而 n2 才是那里选出来的。"
with:
  en: "n1 learns of the higher term, steps down and follows n2."
  zh_CN: "n1 得知有更高的任期，就转而跟随 n2。"
costs:
  en: "any node that raises its term can depose a healthy leader."
  zh_CN: "谁提高任期，谁就能赶走健康的领导者。"
without: higher-term-wins
leader: n1
steps:
  - timer: n2
  - arrives: vote request from n2 to n3
  - arrives: vote from n3 to n2
  - arrives: append from n2 to n1
