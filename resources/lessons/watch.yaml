title: {en: "Synced and unsynced watchers", zh_CN: "监听：synced 与 unsynced"}
about:
  en: "A watch notifies a client of every change, in order and with no gaps. What happens when a client can’t keep up?"
  zh_CN: "监听（watch）让客户端按顺序得知每一次变更，一个不漏。客户端跟不上时会怎样？"
minutes: 12
# At the classroom pace, the slow client's 2,000 writes would take minutes.
cluster: {nodes: 3, pace: etcd}
steps:
  - wait: "calm"
  # The leader applies at most 8 of a fill's writes together, which guarantees enough batches to fill a queue.
  - remember: {node: "leader"}
    do: ["put x 1", "put x 2", "put x 3", {until: "calm"}, "at {node} watch x as w"]
    wait: "watchers(node, 'synced') >= 1"
    say:
      en: "A client starts watching x. Its watcher is synced: it hasn’t missed anything, and it is waiting for the next revision."
      zh_CN: "一个客户端开始监听键 x。它的 watcher（监听者）位于 synced 组：没有落下任何变更，正在等待下一个修订版本（revision）。"
    header: [revision]
    term: {en: "synced", zh_CN: "synced"}
    show: {picture: watch, select: "{node}", layers: [stream, synced], accent: synced}
    point: ["layer synced"]
  - task:
      en: "Change the watched key. Type in the Console:\netcdctl put x 4"
      zh_CN: "修改被监听的键。在控制台输入：\netcdctl put x 4"
    type: "etcdctl put x 4"
    solution: ["put x 4"]
    done: "value(node, 'x') == '4'"
    do: ["at {node} await w 1 as events"]
    say:
      en: "As soon as the node applied the write, it sent the event x = 4 to the watching client. The client didn’t have to poll."
      zh_CN: "节点一应用这次写入，就把事件 x = 4 发给了正在监听的客户端。客户端不必轮询。"
    term: {en: "event", zh_CN: "事件"}
    show: {accent: stream}
    point: ["key x = 4"]
  - ask: {en: "Another client watches x, starting from revision 2. How many events will it get before the next write?", zh_CN: "另一个客户端从修订版本 2 开始监听 x。在下一次写入之前，它会收到几个事件？"}
    pick: number
    choices:
      - {value: "0"}
      - {value: "1"}
      - {value: "3"}
      - {value: "4", right: "watchers(node, 'unsynced') >= 1 and version(node, 'x') == 4", expected: true}
    do: ["stall catch-up {node}", "at {node} watch x --from 2 as past"]
    wait: "watchers(node) >= 2"
    say:
      en: "The new watcher needs the four past changes first, so it is unsynced. Catching up usually takes milliseconds, so we’ve stalled it."
      zh_CN: "新的 watcher 要先收到过去的四次变更，所以位于 unsynced 组。追赶通常只要几毫秒，因此我们把它暂停了。"
    term: {en: "unsynced", zh_CN: "unsynced"}
    show: {layers: [stream, synced, unsynced], accent: unsynced, pending: "watch x --rev=2"}
    point: ["layer unsynced"]
  - first: {en: "Now we let the watcher catch up.", zh_CN: "现在让这个 watcher 追赶。"}
    do: ["unstall {node}", "at {node} await past 4 as old_events"]
    wait: "watchers(node, 'unsynced') == 0"
    say:
      en: "The node read {old_events} past events from its store and sent them in order. The watcher has caught up, so it has joined the synced group."
      zh_CN: "节点从存储中读出 {old_events} 个历史事件，按顺序发给了客户端。这个 watcher 已经追上，于是进入 synced 组。"
    show: {accent: synced}
    point: ["layer synced"]
  - first: {en: "That watch is canceled, and two new ones start. Then a client writes job/1 = ok.", zh_CN: "接下来取消这个监听，开始两个新的监听。然后一个客户端写入 job/1 = ok。"}
    do:
      - "at {node} cancel past"
      - {until: "watchers(node) <= 1"}
      - "at {node} watch job/2 as one"
      - {until: "watchers(node) >= 2"}
      - "at {node} watch 'job/*' --client Carol as jobs"
      - {until: "watchers(node) >= 3"}
      - "put job/1 ok"
      - "at {node} await jobs 1 as events"
    say:
      en: "A key watcher covers a single key. The range [job/, job0) holds every key with the prefix job/, so only the range watcher’s client received job/1 = ok."
      zh_CN: "单键 watcher 只监听一个键。区间 [job/, job0) 包含所有以 job/ 为前缀的键，所以只有范围 watcher 的客户端收到了 job/1 = ok。"
    term: {en: "range watcher", zh_CN: "范围 watcher"}
    show: {layers: [keys], accent: keys}
    point: ["layer keys"]
  - ask: {en: "A client is about to write job/2 = go. How many of the three watchers will get an event?", zh_CN: "一个客户端马上要写入 job/2 = go。三个 watcher 里有几个会收到事件？"}
    pick: number
    choices:
      - {value: "0"}
      - {value: "1"}
      - {value: "2", right: "events >= 2", expected: true}
      - {value: "3"}
    task:
      en: "Try it. Type in the Console:\netcdctl put job/2 go"
      zh_CN: "试试看。在控制台输入：\netcdctl put job/2 go"
    type: "etcdctl put job/2 go"
    solution: ["put job/2 go"]
    done: "value(node, 'job/2') == 'go'"
    do: ["at {node} await one 1 as events", "at {node} await jobs 2 as events"]
    say:
      en: "One change fans out to every watcher that covers its key. Two clients received job/2 = go, and the client watching x did not."
      zh_CN: "一次变更会分发给所有监听这个键的 watcher。两个客户端收到了 job/2 = go，监听 x 的客户端没有收到。"
    show: {layers: [stream, keys], accent: stream}
    point: ["key job/2 = go"]
  - say:
      en: "To find those watchers quickly, a node keeps key watchers in a hash map, and range watchers in an interval tree, which is searched by key."
      zh_CN: "为了很快找到这些 watcher，节点把单键 watcher 放在哈希表里，把范围 watcher 放在区间树里，根据键名查找。"
    term: {en: "interval tree", zh_CN: "区间树"}
    show: {layers: [keys], accent: keys}
    point: ["layer keys"]
  # The large values fill the connection's buffers. These 120 writes can't fill the queue, which holds 130 batches.
  - first: {en: "We cancel the watcher of job/2. The range watcher’s client stops reading, but its keys keep changing.", zh_CN: "接下来，我们取消 job/2 的 watcher。范围 watcher 的客户端将停止读取，而它监听的键会不断变更。"}
    do:
      - "at {node} cancel one"
      - "at {node} hold jobs"
      - "at {node} put job/0 go"
      - "at {node} fill job/ 19 20000"
      - {until: "blocked(node) >= 1"}
      - "at {node} fill job/ 100 1"
    wait: "queued(node) > 0 and watchers(node, 'victim') == 0"
    say:
      en: "The slow client’s events are piling up in its queue on the node. Its watcher stays synced as long as the queue has room."
      zh_CN: "慢客户端的事件积压在节点上的队列里。只要队列还有空位，它的 watcher 就留在 synced 组。"
    show: {layers: [synced, queues], accent: queues}
    point: ["layer queues"]
  - first: {en: "The changes keep coming, until this watcher’s keys have changed 2,000 times.", zh_CN: "接下来变更还会继续，直到这个 watcher 监听的键一共变更了 2000 次。"}
    do:
      - "at {node} fill job/ 1877 1"
      # A node reports only a sample of a burst, so x is written after the cluster has settled.
      - {until: "calm and watchers(node, 'victim') >= 1"}
      - "at {node} put job/1877 x"
      - {until: "calm"}
      - "put x 5"
      - "at {node} await w 2 as events"
    wait: "watchers(node, 'victim') >= 1"
    say:
      en: "The queue is full, so the watcher is blocked. etcd calls it a victim. Writes continue, and the other watcher still gets its events."
      zh_CN: "队列满了，这个 watcher 被阻塞，etcd 称它为 victim。写入照常进行，另一个 watcher 也照常收到事件。"
    term: {en: "victim", zh_CN: "victim"}
    show: {layers: [stream, synced, victim, queues], accent: victim}
    point: ["layer victim"]
  - ask: {en: "The slow client reads again. How many of the 2,000 events are lost?", zh_CN: "慢客户端又开始读取。2000 个事件里，它丢了几个？"}
    pick: number
    choices:
      - {value: "0", right: "2000 - all_events == 0", expected: true}
      - {value: "130", right: "2000 - all_events == 130"}
      - {value: "1870", right: "2000 - all_events == 1870"}
    do: ["at {node} read jobs", "at {node} await jobs 2000 as all_events"]
    wait: "watchers(node, 'victim') + watchers(node, 'unsynced') + queued(node) + blocked(node) == 0"
    say:
      en: "The watcher has caught up, and Carol has all 2,000 events. What doesn’t fit in a queue is read again from the store."
      zh_CN: "watcher 追上了，Carol 收到了全部 2000 个事件。队列放不下的事件，节点会再从存储里读出来。"
    show: {layers: [synced, victim, queues], accent: queues}
    point: ["layer queues", "client Carol"]
  - remember: {boundary: "revision(node)"}
    do: ["at {node} cancel jobs", "put x 6", "at {node} compact {boundary}"]
    wait: "compacted(node) == boundary and watchers(node, 'synced') >= 1"
    say:
      en: "The slow client has left, and we’ve compacted the store at revision {boundary}. The history before that revision is gone."
      zh_CN: "慢客户端离开了。我们把存储压缩到了修订版本 {boundary}，在它之前的历史已被删除。"
    show: {layers: [stream, compaction], accent: compaction}
    point: ["layer compaction"]
  - ask: {en: "A client watches x from revision 2. What happens?", zh_CN: "有客户端从修订版本 2 开始监听 x，会怎样？"}
    choices:
      - {en: "It gets the changes that remain.", zh_CN: "它会收到剩下的变更。", right: "watchers(node, 'canceled') == 0"}
      - {en: "The node cancels its watch with an error.", zh_CN: "它的监听会被取消并报错。", right: "watchers(node, 'canceled') >= 1", expected: true}
      - {en: "It gets the old changes from the WAL.", zh_CN: "它会从 WAL 收到旧的变更。", position: 1}
    task:
      en: "Try it. Type in the Console:\netcdctl watch x --rev=2"
      zh_CN: "试试看。在控制台输入：\netcdctl watch x --rev=2"
    type: "etcdctl watch x --rev=2"
    solution: ["at {node} watch x --from 2 as tried"]
    done: "watchers(n1, 'canceled') >= 1 or watchers(n2, 'canceled') >= 1 or watchers(n3, 'canceled') >= 1"
    wait: "watchers(n1, 'canceled') >= 1 or watchers(n2, 'canceled') >= 1 or watchers(n3, 'canceled') >= 1"
    say:
      en: "The node canceled the watcher with an error rather than skip changes. The client must read the current value, then watch from there."
      zh_CN: "节点不会跳过变更，而是取消这个 watcher 并返回错误。客户端要先读取当前的值，再从那里继续监听。"
    show: {accent: compaction}
    point: ["layer compaction"]
  - remember: {near: "follower(1)"}
    do: ["at {node} cancel w", "at {near} watch x as nearby", "pace classroom"]
    wait: "watchers(near) >= 1"
    show: {picture: ring, select: "{near}"}
  - first:
      en: "Now a client watches x on the follower {near}. We slow down the network, and another client writes x = 7."
      zh_CN: "现在有个客户端在跟随者 {near} 上监听 x。我们放慢网络，另一个客户端写入 x = 7。"
    do: ["at {leader} put x 7", "at {near} await nearby 1 as events"]
    say:
      en: "{near} learned of the commit, applied the entry itself, and only then sent the event. A client never sees an uncommitted write."
      zh_CN: "{near} 得知条目已提交，自己应用了它，然后才发出事件。客户端绝不会看到未提交的写入。"
    header: [commit]
    point: ["trail x = 7", "node {near}"]
  # The Watches tab connects to the first node that is up.
  - do: ["at {near} cancel nearby", "pace etcd"]
    wait: "calm and watching('*') == 0"
    show: {picture: ring}
  - remember: {mark: "revision"}
    task:
      en: "Get a watcher of your own to report a change. The “Watches” tab can create one."
      zh_CN: "让你自己的一个 watcher 报告一次变更。可以在“监听”标签页里创建它。"
    hints:
      - when: "watching('*') > 0 and revision > mark"
        en: "Your watcher hasn’t seen a change yet. It only reports later writes to the keys that it covers, so put one of those in the Console."
        zh_CN: "你的 watcher 还没有收到变更。它只报告此后对所监听的键的写入，请在控制台里写入其中一个键。"
      - when: "watching('*') > 0"
        en: "Your watcher is waiting for a change. Open the “Console” tab (it may be under ▾), and put a key that the watcher covers."
        zh_CN: "你的 watcher 正在等待变更。请打开“控制台”标签页（可能收在 ▾ 里），写入一个它监听的键。"
      - {en: "Enter a key or prefix in the tab’s text field, then choose “Watch”.", zh_CN: "在标签页的输入框中输入一个键或前缀，然后选择“监听”。"}
    solution: ["at n1 watch mine as mine", {until: "watchers(n1) >= 1"}, "put mine 1"]
    mistakes:
      - ["at n1 watch x --from {mark} as mine", "at n1 await mine 1 as events"]
      - ["at n1 watch mine as mine", {until: "watchers(n1) >= 1"}, "put other 1"]
      - ["put x 8"]
    wait: "delivered(n1) > mark or delivered(n2) > mark or delivered(n3) > mark"
    say:
      en: "The change matched your watcher, so the node sent the event to your client."
      zh_CN: "这次变更与你的 watcher 匹配，所以节点把事件发给了你的客户端。"
    show: {picture: watch, tab: watches, select: n1, layers: [stream], accent: stream}
    point: ["layer stream"]
