title: {en: "Run a single HTTPS node", zh_CN: "运行一个 HTTPS 单节点集群"}
task:
  en: "n1 is a single-node cluster that accepts only HTTPS clients with a certificate. It is down and has no data. Start it, write greeting = hello, inspect the key with a get command, and then delete the key."
  zh_CN: "n1 是一个单节点集群，只接受持有证书的 HTTPS 客户端。它还没有运行，也没有数据。请启动它，写入 greeting = hello，用 get 命令查看这个键的详情，再删除这个键。"
hints:
  - en: "Right-click n1 and choose “Start”, or run `raftariumctl cluster start --node n1`. The inspector’s “Security” tab (press Ctrl+K and type “Security”) shows the certificates."
    zh_CN: "右键点击 n1 并选择“启动”，或运行 `raftariumctl cluster start --node n1`。检查器的“安全”标签页（按 Ctrl+K，输入“安全”）中可以查看证书。"
  - en: "etcdctl needs an https:// endpoint and three files: --cacert to verify n1, and --cert and --key to identify itself. The export line in your terminal sets all four, and so does the app’s “Console” tab. Then run `etcdctl put greeting hello`."
    zh_CN: "etcdctl 需要 https:// 地址和三个文件：--cacert 用来验证 n1，--cert 和 --key 用来证明自己的身份。终端中的 export 命令会设置好这四项，应用的“控制台”标签页也已设置好。然后运行 `etcdctl put greeting hello`。"
  - en: "`etcdctl get greeting -w json` shows the key’s create revision, mod revision and version, with the key and value in base64. Finish with `etcdctl del greeting`."
    zh_CN: "`etcdctl get greeting -w json` 会显示这个键的 create revision、mod revision 和版本（version），其中键和值用 base64 编码。最后运行 `etcdctl del greeting`。"
cluster: {nodes: 1, pace: etcd, tls: mutual}
prepare:
  - {do: ["kill n1", "wipe '*'"], wait: "stopped == 1"}
goals:
  - say: {en: "n1 is up and serves HTTPS.", zh_CN: "n1 已启动，并提供 HTTPS 服务。"}
    when: "running == 1 and calm"
  - say: {en: "A client has written greeting = hello.", zh_CN: "客户端写入了 greeting = hello。"}
    when: "value(n1, 'greeting') == 'hello'"
  - say: {en: "A client has inspected greeting with a get command.", zh_CN: "客户端用 get 命令查看了 greeting。"}
    when: "read_result(n1, 'greeting') == 'found' and value(n1, 'greeting') != ''"
  # A store whose data was deleted also lacks the key, but it is back at revision 1.
  - say: {en: "greeting has been deleted.", zh_CN: "greeting 已被删除。"}
    when: "deleted(n1, 'greeting') > 0 or (read_result(n1, 'greeting') == 'absent' and revision(n1) > 2)"
# A node answers clients before its telemetry stream is connected, so each script waits for the first goal.
solutions:
  - - {do: ["start --node n1"], wait: "running == 1 and calm"}
    - {do: ["at n1 put greeting hello"], wait: "value(n1, 'greeting') == 'hello'"}
    - {do: ["at n1 get greeting as seen", "at n1 del greeting"], wait: "deleted(n1, 'greeting') > 0"}
  # A typo is corrected, and the key is deleted too early and written again.
  - - {do: ["start"], wait: "running == 1 and calm"}
    - {do: ["put greeting helo", "put greeting hello", "del greeting", "put greeting hello"], wait: "calm"}
    - {do: ["at n1 get greeting as seen", "del greeting"], wait: "deleted(n1, 'greeting') > 0"}
mistakes:
  # Another key is inspected.
  - - {do: ["start"], wait: "running == 1 and calm"}
    - {do: ["put greeting hello", "at n1 get hello as seen", "del greeting"], wait: "deleted(n1, 'greeting') > 0"}
  # The key is emptied instead of being deleted.
  - - {do: ["start"], wait: "running == 1 and calm"}
    - {do: ["put greeting hello"], wait: "calm"}
    - {do: ["at n1 get greeting as seen", "put greeting ''"], wait: "calm"}
  # Nothing is inspected, but so much is written that the attempt has to reread the key.
  - - {do: ["start"], wait: "running == 1 and calm"}
    - {do: ["put greeting hello", "at n1 fill noise/ 4000 1"], wait: "revision > 4001 and value(n1, 'greeting') == 'hello'"}
    - {do: ["del greeting"], wait: "calm"}
  # The key is read before it is written.
  - - {do: ["start"], wait: "running == 1 and calm"}
    - {do: ["at n1 get greeting as seen", "put greeting hello", "del greeting"], wait: "deleted(n1, 'greeting') > 0"}
  # The node's data is deleted instead of the key.
  - - {do: ["start"], wait: "running == 1 and calm"}
    - {do: ["put greeting hello", "at n1 get greeting as seen"], wait: "read_result(n1, 'greeting') == 'found'"}
    - {do: ["kill n1", "wipe '*'", "start"], wait: "running == 1 and calm and revision(n1) == 1"}
    - {do: ["at n1 get greeting as seen"], wait: "read_result(n1, 'greeting') == 'absent'"}
