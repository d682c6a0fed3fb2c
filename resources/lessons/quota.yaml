title: {en: "The quota alarm", zh_CN: "配额告警"}
about:
  en: "The store fills up. What still works, and what does it take to recover?"
  zh_CN: "存储写满了。哪些操作还能用？怎样才能恢复？"
minutes: 7
cluster: {nodes: 1, quota: 8388608}
steps:
  - wait: "calm"
    show: {picture: "store", layers: ["size"], accent: "size", select: "n1"}
  - first: {en: "A client writes 50 large keys.", zh_CN: "接下来，一个客户端写入 50 个很大的键。"}
    do: ["at n1 fill data/ 50 20000"]
    wait: "calm and saved(n1) == applied(n1)"
    say:
      en: "The database file has grown to about 1 MiB. Its size limit, called the quota, is 8 MiB in this cluster."
      zh_CN: "数据库文件增长到了大约 1 MiB。它的大小上限叫做配额（quota），在这个集群里是 8 MiB。"
    header: []
    term: {en: "quota", zh_CN: "配额"}
    point: ["layer size"]
  - ask: {en: "A client tries to write 11 MiB more. To the nearest whole MiB, how large will the file be?", zh_CN: "客户端还想再写入 11 MiB。之后文件有多少 MiB（取整数）？"}
    pick: number
    choices:
      - {value: "0"}
      - {value: "1"}
      - {value: "8", right: "alarms == 1", expected: true}
      - {value: "12"}
    do: [{refused: "at n1 fill more/ 600 20000"}]
    wait: "alarms == 1 and saved(n1) == applied(n1)"
    say:
      en: "The file reached the quota, so the node raised the NOSPACE alarm. From now on, the whole cluster rejects new data."
      zh_CN: "文件达到了配额，节点于是发出 NOSPACE 告警。从现在起，整个集群都拒绝写入新数据。"
    term: {en: "alarm", zh_CN: "告警"}
    point: ["layer size", "client Alice"]
  - first: {en: "A client tries to write one tiny key, x = 1.", zh_CN: "接下来，一个客户端试着写入一个很小的键 x = 1。"}
    do: [{refused: "at n1 put x 1"}, "at n1 get x --client Bob as missing"]
    wait: "not exists(n1, 'x')"
    say:
      en: "Even that write is rejected. Reads and deletes still work."
      zh_CN: "这么小的写入也被拒绝了。读取和删除不受影响。"
    point: ["client Alice", "client Bob"]
  # This first rebuilds the full store, in case the student has deleted data/ or disarmed the alarm.
  - remember: {mark: "revision"}
    task:
      en: "The keys under more/ aren’t needed. Shrink the file to under 2 MiB, and keep data/. Leave the alarm alone for now."
      zh_CN: "more/ 下的键没有用。保留 data/，把文件缩小到 2 MiB 以下。先不要动告警。"
    hints:
      - {when: "keys_under(n1, 'data/') < 50", en: "You also deleted keys under data/, which we still need. Choose “Show me” to write them again and free up the space.", zh_CN: "data/ 下的键还有用，却也被删除了。请选择“演示给我看”，重新写入它们并腾出空间。"}
      - {when: "alarms == 0", en: "You disarmed the alarm too early, and the lesson still needs it. Choose “Show me” to raise it again and free up the space.", zh_CN: "告警解除得太早了，本课还要用到它。请选择“演示给我看”，重新触发告警并腾出空间。"}
      - {en: "The pages are free, but the file is still large. In the “Storage” tab, click n1’s button under “Defragment one node at a time”.", zh_CN: "页已经空出来了，但文件还是很大。请在“空间”标签页中点击“逐个节点整理碎片”下面 n1 的按钮。", when: "db_used(n1) < 2097152"}
      - {en: "Deleted keys take up space until you compact. In the “Storage” tab, which may be under ▾, choose “Compact…”.", zh_CN: "删除的键在压缩之前仍然占用空间。请在“空间”标签页（可能收在 ▾ 里）中选择“压缩…”。", when: "keys_under(n1, 'more/') == 0"}
      - {when: "revision > mark", en: "The more/ folder still has keys. Select the whole folder in the “Keys” tab and delete it.", zh_CN: "more/ 文件夹里还有键。请在“键”标签页中选中整个文件夹并删除。"}
      - {en: "Select the more/ folder in the “Keys” tab to delete all its keys at once.", zh_CN: "在“键”标签页中选中 more/ 文件夹，就能一次删除其中所有的键。"}
    solution: ["delete-keys 'data/*'", "delete-keys 'more/*'", {background: "compact"}, {until: "purged(n1) == revision(n1)"},
               "defragment n1", "disarm", "at n1 fill data/ 50 20000",
               {refused: "at n1 fill more/ 600 20000"}, "delete-keys 'more/*'", "compact", "defragment n1"]
    mistakes:
      - ["delete-keys 'more/*'", "defragment n1"]
      - ["delete-keys 'more/*'", "compact"]
      - ["delete-keys 'data/*'", "compact", "defragment n1"]
      - ["delete-keys 'more/*'", "compact", "disarm", "defragment n1"]
      - ["delete-keys 'data/*'", "delete-keys 'more/*'", "compact", "defragment n1"]
    wait: "alarms == 1 and db_used(n1) > 1000000 and purged(n1) > mark and db_size(n1) < 2097152"
    show: {tab: "keys", layers: ["size"], accent: "size"}
  - say:
      en: "Compaction freed the pages of the deleted keys, and defragmentation shrank the file. It’s now far below the quota."
      zh_CN: "压缩腾出了已删除的键所占的页，碎片整理又缩小了文件。现在文件远小于配额。"
    show: {layers: ["size"]}
    point: ["layer size"]
  - ask: {en: "There is space now. Will the next write clear the alarm?", zh_CN: "现在有空间了。下一次写入会让告警消失吗？"}
    choices:
      - {en: "Yes, a write that fits clears the alarm.", zh_CN: "会，放得下的写入会解除告警。", right: "alarms == 0"}
      - {en: "No, someone has to disarm it first.", zh_CN: "不会，必须先有人解除。", right: "alarms == 1", expected: true}
      - {en: "No, the node has to restart first.", zh_CN: "不会，要先重启节点。", position: 2}
    do: [{refused: "at n1 put x 1"}]
    say:
      en: "The write is rejected again. The alarm stays active until an operator disarms it, so that a full store never goes unnoticed."
      zh_CN: "写入又被拒绝了。告警会一直保持到运维人员解除它，这样存储写满的事就不会没人发现。"
    term: {en: "disarms", zh_CN: "解除"}
    point: ["client Alice"]
  - task:
      en: "Clear the alarm, so that the client can try again. Type in the Console:\netcdctl alarm disarm"
      zh_CN: "解除告警，让客户端再试一次。在控制台输入：\netcdctl alarm disarm"
    type: "etcdctl alarm disarm"
    solution: ["disarm"]
    done: "alarms == 0"
    do: ["at n1 put x 1"]
    wait: "alarms == 0 and value(n1, 'x') == '1'"
    say:
      en: "The write x = 1 succeeds. Next time, compact before the store fills up."
      zh_CN: "x = 1 写入成功了。下次要在存储写满之前压缩。"
    show: {layers: ["chart", "size"], accent: "chart", keys: ["x"]}
    point: ["key x = 1", "client Alice"]
