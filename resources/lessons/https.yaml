title: {en: "A single-node HTTPS cluster", zh_CN: "单节点 HTTPS 集群"}
about:
  en: "A single node uses TLS and requires its clients to identify themselves with certificates."
  zh_CN: "一个使用 TLS 的节点，并且要通过证书认识它的客户端。"
minutes: 7
looks: cells
cluster: {nodes: 1, tls: mutual}
steps:
  - wait: "calm"
    show: {disc: term}
  - task:
      en: "This node serves only HTTPS. Type in the Console:\netcdctl put x 1"
      zh_CN: "这个节点只提供 HTTPS。在控制台输入：\netcdctl put x 1"
    type: "etcdctl put x 1"
    solution: ["at n1 put x 1"]
    done: "value(n1, 'x') == '1'"
    do: ["at n1 get x as seen"]
    wait: "seen == '1'"
    say:
      en: "Your write succeeded, and Alice has read x = {seen}. With HTTPS, everything between a client and the node is encrypted."
      zh_CN: "你的写入成功了，Alice 也读到了 x = {seen}。有了 HTTPS，客户端和节点之间的所有内容都是加密的。"
    term: {en: "HTTPS", zh_CN: "HTTPS"}
    point: ["at n1 connection Alice", "at n1 flags listen-client-urls"]
  - say:
      en: "The client also verified n1’s identity. n1 presented a certificate signed by a certificate authority (CA) that the client trusts."
      zh_CN: "客户端检查了应答的是谁：n1 出示了一张证书，由客户端信任的机构（CA）签发。证书里还列有 n1 的地址，图中没有画出。"
    term: {en: "certificate", zh_CN: "证书"}
    point: ["at n1 connection Alice", "certificate CA", "certificate n1"]
  - ask: {en: "n1 runs with --client-cert-auth. A client with no certificate tries to read x. What does it get?", zh_CN: "n1 启用了 --client-cert-auth。没有证书的客户端来读 x。它会得到什么？"}
    choices:
      - {en: "The value, because reading is harmless.", zh_CN: "得到值，因为读取没有害处。"}
      - {en: "An error, because n1 rejects the connection.", zh_CN: "得到错误，因为 n1 拒绝了连接。", right: "calm"}
      - {en: "The value, but over an unencrypted link.", zh_CN: "得到值，只是传输时没有加密。", position: 2}
    do: [{refused: "at n1 get x --no-certificate --client Bob as never"}]
    say:
      en: "n1 rejected the connection before reading any request. With --client-cert-auth, it requires a certificate from a trusted CA."
      zh_CN: "n1 在握手时就拒绝了连接：--client-cert-auth 要求客户端出示受信任的 CA 签发的证书。"
    point: ["at n1 connection Bob", "at n1 flags client-cert-auth"]
  - ask: {en: "Someone copies the client’s certificate but not its private key. Can they connect?", zh_CN: "有人复制了客户端的证书，但没有私钥。能连上吗？"}
    choices:
      - {en: "Yes, the node checks only the certificate.", zh_CN: "能，节点检查的只是证书。"}
      - {en: "No, they must prove they have the key.", zh_CN: "不能，握手时要证明自己持有私钥。", right: true, position: 1}
      - {en: "No, the node checks the client’s password.", zh_CN: "不能，节点还要检查密码。"}
    do: [{refused: "at n1 get x --wrong-key --client Bob as never"}]
    say:
      en: "Bob has the certificate, but not the private key that belongs to it, so he can’t connect. A certificate is public; its private key is secret."
      zh_CN: "Bob 有这张证书，却没有与它配对的私钥，所以连不上。证书是公开的，私钥才是秘密。"
    term: {en: "private key", zh_CN: "私钥"}
    point: ["at n1 connection Bob", "certificate client", "private-key"]
  - ask: {en: "--cert-file turns on TLS for clients. Does it also protect the traffic between members?", zh_CN: "--cert-file 为客户端开启了 TLS。它也能保护成员之间的通信吗？"}
    choices:
      - {en: "Yes, the same flags cover both ports.", zh_CN: "能，同一组参数管两个端口。"}
      - {en: "Yes, Raft signs each of its messages.", zh_CN: "能，Raft 会给每条消息签名。"}
      - {en: "No, the peer port has its own flags.", zh_CN: "不能，peer 端口有自己的参数。", right: true}
    do: ["at n1 get x as seen"]
    say:
      en: "Peer TLS is set up separately, with an https peer URL and its own certificate. With --peer-client-cert-auth, only members can connect."
      zh_CN: "peer TLS 要单独配置：peer URL 用 https，还要有自己的证书。加上 --peer-client-cert-auth 之后，只有成员才能连上。"
    point: ["at n1 flags listen-peer-urls peer-cert-file peer-client-cert-auth"]
  - remember: {before: "revision"}
    task:
      en: "Write any key over HTTPS. For a terminal of your own, the “Node” tab has the settings that etcdctl needs."
      zh_CN: "通过 HTTPS 写入任意一个键。想用自己的终端，可以从“节点”标签页复制 etcdctl 需要的设置。"
    hints:
      - {when: "revision > before", en: "That was a delete. Run the command with put KEY VALUE at the end.", zh_CN: "刚才是删除。请在命令末尾写上 put KEY VALUE。"}
      - {en: "Your own etcdctl needs three files: --cacert, --cert and --key. You can also write the key from the app.", zh_CN: "你自己的 etcdctl 需要三个文件：--cacert、--cert 和 --key。在应用里写键也算。"}
    solution: ["at n1 put y 2"]
    mistakes:
      - ["at n1 get x as seen"]
      - ["at n1 del x"]
    wait: "last_put(n1, '*') > before"
    say:
      en: "The store is at revision {revision}. TLS encrypted the write. It keeps other clients out only because n1 requires client certificates."
      zh_CN: "现在是修订版本（revision）{revision}。TLS 加密了这次写入；它能挡住别的客户端，只是因为 n1 要求出示客户端证书。"
    header: [revision]
    show: {tab: "node", select: "n1"}
    point: ["at n1 flags listen-client-urls client-cert-auth", "entry put"]
