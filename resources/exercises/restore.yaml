title: {en: "Restore the cluster from one backup", zh_CN: "用一份备份恢复集群"}
task:
  en: "The store has 100 keys. Save a backup. Then kill all three members and delete their data (raftariumctl cluster wipe '*'). Bring the cluster back from your backup, and write restored = yes."
  zh_CN: "存储里有 100 个键。先保存一份备份，再杀死全部三个成员并删除它们的数据（raftariumctl cluster wipe '*'）。用你的备份恢复集群，然后写入 restored = yes。"
hints:
  - {en: "etcdctl snapshot save backup.db asks one member: give it one endpoint.", zh_CN: "etcdctl snapshot save backup.db 只问一个成员：只给它一个地址。"}
  - {en: "raftariumctl cluster restore backup.db runs snapshot restore once for each member. Then start them.", zh_CN: "raftariumctl cluster restore backup.db 会为每个成员执行一次 snapshot restore。然后启动它们。"}
cluster: {nodes: 3, pace: etcd}
prepare:
  - {do: ["at n1 fill course/ 100 20"], wait: "calm"}
remember: {saved: "revision"}
goals:
  - say: {en: "All members are dead, and their data is gone.", zh_CN: "所有成员都已宕机，数据也没有了。"}
    when: "stopped == 3 and last(n1) + last(n2) + last(n3) == 0"
  # An entry raises the revision by one at most: a store that is ahead of its log came from a backup.
  - say: {en: "Three members run with the store of revision {saved}, which nobody has typed in again.", zh_CN: "三个成员带着修订版本 {saved} 的存储在运行，而且不是重新写进去的。"}
    when: "running == 3 and calm and revision(n1) >= saved and revision(n2) >= saved and revision(n3) >= saved and last(leader) < saved"
    points: 2
  - say: {en: "All three have applied restored = yes.", zh_CN: "三个成员都应用了 restored = yes。"}
    when: "logs_with('put restored = yes') == 3 and calm"
solutions:
  - - {do: ["at n2 save backup.db as bytes", "kill n1", "kill n2", "kill n3", "wipe '*'", "restore backup.db", "start"], wait: "running == 3 and calm"}
    - {do: ["put restored yes"], wait: "logs_with('put restored = yes') == 3 and calm"}
mistakes:
  # The keys are written again.
  - - {do: ["kill n1", "kill n2", "kill n3", "wipe '*'", "start"], wait: "running == 3 and calm"}
    - {do: ["at n1 fill course/ 100 20", "put restored yes"], wait: "calm"}
  # Nothing was lost.
  - - {do: ["kill n1", "kill n2", "kill n3", "start"], wait: "running == 3 and calm"}
    - {do: ["put restored yes"], wait: "calm"}
