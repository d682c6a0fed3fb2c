place: 5.3
number: 17
title: {en: "Synced and unsynced watchers", zh_CN: "监听：synced 与 unsynced"}
about:
  en: "A watch notifies a client of every change, in order and with no gaps. What happens when a client can’t keep up?"
  zh_CN: "监听（watch）让客户端按顺序得知每一次变更，一个不漏。客户端跟不上时会怎样？"
minutes: 8
cluster: {nodes: 1}
steps:
  - wait: "calm"
  - do: ["put a 1", "put a 2", "put a 3", "at n1 watch a as w"]
    wait: "watchers(n1, 'synced') >= 1"
    say:
      en: "A client starts watching the key “a”. Its watcher hasn’t missed any changes, so it is in the synced group."
      zh_CN: "一个客户端从现在起监听键 a。它没有落下任何变更，所以这个 watcher（监听者）位于 synced 组。"
    term: {en: "synced", zh_CN: "synced"}
    show: {tab: "watches"}
  - first: {en: "Another client writes a = 4.", zh_CN: "另一个客户端写入 a = 4。"}
    do: ["put a 4", "at n1 await w 1 as events"]
    say:
      en: "The watching client was notified right away. It received {events} event as soon as the change was applied."
      zh_CN: "监听的客户端马上得到通知：变更一应用，就发出了 {events} 个事件。"
    term: {en: "event", zh_CN: "事件"}
  - ask: {en: "Another client watches “a” starting from revision 2. What does it receive?", zh_CN: "另一个客户端从修订版本（revision）2 开始监听 a。它会得到什么？"}
    choices:
      - {en: "Only future changes", zh_CN: "只有今后的变更", right: "old_events == 0"}
      - {en: "The past changes first, then new ones", zh_CN: "先收到历史事件，再收到新事件", right: "old_events >= 4"}
    do: ["at n1 watch a --from 2 as past", "put b 1", "at n1 await past 4 as old_events"]
    wait: "watchers(n1, 'synced') >= 2"
    say:
      en: "This watcher started out in the unsynced group while the node read the past events from the store. Then it caught up."
      zh_CN: "它先进入 unsynced 组，追赶历史事件：节点从存储里替它读出旧的变更。"
    term: {en: "unsynced", zh_CN: "unsynced"}
  - first: {en: "A third client watches 2,000 keys but stops reading its events. Then all of those keys change.", zh_CN: "第三个客户端监听 2000 个键，却不再读取。然后这些键全都变了。"}
    do: ["at n1 watch 'data/*' as slow", "at n1 hold slow", "at n1 fill data/ 2000 1000"]
    wait: "watchers(n1, 'victim') >= 1"
    say:
      en: "The slow client’s events are piling up on the node. etcd calls a blocked watcher like this a victim."
      zh_CN: "它的事件积压在节点上。etcd 把这样阻塞的 watcher 叫做 victim。"
    term: {en: "victim", zh_CN: "victim"}
  - ask: {en: "The slow client starts reading again. How many of the 2,000 events has it lost?", zh_CN: "慢的客户端又开始读取。2000 个事件里，它丢了多少？"}
    choices:
      - {en: "The ones that didn’t fit in the buffer", zh_CN: "放不下的那些", right: "all_events < 2000"}
      - {en: "None", zh_CN: "一个也没丢", right: "all_events >= 2000"}
    do: ["at n1 read slow", "at n1 await slow 2000 as all_events"]
    wait: "watchers(n1, 'victim') == 0"
    say:
      en: "All {all_events} events arrived in order: first the queued ones, then the rest from the store."
      zh_CN: "{all_events} 个事件全都按顺序到达：先是等待中的，其余从存储中读出。"
  - remember: {now: "watchers(n1)"}
    task:
      en: "Create your own watch in the “Watches” tab, then change the key it is watching."
      zh_CN: "在“监听”标签页中自己建一个监听，然后修改被监听的键。"
    hints:
      - {en: "Enter a key or prefix in the tab’s text field, then choose “Watch”.", zh_CN: "标签页里有键或前缀的输入框。输入一个，然后选择“监听”。"}
    solution: ["at n1 watch mine as mine", "put mine 1"]
    wait: "watchers(n1) > now"
    say:
      en: "The node has one more watcher, which is notified of each change as soon as it is applied."
      zh_CN: "多了一个 watcher。变更一经应用，就会到达它那里。"
review:
  - ask: {en: "Which changes can a watcher miss if it disconnects and resumes?", zh_CN: "watcher 断开后再恢复，可能漏掉哪些变更？"}
    choices:
      - {en: "Only those that have been compacted", zh_CN: "只有已被压缩掉的", right: true}
      - {en: "Those made while it was disconnected", zh_CN: "它离开期间发生的"}
    say: {en: "The client says which revision to resume from, and receives every later change that is still in the store.", zh_CN: "它会说明从哪个修订版本继续；仍在存储里的，一个也不会漏。"}
  - ask: {en: "One transaction changes two keys. What does a client that is watching both receive?", zh_CN: "两个键在一个事务中变更。同时监听两者的客户端会得到什么？"}
    choices:
      - {en: "Both events together", zh_CN: "两个事件一起到达", right: true}
      - {en: "Only one of the events", zh_CN: "其中一个"}
    say: {en: "Events from the same revision are never split up.", zh_CN: "同一个修订版本的内容不会被拆开。"}
  - ask: {en: "Can a follower serve a watch?", zh_CN: "可以在跟随者上监听吗？"}
    choices:
      - {en: "Yes, every node reports the changes it applies.", zh_CN: "可以：每个节点都会通知自己应用的内容。", right: true}
      - {en: "No, only the leader can.", zh_CN: "不可以，只能在领导者上。"}
    say: {en: "This means watchers can be spread across all the nodes.", zh_CN: "所以 watcher 可以分布在所有节点上。"}
plan:
  - {minutes: 5, en: "Ask the class when polling is better than push notifications, and vice versa.", zh_CN: "反复询问，还是等待通知？各适合什么时候？"}
  - {minutes: 20, en: "Run the lesson. Keep an eye on the three watcher groups: synced, unsynced and victim.", zh_CN: "上这一课；观察 synced、unsynced 和 victim 三组 watcher。"}
  - {minutes: 10, en: "Kill the node serving a watch and see where the watch resumes.", zh_CN: "杀死一个监听所在的节点，看它在哪里继续。"}
  - {minutes: 10, en: "Go through the three review questions.", zh_CN: "最后三道题。"}
misconceptions:
  - wrong: {en: "A slow client loses events.", zh_CN: "慢的客户端会丢失事件。"}
    right: {en: "Its events are queued on the node and sent later. The store still has all of them.", zh_CN: "它们在节点上等待，稍后再发；存储里全都有。"}
