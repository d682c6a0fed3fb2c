title: {en: "Recover from the NOSPACE alarm", zh_CN: "从 NOSPACE 告警中恢复"}
task:
  en: "The keys under logs/ have filled the store’s 4 MiB quota, so n1 has raised the NOSPACE alarm and rejects writes. Nobody needs the logs, but the three keys under orders/ must stay. Shrink the database file to less than 1 MiB, and then write status = ok."
  zh_CN: "logs/ 下的键占满了存储的 4 MiB 配额，因此 n1 触发了 NOSPACE 告警并拒绝写入。这些日志已经没用了，但 orders/ 下的三个键必须保留。请把数据库文件缩小到 1 MiB 以下，再写入 status = ok。"
hints:
  - en: "Deletes still work during the alarm. Run `etcdctl del --prefix logs/` in a terminal or in the app’s console (press Ctrl+K and type “Console”)."
    zh_CN: "告警期间仍然可以删除。请在终端或应用的控制台（按 Ctrl+K，输入“控制台”）中运行 `etcdctl del --prefix logs/`。"
  - en: "Deleted keys take up space until you compact. Find the current revision with `etcdctl endpoint status -w fields` and pass it to etcdctl compact, or click “Compact…” in the inspector’s “Storage” tab (press Ctrl+K and type “Storage”)."
    zh_CN: "删除的键在压缩之前仍然占用空间。用 `etcdctl endpoint status -w fields` 查出当前的修订版本（revision），再把它传给 etcdctl compact；也可以在检查器的“空间”标签页（按 Ctrl+K，输入“存储”）中点击“压缩…”。"
  - en: "Compaction frees pages inside the file, but only defragmentation shrinks the file. Run `etcdctl defrag`, or click n1 under “Defragment one node at a time” in the “Storage” tab."
    zh_CN: "压缩只是空出文件内部的页，整理碎片才能缩小文件。运行 `etcdctl defrag`，或在“空间”标签页中点击“逐个节点整理碎片”下面的 n1。"
  - en: "The alarm does not clear itself. Run `etcdctl alarm disarm`, or click “Disarm” in the “Storage” tab. Then run `etcdctl put status ok`."
    zh_CN: "告警不会自动解除。运行 `etcdctl alarm disarm`，或在“空间”标签页中点击“解除”。然后运行 `etcdctl put status ok`。"
cluster: {nodes: 1, pace: etcd, quota: 4194304}
prepare:
  - do: ["at n1 put orders/1 books", "at n1 put orders/2 tea", "at n1 put orders/3 lamp", {refused: "at n1 fill logs/ 200 100000"}]
    wait: "calm and alarms == 1 and saved(n1) == applied(n1)"
goals:
  - say: {en: "Compaction has left less than 1 MiB of the database file in use.", zh_CN: "压缩之后，数据库文件中已使用的空间不到 1 MiB。"}
    when: "purged(n1) > 0 and db_used(n1) > 0 and db_used(n1) < 1048576"
  - say: {en: "The database file is smaller than 1 MiB.", zh_CN: "数据库文件小于 1 MiB。"}
    when: "db_size(n1) > 0 and db_size(n1) < 1048576"
  - say: {en: "The NOSPACE alarm is no longer active.", zh_CN: "NOSPACE 告警已解除。"}
    when: "calm and alarms == 0"
  - say: {en: "status = ok has been written, and the orders are intact.", zh_CN: "已写入 status = ok，且 orders/ 下的键完好无损。"}
    when: "value(n1, 'status') == 'ok' and value(n1, 'orders/1') == 'books' and value(n1, 'orders/2') == 'tea' and value(n1, 'orders/3') == 'lamp'"
never:
  - say: {en: "A key under orders/ was deleted.", zh_CN: "orders/ 下有键被删除了。"}
    when: "deleted(n1, 'orders/1') + deleted(n1, 'orders/2') + deleted(n1, 'orders/3') > 0"
forbidden: [wipe, restore, force-new]
solutions:
  - - {do: ["at n1 del logs/*", "compact", "defragment n1", "disarm", "put status ok"], wait: "value(n1, 'status') == 'ok' and db_size(n1) < 1048576"}
  # The alarm is disarmed first, and the keys are deleted as the Keys tab does it.
  - - {do: ["disarm", "delete-keys 'logs/*'", "compact", "defragment n1", "put status ok"], wait: "value(n1, 'status') == 'ok' and db_size(n1) < 1048576"}
mistakes:
  # Without compaction, defragmentation has nothing to leave out.
  - - {do: ["at n1 del logs/*", "defragment n1", "disarm"], wait: "calm"}
  # Everything is deleted, and the orders are written again.
  - - do: ["at n1 del '*'", "compact", "defragment n1", "disarm", "put orders/1 books", "put orders/2 tea", "put orders/3 lamp", "put status ok"]
      wait: "calm"
  # The alarm is only disarmed.
  - - {do: ["disarm", {refused: "at n1 fill logs/ 200 100000"}], wait: "calm"}
  # The write succeeds, but the file is never shrunk.
  - - {do: ["disarm", "at n1 del logs/*", "compact", {background: "at n1 put status ok"}], wait: "purged(n1) > 0 and calm and waiting == 0"}