review:
  - ask: {en: "What is etcd’s default storage quota?", zh_CN: "etcd 的默认配额是多少？"}
    choices:
      - {en: "2 GiB", zh_CN: "2 GiB", right: true}
      - {en: "512 MiB", zh_CN: "512 MiB"}
      - {en: "8 GiB", zh_CN: "8 GiB", position: 2}
    say: {en: "The default is 2 GiB, and the recommended maximum is 8 GiB.", zh_CN: "默认 2 GiB；不建议超过 8 GiB。"}
  - ask: {en: "Only one of three nodes has a full store. Which nodes reject writes?", zh_CN: "三个节点中只有一个满了。谁拒绝写入？"}
    choices:
      - {en: "Just the node that is full", zh_CN: "仅写满的那个节点拒绝"}
      - {en: "All three of the nodes", zh_CN: "三个节点都拒绝", right: true}
      - {en: "None of the three nodes", zh_CN: "三个节点都不拒绝", position: 1}
    say: {en: "The alarm is replicated through the log, so every node behaves the same way.", zh_CN: "告警写入日志，所以大家的做法一致。"}
  - ask: {en: "What keeps a busy cluster from filling up?", zh_CN: "怎样防止繁忙的集群被写满？"}
    choices:
      - {en: "Compacting old revisions regularly", zh_CN: "定期压缩存储里的旧版本", right: true}
      - {en: "Adding more nodes to the cluster", zh_CN: "给集群添加更多的节点"}
      - {en: "Overwriting the existing keys", zh_CN: "只覆盖已有的键而不新建"}
    say: {en: "Set --auto-compaction-retention, because even an overwrite adds a version. More nodes don’t help, because each stores all the data.", zh_CN: "请设置 --auto-compaction-retention，因为覆盖已有的键也会多出一个版本。每个节点都存全部内容，增加节点没有用。"}
plan:
  - {minutes: 3, en: "When a mailbox fills up, who notices, and when?", zh_CN: "邮箱满了。谁会发现，什么时候？"}
  - {minutes: 7, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Write up the four steps as a runbook that uses etcdctl.", zh_CN: "把四个步骤写成操作手册，使用 etcdctl。"}
misconceptions:
  - wrong: {en: "Deleting keys is enough to make a full store writable again.", zh_CN: "删除键之后，满的存储就能写了。"}
    right: {en: "You also have to compact, defragment and disarm the alarm.", zh_CN: "还要压缩、整理碎片，并解除告警。"}
