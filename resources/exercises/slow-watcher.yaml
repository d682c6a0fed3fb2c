title: {en: "Make a watcher fall behind", zh_CN: "让 watcher 落后再追上"}
task:
  en: "Start a watch on n1, and make its client stop reading. Write to the watched keys until the watcher’s queue is full and n1 moves it to the victim group. Then let the watcher catch up without missing an event."
  zh_CN: "在 n1 上创建一个 watcher（监听），并让它的客户端停止读取。不断写入被监听的键，直到队列占满，n1 把这个 watcher 移入 victim 组。再让它追上来，且不漏掉任何事件。"
hints:
  - en: "Press Ctrl+K and type “Watches” to open that tab of the inspector. Choose “Prefix”, leave the prefix empty, click “Watch” and turn on the “slow” switch of the new stream. In a terminal, run `etcdctl watch --prefix '' > events.txt` and suspend it with Ctrl-Z."
    zh_CN: "按 Ctrl+K，输入“监听”，打开检查器的“监听”标签页。选择“前缀”，前缀留空，点击“监听”，再打开新出现的流的“缓慢”开关。也可以在终端中运行 `etcdctl watch --prefix '' > events.txt`，再按 Ctrl-Z 暂停它。"
  - en: "The connection’s buffers fill up first, and then a queue of about 130 responses. Run `raftariumctl bench put --clients 1 --total 500 --val-size 20000` in the “Console” tab, or `for i in $(seq 200); do etcdctl put job $(printf %020000d $i); done` in a terminal. Repeat if needed."
    zh_CN: "先占满的是连接的缓冲区，然后才是大约能容纳 130 个应答的队列。在“控制台”标签页中运行 `raftariumctl bench put --clients 1 --total 500 --val-size 20000`，或在终端中运行 `for i in $(seq 200); do etcdctl put job $(printf %020000d $i); done`。必要时再运行一次。"
  - en: "Turn the “slow” switch off, or resume etcdctl with `fg`. The node reads the missed events from the store’s history, so don’t compact."
    zh_CN: "关闭“缓慢”开关，或用 `fg` 让 etcdctl 继续运行。节点要从存储的历史中读出错过的事件，所以不要压缩。"
cluster: {nodes: 1, pace: etcd}
goals:
  - say: {en: "A client is watching keys on n1.", zh_CN: "有客户端正在 n1 上监听键。"}
    when: "watchers(n1) > 0"
  - say: {en: "The watcher has fallen behind and is in the victim group.", zh_CN: "这个 watcher 已经落后，进入了 victim 组。"}
    when: "watchers(n1, 'victim') > 0"
    points: 2
  - say: {en: "The watcher has caught up without missing an event, and no client is behind.", zh_CN: "这个 watcher 已经追上，没有漏掉事件，也没有客户端仍然落后。"}
    when: "recovered_watchers > 0 and watchers(n1, 'synced') > 0 and watchers(n1) == watchers(n1, 'synced') and blocked(n1) == 0"
    points: 2
never:
  - say: {en: "Compaction removed events that a watcher still needed, so n1 canceled the watch.", zh_CN: "压缩清除了 watcher 还需要的事件，因此 n1 取消了这个监听。"}
    when: "watchers(n1, 'canceled') > 0"
# Large values fill the connection's buffers. Concurrent writes share a response, so filling the queue takes many more.
solutions:
  - - do: ["at n1 watch job/* as w", {until: "watchers(n1) == 1"}, "at n1 hold w", "at n1 fill job/ 30 20000", {until: "blocked(n1) == 1"}, "at n1 fill job/ 1200 1"]
      wait: "watchers(n1, 'victim') == 1"
    - {do: ["at n1 read w", "at n1 await w 1230 as got"], wait: "watchers(n1, 'synced') == 1 and blocked(n1) == 0"}
  # The client gives up, and watches again from the first revision that it missed.
  - - do: ["at n1 watch job/* as w", {until: "watchers(n1) == 1"}, "at n1 hold w", "at n1 fill job/ 30 20000", {until: "blocked(n1) == 1"}, "at n1 fill job/ 1200 1"]
      wait: "watchers(n1, 'victim') == 1"
    - {do: ["at n1 cancel w", "at n1 watch job/* --from 2 as again", "at n1 await again 1230 as got"], wait: "watchers(n1, 'synced') == 1 and blocked(n1) == 0"}
mistakes:
  # The client starts over at the current revision, which skips events.
  - - do: ["at n1 watch job/* as w", {until: "watchers(n1) == 1"}, "at n1 hold w", "at n1 fill job/ 30 20000", {until: "blocked(n1) == 1"}, "at n1 fill job/ 1200 1"]
      wait: "watchers(n1, 'victim') == 1"
    - {do: ["at n1 cancel w", "at n1 watch job/* as again"], wait: "watchers(n1, 'synced') == 1 and watchers(n1) == 1"}
  # The missed events are compacted away.
  - - do: ["at n1 watch job/* as w", {until: "watchers(n1) == 1"}, "at n1 hold w", "at n1 fill job/ 30 20000", {until: "blocked(n1) == 1"}, "at n1 fill job/ 1200 1"]
      wait: "watchers(n1, 'victim') == 1"
    - {do: ["compact", "at n1 read w"], wait: "watchers(n1, 'canceled') == 1"}
  # The client never stops reading.
  - - do: ["at n1 watch job/* as w", {until: "watchers(n1) == 1"}, "at n1 fill job/ 30 20000", "at n1 await w 30 as got"]
      wait: "watchers(n1, 'synced') == 1 and blocked(n1) == 0"
