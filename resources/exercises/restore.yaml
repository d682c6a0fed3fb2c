title: {en: "Restore the cluster from one backup", zh_CN: "用一份备份恢复集群"}
task:
  en: "The store holds 100 keys. Save a backup, then kill all three nodes and delete their data (raftariumctl cluster wipe '*'). Restore the cluster from your backup, and write restored = yes."
  zh_CN: "存储中有 100 个键。先保存一份备份，再强制终止全部三个节点并删除它们的数据（raftariumctl cluster wipe '*'）。用你的备份恢复集群，然后写入 restored = yes。"
hints:
  - {en: "etcdctl snapshot save backup.db reads from a single node, so give it only one endpoint.", zh_CN: "etcdctl snapshot save backup.db 只从一个节点读取，所以只能指定一个 endpoint。"}
  - {en: "raftariumctl cluster restore backup.db runs snapshot restore for each node. Start the nodes afterward.", zh_CN: "raftariumctl cluster restore backup.db 会为每个节点执行一次 snapshot restore。完成后再启动这些节点。"}
cluster: {nodes: 3, pace: etcd}
prepare:
  - {do: ["at n1 fill course/ 100 20"], wait: "calm"}
remember: {saved: "revision"}
goals:
  - say: {en: "All nodes are down and their data has been deleted.", zh_CN: "所有节点都已宕机，数据已被删除。"}
    when: "stopped == 3 and last(n1) + last(n2) + last(n3) == 0"
  # Each entry raises the revision by at most one, so a store that is ahead of its log must have come from a backup.
  # Recordings from early releases report neither the number of keys nor the size of the database.
  - say: {en: "All three nodes are up and have the 100 keys from revision {saved}, restored from a backup rather than rewritten.", zh_CN: "三个节点都在运行，且修订版本（revision）{saved} 的 100 个键来自备份，而不是重新写入的。"}
    when: >-
      running == 3 and calm and revision(n1) >= saved and revision(n2) >= saved and revision(n3) >= saved and last(leader) < saved
      and (keys(n1) >= 100 or db_size(n1) == 0) and (keys(n2) >= 100 or db_size(n2) == 0) and (keys(n3) >= 100 or db_size(n3) == 0)
    points: 2
  - say: {en: "All three nodes have applied restored = yes.", zh_CN: "三个节点都已应用 restored = yes。"}
    when: "logs_with('put restored = yes') == 3 and calm"
solutions:
  - - {do: ["at n2 save backup.db as bytes", "kill n1", "kill n2", "kill n3", "wipe '*'", "restore backup.db", "start"], wait: "running == 3 and calm"}
    - {do: ["put restored yes"], wait: "logs_with('put restored = yes') == 3 and calm"}
mistakes:
  # The keys are written again instead of being restored.
  - - {do: ["kill n1", "kill n2", "kill n3", "wipe '*'", "start"], wait: "running == 3 and calm"}
    - {do: ["at n1 fill course/ 100 20", "put restored yes"], wait: "calm"}
  # The data is never deleted.
  - - {do: ["kill n1", "kill n2", "kill n3", "start"], wait: "running == 3 and calm"}
    - {do: ["put restored yes"], wait: "calm"}
  # The backup is taken after the keys have been deleted, so it has a high revision but no data.
  - - do: ["at n1 del course/*", "at n1 save backup.db as bytes", "kill n1", "kill n2", "kill n3", "wipe '*'", "restore backup.db", "start"]
      wait: "running == 3 and calm"
    - {do: ["put restored yes"], wait: "logs_with('put restored = yes') == 3 and calm"}