review:
  - ask: {en: "Which changes can a watcher miss if it disconnects and resumes?", zh_CN: "watcher 断开后再恢复，可能漏掉哪些变更？"}
    choices:
      - {en: "Those that have been compacted since", zh_CN: "此后已经被压缩掉的变更", right: true}
      - {en: "Those made through a different node", zh_CN: "通过其他节点写入的变更"}
      - {en: "Those that a later write replaced", zh_CN: "被后来的写入覆盖的变更", position: 2}
    say: {en: "The client names the revision to resume from and gets every change since then. If that revision has been compacted, it gets an error instead.", zh_CN: "客户端指明从哪个修订版本继续，就能收到此后的每次变更。如果这个修订版本已被压缩，它会收到错误。"}
  - ask: {en: "One transaction changes two keys. What does a client that is watching both receive?", zh_CN: "两个键在一个事务中变更。同时监听两者的客户端会得到什么？"}
    choices:
      - {en: "Two events with the same revision", zh_CN: "修订版本相同的两个事件", right: true}
      - {en: "One event for the key changed last", zh_CN: "最后那个键的一个事件"}
      - {en: "Two events with different revisions", zh_CN: "修订版本不同的两个事件", position: 2}
    say: {en: "Events from the same revision are never split up.", zh_CN: "同一个修订版本的内容不会被拆开。"}
  - ask: {en: "Can a follower serve a watch?", zh_CN: "可以在跟随者上监听吗？"}
    choices:
      - {en: "Yes, it reports the changes that it applies.", zh_CN: "可以，它每应用一次变更就通知客户端。", right: true}
      - {en: "No, only the leader knows what is committed.", zh_CN: "不可以，跟随者不知道什么已提交。"}
      - {en: "Yes, it forwards the watch to the leader.", zh_CN: "可以，它只是把监听转发给领导者。"}
    say: {en: "This means watchers can be spread across all the nodes.", zh_CN: "所以 watcher 可以分布在所有节点上。"}
plan:
  - {minutes: 3, en: "Ask the class when polling is better than push notifications, and vice versa.", zh_CN: "反复询问，还是等待通知？各适合什么时候？"}
  - {minutes: 12, en: "Run the lesson. Keep an eye on the three watcher groups: synced, unsynced and victim.", zh_CN: "上这一课；观察 synced、unsynced 和 victim 三组 watcher。"}
  - {minutes: 10, en: "Kill the node serving a watch and see where the watch resumes.", zh_CN: "杀死正在处理监听的节点，看监听在哪个节点上恢复。"}
misconceptions:
  - wrong: {en: "A slow client loses events.", zh_CN: "慢的客户端会丢失事件。"}
    right: {en: "Its events are queued on the node and sent later. The store keeps all of them until they are compacted.", zh_CN: "事件先在节点上排队，稍后再发。只要没有被压缩，存储里就都还在。"}
