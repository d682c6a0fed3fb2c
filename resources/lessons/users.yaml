title: {en: "Users and roles", zh_CN: "用户与角色"}
about:
  en: "Who can read and write which keys? Set up a user and a role, and see what they protect."
  zh_CN: "谁可以读写哪些键？创建一个用户和一个角色，看看它们能保护什么。"
minutes: 7
looks: cells
cluster: {nodes: 1}
steps:
  - wait: "calm"
    show: {disc: term}
  - do: ["put notes/1 Raft", "put exam/1 secret"]
    say:
      en: "notes/1 is meant for students and exam/1 for the teacher. For now, any client can read and write both."
      zh_CN: "notes/1 是给学生的，exam/1 是给老师的。到现在为止，每个客户端都可以读写这两个键。"
    show: {picture: store, layers: [chart], select: n1}
    point: ["key notes/1", "key exam/1", "auth"]
  - do: ["at n1 role student read notes/*", "at n1 user ada pen student"]
    say:
      en: "The student role can read keys that start with notes/. We grant it to the user ada, who has a password."
      zh_CN: "角色 student 可以读取以 notes/ 开头的键。用户 ada 有一个密码，并拥有这个角色。"
    term: {en: "role", zh_CN: "角色"}
    point: ["user ada"]
  - ask: {en: "A client reads exam/1 without logging in. What does it get?", zh_CN: "一个客户端不报用户名，就来读 exam/1。它会得到什么？"}
    choices:
      - {en: "An error, because the client has no role.", zh_CN: "得到错误，因为它没有任何角色。", right: "seen == ''"}
      - {en: "The value, because nothing is enforced yet.", zh_CN: "得到值，因为现在还不检查权限。", right: "seen == 'secret'", expected: true}
      - {en: "An empty value, because the key is hidden.", zh_CN: "得到空值，因为这个键被隐藏了。", position: 1}
    do: ["at n1 get exam/1 --client Anonymous as seen", "at n1 user root chalk"]
    say:
      en: "It gets “{seen}”. Users and roles aren’t enforced until authentication is enabled."
      zh_CN: "客户端读到了“{seen}”。在启用身份认证之前，用户和角色都不起作用。"
    term: {en: "authentication", zh_CN: "身份认证"}
    point: ["client Anonymous", "auth"]
  - task:
      en: "We have added the user root, with the password chalk. Type in the Console:\netcdctl auth enable"
      zh_CN: "我们添加了用户 root，密码是 chalk。在控制台输入：\netcdctl auth enable"
    type: "etcdctl auth enable"
    solution: ["at n1 auth on"]
    done: "entry(n1, 'auth enable') > 0"
    say:
      en: "Authentication is now enabled. It needs a root user with full access, or no one could ever disable it."
      zh_CN: "身份认证启用了。这需要先有一个拥有全部权限的用户 root，否则以后谁也关不掉它。"
    point: ["auth", "user root"]
  - ask: {en: "ada logs in with her user name and password. How many of the two keys can she read?", zh_CN: "ada 用自己的用户名和密码登录。两个键里，她能读几个？"}
    pick: number
    choices:
      - {value: "0"}
      - {value: "1", right: "note == 'Raft'", expected: true}
      - {value: "2"}
    do: ["at n1 get notes/1 --user ada:pen --client 'ada (1)' as note", {refused: "at n1 get exam/1 --user ada:pen --client 'ada (2)' as never"}]
    say:
      en: "She reads “{note}” from notes/1, but exam/1 is denied because none of her roles has permission to read it."
      zh_CN: "notes/1 是“{note}”，但读 exam/1 被拒绝：她的角色没有读这个键的权限。"
    term: {en: "permission", zh_CN: "权限"}
    point: ["client ada (1)", "client ada (2)", "user ada"]
  - do: [{refused: "at n1 get notes/1 --client Anonymous as never"}, {refused: "at n1 put notes/1 mine --user ada:pen"}]
    say:
      en: "Anonymous requests are now rejected. And ada can’t write, because her role is read-only."
      zh_CN: "不报用户名，就什么也读不到了；ada 也不能写入：她的角色只能读。"
    point: ["client Anonymous", "client ada", "user ada"]
    show: {picture: store, layers: [chart]}
  - remember: {before: "revision"}
    task:
      en: "Write a key under notes/, without disabling authentication. To log in, add --user ada:pen or --user root:chalk."
      zh_CN: "不关闭身份认证，写一个以 notes/ 开头的键。要登录，就加上 --user ada:pen 或 --user root:chalk。"
    hints:
      - {when: "entry(n1, 'auth disable') > entry(n1, 'auth enable')", en: "Authentication is disabled, so no permission is checked. Run etcdctl auth enable.", zh_CN: "身份认证已关闭，权限不会被检查。请执行 etcdctl auth enable。"}
      - {when: "revision > before", en: "The store changed, but nothing was written under notes/. Try put notes/2 hello --user root:chalk.", zh_CN: "存储变了，但 notes/ 下没有写入。试试 put notes/2 hello --user root:chalk。"}
      - {en: "To log in, add --user NAME:PASSWORD to the command.", zh_CN: "要登录，就给命令加上 --user 用户名:密码。"}
      - {en: "Or give ada write access: etcdctl --user root:chalk role grant-permission student readwrite notes/ --prefix", zh_CN: "或者让 ada 可以写：etcdctl --user root:chalk role grant-permission student readwrite notes/ --prefix"}
    solution: ["at n1 auth on --user root:chalk", "at n1 put notes/2 hello --user root:chalk"]
    mistakes:
      - ["at n1 auth off --user root:chalk", "at n1 put notes/2 mine"]
      - [{refused: "at n1 put notes/2 mine --user ada:pen"}]
      - ["at n1 put exam/2 mine --user root:chalk"]
      - ["at n1 role student readwrite notes/* --user root:chalk"]
    wait: "last_put(n1, 'notes/*') > before and entry(n1, 'auth enable') > entry(n1, 'auth disable')"
    say:
      en: "The write created revision {revision}. root can write any key, but ada can write under notes/ only if root gives her role that permission."
      zh_CN: "这次写入产生了修订版本（revision）{revision}。root 可以写任何键；ada 要写 notes/，必须先由 root 给她的角色授权。"
    header: [revision]
    show: {tab: console, select: n1}
    point: ["user root", "user ada"]