review:
  - ask: {en: "What does --cacert tell a client?", zh_CN: "--cacert 告诉客户端什么？"}
    choices:
      - {en: "Which CAs can vouch for a node", zh_CN: "哪些 CA 可以证明节点的身份", right: true}
      - {en: "Which identity to show to a node", zh_CN: "要向节点出示哪一个身份"}
      - {en: "Which key encrypts the data on disk", zh_CN: "磁盘上的数据用哪个密钥加密", position: 1}
    say: {en: "The file contains the certificates of the CAs that the client trusts.", zh_CN: "它包含客户端信任的 CA 的证书。"}
  - ask: {en: "The node’s certificate is for localhost, but the client connects to 10.0.0.7. What happens?", zh_CN: "证书是给 localhost 的，客户端访问 10.0.0.7。会怎样？"}
    choices:
      - {en: "The client rejects the certificate.", zh_CN: "客户端会拒绝这张证书。", right: true}
      - {en: "The node rejects the client’s address.", zh_CN: "节点会拒绝客户端的地址。"}
      - {en: "The client accepts the CA’s signature.", zh_CN: "客户端会因为信任 CA 而接受。", position: 1}
    say: {en: "The address must be listed in the certificate as a subject alternative name (SAN).", zh_CN: "地址必须写在证书的有效地址列表里，这个列表叫做主题备用名称（SAN）。"}
  - ask: {en: "Is a single node really a cluster?", zh_CN: "单节点集群算集群吗？"}
    choices:
      - {en: "Yes, one out of one is a majority.", zh_CN: "算，总共一个，它自己就是多数派。", right: true}
      - {en: "No, an election needs a second vote.", zh_CN: "不算，没有第二票，就选不出领导者。"}
      - {en: "Yes, but it can’t commit any writes.", zh_CN: "算，不过只能读取，不能提交写入。"}
    say: {en: "The node elects itself and commits entries on its own. It just can’t tolerate any failures.", zh_CN: "它选自己，独自提交。只是不能容忍任何故障。"}
plan:
  - {minutes: 5, en: "Create the certificates by hand, as described on the guide's page “An etcd course on Raftarium”.", zh_CN: "按照指南中的“An etcd course on Raftarium”一页，手工制作证书。"}
  - {minutes: 7, en: "Run the lesson.", zh_CN: "上这一课。"}
  - {minutes: 10, en: "Break the setup with the wrong CA, an expired certificate and the wrong host name. Read the error you get each time.", zh_CN: "分别用错误的 CA、过期的证书和错误的主机名试一试，阅读每次的错误信息。"}
misconceptions:
  - wrong: {en: "TLS determines what a client can read.", zh_CN: "TLS 决定客户端可以读什么。"}
    right: {en: "TLS encrypts the connection, and limits who can connect only if the node requires client certificates. Users and roles determine what a client can do.", zh_CN: "TLS 加密连接；只有节点要求出示客户端证书时，它才限制谁能连接。客户端能做什么，由用户和角色决定。"}
