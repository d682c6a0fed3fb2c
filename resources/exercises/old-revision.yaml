title: {en: "Recover a value from an old revision", zh_CN: "从旧的修订版本找回一个值"}
task:
  en: "A faulty script overwrote two keys and then deleted them. First restore app/token to the last value it had. Then restore db/password to the value it had when app/release was set to 2.0. Look before you write, because a wrong value ends the attempt."
  zh_CN: "一个有问题的脚本覆盖了两个键，随后又删除了它们。请先把 app/token 恢复为它最后的值，再把 db/password 恢复为 app/release 被设为 2.0 时的值。先查清楚再写入：一旦写错，本次练习就会结束。"
hints:
  - en: "Deleting a key keeps its history until the store is compacted. The store is at revision {revision}, so try `etcdctl get --prefix '' --rev={revision - 1}` and work backward. In the app, click “Keys” at the top of the window and use “As of revision”."
    zh_CN: "删除键之后，它的历史会一直保留到压缩为止。存储当前的修订版本（revision）是 {revision}，可以从 `etcdctl get --prefix '' --rev={revision - 1}` 开始往前找。在应用中，请点击窗口顶部的“键”，使用“截至修订版本”。"
  - en: "A key’s mod revision is the revision of its last write. To see it, run `etcdctl get app/release -w fields`, or select the key in the Keys workspace. Then read db/password at that revision."
    zh_CN: "键的 mod revision 是它最后一次被写入时的修订版本。运行 `etcdctl get app/release -w fields`，或在键工作区中选中这个键，就能看到它。再读取 db/password 在该修订版本的值。"
  - en: "To restore a key, write its old value again with etcdctl put. In the Keys workspace, select the key at the old revision and click the Restore button."
    zh_CN: "要恢复一个键，用 etcdctl put 重新写入旧值即可。也可以在键工作区中选中旧修订版本下的这个键，再点击“恢复”按钮。"
cluster: {nodes: 1, pace: etcd}
prepare:
  - do:
      - "at n1 put app/release 1.0"
      - "at n1 put db/password {random_word(1)}"
      - "at n1 put app/token {random_word(2)}"
      - "at n1 put db/password {random_word(3)}"
      - "at n1 put db/host 10.0.0.7"
      - "at n1 put app/release 2.0"
      - "at n1 put db/password {random_word(4)}"
      - "at n1 put app/token {random_word(5)}"
      - "at n1 put db/password {random_word(6)}"
      - "at n1 del app/token"
      - "at n1 put db/host 10.0.0.8"
      - "at n1 del db/password"
    wait: "calm"
remember: {token: "random_word(5)", password: "random_word(3)"}
goals:
  - say: {en: "app/token has the value it had just before it was deleted.", zh_CN: "app/token 恢复为被删除之前的最后一个值。"}
    when: "value(n1, 'app/token') == token"
  - say: {en: "db/password has the value it had when app/release was set to 2.0.", zh_CN: "db/password 恢复为 app/release 被设为 2.0 时的值。"}
    when: "value(n1, 'db/password') == password"
    points: 3
never:
  - say: {en: "app/token was given a value other than its last one.", zh_CN: "写入 app/token 的不是它最后的值。"}
    when: "value(n1, 'app/token') != '' and value(n1, 'app/token') != token"
  - say: {en: "db/password was given a value that it did not have when app/release was set to 2.0.", zh_CN: "写入 db/password 的不是 app/release 被设为 2.0 时的值。"}
    when: "value(n1, 'db/password') != '' and value(n1, 'db/password') != password"
forbidden: [compact]
solutions:
  - - do: ["at n1 get app/token --revision 10 as a", "at n1 get db/password --revision 7 as b", "at n1 put app/token {a}", "at n1 put db/password {b}"]
      wait: "calm"
  # The keys are restored as the Keys tab does it, in the other order, with enough writes to make the node drop events.
  - - do: ["put-back --revision 7 db/password", "at n1 fill noise/ 1000 1", "put-back --revision 10 app/token"]
      wait: "value(n1, 'app/token') == random_word(5) and value(n1, 'db/password') == random_word(3)"
mistakes:
  # Both keys get their last values.
  - - {do: ["put-back --revision 10 app/token db/password"], wait: "calm"}
  # The old values are tried one after another.
  - - {do: ["put-back --revision 10 app/token", "put-back --revision 3 db/password", "put-back --revision 5 db/password"], wait: "calm"}
  # Both keys are restored as of the release, without looking.
  - - {do: ["put-back --revision 7 app/token db/password"], wait: "calm"}