review:
  - ask: {en: "ada is granted a second role, which can read exam/. What can she read now?", zh_CN: "ada 又得到一个可以读 exam/ 的角色。这时她能读什么？"}
    choices:
      - {en: "Any of the keys that either role allows", zh_CN: "两个角色各自允许的键都能读", right: true}
      - {en: "Just the keys that the newer role allows", zh_CN: "仅限较新的角色允许的键", position: 1}
      - {en: "Just the keys that both roles allow", zh_CN: "仅限两个角色都允许的键", position: 2}
    say: {en: "The permissions of all her roles are combined. A role can never deny access.", zh_CN: "她所有角色的权限相加。没有哪个角色是用来禁止的。"}
  - ask: {en: "Is a password safe while it is being sent to a node?", zh_CN: "密码在发给节点的路上安全吗？"}
    choices:
      - {en: "Yes, enabling authentication encrypts it.", zh_CN: "安全，启用身份认证后它就会加密。"}
      - {en: "No, unless the connection uses TLS.", zh_CN: "不安全，除非连接使用了 TLS。", right: true}
      - {en: "Yes, the client hashes it before sending.", zh_CN: "安全，客户端发送之前会先做哈希。", position: 1}
    say: {en: "Without TLS, anyone on the network path can read the password, and your data too.", zh_CN: "没有 TLS，网络路径上的任何人都能看到密码和数据。"}
  - ask: {en: "ada can read notes/1 through notes/9, but she requests all keys. What does she get?", zh_CN: "ada 可以读 notes/1 到 notes/9，却请求所有的键。她会得到什么？"}
    choices:
      - {en: "The keys that she is allowed to read.", zh_CN: "她有权读取的那些键。"}
      - {en: "An error for the request as a whole.", zh_CN: "整个请求被拒绝的错误。", right: true}
      - {en: "The keys, minus the forbidden values.", zh_CN: "去掉了部分值的全部键。", position: 2}
    say: {en: "etcd never silently filters a range, because the client would mistake the partial result for the whole.", zh_CN: "etcd 不会悄悄过滤范围里的键，否则客户端会把部分结果误当成全部。"}
plan:
  - {minutes: 3, en: "Who is allowed into which rooms in this building? How is that recorded?", zh_CN: "在这所学校里，谁可以进哪个房间？这是怎样记录的？"}
  - {minutes: 7, en: "Run the lesson. Let a student type the commands.", zh_CN: "上这一课，请一名学生输入命令。"}
  - {minutes: 10, en: "Design the roles for a shop with a checkout, a stockroom and an accounting office. Who needs to write what?", zh_CN: "为一家商店规划角色：收银、库存、财务。谁需要写什么？"}
misconceptions:
  - wrong: {en: "Keys are protected as soon as you create users.", zh_CN: "有了用户，键就受到保护了。"}
    right: {en: "Keys are protected only once authentication is enabled. Until then, no client has to log in.", zh_CN: "要打开身份认证才行。在那之前，不会问任何人的用户名。"}
  - wrong: {en: "Permissions belong to users.", zh_CN: "权限直接属于用户。"}
    right: {en: "Permissions belong to roles, and users are granted roles. That way, a change for all students only has to be made once.", zh_CN: "权限属于角色，用户拥有角色。所以对全体学生的改动只需做一次。"}
