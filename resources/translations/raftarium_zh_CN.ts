<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>AboutDialog</name>
    <message>
        <source>About Raftarium</source>
        <translation>关于 Raftarium</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Copyright © The Raftarium authors. Licensed under the Apache License, Version 2.0.</source>
        <translation>版权所有 © Raftarium 作者。依据 Apache 许可证 2.0 版授权。</translation>
    </message>
    <message>
        <source>Raftarium uses Qt %1 under the GNU Lesser General Public License (LGPL), version 3.</source>
        <translation>Raftarium 依据 GNU 宽通用公共许可证（LGPL）第 3 版使用 Qt %1。</translation>
    </message>
    <message>
        <source>Qt is copyright © The Qt Company Ltd. and other contributors. Its source code is available at:</source>
        <translation>Qt 版权所有 © The Qt Company Ltd. 及其他贡献者。其源代码可从以下地址获取：</translation>
    </message>
    <message>
        <source>The license texts of the bundled third-party libraries are in:</source>
        <translation>随附的第三方库的许可证文本位于：</translation>
    </message>
    <message>
        <source>In a Raftarium package, the license texts of the bundled third-party libraries are in:</source>
        <translation>在 Raftarium 软件包中，随附的第三方库的许可证文本位于：</translation>
    </message>
</context>
<context>
    <name>AccessBadge</name>
    <message>
        <source>Writes allowed</source>
        <translation>已允许写入</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>Raftarium never changes these files.</source>
        <translation>Raftarium 不会更改这些文件。</translation>
    </message>
    <message>
        <source>Raftarium can write to this remote cluster. Click to return to read-only.</source>
        <translation>Raftarium 可以写入这个远程集群。点击可恢复为只读。</translation>
    </message>
    <message>
        <source>Raftarium does not write to this remote cluster. Click to allow writes.</source>
        <translation>Raftarium 不会写入这个远程集群。点击以允许写入。</translation>
    </message>
</context>
<context>
    <name>ActionBar</name>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
</context>
<context>
    <name>AddMembers</name>
    <message>
        <source>Add a learner</source>
        <translation>添加学习者</translation>
    </message>
    <message>
        <source>Add a voter</source>
        <translation>添加投票成员</translation>
    </message>
    <message>
        <source>A membership change is in progress.</source>
        <translation>成员变更正在进行。</translation>
    </message>
    <message>
        <source>A learner replicates the log but cannot vote until it is promoted to voter</source>
        <translation>学习者（learner）会接收日志，但提升之前没有投票权</translation>
    </message>
    <message>
        <source>A new voter counts toward the quorum immediately, even before it has caught up</source>
        <translation>投票成员即使还没有追上日志，也会立即计入多数派</translation>
    </message>
</context>
<context>
    <name>AlarmBox</name>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
</context>
<context>
    <name>AlignedLogsPainter</name>
    <message>
        <source>last recorded commit</source>
        <translation>最后记录的提交</translation>
    </message>
    <message>
        <source>%1 of %2 disks</source>
        <translation>%1/%2 块磁盘</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>on disk, no commit recorded</source>
        <translation>已落盘，无提交记录</translation>
    </message>
    <message>
        <source>in the database</source>
        <translation>已存入数据库</translation>
    </message>
    <message>
        <source>conflicting</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>in no database file</source>
        <translation>不在任何数据库文件中</translation>
    </message>
</context>
<context>
    <name>AnswerSheet</name>
    <message>
        <source>predicted</source>
        <translation>预测</translation>
    </message>
    <message>
        <source>correct</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>Name: %1</source>
        <translation>姓名：%1</translation>
    </message>
    <message>
        <source>%1 of %2 correct</source>
        <translation>作答 %2 题，答对 %1 题</translation>
    </message>
    <message>
        <source>cannot write {0}: {1}</source>
        <translation>无法写入 {0}：{1}</translation>
    </message>
    <message>
        <source>(not answered)</source>
        <translation>（未作答）</translation>
    </message>
    <message>
        <source>%1 · %2 not answered</source>
        <translation>%1，%2 题未作答</translation>
    </message>
    <message>
        <source>1st vote: %1</source>
        <translation>第一轮：%1 票</translation>
    </message>
    <message>
        <source>2nd vote: %1</source>
        <translation>第二轮：%1 票</translation>
    </message>
    <message>
        <source>(tied vote)</source>
        <translation>（平票）</translation>
    </message>
    <message>
        <source>(not revealed)</source>
        <translation>（未揭晓）</translation>
    </message>
</context>
<context>
    <name>AppearanceCommands</name>
    <message>
        <source>Appearance</source>
        <translation>外观</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Switch to the Projector theme</source>
        <translation>切换到投影（浅色）主题</translation>
    </message>
    <message>
        <source>Switch to the Night theme</source>
        <translation>切换到夜间主题</translation>
    </message>
    <message>
        <source>Reduce motion</source>
        <translation>减少动画</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message>
        <source>This is the largest size that fits the window.</source>
        <translation>已经是窗口能容纳的最大尺寸。</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message>
        <source>This is the smallest size.</source>
        <translation>已经是最小尺寸。</translation>
    </message>
    <message>
        <source>Reset zoom</source>
        <translation>重置缩放</translation>
    </message>
    <message>
        <source>This is already the normal size.</source>
        <translation>已经是正常尺寸。</translation>
    </message>
</context>
<context>
    <name>AsOfControl</name>
    <message>
        <source>As of revision</source>
        <translation>截至修订版本</translation>
    </message>
    <message>
        <source>Latest</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>◆ changed  ? unknown</source>
        <translation>◆ 已变更  ? 未知</translation>
    </message>
</context>
<context>
    <name>BackToWork</name>
    <message>
        <source>Compact to revision %1?</source>
        <translation>压缩到修订版本&#xa0;%1？</translation>
    </message>
    <message>
        <source>Compact</source>
        <translation>压缩</translation>
    </message>
    <message>
        <source>Defragment %1?</source>
        <translation>整理 %1 的碎片？</translation>
    </message>
    <message>
        <source>Defragment</source>
        <translation>整理碎片</translation>
    </message>
    <message>
        <source>Compact to revision %1</source>
        <translation>压缩到修订版本&#xa0;%1</translation>
    </message>
    <message>
        <source>Compact…</source>
        <translation>压缩…</translation>
    </message>
    <message>
        <source>Disarm the alarm</source>
        <translation>解除告警</translation>
    </message>
    <message>
        <source>Disarm</source>
        <translation>解除</translation>
    </message>
    <message>
        <source>Size: %1 → %2.</source>
        <translation>大小：%1 → %2。</translation>
    </message>
    <message>
        <source>Recover</source>
        <translation>恢复写入</translation>
    </message>
    <message>
        <source>Reclaim space</source>
        <translation>回收空间</translation>
    </message>
    <message>
        <source>estimate for %1</source>
        <translation>%1 的估算值</translation>
    </message>
    <message>
        <source>Discards old versions of keys. The space saved is shown afterward.</source>
        <translation>丢弃键的旧版本。完成后会显示节省的空间。</translation>
    </message>
    <message>
        <source>In use: %1 → %2. The file size does not change.</source>
        <translation>使用中：%1 → %2。文件大小不变。</translation>
    </message>
    <message>
        <source>Nothing has been written since the last compaction.</source>
        <translation>上次压缩之后没有写入任何内容。</translation>
    </message>
    <message>
        <source>Defragment one node at a time</source>
        <translation>逐个节点整理碎片</translation>
    </message>
    <message>
        <source>Defragment %1 (frees %2)</source>
        <translation>整理 %1 的碎片：可释放 %2</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 没有应答</translation>
    </message>
    <message>
        <source>No alarms are active.</source>
        <translation>没有告警。</translation>
    </message>
    <message>
        <source>Every node will discard old versions and keep only the latest version of each key. Reads and watches at earlier revisions will be rejected.</source>
        <translation>每个节点都会丢弃键的旧版本，并保留每个键的最新版本。此后，对更早修订版本的读取和监听都会被拒绝。</translation>
    </message>
    <message>
        <source>Every node will discard old versions (about %1) and keep only the latest version of each key. Reads and watches at earlier revisions will be rejected.</source>
        <translation>每个节点都会丢弃键的旧版本（约 %1），并保留每个键的最新版本。此后，对更早修订版本的读取和监听都会被拒绝。</translation>
    </message>
    <message>
        <source>%1 will rewrite its store to a new file, leaving out the free pages. The node cannot apply entries until the rewrite finishes. Other nodes are not affected.</source>
        <translation>%1 会把存储重写到一个没有空闲页的新文件。完成之前它不应用任何条目。其他节点不受影响。</translation>
    </message>
    <message>
        <source>Writes are rejected until the alarm is disarmed.</source>
        <translation>解除告警之前，写入都会被拒绝。</translation>
    </message>
    <message>
        <source>Defragment %1 (%2)</source>
        <translation>整理 %1 的碎片（%2）</translation>
    </message>
    <message>
        <source>Use etcdctl to defragment a remote member.</source>
        <translation>请使用 etcdctl 对远程成员做碎片整理。</translation>
    </message>
    <message>
        <source>Returns the store’s free pages to the file system.</source>
        <translation>把存储中的空闲页归还给文件系统。</translation>
    </message>
    <message>
        <source>Defragment %1</source>
        <translation>整理 %1 的碎片</translation>
    </message>
</context>
<context>
    <name>Beside</name>
    <message>
        <source>Stop the second cluster and keep its data</source>
        <translation>停止第二个集群并保留其数据</translation>
    </message>
</context>
<context>
    <name>BitView</name>
    <message>
        <source>Byte under pointer</source>
        <translation>指针处的字节</translation>
    </message>
    <message>
        <source>Byte at cursor</source>
        <translation>光标处的字节</translation>
    </message>
    <message>
        <source>Hover over a byte to see its bits.</source>
        <translation>指向一个字节，查看它的各个比特。</translation>
    </message>
</context>
<context>
    <name>Board</name>
    <message>
        <source>cannot: unaware that it is a voter</source>
        <translation>不能当选：还不知道自己有投票权</translation>
    </message>
    <message>
        <source>not synced</source>
        <translation>未落盘</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>ack received</source>
        <translation>已收到确认</translation>
    </message>
    <message>
        <source>ack sent</source>
        <translation>已发出确认</translation>
    </message>
    <message>
        <source>lost %1</source>
        <translation>丢失 %1</translation>
    </message>
    <message>
        <source>dropped %1</source>
        <translation>丢弃 %1</translation>
    </message>
    <message>
        <source>down</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>No clients</source>
        <translation>没有客户端</translation>
    </message>
    <message>
        <source>Clients (%1 of %2)</source>
        <translation>客户端（%1/%2）</translation>
    </message>
    <message>
        <source>not a voter</source>
        <translation>没有投票权</translation>
    </message>
    <message>
        <source>n/a: a rule is disabled</source>
        <translation>不适用：规则已禁用</translation>
    </message>
    <message>
        <source>n/a</source>
        <translation>不适用</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>match %1, next %2</source>
        <translation>match %1，next %2</translation>
    </message>
    <message>
        <source>match %1</source>
        <translation>match %1</translation>
    </message>
    <message>
        <source>last index %1</source>
        <translation>最后索引 %1</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>The entries up to %1 were trimmed, because a snapshot covers them.</source>
        <translation>索引 %1 及之前的条目已包含在快照中，因此已被裁剪。</translation>
    </message>
    <message>
        <source>The cluster wrote entries %1 when it started. Click to show the last of them.</source>
        <translation>条目 %1 是集群启动时写入的。点击可显示其中最后几条。</translation>
    </message>
    <message>
        <source>Entries %1 are folded. Click to show the last of them.</source>
        <translation>条目 %1 已折叠。点击可显示其中最后几条。</translation>
    </message>
    <message>
        <source>snapshot up to %1</source>
        <translation>快照，截至 %1</translation>
    </message>
    <message>
        <source>%1: %2 reachable</source>
        <translation>%1：%2 个可达</translation>
    </message>
    <message>
        <source>%1: %2 vote</source>
        <translation>%1：%2 票</translation>
    </message>
    <message>
        <source>%1: %2 votes</source>
        <translation>%1：%2 票</translation>
    </message>
    <message>
        <source>%1: %2 pre-vote</source>
        <translation>%1：%2 张预投票</translation>
    </message>
    <message>
        <source>%1: %2 pre-votes</source>
        <translation>%1：%2 张预投票</translation>
    </message>
    <message>
        <source>%1: %2 ack</source>
        <translation>%1：%2 个确认</translation>
    </message>
    <message>
        <source>%1: %2 acks</source>
        <translation>%1：%2 个确认</translation>
    </message>
    <message>
        <source>%1, %2 needed</source>
        <translation>%1，需要 %2</translation>
    </message>
    <message>
        <source>1 vote</source>
        <translation>1 票</translation>
    </message>
    <message>
        <source>%1 votes</source>
        <translation>%1 票</translation>
    </message>
    <message>
        <source>could win: %1</source>
        <translation>可当选：%1</translation>
    </message>
    <message>
        <source>cannot: last term %1 is too old</source>
        <translation>不能当选：最后任期 %1 太旧</translation>
    </message>
    <message>
        <source>✕ last term too old</source>
        <translation>✕ 最后任期太旧</translation>
    </message>
    <message>
        <source>✕ old term</source>
        <translation>✕ 任期旧</translation>
    </message>
    <message>
        <source>cannot: its log is too short</source>
        <translation>不能当选：日志太短</translation>
    </message>
    <message>
        <source>✕ log too short</source>
        <translation>✕ 日志太短</translation>
    </message>
    <message>
        <source>✕ too short</source>
        <translation>✕ 太短</translation>
    </message>
    <message>
        <source>cannot: too few voters</source>
        <translation>不能当选：投票成员不足</translation>
    </message>
    <message>
        <source>%1, including %2</source>
        <translation>%1，包括 %2</translation>
    </message>
    <message>
        <source>voted for %1 and %2</source>
        <translation>投给了 %1 和 %2</translation>
    </message>
    <message>
        <source>conflicts from #%1</source>
        <translation>从 #%1 起冲突</translation>
    </message>
    <message>
        <source>conflicts</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>Judged by the logs alone, as if all nodes were up and connected</source>
        <translation>只根据日志判断，假设所有节点都在运行且互相连通</translation>
    </message>
    <message>
        <source>If all nodes were up and connected</source>
        <translation>假设所有节点都在运行且连通</translation>
    </message>
    <message>
        <source>Judged by logs alone</source>
        <translation>只根据日志判断</translation>
    </message>
    <message>
        <source>%1, term %2</source>
        <translation>%1，任期 %2</translation>
    </message>
    <message>
        <source>trimmed up to %1</source>
        <translation>已裁剪至 %1</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 条</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>does not count</source>
        <translation>不计入多数派</translation>
    </message>
    <message>
        <source>ack lost</source>
        <translation>确认已丢失</translation>
    </message>
    <message>
        <source>needs a snapshot</source>
        <translation>需要快照</translation>
    </message>
    <message>
        <source>If all nodes were up and connected, %2 could get the votes of %1.</source>
        <translation>如果所有节点都在运行且互相连通，%2 可以得到 %1 的选票。</translation>
    </message>
    <message>
        <source>isolated</source>
        <translation>已隔离</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <translation>与 %1 不通</translation>
    </message>
    <message>
        <source>%1 committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>committed up to %1</source>
        <translation>已提交到 %1</translation>
    </message>
    <message>
        <source>commit %1</source>
        <translation>提交到 %1</translation>
    </message>
    <message>
        <source>%1’s view</source>
        <translation>%1 的视角</translation>
    </message>
</context>
<context>
    <name>Branch</name>
    <message>
        <source>{0} timed out first</source>
        <translation>{0} 先超时</translation>
    </message>
    <message>
        <source>{0} at {1} s</source>
        <translation>{0}（第 {1} 秒）</translation>
    </message>
    <message>
        <source>a damaged branch</source>
        <translation>已损坏的分支</translation>
    </message>
    <message>
        <source>the same so far</source>
        <translation>目前尚无不同</translation>
    </message>
    <message>
        <source>“{0}” was run</source>
        <translation>执行了“{0}”</translation>
    </message>
    <message>
        <source>“{0}” was not run</source>
        <translation>未执行“{0}”</translation>
    </message>
    <message>
        <source>{0} = {1} was written</source>
        <translation>写入了 {0} = {1}</translation>
    </message>
    <message>
        <source>{0} = {1} was not written</source>
        <translation>未写入 {0} = {1}</translation>
    </message>
    <message>
        <source>{0} was deleted</source>
        <translation>{0} 被删除</translation>
    </message>
    <message>
        <source>{0} was not deleted</source>
        <translation>{0} 未被删除</translation>
    </message>
    <message>
        <source>{0} was isolated</source>
        <translation>{0} 被隔离</translation>
    </message>
    <message>
        <source>{0} was not isolated</source>
        <translation>{0} 未被隔离</translation>
    </message>
    <message>
        <source>{0} was dropped</source>
        <translation>{0} 被丢弃</translation>
    </message>
    <message>
        <source>{0} was not dropped</source>
        <translation>{0} 未被丢弃</translation>
    </message>
    <message>
        <source>{0} was duplicated</source>
        <translation>{0} 被复制</translation>
    </message>
    <message>
        <source>{0} was not duplicated</source>
        <translation>{0} 未被复制</translation>
    </message>
    <message>
        <source>{0} was delivered manually</source>
        <translation>{0} 被手动投递</translation>
    </message>
    <message>
        <source>{0} was not delivered manually</source>
        <translation>{0} 未被手动投递</translation>
    </message>
    <message>
        <source>every link</source>
        <translation>所有链路</translation>
    </message>
    <message>
        <source>every link of {0}</source>
        <translation>{0} 的所有链路</translation>
    </message>
    <message>
        <source>every link from {0}</source>
        <translation>{0} 的所有出向链路</translation>
    </message>
    <message>
        <source>every link to {0}</source>
        <translation>{0} 的所有入向链路</translation>
    </message>
    <message>
        <source>the link between {0} and {1}</source>
        <translation>{0} 与 {1} 之间的链路</translation>
    </message>
    <message>
        <source>the link from {0} to {1}</source>
        <translation>{0} 到 {1} 的链路</translation>
    </message>
    <message>
        <source>{0} was killed</source>
        <translation>{0} 被杀死</translation>
    </message>
    <message>
        <source>{0} was not killed</source>
        <translation>{0} 未被杀死</translation>
    </message>
    <message>
        <source>{0} was stopped</source>
        <translation>{0} 被停止</translation>
    </message>
    <message>
        <source>{0} was not stopped</source>
        <translation>{0} 未被停止</translation>
    </message>
    <message>
        <source>{0} was started</source>
        <translation>{0} 已启动</translation>
    </message>
    <message>
        <source>{0} was not started</source>
        <translation>{0} 未启动</translation>
    </message>
    <message>
        <source>{0} was restarted</source>
        <translation>{0} 已重启</translation>
    </message>
    <message>
        <source>{0} was not restarted</source>
        <translation>{0} 未重启</translation>
    </message>
    <message>
        <source>{0} was frozen</source>
        <translation>{0} 被冻结</translation>
    </message>
    <message>
        <source>{0} was not frozen</source>
        <translation>{0} 未被冻结</translation>
    </message>
    <message>
        <source>{0} was resumed</source>
        <translation>{0} 被解冻</translation>
    </message>
    <message>
        <source>{0} was not resumed</source>
        <translation>{0} 未被解冻</translation>
    </message>
    <message>
        <source>{0}&apos;s promotion was requested</source>
        <translation>请求了提升 {0}</translation>
    </message>
    <message>
        <source>{0}&apos;s promotion was not requested</source>
        <translation>未请求提升 {0}</translation>
    </message>
    <message>
        <source>{0}&apos;s removal was requested</source>
        <translation>请求了移除 {0}</translation>
    </message>
    <message>
        <source>{0}&apos;s removal was not requested</source>
        <translation>未请求移除 {0}</translation>
    </message>
    <message>
        <source>{0} was defragmented</source>
        <translation>{0} 整理了碎片</translation>
    </message>
    <message>
        <source>{0} was not defragmented</source>
        <translation>{0} 未整理碎片</translation>
    </message>
    <message>
        <source>{0} timed out</source>
        <translation>{0} 超时</translation>
    </message>
    <message>
        <source>{0} did not time out early</source>
        <translation>{0} 未提前超时</translation>
    </message>
    <message>
        <source>{0} started an election</source>
        <translation>{0} 发起了选举</translation>
    </message>
    <message>
        <source>{0} did not start an election early</source>
        <translation>{0} 未提前发起选举</translation>
    </message>
    <message>
        <source>leadership was transferred to {0}</source>
        <translation>领导权转移给了 {0}</translation>
    </message>
    <message>
        <source>leadership was not transferred to {0}</source>
        <translation>领导权未转移给 {0}</translation>
    </message>
    <message>
        <source>{0}&apos;s disk failed</source>
        <translation>{0} 的磁盘发生故障</translation>
    </message>
    <message>
        <source>{0}&apos;s disk did not fail</source>
        <translation>{0} 的磁盘未发生故障</translation>
    </message>
    <message>
        <source>{0}&apos;s disk was healed</source>
        <translation>{0} 的磁盘已恢复</translation>
    </message>
    <message>
        <source>{0}&apos;s disk was not healed</source>
        <translation>{0} 的磁盘未恢复</translation>
    </message>
    <message>
        <source>{0}&apos;s disk was slowed by {1} ms</source>
        <translation>{0} 的磁盘变慢 {1} 毫秒</translation>
    </message>
    <message>
        <source>{0}&apos;s disk kept its speed</source>
        <translation>{0} 的磁盘速度不变</translation>
    </message>
    <message>
        <source>the stopped nodes were started</source>
        <translation>启动了已停止的节点</translation>
    </message>
    <message>
        <source>the stopped nodes were not started</source>
        <translation>未启动已停止的节点</translation>
    </message>
    <message>
        <source>the power failed</source>
        <translation>发生断电</translation>
    </message>
    <message>
        <source>the power did not fail</source>
        <translation>未发生断电</translation>
    </message>
    <message>
        <source>{0} was wiped</source>
        <translation>{0} 被清空</translation>
    </message>
    <message>
        <source>{0} was not wiped</source>
        <translation>{0} 未被清空</translation>
    </message>
    <message>
        <source>a new learner was requested</source>
        <translation>请求了添加学习者</translation>
    </message>
    <message>
        <source>no new learner was requested</source>
        <translation>未请求添加学习者</translation>
    </message>
    <message>
        <source>a new voter was requested</source>
        <translation>请求了添加投票成员</translation>
    </message>
    <message>
        <source>no new voter was requested</source>
        <translation>未请求添加投票成员</translation>
    </message>
    <message>
        <source>faults were healed</source>
        <translation>故障已修复</translation>
    </message>
    <message>
        <source>faults were not healed</source>
        <translation>故障未修复</translation>
    </message>
    <message>
        <source>the network was partitioned ({0})</source>
        <translation>网络发生分区（{0}）</translation>
    </message>
    <message>
        <source>the network was not partitioned ({0})</source>
        <translation>网络未发生分区（{0}）</translation>
    </message>
    <message>
        <source>{0} was cut</source>
        <translation>{0} 被切断</translation>
    </message>
    <message>
        <source>{0} was not cut</source>
        <translation>{0} 未被切断</translation>
    </message>
    <message>
        <source>{0} was healed</source>
        <translation>{0} 已恢复</translation>
    </message>
    <message>
        <source>{0} was not healed</source>
        <translation>{0} 未恢复</translation>
    </message>
    <message>
        <source>{0} got a delay of {1} ms</source>
        <translation>{0} 的延迟改为 {1} 毫秒</translation>
    </message>
    <message>
        <source>{0} kept its delay</source>
        <translation>{0} 的延迟不变</translation>
    </message>
    <message>
        <source>{0} lost {1}% of its messages</source>
        <translation>{0} 丢失 {1}% 的消息</translation>
    </message>
    <message>
        <source>{0} kept its loss rate</source>
        <translation>{0} 的丢包率不变</translation>
    </message>
    <message>
        <source>{0} duplicated {1}% of its messages</source>
        <translation>{0} 重复 {1}% 的消息</translation>
    </message>
    <message>
        <source>{0} kept its duplication rate</source>
        <translation>{0} 的重复率不变</translation>
    </message>
    <message>
        <source>{0} held its messages</source>
        <translation>{0} 暂扣了消息</translation>
    </message>
    <message>
        <source>{0} did not hold its messages</source>
        <translation>{0} 未暂扣消息</translation>
    </message>
    <message>
        <source>{0} released its messages</source>
        <translation>{0} 放行了消息</translation>
    </message>
    <message>
        <source>{0} did not release its messages</source>
        <translation>{0} 未放行消息</translation>
    </message>
    <message>
        <source>every held message</source>
        <translation>所有暂扣的消息</translation>
    </message>
    <message>
        <source>a message from {0}</source>
        <translation>{0} 发出的一条消息</translation>
    </message>
    <message>
        <source>the store was compacted</source>
        <translation>存储已压缩</translation>
    </message>
    <message>
        <source>the store was not compacted</source>
        <translation>存储未压缩</translation>
    </message>
    <message>
        <source>{0}&apos;s {1} to {2}</source>
        <translation>{0} 发给 {2} 的 {1}</translation>
    </message>
    <message>
        <source>{0} became the leader</source>
        <translation>{0} 成为领导者</translation>
    </message>
    <message>
        <source>{0} did not become the leader</source>
        <translation>{0} 未成为领导者</translation>
    </message>
    <message>
        <source>{0} read {1}</source>
        <translation>{0} 读取了 {1}</translation>
    </message>
    <message>
        <source>{0} did not read {1}</source>
        <translation>{0} 未读取 {1}</translation>
    </message>
    <message>
        <source>{0} watched {1}</source>
        <translation>{0} 监听了 {1}</translation>
    </message>
    <message>
        <source>{0} did not watch {1}</source>
        <translation>{0} 未监听 {1}</translation>
    </message>
    <message>
        <source>{0} requested the lock</source>
        <translation>{0} 请求了锁</translation>
    </message>
    <message>
        <source>{0} did not request the lock</source>
        <translation>{0} 未请求锁</translation>
    </message>
    <message>
        <source>{0} wrote {1}</source>
        <translation>{0} 写入了 {1}</translation>
    </message>
    <message>
        <source>{0} did not write {1}</source>
        <translation>{0} 未写入 {1}</translation>
    </message>
    <message>
        <source>{0} deleted {1}</source>
        <translation>{0} 删除了 {1}</translation>
    </message>
    <message>
        <source>{0} did not delete {1}</source>
        <translation>{0} 未删除 {1}</translation>
    </message>
    <message>
        <source>{0} sent “{1}”</source>
        <translation>{0} 发送了“{1}”</translation>
    </message>
    <message>
        <source>{0} did not send “{1}”</source>
        <translation>{0} 未发送“{1}”</translation>
    </message>
    <message>
        <source>untitled</source>
        <translation>未命名</translation>
    </message>
    <message>
        <source>the run that ended at {0} s</source>
        <translation>在第 {0} 秒结束的运行</translation>
    </message>
    <message>
        <source>started separately</source>
        <translation>单独启动</translation>
    </message>
    <message>
        <source>{0} trimmed its log</source>
        <translation>{0} 裁剪了日志</translation>
    </message>
    <message>
        <source>{0} did not trim its log</source>
        <translation>{0} 没有裁剪日志</translation>
    </message>
</context>
<context>
    <name>BranchFlags</name>
    <message>
        <source>This run was set aside when you went back. Click to replay it, compare it or return to it.</source>
        <translation>回退时保留下来的一段运行。点击可以回放、比较或回到它。</translation>
    </message>
</context>
<context>
    <name>BranchMenu</name>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>回放</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>Show the logs and the client outcomes of this branch beside those of the current run</source>
        <translation>并排显示这个分支与当前运行的日志和客户端结果</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>重命名…</translation>
    </message>
</context>
<context>
    <name>BranchPlayer</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>Browser</name>
    <message>
        <source>--browser needs packages that are not installed. On Debian or Ubuntu, run: sudo apt install --no-install-recommends {0}</source>
        <translation>--browser 所需的软件包尚未安装。在 Debian 或 Ubuntu 上，请运行：sudo apt install --no-install-recommends {0}</translation>
    </message>
    <message>
        <source>cannot create the shared folder {0}; choose another with --shared-folder</source>
        <translation>无法创建共享文件夹 {0}；请用 --shared-folder 另选一个</translation>
    </message>
    <message>
        <source>Open this address in your browser, and keep it private:</source>
        <translation>请在浏览器中打开此地址，不要泄露给他人：</translation>
    </message>
    <message>
        <source>If you have no tunnel yet, run this on your own computer: ssh -N -L %1:%2:%1 THIS-SERVER</source>
        <translation>如果还没有建立隧道，请在自己的电脑上运行：ssh -N -L %1:%2:%1 此服务器</translation>
    </message>
    <message>
        <source>Warning: there is no TLS, so anyone who can read this network’s traffic can take over your account. An SSH tunnel is safer than --listen.</source>
        <translation>警告：连接没有 TLS，能监听此网络的人都可以控制你的账户。SSH 隧道比 --listen 更安全。</translation>
    </message>
    <message>
        <source>Warning: the shared folder %1 is not writable, so nothing can be saved there. Change its owner or permissions.</source>
        <translation>警告：共享文件夹 %1 不可写，因此无法在其中保存文件。请更改它的所有者或权限。</translation>
    </message>
    <message>
        <source>Press Ctrl+C to stop Raftarium and its nodes.</source>
        <translation>按 Ctrl+C 停止 Raftarium 及其节点。</translation>
    </message>
    <message>
        <source>--listen {0}: expected an IP address of this computer</source>
        <translation>--listen {0}：应为本机的一个 IP 地址</translation>
    </message>
    <message>
        <source>{0}. Choose another port with --port, or check --listen.</source>
        <translation>{0}。请用 --port 另选端口，或检查 --listen。</translation>
    </message>
    <message>
        <source>{0} did not start. Its output was:
{1}</source>
        <translation>{0} 未能启动。它的输出如下：
{1}</translation>
    </message>
    <message>
        <source>Files are opened and saved in %1.</source>
        <translation>打开和保存文件的位置是 %1。</translation>
    </message>
</context>
<context>
    <name>BrowserFooter</name>
    <message>
        <source>Open lesson file…</source>
        <translation>打开课程文件…</translation>
    </message>
    <message>
        <source>Open exercise file…</source>
        <translation>打开练习文件…</translation>
    </message>
    <message>
        <source>Grade submissions…</source>
        <translation>批改作业…</translation>
    </message>
    <message>
        <source>Quick mode: fewer pauses</source>
        <translation>快速浏览：停顿更少</translation>
    </message>
    <message>
        <source>Cannot open this lesson</source>
        <translation>无法打开这节课</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message numerus="yes">
        <source>The file has %n more problem(s).</source>
        <translation>
            <numerusform>文件中还有 %n 处问题。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>BrowserHeader</name>
    <message>
        <source>Search by topic, such as WAL or election</source>
        <translation>按主题搜索，例如 WAL、选举</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Course</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>★ Core path: %1 of %2</source>
        <translation>★ 核心路线：%1 / %2</translation>
    </message>
</context>
<context>
    <name>ByteField</name>
    <message>
        <source>The text is too long for this field.</source>
        <translation>文本太长，此输入框无法容纳。</translation>
    </message>
</context>
<context>
    <name>BytePane</name>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Bytes of the record</source>
        <translation>记录的字节</translation>
    </message>
</context>
<context>
    <name>Bytes</name>
    <message>
        <source>Invalid hex: use two digits per byte, such as 0a ff.</source>
        <translation>十六进制无效：每个字节用两位数字，例如 0a ff。</translation>
    </message>
    <message>
        <source>Invalid base64.</source>
        <translation>base64 无效。</translation>
    </message>
</context>
<context>
    <name>BytesView</name>
    <message>
        <source>Record bytes</source>
        <translation>记录的字节</translation>
    </message>
</context>
<context>
    <name>Caption</name>
    <message>
        <source>{1} rejects {0}&apos;s request, because only a voter can become the leader</source>
        <translation>{1} 拒绝了 {0} 的请求，因为只有投票成员才能成为领导者</translation>
    </message>
    <message>
        <source>for {0} to respond</source>
        <translation>等 {0} 应答</translation>
    </message>
    <message>
        <source>In the paper, its timer would run on, but etcd restarts it for the higher term</source>
        <translation>按照论文，它的计时器会继续走，而 etcd 见到更高的任期就重新计时</translation>
    </message>
    <message>
        <source>{0} is the only voter, so it elects itself as leader of term {1} without waiting for a timeout</source>
        <translation>{0} 是唯一的投票成员，所以不等超时就把自己选为任期 {1} 的领导者</translation>
    </message>
    <message>
        <source>{0} does not campaign, because it has not applied the membership change that makes it a voter</source>
        <translation>{0} 不会竞选，因为它还没有应用让自己成为投票成员的那次成员变更</translation>
    </message>
    <message>
        <source>{0} has received {1}&apos;s snapshot, but installs it only after its slow disk has saved it</source>
        <translation>{0} 收到了 {1} 的快照，但要等慢磁盘保存好之后才能安装</translation>
    </message>
    <message>
        <source>The leader {0} ignores the request too, and keeps its term</source>
        <translation>领导者 {0} 也不理会这个请求，任期保持不变</translation>
    </message>
    <message>
        <source>The read is sent again at {0}, because a read is safe to repeat</source>
        <translation>读请求可以安全地重复，所以它在 {0} 被再次发出</translation>
    </message>
    <message>
        <source>{0} tries again at {1} to revoke the expired lease, because its last attempt has not been applied</source>
        <translation>上一次撤销还没有应用，所以 {0} 在 {1} 再次尝试撤销这个过期的租约</translation>
    </message>
    <message>
        <source>a query for alarms</source>
        <translation>一次告警查询</translation>
    </message>
    <message>
        <source>The membership change that was replaced by a no-op has timed out. It has had no effect</source>
        <translation>被换成空条目的那次成员变更超时了，它没有产生任何效果</translation>
    </message>
    <message>
        <source>It changes no key, so the revision stays at {0}</source>
        <translation>它没有改变任何键，所以修订版本仍是 {0}</translation>
    </message>
    <message>
        <source>Lease {0} is granted for {1} s instead of {2} s, so that it can outlast an election. The minimum is 1.5 times the election timeout that the node started with</source>
        <translation>租约 {0} 的期限从 {2} 秒提高到 {1} 秒，好让它撑过一次选举。下限是节点启动时选举超时的 1.5 倍</translation>
    </message>
    <message>
        <source>A node that has just started skips most of its first timeout</source>
        <translation>刚启动的节点会跳过第一次超时的大部分时间</translation>
    </message>
    <message>
        <source>{0} votes for {1} in term {2}, but responds only after its slow disk has saved the vote, or a restart could let it vote twice</source>
        <translation>{0} 在任期 {2} 投票给 {1}，但要等慢磁盘保存好选票才回复，否则重启后可能再投一次</translation>
    </message>
    <message>
        <source>{0} leaves without releasing the lock, so its key stays until the lease expires</source>
        <translation>{0} 没有释放锁就离开了，所以锁的键要等租约过期才会消失</translation>
    </message>
    <message>
        <source>{1} revokes the lease that {0} left behind, which deletes the lock&apos;s key</source>
        <translation>{1} 撤销了 {0} 留下的租约，锁的键随之被删除</translation>
    </message>
    <message>
        <source>The lease that {0} left behind has expired, so {1} starts to revoke it</source>
        <translation>{0} 留下的租约过期了，所以 {1} 开始撤销它</translation>
    </message>
    <message>
        <source>{0} sends a copy of its own store as a backup. This needs no log entry and no quorum, so the backup lacks any write that {0} has not applied</source>
        <translation>{0} 发出自己存储的副本作为备份。这不需要日志条目，也不需要多数派，所以备份里没有 {0} 尚未应用的写入</translation>
    </message>
    <message>
        <source>{0} cancels a watch, because it needs revision {1}, but all revisions before {2} were compacted</source>
        <translation>有一个 watch 需要修订版本 {1}，但 {2} 之前的修订版本都已被压缩，所以 {0} 取消了它</translation>
    </message>
    <message>
        <source>{1} cancels {0}&apos;s watch, because it needs revision {2}, but all revisions before {3} were compacted. {0} must read the key again</source>
        <translation>{0} 需要修订版本 {2}，但 {3} 之前的修订版本都已被压缩，所以 {1} 取消了这个 watch。{0} 必须重新读取该键</translation>
    </message>
    <message>
        <source>One of its conditions is false when it is applied, so every node runs its failure branch</source>
        <translation>应用它时有一个条件不成立，所以每个节点都执行它的失败分支</translation>
    </message>
    <message>
        <source>The disks of {0} are healthy again</source>
        <translation>{0} 的磁盘都恢复正常</translation>
    </message>
    <message>
        <source>{0} exits, because it was removed. It can rejoin only as a new member with an empty data directory</source>
        <translation>{0} 已被移除，所以退出了。它只能清空数据目录，作为新成员重新加入</translation>
    </message>
    <message>
        <source>{0} cannot reach {1}, because {1} is frozen</source>
        <translation>{0} 连不上 {1}，因为 {1} 已被冻结</translation>
    </message>
    <message>
        <source>{0} times out, but cannot win. It has missed the commit of a membership change, so it still needs {1} of the {2} old voters</source>
        <translation>{0} 超时了，但无法当选。它错过了一次成员变更的提交，所以仍需要原来 {2} 个投票成员中的 {1} 个</translation>
    </message>
    <message>
        <source>the rewrite of {0}</source>
        <translation>对 {0} 的重写</translation>
    </message>
    <message>
        <source>The election timers are held, so no node times out.</source>
        <translation>选举计时器已被暂停，所以没有节点会超时。</translation>
    </message>
    <message>
        <source>{0} sends {1} the entries up to {2}, because it has not heard that {1}&apos;s snapshot covers them</source>
        <translation>{0} 还不知道 {1} 的快照已涵盖直到 {2} 的条目，所以仍向 {1} 发送这些条目</translation>
    </message>
    <message>
        <source>{0} gets no response from {1}, and does not know that {2} was overwritten</source>
        <translation>{0} 没有收到 {1} 的响应，也不知道 {2} 已被覆盖</translation>
    </message>
    <message>
        <source>Restart the stopped voters first</source>
        <translation>请先重启已停止的投票成员</translation>
    </message>
    <message>
        <source>{0} ignores {1}&apos;s TimeoutNow, because it had not applied the membership change in entry {2}</source>
        <translation>{0} 当时还没有应用条目 {2} 中的成员变更，所以忽略了 {1} 的 TimeoutNow</translation>
    </message>
    <message>
        <source>{0} does not know yet, and still acts as leader of term {1}</source>
        <translation>{0} 还不知情，仍以任期 {1} 的领导者自居</translation>
    </message>
    <message>
        <source>Restart or remove a stopped voter first</source>
        <translation>请先重启或移除已停止的投票成员</translation>
    </message>
    <message>
        <source>This check treats a learner as a future voter</source>
        <translation>这项检查把学习者也视为将来的投票成员</translation>
    </message>
    <message>
        <source>{0} holds the lock, because {0}&apos;s write was the first in the log to find it free</source>
        <translation>{0} 持有锁，因为锁空出来后，{0} 的写入在日志中排在最前</translation>
    </message>
    <message>
        <source>That leaves {0} of {1} voters running, and the quorum is {2}</source>
        <translation>{1} 个投票成员只剩 {0} 个在运行，而多数派需要 {2} 个</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s read, because all revisions before {2} were compacted</source>
        <translation>{2} 之前的修订版本都已被压缩，所以 {1} 拒绝了 {0} 的读请求</translation>
    </message>
    <message>
        <source>{0} receives {1}&apos;s {2}, but keeps waiting, because a majority has not rejected it</source>
        <translation>{0} 收到 {1} 的消息（{2}），但拒绝它的节点还不到多数派，所以它继续等待</translation>
    </message>
    <message>
        <source>{0} sends {1} the entries up to {2}, but {1} is down</source>
        <translation>{0} 向 {1} 发送直到 {2} 的条目，但 {1} 已宕机</translation>
    </message>
    <message>
        <source>{0} sends {1} to {2}</source>
        <translation>{0} 向 {2} 发送 {1}</translation>
    </message>
    <message>
        <source>{0} confirms {1} to {2}</source>
        <translation>{0} 向 {2} 确认 {1} 已写入</translation>
    </message>
    <message>
        <source>{0} gets no response from {1}, although {2} was committed</source>
        <translation>{2} 已经提交，但 {0} 没有收到 {1} 的响应</translation>
    </message>
    <message>
        <source>{1} is not running, so {0} does not know whether {2} was written</source>
        <translation>{1} 没有在运行，所以 {0} 不知道 {2} 是否已写入</translation>
    </message>
    <message>
        <source>{0} gets no response from {1}, and does not know whether {2} was written</source>
        <translation>{0} 没有收到 {1} 的响应，不知道 {2} 是否已写入</translation>
    </message>
    <message>
        <source>{0} sends a serializable read of {1} to {2}</source>
        <translation>{0} 向 {2} 发送对 {1} 的可串行化读</translation>
    </message>
    <message>
        <source>{0} gets no response from {2} to the read of {1}</source>
        <translation>{0} 读取 {1}，但没有收到 {2} 的响应</translation>
    </message>
    <message>
        <source>no value for {0}</source>
        <translation>{0} 不存在</translation>
    </message>
    <message>
        <source>{0} reads {1} from {2}, which is stale because {2} had not applied revision {3}</source>
        <translation>{0} 从 {2} 读到 {1}，这是过期数据，因为 {2} 还没有应用修订版本 {3}</translation>
    </message>
    <message>
        <source>{0} reads {1} from {2}, which does not check with the other nodes</source>
        <translation>{0} 从 {2} 读到 {1}，该节点没有向其他节点核实</translation>
    </message>
    <message>
        <source>{0} reads {1} from {2}</source>
        <translation>{0} 从 {2} 读到 {1}</translation>
    </message>
    <message>
        <source>{0} notifies {1} of {2} at revision {3}</source>
        <translation>{0} 通知 {1}：{2}（修订版本 {3}）</translation>
    </message>
    <message>
        <source>{0} waits for the lock, which {1} holds by renewing a lease</source>
        <translation>{0} 在等待锁，{1} 通过续租持有这把锁</translation>
    </message>
    <message>
        <source>{0} requests the lock through {1}</source>
        <translation>{0} 通过 {1} 申请锁</translation>
    </message>
    <message>
        <source>{0} learns that the lease has expired, and stops acting as the lock&apos;s holder</source>
        <translation>{0} 得知租约已过期，不再以锁的持有者自居</translation>
    </message>
    <message>
        <source>{0} cannot renew the lease through {1}, but still acts as the lock&apos;s holder</source>
        <translation>{0} 无法通过 {1} 续租，却仍以为自己持有锁</translation>
    </message>
    <message>
        <source>{0} holds the lock now, but {1} still acts as its holder</source>
        <translation>锁现在归 {0} 所有，但 {1} 仍以为自己持有锁</translation>
    </message>
    <message>
        <source>{0} could not connect to {1}, so nothing was sent</source>
        <translation>{0} 连不上 {1}，所以请求没有发出</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request</source>
        <translation>{1} 拒绝了 {0} 的请求</translation>
    </message>
    <message>
        <source>{0} serves a serializable read of {1} at revision {2}</source>
        <translation>{0} 在修订版本 {2} 上处理对 {1} 的可串行化读</translation>
    </message>
    <message>
        <source>{0} serves a linearizable read of {1} at revision {2}</source>
        <translation>{0} 在修订版本 {2} 上处理对 {1} 的线性一致读</translation>
    </message>
    <message>
        <source>{1} revokes {0}&apos;s lease, which deletes the lock&apos;s key</source>
        <translation>{1} 撤销 {0} 的租约，锁的键随之删除</translation>
    </message>
    <message>
        <source>{0}&apos;s election timer expires, so it requests pre-votes for term {1}</source>
        <translation>{0} 的选举计时器超时，于是为任期 {1} 请求预投票</translation>
    </message>
    <message>
        <source>{0} requests pre-votes for term {1}</source>
        <translation>{0} 为任期 {1} 请求预投票</translation>
    </message>
    <message>
        <source>{0} has {1} of the {2} pre-votes that it needs for term {3}</source>
        <translation>{0} 在任期 {3} 已得 {1} 张预投票，需要 {2} 张</translation>
    </message>
    <message>
        <source>{0} has {1} of the {2} votes that it needs for term {3}</source>
        <translation>{0} 在任期 {3} 已得 {1} 票，需要 {2} 票</translation>
    </message>
    <message>
        <source>All nodes lose power. No disk had synced {0} (entry {1}), so it is lost</source>
        <translation>所有节点断电。{0}（条目 {1}）还没有在任何节点落盘，所以丢失了</translation>
    </message>
    <message>
        <source>All nodes lose power, but keep what they had synced to disk</source>
        <translation>所有节点断电，但已落盘的数据都还在</translation>
    </message>
    <message>
        <source>{0}&apos;s disk is frozen, so no fsync finishes</source>
        <translation>{0} 的磁盘卡住了，fsync 无法完成</translation>
    </message>
    <message>
        <source>All disks are slow: each fsync takes {0} ms longer</source>
        <translation>所有磁盘都变慢了：每次 fsync 多花 {0} 毫秒</translation>
    </message>
    <message>
        <source>{0} has stored {1}, but {2} has not heard back yet</source>
        <translation>{0} 已保存 {1}，但 {2} 还没有收到确认</translation>
    </message>
    <message>
        <source>{0} have stored {1}, but {2} has not heard back yet</source>
        <translation>{0} 已保存 {1}，但 {2} 还没有收到确认</translation>
    </message>
    <message>
        <source>{0} has {1} of the {2} acknowledgments that it needs to commit {3}</source>
        <translation>{0} 已有 {1} 个确认，提交 {3} 需要 {2} 个</translation>
    </message>
    <message>
        <source>{0} has received {1}, but has not synced it to disk yet</source>
        <translation>{0} 已收到 {1}，但还没有落盘</translation>
    </message>
    <message>
        <source>{0} have received {1}, but have not synced it to disk yet</source>
        <translation>{0} 已收到 {1}，但还没有落盘</translation>
    </message>
    <message>
        <source>{0} appends {1} to its log as entry {2}, but no majority can acknowledge it</source>
        <translation>{0} 把 {1} 追加为日志条目 {2}，但得不到多数派的确认</translation>
    </message>
    <message>
        <source>{0} appends {1} to its log as entry {2}</source>
        <translation>{0} 把 {1} 追加为日志条目 {2}</translation>
    </message>
    <message>
        <source>{0} catches up: it receives {1} (entry {2}), which was committed without it</source>
        <translation>{0} 正在追赶：它收到了先前已提交的 {1}（条目 {2}）</translation>
    </message>
    <message>
        <source>{0} catches up: it receives entries {1} to {2}, which were committed without it</source>
        <translation>{0} 正在追赶：它收到了先前已提交的条目 {1} 到 {2}</translation>
    </message>
    <message>
        <source>{0} commits {1} (entry {2})</source>
        <translation>{0} 提交 {1}（条目 {2}）</translation>
    </message>
    <message>
        <source>{0} commits several writes at once, including {1} (entry {2})</source>
        <translation>{0} 一次提交多个写入，其中包括 {1}（条目 {2}）</translation>
    </message>
    <message>
        <source>{0} commits {1} (entry {2}), which a majority has stored</source>
        <translation>多数派已保存 {1}（条目 {2}），{0} 将它提交</translation>
    </message>
    <message>
        <source>{0} drops {1} (entry {2}), which conflicts with the leader&apos;s log</source>
        <translation>{0} 丢弃 {1}（条目 {2}），因为它与领导者的日志冲突</translation>
    </message>
    <message>
        <source>the conditional write {0}</source>
        <translation>条件写入 {0}</translation>
    </message>
    <message>
        <source>a transaction</source>
        <translation>一个事务</translation>
    </message>
    <message>
        <source>{0} cannot reach {1}, because {1} is down</source>
        <translation>{0} 连不上 {1}，因为 {1} 已宕机</translation>
    </message>
    <message>
        <source>{0} commits an entry of its own term, which also commits the older {1} (entry {2})</source>
        <translation>{0} 提交了本任期的条目，更早的 {1}（条目 {2}）随之提交</translation>
    </message>
    <message>
        <source>{0} sends a read of {1} to {2}</source>
        <translation>{0} 向 {2} 发送读取 {1} 的请求</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} to {1} was duplicated, so it is delivered twice</source>
        <translation>{0} 发给 {1} 的 {2} 被复制，因此会投递两次</translation>
    </message>
    <message>
        <source>The cluster gets a request to add a node</source>
        <translation>已请求集群添加一个节点</translation>
    </message>
    <message>
        <source>The cluster gets a request to promote {0} to a voter</source>
        <translation>已请求集群将 {0} 提升为投票成员</translation>
    </message>
    <message>
        <source>The cluster gets a request to remove {0}</source>
        <translation>已请求集群移除 {0}</translation>
    </message>
    <message>
        <source>{1} cancels {0}&apos;s watch, because the events that it needs were compacted. {0} must read the key again</source>
        <translation>{0} 需要的事件已被压缩，所以 {1} 取消了这个 watch。{0} 必须重新读取该键</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s read, because that revision was compacted</source>
        <translation>该修订版本已被压缩，所以 {1} 拒绝了 {0} 的读请求</translation>
    </message>
    <message>
        <source>{0} restarts {1}&apos;s lease, because a new leader does not know when it was last renewed</source>
        <translation>新领导者不知道上次续约的时间，所以 {0} 让 {1} 的租约重新计时</translation>
    </message>
    <message>
        <source>{0} has {1}</source>
        <translation>{0} 得 {1} 票</translation>
    </message>
    <message>
        <source>Split vote in term {0}: {1}, and nobody can reach {2} votes, so a timer must expire again</source>
        <translation>任期&#xa0;{0} 的选票被瓜分：{1}，谁也凑不齐 {2} 票，只能等下一次选举超时</translation>
    </message>
    <message>
        <source>Several candidates compete in term {0}: {1}, and the winner needs {2} votes</source>
        <translation>任期&#xa0;{0} 有多个候选者竞争：{1}，当选需要 {2} 票</translation>
    </message>
    <message>
        <source>A majority has stored {1} from term {2}, but {0} may commit it only together with an entry of its own term {3}</source>
        <translation>任期&#xa0;{2} 的 {1} 已在多数派上落盘，但 {0} 只能随本任期（{3}）的条目一起提交它</translation>
    </message>
    <message>
        <source>{0} has learned from the leader that {1} (entry {2}) is committed</source>
        <translation>{0} 从领导者得知 {1}（条目 {2}）已提交</translation>
    </message>
    <message>
        <source>{0} have learned from the leader that {1} (entry {2}) is committed</source>
        <translation>{0} 从领导者得知 {1}（条目 {2}）已提交</translation>
    </message>
    <message>
        <source>{0} does not act on {1}&apos;s {2} from term {3}, because {0} is already in term {4}</source>
        <translation>{0} 已进入任期&#xa0;{4}，所以 {0} 不处理 {1} 在任期&#xa0;{3} 发出的消息（{2}）</translation>
    </message>
    <message>
        <source>{0} already has entry {2}, so the second copy of {1}&apos;s append changes nothing</source>
        <translation>{0} 已有条目 {2}，所以 {1} 重复的追加请求不会改变日志</translation>
    </message>
    <message>
        <source>{0} backs up to entry {2} and sends again, because {1} rejected its append</source>
        <translation>{1} 拒绝了追加，所以 {0} 退回到条目 {2} 重新发送</translation>
    </message>
    <message>
        <source>{0} ignores {1}&apos;s rejection, because it has already retried that append</source>
        <translation>{0} 已经重试过那次追加，所以忽略 {1} 的拒绝</translation>
    </message>
    <message>
        <source>{0} ignores {1}, because {1} is not a member</source>
        <translation>{0} 忽略 {1} 的消息，因为 {1} 不是集群成员</translation>
    </message>
    <message>
        <source>A majority has entry {1} of term {2}, but {0} may commit it only together with an entry of its own term {3}</source>
        <translation>多数派已有任期&#xa0;{2} 的条目 {1}，但 {0} 只能随本任期（{3}）的条目一起提交它</translation>
    </message>
    <message>
        <source>{0} postpones a read, because it knows what is committed only after it commits an entry of its own term {1}</source>
        <translation>{0} 推迟读请求：要先提交一条任期&#xa0;{1} 的条目，才能确定哪些条目已提交</translation>
    </message>
    <message>
        <source>{0} rejects a membership change, because it has not applied entry {1} yet. It appends a no-op instead, and Raft has no message to report that, so the request times out and must be sent again</source>
        <translation>{0} 还没有应用条目 {1}，所以拒绝成员变更，改为追加一个空条目。Raft 没有消息可以报告这一点，所以请求会超时，需要重发</translation>
    </message>
    <message>
        <source>{0} cancels the leadership transfer, because {1} did not take over in time</source>
        <translation>{1} 没有及时接任，所以 {0} 取消领导权转移</translation>
    </message>
    <message>
        <source>{0} does not start an election, because a learner cannot become leader</source>
        <translation>learner 不能成为领导者，所以 {0} 不发起选举</translation>
    </message>
    <message>
        <source>A request to {0} is {1}</source>
        <translation>发给 {0} 的请求没有被接受（{1}）</translation>
    </message>
    <message>
        <source>{0} rejects {1}&apos;s append, because {0} lacks the previous entry {2}: its log ends at entry {3}</source>
        <translation>{0} 拒绝 {1} 的追加，因为 {0} 缺少前一个条目 {2}，日志只到条目 {3}</translation>
    </message>
    <message>
        <source>{0} rejects {1}&apos;s append, because the previous entry {2} has term {4} in {0}&apos;s log instead of term {3}</source>
        <translation>{0} 拒绝 {1} 的追加，因为前一个条目 {2} 在 {0} 的日志中属于任期&#xa0;{4}，而不是任期&#xa0;{3}</translation>
    </message>
    <message>
        <source>The store is compacted, so revisions before {0} can no longer be read or watched</source>
        <translation>存储已压缩，修订版本 {0} 之前的历史不能再读取或监听</translation>
    </message>
    <message>
        <source>Wiping {0} removes it and adds it again as a new member, because it would forget its votes and its log</source>
        <translation>清空 {0} 会丢掉它的投票和日志，所以先将其移除，再作为新成员重新加入</translation>
    </message>
    <message>
        <source>{0}&apos;s read of {1} is linearizable, so {2} waits until a majority confirms the leader</source>
        <translation>{0} 对 {1} 的读取是线性一致读，所以 {2} 要等多数派确认领导者</translation>
    </message>
    <message>
        <source>{0} gets no response from {2} to the read of {1}, because {2} could not confirm that its data is current</source>
        <translation>{0} 读取 {1} 没有得到 {2} 的应答，因为 {2} 无法确认自己的数据是最新的</translation>
    </message>
    <message>
        <source>{0} rejects {1}&apos;s pre-vote request, because term {2} has already begun</source>
        <translation>任期&#xa0;{2} 已经开始，所以 {0} 拒绝 {1} 的预投票请求</translation>
    </message>
    <message>
        <source>{0} was wiped, so it rejoins as a new member. Under its old ID, it could vote twice in a term, and would lack entries that it had acknowledged</source>
        <translation>{0} 的数据已清空，所以作为新成员重新加入。若沿用旧 ID，它可能在一个任期投两次票，也会缺少自己确认过的条目</translation>
    </message>
    <message>
        <source>The cluster gets a request to add a learner, which gets the log but does not vote</source>
        <translation>已请求集群添加一个学习者（learner），它接收日志，但不投票</translation>
    </message>
    <message>
        <source>In etcd, its heartbeats would wait for the disk, and a follower could take over.</source>
        <translation>在 etcd 中，心跳要等磁盘，跟随者可能取而代之。</translation>
    </message>
    <message>
        <source>{0} times out, but a majority cannot respond, so it gets too few pre-votes and stays in term {1}</source>
        <translation>{0} 选举超时，但收不到多数派的应答，预投票不够，所以仍停留在任期&#xa0;{1}</translation>
    </message>
    <message>
        <source>{0} starts an election for term {1}, but it needs {2} votes and can get at most {3}</source>
        <translation>{0} 发起任期&#xa0;{1} 的选举，但它需要 {2} 票，最多只能得到 {3} 票</translation>
    </message>
    <message>
        <source>{0}&apos;s transaction is committed, but its compare fails</source>
        <translation>{0} 的事务已提交，但比较条件不成立</translation>
    </message>
    <message>
        <source>{0} accepts {1}&apos;s entries up to entry {2}</source>
        <translation>{0} 接受了 {1} 的条目，直到条目 {2}</translation>
    </message>
    <message>
        <source>{0} commits another entry {2}, so {1} is lost for good</source>
        <translation>{0} 提交了另一个条目 {2}，{1} 就此彻底丢失</translation>
    </message>
    <message>
        <source>{0} drops entries {1} to {2}, including {3}, which conflict with the leader&apos;s log</source>
        <translation>{0} 丢弃了条目 {1} 至 {2}（包括 {3}），因为它们与领导者的日志冲突</translation>
    </message>
    <message>
        <source>{0} rejects {1}&apos;s append, because {0}&apos;s log is empty</source>
        <translation>{0} 拒绝了 {1} 的追加，因为 {0} 的日志是空的</translation>
    </message>
    <message>
        <source>{0} receives {1}&apos;s {2}</source>
        <translation>{0} 收到 {1} 的消息（{2}）</translation>
    </message>
    <message>
        <source>{0} sends its {2} to {1}</source>
        <translation>{0} 向 {1} 发送消息（{2}）</translation>
    </message>
    <message>
        <source>a membership change</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>a lease&apos;s revocation</source>
        <translation>租约的撤销</translation>
    </message>
    <message>
        <source>{0} has learned of the commit and applied {1} (entry {2}), so it responds to {3}</source>
        <translation>{0} 得知 {1}（条目 {2}）已提交并应用了它，于是回复 {3}</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request, because the leader changed while it waited</source>
        <translation>{1} 拒绝了 {0} 的请求，因为等待期间领导者变了</translation>
    </message>
    <message>
        <source>{0} reads {1} from {2}. That is newer than the read index {3}, which is allowed because the write committed while the read waited</source>
        <translation>{0} 从 {2} 读到 {1}。它比读索引 {3} 更新，这是允许的，因为这次写入在读取等待期间提交了</translation>
    </message>
    <message>
        <source>{0} reads {1} from {2}, because a majority has confirmed the leader, and {2} has applied the read index {3}</source>
        <translation>{0} 从 {2} 读到 {1}：多数派已确认领导者，{2} 也已应用到读索引 {3}</translation>
    </message>
    <message>
        <source>{0} watches {1} on {2}, and resumes from revision {3}, so no event is missed</source>
        <translation>{0} 在 {2} 上监听 {1}，从修订版本 {3} 继续，所以不会漏掉事件</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request, because a learner serves only serializable reads</source>
        <translation>{1} 拒绝了 {0} 的请求，因为学习者只提供可串行化读</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request, because it has no leader</source>
        <translation>{1} 拒绝了 {0} 的请求，因为它没有领导者</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request, because the store has exceeded its quota</source>
        <translation>{1} 拒绝了 {0} 的请求，因为存储已超出配额</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request, because the lease does not exist, or has ended</source>
        <translation>{1} 拒绝了 {0} 的请求，因为租约不存在或已经结束</translation>
    </message>
    <message>
        <source>{0}&apos;s election timer is triggered manually, so it requests pre-votes for term {1}</source>
        <translation>{0} 的选举计时器被手动触发，于是它请求任期 {1} 的预投票</translation>
    </message>
    <message>
        <source>{0} stops campaigning, because an earlier message from {1} arrives, and {0} cannot know that this leader is lost</source>
        <translation>{0} 停止竞选：{1} 之前发出的消息到了，而 {0} 无从知道这个领导者已经失联</translation>
    </message>
    <message>
        <source>The clock first advanced by {0} ms, for the lost contact to be noticed</source>
        <translation>时钟先前进了 {0} 毫秒，好让节点发现失联</translation>
    </message>
    <message>
        <source>{0} has {1} of the {2} acknowledgments that it needs to commit {3}, because the learner {4} does not count</source>
        <translation>{0} 提交 {3} 需要 {2} 个确认，现在只有 {1} 个，因为学习者 {4} 不算在内</translation>
    </message>
    <message>
        <source>{0} appends a membership change as entry {1}. It takes effect after it is committed</source>
        <translation>{0} 把成员变更追加为条目 {1}。它在提交后才生效</translation>
    </message>
    <message>
        <source>{0} learns that {1}&apos;s log matches up to entry {2}</source>
        <translation>{0} 得知 {1} 的日志到条目 {2} 为止都与自己一致</translation>
    </message>
    <message>
        <source>{0}&apos;s acknowledgment was lost, but its response to a later append covers the entry</source>
        <translation>{0} 的确认丢了，但它对后一次追加的应答也涵盖这个条目</translation>
    </message>
    <message>
        <source>The promotion was rejected, because the learner had less than 90% of the leader&apos;s log</source>
        <translation>提升被拒绝，因为学习者的日志还不到领导者的 90%</translation>
    </message>
    <message>
        <source>The membership change was rejected, because too few voters had been connected for 5 s to form the new quorum</source>
        <translation>成员变更被拒绝，因为已连接 5 秒的投票成员太少，凑不出新的多数派</translation>
    </message>
    <message>
        <source>The membership change was rejected, because there was no leader</source>
        <translation>当时没有领导者，所以成员变更被拒绝</translation>
    </message>
    <message>
        <source>The membership change was dropped, because no leader could append it</source>
        <translation>没有领导者能追加这次成员变更，它已被丢弃</translation>
    </message>
    <message>
        <source>The membership change timed out. If it is in a log, it may still take effect, and otherwise it must be sent again</source>
        <translation>成员变更超时了。如果它已进入日志，仍可能生效；否则需要重发</translation>
    </message>
    <message>
        <source>{0} sends {1} entry {2}, which {1} has not acknowledged</source>
        <translation>{1} 尚未确认条目 {2}，{0} 把它发给 {1}</translation>
    </message>
    <message>
        <source>{0} sends {1} entries {3} to {2}, which {1} has not acknowledged</source>
        <translation>{1} 尚未确认条目 {3} 到 {2}，{0} 把它们发给 {1}</translation>
    </message>
    <message>
        <source>{0} receives {1}&apos;s {2}, but that round is over</source>
        <translation>{0} 收到 {1} 的消息（{2}），但那一轮已经结束</translation>
    </message>
    <message>
        <source>{0} rejects {1}&apos;s {2} from term {3}, and responds that it is already in term {4}</source>
        <translation>{0} 拒绝 {1} 在任期 {3} 发出的消息（{2}），并回复自己已在任期 {4}</translation>
    </message>
    <message>
        <source>{0} has already committed entry {2}, so it responds to {1}&apos;s late append only with its commit index</source>
        <translation>{0} 已经提交了条目 {2}，所以对 {1} 迟到的追加只回复自己的提交索引</translation>
    </message>
    <message>
        <source>{0} does not install {1}&apos;s snapshot, because {0} has already committed entry {2}</source>
        <translation>{0} 已经提交了条目 {2}，所以 {0} 不安装 {1} 的快照</translation>
    </message>
    <message>
        <source>In the paper, it would respond with its term, but etcd does not</source>
        <translation>论文里它会回复自己的任期，但 etcd 不回复</translation>
    </message>
    <message>
        <source>Unlike the paper&apos;s, etcd&apos;s heartbeat checks no entry, so its commit index is capped at the follower&apos;s match index</source>
        <translation>与论文不同，etcd 的心跳不检查条目，所以其中的提交索引不超过跟随者的匹配索引</translation>
    </message>
    <message>
        <source>Unlike the paper, etcd does not compare entries that are already committed</source>
        <translation>与论文不同，etcd 不比较已经提交的条目</translation>
    </message>
    <message>
        <source>The paper backs up one entry at a time, but etcd uses the follower&apos;s hint</source>
        <translation>论文里每次后退一个条目，而 etcd 利用跟随者给的提示</translation>
    </message>
    <message>
        <source>This is etcd&apos;s CheckQuorum. In the paper&apos;s Figure 2, the higher term would be accepted</source>
        <translation>这是 etcd 的 CheckQuorum。按论文图 2，更高的任期会被接受</translation>
    </message>
    <message>
        <source>In the paper, it could still vote, but etcd does not once the term has a leader</source>
        <translation>论文里它仍可以投票，但在 etcd 里，本任期有了领导者就不再投票</translation>
    </message>
    <message>
        <source>In the paper, it would stay a candidate, but etcd makes it a follower</source>
        <translation>论文里它会继续当候选人，而 etcd 让它变回跟随者</translation>
    </message>
    <message>
        <source>With etcd&apos;s CheckQuorum, a leader steps down unless a majority responds. In the paper, it would stay leader</source>
        <translation>启用 etcd 的 CheckQuorum 后，领导者收不到多数派的响应就会退位。论文里它会继续当领导者</translation>
    </message>
    <message>
        <source>In the paper, a membership change takes effect at once, but etcd waits until it is committed</source>
        <translation>论文里成员变更立即生效，而 etcd 要等到它提交之后</translation>
    </message>
    <message>
        <source>In the paper, a follower redirects the client, but etcd forwards the request</source>
        <translation>论文里跟随者让客户端改连领导者，而 etcd 直接转发请求</translation>
    </message>
    <message>
        <source>add a learner</source>
        <translation>添加学习者</translation>
    </message>
    <message>
        <source>add a voter</source>
        <translation>添加投票成员</translation>
    </message>
    <message>
        <source>promote {0}</source>
        <translation>提升 {0}</translation>
    </message>
    <message>
        <source>remove {0}</source>
        <translation>移除 {0}</translation>
    </message>
    <message>
        <source>wipe {0}</source>
        <translation>清空 {0}</translation>
    </message>
    <message>
        <source>for a leader</source>
        <translation>等领导者</translation>
    </message>
    <message>
        <source>for #{0} to commit</source>
        <translation>等 #{0} 提交</translation>
    </message>
    <message>
        <source>forwarded to {0}</source>
        <translation>已转发给 {0}</translation>
    </message>
    <message>
        <source>The request to {0} waits for the earlier one. With one change at a time, any old and new majority overlap</source>
        <translation>“{0}”要等前一个请求完成。每次只做一个变更，新旧多数派才一定有交集</translation>
    </message>
    <message>
        <source>one change at a time</source>
        <translation>每次只做一个变更</translation>
    </message>
    <message>
        <source>transfer to {0}</source>
        <translation>移交给 {0}</translation>
    </message>
    <message>
        <source>for {0}&apos;s election</source>
        <translation>等 {0} 竞选</translation>
    </message>
    <message>
        <source>{0} is not removed, because only {1} of the remaining {2} voters would be running, and the quorum would be {3}</source>
        <translation>不能移除 {0}：剩下的 {2} 个投票成员中只有 {1} 个在运行，而多数派需要 {3} 个</translation>
    </message>
    <message>
        <source>read index {0} unconfirmed</source>
        <translation>读索引 {0} 待确认</translation>
    </message>
    <message>
        <source>{0} has {1} of the {2} confirmations that it needs for {3}&apos;s read</source>
        <translation>{3} 的读取需要 {2} 个节点确认领导者，{0} 已得到 {1} 个</translation>
    </message>
    <message>
        <source>{0}&apos;s read of {1} is linearizable, so {2} waits until a majority confirms the leader. The read index is its commit index, {3}</source>
        <translation>{0} 对 {1} 的读取是线性一致读，所以 {2} 要等多数派确认领导者。读索引（read index）是它的提交索引 {3}</translation>
    </message>
    <message>
        <source>for {0}&apos;s read index</source>
        <translation>等 {0} 的读索引</translation>
    </message>
    <message>
        <source>for the next ReadIndex round</source>
        <translation>等下一轮 ReadIndex</translation>
    </message>
    <message>
        <source>{0} has no leader, so {1}&apos;s read of {2} waits there</source>
        <translation>{0} 没有领导者，所以 {1} 对 {2} 的读请求在那里等待</translation>
    </message>
    <message>
        <source>{1} still has no read index for {0}&apos;s read, so it sends {2} the request again</source>
        <translation>{1} 还没拿到 {0} 的读取所需的读索引，于是再次询问 {2}</translation>
    </message>
    <message>
        <source>{0}&apos;s read is linearizable, and {1} may be behind, so it sends {2} a request for a read index</source>
        <translation>{0} 的读取是线性一致读，而 {1} 可能落后，所以它向 {2} 询问读索引（read index）</translation>
    </message>
    <message>
        <source>The {0} for {1}&apos;s read is lost, so {2} cannot tell whether its data is current, and will retry</source>
        <translation>{1} 的读取所需的消息（{0}）丢了，{2} 无法判断自己的数据是否最新，稍后会再问</translation>
    </message>
    <message>
        <source>for {0} to retry</source>
        <translation>等 {0} 再次询问</translation>
    </message>
    <message>
        <source>for {0}&apos;s first commit</source>
        <translation>等 {0} 的首次提交</translation>
    </message>
    <message>
        <source>{0} has applied only the entries up to {1}, so {2}&apos;s read waits until it has applied the read index {3}</source>
        <translation>{0} 只应用到条目 {1}，所以 {2} 的读取要等它应用到读索引 {3}</translation>
    </message>
    <message>
        <source>for {0} to apply #{1}</source>
        <translation>等 {0} 应用 #{1}</translation>
    </message>
    <message>
        <source>{0} has no leader, so {1}&apos;s write waits there</source>
        <translation>{0} 没有领导者，所以 {1} 的写入在那里等待</translation>
    </message>
    <message>
        <source>Only a leader can append entries, so {0} forwards {1} to {2}</source>
        <translation>只有领导者能追加条目，所以 {0} 把 {1} 转发给 {2}</translation>
    </message>
    <message>
        <source>{0} has not appended it</source>
        <translation>{0} 没有追加它</translation>
    </message>
    <message>
        <source>The forwarded request with {1} is lost. {0} never sends it again, because it could then be applied twice, so {2} waits for a timeout</source>
        <translation>转发 {1} 的请求丢了。{0} 不会重发，否则它可能被应用两次，所以 {2} 只能等到超时</translation>
    </message>
    <message>
        <source>request lost, no retry</source>
        <translation>请求已丢失，不重试</translation>
    </message>
    <message>
        <source>for a majority</source>
        <translation>等多数派确认</translation>
    </message>
    <message>
        <source>{0}&apos;s last messages keep waiting for an election timeout</source>
        <translation>{0} 最后发出的消息会再等一个选举超时</translation>
    </message>
    <message>
        <source>the no-op</source>
        <translation>空条目</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request, because no leader can append it now</source>
        <translation>{1} 拒绝了 {0} 的请求，因为现在没有领导者能追加它</translation>
    </message>
    <message>
        <source>{0} has caught up with {1}, and has all {2} committed entries</source>
        <translation>{0} 追上了 {1}，已有全部 {2} 个已提交的条目</translation>
    </message>
    <message>
        <source>{1} has all {2} entries, so {0} sends it TimeoutNow to start an election, and writes wait meanwhile</source>
        <translation>{1} 已有全部 {2} 个条目，所以 {0} 让它立即发起选举，这期间写入需要等待</translation>
    </message>
    <message>
        <source>for the transfer to {0}</source>
        <translation>等领导权移交给 {0}</translation>
    </message>
    <message>
        <source>{0} votes for {1} in term {2}, because {1}&apos;s log is at least as up to date. A vote is saved to disk before it is sent</source>
        <translation>{0} 在任期 {2} 投票给 {1}，因为 {1} 的日志至少和自己的一样新。选票落盘后才发出</translation>
    </message>
    <message>
        <source>{0} vote for {1} in term {2}, because {1}&apos;s log is at least as up to date. A vote is saved to disk before it is sent</source>
        <translation>{0} 在任期 {2} 投票给 {1}，因为 {1} 的日志至少和它们的一样新。选票落盘后才发出</translation>
    </message>
    <message>
        <source>{0} sends {1} the entries up to {2} again, because their acknowledgment has not arrived</source>
        <translation>{1} 的确认还没到，所以 {0} 把到 {2} 为止的条目又发了一遍</translation>
    </message>
    <message>
        <source>{0}&apos;s snapshot to {1} is lost. {0} finds out when {1} next rejects an append, and then sends another</source>
        <translation>{0} 发给 {1} 的快照丢了。{1} 再次拒绝追加之后，{0} 才会发现并重发</translation>
    </message>
    <message>
        <source>{0} already has the entries of {1}&apos;s append, so its log still ends at entry {2}. Only conflicting entries are ever deleted</source>
        <translation>{0} 已有 {1} 这次追加的条目，所以日志仍到条目 {2} 为止。只有冲突的条目才会被删除</translation>
    </message>
    <message>
        <source>{0} gives up the leadership transfer, because it has not heard of {1}&apos;s election</source>
        <translation>{0} 放弃移交领导权，因为它不知道 {1} 已经发起了选举</translation>
    </message>
    <message>
        <source>for {0}&apos;s ack of #{1}</source>
        <translation>等 {0} 确认 #{1}</translation>
    </message>
    <message>
        <source>{0} is not promoted, because it has acknowledged {1} of the leader&apos;s {2} entries, and needs 90%. As a voter, it could hold up commits</source>
        <translation>{0} 不能提升：领导者有 {2} 个条目，它只确认了 {1} 个，不到 90%。它若成为投票成员，可能拖住提交</translation>
    </message>
    <message>
        <source>{0} confirms for {2}&apos;s read that {1} is still the leader, but {1} has not heard back yet</source>
        <translation>为了 {2} 的读取，{0} 确认 {1} 仍是领导者，但 {1} 还没收到应答</translation>
    </message>
    <message>
        <source>{0} confirm for {2}&apos;s read that {1} is still the leader, but {1} has not heard back yet</source>
        <translation>为了 {2} 的读取，{0} 确认 {1} 仍是领导者，但 {1} 还没收到应答</translation>
    </message>
    <message>
        <source>{0} is handing over leadership to {1}, so {2}&apos;s write waits until that has ended</source>
        <translation>{0} 正在把领导权移交给 {1}，所以 {2} 的写入要等移交结束</translation>
    </message>
    <message>
        <source>{0} watches {1} on {2}, which reports each change as it applies it, without involving the leader</source>
        <translation>{0} 在 {2} 上监听 {1}。该节点每应用一个变更就发出通知，不经过领导者</translation>
    </message>
    <message>
        <source>It keeps {0} (entry {1}) from an earlier term, and will commit it together with its own no-op</source>
        <translation>它保留了之前任期的 {0}（条目 {1}），并会把它和自己的空条目一起提交</translation>
    </message>
    <message>
        <source>The old leader did not commit it, so Raftarium has sent the request again</source>
        <translation>旧领导者没能提交它，所以 Raftarium 重新发送了请求</translation>
    </message>
    <message>
        <source>With {0} of them running, {1} more can fail once all have applied this</source>
        <translation>其中 {0} 个在运行，都应用这次变更之后，还能再坏 {1} 个</translation>
    </message>
    <message>
        <source>A majority has confirmed the leader, so {0} sends {1} the read index {2} for {3}&apos;s read</source>
        <translation>多数派已确认领导者，于是 {0} 把 {3} 的读取所需的读索引 {2} 发给 {1}</translation>
    </message>
    <message>
        <source>PreVote is not in the paper, and changes no term or vote</source>
        <translation>论文里没有 PreVote，它不改变任期和选票</translation>
    </message>
    <message>
        <source>for the next attempt</source>
        <translation>等下一次尝试</translation>
    </message>
    <message>
        <source>{0}&apos;s lease</source>
        <translation>{0} 的租约</translation>
    </message>
    <message>
        <source>lease {0}</source>
        <translation>ID 为 {0} 的租约</translation>
    </message>
    <message>
        <source>No learner is added, because the limit of {0} (--max-learners) keeps the leader from being overloaded with replication. Promote or remove a learner first</source>
        <translation>无法添加学习者：为避免复制日志使领导者过载，数量上限为 {0}（--max-learners）。请先提升或移除一个学习者</translation>
    </message>
    <message>
        <source>The same goes for {0}</source>
        <translation>{0} 也是如此</translation>
    </message>
    <message>
        <source>A compaction is requested. It goes through the log, so that all nodes drop the same revisions</source>
        <translation>已请求压缩。压缩也要经过日志，这样所有节点丢弃的修订版本才相同</translation>
    </message>
    <message>
        <source>{0} times out again, but a majority still cannot respond, so it stays in term {1}</source>
        <translation>{0} 再次超时，但多数派仍然无法响应，所以它停留在任期 {1}</translation>
    </message>
    <message>
        <source>{0} has not learned of its removal, so it still requests votes. A member rejects its messages only after applying the removal</source>
        <translation>{0} 还不知道自己已被移除，所以仍在请求投票。一个成员要先应用这次移除，才会拒收它的消息</translation>
    </message>
    <message>
        <source>{0} has not learned of its promotion, but grants {1} a pre-vote, because {1} counts it as a voter</source>
        <translation>{0} 还不知道自己已被提升，但 {1} 把它算作投票成员，所以它在预投票中支持 {1}</translation>
    </message>
    <message>
        <source>{0} has not learned of its promotion, but votes for {1}, because {1} counts it as a voter</source>
        <translation>{0} 还不知道自己已被提升，但 {1} 把它算作投票成员，所以它投票给 {1}</translation>
    </message>
    <message>
        <source>{0} is not removed, because a cluster needs at least one voter</source>
        <translation>无法移除 {0}，因为集群至少需要一个投票成员</translation>
    </message>
    <message>
        <source>With {0} of them running, any failure stops all commits</source>
        <translation>其中 {0} 个在运行，再有任何故障就无法提交</translation>
    </message>
    <message>
        <source>In the paper, it would respond with its term, but etcd does that only with PreVote or CheckQuorum</source>
        <translation>论文中它会回复自己的任期，而 etcd 只在启用 PreVote 或 CheckQuorum 时才回复</translation>
    </message>
    <message>
        <source>for {0} to exit</source>
        <translation>等 {0} 退出</translation>
    </message>
    <message>
        <source>No majority has confirmed the leader for {0}&apos;s read, so {1} sends heartbeats again. A newer leader is ruled out only in this way</source>
        <translation>还没有多数派为 {0} 的读请求确认领导者，所以 {1} 再次发送心跳。只有这样才能排除已有更新的领导者</translation>
    </message>
    <message>
        <source>its entry cannot commit</source>
        <translation>它的条目无法提交</translation>
    </message>
    <message>
        <source>{0}&apos;s watch gets neither events nor an error, because its connection to {1} stays open.</source>
        <translation>{0} 的监听既收不到事件，也收不到错误，因为与 {1} 的连接仍然保持着。</translation>
    </message>
    <message>
        <source>{0} stays a member until it is removed, because a crash looks the same as a slow network.</source>
        <translation>{0} 在被移除之前一直是成员，因为宕机和网络慢无法区分。</translation>
    </message>
    <message>
        <source>{0} stays a learner, because etcd never promotes a learner by itself.</source>
        <translation>{0} 仍是学习者，因为 etcd 不会自动提升学习者。</translation>
    </message>
    <message>
        <source>A term has no time limit, because each heartbeat resets its receiver&apos;s election timer.</source>
        <translation>任期没有时间限制，因为每次心跳都会重置接收者的选举计时器。</translation>
    </message>
    <message>
        <source>Current values and the Raft log are kept, and the file shrinks only when it is defragmented</source>
        <translation>当前值和 Raft 日志都会保留，文件要在碎片整理后才会变小</translation>
    </message>
    <message>
        <source>{0} is shut down without having applied its removal, because it is no longer a member</source>
        <translation>{0} 还没有应用自己的移除就被关闭了，因为它已不再是成员</translation>
    </message>
    <message>
        <source>It reads its term {0}, its vote and its log up to entry {1} from disk, replays the committed entries that its store lacks, and waits for a leader</source>
        <translation>它从磁盘读出任期 {0}、投票记录和到条目 {1} 为止的日志，重放存储中还没有的已提交条目，然后等待领导者</translation>
    </message>
    <message>
        <source>Every node applies committed entries in log order, so all get the same keys and revisions</source>
        <translation>每个节点都按日志顺序应用已提交的条目，所以得到相同的键和修订版本</translation>
    </message>
    <message>
        <source>{0} trims its log, because a snapshot now covers the entries up to {1}. Each node does this every --snapshot-count entries, but then normally keeps the last 5,000 for lagging followers</source>
        <translation>快照已涵盖到条目 {1}，所以 {0} 裁剪日志。各节点每 --snapshot-count 个条目裁剪一次，但通常会为落后的跟随者保留最后 5000 个</translation>
    </message>
    <message>
        <source>{0} cannot hand over leadership yet, because it lacks {1}&apos;s acknowledgment of entry {2}. Writes wait meanwhile</source>
        <translation>{0} 还不能移交领导权，因为还没有收到 {1} 对条目 {2} 的确认。这期间写入需要等待</translation>
    </message>
    <message>
        <source>for {0} voters to be up for 5 s</source>
        <translation>等 {0} 个投票成员在线满 5 秒</translation>
    </message>
    <message>
        <source>change the members</source>
        <translation>变更成员</translation>
    </message>
    <message>
        <source>No member is added, because {1} voters would need a quorum of {2}, with only {0} running</source>
        <translation>无法添加成员：只有 {0} 个投票成员在运行，而 {1} 个投票成员的多数派需要 {2} 个</translation>
    </message>
    <message>
        <source>A voter repeats its response, in case the first one was lost</source>
        <translation>投票者会重复它的响应，以防第一次的响应丢失</translation>
    </message>
    <message>
        <source>Each voter counts only once</source>
        <translation>每个投票成员只计一次</translation>
    </message>
    <message>
        <source>An acknowledgment waits for the fsync, because a power failure could otherwise erase a committed entry</source>
        <translation>确认要等到落盘之后，否则断电可能抹掉已提交的条目</translation>
    </message>
    <message>
        <source>Its condition is checked only when it is applied, after all earlier entries</source>
        <translation>它的条件要到应用时才检查，也就是在所有更早的条目之后</translation>
    </message>
    <message>
        <source>The same goes for {0} in place of {1}</source>
        <translation>{0} 的情况与 {1} 相同</translation>
    </message>
    <message>
        <source>A lease expires in {0} s unless it is renewed.</source>
        <translation>如果不续约，有一个租约将在 {0} 秒后到期。</translation>
    </message>
    <message>
        <source>{0} keeps repeating its pre-vote, which changes no term.</source>
        <translation>{0} 不断重复预投票，但这不会改变任期。</translation>
    </message>
    <message>
        <source>Nothing new happens from {0} to {1}. {2}</source>
        <translation>从 {0} 到 {1} 没有新情况。{2}</translation>
    </message>
    <message>
        <source>the deletion of {0}</source>
        <translation>对 {0} 的删除</translation>
    </message>
    <message>
        <source>{0} renews {1} for {2} s at {3}. Only the leader times leases, so this needs no log entry</source>
        <translation>{0} 在 {3} 续约 {2} 秒：{1}。只有领导者为租约计时，所以不需要日志条目</translation>
    </message>
    <message>
        <source>{0} rejects a read of {1} at revision {2}, because that revision was compacted</source>
        <translation>{0} 拒绝读取修订版本 {2} 的 {1}，因为该修订版本已被压缩</translation>
    </message>
    <message>
        <source>A transfer needs no pre-vote, because the leader has agreed</source>
        <translation>领导者已经同意，所以移交不需要预投票</translation>
    </message>
    <message>
        <source>The key belongs to lease {0} alone, which the put does not renew</source>
        <translation>这个键只属于租约 {0}，这次 put 不会为它续约</translation>
    </message>
    <message>
        <source>Uncommitted entries are never applied, so the store needs no rollback</source>
        <translation>未提交的条目不会被应用，所以存储无需回滚</translation>
    </message>
    <message>
        <source>{1}&apos;s heartbeat response arrives while entry {2} is unacknowledged, so {0} checks {1}&apos;s log with an empty append</source>
        <translation>{1} 的心跳响应到达时，条目 {2} 还没有得到确认，所以 {0} 用一个空的追加请求检查 {1} 的日志</translation>
    </message>
    <message>
        <source>No lease expires without a leader, because revoking it takes a log entry.</source>
        <translation>没有领导者时租约不会到期，因为撤销租约需要写入日志。</translation>
    </message>
    <message>
        <source>The copy changes nothing, because a rejection counts only for the append that the leader has just tried</source>
        <translation>副本不起作用，因为只有针对领导者最近一次追加的拒绝才有效</translation>
    </message>
    <message>
        <source>The copy is ignored, because its entries are then already committed</source>
        <translation>副本会被忽略，因为那时它包含的条目已经提交</translation>
    </message>
    <message>
        <source>The copy is harmless, because handling this message twice has the same result</source>
        <translation>副本无害，因为这条消息处理两次，结果不变</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>{0} gets no response from {2} to the read of {1}, because {2} has not applied the read index {3}</source>
        <translation>{0} 对 {1} 的读取没有得到 {2} 的应答，因为 {2} 还没有应用到读索引 {3}</translation>
    </message>
    <message>
        <source>The snapshot transfer from {0} to {1} failed, as far as {0} can tell. {0} starts again when {1} next responds to a heartbeat</source>
        <translation>在 {0} 看来，从 {0} 到 {1} 的快照传输失败了。{1} 下次应答心跳时，{0} 会重新发送</translation>
    </message>
    <message>
        <source>Its disk delays that, because it applies only durable entries</source>
        <translation>它只应用已落盘的条目，所以被自己的磁盘拖慢了</translation>
    </message>
    <message>
        <source>This also skips the election timeout in which the lost leader&apos;s followers would ignore candidates</source>
        <translation>失联领导者的跟随者本会在一个选举超时内忽略候选人，这段时间也一并跳过了</translation>
    </message>
    <message>
        <source>A new voter counts even before it starts, so the quorum is now {0} of {1}</source>
        <translation>新的投票成员还没启动就已计入，所以多数派现在是 {1} 个里的 {0} 个</translation>
    </message>
    <message>
        <source>Applying it changes nothing on any node, because its lease does not exist</source>
        <translation>它的租约不存在，所以在任何节点上应用它都不会改变数据</translation>
    </message>
    <message>
        <source>Applying it changes nothing on any node, because its revision is already compacted</source>
        <translation>它的修订版本已被压缩，所以在任何节点上应用它都不会改变数据</translation>
    </message>
    <message>
        <source>Applying it changes nothing on any node, because the store has not reached its revision</source>
        <translation>存储还没到它的修订版本，所以在任何节点上应用它都不会改变数据</translation>
    </message>
    <message>
        <source>{0}&apos;s lease has expired, so {1} starts to revoke it</source>
        <translation>{0} 的租约已过期，所以 {1} 开始撤销它</translation>
    </message>
    <message>
        <source>{0} has applied its own removal, and exits</source>
        <translation>{0} 应用了对自己的移除，然后退出</translation>
    </message>
    <message>
        <source>{0} drops the transfer to {1}, because a newer request replaces it</source>
        <translation>新的请求取代了旧的，所以 {0} 不再向 {1} 转移领导权</translation>
    </message>
    <message>
        <source>read index {0} confirmed</source>
        <translation>读索引 {0} 已确认</translation>
    </message>
    <message>
        <source>its entry is in no log</source>
        <translation>它的条目已不在任何日志里</translation>
    </message>
    <message>
        <source>Its condition {0} is false when it is applied, so every node runs its failure branch</source>
        <translation>应用它时条件 {0} 不成立，所以每个节点都执行它的失败分支</translation>
    </message>
    <message>
        <source>the grant of a lease of {0} s</source>
        <translation>{0} 秒租约的授予</translation>
    </message>
    <message>
        <source>{1} rejects {0}&apos;s request, because it is not the leader, and does not forward it</source>
        <translation>{1} 拒绝了 {0} 的请求，因为它不是领导者，也不会转发这类请求</translation>
    </message>
    <message>
        <source>{0} holds the lock, and keeps it by renewing a lease of {1} s</source>
        <translation>{0} 持有锁，并通过续期一个 {1} 秒的租约来保持</translation>
    </message>
    <message>
        <source>{0} serves the read of {1}, because a majority has confirmed the leader, and {0} has applied the read index {2}</source>
        <translation>{0} 返回了对 {1} 的读取结果，因为多数派已确认领导者，且 {0} 已应用到读索引 {2}</translation>
    </message>
    <message>
        <source>{0} applies the membership change, and only now uses the new members and their quorum, {1} of {2}</source>
        <translation>{0} 应用了成员变更，从现在起才使用新的成员列表及其多数派（{2} 个中的 {1} 个）</translation>
    </message>
    <message>
        <source>{0} drops {1}&apos;s read index request, because it knows no leader</source>
        <translation>{0} 丢弃了 {1} 的读索引请求，因为它不知道谁是领导者</translation>
    </message>
    <message>
        <source>{0} cancels the leadership transfer, because {1} is no longer a member</source>
        <translation>{0} 取消了领导权移交，因为 {1} 已不再是成员</translation>
    </message>
    <message>
        <source>the store</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>the member list</source>
        <translation>成员列表</translation>
    </message>
    <message>
        <source>for the clock to run</source>
        <translation>等时钟运行</translation>
    </message>
    <message>
        <source>for {0} to confirm it leads</source>
        <translation>等 {0} 确认领导权</translation>
    </message>
    <message>
        <source>{0} did not get the lock, so the lease of that attempt expires unused, and {1} starts to revoke it</source>
        <translation>{0} 没有拿到锁，那次尝试的租约没用上就过期了，于是 {1} 开始撤销它</translation>
    </message>
    <message>
        <source>{1} revokes the unused lease of {0}&apos;s attempt to lock, which deletes no key</source>
        <translation>{1} 撤销了 {0} 尝试加锁时没用上的租约，这不会删除任何键</translation>
    </message>
    <message>
        <source>{0} does not know that {2} is down, and forwards {1} to it. {0} never sends that request again, not even to a new leader, because it could then be applied twice</source>
        <translation>{0} 不知道 {2} 已宕机，仍把 {1} 转发给它。即使有了新领导者，{0} 也不会重发这个请求，否则它可能被应用两次</translation>
    </message>
    <message>
        <source>{0} gets no response from {1}, because the forwarded request with {2} was lost, and nodes never resend one. Only {0} can retry, without knowing whether it was written</source>
        <translation>{0} 没有收到 {1} 的响应，因为带有 {2} 的转发请求丢失了，而节点从不重发这类请求。只有 {0} 能重试，但它不知道是否已经写入</translation>
    </message>
    <message>
        <source>{0} notifies {1} of {4} changes in order, ending with {2} at revision {3}</source>
        <translation>{0} 按顺序通知 {1} {4} 次变更，最后一次是修订版本 {3} 的 {2}</translation>
    </message>
    <message>
        <source>{0} has now synced and applied {1} (entry {2}), so it responds to {3}</source>
        <translation>{0} 现在才把 {1}（条目 {2}）落盘并应用，于是响应 {3}</translation>
    </message>
    <message>
        <source>{0} has saved a snapshot up to entry {2}, but trims its log only up to {1}, so that a follower that is slightly behind does not need the whole snapshot</source>
        <translation>{0} 保存了截至条目 {2} 的快照，但日志只裁剪到 {1}，这样稍微落后的跟随者就不需要整个快照</translation>
    </message>
    <message>
        <source>{0} serves a serializable read of {1} at revision {2} without checking with the other nodes, so it may be stale. The cluster is at revision {3}</source>
        <translation>{0} 没有向其他节点核实，就在修订版本 {2} 上返回了对 {1} 的可串行化读，所以结果可能过时。集群已到修订版本 {3}</translation>
    </message>
    <message>
        <source>{0} has missed the commit of a membership change, so it still needs {1} of the {2} old voters, or a forced new cluster.</source>
        <translation>{0} 错过了一次成员变更的提交，所以仍需要原来 {2} 个投票成员中的 {1} 个，否则只能强制新建集群。</translation>
    </message>
    <message>
        <source>replaced by a no-op</source>
        <translation>已被空条目代替</translation>
    </message>
    <message>
        <source>It reads its term {0}, its vote, its snapshot up to entry {1} and any later entries from disk, and waits for a leader</source>
        <translation>它从磁盘读出任期 {0}、投票记录、到条目 {1} 为止的快照和之后的条目，然后等待领导者</translation>
    </message>
    <message>
        <source>{0} waits for the lock, which {1} holds but cannot renew</source>
        <translation>{0} 在等锁。{1} 持有这把锁，但无法续约</translation>
    </message>
    <message>
        <source>{0} hands over because it is being removed</source>
        <translation>{0} 即将被移除，所以先交出领导权</translation>
    </message>
    <message>
        <source>{0} does not campaign until it has applied the membership change in entry {1}, because it would count votes by the old configuration</source>
        <translation>{0} 应用条目 {1} 中的成员变更之前不会竞选，否则它会按旧配置计票</translation>
    </message>
    <message>
        <source>{0} watches {1} on {2} from revision {3}, which is in the store&apos;s future, so {0} misses the changes before it</source>
        <translation>{0} 在 {2} 上从修订版本 {3} 开始监听 {1}。存储还没有到这个修订版本，所以 {0} 会错过它之前的变更</translation>
    </message>
    <message>
        <source>All nodes are restored from a backup. They form a new cluster with a new log, and every later write is gone</source>
        <translation>所有节点都从备份恢复。它们组成一个新集群，日志重新开始，备份之后的写入全部丢失</translation>
    </message>
    <message>
        <source>{0} starts, but cannot rejoin, because it was removed</source>
        <translation>{0} 启动了，但它已被移除，无法重新加入</translation>
    </message>
    <message>
        <source>the batch that ends with {0}</source>
        <translation>一批写入（最后一个是 {0}）</translation>
    </message>
    <message>
        <source>{0} gets a request to defragment its own file, which needs no log entry</source>
        <translation>{0} 收到对自己的文件做碎片整理的请求，这不需要日志条目</translation>
    </message>
    <message>
        <source>{0} has rewritten its own file without the free pages. Defragmentation keeps every revision, and is not replicated to the other nodes</source>
        <translation>{0} 重写了自己的文件，去掉了空闲页。碎片整理保留所有修订版本，也不会复制到其他节点</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} to {1} was in flight, and is lost</source>
        <translation>{0} 发给 {1} 的消息（{2}）还在途中，因此丢失</translation>
    </message>
    <message>
        <source>The {0} messages that were in flight to {1} are lost</source>
        <translation>发往 {1} 的 {0} 条在途消息丢失</translation>
    </message>
    <message>
        <source>{0} has applied revision {1} and notified a watcher, whose client then closes the watch</source>
        <translation>{0} 应用了修订版本 {1} 并通知了一个 watcher，它的客户端随后关闭了 watch</translation>
    </message>
    <message>
        <source>a member&apos;s publish entry</source>
        <translation>成员的 publish 条目</translation>
    </message>
    <message>
        <source>{0} has timed out, but a timeout does not cancel a proposal</source>
        <translation>{0} 已经超时，但超时不会取消提案</translation>
    </message>
    <message>
        <source>{0} exits without having applied its removal, because a member has rejected its message</source>
        <translation>{0} 还没应用自己的移除就退出了，因为有成员拒绝了它的消息</translation>
    </message>
</context>
<context>
    <name>CaptionText</name>
    <message>
        <source>Complete the task, or press Next again to see a solution.</source>
        <translation>请完成任务，或者再按一次“下一步”查看一种做法。</translation>
    </message>
    <message>
        <source>Nobody has voted yet. Press again to reveal anyway.</source>
        <translation>还没有人投票。再按一次仍可揭晓。</translation>
    </message>
    <message>
        <source>Answer first, or press again to skip the question.</source>
        <translation>请先作答，或再按一次跳过此题。</translation>
    </message>
</context>
<context>
    <name>CaptionedStage</name>
    <message>
        <source>Drag a line between nodes to partition them.</source>
        <translation>在节点之间拖出一条线，即可制造网络分区。</translation>
    </message>
</context>
<context>
    <name>CardButtons</name>
    <message>
        <source>Deliver</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>复制一份</translation>
    </message>
    <message>
        <source>Deliver all %1</source>
        <translation>送达全部 %1 条</translation>
    </message>
    <message>
        <source>Drop all %1</source>
        <translation>丢弃全部 %1 条</translation>
    </message>
</context>
<context>
    <name>Cause</name>
    <message>
        <source>no reason given</source>
        <translation>未给出原因</translation>
    </message>
    <message>
        <source>it won the pre-vote</source>
        <translation>它赢得了预投票</translation>
    </message>
    <message>
        <source>it won the election</source>
        <translation>它赢得了选举</translation>
    </message>
    <message>
        <source>it lost the election</source>
        <translation>它输掉了选举</translation>
    </message>
    <message>
        <source>it saw a higher term</source>
        <translation>它看到了更高的任期</translation>
    </message>
    <message>
        <source>it saw a higher term in a message from {0}</source>
        <translation>它在 {0} 的消息中看到了更高的任期</translation>
    </message>
    <message>
        <source>it heard from the leader</source>
        <translation>它收到了领导者的消息</translation>
    </message>
    <message>
        <source>it lost contact with a majority</source>
        <translation>它与多数派失去了联系</translation>
    </message>
    <message>
        <source>it was removed from the cluster</source>
        <translation>它已被移出集群</translation>
    </message>
    <message>
        <source>it was told to forget its leader</source>
        <translation>它被要求忘记自己的领导者</translation>
    </message>
    <message>
        <source>a snapshot replaced the store</source>
        <translation>存储已被快照替换</translation>
    </message>
    <message>
        <source>its election timeout elapsed</source>
        <translation>选举计时器已超时</translation>
    </message>
    <message>
        <source>{0} is the leader of this term</source>
        <translation>{0} 是本任期的领导者</translation>
    </message>
    <message>
        <source>it was told to start an election</source>
        <translation>它收到了发起选举的指令</translation>
    </message>
    <message>
        <source>the watcher was just created</source>
        <translation>监听刚刚创建</translation>
    </message>
    <message>
        <source>the watcher caught up</source>
        <translation>它追上了进度</translation>
    </message>
    <message>
        <source>the watcher&apos;s queue is full</source>
        <translation>它的队列已满</translation>
    </message>
    <message>
        <source>the watcher&apos;s queue has room again</source>
        <translation>它的队列又有空位了</translation>
    </message>
    <message>
        <source>the client canceled the watch</source>
        <translation>客户端取消了监听</translation>
    </message>
    <message>
        <source>the revision that the watcher needs has been compacted</source>
        <translation>它需要的修订版本已被压缩</translation>
    </message>
    <message>
        <source>the client asked for past revisions</source>
        <translation>客户端请求了历史修订版本</translation>
    </message>
    <message>
        <source>the watcher is behind the store</source>
        <translation>监听落后于存储</translation>
    </message>
    <message>
        <source>{0} sent it TimeoutNow to hand over leadership</source>
        <translation>{0} 给它发过 TimeoutNow，要转移领导权</translation>
    </message>
    <message>
        <source>the leader sent it TimeoutNow to hand over leadership</source>
        <translation>领导者给它发过 TimeoutNow，要转移领导权</translation>
    </message>
</context>
<context>
    <name>CertificateLines</name>
    <message>
        <source>Certificates</source>
        <translation>证书</translation>
    </message>
    <message>
        <source>Security ›</source>
        <translation>安全 ›</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Show all certificates in the Security tab</source>
        <translation>在“安全”标签页中查看全部证书</translation>
    </message>
</context>
<context>
    <name>CertificateRow</name>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>serial number</source>
        <translation>序列号</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>issued by</source>
        <translation>签发者</translation>
    </message>
    <message>
        <source>Certificate of %1: unreadable</source>
        <translation>%1 的证书：无法读取</translation>
    </message>
    <message>
        <source>Certificate of %1: valid until %2</source>
        <translation>%1 的证书：有效期至 %2</translation>
    </message>
    <message>
        <source>unreadable</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>valid for</source>
        <translation>适用于</translation>
    </message>
    <message>
        <source>valid until</source>
        <translation>有效期至</translation>
    </message>
    <message>
        <source>Copy file path</source>
        <translation>复制文件路径</translation>
    </message>
</context>
<context>
    <name>ChainView</name>
    <message>
        <source>CRC chain</source>
        <translation>CRC 链</translation>
    </message>
    <message>
        <source>valid</source>
        <translation>有效</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>已断开</translation>
    </message>
    <message>
        <source>Record %1, CRC %2</source>
        <translation>记录 %1，CRC %2</translation>
    </message>
</context>
<context>
    <name>ChancesButton</name>
    <message>
        <source>Who could win?</source>
        <translation>谁可能当选？</translation>
    </message>
    <message>
        <source>Show which nodes could win an election with their logs as they are now, and why</source>
        <translation>按现在的日志，显示哪些节点可能当选，以及原因</translation>
    </message>
</context>
<context>
    <name>ChangeRange</name>
    <message>
        <source>Close backup</source>
        <translation>关闭备份</translation>
    </message>
    <message>
        <source>Add older backup…</source>
        <translation>添加更早的备份…</translation>
    </message>
    <message>
        <source>Compare with a backup…</source>
        <translation>与备份比较…</translation>
    </message>
    <message>
        <source>Choose an older snapshot</source>
        <translation>选择更早的快照</translation>
    </message>
    <message>
        <source>%1 (not loaded)</source>
        <translation>%1（未加载）</translation>
    </message>
</context>
<context>
    <name>ChangesPane</name>
    <message>
        <source>Show all known changes</source>
        <translation>显示所有已知变更</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>全选</translation>
    </message>
    <message numerus="yes">
        <source>%Ln selected</source>
        <translation>
            <numerusform>已选 %Ln&#xa0;个</numerusform>
        </translation>
    </message>
    <message>
        <source>Show all prefixes</source>
        <translation>显示所有前缀</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>No matching changes were found</source>
        <translation>未找到匹配的变更</translation>
    </message>
    <message>
        <source>No keys changed between A and B</source>
        <translation>A 和 B 之间没有键发生变化</translation>
    </message>
    <message>
        <source>Hidden leases and events: %L1</source>
        <translation>已隐藏的租约和事件：%L1</translation>
    </message>
</context>
<context>
    <name>ChaosGroup</name>
    <message>
        <source>Chaos</source>
        <translation>混沌测试</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>随机种子</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes affected</source>
        <translation>
            <numerusform>%n&#xa0;个节点受影响</numerusform>
        </translation>
    </message>
    <message>
        <source>Affect only a minority</source>
        <translation>只影响少数派</translation>
    </message>
    <message>
        <source>The same seed produces the same sequence of faults. Turning chaos off heals all faults.</source>
        <translation>相同的种子会重现相同的故障。关闭混沌测试会修复所有故障。</translation>
    </message>
</context>
<context>
    <name>ChapterList</name>
    <message>
        <source>Chapters</source>
        <translation>章节</translation>
    </message>
</context>
<context>
    <name>Checks</name>
    <message>
        <source>{0} changes {1} at revision {2}.</source>
        <translation>{0} 在修订版本&#xa0;{2} 更改了 {1}。</translation>
    </message>
    <message>
        <source>{0} reports entry {1} of term {2} as committed.</source>
        <translation>{0} 报告任期&#xa0;{2} 的条目&#xa0;{1} 已提交。</translation>
    </message>
    <message>
        <source>An entry is committed once a majority of the voters has stored it.</source>
        <translation>多数投票成员存下条目之后，条目才算提交。</translation>
    </message>
    <message>
        <source>{0} commits entry {1}.</source>
        <translation>{0} 提交条目&#xa0;{1}。</translation>
    </message>
    <message>
        <source>{0} sends messages as the leader of term {1}.</source>
        <translation>{0} 以任期&#xa0;{1} 领导者的身份发送消息。</translation>
    </message>
    <message>
        <source>{0} votes for itself in term {1}.</source>
        <translation>{0} 在任期&#xa0;{1} 投票给自己。</translation>
    </message>
    <message>
        <source>{0} votes for {1} in term {2}.</source>
        <translation>{0} 在任期&#xa0;{2} 投票给 {1}。</translation>
    </message>
    <message>
        <source>A term has at most one leader.</source>
        <translation>一个任期最多有一个领导者。</translation>
    </message>
    <message>
        <source>No leader has been seen yet.</source>
        <translation>还没有出现过领导者。</translation>
    </message>
    <message>
        <source>No entry has been applied yet.</source>
        <translation>还没有应用过条目。</translation>
    </message>
    <message>
        <source>Terms with a leader: {0}. Votes: {1}.</source>
        <translation>有领导者的任期：{0}。投票：{1}。</translation>
    </message>
    <message>
        <source>Leaders checked: {0}. Entries committed: {1}.</source>
        <translation>检查过的领导者：{0}。已提交的条目：{1}。</translation>
    </message>
    <message>
        <source>{0} has entry {1} of term {2}.</source>
        <translation>{0} 有任期&#xa0;{2} 的条目&#xa0;{1}。</translation>
    </message>
    <message>
        <source>{0} stored entry {1} of term {2}: {3}</source>
        <translation>{0} 存下了任期&#xa0;{2} 的条目&#xa0;{1}：{3}</translation>
    </message>
    <message>
        <source>{0} applies entry {1}.</source>
        <translation>{0} 应用条目&#xa0;{1}。</translation>
    </message>
    <message>
        <source>{0} responds to “{1}” at revision {2}.</source>
        <translation>{0} 应答“{1}”，修订版本为 {2}。</translation>
    </message>
    <message>
        <source>{0} responds that key {1} does not exist.</source>
        <translation>{0} 应答：键 {1} 不存在。</translation>
    </message>
    <message>
        <source>A leader commits entries from earlier terms only by committing an entry from its own term.</source>
        <translation>领导者不单独提交以前任期的条目：要等自己任期的条目提交时，才一并提交。</translation>
    </message>
    <message>
        <source>{0} is the leader in term {1}.</source>
        <translation>{0} 是任期 {1} 的领导者。</translation>
    </message>
    <message>
        <source>{0} commits up to entry {1}, which is from term {2}, by counting replicas.</source>
        <translation>{0} 靠统计副本数提交到条目&#xa0;{1}，而这个条目属于任期&#xa0;{2}。</translation>
    </message>
    <message>
        <source>{0} is the leader in term {1}, and its log ends at index {2}.</source>
        <translation>{0} 是任期&#xa0;{1} 的领导者，其日志到索引&#xa0;{2} 为止。</translation>
    </message>
    <message>
        <source>{0} is the leader in term {1} and has an entry from term {2} at index {3}.</source>
        <translation>{0} 是任期&#xa0;{1} 的领导者，其索引&#xa0;{3}&#xa0;处的条目属于任期&#xa0;{2}。</translation>
    </message>
    <message>
        <source>A node votes for at most one candidate per term.</source>
        <translation>一个节点在每个任期内最多投票给一个候选人。</translation>
    </message>
    <message>
        <source>{0}’s log ends at term {1}, index {2}.</source>
        <translation>{0} 的日志到任期&#xa0;{1}、索引&#xa0;{2} 为止。</translation>
    </message>
    <message>
        <source>No client request has completed yet.</source>
        <translation>还没有已完成的客户端请求。</translation>
    </message>
    <message>
        <source>Some telemetry from {0} is missing. The check resumes when {0} reports its log again.</source>
        <translation>{0} 的遥测数据缺了一部分。{0} 重新报告日志后，检查会恢复。</translation>
    </message>
    <message>
        <source>No leader has appended an entry yet.</source>
        <translation>还没有领导者追加过条目。</translation>
    </message>
    <message>
        <source>Entries appended by leaders: {0}. None was removed or replaced.</source>
        <translation>领导者追加的条目：{0}。没有一个被删除或替换。</translation>
    </message>
    <message>
        <source>Requests checked: {0}.</source>
        <translation>检查过的请求：{0}。</translation>
    </message>
    <message>
        <source>On {0}, entry {1} of term {2} follows an entry of term {3}.</source>
        <translation>在 {0} 上，任期&#xa0;{2} 的条目&#xa0;{1} 排在任期&#xa0;{3} 的条目之后。</translation>
    </message>
    <message>
        <source>{0} stored entry {1} of term {2} with different content.</source>
        <translation>{0} 存下了任期&#xa0;{2} 的条目&#xa0;{1}，内容却不同。</translation>
    </message>
    <message>
        <source>A node removes entries only if they conflict with the leader’s log.</source>
        <translation>节点只删除与领导者日志冲突的条目。</translation>
    </message>
    <message>
        <source>A leader only appends to its log. It never removes or replaces an entry.</source>
        <translation>领导者只向日志中追加：从不删除或替换条目。</translation>
    </message>
    <message>
        <source>Nodes that have applied the same entries have identical stores.</source>
        <translation>应用了相同条目的节点，存储也相同。</translation>
    </message>
    <message>
        <source>A node applies only committed entries.</source>
        <translation>节点只应用已提交的条目。</translation>
    </message>
    <message>
        <source>{0}’s commit index is {1}.</source>
        <translation>{0} 的提交索引是 {1}。</translation>
    </message>
    <message>
        <source>{0} applies the change at revision {1}.</source>
        <translation>{0} 应用修订版本&#xa0;{1} 的更改。</translation>
    </message>
    <message>
        <source>Each response reflects every request that completed before the corresponding request was sent.</source>
        <translation>每个应答都必须反映对应请求发出之前已完成的所有请求。</translation>
    </message>
    <message>
        <source>{0} responds to a later request, “{1}”, with an older revision, {2}.</source>
        <translation>{0} 应答了更晚发出的请求“{1}”，修订版本却是更旧的 {2}。</translation>
    </message>
    <message>
        <source>{0} returns the value that was written to {1} at revision {2}.</source>
        <translation>{0} 返回了在修订版本&#xa0;{2} 写入 {1} 的值。</translation>
    </message>
    <message>
        <source>The requests for a key can be put in a single order that is consistent with every response.</source>
        <translation>对同一个键的所有请求可以排成一个顺序，且该顺序与每个应答都相符。</translation>
    </message>
    <message>
        <source>Only one entry is ever committed at a given index, and every node applies that entry.</source>
        <translation>同一个索引上只会提交一个条目，所有成员都应用这个条目。</translation>
    </message>
    <message>
        <source>Once an entry is committed, every later leader has that entry in its log.</source>
        <translation>已提交的条目存在于此后所有领导者的日志中。</translation>
    </message>
    <message>
        <source>Only {0} of {1} voters have acknowledged the entry.</source>
        <translation>{1}&#xa0;个投票成员中只有&#xa0;{0}&#xa0;个确认了它。</translation>
    </message>
    <message>
        <source>A node votes for a candidate only if the candidate’s log is at least as up to date as the node’s own log.</source>
        <translation>节点只投票给日志至少和自己一样新的候选人。</translation>
    </message>
    <message>
        <source>In term {1}, {0} votes for {2}, whose log ends at term {3}, index {4}.</source>
        <translation>{0} 在任期&#xa0;{1} 投票给 {2}，后者的日志到任期&#xa0;{3}、索引&#xa0;{4} 为止。</translation>
    </message>
    <message>
        <source>There are too many requests to report each one, so this check is paused until the load drops. Requests checked so far: {0}.</source>
        <translation>请求太多，无法逐一报告。请求减少后，检查会恢复。目前已检查：{0}。</translation>
    </message>
    <message>
        <source>No entry has appeared in more than one log yet.</source>
        <translation>还没有条目出现在两份日志中。</translation>
    </message>
    <message>
        <source>If two logs have an entry with the same index and term, the logs are identical up to that entry.</source>
        <translation>两份日志若有索引和任期都相同的条目，则到该条目为止完全相同。</translation>
    </message>
    <message>
        <source>{0}’s log begins with an entry of term {1}.</source>
        <translation>{0} 日志中的第一个条目属于任期&#xa0;{1}。</translation>
    </message>
    <message>
        <source>{0} removes its entries from index {1} onward. The first removed entry is from term {2}.</source>
        <translation>{0} 删除从索引&#xa0;{1} 开始的条目，其中第一个属于任期&#xa0;{2}。</translation>
    </message>
    <message>
        <source>The new entry that {0} stores at index {1} is also from term {2}.</source>
        <translation>{0} 在索引&#xa0;{1}&#xa0;处新存入的条目也属于任期&#xa0;{2}。</translation>
    </message>
    <message>
        <source>{0} removes entries {1} to {2} from its log.</source>
        <translation>{0} 删除自己的条目&#xa0;{1} 到 {2}。</translation>
    </message>
    <message>
        <source>After applying entry {1}, {0}’s store is at revision {2}.</source>
        <translation>应用条目&#xa0;{1} 之后，{0} 的存储处于修订版本&#xa0;{2}。</translation>
    </message>
    <message>
        <source>This check needs the nodes’ roles and terms, which are unknown.</source>
        <translation>这项检查需要各节点的角色和任期，而它们目前未知。</translation>
    </message>
    <message>
        <source>This check needs the leader’s log, which is unknown.</source>
        <translation>这项检查需要领导者的日志，而它目前未知。</translation>
    </message>
    <message>
        <source>This check compares the logs of at least two nodes, but fewer are known.</source>
        <translation>这项检查要比较至少两个节点的日志，而已知的日志不足两份。</translation>
    </message>
    <message>
        <source>This check needs the clients’ requests and responses, which etcd does not report.</source>
        <translation>这项检查需要客户端的请求和响应，而 etcd 不报告这些内容。</translation>
    </message>
    <message>
        <source>No leader’s log has been seen yet.</source>
        <translation>还没有看到任何领导者的日志。</translation>
    </message>
    <message>
        <source>Entries compared: {0}.</source>
        <translation>已比较的条目：{0}。</translation>
    </message>
    <message>
        <source>Entries applied: {0}.</source>
        <translation>已应用的条目：{0}。</translation>
    </message>
    <message>
        <source>{0} Nodes covered: {1} of {2}.</source>
        <translation>{0} 覆盖 {2} 个节点中的 {1} 个。</translation>
    </message>
    <message>
        <source>Election safety</source>
        <translation>选举安全性</translation>
    </message>
    <message>
        <source>Leader append-only</source>
        <translation>领导者只追加</translation>
    </message>
    <message>
        <source>Log matching</source>
        <translation>日志匹配</translation>
    </message>
    <message>
        <source>Leader completeness</source>
        <translation>领导者完整性</translation>
    </message>
    <message>
        <source>State machine safety</source>
        <translation>状态机安全性</translation>
    </message>
    <message>
        <source>Linearizability</source>
        <translation>线性一致性</translation>
    </message>
    <message>
        <source>All nodes apply the same entry at each index.</source>
        <translation>所有节点在同一索引应用同一个条目。</translation>
    </message>
    <message>
        <source>To clients, the cluster behaves like a single store: each request sees the effects of all requests that completed before it began.</source>
        <translation>在客户端看来，集群就像单个存储：每个请求都能看到在它开始之前已完成的所有请求的效果。</translation>
    </message>
    <message>
        <source>Is the message&apos;s term current?</source>
        <translation>消息的任期是否够新？</translation>
    </message>
    <message>
        <source>term {0} ≥ {1}</source>
        <translation>任期&#xa0;{0} ≥ {1}</translation>
    </message>
    <message>
        <source>term {0} &lt; {1}</source>
        <translation>任期&#xa0;{0} &lt; {1}</translation>
    </message>
    <message>
        <source>Is {0} without an active leader?</source>
        <translation>{0} 是否已收不到领导者的消息？</translation>
    </message>
    <message>
        <source>{0} is the leader</source>
        <translation>{0} 是领导者</translation>
    </message>
    <message>
        <source>has not voted</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>voted for {0}</source>
        <translation>已投给 {0}</translation>
    </message>
    <message>
        <source>May {0} vote for {1} in term {2}?</source>
        <translation>{0} 在任期&#xa0;{2} 还能投给 {1}？</translation>
    </message>
    <message>
        <source>last term {0} ≥ {1}</source>
        <translation>最后任期&#xa0;{0} ≥ {1}</translation>
    </message>
    <message>
        <source>last term {0} &lt; {1}</source>
        <translation>最后任期&#xa0;{0} &lt; {1}</translation>
    </message>
    <message>
        <source>same term, index {0} ≥ {1}</source>
        <translation>任期相同，索引 {0} ≥ {1}</translation>
    </message>
    <message>
        <source>same term, index {0} &lt; {1}</source>
        <translation>任期相同，索引 {0} &lt; {1}</translation>
    </message>
    <message>
        <source>Is {0}&apos;s log at least as up to date?</source>
        <translation>{0} 的日志至少一样新？</translation>
    </message>
    <message>
        <source>Is {0} still counting these votes?</source>
        <translation>{0} 还在统计这轮投票？</translation>
    </message>
    <message>
        <source>it moves to term {0}</source>
        <translation>转入任期&#xa0;{0}</translation>
    </message>
    <message>
        <source>that round is over</source>
        <translation>这一轮已结束</translation>
    </message>
    <message>
        <source>Does {0} have a majority now?</source>
        <translation>{0} 已获得多数票？</translation>
    </message>
    <message>
        <source>{0} for, {1} against, {2} needed</source>
        <translation>赞成 {0}，反对 {1}，需要 {2}</translation>
    </message>
    <message>
        <source>Does it start after {0}&apos;s commit index?</source>
        <translation>起点在 {0} 的提交索引之后？</translation>
    </message>
    <message>
        <source>index {0} ≤ {1}</source>
        <translation>索引 {0} ≤ {1}</translation>
    </message>
    <message>
        <source>its log ends at {0}</source>
        <translation>日志只到条目 {0}</translation>
    </message>
    <message>
        <source>its entry {0} has term {1}</source>
        <translation>它的条目 {0} 属于任期&#xa0;{1}</translation>
    </message>
    <message>
        <source>Does {0} have entry {1} of term {2}?</source>
        <translation>{0} 有任期&#xa0;{2} 的条目 {1}？</translation>
    </message>
    <message>
        <source>Do {0}&apos;s later entries match?</source>
        <translation>{0} 之后的条目也一致？</translation>
    </message>
    <message>
        <source>overwritten from {0} on</source>
        <translation>从条目 {0} 起被覆盖</translation>
    </message>
    <message>
        <source>Has the leader committed more?</source>
        <translation>领导者提交了更多条目？</translation>
    </message>
    <message>
        <source>commit index {0} → {1}</source>
        <translation>提交索引 {0} → {1}</translation>
    </message>
    <message>
        <source>Is it ahead of {0}&apos;s commit index?</source>
        <translation>快照超过了 {0} 的提交索引？</translation>
    </message>
    <message>
        <source>index {0} &gt; {1}</source>
        <translation>索引 {0} &gt; {1}</translation>
    </message>
    <message>
        <source>Is {0} the leader of that term?</source>
        <translation>{0} 是该任期的领导者？</translation>
    </message>
    <message>
        <source>not anymore</source>
        <translation>已经不是</translation>
    </message>
    <message>
        <source>Does it acknowledge a new entry?</source>
        <translation>确认了新的条目？</translation>
    </message>
    <message>
        <source>Is {0} a voter?</source>
        <translation>{0} 有投票权？</translation>
    </message>
    <message>
        <source>a learner does not count</source>
        <translation>learner 不计入多数派</translation>
    </message>
    <message>
        <source>Is entry {0} from {1}&apos;s own term?</source>
        <translation>条目 {0} 属于 {1} 的当前任期？</translation>
    </message>
    <message>
        <source>term {0}, so it commits</source>
        <translation>任期&#xa0;{0}，可以提交</translation>
    </message>
    <message>
        <source>Is it about {0}&apos;s current attempt?</source>
        <translation>针对的是 {0} 当前的这次追加？</translation>
    </message>
    <message>
        <source>{0} has retried since</source>
        <translation>{0} 已经重试过</translation>
    </message>
    <message>
        <source>match index is already {0}</source>
        <translation>匹配索引已是 {0}</translation>
    </message>
    <message>
        <source>match index {0} → {1}</source>
        <translation>匹配索引 {0} → {1}</translation>
    </message>
    <message>
        <source>Has a majority acknowledged entry {0}?</source>
        <translation>多数派已确认条目 {0}？</translation>
    </message>
    <message>
        <source>{0} of the {1} needed</source>
        <translation>已有 {0} 个，需要 {1} 个</translation>
    </message>
    <message>
        <source>yes, so {0} backs up</source>
        <translation>是，所以 {0} 回退</translation>
    </message>
    <message>
        <source>Is {0} the leader?</source>
        <translation>{0} 是领导者吗？</translation>
    </message>
    <message>
        <source>it knows no leader</source>
        <translation>它不知道谁是领导者</translation>
    </message>
    <message>
        <source>Does {0} accept writes?</source>
        <translation>{0} 接受写入吗？</translation>
    </message>
    <message>
        <source>no transfer in progress</source>
        <translation>没有在移交领导权</translation>
    </message>
    <message>
        <source>handing over to {0}</source>
        <translation>正在移交给 {0}</translation>
    </message>
    <message>
        <source>Has {0} committed an entry of its term?</source>
        <translation>{0} 提交过本任期的条目吗？</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>Has {0} applied entry {1}?</source>
        <translation>{0} 应用了条目 {1} 吗？</translation>
    </message>
    <message>
        <source>applied up to {0}</source>
        <translation>已应用到 {0}</translation>
    </message>
    <message>
        <source>Is {0} a follower?</source>
        <translation>{0} 是跟随者吗？</translation>
    </message>
    <message>
        <source>it campaigns without a pre-vote</source>
        <translation>它跳过预投票直接竞选</translation>
    </message>
    <message>
        <source>Is {0} a member in it?</source>
        <translation>快照里有成员 {0} 吗？</translation>
    </message>
    <message>
        <source>added by entry {0}</source>
        <translation>它由条目 {0} 加入</translation>
    </message>
    <message>
        <source>Does {0} lack entry {1} of term {2}?</source>
        <translation>{0} 缺少任期 {2} 的条目 {1} 吗？</translation>
    </message>
    <message>
        <source>its log is replaced</source>
        <translation>它的日志被替换</translation>
    </message>
    <message>
        <source>it only commits that entry</source>
        <translation>它只提交到该条目</translation>
    </message>
    <message>
        <source>yes, entry {0}</source>
        <translation>是，条目 {0}</translation>
    </message>
    <message>
        <source>Does {0} remain the leader?</source>
        <translation>{0} 还是领导者吗？</translation>
    </message>
    <message>
        <source>knows no leader</source>
        <translation>没有已知的领导者</translation>
    </message>
    <message>
        <source>nothing from {0} for {1} ms</source>
        <translation>已有 {1} 毫秒没收到 {0} 的消息</translation>
    </message>
    <message>
        <source>heard from {0} within {1} ms</source>
        <translation>{1} 毫秒内收到过 {0} 的消息</translation>
    </message>
</context>
<context>
    <name>ChoicePane</name>
    <message>
        <source>The files do not prove this key’s value. It may be none of these.</source>
        <translation>文件无法证明这个键的值，它也可能不是下列任何一个。</translation>
    </message>
    <message>
        <source>The files do not prove which of these values the key had.</source>
        <translation>文件无法证明这个键当时是下列哪一个值。</translation>
    </message>
    <message>
        <source>Skip this key</source>
        <translation>跳过这个键</translation>
    </message>
</context>
<context>
    <name>ClassOverview</name>
    <message>
        <source>Submissions</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>未完成</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>无效</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>雷同</translation>
    </message>
    <message>
        <source>Average</source>
        <translation>平均得分率</translation>
    </message>
    <message>
        <source>Goal %1: %2</source>
        <translation>目标 %1：%2</translation>
    </message>
</context>
<context>
    <name>Classroom</name>
    <message>
        <source>Cannot start sharing ({0}). Choose another address, or another port with --share-port.</source>
        <translation>无法开始共享（{0}）。请选择其他地址，或用 --share-port 指定其他端口。</translation>
    </message>
</context>
<context>
    <name>Client</name>
    <message>
        <source>cannot connect to {0}: {1}</source>
        <translation>无法连接 {0}：{1}</translation>
    </message>
    <message>
        <source>no endpoint is reachable ({0}): is the cluster running?</source>
        <translation>没有一个 endpoint 能连上（{0}）：集群在运行吗？</translation>
    </message>
    <message>
        <source>{0} closed the keepalive stream without a response</source>
        <translation>{0} 未作应答就关闭了续约流</translation>
    </message>
    <message>
        <source>{0} closed the watch stream</source>
        <translation>{0} 关闭了监听流</translation>
    </message>
    <message>
        <source>a key was changed by another client</source>
        <translation>有键已被其他客户端修改</translation>
    </message>
    <message>
        <source>authentication is enabled on this cluster: sign in on the Security tab</source>
        <translation>这个集群已启用认证：请在“安全”标签页中登录</translation>
    </message>
    <message>
        <source>incorrect user name or password</source>
        <translation>用户名或密码不正确</translation>
    </message>
    <message>
        <source>permission denied: none of this user&apos;s roles allows it</source>
        <translation>权限不足：此用户的角色都不允许这项操作</translation>
    </message>
    <message>
        <source>the request was not sent because the connection to {0} is read-only: allow writes in the app&apos;s menu first</source>
        <translation>到 {0} 的连接是只读的，因此请求没有发送：请先在应用的菜单中允许写入</translation>
    </message>
    <message>
        <source>the request was not sent because etcd would add it to the log, and the connection to {0} is read-only: allow writes in the app&apos;s menu first</source>
        <translation>请求未发送：etcd 会把它写入日志，而与 {0} 的连接是只读的。请先在应用菜单中允许写入</translation>
    </message>
    <message>
        <source>the server at {0} belongs to a different cluster</source>
        <translation>{0} 上的服务器属于另一个集群</translation>
    </message>
    <message>
        <source>{0} did not report a cluster ID and a member ID</source>
        <translation>{0} 没有报告集群 ID 和成员 ID</translation>
    </message>
    <message>
        <source>timed out waiting for the revision of the last compaction</source>
        <translation>等待上次压缩的修订版本超时</translation>
    </message>
    <message>
        <source>the node did not respond; it may be down or frozen</source>
        <translation>节点没有响应，可能已宕机或被冻结</translation>
    </message>
</context>
<context>
    <name>ClientEditor</name>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Linearizable</source>
        <translation>线性一致</translation>
    </message>
    <message>
        <source>Serializable</source>
        <translation>可串行化</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>To use another node, drag the client there.</source>
        <translation>要换一个节点，把客户端拖过去即可。</translation>
    </message>
    <message>
        <source>A removed client stops renewing its lease, as if it had crashed.</source>
        <translation>客户端被移除后不再续租，就像崩溃了一样。</translation>
    </message>
</context>
<context>
    <name>ClockText</name>
    <message>
        <source>cluster paused</source>
        <translation>集群已暂停</translation>
    </message>
</context>
<context>
    <name>ClusterCommands</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>重置</translation>
    </message>
    <message>
        <source>Power on</source>
        <translation>通电</translation>
    </message>
    <message>
        <source>Power off</source>
        <translation>断电</translation>
    </message>
    <message>
        <source>Kill all nodes at once. Unless the cluster has etcd nodes, whatever is not synced to disk is lost.</source>
        <translation>同时杀死所有节点。未落盘的数据会丢失（含 etcd 节点的集群除外）。</translation>
    </message>
    <message>
        <source>Add node</source>
        <translation>添加节点</translation>
    </message>
    <message>
        <source>Add learner</source>
        <translation>添加学习者</translation>
    </message>
    <message>
        <source>Add a member that receives the log but cannot vote yet</source>
        <translation>添加一个接收日志、但还没有投票权的节点</translation>
    </message>
    <message>
        <source>Fork this cluster</source>
        <translation>克隆这个集群</translation>
    </message>
    <message>
        <source>Copy the current data into a second cluster and show both clusters side by side</source>
        <translation>把此刻的全部数据复制到第二个集群，并在旁边打开</translation>
    </message>
    <message>
        <source>Mirror actions to %1</source>
        <translation>把操作同步到 %1</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Stop the load</source>
        <translation>停止负载</translation>
    </message>
    <message>
        <source>Write keys continuously</source>
        <translation>持续写入键</translation>
    </message>
    <message>
        <source>No node is reachable.</source>
        <translation>没有可连接的节点。</translation>
    </message>
    <message>
        <source>Stop chaos and heal all faults</source>
        <translation>停止混沌测试并修复所有故障</translation>
    </message>
    <message>
        <source>Chaos: inject random faults</source>
        <translation>混沌测试：注入随机故障</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Start again from the beginning, under the same name</source>
        <translation>从头开始，名称不变</translation>
    </message>
</context>
<context>
    <name>ClusterTitle</name>
    <message>
        <source>%1 is the leader in term %2</source>
        <translation>%1 是任期 %2 的领导者</translation>
    </message>
</context>
<context>
    <name>Command</name>
    <message>
        <source>Space</source>
        <translation>空格</translation>
    </message>
</context>
<context>
    <name>CommandBox</name>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy command</source>
        <translation>复制命令</translation>
    </message>
    <message>
        <source>Copy the full command</source>
        <translation>复制完整命令</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
</context>
<context>
    <name>CommandButton</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>CommandPalette</name>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Search for a command or lesson…</source>
        <translation>搜索命令或课程…</translation>
    </message>
    <message>
        <source>No matches. Try a topic, such as “WAL”, or “kn3” for “Kill n3”.</source>
        <translation>没有匹配项。可以试试主题（如“WAL”）或缩写（“杀 n3”能找到“杀死 n3”）。</translation>
    </message>
</context>
<context>
    <name>Commands</name>
    <message>
        <source>Print this help message and exit</source>
        <translation>显示帮助并退出</translation>
    </message>
    <message>
        <source>Benchmarks a Raftarium or etcd cluster (use -w json for JSON output)</source>
        <translation>对 Raftarium 或 etcd 集群做基准测试（-w json 输出 JSON）</translation>
    </message>
    <message>
        <source>Checks the cluster&apos;s performance and memory use</source>
        <translation>检查集群的性能和内存占用</translation>
    </message>
    <message>
        <source>Manages local clusters and injects faults</source>
        <translation>管理本地集群并注入故障</translation>
    </message>
    <message>
        <source>Prints a JSON list of all commands and their options</source>
        <translation>以 JSON 输出所有命令及其选项</translation>
    </message>
    <message>
        <source>Print only the keys</source>
        <translation>只输出键</translation>
    </message>
    <message>
        <source>Print only the values</source>
        <translation>只输出值</translation>
    </message>
    <message>
        <source>Defragments the storage of the members at the given endpoints</source>
        <translation>对指定端点的存储做碎片整理</translation>
    </message>
    <message>
        <source>Reports the health, status or hash of each endpoint</source>
        <translation>报告各端点的健康状况、状态或哈希</translation>
    </message>
    <message>
        <source>Prints each endpoint&apos;s version, size, leader, term and indexes</source>
        <translation>输出各端点的版本、大小、领导者、任期和索引</translation>
    </message>
    <message>
        <source>Prints a hash of each endpoint&apos;s key history</source>
        <translation>输出各端点键历史的哈希</translation>
    </message>
    <message>
        <source>Checks that each endpoint can commit a proposal</source>
        <translation>检查各端点能否提交提案</translation>
    </message>
    <message>
        <source>Runs and grades student exercises</source>
        <translation>运行练习并评分</translation>
    </message>
    <message>
        <source>Copies a stopped member&apos;s WAL and store (to use the backup, start a node from it with --force-new-cluster)</source>
        <translation>复制已停止成员的 WAL 和存储（用 --force-new-cluster 从备份启动节点）</translation>
    </message>
    <message>
        <source>Match all keys with this prefix</source>
        <translation>匹配带有此前缀的所有键</translation>
    </message>
    <message>
        <source>Match all keys greater than or equal to this key</source>
        <translation>匹配大于或等于此键的所有键</translation>
    </message>
    <message>
        <source>Read consistency: l (linearizable) or s (serializable)</source>
        <translation>读一致性：l（线性一致）或 s（可串行化）</translation>
    </message>
    <message>
        <source>Sort order: ASCEND or DESCEND</source>
        <translation>排序方向：ASCEND 或 DESCEND</translation>
    </message>
    <message>
        <source>Field to sort by: CREATE, KEY, MODIFY, VALUE or VERSION</source>
        <translation>排序字段：CREATE、KEY、MODIFY、VALUE 或 VERSION</translation>
    </message>
    <message>
        <source>Maximum number of results</source>
        <translation>最多返回多少个结果</translation>
    </message>
    <message>
        <source>Read at this revision</source>
        <translation>读取此修订版本时的内容</translation>
    </message>
    <message>
        <source>Return only keys last modified at or after this revision</source>
        <translation>只返回最后修改不早于此修订版本的键</translation>
    </message>
    <message>
        <source>Return only keys last modified at or before this revision</source>
        <translation>只返回最后修改不晚于此修订版本的键</translation>
    </message>
    <message>
        <source>Return only keys created at or after this revision</source>
        <translation>只返回创建不早于此修订版本的键</translation>
    </message>
    <message>
        <source>Return only keys created at or before this revision</source>
        <translation>只返回创建不晚于此修订版本的键</translation>
    </message>
    <message>
        <source>Print only the number of keys</source>
        <translation>只输出键的数量</translation>
    </message>
    <message>
        <source>ID of the lease (in hex) to attach the key to</source>
        <translation>要绑定的租约 ID（十六进制）</translation>
    </message>
    <message>
        <source>Print the previous key-value pair</source>
        <translation>输出之前的键值对</translation>
    </message>
    <message>
        <source>Keep the current value</source>
        <translation>保留当前的值</translation>
    </message>
    <message>
        <source>Keep the current lease</source>
        <translation>保留当前的租约</translation>
    </message>
    <message>
        <source>Maximum number of versions to keep for this key, or -1 to keep all (Raftarium only)</source>
        <translation>此键最多保留的版本数，-1 表示全部保留（仅限 Raftarium）</translation>
    </message>
    <message>
        <source>Print the deleted key-value pairs</source>
        <translation>输出被删除的键值对</translation>
    </message>
    <message>
        <source>Confirm a range deletion; accepted for compatibility with etcdctl 3.6</source>
        <translation>确认范围删除；用于兼容 etcdctl 3.6</translation>
    </message>
    <message>
        <source>Gets a key or a range of keys</source>
        <translation>读取一个键或一个范围的键</translation>
    </message>
    <message>
        <source>Writes a key-value pair, reading the value from standard input if none is given</source>
        <translation>写入键值对；省略值时从标准输入读取</translation>
    </message>
    <message>
        <source>Deletes a key, or all keys in the range [key, range_end)</source>
        <translation>删除一个键，或 [key, range_end) 范围内的所有键</translation>
    </message>
    <message>
        <source>Imports, copies and moves keys in any cluster</source>
        <translation>在任意集群中导入、复制和移动键</translation>
    </message>
    <message>
        <source>Creates a lease</source>
        <translation>创建租约</translation>
    </message>
    <message>
        <source>Revokes a lease and deletes its keys</source>
        <translation>撤销租约并删除它的键</translation>
    </message>
    <message>
        <source>Manages leases</source>
        <translation>管理租约</translation>
    </message>
    <message>
        <source>Prints a lease&apos;s remaining TTL</source>
        <translation>输出租约剩余的 TTL</translation>
    </message>
    <message>
        <source>Lists all leases</source>
        <translation>列出所有租约</translation>
    </message>
    <message>
        <source>Keeps a lease alive until you press Ctrl-C</source>
        <translation>持续续约，按 Ctrl-C 结束</translation>
    </message>
    <message>
        <source>Runs lessons on a live cluster without opening a window</source>
        <translation>不打开窗口，在真实集群上运行课程</translation>
    </message>
    <message>
        <source>Acquires a named lock and holds it until you press Ctrl-C or the given command exits</source>
        <translation>获取并持有指定的锁，直到按 Ctrl-C 或给定命令退出</translation>
    </message>
    <message>
        <source>Observes or takes part in a leader election until you press Ctrl-C</source>
        <translation>观察或参加选举，按 Ctrl-C 结束</translation>
    </message>
    <message>
        <source>Lists and disarms alarms</source>
        <translation>列出和解除告警</translation>
    </message>
    <message>
        <source>Lists all alarms</source>
        <translation>列出所有告警</translation>
    </message>
    <message>
        <source>Disarms all alarms</source>
        <translation>解除所有告警</translation>
    </message>
    <message>
        <source>Compacts the event history in etcd</source>
        <translation>压缩 etcd 的历史版本</translation>
    </message>
    <message>
        <source>Transfers leadership to another member</source>
        <translation>把领导权移交给另一个成员</translation>
    </message>
    <message>
        <source>Prints the version</source>
        <translation>输出版本</translation>
    </message>
    <message>
        <source>Downgrades the cluster to the previous version</source>
        <translation>把集群降级到上一个版本</translation>
    </message>
    <message>
        <source>Adds a member to the cluster</source>
        <translation>向集群添加成员</translation>
    </message>
    <message>
        <source>Updates a member&apos;s peer URLs</source>
        <translation>更新成员的 peer URL</translation>
    </message>
    <message>
        <source>Manages cluster membership</source>
        <translation>管理集群成员</translation>
    </message>
    <message>
        <source>Lists all members in the cluster</source>
        <translation>列出集群的所有成员</translation>
    </message>
    <message>
        <source>Removes a member from the cluster</source>
        <translation>从集群移除成员</translation>
    </message>
    <message>
        <source>Promotes a learner to a voting member</source>
        <translation>把 learner 提升为投票成员</translation>
    </message>
    <message>
        <source>Copies keys to another cluster and mirrors every change until you press Ctrl-C</source>
        <translation>把键复制到另一个集群并持续同步，按 Ctrl-C 结束</translation>
    </message>
    <message>
        <source>Examines the data directories of a stopped cluster and explains how to recover it (use -w json for JSON output)</source>
        <translation>分析已停止集群的数据目录，并说明如何恢复（-w json 输出 JSON）</translation>
    </message>
    <message>
        <source>Credentials in the form NAME[:PASSWORD]; if you omit the password, you are prompted for it</source>
        <translation>凭据，格式为 NAME[:PASSWORD]；省略密码时会提示输入</translation>
    </message>
    <message>
        <source>Output format: simple, json, table, fields or protobuf</source>
        <translation>输出格式：simple、json、table、fields 或 protobuf</translation>
    </message>
    <message>
        <source>Print keys and values as hex</source>
        <translation>以十六进制输出键和值</translation>
    </message>
    <message>
        <source>Relays an etcd member&apos;s peer traffic to observe it and inject faults (started by &apos;cluster start&apos;)</source>
        <translation>转发 etcd 成员间的流量，以便观察和注入故障（由 cluster start 启动）</translation>
    </message>
    <message>
        <source>Shows a role&apos;s details</source>
        <translation>显示角色详情</translation>
    </message>
    <message>
        <source>Grants a role access to a key or range</source>
        <translation>授予角色对键或范围的权限</translation>
    </message>
    <message>
        <source>Revokes a role&apos;s access to a key or range</source>
        <translation>撤销角色对键或范围的权限</translation>
    </message>
    <message>
        <source>Manages roles and their permissions</source>
        <translation>管理角色及其权限</translation>
    </message>
    <message>
        <source>Adds a new role</source>
        <translation>添加角色</translation>
    </message>
    <message>
        <source>Deletes a role</source>
        <translation>删除角色</translation>
    </message>
    <message>
        <source>Lists all roles</source>
        <translation>列出所有角色</translation>
    </message>
    <message>
        <source>Shows what breaks when a Raft rule is disabled</source>
        <translation>演示关掉一条 Raft 规则的后果</translation>
    </message>
    <message>
        <source>Restores a snapshot into a member&apos;s data directory</source>
        <translation>把快照恢复到成员的数据目录</translation>
    </message>
    <message>
        <source>Saves a snapshot of a member&apos;s store to a file</source>
        <translation>把成员存储的快照保存到文件</translation>
    </message>
    <message>
        <source>Manages snapshots of a member&apos;s store</source>
        <translation>管理成员存储的快照</translation>
    </message>
    <message>
        <source>Shows the status of a snapshot file</source>
        <translation>显示快照文件的状态</translation>
    </message>
    <message>
        <source>Records cluster events and reads recordings</source>
        <translation>录制集群事件，读取录制文件</translation>
    </message>
    <message>
        <source>Reads requests from standard input and runs them as a single transaction</source>
        <translation>从标准输入读取请求，并作为一个事务执行</translation>
    </message>
    <message>
        <source>Deletes a user</source>
        <translation>删除用户</translation>
    </message>
    <message>
        <source>Adds a new user</source>
        <translation>添加用户</translation>
    </message>
    <message>
        <source>Changes a user&apos;s password</source>
        <translation>修改用户的密码</translation>
    </message>
    <message>
        <source>Shows a user&apos;s details</source>
        <translation>显示用户详情</translation>
    </message>
    <message>
        <source>Enables or disables authentication</source>
        <translation>启用或关闭身份认证</translation>
    </message>
    <message>
        <source>Enables authentication</source>
        <translation>启用身份认证</translation>
    </message>
    <message>
        <source>Disables authentication</source>
        <translation>关闭身份认证</translation>
    </message>
    <message>
        <source>Shows whether authentication is enabled</source>
        <translation>显示是否已启用身份认证</translation>
    </message>
    <message>
        <source>Manages users and their roles</source>
        <translation>管理用户及其角色</translation>
    </message>
    <message>
        <source>Lists all users</source>
        <translation>列出所有用户</translation>
    </message>
    <message>
        <source>Grants a role to a user</source>
        <translation>授予用户一个角色</translation>
    </message>
    <message>
        <source>Revokes a role from a user</source>
        <translation>撤销用户的一个角色</translation>
    </message>
    <message>
        <source>Reads the store files of Raftarium and etcd members</source>
        <translation>读取 Raftarium 和 etcd 成员的存储文件</translation>
    </message>
    <message>
        <source>Reads Raftarium and etcd write-ahead logs</source>
        <translation>读取 Raftarium 和 etcd 的预写日志</translation>
    </message>
    <message>
        <source>Watch all keys with this prefix</source>
        <translation>监听带有此前缀的所有键</translation>
    </message>
    <message>
        <source>Revision to start watching from</source>
        <translation>从此修订版本开始监听</translation>
    </message>
    <message>
        <source>Print the previous key-value pair with each event</source>
        <translation>每个事件附带之前的键值对</translation>
    </message>
    <message>
        <source>Request periodic progress notifications from the server</source>
        <translation>让服务端定期发送进度通知</translation>
    </message>
    <message>
        <source>Watches a key or prefix for events until you press Ctrl-C</source>
        <translation>监听键或前缀的事件，按 Ctrl-C 结束</translation>
    </message>
    <message>
        <source>Read commands (&apos;watch KEY …&apos; or &apos;progress&apos;) from standard input</source>
        <translation>从标准输入读取命令（watch KEY … 或 progress）</translation>
    </message>
    <message>
        <source>Stalls a node&apos;s backend commits, watcher catch-up or compaction (example: stall backend n1)</source>
        <translation>让节点的后端提交、watcher 追赶或压缩停滞（例如 stall backend n1）</translation>
    </message>
    <message>
        <source>Stops a node gracefully (SIGTERM), or stops all nodes and the supervisor if no node is named</source>
        <translation>正常停止节点（SIGTERM）；不指定节点则停止全部节点和托管进程</translation>
    </message>
    <message>
        <source>Kills a node immediately (SIGKILL)</source>
        <translation>立即杀死节点（SIGKILL）</translation>
    </message>
    <message>
        <source>Kills all nodes at once and discards the WAL data that they have not synced</source>
        <translation>同时杀死全部节点，丢弃尚未落盘的 WAL 数据</translation>
    </message>
    <message>
        <source>Freezes a node (SIGSTOP)</source>
        <translation>冻结节点（SIGSTOP）</translation>
    </message>
    <message>
        <source>Resumes a paused node (SIGCONT)</source>
        <translation>恢复被冻结的节点（SIGCONT）</translation>
    </message>
    <message>
        <source>Stops a node if it is running, then starts it</source>
        <translation>重启节点</translation>
    </message>
    <message>
        <source>Erases a node&apos;s data and adds the node back as a new member (to wipe all nodes, stop them and specify &apos;*&apos;)</source>
        <translation>清空节点的数据，再把它作为新成员加入（要清空全部节点，先停止它们并指定 '*'）</translation>
    </message>
    <message>
        <source>Restores all nodes from a snapshot (stop the nodes first)</source>
        <translation>用快照恢复全部节点（先停止节点）</translation>
    </message>
    <message>
        <source>Rebuilds the cluster from the last surviving node, removing the stopped nodes from the membership</source>
        <translation>用最后幸存的节点重建集群，并移除已停止的成员</translation>
    </message>
    <message>
        <source>Flips one bit of a value in a stopped node&apos;s store</source>
        <translation>在已停止节点的存储中翻转某个值的一位</translation>
    </message>
    <message>
        <source>Copies each node&apos;s current data into a new cluster</source>
        <translation>把各节点的当前数据复制成新集群</translation>
    </message>
    <message>
        <source>Adds an empty node and starts it</source>
        <translation>添加并启动一个空节点</translation>
    </message>
    <message>
        <source>Promotes a learner to a voter</source>
        <translation>把 learner 提升为投票成员</translation>
    </message>
    <message>
        <source>Removes a node from the cluster and deletes its data</source>
        <translation>从集群中移除节点并删除其数据</translation>
    </message>
    <message>
        <source>Changes a node&apos;s peer URL and restarts the node if it is running</source>
        <translation>修改节点的 peer URL，运行中的节点会重启</translation>
    </message>
    <message>
        <source>Makes a node start an election immediately</source>
        <translation>让节点立即发起选举</translation>
    </message>
    <message>
        <source>Makes a node&apos;s election timer expire now</source>
        <translation>让节点的选举计时器立即超时</translation>
    </message>
    <message>
        <source>Makes a node save a snapshot and drop the applied entries from its log</source>
        <translation>让节点保存快照，并从日志中删去已应用的条目</translation>
    </message>
    <message>
        <source>Transfers leadership to a node</source>
        <translation>把领导权移交给某个节点</translation>
    </message>
    <message>
        <source>Cuts the link between two nodes</source>
        <translation>切断两个节点之间的链路</translation>
    </message>
    <message>
        <source>Removes all faults from a link, or all link faults and stalls if no nodes are named</source>
        <translation>清除一条链路的故障；不指定节点则清除所有链路故障和停滞</translation>
    </message>
    <message>
        <source>Partitions the cluster (example: partition n1,n2 n3,n4,n5)</source>
        <translation>给集群分区（例如 partition n1,n2 n3,n4,n5）</translation>
    </message>
    <message>
        <source>Delays messages (example: delay n1 n2 200ms --jitter 50ms)</source>
        <translation>延迟消息（例如 delay n1 n2 200ms --jitter 50ms）</translation>
    </message>
    <message>
        <source>Drops a percentage of messages (example: drop n1 n2 30%)</source>
        <translation>按比例丢弃消息（例如 drop n1 n2 30%）</translation>
    </message>
    <message>
        <source>Duplicates a percentage of messages (example: repeat n1 n2 30%)</source>
        <translation>按比例重复消息（例如 repeat n1 n2 30%）</translation>
    </message>
    <message>
        <source>Holds all messages on a link until you release them</source>
        <translation>暂扣链路上的所有消息，直到放行</translation>
    </message>
    <message>
        <source>Drops a message that is held or in flight</source>
        <translation>丢弃一条被暂扣或传输中的消息</translation>
    </message>
    <message>
        <source>Delivers a message that is held or in flight twice</source>
        <translation>把一条被暂扣或传输中的消息送达两次</translation>
    </message>
    <message>
        <source>Delivers a message that is held or in flight</source>
        <translation>送达一条被暂扣或传输中的消息</translation>
    </message>
    <message>
        <source>Injects or removes disk faults (examples: disk slow n2 200ms, disk fail n2, disk heal n2)</source>
        <translation>注入或清除磁盘故障（例如 disk slow n2 200ms、disk fail n2、disk heal n2）</translation>
    </message>
    <message>
        <source>Ends all stalls on a node</source>
        <translation>结束节点上的所有停滞</translation>
    </message>
    <message>
        <source>Sends a batch of history to a node&apos;s unsynced watchers, even during a stall</source>
        <translation>向节点的 unsynced watcher 发送一批历史事件，停滞期间也可以</translation>
    </message>
    <message>
        <source>Sets the cluster&apos;s pace, using a preset or custom timings</source>
        <translation>用预设或自定义时间设置集群的节奏</translation>
    </message>
    <message>
        <source>Enables or disables PreVote and CheckQuorum on the running nodes</source>
        <translation>在运行中的节点上开关 PreVote 和 CheckQuorum</translation>
    </message>
    <message>
        <source>Re-enables the Raft rule that was disabled in this cluster and deletes all data (stop the nodes first)</source>
        <translation>恢复本集群关掉的 Raft 规则并删除全部数据（先停止节点）</translation>
    </message>
    <message>
        <source>Discards old versions of keys, keeping only the latest version of each</source>
        <translation>丢弃旧版本，每个键只保留最新版本</translation>
    </message>
    <message>
        <source>Reclaims unused disk space from a node&apos;s store</source>
        <translation>回收节点存储中未使用的磁盘空间</translation>
    </message>
    <message>
        <source>Clears alarms so that writes are accepted again</source>
        <translation>解除告警，恢复写入</translation>
    </message>
    <message>
        <source>Grants a lease</source>
        <translation>授予租约</translation>
    </message>
    <message>
        <source>Resets a lease&apos;s TTL</source>
        <translation>重置租约的 TTL</translation>
    </message>
    <message>
        <source>Writes a key and attaches it to a lease, so that the key is deleted when the lease expires</source>
        <translation>写入键并绑定租约，租约过期时键会被删除</translation>
    </message>
    <message>
        <source>Writes a key only if its mod revision is unchanged (compare-and-swap)</source>
        <translation>仅当键的修改修订版本未变时才写入（比较并交换）</translation>
    </message>
    <message>
        <source>Restores keys to an earlier revision (example: put-back --revision 33 &apos;app/*&apos;)</source>
        <translation>把键恢复到较早的修订版本（例如 put-back --revision 33 'app/*'）</translation>
    </message>
    <message>
        <source>Deletes keys atomically (example: delete-keys &apos;app/session/*&apos; app/theme)</source>
        <translation>原子地删除多个键（例如 delete-keys 'app/session/*' app/theme）</translation>
    </message>
    <message>
        <source>Imports keys and values from a JSON file</source>
        <translation>从 JSON 文件导入键和值</translation>
    </message>
    <message>
        <source>Limits how many versions of a key are kept</source>
        <translation>限制一个键保留的版本数</translation>
    </message>
    <message>
        <source>Randomly kills, pauses, isolates and slows nodes, then heals the cluster</source>
        <translation>随机杀死、冻结、隔离和拖慢节点，最后修复集群</translation>
    </message>
    <message>
        <source>Writes at a steady rate for a minute and checks throughput and latency</source>
        <translation>以固定速率写入一分钟，检查吞吐量和延迟</translation>
    </message>
    <message>
        <source>Writes many keys and reports the first endpoint&apos;s memory use</source>
        <translation>写入大量键，报告第一个端点的内存用量</translation>
    </message>
    <message>
        <source>Shows the cluster clock, or controls it (examples: clock stop, clock step, clock speed 1/10, clock run)</source>
        <translation>显示或控制集群时钟（例如 clock stop、clock step、clock speed 1/10、clock run）</translation>
    </message>
    <message>
        <source>Creates a cluster without starting it</source>
        <translation>创建集群，但不启动</translation>
    </message>
    <message>
        <source>Shows the nodes, faults, pace and alarms, and compares the nodes&apos; data</source>
        <translation>显示节点、故障、节奏和告警，并比较各节点的数据</translation>
    </message>
    <message>
        <source>Lists your clusters</source>
        <translation>列出你的集群</translation>
    </message>
    <message>
        <source>Prints a node&apos;s most recent log output</source>
        <translation>输出节点最近的运行日志</translation>
    </message>
    <message>
        <source>Deletes a stopped cluster and all its data</source>
        <translation>删除已停止的集群及其全部数据</translation>
    </message>
    <message>
        <source>Starts and supervises a cluster, creating it if necessary</source>
        <translation>启动并托管集群，必要时先创建</translation>
    </message>
    <message>
        <source>Prints keys from a store&apos;s files, including writes that only the WAL has</source>
        <translation>从存储文件中读出键，包括只在 WAL 中的写入</translation>
    </message>
    <message>
        <source>Prints the stored versions of a key from a store&apos;s files, newest first</source>
        <translation>从存储文件中读出一个键的各个版本，最新的在前</translation>
    </message>
    <message>
        <source>Saves a store&apos;s files as a snapshot, including writes that only the WAL has</source>
        <translation>把存储文件保存为快照，包括只在 WAL 中的写入</translation>
    </message>
    <message>
        <source>Use the endpoints of all members</source>
        <translation>使用所有成员的端点</translation>
    </message>
    <message>
        <source>Clones a running or stopped cluster and starts the clone in the background</source>
        <translation>克隆运行中或已停止的集群，并在后台启动副本</translation>
    </message>
    <message>
        <source>Lists the held messages, and during a pause also those in flight</source>
        <translation>列出被暂扣的消息；暂停时也列出传输中的消息</translation>
    </message>
    <message>
        <source>Observes a running etcd cluster by joining it as a learner (press Ctrl-C to remove the learner)</source>
        <translation>以 learner 身份加入并观察运行中的 etcd 集群（按 Ctrl-C 移除该 learner）</translation>
    </message>
    <message>
        <source>Removes a learner that was left behind in a remote cluster</source>
        <translation>移除遗留在远程集群中的 learner</translation>
    </message>
    <message>
        <source>Moves a key or a prefix within a cluster, and keeps leases</source>
        <translation>在集群内移动键或前缀，保留租约</translation>
    </message>
    <message>
        <source>Copies a key or a prefix within a cluster, without leases</source>
        <translation>在集群内复制键或前缀，不含租约</translation>
    </message>
    <message>
        <source>Imports keys and values from a JSON file, without leases</source>
        <translation>从 JSON 文件导入键和值，不含租约</translation>
    </message>
    <message>
        <source>Also list the attached keys</source>
        <translation>同时列出绑定的键</translation>
    </message>
    <message>
        <source>Renew the lease once and exit</source>
        <translation>只续期一次，然后退出</translation>
    </message>
    <message>
        <source>Wait until the old versions are removed from the backend</source>
        <translation>等到旧版本从后端删除后再返回</translation>
    </message>
    <message>
        <source>Checks whether a downgrade is possible</source>
        <translation>检查能否降级</translation>
    </message>
    <message>
        <source>Starts a downgrade so that members running the older version can join</source>
        <translation>开始降级，让旧版本的成员可以加入</translation>
    </message>
    <message>
        <source>Cancels a downgrade</source>
        <translation>取消降级</translation>
    </message>
    <message>
        <source>Comma-separated peer URLs</source>
        <translation>peer URL，用逗号分隔</translation>
    </message>
    <message>
        <source>Add the member as a learner, which receives the log but cannot vote until it is promoted</source>
        <translation>作为 learner 添加：接收日志，但提升前不能投票</translation>
    </message>
    <message>
        <source>Timeout for connecting to an endpoint</source>
        <translation>连接端点的超时时间</translation>
    </message>
    <message>
        <source>Maximum time to wait for a command to complete</source>
        <translation>等待命令完成的最长时间</translation>
    </message>
    <message>
        <source>Local cluster to use (default: the running cluster, if there is only one)</source>
        <translation>要使用的本地集群（默认：唯一在运行的集群）</translation>
    </message>
    <message>
        <source>Takes a rewindable cluster back to an earlier time and pauses it; what followed is kept as a branch</source>
        <translation>让可回退的集群回到较早的时刻并暂停；之后的经过保留为分支</translation>
    </message>
    <message>
        <source>Lists the runs that rewinds have set aside</source>
        <translation>列出回退时保留的分支</translation>
    </message>
    <message>
        <source>Saves the cluster at this moment in one file, for &apos;cluster start --from&apos;</source>
        <translation>把集群此刻的状态存成一个文件，供 'cluster start --from' 使用</translation>
    </message>
    <message>
        <source>Streams the cluster&apos;s events until you press Ctrl-C</source>
        <translation>持续输出集群的事件，按 Ctrl-C 结束</translation>
    </message>
    <message>
        <source>Prompt for each part of the transaction</source>
        <translation>逐项提示输入事务</translation>
    </message>
    <message>
        <source>Show the permissions of the user&apos;s roles</source>
        <translation>显示该用户各角色的权限</translation>
    </message>
    <message>
        <source>Prints a store&apos;s keys in revision order, followed by its leases and members (use -w json for JSON output)</source>
        <translation>按修订版本顺序输出存储中的键，以及租约和成员（-w json 输出 JSON）</translation>
    </message>
    <message>
        <source>Prints the records in a WAL, even if the node is running (use -w json for JSON output)</source>
        <translation>输出 WAL 中的记录，节点运行时也可以（-w json 输出 JSON）</translation>
    </message>
    <message>
        <source>Lists or exports the keys that changed between two revisions or two snapshot files</source>
        <translation>列出或导出两个修订版本或两个快照文件之间变化的键</translation>
    </message>
    <message>
        <source>Shows what fills a store: old versions, free pages, and the largest and most written keys</source>
        <translation>显示存储空间的去向：旧版本、空闲页，以及最大和写入最频繁的键</translation>
    </message>
</context>
<context>
    <name>Compare</name>
    <message>
        <source>Down</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>not a member in this run</source>
        <translation>在这次运行中不是成员</translation>
    </message>
    <message>
        <source>no request in this run</source>
        <translation>在这次运行中没有请求</translation>
    </message>
    <message>
        <source>The logs first differ at index %1.</source>
        <translation>日志从索引 %1 开始不同。</translation>
    </message>
    <message>
        <source>Some log entries are unknown, and the others are the same.</source>
        <translation>部分日志条目未知，其余条目相同。</translation>
    </message>
    <message>
        <source>The logs are the same.</source>
        <translation>日志相同。</translation>
    </message>
    <message>
        <source>The other logs are the same.</source>
        <translation>其余节点的日志相同。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Only one run has %1.</source>
        <translation>只有一次运行包含 %1。</translation>
    </message>
    <message>
        <source>The outcome differs for %1.</source>
        <translation>%1 的结果不同。</translation>
    </message>
    <message>
        <source>The requests differ for %1.</source>
        <translation>%1 的请求不同。</translation>
    </message>
</context>
<context>
    <name>Comparison</name>
    <message>
        <source>≠ different    = same    ? unknown</source>
        <translation>≠ 不同    = 相同    ? 未知</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>ComparisonLine</name>
    <message>
        <source>Comparison of the nodes’ WALs</source>
        <translation>各节点 WAL 的对比</translation>
    </message>
    <message>
        <source>Index %1 in each WAL</source>
        <translation>各 WAL 中的索引 %1</translation>
    </message>
    <message>
        <source>Select an entry to compare the nodes’ WALs.</source>
        <translation>选择一个条目，对比各节点的 WAL。</translation>
    </message>
    <message>
        <source>%1:</source>
        <translation>%1：</translation>
    </message>
    <message>
        <source>Show this index in %1’s WAL</source>
        <translation>在 %1 的 WAL 中查看这个索引</translation>
    </message>
    <message>
        <source>Index %1 in each WAL at present</source>
        <translation>目前各 WAL 中的索引 %1</translation>
    </message>
</context>
<context>
    <name>Connect</name>
    <message>
        <source>enter between 1 and {0} client URLs</source>
        <translation>请输入 1 到 {0} 个客户端 URL</translation>
    </message>
    <message>
        <source>{0} and {1} belong to different clusters</source>
        <translation>{0} 和 {1} 属于不同的集群</translation>
    </message>
    <message>
        <source>{0} is a learner, which cannot list the members: use a voter&apos;s URL</source>
        <translation>{0} 是 learner，无法列出成员：请使用投票成员的 URL</translation>
    </message>
    <message>
        <source>the server at {0} does not provide etcd&apos;s v3 API: use a member&apos;s client URL, usually with port 2379</source>
        <translation>{0} 上的服务器不提供 etcd v3 API：请使用成员的客户端 URL，端口通常是 2379</translation>
    </message>
    <message>
        <source>no server is responding at {0}: check the host name, the port, and any tunnel or port forward</source>
        <translation>{0} 上没有服务器响应：请检查主机名、端口以及隧道或端口转发</translation>
    </message>
    <message>
        <source>the server at {0} uses TLS: start the URL with https://</source>
        <translation>{0} 上的服务器使用 TLS：URL 应以 https:// 开头</translation>
    </message>
    <message>
        <source>the server at {0} does not use TLS: start the URL with http://</source>
        <translation>{0} 上的服务器未使用 TLS：URL 应以 http:// 开头</translation>
    </message>
    <message>
        <source>authentication is enabled on the cluster at {0}: enter a user name and password</source>
        <translation>{0} 上的集群已启用认证：请输入用户名和密码</translation>
    </message>
    <message>
        <source>this user may not read all keys at {0}: enter a key prefix that the user may read</source>
        <translation>当前用户无权读取 {0} 上的全部键：请输入该用户有权读取的键前缀</translation>
    </message>
    <message>
        <source>this user may not read all keys with the prefix {1} at {0}: enter another prefix</source>
        <translation>当前用户无权读取 {0} 上前缀为 {1} 的全部键：请输入其他前缀</translation>
    </message>
    <message>
        <source>Raftarium is only a client of {0}, so it cannot control the cluster&apos;s processes or network</source>
        <translation>Raftarium 只是 {0} 的客户端，无法控制该集群的进程或网络</translation>
    </message>
    <message>
        <source>a different member responds at {0}</source>
        <translation>在 {0} 上响应的是另一个成员</translation>
    </message>
    <message>
        <source>its URL {0} cannot be used from here</source>
        <translation>无法从本机使用它的 URL {0}</translation>
    </message>
    <message>
        <source>has not responded yet</source>
        <translation>尚未响应</translation>
    </message>
    <message>
        <source>this user may not request its status, so its role and indexes are unknown</source>
        <translation>当前用户无权查询它的状态，因此其角色和索引未知</translation>
    </message>
    <message>
        <source>its URL is unknown, because there is no member list</source>
        <translation>没有成员列表，因此不知道它的 URL</translation>
    </message>
</context>
<context>
    <name>ConsolePanel</name>
    <message>
        <source>Console</source>
        <translation>控制台</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清屏</translation>
    </message>
    <message>
        <source>Ctrl + L</source>
        <translation>Ctrl + L</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Ctrl + C</source>
        <translation>Ctrl + C</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>No commands yet</source>
        <translation>还没有输入过命令</translation>
    </message>
    <message>
        <source>Copy the full command for use in a terminal</source>
        <translation>复制完整命令，以便在终端中使用</translation>
    </message>
    <message>
        <source>Cannot find raftariumctl</source>
        <translation>找不到 raftariumctl</translation>
    </message>
    <message>
        <source>The raftariumctl program is installed with the app and must be in the same folder or on your PATH.</source>
        <translation>raftariumctl 随本应用安装，必须位于应用所在目录或 PATH 中。</translation>
    </message>
    <message>
        <source>The console needs a running cluster. Open a cluster to run commands.</source>
        <translation>控制台需要运行中的集群。请先打开集群，再执行命令。</translation>
    </message>
    <message>
        <source>Try one of these commands. Press Tab to complete a word, or ↑ to recall earlier commands.</source>
        <translation>试试下面的命令。按 Tab 补全，按 ↑ 调出历史命令。</translation>
    </message>
    <message>
        <source>More pasted lines: %1. Each Enter submits one line, and Ctrl+C discards the rest.</source>
        <translation>还有 %1 行粘贴的内容。每按一次回车提交一行，按 Ctrl+C 丢弃其余各行。</translation>
    </message>
    <message>
        <source>etcdctl or raftariumctl command</source>
        <translation>etcdctl 或 raftariumctl 命令</translation>
    </message>
    <message>
        <source>No cluster is running here</source>
        <translation>这里没有正在运行的集群</translation>
    </message>
    <message>
        <source>Input (Ctrl+D ends it)</source>
        <translation>输入（Ctrl+D 结束）</translation>
    </message>
    <message>
        <source>The cluster has no leader, so writes and linearizable reads wait.</source>
        <translation>集群没有领导者，写入和线性一致读只能等待。</translation>
    </message>
</context>
<context>
    <name>ContinueBanner</name>
    <message>
        <source>Continue the course: %1, step %2</source>
        <translation>继续学习：%1，第 %2 步</translation>
    </message>
    <message>
        <source>Continue the course: %1</source>
        <translation>继续学习：%1</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>不再提示</translation>
    </message>
    <message>
        <source>Your progress is kept under Course</source>
        <translation>学习进度仍保存在“课程”里</translation>
    </message>
</context>
<context>
    <name>Control</name>
    <message>
        <source>action {0}: field &quot;{1}&quot; {2}</source>
        <translation>动作 {0}：字段“{1}”{2}</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>必须是 true 或 false</translation>
    </message>
    <message>
        <source>must be a number from 0 to 1</source>
        <translation>必须是 0 到 1 之间的数</translation>
    </message>
    <message>
        <source>must be a list of lists of node names</source>
        <translation>必须是由节点名列表组成的列表</translation>
    </message>
    <message>
        <source>must be a held message such as n1:42, or all</source>
        <translation>必须是一条暂扣的消息，例如 n1:42，或者 all</translation>
    </message>
    <message>
        <source>must be deliver, drop or duplicate</source>
        <translation>必须是 deliver、drop 或 duplicate</translation>
    </message>
    <message>
        <source>{0} is missing</source>
        <translation>缺少 {0}</translation>
    </message>
    <message>
        <source>{0} is empty</source>
        <translation>{0} 为空</translation>
    </message>
    <message>
        <source>group &quot;{0}&quot; has an empty name</source>
        <translation>分组“{0}”中有一个空的名称</translation>
    </message>
    <message>
        <source>message {0}: must be a held message such as n1:42, or all</source>
        <translation>消息 {0}：必须是一条暂扣的消息，例如 n1:42，或者 all</translation>
    </message>
    <message>
        <source>{0} {1}: must be on or off</source>
        <translation>{0} {1}：必须是 on 或 off</translation>
    </message>
    <message>
        <source>{0}: must be classroom, paper or etcd</source>
        <translation>{0}：必须是 classroom、paper 或 etcd</translation>
    </message>
    <message>
        <source>{0} is not running</source>
        <translation>{0} 未在运行</translation>
    </message>
    <message>
        <source>{0} is not paused</source>
        <translation>{0} 没有冻结</translation>
    </message>
    <message>
        <source>{0} is paused: resume it first</source>
        <translation>{0} 已冻结：请先解冻</translation>
    </message>
    <message>
        <source>{0} is still starting: try again</source>
        <translation>{0} 还在启动：请稍后重试</translation>
    </message>
    <message>
        <source>there is no node &quot;{0}&quot;; the nodes are {1}</source>
        <translation>没有节点“{0}”；现有的节点是 {1}</translation>
    </message>
    <message>
        <source>there is no cluster &quot;{0}&quot; in {1}</source>
        <translation>{1} 中没有集群“{0}”</translation>
    </message>
    <message>
        <source>heartbeat {0} ms: must be 10 ms to 60 s</source>
        <translation>心跳 {0}&#xa0;毫秒：必须是 10 毫秒到 60 秒</translation>
    </message>
    <message>
        <source>election timeout {0} ms: must be 2 to 1000 times the heartbeat ({1} ms) and at most 50 s</source>
        <translation>选举超时 {0}&#xa0;毫秒：必须是心跳（{1}&#xa0;毫秒）的 2 到 1000 倍，且不超过 50 秒</translation>
    </message>
    <message>
        <source>link delay {0} ms: must be 0 to 60 s</source>
        <translation>链路延迟 {0}&#xa0;毫秒：必须是 0 到 60 秒</translation>
    </message>
    <message>
        <source>there is no cluster in {0}</source>
        <translation>{0} 中没有集群</translation>
    </message>
    <message>
        <source>delay {0} ms with jitter {1} ms: each must be 0 to 60 s</source>
        <translation>延迟 {0}&#xa0;毫秒、抖动 {1}&#xa0;毫秒：两者都必须是 0 到 60 秒</translation>
    </message>
    <message>
        <source>socket path {0} is longer than {1} bytes</source>
        <translation>套接字路径 {0} 超过了 {1}&#xa0;字节</translation>
    </message>
    <message>
        <source>{0} was removed from the cluster</source>
        <translation>{0} 已移出集群</translation>
    </message>
    <message>
        <source>node program {0} is not an executable file</source>
        <translation>节点程序 {0} 不是可执行文件</translation>
    </message>
    <message>
        <source>there is no cluster &quot;{0}&quot; in {1}: create it with &apos;raftariumctl cluster create {2}&apos;</source>
        <translation>{1} 中没有集群“{0}”：请用“raftariumctl cluster create {2}”创建</translation>
    </message>
    <message>
        <source>cluster {0} is not running: start it with &apos;raftariumctl cluster start {1}&apos;, or open it in the app</source>
        <translation>集群 {0} 没有运行：请用“raftariumctl cluster start {1}”启动，或者在应用中打开</translation>
    </message>
    <message>
        <source>{0}</source>
        <translation>{0}</translation>
    </message>
    <message>
        <source>removed from the cluster</source>
        <translation>已移出集群</translation>
    </message>
    <message>
        <source>killed ({0})</source>
        <translation>被杀死（{0}）</translation>
    </message>
    <message>
        <source>killed (signal {0})</source>
        <translation>被杀死（信号 {0}）</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>stopped: {0}</source>
        <translation>已停止：{0}</translation>
    </message>
    <message>
        <source>must be a list of keys such as {0}</source>
        <translation>必须是键的列表，例如 {0}</translation>
    </message>
    <message>
        <source>{0} cannot be read: {1}</source>
        <translation>无法读取 {0}：{1}</translation>
    </message>
    <message>
        <source>canceled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>has not started yet</source>
        <translation>尚未启动</translation>
    </message>
    <message>
        <source>a key is empty</source>
        <translation>有一个键是空的</translation>
    </message>
    <message>
        <source>stopped before anything was written</source>
        <translation>已停止，还没有写入任何内容</translation>
    </message>
    <message>
        <source>{0} is still running: stop it first</source>
        <translation>{0} 还在运行：请先停止它</translation>
    </message>
    <message>
        <source>must be a string</source>
        <translation>必须是字符串</translation>
    </message>
    <message>
        <source>must be a non-negative integer</source>
        <translation>必须是不小于 0 的整数</translation>
    </message>
    <message>
        <source>must be classroom, paper, etcd, or an object with timings</source>
        <translation>必须是 classroom、paper、etcd，或者一个写明各项时间的对象</translation>
    </message>
    <message>
        <source>has an invalid escape; use \\ \n \t \r or \xNN</source>
        <translation>含有无效的转义；请使用 \\ \n \t \r 或 \xNN</translation>
    </message>
    <message>
        <source>is not a known field</source>
        <translation>不是已知字段</translation>
    </message>
    <message>
        <source>an action must be an object with an &quot;action&quot; field, such as {0}</source>
        <translation>动作必须是带有“action”字段的对象，例如 {0}</translation>
    </message>
    <message>
        <source>unknown action &quot;{0}&quot;; valid actions are {1}</source>
        <translation>未知动作“{0}”；可用的动作有&#xa0;{1}</translation>
    </message>
    <message>
        <source>{0} needs a value</source>
        <translation>{0} 后面必须有一个值</translation>
    </message>
    <message>
        <source>{0} {1}: must be a duration in whole milliseconds, such as 200ms or 1.5s</source>
        <translation>{0} {1}：必须是整毫秒数的时长，例如 200ms 或 1.5s</translation>
    </message>
    <message>
        <source>percentage {0}: must be 0% to 100%</source>
        <translation>比例 {0}：必须是 0% 到 100%</translation>
    </message>
    <message>
        <source>a custom pace needs --heartbeat and --election</source>
        <translation>自定义节奏需要 --heartbeat 和 --election</translation>
    </message>
    <message>
        <source>{0}: invalid escape; use \\ \n \t \r or \xNN</source>
        <translation>{0}：转义无效；请使用 \\ \n \t \r 或 \xNN</translation>
    </message>
    <message>
        <source>{0} {1}: must be a non-negative integer</source>
        <translation>{0} {1}：必须是不小于 0 的整数</translation>
    </message>
    <message>
        <source>unknown option {0}</source>
        <translation>未知选项 {0}</translation>
    </message>
    <message>
        <source>unexpected argument &quot;{0}&quot;</source>
        <translation>多余的参数“{0}”</translation>
    </message>
    <message>
        <source>specify --pre-vote on|off or --check-quorum on|off</source>
        <translation>请写明 --pre-vote on|off 或 --check-quorum on|off</translation>
    </message>
    <message>
        <source>an action starts with a verb, such as kill n2</source>
        <translation>动作必须以动词开头，例如 kill n2</translation>
    </message>
    <message>
        <source>{0}: {1}; usage: {2}</source>
        <translation>{0}：{1}；用法：{2}</translation>
    </message>
    <message>
        <source>this printf format is not supported</source>
        <translation>不支持这种 printf 格式</translation>
    </message>
    <message>
        <source>this line has an unclosed quote</source>
        <translation>这一行中有一个引号没有闭合</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; is special to the shell: put it in single quotes</source>
        <translation>“{0}”对 shell 有特殊含义：请放在单引号中</translation>
    </message>
    <message>
        <source>chaos duration {0} ms: must be between 100 ms and one day</source>
        <translation>混沌测试时长 {0}&#xa0;毫秒：必须是 100 毫秒到一天</translation>
    </message>
    <message>
        <source>the supervisor of cluster {0} has not responded for {1} seconds; the request may still complete</source>
        <translation>集群 {0} 的管理进程已有&#xa0;{1}&#xa0;秒没有应答；请求仍可能完成</translation>
    </message>
    <message>
        <source>cannot read the supervisor&apos;s response: {0}</source>
        <translation>无法读取管理进程的应答：{0}</translation>
    </message>
    <message>
        <source>the supervisor&apos;s response is inconsistent</source>
        <translation>管理进程的应答前后矛盾</translation>
    </message>
    <message>
        <source>cannot read the supervisor&apos;s response</source>
        <translation>无法读取管理进程的应答</translation>
    </message>
    <message>
        <source>port {0} is in use: choose another one</source>
        <translation>端口 {0} 已被占用：请换一个</translation>
    </message>
    <message>
        <source>cluster &quot;{0}&quot; already exists ({1}): choose another name, or destroy it first</source>
        <translation>集群“{0}”已存在（{1}）：请换一个名称，或者先销毁它</translation>
    </message>
    <message>
        <source>{0} was created with a Raft rule disabled, so its data cannot be used elsewhere</source>
        <translation>{0} 创建时禁用了一条 Raft 规则，因此其数据不能用于别处</translation>
    </message>
    <message>
        <source>cannot locate the cluster directory because HOME is not set: set HOME or XDG_DATA_HOME to the absolute path of a writable directory</source>
        <translation>未设置 HOME，无法确定集群目录：请将 HOME 或 XDG_DATA_HOME 设为一个可写目录的绝对路径</translation>
    </message>
    <message>
        <source>cluster name &quot;{0}&quot;: use 1 to 40 characters from a-z, 0-9 and &apos;-&apos;, not starting with &apos;-&apos;</source>
        <translation>集群名称“{0}”：长度须为 1 到 40 个字符，只能包含 a-z、0-9 和“-”，且不以“-”开头</translation>
    </message>
    <message>
        <source>{0}: {1}; delete the file, and it will be recreated at the next start</source>
        <translation>{0}：{1}；请删除该文件，下次启动时会生成新的</translation>
    </message>
    <message>
        <source>{0} of {1} keys were written before this error: {2}</source>
        <translation>{1}&#xa0;个键中已写入&#xa0;{0}&#xa0;个，随后出错：{2}</translation>
    </message>
    <message>
        <source>found a value without a key</source>
        <translation>有一个值缺少对应的键</translation>
    </message>
    <message>
        <source>the JSON is nested more than {0} levels deep</source>
        <translation>JSON 嵌套超过 {0} 层</translation>
    </message>
    <message>
        <source>the file has more than {0} keys; split it into smaller files</source>
        <translation>文件中的键超过 {0} 个，请拆分成多个较小的文件</translation>
    </message>
    <message>
        <source>found a nested list</source>
        <translation>存在嵌套列表</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; is null; write an empty value as {1}</source>
        <translation>“{0}”是 null；空值请写成 {1}</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; appears twice in one object, with different values</source>
        <translation>“{0}”在同一个对象中出现两次，值不相同</translation>
    </message>
    <message>
        <source>unexpected end of file</source>
        <translation>文件意外结束</translation>
    </message>
    <message>
        <source>the file is not valid UTF-8: save it as UTF-8</source>
        <translation>文件不是有效的 UTF-8 编码：请另存为 UTF-8</translation>
    </message>
    <message>
        <source>a string is missing its closing quote</source>
        <translation>字符串缺少结束引号</translation>
    </message>
    <message>
        <source>a comma or colon is missing before a string</source>
        <translation>字符串前面缺少逗号或冒号</translation>
    </message>
    <message>
        <source>JSON does not allow comments</source>
        <translation>JSON 不允许注释</translation>
    </message>
    <message>
        <source>a number is too large: write it as a string</source>
        <translation>数字过大：请写成字符串</translation>
    </message>
    <message>
        <source>{0} is not allowed here</source>
        <translation>这里不能出现：{0}</translation>
    </message>
    <message>
        <source>{0} is larger than {1} GiB; split it into smaller files</source>
        <translation>{0} 超过 {1} GiB，请拆分成多个较小的文件</translation>
    </message>
    <message>
        <source>{0} contains no keys</source>
        <translation>{0} 中没有键</translation>
    </message>
    <message>
        <source>no node is running: start one first</source>
        <translation>没有正在运行的节点：请先启动一个</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; is not a lease ID: use a hexadecimal number</source>
        <translation>“{0}”不是有效的租约 ID：请使用十六进制数</translation>
    </message>
    <message>
        <source>a link needs two different nodes: &quot;{0}&quot; and &quot;{1}&quot; are the same node</source>
        <translation>链路的两端必须不同：“{0}”和“{1}”是同一个节点</translation>
    </message>
    <message>
        <source>timers can only be held, delayed or healed</source>
        <translation>计时器只能暂停、延迟或恢复</translation>
    </message>
    <message>
        <source>the message loss rate must be 0 to 1 (0% to 100%)</source>
        <translation>消息丢失的比例必须是 0 到 1（0% 到 100%）</translation>
    </message>
    <message>
        <source>the message duplication rate must be 0 to 1 (0% to 100%)</source>
        <translation>重复发送的消息比例必须是 0 到 1（0% 到 100%）</translation>
    </message>
    <message>
        <source>the supervisor is shutting down</source>
        <translation>集群的管理进程正在退出</translation>
    </message>
    <message>
        <source>{0} was added as a member but did not start: {1}</source>
        <translation>{0} 已经是成员，但没有启动：{1}</translation>
    </message>
    <message>
        <source>{0} was not found on the PATH: install it</source>
        <translation>PATH 中没有程序 {0}：请安装它</translation>
    </message>
    <message>
        <source>{0} exited while it was being paused</source>
        <translation>{0} 在冻结过程中退出了</translation>
    </message>
    <message>
        <source>{0} rejected the setting: {1}</source>
        <translation>{0} 没有接受这项设置：{1}</translation>
    </message>
    <message>
        <source>invalid fsync delay {0} ms: use 0 to 60 s, or 24 h to freeze the disk</source>
        <translation>fsync 延迟 {0}&#xa0;毫秒无效：请设为 0 到 60 秒，或设为 24 小时让磁盘卡住</translation>
    </message>
    <message>
        <source>{0} is a remote member and cannot be controlled from here</source>
        <translation>{0} 是远程成员，无法从本机控制</translation>
    </message>
    <message>
        <source>this remote cluster is open read-only: use etcdctl to change it</source>
        <translation>此远程集群以只读方式打开：如需修改，请使用 etcdctl</translation>
    </message>
    <message>
        <source>this remote cluster is open read-only: allow writes in the app&apos;s menu, or use etcdctl</source>
        <translation>此远程集群以只读方式打开：请在应用菜单中允许写入，或使用 etcdctl</translation>
    </message>
    <message>
        <source>cannot wipe all nodes while {0} is running: stop the nodes first</source>
        <translation>只有所有节点都停止后，才能删除它们的全部数据，而 {0} 还没有停止：请先停止这些节点</translation>
    </message>
    <message>
        <source>{0} is not a valid node port: it must be from {1} to {2}</source>
        <translation>{0} 不能作为节点的端口：必须是 {1} 到 {2}</translation>
    </message>
    <message>
        <source>{0} is already paused</source>
        <translation>{0} 已经冻结</translation>
    </message>
    <message>
        <source>{0} is already running</source>
        <translation>{0} 已经在运行</translation>
    </message>
    <message>
        <source>cannot inject faults between {0} and {1}: at least one of them must be a Raftarium node</source>
        <translation>无法在 {0} 与 {1} 之间注入故障：至少要有一端是 Raftarium 节点</translation>
    </message>
    <message>
        <source>unexpected &quot;{0}&quot;</source>
        <translation>多余的“{0}”</translation>
    </message>
    <message>
        <source>a cluster of {0} nodes loses its quorum if any node fails: use three or more nodes, or allow faults on any number of nodes</source>
        <translation>{0} 个节点的集群只要有一个节点故障就会失去多数派：请使用至少三个节点，或允许任意数量的节点发生故障</translation>
    </message>
    <message>
        <source>the supervisor of cluster {0} has exited: open the cluster again</source>
        <translation>集群 {0} 的管理进程已退出：请重新打开集群</translation>
    </message>
    <message>
        <source>cannot create a cluster of {0} nodes: choose 1 to 9</source>
        <translation>无法创建 {0}&#xa0;个节点的集群：节点数必须是 1 到 9</translation>
    </message>
    <message>
        <source>cluster {0} is running (supervised by process {1}): stop it first</source>
        <translation>集群 {0} 正在运行（由进程 {1} 管理）：请先停止它</translation>
    </message>
    <message>
        <source>{0} was written by a newer version of Raftarium (format {1}; this version supports up to {2}): update Raftarium</source>
        <translation>{0} 由更新版本的 Raftarium 生成（格式 {1}，当前版本最高支持 {2}）：请更新 Raftarium</translation>
    </message>
    <message>
        <source>cannot delete {0} keys and prefixes at once (the limit is {1} per transaction): select a prefix or fewer keys</source>
        <translation>键和前缀共有&#xa0;{0}&#xa0;个，超过了一个事务能删除的 {1}&#xa0;个：请选择一个前缀，或者少选一些</translation>
    </message>
    <message>
        <source>exited with code {0}</source>
        <translation>已退出，退出码 {0}</translation>
    </message>
    <message>
        <source>exited with code {0}: {1}</source>
        <translation>已退出，退出码 {0}：{1}</translation>
    </message>
    <message>
        <source>cannot set the pace and faults: {0}</source>
        <translation>无法设置节奏和故障：{0}</translation>
    </message>
    <message>
        <source>the copy did not start serving within {0} s</source>
        <translation>副本未能在 {0}&#xa0;秒内开始提供服务</translation>
    </message>
    <message>
        <source>{0} was created as a regular cluster, so its Raft rules cannot be disabled</source>
        <translation>{0} 是作为普通集群创建的，因此不能禁用其 Raft 规则</translation>
    </message>
    <message>
        <source>{0} was created with a Raft rule disabled, so it cannot use data from another cluster</source>
        <translation>{0} 创建时禁用了一条 Raft 规则，因此不能使用其他集群的数据</translation>
    </message>
    <message>
        <source>{0} is the only node in the cluster: stop and destroy the cluster instead</source>
        <translation>{0} 是集群的最后一个节点：请改为停止并销毁整个集群</translation>
    </message>
    <message>
        <source>{0} is paused: resume it instead</source>
        <translation>{0} 已冻结：请改用“解冻”</translation>
    </message>
    <message>
        <source>only &quot;raftariumctl cluster&quot; commands can be used as actions, but this line starts with {0}</source>
        <translation>只有“raftariumctl cluster”能对集群执行动作；这一行却以 {0} 开头</translation>
    </message>
    <message>
        <source>the only etcdctl commands supported as actions are put, del of a single key, and a transaction that contains one of these two commands</source>
        <translation>etcdctl 的命令中，这里能当作动作的只有 put、删除单个键的 del，以及由其中一个构成的事务</translation>
    </message>
    <message>
        <source>{0}: this cluster&apos;s members connect to each other over {1}, so the new member must use the same protocol</source>
        <translation>{0}：这个集群的成员之间通过 {1} 通信，新成员也必须如此</translation>
    </message>
    <message>
        <source>there is no route to the members&apos; address {0}: use --peer-url to specify an address at which the members can reach this machine</source>
        <translation>本机没有到成员地址 {0} 的路由：请用 --peer-url 指定各成员能访问的本机地址</translation>
    </message>
    <message>
        <source>the action succeeded in this cluster but failed in cluster {0}: {1}</source>
        <translation>操作在本集群中成功，但在集群 {0} 中失败：{1}</translation>
    </message>
    <message>
        <source>the process listening on the socket of cluster {0} is not that cluster&apos;s supervisor</source>
        <translation>在集群 {0} 的套接字上监听的不是它的管理进程</translation>
    </message>
    <message>
        <source>cluster {0} is supervised by another version of Raftarium: stop it with &apos;raftariumctl cluster stop --cluster {0}&apos;, then start it again</source>
        <translation>集群 {0} 由另一版本的 Raftarium 管理：请用“raftariumctl cluster stop --cluster {0}”停止它，再重新启动</translation>
    </message>
    <message>
        <source>your learner is still a member of the remote cluster {0}: run &apos;raftariumctl cluster leave {0}&apos; to remove the learner and delete its local data</source>
        <translation>你的学习者仍是远程集群 {0} 的成员：运行“raftariumctl cluster leave {0}”可移除它并删除本地数据</translation>
    </message>
    <message>
        <source>{0} is not owned by the current user, so it is not a safe place for the nodes&apos; sockets: remove that directory, or set XDG_RUNTIME_DIR to a directory that you own</source>
        <translation>{0} 不是当前用户的目录，把节点的套接字放在那里不安全；请删除它，或者把 XDG_RUNTIME_DIR 设为自己的目录</translation>
    </message>
    <message>
        <source>RAFTARIUM_PORTS={0}: specify the first and last port (1024 or higher), as in 21000-21199</source>
        <translation>RAFTARIUM_PORTS={0}：请给出第一个和最后一个端口（不小于 1024），例如 21000-21199</translation>
    </message>
    <message>
        <source>cannot find {0} consecutive free ports between {1} and {2} on 127.0.0.1: stop the programs that are using ports in that range</source>
        <translation>127.0.0.1 上 {1} 到 {2} 之间没有&#xa0;{0}&#xa0;个连续的空闲端口：请停止占用该范围内端口的程序</translation>
    </message>
    <message>
        <source>Keys skipped because they already exist: {0}.</source>
        <translation>因已存在而跳过的键：{0}&#xa0;个。</translation>
    </message>
    <message>
        <source>stopped after writing {0} of {1} keys; the remaining keys are unchanged</source>
        <translation>已停止：{1} 个键中有 {0} 个已经写入并会保留，其余保持原样</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; contains an object or a list; to store that JSON as the key&apos;s value, write it as a quoted string</source>
        <translation>“{0}”的内容是对象或列表；如需把这段 JSON 存为键的值，请写成带引号的字符串</translation>
    </message>
    <message>
        <source>the row has no string field &quot;{0}&quot;</source>
        <translation>该行缺少字符串字段“{0}”</translation>
    </message>
    <message>
        <source>cannot tell whether the key &quot;{0}&quot; is plain text or Base64; import etcdctl&apos;s complete output, including &quot;kvs&quot;</source>
        <translation>键“{0}”可能是文本，也可能是 Base64；请保留 etcdctl 的完整输出，包括其中的“kvs”</translation>
    </message>
    <message>
        <source>nothing was written because {0} has changed since revision {2} (at revision {1}). Review the key and try again</source>
        <translation>没有写入任何内容：{0} 在修订版本&#xa0;{2} 之后，又在修订版本&#xa0;{1} 变更过。请查看后重试</translation>
    </message>
    <message>
        <source>specify which revision to restore, as in {0}</source>
        <translation>请写明要把键恢复到哪个修订版本：{0}</translation>
    </message>
    <message>
        <source>no keys were specified: list the keys to delete</source>
        <translation>未指定任何键：请列出要删除的键</translation>
    </message>
    <message>
        <source>nothing was deleted because some of the keys have changed since revision {0}. Review the keys and try again</source>
        <translation>没有删除任何内容：其中一些键在修订版本&#xa0;{0} 之后变更过。请查看后重试</translation>
    </message>
    <message>
        <source>{0} was not written because another client changed the key. Review the new value and try again</source>
        <translation>未写入 {0}，因为其他客户端修改了该键。请查看新值后重试</translation>
    </message>
    <message>
        <source>another process is already supervising this cluster and holds the lock {0}</source>
        <translation>另一个进程正在管理这个集群，并持有锁 {0}</translation>
    </message>
    <message>
        <source>node {0} is listed in two groups of the partition; each node can be in only one group</source>
        <translation>节点 {0} 出现在分区的两个组中；每个节点只能属于一个组</translation>
    </message>
    <message>
        <source>cannot recover the cluster from {0} because that node has no data: choose another node</source>
        <translation>{0} 没有数据，无法用它恢复集群：请选择另一个节点</translation>
    </message>
    <message>
        <source>wiping only {0} is not safe, because a member that forgets its vote and its log could vote twice in a term and lose acknowledged writes. The member must be removed from the cluster and added again, which requires the other nodes to be running: {1}</source>
        <translation>只清空 {0} 的数据并不安全：忘记了投票和日志的成员，可能在同一任期投两次票，并丢掉已确认的写入。必须先把它移出集群再重新添加，为此其他成员必须在运行：{1}</translation>
    </message>
    <message>
        <source>{0} was removed from the cluster and wiped, but could not be added back: {1}; wipe the node again to retry</source>
        <translation>{0} 已移出集群并清空数据，但未能重新加入：{1}；再次清空数据即可重试</translation>
    </message>
    <message>
        <source>cannot transfer leadership because no leader is running: wait for an election, or run campaign {0}</source>
        <translation>没有运行中的领导者，无法转移领导权：请等待选举，或执行 campaign {0}</translation>
    </message>
    <message>
        <source>raftarium-node not found: {0} is not an executable; install raftarium-node next to this program, or set RAFTARIUM_BIN to the directory that contains raftarium-node</source>
        <translation>找不到 raftarium-node：没有可执行文件 {0}；它必须与本程序放在一起（或者把 RAFTARIUM_BIN 设为它所在的目录）</translation>
    </message>
    <message>
        <source>cannot find {0}, the program that runs nodes with a Raft rule disabled: install that program</source>
        <translation>找不到 {0}，运行禁用了 Raft 规则的节点需要该程序：请先安装</translation>
    </message>
    <message>
        <source>{0} describes a cluster called &quot;{1}&quot;: rename the cluster&apos;s directory, or correct the name in the file</source>
        <translation>{0} 描述的是名为“{1}”的集群：请重命名它的目录，或者改正文件中的名称</translation>
    </message>
    <message>
        <source>process {0} supervises cluster {1} but is not responding. If it is suspended, resume it with &apos;kill -CONT {0}&apos;. Otherwise, run &apos;kill -KILL {0}&apos; and start the cluster again</source>
        <translation>进程 {0} 正在管理集群 {1}，但没有应答。如果它被挂起，请用“kill -CONT {0}”恢复；否则请运行“kill -KILL {0}”，再重新启动集群</translation>
    </message>
    <message>
        <source>{1} needs port {0}, but another program is using that port: stop that program, then try again</source>
        <translation>{1} 的端口 {0} 被另一个程序占用：请结束那个程序，再重试</translation>
    </message>
    <message>
        <source>a node was killed but has not exited yet; it may be blocked on disk I/O</source>
        <translation>有节点已被杀死但尚未退出，可能阻塞在磁盘 I/O 上</translation>
    </message>
    <message>
        <source>{0} was created with a Raft rule disabled, so no members can be added</source>
        <translation>{0} 创建时禁用了一条 Raft 规则，因此不能添加成员</translation>
    </message>
    <message>
        <source>cluster {0} already has the maximum of {1} nodes: remove a node first</source>
        <translation>集群 {0} 有&#xa0;{1}&#xa0;个节点，已达上限：请先移除一个</translation>
    </message>
    <message>
        <source>{0}: {1}; the first argument must be one of: {2}</source>
        <translation>{0}：{1}；第一个参数必须是以下之一：{2}</translation>
    </message>
    <message>
        <source>{0} did not print its version within {1} s: check that the program is etcd</source>
        <translation>{0} 在 {1} 秒内没有输出版本号：请确认该程序是 etcd</translation>
    </message>
    <message>
        <source>the etcd program {0} does not exist</source>
        <translation>etcd 程序 {0} 不存在</translation>
    </message>
    <message>
        <source>the etcd program {0} is not an executable file</source>
        <translation>etcd 程序 {0} 不是可执行文件</translation>
    </message>
    <message>
        <source>{0} is not the etcd server: choose the program that is usually named etcd</source>
        <translation>{0} 不是 etcd 服务端：请选择通常名为 etcd 的程序</translation>
    </message>
    <message>
        <source>cannot run etcd on {0} nodes because the cluster has {1}: choose 1 to {1}</source>
        <translation>集群只有 {1} 个节点，无法在 {0} 个节点上运行 etcd：请选择 1 到 {1}</translation>
    </message>
    <message>
        <source>Raft rules cannot be disabled in etcd: use Raftarium nodes instead</source>
        <translation>etcd 中的 Raft 规则无法禁用：请改用 Raftarium 节点</translation>
    </message>
    <message>
        <source>cannot copy {0} because {1} has no data yet: start that node first</source>
        <translation>无法复制 {0}，因为 {1} 还没有数据：请先启动该节点</translation>
    </message>
    <message>
        <source>cannot transfer leadership because no leader is running: wait for an election</source>
        <translation>当前没有运行中的领导者，无法转移领导权：请等待选举完成</translation>
    </message>
    <message>
        <source>etcd serves clients once it has reached a quorum</source>
        <translation>etcd 连接到多数派后才会为客户端提供服务</translation>
    </message>
    <message>
        <source>{0}. To use another etcd program, stop the cluster and run &apos;raftariumctl cluster start {1} --etcd-program PATH&apos;</source>
        <translation>{0}。如需改用其他 etcd 程序，请停止集群并运行“raftariumctl cluster start {1} --etcd-program PATH”</translation>
    </message>
    <message>
        <source>etcd was stopped because its proxy is down ({0}); see {1}</source>
        <translation>etcd 的代理不可用（{0}），因此已停止 etcd；详见 {1}</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>没有响应</translation>
    </message>
    <message>
        <source>{0} runs etcd, whose election timer cannot be held or delayed</source>
        <translation>{0} 运行的是 etcd，其选举计时器无法暂停或延迟</translation>
    </message>
    <message>
        <source>{0} runs etcd, which does not support disk faults</source>
        <translation>{0} 运行的是 etcd，不支持注入磁盘故障</translation>
    </message>
    <message>
        <source>{0} runs etcd, whose background work cannot be stalled</source>
        <translation>{0} 运行的是 etcd，其后台任务无法暂停</translation>
    </message>
    <message>
        <source>{0} runs etcd, which cannot be told to start an election: transfer the leadership to {0}, or stop the leader</source>
        <translation>{0} 运行的是 etcd，无法命令它发起选举：请将领导权转移给 {0}，或停止领导者</translation>
    </message>
    <message>
        <source>{0} runs etcd, which cannot limit the versions of a single key: compact the history instead</source>
        <translation>{0} 运行的是 etcd，无法限制单个键的版本数：请改为压缩历史</translation>
    </message>
    <message>
        <source>{0} runs etcd, which does not support corrupting a stored value</source>
        <translation>{0} 运行的是 etcd，不支持人为损坏已存储的值</translation>
    </message>
    <message>
        <source>{0} runs etcd, which reads its PreVote setting only at startup: stop all etcd nodes, change the setting, and start them again</source>
        <translation>{0} 运行的是 etcd，它只在启动时读取 PreVote 设置：请先停止所有 etcd 节点，修改设置后再启动</translation>
    </message>
    <message>
        <source>etcd needs an election timeout of at least five whole heartbeats: use a heartbeat of {0} ms and an election timeout of {1} ms, for example</source>
        <translation>etcd 的选举超时必须是心跳间隔的整数倍，且至少为 5 倍：例如心跳间隔 {0} ms、选举超时 {1} ms</translation>
    </message>
    <message>
        <source>{0} runs etcd, which reads its heartbeat and election timeout only at startup: stop all etcd nodes, change the pace, and start them again</source>
        <translation>{0} 运行的是 etcd，它只在启动时读取心跳间隔和选举超时：请先停止所有 etcd 节点，修改节奏后再启动</translation>
    </message>
    <message>
        <source>CheckQuorum cannot be turned off in etcd</source>
        <translation>etcd 的 CheckQuorum 无法关闭</translation>
    </message>
    <message>
        <source>etcd was not found on the PATH: install it (Debian package etcd-server), or give its path with --etcd-program</source>
        <translation>PATH 中没有 etcd：请安装它（Debian 软件包 etcd-server），或用 --etcd-program 指定路径</translation>
    </message>
    <message>
        <source>{0} is etcd {1}, which Raftarium cannot run: use etcd 3.4 or newer</source>
        <translation>{0} 是 etcd {1}，Raftarium 无法运行它：请使用 etcd 3.4 或更新的版本</translation>
    </message>
    <message>
        <source>etcd {0} is newer than the tested releases, so the inferred state may be wrong</source>
        <translation>etcd {0} 比测试过的版本更新，推断出的状态可能有误</translation>
    </message>
    <message>
        <source>etcd {0} cannot run in a mixed cluster, because Raftarium nodes act as etcd 3.5: run etcd on all nodes, or use etcd 3.4 to 3.6</source>
        <translation>etcd {0} 不能用于混合集群，因为 Raftarium 节点相当于 etcd 3.5：请让所有节点都运行 etcd，或使用 etcd 3.4 到 3.6</translation>
    </message>
    <message>
        <source>must be a number from 0.01 to 4</source>
        <translation>必须是 0.01 到 4 之间的数</translation>
    </message>
    <message>
        <source>speed {0}: must be from 1/100 to 4, such as 1/10 or 2</source>
        <translation>速度 {0}：必须在 1/100 到 4 之间，例如 1/10 或 2</translation>
    </message>
    <message>
        <source>{0} runs etcd, which does not support this</source>
        <translation>{0} 运行的是 etcd，不支持这项操作</translation>
    </message>
    <message>
        <source>{0} runs etcd, which always follows real time: only a cluster of Raftarium nodes has a clock that can be paused</source>
        <translation>{0} 运行的是 etcd，始终按真实时间运行：只有全部由 Raftarium 节点组成的集群才能暂停</translation>
    </message>
    <message>
        <source>cannot advance the clock, because a node has been busy or unresponsive for 2 seconds: try again, or run the cluster</source>
        <translation>无法推进时钟，因为有节点已经忙碌或无响应 2 秒：请重试，或让集群继续运行</translation>
    </message>
    <message>
        <source>message {0} is not held or in flight anymore: list the messages with &apos;raftariumctl cluster held&apos;</source>
        <translation>消息 {0} 已不再被暂扣，也不在传输中：请用 &apos;raftariumctl cluster held&apos; 列出消息</translation>
    </message>
    <message>
        <source>a remote cluster follows real time and cannot be paused</source>
        <translation>远程集群按真实时间运行，无法暂停</translation>
    </message>
    <message>
        <source>cluster {0} follows real time, because it was started with etcd nodes</source>
        <translation>集群 {0} 按真实时间运行，因为它启动时包含 etcd 节点</translation>
    </message>
    <message>
        <source>the leader sent a snapshot</source>
        <translation>领导者发送了快照</translation>
    </message>
    <message>
        <source>a node was defragmented</source>
        <translation>有节点整理了碎片</translation>
    </message>
    <message>
        <source>the cluster was put under load</source>
        <translation>对集群进行了负载测试</translation>
    </message>
    <message>
        <source>a node stopped responding</source>
        <translation>有节点停止响应</translation>
    </message>
    <message>
        <source>another program stopped a node</source>
        <translation>其他程序停止了一个节点</translation>
    </message>
    <message>
        <source>the session grew too long or its data too large</source>
        <translation>运行时间过长或数据过大</translation>
    </message>
    <message>
        <source>the cluster was not rewindable</source>
        <translation>当时集群不可回退</translation>
    </message>
    <message>
        <source>The saved run could not be repeated exactly, so the nodes restarted from their disks. The data is complete, but the nodes will hold a new election.</source>
        <translation>无法精确重现保存的运行，因此节点从磁盘重启。数据完整，但节点会重新选举。</translation>
    </message>
    <message>
        <source>The cluster was not rewindable at that moment, so the nodes restarted from their disks. The data is complete, but the nodes will hold a new election.</source>
        <translation>集群在那一刻不可回退，因此节点从磁盘重启。数据完整，但节点会重新选举。</translation>
    </message>
    <message>
        <source>this cluster is not rewindable: stop it, and start it again with &apos;raftariumctl cluster start NAME --rewindable&apos;</source>
        <translation>这个集群不可回退：请先停止它，再用“raftariumctl cluster start NAME --rewindable”启动</translation>
    </message>
    <message>
        <source>cannot go back before {0} s, because the nodes restarted from their disks then</source>
        <translation>无法回退到 {0} 秒之前，因为节点在那时从磁盘重启过</translation>
    </message>
    <message>
        <source>cannot go back to {0} s, because the cluster time is only {1} s</source>
        <translation>无法回退到 {0} 秒，因为集群时间才到 {1} 秒</translation>
    </message>
    <message>
        <source>going back would undo the writes of another program</source>
        <translation>回退会撤销其他程序的写入</translation>
    </message>
    <message>
        <source>{0}; nothing was lost, but the nodes have restarted from their present disks</source>
        <translation>{0}；数据没有丢失，但节点已从当前的磁盘重启</translation>
    </message>
    <message>
        <source>the saved run is damaged</source>
        <translation>保存的运行已损坏</translation>
    </message>
    <message>
        <source>the rewind was canceled</source>
        <translation>回退已取消</translation>
    </message>
    <message>
        <source>the repeated run differs from the original at {0} s</source>
        <translation>重现的运行在 {0} 秒处与原来不同</translation>
    </message>
    <message>
        <source>there is no branch {0}: list the branches with &apos;raftariumctl cluster branches&apos;</source>
        <translation>没有分支 {0}：请用“raftariumctl cluster branches”列出分支</translation>
    </message>
    <message>
        <source>the file is damaged or incomplete: save or copy it again</source>
        <translation>文件已损坏或不完整：请重新保存或复制</translation>
    </message>
    <message>
        <source>it is not a situation that Raftarium saved</source>
        <translation>它不是 Raftarium 保存的局面</translation>
    </message>
    <message>
        <source>it was saved by a newer version of Raftarium (format {0}): update Raftarium</source>
        <translation>它由更新版本的 Raftarium 保存（格式 {0}）：请升级 Raftarium</translation>
    </message>
    <message>
        <source>a situation can hold only a local cluster of ordinary Raftarium nodes</source>
        <translation>局面只能保存由普通 Raftarium 节点组成的本地集群</translation>
    </message>
    <message>
        <source>cannot save {0}: {1}</source>
        <translation>无法保存 {0}：{1}</translation>
    </message>
    <message>
        <source>cannot open {0}: {1}</source>
        <translation>无法打开 {0}：{1}</translation>
    </message>
    <message>
        <source>{0} changed while the data was being copied: try again</source>
        <translation>复制数据时 {0} 发生了变化：请重试</translation>
    </message>
    <message>
        <source>cluster {0} cannot be rewindable, because it has etcd nodes or belongs to a lesson, an exercise or Break Raft</source>
        <translation>集群 {0} 不能设为可回退，因为它含有 etcd 节点，或属于课程、练习或“破坏 Raft”</translation>
    </message>
    <message>
        <source>it exists and is not a situation, so choose another name</source>
        <translation>它已存在且不是局面文件，请换一个名字</translation>
    </message>
    <message>
        <source>its folder does not exist</source>
        <translation>它所在的文件夹不存在</translation>
    </message>
    <message>
        <source>nothing was imported: {0}</source>
        <translation>没有导入任何内容：{0}</translation>
    </message>
    <message>
        <source>the file is not UTF-8 text. If it is JSON, save it as UTF-8. If it is a snapshot, open it in the app and click Restore</source>
        <translation>文件不是 UTF-8 文本。如果它是 JSON，请另存为 UTF-8。如果它是快照，请在应用中打开它并点击“恢复”</translation>
    </message>
    <message>
        <source>it was zipped again with a password or an unsupported compression method; unpack it, and zip it with the default settings</source>
        <translation>它被重新打包时加了密码或用了不支持的压缩方法；请先解压，再用默认设置打成 zip 包</translation>
    </message>
    <message>
        <source>it contains {0}, so it is damaged or was zipped again with other files; use the original, or remove that file from the archive</source>
        <translation>它含有 {0}，说明它已损坏，或与其他文件一起被重新打包；请使用原文件，或从压缩包中删除该文件</translation>
    </message>
    <message>
        <source>the file is not JSON; convert CSV, YAML or plain text to JSON first</source>
        <translation>文件不是 JSON；请先把 CSV、YAML 或纯文本转换为 JSON</translation>
    </message>
    <message>
        <source>{0}, line {1}: {2}. Supported formats: rows such as {3}, one per line or in a list; a map of keys to values such as {4}; or the output of &apos;{5}&apos; or &apos;{6}&apos;</source>
        <translation>{0}，第 {1}&#xa0;行：{2}。支持的格式：{3} 这样的行，每行一个或放在列表中；键到值的映射，例如 {4}；以及“{5}”或“{6}”的输出</translation>
    </message>
    <message>
        <source>the object with the fields {0} and {1} could be one row, or a map of keys to values. For a row, use only the fields &quot;key&quot; and &quot;value&quot;. For a map, write a row for each key, as {2} does</source>
        <translation>含有字段 {0} 和 {1} 的对象既可能是一行，也可能是键到值的映射。若是一行，请只使用字段“key”和“value”；若是映射，请把每个键写成一行，例如使用 {2}</translation>
    </message>
    <message>
        <source>the row has Consul&apos;s fields, but the value of {0} is not Base64. Import Consul&apos;s output unchanged, or keep only &quot;key&quot; and &quot;value&quot; to import the values as plain text</source>
        <translation>该行含有 Consul 的字段，但 {0} 的值不是 Base64。请导入未经修改的 Consul 输出；若要按纯文本导入这些值，请只保留“key”和“value”</translation>
    </message>
    <message>
        <source>&quot;kvs&quot; has several versions of {0}. Keep only the version that you want to import, or export the key with &quot;get&quot; instead of &quot;history&quot;</source>
        <translation>“kvs”中有 {0} 的多个版本。请只保留要导入的版本，或改用“get”而不是“history”导出该键</translation>
    </message>
    <message>
        <source>the file has both rows, with the fields &quot;key&quot; and &quot;value&quot;, and objects that could be maps of keys to values. Use only rows or only maps</source>
        <translation>文件中既有含字段“key”和“value”的行，又有可能是键到值映射的对象。请只使用行，或只使用映射</translation>
    </message>
    <message>
        <source>only some rows have Consul&apos;s fields, so the values could be Base64 or plain text. Give &quot;flags&quot; to every row for Base64, or to none for text</source>
        <translation>只有部分行含有 Consul 的字段，因此值既可能是 Base64，也可能是纯文本。若是 Base64，请给每一行加上“flags”；若是纯文本，请全部去掉</translation>
    </message>
    <message>
        <source>rows with a key and a value</source>
        <translation>含有键和值的行</translation>
    </message>
    <message>
        <source>a map of keys to values</source>
        <translation>键到值的映射</translation>
    </message>
    <message>
        <source>etcd&apos;s JSON (Base64 is decoded; revisions and other metadata are not imported)</source>
        <translation>etcd 的 JSON（解码 Base64；不导入 revision 等元数据）</translation>
    </message>
    <message>
        <source>etcd&apos;s rows as plain text (revisions and other metadata are not imported)</source>
        <translation>纯文本形式的 etcd 行（不导入 revision 等元数据）</translation>
    </message>
    <message>
        <source>Consul&apos;s JSON (Base64 values are decoded; flags and indexes are not imported)</source>
        <translation>Consul 的 JSON（解码 Base64 值；不导入 flags 和索引）</translation>
    </message>
    <message>
        <source>{0}, and also {1}</source>
        <translation>{0}，以及 {1}</translation>
    </message>
    <message>
        <source>only the keys or only the values look like Base64. Name a Base64 field &quot;key64&quot; or &quot;value64&quot;, or keep only &quot;key&quot; and &quot;value&quot; for plain text</source>
        <translation>只有键或只有值看起来是 Base64。请把 Base64 字段命名为“key64”或“value64”；若是纯文本，请只保留“key”和“value”</translation>
    </message>
    <message>
        <source>To write the doubtful values anyway, use &apos;{0}&apos;.</source>
        <translation>若仍要写入存疑的值，请使用“{0}”。</translation>
    </message>
    <message>
        <source>a string has only one half of a Unicode surrogate pair; complete or remove the escape between {0} and {1}</source>
        <translation>字符串中的 Unicode 代理对只有一半；请补全或删除介于 {0} 和 {1} 之间的转义序列</translation>
    </message>
    <message>
        <source>a backslash in a string does not start a valid escape; write a literal backslash twice, as in {0}</source>
        <translation>字符串中的反斜杠没有构成有效的转义序列；反斜杠本身要写两次，例如 {0}</translation>
    </message>
    <message>
        <source>other text follows the JSON; remove it</source>
        <translation>JSON 之后还有其他文本；请将其删除</translation>
    </message>
    <message>
        <source>found a word without double quotes around it</source>
        <translation>发现未用双引号括起的单词</translation>
    </message>
    <message>
        <source>this is the output of etcdctl&apos;s &quot;del&quot; or &quot;put&quot;, not of &quot;get&quot;. To import the previous values that it lists, convert it with {0}</source>
        <translation>这是 etcdctl 的“del”或“put”的输出，而不是“get”的输出。若要导入其中列出的旧值，请用 {0} 转换</translation>
    </message>
    <message>
        <source>this is etcd&apos;s response to a command other than &quot;get&quot;, such as &quot;watch&quot;, &quot;del&quot; or &quot;txn&quot;. Export the keys with &quot;get&quot;</source>
        <translation>这是 etcd 对“get”以外的命令（如“watch”“del”或“txn”）的响应。请用“get”导出这些键</translation>
    </message>
    <message>
        <source>the row has both {0} and {1}, and they differ; keep only one of them</source>
        <translation>该行同时有 {0} 和 {1}，且内容不同；请只保留其中一个</translation>
    </message>
    <message>
        <source>a branch&apos;s title must be one line of text with at most {0} characters</source>
        <translation>分支标题必须是一行文本，且最多 {0} 个字符</translation>
    </message>
    <message>
        <source>the disk is full ({0}): free some space, for example by deleting branches, and try again</source>
        <translation>磁盘已满（{0}）：请释放一些空间（例如删除分支）后重试</translation>
    </message>
    <message>
        <source>another program changed a member&apos;s address or started its own node</source>
        <translation>另一个程序更改了成员的地址或启动了它自己的节点</translation>
    </message>
    <message>
        <source>another program froze a node for too long</source>
        <translation>另一个程序冻结某个节点的时间过长</translation>
    </message>
    <message>
        <source>the nodes&apos; data was restored, damaged or erased</source>
        <translation>节点的数据被还原、损坏或清除</translation>
    </message>
    <message>
        <source>a node ran out of disk space</source>
        <translation>有节点的磁盘空间不足</translation>
    </message>
    <message>
        <source>only moments up to {0} s can be continued, because {1}; to make the cluster rewindable again, restart its nodes with &apos;raftariumctl cluster rewind --restart&apos;</source>
        <translation>只能从 {0} 秒及之前的时刻继续，因为 {1}；要让集群重新可以回退，请用“raftariumctl cluster rewind --restart”重启其节点</translation>
    </message>
    <message>
        <source>{0}; nothing was lost, but some nodes cannot start until there is space</source>
        <translation>{0}；没有丢失任何数据，但在腾出空间之前，部分节点无法启动</translation>
    </message>
    <message>
        <source>the cluster cannot be rewindable, because its nodes have {0} MiB of data and the limit is {1} MiB: delete keys, compact and defragment, or create a new cluster</source>
        <translation>节点共有 {0} MiB 数据，超过了 {1} MiB 的上限，因此集群无法回退：请删除一些键并压缩、整理碎片，或新建集群</translation>
    </message>
    <message>
        <source>a situation can hold at most 1 GiB in {0} files, and {1} branches: delete some branches or keys before you save it</source>
        <translation>一个局面最多包含 1 GiB、{0} 个文件和 {1} 个分支：请先删除一些分支或键再保存</translation>
    </message>
    <message>
        <source>branch {0} is damaged: delete it, and save again</source>
        <translation>分支 {0} 已损坏：请删除它后重新保存</translation>
    </message>
    <message>
        <source>the cluster was rewound or stopped before the membership change finished</source>
        <translation>成员变更尚未完成，集群就已回退或停止</translation>
    </message>
    <message>
        <source>the store is already compacted up to its current revision {0}</source>
        <translation>存储已经压缩到当前的修订版本 {0}</translation>
    </message>
    <message>
        <source>the compaction got no response, and may still be committed ({0})</source>
        <translation>压缩请求没有得到应答，但仍可能被提交（{0}）</translation>
    </message>
    <message>
        <source>a client has not heard from its node for 30 seconds</source>
        <translation>客户端已有 30 秒没有收到节点的消息</translation>
    </message>
    <message>
        <source>a node has not reported its latest events</source>
        <translation>有节点尚未报告最新的事件</translation>
    </message>
    <message>
        <source>the action was interrupted</source>
        <translation>操作被中断</translation>
    </message>
    <message>
        <source>cannot change the membership because no member is running: start the cluster first</source>
        <translation>没有成员在运行，无法变更成员：请先启动集群</translation>
    </message>
    <message>
        <source>raftariumctl is needed, but {0} is not an executable: install raftariumctl next to this program, or set RAFTARIUM_BIN to the directory that contains it</source>
        <translation>需要用到 raftariumctl，但 {0} 不是可执行文件：请把 raftariumctl 安装到本程序旁边，或者把 RAFTARIUM_BIN 设为它所在的目录</translation>
    </message>
    <message>
        <source>{1} did not take over: check that it is still a voter, and that {0} can reach it</source>
        <translation>{1} 没有接任：请检查它是否仍是投票成员，以及 {0} 能否连上它</translation>
    </message>
    <message>
        <source>this is a listing with a masked secret. Export the keys with &quot;get&quot;, or list them with --show-secrets</source>
        <translation>这是一份遮盖了机密的列表。请用“get”导出这些键，或加上 --show-secrets 再列出</translation>
    </message>
    <message>
        <source>{0} To import the file anyway, use &apos;{1}&apos;</source>
        <translation>{0} 如果仍要导入该文件，请使用“{1}”</translation>
    </message>
    <message>
        <source>To write the keys that had a lease, use &apos;{0}&apos;.</source>
        <translation>要写入曾有租约的键，请使用“{0}”。</translation>
    </message>
    <message>
        <source>the object that starts here is not closed, so the file may be truncated</source>
        <translation>从这里开始的对象没有结束，文件可能被截断了</translation>
    </message>
    <message>
        <source>the row&apos;s &quot;{0}&quot; field is not valid Base64. Encode it, or write the file as plain rows</source>
        <translation>该行的 &quot;{0}&quot; 字段不是有效的 Base64。请对它编码，或把文件改写成纯文本的行</translation>
    </message>
</context>
<context>
    <name>ControlGroup</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>Controls</name>
    <message>
        <source>This cluster runs elsewhere, so faults can affect only your own learner.</source>
        <translation>这个集群在别处运行，因此只能对你自己的学习者注入故障。</translation>
    </message>
    <message>
        <source>This cluster runs elsewhere, so its pace, links and disks cannot be controlled.</source>
        <translation>这个集群在别处运行，因此无法控制它的节奏、链路和磁盘。</translation>
    </message>
</context>
<context>
    <name>CopyBanner</name>
    <message>
        <source>This is a temporary copy of the lesson’s cluster at step %1.</source>
        <translation>这是课程集群在第 %1 步的临时副本。</translation>
    </message>
    <message>
        <source>Earlier moments can’t be copied.</source>
        <translation>更早的时刻无法复制。</translation>
    </message>
    <message>
        <source>The nodes restarted from their disks, so there is a new election. Clients, watches, stalls and messages in flight were not copied.</source>
        <translation>节点从磁盘重新启动，因此会重新选举。客户端、监听、后台任务的暂停状态和传输中的消息都没有复制。</translation>
    </message>
    <message>
        <source>The Raft rule is still disabled.</source>
        <translation>那条 Raft 规则仍然是关掉的。</translation>
    </message>
    <message>
        <source>It starts paused at that exact moment. Act on it, or click Run.</source>
        <translation>它从那一刻开始，处于暂停状态。可以直接操作，也可以点击“继续”。</translation>
    </message>
</context>
<context>
    <name>CopyMenuButton</name>
    <message>
        <source>Copy as</source>
        <translation>复制为</translation>
    </message>
    <message>
        <source>Field value</source>
        <translation>字段的值</translation>
    </message>
    <message>
        <source>Field bytes in hex</source>
        <translation>字段的字节（十六进制）</translation>
    </message>
    <message>
        <source>Record summary</source>
        <translation>记录摘要</translation>
    </message>
    <message>
        <source>Record fields as text</source>
        <translation>记录的字段（文本）</translation>
    </message>
    <message>
        <source>Record bytes in hex</source>
        <translation>记录的字节（十六进制）</translation>
    </message>
    <message>
        <source>Decoded value as YAML</source>
        <translation>解码后的值（YAML）</translation>
    </message>
</context>
<context>
    <name>Correction</name>
    <message>
        <source>This line has {0} in place of syntax. Did you mean:</source>
        <translation>这一行里有 {0}，语法符号请用半角。你是不是想输入：</translation>
    </message>
</context>
<context>
    <name>CorrectionBox</name>
    <message>
        <source>Use the correction</source>
        <translation>使用更正</translation>
    </message>
    <message>
        <source>Run as typed</source>
        <translation>按原样运行</translation>
    </message>
</context>
<context>
    <name>CountHandsButton</name>
    <message>
        <source>Count hands</source>
        <translation>统计举手</translation>
    </message>
    <message>
        <source>Have the class vote, discuss and vote again, and enter the number of raised hands each time</source>
        <translation>投票，讨论，再投票：输入举手的人数</translation>
    </message>
</context>
<context>
    <name>Course</name>
    <message>
        <source>the exercise has not recorded its latest events for 30 seconds: try again</source>
        <translation>练习已有 30 秒没有记录下最新的事件，请重试</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Leadership was transferred</source>
        <translation>检测到领导权转移</translation>
    </message>
    <message>
        <source>A key was written</source>
        <translation>检测到写入键的操作</translation>
    </message>
    <message>
        <source>A client deleted a key</source>
        <translation>检测到删除键的操作</translation>
    </message>
    <message>
        <source>The store was compacted</source>
        <translation>检测到压缩操作</translation>
    </message>
    <message>
        <source>A node was defragmented</source>
        <translation>检测到碎片整理操作</translation>
    </message>
    <message>
        <source>A lease was granted</source>
        <translation>检测到创建租约的操作</translation>
    </message>
    <message>
        <source>A lease was renewed</source>
        <translation>检测到续约操作</translation>
    </message>
    <message>
        <source>A lease was revoked</source>
        <translation>检测到撤销租约的操作</translation>
    </message>
    <message>
        <source>An alarm was cleared</source>
        <translation>检测到解除告警的操作</translation>
    </message>
    <message>
        <source>A member was added</source>
        <translation>检测到添加成员的操作</translation>
    </message>
    <message>
        <source>A member was removed</source>
        <translation>检测到移除成员的操作</translation>
    </message>
    <message>
        <source>A learner was promoted</source>
        <translation>检测到提升学习者的操作</translation>
    </message>
    <message>
        <source>A member&apos;s peer URL was changed</source>
        <translation>检测到修改成员 peer URL 的操作</translation>
    </message>
    <message>
        <source>A node was started</source>
        <translation>检测到节点被启动</translation>
    </message>
    <message>
        <source>A node was stopped</source>
        <translation>检测到节点被停止</translation>
    </message>
    <message>
        <source>A node was killed</source>
        <translation>检测到节点被强制终止</translation>
    </message>
    <message>
        <source>A node&apos;s data was deleted</source>
        <translation>检测到节点数据被删除</translation>
    </message>
    <message>
        <source>A node&apos;s data was replaced</source>
        <translation>检测到节点数据被替换</translation>
    </message>
    <message>
        <source>{0}, but this exercise does not allow &quot;{1}&quot;.</source>
        <translation>{0}，而本练习不允许“{1}”。</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; was used, which this exercise does not allow.</source>
        <translation>使用了本练习不允许的“{0}”。</translation>
    </message>
    <message>
        <source>The recording has no seal: it is incomplete, or was not created by &quot;raftariumctl exercise run&quot;.</source>
        <translation>录像缺少校验记录：文件不完整，或者不是由“raftariumctl exercise run”生成的。</translation>
    </message>
    <message>
        <source>The recording cannot be graded: {0}.</source>
        <translation>无法为此录像评分：{0}。</translation>
    </message>
    <message>
        <source>The recording did not start from the cluster and setup that this exercise specifies.</source>
        <translation>录制时的集群配置或准备步骤与本练习不一致。</translation>
    </message>
    <message>
        <source>The recording belongs to the exercise &quot;{0}&quot;, not to &quot;{1}&quot;.</source>
        <translation>此录像属于练习“{0}”，而不是“{1}”。</translation>
    </message>
    <message>
        <source>The recording was created by &quot;exercise try&quot;, not by a student.</source>
        <translation>此录像由“exercise try”生成，不是学生完成的。</translation>
    </message>
    <message>
        <source>{0}&quot; or &quot;{1}</source>
        <translation>{0}”或“{1}</translation>
    </message>
    <message>
        <source>The recording was made by &quot;{0}&quot;, not by &quot;{1}&quot;.</source>
        <translation>此录像的作者是“{0}”，而不是“{1}”。</translation>
    </message>
    <message>
        <source>All goals were reached.</source>
        <translation>所有目标都已达成。</translation>
    </message>
    <message>
        <source>Not reached: {0} {1}</source>
        <translation>未达成：{0}{1}</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; is not a built-in exercise. Specify its file with --exercise.</source>
        <translation>“{0}”不是内置练习。请用 --exercise 指定练习文件。</translation>
    </message>
    <message>
        <source>Reached after {0} s.</source>
        <translation>第 {0} 秒达成。</translation>
    </message>
    <message>
        <source>This did not happen during the attempt.</source>
        <translation>本次练习中没有出现这种情况。</translation>
    </message>
    <message>
        <source>Goal {0} must be reached first.</source>
        <translation>必须先达成目标 {0}。</translation>
    </message>
    <message>
        <source>The recording is valid.</source>
        <translation>录像可以评分。</translation>
    </message>
    <message>
        <source>Same recorded events as {0}</source>
        <translation>录制的事件与 {0} 相同</translation>
    </message>
    <message>
        <source>Other files: </source>
        <translation>其他文件：</translation>
    </message>
    <message>
        <source>This file or folder cannot be read: {0}.</source>
        <translation>无法读取此文件或文件夹：{0}。</translation>
    </message>
    <message>
        <source>The zip archive is damaged or incomplete.</source>
        <translation>zip 压缩包已损坏或不完整。</translation>
    </message>
    <message>
        <source>The zip archive exceeds a limit ({0}). Extract it and grade its contents.</source>
        <translation>zip 压缩包超出限制（{0}）。请先解压再评分。</translation>
    </message>
    <message>
        <source>Symbolic links to folders are not followed. To grade this folder, pass it on the command line.</source>
        <translation>不会进入指向文件夹的链接。如需评分，请在命令行中直接指定它。</translation>
    </message>
    <message>
        <source>Only zip archives can be read. Extract this archive and grade its contents.</source>
        <translation>只能读取 zip 压缩包。请先解压此文件再评分。</translation>
    </message>
    <message>
        <source>The zip archive is encrypted. Extract it and grade its contents.</source>
        <translation>zip 压缩包已加密。请先解压再评分。</translation>
    </message>
    <message>
        <source>The zip archive uses an unsupported compression method. Extract it and grade its contents.</source>
        <translation>zip 压缩包使用了不支持的压缩方式。请先解压再评分。</translation>
    </message>
    <message>
        <source>This folder or archive is empty.</source>
        <translation>此文件夹或压缩包是空的。</translation>
    </message>
    <message>
        <source>This folder or archive contains no recording.</source>
        <translation>此文件夹或压缩包中没有录像。</translation>
    </message>
    <message>
        <source>the cluster or node is unavailable</source>
        <translation>集群或节点暂时不可用</translation>
    </message>
    <message>
        <source>no response arrived in time</source>
        <translation>没有及时收到应答</translation>
    </message>
    <message>
        <source>its target was not found</source>
        <translation>找不到要操作的对象</translation>
    </message>
    <message>
        <source>the store is full</source>
        <translation>存储空间已满</translation>
    </message>
    <message>
        <source>data could not be read or written</source>
        <translation>读写数据时出错</translation>
    </message>
    <message>
        <source>the cluster cannot run it right now</source>
        <translation>集群在当前状态下无法执行这条命令</translation>
    </message>
    <message>
        <source>The cluster did not reach the state that this step needs.</source>
        <translation>集群没有达到这一步需要的状态。</translation>
    </message>
    <message>
        <source>The solution ran, but did not complete the task.</source>
        <translation>示范操作已经执行，但任务没有完成。</translation>
    </message>
    <message>
        <source>This step needs “{0}”, but there is none right now.</source>
        <translation>这一步需要“{0}”，但现在找不到。</translation>
    </message>
    <message>
        <source>The command “{0}” needs a non-negative integer, but got another value.</source>
        <translation>命令“{0}”需要非负整数，得到的却是别的值。</translation>
    </message>
    <message>
        <source>The command “{0}” failed: {1}.</source>
        <translation>命令“{0}”没有成功：{1}。</translation>
    </message>
    <message>
        <source>The command “{0}” should have failed, but it succeeded.</source>
        <translation>命令“{0}”本应失败，却成功了。</translation>
    </message>
    <message>
        <source>None of the answers that the lesson expected matches what happened in the cluster.</source>
        <translation>在课程的预设里，没有一个答案符合集群里发生的情况。</translation>
    </message>
    <message>
        <source>More than one answer to this question matches what happened in the cluster.</source>
        <translation>这道题有不止一个选项符合集群里发生的情况。</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Recorded from real processes with Raftarium. To play the recording, open this file in a browser with JavaScript enabled.</source>
        <translation>由 Raftarium 录自真实运行的进程。要播放录像，请用启用了 JavaScript 的浏览器打开本文件。</translation>
    </message>
    <message>
        <source>Not allowed: </source>
        <translation>不允许：</translation>
    </message>
    <message>
        <source>Your cluster runs until you reach the last goal or press Ctrl-C. Use it from another terminal:</source>
        <translation>集群会一直运行，直到你达成最后一个目标或按下 Ctrl-C。请在另一个终端中操作：</translation>
    </message>
    <message>
        <source>To see hints, run the exercise with --hints.</source>
        <translation>运行练习时加上 --hints 可查看提示。</translation>
    </message>
    <message>
        <source>Submit this file: </source>
        <translation>请提交此文件：</translation>
    </message>
    <message>
        <source>{0} {1}</source>
        <translation>{0}{1}</translation>
    </message>
    <message>
        <source>1st vote: {0}</source>
        <translation>第一轮：{0}</translation>
    </message>
    <message>
        <source>2nd vote: {0}</source>
        <translation>第二轮：{0}</translation>
    </message>
    <message>
        <source>This file is not a Raftarium recording. It is {0}.</source>
        <translation>此文件不是 Raftarium 录像，而是 {0}。</translation>
    </message>
    <message>
        <source>This file is not a Raftarium recording. It is {0}; {1}.</source>
        <translation>此文件不是 Raftarium 录像，而是 {0}；{1}。</translation>
    </message>
    <message>
        <source>A node was frozen</source>
        <translation>检测到节点被冻结</translation>
    </message>
    <message>
        <source>A frozen node was resumed</source>
        <translation>检测到冻结的节点被解冻</translation>
    </message>
    <message>
        <source>The recording shows the puzzle&apos;s own solution, not a student&apos;s moves.</source>
        <translation>这份录制是谜题自带的解法，不是学生自己走的。</translation>
    </message>
    <message>
        <source>The puzzle was solved. Moves: {0}.</source>
        <translation>谜题已解开，共 {0} 步。</translation>
    </message>
    <message>
        <source>Reached in move {0}.</source>
        <translation>在第 {0} 步达成。</translation>
    </message>
    <message>
        <source>{0} messages</source>
        <translation>{0} 条消息</translation>
    </message>
    <message>
        <source>vote request</source>
        <translation>投票请求</translation>
    </message>
    <message>
        <source>append</source>
        <translation>追加请求</translation>
    </message>
    <message>
        <source>1 message</source>
        <translation>1 条消息</translation>
    </message>
    <message>
        <source>{0} at {1}</source>
        <translation>{0}（经由 {1}）</translation>
    </message>
    <message>
        <source>{0} writes {1} = {2} at {3}</source>
        <translation>{0} 向 {3} 写入 {1} = {2}</translation>
    </message>
    <message>
        <source>{0} reads {1} at {2} (serializable)</source>
        <translation>{0} 从 {2} 读取 {1}（可串行化）</translation>
    </message>
    <message>
        <source>{0} reads {1} at {2} (linearizable)</source>
        <translation>{0} 从 {2} 读取 {1}（线性一致）</translation>
    </message>
    <message>
        <source>Kill {0}</source>
        <translation>杀死 {0}</translation>
    </message>
    <message>
        <source>Start {0}</source>
        <translation>启动 {0}</translation>
    </message>
    <message>
        <source>Time out {0}</source>
        <translation>让 {0} 超时</translation>
    </message>
    <message>
        <source>Isolate {0}</source>
        <translation>隔离 {0}</translation>
    </message>
    <message>
        <source>Snapshot and trim {0}’s log</source>
        <translation>生成快照并裁剪 {0} 的日志</translation>
    </message>
    <message>
        <source>Compact the store at {0}</source>
        <translation>压缩存储（经由 {0}）</translation>
    </message>
    <message>
        <source>Deliver {0} → {1}</source>
        <translation>送达 {0} → {1}</translation>
    </message>
    <message>
        <source>Drop {0} → {1}</source>
        <translation>丢弃 {0} → {1}</translation>
    </message>
    <message>
        <source>Partition {0}</source>
        <translation>分区 {0}</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>修复所有链路</translation>
    </message>
    <message>
        <source>Let the lease run out</source>
        <translation>等到租约到期</translation>
    </message>
    <message>
        <source>Answer {0}</source>
        <translation>答案 {0}</translation>
    </message>
    <message>
        <source>Type one move on each line, or one of these commands: moves, hint, undo, restart, quit.</source>
        <translation>每行输入一步操作，或者输入这些命令：moves、hint、undo、restart、quit。</translation>
    </message>
    <message>
        <source>There are no more hints.</source>
        <translation>没有更多提示了。</translation>
    </message>
    <message>
        <source>“{0}” is not a move of this puzzle.</source>
        <translation>这个谜题里没有“{0}”这一步。</translation>
    </message>
    <message>
        <source>The puzzle is solved already.</source>
        <translation>谜题已经解开了。</translation>
    </message>
    <message>
        <source>The game is over. Undo a move, or start over.</source>
        <translation>这一局已经结束。请撤销一步，或者重新开始。</translation>
    </message>
    <message>
        <source>A game can have at most {0} moves. Undo some, or start over.</source>
        <translation>一局最多走 {0} 步。请撤销几步，或者重新开始。</translation>
    </message>
    <message>
        <source>“{0}” is not possible now, because {1}.</source>
        <translation>现在不能走“{0}”：{1}。</translation>
    </message>
    <message>
        <source>{0} is still waiting for a response</source>
        <translation>{0} 还在等待响应</translation>
    </message>
    <message>
        <source>this write has been sent already</source>
        <translation>这次写入已经发送过了</translation>
    </message>
    <message>
        <source>it would change nothing</source>
        <translation>它不会带来任何变化</translation>
    </message>
    <message>
        <source>no open question has this answer</source>
        <translation>当前没有哪个问题有这个答案</translation>
    </message>
    <message>
        <source>no leader has a lease</source>
        <translation>没有哪个领导者持有租约</translation>
    </message>
    <message>
        <source>{0} is down</source>
        <translation>{0} 已宕机</translation>
    </message>
    <message>
        <source>{0} is a leader</source>
        <translation>{0} 是领导者</translation>
    </message>
    <message>
        <source>no message waits on that link</source>
        <translation>那条链路上没有等待的消息</translation>
    </message>
    <message>
        <source>Type “moves” to see what is possible, or “undo” to go back.</source>
        <translation>输入“moves”查看可走的步骤，输入“undo”撤销一步。</translation>
    </message>
    <message>
        <source>puzzles</source>
        <translation>谜题</translation>
    </message>
    <message>
        <source>experiment</source>
        <translation>实验</translation>
    </message>
    <message>
        <source>exercise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>core path, core lesson</source>
        <translation>核心路线，核心课</translation>
    </message>
    <message>
        <source>{0}.</source>
        <translation>{0}。</translation>
    </message>
    <message>
        <source>These nodes follow all of Raft’s rules.</source>
        <translation>这些节点遵守 Raft 的全部规则。</translation>
    </message>
    <message>
        <source>We enable the rule again, and start new nodes.</source>
        <translation>我们恢复这条规则，并启动一批新节点。</translation>
    </message>
    <message>
        <source>The same steps now run with the rule “{0}”.</source>
        <translation>现在开启“{0}”这条规则，重放同样的步骤。</translation>
    </message>
    <message>
        <source>The rule has a cost: {0}</source>
        <translation>这条规则也有代价：{0}</translation>
    </message>
    <message>
        <source>This step cannot happen: {0}.</source>
        <translation>这一步不会发生：{0}。</translation>
    </message>
    <message>
        <source>{0}. {1}.</source>
        <translation>{0}。{1}。</translation>
    </message>
    <message>
        <source>Click “Reset this step” to go on.</source>
        <translation>点击“重置这一步”即可继续。</translation>
    </message>
    <message>
        <source>The rule “{0}” is disabled. {1}</source>
        <translation>这些节点关掉了“{0}”这条规则。{1}</translation>
    </message>
    <message>
        <source>a game can use at most {0} nodes</source>
        <translation>一局最多只能用 {0} 个节点</translation>
    </message>
    <message>
        <source>{0} is not a learner</source>
        <translation>{0} 不是学习者</translation>
    </message>
    <message>
        <source>{0} is the only voter</source>
        <translation>{0} 是唯一的投票成员</translation>
    </message>
    <message>
        <source>{0} is not a member</source>
        <translation>{0} 不是集群成员</translation>
    </message>
    <message>
        <source>{0} is a learner</source>
        <translation>{0} 是学习者</translation>
    </message>
    <message>
        <source>Cut {0} ↔ {1}</source>
        <translation>切断 {0} ↔ {1}</translation>
    </message>
    <message>
        <source>Add a voter</source>
        <translation>添加投票成员</translation>
    </message>
    <message>
        <source>Add a learner</source>
        <translation>添加学习者</translation>
    </message>
    <message>
        <source>Promote {0}</source>
        <translation>提升 {0}</translation>
    </message>
    <message>
        <source>Remove {0}</source>
        <translation>移除 {0}</translation>
    </message>
    <message>
        <source>Raft works just as well without the rule “{0}”.</source>
        <translation>没有“{0}”这条规则，Raft 也照样能正常工作。</translation>
    </message>
    <message>
        <source>the recording is incomplete, because a node has stopped reporting its events</source>
        <translation>录制不完整，因为有节点已停止上报事件</translation>
    </message>
</context>
<context>
    <name>CourseCard</name>
    <message>
        <source>At step %1</source>
        <translation>学到第 %1 步</translation>
    </message>
    <message>
        <source>✓ Done</source>
        <translation>✓ 已完成</translation>
    </message>
</context>
<context>
    <name>CourseDetails</name>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message numerus="yes">
        <source>%n question(s)</source>
        <translation>
            <numerusform>%n 个问题</numerusform>
        </translation>
    </message>
    <message>
        <source>Disabled rule</source>
        <translation>关闭的规则</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1&#xa0;分钟</translation>
    </message>
    <message>
        <source>Runs on a separate cluster of real processes. Your own cluster is restored afterward.</source>
        <translation>在一个由真实进程组成的独立集群上运行，结束后会恢复你自己的集群。</translation>
    </message>
    <message>
        <source>Resume at step %1</source>
        <translation>从第&#xa0;%1&#xa0;步继续</translation>
    </message>
    <message>
        <source>Replay the lesson up to the step where you left off, keeping your answers</source>
        <translation>把课程回放到上次离开的那一步，并保留你的回答</translation>
    </message>
    <message>
        <source>Start experiment</source>
        <translation>开始实验</translation>
    </message>
    <message>
        <source>Start exercise</source>
        <translation>开始练习</translation>
    </message>
    <message>
        <source>Start lesson</source>
        <translation>开始学习</translation>
    </message>
    <message>
        <source>Restart lesson</source>
        <translation>从头开始</translation>
    </message>
    <message>
        <source>Start on real etcd</source>
        <translation>在真正的 etcd 上开始</translation>
    </message>
    <message>
        <source>Run this lesson on the etcd program that is installed on this computer</source>
        <translation>用这台电脑上安装的 etcd 程序运行本课</translation>
    </message>
    <message>
        <source>Start puzzle</source>
        <translation>开始解谜</translation>
    </message>
    <message>
        <source>%1 (optional)</source>
        <translation>%1（选学）</translation>
    </message>
    <message>
        <source>Hide the teacher’s plan</source>
        <translation>收起教案</translation>
    </message>
    <message>
        <source>Show the teacher’s plan</source>
        <translation>查看教案</translation>
    </message>
</context>
<context>
    <name>CourseGrid</name>
    <message>
        <source>Course</source>
        <translation>课程</translation>
    </message>
</context>
<context>
    <name>CourseSection</name>
    <message>
        <source>%1 of %2 done</source>
        <translation>已完成 %1 / %2</translation>
    </message>
</context>
<context>
    <name>CrossChips</name>
    <message>
        <source>Trace</source>
        <translation>追踪</translation>
    </message>
    <message>
        <source>Items linked to the selection</source>
        <translation>与所选内容关联的项目</translation>
    </message>
    <message>
        <source>Trace this write from the client&apos;s request to the watch event</source>
        <translation>追踪这次写入，从客户端请求直到监听事件</translation>
    </message>
</context>
<context>
    <name>DamageBox</name>
    <message>
        <source>Flip a bit in a copy:</source>
        <translation>翻转副本中的一个比特：</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Truncate the copy here</source>
        <translation>从这里截断副本</translation>
    </message>
    <message>
        <source>The copy could not be tested</source>
        <translation>无法测试这份副本</translation>
    </message>
    <message>
        <source>Click a byte to corrupt it in a copy of the WAL and see whether a node can still start.</source>
        <translation>点击一个字节，在副本中改动它，看看节点能否用它启动。</translation>
    </message>
    <message>
        <source>Flip bit %1 of this byte in a copy of the WAL, then start a node from that copy</source>
        <translation>翻转副本中该字节的比特 %1，再用该副本启动节点</translation>
    </message>
    <message>
        <source>Cut off the copy just before this byte to simulate an interrupted write</source>
        <translation>在该字节之前截断副本，模拟写入中断</translation>
    </message>
    <message>
        <source>Starting a node from the copy…</source>
        <translation>正在用这份副本启动一个节点…</translation>
    </message>
    <message>
        <source>The node fails to start from the damaged copy</source>
        <translation>节点无法从损坏副本启动</translation>
    </message>
    <message>
        <source>The node starts after truncating the torn write at the end of the WAL</source>
        <translation>节点截断不完整的末尾后启动了</translation>
    </message>
    <message>
        <source>The node starts without detecting any damage</source>
        <translation>节点启动了，没有检测到损坏</translation>
    </message>
    <message>
        <source>This byte is hidden.</source>
        <translation>此字节已隐藏。</translation>
    </message>
</context>
<context>
    <name>DamageSection</name>
    <message>
        <source>Damage a copy</source>
        <translation>损坏一份副本</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>DeleteKeyDialog</name>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>The key is deleted only if it is unchanged since revision %1. Its history remains readable until the store is compacted.</source>
        <translation>只有在修订版本&#xa0;%1 之后没有变更时才会删除。存储压缩之前，仍可查看它的历史。</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
</context>
<context>
    <name>DiagnosisCard</name>
    <message>
        <source>Diagnosis</source>
        <translation>诊断</translation>
    </message>
    <message>
        <source>Predicted from the files. Nothing was started.</source>
        <translation>根据文件预测，没有启动任何程序。</translation>
    </message>
    <message>
        <source>Hide checks</source>
        <translation>隐藏检查项</translation>
    </message>
    <message>
        <source>Show checks</source>
        <translation>显示检查项</translation>
    </message>
</context>
<context>
    <name>DiagnosisEntry</name>
    <message>
        <source>Location</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>Expected error</source>
        <translation>预期的错误</translation>
    </message>
    <message>
        <source>Failed: %1</source>
        <translation>未通过：%1</translation>
    </message>
    <message>
        <source>Passed: %1</source>
        <translation>已通过：%1</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>未检查：%1</translation>
    </message>
</context>
<context>
    <name>Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>To confirm, type %1:</source>
        <translation>请输入 %1 以确认：</translation>
    </message>
    <message>
        <source>number</source>
        <translation>数量</translation>
    </message>
</context>
<context>
    <name>DiffToolbar</name>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln bytes</source>
        <translation>
            <numerusform>%Ln&#xa0;字节</numerusform>
        </translation>
    </message>
    <message>
        <source>Same value</source>
        <translation>值相同</translation>
    </message>
    <message numerus="yes">
        <source>%Ln changes</source>
        <translation>
            <numerusform>%Ln 处变化</numerusform>
        </translation>
    </message>
    <message>
        <source>Previous change (Shift+F7)</source>
        <translation>上一处变化（Shift+F7）</translation>
    </message>
    <message>
        <source>Next change (F7)</source>
        <translation>下一处变化（F7）</translation>
    </message>
    <message>
        <source>Diff options</source>
        <translation>比较选项</translation>
    </message>
    <message>
        <source>Compare with previous</source>
        <translation>与上一版本比较</translation>
    </message>
    <message>
        <source>List changes by path</source>
        <translation>按路径列出变化</translation>
    </message>
    <message>
        <source>Expand all folds</source>
        <translation>展开全部折叠</translation>
    </message>
    <message>
        <source>Copy the value</source>
        <translation>复制值</translation>
    </message>
    <message>
        <source>Show as escaped text</source>
        <translation>显示为转义文本</translation>
    </message>
</context>
<context>
    <name>DiskGroup</name>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>select a node</source>
        <translation>请选择节点</translation>
    </message>
    <message>
        <source>+%1 ms</source>
        <translation>+%1&#xa0;毫秒</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;毫秒</translation>
    </message>
    <message>
        <source>%1’s disk</source>
        <translation>%1 的磁盘</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>卡住了</translation>
    </message>
    <message>
        <source>Extra fsync delay</source>
        <translation>fsync 额外延迟</translation>
    </message>
    <message>
        <source>Fail next fsync</source>
        <translation>让下一次 fsync 失败</translation>
    </message>
    <message>
        <source>next fsync fails</source>
        <translation>下次 fsync 失败</translation>
    </message>
    <message>
        <source>The node will exit because it can no longer guarantee durability</source>
        <translation>节点会退出，因为它无法再保证持久性</translation>
    </message>
    <message>
        <source>Disk faults need a local Raftarium node.</source>
        <translation>只有本地的 Raftarium 节点支持磁盘故障。</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>mixed</source>
        <translation>各不相同</translation>
    </message>
    <message>
        <source>All disks</source>
        <translation>所有磁盘</translation>
    </message>
    <message>
        <source>One disk</source>
        <translation>单个磁盘</translation>
    </message>
</context>
<context>
    <name>DiskView</name>
    <message>
        <source>not recorded</source>
        <translation>未记录</translation>
    </message>
    <message>
        <source>fsync running for %1 s</source>
        <translation>fsync 已进行 %1 秒</translation>
    </message>
    <message>
        <source>fsync: %1 s</source>
        <translation>fsync：%1 秒</translation>
    </message>
    <message>
        <source>The disk is stalled</source>
        <translation>磁盘卡住了</translation>
    </message>
    <message>
        <source>stalled</source>
        <translation>卡住</translation>
    </message>
    <message>
        <source>Slow disk: +%1 ms</source>
        <translation>慢磁盘：+%1 毫秒</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>慢磁盘</translation>
    </message>
    <message>
        <source>durable %1</source>
        <translation>已落盘 %1</translation>
    </message>
    <message>
        <source>The log of %1 ends at index %2. It is durable up to %3 and committed up to %4.</source>
        <translation>%1 的日志到索引 %2 为止，已落盘到 %3，已提交到 %4。</translation>
    </message>
    <message>
        <source>A restart would replay the WAL from index %1 to %2.</source>
        <translation>重启时将重放 WAL 中索引 %1 到 %2 的条目。</translation>
    </message>
    <message>
        <source>No node has reported yet.</source>
        <translation>还没有节点上报状态。</translation>
    </message>
    <message>
        <source>Start a cluster to see its WAL.</source>
        <translation>启动集群即可查看它的 WAL。</translation>
    </message>
    <message>
        <source>%1 has not reported its log.</source>
        <translation>%1 尚未上报日志。</translation>
    </message>
    <message>
        <source>Start the node to see its WAL.</source>
        <translation>启动该节点即可查看它的 WAL。</translation>
    </message>
    <message>
        <source>Select another node to see a WAL.</source>
        <translation>请选择其他节点来查看 WAL。</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>last fsync: %1 ms</source>
        <translation>上次 fsync：%1 毫秒</translation>
    </message>
    <message>
        <source>compacted</source>
        <translation>已压缩</translation>
    </message>
    <message>
        <source>Commit: %1</source>
        <translation>提交：%1</translation>
    </message>
    <message>
        <source>data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 字节</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>node ID</source>
        <translation>节点 ID</translation>
    </message>
    <message>
        <source>cluster ID</source>
        <translation>集群 ID</translation>
    </message>
    <message>
        <source>The remaining bytes were not recorded.</source>
        <translation>其余字节未记录。</translation>
    </message>
    <message>
        <source>length</source>
        <translation>长度</translation>
    </message>
    <message>
        <source>CRC</source>
        <translation>CRC 校验</translation>
    </message>
    <message>
        <source>CRC mismatch</source>
        <translation>CRC 不匹配</translation>
    </message>
    <message>
        <source>pad</source>
        <translation>填充</translation>
    </message>
    <message>
        <source>Inside the record of entry %1</source>
        <translation>条目 %1 的记录内部</translation>
    </message>
    <message>
        <source>Inside a HardState record</source>
        <translation>HardState 记录内部</translation>
    </message>
    <message>
        <source>Inside a snapshot record</source>
        <translation>快照记录内部</translation>
    </message>
    <message>
        <source>Inside a segment header</source>
        <translation>段文件头内部</translation>
    </message>
    <message>
        <source>This entry has not been written yet.</source>
        <translation>这个条目尚未写入。</translation>
    </message>
    <message>
        <source>This record’s bytes were not recorded.</source>
        <translation>没有采集到这条记录的字节。</translation>
    </message>
    <message>
        <source>Bold bytes carry values. The CRC, a varint, covers the data and continues from the previous record.</source>
        <translation>粗体字节是字段的值。CRC 按 varint 编码，校验数据部分，并接着上一条记录的 CRC 计算。</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Entry %1: %2</source>
        <translation>条目 %1：%2</translation>
    </message>
    <message>
        <source>Log entry</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>Append to the WAL</source>
        <translation>追加到 WAL</translation>
    </message>
    <message>
        <source>No snapshot yet</source>
        <translation>还没有快照</translation>
    </message>
    <message>
        <source>Snapshot file of %1</source>
        <translation>%1 的快照文件</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引 %1</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>the keys are in the backend</source>
        <translation>键保存在后端</translation>
    </message>
    <message>
        <source>Log of %1 in memory</source>
        <translation>%1 内存中的日志</translation>
    </message>
    <message>
        <source>compacted: %1</source>
        <translation>已压缩：%1</translation>
    </message>
    <message>
        <source>no entries</source>
        <translation>没有条目</translation>
    </message>
    <message>
        <source>entries %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>Sending snapshot %1 failed</source>
        <translation>快照 %1 发送失败</translation>
    </message>
    <message>
        <source>Sending snapshot %1</source>
        <translation>正在发送快照 %1</translation>
    </message>
    <message>
        <source>Snapshot %1 installed</source>
        <translation>快照 %1 已安装</translation>
    </message>
    <message>
        <source>Snapshot %1 received</source>
        <translation>已收到快照 %1</translation>
    </message>
    <message>
        <source>Revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>saving</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>in batches</source>
        <translation>分批进行</translation>
    </message>
    <message>
        <source>Backend on disk</source>
        <translation>磁盘上的后端</translation>
    </message>
    <message>
        <source>Backend</source>
        <translation>后端</translation>
    </message>
    <message>
        <source>lags behind the WAL</source>
        <translation>落后于 WAL</translation>
    </message>
    <message>
        <source>consistent index</source>
        <translation>一致性索引</translation>
    </message>
    <message>
        <source>Store in the process</source>
        <translation>进程中的存储</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>lost with the process</source>
        <translation>随进程一起丢失</translation>
    </message>
    <message>
        <source>applied index</source>
        <translation>已应用索引</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Last restart</source>
        <translation>上次重启</translation>
    </message>
    <message>
        <source>On restart</source>
        <translation>重启时</translation>
    </message>
    <message>
        <source>fsync boundary</source>
        <translation>fsync 边界</translation>
    </message>
    <message>
        <source>fsync</source>
        <translation>落盘点</translation>
    </message>
    <message>
        <source>fsync has made every record before this line durable.</source>
        <translation>fsync 已使这条线之前的所有记录落盘。</translation>
    </message>
    <message>
        <source>only entries were recorded</source>
        <translation>只记录了条目</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>Entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>commit %1</source>
        <translation>提交 %1</translation>
    </message>
    <message>
        <source>term %1, vote %2</source>
        <translation>任期 %1，投给 %2</translation>
    </message>
    <message>
        <source>Segment</source>
        <translation>段文件</translation>
    </message>
    <message>
        <source>header</source>
        <translation>文件头</translation>
    </message>
    <message>
        <source>The term, vote and commit index that %1 restores on restart</source>
        <translation>%1 重启时恢复的任期、选票和提交索引</translation>
    </message>
    <message>
        <source>A restart reads the WAL from this snapshot record. The keys are in the backend.</source>
        <translation>重启时从这条快照记录开始读取 WAL。键保存在后端。</translation>
    </message>
    <message>
        <source>A record that starts a WAL segment</source>
        <translation>WAL 段文件开头的记录</translation>
    </message>
    <message>
        <source>%1 bytes at offset 0x%2 of segment %3</source>
        <translation>%1 字节，位于段文件 %3 的偏移 0x%2 处</translation>
    </message>
    <message>
        <source>Show these records</source>
        <translation>展开这些记录</translation>
    </message>
    <message>
        <source>Fold these records</source>
        <translation>折叠这些记录</translation>
    </message>
    <message>
        <source>The backend already has these entries, so they aren’t applied again.</source>
        <translation>后端已经包含这些条目，所以不会再次应用。</translation>
    </message>
    <message>
        <source>These entries are after the consistent index, and the last HardState says that they are committed.</source>
        <translation>这些条目在一致性索引之后，而且最后一条 HardState 表明它们已提交。</translation>
    </message>
    <message>
        <source>The last HardState doesn’t cover these entries, so they wait for a leader to commit or overwrite them.</source>
        <translation>最后一条 HardState 的提交索引还没到这些条目，所以它们要等领导者来提交或覆盖。</translation>
    </message>
    <message>
        <source>These entries are not in this node’s WAL. Another node may have a copy.</source>
        <translation>这些条目不在此节点的 WAL 中。其他节点可能有副本。</translation>
    </message>
    <message>
        <source>Later records replace these entries.</source>
        <translation>后面的记录取代了这些条目。</translation>
    </message>
    <message>
        <source>WAL on disk</source>
        <translation>磁盘上的 WAL</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>survives kill -9 and a power failure</source>
        <translation>kill -9 和断电都不会丢失</translation>
    </message>
    <message>
        <source>In the page cache</source>
        <translation>页缓存中</translation>
    </message>
    <message>
        <source>page cache</source>
        <translation>页缓存</translation>
    </message>
    <message>
        <source>survives kill -9, not a power failure</source>
        <translation>kill -9 不会丢失，断电会丢失</translation>
    </message>
    <message>
        <source>In the process</source>
        <translation>进程中</translation>
    </message>
    <message>
        <source>in process</source>
        <translation>进程中</translation>
    </message>
    <message>
        <source>survives neither</source>
        <translation>两种情况都会丢失</translation>
    </message>
    <message>
        <source>volatile</source>
        <translation>易失</translation>
    </message>
    <message>
        <source>Not yet synced</source>
        <translation>尚未落盘</translation>
    </message>
    <message>
        <source>not synced</source>
        <translation>未落盘</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>replayed</source>
        <translation>重放</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>保留</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>被覆盖</translation>
    </message>
    <message>
        <source>%1 is “%2”, %3 is “%4”</source>
        <translation>%1 是“%2”，%3 是“%4”</translation>
    </message>
    <message>
        <source>%1, %2 bytes</source>
        <translation>%1，%2 字节</translation>
    </message>
    <message>
        <source>always survives</source>
        <translation>不会丢失</translation>
    </message>
    <message>
        <source>survives only kill -9</source>
        <translation>断电会丢失</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>Log of %1 when it stopped</source>
        <translation>%1 停止时的日志</translation>
    </message>
    <message>
        <source>has caught up with the WAL</source>
        <translation>已跟上 WAL</translation>
    </message>
    <message>
        <source>no unsaved changes</source>
        <translation>没有未保存的变更</translation>
    </message>
    <message>
        <source>in memory only</source>
        <translation>只在内存中</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 已删除</translation>
    </message>
    <message>
        <source>Commit index: %1</source>
        <translation>提交索引：%1</translation>
    </message>
    <message>
        <source>%1 is a remote member, so its WAL cannot be read from here.</source>
        <translation>%1 是远程成员，因此无法从本机读取它的 WAL。</translation>
    </message>
    <message>
        <source>The WAL of %1 has not been read, so its disk is unknown.</source>
        <translation>尚未读到 %1 的 WAL，因此它的磁盘状态未知。</translation>
    </message>
    <message>
        <source>This is read from the WAL. etcd does not report its backend or its fsync times.</source>
        <translation>以上内容读自 WAL。etcd 不报告后端存储的状态和 fsync 耗时。</translation>
    </message>
    <message>
        <source>etcd does not report its backend.</source>
        <translation>etcd 不报告后端存储的状态。</translation>
    </message>
    <message>
        <source>kept, waits for a leader</source>
        <translation>保留，等待领导者</translation>
    </message>
</context>
<context>
    <name>Effect</name>
    <message>
        <source>an unknown value</source>
        <translation>未知的值</translation>
    </message>
    <message>
        <source>set to {0}</source>
        <translation>设为 {0}</translation>
    </message>
    <message>
        <source>created as {0}</source>
        <translation>新建，值为 {0}</translation>
    </message>
    <message>
        <source>changed from {0} to {1}</source>
        <translation>从 {0} 改为 {1}</translation>
    </message>
    <message>
        <source>deleted, was {0}</source>
        <translation>已删除，原为 {0}</translation>
    </message>
    <message>
        <source>possibly {0}</source>
        <translation>{0}（不确定）</translation>
    </message>
    <message>
        <source>It only reads, so it changes no keys.</source>
        <translation>它只是读取，不改变任何键。</translation>
    </message>
    <message>
        <source>It discards old versions of all keys. Current values stay as they are.</source>
        <translation>它丢弃所有键的旧版本。当前的值保持不变。</translation>
    </message>
    <message>
        <source>It creates a lease, and changes no keys. Later puts can attach keys to it.</source>
        <translation>它创建一个租约，不改变任何键。之后的写入可以把键绑定到这个租约。</translation>
    </message>
    <message>
        <source>It saves the remaining time of leases, and changes no keys.</source>
        <translation>它保存租约的剩余时间，不改变任何键。</translation>
    </message>
    <message>
        <source>It raises, disarms or lists alarms, and changes no keys.</source>
        <translation>它触发、解除或列出告警，不改变任何键。</translation>
    </message>
    <message>
        <source>It concerns only users, roles and logins, so it changes no keys.</source>
        <translation>它只涉及用户、角色和登录，不改变任何键。</translation>
    </message>
    <message>
        <source>It changes the cluster’s membership, and no keys.</source>
        <translation>它改变集群的成员配置，不改变任何键。</translation>
    </message>
    <message>
        <source>It records a member’s name and client URLs, and changes no keys.</source>
        <translation>它记录成员的名称和客户端 URL，不改变任何键。</translation>
    </message>
    <message>
        <source>It records the version of etcd that the cluster uses, and changes no keys.</source>
        <translation>它记录集群使用的 etcd 版本，不改变任何键。</translation>
    </message>
    <message>
        <source>It belongs to etcd’s old v2 API, so it changes no v3 keys.</source>
        <translation>它属于 etcd 旧的 v2 API，不改变任何 v3 键。</translation>
    </message>
    <message>
        <source>Its request cannot be decoded, so its effect is unknown.</source>
        <translation>无法解码其中的请求，所以效果未知。</translation>
    </message>
    <message>
        <source>No key matches, so it deletes nothing and creates no revision.</source>
        <translation>没有匹配的键，所以它什么也不删除，也不产生修订版本。</translation>
    </message>
    <message>
        <source>The lease has no keys, so revoking it creates no revision.</source>
        <translation>这个租约上没有键，所以撤销它不产生修订版本。</translation>
    </message>
    <message>
        <source>It changes no keys, so it creates no revision.</source>
        <translation>它不改变任何键，所以不产生修订版本。</translation>
    </message>
    <message>
        <source>The files do not show whether it changes any keys.</source>
        <translation>从文件中看不出它是否改变了键。</translation>
    </message>
    <message>
        <source>It changes no keys. The files do not show whether it was rejected.</source>
        <translation>它不改变任何键。从文件中看不出它是否被拒绝。</translation>
    </message>
    <message>
        <source>It creates a revision, but the files do not show which one.</source>
        <translation>它产生一个修订版本，但从文件中看不出是哪一个。</translation>
    </message>
    <message>
        <source>It creates revision {0}.</source>
        <translation>它产生修订版本 {0}。</translation>
    </message>
    <message>
        <source>It creates one of the revisions {0} to {1}.</source>
        <translation>它产生修订版本 {0} 到 {1} 中的一个。</translation>
    </message>
    <message>
        <source>The lease expired or was revoked, which deletes its keys. {0}</source>
        <translation>租约已过期或被撤销，它的键随之删除。{0}</translation>
    </message>
    <message>
        <source>It changes nothing, because every node rejects it with “{0}”. etcd logs a request first, and checks it only when it is applied.</source>
        <translation>它不产生任何改变，因为每个节点都以“{0}”拒绝了它。etcd 先把请求写入日志，到应用时才检查。</translation>
    </message>
    <message>
        <source>Its effect is unknown.</source>
        <translation>它的效果未知。</translation>
    </message>
    <message>
        <source>All comparisons hold, so the success branch runs. {0}</source>
        <translation>所有比较都成立，所以执行 success 分支。{0}</translation>
    </message>
    <message>
        <source>Not all comparisons hold, so the failure branch runs. {0}</source>
        <translation>比较没有全部成立，所以执行 failure 分支。{0}</translation>
    </message>
    <message>
        <source>written again as {0}</source>
        <translation>再次写入 {0}</translation>
    </message>
    <message>
        <source>{0}, on lease {1}</source>
        <translation>{0}，绑定租约 {1}</translation>
    </message>
    <message>
        <source>{0}, and detached from its lease</source>
        <translation>{0}，并与原租约解除绑定</translation>
    </message>
    <message>
        <source>It changes nothing, because every node rejects it. The files do not show why.</source>
        <translation>它不产生任何改变，因为每个节点都拒绝了它。从文件中看不出原因。</translation>
    </message>
    <message>
        <source>The files do not show whether it was rejected. If not: {0}</source>
        <translation>从文件中看不出它是否被拒绝。如果没有被拒绝：{0}</translation>
    </message>
    <message>
        <source>changed: {0}</source>
        <translation>已修改：{0}</translation>
    </message>
    <message>
        <source>{0} for all keys in the range</source>
        <translation>范围内所有键的 {0}</translation>
    </message>
    <message>
        <source>the files do not show whether {0}</source>
        <translation>文件无法确定 {0} 是否成立</translation>
    </message>
    <message>
        <source>true</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>false</source>
        <translation>不成立</translation>
    </message>
    <message>
        <source>{0} is {1}: the key did not exist</source>
        <translation>{0} {1}：当时键不存在</translation>
    </message>
    <message>
        <source>{0} is {1}</source>
        <translation>{0} {1}</translation>
    </message>
    <message>
        <source>{0} is {1}: it was {2}</source>
        <translation>{0} {1}：当时是 {2}</translation>
    </message>
    <message>
        <source>It changes no keys. A new leader appends an empty entry, because committing an entry of its own term also commits all earlier ones. A leader also leaves one in place of a membership change that arrives while another is pending.</source>
        <translation>它不改变任何键。新领导者会追加一个空条目，因为提交本任期的条目时，之前的所有条目也会随之提交。如果上一次成员变更尚未完成，领导者也会用空条目代替新的成员变更。</translation>
    </message>
    <message>
        <source>{1} revoked the lease, which deletes its keys. {0}</source>
        <translation>{1} 撤销了租约，它的键随之删除。{0}</translation>
    </message>
</context>
<context>
    <name>EngineRows</name>
    <message>
        <source>Engine</source>
        <translation>引擎</translation>
    </message>
    <message>
        <source>Mixed</source>
        <translation>混合</translation>
    </message>
    <message>
        <source>etcd nodes</source>
        <translation>etcd 节点数</translation>
    </message>
    <message>
        <source>etcd program</source>
        <translation>etcd 程序</translation>
    </message>
    <message>
        <source>etcd on the PATH</source>
        <translation>PATH 中的 etcd</translation>
    </message>
    <message>
        <source>Found etcd %1</source>
        <translation>已找到 etcd %1</translation>
    </message>
</context>
<context>
    <name>EntryDetail</name>
    <message>
        <source>Entry %1, term %2</source>
        <translation>条目&#xa0;%1，任期&#xa0;%2</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1&#xa0;字节</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Show what caused this entry in the event feed</source>
        <translation>在“发生了什么”中逐层列出它的原因</translation>
    </message>
</context>
<context>
    <name>Envelopes</name>
    <message>
        <source>The record’s nested envelopes</source>
        <translation>记录的各层封装</translation>
    </message>
</context>
<context>
    <name>ErrorBox</name>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
</context>
<context>
    <name>ExaminationStatus</name>
    <message>
        <source>Examining the data directories</source>
        <translation>正在分析数据目录</translation>
    </message>
    <message>
        <source>The examination was canceled</source>
        <translation>分析已取消</translation>
    </message>
    <message>
        <source>Cannot examine the data directories</source>
        <translation>无法分析数据目录</translation>
    </message>
    <message>
        <source>No data directories are open</source>
        <translation>没有打开数据目录</translation>
    </message>
    <message>
        <source>Nothing is started, and no file is changed.</source>
        <translation>不会启动任何进程，也不会修改任何文件。</translation>
    </message>
    <message>
        <source>Reading each member’s database and WAL…</source>
        <translation>正在读取各成员的数据库和 WAL…</translation>
    </message>
    <message>
        <source>Examine again</source>
        <translation>重新分析</translation>
    </message>
</context>
<context>
    <name>Exercises</name>
    <message>
        <source>Preparing a cluster for this exercise</source>
        <translation>正在为本练习准备集群</translation>
    </message>
    <message>
        <source>Your attempt is recorded in this file. Choose another name.</source>
        <translation>本次练习就录制在此文件中。请换一个文件名。</translation>
    </message>
    <message>
        <source>This file looks like a submission. Choose another name.</source>
        <translation>此文件可能是学生提交的作业。请换一个文件名。</translation>
    </message>
    <message>
        <source>Preparing a cluster for this puzzle</source>
        <translation>正在为这道谜题准备集群</translation>
    </message>
    <message>
        <source>Your attempt was kept, and you can still submit it.</source>
        <translation>本次练习已保存，之后仍可提交。</translation>
    </message>
</context>
<context>
    <name>ExplanationPane</name>
    <message>
        <source>What this entry did</source>
        <translation>这个条目做了什么</translation>
    </message>
    <message>
        <source>Show this key’s history</source>
        <translation>查看这个键的历史</translation>
    </message>
    <message>
        <source>Show more (%L1 left)</source>
        <translation>显示更多（还有 %L1 个）</translation>
    </message>
    <message>
        <source>%L1 more are listed under Changes in the Keys workspace.</source>
        <translation>其余 %L1 个可在“键”工作区的“变更”中查看。</translation>
    </message>
    <message>
        <source>Go to record %1</source>
        <translation>转到记录 %1</translation>
    </message>
    <message>
        <source>Show that moment on the stage</source>
        <translation>在舞台上查看那一刻</translation>
    </message>
</context>
<context>
    <name>Export</name>
    <message>
        <source>ffmpeg could not create {0}: {1}</source>
        <translation>ffmpeg 无法生成 {0}：{1}</translation>
    </message>
    <message>
        <source>could not create {0}: {1}</source>
        <translation>无法生成 {0}：{1}</translation>
    </message>
    <message>
        <source>Cannot write {0}. Check that the folder exists.</source>
        <translation>无法写入 {0}。请检查文件夹是否存在。</translation>
    </message>
    <message>
        <source>This video format requires ffmpeg, which is not installed. Use a file name ending in .webp to export an animation that plays in browsers and slides.</source>
        <translation>这种视频格式需要 ffmpeg，但它没有安装。使用以 .webp 结尾的名称可生成动图，能在浏览器和幻灯片中播放。</translation>
    </message>
    <message>
        <source>The folder {0} is not empty. Choose another name.</source>
        <translation>文件夹 {0} 不为空。请换一个名称。</translation>
    </message>
</context>
<context>
    <name>ExportCommands</name>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Export handout…</source>
        <translation>导出课堂讲义…</translation>
    </message>
    <message>
        <source>save film open page handout hand-out</source>
        <translation>保存 录像 打开 网页 讲义 save film open page</translation>
    </message>
    <message>
        <source>Screenshot (PNG)…</source>
        <translation>截图（PNG）…</translation>
    </message>
    <message>
        <source>Vector image (SVG)…</source>
        <translation>矢量图（SVG）…</translation>
    </message>
    <message>
        <source>Video…</source>
        <translation>视频…</translation>
    </message>
    <message>
        <source>save film video</source>
        <translation>保存 录像 视频 save film video</translation>
    </message>
    <message>
        <source>Recording…</source>
        <translation>录像…</translation>
    </message>
    <message>
        <source>save film open replay</source>
        <translation>保存 录像 打开 回放 save film open replay</translation>
    </message>
</context>
<context>
    <name>ExportDialog</name>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Saved.</source>
        <translation>已保存。</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Save screenshot</source>
        <translation>保存截图</translation>
    </message>
    <message>
        <source>Save as a vector image</source>
        <translation>保存为矢量图</translation>
    </message>
    <message>
        <source>Export video</source>
        <translation>导出视频</translation>
    </message>
    <message>
        <source>Export handout</source>
        <translation>导出课堂讲义</translation>
    </message>
    <message>
        <source>Save recording</source>
        <translation>保存录像</translation>
    </message>
    <message>
        <source>Saving: %1%</source>
        <translation>正在保存：%1%</translation>
    </message>
    <message>
        <source>Include the caption</source>
        <translation>包含字幕</translation>
    </message>
    <message>
        <source>Include values</source>
        <translation>包含值</translation>
    </message>
    <message>
        <source>Anyone who has the file can read the values in the store.</source>
        <translation>拿到文件的人可以读到写入存储的内容。</translation>
    </message>
    <message>
        <source>The video starts at the playhead. Use .mp4 or .webm for a video, .webp for an animation that plays in browsers and slides, or no extension for a folder of images.</source>
        <translation>视频从播放头处开始。.mp4 或 .webm 生成视频，.webp 生成可在浏览器和幻灯片中播放的动图，没有扩展名则生成图片文件夹。</translation>
    </message>
    <message>
        <source>The video starts at the playhead. Use .webp for an animation that plays in browsers and slides, or no extension for a folder of images. Install ffmpeg to export .mp4.</source>
        <translation>视频从播放头处开始。.webp 生成可在浏览器和幻灯片中播放的动图，没有扩展名则生成图片文件夹。安装 ffmpeg 后可以导出 .mp4。</translation>
    </message>
    <message>
        <source>An SVG image stays sharp at any size, and you can edit its text.</source>
        <translation>SVG 文件放大后依然清晰，其中的文字也可以修改。</translation>
    </message>
    <message>
        <source>Creates a folder containing a web page that replays the session, captioned screenshots of the key moments, the answers, and the recording.</source>
        <translation>创建一个文件夹，其中有可在任何浏览器中回放本次会话的网页、关键时刻带字幕的截图、答案和录像。</translation>
    </message>
    <message>
        <source>Saves everything that happened in this session. You can open the recording later with --replay.</source>
        <translation>保存本次会话的全部过程。以后可以用 --replay 打开录像。</translation>
    </message>
    <message>
        <source>The file contains key names and value sizes, but not the values themselves.</source>
        <translation>文件包含键名和值的大小，但不含值本身。</translation>
    </message>
    <message>
        <source>JSON for import</source>
        <translation>JSON（用于导入）</translation>
    </message>
    <message>
        <source>YAML for kubectl apply</source>
        <translation>YAML（用于 kubectl apply）</translation>
    </message>
    <message>
        <source>Include objects that a controller owns</source>
        <translation>包含归控制器所有的对象</translation>
    </message>
    <message>
        <source>Cluster time (seconds)</source>
        <translation>集群时间（秒）</translation>
    </message>
    <message>
        <source>Scale (1 = window)</source>
        <translation>倍率（1 = 窗口）</translation>
    </message>
    <message>
        <source>Export keys</source>
        <translation>导出键</translation>
    </message>
    <message>
        <source>Exports each key’s value at A, or else its last known value.</source>
        <translation>导出每个键在 A 处的值；如果未知，则导出最后已知的值。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Replace the file</source>
        <translation>替换文件</translation>
    </message>
    <message>
        <source>This file already exists.</source>
        <translation>这个文件已经存在。</translation>
    </message>
    <message>
        <source>Save anyway</source>
        <translation>仍然保存</translation>
    </message>
</context>
<context>
    <name>ExportResult</name>
    <message>
        <source>The export failed</source>
        <translation>导出失败</translation>
    </message>
    <message>
        <source>The export was saved</source>
        <translation>导出完成</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Open folder</source>
        <translation>打开文件夹</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>FactSources</name>
    <message>
        <source>Where these facts come from</source>
        <translation>信息来源</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>role and term</source>
        <translation>角色和任期</translation>
    </message>
    <message>
        <source>current vote</source>
        <translation>本任期的投票</translation>
    </message>
    <message>
        <source>log entries</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>index on disk</source>
        <translation>已落盘索引</translation>
    </message>
    <message>
        <source>commit index</source>
        <translation>提交索引</translation>
    </message>
    <message>
        <source>applied index and revision</source>
        <translation>已应用索引和修订版本</translation>
    </message>
    <message>
        <source>follower progress</source>
        <translation>跟随者进度</translation>
    </message>
    <message>
        <source>key changes</source>
        <translation>键的变更</translation>
    </message>
    <message>
        <source>heartbeat and election timeout</source>
        <translation>心跳间隔和选举超时</translation>
    </message>
    <message>
        <source>Raft messages</source>
        <translation>Raft 消息</translation>
    </message>
    <message>
        <source>WAL on disk</source>
        <translation>磁盘上的 WAL</translation>
    </message>
    <message>
        <source>Status polling</source>
        <translation>Status 轮询</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Startup flags</source>
        <translation>启动参数</translation>
    </message>
    <message>
        <source>Telemetry</source>
        <translation>遥测数据</translation>
    </message>
    <message>
        <source>everything, reported by the node itself</source>
        <translation>全部信息都由节点自己报告</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>Joins the items of a list.</extracomment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>The election timer and the Raft rules are hidden because etcd does not expose them.</source>
        <translation>etcd 不公开选举计时器和 Raft 规则，因此不显示它们。</translation>
    </message>
    <message>
        <source>The log, messages, election timer and Raft rules are hidden because a client cannot see them.</source>
        <translation>客户端看不到日志、消息、选举计时器和 Raft 规则，因此不显示它们。</translation>
    </message>
</context>
<context>
    <name>Fate</name>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>Overwritten by a later leader.</source>
        <translation>已被后来的领导者覆盖。</translation>
    </message>
    <message>
        <source>Overwritten here, but another node’s copy is committed.</source>
        <translation>在本节点已被覆盖，但其他节点上的副本已提交。</translation>
    </message>
    <message>
        <source>Overwritten here. Nothing is committed in its place yet.</source>
        <translation>在本节点已被覆盖。这个位置上还没有条目被提交。</translation>
    </message>
    <message>
        <source>Written again later.</source>
        <translation>后来又写入了一次。</translation>
    </message>
    <message>
        <source>This WAL does not show whether it was committed.</source>
        <translation>从这份 WAL 看不出它是否已提交。</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>Lost: the cluster has committed a log without it</source>
        <translation>已丢失：集群提交的日志中没有它</translation>
    </message>
    <message>
        <source>Overwritten: the cluster has committed a log without it</source>
        <translation>已被覆盖：集群提交的日志中没有它</translation>
    </message>
    <message>
        <source>Not committed on any node yet</source>
        <translation>尚未在任何节点上提交</translation>
    </message>
</context>
<context>
    <name>Feed</name>
    <message>
        <source>{0} is removed from the cluster; the voters are still {1}, so the quorum is {2}</source>
        <translation>{0} 被移出集群；投票成员仍是 {1}，多数派为 {2} 个</translation>
    </message>
    <message>
        <source>Manual action completed: {0}</source>
        <translation>手动操作已完成：{0}</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>Nothing yet.</source>
        <translation>还没有任何事件。</translation>
    </message>
    <message numerus="yes">
        <source>%1  (%n times)</source>
        <translation>
            <numerusform>%1（%n&#xa0;次）</numerusform>
        </translation>
    </message>
    <message>
        <source>request {0}</source>
        <translation>请求 {0}</translation>
    </message>
    <message>
        <source>{0} starts an election for term {1}: {2}</source>
        <translation>{0} 发起任期&#xa0;{1} 的选举：{2}</translation>
    </message>
    <message>
        <source>{0} follows {1} in term {2}</source>
        <translation>{0} 在任期&#xa0;{2} 跟随 {1}</translation>
    </message>
    <message>
        <source>{0} learns of term {1} from {2}</source>
        <translation>{0} 从 {2} 得知任期&#xa0;{1}</translation>
    </message>
    <message>
        <source>{0} moves to term {1}</source>
        <translation>{0} 进入任期&#xa0;{1}</translation>
    </message>
    <message>
        <source>{0} waited {1} ms for its disk</source>
        <translation>{0} 等待磁盘 {1}&#xa0;毫秒</translation>
    </message>
    <message>
        <source>{0} took a snapshot at entry {1}</source>
        <translation>{0} 在条目&#xa0;{1}&#xa0;处创建了快照</translation>
    </message>
    <message>
        <source>{0} starts</source>
        <translation>{0} 启动</translation>
    </message>
    <message>
        <source>{0} is stopping</source>
        <translation>{0} 正在停止</translation>
    </message>
    <message>
        <source>{0} was removed from the cluster</source>
        <translation>{0} 已移出集群</translation>
    </message>
    <message>
        <source>Messages from {0} to {1} are held</source>
        <translation>从 {0} 到 {1} 的消息会被暂扣</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} to {1} is held</source>
        <translation>{0} 发给 {1} 的“{2}”被暂扣</translation>
    </message>
    <message>
        <source>Lease {0} is granted for {1} s</source>
        <translation>授予租约 {0}，时长 {1}&#xa0;秒</translation>
    </message>
    <message>
        <source>Compaction: revisions before {0} will be removed</source>
        <translation>压缩：修订版本&#xa0;{0} 之前的历史将被删除</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开启</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>{0} is killed</source>
        <translation>{0} 被杀死</translation>
    </message>
    <message>
        <source>{0} is stopped</source>
        <translation>{0} 已停止</translation>
    </message>
    <message>
        <source>All messages are held</source>
        <translation>所有消息都会被暂扣</translation>
    </message>
    <message numerus="yes">
        <source>hide %n routine events</source>
        <translation>
            <numerusform>折叠 %n&#xa0;条次要事件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n routine events hidden</source>
        <translation>
            <numerusform>已折叠 %n&#xa0;条次要事件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1  (and %n similar events)</source>
        <translation>
            <numerusform>%1（还有&#xa0;%n&#xa0;条类似的）</numerusform>
        </translation>
    </message>
    <message>
        <source>{0} (compare failed)</source>
        <translation>{0}（比较失败）</translation>
    </message>
    <message>
        <source>{0} starts an election for term {1} after {2} ms without hearing from a leader</source>
        <translation>{0} 发起任期 {1} 的选举：{2} 毫秒没有收到领导者的消息</translation>
    </message>
    <message>
        <source>{0} becomes leader of term {1} as soon as it has {2} of {3} votes</source>
        <translation>{0} 一凑够 {3} 票中的 {2} 票，就当选任期&#xa0;{1} 的领导者</translation>
    </message>
    <message>
        <source>{0} becomes leader of term {1}</source>
        <translation>{0} 成为任期&#xa0;{1} 的领导者</translation>
    </message>
    <message>
        <source>{0} no longer has a leader in term {1}: {2}</source>
        <translation>{0} 在任期&#xa0;{1} 已不知道谁是领导者：{2}</translation>
    </message>
    <message>
        <source>During the membership change, both a majority of {0} and a majority of {1} must agree</source>
        <translation>成员变更期间，必须同时得到 {0} 中的多数派和 {1} 中的多数派同意</translation>
    </message>
    <message>
        <source>{0} was terminated by signal {1}</source>
        <translation>{0} 被信号 {1} 终止</translation>
    </message>
    <message>
        <source>{0} is down: {1}</source>
        <translation>{0} 已宕机：{1}</translation>
    </message>
    <message>
        <source>{0} exited with code {1}: {2}</source>
        <translation>{0} 已退出，退出码 {1}：{2}</translation>
    </message>
    <message>
        <source>{0} is serving clients</source>
        <translation>{0} 开始为客户端服务</translation>
    </message>
    <message>
        <source>Network partitioned: {0}</source>
        <translation>发生网络分区：{0}</translation>
    </message>
    <message>
        <source>{0} and {1} can no longer reach each other</source>
        <translation>{0} 和 {1} 不再互通</translation>
    </message>
    <message>
        <source>Messages from {0} no longer reach {1}; the other direction still works</source>
        <translation>{0} 的消息都到不了 {1}；反方向畅通</translation>
    </message>
    <message>
        <source>{0} and {1} are reconnected</source>
        <translation>{0} 和 {1} 恢复互通</translation>
    </message>
    <message>
        <source>All links are restored</source>
        <translation>所有链路恢复正常</translation>
    </message>
    <message>
        <source>{2}% of the messages from {0} to {1} are lost</source>
        <translation>从 {0} 到 {1} 的消息有&#xa0;{2}% 会丢失</translation>
    </message>
    <message>
        <source>{0}% of all messages are lost</source>
        <translation>所有消息有&#xa0;{0}% 会丢失</translation>
    </message>
    <message>
        <source>Messages from {0} to {1} are delayed by {2} ms</source>
        <translation>从 {0} 到 {1} 的消息会晚到 {2} 毫秒</translation>
    </message>
    <message>
        <source>All messages are delayed by {0} ms</source>
        <translation>所有消息都会晚到 {0} 毫秒</translation>
    </message>
    <message>
        <source>Messages from {0} to {1} are delivered normally again</source>
        <translation>从 {0} 到 {1} 的消息恢复正常送达</translation>
    </message>
    <message>
        <source>New pace: heartbeat every {0} ms, election timeout {1} to {2} ms</source>
        <translation>现在的节奏：每 {0}&#xa0;毫秒一次心跳，{1} 到 {2}&#xa0;毫秒没有心跳就选举</translation>
    </message>
    <message>
        <source>{0}&apos;s disk is slow: each fsync takes {1} ms longer</source>
        <translation>{0} 的磁盘变慢：每次 fsync 多花 {1}&#xa0;毫秒</translation>
    </message>
    <message>
        <source>{0}&apos;s disk is healthy again</source>
        <translation>{0} 的磁盘恢复正常</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} to {1} was dropped manually</source>
        <translation>{0} 发给 {1} 的“{2}”被手动丢弃</translation>
    </message>
    <message>
        <source>{1} tells {0} to start an election immediately</source>
        <translation>{1} 要求 {0} 立即发起选举</translation>
    </message>
    <message>
        <source>{0} receives a request: {1}</source>
        <translation>{0} 收到请求：{1}</translation>
    </message>
    <message>
        <source>Manual action: {0}</source>
        <translation>手动操作：{0}</translation>
    </message>
    <message>
        <source>{0} is in term {1}, and its log ends at entry {2}</source>
        <translation>{0} 处于任期 {1}，日志到条目 {2}</translation>
    </message>
    <message>
        <source>{0} stopped sending telemetry, so its current state is unknown</source>
        <translation>{0} 停止发送遥测数据，当前状态未知</translation>
    </message>
    <message>
        <source>{0} forwards a request to {1}: {2}</source>
        <translation>{0} 转发给 {1}：{2}</translation>
    </message>
    <message>
        <source>Before raising its term, {0} checks whether it could win an election for term {1}</source>
        <translation>{0} 在提高任期之前，先试探自己能否赢得任期 {1} 的选举</translation>
    </message>
    <message>
        <source>{0} loses the election for term {1}, with {2} in favor and {3} against</source>
        <translation>{0} 输掉任期&#xa0;{1} 的选举：{2}&#xa0;票同意，{3}&#xa0;票拒绝</translation>
    </message>
    <message>
        <source>{0} would not win the election for term {1} ({2} in favor, {3} against), so it stays in its current term</source>
        <translation>{0} 无法赢得任期&#xa0;{1} 的选举（{2}&#xa0;票同意，{3}&#xa0;票拒绝），因此任期保持不变</translation>
    </message>
    <message>
        <source>{0} votes for {1} in term {2}. {1}&apos;s log ends at term {3}, index {4}, and {0}&apos;s log ends at term {5}, index {6}</source>
        <translation>{0} 在任期&#xa0;{2} 投票给 {1}：{1} 的日志到任期&#xa0;{3}、索引&#xa0;{4} 为止，{0} 的日志到任期&#xa0;{5}、索引&#xa0;{6} 为止</translation>
    </message>
    <message>
        <source>{0} has already voted for {3} in term {2}, so it rejects {1}</source>
        <translation>{0} 在任期&#xa0;{2} 的选票已经投给 {3}，所以拒绝 {1}</translation>
    </message>
    <message>
        <source>{0} rejects {1} because {1}&apos;s log ends at term {2}, index {3}, while {0}&apos;s log ends at term {4}, index {5}</source>
        <translation>{0} 拒绝 {1}：{1} 的日志到任期&#xa0;{2}、索引&#xa0;{3} 为止，{0} 的日志到任期&#xa0;{4}、索引&#xa0;{5} 为止</translation>
    </message>
    <message>
        <source>{0} would reject {1} because {1}&apos;s log ends at term {2}, index {3}, while {0}&apos;s log ends at term {4}, index {5}</source>
        <translation>{0} 会拒绝 {1}：{1} 的日志到任期&#xa0;{2}、索引&#xa0;{3} 为止，{0} 的日志到任期&#xa0;{4}、索引&#xa0;{5} 为止</translation>
    </message>
    <message>
        <source>{0} rejects {1} because term {2} already has a leader</source>
        <translation>{0} 拒绝 {1}：任期&#xa0;{2} 已经有领导者</translation>
    </message>
    <message>
        <source>{0} heard from its leader within the election timeout, so it ignores {1}</source>
        <translation>{0} 在选举超时之内收到过领导者的消息，所以忽略 {1}</translation>
    </message>
    <message>
        <source>{0} drops entries {1} to {2} of term {3} because they conflict with the leader&apos;s log</source>
        <translation>{0} 丢弃任期&#xa0;{3} 的条目&#xa0;{1} 到 {2}：它们与领导者的日志冲突</translation>
    </message>
    <message>
        <source>{0} drops entry {1} of term {2}, which conflicts with the leader&apos;s log</source>
        <translation>{0} 丢弃任期&#xa0;{2} 的条目&#xa0;{1}：它与领导者的日志冲突</translation>
    </message>
    <message>
        <source>{0} has caught up with {1}, and both logs end at entry {2}</source>
        <translation>{0} 已追上 {1}：两份日志都到条目&#xa0;{2} 为止</translation>
    </message>
    <message>
        <source>{0} no longer knows which entries {1} has, so it probes {1}&apos;s log, starting at entry {2}</source>
        <translation>{0} 不再知道 {1} 有哪些条目，于是从条目&#xa0;{2} 开始探测 {1} 的日志</translation>
    </message>
    <message>
        <source>{0} commits up to entry {1}, which a majority has stored</source>
        <translation>{0} 提交到条目&#xa0;{1}：多数派已存储该条目</translation>
    </message>
    <message>
        <source>{0} commits entry {1} ({2}), which a majority has stored</source>
        <translation>{0} 提交条目&#xa0;{1}（{2}）：多数派已存储该条目</translation>
    </message>
    <message>
        <source>{0} commits internal entry {1} ({2})</source>
        <translation>{0} 提交内部条目 {1}（{2}）</translation>
    </message>
    <message>
        <source>{0} compacts its log, which now starts at entry {1}</source>
        <translation>{0} 压缩了日志，日志现在从条目 {1} 开始</translation>
    </message>
    <message>
        <source>The snapshot transfer from {0} to {1} failed after {2} of {3} bytes</source>
        <translation>{0} 发给 {1} 的快照没有传完：共 {3} 字节，传到第 {2} 字节时失败</translation>
    </message>
    <message>
        <source>{0} is sending telemetry again. It is in term {1}, and its log ends at entry {2}</source>
        <translation>{0} 恢复发送遥测数据：任期 {1}，日志到条目 {2}</translation>
    </message>
    <message>
        <source>Network conditions between {0} have changed</source>
        <translation>{0} 之间的网络状况已改变</translation>
    </message>
    <message>
        <source>The next fsync on {0}&apos;s disk will fail</source>
        <translation>{0} 磁盘的下一次 fsync 将失败</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} to {1} is lost because the link is cut</source>
        <translation>{0} 发给 {1} 的“{2}”丢失：链路已切断</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} to {1} is dropped by random message loss</source>
        <translation>{0} 发给 {1} 的“{2}”随机丢失</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} is lost because {1} is unreachable</source>
        <translation>{0} 的“{2}”丢失：{1} 不可达</translation>
    </message>
    <message>
        <source>{0}&apos;s {2} to {1} is lost because the queue is full</source>
        <translation>{0} 发给 {1} 的“{2}”丢失：队列已满</translation>
    </message>
    <message>
        <source>{1} ignored {0}&apos;s {2}</source>
        <translation>{1} 忽略了 {0} 的“{2}”</translation>
    </message>
    <message>
        <source>Compaction up to revision {0} removed {1} rows</source>
        <translation>到修订版本&#xa0;{0} 的压缩已完成：删除了 {1}&#xa0;行</translation>
    </message>
    <message>
        <source>The {0} alarm is raised on {1}</source>
        <translation>{1} 触发了 {0} 告警</translation>
    </message>
    <message>
        <source>The {0} alarm on {1} is cleared</source>
        <translation>{1} 的告警 {0} 已解除</translation>
    </message>
    <message>
        <source>{0} has a new watcher for {1}, starting at revision {2}</source>
        <translation>{0} 上新增了一个监听：{1}，从修订版本 {2} 开始</translation>
    </message>
    <message>
        <source>{0}&apos;s watcher for {1} was closed: {2}</source>
        <translation>{0} 上对 {1} 的监听已结束：{2}</translation>
    </message>
    <message>
        <source>{0}&apos;s watcher for {1} is blocked by a slow client and moves to the victim group: {2}</source>
        <translation>{0} 上对 {1} 的监听因客户端太慢而阻塞，转入 victim 组：{2}</translation>
    </message>
    <message>
        <source>{0}&apos;s watcher for {1} is synced at revision {2}</source>
        <translation>{0} 上对 {1} 的监听已追到修订版本 {2}</translation>
    </message>
    <message>
        <source>{0} responds to {1} at revision {2}</source>
        <translation>{0} 应答：{1}，修订版本&#xa0;{2}</translation>
    </message>
    <message>
        <source>Request to {0} failed ({1}): {2}</source>
        <translation>发给 {0} 的请求失败：{1}：{2}</translation>
    </message>
    <message>
        <source>{1} events from {0} were lost because they arrived faster than Raftarium could read them</source>
        <translation>{0} 的 {1}&#xa0;个事件丢失，因为 Raftarium 来不及读取</translation>
    </message>
    <message>
        <source>{1} events from {0} were skipped because the load was too high</source>
        <translation>{0} 的 {1}&#xa0;个事件因负载过高而被省略</translation>
    </message>
    <message>
        <source>Manual action failed ({0}): {1}</source>
        <translation>手动操作失败（{0}）：{1}</translation>
    </message>
    <message>
        <source>{0}&apos;s backend commits are stalled, so its consistent index on disk stays behind</source>
        <translation>{0} 的后端提交已暂停，磁盘上的一致性索引会落后</translation>
    </message>
    <message>
        <source>Watcher catch-up is stalled on {0}, so unsynced watchers stay unsynced</source>
        <translation>{0} 已暂停 watcher 追赶，unsynced watcher 会保持未同步</translation>
    </message>
    <message>
        <source>Compaction is stalled on {0}, so compacted rows stay in the backend</source>
        <translation>{0} 已暂停压缩，被压缩的行仍留在后端</translation>
    </message>
    <message>
        <source>{0} resumes the background work that was stalled</source>
        <translation>{0} 恢复了暂停的后台工作</translation>
    </message>
    <message>
        <source>{0}&apos;s watcher for {1} is unsynced and must catch up from revision {2} because {3}</source>
        <translation>{0} 上对 {1} 的监听未同步，要从修订版本 {2} 开始追赶，原因：{3}</translation>
    </message>
    <message>
        <source>{0} starts an election for term {1}</source>
        <translation>{0} 发起任期 {1} 的选举</translation>
    </message>
    <message>
        <source>{0} is no longer the leader</source>
        <translation>{0} 不再是领导者</translation>
    </message>
    <message>
        <source>{0} has no leader in term {1}</source>
        <translation>{0} 在任期 {1} 没有领导者</translation>
    </message>
    <message>
        <source>{0} reports that {1} is the leader in term {2}</source>
        <translation>{0} 报告 {1} 是任期 {2} 的领导者</translation>
    </message>
    <message>
        <source>{0} is the leader in term {1}</source>
        <translation>{0} 是任期 {1} 的领导者</translation>
    </message>
    <message>
        <source>{0} is in term {1}</source>
        <translation>{0} 处于任期 {1}</translation>
    </message>
    <message>
        <source>{0} votes for {1} in term {2}</source>
        <translation>{0} 在任期 {2} 投票给 {1}</translation>
    </message>
    <message>
        <source>The snapshot transfer from {0} to {1} failed</source>
        <translation>从 {0} 到 {1} 的快照传输失败</translation>
    </message>
    <message>
        <source>{0}&apos;s commit index is now {1}</source>
        <translation>{0} 的提交索引现在是 {1}</translation>
    </message>
    <message>
        <source>{0} cannot be reached from here</source>
        <translation>从本机无法连接 {0}</translation>
    </message>
    <message>
        <source>{0} responds again</source>
        <translation>{0} 恢复响应</translation>
    </message>
    <message>
        <source>A request to {0} timed out ({1}), so its outcome is unknown</source>
        <translation>发给 {0} 的请求超时（{1}），结果未知</translation>
    </message>
    <message>
        <source>{0} is still the leader, so it ignores {1}</source>
        <translation>{0} 仍然是领导者，所以不理会 {1}</translation>
    </message>
    <message>
        <source>{0} is the leader, so it only checks whether it still hears from a majority</source>
        <translation>{0} 是领导者，所以只检查自己是否还能联系上多数派</translation>
    </message>
    <message>
        <source>{0} steps down as leader: {1}</source>
        <translation>{0} 卸任领导者：{1}</translation>
    </message>
    <message>
        <source>{0} commits up to entry {1}, including {2}</source>
        <translation>{0} 提交到条目 {1}，其中包括 {2}</translation>
    </message>
    <message>
        <source>{0} loses power</source>
        <translation>{0} 断电</translation>
    </message>
    <message>
        <source>Lease {0} is revoked</source>
        <translation>租约 {0} 被撤销</translation>
    </message>
    <message>
        <source>Lease {0} is revoked, so its key is deleted</source>
        <translation>租约 {0} 被撤销，它的键随之删除</translation>
    </message>
    <message>
        <source>Lease {0} is revoked, so its {1} keys are deleted</source>
        <translation>租约 {0} 被撤销，它的 {1} 个键随之删除</translation>
    </message>
    <message>
        <source>The cluster was reopened, which healed its faults and started all of its nodes</source>
        <translation>集群已重新打开，原有的故障都已修复，所有节点都已启动</translation>
    </message>
    <message>
        <source>its election timer was triggered manually</source>
        <translation>它的选举计时器被手动触发</translation>
    </message>
    <message>
        <source>{0} is frozen, so it neither sends nor receives anything</source>
        <translation>{0} 已冻结，不再收发任何消息</translation>
    </message>
    <message>
        <source>{0} resumes after being frozen</source>
        <translation>{0} 已解冻，继续运行</translation>
    </message>
    <message>
        <source>{0} sends {1} a snapshot taken at entry {2} because the entries that {1} needs have been trimmed</source>
        <translation>{0} 向 {1} 发送截至条目 {2} 的快照，因为 {1} 需要的条目已被裁剪</translation>
    </message>
    <message>
        <source>{0}&apos;s fsyncs take {1} ms longer, but it keeps leading. {2}</source>
        <translation>{0} 的每次 fsync 多花 {1} 毫秒，但它仍是领导者。{2}</translation>
    </message>
    <message>
        <source>{0} restarts all leases, because a new leader does not know when they were last renewed</source>
        <translation>新领导者不知道上次续约的时间，所以 {0} 让所有租约重新计时</translation>
    </message>
    <message>
        <source>{0} grants {1} a pre-vote for term {2}</source>
        <translation>{0} 把任期 {2} 的预投票投给 {1}</translation>
    </message>
    <message>
        <source>{0} does not vote for {1} because term {2} is out of date</source>
        <translation>任期 {2} 已经过时，所以 {0} 不投票给 {1}</translation>
    </message>
    <message>
        <source>{0} installed a snapshot taken at entry {1}, which replaces its log and its store</source>
        <translation>{0} 安装了到条目 {1} 为止的快照，用它替换自己的日志和存储</translation>
    </message>
    <message>
        <source>{0} joins; the voters are now {1}, so the quorum is {2}</source>
        <translation>{0} 加入；投票成员现在是 {1}，多数派为 {2} 个</translation>
    </message>
    <message>
        <source>{0} joins as a learner, so it gets the log, but does not vote or count toward a majority</source>
        <translation>{0} 作为学习者（learner）加入：它接收日志，但不投票，也不计入多数派</translation>
    </message>
    <message>
        <source>{0} is promoted; the voters are now {1}, so the quorum is {2}</source>
        <translation>{0} 被提升；投票成员现在是 {1}，多数派为 {2} 个</translation>
    </message>
    <message>
        <source>{0} is removed from the cluster; the voters are now {1}, so the quorum is {2}</source>
        <translation>{0} 被移出集群；投票成员现在是 {1}，多数派为 {2} 个</translation>
    </message>
    <message>
        <source>A timeout is triggered manually on {0}</source>
        <translation>手动触发了 {0} 的超时</translation>
    </message>
    <message>
        <source>{0} stops campaigning: {1}</source>
        <translation>{0} 停止竞选：{1}</translation>
    </message>
    <message>
        <source>itself</source>
        <translation>自己</translation>
    </message>
    <message>
        <source>PreVote is {0}, and CheckQuorum is {1}</source>
        <translation>PreVote：{0}，CheckQuorum：{1}</translation>
    </message>
    <message>
        <source>{0} exits after a failed fsync, because it can no longer promise that its votes and entries are on disk</source>
        <translation>{0} 在 fsync 失败后退出，因为它无法再保证自己的投票和条目已经落盘</translation>
    </message>
    <message>
        <source>{0} restarts as the only member, without asking a quorum, so committed writes that it lacks are lost</source>
        <translation>{0} 不经多数派同意，以唯一成员的身份重启，所以它缺少的已提交写入都会丢失</translation>
    </message>
    <message>
        <source>Lease {0} expired without being renewed, so {1} starts to revoke it</source>
        <translation>租约 {0} 没有续约而过期，所以 {1} 开始撤销它</translation>
    </message>
    <message>
        <source>{0} reports that it has no leader</source>
        <translation>{0} 报告自己没有领导者</translation>
    </message>
</context>
<context>
    <name>FieldMenu</name>
    <message>
        <source>Filter by %1</source>
        <translation>按 %1 筛选</translation>
    </message>
    <message>
        <source>Filter by this field</source>
        <translation>按这个字段筛选</translation>
    </message>
    <message>
        <source>No filter condition fits this field.</source>
        <translation>没有适用于这个字段的筛选条件。</translation>
    </message>
    <message>
        <source>Add to the current filter</source>
        <translation>加入当前筛选条件</translation>
    </message>
    <message>
        <source>Hide such records</source>
        <translation>隐藏这类记录</translation>
    </message>
</context>
<context>
    <name>FieldPane</name>
    <message>
        <source>No record is selected</source>
        <translation>未选择记录</translation>
    </message>
    <message>
        <source>Record %1</source>
        <translation>记录 %1</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Fields of the record</source>
        <translation>记录的字段</translation>
    </message>
</context>
<context>
    <name>FileKind</name>
    <message>
        <source>a pipe, socket or device</source>
        <translation>管道、套接字或设备</translation>
    </message>
    <message>
        <source>an empty file</source>
        <translation>空文件</translation>
    </message>
    <message>
        <source>a folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>a member&apos;s data directory</source>
        <translation>成员的数据目录</translation>
    </message>
    <message>
        <source>a folder of WAL segments</source>
        <translation>存放 WAL 段的文件夹</translation>
    </message>
    <message>
        <source>the folder of a Raftarium cluster</source>
        <translation>一个 Raftarium 集群的文件夹</translation>
    </message>
    <message>
        <source>an unpacked situation</source>
        <translation>已解压的局面</translation>
    </message>
    <message>
        <source>a k3s folder with a SQLite database</source>
        <translation>含有 SQLite 数据库的 k3s 文件夹</translation>
    </message>
    <message>
        <source>a WAL segment</source>
        <translation>一个 WAL 段</translation>
    </message>
    <message>
        <source>an etcd database or snapshot</source>
        <translation>一个 etcd 数据库或快照</translation>
    </message>
    <message>
        <source>the database of a Raftarium node</source>
        <translation>一个 Raftarium 节点的数据库</translation>
    </message>
    <message>
        <source>a compressed snapshot</source>
        <translation>压缩过的快照</translation>
    </message>
    <message>
        <source>a Raft snapshot (.snap)</source>
        <translation>一个 Raft 快照（.snap）</translation>
    </message>
    <message>
        <source>a Raftarium recording</source>
        <translation>一份 Raftarium 录像</translation>
    </message>
    <message>
        <source>a situation</source>
        <translation>局面</translation>
    </message>
    <message>
        <source>the settings file of a Raftarium cluster</source>
        <translation>一个 Raftarium 集群的设置文件</translation>
    </message>
    <message>
        <source>a lesson</source>
        <translation>课程文件</translation>
    </message>
    <message>
        <source>an exercise</source>
        <translation>练习文件</translation>
    </message>
    <message>
        <source>a schedule</source>
        <translation>剧本文件</translation>
    </message>
    <message>
        <source>a JSON file</source>
        <translation>一个 JSON 文件</translation>
    </message>
    <message>
        <source>a PEM certificate or key</source>
        <translation>一个 PEM 证书或私钥</translation>
    </message>
    <message>
        <source>an HTML page</source>
        <translation>一个 HTML 页面</translation>
    </message>
    <message>
        <source>a text file</source>
        <translation>文本文件</translation>
    </message>
    <message>
        <source>an archive ({0})</source>
        <translation>压缩包（{0}）</translation>
    </message>
    <message>
        <source>a truncated or damaged archive ({0})</source>
        <translation>不完整或已损坏的压缩包（{0}）</translation>
    </message>
    <message>
        <source>an office document</source>
        <translation>办公文档</translation>
    </message>
    <message>
        <source>a SQLite database</source>
        <translation>一个 SQLite 数据库</translation>
    </message>
    <message>
        <source>a file in {0} format</source>
        <translation>一个 {0} 格式的文件</translation>
    </message>
    <message>
        <source>a file in an unsupported encoding (save it as UTF-8)</source>
        <translation>编码不受支持的文件（请另存为 UTF-8）</translation>
    </message>
    <message>
        <source>a binary file of an unknown format</source>
        <translation>格式未知的二进制文件</translation>
    </message>
    <message>
        <source>a write-ahead log</source>
        <translation>预写日志</translation>
    </message>
    <message>
        <source>a WAL directory</source>
        <translation>一个 WAL 目录</translation>
    </message>
    <message>
        <source>a data directory</source>
        <translation>数据目录</translation>
    </message>
    <message>
        <source>a database, snapshot or data directory</source>
        <translation>数据库、快照或数据目录</translation>
    </message>
    <message>
        <source>a database or snapshot</source>
        <translation>数据库或快照</translation>
    </message>
    <message>
        <source>an etcd snapshot</source>
        <translation>一个 etcd 快照</translation>
    </message>
    <message>
        <source>an archive ({0}) that contains {1}</source>
        <translation>包含 {1} 的压缩包（{0}）</translation>
    </message>
    <message>
        <source>read it with &apos;raftariumctl {0} {1}&apos;</source>
        <translation>请用“raftariumctl {0} {1}”读取它</translation>
    </message>
    <message>
        <source>check it with &apos;raftariumctl {0} check {1}&apos;</source>
        <translation>请用“raftariumctl {0} check {1}”检查它</translation>
    </message>
    <message>
        <source>save its content to a regular file first</source>
        <translation>请先把它的内容保存为普通文件</translation>
    </message>
    <message>
        <source>save or copy it again</source>
        <translation>请重新保存或复制</translation>
    </message>
    <message>
        <source>read it with &apos;raftariumctl db dump {0}&apos;, or create a snapshot of it with &apos;raftariumctl db export&apos;</source>
        <translation>请用“raftariumctl db dump {0}”读取它，或用“raftariumctl db export”为它生成快照</translation>
    </message>
    <message>
        <source>it holds no v3 keys, so use the data directory that contains it</source>
        <translation>它不含 v3 的键，请改用它所在的数据目录</translation>
    </message>
    <message>
        <source>open it in the app, or examine its nodes&apos; data directories with &apos;raftariumctl postmortem {0}&apos;</source>
        <translation>请在应用中打开它，或用“raftariumctl postmortem {0}”检查各节点的数据目录</translation>
    </message>
    <message>
        <source>open the cluster&apos;s folder in the app</source>
        <translation>请在应用中打开集群的文件夹</translation>
    </message>
    <message>
        <source>open it by itself in the app, or with &apos;raftariumctl cluster start NAME --from {0}&apos;</source>
        <translation>请在应用中单独打开它，或使用“raftariumctl cluster start NAME --from {0}”</translation>
    </message>
    <message>
        <source>zip it again, and open the archive in the app or with &apos;raftariumctl cluster start NAME --from FILE&apos;</source>
        <translation>请重新把它打成 zip 包，再在应用中打开，或使用“raftariumctl cluster start NAME --from FILE”</translation>
    </message>
    <message>
        <source>if it holds keys, import them with &apos;raftariumctl keys import {0}&apos;</source>
        <translation>如果其中是键，请用“raftariumctl keys import {0}”导入</translation>
    </message>
    <message>
        <source>pass it to --cacert, --cert or --key</source>
        <translation>请把它传给 --cacert、--cert 或 --key</translation>
    </message>
    <message>
        <source>open it in a browser</source>
        <translation>请在浏览器中打开它</translation>
    </message>
    <message>
        <source>unpack it with {0} first</source>
        <translation>请先用 {0} 解压</translation>
    </message>
    <message>
        <source>k3s uses SQLite instead of etcd unless it was started with --cluster-init</source>
        <translation>除非启动时加了 --cluster-init，否则 k3s 使用 SQLite 而不是 etcd</translation>
    </message>
    <message>
        <source>choose another file</source>
        <translation>请选择其他文件</translation>
    </message>
    <message>
        <source>{0} is {1}, not {2}; {3}</source>
        <translation>{0} 是 {1}，不是 {2}；{3}</translation>
    </message>
    <message>
        <source>unpack it with {0} first, as in &apos;{0} &lt; {1} &gt; NEW_FILE&apos;</source>
        <translation>请先用 {0} 解压，例如 &apos;{0} &lt; {1} &gt; NEW_FILE&apos;</translation>
    </message>
    <message>
        <source>{0} is {1}; {2}</source>
        <translation>{0} 是 {1}；{2}</translation>
    </message>
    <message>
        <source>a file that the app can open</source>
        <translation>本应用能打开的文件</translation>
    </message>
    <message>
        <source>a text file with one log on each line</source>
        <translation>每行一份日志的文本文件</translation>
    </message>
    <message>
        <source>cannot write {0}, because it is {1}. Choose another name</source>
        <translation>无法写入 {0}，因为它是 {1}。请换一个名称</translation>
    </message>
</context>
<context>
    <name>FilterBar</name>
    <message numerus="yes">
        <source>%Ln matches</source>
        <translation>
            <numerusform>%Ln 条匹配</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2%</source>
        <translation>%1（已搜索 %2%）</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>清除筛选条件</translation>
    </message>
    <message>
        <source>Hide HardState</source>
        <translation>隐藏 HardState</translation>
    </message>
    <message>
        <source>Hide HardState (%L1)</source>
        <translation>隐藏 HardState（%L1）</translation>
    </message>
    <message>
        <source>Go to index…</source>
        <translation>跳转到索引…</translation>
    </message>
    <message>
        <source>Entry index</source>
        <translation>条目索引</translation>
    </message>
    <message>
        <source>Filter: key: type: result: lease: OR</source>
        <translation>筛选：key: type: result: lease: OR</translation>
    </message>
</context>
<context>
    <name>FollowerFacts</name>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>last contact</source>
        <translation>最后联系</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>FormSign</name>
    <message>
        <source>Input is text. Click to switch to hex, then base64.</source>
        <translation>输入格式为文本。点击改为十六进制字节，再点击改为 base64。</translation>
    </message>
    <message>
        <source>Input is hex. Click to switch to base64, then text.</source>
        <translation>输入格式为十六进制。点击改为 base64，再点击改为文本。</translation>
    </message>
    <message>
        <source>Input is base64. Click to switch to text.</source>
        <translation>输入格式为 base64。点击改为文本。</translation>
    </message>
</context>
<context>
    <name>FormatSelector</name>
    <message>
        <source>Decoded</source>
        <translation>解码</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>十六进制</translation>
    </message>
</context>
<context>
    <name>GivenLogs</name>
    <message>
        <source>On {0}, entry {1} of term {2} follows an entry of term {3}, but terms never decrease along a log.</source>
        <translation>在 {0} 上，任期 {2} 的条目 {1} 排在任期 {3} 的条目之后，但日志里的任期不会变小。</translation>
    </message>
    <message>
        <source>{0} is in term {1} and has an entry of term {2}, but a node’s term never decreases.</source>
        <translation>{0} 处于任期 {1}，却有任期 {2} 的条目，但节点的任期不会变小。</translation>
    </message>
    <message>
        <source>{0} and {1} both have entry {2} of term {3}, so their earlier entries must match, but entry {4} differs (Log Matching).</source>
        <translation>{0} 和 {1} 都有任期 {3} 的条目 {2}，所以之前的条目必须全部相同，但条目 {4} 不同（日志匹配）。</translation>
    </message>
    <message>
        <source>{0} and {1} both have entry {2} of term {3}, so it must be the same write on both (Log Matching).</source>
        <translation>{0} 和 {1} 都有任期 {3} 的条目 {2}，所以两者必须是同一次写入（日志匹配）。</translation>
    </message>
    <message>
        <source>Term {0} begins at entry {1} on {2}, but at entry {3} on {4}. That would take two leaders in one term (Election Safety).</source>
        <translation>任期 {0} 在 {2} 上从条目 {1} 开始，在 {4} 上却从条目 {3} 开始。除非同一任期有两个领导者，否则不会这样（选举安全性）。</translation>
    </message>
    <message>
        <source>{0} has an entry of term {1}, so a majority must have voted in that term, but only {2} of the {3} nodes reached it (Election Safety).</source>
        <translation>{0} 有任期 {1} 的条目，说明多数派在这个任期投过票，但 {3} 个节点里只有 {2} 个到过这个任期（选举安全性）。</translation>
    </message>
    <message>
        <source>The commit index is {0}, but no log has an entry {0}.</source>
        <translation>提交索引是 {0}，但哪份日志里都没有条目 {0}。</translation>
    </message>
    <message>
        <source>Entry {0} of term {1} cannot be committed yet, because {2} lacks it and could still win an election with {3} votes (Leader Completeness).</source>
        <translation>任期 {1} 的条目 {0} 不可能已经提交，因为 {2} 没有它，却仍可能以 {3} 票当选（领导者完整性）。</translation>
    </message>
    <message>
        <source>Entry {0} cannot be committed yet, because it is on only {1} of the {2} nodes, which is not a majority.</source>
        <translation>条目 {0} 不可能已经提交，因为 {2} 个节点里只有 {1} 个有它，不够多数派。</translation>
    </message>
    <message>
        <source>Raft cannot reach this state. {0}</source>
        <translation>Raft 不可能出现这种状态。{0}</translation>
    </message>
    <message>
        <source>give the index of the last committed entry, as in commit: 2</source>
        <translation>请写出最后一个已提交条目的索引，例如 commit: 2</translation>
    </message>
    <message>
        <source>give a node’s term as in term: S1=5, or all nodes’ term as in term: 5</source>
        <translation>一个节点的任期请写成 term: S1=5，所有节点的任期请写成 term: 5</translation>
    </message>
    <message>
        <source>entry {0} is missing, but a Raft log has no gaps</source>
        <translation>缺少条目 {0}，但 Raft 的日志不能有空洞</translation>
    </message>
    <message>
        <source>a term must be a number from 1 to {0}</source>
        <translation>任期必须是 1 到 {0} 之间的整数</translation>
    </message>
    <message>
        <source>Line {0}: {1}</source>
        <translation>第 {0} 行：{1}</translation>
    </message>
    <message>
        <source>a cluster can have at most {0} nodes</source>
        <translation>一个集群最多有 {0} 个节点</translation>
    </message>
    <message>
        <source>a log can have at most {0} entries</source>
        <translation>一份日志最多有 {0} 个条目</translation>
    </message>
    <message>
        <source>the indexes must count up by one</source>
        <translation>索引必须是连续递增的</translation>
    </message>
    <message>
        <source>There are no logs. Write one line for each node, as in S1: 1 1 2</source>
        <translation>还没有日志。请每个节点写一行，例如 S1: 1 1 2</translation>
    </message>
    <message>
        <source>All nodes start as followers. To make one the leader of the next term, time it out.</source>
        <translation>所有节点都以跟随者身份启动。让某个节点超时，它就会竞选下一任期的领导者。</translation>
    </message>
    <message>
        <source>Line {0} was read as the indexes. If it is a log, give it a label such as “S1:”.</source>
        <translation>第 {0} 行被当作索引。如果它是一份日志，请在行首加上“S1:”之类的名称。</translation>
    </message>
    <message>
        <source>In line {0}, the number was read as one entry. For several entries, put spaces between their terms.</source>
        <translation>第 {0} 行的数字被当作一个条目。如果是多个条目，请用空格隔开。</translation>
    </message>
    <message>
        <source>Raft counts entries from 1, so index 0 becomes entry 1, and so on.</source>
        <translation>Raft 的条目从 1 开始编号，所以索引 0 对应条目 1，依此类推。</translation>
    </message>
    <message>
        <source>The indexes start at {0}, so each log was filled up to there with entries of term 1.</source>
        <translation>索引从 {0} 开始，所以每份日志前面都用任期 1 的条目补齐了。</translation>
    </message>
    <message>
        <source>there is no node “{0}”. Use a row’s label, or a name from n1 to {1}</source>
        <translation>没有名为“{0}”的节点。请使用某一行的名称，或者 n1 到 {1}</translation>
    </message>
    <message>
        <source>The text is too long. The limits are {0} nodes, {1} entries in each log, and {2} KiB.</source>
        <translation>内容太长。最多 {0} 个节点，每份日志最多 {1} 个条目，总共不超过 {2} KiB。</translation>
    </message>
    <message>
        <source>this is not UTF-8 text, so save the file as UTF-8</source>
        <translation>这不是 UTF-8 文本，请把文件另存为 UTF-8</translation>
    </message>
    <message>
        <source>Real etcd cannot start from given logs, because it appends entries of its own at each start and cannot be paused. Use Raftarium nodes.</source>
        <translation>真实的 etcd 无法从给定的日志启动，因为它每次启动都会追加自己的条目，而且无法暂停。请使用 Raftarium 节点。</translation>
    </message>
    <message>
        <source>A cluster with given logs needs all of Raft’s rules.</source>
        <translation>从给定日志启动的集群不能关掉 Raft 的规则。</translation>
    </message>
    <message>
        <source>The wider space in line {0} was ignored. If it stands for a missing entry, the log is impossible, because a Raft log has no gaps.</source>
        <translation>第 {0} 行里较宽的空白已被忽略。如果它表示缺了一个条目，这份日志就不可能出现，因为 Raft 的日志不能有空洞。</translation>
    </message>
    <message>
        <source>Digits without spaces, as in line {0}, were read as one entry each. For a single term, put a comma after the number.</source>
        <translation>连写的数字（例如第 {0} 行）按每一位一个条目处理。如果它只是一个任期，请在数字后面加上逗号。</translation>
    </message>
    <message>
        <source>some entries have one number and others have two. Write only the term of each entry, as in S1: 1 1 2</source>
        <translation>有的条目有一个数字，有的有两个。请只写每个条目的任期，例如 S1: 1 1 2</translation>
    </message>
    <message>
        <source>this could be a log or the indexes. Start it with a label like those of the other nodes, such as “S1:”, or with “index:”</source>
        <translation>这一行可能是日志，也可能是索引。请在行首写上与其他节点类似的名称（例如“S1:”），或写上“索引：”</translation>
    </message>
    <message>
        <source>“{0}” does not look like the other nodes. Delete the line if it is a title, correct it if it is an option, or label it like the others</source>
        <translation>“{0}”不像其他节点。如果是标题，请删除这一行；如果是选项，请改正；否则请给它起一个与其他节点类似的名称</translation>
    </message>
    <message>
        <source>cannot tell which numbers are terms and which are indexes. Write only the term of each entry, as in S1: 1 1 2(x=5)</source>
        <translation>分不清哪些数字是任期，哪些是索引。请只写每个条目的任期，例如 S1: 1 1 2(x=5)</translation>
    </message>
    <message>
        <source>“{0}” could be one entry or two. Put a comma after a single term, or a space between two</source>
        <translation>“{0}”可能是一个条目，也可能是两个。单个任期请在后面加逗号，两个任期请用空格隔开</translation>
    </message>
    <message>
        <source>this row has {0} numbers, but line {1} has only {2} indexes. If the first number names the node, put a colon after it</source>
        <translation>这一行有 {0} 个数字，但第 {1} 行只有 {2} 个索引。如果第一个数字是节点的编号，请在它后面加冒号</translation>
    </message>
    <message>
        <source>the nodes cannot start with different commit indexes. Give one for all, as in commit: 2</source>
        <translation>各节点不能以不同的提交索引启动。请为所有节点指定同一个，例如 提交：2</translation>
    </message>
    <message>
        <source>Term {0} begins at entry {1} on {2}, but its leader could have had only {3} of the {4} votes, because the other logs were more up-to-date (election restriction). If a later leader copied those entries, give its term, as in term: {5}.</source>
        <translation>任期 {0} 从 {2} 的条目 {1} 开始，但它的领导者最多只能得到 {4} 票中的 {3} 票，因为其他节点的日志更新（选举限制）。如果那些条目是后来的领导者复制的，请写出它的任期，例如 任期：{5}。</translation>
    </message>
    <message>
        <source>cannot read “{0}”. Write one line for each node, with the term of every entry, as in S1: 1 1 2(x=5) 3. Delete any title, and give the rest on lines of their own, such as “commit: 2” and “term: S1=5”</source>
        <translation>无法识别“{0}”。请为每个节点写一行，列出每个条目的任期，例如 S1: 1 1 2(x=5) 3。请删除标题，其他信息单独成行，例如“commit: 2”和“term: S1=5”</translation>
    </message>
    <message>
        <source>If the first number of each line names the node, put a colon after it.</source>
        <translation>如果每行的第一个数字是节点编号，请在它后面加上冒号。</translation>
    </message>
</context>
<context>
    <name>GlossaryPage</name>
    <message>
        <source>Glossary</source>
        <translation>术语表</translation>
    </message>
    <message>
        <source>Close (Escape)</source>
        <translation>关闭（Escape）</translation>
    </message>
    <message>
        <source>See also</source>
        <translation>另见</translation>
    </message>
    <message>
        <source>Misconceptions</source>
        <translation>常见误解</translation>
    </message>
    <message>
        <source>Find a term…</source>
        <translation>查找术语…</translation>
    </message>
    <message>
        <source>Terms</source>
        <translation>术语</translation>
    </message>
    <message>
        <source>All terms</source>
        <translation>全部术语</translation>
    </message>
    <message>
        <source>No glossary term matches “%1”.</source>
        <translation>术语表中没有与“%1”匹配的术语。</translation>
    </message>
    <message>
        <source>Common misconceptions, corrected</source>
        <translation>常见误解及更正</translation>
    </message>
    <message>
        <source>Open the lesson that demonstrates this concept</source>
        <translation>打开演示这一概念的课程</translation>
    </message>
    <message>
        <source>Why it works this way</source>
        <translation>为什么这样设计</translation>
    </message>
    <message>
        <source>Lesson: %1</source>
        <translation>课程：%1</translation>
    </message>
</context>
<context>
    <name>GoalLine</name>
    <message numerus="yes">
        <source>%n points</source>
        <translation>
            <numerusform>%n 分</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>GradeBookPage</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Grades</source>
        <translation>成绩</translation>
    </message>
</context>
<context>
    <name>GradeBookToolbar</name>
    <message>
        <source>Grades</source>
        <translation>成绩</translation>
    </message>
    <message>
        <source>Exercise: %1 ▾</source>
        <translation>练习：%1 ▾</translation>
    </message>
    <message>
        <source>Any</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>Choose the assigned exercise. Recordings of other exercises then score 0.</source>
        <translation>选择布置的练习。其他练习的录像将得 0 分。</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Export CSV…</source>
        <translation>导出 CSV…</translation>
    </message>
    <message>
        <source>Close (Esc). The grades are kept.</source>
        <translation>关闭（Esc）。成绩会保留。</translation>
    </message>
    <message>
        <source>Any built-in exercise</source>
        <translation>任意内置练习</translation>
    </message>
    <message>
        <source>Exercise file…</source>
        <translation>练习文件…</translation>
    </message>
    <message>
        <source>Open a folder or zip archive of submissions</source>
        <translation>打开作业所在的文件夹或 zip 压缩包</translation>
    </message>
    <message>
        <source>Grade</source>
        <translation>评分</translation>
    </message>
    <message>
        <source>Open an exercise file</source>
        <translation>打开练习文件</translation>
    </message>
    <message>
        <source>Export the grades</source>
        <translation>导出成绩</translation>
    </message>
    <message>
        <source>Puzzles</source>
        <translation>谜题</translation>
    </message>
</context>
<context>
    <name>GradeLine</name>
    <message>
        <source>Show the moment goal %1 was reached</source>
        <translation>查看达成目标 %1 的时刻</translation>
    </message>
    <message>
        <source>Goal %1 was not reached</source>
        <translation>未达成目标 %1</translation>
    </message>
</context>
<context>
    <name>GradeList</name>
    <message>
        <source>Student</source>
        <translation>学生</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>得分</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Same as</source>
        <translation>雷同文件</translation>
    </message>
    <message>
        <source>Sort by %1</source>
        <translation>按“%1”排序</translation>
    </message>
    <message>
        <source>Grades</source>
        <translation>成绩</translation>
    </message>
    <message>
        <source>Click a ✓ to see the moment that goal was reached.</source>
        <translation>点击 ✓ 可查看达成该目标的时刻。</translation>
    </message>
</context>
<context>
    <name>GradeStatus</name>
    <message>
        <source>Grading…</source>
        <translation>正在评分…</translation>
    </message>
    <message>
        <source>Grading was canceled</source>
        <translation>评分已取消</translation>
    </message>
    <message>
        <source>This folder has no submissions</source>
        <translation>此文件夹中没有作业</translation>
    </message>
    <message>
        <source>No submissions are open</source>
        <translation>尚未打开作业</translation>
    </message>
    <message>
        <source>Open the folder or zip archive that contains your students’ recordings.</source>
        <translation>请打开包含学生录像的文件夹或 zip 压缩包。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n files</source>
        <translation>
            <numerusform>已完成 %1 个文件，共 %n 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Looking for recordings</source>
        <translation>正在查找录像</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Grade again</source>
        <translation>重新评分</translation>
    </message>
    <message>
        <source>Open submissions…</source>
        <translation>打开作业…</translation>
    </message>
</context>
<context>
    <name>Guidance</name>
    <message>
        <source>The stage</source>
        <translation>舞台</translation>
    </message>
    <message>
        <source>The caption</source>
        <translation>字幕</translation>
    </message>
    <message>
        <source>The timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>The header</source>
        <translation>顶部</translation>
    </message>
    <message>
        <source>Each circle is a real process, colored by its term. The leader has a double ring and a crown. Messages travel between the nodes. Click a node or link for actions.</source>
        <translation>每个圆都是一个真实的进程，颜色表示任期。领导者带有双环和皇冠。消息在节点之间传递。点击节点或链路可查看可用的操作。</translation>
    </message>
    <message>
        <source>Views</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Press V to switch views. Ring, Logs and Space-time show Raft across the cluster. Store, Watch and Disk show the inside of one node. Ctrl+K finds any command or lesson, and F1 explains the term under the pointer.</source>
        <translation>按 V 切换视图。环形、日志和时空展示整个集群的 Raft；存储、监听和磁盘展示单个节点的内部。按 Ctrl+K 查找任何命令或课程，按 F1 解释指针下的术语。</translation>
    </message>
    <message>
        <source>The caption describes what the stage shows right now. During a lesson, the lesson’s text appears here.</source>
        <translation>字幕描述舞台此刻的画面。上课时，这里显示课程内容。</translation>
    </message>
    <message>
        <source>Pause the cluster, step it, or change its speed. Everything is recorded, so you can also drag here to go back in time.</source>
        <translation>可以暂停集群、单步推进或调整速度。一切都有记录，所以也可以在这里拖动，回看过去。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>Search commands…</source>
        <translation>搜索命令…</translation>
    </message>
    <message>
        <source>Presenter mode</source>
        <translation>演示者模式</translation>
    </message>
    <message>
        <source>Share with the class…</source>
        <translation>与全班共享…</translation>
    </message>
    <message>
        <source>Guide</source>
        <translation>指南</translation>
    </message>
    <message>
        <source>help manual</source>
        <translation>帮助 手册 说明书</translation>
    </message>
    <message>
        <source>Glossary</source>
        <translation>术语表</translation>
    </message>
    <message>
        <source>Common misconceptions</source>
        <translation>常见误解</translation>
    </message>
    <message>
        <source>One-minute tour</source>
        <translation>一分钟导览</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>About Raftarium</source>
        <translation>关于 Raftarium</translation>
    </message>
    <message>
        <source>version license</source>
        <translation>版本 许可证</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>exit close</source>
        <translation>退出 关闭</translation>
    </message>
    <message>
        <source>The cluster’s name opens its menu, and “Safe” means that Raft’s guarantees hold. Faults and Inspect open side panels, and Course lists the lessons.</source>
        <translation>点击集群名称可打开集群菜单；“安全”表示 Raft 的各项保证都成立。“故障”和“详情”打开侧边面板，“课程”列出所有课。</translation>
    </message>
</context>
<context>
    <name>GuideWindow</name>
    <message>
        <source>Close (Escape)</source>
        <translation>关闭（Escape）</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Guide</source>
        <translation>指南</translation>
    </message>
</context>
<context>
    <name>GuidedLists</name>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Grade submissions…</source>
        <translation>批改作业…</translation>
    </message>
    <message>
        <source>homework grades teacher class</source>
        <translation>作业 成绩 评分 教师 班级</translation>
    </message>
    <message>
        <source>Course</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Browse the lessons, puzzles, exercises and experiments</source>
        <translation>浏览课程、谜题、练习和实验</translation>
    </message>
    <message>
        <source>lessons puzzles exercises homework break raft</source>
        <translation>课程 谜题 练习 作业 破坏 raft</translation>
    </message>
</context>
<context>
    <name>HanLine</name>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
</context>
<context>
    <name>Header</name>
    <message>
        <source>%1 · recording</source>
        <translation>%1 · 录像</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %n nodes</source>
        <translation>
            <numerusform>%1 · %n&#xa0;个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>菜单</translation>
    </message>
    <message>
        <source>%1 · recording, %2% loaded</source>
        <translation>%1 · 录像，已读取 %2%</translation>
    </message>
    <message>
        <source>Clients connect to the nodes over TLS. Connections between nodes are not encrypted.</source>
        <translation>客户端通过 TLS 访问节点。节点之间不使用 TLS。</translation>
    </message>
    <message>
        <source>Keyboard shortcuts (?)</source>
        <translation>键盘快捷键（?）</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %n data directories</source>
        <translation>
            <numerusform>%1 · %n 个数据目录</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · snapshot file</source>
        <translation>%1 · 快照文件</translation>
    </message>
    <message>
        <source>%1 · database file</source>
        <translation>%1 · 数据库文件</translation>
    </message>
    <message>
        <source>%1 · WAL folder</source>
        <translation>%1 · WAL 文件夹</translation>
    </message>
    <message>
        <source>%1 · data directory</source>
        <translation>%1 · 数据目录</translation>
    </message>
    <message>
        <source>%1 · remote cluster</source>
        <translation>%1 · 远程集群</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>没有集群</translation>
    </message>
    <message>
        <source>Cluster menu</source>
        <translation>集群菜单</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>动手</translation>
    </message>
    <message>
        <source>Rule-breaking lesson</source>
        <translation>本课会关掉一条规则</translation>
    </message>
</context>
<context>
    <name>History</name>
    <message>
        <source>Created</source>
        <translation>已创建</translation>
    </message>
    <message>
        <source>Created and deleted</source>
        <translation>创建后又被删除</translation>
    </message>
    <message>
        <source>Deleted; its value is older than the known history</source>
        <translation>已删除；其值早于已知的历史</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>Written; its earlier value is unknown</source>
        <translation>已写入；之前的值未知</translation>
    </message>
    <message>
        <source>Since its last known value: {0}</source>
        <translation>相对于最后已知的值：{0}</translation>
    </message>
    <message>
        <source>Not all versions have been read, so changes may be missing.</source>
        <translation>尚未读取全部版本，因此可能缺少一些变更。</translation>
    </message>
    <message>
        <source>revision {0} is later than revision {1}; start with the earlier one</source>
        <translation>修订版本 {0} 晚于 {1}；请把较早的放在前面</translation>
    </message>
    <message>
        <source>Revision {0}</source>
        <translation>修订版本 {0}</translation>
    </message>
    <message>
        <source>Revision unknown ({0} to {1})</source>
        <translation>修订版本未知（{0} 到 {1}）</translation>
    </message>
    <message>
        <source>{0}, in the database</source>
        <translation>{0}，在数据库中</translation>
    </message>
    <message>
        <source>{0}, inferred because the database no longer has the key</source>
        <translation>{0}，根据数据库中已没有该键推断</translation>
    </message>
    <message>
        <source>{0}, from the backup</source>
        <translation>{0}，来自备份</translation>
    </message>
    <message>
        <source>{0}, from the WAL, which records no commit for it</source>
        <translation>{0}，来自 WAL，但 WAL 未记录其提交</translation>
    </message>
    <message>
        <source>{0}, from the WAL</source>
        <translation>{0}，来自 WAL</translation>
    </message>
    <message>
        <source>{0}, recovered from WAL entry {1}</source>
        <translation>{0}，从 WAL 条目 {1} 恢复</translation>
    </message>
    <message>
        <source>delete request</source>
        <translation>删除请求</translation>
    </message>
    <message>
        <source>range deletion</source>
        <translation>范围删除</translation>
    </message>
    <message>
        <source>lease {0} expired or was revoked</source>
        <translation>租约 {0} 过期或被撤销</translation>
    </message>
    <message>
        <source>cannot use the backup {0}, because {1}</source>
        <translation>无法使用备份 {0}：{1}</translation>
    </message>
    <message>
        <source>it is newer than this store</source>
        <translation>它比此存储更新</translation>
    </message>
    <message>
        <source>it disagrees with this store about revision {0}</source>
        <translation>它与此存储在修订版本 {0} 上不一致</translation>
    </message>
    <message>
        <source>The files cannot confirm that the backup comes from this cluster.</source>
        <translation>这些文件无法确认该备份来自此集群。</translation>
    </message>
    <message>
        <source>revision {0} is older than the known history, which begins at revision {1}</source>
        <translation>修订版本 {0} 早于已知的历史，已知历史始于修订版本 {1}</translation>
    </message>
    <message>
        <source>One key takes up {0}% of the database.</source>
        <translation>一个键占了数据库的 {0}%。</translation>
    </message>
    <message>
        <source>Compacting and then defragmenting would shrink the database to about {0}.</source>
        <translation>先压缩再整理碎片，可将数据库缩小到约 {0}。</translation>
    </message>
    <message>
        <source>Defragmenting would shrink the database to about {0}.</source>
        <translation>整理碎片可将数据库缩小到约 {0}。</translation>
    </message>
    <message>
        <source>Old versions take up {0}, and free pages {1}.</source>
        <translation>旧版本占 {0}，空闲页占 {1}。</translation>
    </message>
    <message>
        <source>{0} has {1}% of the keys, and takes up {2}% of the database.</source>
        <translation>{0} 含 {1}% 的键，占数据库的 {2}%。</translation>
    </message>
    <message>
        <source>Its {0} keys and their old versions take up {1}.</source>
        <translation>其中 {0} 个键及其旧版本共占 {1}。</translation>
    </message>
    <message>
        <source>Not all versions have been read, so the counts and sizes of keys are lower bounds.</source>
        <translation>尚未读取全部版本，因此键的数量和大小只是下限。</translation>
    </message>
    <message>
        <source>The WAL does not account for the rows in the database, so the outcome of its older writes is unknown.</source>
        <translation>WAL 与数据库中的记录对不上，因此较早写入的结果未知。</translation>
    </message>
    <message>
        <source>The WAL has a gap before index {0}, so the outcome of earlier writes is unknown.</source>
        <translation>WAL 在索引 {0} 之前有缺口，因此更早写入的结果未知。</translation>
    </message>
    <message>
        <source>the WAL has more than {0} operations on keys</source>
        <translation>WAL 中对键的操作超过 {0} 个</translation>
    </message>
    <message>
        <source>{0} added</source>
        <translation>新增 {0}</translation>
    </message>
    <message>
        <source>{0} removed</source>
        <translation>移除 {0}</translation>
    </message>
    <message>
        <source>{0} changed</source>
        <translation>{0} 已更改</translation>
    </message>
    <message>
        <source>Same fields, different bytes</source>
        <translation>字段相同，字节不同</translation>
    </message>
    <message>
        <source>{0} (+{1} more)</source>
        <translation>{0}（另有 {1} 处）</translation>
    </message>
    <message>
        <source>Lines: {0} added, {1} removed</source>
        <translation>新增 {0} 行，删除 {1} 行</translation>
    </message>
    <message>
        <source>Same value</source>
        <translation>值相同</translation>
    </message>
    <message>
        <source>Value changed</source>
        <translation>值已更改</translation>
    </message>
    <message>
        <source>Skipped, because the value is encrypted; export it as JSON instead</source>
        <translation>已跳过，因为值已加密；请改为导出 JSON</translation>
    </message>
    <message>
        <source>Skipped, because Kubernetes maintains events, leases and address allocations itself</source>
        <translation>已跳过，因为事件、租约和地址分配由 Kubernetes 自行维护</translation>
    </message>
    <message>
        <source>Skipped, because the value is not a Kubernetes object; export it as JSON instead</source>
        <translation>已跳过，因为值不是 Kubernetes 对象；请改为导出 JSON</translation>
    </message>
    <message>
        <source>Skipped, because the object is stored as v1beta1, which the API server no longer accepts; reinstall it from its source first</source>
        <translation>已跳过，因为对象以 v1beta1 存储，API 服务器已不再接受；请先从原始来源重新安装</translation>
    </message>
    <message>
        <source>Skipped, because this build cannot decode the object; export it as JSON instead</source>
        <translation>已跳过，因为此版本无法解码该对象；请改为导出 JSON</translation>
    </message>
    <message>
        <source>Skipped, because a controller owns the object and recreates it</source>
        <translation>已跳过，因为对象归控制器所有，会被重新创建</translation>
    </message>
    <message>
        <source>Exported without the fields that are newer than this build’s schema</source>
        <translation>已导出，但缺少比此版本的 schema 更新的字段</translation>
    </message>
    <message>
        <source>{0} ({1}): {2}</source>
        <translation>{0}（{1} 个）：{2}</translation>
    </message>
    <message>
        <source>the store was compacted during the scan</source>
        <translation>扫描期间存储被压缩了</translation>
    </message>
    <message>
        <source>the server did not confirm that it sent all changes</source>
        <translation>服务器未确认已发送全部变更</translation>
    </message>
    <message>
        <source>The node’s files could not be read, so compacted versions are missing: {0}</source>
        <translation>无法读取节点的文件，因此缺少已压缩的版本：{0}</translation>
    </message>
    <message>
        <source>The scan stopped early: {0}</source>
        <translation>扫描提前停止：{0}</translation>
    </message>
    <message>
        <source>Only the keys that start with {0} are read.</source>
        <translation>只读取以 {0} 开头的键。</translation>
    </message>
    <message>
        <source>The sizes of keys include writes that are not in the database file yet.</source>
        <translation>键的大小包含尚未写入数据库文件的写入。</translation>
    </message>
    <message>
        <source>{0} of {1} keys were written, and the outcome for {2} more is unknown: {3}</source>
        <translation>{1} 个键中已写入 {0} 个，另有 {2} 个的结果未知：{3}</translation>
    </message>
    <message>
        <source>These stores have different histories, so they probably come from different clusters.</source>
        <translation>这两个存储的历史不一致，很可能来自不同的集群。</translation>
    </message>
    <message>
        <source>No key confirms that these stores come from the same cluster.</source>
        <translation>没有任何键能证实这两个存储来自同一个集群。</translation>
    </message>
    <message>
        <source>The first store has the higher revision, so the changes are shown in reverse.</source>
        <translation>第一个存储的修订版本更高，因此变更是反向显示的。</translation>
    </message>
    <message>
        <source>Created, deleted and recreated</source>
        <translation>已创建、删除后又重新创建</translation>
    </message>
    <message>
        <source>Created and changed</source>
        <translation>已创建并修改</translation>
    </message>
    <message>
        <source>Deletion requested, but the key may not have existed</source>
        <translation>曾请求删除，但这个键可能并不存在</translation>
    </message>
    <message>
        <source>Deleted; only its last known value is available</source>
        <translation>已删除；只能提供最后已知的值</translation>
    </message>
    <message>
        <source>Changes between revisions {0} and {1} may be missing, because neither the WAL nor a backup fully covers them.</source>
        <translation>修订版本 {0} 到 {1} 之间的变更可能不全，因为 WAL 和备份都没有完整覆盖这一段。</translation>
    </message>
    <message>
        <source>Deleted and recreated: {0}</source>
        <translation>删除后重新创建：{0}</translation>
    </message>
    <message>
        <source>The backup adds nothing, because it was saved after the last compaction. Use an older one.</source>
        <translation>这个备份是在最近一次压缩之后保存的，因此没有补充任何内容。请使用更早的备份。</translation>
    </message>
    <message>
        <source>Old versions take up {0}, and free pages {1}. Compacting discards the history, so save a snapshot first.</source>
        <translation>旧版本占用 {0}，空闲页占用 {1}。压缩会丢弃历史，请先保存快照。</translation>
    </message>
    <message>
        <source>The latest version of {0} takes up {1}, and its old versions {2}.</source>
        <translation>{0} 的最新版本占用 {1}，旧版本占用 {2}。</translation>
    </message>
    <message>
        <source>The NOSPACE alarm is active: a member exceeded its quota, so the cluster rejects puts. Compact and defragment, or raise the quota, and then run etcdctl alarm disarm.</source>
        <translation>NOSPACE 告警已触发：有成员超出了配额，集群因此拒绝写入。请先压缩并整理碎片，或者提高配额，再运行 etcdctl alarm disarm。</translation>
    </message>
    <message>
        <source>Kubernetes had already marked {0} of the objects for deletion, and would delete them again. Start at an earlier revision, or export YAML.</source>
        <translation>有 {0} 个对象已被 Kubernetes 标记为删除，恢复后会再次被删除。请从更早的修订版本开始，或导出 YAML。</translation>
    </message>
    <message>
        <source>Deleted; its last write may not have happened, so its value is doubtful</source>
        <translation>已删除；最后一次写入可能没有生效，因此它的值存疑</translation>
    </message>
    <message>
        <source>Happened at an unknown revision, perhaps outside this range: {0}</source>
        <translation>确已发生，但修订版本未知，可能不在此范围内：{0}</translation>
    </message>
    <message>
        <source>May not have happened: {0}</source>
        <translation>可能没有发生：{0}</translation>
    </message>
    <message>
        <source>absent</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>&quot;{0}&quot;</source>
        <translation>“{0}”</translation>
    </message>
    <message>
        <source>{0} (WAL entry {1})</source>
        <translation>{0}（WAL 条目 {1}）</translation>
    </message>
    <message>
        <source>one of {0} older values</source>
        <translation>更早的 {0} 个值之一</translation>
    </message>
    <message>
        <source>something that the files do not show</source>
        <translation>文件中没有记录的状态</translation>
    </message>
    <message>
        <source>{0}, {1}</source>
        <translation>{0}、{1}</translation>
    </message>
    <message>
        <source>{0} or {1}</source>
        <translation>{0}，或者 {1}</translation>
    </message>
    <message>
        <source>{0} leases take up at least {1} of “Other”. Compacting does not remove them; they have to expire or be revoked.</source>
        <translation>{0} 个租约在“其他”中至少占 {1}。压缩不会删除租约，只能等它们过期或将其撤销。</translation>
    </message>
    <message>
        <source>Users and roles take up at least {0} of “Other”. Compacting does not remove them.</source>
        <translation>用户和角色在“其他”中至少占 {0}。压缩不会删除它们。</translation>
    </message>
    <message>
        <source>Members and alarms take up at least {0} of “Other”. Compacting does not remove them.</source>
        <translation>成员和告警在“其他”中至少占 {0}。压缩不会删除它们。</translation>
    </message>
    <message>
        <source>The WAL takes up another {0}, which neither the quota nor a compaction affects.</source>
        <translation>WAL 另占 {0}，它不计入配额，也不受压缩影响。</translation>
    </message>
    <message>
        <source>The .snap files, which hold the keys of the v2 API, take up another {0}.</source>
        <translation>保存 v2 API 键的 .snap 文件另占 {0}。</translation>
    </message>
    <message>
        <source>Other files in the data directory take up {0}. The largest is {1}.</source>
        <translation>数据目录中的其他文件占 {0}，最大的是 {1}。</translation>
    </message>
    <message>
        <source>Skipped, because the Job or Pod had finished, and would run again</source>
        <translation>已跳过，因为该 Job 或 Pod 已经结束，导入后会再次运行</translation>
    </message>
    <message>
        <source>Exported although a controller owns it, because its data cannot be recreated</source>
        <translation>虽然由控制器管理，但其数据无法重建，因此已导出</translation>
    </message>
    <message>
        <source>Exported as {0}, which Kubernetes 1.{1} removed; convert it for a newer cluster</source>
        <translation>已按 {0} 导出，但 Kubernetes 1.{1} 已移除该版本；用于更新的集群前请先转换</translation>
    </message>
    <message>
        <source>This claim stays Pending, because it names its old volume. If that volume was retained, remove claimRef.uid from the volume. Otherwise, remove volumeName from the claim, which then gets an empty volume</source>
        <translation>该 PVC 指定了原来的卷，因此会一直处于 Pending 状态。如果该卷被保留，请删除卷上的 claimRef.uid；否则请删除 PVC 中的 volumeName，它会得到一个空卷</translation>
    </message>
    <message>
        <source>Load the file with “kubectl apply --server-side -f FILE”. Without that flag, kubectl rejects objects above 256 KiB.</source>
        <translation>请用“kubectl apply --server-side -f FILE”导入该文件。不加此参数时，kubectl 会拒绝大于 256 KiB 的对象。</translation>
    </message>
    <message>
        <source>Range deletions or lease revocations, starting with WAL entry {0}, may have deleted keys that are older than the WAL. Only a backup from just before can list those keys.</source>
        <translation>从 WAL 条目 {0} 起的范围删除或租约撤销可能删除了比 WAL 更早的键。只有紧挨在此之前的备份才能列出这些键。</translation>
    </message>
    <message>
        <source>{0}, from WAL entry {1}, which may have had no effect on this key</source>
        <translation>{0}，来自 WAL 条目 {1}，该条目可能没有改变这个键</translation>
    </message>
    <message>
        <source>another version ({0})</source>
        <translation>另一个版本（{0}）</translation>
    </message>
    <message>
        <source>Skipped, because the files do not show whether the Pod had finished</source>
        <translation>已跳过，因为从文件中无法得知该 Pod 是否已经结束</translation>
    </message>
    <message>
        <source>Exported with “suspend: true”, because the files do not show whether the Job had finished</source>
        <translation>导出时加上了“suspend: true”，因为从文件中无法得知该 Job 是否已经结束</translation>
    </message>
    <message>
        <source>Load this object with “kubectl create” instead, because a server-side apply rejects or changes its control characters</source>
        <translation>请改用“kubectl create”导入该对象，因为服务端 apply 会拒绝或改动其中的控制字符</translation>
    </message>
    <message>
        <source>Skipped {0} of the keys, because their values are older than the known history. An older backup may have them: {1}</source>
        <translation>跳过了 {0} 个键，因为它们的值早于已知的历史。更早的备份中可能有这些值：{1}</translation>
    </message>
    <message>
        <source>The value of {0} of the exported keys is doubtful: {1}</source>
        <translation>导出的键中有 {0} 个的值存疑：{1}</translation>
    </message>
    <message>
        <source>its lease expired or was revoked</source>
        <translation>其租约已过期或被撤销</translation>
    </message>
    <message>
        <source>Some keys are doubtful, so changes to them may be missing or wrong.</source>
        <translation>有些键存疑，因此它们的变更可能缺失或有误。</translation>
    </message>
    <message>
        <source>A snapshot cannot mark keys as doubtful. It has a guess for each of them, which looks certain after a restore, so keep the list of these keys.</source>
        <translation>快照无法标记存疑的键。这些键在快照中的值只是猜测，恢复后却与确定的值无异，因此请保留这些键的列表。</translation>
    </message>
    <message>
        <source>Each doubtful object is a guess. YAML can only mark it with a comment, which kubectl ignores, so review these objects before you apply the file.</source>
        <translation>存疑的对象只是猜测。YAML 只能用注释标记它们，而 kubectl 会忽略注释，因此请在应用该文件前检查这些对象。</translation>
    </message>
    <message>
        <source>Created; its later changes may be outside this range</source>
        <translation>已创建；之后的更改可能不在此范围内</translation>
    </message>
    <message>
        <source>Created; a later deletion or write may not have happened</source>
        <translation>已创建；之后的某次删除或写入可能没有发生</translation>
    </message>
    <message>
        <source>Created; its last write may be outside this range, so its value is doubtful</source>
        <translation>已创建；最后一次写入可能不在此范围内，因此它的值存疑</translation>
    </message>
    <message>
        <source>Created; its last write may not have happened, so its value is doubtful</source>
        <translation>已创建；最后一次写入可能没有发生，因此它的值存疑</translation>
    </message>
    <message>
        <source>Each doubtful value is a guess. The file marks it with &quot;certain&quot;:false, and lists any other values that are known.</source>
        <translation>每个存疑的值都是猜测。文件用 &quot;certain&quot;:false 标记它，并列出已知的其他可能值（如果有）。</translation>
    </message>
    <message>
        <source>The file lacks {0} of the doubtful keys, because they may not have existed. Restore shows what is known about them: {1}</source>
        <translation>文件中缺少 {0} 个存疑的键，因为它们当时可能不存在。“恢复”会显示关于它们的已知信息：{1}</translation>
    </message>
    <message>
        <source>its lease was revoked</source>
        <translation>它的租约被撤销</translation>
    </message>
    <message>
        <source>lease {0} was revoked</source>
        <translation>租约 {0} 被撤销</translation>
    </message>
    <message>
        <source>Exported the last known value for {0} of the keys, because they did not exist at the starting revision, or their value there is unknown.</source>
        <translation>有 {0} 个键导出的是最后已知的值，因为它们在起始修订版本时不存在，或当时的值未知。</translation>
    </message>
</context>
<context>
    <name>HistoryAxis</name>
    <message>
        <source>Compacted at %1</source>
        <translation>已压缩至 %1</translation>
    </message>
    <message>
        <source>From %1</source>
        <translation>自 %1 起</translation>
    </message>
</context>
<context>
    <name>HistoryStatus</name>
    <message>
        <source>Reading the WAL…</source>
        <translation>正在读取 WAL…</translation>
    </message>
    <message>
        <source>Reading all versions…</source>
        <translation>正在读取所有版本…</translation>
    </message>
    <message>
        <source>Reading was canceled, so versions may be missing.</source>
        <translation>读取已取消，因此可能缺少一些版本。</translation>
    </message>
    <message>
        <source>This shows the store as of revision %1.</source>
        <translation>这里显示的是修订版本 %1 时的存储。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Scan again</source>
        <translation>重新扫描</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
</context>
<context>
    <name>InlineQuestion</name>
    <message>
        <source>Reveal</source>
        <translation>揭晓</translation>
    </message>
    <message>
        <source>Find out</source>
        <translation>验证一下</translation>
    </message>
</context>
<context>
    <name>Inspector</name>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>WAL</source>
        <translation>WAL</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>空间</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>安全</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>控制台</translation>
    </message>
</context>
<context>
    <name>InspectorPage</name>
    <message>
        <source>This is a recording</source>
        <translation>这是一段录像</translation>
    </message>
    <message>
        <source>A recording contains what the nodes reported: elections, messages, log entries and key changes. The store, watches and files are available only while a cluster is open.</source>
        <translation>录像包含节点报告的内容：选举、消息、日志条目和键的变更。存储、监听和文件只有在集群打开时才能读取。</translation>
    </message>
    <message>
        <source>Open in the Keys workspace ↗</source>
        <translation>在“键”工作区中打开 ↗</translation>
    </message>
    <message>
        <source>Open in the WAL workspace ↗</source>
        <translation>在 WAL 工作区中打开 ↗</translation>
    </message>
</context>
<context>
    <name>Join</name>
    <message>
        <source>authentication is enabled on the cluster at {0}: use --user NAME:PASSWORD. Only root and users with the root role can add a member</source>
        <translation>{0} 上的集群已启用认证：请使用 --user NAME:PASSWORD。只有 root 以及拥有 root 角色的用户才能添加成员</translation>
    </message>
    <message>
        <source>user {1} cannot add a member to the cluster at {0}: use --user with root or a user with the root role</source>
        <translation>用户 {1} 无权向 {0} 上的集群添加成员：请用 --user 指定 root 或拥有 root 角色的用户</translation>
    </message>
    <message>
        <source>{0} {1}: not a readable PEM file</source>
        <translation>{0} {1}：不是可读的 PEM 文件</translation>
    </message>
    <message>
        <source>this cluster&apos;s members use peer TLS, and {0} did not accept the new member&apos;s certificate files: {1}</source>
        <translation>这个集群的成员之间通过 TLS 通信，而 {0} 不接受新成员的证书文件：{1}</translation>
    </message>
    <message>
        <source>the cluster at {0} rejected the user name or password</source>
        <translation>{0} 上的集群拒绝了该用户名或密码</translation>
    </message>
    <message>
        <source>the cluster at {0} has no leader, so no member can join</source>
        <translation>{0} 上的集群没有领导者，因此新成员无法加入</translation>
    </message>
    <message>
        <source>the learner {0} ({1}) is still a member of the cluster at {2}</source>
        <translation>学习者 {0}（{1}）仍是 {2} 上集群的成员</translation>
    </message>
    <message>
        <source>this cluster already has {0} members, the most that Raftarium can show</source>
        <translation>这个集群有&#xa0;{0}&#xa0;个成员：再加一个就无法全部显示了</translation>
    </message>
    <message>
        <source>no member is responding at {0} ({1}). Use a client URL, usually with port 2379</source>
        <translation>{0} 上没有成员响应（{1}）。请使用客户端 URL，端口通常是 2379</translation>
    </message>
    <message>
        <source>{0} runs etcd {1}, but a Raftarium member can only join clusters that run etcd 3.4 to 3.7, because other versions may write log entries that Raftarium cannot apply</source>
        <translation>{0} 运行的是 etcd {1}，而 Raftarium 成员只能加入 etcd 3.4 到 3.7 的集群，因为其他版本可能写入 Raftarium 无法应用的日志条目</translation>
    </message>
    <message>
        <source>{0} is reachable, but a read request failed: {1}</source>
        <translation>{0} 可以连接，但读请求失败：{1}</translation>
    </message>
    <message>
        <source>this cluster already has a learner, {0} ({1}), and etcd allows only one: promote or remove that learner first (etcdctl member promote {1}, etcdctl member remove {1})</source>
        <translation>这个集群里已经有一个学习者 {0}（{1}），而 etcd 只允许一个：请先提升或移除它（etcdctl member promote {1}，etcdctl member remove {1}）</translation>
    </message>
    <message>
        <source>this cluster&apos;s members use peer TLS ({0}), so the new member must use TLS too: specify its certificate and key with --peer-cert and --peer-key, and the cluster&apos;s CA with --peer-cacert</source>
        <translation>这个集群的成员之间通过 TLS 通信（{0}），新成员也必须如此：请用 --peer-cert 和 --peer-key 指定其证书和私钥，用 --peer-cacert 指定集群的 CA</translation>
    </message>
    <message>
        <source>{0} is a local socket: use an http:// or https:// URL</source>
        <translation>{0} 是本机的套接字：请给出 http:// 或 https:// 的 URL</translation>
    </message>
    <message>
        <source>{0}; the learner could not be removed because no other member was reachable ({1}). Retry with &apos;raftariumctl cluster leave {2}&apos;, and add --forget if that cluster no longer exists</source>
        <translation>{0}；连不上其他任何成员，因此无法移除学习者（{1}）。请用“raftariumctl cluster leave {2}”重试；如果该集群已不存在，请加上 --forget</translation>
    </message>
    <message>
        <source>no member can reach this machine at {0}, so the learner was removed: use --peer-url to specify an address that the members can reach, and check your firewall</source>
        <translation>没有成员能通过 {0} 访问本机，因此学习者已被移除：请用 --peer-url 指定各成员能访问的地址，并检查防火墙</translation>
    </message>
    <message>
        <source>{0} is a local cluster, so you cannot leave it: destroy the cluster instead</source>
        <translation>{0} 是本地集群，无法退出：请改为销毁该集群</translation>
    </message>
    <message>
        <source>cluster {0} is still open in process {1}: close the cluster in that process, and the learner will be removed automatically</source>
        <translation>集群 {0} 仍在进程 {1} 中打开：请在该进程中关闭集群，学习者会被自动移除</translation>
    </message>
    <message>
        <source>this cluster already has a learner, and etcd allows only one: promote or remove that learner first</source>
        <translation>这个集群里已经有一个学习者，而 etcd 只允许一个：请先提升或移除它</translation>
    </message>
    <message>
        <source>the members&apos; addresses now belong to a different cluster</source>
        <translation>在这些地址上应答的是另一个集群</translation>
    </message>
    <message>
        <source>the other members connect to {0} at {1}, but this machine cannot reach that address ({2}). The new member would need to reach it too, so the cluster was not changed</source>
        <translation>其他成员通过 {1} 连接 {0}，但本机无法访问该地址（{2}）。新成员也需要访问该地址，因此未对集群做任何改动</translation>
    </message>
    <message>
        <source>{0} advertises the client URL {1}, but this machine cannot reach that URL ({2}). Removing the new member later may require that URL, so the cluster was not changed</source>
        <translation>{0} 公布的客户端 URL 是 {1}，但本机无法访问（{2}）。以后移除新成员时可能需要该 URL，因此未对集群做任何改动</translation>
    </message>
    <message>
        <source>{0} is not a reachable address: use --peer-url to specify an address at which the members can reach this machine</source>
        <translation>{0} 不是可访问的地址：请用 --peer-url 指定各成员能访问的本机地址</translation>
    </message>
    <message>
        <source>{0} is a loopback address, but {1} runs on another machine ({2}): use --peer-url to specify an address at which the members can reach this machine</source>
        <translation>{0} 是回环地址，而 {1} 运行在另一台机器上（{2}）：请用 --peer-url 指定各成员能访问的本机地址</translation>
    </message>
    <message>
        <source>cannot join, because all members must have been up for a few seconds ({0}). Start the members that are down and try again, or connect as a client instead (raftarium --connect)</source>
        <translation>无法加入：所有成员都必须已正常运行数秒（{0}）。请启动宕机的成员后重试，或改为以客户端身份连接（raftarium --connect）</translation>
    </message>
    <message>
        <source>This adds a learner called {1} to the cluster at {0}. All of the cluster’s data, including secrets, is copied to this machine, where only your user account can read it. The learner cannot vote and does not count toward the quorum. When you close the cluster in Raftarium, the learner and the copy are removed.</source>
        <translation>这会向 {0} 的集群添加一个名为 {1} 的学习者（learner）。集群的全部数据（包括机密数据）都会复制到本机，只有你的用户账户可以读取。学习者不能投票，也不计入多数派。在 Raftarium 中关闭该集群时，学习者和数据副本都会被移除。</translation>
    </message>
    <message>
        <source>{0} is only a client certificate, so the leader could not connect to the learner: use --peer-cert and --peer-key with a certificate that also allows serverAuth, or use --connect instead</source>
        <translation>{0} 只是客户端证书，领导者将无法连接学习者：请用 --peer-cert 和 --peer-key 指定同时允许 serverAuth 的证书，或改用 --connect</translation>
    </message>
    <message>
        <source>the certificate {0} is not valid for {1}, so the leader could not connect to the learner: use another --peer-cert, or a --peer-url that the certificate names</source>
        <translation>证书 {0} 对 {1} 无效，领导者将无法连接学习者：请换一个 --peer-cert，或用 --peer-url 指定证书中列出的地址</translation>
    </message>
    <message>
        <source>the learner cannot catch up: it is stuck at index {0} of {1}. Check that the leader can reach {2} and accepts the learner’s certificate</source>
        <translation>学习者无法追上进度：停在索引 {0}，目标是 {1}。请确认领导者能访问 {2}，并且接受学习者的证书</translation>
    </message>
</context>
<context>
    <name>JoinScreen</name>
    <message numerus="yes">
        <source>%n students connected</source>
        <translation>
            <numerusform>已连接 %n 名学生</numerusform>
        </translation>
    </message>
    <message>
        <source>Scan with the camera app. No account is needed, and votes are anonymous.</source>
        <translation>请用相机扫码（微信可能打不开）。无需账号，投票匿名。</translation>
    </message>
</context>
<context>
    <name>KeepVersions</name>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message numerus="yes">
        <source>The newest %Ln versions are kept.</source>
        <translation>
            <numerusform>保留最新的 %Ln&#xa0;个版本。</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep all</source>
        <translation>全部保留</translation>
    </message>
    <message>
        <source>Keep %1</source>
        <translation>保留 %1&#xa0;个</translation>
    </message>
    <message>
        <source>Keep all versions of %1?</source>
        <translation>保留 %1 的全部版本？</translation>
    </message>
    <message>
        <source>Keep %1 versions of %2?</source>
        <translation>保留 %2 的 %1&#xa0;个版本？</translation>
    </message>
    <message>
        <source>Every version is kept until the store is compacted.</source>
        <translation>存储压缩之前，所有版本都会保留。</translation>
    </message>
    <message>
        <source>Versions to keep</source>
        <translation>保留的版本数</translation>
    </message>
    <message>
        <source>At least %1 versions will be discarded. History before revision %2 will no longer be readable.</source>
        <translation>至少将删除 %1 个版本。%2 之前的修订版本将无法再读取。</translation>
    </message>
    <message numerus="yes">
        <source>Only %Ln versions are stored, so nothing will be discarded yet.</source>
        <translation>
            <numerusform>目前只有&#xa0;%Ln&#xa0;个版本，暂时不会删除。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln versions will be discarded. History before revision %1 will no longer be readable.</source>
        <translation>
            <numerusform>会删除 %Ln&#xa0;个版本。修订版本&#xa0;%1 之前的历史将无法再读取。</numerusform>
        </translation>
    </message>
    <message>
        <source>The key will be rewritten with this version limit. %1</source>
        <translation>按此上限重写这个键。%1</translation>
    </message>
</context>
<context>
    <name>KeyAxisView</name>
    <message>
        <source>History of %1</source>
        <translation>%1 的历史</translation>
    </message>
    <message>
        <source>compacted at %1</source>
        <translation>在 %1&#xa0;处压缩</translation>
    </message>
    <message>
        <source>generation %1 · from %2</source>
        <translation>第&#xa0;%1&#xa0;代 · 从 %2 起</translation>
    </message>
    <message>
        <source>generation %1 · %2 to %3</source>
        <translation>第&#xa0;%1&#xa0;代 · %2 到 %3</translation>
    </message>
    <message>
        <source>deleted at revision %1</source>
        <translation>在修订版本&#xa0;%1 删除</translation>
    </message>
    <message>
        <source>version %1, revision %2</source>
        <translation>版本&#xa0;%1，修订版本&#xa0;%2</translation>
    </message>
    <message>
        <source>Deleted at revision %1</source>
        <translation>在修订版本&#xa0;%1 删除</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln older changes</source>
        <translation>
            <numerusform>%Ln&#xa0;个更早的变更</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln newer changes</source>
        <translation>
            <numerusform>%Ln&#xa0;个更新的变更</numerusform>
        </translation>
    </message>
    <message>
        <source>created at %1</source>
        <translation>创建于 %1</translation>
    </message>
    <message>
        <source>revisions %1 to %2</source>
        <translation>修订版本 %1 至 %2</translation>
    </message>
    <message>
        <source>This version was written at revision %1 and later removed by compaction.</source>
        <translation>此版本写入于修订版本&#xa0;%1，后来在压缩时被删除。</translation>
    </message>
    <message>
        <source>Compaction kept this version because it was the key’s current version at revision %1.</source>
        <translation>压缩保留了这个版本，因为它在修订版本&#xa0;%1&#xa0;时是最新的。</translation>
    </message>
    <message>
        <source>Click to show this value. Shift+click to compare it with the version marked B.</source>
        <translation>点击显示这个值。Shift+点击与 B 比较。</translation>
    </message>
    <message>
        <source>Show older changes. Only the most recent history is loaded.</source>
        <translation>显示更早的变更。仅加载了最近的历史。</translation>
    </message>
    <message>
        <source>Generation %1</source>
        <translation>第 %1 代</translation>
    </message>
</context>
<context>
    <name>KeyCommands</name>
    <message>
        <source>New key…</source>
        <translation>新建键…</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>导入…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Copy…</source>
        <translation>复制…</translation>
    </message>
    <message>
        <source>Move…</source>
        <translation>移动…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>恢复…</translation>
    </message>
    <message>
        <source>These files are read-only. Use Restore to write their keys to a cluster.</source>
        <translation>这些文件是只读的。要把其中的键写入集群，请使用“恢复”。</translation>
    </message>
    <message>
        <source>A recording is read-only.</source>
        <translation>录像是只读的。</translation>
    </message>
    <message>
        <source>This cluster is open read-only. To allow writes, click Read-only in the header.</source>
        <translation>这个集群以只读方式打开。要允许写入，请点击顶栏中的“只读”。</translation>
    </message>
    <message>
        <source>The recording is still being read.</source>
        <translation>录像还在读取中。</translation>
    </message>
    <message>
        <source>No node is reachable.</source>
        <translation>没有可连接的节点。</translation>
    </message>
    <message>
        <source>Select a key first.</source>
        <translation>请先选择一个键。</translation>
    </message>
    <message>
        <source>The value is still being read.</source>
        <translation>值还在读取中。</translation>
    </message>
    <message>
        <source>This value is too long to edit here. To replace it, import a file.</source>
        <translation>值太长，无法在此编辑。如需替换，请从文件导入。</translation>
    </message>
    <message>
        <source>Select the keys in the Overview.</source>
        <translation>请在“概览”中选择键。</translation>
    </message>
    <message>
        <source>This key does not exist now.</source>
        <translation>这个键现在不存在。</translation>
    </message>
    <message>
        <source>Select a key or a prefix first.</source>
        <translation>请先选择一个键或前缀。</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln keys?</source>
        <translation>
            <numerusform>删除 %Ln&#xa0;个键？</numerusform>
        </translation>
    </message>
    <message>
        <source>The keys are deleted atomically, and only if none of them has changed since revision %1. Their history remains readable until the store is compacted.</source>
        <translation>这些键会被原子地删除，前提是它们在修订版本 %1 之后都没有变更。存储压缩之前，仍可查看它们的历史。</translation>
    </message>
</context>
<context>
    <name>KeyHeader</name>
    <message>
        <source>Deleted at revision %1</source>
        <translation>在修订版本&#xa0;%1 删除</translation>
    </message>
    <message>
        <source>Did not exist at revision %1</source>
        <translation>在修订版本&#xa0;%1&#xa0;时不存在</translation>
    </message>
    <message numerus="yes">
        <source>The recording contains only %1 of %Ln bytes</source>
        <translation>
            <numerusform>录像仅含&#xa0;%Ln&#xa0;字节中的 %1&#xa0;字节</numerusform>
        </translation>
    </message>
    <message>
        <source>Copy the key</source>
        <translation>复制键</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted</source>
        <translation>修订版本&#xa0;%1 已被压缩</translation>
    </message>
    <message>
        <source>Back to the whole store (Backspace)</source>
        <translation>返回整个存储（Backspace）</translation>
    </message>
    <message>
        <source>The history is incomplete: versions may be missing</source>
        <translation>历史不完整：可能缺少版本</translation>
    </message>
    <message>
        <source>At revision %4: version %1 · created %2 · modified %3</source>
        <translation>修订版本 %4 时：版本 %1 · 创建于 %2 · 修改于 %3</translation>
    </message>
    <message>
        <source>Now: version %1 · created %2 · modified %3</source>
        <translation>现在：版本&#xa0;%1 · 创建于 %2 · 修改于 %3</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>%1 s left</source>
        <translation>剩余 %1 秒</translation>
    </message>
    <message>
        <source>Doubtful: this key’s latest state is a guess. It could also be %1.</source>
        <translation>存疑：此键的最新状态只是猜测，也可能是 %1。</translation>
    </message>
    <message>
        <source>The version at revision %1 is not stored</source>
        <translation>存储中没有修订版本 %1 时的版本</translation>
    </message>
</context>
<context>
    <name>KeyList</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>The keys could not be read.</source>
        <translation>无法读取键。</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
    <message>
        <source>No key contains “%1”</source>
        <translation>没有键包含“%1”</translation>
    </message>
    <message>
        <source>The store is empty</source>
        <translation>存储是空的</translation>
    </message>
    <message>
        <source>No value contains “%1”</source>
        <translation>没有值包含“%1”</translation>
    </message>
    <message>
        <source>No deleted key contains “%1”</source>
        <translation>没有已删除的键包含“%1”</translation>
    </message>
    <message>
        <source>Revision %1 has been compacted</source>
        <translation>修订版本&#xa0;%1 已被压缩</translation>
    </message>
    <message>
        <source>The keys at that revision are no longer available. The oldest readable revision is %1.</source>
        <translation>该修订版本的键已不可用。可以读取的最旧修订版本是 %1。</translation>
    </message>
    <message>
        <source>Searching the recording…</source>
        <translation>正在搜索录像…</translation>
    </message>
    <message>
        <source>No node is reachable</source>
        <translation>没有可连接的节点</translation>
    </message>
    <message>
        <source>No key starts with “%1”</source>
        <translation>没有键以“%1”开头</translation>
    </message>
    <message>
        <source>No keys have changed yet</source>
        <translation>还没有键变更过</translation>
    </message>
    <message>
        <source>Start a node or heal the partition.</source>
        <translation>请启动一个节点，或修复网络分区。</translation>
    </message>
    <message>
        <source>No node is reachable, so the keys are shown as of revision %1.</source>
        <translation>没有可连接的节点。这些键是在修订版本 %1 读取的。</translation>
    </message>
    <message>
        <source>A recording contains only the keys that changed while it was being recorded.</source>
        <translation>录像只包含录制期间变更过的键。</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>Deleted at</source>
        <translation>删除于</translation>
    </message>
    <message>
        <source>Raftarium keeps trying. Check your network connection or tunnel.</source>
        <translation>Raftarium 会继续重试。请检查网络连接或隧道。</translation>
    </message>
    <message>
        <source>Nothing found so far</source>
        <translation>暂未找到</translation>
    </message>
    <message>
        <source>No deleted keys are stored</source>
        <translation>存储中没有已删除的键</translation>
    </message>
    <message>
        <source>The search is incomplete.</source>
        <translation>搜索尚不完整。</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Click “New key…”, or run etcdctl put in a terminal.</source>
        <translation>点击“新建键…”，或在终端中运行 etcdctl put。</translation>
    </message>
    <message>
        <source>Reading the WAL…</source>
        <translation>正在读取 WAL…</translation>
    </message>
    <message>
        <source>The Keys workspace may still find them in the WAL.</source>
        <translation>“键”工作区也许还能从 WAL 中找到它们。</translation>
    </message>
    <message>
        <source>There were no keys at revision %1</source>
        <translation>修订版本 %1 时还没有任何键</translation>
    </message>
    <message>
        <source>A read failed, so the keys are shown as of revision %1.</source>
        <translation>读取失败，显示的是截至修订版本 %1 的键。</translation>
    </message>
</context>
<context>
    <name>KeyMenu</name>
    <message numerus="yes">
        <source>%Ln selected</source>
        <translation>
            <numerusform>已选 %Ln&#xa0;个</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>KeyPrefixBar</name>
    <message>
        <source>You don’t have permission to read all keys. Enter a prefix that you are allowed to read.</source>
        <translation>你没有读取全部键的权限。请输入你有权读取的前缀。</translation>
    </message>
    <message>
        <source>You don’t have permission to read the keys that start with “%1”. Enter a different prefix.</source>
        <translation>你没有权限读取以“%1”开头的键。请输入其他前缀。</translation>
    </message>
    <message>
        <source>Key prefix</source>
        <translation>键前缀</translation>
    </message>
    <message>
        <source>Prefix</source>
        <translation>前缀</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>更改…</translation>
    </message>
</context>
<context>
    <name>KeyRow</name>
    <message numerus="yes">
        <source>%Ln keys</source>
        <translation>
            <numerusform>%Ln&#xa0;个键</numerusform>
        </translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>Later changes are unknown, because there are too many keys to check or a read failed.</source>
        <translation>无法确定此后是否有变更：键太多而未检查，或读取失败。</translation>
    </message>
    <message>
        <source>The files do not prove what this was at that revision, or that it existed.</source>
        <translation>文件无法证明它在该修订版本时的值，也无法证明它当时存在。</translation>
    </message>
</context>
<context>
    <name>KeyRows</name>
    <message>
        <source>Key index, in memory</source>
        <translation>键索引，在内存中</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 已删除</translation>
    </message>
    <message>
        <source>%1 version %2</source>
        <translation>%1 版本&#xa0;%2</translation>
    </message>
    <message>
        <source>Backend, on disk</source>
        <translation>后端，在磁盘上</translation>
    </message>
    <message>
        <source>17-byte key</source>
        <translation>17 字节的键</translation>
    </message>
    <message>
        <source>record</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>Only the newest %1 revisions are shown.</source>
        <translation>仅显示最新的 %1 个修订版本。</translation>
    </message>
    <message>
        <source>enter a key</source>
        <translation>输入键</translation>
    </message>
    <message>
        <source>The store has no revisions of this key.</source>
        <translation>存储中没有这个键的修订版本。</translation>
    </message>
    <message numerus="yes">
        <source>The latest %n versions are kept.</source>
        <translation>
            <numerusform>保留最新的 %n 个版本。</numerusform>
        </translation>
    </message>
    <message>
        <source>Showing %1 of the latest %2 rows</source>
        <translation>最新 %2&#xa0;行中的 %1&#xa0;行</translation>
    </message>
    <message>
        <source>Select a change</source>
        <translation>选择一次变更</translation>
    </message>
</context>
<context>
    <name>KeySheet</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
</context>
<context>
    <name>KeyToolbar</name>
    <message>
        <source>Commands on keys</source>
        <translation>键的操作</translation>
    </message>
    <message numerus="yes">
        <source>%Ln selected</source>
        <translation>
            <numerusform>已选 %Ln&#xa0;个</numerusform>
        </translation>
    </message>
    <message>
        <source>Clear selection</source>
        <translation>取消选择</translation>
    </message>
</context>
<context>
    <name>KeysPanel</name>
    <message>
        <source>The key’s history could not be read.</source>
        <translation>无法读取这个键的历史。</translation>
    </message>
</context>
<context>
    <name>KeysWorkspace</name>
    <message>
        <source>Click</source>
        <translation>单击</translation>
    </message>
    <message>
        <source>Compare with previous</source>
        <translation>与上一版本比较</translation>
    </message>
    <message>
        <source>Shift+click</source>
        <translation>Shift + 单击</translation>
    </message>
    <message>
        <source>Choose A</source>
        <translation>选为 A</translation>
    </message>
    <message>
        <source>No key is selected</source>
        <translation>未选择键</translation>
    </message>
    <message>
        <source>Select a key to see its versions and what changed between them.</source>
        <translation>选择一个键，查看它的各个版本及版本间的变化。</translation>
    </message>
    <message>
        <source>No keys to show</source>
        <translation>没有可显示的键</translation>
    </message>
    <message>
        <source>Open a cluster, a data directory or a snapshot file to browse its keys.</source>
        <translation>打开集群、数据目录或快照文件，即可浏览其中的键。</translation>
    </message>
    <message>
        <source>Open folder…</source>
        <translation>打开文件夹…</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>空格</translation>
    </message>
    <message>
        <source>Select</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>Show history</source>
        <translation>查看历史</translation>
    </message>
    <message>
        <source>Reading the WAL…</source>
        <translation>正在读取 WAL…</translation>
    </message>
    <message>
        <source>The keys of revision %1 are unknown</source>
        <translation>修订版本 %1 涉及哪些键未知</translation>
    </message>
    <message>
        <source>It was compacted, or it only deleted keys. Press Backspace for the overview.</source>
        <translation>它已被压缩，或者只删除了键。按 Backspace 返回概览。</translation>
    </message>
    <message>
        <source>Compare two different versions first.</source>
        <translation>请先比较两个不同的版本。</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Search keys</source>
        <translation>搜索键</translation>
    </message>
    <message>
        <source>Go to a revision</source>
        <translation>转到修订版本</translation>
    </message>
    <message>
        <source>Close the key, or go up one level</source>
        <translation>关闭该键，或返回上一级</translation>
    </message>
    <message>
        <source>Next change</source>
        <translation>下一处变化</translation>
    </message>
    <message>
        <source>Previous change</source>
        <translation>上一处变化</translation>
    </message>
</context>
<context>
    <name>LatencyPlots</name>
    <message>
        <source>median %1</source>
        <translation>中位数 %1</translation>
    </message>
    <message>
        <source>fsync</source>
        <translation>fsync</translation>
    </message>
    <message>
        <source>apply</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>%1: median %2, p99 %3</source>
        <translation>%1：中位数 %2，p99 为 %3</translation>
    </message>
    <message>
        <source>p99 %1</source>
        <translation>p99 为 %1</translation>
    </message>
    <message>
        <source>Time taken to fsync the WAL</source>
        <translation>对 WAL 执行 fsync 的耗时</translation>
    </message>
    <message>
        <source>Time from when an entry is committed until it is applied to the store</source>
        <translation>条目从提交到应用至存储的耗时</translation>
    </message>
    <message>
        <source>No writes seen in the last minute.</source>
        <translation>最近一分钟未观察到写入。</translation>
    </message>
    <message>
        <source>No applied entries seen in the last minute.</source>
        <translation>最近一分钟未观察到条目被应用。</translation>
    </message>
</context>
<context>
    <name>LearnerBox</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1，共&#xa0;%2</translation>
    </message>
    <message>
        <source>Promote %1 when ready</source>
        <translation>就绪后提升 %1</translation>
    </message>
    <message>
        <source>Promote now</source>
        <translation>立即提升</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>%1 can be promoted</source>
        <translation>%1 可以提升</translation>
    </message>
    <message>
        <source>%1 is catching up</source>
        <translation>%1 正在追赶</translation>
    </message>
    <message>
        <source>needs %1 (90%)</source>
        <translation>需要&#xa0;%1，即 90%</translation>
    </message>
    <message>
        <source>%1 has %2 of %3 entries and needs %4 to be promoted</source>
        <translation>%1 已有&#xa0;%3&#xa0;个条目中的 %2&#xa0;个，达到&#xa0;%4&#xa0;个才能提升</translation>
    </message>
    <message>
        <source>Wait until the learner has 90% of the log, then promote the learner to voter</source>
        <translation>等学习者收到 90% 的日志后，再把它提升为投票成员</translation>
    </message>
</context>
<context>
    <name>LeaseCard</name>
    <message>
        <source>Lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message numerus="yes">
        <source>of %1 s · %n keys</source>
        <translation>
            <numerusform>共&#xa0;%1&#xa0;秒 · %n&#xa0;个键</numerusform>
        </translation>
    </message>
    <message>
        <source>of %1 s</source>
        <translation>共&#xa0;%1&#xa0;秒</translation>
    </message>
    <message>
        <source>%1 s of %2 s remaining</source>
        <translation>共&#xa0;%2&#xa0;秒，还剩 %1&#xa0;秒</translation>
    </message>
</context>
<context>
    <name>LeaseDetail</name>
    <message>
        <source>Revoke the lease?</source>
        <translation>撤销这个租约？</translation>
    </message>
    <message>
        <source>Revoke</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Renew</source>
        <translation>续约</translation>
    </message>
    <message>
        <source>Revoke…</source>
        <translation>撤销…</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Put</source>
        <translation>写入</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>还有&#xa0;%n&#xa0;个</numerusform>
        </translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已到期</translation>
    </message>
    <message>
        <source>key to attach</source>
        <translation>要关联的键</translation>
    </message>
    <message>
        <source>Attached keys</source>
        <translation>关联的键</translation>
    </message>
    <message>
        <source>Show the key’s history</source>
        <translation>查看这个键的历史</translation>
    </message>
    <message>
        <source>TTL history</source>
        <translation>TTL 历史</translation>
    </message>
    <message>
        <source>This lease has no keys.</source>
        <translation>这个租约没有关联的键。</translation>
    </message>
    <message numerus="yes">
        <source>The %n keys attached to this lease will be deleted immediately.</source>
        <translation>
            <numerusform>它关联的 %n 个键会被立即删除。</numerusform>
        </translation>
    </message>
    <message>
        <source>Any keys attached to this lease will be deleted immediately.</source>
        <translation>绑定到这个租约的所有键都会立即被删除。</translation>
    </message>
    <message>
        <source>This user does not have permission to read the keys attached to this lease.</source>
        <translation>当前用户无权读取绑定到这个租约的键。</translation>
    </message>
</context>
<context>
    <name>LeasesPanel</name>
    <message>
        <source>seconds (60)</source>
        <translation>秒数（60）</translation>
    </message>
    <message>
        <source>Grant a lease</source>
        <translation>授予租约</translation>
    </message>
    <message>
        <source>TTLs are tracked by the leader, %1</source>
        <translation>TTL 由领导者 %1 计时</translation>
    </message>
    <message>
        <source>TTLs are not tracked while there is no leader</source>
        <translation>没有领导者时，TTL 不计时</translation>
    </message>
    <message>
        <source>No leases</source>
        <translation>没有租约</translation>
    </message>
    <message>
        <source>Lease data is polled from etcd’s lease API.</source>
        <translation>通过 etcd 的租约 API 轮询得到。</translation>
    </message>
    <message>
        <source>Click a lease to see its keys and renewal history.</source>
        <translation>点击一个租约，查看它的键和续约记录。</translation>
    </message>
    <message>
        <source>A key attached to a lease is deleted when the lease expires. Clients keep their leases alive by renewing them periodically.</source>
        <translation>租约到期时，与它关联的键会被删除。客户端通过定期续约使租约保持有效。</translation>
    </message>
    <message>
        <source>This user does not have permission to read the leases.</source>
        <translation>当前用户无权读取租约。</translation>
    </message>
    <message>
        <source>The leases could not be read.</source>
        <translation>无法读取租约。</translation>
    </message>
    <message>
        <source>Previous page</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Next page</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>The leases are unknown</source>
        <translation>租约未知</translation>
    </message>
</context>
<context>
    <name>Legend</name>
    <message>
        <source>held</source>
        <translation>已暂扣</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>committed, not on this disk</source>
        <translation>已提交，但不在这块磁盘上</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>append</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>in the log</source>
        <translation>已入日志</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>缓慢</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>candidate</source>
        <translation>候选人</translation>
    </message>
    <message>
        <source>forwarded request</source>
        <translation>转发的请求</translation>
    </message>
    <message>
        <source>read index</source>
        <translation>ReadIndex</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>match</source>
        <translation>match</translation>
    </message>
    <message>
        <source>next</source>
        <translation>next</translation>
    </message>
    <message>
        <source>rejects writes</source>
        <translation>拒绝写入</translation>
    </message>
    <message>
        <source>election timer</source>
        <translation>选举计时器</translation>
    </message>
    <message>
        <source>delivery unknown</source>
        <translation>是否送达未知</translation>
    </message>
    <message>
        <source>learner (non-voting)</source>
        <translation>学习者，无投票权</translation>
    </message>
    <message>
        <source>heartbeat response</source>
        <translation>心跳应答</translation>
    </message>
    <message>
        <source>conflicting</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>vote request</source>
        <translation>投票请求</translation>
    </message>
    <message>
        <source>lossy link</source>
        <translation>丢包链路</translation>
    </message>
    <message>
        <source>holding messages</source>
        <translation>暂扣消息中</translation>
    </message>
    <message>
        <source>healthy link</source>
        <translation>正常链路</translation>
    </message>
    <message>
        <source>pre-vote request</source>
        <translation>预投票请求</translation>
    </message>
    <message>
        <source>victim</source>
        <translation>阻塞（victim）</translation>
    </message>
    <message>
        <source>watcher</source>
        <translation>监听者</translation>
    </message>
    <message>
        <source>event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>unreachable from here</source>
        <translation>从本机无法连接</translation>
    </message>
    <message>
        <source>position in the log</source>
        <translation>日志位置</translation>
    </message>
    <message>
        <source>ReadIndex round</source>
        <translation>ReadIndex 确认轮次</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>folded entries</source>
        <translation>折叠的条目</translation>
    </message>
    <message>
        <source>rejection</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>acknowledgment</source>
        <translation>确认</translation>
    </message>
    <message>
        <source>TimeoutNow</source>
        <translation>TimeoutNow 消息</translation>
    </message>
    <message>
        <source>“no” vote</source>
        <translation>反对票</translation>
    </message>
    <message>
        <source>waiting messages</source>
        <translation>等待中的消息</translation>
    </message>
</context>
<context>
    <name>Lesson</name>
    <message>
        <source>step {0} runs “{1}”, which etcd does not support</source>
        <translation>第 {0} 步要执行“{1}”，而 etcd 不支持</translation>
    </message>
    <message>
        <source>step {0} needs internal state that etcd does not report</source>
        <translation>第 {0} 步需要 etcd 不对外报告的内部状态</translation>
    </message>
    <message>
        <source>its cluster has a setting that etcd does not support</source>
        <translation>它的集群使用了 etcd 不支持的设置</translation>
    </message>
    <message>
        <source>the lesson {0} cannot run on etcd because {1}</source>
        <translation>课程 {0} 不能在 etcd 上运行：{1}</translation>
    </message>
    <message>
        <source>it describes things that only Raftarium nodes can show</source>
        <translation>它讲的内容只有 Raftarium 节点才能展示</translation>
    </message>
    <message>
        <source>it starts from given logs, and etcd appends entries of its own at each start</source>
        <translation>它从给定的日志启动，而 etcd 每次启动都会追加自己的条目</translation>
    </message>
    <message>
        <source>You sent a request.</source>
        <translation>你发送了一个请求。</translation>
    </message>
    <message>
        <source>You changed the cluster.</source>
        <translation>你改动了集群。</translation>
    </message>
    <message>
        <source>You killed {0}.</source>
        <translation>你杀死了 {0}。</translation>
    </message>
    <message>
        <source>You changed {0}.</source>
        <translation>你对 {0} 做了操作。</translation>
    </message>
    <message>
        <source>You ran “{0}”.</source>
        <translation>你运行了“{0}”。</translation>
    </message>
</context>
<context>
    <name>LessonAnswer</name>
    <message>
        <source>You chose %1. The answer is %2: %3</source>
        <translation>你选择了 %1。答案是 %2：%3</translation>
    </message>
    <message>
        <source>You made no prediction. The answer is %1: %2</source>
        <translation>你没有作出预测。答案是 %1：%2</translation>
    </message>
    <message>
        <source>The class chose %1. The answer is %2: %3</source>
        <translation>全班选的是 %1。答案是 %2：%3</translation>
    </message>
    <message>
        <source>The vote was tied. The answer is %1: %2</source>
        <translation>票数相同。答案是 %1：%2</translation>
    </message>
    <message>
        <source>You answered %1. The answer is %2.</source>
        <translation>你的回答是 %1，答案是 %2。</translation>
    </message>
    <message>
        <source>You made no prediction. The answer is %1.</source>
        <translation>你没有做出预测。答案是 %1。</translation>
    </message>
</context>
<context>
    <name>LessonBrowser</name>
    <message numerus="yes">
        <source>%n result(s)</source>
        <translation>
            <numerusform>%n 个结果</numerusform>
        </translation>
    </message>
    <message>
        <source>Course</source>
        <translation>课程</translation>
    </message>
</context>
<context>
    <name>LessonCaption</name>
    <message>
        <source>Show me</source>
        <translation>演示给我看</translation>
    </message>
    <message>
        <source>Show one possible solution</source>
        <translation>演示一种可行的解法</translation>
    </message>
    <message>
        <source>Reset this step</source>
        <translation>重置这一步</translation>
    </message>
    <message>
        <source>Keep waiting</source>
        <translation>继续等待</translation>
    </message>
    <message>
        <source>Start a new cluster and replay the lesson up to this step</source>
        <translation>启动新集群并回放到这一步</translation>
    </message>
</context>
<context>
    <name>LessonChoice</name>
    <message>
        <source>✓ as you predicted</source>
        <translation>✓ 和你的预测一样</translation>
    </message>
    <message>
        <source>✕ your answer</source>
        <translation>✕ 你的回答</translation>
    </message>
    <message>
        <source>✓ actual result</source>
        <translation>✓ 实际结果</translation>
    </message>
    <message>
        <source>✓ correct</source>
        <translation>✓ 正确</translation>
    </message>
    <message>
        <source>✕ your prediction</source>
        <translation>✕ 你的预测</translation>
    </message>
    <message>
        <source>✓ correct answer</source>
        <translation>✓ 正确答案</translation>
    </message>
    <message>
        <source>✕ the class’s choice</source>
        <translation>✕ 全班的选择</translation>
    </message>
</context>
<context>
    <name>LessonCommands</name>
    <message>
        <source>The class answers by voting.</source>
        <translation>这道题由全班投票作答。</translation>
    </message>
    <message>
        <source>Type the answer.</source>
        <translation>请输入答案。</translation>
    </message>
    <message>
        <source>Click the answer, or use ↑ and ↓.</source>
        <translation>请点击答案，或用 ↑ 和 ↓ 选择。</translation>
    </message>
    <message>
        <source>There is no such answer.</source>
        <translation>没有这个选项。</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Go back one step and rewind the cluster view to that moment</source>
        <translation>后退一步，集群视图也回到那一刻</translation>
    </message>
    <message>
        <source>Replay slowly</source>
        <translation>慢放</translation>
    </message>
    <message>
        <source>Replay this step at 1/10 speed. The cluster keeps running.</source>
        <translation>以 1/10 速度重放这一步。集群照常运行。</translation>
    </message>
    <message>
        <source>Pause or run</source>
        <translation>暂停或继续</translation>
    </message>
    <message>
        <source>Choose an answer</source>
        <translation>选择答案</translation>
    </message>
    <message>
        <source>Previous or next answer</source>
        <translation>上一个或下一个选项</translation>
    </message>
</context>
<context>
    <name>LessonEnd</name>
    <message>
        <source>Saved as %1</source>
        <translation>已保存为 %1</translation>
    </message>
    <message>
        <source>your name</source>
        <translation>你的名字</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>离开</translation>
    </message>
    <message>
        <source>Common misconceptions</source>
        <translation>常见误解</translation>
    </message>
    <message>
        <source>Save answers</source>
        <translation>保存答案</translation>
    </message>
    <message>
        <source>Save a text file in your Documents folder</source>
        <translation>在“文档”文件夹中保存一个文本文件</translation>
    </message>
    <message>
        <source>Export handout…</source>
        <translation>导出课堂讲义…</translation>
    </message>
    <message>
        <source>Export a web page, screenshots, the answers and the recording</source>
        <translation>导出网页、截图、答案和录像</translation>
    </message>
    <message>
        <source>Return to your own cluster</source>
        <translation>回到你自己的集群</translation>
    </message>
    <message>
        <source>You predicted every outcome correctly.</source>
        <translation>你的预测全部正确。</translation>
    </message>
    <message>
        <source>Lesson complete</source>
        <translation>本课结束</translation>
    </message>
    <message>
        <source>You missed or skipped these. Press ← to go back to them.</source>
        <translation>下面的题答错或跳过了。按 ← 可以回看。</translation>
    </message>
    <message>
        <source>Correct answers</source>
        <translation>答对的题</translation>
    </message>
</context>
<context>
    <name>LessonHeader</name>
    <message>
        <source>step %1 of %2</source>
        <translation>第&#xa0;%1&#xa0;步，共&#xa0;%2&#xa0;步</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>轮到你了</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>Waiting for the cluster…</source>
        <translation>正在等待集群…</translation>
    </message>
    <message>
        <source>Viewing the past</source>
        <translation>你正在回看过去</translation>
    </message>
    <message>
        <source>Next is queued (← cancels)</source>
        <translation>“下一步”已排队（按 ← 取消）</translation>
    </message>
</context>
<context>
    <name>LessonQuestion</name>
    <message>
        <source>Predict</source>
        <translation>先预测</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>The answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Watch the cluster</source>
        <translation>观察集群</translation>
    </message>
    <message>
        <source>question %1 of %2</source>
        <translation>第&#xa0;%1&#xa0;题，共&#xa0;%2&#xa0;题</translation>
    </message>
    <message>
        <source>Reveal</source>
        <translation>揭晓</translation>
    </message>
    <message>
        <source>→ or Page Down</source>
        <translation>→ 或 Page ↓</translation>
    </message>
    <message>
        <source>Quiz</source>
        <translation>小测验</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>轮到你了</translation>
    </message>
    <message>
        <source>Find out</source>
        <translation>验证一下</translation>
    </message>
</context>
<context>
    <name>LessonRoom</name>
    <message>
        <source>heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>election timeout</source>
        <translation>选举超时</translation>
    </message>
</context>
<context>
    <name>LessonTimers</name>
    <message>
        <source>Whose timer ran out first?</source>
        <translation>谁的计时器最先走完？</translation>
    </message>
    <message>
        <source>✓ voted</source>
        <translation>✓ 已投票</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;秒</translation>
    </message>
    <message>
        <source>Seconds since the last message from the leader</source>
        <translation>距上次收到领导者消息的秒数</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>已超时</translation>
    </message>
    <message>
        <source>If the gap between timeouts were shorter than the network delay, the vote could split. At classroom pace, the timeouts are staggered by more than that delay.</source>
        <translation>如果各节点超时的间隔小于网络延迟，就可能出现选票瓜分（split vote）。课堂节奏下，超时错开的间隔大于网络延迟。</translation>
    </message>
</context>
<context>
    <name>LessonVotes</name>
    <message>
        <source>after discussion</source>
        <translation>讨论后</translation>
    </message>
    <message>
        <source>before discussion</source>
        <translation>讨论前</translation>
    </message>
    <message>
        <source>2nd vote</source>
        <translation>第二轮</translation>
    </message>
    <message>
        <source>1st vote</source>
        <translation>第一轮</translation>
    </message>
</context>
<context>
    <name>Lights</name>
    <message>
        <source>Safety checks: %1</source>
        <translation>安全检查：%1</translation>
    </message>
    <message>
        <source>Data not compared</source>
        <translation>数据未比较</translation>
    </message>
</context>
<context>
    <name>LightsSheet</name>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
    <message>
        <source>This rule was violated: %1</source>
        <translation>这条规则被破坏：%1</translation>
    </message>
    <message>
        <source>Go to this moment and select the event</source>
        <translation>显示这一时刻，并选中当时发生的事</translation>
    </message>
    <message>
        <source>Save recording…</source>
        <translation>保存录像…</translation>
    </message>
    <message>
        <source>Resume checking</source>
        <translation>从这里继续检查</translation>
    </message>
    <message>
        <source>All safety checks</source>
        <translation>所有安全检查</translation>
    </message>
    <message>
        <source>These two events cannot both happen in a cluster that follows the rule. The checks stopped here because later violations might just be consequences of this one.</source>
        <translation>在遵守规则的集群中，这两个事件不可能都发生。检查到此为止，因为之后的违规可能只是这次违规的后果。</translation>
    </message>
    <message>
        <source>Restart the checks from the nodes’ current state. The violation stays marked on the timeline.</source>
        <translation>检查从各节点现在的状态重新开始。时间线上的标记会保留。</translation>
    </message>
    <message>
        <source>%1 (not checked)</source>
        <translation>%1（未检查）</translation>
    </message>
    <message>
        <source>Raft compares logs, not stored data, so it does not repair this. Keep a copy of each node’s data first, because the majority can be wrong. Then replace each node that has wrong data, and disarm any alarm.</source>
        <translation>Raft 只比较日志，不比较存储的数据，因此不会自行修复。多数节点也可能是错的，所以请先备份每个节点的数据，再替换数据有误的节点，然后解除告警。</translation>
    </message>
    <message>
        <source>To compare the values, each member in turn reads its whole store, which can delay writes for a second or more.</source>
        <translation>比较值时，各成员会依次读取整个存储，写入可能因此延迟一秒或更久。</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>正在比较…</translation>
    </message>
    <message>
        <source>Compare values</source>
        <translation>比较值</translation>
    </message>
</context>
<context>
    <name>LinkMenu</name>
    <message>
        <source>%1 – %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>Cut both ways</source>
        <translation>双向切断</translation>
    </message>
    <message>
        <source>Cut %1 → %2</source>
        <translation>切断 %1 → %2</translation>
    </message>
    <message>
        <source>Heal both ways</source>
        <translation>双向修复</translation>
    </message>
    <message>
        <source>Delay 0.2 s</source>
        <translation>延迟 0.2 秒</translation>
    </message>
    <message>
        <source>Delay 2 s</source>
        <translation>延迟 2 秒</translation>
    </message>
    <message>
        <source>No delay</source>
        <translation>不延迟</translation>
    </message>
    <message>
        <source>Hold messages %1 → %2</source>
        <translation>暂扣消息 %1 → %2</translation>
    </message>
    <message>
        <source>Drop half of the messages</source>
        <translation>丢弃一半消息</translation>
    </message>
    <message>
        <source>Delay or drop</source>
        <translation>延迟或丢包</translation>
    </message>
</context>
<context>
    <name>LinkStrip</name>
    <message>
        <source>Select a version to see its log entry and WAL record.</source>
        <translation>选择一个版本以查看其日志条目和 WAL 记录。</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>Next pane</source>
        <translation>下一个窗格</translation>
    </message>
    <message>
        <source>Items linked to the selection</source>
        <translation>与所选内容关联的项目</translation>
    </message>
    <message>
        <source>%1, compacted</source>
        <translation>%1，已压缩</translation>
    </message>
    <message>
        <source>Click a record to see its log entry and revision.</source>
        <translation>点击一条记录，查看它的日志条目和修订版本。</translation>
    </message>
</context>
<context>
    <name>LinksGroup</name>
    <message>
        <source>Links</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>%1 – %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>All links</source>
        <translation>所有链路</translation>
    </message>
    <message>
        <source>One link</source>
        <translation>单条链路</translation>
    </message>
    <message>
        <source>Both ways</source>
        <translation>双向</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;毫秒</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>Hold (some)</source>
        <translation>暂扣（部分）</translation>
    </message>
    <message>
        <source>Hold</source>
        <translation>暂扣</translation>
    </message>
    <message>
        <source>Cut (some)</source>
        <translation>切断（部分）</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Jitter and duplicates</source>
        <translation>抖动与重复</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>up to %1 ms</source>
        <translation>最多 %1&#xa0;毫秒</translation>
    </message>
    <message>
        <source>mixed</source>
        <translation>各不相同</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>放行</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>重新连通</translation>
    </message>
    <message>
        <source>No messages are delivered</source>
        <translation>没有消息能到达</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>重复发送</translation>
    </message>
    <message>
        <source>Hold each message at the sender until you release it</source>
        <translation>把每条消息暂扣在发送方，直到你放行</translation>
    </message>
</context>
<context>
    <name>LoadGroup</name>
    <message>
        <source>Load</source>
        <translation>负载</translation>
    </message>
    <message>
        <source>%1 writes/s</source>
        <translation>每秒 %1&#xa0;次写入</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message>
        <source>%1 failed/s</source>
        <translation>每秒 %1&#xa0;次失败</translation>
    </message>
    <message>
        <source>Generate writes</source>
        <translation>持续写入</translation>
    </message>
    <message>
        <source>no response yet</source>
        <translation>还没有应答</translation>
    </message>
    <message>
        <source>This connection is read-only. You can allow writes from the menu.</source>
        <translation>此连接是只读的。可以在菜单中允许写入。</translation>
    </message>
</context>
<context>
    <name>LoadProgress</name>
    <message>
        <source>Replaying the WAL…</source>
        <translation>正在重放 WAL…</translation>
    </message>
    <message>
        <source>Loading was canceled.</source>
        <translation>已取消加载。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Replay the whole WAL</source>
        <translation>重放整个 WAL</translation>
    </message>
    <message>
        <source>Find the exact revisions of older entries. To save memory, keys are unavailable during the replay.</source>
        <translation>找出较早条目确切的修订版本。为节省内存，重放期间无法查看键。</translation>
    </message>
</context>
<context>
    <name>LoadingRows</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在读取…</translation>
    </message>
</context>
<context>
    <name>LogChart</name>
    <message>
        <source>%1 more</source>
        <translation>另 %1 条</translation>
    </message>
</context>
<context>
    <name>LogMatrix</name>
    <message>
        <source>Logs, %1</source>
        <translation>日志，%1</translation>
    </message>
    <message>
        <source>No response from this node, so its log is unknown.</source>
        <translation>此节点没有响应，因此它的日志未知。</translation>
    </message>
    <message>
        <source>log unknown</source>
        <translation>日志未知</translation>
    </message>
    <message>
        <source>A client can poll each member’s commit and applied index, but not its entries.</source>
        <translation>客户端可以轮询各成员的提交索引和已应用索引，但读不到日志条目。</translation>
    </message>
    <message>
        <source>A client cannot read log entries.</source>
        <translation>客户端读不到日志条目。</translation>
    </message>
</context>
<context>
    <name>LogPanel</name>
    <message>
        <source>in the log</source>
        <translation>已入日志</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>No node is selected</source>
        <translation>没有选择节点</translation>
    </message>
    <message>
        <source>%1 of %2 entries</source>
        <translation>%2&#xa0;个条目中的 %1&#xa0;个</translation>
    </message>
    <message>
        <source>%1 entries</source>
        <translation>%1&#xa0;个条目</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Log entries</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>Entry %1, term %2: %3</source>
        <translation>条目&#xa0;%1，任期&#xa0;%2：%3</translation>
    </message>
    <message>
        <source>will be overwritten</source>
        <translation>将被覆盖</translation>
    </message>
    <message>
        <source>conflicts</source>
        <translation>冲突</translation>
    </message>
    <message>
        <source>text or index</source>
        <translation>文本或索引</translation>
    </message>
    <message>
        <source>No entries yet</source>
        <translation>还没有条目</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>在本节点</translation>
    </message>
    <message>
        <source>Click a node to view its log.</source>
        <translation>点击一个节点，查看它的日志。</translation>
    </message>
    <message>
        <source>Write a key to add an entry to every node’s log.</source>
        <translation>写入一个键，每个节点的日志中就会增加一个条目。</translation>
    </message>
    <message>
        <source>Entries %1 to %2 were written before telemetry started. You can view them in the WAL tab.</source>
        <translation>条目 %1 到 %2 写于遥测开始之前。请查看 WAL 标签页。</translation>
    </message>
    <message>
        <source>%1’s log is unknown</source>
        <translation>%1 的日志未知</translation>
    </message>
    <message>
        <source>This node’s messages and WAL cannot be seen, and etcd’s API does not expose the log.</source>
        <translation>看不到这个节点的消息和 WAL，etcd 的 API 也不公开日志。</translation>
    </message>
</context>
<context>
    <name>LogPosition</name>
    <message>
        <source>behind by %1</source>
        <translation>落后 %1 条</translation>
    </message>
    <message>
        <source>last known position</source>
        <translation>最后已知的位置</translation>
    </message>
    <message>
        <source>last known</source>
        <translation>最后已知</translation>
    </message>
    <message>
        <source>applied %1</source>
        <translation>已应用 %1</translation>
    </message>
    <message>
        <source>commit %1</source>
        <translation>提交 %1</translation>
    </message>
</context>
<context>
    <name>LogSteps</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>LogsCard</name>
    <message>
        <source>Where the logs end</source>
        <translation>各日志的末尾</translation>
    </message>
    <message>
        <source>Open in WAL</source>
        <translation>在 WAL 中打开</translation>
    </message>
</context>
<context>
    <name>LogsDialog</name>
    <message>
        <source>New cluster from logs</source>
        <translation>按日志新建集群</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>Type or paste one line for each node, with the term of each entry.</source>
        <translation>输入或粘贴日志：每个节点一行，依次写出各条目的任期。</translation>
    </message>
    <message>
        <source>Figure 7</source>
        <translation>图 7</translation>
    </message>
    <message>
        <source>Figure 8 (c)</source>
        <translation>图 8 (c)</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>No broken rule was found, but that does not prove that Raft can reach this state.</source>
        <translation>没有发现违反规则的地方，但这并不能证明 Raft 真的会出现这种状态。</translation>
    </message>
    <message>
        <source>Optional lines: “commit: 2”, “term: S1=5”, “down: S3”. An entry with its write: “2(x=5)”.</source>
        <translation>还可以另起一行写“提交：2”“任期：S1=5”“宕机：S3”。指定条目的写入内容：“2(x=5)”。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>PreVote</source>
        <translation>PreVote</translation>
    </message>
    <message>
        <source>CheckQuorum</source>
        <translation>CheckQuorum</translation>
    </message>
</context>
<context>
    <name>Main</name>
    <message>
        <source>%1 – Raftarium</source>
        <translation>%1 – Raftarium</translation>
    </message>
    <message>
        <source>The app exited before the screenshot was taken.</source>
        <translation>应用在截图之前就退出了。</translation>
    </message>
    <message>
        <source>No display is available. To use the app in a browser, add --browser. To run a cluster without the app, use: raftariumctl cluster start demo</source>
        <translation>没有可用的显示环境。要在浏览器中使用本应用，请加上 --browser。要在不打开应用的情况下运行集群，请使用：raftariumctl cluster start demo</translation>
    </message>
    <message>
        <source>A copy of the lesson’s cluster</source>
        <translation>本课集群的副本</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Try it yourself</source>
        <translation>自己动手</translation>
    </message>
    <message>
        <source>Experiment on a copy of this cluster, and then return to this step</source>
        <translation>在这个集群的副本上做实验，之后回到这一步</translation>
    </message>
    <message>
        <source>free play experiment copy what if</source>
        <translation>自由操作 实验 副本 如果</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>返回课程</translation>
    </message>
    <message>
        <source>Delete this copy, and continue the lesson where you left it</source>
        <translation>删除这个副本，从离开的地方继续上课</translation>
    </message>
    <message>
        <source>return close copy</source>
        <translation>回到 关闭 副本</translation>
    </message>
    <message>
        <source>Return to your cluster</source>
        <translation>返回你的集群</translation>
    </message>
    <message>
        <source>Return to your cluster. Your progress is saved.</source>
        <translation>返回你的集群。进度已保存。</translation>
    </message>
    <message>
        <source>leave close free play</source>
        <translation>离开 退出 关闭 自由操作</translation>
    </message>
    <message>
        <source>Grades</source>
        <translation>成绩</translation>
    </message>
    <message>
        <source>Reopen</source>
        <translation>重新打开</translation>
    </message>
</context>
<context>
    <name>MarkField</name>
    <message>
        <source>Bookmark name</source>
        <translation>书签名称</translation>
    </message>
</context>
<context>
    <name>MarkNames</name>
    <message>
        <source>Go to this bookmark. Click again to rename or remove it.</source>
        <translation>转到这个书签。再次点击可重命名或删除</translation>
    </message>
</context>
<context>
    <name>MemberChooser</name>
    <message>
        <source>Choose the data directory to show</source>
        <translation>选择要显示的数据目录</translation>
    </message>
</context>
<context>
    <name>MemberLine</name>
    <message>
        <source>%1: last index %2, recorded commit %3, consistent index %4</source>
        <translation>%1：最后索引 %2，已记录的提交 %3，一致性索引 %4</translation>
    </message>
</context>
<context>
    <name>MemberQuestions</name>
    <message>
        <source>Wipe %1?</source>
        <translation>清空 %1 的数据？</translation>
    </message>
    <message>
        <source>Wipe</source>
        <translation>清空数据</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster?</source>
        <translation>把 %1 移出集群？</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>To undo this, go back on the timeline.</source>
        <translation>要撤销此操作，请在时间线上回退。</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>此操作无法撤销。</translation>
    </message>
    <message>
        <source>This deletes the node’s data directory, including its log, vote and keys. The node then rejoins as a new, empty member and catches up with the cluster. %1</source>
        <translation>这会删除节点的数据目录，包括日志、投票和键。它会作为空的新成员重新加入，再从其他成员同步数据。%1</translation>
    </message>
    <message>
        <source>This deletes the node’s data directory, including its log, vote and keys. %1</source>
        <translation>这会删除节点的数据目录，包括日志、投票和键。%1</translation>
    </message>
    <message>
        <source>The node will be stopped and its data deleted. The other members will keep running, and you can add a new node later. %1</source>
        <translation>节点会被停止，其数据会被删除。其他成员继续运行，之后也可以添加新节点。%1</translation>
    </message>
</context>
<context>
    <name>MemberRow</name>
    <message>
        <source>%1: %2, last heard: %3</source>
        <translation>%1：%2，上次收到消息：%3</translation>
    </message>
    <message>
        <source>%1, member %2</source>
        <translation>%1，成员 %2</translation>
    </message>
    <message>
        <source>Remove from the cluster…</source>
        <translation>移出集群…</translation>
    </message>
    <message>
        <source>Membership actions for %1</source>
        <translation>%1 的成员操作</translation>
    </message>
    <message>
        <source>Promote to voter</source>
        <translation>提升为投票成员</translation>
    </message>
    <message>
        <source>%1 is already a voter.</source>
        <translation>%1 已经是投票成员。</translation>
    </message>
    <message>
        <source>Promote when ready</source>
        <translation>就绪后提升</translation>
    </message>
    <message>
        <source>Change peer URL…</source>
        <translation>更改 peer URL…</translation>
    </message>
    <message>
        <source>Copy member ID</source>
        <translation>复制成员 ID</translation>
    </message>
    <message>
        <source>Copy peer URL</source>
        <translation>复制 peer URL</translation>
    </message>
    <message>
        <source>This member has no peer URL yet.</source>
        <translation>这个成员还没有 peer URL。</translation>
    </message>
    <message>
        <source>Copy client URL</source>
        <translation>复制 client URL</translation>
    </message>
    <message>
        <source>This member has not published a client URL yet.</source>
        <translation>这个成员还没有发布 client URL。</translation>
    </message>
    <message>
        <source>This action is not available in a recording.</source>
        <translation>这是录像：没有可以操作的集群。</translation>
    </message>
</context>
<context>
    <name>Members</name>
    <message>
        <source>%1 joins as a voter</source>
        <translation>%1 作为投票成员加入</translation>
    </message>
    <message>
        <source>%1 joins as a learner</source>
        <translation>%1 作为学习者加入</translation>
    </message>
    <message>
        <source>%1 leaves</source>
        <translation>%1 离开</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>will need %1</source>
        <translation>将需要&#xa0;%1&#xa0;个</translation>
    </message>
    <message>
        <source>has %1, needs %2</source>
        <translation>有&#xa0;%1&#xa0;个，需要&#xa0;%2&#xa0;个</translation>
    </message>
    <message>
        <source>voters</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>old</source>
        <translation>旧</translation>
    </message>
    <message>
        <source>new</source>
        <translation>新</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>投票成员</translation>
    </message>
    <message>
        <source>No learner was added</source>
        <translation>没有添加学习者</translation>
    </message>
    <message>
        <source>No voter was added</source>
        <translation>没有添加投票成员</translation>
    </message>
    <message>
        <source>%1 was not removed</source>
        <translation>%1 没有被移除</translation>
    </message>
    <message>
        <source>This member is no longer in the cluster.</source>
        <translation>集群中已经没有这个成员。</translation>
    </message>
    <message>
        <source>%1 is promoted</source>
        <translation>%1 被提升</translation>
    </message>
    <message>
        <source>%1 changes its address</source>
        <translation>%1 更换地址</translation>
    </message>
    <message>
        <source>Joint consensus: both configurations must agree</source>
        <translation>联合共识：新旧两个配置都必须同意</translation>
    </message>
    <message numerus="yes">
        <source>%n voting members</source>
        <translation>
            <numerusform>%n&#xa0;个投票成员</numerusform>
        </translation>
    </message>
    <message>
        <source>both configurations</source>
        <translation>新旧两个配置</translation>
    </message>
    <message>
        <source>new configuration only</source>
        <translation>仅新配置</translation>
    </message>
    <message>
        <source>new configuration only, from entry %1</source>
        <translation>从条目 %1 起仅新配置</translation>
    </message>
    <message>
        <source>entry %1 is in %2’s log</source>
        <translation>条目&#xa0;%1 在 %2 的日志中</translation>
    </message>
    <message>
        <source>in effect</source>
        <translation>已生效</translation>
    </message>
    <message>
        <source>%1 up (quorum: %2)</source>
        <translation>%1&#xa0;个在运行，需要&#xa0;%2&#xa0;个</translation>
    </message>
    <message>
        <source>after</source>
        <translation>之后</translation>
    </message>
    <message>
        <source>voter (leaving)</source>
        <translation>投票成员，将离开</translation>
    </message>
    <message>
        <source>learner (non-voting)</source>
        <translation>学习者，无投票权</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>投票成员，领导者</translation>
    </message>
    <message>
        <source>%1 cannot be promoted yet</source>
        <translation>%1 还不能提升</translation>
    </message>
    <message>
        <source>This member is already a voter.</source>
        <translation>这个成员已经是投票成员。</translation>
    </message>
    <message>
        <source>%1’s address was not changed</source>
        <translation>%1 的地址没有更改</translation>
    </message>
    <message>
        <source>The learner has %1 of the leader&apos;s %2 entries and needs %3 (90%) to be promoted.</source>
        <translation>学习者已有领导者 %2 个条目中的 %1 个，达到 %3 个（90%）才能提升。</translation>
    </message>
    <message>
        <source>All voters must be connected for at least five seconds before this change. Wait a moment, or start any stopped nodes.</source>
        <translation>所有投票成员都必须已连接满五秒。请等待，或者启动已停止的成员。</translation>
    </message>
    <message>
        <source>Too few voters are running to keep a quorum after this change. Start the stopped voters first.</source>
        <translation>运行中的投票成员太少，变更后将无法构成多数派。请先启动已停止的投票成员。</translation>
    </message>
    <message>
        <source>Only one learner is allowed at a time. Promote or remove the existing learner first.</source>
        <translation>同一时间只能有一个学习者。请先提升或移除现有的学习者。</translation>
    </message>
    <message>
        <source>Another member already uses this peer URL.</source>
        <translation>另一个成员使用了这个 peer URL。</translation>
    </message>
    <message>
        <source>%1 up, %2 unknown (quorum: %3)</source>
        <translation>%1 个在运行，%2 个未知（多数派：%3）</translation>
    </message>
</context>
<context>
    <name>MembersCard</name>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Last term</source>
        <translation>最后任期</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Last index</source>
        <translation>最后索引</translation>
    </message>
    <message>
        <source>Commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>Recorded commit</source>
        <translation>已记录的提交</translation>
    </message>
    <message>
        <source>Consistent index</source>
        <translation>一致性索引</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>Prediction</source>
        <translation>预测</translation>
    </message>
</context>
<context>
    <name>MembersPanel</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Last heard</source>
        <translation>上次收到消息</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>Raft index</source>
        <translation>Raft 索引</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>成员 ID</translation>
    </message>
    <message>
        <source>No members yet</source>
        <translation>还没有成员</translation>
    </message>
    <message>
        <source>Members appear here as soon as a node reports its status.</source>
        <translation>只要有节点报告状态，这里就会列出成员。</translation>
    </message>
    <message>
        <source>The members are unknown</source>
        <translation>成员未知</translation>
    </message>
    <message>
        <source>To list the members, connect directly instead of through a proxy, or sign in as root.</source>
        <translation>要列出成员，请不经代理直接连接，或以 root 身份登录。</translation>
    </message>
</context>
<context>
    <name>Message</name>
    <message>
        <source>vote request</source>
        <translation>投票请求</translation>
    </message>
    <message>
        <source>pre-vote request</source>
        <translation>预投票请求</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>append</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>rejection</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>transfer request</source>
        <translation>移交请求</translation>
    </message>
    <message>
        <source>message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>forwarded request</source>
        <translation>转发的请求</translation>
    </message>
    <message>
        <source>Lost.</source>
        <translation>已丢失。</translation>
    </message>
    <message>
        <source>read index response</source>
        <translation>读索引应答</translation>
    </message>
    <message>
        <source>In flight.</source>
        <translation>传输中。</translation>
    </message>
    <message>
        <source>Delivery unknown.</source>
        <translation>是否送达未知。</translation>
    </message>
    <message>
        <source>Dropped manually.</source>
        <translation>已手动丢弃。</translation>
    </message>
    <message>
        <source>vote rejection</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>acknowledgment</source>
        <translation>确认</translation>
    </message>
    <message>
        <source>heartbeat response</source>
        <translation>心跳应答</translation>
    </message>
    <message>
        <source>This message is held until you release it.</source>
        <translation>消息已暂扣，等待放行。</translation>
    </message>
    <message>
        <source>%1 does not report when the message arrived.</source>
        <translation>%1 不报告消息的到达时间。</translation>
    </message>
    <message>
        <source>%1 received the message. The sender does not report the send time.</source>
        <translation>%1 已收到消息。发送方不报告发送时间。</translation>
    </message>
    <message>
        <source>%1 received the message twice.</source>
        <translation>%1 收到了两次。</translation>
    </message>
    <message>
        <source>%1 received the message after %2.</source>
        <translation>%1 已收到消息，用时 %2。</translation>
    </message>
    <message>
        <source>Lost because the link is dropping messages.</source>
        <translation>丢失：链路正在丢包。</translation>
    </message>
    <message>
        <source>Lost because the queue was full.</source>
        <translation>丢失：队列已满。</translation>
    </message>
    <message>
        <source>%1 rejected the message.</source>
        <translation>%1 拒绝了该消息。</translation>
    </message>
    <message>
        <source>pre-vote</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>pre-vote rejection</source>
        <translation>预投票拒绝</translation>
    </message>
    <message>
        <source>Lost because %1 was unreachable.</source>
        <translation>丢失：%1 当时不可达。</translation>
    </message>
    <message>
        <source>Lost because the link was cut.</source>
        <translation>丢失：当时链路已切断。</translation>
    </message>
    <message>
        <source>read index request</source>
        <translation>读索引请求</translation>
    </message>
    <message>
        <source>response</source>
        <translation>应答</translation>
    </message>
    <message>
        <source>TimeoutNow</source>
        <translation>TimeoutNow 消息</translation>
    </message>
</context>
<context>
    <name>MissingRule</name>
    <message>
        <source>A new leader writes an empty entry</source>
        <translation>新领导者先写一个空条目</translation>
    </message>
    <message>
        <source>CheckQuorum: a leader without a majority steps down</source>
        <translation>CheckQuorum：失去多数派的领导者主动下台</translation>
    </message>
    <message>
        <source>One vote per term</source>
        <translation>一个任期一张选票</translation>
    </message>
    <message>
        <source>The candidate’s log must be up to date</source>
        <translation>候选人的日志不能比自己的旧</translation>
    </message>
    <message>
        <source>Only count replicas of current-term entries</source>
        <translation>只统计本任期条目的副本数</translation>
    </message>
    <message>
        <source>Only truncate conflicting entries</source>
        <translation>只截掉冲突的条目</translation>
    </message>
    <message>
        <source>Commit before applying</source>
        <translation>先提交，再应用</translation>
    </message>
    <message>
        <source>A node applies every entry it has stored, committed or not.</source>
        <translation>节点会应用已存储的每个条目，无论是否已提交。</translation>
    </message>
    <message>
        <source>A majority confirms the leader before a read (ReadIndex)</source>
        <translation>读之前由多数派确认领导者（ReadIndex）</translation>
    </message>
    <message>
        <source>Any node that believes it is the leader serves reads immediately.</source>
        <translation>谁自认为是领导者，就立刻应答读请求。</translation>
    </message>
    <message>
        <source>Persist a vote before sending it</source>
        <translation>选票先写进磁盘再发出</translation>
    </message>
    <message>
        <source>A node forgets its vote when it restarts.</source>
        <translation>节点重启后就忘了自己投过票。</translation>
    </message>
    <message>
        <source>Acknowledge only after fsync</source>
        <translation>先落盘，再确认</translation>
    </message>
    <message>
        <source>A node acknowledges entries that are not on its disk yet.</source>
        <translation>条目还没落盘，节点就发出确认。</translation>
    </message>
    <message>
        <source>Step down on a higher term</source>
        <translation>遇到更高的任期就下台</translation>
    </message>
    <message>
        <source>A new leader commits an entry before serving reads</source>
        <translation>新领导者先提交一个条目，再应答读请求</translation>
    </message>
    <message>
        <source>Only commit entries that match the leader’s log</source>
        <translation>只提交与领导者日志一致的部分</translation>
    </message>
    <message>
        <source>Each read has a unique ID</source>
        <translation>每次读都有唯一的 ID</translation>
    </message>
    <message>
        <source>A node votes for every candidate that requests its vote, even in the same term.</source>
        <translation>同一个任期里，谁来请求，节点就投给谁。</translation>
    </message>
    <message>
        <source>A node votes for a candidate even if the candidate is missing entries that the node has.</source>
        <translation>即使候选人缺少本节点已有的条目，节点也照样投票。</translation>
    </message>
    <message>
        <source>A leader commits an entry from an older term as soon as a majority has stored that entry.</source>
        <translation>旧任期的条目只要已被多数派存储，领导者就提交。</translation>
    </message>
    <message>
        <source>A follower deletes everything after the entries it just received, even if nothing conflicts.</source>
        <translation>跟随者会删除刚收到的条目之后的所有条目，即使并无冲突。</translation>
    </message>
    <message>
        <source>Learners do not count toward the quorum</source>
        <translation>学习者不计入多数派</translation>
    </message>
    <message>
        <source>A learner’s copy of an entry counts toward the majority.</source>
        <translation>学习者的副本也计入多数派。</translation>
    </message>
    <message>
        <source>A leader that sees a higher term adopts that term but stays leader.</source>
        <translation>领导者得知有更高的任期，就接着当那个任期的领导者。</translation>
    </message>
    <message>
        <source>A new leader serves reads before it knows which entries are committed.</source>
        <translation>新领导者还不知道提交到了哪里，就应答读请求。</translation>
    </message>
    <message>
        <source>A follower commits up to the leader’s commit index, even if its entries differ from the leader’s entries.</source>
        <translation>即使自己的条目与领导者的不同，跟随者也提交到领导者的提交索引。</translation>
    </message>
    <message>
        <source>Require a majority in both configurations</source>
        <translation>新旧配置都要有多数派</translation>
    </message>
    <message>
        <source>During a membership change, a majority of the new configuration is enough to make decisions.</source>
        <translation>成员变更期间，仅凭新配置的多数派就能做出决定。</translation>
    </message>
    <message>
        <source>The logs must match just before the new entries</source>
        <translation>追加位置的前一个条目必须一致</translation>
    </message>
    <message>
        <source>A follower accepts new entries without checking that the preceding entry matches the leader’s log.</source>
        <translation>跟随者接受新条目时，不检查前一个条目是否与领导者的日志一致。</translation>
    </message>
    <message>
        <source>A late response to an older request is mistaken for confirmation of a newer read.</source>
        <translation>旧请求迟到的应答会被误认为是对新读请求的确认。</translation>
    </message>
    <message>
        <source>PreVote: poll the voters before raising the term</source>
        <translation>PreVote：先询问，再提高任期</translation>
    </message>
    <message>
        <source>A new leader appends nothing to its log until a client writes.</source>
        <translation>在客户端写入之前，新领导者不往日志里追加任何条目。</translation>
    </message>
    <message>
        <source>A node raises its term as soon as its timer runs out.</source>
        <translation>节点的计时器一走完，它就提高自己的任期。</translation>
    </message>
    <message>
        <source>A leader never checks whether a majority still responds.</source>
        <translation>领导者从不检查是否还有多数派应答。</translation>
    </message>
</context>
<context>
    <name>MoveMenu</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>No move is possible here</source>
        <translation>这里现在没有可做的操作</translation>
    </message>
</context>
<context>
    <name>NameDialog</name>
    <message>
        <source>What is your name?</source>
        <translation>请输入你的姓名</translation>
    </message>
    <message>
        <source>Your name is part of the recording, so the exercise starts over under the new name.</source>
        <translation>姓名是录制内容的一部分，因此练习会以新的姓名重新开始。</translation>
    </message>
    <message>
        <source>Enter your name, student ID or email address, whichever your course requires.</source>
        <translation>请按课程要求输入姓名、学号或电子邮箱。</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Start exercise</source>
        <translation>开始练习</translation>
    </message>
    <message>
        <source>Name or student ID</source>
        <translation>姓名或学号</translation>
    </message>
</context>
<context>
    <name>NameList</name>
    <message>
        <source>{0}, {1}</source>
        <translation>{0}、{1}</translation>
    </message>
    <message>
        <source>{0} and {1}</source>
        <translation>{0} 和 {1}</translation>
    </message>
</context>
<context>
    <name>NewClusterPage</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点数</translation>
    </message>
    <message>
        <source>Pace</source>
        <translation>节奏</translation>
    </message>
    <message>
        <source>Classroom</source>
        <translation>课堂</translation>
    </message>
    <message>
        <source>Paper</source>
        <translation>论文</translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message>
        <source>no TLS</source>
        <translation>不用 TLS</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>PreVote</source>
        <translation>PreVote</translation>
    </message>
    <message>
        <source>CheckQuorum</source>
        <translation>CheckQuorum</translation>
    </message>
    <message>
        <source>Quota</source>
        <translation>配额</translation>
    </message>
    <message>
        <source>Entries between snapshots</source>
        <translation>两次快照之间的条目数</translation>
    </message>
    <message>
        <source>100000 entries</source>
        <translation>100000 个条目</translation>
    </message>
    <message>
        <source>Client security</source>
        <translation>客户端安全</translation>
    </message>
    <message>
        <source>Mutual TLS</source>
        <translation>双向 TLS</translation>
    </message>
    <message>
        <source>Storage quota</source>
        <translation>存储配额</translation>
    </message>
    <message>
        <source>Snapshot every</source>
        <translation>快照间隔</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>2 GiB</source>
        <translation>2 GiB</translation>
    </message>
    <message>
        <source>From snapshot</source>
        <translation>从快照恢复</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Start from the logs on a slide…</source>
        <translation>从课件上的日志开始…</translation>
    </message>
</context>
<context>
    <name>NewWatch</name>
    <message>
        <source>key to watch</source>
        <translation>要监听的键</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Prefix</source>
        <translation>前缀</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>From revision %1</source>
        <translation>从修订版本&#xa0;%1 起</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>key prefix (empty for all keys)</source>
        <translation>键前缀（留空表示所有键）</translation>
    </message>
    <message>
        <source>first key</source>
        <translation>起始键</translation>
    </message>
    <message>
        <source>range end (empty for no limit)</source>
        <translation>范围终点（留空表示不限）</translation>
    </message>
    <message>
        <source>start revision (empty for now)</source>
        <translation>起始修订版本（留空表示从现在起）</translation>
    </message>
    <message>
        <source>start rev.</source>
        <translation>起始 rev</translation>
    </message>
</context>
<context>
    <name>NextItems</name>
    <message>
        <source>Up next</source>
        <translation>接下来</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>The core path ends here. “Course” shows any ★ lesson that you skipped.</source>
        <translation>核心路线到此结束。如果有跳过的 ★ 课，可以在“课程”里找到。</translation>
    </message>
</context>
<context>
    <name>NextSteps</name>
    <message>
        <source>Next steps</source>
        <translation>后续步骤</translation>
    </message>
    <message>
        <source>Run in</source>
        <translation>运行目录</translation>
    </message>
    <message>
        <source>No recovery option is available until the problems listed above are resolved.</source>
        <translation>解决上面列出的问题之前，没有可用的恢复方案。</translation>
    </message>
    <message>
        <source>Examine again</source>
        <translation>重新分析</translation>
    </message>
</context>
<context>
    <name>NoResults</name>
    <message>
        <source>Nothing matches your search</source>
        <translation>没有找到匹配的内容</translation>
    </message>
    <message>
        <source>Search in English or Chinese, use fewer words, or try one of these topics.</source>
        <translation>中英文都可以搜索。请少输入几个词，或试试下面的主题。</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>lease</source>
        <translation>租约</translation>
    </message>
</context>
<context>
    <name>NoVersions</name>
    <message>
        <source>No versions found so far</source>
        <translation>暂未找到任何版本</translation>
    </message>
    <message>
        <source>No stored versions</source>
        <translation>没有保存的版本</translation>
    </message>
    <message>
        <source>The search is incomplete, because the server did not confirm its end.</source>
        <translation>搜索不完整，因为服务器未确认已发送全部历史。</translation>
    </message>
    <message>
        <source>The key has not changed since revision %1. Older revisions were not searched.</source>
        <translation>这个键自修订版本 %1 起没有变化。更早的修订版本尚未搜索。</translation>
    </message>
    <message>
        <source>The recording has no change of this key.</source>
        <translation>录像中没有这个键的变更。</translation>
    </message>
    <message>
        <source>No version of this key is stored.</source>
        <translation>存储中没有这个键的任何版本。</translation>
    </message>
    <message>
        <source>The key may have been on a damaged page.</source>
        <translation>该键可能位于损坏的页上。</translation>
    </message>
    <message>
        <source>The store has no versions from before the compaction at revision %1.</source>
        <translation>存储中没有修订版本 %1 压缩之前的版本。</translation>
    </message>
</context>
<context>
    <name>NodeFacts</name>
    <message>
        <source>probe</source>
        <translation>探测</translation>
    </message>
    <message>
        <source>replicate</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>正在启动</translation>
    </message>
    <message>
        <source>Follower in term %1</source>
        <translation>任期&#xa0;%1 的跟随者</translation>
    </message>
    <message>
        <source>Candidate in term %1</source>
        <translation>任期&#xa0;%1 的候选人</translation>
    </message>
    <message>
        <source>Leader of term %1</source>
        <translation>任期&#xa0;%1 的领导者</translation>
    </message>
    <message>
        <source>Pre-candidate in term %1</source>
        <translation>任期&#xa0;%1 的预候选人</translation>
    </message>
    <message>
        <source>Learner in term %1</source>
        <translation>任期&#xa0;%1 的学习者</translation>
    </message>
    <message>
        <source>last</source>
        <translation>末尾</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>voted for</source>
        <translation>投票给</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>compacted to</source>
        <translation>压缩到</translation>
    </message>
    <message>
        <source>%1 s ago</source>
        <translation>%1&#xa0;秒前</translation>
    </message>
    <message>
        <source>just now</source>
        <translation>刚刚</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>no contact</source>
        <translation>无联系</translation>
    </message>
    <message>
        <source>%1 is receiving a snapshot because the entries it needs are no longer in %2’s log.</source>
        <translation>%1 正在接收快照，因为 %2 已没有它需要的条目。</translation>
    </message>
    <message>
        <source>%1 is not responding, so %2 keeps retrying.</source>
        <translation>%1 没有响应。%2 在不断重试。</translation>
    </message>
    <message>
        <source>The leader sends %1 one message at a time until it finds the point where their logs match.</source>
        <translation>领导者每次只向 %1 发送一条消息，直到找到双方日志一致的位置。</translation>
    </message>
    <message>
        <source>This node has %1 of the %2 votes it needs, with %3 against.</source>
        <translation>需要 %2 票，已得 %1 票，反对 %3 票。</translation>
    </message>
    <message>
        <source>stalled</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>Role unknown</source>
        <translation>角色未知</translation>
    </message>
    <message>
        <source>No leader in term %1</source>
        <translation>任期 %1 没有领导者</translation>
    </message>
    <message>
        <source>not reporting; showing the last known state</source>
        <translation>未在上报；显示的是最后已知的状态</translation>
    </message>
    <message>
        <source>This member does not respond from here, but other members report it as their leader.</source>
        <translation>从本机连不上这个成员，但其他成员报告它是领导者。</translation>
    </message>
    <message>
        <source>This member may still be running. Its last known state is shown.</source>
        <translation>这个成员可能仍在运行。这里显示它最后的已知状态。</translation>
    </message>
    <message>
        <source>This member has never responded from here, but it may be running.</source>
        <translation>这个成员从未响应过本机的请求，但它可能正在运行。</translation>
    </message>
    <message>
        <source>This node’s role and indexes are unknown.</source>
        <translation>此节点的角色和索引未知。</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>Frozen in term %1</source>
        <translation>在任期&#xa0;%1 冻结</translation>
    </message>
</context>
<context>
    <name>NodeHead</name>
    <message>
        <source>since %1</source>
        <translation>从 %1 起</translation>
    </message>
    <message>
        <source>Actions ▾</source>
        <translation>操作 ▾</translation>
    </message>
    <message>
        <source>Actions for %1</source>
        <translation>%1 的操作</translation>
    </message>
</context>
<context>
    <name>NodeMenu</name>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Kill (SIGKILL)</source>
        <translation>杀死（SIGKILL）</translation>
    </message>
    <message>
        <source>Stop (SIGTERM)</source>
        <translation>停止（SIGTERM）</translation>
    </message>
    <message>
        <source>Resume (SIGCONT)</source>
        <translation>解冻（SIGCONT）</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Remove from the cluster…</source>
        <translation>移出集群…</translation>
    </message>
    <message>
        <source>Explain this state</source>
        <translation>为什么会这样？</translation>
    </message>
    <message>
        <source>Transfer leadership</source>
        <translation>把领导权移交给它</translation>
    </message>
    <message>
        <source>Promote to voter</source>
        <translation>提升为投票成员</translation>
    </message>
    <message>
        <source>Isolate</source>
        <translation>隔离</translation>
    </message>
    <message>
        <source>Slow its disk by 0.5 s</source>
        <translation>让它的磁盘慢 0.5 秒</translation>
    </message>
    <message>
        <source>Clear disk faults</source>
        <translation>修复它的磁盘</translation>
    </message>
    <message>
        <source>Wipe data…</source>
        <translation>清空数据…</translation>
    </message>
    <message>
        <source>Write here</source>
        <translation>写入此节点</translation>
    </message>
    <message>
        <source>Read here (linearizable)</source>
        <translation>从此节点读取（线性一致）</translation>
    </message>
    <message>
        <source>Read here (serializable)</source>
        <translation>从此节点读取（可串行化）</translation>
    </message>
    <message>
        <source>Watch here</source>
        <translation>在此节点监听</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Time out now</source>
        <translation>立即超时</translation>
    </message>
    <message>
        <source>The leader checks now whether it still hears from a majority.</source>
        <translation>领导者立即检查自己是否还能联系上多数派。</translation>
    </message>
    <message>
        <source>The node starts an election. If the leader is down or cut off, the clock first skips the period in which the others ignore candidates.</source>
        <translation>节点发起选举。如果领导者已宕机或被隔离，时钟会先跳过其他节点不理会候选人的那段时间。</translation>
    </message>
    <message>
        <source>Transfer leadership to %1</source>
        <translation>把领导权移交给 %1</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>重新连通</translation>
    </message>
    <message>
        <source>Send request</source>
        <translation>发送请求</translation>
    </message>
    <message>
        <source>Lock here</source>
        <translation>在此加锁</translation>
    </message>
    <message>
        <source>Command: %1</source>
        <translation>命令：%1</translation>
    </message>
    <message>
        <source>Remove the faults from this node’s links</source>
        <translation>清除这个节点的链路故障</translation>
    </message>
    <message>
        <source>Snapshot and trim the log</source>
        <translation>生成快照并裁剪日志</translation>
    </message>
    <message>
        <source>The node drops the entries that it has applied. As leader, it then sends a snapshot to any follower that lacks them.</source>
        <translation>节点丢弃已应用的条目。如果它是领导者，之后会向缺少这些条目的跟随者发送快照。</translation>
    </message>
    <message>
        <source>Compact the store</source>
        <translation>压缩存储</translation>
    </message>
    <message>
        <source>All nodes delete the old revisions of all keys. A watcher that still needs them is canceled.</source>
        <translation>所有节点删除全部键的旧修订版本。仍需要这些修订版本的 watcher 会被取消。</translation>
    </message>
    <message>
        <source>Freeze (SIGSTOP)</source>
        <translation>冻结（SIGSTOP）</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>节点 %1</translation>
    </message>
</context>
<context>
    <name>NodePanel</name>
    <message>
        <source>No node is selected</source>
        <translation>没有选择节点</translation>
    </message>
    <message>
        <source>Click a node, or press 1 to 9.</source>
        <translation>点击一个节点，或者按 1 到 9。</translation>
    </message>
</context>
<context>
    <name>NodeStrip</name>
    <message>
        <source>down</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>Show %1</source>
        <translation>显示 %1</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>无法连接</translation>
    </message>
</context>
<context>
    <name>Notice</name>
    <message>
        <source>Done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
</context>
<context>
    <name>NowNote</name>
    <message>
        <source>You are viewing an earlier point in time, but this panel acts on the live cluster.</source>
        <translation>你正在查看过去，但此面板的操作作用于实时集群。</translation>
    </message>
</context>
<context>
    <name>Offline</name>
    <message>
        <source>{0} is in use and changes too often to be read; stop the member, or save a snapshot and open that</source>
        <translation>{0} 正在使用中，变化太频繁而无法读取；请停止该成员，或保存快照后打开快照</translation>
    </message>
    <message>
        <source>loading was canceled</source>
        <translation>加载已取消</translation>
    </message>
    <message>
        <source>{0} has no database in member/snap</source>
        <translation>{0} 的 member/snap 中没有数据库</translation>
    </message>
    <message>
        <source>the database ends at index {0}, but the log starts at index {1}</source>
        <translation>数据库止于索引 {0}，但日志从索引 {1} 开始</translation>
    </message>
    <message>
        <source>the database is at index {0}, but the log ends at index {1}</source>
        <translation>数据库位于索引 {0}，但日志止于索引 {1}</translation>
    </message>
    <message>
        <source>entry {0} has term {1} in the database, but term {2} in the log</source>
        <translation>条目 {0} 在数据库中的任期是 {1}，在日志中却是 {2}</translation>
    </message>
    <message>
        <source>cannot open {0}: {1}</source>
        <translation>无法打开 {0}：{1}</translation>
    </message>
    <message>
        <source>{0} is not a data directory: it has no WAL in member/wal and no database in member/snap</source>
        <translation>{0} 不是数据目录：member/wal 中没有 WAL，member/snap 中也没有数据库</translation>
    </message>
    <message>
        <source>{0} at offset 0x{1}: {2}</source>
        <translation>{0} 的偏移量 0x{1} 处：{2}</translation>
    </message>
    <message>
        <source>the record is invalid or does not continue the log</source>
        <translation>该记录无效，或与前面的日志不连续</translation>
    </message>
    <message>
        <source>the WAL has no metadata record</source>
        <translation>WAL 中没有元数据记录</translation>
    </message>
    <message>
        <source>the commit index is {0}, but the entries end at index {1}</source>
        <translation>提交索引是 {0}，但条目在索引 {1} 处结束</translation>
    </message>
    <message>
        <source>the log has a gap, and {0}</source>
        <translation>日志中有缺口，随后：{0}</translation>
    </message>
    <message>
        <source>revision {0} is a future revision; the latest revision is {1}</source>
        <translation>修订版本 {0} 尚不存在；最新的修订版本是 {1}</translation>
    </message>
    <message>
        <source>revision {0} has been compacted; the oldest available revision is {1}</source>
        <translation>修订版本 {0} 已被压缩；可用的最早修订版本是 {1}</translation>
    </message>
    <message>
        <source>The database is missing, so all keys come from the WAL.</source>
        <translation>数据库缺失，因此所有键都来自 WAL。</translation>
    </message>
    <message>
        <source>A member is running on these files, so newer writes may be missing.</source>
        <translation>有成员正在使用这些文件，因此可能缺少较新的写入。</translation>
    </message>
    <message>
        <source>There is no WAL in member/wal, so the latest writes may be missing.</source>
        <translation>member/wal 中没有 WAL，因此可能缺少最新的写入。</translation>
    </message>
    <message>
        <source>The WAL is readable only up to index {0} ({1}).</source>
        <translation>WAL 只能读到索引 {0}（{1}）。</translation>
    </message>
    <message>
        <source>The WAL was not replayed, because {0}.</source>
        <translation>没有重放 WAL，原因：{0}。</translation>
    </message>
    <message>
        <source>The replay stopped early, because {0}.</source>
        <translation>重放提前停止，原因：{0}。</translation>
    </message>
    <message>
        <source>entry {0} has a request type from a later version of etcd</source>
        <translation>条目 {0} 的请求类型来自更新版本的 etcd</translation>
    </message>
    <message>
        <source>cannot write a temporary file in {0}: {1}; set TMPDIR to a directory with free space</source>
        <translation>无法在 {0} 中写入临时文件：{1}；请把 TMPDIR 设为有剩余空间的目录</translation>
    </message>
    <message>
        <source>cannot open {0}: permission denied</source>
        <translation>无法打开 {0}：权限不足</translation>
    </message>
    <message>
        <source>only data directories can be opened together; open {0} by itself</source>
        <translation>只有数据目录可以同时打开；请单独打开 {0}</translation>
    </message>
    <message>
        <source>{0} is damaged or is not an etcd database: the key or meta bucket is missing</source>
        <translation>{0} 已损坏或不是 etcd 数据库：缺少 key 或 meta 桶</translation>
    </message>
    <message>
        <source>the path is empty</source>
        <translation>路径为空</translation>
    </message>
    <message>
        <source>A meta page of the database is damaged, so its last commit may be missing.</source>
        <translation>数据库的一个元数据页已损坏，因此可能缺少最后一次提交。</translation>
    </message>
    <message>
        <source>Revision {0} is missing from the database, so keys may be missing too.</source>
        <translation>数据库中缺少修订版本 {0}，因此也可能缺少键。</translation>
    </message>
    <message>
        <source>the database has keys but no consistent index</source>
        <translation>数据库中有键，却没有一致性索引</translation>
    </message>
    <message>
        <source>The snapshot&apos;s SHA-256 checksum does not match, so keys or values may be damaged.</source>
        <translation>快照的 SHA-256 校验和不匹配，键或值可能已损坏。</translation>
    </message>
    <message>
        <source>{0} already exists; specify the name of a new file</source>
        <translation>{0} 已存在；请指定一个新的文件名</translation>
    </message>
    <message>
        <source>{0} is among the member&apos;s own files; save the snapshot in another folder</source>
        <translation>{0} 位于成员自己的文件夹中；请将快照保存到其他文件夹</translation>
    </message>
    <message>
        <source>{0} is not a database or snapshot, or its first pages are damaged</source>
        <translation>{0} 不是数据库或快照，或者其开头几页已损坏</translation>
    </message>
    <message>
        <source>{0} changed while it was being read; open it again</source>
        <translation>{0} 在读取期间发生了变化；请重新打开</translation>
    </message>
    <message>
        <source>{0} is encrypted or uses an unsupported compression method; unpack it first</source>
        <translation>{0} 已加密或使用了不支持的压缩方式；请先解压</translation>
    </message>
    <message>
        <source>{0} contains several databases; unpack it first</source>
        <translation>{0} 包含多个数据库；请先解压</translation>
    </message>
    <message>
        <source>the compressed file {0} is truncated or damaged; copy it again</source>
        <translation>压缩文件 {0} 不完整或已损坏；请重新复制</translation>
    </message>
    <message>
        <source>the compressed file {0} holds more than {1} GiB; unpack it first</source>
        <translation>压缩文件 {0} 的内容超过 {1} GiB；请先解压</translation>
    </message>
    <message>
        <source>The database is damaged ({0}), so its previous commit is used.</source>
        <translation>数据库已损坏（{0}），因此使用它的上一次提交。</translation>
    </message>
    <message>
        <source>The database is damaged ({0}), so all keys come from the WAL.</source>
        <translation>数据库已损坏（{0}），因此所有键都来自 WAL。</translation>
    </message>
    <message>
        <source>The database is damaged ({0}), so only its readable pages are used.</source>
        <translation>数据库已损坏（{0}），因此只使用其中可读的页。</translation>
    </message>
    <message>
        <source>{0} belongs to a different cluster</source>
        <translation>{0} 属于另一个集群</translation>
    </message>
    <message>
        <source>the WAL does not continue the backup {0}, because {1}</source>
        <translation>WAL 无法接续备份 {0}：{1}</translation>
    </message>
    <message>
        <source>The WAL is damaged after index {0} ({1}), but the replay reaches index {2}.</source>
        <translation>WAL 在索引 {0} 之后损坏（{1}），但重放到达了索引 {2}。</translation>
    </message>
    <message>
        <source>The changes after revision {0} and before revision {1} were on damaged pages.</source>
        <translation>修订版本 {0} 之后、{1} 之前的更改位于损坏的页上。</translation>
    </message>
    <message>
        <source>Any changes after revision {0} were on damaged pages, so later revision numbers may be too low.</source>
        <translation>修订版本 {0} 之后如有更改，则位于损坏的页上，因此之后的修订版本号可能偏小。</translation>
    </message>
    <message>
        <source>There are {0} such gaps in all.</source>
        <translation>这样的缺口共有 {0} 处。</translation>
    </message>
    <message>
        <source>A key that last changed in such a gap is missing or has an older value, even if it was deleted.</source>
        <translation>最后一次更改落在缺口中的键会缺失或显示旧值，即使它已被删除。</translation>
    </message>
    <message>
        <source>The start or the end of the database is damaged, so its last commits may be missing.</source>
        <translation>数据库的开头或结尾已损坏，最后几次提交可能缺失。</translation>
    </message>
    <message>
        <source>Rows are missing from these buckets: {0}.</source>
        <translation>以下 bucket 缺少部分行：{0}。</translation>
    </message>
    <message>
        <source>the backup and the WAL disagree about {0}</source>
        <translation>备份与 WAL 中的 {0} 不一致</translation>
    </message>
    <message>
        <source>the backup lists none of these members</source>
        <translation>备份中没有列出这些成员中的任何一个</translation>
    </message>
    <message>
        <source>the WAL does not continue the backup {0}, because {1}; add --repair to apply its writes anyway</source>
        <translation>WAL 无法接续备份 {0}：{1}；加上 --repair 可以强行应用其中的写入</translation>
    </message>
    <message>
        <source>The WAL cannot confirm that the backup comes from this cluster.</source>
        <translation>WAL 无法证实这份备份来自本集群。</translation>
    </message>
    <message>
        <source>This assumes that the cluster was restored from this backup. The files show a restore, but not its source.</source>
        <translation>这里假定集群当初就是从这份备份恢复的。文件表明集群做过恢复，但没有记录恢复的来源。</translation>
    </message>
    <message>
        <source>An earlier --force-new-cluster overwrote the log from index {0} to {1}. The database may have kept those writes, but the replay lacks them. Look them up in the WAL.</source>
        <translation>之前的一次 --force-new-cluster 覆盖了索引 {0} 到 {1} 的日志。数据库可能保留了这些写入，但重放结果中没有。请在 WAL 中查找它们。</translation>
    </message>
    <message>
        <source>Changes recovered from unreferenced pages or other copies: {0}. They may bring back keys that were deleted before revision {1}.</source>
        <translation>从无引用的页或其他副本中找回的变更：{0} 个。它们可能带回在修订版本 {1} 之前已删除的键。</translation>
    </message>
    <message>
        <source>Changes recovered from unreferenced pages or other copies: {0}.</source>
        <translation>从无引用的页或其他副本中找回的变更：{0} 个。</translation>
    </message>
    <message>
        <source>the backup is at index {0}, but the log ends at index {1}</source>
        <translation>备份位于索引 {0}，而日志止于索引 {1}</translation>
    </message>
    <message>
        <source>the database was restored from a snapshot, and does not belong to this WAL</source>
        <translation>该数据库是从快照恢复的，不属于这份 WAL</translation>
    </message>
    <message>
        <source>The cluster’s requests name users, but its users and roles are lost, so this store has authentication disabled. After a restore, any client can read and write all keys.</source>
        <translation>集群的请求带有用户名，但用户和角色已经丢失，因此这份存储没有启用认证。恢复之后，任何客户端都能读写所有键。</translation>
    </message>
    <message>
        <source>Any users and roles are lost, so this store has authentication disabled.</source>
        <translation>如果原来有用户和角色，它们都已丢失，因此这份存储没有启用认证。</translation>
    </message>
    <message>
        <source>Users, roles and passwords are as of revision {0}, and later changes are lost.</source>
        <translation>用户、角色和密码是修订版本 {0} 时的状态，之后的修改已丢失。</translation>
    </message>
    <message>
        <source>Whether the request at index {0} takes effect depends on etcd’s release, so keys and revisions from there on may differ from etcd’s.</source>
        <translation>索引 {0} 处的请求是否生效取决于 etcd 的发行版本，因此此后的键和修订版本可能与 etcd 的不同。</translation>
    </message>
    <message>
        <source>This store ends at revision {0}, but the cluster had probably gone further. Restore it with --bump-revision, or restart every client that remembers a revision.</source>
        <translation>这份存储止于修订版本 {0}，但集群很可能已经更靠后。请在恢复时加上 --bump-revision，或者重启所有记录了修订版本的客户端。</translation>
    </message>
    <message>
        <source>The TTL of {0} of the leases is lost, so they expire after one hour.</source>
        <translation>有 {0} 个租约的 TTL 已丢失，因此它们会在一小时后过期。</translation>
    </message>
    <message>
        <source>The value of {0} of the keys is doubtful: {1}</source>
        <translation>有 {0} 个键的值存疑：{1}</translation>
    </message>
    <message>
        <source>cannot rebuild revision {0}, because a replay of the WAL does not lead to the member’s database; `db get --from-wal` shows what is known</source>
        <translation>无法重建修订版本 {0}，因为重放 WAL 的结果与该成员的数据库不一致；可用 `db get --from-wal` 查看已知的内容</translation>
    </message>
    <message>
        <source>The replay does not lead to the member’s database, so one of them is wrong. Keys that differ: {0}</source>
        <translation>重放的结果与该成员的数据库不一致，二者必有一个有误。不一致的键：{0}</translation>
    </message>
    <message>
        <source>This is older than the part of the WAL that leads to the database.</source>
        <translation>它早于 WAL 中与数据库衔接的部分。</translation>
    </message>
    <message>
        <source>The log entries between revision {0} and the WAL’s entry {1} are lost. Keys and leases that they wrote are missing or outdated, unless the WAL writes them again.</source>
        <translation>修订版本 {0} 与 WAL 条目 {1} 之间的日志条目已丢失。它们写入的键和租约会缺失或过时，除非 WAL 再次写入了这些键和租约。</translation>
    </message>
    <message>
        <source>The repair wrote {0} of the keys again from the WAL, so they have new revisions.</source>
        <translation>修复时根据 WAL 重新写入了 {0} 个键，因此它们的修订版本是新的。</translation>
    </message>
    <message>
        <source>The backup was not used, because it is older than the WAL, and the member’s database is not. To use it anyway, add --database current.</source>
        <translation>没有使用该备份，因为它早于 WAL，而该成员的数据库与 WAL 是衔接的。如果仍要使用它，请加上 --database current。</translation>
    </message>
    <message>
        <source>cannot rebuild the store from the WAL of {0} alone, because the log does not go back to an empty store; add a backup with --base, or --repair to get the keys that the WAL writes</source>
        <translation>无法仅凭 {0} 的 WAL 重建存储，因为日志没有追溯到空的存储；请用 --base 添加备份，或用 --repair 取回 WAL 写入的键</translation>
    </message>
    <message>
        <source>the backup ends at index {0}, but the log starts at index {1}</source>
        <translation>备份止于索引 {0}，但日志从索引 {1} 开始</translation>
    </message>
    <message>
        <source>{0} is {1}</source>
        <translation>{0} 是 {1}</translation>
    </message>
    <message>
        <source>{0} is {1} that contains a data directory; use {2} instead</source>
        <translation>{0} 是 {1}，其中含有一个数据目录；请改用 {2}</translation>
    </message>
    <message>
        <source>{0} is {1} that contains several data directories; use one of them: {2}</source>
        <translation>{0} 是 {1}，其中含有多个数据目录；请使用其中之一：{2}</translation>
    </message>
    <message>
        <source>Results are known only up to index {0}, because the WAL is damaged after it ({1}).</source>
        <translation>只能得知索引 {0} 及之前的结果，因为 WAL 在此之后已损坏（{1}）。</translation>
    </message>
    <message>
        <source>The WAL contradicts the database about these keys: {0}.</source>
        <translation>WAL 与数据库在这些键上不一致：{0}。</translation>
    </message>
    <message>
        <source>So many keys differ from the WAL that any value may be wrong.</source>
        <translation>与 WAL 不一致的键太多，任何值都可能有误。</translation>
    </message>
    <message>
        <source>The latest writes may be missing, so any key may be outdated.</source>
        <translation>最新的写入可能已丢失，因此任何键都可能已过时。</translation>
    </message>
</context>
<context>
    <name>OfflineBanner</name>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>OfflineScreen</name>
    <message>
        <source>No cluster is running</source>
        <translation>没有正在运行的集群</translation>
    </message>
    <message>
        <source>There is no database</source>
        <translation>没有数据库</translation>
    </message>
    <message>
        <source>Replaying the WAL…</source>
        <translation>正在重放 WAL…</translation>
    </message>
    <message>
        <source>The keys could not be read</source>
        <translation>无法读取键</translation>
    </message>
    <message>
        <source>Loading was canceled</source>
        <translation>已取消加载</translation>
    </message>
    <message>
        <source>This folder contains only WAL segments. Open a data directory for keys and a post-mortem.</source>
        <translation>此文件夹只包含 WAL 段。要查看键或进行事后分析，请打开数据目录。</translation>
    </message>
    <message>
        <source>This file contains keys and their history, but no Raft log.</source>
        <translation>此文件包含键及其历史，但没有 Raft 日志。</translation>
    </message>
    <message>
        <source>Keys appear as soon as the database is indexed.</source>
        <translation>数据库索引建立后即会显示键。</translation>
    </message>
    <message>
        <source>Start a cluster from this snapshot…</source>
        <translation>从此快照启动集群…</translation>
    </message>
    <message>
        <source>Show the WAL</source>
        <translation>显示 WAL</translation>
    </message>
    <message>
        <source>Browse keys</source>
        <translation>浏览键</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
</context>
<context>
    <name>OlderVersionsButton</name>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Load older versions</source>
        <translation>加载更早的版本</translation>
    </message>
    <message>
        <source>etcd delays writes while it scans its history.</source>
        <translation>etcd 扫描历史期间，写入会变慢。</translation>
    </message>
</context>
<context>
    <name>OpenDialog</name>
    <message>
        <source>Choose a cluster.</source>
        <translation>请选择一个集群。</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Saved cluster</source>
        <translation>已保存的集群</translation>
    </message>
    <message>
        <source>File or folder</source>
        <translation>文件或文件夹</translation>
    </message>
    <message>
        <source>Running etcd</source>
        <translation>运行中的 etcd</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>Join…</source>
        <translation>加入…</translation>
    </message>
    <message>
        <source>Stop connecting</source>
        <translation>停止连接</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>The list starts in the shared folder.</source>
        <translation>列表最初显示的是共享文件夹。</translation>
    </message>
    <message>
        <source>You can also drag a file or folder onto the window.</source>
        <translation>也可以把文件或文件夹拖到窗口上。</translation>
    </message>
    <message>
        <source>Choose a file or folder.</source>
        <translation>请选择文件或文件夹。</translation>
    </message>
    <message>
        <source>Open a situation, recording, lesson, puzzle, exercise, schedule, snapshot, WAL, data directory, cluster folder, key export or zip archive of submissions. For a post-mortem, open the parent folder of several data directories. %1 The original is never modified.</source>
        <translation>可以打开局面、录像、课程、谜题、练习、剧本、快照、WAL、数据目录、集群文件夹、导出的键或作业的 zip 压缩包。要进行事后分析，请打开多个数据目录的父文件夹。原文件不会被修改。%1</translation>
    </message>
</context>
<context>
    <name>OpenHost</name>
    <message>
        <source>Allow writes to this remote cluster?</source>
        <translation>允许写入这个远程集群？</translation>
    </message>
    <message>
        <source>Allow writes</source>
        <translation>允许写入</translation>
    </message>
    <message>
        <source>Drop to open</source>
        <translation>松开即可打开</translation>
    </message>
    <message>
        <source>This cluster is open in read-only mode. If you allow writes, your puts, deletes and compactions will affect all of its users. Writes stay enabled until you turn them off in the menu or close the cluster.</source>
        <translation>这个集群以只读方式打开。允许写入后，你的写入、删除和压缩会影响所有使用它的人。写入将保持开启，直到你在菜单中将其关闭或关闭集群。</translation>
    </message>
    <message>
        <source>Save situation</source>
        <translation>保存局面</translation>
    </message>
    <message>
        <source>The cluster goes back to the moment on the screen, and that moment is saved with its data, faults and clients. What followed is kept as a branch.</source>
        <translation>集群会回退到屏幕上的这一刻，并把这一刻连同数据、故障和客户端一起保存。之后发生的事会保留为分支。</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>The file holds this moment with its data, faults and clients, everything that led to it, and the branches. It reopens paused, here or on another computer.</source>
        <translation>文件包含这一刻的数据、故障和客户端，此前的全部经过，以及各个分支。在本机或其他电脑上打开时处于暂停状态。</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Save situation…</source>
        <translation>保存局面…</translation>
    </message>
    <message>
        <source>Save this moment in one file, which reopens paused, here or on another computer</source>
        <translation>把这一刻保存为一个文件，在本机或其他电脑上打开时处于暂停状态</translation>
    </message>
    <message>
        <source>Save a snapshot…</source>
        <translation>保存快照…</translation>
    </message>
    <message>
        <source>New five-node cluster</source>
        <translation>新建五节点集群</translation>
    </message>
    <message>
        <source>New cluster…</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>A saved cluster…</source>
        <translation>已保存的集群…</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>file folder recording WAL snapshot situation lesson exercise puzzle</source>
        <translation>文件 文件夹 录像 WAL 快照 局面 课程 练习 谜题</translation>
    </message>
    <message>
        <source>Open recent</source>
        <translation>最近打开</translation>
    </message>
    <message>
        <source>Connect to a running etcd…</source>
        <translation>连接正在运行的 etcd…</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>断开连接</translation>
    </message>
    <message>
        <source>Allow writes to this cluster</source>
        <translation>允许写入这个集群</translation>
    </message>
    <message>
        <source>A remote cluster is read-only until you allow writes</source>
        <translation>在你允许写入之前，远程集群是只读的</translation>
    </message>
    <message>
        <source>A situation, recording, lesson, puzzle, snapshot, WAL or data directory</source>
        <translation>局面、录像、课程、谜题、快照、WAL 或数据目录</translation>
    </message>
    <message>
        <source>New cluster from logs…</source>
        <translation>按日志新建集群…</translation>
    </message>
    <message>
        <source>slide exam paste Figure 7 Figure 8</source>
        <translation>课件 幻灯片 考题 粘贴 图 7 图 8</translation>
    </message>
    <message>
        <source>Replace the file</source>
        <translation>替换文件</translation>
    </message>
</context>
<context>
    <name>Opening</name>
    <message>
        <source>The cluster {0} no longer exists.</source>
        <translation>集群 {0} 已经不存在。</translation>
    </message>
    <message>
        <source>Enter the address of a member, such as 10.0.0.5:2379.</source>
        <translation>请输入一个成员的地址，例如 10.0.0.5:2379。</translation>
    </message>
    <message>
        <source>Cannot create a cluster from {0}: {1}</source>
        <translation>无法用 {0} 创建集群：{1}</translation>
    </message>
    <message>
        <source>The cluster in {0} cannot be copied while it is running. Stop the cluster first.</source>
        <translation>{0} 中的集群正在运行：请先停止它，才能复制。</translation>
    </message>
    <message>
        <source>An address cannot contain a user name or password. Enter them separately.</source>
        <translation>地址中不能包含用户名或密码，请单独输入。</translation>
    </message>
</context>
<context>
    <name>OptionList</name>
    <message>
        <source>Choose what to recover from</source>
        <translation>选择恢复来源</translation>
    </message>
    <message>
        <source>Up to</source>
        <translation>截至</translation>
    </message>
    <message>
        <source>Loses</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>%1: up to index %2, loses %3</source>
        <translation>%1：截至索引 %2，丢失：%3</translation>
    </message>
</context>
<context>
    <name>Options</name>
    <message>
        <source>Timing preset for a new cluster: classroom, paper or etcd.</source>
        <translation>新集群的节奏：classroom、paper 或 etcd。</translation>
    </message>
    <message>
        <source>Print this help and exit.</source>
        <translation>输出本帮助并退出。</translation>
    </message>
    <message>
        <source>Print the version and exit.</source>
        <translation>输出版本并退出。</translation>
    </message>
    <message>
        <source>night or projector</source>
        <translation>night 或 projector</translation>
    </message>
    <message>
        <source>en or zh_CN</source>
        <translation>en 或 zh_CN</translation>
    </message>
    <message>
        <source>classroom, paper or etcd</source>
        <translation>classroom、paper 或 etcd</translation>
    </message>
    <message>
        <source>a number from 1 to 9</source>
        <translation>1 到 9 之间的数</translation>
    </message>
    <message>
        <source>a number from 0.7 to 2</source>
        <translation>0.7 到 2 之间的数</translation>
    </message>
    <message>
        <source>a number from 0.001 to 1</source>
        <translation>0.001 到 1 之间的数</translation>
    </message>
    <message>
        <source>width x height in pixels, at least 900x600, such as 1600x1000</source>
        <translation>以像素计的宽 x 高，至少 900x600，例如 1600x1000</translation>
    </message>
    <message>
        <source>Omit values from the file written by --record.</source>
        <translation>--record 不记录键的值。</translation>
    </message>
    <message>
        <source>Expand the inspector to fill most of the window.</source>
        <translation>放大检查器，使其占据窗口的大部分。</translation>
    </message>
    <message>
        <source>Open the cluster with this name, creating it if needed.</source>
        <translation>打开指定名称的集群，不存在则新建。</translation>
    </message>
    <message>
        <source>Number of nodes in a new cluster, from 1 to 9 (default 5).</source>
        <translation>新集群的节点数，1 到 9（默认 5）。</translation>
    </message>
    <message>
        <source>Replay a recording.</source>
        <translation>回放一段录像。</translation>
    </message>
    <message>
        <source>Record this session to a file.</source>
        <translation>把本次会话录制到文件。</translation>
    </message>
    <message>
        <source>Theme: night or projector.</source>
        <translation>主题：night 或 projector。</translation>
    </message>
    <message>
        <source>Language: en or zh_CN.</source>
        <translation>语言：en 或 zh_CN。</translation>
    </message>
    <message>
        <source>Window size in pixels, such as 1600x1000.</source>
        <translation>窗口的像素尺寸，例如 1600x1000。</translation>
    </message>
    <message>
        <source>Scale factor for text and controls, from 0.7 to 2 (default 1).</source>
        <translation>文字和控件的缩放比例，0.7 到 2（默认 1）。</translation>
    </message>
    <message>
        <source>Node to select.</source>
        <translation>要选择的节点。</translation>
    </message>
    <message>
        <source>Start with playback paused this many seconds from the beginning.</source>
        <translation>启动时暂停在距开头指定秒数的位置。</translation>
    </message>
    <message>
        <source>Save a screenshot, print the displayed state as JSON, and exit.</source>
        <translation>保存截图，以 JSON 输出显示的状态，然后退出。</translation>
    </message>
    <message>
        <source>Playback speed of the video, from 0.001 to 1 (default 1).</source>
        <translation>视频的播放速度，0.001 到 1（默认 1）。</translation>
    </message>
    <message>
        <source>Measure frame times and write them to a file on exit.</source>
        <translation>测量每帧耗时，并在退出时写入文件。</translation>
    </message>
    <message>
        <source>Seconds to wait after the cluster opens before taking the screenshot (default 10, or 1 with --seek).</source>
        <translation>何时截图：集群打开后的秒数（默认 10，使用 --seek 时为 1）。</translation>
    </message>
    <message>
        <source>--{0} {1}: expected {2}</source>
        <translation>--{0} {1}：应为 {2}</translation>
    </message>
    <message>
        <source>a number of seconds from 0 to 3600</source>
        <translation>0 到 3600 之间的秒数</translation>
    </message>
    <message>
        <source>a number of seconds up to 3600</source>
        <translation>不超过 3600 的秒数</translation>
    </message>
    <message>
        <source>Skip the confirmation prompt (with --join).</source>
        <translation>用于 --join：不再要求确认。</translation>
    </message>
    <message>
        <source>Use TLS for client connections to a new cluster.</source>
        <translation>新集群的客户端使用 TLS。</translation>
    </message>
    <message>
        <source>Like --tls, but also require a client certificate signed by the cluster&apos;s CA.</source>
        <translation>与 --tls 相同，但还要求由集群 CA 签发的客户端证书。</translation>
    </message>
    <message>
        <source>Join a running etcd cluster as a learner, using a member&apos;s client URL. The learner is removed when the window closes.</source>
        <translation>通过某个成员的客户端 URL，以学习者身份加入正在运行的 etcd 集群。窗口关闭时会移除该学习者。</translation>
    </message>
    <message>
        <source>Address that the members use to reach this machine (with --join).</source>
        <translation>用于 --join：成员访问这台机器所用的地址。</translation>
    </message>
    <message>
        <source>CA certificate for peer connections (with --join; default: same as --cacert).</source>
        <translation>用于 --join：成员间连接的 CA 证书（默认与 --cacert 相同）。</translation>
    </message>
    <message>
        <source>Certificate for peer connections (with --join; default: same as --cert).</source>
        <translation>用于 --join：成员间连接的证书（默认与 --cert 相同）。</translation>
    </message>
    <message>
        <source>Start the lesson with this name, or load a lesson from a file.</source>
        <translation>开始指定名称的课程，或从文件加载课程。</translation>
    </message>
    <message>
        <source>Inspect the Raftarium or etcd write-ahead log stored in this folder, without opening a cluster.</source>
        <translation>显示文件夹中的预写日志（Raftarium 或 etcd 的）；不打开集群。</translation>
    </message>
    <message>
        <source>Tab to open: node, log, keys, watches, leases, wal, storage, members, security, console or rules. To show two tabs side by side, separate their names with a comma.</source>
        <translation>要打开的标签页：node、log、keys、watches、leases、wal、storage、members、security、console 或 rules。如需并排显示两个标签页，请用逗号分隔名称。</translation>
    </message>
    <message>
        <source>Export an animation (.webp), a video (.mp4 or .webm) or a folder of images, then exit. Video export requires ffmpeg.</source>
        <translation>导出动图（.webp）、视频（.mp4 或 .webm，需要 ffmpeg）或图片文件夹，然后退出。</translation>
    </message>
    <message>
        <source>Duration of the video, in seconds of cluster time (default 5).</source>
        <translation>视频涵盖的集群时间秒数（默认 5）。</translation>
    </message>
    <message>
        <source>Watch a real Raft cluster in action.</source>
        <translation>观看一个真实的 Raft 集群如何工作。</translation>
    </message>
    <message>
        <source>a number of 1 or more</source>
        <translation>不小于 1 的数</translation>
    </message>
    <message>
        <source>one or two of these tabs: node, log, keys, watches, leases, wal, storage, members, security, console, rules</source>
        <translation>node、log、keys、watches、leases、wal、storage、members、security、console 和 rules 中的一个或两个</translation>
    </message>
    <message>
        <source>a non-negative number of seconds</source>
        <translation>不小于 0 的秒数</translation>
    </message>
    <message>
        <source>Private key for the peer certificate (with --join).</source>
        <translation>用于 --join：成员证书的私钥。</translation>
    </message>
    <message>
        <source>View to show: %1.</source>
        <translation>要显示的视图：%1。</translation>
    </message>
    <message>
        <source>--view {0}: expected one of {1}</source>
        <translation>--view {0}：应为 {1} 之一</translation>
    </message>
    <message>
        <source>Open a data directory or snapshot file without starting or changing anything. For a post-mortem, repeat the option or name the parent folder.</source>
        <translation>打开数据目录或快照文件，不启动也不更改任何内容。要进行事后分析，请重复此选项或指定父文件夹。</translation>
    </message>
    <message>
        <source>Workspace to show: cluster, keys or wal.</source>
        <translation>要显示的工作区：cluster、keys 或 wal。</translation>
    </message>
    <message>
        <source>cannot open {0} together with the recording {1}</source>
        <translation>无法同时打开 {0} 和录像 {1}</translation>
    </message>
    <message>
        <source>cluster, keys or wal</source>
        <translation>cluster、keys 或 wal</translation>
    </message>
    <message>
        <source>Open the lesson browser.</source>
        <translation>打开课程浏览器。</translation>
    </message>
    <message>
        <source>Your name, student ID or email address, for exercise submissions.</source>
        <translation>提交练习时使用的姓名、学号或电子邮箱。</translation>
    </message>
    <message>
        <source>Grade the submissions in this folder or zip archive.</source>
        <translation>为此文件夹或 zip 压缩包中的作业评分。</translation>
    </message>
    <message>
        <source>--user {0} needs a password: set ETCDCTL_PASSWORD</source>
        <translation>--user {0} 需要密码：请设置 ETCDCTL_PASSWORD</translation>
    </message>
    <message>
        <source>Program that the nodes of a new cluster or a lesson run: raftarium or etcd.</source>
        <translation>新集群或课程中的节点运行哪个程序：raftarium 或 etcd。</translation>
    </message>
    <message>
        <source>Path of the etcd program to run (implies --engine etcd; default: etcd on the PATH).</source>
        <translation>要运行的 etcd 程序的路径（隐含 --engine etcd；默认使用 PATH 中的 etcd）。</translation>
    </message>
    <message>
        <source>Connect to a running etcd cluster as a read-only client. Separate several client URLs with commas.</source>
        <translation>作为只读客户端连接到正在运行的 etcd 集群。多个客户端 URL 用逗号分隔。</translation>
    </message>
    <message>
        <source>Read only the keys with this prefix (with --connect).</source>
        <translation>只读取带有此前缀的键（与 --connect 一起使用）。</translation>
    </message>
    <message>
        <source>CA certificate for verifying the members&apos; certificates (with --connect or --join).</source>
        <translation>用于验证成员证书的 CA 证书（与 --connect 或 --join 一起使用）。</translation>
    </message>
    <message>
        <source>Client certificate, if the cluster requires one (with --connect or --join).</source>
        <translation>客户端证书，集群要求时提供（与 --connect 或 --join 一起使用）。</translation>
    </message>
    <message>
        <source>Private key for the client certificate (with --connect or --join).</source>
        <translation>客户端证书的私钥（与 --connect 或 --join 一起使用）。</translation>
    </message>
    <message>
        <source>User, as NAME or NAME:PASSWORD, if authentication is enabled (with --connect or --join). Without a password, ETCDCTL_PASSWORD is used, or --connect asks for one.</source>
        <translation>启用认证时使用的用户，格式为 NAME 或 NAME:PASSWORD（与 --connect 或 --join 一起使用）。未给出密码时使用 ETCDCTL_PASSWORD；若未设置该变量，--connect 会提示输入。</translation>
    </message>
    <message>
        <source>Password for --user.</source>
        <translation>--user 的密码。</translation>
    </message>
    <message>
        <source>raftarium or etcd</source>
        <translation>raftarium 或 etcd</translation>
    </message>
    <message>
        <source>etcd when --etcd-program is given</source>
        <translation>etcd（因为指定了 --etcd-program）</translation>
    </message>
    <message>
        <source>--connect cannot be used with --{0}</source>
        <translation>--connect 不能与 --{0} 同时使用</translation>
    </message>
    <message>
        <source>unexpected argument “{0}”: separate the URLs of --connect with commas, without spaces</source>
        <translation>多余的参数“{0}”：--connect 的多个 URL 请用逗号分隔，不要加空格</translation>
    </message>
    <message>
        <source>--cert and --key must be used together</source>
        <translation>--cert 和 --key 必须同时使用</translation>
    </message>
    <message>
        <source>--{0} requires --{1}</source>
        <translation>--{0} 需要与 --{1} 一起使用</translation>
    </message>
    <message>
        <source>Address of your tunnel or HTTPS proxy for a live class. Sharing then listens only on loopback.</source>
        <translation>实时课堂所用隧道或 HTTPS 代理的地址。指定后，共享只监听本机回环地址。</translation>
    </message>
    <message>
        <source>Port for a live class (default 8379).</source>
        <translation>实时课堂的端口（默认 8379）。</translation>
    </message>
    <message>
        <source>a port from 1 to 65535</source>
        <translation>1 到 65535 之间的端口</translation>
    </message>
    <message>
        <source>an address of up to 200 characters, such as https://class.example.org</source>
        <translation>不超过 200 个字符的地址，例如 https://class.example.org</translation>
    </message>
    <message>
        <source>Situation to open, recording to replay (same as --replay), or files to open (same as --offline).</source>
        <translation>要打开的局面、要回放的录像（同 --replay），或要打开的文件（同 --offline）。</translation>
    </message>
    <message>
        <source>there is no file or folder named “{0}”; see --help</source>
        <translation>没有名为“{0}”的文件或文件夹；请查看 --help</translation>
    </message>
    <message>
        <source>Show the app in a browser tab instead of a window, and print the address to open. No display is needed.</source>
        <translation>在浏览器标签页而不是窗口中显示本应用，并输出要打开的地址。不需要显示环境。</translation>
    </message>
    <message>
        <source>Port for --browser (default 6080, or a free port if that is in use).</source>
        <translation>--browser 使用的端口（默认 6080；如果已被占用，则使用空闲端口）。</translation>
    </message>
    <message>
        <source>IP address that --browser listens on (default 127.0.0.1). There is no TLS, so prefer an SSH tunnel.</source>
        <translation>--browser 监听的 IP 地址（默认 127.0.0.1）。连接没有 TLS，因此建议改用 SSH 隧道。</translation>
    </message>
    <message>
        <source>Folder where --browser opens and saves files (default ~/Raftarium).</source>
        <translation>--browser 打开和保存文件的文件夹（默认 ~/Raftarium）。</translation>
    </message>
    <message>
        <source>--{0} needs --browser</source>
        <translation>--{0} 需要与 --browser 一起使用</translation>
    </message>
    <message>
        <source>--{0} cannot be used with --browser</source>
        <translation>--{0} 不能与 --browser 一起使用</translation>
    </message>
    <message>
        <source>--port {0}: expected a port up to 65535, or 0 for any free port</source>
        <translation>--port {0}：应为不超过 65535 的端口，0 表示任意空闲端口</translation>
    </message>
    <message>
        <source>Start the exercise or puzzle with this name, or load one from a file. With --submissions, grade against this exercise.</source>
        <translation>开始这个名称的练习或谜题，或者从文件加载。与 --submissions 同用时，按这个练习评分。</translation>
    </message>
    <message>
        <source>Start the lesson at this step of its file, including setup steps (default 1).</source>
        <translation>从课程文件的这一步开始，准备步骤也计算在内（默认为 1）。</translation>
    </message>
    <message>
        <source>Play a schedule as a lesson, with one Raft rule disabled. Specify a schedule name or file (see raftariumctl schedule list).</source>
        <translation>以课程的形式播放一个调度脚本，其中关掉一条 Raft 规则。请指定名称或文件（参见 raftariumctl schedule list）。</translation>
    </message>
</context>
<context>
    <name>OverviewPane</name>
    <message>
        <source>The commands were copied. Compacting discards old versions.</source>
        <translation>命令已复制。压缩会丢弃旧版本。</translation>
    </message>
    <message>
        <source>Show history</source>
        <translation>查看历史</translation>
    </message>
    <message>
        <source>Copy commands</source>
        <translation>复制命令</translation>
    </message>
    <message>
        <source>Show prefix</source>
        <translation>查看前缀</translation>
    </message>
    <message>
        <source>Up one level</source>
        <translation>上一级</translation>
    </message>
    <message>
        <source>This prefix has no keys</source>
        <translation>此前缀下没有键</translation>
    </message>
    <message>
        <source>This store has no keys</source>
        <translation>此存储中没有键</translation>
    </message>
    <message>
        <source>Largest in %1</source>
        <translation>%1 中占用最多的</translation>
    </message>
    <message>
        <source>Largest prefixes</source>
        <translation>最大的前缀</translation>
    </message>
    <message>
        <source>Largest keys</source>
        <translation>最大的键</translation>
    </message>
    <message>
        <source>Most written keys</source>
        <translation>写入最多的键</translation>
    </message>
    <message>
        <source>Sizes count keys and values, including old versions. Other includes the overhead of rows and pages. Writes are counted since the last compaction.</source>
        <translation>大小按键和值计算，包含旧版本。“其他”包含记录和页的开销。写入次数从上次压缩算起。</translation>
    </message>
</context>
<context>
    <name>OverwritePrompt</name>
    <message>
        <source>Overwrite revision %1</source>
        <translation>覆盖修订版本 %1</translation>
    </message>
    <message>
        <source>Create it again</source>
        <translation>重新创建</translation>
    </message>
</context>
<context>
    <name>Pace</name>
    <message>
        <source>heartbeat %1, election %2</source>
        <translation>心跳 %1，选举 %2</translation>
    </message>
</context>
<context>
    <name>PaceGroup</name>
    <message>
        <source>Pace</source>
        <translation>节奏</translation>
    </message>
    <message>
        <source>Classroom</source>
        <translation>课堂</translation>
    </message>
    <message>
        <source>Paper</source>
        <translation>论文</translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message>
        <source>PreVote</source>
        <translation>PreVote</translation>
    </message>
    <message>
        <source>CheckQuorum</source>
        <translation>CheckQuorum</translation>
    </message>
    <message>
        <source>Stagger timeouts</source>
        <translation>错开选举超时</translation>
    </message>
    <message>
        <source>Timeouts are random, so the vote may split.</source>
        <translation>超时完全随机，可能出现选票瓜分（split vote）。</translation>
    </message>
    <message>
        <source>To change the pace or PreVote, stop every etcd node first. etcd always uses CheckQuorum.</source>
        <translation>如需更改节奏或 PreVote，请先停止所有 etcd 节点。etcd 始终启用 CheckQuorum。</translation>
    </message>
    <message>
        <source>One node usually requests votes before the others time out.</source>
        <translation>通常会有一个节点在其他节点超时之前请求投票。</translation>
    </message>
</context>
<context>
    <name>Page</name>
    <message>
        <source>the recording {0} is empty</source>
        <translation>录像 {0} 是空的</translation>
    </message>
    <message>
        <source>a client sends a request to {0}</source>
        <translation>客户端向 {0} 发出请求</translation>
    </message>
    <message>
        <source>the client receives the response</source>
        <translation>客户端收到了应答</translation>
    </message>
    <message>
        <source>a watcher on {0} is notified</source>
        <translation>{0} 上的一个监听者收到通知</translation>
    </message>
    <message>
        <source>this recording contains no lesson</source>
        <translation>这段录像不包含课程</translation>
    </message>
    <message>
        <source>this recording does not contain the lesson {0}; it contains {1}</source>
        <translation>这段录像不包含课程 {0}；其中包含：{1}</translation>
    </message>
    <message>
        <source>nothing was recorded in that time range</source>
        <translation>那段时间里没有录到任何内容</translation>
    </message>
    <message>
        <source>the page would have more than {0} events, which is too many for a browser: choose a shorter time range</source>
        <translation>网页将包含超过 {0} 个事件，浏览器无法处理：请缩短时间范围</translation>
    </message>
    <message>
        <source>{0} appends the request to its log as entry {1}</source>
        <translation>{0} 把请求追加到日志，成为条目 {1}</translation>
    </message>
    <message>
        <source>the entry is written to {0}’s disk</source>
        <translation>条目写入 {0} 的磁盘</translation>
    </message>
    <message>
        <source>the entry is sent to {0}</source>
        <translation>条目发送给 {0}</translation>
    </message>
    <message>
        <source>{0} commits the entry after learning that a majority has stored it</source>
        <translation>{0} 得知多数派已存储该条目，于是提交它</translation>
    </message>
    <message>
        <source>{0} applies the entry to its store</source>
        <translation>{0} 把条目应用到自己的存储</translation>
    </message>
    <message>
        <source>the page would be {0}, which exceeds the limit of {1}: choose a shorter time range</source>
        <translation>网页大小将达到 {0}，超过上限 {1}：请缩短时间范围</translation>
    </message>
</context>
<context>
    <name>PathBrowser</name>
    <message>
        <source>recording</source>
        <translation>录像</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>file or folder</source>
        <translation>文件或文件夹</translation>
    </message>
    <message>
        <source>There is no such file or folder.</source>
        <translation>文件或文件夹不存在。</translation>
    </message>
    <message>
        <source>This folder is empty.</source>
        <translation>这个文件夹是空的。</translation>
    </message>
    <message>
        <source>contains a WAL</source>
        <translation>含有 WAL</translation>
    </message>
    <message>
        <source>Parent folder</source>
        <translation>上一级文件夹</translation>
    </message>
    <message>
        <source>Folder contents</source>
        <translation>文件夹内容</translation>
    </message>
    <message>
        <source>This folder contains nothing that Raftarium can open.</source>
        <translation>这里没有可以打开的内容。</translation>
    </message>
    <message>
        <source>situation</source>
        <translation>局面</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>exercise or puzzle</source>
        <translation>练习或谜题</translation>
    </message>
    <message>
        <source>schedule</source>
        <translation>剧本</translation>
    </message>
    <message>
        <source>submissions</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
</context>
<context>
    <name>PathDialog</name>
    <message>
        <source>Choose a file</source>
        <translation>选择文件</translation>
    </message>
    <message>
        <source>Choose</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>Save as</source>
        <translation>另存为</translation>
    </message>
</context>
<context>
    <name>PathField</name>
    <message>
        <source>Choose a file</source>
        <translation>选择文件</translation>
    </message>
</context>
<context>
    <name>PeerPortDialog</name>
    <message>
        <source>Change %1’s peer URL?</source>
        <translation>更改 %1 的 peer URL？</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>The other members are notified of the new address first. Then %1 restarts and listens on that address.</source>
        <translation>先把新地址通知其他成员，然后 %1 重启并监听该地址。</translation>
    </message>
    <message>
        <source>Port (leave empty to use any free port)</source>
        <translation>端口（留空则选空闲端口）</translation>
    </message>
</context>
<context>
    <name>PeerTable</name>
    <message>
        <source>Peer</source>
        <translation>对端</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>共&#xa0;%1</translation>
    </message>
    <message>
        <source>Match</source>
        <translation>Match</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Next</translation>
    </message>
    <message>
        <source>In flight</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>%1: %2, match %3, next %4</source>
        <translation>%1：%2，match %3，next %4</translation>
    </message>
    <message>
        <source>%1 is frozen, so it cannot send or receive messages.</source>
        <translation>%1 已冻结，无法收发消息。</translation>
    </message>
</context>
<context>
    <name>PickPrompt</name>
    <message>
        <source>Click a node on the stage.</source>
        <translation>请在图中点击一个节点。</translation>
    </message>
    <message>
        <source>Click a log cell on the stage.</source>
        <translation>请在图中点击一个日志格子。</translation>
    </message>
    <message>
        <source>Click a message on the stage.</source>
        <translation>请在图中点击一条消息。</translation>
    </message>
    <message>
        <source>The answer is a number.</source>
        <translation>答案是一个数字。</translation>
    </message>
    <message>
        <source>Type a number</source>
        <translation>输入一个数字</translation>
    </message>
    <message>
        <source>%1 Or choose with the Up and Down keys.</source>
        <translation>%1 也可以用上下方向键选择。</translation>
    </message>
    <message>
        <source>Click a node on the stage, or choose below.</source>
        <translation>请在图中点击一个节点，或在下方选择。</translation>
    </message>
</context>
<context>
    <name>Pictures</name>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Explain the selection (W), or right-click any item</source>
        <translation>解释所选内容（W），也可以右键单击任意一项</translation>
    </message>
    <message>
        <source>Choose Ring to make a move.</source>
        <translation>切换到“环形”才能走下一步。</translation>
    </message>
</context>
<context>
    <name>Plan</name>
    <message>
        <source>permission denied: this user cannot read &quot;{0}&quot;. The preview needs read permission for every key that it would write</source>
        <translation>权限不足：该用户无法读取“{0}”。预览需要对每个待写入的键都有读权限</translation>
    </message>
    <message>
        <source>a key cannot be empty</source>
        <translation>键不能为空</translation>
    </message>
    <message>
        <source>only current keys can be moved, and only within a cluster</source>
        <translation>只能移动当前的键，而且只能在同一个集群内移动</translation>
    </message>
    <message>
        <source>the source and the target are the same</source>
        <translation>源和目标相同</translation>
    </message>
    <message>
        <source>cannot move &quot;{0}&quot; to &quot;{1}&quot;, because the target is inside the source. Choose a target that does not start with &quot;{0}&quot;</source>
        <translation>无法把“{0}”移动到“{1}”，因为目标位于源之内。请选择一个不以“{0}”开头的目标</translation>
    </message>
    <message>
        <source>the key &quot;{0}&quot; would get an empty name</source>
        <translation>键“{0}”的新名称会是空的</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; would become &quot;{1}&quot;, which is inside the source. Choose another target</source>
        <translation>“{0}”会变成“{1}”，而后者位于源之内。请选择其他目标</translation>
    </message>
    <message>
        <source>all keys that start with &quot;{0}&quot; are already inside the target</source>
        <translation>以“{0}”开头的键都已经位于目标之内</translation>
    </message>
    <message>
        <source>no key starts with &quot;{0}&quot;</source>
        <translation>没有以“{0}”开头的键</translation>
    </message>
    <message>
        <source>the key &quot;{0}&quot; does not exist</source>
        <translation>键“{0}”不存在</translation>
    </message>
    <message>
        <source>Keys that are already inside the target are not copied: {0}.</source>
        <translation>有 {0} 个键已经位于目标之内，不会被复制。</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>移动</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>Move and overwrite</source>
        <translation>移动并覆盖</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>覆盖</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Skip: already the same</source>
        <translation>跳过：已经相同</translation>
    </message>
    <message>
        <source>Skip: already exists</source>
        <translation>跳过：已存在</translation>
    </message>
    <message>
        <source>Skip: changed since B</source>
        <translation>跳过：B 之后有变更</translation>
    </message>
    <message>
        <source>Skip: value unknown</source>
        <translation>跳过：值未知</translation>
    </message>
    <message>
        <source>Not written</source>
        <translation>未写入</translation>
    </message>
    <message>
        <source>Skip: changed by another client</source>
        <translation>跳过：已被其他客户端修改</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>Moved</source>
        <translation>已移动</translation>
    </message>
    <message>
        <source>Moved and overwritten</source>
        <translation>已移动并覆盖</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>已创建</translation>
    </message>
    <message>
        <source>Overwritten</source>
        <translation>已覆盖</translation>
    </message>
    <message>
        <source>A key whose outcome is unknown is either at its source or at its target.</source>
        <translation>结果未知的键要么还在源位置，要么已在目标位置。</translation>
    </message>
    <message>
        <source>stopped by the user</source>
        <translation>已被用户停止</translation>
    </message>
    <message>
        <source>the address now leads to another cluster than in the preview</source>
        <translation>这个地址现在指向的集群与预览时的不同</translation>
    </message>
    <message>
        <source>a move needs two operations in one transaction. Raise the cluster&apos;s --max-txn-ops</source>
        <translation>移动需要在一个事务中执行两个操作。请调高集群的 --max-txn-ops</translation>
    </message>
    <message>
        <source>the request containing the key &quot;{0}&quot; is too large (the key and its value take {1} bytes). Leave the key out, or raise --max-request-bytes. The cluster reported: {2}</source>
        <translation>包含键“{0}”的请求太大（键和值共 {1} 字节）。请去掉这个键，或调高 --max-request-bytes。集群报告：{2}</translation>
    </message>
    <message>
        <source>These keys were deleted at different revisions, from {0} to {1}. To leave out the earlier deletions, enter a revision.</source>
        <translation>这些键是在 {0} 到 {1} 之间的不同修订版本被删除的。要排除较早的删除，请输入一个修订版本。</translation>
    </message>
    <message>
        <source>Values from WAL entries for which the files record no commit: {0}.</source>
        <translation>有 {0} 个值来自文件中没有提交记录的 WAL 条目。</translation>
    </message>
    <message>
        <source>Some values may be wrong. Their alternatives are known only as of the latest revision.</source>
        <translation>有些值可能不正确。只有在最新的修订版本上才能列出它们的其他可能取值。</translation>
    </message>
    <message>
        <source>the history of the store has not been read</source>
        <translation>还没有读取存储的历史</translation>
    </message>
    <message>
        <source>revision {0} has been compacted, and the oldest readable revision is {1}. A copy of a member&apos;s data directory, or a backup, may still have the values</source>
        <translation>修订版本 {0} 已被压缩，最早可读的修订版本是 {1}。成员数据目录的副本或备份中可能还有这些值</translation>
    </message>
    <message>
        <source>The file says that more keys exist, so it was probably exported with --limit.</source>
        <translation>文件表明还有更多的键，它很可能是用 --limit 导出的。</translation>
    </message>
    <message>
        <source>Only &quot;{0}&quot; ends in a slash, so &quot;{1}&quot; becomes &quot;{2}&quot;.</source>
        <translation>只有“{0}”以斜杠结尾，因此“{1}”会变成“{2}”。</translation>
    </message>
    <message>
        <source>{0} of the keys had a lease. They are written without one, so they will not expire.</source>
        <translation>有 {0} 个键原本带有租约，写入后没有租约，因此不会过期。</translation>
    </message>
    <message>
        <source>Overwriting detaches {0} of the existing keys from their leases.</source>
        <translation>有 {0} 个现有的键被覆盖后会脱离原有的租约。</translation>
    </message>
    <message>
        <source>permission denied: this user cannot write &quot;{0}&quot;, or another key in the same transaction</source>
        <translation>权限不足：该用户无法写入“{0}”或同一事务中的其他键</translation>
    </message>
    <message>
        <source>Keys that were deleted before the compaction at revision {0} are not listed. A copy of a member&apos;s data directory may still have them.</source>
        <translation>在修订版本 {0} 的压缩之前删除的键不会列出。成员数据目录的副本中可能还有这些键。</translation>
    </message>
    <message>
        <source>The target has the source&apos;s cluster ID but different data, so it is treated as another cluster.</source>
        <translation>目标与源的集群 ID 相同，但数据不同，因此视为另一个集群。</translation>
    </message>
    <message>
        <source>The target has the source&apos;s cluster ID, so it is treated as the same cluster. If it is a separate one, use Export and Import instead.</source>
        <translation>目标与源的集群 ID 相同，因此视为同一个集群。如果它是独立的集群，请改用导出和导入。</translation>
    </message>
    <message>
        <source>A cluster ID is unknown, so the target is treated as the same cluster as the source. If it is a separate one, use Export and Import instead.</source>
        <translation>有一方的集群 ID 未知，因此把目标与源视为同一个集群。如果它是独立的集群，请改用导出和导入。</translation>
    </message>
    <message>
        <source>{0}. {1}</source>
        <translation>{0}。{1}</translation>
    </message>
    <message>
        <source>{0} marks all of its keys as deleted, so there is nothing to import</source>
        <translation>{0} 把所有键都标记为已删除，因此没有可导入的内容</translation>
    </message>
    <message>
        <source>These keys appear more than once in the file, and the last value of each is used: {0}.</source>
        <translation>以下键在文件中出现多次，各自使用最后一个值：{0}。</translation>
    </message>
    <message>
        <source>These keys are left out, because the file marks them as deleted: {0}.</source>
        <translation>文件把以下键标记为已删除，因此不导入：{0}。</translation>
    </message>
    <message>
        <source>File format: {0}</source>
        <translation>文件格式：{0}</translation>
    </message>
    <message>
        <source>These keys are skipped, because the file marks their values as doubtful: {0}.</source>
        <translation>文件把以下键的值标记为存疑，因此跳过：{0}。</translation>
    </message>
    <message>
        <source>These keys are included, although the file marks their values as doubtful: {0}.</source>
        <translation>虽然文件把以下键的值标记为存疑，仍会包含它们：{0}。</translation>
    </message>
    <message>
        <source>These keys are skipped, because the file marks their values as unknown: {0}.</source>
        <translation>文件把以下键的值标记为未知，因此跳过：{0}。</translation>
    </message>
    <message>
        <source>These keys are left out, because the file is not certain that they existed: {0}.</source>
        <translation>文件无法确定以下键是否存在过，因此不导入：{0}。</translation>
    </message>
    <message>
        <source>These fields of the file are ignored: {0}.</source>
        <translation>已忽略文件中的以下字段：{0}。</translation>
    </message>
    <message>
        <source>The file says that its source was incomplete, so keys may be missing or outdated.</source>
        <translation>文件表明其来源不完整，因此键可能缺失或已过时。</translation>
    </message>
    <message>
        <source>Every &quot;{0}&quot; looks like Base64, but is imported as it is written. To decode it, rename the field to &quot;{0}64&quot;.</source>
        <translation>每个“{0}”看起来都是 Base64，但仍按原样导入。若要解码，请把该字段改名为“{0}64”。</translation>
    </message>
    <message>
        <source>Every key is binary after decoding its Base64. If the file has plain text, import only the list inside &quot;kvs&quot;, with the fields &quot;key&quot; and &quot;value&quot;.</source>
        <translation>解码 Base64 后，所有键都是二进制数据。如果文件内容是纯文本，请只导入“kvs”中的列表，并只保留字段“key”和“value”。</translation>
    </message>
    <message>
        <source>(hidden)</source>
        <translation>（已隐藏）</translation>
    </message>
    <message>
        <source>The prefix &quot;{0}&quot; does not end in a slash, so it also matches {1}, which adds {2} of the keys. To leave them out, use &quot;{0}/&quot;.</source>
        <translation>前缀“{0}”不以斜杠结尾，因此也匹配 {1}，多出 {2} 个键。若要排除它们，请使用“{0}/”。</translation>
    </message>
    <message>
        <source>Skip: doubtful</source>
        <translation>跳过：存疑</translation>
    </message>
    <message>
        <source>all or part of the file has no values and would erase the value of &quot;{0}&quot;. Export the keys again without --keys-only</source>
        <translation>文件的全部或部分内容没有值，会清空“{0}”的值。请不带 --keys-only 重新导出这些键</translation>
    </message>
    <message>
        <source>These keys or their values look like plain text, but this format uses Base64, so they are decoded to binary data: {0}. To import plain text, use rows with only &quot;key&quot; and &quot;value&quot;.</source>
        <translation>以下键或它们的值看起来是纯文本，但此格式使用 Base64，因此会被解码为二进制数据：{0}。若要导入纯文本，请使用只含“key”和“value”的行。</translation>
    </message>
    <message>
        <source>the key &quot;{0}&quot; and its value take {1} bytes, which is too large for the cluster. Leave the key out, or raise --max-request-bytes</source>
        <translation>键“{0}”和它的值共 {1} 字节，超出了集群的限制。请去掉这个键，或调大 --max-request-bytes</translation>
    </message>
    <message>
        <source>Skip: had a lease</source>
        <translation>跳过：曾有租约</translation>
    </message>
    <message>
        <source>Skip: unchecked</source>
        <translation>跳过：未勾选</translation>
    </message>
    <message>
        <source>These keys are skipped, because they had a lease and would never expire without it: {0}.</source>
        <translation>这些键曾有租约，没有租约就永远不会过期，因此被跳过：{0}。</translation>
    </message>
    <message>
        <source>the source is doubtful or incomplete, so nothing is written. {0}</source>
        <translation>来源存疑或不完整，因此不会写入任何内容。{0}</translation>
    </message>
    <message>
        <source>These keys have no value in the file, so either they are empty, or they were exported with --keys-only: {0}.</source>
        <translation>这些键在文件中没有值，它们的值要么为空，要么是用 --keys-only 导出的：{0}。</translation>
    </message>
</context>
<context>
    <name>PlanView</name>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message numerus="yes">
        <source>Guess the newest value for %Ln keys</source>
        <translation>
            <numerusform>对 %Ln 个键猜用最新值</numerusform>
        </translation>
    </message>
    <message>
        <source>Include keys that had a lease</source>
        <translation>包含曾有租约的键</translation>
    </message>
    <message>
        <source>Use this source anyway</source>
        <translation>仍然使用此来源</translation>
    </message>
</context>
<context>
    <name>PlayButton</name>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
</context>
<context>
    <name>PlayedMoves</name>
    <message>
        <source>Take back the moves after this one</source>
        <translation>撤销这一步之后的操作</translation>
    </message>
    <message numerus="yes">
        <source>%n move(s)</source>
        <translation>
            <numerusform>%n 步</numerusform>
        </translation>
    </message>
    <message>
        <source>best known: %1</source>
        <translation>已知最少 %1 步</translation>
    </message>
</context>
<context>
    <name>PlayheadSign</name>
    <message>
        <source>Show the playhead</source>
        <translation>显示播放头</translation>
    </message>
    <message>
        <source>The playhead is out of view. Click to scroll to it.</source>
        <translation>播放头不在可见范围内。点击即可滚动到它。</translation>
    </message>
</context>
<context>
    <name>Plot</name>
    <message>
        <source>Messages over time</source>
        <translation>消息时序图</translation>
    </message>
</context>
<context>
    <name>PostMortem</name>
    <message>
        <source>cannot read the files: {0}</source>
        <translation>无法读取文件：{0}</translation>
    </message>
    <message>
        <source>Damaged</source>
        <translation>已损坏</translation>
    </message>
    <message>
        <source>No WAL</source>
        <translation>没有 WAL</translation>
    </message>
    <message>
        <source>Torn tail</source>
        <translation>尾部不完整</translation>
    </message>
    <message>
        <source>CRC valid</source>
        <translation>CRC 有效</translation>
    </message>
    <message>
        <source>The logs diverge at index {0}.</source>
        <translation>各日志在索引 {0} 处出现分歧。</translation>
    </message>
    <message>
        <source>No divergence: the logs agree wherever they overlap.</source>
        <translation>没有分歧：各日志在重叠的部分完全一致。</translation>
    </message>
    <message>
        <source>There are no overlapping logs to compare.</source>
        <translation>没有相互重叠的日志可供比较。</translation>
    </message>
    <message>
        <source>Different cluster</source>
        <translation>属于其他集群</translation>
    </message>
    <message>
        <source>The data in {0} is from a different cluster ({1}) and was ignored.</source>
        <translation>{0} 中的数据来自另一个集群（{1}），已被忽略。</translation>
    </message>
    <message>
        <source>Duplicate directory</source>
        <translation>重复的目录</translation>
    </message>
    <message>
        <source>The folders {0} and {1} contain the same member, {2}, so the folder {1} was ignored.</source>
        <translation>文件夹 {0} 和 {1} 属于同一个成员 {2}，因此忽略了文件夹 {1}。</translation>
    </message>
    <message>
        <source>Removed from the cluster</source>
        <translation>已从集群中移除</translation>
    </message>
    <message>
        <source>{0} was removed from the cluster, so no option uses its data.</source>
        <translation>{0} 已从集群中移除，因此没有任何方案使用它的数据。</translation>
    </message>
    <message>
        <source>1 entry</source>
        <translation>1 个条目</translation>
    </message>
    <message>
        <source>{0} entries</source>
        <translation>{0} 个条目</translation>
    </message>
    <message>
        <source>1 write</source>
        <translation>1 次写入</translation>
    </message>
    <message>
        <source>{0} writes</source>
        <translation>{0} 次写入</translation>
    </message>
    <message>
        <source>{0} and {1}</source>
        <translation>{0} 和 {1}</translation>
    </message>
    <message>
        <source>{0} contains no data directory; specify the directories that contain member/wal, or their parent</source>
        <translation>{0} 中没有数据目录；请指定包含 member/wal 的目录或它们的父目录</translation>
    </message>
    <message>
        <source>specify at least one data directory</source>
        <translation>请至少指定一个数据目录</translation>
    </message>
    <message>
        <source>the data in {0} reaches index {1} instead of {2}; examine the directories again</source>
        <translation>{0} 中的数据到达索引 {1}，而不是 {2}；请重新检查这些目录</translation>
    </message>
    <message>
        <source>Work on a copy, never the original</source>
        <translation>只操作副本，不要动原件</translation>
    </message>
    <message>
        <source>Start the copy as a one-member cluster</source>
        <translation>把副本作为单成员集群启动</translation>
    </message>
    <message>
        <source>Start each copy on its member’s original host</source>
        <translation>在各成员原来的主机上启动其副本</translation>
    </message>
    <message>
        <source>Restore into a new data directory</source>
        <translation>恢复到新的数据目录</translation>
    </message>
    <message>
        <source>Start the restored member</source>
        <translation>启动恢复后的成员</translation>
    </message>
    <message>
        <source>This discards {0} ({1}). To keep more, choose “{2}”.</source>
        <translation>这会丢弃 {0}（{1}）。要保留更多数据，请选择“{2}”。</translation>
    </message>
    <message>
        <source>This discards {0} ({1}).</source>
        <translation>这会丢弃 {0}（{1}）。</translation>
    </message>
    <message>
        <source>Start the remaining members only after a leader is elected, because a member with an older log could otherwise win.</source>
        <translation>请在选出领导者之后再启动其余成员，否则日志较旧的成员可能当选。</translation>
    </message>
    <message>
        <source>This applies every entry in the WAL, including writes that no client saw succeed.</source>
        <translation>这会应用 WAL 中的所有条目，包括客户端未收到成功响应的写入。</translation>
    </message>
    <message>
        <source>The revision will rise when leases that have keys expire.</source>
        <translation>带有键的租约过期时，修订版本会增加。</translation>
    </message>
    <message>
        <source>Add your TLS flags, because a data directory does not record them.</source>
        <translation>请补上你的 TLS 参数，因为数据目录不记录这些参数。</translation>
    </message>
    <message>
        <source>Back up all the directories first</source>
        <translation>先备份所有目录</translation>
    </message>
    <message>
        <source>Restart {0}</source>
        <translation>重启 {0}</translation>
    </message>
    <message>
        <source>The revision cannot be predicted, because members with different logs can win the election. The loss shown is the worst case, in which {0} wins.</source>
        <translation>无法预测修订版本，因为日志不同的成员都可能当选。显示的损失是最坏情况，即 {0} 当选。</translation>
    </message>
    <message>
        <source>{0} alone</source>
        <translation>仅 {0}</translation>
    </message>
    <message>
        <source>{0}’s database file only</source>
        <translation>仅 {0} 的数据库文件</translation>
    </message>
    <message>
        <source>{0}’s database with its WAL replayed</source>
        <translation>{0} 的数据库加上重放的 WAL</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>no known writes</source>
        <translation>没有已知的写入</translation>
    </message>
    <message>
        <source>at least {0}</source>
        <translation>至少 {0}</translation>
    </message>
    <message>
        <source>The revision cannot be predicted, because the replay failed: {0}</source>
        <translation>无法预测修订版本，因为重放失败：{0}</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>No commit recorded; may have been acknowledged</source>
        <translation>未记录提交；可能已被确认</translation>
    </message>
    <message>
        <source>On a minority of disks; not acknowledged</source>
        <translation>只在少数磁盘上；未被确认</translation>
    </message>
    <message>
        <source>Conflicts with the newest log</source>
        <translation>与最新的日志冲突</translation>
    </message>
    <message>
        <source>It is the most up-to-date member with intact files, but {0} has a newer log.</source>
        <translation>在文件完好的成员中它最新，但 {0} 的日志更新。</translation>
    </message>
    <message>
        <source>It is the only member here with intact files.</source>
        <translation>它是这里唯一文件完好的成员。</translation>
    </message>
    <message>
        <source>It has the most up-to-date log.</source>
        <translation>它的日志最新。</translation>
    </message>
    <message>
        <source>It ties with {0} for the most up-to-date log and has the newest database.</source>
        <translation>它的日志与 {0} 的一样新，而且它的数据库最新。</translation>
    </message>
    <message>
        <source>It ties with {0} for the most up-to-date log, and no database among them is newer.</source>
        <translation>它的日志与 {0} 的一样新，而且数据库也不比这些成员的旧。</translation>
    </message>
    <message>
        <source>Still running</source>
        <translation>仍在运行</translation>
    </message>
    <message>
        <source>Recover from this one</source>
        <translation>从这个成员恢复</translation>
    </message>
    <message>
        <source>Diverges at index {0}</source>
        <translation>在索引 {0} 处分歧</translation>
    </message>
    <message>
        <source>{0} behind</source>
        <translation>落后 {0}</translation>
    </message>
    <message>
        <source>Older last term</source>
        <translation>最后任期较旧</translation>
    </message>
    <message>
        <source>Same log, older database</source>
        <translation>日志相同，数据库较旧</translation>
    </message>
    <message>
        <source>Same log and database</source>
        <translation>日志和数据库都相同</translation>
    </message>
    <message>
        <source>A majority of disks has {0} ({1}) beyond the last recorded commit, {2}. Clients may have seen these writes succeed.</source>
        <translation>多数派的磁盘上有 {0}（{1}）超出最后记录的提交索引 {2}。客户端可能已看到这些写入成功。</translation>
    </message>
    <message>
        <source>For {0} ({1}) beyond the last recorded commit, {2}, the files cannot show whether a majority was reached. Clients may have seen these writes succeed.</source>
        <translation>有 {0}（{1}）超出最后记录的提交索引 {2}，无法从文件判断它们是否到达了多数派。客户端可能已看到这些写入成功。</translation>
    </message>
    <message>
        <source>Only a minority of disks has {0} ({1}) beyond the last recorded commit, {2}. No client saw these writes succeed.</source>
        <translation>只有少数磁盘上有 {0}（{1}）超出最后记录的提交索引 {2}。没有客户端看到这些写入成功。</translation>
    </message>
    <message>
        <source>Restoring from {0}’s database file alone would lose {1} ({2}), including {3} recorded as committed.</source>
        <translation>仅从 {0} 的数据库文件恢复会丢失 {1}（{2}），其中 {3} 次已记录为已提交。</translation>
    </message>
    <message>
        <source>No member can be recommended.</source>
        <translation>无法推荐任何成员。</translation>
    </message>
    <message>
        <source>The directories belong to different clusters. Examine one cluster at a time.</source>
        <translation>这些目录属于不同的集群。请一次只检查一个集群。</translation>
    </message>
    <message>
        <source>None of the directories belongs to a current member.</source>
        <translation>这些目录都不属于当前的成员。</translation>
    </message>
    <message>
        <source>Recover from {0}.</source>
        <translation>从 {0} 恢复。</translation>
    </message>
    <message>
        <source>{0} is still running, so its files can change. Stop the member and examine the directories again.</source>
        <translation>{0} 仍在运行，其文件可能变化。请停止该成员后重新检查这些目录。</translation>
    </message>
    <message>
        <source>The WAL of {0} is damaged after index {1} ({2}). Where its log really ended is unknown.</source>
        <translation>{0} 的 WAL 在索引 {1} 之后已损坏（{2}）。无法得知其日志实际在何处结束。</translation>
    </message>
    <message>
        <source>{0} has no WAL in member/wal, so its log and its member ID are unknown. If the member used --wal-dir, link that directory to member/wal in a copy.</source>
        <translation>{0} 的 member/wal 中没有 WAL，因此无法得知其日志和成员 ID。如果该成员使用了 --wal-dir，请在副本中把那个目录链接到 member/wal。</translation>
    </message>
    <message>
        <source>The WAL of {0} ends in a torn write after index {1} ({2}). A restart discards the incomplete part.</source>
        <translation>{0} 的 WAL 在索引 {1} 之后以一次不完整的写入结束（{2}）。重启时会丢弃不完整的部分。</translation>
    </message>
    <message>
        <source>{0} has {1} ({2}) in conflict with the newest log. The next leader will overwrite that part of the log.</source>
        <translation>{0} 有 {1}（{2}）与最新的日志冲突。下一任领导者会覆盖这部分日志。</translation>
    </message>
    <message>
        <source>{0} is a learner, so it does not count toward a quorum and cannot become the leader.</source>
        <translation>{0} 是学习者，因此不计入多数派，也不能成为领导者。</translation>
    </message>
    <message>
        <source>The files do not show the cluster&apos;s membership, so other members may have newer writes.</source>
        <translation>无法从文件得知集群的成员，因此其他成员可能有更新的写入。</translation>
    </message>
    <message>
        <source>No data directory was found for {0}.</source>
        <translation>未找到 {0} 的数据目录。</translation>
    </message>
    <message>
        <source>The intact WALs do not form a quorum, so the cluster may have committed writes that are not in these directories.</source>
        <translation>完好的 WAL 不足以构成多数派，因此集群可能提交过这些目录中没有的写入。</translation>
    </message>
    <message>
        <source>A membership change was in flight at index {0}, and whether it was committed is unknown. Voters after the change: {1}.</source>
        <translation>索引 {0} 处有一项进行中的成员变更，无法得知它是否已提交。变更后的投票成员：{1}。</translation>
    </message>
    <message>
        <source>The cluster is in a joint configuration, so a quorum needs a majority of both the old and the new voters.</source>
        <translation>集群处于联合配置中，因此需要新旧两组投票成员各自的多数派同意。</translation>
    </message>
    <message>
        <source>This uses {0}, because it recorded a higher commit index than {1}.</source>
        <translation>此方案使用 {0}，因为它记录的提交索引高于 {1}。</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Member {0}: {1}</source>
        <translation>成员 {0}：{1}</translation>
    </message>
    <message>
        <source>A {0} alarm is active.</source>
        <translation>{0} 告警尚未解除。</translation>
    </message>
    <message>
        <source>A {0} alarm is active for {1}.</source>
        <translation>{1} 的 {0} 告警尚未解除。</translation>
    </message>
    <message>
        <source>It rejects writes until the CORRUPT alarm is disarmed.</source>
        <translation>在解除 CORRUPT 告警之前，它会拒绝写入。</translation>
    </message>
    <message>
        <source>It rejects writes until the NOSPACE alarm is disarmed.</source>
        <translation>在解除 NOSPACE 告警之前，它会拒绝写入。</translation>
    </message>
    <message>
        <source>Its database has {0} MiB, so it rejects writes with the default quota of 2 GiB.</source>
        <translation>它的数据库有 {0} MiB，因此在默认的 2 GiB 配额下会拒绝写入。</translation>
    </message>
    <message>
        <source>Its database does not match the writes in the WAL.</source>
        <translation>它的数据库与 WAL 中的写入不一致。</translation>
    </message>
    <message>
        <source>Its data differs from that of {0}.</source>
        <translation>它的数据与 {0} 的不同。</translation>
    </message>
    <message>
        <source>Its data differs from that of {0}, and the files cannot show which is right.</source>
        <translation>它的数据与 {0} 的不同，而且无法从文件判断哪一份正确。</translation>
    </message>
    <message>
        <source>etcd found its data to be corrupt, and no other file confirms the data.</source>
        <translation>etcd 判定它的数据已损坏，而且没有其他文件能证实这些数据。</translation>
    </message>
    <message>
        <source>The backup was not used. {0}</source>
        <translation>未使用该备份。{0}</translation>
    </message>
    <message>
        <source>The result depends on the release: etcd {0} would start, but {1} would not.</source>
        <translation>结果取决于版本：etcd {0} 能启动，而 {1} 不能。</translation>
    </message>
    <message>
        <source>This prediction follows etcd 3.{0}, but the cluster ran 3.{1}.</source>
        <translation>此预测依据 etcd 3.{0}，但该集群运行的是 3.{1}。</translation>
    </message>
    <message>
        <source>Its WAL has lost its end, so it could silently skip new writes.</source>
        <translation>它的 WAL 末尾已丢失，因此可能静默跳过新的写入。</translation>
    </message>
    <message>
        <source>Its database does not match its WAL, so its data would be wrong.</source>
        <translation>它的数据库与 WAL 不匹配，因此数据会出错。</translation>
    </message>
    <message>
        <source>If it contacts a leader that is still running, it panics with “tocommit is out of range”.</source>
        <translation>如果它联系上仍在运行的领导者，会因“tocommit is out of range”而 panic。</translation>
    </message>
    <message>
        <source>Its files cannot be read: {0}</source>
        <translation>无法读取它的文件：{0}</translation>
    </message>
    <message>
        <source>Its data was wiped. It crashes if the leader still remembers its old log, so remove the member and add it again.</source>
        <translation>它的数据已被清空。如果领导者仍记得它原来的日志，它就会崩溃，因此请先移除该成员再重新添加。</translation>
    </message>
    <message>
        <source>It is still running.</source>
        <translation>它仍在运行。</translation>
    </message>
    <message>
        <source>Cluster {0} has its data in {1}, at revision {2}.</source>
        <translation>集群 {0} 的数据在 {1} 中，修订版本为 {2}。</translation>
    </message>
    <message>
        <source>Disarm the alarm once the cluster is up</source>
        <translation>集群启动后解除告警</translation>
    </message>
    <message>
        <source>The replay failed: {0}</source>
        <translation>重放失败：{0}</translation>
    </message>
    <message>
        <source>The database is ahead of the recorded commit, so older releases will skip new entries up to index {0}. Use etcd 3.5.22, 3.6.1 or later, or restore the database instead.</source>
        <translation>数据库领先于已记录的提交，因此较旧的版本会跳过索引 {0} 及之前的新条目。请使用 etcd 3.5.22、3.6.1 或更新的版本，或改为恢复数据库。</translation>
    </message>
    <message>
        <source>Add one member at a time: run “etcdctl member add NAME --learner --peer-urls URL”, start it with the settings that this prints, and run “etcdctl member promote ID”.</source>
        <translation>每次只添加一个成员：运行“etcdctl member add NAME --learner --peer-urls URL”，用它输出的设置启动该成员，再运行“etcdctl member promote ID”。</translation>
    </message>
    <message>
        <source>The NOSPACE alarm returns with your old quota, unless you first run “etcdctl compact REVISION” and “etcdctl defrag --cluster”.</source>
        <translation>如果改回原来的配额，NOSPACE 告警会再次出现，除非先运行“etcdctl compact REVISION”和“etcdctl defrag --cluster”。</translation>
    </message>
    <message>
        <source>Authentication stays enabled, so add --user to the etcdctl commands that contact the cluster.</source>
        <translation>身份认证仍处于启用状态，因此连接集群的 etcdctl 命令需要加上 --user。</translation>
    </message>
    <message>
        <source>If the learner {0} is still listed afterward, run “etcdctl member remove {1}”.</source>
        <translation>如果之后 learner {0} 仍在成员列表中，请运行“etcdctl member remove {1}”。</translation>
    </message>
    <message>
        <source>{0} remains a learner. To make it a voter, start it and run “etcdctl member promote {1}”.</source>
        <translation>{0} 仍是 learner。要让它成为投票成员，请启动它并运行“etcdctl member promote {1}”。</translation>
    </message>
    <message>
        <source>This is a Kubernetes store, so the restore bumps the revision to make all controllers reload. The flags need etcdutl 3.5.10 or later.</source>
        <translation>这是 Kubernetes 的存储，因此恢复时会提升修订版本，让所有控制器重新加载。这些参数需要 etcdutl 3.5.10 或更新的版本。</translation>
    </message>
    <message>
        <source>This is a Kubernetes store. With etcdctl 3.4.27 or later, add --bump-revision 1000000000 --mark-compacted to the restore. Otherwise, restart all Kubernetes components.</source>
        <translation>这是 Kubernetes 的存储。如果使用 etcdctl 3.4.27 或更新的版本，请在恢复命令中加上 --bump-revision 1000000000 --mark-compacted；否则请重启所有 Kubernetes 组件。</translation>
    </message>
    <message>
        <source>Restart all Kubernetes components afterward, because they may have cached newer revisions.</source>
        <translation>之后请重启所有 Kubernetes 组件，因为它们可能缓存了更新的修订版本。</translation>
    </message>
    <message>
        <source>Restart the cluster</source>
        <translation>重启集群</translation>
    </message>
    <message>
        <source>No member can be restarted safely.</source>
        <translation>没有成员可以安全地重启。</translation>
    </message>
    <message>
        <source>One history would overwrite the other, or the members would crash.</source>
        <translation>一段历史会覆盖另一段，或者成员会崩溃。</translation>
    </message>
    <message>
        <source>Restore a database file</source>
        <translation>恢复数据库文件</translation>
    </message>
    <message>
        <source>Each database is missing, damaged or contradicted by other files.</source>
        <translation>每个数据库都已缺失、损坏，或与其他文件矛盾。</translation>
    </message>
    <message>
        <source>Only {0} can be restarted safely, which is not enough to elect a leader.</source>
        <translation>只有 {0} 可以安全地重启，不足以选出领导者。</translation>
    </message>
    <message>
        <source>This needs a voter whose WAL has every entry that it applied.</source>
        <translation>这需要一个 WAL 中含有其全部已应用条目的投票成员。</translation>
    </message>
    <message>
        <source>Force a one-member cluster</source>
        <translation>强制组成单成员集群</translation>
    </message>
    <message>
        <source>Will start</source>
        <translation>能启动</translation>
    </message>
    <message>
        <source>Will not start</source>
        <translation>无法启动</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>{0} will start.</source>
        <translation>{0} 能启动。</translation>
    </message>
    <message>
        <source>{0} will not start.</source>
        <translation>{0} 无法启动。</translation>
    </message>
    <message>
        <source>Whether {0} will start is unknown.</source>
        <translation>无法确定 {0} 能否启动。</translation>
    </message>
    <message>
        <source>{0} will start, but should not be restarted.</source>
        <translation>{0} 能启动，但不应重启。</translation>
    </message>
    <message>
        <source>WAL checksums</source>
        <translation>WAL 校验和</translation>
    </message>
    <message>
        <source>Snapshot files</source>
        <translation>快照文件</translation>
    </message>
    <message>
        <source>Database pages</source>
        <translation>数据库页</translation>
    </message>
    <message>
        <source>Consistent index</source>
        <translation>一致性索引</translation>
    </message>
    <message>
        <source>Keys against the WAL</source>
        <translation>键与 WAL 比对</translation>
    </message>
    <message>
        <source>Keys against other members</source>
        <translation>键与其他成员比对</translation>
    </message>
    <message>
        <source>The backup with the WAL of {1}</source>
        <translation>备份加上 {1} 的 WAL</translation>
    </message>
    <message>
        <source>The backup by itself</source>
        <translation>仅备份</translation>
    </message>
    <message>
        <source>{0}’s previous database commit with the WAL of {1}</source>
        <translation>{0} 的上一次数据库提交加上 {1} 的 WAL</translation>
    </message>
    <message>
        <source>{0}’s previous database commit</source>
        <translation>{0} 的上一次数据库提交</translation>
    </message>
    <message>
        <source>{0}’s readable pages with the WAL of {1}</source>
        <translation>{0} 的可读页加上 {1} 的 WAL</translation>
    </message>
    <message>
        <source>{0}’s readable pages</source>
        <translation>{0} 的可读页</translation>
    </message>
    <message>
        <source>{0}’s database with the WAL of {1}</source>
        <translation>{0} 的数据库加上 {1} 的 WAL</translation>
    </message>
    <message>
        <source>Giving up the history of {0} loses at least {1}.</source>
        <translation>放弃 {0} 的历史至少会丢失 {1}。</translation>
    </message>
    <message>
        <source>The history of {0} differs from that of {1} from entry {2} on. This happens after --force-new-cluster, or if members bootstrap again with empty volumes.</source>
        <translation>{0} 的历史从条目 {2} 起与 {1} 的不同。使用 --force-new-cluster 之后，或成员用空卷重新引导时，会出现这种情况。</translation>
    </message>
    <message>
        <source>The history of {0} does not fit that of {1}. Members probably bootstrapped again with empty volumes, or were rolled back.</source>
        <translation>{0} 的历史与 {1} 的对不上。可能有成员用空卷重新引导，或被回滚过。</translation>
    </message>
    <message>
        <source>A record in its database is damaged.</source>
        <translation>它的数据库中有一条记录损坏。</translation>
    </message>
    <message>
        <source>A page of its database is damaged.</source>
        <translation>它的数据库中有一页损坏。</translation>
    </message>
    <message>
        <source>Both meta pages of its database are damaged.</source>
        <translation>它的数据库的两个 meta 页都已损坏。</translation>
    </message>
    <message>
        <source>Its database is truncated, or refers to a page that does not exist.</source>
        <translation>它的数据库被截断，或引用了不存在的页。</translation>
    </message>
    <message>
        <source>It has no WAL, so etcd would bootstrap it again. The result depends on its --initial-cluster flags and on the running members.</source>
        <translation>它没有 WAL，etcd 会重新引导它。结果取决于它的 --initial-cluster 参数和正在运行的成员。</translation>
    </message>
    <message>
        <source>Its WAL is damaged.</source>
        <translation>它的 WAL 已损坏。</translation>
    </message>
    <message>
        <source>A segment of its WAL is missing.</source>
        <translation>它的 WAL 缺少一个段。</translation>
    </message>
    <message>
        <source>Its WAL is damaged, and etcd may discard everything after the damage.</source>
        <translation>它的 WAL 已损坏，etcd 可能丢弃损坏位置之后的全部内容。</translation>
    </message>
    <message>
        <source>Its database is missing or empty, but it has a snapshot at index {1}.</source>
        <translation>它的数据库缺失或为空，但它有一个索引为 {1} 的快照。</translation>
    </message>
    <message>
        <source>Its database ends at index {0}, which is before its snapshot at index {1}.</source>
        <translation>它的数据库止于索引 {0}，早于索引为 {1} 的快照。</translation>
    </message>
    <message>
        <source>Its newest .snap file is missing or damaged, so it replays its WAL from index {0}.</source>
        <translation>它最新的 .snap 文件缺失或损坏，因此会从索引 {0} 开始重放 WAL。</translation>
    </message>
    <message>
        <source>Its .snap file is missing or damaged, and its WAL starts only at index {0}.</source>
        <translation>它的 .snap 文件缺失或损坏，而它的 WAL 从索引 {0} 才开始。</translation>
    </message>
    <message>
        <source>The WAL segments before index {0} are missing, and no snapshot replaces them.</source>
        <translation>索引 {0} 之前的 WAL 段缺失，也没有快照可以代替它们。</translation>
    </message>
    <message>
        <source>Different data</source>
        <translation>数据不一致</translation>
    </message>
    <message>
        <source>History {0}</source>
        <translation>历史 {0}</translation>
    </message>
    <message>
        <source>Rebuild from this one</source>
        <translation>从此成员重建</translation>
    </message>
    <message>
        <source>Do not restart</source>
        <translation>不要重启</translation>
    </message>
    <message>
        <source>Same indexes</source>
        <translation>索引相同</translation>
    </message>
    <message>
        <source>The histories have split, so you must choose which one to keep.</source>
        <translation>历史已经分叉，你必须选择保留哪一段。</translation>
    </message>
    <message>
        <source>No data can be recovered from the files that could be read. If you have a backup, add it with --base FILE.</source>
        <translation>无法从可读的文件中恢复任何数据。如果有备份，请用 --base FILE 添加。</translation>
    </message>
    <message>
        <source>The newest data is contradicted by other evidence. Check the keys that differ before you choose an option.</source>
        <translation>最新的数据与其他证据矛盾。请先检查不一致的键，再选择方案。</translation>
    </message>
    <message>
        <source>Beyond the unreadable part, the WAL of {0} has entries up to index {1}.</source>
        <translation>在不可读的部分之后，{0} 的 WAL 还有直到索引 {1} 的条目。</translation>
    </message>
    <message>
        <source>The database of {0} cannot be used as it is ({1}).</source>
        <translation>{0} 的数据库不能直接使用（{1}）。</translation>
    </message>
    <message>
        <source>The damaged database of {0} has a different version of {1}.</source>
        <translation>在 {0} 已损坏的数据库中，{1} 的版本不同。</translation>
    </message>
    <message>
        <source>It ends at index {0}, and is not known to share the history of the WALs. You can still restore it by itself.</source>
        <translation>它止于索引 {0}，无法确定它与这些 WAL 属于同一段历史。你仍然可以单独恢复它。</translation>
    </message>
    <message>
        <source>part of the data</source>
        <translation>部分数据</translation>
    </message>
    <message>
        <source>The WALs do not continue it, because {0}.</source>
        <translation>WAL 无法接续它：{0}。</translation>
    </message>
    <message>
        <source>Most of its revisions differ from those of {0}, so it comes from another cluster.</source>
        <translation>它的大部分修订版本与 {0} 不同，因此来自另一个集群。</translation>
    </message>
    <message>
        <source>{0} was restored from a snapshot, so this cluster may have been recovered already. No option has the writes that were made there.</source>
        <translation>{0} 是从快照恢复出来的，因此本集群可能已经恢复过。所有方案都不包含在那里发生的写入。</translation>
    </message>
    <message>
        <source>Cluster {0} has its data in {1}.</source>
        <translation>集群 {0} 的数据位于 {1}。</translation>
    </message>
    <message>
        <source>{0}: {1} Keys that differ: {2}</source>
        <translation>{0}：{1}（不一致的键：{2}）</translation>
    </message>
    <message>
        <source>Set the shell variable {0} for each member, because the files do not show that URL.</source>
        <translation>请为每个成员设置 shell 变量 {0}，因为文件中没有这个 URL。</translation>
    </message>
    <message>
        <source>Replay the WAL of {1}</source>
        <translation>重放 {1} 的 WAL</translation>
    </message>
    <message>
        <source>Its WAL has a gap, so it discards the entries after index {0}.</source>
        <translation>它的 WAL 中有空洞，因此会丢弃索引 {0} 之后的条目。</translation>
    </message>
    <message>
        <source>Rebuild the data.</source>
        <translation>请重建数据。</translation>
    </message>
    <message>
        <source>The members that can be restarted lack the newest writes, so choose “{0}”.</source>
        <translation>可以重启的成员缺少最新的写入，因此请选择“{0}”。</translation>
    </message>
    <message>
        <source>No member can be restarted safely, so choose “{0}”.</source>
        <translation>没有成员可以安全重启，因此请选择“{0}”。</translation>
    </message>
    <message>
        <source>An older backup may fill in what is missing. Add it in the app, or with --base FILE.</source>
        <translation>较早的备份也许能补上缺失的数据。可在应用中添加，或使用 --base FILE。</translation>
    </message>
    <message>
        <source>The WAL of {0} is damaged at its start ({2}).</source>
        <translation>{0} 的 WAL 从开头就已损坏（{2}）。</translation>
    </message>
    <message>
        <source>The readable entries in the WAL of {1}</source>
        <translation>{1} 的 WAL 中可读的条目</translation>
    </message>
    <message>
        <source>Unreadable</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>It was removed from the cluster.</source>
        <translation>它已被移出集群。</translation>
    </message>
    <message>
        <source>It was removed from the cluster, so it exits when it reaches another member.</source>
        <translation>它已被移出集群，因此一连上其他成员就会退出。</translation>
    </message>
    <message>
        <source>{0} was removed from the cluster, so it lacks any later writes. Its data is used because no current member’s data is here.</source>
        <translation>{0} 已被移出集群，因此没有此后的写入。由于这里没有现任成员的数据，只能使用它的数据。</translation>
    </message>
    <message>
        <source>all v2 keys</source>
        <translation>所有 v2 键</translation>
    </message>
    <message>
        <source>{0}, and all v2 keys</source>
        <translation>{0}，以及所有 v2 键</translation>
    </message>
    <message>
        <source>A restore drops all keys of the v2 API, because only the .snap files and the WAL have them. To keep them, restart a member instead.</source>
        <translation>从快照恢复会丢掉 v2 API 的所有键，因为它们只保存在 .snap 文件和 WAL 中。要保留它们，请改为重启成员。</translation>
    </message>
    <message>
        <source>The revision goes back from {0} to {1}, so restart every client that watches keys or remembers a revision.</source>
        <translation>修订版本会从 {0} 退回到 {1}，因此请重启所有正在 watch 或记录了修订版本的客户端。</translation>
    </message>
    <message>
        <source>Its WAL has a v2 request at index {0}, after its snapshot.</source>
        <translation>它的 WAL 在快照之后的索引 {0} 处有一个 v2 请求。</translation>
    </message>
    <message>
        <source>It has keys of the v2 API.</source>
        <translation>它含有 v2 API 的键。</translation>
    </message>
    <message>
        <source>The WAL of {0} could not be read ({1}), so its state is unknown. Examine it again as a user who can read it.</source>
        <translation>无法读取 {0} 的 WAL（{1}），因此它的状态未知。请换用有读取权限的用户重新检查。</translation>
    </message>
    <message>
        <source>Its database is missing or empty, so it would replay its whole WAL and serve the result unchecked. A replay can produce different data than the lost database had, for example after an upgrade or --force-new-cluster.</source>
        <translation>它的数据库缺失或为空，因此会重放整个 WAL，并且不经核对就用重放结果对外提供服务。重放得到的数据可能与丢失的数据库不同，例如在升级或使用 --force-new-cluster 之后。</translation>
    </message>
    <message>
        <source>The recovered store lacks committed versions that are in {0}. Their keys: {1}</source>
        <translation>恢复结果缺少 {0} 中已提交的版本。涉及的键：{1}</translation>
    </message>
    <message>
        <source>The recovered store differs from {0} at the same revision, and the files cannot prove which is right. The keys: {1}</source>
        <translation>恢复结果与 {0} 在同一修订版本上不一致，文件无法证明哪一方正确。涉及的键：{1}</translation>
    </message>
    <message>
        <source>The recovered store cannot be fully compared with {0}, because the history of these keys was compacted: {1}</source>
        <translation>这些键的历史已被压缩，所以无法把恢复结果与 {0} 完整比较：{1}</translation>
    </message>
    <message>
        <source>The recovered store has some values of {0} at other revisions, so their histories differ.</source>
        <translation>{0} 的部分值在恢复结果中位于其他修订版本，说明两者的历史不同。</translation>
    </message>
    <message>
        <source>The recovered store cannot be fully compared with {0}, because a file cannot be read or replayed.</source>
        <translation>有文件无法读取或重放，所以无法把恢复结果与 {0} 完整比较。</translation>
    </message>
    <message>
        <source>Keep the other members stopped. Keep a copy of their files, and then add them back with empty data directories.</source>
        <translation>让其他成员保持停止。先备份它们的文件，再用空的数据目录把它们加回集群。</translation>
    </message>
    <message>
        <source>Do not start {0} from its old files, but keep a copy of them. Then run “etcdctl member remove {1}”, and add it back with an empty data directory.</source>
        <translation>不要用旧文件启动 {0}，但要保留这些文件的副本。然后运行“etcdctl member remove {1}”，再用空的数据目录把它加回来。</translation>
    </message>
    <message>
        <source>The members have different data, and a majority does not show which is right. “{0}” loses no known writes. Read each option’s notes before you choose.</source>
        <translation>各成员的数据不一致，而多数派不能说明哪一方正确。“{0}”不丢失任何已知的写入。选择之前，请先比较各方案的说明。</translation>
    </message>
    <message>
        <source>The members have different data, and no option keeps all of it. Check what each option lacks, and keep all the directories.</source>
        <translation>各成员的数据不一致，没有一个方案能保留全部数据。请核对每个方案缺少什么，并保留所有目录。</translation>
    </message>
    <message>
        <source>The recovered store lacks changes to users or roles that are in {0}.</source>
        <translation>恢复结果缺少 {0} 中对用户或角色的修改。</translation>
    </message>
    <message>
        <source>Its WAL names no member, so etcd did not write it.</source>
        <translation>它的 WAL 没有记录成员，所以不是 etcd 写的。</translation>
    </message>
    <message>
        <source>A restore drops all keys of the v2 API, because only the .snap files and the WAL have them. Keep a copy of those files.</source>
        <translation>恢复会丢弃 v2 API 的所有键，因为它们只存在于 .snap 文件和 WAL 中。请保留这些文件的副本。</translation>
    </message>
    <message>
        <source>All keys use the v2 API, so a restore would keep none of them.</source>
        <translation>所有键都使用 v2 API，因此恢复不会保留任何键。</translation>
    </message>
</context>
<context>
    <name>PostMortemWorkspace</name>
    <message>
        <source>Created %1 from a copy, at revision %2.</source>
        <translation>已从副本创建 %1，修订版本为 %2。</translation>
    </message>
    <message>
        <source>Created %1 from a copy.</source>
        <translation>已从副本创建 %1。</translation>
    </message>
    <message>
        <source>The Node tab also has the etcdctl settings.</source>
        <translation>“节点”标签页中也有 etcdctl 的设置。</translation>
    </message>
</context>
<context>
    <name>PreparingScreen</name>
    <message>
        <source>Replaying the lesson up to this step…</source>
        <translation>正在把集群回放到这一步…</translation>
    </message>
    <message>
        <source>Preparing the cluster…</source>
        <translation>正在准备集群……</translation>
    </message>
</context>
<context>
    <name>PresenterNotes</name>
    <message>
        <source>Presenting</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>%1 minutes</source>
        <translation>%1&#xa0;分钟</translation>
    </message>
    <message>
        <source>Other screen</source>
        <translation>另一个屏幕</translation>
    </message>
    <message>
        <source>End</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>Next: a question</source>
        <translation>接下来：提问</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>接下来</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>计划</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1&#xa0;分钟</translation>
    </message>
    <message>
        <source>Close the audience window (F5)</source>
        <translation>关闭观众窗口（F5）</translation>
    </message>
    <message>
        <source>Next: a class activity</source>
        <translation>接下来：全班动手</translation>
    </message>
    <message>
        <source>Common misconceptions</source>
        <translation>常见误解</translation>
    </message>
    <message>
        <source>Your notes</source>
        <translation>你的备注</translation>
    </message>
    <message>
        <source>Only you can see this.</source>
        <translation>只有你能看到。</translation>
    </message>
    <message>
        <source>Move the audience window to the next screen</source>
        <translation>把观众窗口移到下一块屏幕</translation>
    </message>
</context>
<context>
    <name>PresenterVotes</name>
    <message>
        <source>Votes so far (only you see them)</source>
        <translation>目前的票数（只有你能看到）</translation>
    </message>
</context>
<context>
    <name>PresenterWindow</name>
    <message>
        <source>%1 – audience view</source>
        <translation>%1 – 观众视图</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message>
        <source>Full screen</source>
        <translation>全屏</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>Blank the audience screen</source>
        <translation>让观众屏幕黑屏</translation>
    </message>
    <message>
        <source>The audience screen is blank. Press the period key to show it.</source>
        <translation>观众屏幕已黑屏。按句点键恢复显示。</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>The audience window is now behind this window.</source>
        <translation>观众窗口现在位于本窗口的后面。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>ProblemLine</name>
    <message>
        <source>Show record</source>
        <translation>显示记录</translation>
    </message>
    <message>
        <source>Next problem</source>
        <translation>下一个问题</translation>
    </message>
</context>
<context>
    <name>ProcessFacts</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>process</source>
        <translation>进程</translation>
    </message>
    <message>
        <source>data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>peer</source>
        <translation>对端</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Current process</source>
        <translation>当前进程</translation>
    </message>
    <message>
        <source>version</source>
        <translation>版本</translation>
    </message>
</context>
<context>
    <name>PutRow</name>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;秒</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>Base64 mode: the decoded bytes are stored.</source>
        <translation>Base64 模式：存储的是解码后的字节。</translation>
    </message>
    <message>
        <source>ID of the lease to attach, in hex</source>
        <translation>要关联的租约 ID（十六进制）</translation>
    </message>
    <message>
        <source>Expand the editor</source>
        <translation>放大编辑器</translation>
    </message>
    <message>
        <source>This value cannot be edited as text, so it is shown in hex. Each pair of digits is one byte.</source>
        <translation>此值无法作为文本编辑，因此使用十六进制模式。每两位数字是一个字节。</translation>
    </message>
    <message>
        <source>Hex mode: each pair of digits is stored as one byte.</source>
        <translation>十六进制模式：每两位数字存储为一个字节。</translation>
    </message>
    <message>
        <source>Saved only if the key is unchanged since revision %1.</source>
        <translation>仅当键自修订版本&#xa0;%1 起未变时才保存。</translation>
    </message>
    <message>
        <source>Press Enter to save, or Shift+Enter for a new line.</source>
        <translation>回车写入，Shift+回车换行。</translation>
    </message>
    <message>
        <source>The value is saved only if the key is unchanged since revision %1. Press Ctrl+Enter to save.</source>
        <translation>仅当键在修订版本 %1 之后没有变更时才保存。Ctrl+回车保存。</translation>
    </message>
    <message>
        <source>Press Ctrl+Enter to save.</source>
        <translation>Ctrl+回车写入。</translation>
    </message>
    <message>
        <source>The cluster is paused, so a write waits until you run it.</source>
        <translation>集群已暂停，写入要等到集群继续运行后才能完成。</translation>
    </message>
    <message>
        <source>Discard your changes?</source>
        <translation>放弃修改？</translation>
    </message>
    <message>
        <source>The key has not been saved.</source>
        <translation>这个键还没有保存。</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Keep editing</source>
        <translation>继续编辑</translation>
    </message>
    <message>
        <source>Lease ID</source>
        <translation>租约 ID</translation>
    </message>
    <message>
        <source>Value editor</source>
        <translation>值编辑器</translation>
    </message>
</context>
<context>
    <name>PutTrail</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Path of %1</source>
        <translation>%1 的路径</translation>
    </message>
    <message>
        <source>pinned</source>
        <translation>对照</translation>
    </message>
    <message>
        <source>selected</source>
        <translation>当前</translation>
    </message>
</context>
<context>
    <name>PuzzleCommands</name>
    <message>
        <source>You haven’t made a move yet.</source>
        <translation>你还没有走任何一步。</translation>
    </message>
    <message>
        <source>Puzzle</source>
        <translation>谜题</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>走一步</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Take back the last move</source>
        <translation>撤销上一步</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Show a solution</source>
        <translation>演示解法</translation>
    </message>
    <message>
        <source>Start over, and watch the best known moves</source>
        <translation>从头开始，演示已知步数最少的解法</translation>
    </message>
</context>
<context>
    <name>PuzzleGoals</name>
    <message>
        <source>Hidden until you get there</source>
        <translation>达成之后才会显示</translation>
    </message>
</context>
<context>
    <name>PuzzleHeader</name>
    <message>
        <source>One rule is disabled</source>
        <translation>有一条规则已关闭</translation>
    </message>
    <message>
        <source>Puzzle</source>
        <translation>谜题</translation>
    </message>
</context>
<context>
    <name>PuzzlePanel</name>
    <message>
        <source>Puzzle</source>
        <translation>谜题</translation>
    </message>
    <message>
        <source>Hint %1: %2</source>
        <translation>提示 %1：%2</translation>
    </message>
    <message>
        <source>Open the lesson</source>
        <translation>打开相关课程</translation>
    </message>
    <message>
        <source>Save submission…</source>
        <translation>保存作业…</translation>
    </message>
    <message>
        <source>Save your moves in a file for your teacher</source>
        <translation>把你走的每一步存成文件，交给老师</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Save your submission</source>
        <translation>保存作业</translation>
    </message>
    <message>
        <source>Student: %1</source>
        <translation>学生：%1</translation>
    </message>
</context>
<context>
    <name>PuzzleResult</name>
    <message>
        <source>Not this way</source>
        <translation>此路不通</translation>
    </message>
    <message>
        <source>That is one solution</source>
        <translation>这是一种解法</translation>
    </message>
    <message numerus="yes">
        <source>✓ Solved in %n move(s)</source>
        <translation>
            <numerusform>✓ 用 %n 步解开了</numerusform>
        </translation>
    </message>
    <message>
        <source>To solve it yourself, click “Start over”.</source>
        <translation>想自己解，请点击“重新开始”。</translation>
    </message>
    <message>
        <source>Click “Undo” to try something else.</source>
        <translation>点击“撤销”，换个办法试试。</translation>
    </message>
</context>
<context>
    <name>QCommandLineParser</name>
    <message>
        <source>Usage: %1</source>
        <translation>用法：%1</translation>
    </message>
    <message>
        <source>[options]</source>
        <translation>[选项]</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>选项：</translation>
    </message>
    <message>
        <source>Arguments:</source>
        <translation>参数：</translation>
    </message>
</context>
<context>
    <name>Questions</name>
    <message>
        <source>You are viewing the past, which cannot be changed. This action will apply to the live cluster.</source>
        <translation>你正在查看过去的状态，它无法更改。此操作将作用于实时集群。</translation>
    </message>
    <message>
        <source>Return to the present first?</source>
        <translation>先回到现在吗？</translation>
    </message>
    <message>
        <source>Go to now and continue</source>
        <translation>回到现在并继续</translation>
    </message>
    <message>
        <source>Reset %1?</source>
        <translation>重置 %1？</translation>
    </message>
    <message>
        <source>Reset the cluster</source>
        <translation>重置集群</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>The nodes will stop, and all of the cluster’s files will be deleted. This cannot be undone.</source>
        <translation>节点将停止，集群的所有文件都会被删除。此操作无法撤销。</translation>
    </message>
    <message>
        <source>Delete the cluster</source>
        <translation>删除集群</translation>
    </message>
    <message>
        <source>Undo later edits too?</source>
        <translation>同时撤销之后的修改吗？</translation>
    </message>
    <message>
        <source>The current run has writes from Keys, the Console or another program, and going back undoes them too. They are kept in a branch.</source>
        <translation>当前这次运行中有来自“键”工作区、控制台或其他程序的写入，回退会把它们一并撤销。它们会保留在一个分支里。</translation>
    </message>
    <message>
        <source>Go back</source>
        <translation>回退</translation>
    </message>
    <message>
        <source>Delete branch %1?</source>
        <translation>删除分支 %1？</translation>
    </message>
    <message>
        <source>Its disks and its recording will be deleted. This cannot be undone.</source>
        <translation>它的磁盘数据和录像将被删除。此操作无法撤销。</translation>
    </message>
    <message>
        <source>Delete the branch</source>
        <translation>删除分支</translation>
    </message>
    <message>
        <source>%1 This action will apply to the live cluster.</source>
        <translation>%1（此操作将作用于实时集群）</translation>
    </message>
    <message>
        <source>All keys, logs and branches will be deleted, and the nodes will start again empty. This cannot be undone.</source>
        <translation>所有键、日志和分支都将被删除，节点会以空数据重新启动。此操作无法撤销。</translation>
    </message>
    <message>
        <source>Present in this tab?</source>
        <translation>在此标签页中演示？</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>开始演示</translation>
    </message>
    <message>
        <source>Undo any later writes?</source>
        <translation>撤销之后可能发生的写入？</translation>
    </message>
    <message>
        <source>Writes are not tracked while the cluster is not rewindable. If Keys or another program has written anything in that time, going back undoes that too. It is kept in a branch.</source>
        <translation>集群不可回退期间，写入不会被跟踪。如果“键”页面或其他程序在这段时间写入过数据，回退也会撤销这些写入。它们会保留在分支中。</translation>
    </message>
    <message>
        <source>Rename branch %1</source>
        <translation>重命名分支 %1</translation>
    </message>
    <message>
        <source>Leave the title empty to use the automatic one.</source>
        <translation>留空则使用自动生成的标题。</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>重命名</translation>
    </message>
    <message>
        <source>You are viewing the past, but edits in Keys always apply to the live cluster.</source>
        <translation>你正在查看过去，但在“键”中所做的修改总是作用于实时集群。</translation>
    </message>
    <message>
        <source>Leave without saving?</source>
        <translation>不保存就离开吗？</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>离开</translation>
    </message>
    <message>
        <source>A browser tab has only one window, so the audience view will hide your controls and notes. Move the tab to the projector and make the browser full screen. The arrow keys or a clicker go through a lesson. To return, press Esc or double-click the caption.</source>
        <translation>浏览器标签页只有一个窗口，因此观众窗口会遮住你的控件和备注。请把标签页移到投影仪上，并让浏览器全屏。用方向键或翻页笔推进课程。按 Esc 或双击字幕即可返回。</translation>
    </message>
    <message>
        <source>The nodes will start again from the logs that you gave. Everything that has happened since will be deleted, including the branches. This cannot be undone.</source>
        <translation>节点将从你给定的日志重新开始。此后发生的一切都会被删除，包括各个分支。此操作无法撤销。</translation>
    </message>
    <message>
        <source>Quit without saving?</source>
        <translation>不保存就退出吗？</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
</context>
<context>
    <name>QuotaSummary</name>
    <message>
        <source>The size of the database is unknown.</source>
        <translation>数据库大小未知。</translation>
    </message>
    <message>
        <source>The database is %1, and has no quota.</source>
        <translation>数据库大小为 %1，没有配额。</translation>
    </message>
    <message>
        <source>The database is %1, %2% of the quota.</source>
        <translation>数据库大小为 %1，占配额的 %2%。</translation>
    </message>
    <message>
        <source>Latest versions</source>
        <translation>最新版本</translation>
    </message>
    <message>
        <source>Old versions</source>
        <translation>旧版本</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>其他</translation>
    </message>
    <message>
        <source>Free pages</source>
        <translation>空闲页</translation>
    </message>
    <message>
        <source>The quota is %1, of which %2 remain.</source>
        <translation>配额为 %1，剩余 %2。</translation>
    </message>
    <message>
        <source>The quota is assumed to be %1, of which %2 remain.</source>
        <translation>假定配额为 %1，剩余 %2。</translation>
    </message>
    <message>
        <source>The bar shows only the database.</source>
        <translation>条形图只显示数据库本身。</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>更改…</translation>
    </message>
    <message>
        <source>Assumed quota</source>
        <translation>假定的配额</translation>
    </message>
    <message>
        <source>Enter the cluster’s --quota-backend-bytes, such as 8 GiB. This changes only the overview.</source>
        <translation>请输入集群的 --quota-backend-bytes，例如 8 GiB。这只影响概览。</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>The database is %1, and writes are blocked.</source>
        <translation>数据库大小为 %1，写入已被阻止。</translation>
    </message>
    <message>
        <source>The database is %1, %2% of the assumed quota.</source>
        <translation>数据库大小为 %1，占假定配额的 %2%。</translation>
    </message>
    <message>
        <source>The quota may be lower than the assumed %1.</source>
        <translation>实际配额可能低于假定的 %1。</translation>
    </message>
</context>
<context>
    <name>RankedList</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Changed</source>
        <translation>变更数</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
</context>
<context>
    <name>RecentList</name>
    <message>
        <source>cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>recording</source>
        <translation>录像</translation>
    </message>
    <message>
        <source>remote</source>
        <translation>远程</translation>
    </message>
    <message>
        <source>Recently opened</source>
        <translation>最近打开</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>post-mortem</source>
        <translation>事后分析</translation>
    </message>
    <message>
        <source>situation</source>
        <translation>局面</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>exercise or puzzle</source>
        <translation>练习或谜题</translation>
    </message>
    <message>
        <source>schedule</source>
        <translation>剧本</translation>
    </message>
</context>
<context>
    <name>RecordDetail</name>
    <message>
        <source>Record %1, at %2</source>
        <translation>记录 %1，位于 %2</translation>
    </message>
    <message>
        <source>length</source>
        <translation>长度</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>crc</source>
        <translation>crc</translation>
    </message>
    <message>
        <source>data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>padding</source>
        <translation>填充</translation>
    </message>
    <message>
        <source>Hover over a byte to see its bits.</source>
        <translation>指向一个字节，查看它的各个比特。</translation>
    </message>
    <message>
        <source>Plot of the commit index and term at each record</source>
        <translation>各条记录处的提交索引与任期</translation>
    </message>
</context>
<context>
    <name>RecordPane</name>
    <message>
        <source>Offset</source>
        <translation>偏移</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>摘要</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>CRC</source>
        <translation>CRC</translation>
    </message>
    <message>
        <source>WAL records</source>
        <translation>WAL 记录</translation>
    </message>
    <message>
        <source>No matches so far</source>
        <translation>暂无匹配</translation>
    </message>
    <message>
        <source>No record matches the filter</source>
        <translation>没有符合筛选条件的记录</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
</context>
<context>
    <name>RecordRow</name>
    <message>
        <source>Record %1: %2</source>
        <translation>记录 %1：%2</translation>
    </message>
    <message>
        <source>etcd user %1</source>
        <translation>etcd 用户 %1</translation>
    </message>
</context>
<context>
    <name>Recording</name>
    <message>
        <source>recording {0} is damaged at offset {1}: {2}</source>
        <translation>录像 {0} 在偏移 {1}&#xa0;处损坏：{2}</translation>
    </message>
    <message>
        <source>cannot read the recording {0}: {1}</source>
        <translation>无法读取录像 {0}：{1}</translation>
    </message>
    <message>
        <source>cannot open the recording {0}: {1}</source>
        <translation>无法打开录像 {0}：{1}</translation>
    </message>
    <message>
        <source>cannot read the recording {0}: not a file</source>
        <translation>无法读取录像 {0}：不是文件</translation>
    </message>
    <message>
        <source>not a Raftarium recording</source>
        <translation>不是 Raftarium 录像</translation>
    </message>
    <message>
        <source>cannot create the recording {0}: {1}</source>
        <translation>无法创建录像 {0}：{1}</translation>
    </message>
    <message>
        <source>checksum is {0}, expected {1}</source>
        <translation>校验和是 {0}，而文件中写的是 {1}</translation>
    </message>
    <message>
        <source>cannot decompress the records</source>
        <translation>无法解压记录</translation>
    </message>
    <message>
        <source>the header is missing</source>
        <translation>没有文件头</translation>
    </message>
    <message>
        <source>recording {0} has format version {1}, but this program supports only versions {2} to {3}</source>
        <translation>录像 {0} 的格式版本是 {1}；本程序能读取版本&#xa0;{2} 到 {3}</translation>
    </message>
    <message>
        <source>cannot parse a record</source>
        <translation>无法解析某条记录</translation>
    </message>
    <message>
        <source>invalid record length of {0} bytes</source>
        <translation>记录长度无效（{0} 字节）</translation>
    </message>
    <message>
        <source>the file ends in the middle of its header</source>
        <translation>文件头不完整</translation>
    </message>
</context>
<context>
    <name>RecoveryActions</name>
    <message>
        <source>Cannot create the cluster</source>
        <translation>无法创建集群</translation>
    </message>
    <message>
        <source>Examine again</source>
        <translation>重新分析</translation>
    </message>
    <message>
        <source>Browse keys</source>
        <translation>浏览键</translation>
    </message>
    <message>
        <source>Show the keys of %1, including the writes in its WAL</source>
        <translation>显示 %1 的键，包括其 WAL 中的写入</translation>
    </message>
    <message>
        <source>Open WAL</source>
        <translation>打开 WAL</translation>
    </message>
    <message>
        <source>Show the WAL records of %1</source>
        <translation>显示 %1 的 WAL 记录</translation>
    </message>
    <message>
        <source>Start a cluster from a copy</source>
        <translation>用副本启动集群</translation>
    </message>
    <message>
        <source>Copying the data into a new cluster…</source>
        <translation>正在将数据复制到新集群…</translation>
    </message>
    <message>
        <source>Runs Raftarium’s node at revision %1, so it does not prove that etcd will start.</source>
        <translation>新集群使用 Raftarium 的节点（数据截至修订版本 %1），因此不能证明 etcd 能启动。</translation>
    </message>
    <message>
        <source>Runs Raftarium’s node, so it does not prove that etcd will start.</source>
        <translation>运行的是 Raftarium 的节点，因此不能证明 etcd 能启动。</translation>
    </message>
    <message>
        <source>Write keys from the selected option to a running cluster</source>
        <translation>把所选方案中的键写入正在运行的集群</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>恢复…</translation>
    </message>
</context>
<context>
    <name>RefusalBox</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>RemotePage</name>
    <message>
        <source>Check the address and your network or tunnel.</source>
        <translation>请检查地址，以及网络或隧道。</translation>
    </message>
    <message>
        <source>Check the scheme (http or https) and the TLS files.</source>
        <translation>请检查协议（http 或 https）和 TLS 文件。</translation>
    </message>
    <message>
        <source>Enter the password again.</source>
        <translation>请重新输入密码。</translation>
    </message>
    <message>
        <source>Connect as a client</source>
        <translation>作为客户端连接</translation>
    </message>
    <message>
        <source>Join as a learner</source>
        <translation>作为学习者加入</translation>
    </message>
    <message>
        <source>A client only reads status and keys, while a learner is added to the cluster as a non-voting member and also receives the Raft log.</source>
        <translation>客户端只读取状态和键；学习者（learner）则作为无投票权的成员加入集群，还会接收 Raft 日志。</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Key prefix</source>
        <translation>键前缀</translation>
    </message>
    <message>
        <source>optional, such as /app/</source>
        <translation>可选，例如 /app/</translation>
    </message>
    <message>
        <source>Trusted CA</source>
        <translation>信任的 CA</translation>
    </message>
    <message>
        <source>CA file, if using TLS</source>
        <translation>CA 文件（使用 TLS 时）</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>客户端私钥</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Advanced: peer TLS and peer URL</source>
        <translation>高级：peer TLS 和 peer URL</translation>
    </message>
    <message>
        <source>Peer URL</source>
        <translation>本机的 peer URL</translation>
    </message>
    <message>
        <source>address where members can reach this machine</source>
        <translation>成员访问本机所用的地址</translation>
    </message>
    <message>
        <source>Peer CA</source>
        <translation>成员间的 CA</translation>
    </message>
    <message>
        <source>Peer certificate</source>
        <translation>成员间的证书</translation>
    </message>
    <message>
        <source>Peer key</source>
        <translation>成员间的私钥</translation>
    </message>
</context>
<context>
    <name>ReportText</name>
    <message>
        <source>Bootstrap</source>
        <translation>初始引导</translation>
    </message>
    <message>
        <source>No votes recorded</source>
        <translation>没有投票记录</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>%1 投给 %2</translation>
    </message>
    <message>
        <source>Votes: %1</source>
        <translation>投票：%1</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>No entries kept</source>
        <translation>未留下条目</translation>
    </message>
    <message>
        <source>Entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>Entries %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>%1 logs end</source>
        <translation>%1 份日志到此为止</translation>
    </message>
    <message>
        <source>%1’s readable log ends</source>
        <translation>%1 的可读日志到此为止</translation>
    </message>
    <message>
        <source>%1’s log ends</source>
        <translation>%1 的日志到此为止</translation>
    </message>
    <message>
        <source>%1 (learner)</source>
        <translation>%1（学习者）</translation>
    </message>
    <message>
        <source>%1 (fails with %2)</source>
        <translation>%1（执行失败：%2）</translation>
    </message>
    <message>
        <source>terms %1–%2</source>
        <translation>任期 %1–%2</translation>
    </message>
    <message>
        <source>No majority recorded</source>
        <translation>记录的票数未过半</translation>
    </message>
</context>
<context>
    <name>ResultBanner</name>
    <message>
        <source>The attempt has ended, so the window now shows its recording.</source>
        <translation>本次练习已结束，窗口现在显示的是它的录制内容。</translation>
    </message>
    <message>
        <source>No further goals earn points. Start over, or submit the points you have.</source>
        <translation>之后的目标不再计分。你可以重新开始，也可以按现有得分提交。</translation>
    </message>
    <message>
        <source>Save your submission.</source>
        <translation>请保存作业。</translation>
    </message>
    <message>
        <source>Save your submission. The cluster keeps running, so you can go on experimenting.</source>
        <translation>请保存作业。集群仍在运行，你可以继续尝试。</translation>
    </message>
    <message>
        <source>The cluster keeps running, so you can go on experimenting.</source>
        <translation>集群仍在运行，你可以继续尝试。</translation>
    </message>
    <message>
        <source>✓ Exercise complete</source>
        <translation>✓ 练习完成</translation>
    </message>
    <message>
        <source>A rule was broken</source>
        <translation>违反了规则</translation>
    </message>
    <message>
        <source>The attempt was stopped</source>
        <translation>练习已中止</translation>
    </message>
    <message>
        <source>Submit this file: %1</source>
        <translation>请提交此文件：%1</translation>
    </message>
</context>
<context>
    <name>RevealButton</name>
    <message>
        <source>Hide</source>
        <translation>隐藏</translation>
    </message>
    <message>
        <source>Reveal</source>
        <translation>显示</translation>
    </message>
</context>
<context>
    <name>RevisionChip</name>
    <message>
        <source>Deletion at revision %1</source>
        <translation>在修订版本&#xa0;%1 的删除</translation>
    </message>
    <message>
        <source>Revision %1</source>
        <translation>修订版本&#xa0;%1</translation>
    </message>
</context>
<context>
    <name>RevisionField</name>
    <message>
        <source>revision</source>
        <translation>修订版本</translation>
    </message>
</context>
<context>
    <name>RevisionSlider</name>
    <message>
        <source>As of revision</source>
        <translation>截至修订版本</translation>
    </message>
</context>
<context>
    <name>RewindProgress</name>
    <message>
        <source>Stopping…</source>
        <translation>正在停止……</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>If you cancel, the nodes restart from their present disks, and nothing is lost.</source>
        <translation>如果取消，节点会从当前的磁盘重启，不会丢失数据。</translation>
    </message>
</context>
<context>
    <name>Ring</name>
    <message>
        <source>{0} does not know yet</source>
        <translation>{0} 还不知道</translation>
    </message>
    <message>
        <source>held since term %1</source>
        <translation>自任期 %1 起被暂扣</translation>
    </message>
    <message>
        <source>for the key to be deleted</source>
        <translation>等这个键被删除</translation>
    </message>
    <message>
        <source>stopped waiting</source>
        <translation>不再等待</translation>
    </message>
    <message>
        <source>victim</source>
        <translation>阻塞（victim）</translation>
    </message>
    <message numerus="yes">
        <source>%n victims</source>
        <translation>
            <numerusform>%n 个 victim</numerusform>
        </translation>
    </message>
    <message>
        <source>revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>index %1: not on %2 yet</source>
        <translation>索引 %1：%2 上还没有</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引 %1</translation>
    </message>
    <message>
        <source>index %1, term %2: %3 (committed and applied)</source>
        <translation>索引&#xa0;%1，任期&#xa0;%2：%3（已提交并应用）</translation>
    </message>
    <message>
        <source>index %1, term %2: %3 (committed)</source>
        <translation>索引&#xa0;%1，任期&#xa0;%2：%3（已提交）</translation>
    </message>
    <message>
        <source>index %1, term %2: %3 (on disk, not committed)</source>
        <translation>索引&#xa0;%1，任期&#xa0;%2：%3（已落盘，未提交）</translation>
    </message>
    <message>
        <source>index %1, term %2: %3 (in the log, not on disk yet)</source>
        <translation>索引&#xa0;%1，任期&#xa0;%2：%3（已入日志，未落盘）</translation>
    </message>
    <message>
        <source>%1 rejects writes because %2 raised an alarm.</source>
        <translation>%1 拒绝写入：%2 触发了告警。</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>尚未启动</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>terminated by signal %1</source>
        <translation>被信号 %1 终止</translation>
    </message>
    <message>
        <source>Node %1: %2.</source>
        <translation>节点 %1：%2。</translation>
    </message>
    <message numerus="yes">
        <source>%n clients are watching.</source>
        <translation>
            <numerusform>%n 个客户端正在监听。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 已删除</translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n 个客户端</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n watchers</source>
        <translation>
            <numerusform>%n 个 watcher</numerusform>
        </translation>
    </message>
    <message>
        <source>watch %1</source>
        <translation>监听 %1</translation>
    </message>
    <message>
        <source>Watching on %1: %2</source>
        <translation>%1 上的监听：%2</translation>
    </message>
    <message>
        <source>Last delivery: %1, at revision %2</source>
        <translation>最近一次推送：%1（修订版本 %2）</translation>
    </message>
    <message numerus="yes">
        <source>%n watchers are victims because of a slow client.</source>
        <translation>
            <numerusform>%n 个 watcher 因客户端太慢而成为 victim。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n events</source>
        <translation>
            <numerusform>%n 个事件</numerusform>
        </translation>
    </message>
    <message>
        <source>unsynced</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>index %1, term %2: %3 (not committed)</source>
        <translation>索引 %1，任期 %2：%3（未提交）</translation>
    </message>
    <message>
        <source>%1 does not respond from here. It may still be running.</source>
        <translation>从本机连接 %1 没有响应，但它可能仍在运行。</translation>
    </message>
    <message>
        <source>Killed</source>
        <translation>已宕机</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>write %1</source>
        <translation>写入 %1</translation>
    </message>
    <message>
        <source>delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>txn %1</source>
        <translation>事务 %1</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is starting</source>
        <translation>%1 正在启动</translation>
    </message>
    <message>
        <source>%1 is unreachable</source>
        <translation>无法访问 %1</translation>
    </message>
    <message>
        <source>%1 has no leader</source>
        <translation>%1 没有领导者</translation>
    </message>
    <message>
        <source>messages are held</source>
        <translation>消息被暂扣</translation>
    </message>
    <message>
        <source>%1 is cut off from %2</source>
        <translation>%1 与 %2 不通</translation>
    </message>
    <message>
        <source>%1 has no quorum</source>
        <translation>%1 凑不齐多数派</translation>
    </message>
    <message>
        <source>for ReadIndex</source>
        <translation>等 ReadIndex 确认</translation>
    </message>
    <message>
        <source>for a majority</source>
        <translation>等多数派确认</translation>
    </message>
    <message>
        <source>no such key</source>
        <translation>键不存在</translation>
    </message>
    <message>
        <source>%1 (stale)</source>
        <translation>%1（陈旧）</translation>
    </message>
    <message>
        <source>no events yet</source>
        <translation>还没有事件</translation>
    </message>
    <message>
        <source>event %1, revision %2</source>
        <translation>事件 %1，修订版本 %2</translation>
    </message>
    <message>
        <source>renewed</source>
        <translation>已续约</translation>
    </message>
    <message>
        <source>for %1 s</source>
        <translation>有效期 %1 秒</translation>
    </message>
    <message>
        <source>compare failed</source>
        <translation>比较失败</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>已超时</translation>
    </message>
    <message>
        <source>connection lost</source>
        <translation>连接已断开</translation>
    </message>
    <message>
        <source>retrying %1</source>
        <translation>正在重连 %1</translation>
    </message>
    <message>
        <source>committed after all</source>
        <translation>最终已提交</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>read %1 at revision %2</source>
        <translation>读取修订版本 %2 的 %1</translation>
    </message>
    <message>
        <source>serializable read %1</source>
        <translation>可串行化读 %1</translation>
    </message>
    <message>
        <source>read %1</source>
        <translation>读取 %1</translation>
    </message>
    <message>
        <source>renew the lease</source>
        <translation>续约</translation>
    </message>
    <message>
        <source>write %1* (%2×)</source>
        <translation>写入 %1*（%2 次）</translation>
    </message>
    <message>
        <source>save a backup</source>
        <translation>保存备份</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>已被覆盖</translation>
    </message>
    <message>
        <source>never acknowledged</source>
        <translation>从未得到确认</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>could not connect</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>nothing was sent</source>
        <translation>请求没有发出</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>%1 is down: %2</source>
        <translation>%1 已宕机：%2</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>%1+ waiting</source>
        <translation>%1+ 个等待中</translation>
    </message>
    <message>
        <source>Other clients</source>
        <translation>其他客户端</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>没有响应</translation>
    </message>
    <message>
        <source>%1 behind</source>
        <translation>落后 %1 条</translation>
    </message>
    <message>
        <source>%1+ got no response</source>
        <translation>%1+ 个没有响应</translation>
    </message>
    <message>
        <source>%1+ rejected</source>
        <translation>%1+ 个被拒绝</translation>
    </message>
    <message>
        <source>%1+ just done</source>
        <translation>%1+ 个刚完成</translation>
    </message>
    <message>
        <source>before %1 went down</source>
        <translation>在 %1 宕机之前</translation>
    </message>
    <message>
        <source>for term %1</source>
        <translation>针对任期 %1</translation>
    </message>
    <message>
        <source>sent in term %1</source>
        <translation>发送于任期 %1</translation>
    </message>
    <message>
        <source>with a ReadIndex request</source>
        <translation>带有 ReadIndex 请求</translation>
    </message>
    <message>
        <source>Voters: %1</source>
        <translation>投票成员：%1</translation>
    </message>
    <message>
        <source>Old voters: %1</source>
        <translation>原投票成员：%1</translation>
    </message>
    <message>
        <source>Learners: %1</source>
        <translation>学习者：%1</translation>
    </message>
    <message>
        <source>No alarm is active</source>
        <translation>没有告警</translation>
    </message>
    <message>
        <source>The %1 alarm is active</source>
        <translation>%1 告警已触发</translation>
    </message>
    <message>
        <source>Backup %1 · %2</source>
        <translation>备份 %1 · %2</translation>
    </message>
    <message>
        <source>Keys (%1): %2</source>
        <translation>键（%1 个）：%2</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>%1 certificate</source>
        <translation>%1 的证书</translation>
    </message>
    <message>
        <source>Name: %1</source>
        <translation>名称：%1</translation>
    </message>
    <message>
        <source>Signed by: %1</source>
        <translation>签发者：%1</translation>
    </message>
    <message>
        <source>User %1</source>
        <translation>用户 %1</translation>
    </message>
    <message>
        <source>role %1</source>
        <translation>角色 %1</translation>
    </message>
    <message>
        <source>may only read %1</source>
        <translation>只能读取 %1</translation>
    </message>
    <message>
        <source>may only write %1</source>
        <translation>只能写入 %1</translation>
    </message>
    <message>
        <source>may read and write %1</source>
        <translation>可以读写 %1</translation>
    </message>
    <message>
        <source>has no permissions</source>
        <translation>没有任何权限</translation>
    </message>
    <message>
        <source>could not be read</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation>身份认证</translation>
    </message>
    <message>
        <source>enabled</source>
        <translation>已启用</translation>
    </message>
    <message>
        <source>disabled</source>
        <translation>未启用</translation>
    </message>
    <message>
        <source>Client’s private key</source>
        <translation>客户端的私钥</translation>
    </message>
    <message>
        <source>Only its owner can read it</source>
        <translation>只有所有者可以读取</translation>
    </message>
    <message>
        <source>Database of %1</source>
        <translation>%1 的数据库</translation>
    </message>
    <message>
        <source>has no key %1</source>
        <translation>没有键 %1</translation>
    </message>
    <message>
        <source>Flags of %1</source>
        <translation>%1 的启动参数</translation>
    </message>
    <message>
        <source>lock</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>lease expired</source>
        <translation>租约已过期</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>等 %1</translation>
    </message>
    <message>
        <source>lost the lock</source>
        <translation>失去了锁</translation>
    </message>
    <message>
        <source>still acts as holder</source>
        <translation>仍以为持有锁</translation>
    </message>
    <message>
        <source>lease: %1 s</source>
        <translation>租约：%1 秒</translation>
    </message>
    <message>
        <source>holds the lock</source>
        <translation>持有锁</translation>
    </message>
    <message>
        <source>cannot renew</source>
        <translation>无法续租</translation>
    </message>
    <message>
        <source>revision %1, missed revision %2</source>
        <translation>修订版本 %1，错过了修订版本 %2</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>The network sees: %1</source>
        <translation>网络上看到的是：%1</translation>
    </message>
    <message>
        <source>signed</source>
        <translation>签发</translation>
    </message>
    <message>
        <source>Flags of every node</source>
        <translation>每个节点的启动参数</translation>
    </message>
    <message>
        <source>Safety checks</source>
        <translation>安全检查</translation>
    </message>
    <message>
        <source>Violated: %1</source>
        <translation>已违反：%1</translation>
    </message>
    <message>
        <source>Not encrypted</source>
        <translation>没有加密</translation>
    </message>
    <message>
        <source>Encrypted with %1</source>
        <translation>用 %1 加密</translation>
    </message>
    <message>
        <source>%1 won term %2</source>
        <translation>%1 在任期 %2 当选</translation>
    </message>
    <message>
        <source>votes: %1</source>
        <translation>投票者：%1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Election timers</source>
        <translation>选举计时器</translation>
    </message>
    <message>
        <source>%1: ran out</source>
        <translation>%1：已超时</translation>
    </message>
    <message>
        <source>%1: %2 s left</source>
        <translation>%1：还剩 %2 秒</translation>
    </message>
    <message>
        <source>%1 appends it</source>
        <translation>%1 追加条目</translation>
    </message>
    <message>
        <source>%1 commits it</source>
        <translation>%1 提交条目</translation>
    </message>
    <message>
        <source>%1 applies it</source>
        <translation>%1 应用条目</translation>
    </message>
    <message>
        <source>%1 sends the event</source>
        <translation>%1 发出事件</translation>
    </message>
    <message>
        <source>Down: %1</source>
        <translation>未运行：%1</translation>
    </message>
    <message>
        <source>%1 · committed</source>
        <translation>%1 · 已提交</translation>
    </message>
    <message>
        <source>%1 · not committed</source>
        <translation>%1 · 未提交</translation>
    </message>
    <message>
        <source>on disk: %1</source>
        <translation>已落盘：%1</translation>
    </message>
    <message>
        <source>in the log: %1</source>
        <translation>在日志里：%1</translation>
    </message>
    <message>
        <source>overwritten: %1</source>
        <translation>被覆盖：%1</translation>
    </message>
    <message>
        <source>missing: %1</source>
        <translation>缺少：%1</translation>
    </message>
    <message>
        <source>unknown: %1</source>
        <translation>未知：%1</translation>
    </message>
    <message>
        <source>%1 voted for %2</source>
        <translation>%1 投票给 %2</translation>
    </message>
    <message>
        <source>%1 rejected %2</source>
        <translation>%1 拒绝了 %2</translation>
    </message>
    <message>
        <source>Side: %1</source>
        <translation>一侧：%1</translation>
    </message>
    <message>
        <source>Current terms</source>
        <translation>当前任期</translation>
    </message>
    <message>
        <source>term %1: %2</source>
        <translation>任期 %1：%2</translation>
    </message>
    <message>
        <source>Match indexes on %1</source>
        <translation>%1 记录的匹配索引</translation>
    </message>
    <message>
        <source>Links from %1</source>
        <translation>%1 的链路</translation>
    </message>
    <message>
        <source>index %1, term %2</source>
        <translation>索引 %1，任期 %2</translation>
    </message>
    <message>
        <source>not on disk yet: %1</source>
        <translation>尚未落盘：%1</translation>
    </message>
    <message>
        <source>A quorum is %1 of %2</source>
        <translation>多数派：%2 个里要 %1 个</translation>
    </message>
    <message>
        <source>compact the store</source>
        <translation>压缩存储</translation>
    </message>
    <message>
        <source>revoke a lease</source>
        <translation>撤销租约</translation>
    </message>
    <message>
        <source>disarm alarms</source>
        <translation>解除告警</translation>
    </message>
    <message>
        <source>edit keys</source>
        <translation>编辑键</translation>
    </message>
    <message>
        <source>%1 is frozen</source>
        <translation>%1 已冻结</translation>
    </message>
    <message>
        <source>no new events</source>
        <translation>没有新事件</translation>
    </message>
    <message>
        <source>after revision %1</source>
        <translation>修订版本 %1 之后</translation>
    </message>
    <message>
        <source>canceled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>index %1: trimmed, because a snapshot covers it</source>
        <translation>索引 %1：已包含在快照中，所以被裁剪</translation>
    </message>
    <message>
        <source>Pre-cand.</source>
        <translation>预候选</translation>
    </message>
    <message>
        <source>%1 is notified, and applies it</source>
        <translation>%1 得到通知后应用它</translation>
    </message>
    <message>
        <source>%1 (%2 of %3 on this link). Each click selects the next one.</source>
        <translation>%1（此链路上的第 %2 条，共 %3 条）。每点击一次，选中下一条。</translation>
    </message>
    <message>
        <source>Pre-votes</source>
        <translation>预投票</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>had term %2 at index %1</source>
        <translation>索引 %1 处当时是任期 %2</translation>
    </message>
    <message>
        <source>retrying %1 from revision %2</source>
        <translation>重连 %1，从修订版本 %2 继续</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>管理员</translation>
    </message>
    <message>
        <source>its request is in no log</source>
        <translation>请求还不在任何日志里</translation>
    </message>
    <message>
        <source>for %1 to apply #%2</source>
        <translation>等 %1 应用 #%2</translation>
    </message>
    <message>
        <source>awaits its deletion</source>
        <translation>等待该键被删除</translation>
    </message>
    <message>
        <source>for the cleanup</source>
        <translation>等清理完成</translation>
    </message>
    <message>
        <source>%1’s disk is frozen</source>
        <translation>%1 的磁盘卡住了</translation>
    </message>
    <message>
        <source>confirm leadership</source>
        <translation>确认领导权</translation>
    </message>
    <message>
        <source>keys found: %1</source>
        <translation>找到 %1 个键</translation>
    </message>
    <message>
        <source>%1’s last entry then · term %2, index %3</source>
        <translation>%1 当时最后的条目 · 任期 %2，索引 %3</translation>
    </message>
    <message>
        <source>key deleted</source>
        <translation>键已被删除</translation>
    </message>
    <message>
        <source>read index confirmed</source>
        <translation>读索引已确认</translation>
    </message>
    <message>
        <source>%1 no longer leads</source>
        <translation>%1 已不是领导者</translation>
    </message>
    <message>
        <source>request a read index</source>
        <translation>请求读索引</translation>
    </message>
    <message>
        <source>grant a lease, %1 s</source>
        <translation>授予 %1 秒的租约</translation>
    </message>
    <message>
        <source>%1 disks are frozen</source>
        <translation>%1 块磁盘卡住了</translation>
    </message>
    <message>
        <source>the target did not take over</source>
        <translation>目标节点没有接任</translation>
    </message>
    <message>
        <source>New member</source>
        <translation>新成员</translation>
    </message>
    <message>
        <source>counts as a voter</source>
        <translation>已计入投票成员</translation>
    </message>
    <message>
        <source>skips revisions before %1</source>
        <translation>跳过 %1 之前的修订版本</translation>
    </message>
</context>
<context>
    <name>RingCommands</name>
    <message>
        <source>No other message is in flight.</source>
        <translation>没有其他正在传输的消息。</translation>
    </message>
    <message>
        <source>No message is in flight.</source>
        <translation>没有正在传输的消息。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Select a message</source>
        <translation>选择消息</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Pause the cluster, and select a message in flight first (N).</source>
        <translation>请先暂停集群，再选择一条正在传输的消息（N）。</translation>
    </message>
    <message>
        <source>Deliver the selected message</source>
        <translation>送达所选消息</translation>
    </message>
    <message>
        <source>Drop the selected message</source>
        <translation>丢弃所选消息</translation>
    </message>
    <message>
        <source>Duplicate the selected message</source>
        <translation>把所选消息复制一份</translation>
    </message>
    <message>
        <source>Select a node or a waiting message first.</source>
        <translation>请先选择一个节点或一条等待中的消息。</translation>
    </message>
    <message>
        <source>Open the selection’s menu</source>
        <translation>打开所选对象的菜单</translation>
    </message>
</context>
<context>
    <name>Role</name>
    <message>
        <source>Follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>候选人</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Pre-candidate</source>
        <translation>预候选人</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>学习者</translation>
    </message>
</context>
<context>
    <name>RuleRow</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>off</source>
        <translation>关</translation>
    </message>
</context>
<context>
    <name>RulebookPanel</name>
    <message>
        <source>%1 at %2</source>
        <translation>%1，%2&#xa0;时</translation>
    </message>
    <message>
        <source>Protocol rules</source>
        <translation>协议的规则</translation>
    </message>
    <message>
        <source>%1 has made no decisions yet</source>
        <translation>%1 还没有做过决定</translation>
    </message>
    <message>
        <source>Select a node to see the rule behind each of its actions.</source>
        <translation>选择一个节点，查看它的每个动作由哪条规则决定。</translation>
    </message>
    <message>
        <source>The rules are hidden for %1</source>
        <translation>不显示 %1 的规则</translation>
    </message>
    <message>
        <source>etcd does not report which Raft rule led to each decision, so only Raftarium nodes can show them.</source>
        <translation>etcd 不报告每个决定依据的是哪条 Raft 规则，因此只有 Raftarium 节点能显示规则。</translation>
    </message>
</context>
<context>
    <name>Rules</name>
    <message>
        <source>A learner never campaigns</source>
        <translation>学习者从不竞选</translation>
    </message>
    <message>
        <source>To become leader</source>
        <translation>要成为领导者</translation>
    </message>
    <message>
        <source>As leader</source>
        <translation>作为领导者</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>own term</source>
        <translation>自己的任期</translation>
    </message>
    <message>
        <source>ignored: {0} is not a member</source>
        <translation>忽略：{0} 不是成员</translation>
    </message>
    <message>
        <source>own log ends</source>
        <translation>自己的日志末尾</translation>
    </message>
    <message>
        <source>votes</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>needed</source>
        <translation>需要</translation>
    </message>
    <message>
        <source>{1} of {4} votes, {3} needed</source>
        <translation>{4}&#xa0;票中得到 {1}&#xa0;票，需要&#xa0;{3}&#xa0;票</translation>
    </message>
    <message>
        <source>append begins at</source>
        <translation>追加开始于</translation>
    </message>
    <message>
        <source>committed up to</source>
        <translation>已提交到</translation>
    </message>
    <message>
        <source>own term at that index</source>
        <translation>自己在该处的任期</translation>
    </message>
    <message>
        <source>own term at {0}</source>
        <translation>自己在 {0}&#xa0;处的任期</translation>
    </message>
    <message>
        <source>leader&apos;s term there</source>
        <translation>领导者在该处的任期</translation>
    </message>
    <message>
        <source>entries {0} to {3} are deleted</source>
        <translation>条目&#xa0;{0} 到 {3} 被删除</translation>
    </message>
    <message>
        <source>leader&apos;s commit</source>
        <translation>领导者提交到</translation>
    </message>
    <message>
        <source>own commit</source>
        <translation>自己提交到</translation>
    </message>
    <message>
        <source>snapshot up to</source>
        <translation>快照截至</translation>
    </message>
    <message>
        <source>{0} has</source>
        <translation>{0} 有</translation>
    </message>
    <message>
        <source>{0} needs</source>
        <translation>{0} 需要</translation>
    </message>
    <message>
        <source>log begins at</source>
        <translation>日志开始于</translation>
    </message>
    <message>
        <source>a majority has entry {0}</source>
        <translation>多数派有条目&#xa0;{0}</translation>
    </message>
    <message>
        <source>entry {0} is not committed yet</source>
        <translation>条目&#xa0;{0} 还没有提交</translation>
    </message>
    <message>
        <source>term of entry {0}</source>
        <translation>条目&#xa0;{0} 的任期</translation>
    </message>
    <message>
        <source>dropped: {1}</source>
        <translation>丢弃：{1}</translation>
    </message>
    <message>
        <source>term at commit {0}</source>
        <translation>{0}&#xa0;处的任期</translation>
    </message>
    <message>
        <source>the read waits for the first commit of term {2}</source>
        <translation>读取要等待任期&#xa0;{2} 的第一次提交</translation>
    </message>
    <message>
        <source>last change at</source>
        <translation>上次变更位于</translation>
    </message>
    <message>
        <source>applied up to</source>
        <translation>已应用到</translation>
    </message>
    <message>
        <source>the change may be proposed</source>
        <translation>可以提议这次变更</translation>
    </message>
    <message>
        <source>log ends at</source>
        <translation>日志结束于</translation>
    </message>
    <message>
        <source>no leader is known</source>
        <translation>没有已知的领导者</translation>
    </message>
    <message>
        <source>this leader was removed</source>
        <translation>这个领导者已被移除</translation>
    </message>
    <message>
        <source>Only count responses from members</source>
        <translation>只统计成员的应答</translation>
    </message>
    <message>
        <source>One vote per term</source>
        <translation>一个任期一张选票</translation>
    </message>
    <message>
        <source>The candidate&apos;s log must be up to date</source>
        <translation>候选人的日志不能比自己的旧</translation>
    </message>
    <message>
        <source>A majority of votes elects a leader</source>
        <translation>获得多数选票才成为领导者</translation>
    </message>
    <message>
        <source>Follow the leader of this term</source>
        <translation>跟随本任期的领导者</translation>
    </message>
    <message>
        <source>Committed entries are never compared again</source>
        <translation>已提交的条目不再比较</translation>
    </message>
    <message>
        <source>Commit up to the leader&apos;s commit index</source>
        <translation>提交到领导者的提交索引</translation>
    </message>
    <message>
        <source>Ignore a stale rejection</source>
        <translation>忽略过期的拒绝应答</translation>
    </message>
    <message>
        <source>Only commit current-term entries by counting replicas</source>
        <translation>只有本任期的条目才能靠统计副本数来提交</translation>
    </message>
    <message>
        <source>Drop a proposal that cannot be accepted</source>
        <translation>丢弃无法接受的提案</translation>
    </message>
    <message>
        <source>Reads wait for a commit in the current term</source>
        <translation>本任期有提交后才能读取</translation>
    </message>
    <message>
        <source>A majority confirms the leader before a read</source>
        <translation>读之前由多数派确认领导者</translation>
    </message>
    <message>
        <source>One membership change at a time</source>
        <translation>一次只变更一个成员</translation>
    </message>
    <message>
        <source>Transfer leadership on request</source>
        <translation>按请求移交领导权</translation>
    </message>
    <message>
        <source>On any message</source>
        <translation>收到任何消息时</translation>
    </message>
    <message>
        <source>On RequestVote</source>
        <translation>收到 RequestVote 时</translation>
    </message>
    <message>
        <source>On AppendEntries</source>
        <translation>收到 AppendEntries 时</translation>
    </message>
    <message>
        <source>{0}&apos;s term</source>
        <translation>{0} 的任期</translation>
    </message>
    <message>
        <source>rejected: term {1} is out of date</source>
        <translation>拒绝：任期&#xa0;{1} 已过期</translation>
    </message>
    <message>
        <source>{2}&apos;s term</source>
        <translation>{2} 的任期</translation>
    </message>
    <message>
        <source>lease in ticks</source>
        <translation>租约滴答数</translation>
    </message>
    <message>
        <source>{4}&apos;s log ends</source>
        <translation>{4} 的日志末尾</translation>
    </message>
    <message>
        <source>rejected: {5}</source>
        <translation>拒绝：{5}</translation>
    </message>
    <message>
        <source>random timeout</source>
        <translation>随机超时</translation>
    </message>
    <message>
        <source>proposed term</source>
        <translation>提议的任期</translation>
    </message>
    <message>
        <source>{1} is the leader of term {0}</source>
        <translation>{1} 是任期&#xa0;{0} 的领导者</translation>
    </message>
    <message>
        <source>{4}&apos;s term at {0}</source>
        <translation>{4} 在 {0}&#xa0;处的任期</translation>
    </message>
    <message>
        <source>ignored: {0} has already responded to a newer append</source>
        <translation>忽略：{0} 此后已经应答过更新的追加</translation>
    </message>
    <message>
        <source>previous match</source>
        <translation>原匹配索引</translation>
    </message>
    <message>
        <source>{0}&apos;s match index is now {1}</source>
        <translation>{0} 的 match 现在是 {1}</translation>
    </message>
    <message>
        <source>rejected at</source>
        <translation>被拒绝的位置</translation>
    </message>
    <message>
        <source>retry from</source>
        <translation>重试起点</translation>
    </message>
    <message>
        <source>confirmations</source>
        <translation>确认数</translation>
    </message>
    <message>
        <source>{0} will take over</source>
        <translation>将由 {0} 接任</translation>
    </message>
    <message>
        <source>{0} campaigns immediately</source>
        <translation>{0} 立即竞选</translation>
    </message>
    <message>
        <source>{0} must catch up first</source>
        <translation>{0} 必须先追上日志</translation>
    </message>
    <message>
        <source>aborted: {0} did not take over in time</source>
        <translation>放弃：{0} 没有及时接手</translation>
    </message>
    <message>
        <source>leadership is being transferred</source>
        <translation>领导权正在移交</translation>
    </message>
    <message>
        <source>this node does not forward proposals</source>
        <translation>此节点不转发提案</translation>
    </message>
    <message>
        <source>too many entries are uncommitted</source>
        <translation>未提交的条目太多</translation>
    </message>
    <message>
        <source>A response advances matchIndex and nextIndex</source>
        <translation>应答会推进 matchIndex 和 nextIndex</translation>
    </message>
    <message>
        <source>{0} has entry {1}, but does not count toward the quorum</source>
        <translation>{0} 有条目 {1}，但不计入多数派</translation>
    </message>
    <message>
        <source>active voters</source>
        <translation>活跃的投票成员</translation>
    </message>
    <message>
        <source>the read can proceed at index {0}</source>
        <translation>可以在索引 {0} 处读取</translation>
    </message>
    <message>
        <source>reads must wait</source>
        <translation>读取必须等待</translation>
    </message>
    <message>
        <source>rejected: the previous change has not been applied yet</source>
        <translation>拒绝：上次变更还没有应用</translation>
    </message>
    <message>
        <source>Reject messages from an older term</source>
        <translation>任期更旧：拒绝</translation>
    </message>
    <message>
        <source>Adopt any higher term</source>
        <translation>任期更高：采用它</translation>
    </message>
    <message>
        <source>Ignore candidates while the leader is active</source>
        <translation>刚收到过领导者的消息：忽略候选人</translation>
    </message>
    <message>
        <source>Campaign when the election timeout elapses</source>
        <translation>选举超时后发起竞选</translation>
    </message>
    <message>
        <source>PreVote: poll the voters before raising the term</source>
        <translation>PreVote：先询问，再提高任期</translation>
    </message>
    <message>
        <source>The logs must match just before the new entries</source>
        <translation>追加位置的前一个条目必须一致</translation>
    </message>
    <message>
        <source>Truncate the log at the first conflict</source>
        <translation>从第一处冲突起截断日志</translation>
    </message>
    <message>
        <source>Accept a snapshot only if it is ahead of the commit index</source>
        <translation>快照须超过提交索引</translation>
    </message>
    <message>
        <source>After a rejection, retry with earlier entries</source>
        <translation>被拒绝：尝试更早的条目</translation>
    </message>
    <message>
        <source>A learner does not count toward the quorum</source>
        <translation>学习者不计入多数派</translation>
    </message>
    <message>
        <source>Commit once a majority has the entry</source>
        <translation>多数派存有条目即提交</translation>
    </message>
    <message>
        <source>CheckQuorum: the leader must hear from a majority</source>
        <translation>CheckQuorum：必须收到多数派的消息</translation>
    </message>
    <message>
        <source>The next leader must have the whole log</source>
        <translation>继任者必须有完整的日志</translation>
    </message>
    <message>
        <source>Abort a leadership transfer that takes too long</source>
        <translation>移交耗时过长就放弃</translation>
    </message>
    <message>
        <source>Membership and leadership transfer</source>
        <translation>成员变更与移交</translation>
    </message>
    <message>
        <source>the node adopts term {1}; a leader or candidate becomes a follower</source>
        <translation>采用任期&#xa0;{1}；领导者和候选人都转为跟随者</translation>
    </message>
    <message>
        <source>ticks since {2} was heard</source>
        <translation>{2} 无消息滴答数</translation>
    </message>
    <message>
        <source>no recent contact with a leader, so the request is considered</source>
        <translation>近期无领导者消息：处理该请求</translation>
    </message>
    <message>
        <source>ignored: the node heard from {2} recently, so {1} gets no response</source>
        <translation>忽略：刚收到过 {2} 的消息，所以不应答 {1}</translation>
    </message>
    <message>
        <source>the node is free to vote for {2} in term {0}</source>
        <translation>任期&#xa0;{0}：选票可以投给 {2}</translation>
    </message>
    <message>
        <source>rejected: the node has already voted in term {0} or knows that term&apos;s leader</source>
        <translation>拒绝：在任期 {0} 已投过票或已知领导者</translation>
    </message>
    <message>
        <source>{4}&apos;s log is up to date, so {4} gets the vote</source>
        <translation>{4} 的日志足够新，所以 {4} 得到选票</translation>
    </message>
    <message>
        <source>the learner waits for a leader</source>
        <translation>学习者等待领导者</translation>
    </message>
    <message>
        <source>the node requests votes</source>
        <translation>它请求投票</translation>
    </message>
    <message>
        <source>the term stays at {0} until a majority is willing to vote for this node</source>
        <translation>在多数派愿意投票之前，任期保持 {0}</translation>
    </message>
    <message>
        <source>won with {1} of {4} votes</source>
        <translation>获胜：{4}&#xa0;票中得到 {1}&#xa0;票</translation>
    </message>
    <message>
        <source>lost with {2} against</source>
        <translation>落败：{2}&#xa0;票拒绝</translation>
    </message>
    <message>
        <source>the node responds with index {1} without comparing entries</source>
        <translation>返回索引 {1}，不比较条目</translation>
    </message>
    <message>
        <source>the logs match up to entry {0}</source>
        <translation>两份日志到 {0} 为止一致</translation>
    </message>
    <message>
        <source>committed up to entry {3}</source>
        <translation>已提交到 {3}</translation>
    </message>
    <message>
        <source>accepted: the snapshot replaces the log up to entry {0}</source>
        <translation>接受：快照替换到条目 {0} 为止的日志</translation>
    </message>
    <message>
        <source>ignored: everything in the snapshot is already committed on this node</source>
        <translation>忽略：快照的全部内容在本节点都已提交</translation>
    </message>
    <message>
        <source>the leader resends to {0}, starting at entry {3}</source>
        <translation>从条目 {3} 开始向 {0} 重发</translation>
    </message>
    <message>
        <source>the leader sends {0} a snapshot</source>
        <translation>向 {0} 发送快照</translation>
    </message>
    <message>
        <source>voters with entry {0}</source>
        <translation>条目&#xa0;{0} 份数</translation>
    </message>
    <message>
        <source>committed up to entry {0}</source>
        <translation>已提交到 {0}</translation>
    </message>
    <message>
        <source>the leader waits for an entry of term {2}</source>
        <translation>领导者等待任期&#xa0;{2} 的条目</translation>
    </message>
    <message>
        <source>the node stays leader</source>
        <translation>继续担任领导者</translation>
    </message>
    <message>
        <source>the leader steps down because the other nodes may have elected a new leader</source>
        <translation>领导者下台：其他节点可能已选出新领导者</translation>
    </message>
    <message>
        <source>reads up to index {0} are served</source>
        <translation>到 {0} 为止的读取都已应答</translation>
    </message>
    <message>
        <source>the candidate&apos;s last entry has an older term, and terms are compared before log lengths</source>
        <translation>候选人最后一个条目的任期更旧（先比任期，再比长度）</translation>
    </message>
    <message>
        <source>the candidate&apos;s log is shorter</source>
        <translation>候选人的日志更短</translation>
    </message>
    <message>
        <source>the follower&apos;s log ends at entry {0}</source>
        <translation>跟随者日志止于 {0}</translation>
    </message>
    <message>
        <source>the follower has a different entry at that index</source>
        <translation>跟随者在该处条目不同</translation>
    </message>
    <message>
        <source>old voters with entry {0}</source>
        <translation>存有条目&#xa0;{0}&#xa0;的旧投票成员</translation>
    </message>
    <message>
        <source>Send a snapshot if the entries were trimmed</source>
        <translation>条目已裁剪：发送快照</translation>
    </message>
    <message>
        <source>ticks on the election timer</source>
        <translation>选举计时器的 tick 数</translation>
    </message>
</context>
<context>
    <name>SaveDialog</name>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Replace the existing file?</source>
        <translation>替换已有文件？</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 已存在。</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>Choose another name</source>
        <translation>换一个文件名</translation>
    </message>
</context>
<context>
    <name>SaveStatus</name>
    <message>
        <source>Could not save %1: %2</source>
        <translation>无法保存 %1：%2</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>已保存到 %1</translation>
    </message>
</context>
<context>
    <name>SavedPage</name>
    <message>
        <source>Saved clusters</source>
        <translation>已保存的集群</translation>
    </message>
    <message>
        <source>No saved clusters yet. New clusters are saved automatically and kept until you delete them.</source>
        <translation>还没有保存的集群。每个新集群都会保存，直到被删除。</translation>
    </message>
</context>
<context>
    <name>ScanPrompt</name>
    <message>
        <source>The keys have not been scanned</source>
        <translation>尚未扫描键</translation>
    </message>
    <message>
        <source>A scan reads every stored version at up to 20 MiB per second, and etcd delays writes while it reads its history. On a busy cluster, open a snapshot instead.</source>
        <translation>扫描会以最高每秒 20 MiB 的速度读取所有已存储的版本，etcd 读取历史时会延迟写入。如果集群繁忙，请改为打开快照。</translation>
    </message>
    <message>
        <source>Scan</source>
        <translation>扫描</translation>
    </message>
</context>
<context>
    <name>Schedule</name>
    <message>
        <source>{0} votes for itself in term {1}</source>
        <translation>{0} 在任期 {1} 投给自己</translation>
    </message>
    <message>
        <source>{0} follows {1}</source>
        <translation>{0} 跟随 {1}</translation>
    </message>
    <message>
        <source>{0} would vote for {1}</source>
        <translation>{0} 愿意投给 {1}</translation>
    </message>
    <message>
        <source>{0} votes for {1}</source>
        <translation>{0} 投给 {1}</translation>
    </message>
    <message>
        <source>{0} removes {1} from its log</source>
        <translation>{0} 从日志里删掉 {1}</translation>
    </message>
    <message>
        <source>{0} removes entry {1} of term {2}</source>
        <translation>{0} 删掉任期 {2} 的条目 {1}</translation>
    </message>
    <message>
        <source>{0} commits {1}</source>
        <translation>{0} 提交 {1}</translation>
    </message>
    <message>
        <source>{0} commits entry {1}</source>
        <translation>{0} 提交条目 {1}</translation>
    </message>
    <message>
        <source>{0} sends the next {1}</source>
        <translation>{0} 发出下一条 {1}</translation>
    </message>
    <message>
        <source>Nothing changes</source>
        <translation>没有变化</translation>
    </message>
    <message>
        <source>{0}, and rejects the append</source>
        <translation>{0}，并拒绝这次追加</translation>
    </message>
    <message>
        <source>{0}’s timer runs out</source>
        <translation>{0} 的计时器走完</translation>
    </message>
    <message>
        <source>{0}’s {1} reaches {2}</source>
        <translation>{0} 的 {1} 到达 {2}</translation>
    </message>
    <message>
        <source>{0}’s {1} to {2} is lost</source>
        <translation>{0} 发给 {2} 的 {1} 丢失</translation>
    </message>
    <message>
        <source>{0} is killed</source>
        <translation>{0} 被杀死</translation>
    </message>
    <message>
        <source>{0} stays leader in term {1}</source>
        <translation>{0} 接着当任期 {1} 的领导者</translation>
    </message>
    <message>
        <source>{0} wins a majority and leads term {1}</source>
        <translation>{0} 得到多数票，成了任期 {1} 的领导者</translation>
    </message>
    <message>
        <source>{0} steps down</source>
        <translation>{0} 下台了</translation>
    </message>
    <message>
        <source>{0} abandons its election</source>
        <translation>{0} 放弃竞选</translation>
    </message>
    <message>
        <source>{0} rejects {1}, whose log is behind</source>
        <translation>{0} 拒绝 {1}：对方的日志比较旧</translation>
    </message>
    <message>
        <source>{0} rejects {1}, whose term is out of date</source>
        <translation>{0} 拒绝 {1}：对方的任期已过期</translation>
    </message>
    <message>
        <source>{0} can no longer write to disk</source>
        <translation>{0} 无法再写入磁盘</translation>
    </message>
    <message>
        <source>{0} follows the rule ({1})</source>
        <translation>{0} 遵守规则（{1}）</translation>
    </message>
    <message>
        <source>{0}, and acknowledges the append</source>
        <translation>{0}，并确认这次追加</translation>
    </message>
    <message>
        <source>The client’s write {1} = {2} is acknowledged</source>
        <translation>客户端得知 {1} = {2} 已写入</translation>
    </message>
    <message>
        <source>{0} responds that {1} does not exist</source>
        <translation>{0} 应答说没有 {1}</translation>
    </message>
    <message>
        <source>{0} returns {1} = {2}</source>
        <translation>{0} 应答 {1} = {2}</translation>
    </message>
    <message>
        <source>{0} is no longer running</source>
        <translation>{0} 已不在运行</translation>
    </message>
    <message>
        <source>{0} is not the leader</source>
        <translation>{0} 不是领导者</translation>
    </message>
    <message>
        <source>the schedule needs {0} nodes, but {1} has {2}</source>
        <translation>剧本需要 {0} 个节点，而 {1} 有 {2} 个</translation>
    </message>
    <message>
        <source>{0} restarts</source>
        <translation>{0} 重新启动</translation>
    </message>
    <message>
        <source>{0}’s disk freezes</source>
        <translation>{0} 的磁盘卡住</translation>
    </message>
    <message>
        <source>A client reads {1} from {0}</source>
        <translation>客户端向 {0} 读 {1}</translation>
    </message>
    <message>
        <source>{0} is asked to change the voters to {1}</source>
        <translation>{0} 收到请求：把投票成员改为 {1}</translation>
    </message>
    <message>
        <source>{0} has sent no {1} to {2}</source>
        <translation>{0} 没有向 {2} 发出 {1}</translation>
    </message>
    <message>
        <source>{0} failed to start: {1}</source>
        <translation>{0} 无法启动：{1}</translation>
    </message>
    <message>
        <source>{0} first checks whether it could win an election</source>
        <translation>{0} 先试探自己能否赢得选举</translation>
    </message>
    <message>
        <source>{0} rejects {1} because it already voted for {2} in this term</source>
        <translation>{0} 拒绝 {1}：本任期已投给 {2}</translation>
    </message>
    <message>
        <source>{0} already has a leader, so it rejects {1}</source>
        <translation>{0} 拒绝 {1}：已有领导者</translation>
    </message>
    <message>
        <source>{0} now has {1} in its log</source>
        <translation>{0} 的日志里有了 {1}</translation>
    </message>
    <message>
        <source>{0} now has entry {1} of term {2} in its log</source>
        <translation>{0} 的日志里有了任期 {2} 的条目 {1}</translation>
    </message>
    <message>
        <source>{0} now counts only {1} as voters</source>
        <translation>{0} 现在只把 {1} 算作投票成员</translation>
    </message>
    <message>
        <source>{0} now has two sets of voters: the old set ({1}) and the new set ({2})</source>
        <translation>{0} 有两组投票成员：旧的是 {1}，新的是 {2}</translation>
    </message>
    <message>
        <source>{0} starts with only the data on its disk</source>
        <translation>{0} 启动时只有磁盘上的数据</translation>
    </message>
    <message>
        <source>{0} loses everything it held in memory</source>
        <translation>{0} 的内存数据丢失</translation>
    </message>
    <message>
        <source>{0} finds an inconsistency in its own log and exits</source>
        <translation>{0} 发现自己的日志自相矛盾，于是退出</translation>
    </message>
    <message>
        <source>{0} leaves its log unchanged</source>
        <translation>{0} 保持日志不变</translation>
    </message>
    <message>
        <source>{0} has not responded yet</source>
        <translation>{0} 尚未应答</translation>
    </message>
    <message>
        <source>{0} loses power, so all data that is not yet on disk is lost</source>
        <translation>{0} 断电，丢掉了未落盘的内容</translation>
    </message>
    <message>
        <source>A client sends the write {1} = {2} to {0}</source>
        <translation>客户端在 {0} 写入 {1} = {2}</translation>
    </message>
    <message>
        <source>{0} now has {1} of the {2} pre-votes that it needs</source>
        <translation>{0} 现在已得 {1} 张预投票，需要 {2} 张</translation>
    </message>
    <message>
        <source>{0} now has {1} of the {2} votes that it needs</source>
        <translation>{0} 现在已得 {1} 票，需要 {2} 票</translation>
    </message>
</context>
<context>
    <name>ScopeForm</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Enter a key.</source>
        <translation>请输入一个键。</translation>
    </message>
    <message>
        <source>Waiting for the files to be read…</source>
        <translation>正在等待文件读取完成……</translation>
    </message>
    <message>
        <source>The files have not been read in full. Close this dialog, and finish reading them first.</source>
        <translation>文件还没有读完。请关闭此对话框，先完成读取。</translation>
    </message>
    <message>
        <source>No node is reachable.</source>
        <translation>没有可连接的节点。</translation>
    </message>
    <message>
        <source>Reading the history: %1%</source>
        <translation>正在读取历史：%1%</translation>
    </message>
    <message>
        <source>Finding deleted keys takes a scan of every stored version, which delays other clients’ writes. On a busy cluster, open a copy of a data directory instead.</source>
        <translation>查找已删除的键需要扫描所有已存储的版本，这会拖慢其他客户端的写入。如果集群繁忙，请改为打开数据目录的副本。</translation>
    </message>
    <message>
        <source>The history has not been read yet.</source>
        <translation>还没有读取历史。</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>One key</source>
        <translation>单个键</translation>
    </message>
    <message>
        <source>Prefix</source>
        <translation>前缀</translation>
    </message>
    <message numerus="yes">
        <source>%Ln selected</source>
        <translation>
            <numerusform>已选 %Ln&#xa0;个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln selected in %1</source>
        <translation>
            <numerusform>在 %1 中已选 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Values</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Keys deleted since revision</source>
        <translation>自某修订版本起删除的键</translation>
    </message>
    <message>
        <source>All keys as of revision</source>
        <translation>某修订版本时的所有键</translation>
    </message>
    <message>
        <source>any</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>latest</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Scan</source>
        <translation>扫描</translation>
    </message>
    <message>
        <source>Scan again</source>
        <translation>重新扫描</translation>
    </message>
    <message>
        <source>Deletions after revision %1 are not included.</source>
        <translation>不包括修订版本 %1 之后的删除。</translation>
    </message>
    <message>
        <source>The last scan ends at revision %1, so it may miss deletions and newer values. Scan again.</source>
        <translation>上次扫描只到修订版本 %1，可能漏掉之后的删除和更新的值。请重新扫描。</translation>
    </message>
</context>
<context>
    <name>ScrollPane</name>
    <message>
        <source>Scrollable text</source>
        <translation>可滚动的文字</translation>
    </message>
</context>
<context>
    <name>SearchBar</name>
    <message>
        <source>Find a message, key or word</source>
        <translation>查找消息、键或文字</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>上一个结果</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>下一个结果</translation>
    </message>
</context>
<context>
    <name>SearchStatus</name>
    <message>
        <source>Showing the first %1 of %2 deleted keys</source>
        <translation>共 %2 个已删除的键，显示前 %1 个</translation>
    </message>
    <message>
        <source>Keys deleted since the last compaction</source>
        <translation>上次压缩之后删除的键</translation>
    </message>
    <message>
        <source>Search complete. Results update live.</source>
        <translation>搜索完成，结果会实时更新。</translation>
    </message>
    <message numerus="yes">
        <source>Searched %1 of %Ln keys</source>
        <translation>
            <numerusform>已搜索 %Ln&#xa0;个键中的 %1&#xa0;个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Stopped after %1 of %Ln keys</source>
        <translation>
            <numerusform>在 %Ln&#xa0;个键中的第&#xa0;%1&#xa0;个处停止</numerusform>
        </translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>The search is incomplete: the server did not confirm its end</source>
        <translation>搜索不完整：服务器未确认已发送全部历史</translation>
    </message>
    <message>
        <source>Searched back to revision %1</source>
        <translation>已回溯到修订版本 %1</translation>
    </message>
    <message>
        <source>Search older</source>
        <translation>搜索更早的</translation>
    </message>
    <message>
        <source>Search again</source>
        <translation>重新搜索</translation>
    </message>
    <message>
        <source>etcd delays writes while it scans its history.</source>
        <translation>etcd 扫描历史期间，写入会变慢。</translation>
    </message>
    <message>
        <source>Includes keys from before the last compaction</source>
        <translation>包含上次压缩之前的键</translation>
    </message>
    <message>
        <source>Deleted keys that are older than the WAL may be missing</source>
        <translation>比 WAL 更早的已删除键可能未列出</translation>
    </message>
</context>
<context>
    <name>SecretButton</name>
    <message>
        <source>Hide the Secret’s data</source>
        <translation>隐藏 Secret 的数据</translation>
    </message>
    <message>
        <source>Show the Secret’s data</source>
        <translation>显示 Secret 的数据</translation>
    </message>
</context>
<context>
    <name>SecurityPanel</name>
    <message>
        <source>No cluster is open</source>
        <translation>没有打开集群</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>签发者</translation>
    </message>
    <message>
        <source>This is a recording</source>
        <translation>这是一段录像</translation>
    </message>
    <message>
        <source>The cluster’s files cannot be read.</source>
        <translation>无法读取集群的文件。</translation>
    </message>
    <message>
        <source>Authentication is enabled</source>
        <translation>已启用认证</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>证书持有者</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>有效期至</translation>
    </message>
    <message>
        <source>Node flags</source>
        <translation>节点的命令行选项</translation>
    </message>
    <message>
        <source>No TLS flags are set.</source>
        <translation>没有设置任何与 TLS 有关的选项。</translation>
    </message>
    <message>
        <source>Peer connections</source>
        <translation>成员之间</translation>
    </message>
    <message>
        <source>Nodes connect to each other over TLS.</source>
        <translation>节点之间通过 TLS 连接。</translation>
    </message>
    <message>
        <source>New cluster with mutual TLS</source>
        <translation>新建使用双向 TLS 的集群</translation>
    </message>
    <message>
        <source>Recordings do not include certificates. Open a cluster to view its security settings.</source>
        <translation>录像不含证书。打开一个集群，查看其安全设置。</translation>
    </message>
    <message>
        <source>Open a cluster to view its security settings.</source>
        <translation>打开一个集群，查看其安全设置。</translation>
    </message>
    <message>
        <source>Clients sign in with a user name and password. Without TLS, anyone who captures the traffic can read these credentials.</source>
        <translation>客户端用用户名和密码登录。没有 TLS 时，能截获流量的人可以读到两者。</translation>
    </message>
    <message>
        <source>Nodes connect to each other without TLS. Their traffic stays on this machine.</source>
        <translation>节点之间不使用 TLS，且只在本机上连接。</translation>
    </message>
</context>
<context>
    <name>SelectionFoot</name>
    <message>
        <source>Select an entry to see its WAL record and revision.</source>
        <translation>选择一个条目，查看它的 WAL 记录和修订版本。</translation>
    </message>
    <message>
        <source>Clear selection (Escape)</source>
        <translation>取消选择（Esc）</translation>
    </message>
</context>
<context>
    <name>ShareButton</name>
    <message>
        <source>Share…</source>
        <translation>共享…</translation>
    </message>
    <message>
        <source>Sharing: check the network</source>
        <translation>共享中：请检查网络</translation>
    </message>
    <message>
        <source>Sharing (%1)</source>
        <translation>共享中（%1）</translation>
    </message>
    <message>
        <source>Show the QR code, or stop sharing</source>
        <translation>显示二维码，或停止共享</translation>
    </message>
    <message>
        <source>Let students follow and vote on their phones</source>
        <translation>让学生用手机跟随课程并投票</translation>
    </message>
</context>
<context>
    <name>SharingDialogs</name>
    <message>
        <source>Share with the class</source>
        <translation>与全班共享</translation>
    </message>
    <message>
        <source>Students follow your lessons and vote in their phones’ browsers. They see a lesson’s cluster, including any keys that you write to it, but cannot control it.</source>
        <translation>学生可以在手机浏览器里跟随课程并投票。他们能看到课程的集群（包括你写入的键），但不能操作它。</translation>
    </message>
    <message>
        <source>Start sharing</source>
        <translation>开始共享</translation>
    </message>
    <message>
        <source>Choose the network that the phones are on:</source>
        <translation>请选择手机所在的网络：</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>This computer no longer has that address. Reconnect to the network, or stop sharing and start again.</source>
        <translation>这台电脑已不再使用该地址。请重新连接网络，或停止共享后重新开始。</translation>
    </message>
    <message>
        <source>Nobody has joined yet. Check that the phones are on this network, with mobile data off, and that your firewall allows this port. Campus Wi-Fi often blocks traffic between devices; if so, use your own router, or Count hands.</source>
        <translation>还没有人加入。请确认手机连的是同一个网络并已关闭移动数据，且防火墙放行了这个端口。校园 Wi-Fi 常会隔离设备；遇到这种情况，请使用自己的路由器，或改用“统计举手”。</translation>
    </message>
    <message>
        <source>Stop sharing</source>
        <translation>停止共享</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>Copy link</source>
        <translation>复制链接</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Stop sharing?</source>
        <translation>停止共享？</translation>
    </message>
    <message>
        <source>If you share again, all students have to scan a new QR code, and an open vote starts over.</source>
        <translation>再次共享时，所有学生都需要扫描新的二维码，未结束的投票也会重新开始。</translation>
    </message>
    <message>
        <source>Phones cannot reach the container yet. In the folder that has compose.yaml, create a file named .env with the line below, followed by this computer’s IP address from its Wi-Fi settings, such as 192.168.1.20. Then stop Raftarium and start it again.</source>
        <translation>手机目前无法访问容器。请在 compose.yaml 所在的文件夹中创建名为 .env 的文件，写入下面这一行，并在后面加上本机的 IP 地址（见 Wi-Fi 设置，例如 192.168.1.20），然后停止并重新启动 Raftarium。</translation>
    </message>
</context>
<context>
    <name>SheetFooter</name>
    <message>
        <source>Try it yourself</source>
        <translation>自己动手</translation>
    </message>
    <message>
        <source>Play automatically (Space)</source>
        <translation>自动播放（空格）</translation>
    </message>
    <message>
        <source>Pause at this step (Space)</source>
        <translation>停在这一步（空格）</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>再看一遍</translation>
    </message>
    <message>
        <source>Experiment with a cluster of your own</source>
        <translation>用你自己的集群动手实验</translation>
    </message>
    <message>
        <source>← Back</source>
        <translation>← 上一步</translation>
    </message>
    <message>
        <source>Next lesson →</source>
        <translation>下一课 →</translation>
    </message>
</context>
<context>
    <name>SheetHeader</name>
    <message>
        <source>Leave ✕</source>
        <translation>离开 ✕</translation>
    </message>
    <message>
        <source>Return to your own cluster</source>
        <translation>回到你自己的集群。</translation>
    </message>
    <message>
        <source>Export handout…</source>
        <translation>导出课堂讲义…</translation>
    </message>
    <message>
        <source>Export a web page, screenshots, the answers and the recording</source>
        <translation>导出网页、截图、答案和录像</translation>
    </message>
</context>
<context>
    <name>ShellBox</name>
    <message>
        <source>Open terminal</source>
        <translation>打开终端</translation>
    </message>
    <message>
        <source>Copy command</source>
        <translation>复制命令</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>输出</translation>
    </message>
    <message>
        <source>Node output</source>
        <translation>节点输出</translation>
    </message>
    <message>
        <source>Copy the command that connects a shell to this node</source>
        <translation>复制让 shell 连接这个节点的命令</translation>
    </message>
    <message>
        <source>Show this node’s output since it was last started</source>
        <translation>显示这个节点启动以来的输出</translation>
    </message>
    <message>
        <source>Output since the node was last started</source>
        <translation>上次启动以来的输出</translation>
    </message>
    <message>
        <source>No output since the node was last started.</source>
        <translation>上次启动以来没有输出。</translation>
    </message>
    <message>
        <source>No terminal can be opened here, so this button copies the shell command instead</source>
        <translation>这里无法打开终端，所以此按钮改为复制 shell 命令</translation>
    </message>
    <message>
        <source>The shell gets these settings</source>
        <translation>shell 会使用这些设置</translation>
    </message>
</context>
<context>
    <name>Size</name>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n&#xa0;字节</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Snapshot</name>
    <message>
        <source>cannot write {0}: {1}</source>
        <translation>无法写入 {0}：{1}</translation>
    </message>
    <message>
        <source>The snapshot received from the node was incomplete. Try again.</source>
        <translation>节点发来的快照不完整。请重试。</translation>
    </message>
</context>
<context>
    <name>SnapshotDialog</name>
    <message>
        <source>Save a snapshot</source>
        <translation>保存快照</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Saving: %1%</source>
        <translation>正在保存：%1%</translation>
    </message>
    <message>
        <source>Snapshot saved (%1).</source>
        <translation>快照已保存（%1）。</translation>
    </message>
    <message>
        <source>Saves one node’s keys, history, leases and users to a file. You can restore the snapshot to a new Raftarium or etcd cluster.</source>
        <translation>把一个节点的键连同历史、租约和用户保存到文件。可以用它恢复出新的 Raftarium 或 etcd 集群。</translation>
    </message>
    <message>
        <source>Replace the file</source>
        <translation>替换文件</translation>
    </message>
</context>
<context>
    <name>SpaceTime</name>
    <message>
        <source>Fit</source>
        <translation>适应</translation>
    </message>
    <message>
        <source>End comparison</source>
        <translation>结束比较</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>OK, revision %1</source>
        <translation>OK，修订版本&#xa0;%1</translation>
    </message>
    <message>
        <source>fsync %1</source>
        <translation>fsync %1</translation>
    </message>
    <message>
        <source>commit %1</source>
        <translation>提交 %1</translation>
    </message>
    <message>
        <source>completed</source>
        <translation>已应答</translation>
    </message>
    <message>
        <source>event at revision %1</source>
        <translation>修订版本&#xa0;%1 的事件</translation>
    </message>
    <message>
        <source>%1 of heartbeats hidden</source>
        <translation>已折叠心跳：%1</translation>
    </message>
    <message>
        <source>requests votes</source>
        <translation>请求投票</translation>
    </message>
    <message>
        <source>leader, term %1</source>
        <translation>领导者，任期 %1</translation>
    </message>
    <message>
        <source>stops</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Zoom to fit the selected write or the latest activity (scroll to zoom, drag to pan)</source>
        <translation>缩放到所选的写入或最近的活动（滚轮缩放，拖动平移）</translation>
    </message>
    <message>
        <source>Pin this diagram to compare it with the next item you select</source>
        <translation>固定这幅图，以便与接下来选择的内容比较</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>responds</source>
        <translation>有响应</translation>
    </message>
    <message>
        <source>%1 without elections</source>
        <translation>%1 内没有选举</translation>
    </message>
    <message>
        <source>This cluster is polled, so messages and requests are not visible.</source>
        <translation>此集群的状态来自轮询，因此看不到消息和请求。</translation>
    </message>
    <message>
        <source>etcd does not report requests or watchers.</source>
        <translation>etcd 不报告客户端请求和监听者。</translation>
    </message>
    <message numerus="yes">
        <source>Space-time diagram with %n messages. Time runs to the right, and each node has its own line.</source>
        <translation>
            <numerusform>时空图，共 %n 条消息。时间从左向右，每个节点各占一条线。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 without messages</source>
        <translation>%1 内没有消息</translation>
    </message>
</context>
<context>
    <name>SpeedDial</name>
    <message>
        <source>Cluster speed</source>
        <translation>集群速度</translation>
    </message>
    <message>
        <source>Playback speed</source>
        <translation>播放速度</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>Auto</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>Slow down after each of your actions, and during the election that it causes</source>
        <translation>在你的每次操作之后，以及它引发的选举期间放慢速度</translation>
    </message>
</context>
<context>
    <name>Stage</name>
    <message>
        <source>Watch in slow motion</source>
        <translation>慢动作观看</translation>
    </message>
    <message>
        <source>Messages are too fast to see at this pace. Replay them slowly while the cluster keeps running.</source>
        <translation>当前节奏下消息快得看不清。可以慢速回放，集群照常运行。</translation>
    </message>
    <message>
        <source>Polled: messages are not visible</source>
        <translation>轮询模式：看不到消息</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>Remove all clients</source>
        <translation>移除所有客户端</translation>
    </message>
    <message>
        <source>Click a node, a link or a message to act on it.</source>
        <translation>点击节点、链路或消息即可操作。</translation>
    </message>
</context>
<context>
    <name>StageCard</name>
    <message>
        <source>%1 %2 → %3</source>
        <translation>%1 %2 → %3</translation>
    </message>
    <message>
        <source>Held · %1</source>
        <translation>已暂扣 · %1</translation>
    </message>
    <message>
        <source>On disk: %1</source>
        <translation>已落盘：%1</translation>
    </message>
    <message>
        <source>Entry %1 of term %2</source>
        <translation>任期&#xa0;%2 的条目&#xa0;%1</translation>
    </message>
    <message>
        <source>Missing on: %1</source>
        <translation>缺少它的节点：%1</translation>
    </message>
    <message>
        <source>Known to be committed on: %1</source>
        <translation>已得知提交：%1</translation>
    </message>
    <message>
        <source>Entry %1: %2</source>
        <translation>条目 %1：%2</translation>
    </message>
    <message>
        <source>Entries %1 to %2, including %3</source>
        <translation>条目 %1 至 %2，包括 %3</translation>
    </message>
    <message>
        <source>Term %1</source>
        <translation>任期&#xa0;%1</translation>
    </message>
    <message>
        <source>Follows entry %1 of term %2</source>
        <translation>接在任期&#xa0;%2 的条目 %1 之后</translation>
    </message>
    <message>
        <source>Log ends at entry %1 of term %2</source>
        <translation>日志止于任期&#xa0;%2 的条目 %1</translation>
    </message>
    <message>
        <source>Log matches up to entry %1</source>
        <translation>截至条目 %1，日志一致</translation>
    </message>
    <message>
        <source>No match at entry %1; may match up to %2</source>
        <translation>条目 %1 不匹配，最多匹配到条目 %2</translation>
    </message>
    <message>
        <source>Commit index %1</source>
        <translation>提交索引 %1</translation>
    </message>
    <message>
        <source>%1 accepted it</source>
        <translation>%1 已接受</translation>
    </message>
    <message>
        <source>If it arrived now: accepted</source>
        <translation>若现在到达：接受</translation>
    </message>
    <message>
        <source>%1 rejected it</source>
        <translation>%1 已拒绝</translation>
    </message>
    <message>
        <source>If it arrived now: rejected</source>
        <translation>若现在到达：拒绝</translation>
    </message>
    <message>
        <source>%1 ignored it</source>
        <translation>%1 已忽略</translation>
    </message>
    <message>
        <source>If it arrived now: ignored</source>
        <translation>若现在到达：忽略</translation>
    </message>
    <message>
        <source>Cannot arrive: %1 is down</source>
        <translation>无法到达：%1 已宕机</translation>
    </message>
    <message>
        <source>Can still be lost: %1 could win without it</source>
        <translation>仍可能丢失：%1 没有它也可能当选</translation>
    </message>
    <message>
        <source>It has not been sent yet.</source>
        <translation>这条消息还没有发出。</translation>
    </message>
    <message>
        <source>%1 retried</source>
        <translation>%1 已重试</translation>
    </message>
    <message>
        <source>If it arrived now: %1 retries</source>
        <translation>若现在到达：%1 会重试</translation>
    </message>
    <message>
        <source>%1 counted it</source>
        <translation>%1 已计入</translation>
    </message>
    <message>
        <source>If it arrived now: counted</source>
        <translation>若现在到达：计入</translation>
    </message>
    <message>
        <source>%1 is frozen, so it reads this only after it resumes.</source>
        <translation>%1 已冻结，解冻后才会读到这条消息。</translation>
    </message>
    <message>
        <source>The nodes no longer report entries this old</source>
        <translation>节点已不再报告这么早的条目</translation>
    </message>
    <message>
        <source>Click the stack again for its next message.</source>
        <translation>再次点击这叠消息，可选中下一条。</translation>
    </message>
    <message>
        <source>Every node that could win has it</source>
        <translation>所有可能当选的节点都有它</translation>
    </message>
    <message>
        <source>Request: %1</source>
        <translation>请求：%1</translation>
    </message>
    <message>
        <source>%1 requests, including %2</source>
        <translation>%1 个请求，包括 %2</translation>
    </message>
    <message>
        <source>Last included entry %1 of term %2</source>
        <translation>包含到任期 %2 的条目 %1 为止</translation>
    </message>
    <message>
        <source>Read index %1</source>
        <translation>读索引 %1</translation>
    </message>
    <message>
        <source>%1 stepped down</source>
        <translation>%1 退为跟随者</translation>
    </message>
    <message>
        <source>If it arrived now: %1 steps down</source>
        <translation>若现在到达：%1 退为跟随者</translation>
    </message>
    <message>
        <source>%1 responded with its commit index</source>
        <translation>%1 回复了自己的提交索引</translation>
    </message>
    <message>
        <source>If it arrived now: %1 responds with its commit index</source>
        <translation>若现在到达：%1 回复自己的提交索引</translation>
    </message>
    <message>
        <source>%1 forwarded it</source>
        <translation>%1 转发了它</translation>
    </message>
    <message>
        <source>If it arrived now: %1 forwards it</source>
        <translation>若现在到达：%1 转发它</translation>
    </message>
    <message>
        <source>%1 postponed it</source>
        <translation>%1 推迟了处理</translation>
    </message>
    <message>
        <source>If it arrived now: %1 postpones it</source>
        <translation>若现在到达：%1 推迟处理</translation>
    </message>
    <message>
        <source>The leader responds with a read index once a majority confirms it</source>
        <translation>多数派确认领导者之后，它会回复读索引</translation>
    </message>
    <message>
        <source>Duplicate is off, because a copy would be applied again</source>
        <translation>不能重复：副本会被再应用一次</translation>
    </message>
    <message>
        <source>No match at entry %1; hint: entry %2 of term %3</source>
        <translation>条目 %1 不匹配；提示：条目 %2，任期 %3</translation>
    </message>
    <message>
        <source>No match at entry %1 or before it</source>
        <translation>条目 %1 及之前的条目都不匹配</translation>
    </message>
    <message>
        <source>Confirms the leader for reads that began before this round</source>
        <translation>为本轮之前开始的读取确认领导者</translation>
    </message>
</context>
<context>
    <name>StageCommands</name>
    <message>
        <source>There is no leader now.</source>
        <translation>现在没有领导者。</translation>
    </message>
    <message>
        <source>This connection is read-only. You can allow writes from the menu.</source>
        <translation>此连接是只读的。可以在菜单中允许写入。</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Send %1 to the leader</source>
        <translation>把 %1 发给领导者</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Read %1. To choose the node, use its menu.</source>
        <translation>读取 %1。要指定节点，请使用节点的菜单。</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Watch %1. To choose the node, use its menu.</source>
        <translation>监听 %1。要指定节点，请使用节点的菜单。</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>加锁</translation>
    </message>
    <message>
        <source>One client holds a lock by renewing a lease, while a second client waits for it</source>
        <translation>一个客户端通过续租持有锁，另一个客户端等待这把锁</translation>
    </message>
    <message>
        <source>Clear all clients</source>
        <translation>移除所有客户端</translation>
    </message>
    <message>
        <source>Kill the selected node</source>
        <translation>杀死所选节点</translation>
    </message>
    <message>
        <source>Select a node first.</source>
        <translation>请先选择一个节点。</translation>
    </message>
    <message>
        <source>Kill leader</source>
        <translation>杀死领导者</translation>
    </message>
    <message>
        <source>Command: %1</source>
        <translation>命令：%1</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Drag a line between nodes</source>
        <translation>在节点之间拖出一条线</translation>
    </message>
    <message>
        <source>Draw a partition</source>
        <translation>划出网络分区</translation>
    </message>
    <message>
        <source>Isolate the leader</source>
        <translation>隔离领导者</translation>
    </message>
    <message>
        <source>Isolate a follower</source>
        <translation>隔离一个跟随者</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>修复所有链路</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部修复</translation>
    </message>
    <message>
        <source>Remove all network and disk faults, and bring back every node</source>
        <translation>清除所有网络和磁盘故障，并让所有节点恢复运行</translation>
    </message>
    <message>
        <source>Remove all network and disk faults</source>
        <translation>清除所有网络和磁盘故障</translation>
    </message>
</context>
<context>
    <name>StageLabel</name>
    <message>
        <source>Replay of step %1</source>
        <translation>重放第 %1 步</translation>
    </message>
    <message>
        <source>A copy of the lesson’s cluster</source>
        <translation>本课集群的副本</translation>
    </message>
</context>
<context>
    <name>StageLink</name>
    <message>
        <source>%1 cut</source>
        <translation>%1 已切断</translation>
    </message>
    <message>
        <source>%1 holding messages</source>
        <translation>%1 暂扣消息中</translation>
    </message>
    <message>
        <source>%1 dropping %2%</source>
        <translation>%1 丢弃 %2%</translation>
    </message>
    <message>
        <source>%1 delayed by %2</source>
        <translation>%1 延迟 %2</translation>
    </message>
    <message>
        <source>%1 healthy</source>
        <translation>%1 正常</translation>
    </message>
</context>
<context>
    <name>StageMenus</name>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>修复</translation>
    </message>
</context>
<context>
    <name>StageModel</name>
    <message>
        <source>Starting</source>
        <translation>正在启动</translation>
    </message>
    <message>
        <source>%1 · timeout %2</source>
        <translation>%1 · 超时时间 %2</translation>
    </message>
    <message>
        <source>%1 · failing disk</source>
        <translation>%1 · 磁盘故障</translation>
    </message>
    <message>
        <source>%1 · slow disk</source>
        <translation>%1 · 磁盘缓慢</translation>
    </message>
    <message>
        <source>%1 · store full</source>
        <translation>%1 · 存储已满</translation>
    </message>
    <message>
        <source>Store full</source>
        <translation>存储已满</translation>
    </message>
    <message>
        <source>log not visible from here</source>
        <translation>从这里看不到日志</translation>
    </message>
    <message>
        <source>del %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>no vote for %1</source>
        <translation>未投给 %1</translation>
    </message>
    <message>
        <source>Leader · no telemetry</source>
        <translation>领导者 · 无遥测</translation>
    </message>
    <message>
        <source>No telemetry</source>
        <translation>无遥测</translation>
    </message>
    <message>
        <source>%1 · store corrupt</source>
        <translation>%1 · 存储已损坏</translation>
    </message>
    <message>
        <source>Store corrupt</source>
        <translation>存储已损坏</translation>
    </message>
    <message>
        <source>%1 · disk frozen</source>
        <translation>%1 · 磁盘卡住</translation>
    </message>
    <message>
        <source>%1 · receiving snapshot</source>
        <translation>%1 · 正在接收快照</translation>
    </message>
    <message>
        <source>%1 · non-voting</source>
        <translation>%1 · 无投票权</translation>
    </message>
    <message>
        <source>✓ voted for %1</source>
        <translation>✓ 投给 %1</translation>
    </message>
    <message>
        <source>%1 · stalled</source>
        <translation>%1 · 已暂停</translation>
    </message>
    <message>
        <source>%1 · backend stalled</source>
        <translation>%1 · 后端卡住</translation>
    </message>
    <message>
        <source>%1 · catch-up stalled</source>
        <translation>%1 · 追赶卡住</translation>
    </message>
    <message>
        <source>%1 · compaction stalled</source>
        <translation>%1 · 压缩卡住</translation>
    </message>
    <message>
        <source>Stalled</source>
        <translation>已停滞</translation>
    </message>
    <message>
        <source>Failing disk</source>
        <translation>磁盘故障</translation>
    </message>
    <message>
        <source>Disk frozen</source>
        <translation>磁盘卡住</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>磁盘很慢</translation>
    </message>
    <message>
        <source>Role unknown</source>
        <translation>角色未知</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>无领导者</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>Leader · unreachable</source>
        <translation>领导者 · 无法连接</translation>
    </message>
    <message>
        <source>Polled: messages are not visible</source>
        <translation>轮询模式：看不到消息</translation>
    </message>
    <message>
        <source>No power</source>
        <translation>已断电</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>✓ voted for %1, not counted</source>
        <translation>✓ 投给 %1，未计入</translation>
    </message>
    <message>
        <source>Removed, but unaware</source>
        <translation>已被移除，尚不知情</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>voted %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>no vote</source>
        <translation>未投</translation>
    </message>
</context>
<context>
    <name>StageNotes</name>
    <message>
        <source>Partition: %1</source>
        <translation>网络分区：%1</translation>
    </message>
    <message>
        <source>Drag the line away to heal</source>
        <translation>拖开即可修复</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>%1（来自 %2）</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>分区</translation>
    </message>
</context>
<context>
    <name>StagePointer</name>
    <message>
        <source>All nodes are on the same side of that line. Draw the line between nodes.</source>
        <translation>所有节点都在线的同一侧。请把线画在节点之间。</translation>
    </message>
</context>
<context>
    <name>StaleNotice</name>
    <message>
        <source>No leader has a quorum, so the keys may be stale.</source>
        <translation>没有得到多数派支持的领导者，这些键可能已过时。</translation>
    </message>
</context>
<context>
    <name>StateCaption</name>
    <message>
        <source>several links are blocked</source>
        <translation>多条链路不通</translation>
    </message>
    <message>
        <source>All voters are connected, but they have no leader yet.</source>
        <translation>所有投票成员都连通，但还没有选出领导者。</translation>
    </message>
    <message>
        <source>{0} cannot reach {1}</source>
        <translation>{0} 无法联系 {1}</translation>
    </message>
    <message>
        <source>{0} cannot send to {1}</source>
        <translation>{0} 发不到 {1}</translation>
    </message>
    <message>
        <source>{0}’s messages to {1} are held</source>
        <translation>{0} 发给 {1} 的消息被暂扣</translation>
    </message>
    <message>
        <source>{0} sides cannot reach each other</source>
        <translation>{0} 个分区互不相通</translation>
    </message>
    <message>
        <source>{0} is down</source>
        <translation>{0} 已宕机</translation>
    </message>
    <message>
        <source>{0} are down</source>
        <translation>{0} 已宕机</translation>
    </message>
    <message>
        <source>{0} is starting</source>
        <translation>{0} 正在启动</translation>
    </message>
    <message>
        <source>{0} are starting</source>
        <translation>{0} 正在启动</translation>
    </message>
    <message>
        <source>{0} has a frozen disk</source>
        <translation>{0} 的磁盘卡住了</translation>
    </message>
    <message>
        <source>{0} have frozen disks</source>
        <translation>{0} 的磁盘卡住了</translation>
    </message>
    <message>
        <source>{0} has a slow disk</source>
        <translation>{0} 的磁盘很慢</translation>
    </message>
    <message>
        <source>{0} have slow disks</source>
        <translation>{0} 的磁盘很慢</translation>
    </message>
    <message>
        <source>{0}, {1}</source>
        <translation>{0}，{1}</translation>
    </message>
    <message>
        <source>{0}, and {1}</source>
        <translation>{0}，而且 {1}</translation>
    </message>
    <message>
        <source>{0} leads term {1} with a majority, although {2}.</source>
        <translation>虽然 {2}，但任期&#xa0;{1} 的领导者 {0} 仍有多数派。</translation>
    </message>
    <message>
        <source>{0} is the leader in term {1}.</source>
        <translation>{0} 是任期 {1} 的领导者。</translation>
    </message>
    <message>
        <source>{0} is the leader in term {1} and the only voter.</source>
        <translation>{0} 是任期 {1} 的领导者，也是唯一的投票成员。</translation>
    </message>
    <message>
        <source>{0} is the leader in term {1}, with {2} of {2} voters up (quorum: {3}).</source>
        <translation>{0} 是任期 {1} 的领导者，{2} 个投票成员中有 {2} 个在线（多数派：{3}）。</translation>
    </message>
    <message>
        <source>{0} form a majority, but have no working leader: {1}.</source>
        <translation>{0} 构成多数派，但没有可用的领导者：{1}。</translation>
    </message>
    <message>
        <source>No majority is available: {0}.</source>
        <translation>凑不齐多数派：{0}。</translation>
    </message>
    <message>
        <source>No side has a majority: {0}.</source>
        <translation>没有哪一方能凑齐多数派：{0}。</translation>
    </message>
    <message>
        <source>{0} still acts as leader, but cannot commit.</source>
        <translation>{0} 仍以领导者自居，但无法提交。</translation>
    </message>
    <message>
        <source>Puts are rejected because {0} raised a NOSPACE alarm.</source>
        <translation>{0} 触发了 NOSPACE 告警，写入会被拒绝。</translation>
    </message>
    <message>
        <source>Writes are rejected because of a CORRUPT alarm for {0}.</source>
        <translation>{0} 有 CORRUPT 告警，写入会被拒绝。</translation>
    </message>
    <message>
        <source>No leader is known.</source>
        <translation>还不知道谁是领导者。</translation>
    </message>
    <message>
        <source>The power is off, so all nodes are down.</source>
        <translation>已断电，所有节点都已宕机。</translation>
    </message>
    <message>
        <source>{0} holds the lock, but {1} still acts as its holder.</source>
        <translation>锁归 {0} 所有，但 {1} 仍以为自己持有锁。</translation>
    </message>
    <message>
        <source>The joint configuration needs majorities of both ({0}) and ({1}).</source>
        <translation>联合配置需要同时得到（{0}）和（{1}）的多数派。</translation>
    </message>
    <message>
        <source>{0} {1}</source>
        <translation>{0}{1}</translation>
    </message>
    <message>
        <source>{0} is frozen</source>
        <translation>{0} 已冻结</translation>
    </message>
    <message>
        <source>{0} are frozen</source>
        <translation>{0} 已冻结</translation>
    </message>
    <message>
        <source>A majority can still communicate, but there is no working leader: {0}.</source>
        <translation>多数派之间仍能通信，但没有可用的领导者：{0}。</translation>
    </message>
    <message>
        <source>{0} cannot commit, but its heartbeats prevent an election.</source>
        <translation>{0} 无法提交，但它的心跳让其他节点不会发起选举。</translation>
    </message>
</context>
<context>
    <name>StateScreen</name>
    <message>
        <source>Opening %1</source>
        <translation>正在打开 %1</translation>
    </message>
    <message>
        <source>No cluster is open</source>
        <translation>没有打开集群</translation>
    </message>
    <message>
        <source>The cluster could not be opened</source>
        <translation>无法打开集群</translation>
    </message>
    <message>
        <source>Opening failed</source>
        <translation>打开失败</translation>
    </message>
    <message>
        <source>The cluster has stopped</source>
        <translation>集群已停止</translation>
    </message>
    <message>
        <source>The window or program that was running this cluster has stopped it, or has exited. Reopen the cluster to continue with its data.</source>
        <translation>运行这个集群的窗口或程序已经退出，或者停止了集群。重新打开集群，即可继续使用它的数据。</translation>
    </message>
</context>
<context>
    <name>StatusPill</name>
    <message>
        <source>Offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>回放</translation>
    </message>
    <message>
        <source>Past</source>
        <translation>过去</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>%1 of %2 up</source>
        <translation>%1/%2 运行中</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>term</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>files on disk</source>
        <translation>磁盘文件</translation>
    </message>
    <message>
        <source>%1 of %2 reachable</source>
        <translation>%1/%2 可连接</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>No quorum</source>
        <translation>没有多数派</translation>
    </message>
    <message>
        <source>Quorum unknown</source>
        <translation>多数派状态未知</translation>
    </message>
    <message>
        <source>members unknown</source>
        <translation>成员未知</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
</context>
<context>
    <name>StatusValue</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>StepButtons</name>
    <message>
        <source>← Back</source>
        <translation>← 上一步</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>上一步</translation>
    </message>
    <message>
        <source>Reveal</source>
        <translation>揭晓</translation>
    </message>
    <message>
        <source>Next →</source>
        <translation>下一步 →</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>↻ Replay slowly</source>
        <translation>↻ 慢放</translation>
    </message>
    <message>
        <source>Replay slowly</source>
        <translation>慢放</translation>
    </message>
    <message>
        <source>→ or Page Down (works with clickers)</source>
        <translation>→ 或 Page ↓，翻页笔也可以用</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>已排队</translation>
    </message>
    <message>
        <source>Find out</source>
        <translation>验证一下</translation>
    </message>
    <message>
        <source>Do it →</source>
        <translation>开始 →</translation>
    </message>
</context>
<context>
    <name>StoragePanel</name>
    <message>
        <source>A recording contains alarms, revisions and compactions, but no file sizes.</source>
        <translation>录像中没有文件大小。它记录了告警、修订版本和压缩。</translation>
    </message>
    <message>
        <source>%1 does not report its storage usage.</source>
        <translation>%1 不报告存储用量。</translation>
    </message>
    <message>
        <source>No nodes yet</source>
        <translation>还没有节点</translation>
    </message>
    <message>
        <source>Open a cluster to see its storage usage.</source>
        <translation>打开一个集群，查看其存储用量。</translation>
    </message>
    <message>
        <source>Sizes show current values. Alarms and revisions are shown as of the playhead position.</source>
        <translation>大小为当前值；告警和修订版本为播放头所在时刻的值。</translation>
    </message>
    <message>
        <source>%1 cannot be reached from here, so its storage usage is unknown.</source>
        <translation>从本机连不上 %1，因此它的存储用量未知。</translation>
    </message>
    <message>
        <source>Counting old versions… %1%</source>
        <translation>正在统计旧版本… %1%</translation>
    </message>
    <message>
        <source>Usage by prefix and key ↗</source>
        <translation>按前缀和键查看用量 ↗</translation>
    </message>
</context>
<context>
    <name>StoreBar</name>
    <message>
        <source>size on disk</source>
        <translation>磁盘占用</translation>
    </message>
    <message>
        <source>size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>in use</source>
        <translation>使用中</translation>
    </message>
    <message>
        <source>In use: %1 of %2</source>
        <translation>使用中：%1，共&#xa0;%2</translation>
    </message>
    <message>
        <source>quota: %1</source>
        <translation>配额：%1</translation>
    </message>
    <message>
        <source>quota: %1 (under 5% used)</source>
        <translation>配额：%1（用量不到 5%）</translation>
    </message>
    <message>
        <source>latest: %1</source>
        <translation>最新：%1</translation>
    </message>
    <message>
        <source>old: %1</source>
        <translation>旧版本：%1</translation>
    </message>
    <message>
        <source>other: %1</source>
        <translation>其他：%1</translation>
    </message>
    <message>
        <source>free: %1</source>
        <translation>空闲：%1</translation>
    </message>
    <message>
        <source>Almost all of the space is used by the latest versions of keys. Delete unneeded keys and then compact, or restart the nodes with a larger quota.</source>
        <translation>空间几乎都被键的最新版本占用。请删除不需要的键后再压缩，或者调大配额并重启节点。</translation>
    </message>
    <message>
        <source>The store is full or nearly full. A write that exceeds the quota will be rejected.</source>
        <translation>存储已满或快要满了：超出配额的写入会被拒绝。</translation>
    </message>
    <message>
        <source>%1 is not responding. Storage usage is available only for running nodes.</source>
        <translation>%1 没有响应。只有在它运行时才能读取存储用量。</translation>
    </message>
    <message>
        <source>These sizes come from Status.</source>
        <translation>这些大小来自 Status。</translation>
    </message>
    <message>
        <source>These sizes come from Status, which has no quota before etcd 3.6.</source>
        <translation>这些大小来自 Status；etcd 3.6 之前它不提供配额。</translation>
    </message>
</context>
<context>
    <name>StorePane</name>
    <message>
        <source>Overview</source>
        <translation>概览</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>Copy report</source>
        <translation>复制报告</translation>
    </message>
    <message>
        <source>The report was copied.</source>
        <translation>报告已复制。</translation>
    </message>
</context>
<context>
    <name>StoreView</name>
    <message>
        <source>Transaction succeeded</source>
        <translation>事务成功</translation>
    </message>
    <message>
        <source>Compare failed</source>
        <translation>比较失败</translation>
    </message>
    <message>
        <source>%1 · TTL %2 s</source>
        <translation>%1 · TTL %2 秒</translation>
    </message>
    <message>
        <source>only the leader counts down</source>
        <translation>只有领导者负责倒计时</translation>
    </message>
    <message>
        <source>renewed by a keepalive</source>
        <translation>已通过 keepalive 续约</translation>
    </message>
    <message>
        <source>restarted by the new leader</source>
        <translation>新领导者重新开始计时</translation>
    </message>
    <message>
        <source>keys: %1</source>
        <translation>键：%1</translation>
    </message>
    <message>
        <source>no keys attached</source>
        <translation>没有绑定任何键</translation>
    </message>
    <message>
        <source>keys not recorded</source>
        <translation>绑定的键未记录</translation>
    </message>
    <message>
        <source>Lease expired</source>
        <translation>租约已过期</translation>
    </message>
    <message>
        <source>Lease revoked</source>
        <translation>租约已撤销</translation>
    </message>
    <message>
        <source>other leases: %1</source>
        <translation>其他租约：%1 个</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 失败</translation>
    </message>
    <message>
        <source>%1 deleted</source>
        <translation>%1 已删除</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已清除</translation>
    </message>
    <message>
        <source>tombstone</source>
        <translation>墓碑</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>保留</translation>
    </message>
    <message>
        <source>sub-revision %1</source>
        <translation>子版本 %1</translation>
    </message>
    <message>
        <source>Revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>Show more of revisions %1</source>
        <translation>展开修订版本 %1</translation>
    </message>
    <message>
        <source>Revision 1 is the empty store</source>
        <translation>修订版本 1 是空存储</translation>
    </message>
    <message>
        <source>compacted at %1</source>
        <translation>已压缩到 %1</translation>
    </message>
    <message>
        <source>compacting at %1</source>
        <translation>正在压缩到 %1</translation>
    </message>
    <message>
        <source>current</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>one transaction</source>
        <translation>同一个事务</translation>
    </message>
    <message>
        <source>generation %1</source>
        <translation>第 %1 代</translation>
    </message>
    <message>
        <source>one generation</source>
        <translation>同一代</translation>
    </message>
    <message>
        <source>Show or hide these keys</source>
        <translation>显示或隐藏这些键</translation>
    </message>
    <message>
        <source>The store is empty. Put a key to create revision 2.</source>
        <translation>存储是空的。写入一个键就会产生修订版本 2。</translation>
    </message>
    <message>
        <source>The store has no keys.</source>
        <translation>存储中没有键。</translation>
    </message>
    <message>
        <source>This node’s changes were not recorded.</source>
        <translation>此节点的变更未被记录。</translation>
    </message>
    <message>
        <source>%1 · %2 keys in all</source>
        <translation>%1 · 共 %2 个键</translation>
    </message>
    <message>
        <source>%1 · more keys</source>
        <translation>%1 · 更多键</translation>
    </message>
    <message>
        <source>other keys: %1</source>
        <translation>其他键：%1 个</translation>
    </message>
    <message>
        <source>other keys: count not recorded</source>
        <translation>其他键：数量未记录</translation>
    </message>
    <message>
        <source>Backend</source>
        <translation>后端</translation>
    </message>
    <message>
        <source>Key index</source>
        <translation>键索引</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>未记录</translation>
    </message>
    <message>
        <source>NOSPACE alarm: writes are rejected</source>
        <translation>NOSPACE 告警：写入被拒绝</translation>
    </message>
    <message>
        <source>NOSPACE alarm</source>
        <translation>NOSPACE 告警</translation>
    </message>
    <message>
        <source>Database file: %1</source>
        <translation>数据库文件：%1</translation>
    </message>
    <message>
        <source>Database file: size not recorded</source>
        <translation>数据库文件：大小未记录</translation>
    </message>
    <message>
        <source>newest at or below %1</source>
        <translation>不晚于 %1 的最新一条</translation>
    </message>
    <message>
        <source>in memory · key → revisions</source>
        <translation>内存中 · 键 → 修订版本</translation>
    </message>
    <message>
        <source>in memory</source>
        <translation>内存中</translation>
    </message>
    <message>
        <source>on disk · revision → key and value</source>
        <translation>磁盘上 · 修订版本 → 键和值</translation>
    </message>
    <message>
        <source>released: %1</source>
        <translation>已释放：%1</translation>
    </message>
    <message>
        <source>in use: %1</source>
        <translation>使用中：%1</translation>
    </message>
    <message>
        <source>quota: %1</source>
        <translation>配额：%1</translation>
    </message>
    <message>
        <source>free pages: %1</source>
        <translation>空闲页：%1</translation>
    </message>
    <message>
        <source>Compaction frees pages inside the file. Defragmentation shrinks the file. Like the quota, these sizes leave out up to ten pages of overhead.</source>
        <translation>压缩会腾出文件内部的页，整理碎片才会缩小文件。和配额一样，这里的大小不含至多十页的固定开销。</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>fetch row %1</source>
        <translation>读取行 %1</translation>
    </message>
    <message>
        <source>respond</source>
        <translation>返回结果</translation>
    </message>
    <message>
        <source>no %1</source>
        <translation>没有 %1</translation>
    </message>
    <message>
        <source>%1: not recorded</source>
        <translation>%1：未记录</translation>
    </message>
    <message>
        <source>Compaction removed revision %1 of %2</source>
        <translation>压缩删除了 %2 的修订版本 %1</translation>
    </message>
    <message>
        <source>Revision %1 deleted %2</source>
        <translation>修订版本 %1 删除了 %2</translation>
    </message>
    <message>
        <source>Revision %1 wrote %2</source>
        <translation>修订版本 %1 写入了 %2</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>keys found: %1</source>
        <translation>找到 %1 个键</translation>
    </message>
    <message>
        <source>no such key</source>
        <translation>没有这个键</translation>
    </message>
    <message>
        <source>required revision has been compacted</source>
        <translation>请求的修订版本已被压缩</translation>
    </message>
    <message>
        <source>required revision is a future revision</source>
        <translation>请求的修订版本尚不存在</translation>
    </message>
    <message>
        <source>TTL %1 s</source>
        <translation>TTL %1 秒</translation>
    </message>
    <message>
        <source>%1 s left</source>
        <translation>剩余 %1 秒</translation>
    </message>
    <message>
        <source>revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>The store of %1 is at revision %2.</source>
        <translation>%1 的存储处于修订版本 %2。</translation>
    </message>
    <message>
        <source>Revisions before %1 are compacted.</source>
        <translation>%1 之前的修订版本已被压缩。</translation>
    </message>
    <message>
        <source>The response to %1 is: %2.</source>
        <translation>%1 的响应是：%2。</translation>
    </message>
    <message>
        <source>This node has not reported its store.</source>
        <translation>此节点尚未报告它的存储。</translation>
    </message>
    <message>
        <source>Start a node to see its store.</source>
        <translation>启动一个节点即可查看它的存储。</translation>
    </message>
    <message>
        <source>This node is down. This is its last known state.</source>
        <translation>此节点已宕机。这是它最后已知的状态。</translation>
    </message>
    <message>
        <source>nothing changed</source>
        <translation>没有任何改动</translation>
    </message>
    <message>
        <source>%1 key deleted at revision %2</source>
        <translation>修订版本 %2 删除了 %1 个键</translation>
    </message>
    <message>
        <source>%1 keys deleted at revision %2</source>
        <translation>修订版本 %2 删除了 %1 个键</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 不存在</translation>
    </message>
    <message>
        <source>compacting at %1 (stalled)</source>
        <translation>正在压缩到 %1（已暂停）</translation>
    </message>
    <message>
        <source>%1 (in memory only)</source>
        <translation>%1（仅在内存中）</translation>
    </message>
    <message>
        <source>more deleted keys</source>
        <translation>更多已删除的键</translation>
    </message>
    <message>
        <source>%1 · click to go back</source>
        <translation>%1 · 点击返回</translation>
    </message>
    <message>
        <source>Backend (stalled)</source>
        <translation>后端（已暂停）</translation>
    </message>
    <message>
        <source>on disk only up to revision %1</source>
        <translation>仅落盘到修订版本 %1</translation>
    </message>
    <message>
        <source>Keys are not watched on this node. Select %1 to see them.</source>
        <translation>未在此节点上监听键。请选择 %1 查看。</translation>
    </message>
    <message>
        <source>Key changes are not visible, because no watch is open on %1.</source>
        <translation>%1 上没有打开的监听，因此看不到键的变更。</translation>
    </message>
    <message>
        <source>Unreachable. This is the last known state.</source>
        <translation>无法连接。以下是最后已知的状态。</translation>
    </message>
    <message>
        <source>No key changes have been seen on this node.</source>
        <translation>尚未在这个节点上观察到键的变化。</translation>
    </message>
    <message>
        <source>Key changes are not visible. If you may read only a key prefix, reconnect with that prefix.</source>
        <translation>看不到键的变化。如果你只有某个键前缀的读权限，请指定该前缀后重新连接。</translation>
    </message>
    <message>
        <source>Hidden changes to this key: %1. Click to show more.</source>
        <translation>这个键有 %1 次变更被折叠了。点击展开。</translation>
    </message>
    <message>
        <source>rebuilt from these rows at startup</source>
        <translation>启动时由这些行重建</translation>
    </message>
    <message>
        <source>renewed: %1 s → %2 s</source>
        <translation>已续约：%1 秒 → %2 秒</translation>
    </message>
</context>
<context>
    <name>Stores</name>
    <message>
        <source>{0}. {1}</source>
        <translation>{0}。{1}</translation>
    </message>
    <message>
        <source>The data on {0} matches</source>
        <translation>{0} 上的数据一致</translation>
    </message>
    <message>
        <source>The data on {0} differs from the majority</source>
        <translation>{0} 上的数据与多数派不一致</translation>
    </message>
    <message>
        <source>The data differs between {0}, and no majority shows which is right</source>
        <translation>{0} 的数据不一致，且没有多数派能表明哪一份正确</translation>
    </message>
    <message>
        <source>{0} on {1}</source>
        <translation>{0}（{1}）</translation>
    </message>
    <message>
        <source>{0}, but {1}</source>
        <translation>{0}，而另有 {1}</translation>
    </message>
    <message>
        <source>{0}: at revision {1}, the hash is {2}</source>
        <translation>{0}：在修订版本 {1} 处，哈希为 {2}</translation>
    </message>
    <message>
        <source>{0}: at applied index {1}, the revision is {2}</source>
        <translation>{0}：在已应用索引 {1} 处，修订版本为 {2}</translation>
    </message>
    <message>
        <source>a request failed or timed out</source>
        <translation>有请求失败或超时</translation>
    </message>
    <message>
        <source>hashing needs two reachable voters at the same revision and compaction</source>
        <translation>需要两个可达的投票成员，且修订版本和压缩位置都相同</translation>
    </message>
    <message>
        <source>The data on {0} was not compared</source>
        <translation>未比较 {0} 上的数据</translation>
    </message>
    <message>
        <source>hashing needs the root role</source>
        <translation>计算哈希需要 root 角色</translation>
    </message>
    <message>
        <source>a database has more than {0} MiB in use</source>
        <translation>有数据库的已用空间超过 {0} MiB</translation>
    </message>
    <message>
        <source>a remote cluster is hashed only on request</source>
        <translation>远程集群只在你要求时才计算哈希</translation>
    </message>
    <message>
        <source>The values were not compared, because {0}</source>
        <translation>未比较值：{0}</translation>
    </message>
</context>
<context>
    <name>StudentDialogs</name>
    <message>
        <source>Open an exercise file</source>
        <translation>打开练习文件</translation>
    </message>
    <message>
        <source>The exercise could not be run</source>
        <translation>无法运行练习</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Your last attempt was kept</source>
        <translation>上次的练习已保留</translation>
    </message>
    <message>
        <source>The exercise was closed before you saved a submission. You can submit this file: %1</source>
        <translation>练习关闭时你还没有保存作业。你可以提交此文件：%1</translation>
    </message>
    <message>
        <source>Copy path</source>
        <translation>复制路径</translation>
    </message>
</context>
<context>
    <name>SubmissionPanel</name>
    <message>
        <source>Submission</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>← Back to Grades</source>
        <translation>← 返回成绩表</translation>
    </message>
    <message numerus="yes">
        <source>Submission · %1 of %n points</source>
        <translation>
            <numerusform>作业 · 得 %1 分，满分 %n 分</numerusform>
        </translation>
    </message>
    <message>
        <source>Same recorded events as %1</source>
        <translation>录制的事件与 %1 相同</translation>
    </message>
    <message>
        <source>The recording opens at the start of the attempt.</source>
        <translation>录像已定位到练习开始的时刻。</translation>
    </message>
    <message>
        <source>The recording opens just before goal %1 was reached.</source>
        <translation>录像已定位到达成目标 %1 之前。</translation>
    </message>
    <message>
        <source>Go to the start of the attempt</source>
        <translation>跳到练习开始处</translation>
    </message>
    <message>
        <source>Return to the table</source>
        <translation>返回成绩表</translation>
    </message>
</context>
<context>
    <name>TabStrip</name>
    <message numerus="yes">
        <source>%n more ▾</source>
        <translation>
            <numerusform>还有&#xa0;%n&#xa0;个 ▾</numerusform>
        </translation>
    </message>
    <message>
        <source>Show one tab (B)</source>
        <translation>只显示一个标签页（B）</translation>
    </message>
    <message>
        <source>Show two tabs side by side (B)</source>
        <translation>在旁边打开第二个标签页（B）</translation>
    </message>
    <message>
        <source>%1 ▾</source>
        <translation>%1 ▾</translation>
    </message>
</context>
<context>
    <name>Tape</name>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
</context>
<context>
    <name>TapeTexts</name>
    <message>
        <source>term %1 · %2</source>
        <translation>任期&#xa0;%1 · %2</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期&#xa0;%1</translation>
    </message>
</context>
<context>
    <name>TargetDialog</name>
    <message>
        <source>Choose the cluster to write to</source>
        <translation>选择要写入的集群</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>正在连接……</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Local clusters</source>
        <translation>本地集群</translation>
    </message>
    <message>
        <source>Nothing is written until you confirm the preview.</source>
        <translation>确认预览之前不会写入任何内容。</translation>
    </message>
</context>
<context>
    <name>TaskButtons</name>
    <message>
        <source>Show a hint</source>
        <translation>查看提示</translation>
    </message>
    <message>
        <source>Open terminal</source>
        <translation>打开终端</translation>
    </message>
    <message>
        <source>Open a shell in which etcdctl and raftariumctl connect to this cluster</source>
        <translation>打开一个 shell，其中的 etcdctl 和 raftariumctl 会连接到此集群</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>Save submission…</source>
        <translation>保存作业…</translation>
    </message>
    <message>
        <source>Save your submission</source>
        <translation>保存作业</translation>
    </message>
    <message>
        <source>Student: %1</source>
        <translation>学生：%1</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>退出练习</translation>
    </message>
    <message>
        <source>Leave the exercise and return to your cluster</source>
        <translation>退出练习并返回你的集群</translation>
    </message>
    <message>
        <source>Start over with a new cluster?</source>
        <translation>用新集群重新开始？</translation>
    </message>
    <message>
        <source>Leave the exercise?</source>
        <translation>退出练习？</translation>
    </message>
    <message>
        <source>You cannot continue this attempt later, but you can still submit it. It is kept in %1</source>
        <translation>之后无法再继续本次练习，但仍然可以提交。它保存在 %1</translation>
    </message>
    <message>
        <source>Copy the shell command. You can also use Inspect › Console</source>
        <translation>复制 shell 命令。也可以使用“详情 › 控制台”</translation>
    </message>
</context>
<context>
    <name>TaskDetails</name>
    <message>
        <source>Task</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Not allowed</source>
        <translation>不允许的操作</translation>
    </message>
    <message>
        <source>Hint %1 of %2</source>
        <translation>提示 %1（共 %2 条）</translation>
    </message>
    <message>
        <source>Student: %1</source>
        <translation>学生：%1</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>更改…</translation>
    </message>
    <message>
        <source>To use etcdctl, paste this into a shell</source>
        <translation>如需使用 etcdctl，请将此命令粘贴到 shell</translation>
    </message>
    <message>
        <source>Your attempt is kept automatically in %1</source>
        <translation>本次练习会自动保存到 %1</translation>
    </message>
    <message>
        <source>wipe (deleting a node’s data)</source>
        <translation>wipe（清除节点的数据）</translation>
    </message>
    <message>
        <source>restore (from a snapshot file)</source>
        <translation>restore（从快照文件恢复）</translation>
    </message>
    <message>
        <source>force-new (forcing a new cluster)</source>
        <translation>force-new（强制新建集群）</translation>
    </message>
    <message>
        <source>This attempt has a new cluster. If you use a shell, paste the export command below again.</source>
        <translation>本次练习使用新的集群。如果你在用终端，请重新粘贴下方的 export 命令。</translation>
    </message>
    <message>
        <source>counts after goal %1</source>
        <translation>达成目标 %1 后才计分</translation>
    </message>
    <message>
        <source>campaign (also Time out now)</source>
        <translation>campaign（包括“立即超时”）</translation>
    </message>
    <message>
        <source>discard (dropping a message)</source>
        <translation>discard（丢弃消息）</translation>
    </message>
    <message>
        <source>clock (pausing the cluster or changing its speed)</source>
        <translation>clock（暂停集群或改变速度）</translation>
    </message>
</context>
<context>
    <name>TaskPanel</name>
    <message>
        <source>Exercise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Show the task</source>
        <translation>显示任务</translation>
    </message>
    <message>
        <source>Collapse the task panel</source>
        <translation>收起任务面板</translation>
    </message>
    <message numerus="yes">
        <source>Exercise · %1 of %n points</source>
        <translation>
            <numerusform>练习 · 已得 %1 分，满分 %n 分</numerusform>
        </translation>
    </message>
    <message>
        <source>Points</source>
        <translation>得分</translation>
    </message>
    <message>
        <source>The task appears here as soon as your cluster is ready.</source>
        <translation>集群准备好后，任务会显示在这里。</translation>
    </message>
</context>
<context>
    <name>TaskProgress</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>TermCard</name>
    <message>
        <source>F1: glossary</source>
        <translation>F1：术语表</translation>
    </message>
</context>
<context>
    <name>TermHistory</name>
    <message>
        <source>Term history</source>
        <translation>任期历史</translation>
    </message>
    <message>
        <source>Rebuilt from the entries and votes in the WALs. Short terms are widened.</source>
        <translation>根据 WAL 中的条目和投票重建。较短的任期已加宽显示。</translation>
    </message>
</context>
<context>
    <name>TermSegment</name>
    <message>
        <source>leader unknown</source>
        <translation>领导者未知</translation>
    </message>
    <message>
        <source>Leader: %1</source>
        <translation>领导者：%1</translation>
    </message>
    <message>
        <source>Index %1: %2</source>
        <translation>索引 %1：%2</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>an invisible character ({1})</source>
        <translation>一个不可见字符（{1}）</translation>
    </message>
    <message>
        <source>a curly quotation mark ({0})</source>
        <translation>一个弯引号（{0}）</translation>
    </message>
    <message>
        <source>a long dash ({0})</source>
        <translation>一个长破折号（{0}）</translation>
    </message>
    <message>
        <source>a full-width character ({0})</source>
        <translation>一个全角字符（{0}）</translation>
    </message>
    <message>
        <source>a tab</source>
        <translation>一个制表符</translation>
    </message>
    <message>
        <source>a no-break space ({1})</source>
        <translation>一个不换行空格（{1}）</translation>
    </message>
    <message>
        <source>a full-width space ({1})</source>
        <translation>一个全角空格（{1}）</translation>
    </message>
    <message>
        <source>a full-width colon ({0})</source>
        <translation>一个全角冒号（{0}）</translation>
    </message>
    <message>
        <source>a full-width comma ({0})</source>
        <translation>一个全角逗号（{0}）</translation>
    </message>
</context>
<context>
    <name>ThinScrollBar</name>
    <message>
        <source>Scroll bar</source>
        <translation>滚动条</translation>
    </message>
</context>
<context>
    <name>Time</name>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;秒</translation>
    </message>
    <message>
        <source>%1–⁠%2&#xa0;s</source>
        <translation>%1–⁠%2&#xa0;秒</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;毫秒</translation>
    </message>
    <message>
        <source>%1–⁠%2&#xa0;ms</source>
        <translation>%1–⁠%2&#xa0;毫秒</translation>
    </message>
    <message>
        <source>%1 µs</source>
        <translation>%1&#xa0;微秒</translation>
    </message>
    <message>
        <source>%1–⁠%2&#xa0;µs</source>
        <translation>%1–⁠%2&#xa0;微秒</translation>
    </message>
    <message>
        <source>%1–⁠%2</source>
        <translation>%1–⁠%2</translation>
    </message>
</context>
<context>
    <name>TimeCommands</name>
    <message>
        <source>There is nothing earlier.</source>
        <translation>没有更早的内容了。</translation>
    </message>
    <message>
        <source>This is the latest moment.</source>
        <translation>已经是最新的时刻。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Pause or run</source>
        <translation>暂停或继续</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Go back to the previous caption</source>
        <translation>回到上一条字幕</translation>
    </message>
    <message>
        <source>Next caption</source>
        <translation>下一条字幕</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Go to the next caption (→)</source>
        <translation>跳到下一条字幕（→）</translation>
    </message>
    <message>
        <source>Replay slowly</source>
        <translation>慢放</translation>
    </message>
    <message>
        <source>There is nothing to replay yet.</source>
        <translation>还没有可以回放的内容。</translation>
    </message>
    <message>
        <source>Previous event</source>
        <translation>到上一个事件</translation>
    </message>
    <message>
        <source>Previous message</source>
        <translation>上一条消息</translation>
    </message>
    <message>
        <source>Next message</source>
        <translation>下一条消息</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>更慢</translation>
    </message>
    <message>
        <source>This is the lowest speed.</source>
        <translation>已经是最低速度。</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>更快</translation>
    </message>
    <message>
        <source>This is the highest speed.</source>
        <translation>已经是最高速度。</translation>
    </message>
    <message>
        <source>Auto speed</source>
        <translation>自动调速</translation>
    </message>
    <message>
        <source>Go to now</source>
        <translation>回到现在</translation>
    </message>
    <message>
        <source>Return to the present</source>
        <translation>回到现在</translation>
    </message>
    <message>
        <source>live present</source>
        <translation>实时 现在</translation>
    </message>
    <message>
        <source>Add a bookmark</source>
        <translation>添加书签</translation>
    </message>
    <message>
        <source>Advance the cluster to the next caption. With Shift, stop at heartbeats too.</source>
        <translation>让集群前进到下一条字幕。按住 Shift 时，遇到心跳也会停下。</translation>
    </message>
</context>
<context>
    <name>Timeline</name>
    <message>
        <source>By index</source>
        <translation>按索引</translation>
    </message>
    <message>
        <source>%1 of idle time hidden</source>
        <translation>已略去空闲 %1</translation>
    </message>
    <message>
        <source>Hide idle time</source>
        <translation>略去空闲时间</translation>
    </message>
    <message>
        <source>Collapse periods that contain only heartbeats</source>
        <translation>折叠只有心跳的时段</translation>
    </message>
    <message>
        <source>Fit all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Show the whole recording (scroll to zoom, Shift+scroll to pan)</source>
        <translation>显示整段录像（滚轮：缩放，Shift+滚轮：移动）</translation>
    </message>
    <message>
        <source>Give each committed entry the same width, regardless of how long it took to commit</source>
        <translation>每个已提交的条目占同样的宽度，无论花了多长时间。</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>‹ Back</source>
        <translation>‹ 后退</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Step ›</source>
        <translation>单步 ›</translation>
    </message>
    <message>
        <source>Lanes</source>
        <translation>泳道</translation>
    </message>
    <message>
        <source>Restart nodes to rewind again</source>
        <translation>重启节点以恢复回退</translation>
    </message>
    <message>
        <source>You can’t go back to the latest moments, because %1. Click to restart all nodes from their disks, so that you can go back to any moment from then on. The keys are kept, but the nodes hold a new election.</source>
        <translation>无法回退到最近的时刻：%1。点击后所有节点将从磁盘重启，此后的任何时刻都可以回退。键会保留，但节点会重新选举。</translation>
    </message>
    <message>
        <source>Make the window taller to see the lanes.</source>
        <translation>请加高窗口，才能显示泳道。</translation>
    </message>
</context>
<context>
    <name>Tour</name>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>End</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>← Back</source>
        <translation>← 上一步</translation>
    </message>
    <message>
        <source>Next →</source>
        <translation>下一步 →</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>One-minute tour</source>
        <translation>一分钟导览</translation>
    </message>
</context>
<context>
    <name>TraceStrip</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Hide details</source>
        <translation>隐藏详情</translation>
    </message>
    <message>
        <source>Describe each stage</source>
        <translation>说明每个阶段</translation>
    </message>
</context>
<context>
    <name>TransferDialogs</name>
    <message>
        <source>%1. The keys are read from a node that may have wrong values, so repair the cluster first.</source>
        <translation>%1。读取这些键的节点上的值可能有误，请先修复集群。</translation>
    </message>
</context>
<context>
    <name>TreePane</name>
    <message>
        <source>Search values</source>
        <translation>搜索值</translation>
    </message>
    <message>
        <source>Search keys</source>
        <translation>搜索键</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>已删除</translation>
    </message>
    <message numerus="yes">
        <source>%Ln found</source>
        <translation>
            <numerusform>找到 %Ln&#xa0;个</numerusform>
        </translation>
    </message>
    <message>
        <source>All</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Hide leases (%L1)</source>
        <translation>隐藏租约（%L1）</translation>
    </message>
    <message>
        <source>Hide events (%L1)</source>
        <translation>隐藏事件（%L1）</translation>
    </message>
    <message>
        <source>Reading from %1</source>
        <translation>从 %1 读取</translation>
    </message>
</context>
<context>
    <name>Turnout</name>
    <message>
        <source>Discuss, then vote again</source>
        <translation>先讨论，再投票</translation>
    </message>
    <message>
        <source>Vote now</source>
        <translation>请投票</translation>
    </message>
    <message>
        <source>%1 voted</source>
        <translation>%1 人投票</translation>
    </message>
    <message>
        <source>%1 of %2 voted</source>
        <translation>已投 %1/%2 人</translation>
    </message>
</context>
<context>
    <name>UnplacedList</name>
    <message>
        <source>Older writes, not all of them certain</source>
        <translation>更早的写入（并非都能确定）</translation>
    </message>
    <message>
        <source>etcd user %1</source>
        <translation>etcd 用户 %1</translation>
    </message>
</context>
<context>
    <name>UsageTable</name>
    <message>
        <source>Latest</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>Old</source>
        <translation>旧版本</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
</context>
<context>
    <name>UserDialog</name>
    <message>
        <source>Add a user</source>
        <translation>添加用户</translation>
    </message>
    <message>
        <source>Delete the user %1?</source>
        <translation>删除用户 %1？</translation>
    </message>
    <message>
        <source>Add a role</source>
        <translation>添加角色</translation>
    </message>
    <message>
        <source>Delete the role %1?</source>
        <translation>删除角色 %1？</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Done.</source>
        <translation>完成。</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>read</source>
        <translation>读</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写</translation>
    </message>
    <message>
        <source>read and write</source>
        <translation>读和写</translation>
    </message>
    <message>
        <source>this key</source>
        <translation>这个键</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Revoke the role %1 from %2?</source>
        <translation>收回 %2 的角色 %1？</translation>
    </message>
    <message>
        <source>Revoke this permission from %1?</source>
        <translation>收回 %1 的这项权限？</translation>
    </message>
    <message>
        <source>Enable authentication?</source>
        <translation>启用认证？</translation>
    </message>
    <message>
        <source>Disable authentication?</source>
        <translation>关闭认证？</translation>
    </message>
    <message>
        <source>Anyone who can connect will have full access. Users and roles are kept.</source>
        <translation>此后任何能连接的人都拥有全部权限。用户和角色会保留。</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Grant</source>
        <translation>授予</translation>
    </message>
    <message>
        <source>Revoke</source>
        <translation>收回</translation>
    </message>
    <message>
        <source>Allow</source>
        <translation>允许</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>启用</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>The cluster rejected the request.</source>
        <translation>集群拒绝了请求。</translation>
    </message>
    <message>
        <source>root password</source>
        <translation>root 的密码</translation>
    </message>
    <message>
        <source>role name</source>
        <translation>角色名称</translation>
    </message>
    <message>
        <source>There are no roles yet. Add one first.</source>
        <translation>还没有角色：请先添加一个。</translation>
    </message>
    <message>
        <source>key prefix</source>
        <translation>键前缀</translation>
    </message>
    <message>
        <source>Clients will have to sign in and can do only what their roles allow. Raftarium stays signed in as root.</source>
        <translation>此后客户端必须登录，且只能执行其角色允许的操作。Raftarium 会以 root 身份保持登录。</translation>
    </message>
    <message>
        <source>Change the password for %1</source>
        <translation>更改 %1 的密码</translation>
    </message>
    <message>
        <source>Grant a role to %1</source>
        <translation>授予 %1 一个角色</translation>
    </message>
    <message>
        <source>Grant a permission to %1</source>
        <translation>授予 %1 一项权限</translation>
    </message>
    <message>
        <source>Clients will have to sign in and can do only what their roles allow. Authentication requires a root user with full access, so choose a root password.</source>
        <translation>此后客户端必须登录，且只能执行其角色允许的操作。这需要一个拥有全部权限的 root 用户，请为它设置密码。</translation>
    </message>
    <message>
        <source>Users with this role will lose the permissions it grants.</source>
        <translation>拥有此角色的用户将失去它的权限。</translation>
    </message>
    <message>
        <source>A user without a password can sign in only with a client certificate whose common name matches the user name.</source>
        <translation>没有密码的用户只能用客户端证书登录，且证书的通用名（CN）必须与用户名相同。</translation>
    </message>
</context>
<context>
    <name>UsersSection</name>
    <message>
        <source>Users and roles</source>
        <translation>用户与角色</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>Sign out</source>
        <translation>退出登录</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Add a user…</source>
        <translation>添加用户…</translation>
    </message>
    <message>
        <source>Add a role…</source>
        <translation>添加角色…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message>
        <source>Authentication is disabled, so anyone who can connect has full access.</source>
        <translation>未启用认证：能连接的人都拥有全部权限。</translation>
    </message>
    <message>
        <source>No users yet. Anyone who can connect has full access.</source>
        <translation>还没有用户。任何能连接的人都拥有全部权限。</translation>
    </message>
    <message>
        <source>Authentication is enabled on this cluster.</source>
        <translation>这个集群已启用认证。</translation>
    </message>
    <message>
        <source>Incorrect user name or password.</source>
        <translation>用户名或密码不正确。</translation>
    </message>
    <message>
        <source>The password is kept in memory until Raftarium exits and is never written to disk.</source>
        <translation>密码只保存在内存中，直到 Raftarium 退出，不会写入磁盘。</translation>
    </message>
    <message>
        <source>Signed in as %1.</source>
        <translation>已以 %1 的身份登录。</translation>
    </message>
    <message>
        <source>Only root can list other users.</source>
        <translation>只有 root 能看到其他用户。</translation>
    </message>
    <message>
        <source>Disable authentication…</source>
        <translation>关闭认证…</translation>
    </message>
    <message>
        <source>Enable authentication…</source>
        <translation>启用认证…</translation>
    </message>
    <message>
        <source>Actions for user %1</source>
        <translation>用户 %1 的操作</translation>
    </message>
    <message>
        <source>Grant a role…</source>
        <translation>授予角色…</translation>
    </message>
    <message>
        <source>Revoke the last role…</source>
        <translation>收回最后一个角色…</translation>
    </message>
    <message>
        <source>This user has no roles.</source>
        <translation>这个用户没有角色。</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Actions for role %1</source>
        <translation>角色 %1 的操作</translation>
    </message>
    <message>
        <source>Grant a permission…</source>
        <translation>授予权限…</translation>
    </message>
    <message>
        <source>This role has full access.</source>
        <translation>这个角色拥有全部权限。</translation>
    </message>
    <message>
        <source>Revoke this permission…</source>
        <translation>收回这项权限…</translation>
    </message>
    <message>
        <source>This role has no permissions.</source>
        <translation>这个角色没有权限。</translation>
    </message>
    <message>
        <source>The list of users could not be read.</source>
        <translation>无法读取用户列表。</translation>
    </message>
    <message>
        <source>Change password…</source>
        <translation>更改密码…</translation>
    </message>
    <message>
        <source>Delete role…</source>
        <translation>删除角色…</translation>
    </message>
    <message>
        <source>Authentication is enabled on this cluster. Sign in to view keys in the other tabs.</source>
        <translation>这个集群已启用认证。请登录，其他标签页才能读取它的键。</translation>
    </message>
    <message>
        <source>Load users</source>
        <translation>加载用户</translation>
    </message>
    <message>
        <source>etcd logs every read of users and roles as a Raft entry. To load them, allow writes in the menu.</source>
        <translation>每次读取用户和角色，etcd 都会写入一条 Raft 日志。如需加载，请先在菜单中允许写入。</translation>
    </message>
    <message>
        <source>etcd logs every read of users and roles as a Raft entry, so they are loaded only on request.</source>
        <translation>每次读取用户和角色，etcd 都会写入一条 Raft 日志，因此只在你要求时加载。</translation>
    </message>
</context>
<context>
    <name>ValueArea</name>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>剪切</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>粘贴</translation>
    </message>
    <message>
        <source>In a browser, paste with Ctrl+V.</source>
        <translation>在浏览器中，请按 Ctrl+V 粘贴。</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>全选</translation>
    </message>
</context>
<context>
    <name>ValueLine</name>
    <message numerus="yes">
        <source>%Ln unchanged lines</source>
        <translation>
            <numerusform>%Ln&#xa0;行相同</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln folded lines, %1 changed</source>
        <translation>
            <numerusform>已折叠 %Ln 行，其中 %1 行有变化</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln folded lines</source>
        <translation>
            <numerusform>已折叠 %Ln 行</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>ValueList</name>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
</context>
<context>
    <name>ValueNotice</name>
    <message>
        <source>The value could not be read.</source>
        <translation>无法读取值。</translation>
    </message>
    <message>
        <source>The value is empty.</source>
        <translation>这个值是空的。</translation>
    </message>
    <message>
        <source>This Secret is hidden</source>
        <translation>此 Secret 已隐藏</translation>
    </message>
    <message>
        <source>This format would show the Secret’s data. Click Reveal to see it.</source>
        <translation>此格式会显示 Secret 的数据。点击“显示”即可查看。</translation>
    </message>
</context>
<context>
    <name>ValuePager</name>
    <message>
        <source>First page</source>
        <translation>第一页</translation>
    </message>
    <message>
        <source>Previous page</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Next page</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>Last page</source>
        <translation>最后一页</translation>
    </message>
    <message>
        <source>Showing characters %L1 to %L2 of %L3. Searching and saving apply to the whole value.</source>
        <translation>正在显示第 %L1 至 %L2 个字符，共 %L3 个。搜索和保存针对整个值。</translation>
    </message>
</context>
<context>
    <name>ValuePairPane</name>
    <message>
        <source>Show history</source>
        <translation>查看历史</translation>
    </message>
    <message>
        <source>Copy the value</source>
        <translation>复制值</translation>
    </message>
    <message>
        <source>No value to show</source>
        <translation>没有可显示的值</translation>
    </message>
</context>
<context>
    <name>ValueSlider</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>ValueTools</name>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>十六进制</translation>
    </message>
    <message>
        <source>Base64</source>
        <translation>Base64</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message numerus="yes">
        <source>JSON, %Ln bytes</source>
        <translation>
            <numerusform>JSON，%Ln&#xa0;字节</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln bytes</source>
        <translation>
            <numerusform>%Ln&#xa0;字节</numerusform>
        </translation>
    </message>
    <message>
        <source>Format JSON</source>
        <translation>格式化 JSON</translation>
    </message>
    <message>
        <source>Find in the value…</source>
        <translation>在值中查找……</translation>
    </message>
    <message>
        <source>no matches</source>
        <translation>没有找到</translation>
    </message>
    <message>
        <source>Invalid JSON at line %1, column %2</source>
        <translation>JSON 无效：第 %1 行第 %2 列</translation>
    </message>
    <message numerus="yes">
        <source>%Ln bytes, CRLF line endings</source>
        <translation>
            <numerusform>%Ln&#xa0;字节，行尾是 CR LF</numerusform>
        </translation>
    </message>
    <message>
        <source>Only whitespace is changed. Numbers and strings stay exactly as written.</source>
        <translation>只改变空白字符，数字和字符串保持原样。</translation>
    </message>
</context>
<context>
    <name>Values</name>
    <message>
        <source>Kubernetes encrypted this value at rest, so it cannot be decoded.</source>
        <translation>Kubernetes 对此值启用了静态加密，因此无法解码。</translation>
    </message>
    <message>
        <source>This value looks like protobuf. Its fields are shown by number.</source>
        <translation>此值可能是 protobuf，其字段按编号显示。</translation>
    </message>
    <message>
        <source>This value is too large to decode.</source>
        <translation>此值过大，无法解码。</translation>
    </message>
    <message>
        <source>This build has no Kubernetes schemas, so fields are shown by number.</source>
        <translation>此构建不含 Kubernetes schema，因此按编号显示字段。</translation>
    </message>
    <message>
        <source>This Kubernetes object is truncated or corrupt.</source>
        <translation>此 Kubernetes 对象已被截断或损坏。</translation>
    </message>
    <message>
        <source>Fields that are not in this build&apos;s schema are shown by number.</source>
        <translation>此构建的 schema 中没有的字段按编号显示。</translation>
    </message>
    <message>
        <source>This CBOR value is truncated, corrupt or in an unsupported form.</source>
        <translation>这个 CBOR 值不完整、已损坏或使用了不支持的形式。</translation>
    </message>
    <message>
        <source>This build has no schema for {0} {1}, so fields other than metadata are shown by number.</source>
        <translation>此版本没有 {0} {1} 的结构定义，因此 metadata 以外的字段按编号显示。</translation>
    </message>
</context>
<context>
    <name>VerdictCard</name>
    <message>
        <source>Copy report</source>
        <translation>复制报告</translation>
    </message>
    <message>
        <source>Add backup…</source>
        <translation>添加备份…</translation>
    </message>
    <message>
        <source>Choose an older snapshot that the WALs can be replayed on</source>
        <translation>选择一个较早的快照，以便在它之上重放 WAL</translation>
    </message>
</context>
<context>
    <name>VersionItem</name>
    <message>
        <source>Deleted (tombstone)</source>
        <translation>已删除（墓碑）</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>已创建</translation>
    </message>
    <message>
        <source>Earlier versions are not stored</source>
        <translation>更早的版本未保存</translation>
    </message>
    <message>
        <source>Oldest version kept; 1 was compacted</source>
        <translation>保留的最早版本；版本 1 已压缩</translation>
    </message>
    <message>
        <source>Oldest version kept; 1–%1 were compacted</source>
        <translation>保留的最早版本；版本 1–%1 已压缩</translation>
    </message>
    <message>
        <source>Only the WAL has this version. Entry %1 is committed, but the database does not contain it yet.</source>
        <translation>此版本只存在于 WAL 中。条目 %1 已提交，但数据库尚未包含它。</translation>
    </message>
    <message>
        <source>Only the WAL has this version. Entry %1 is beyond the recorded commit, but a client may have seen it succeed.</source>
        <translation>此版本只存在于 WAL 中。条目 %1 在已记录的提交位置之后，但客户端可能已收到成功响应。</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>WAL only</source>
        <translation>仅在 WAL 中</translation>
    </message>
    <message>
        <source>WAL, beyond commit</source>
        <translation>WAL，超出提交位置</translation>
    </message>
    <message>
        <source>Oldest known version</source>
        <translation>已知最早的版本</translation>
    </message>
    <message>
        <source>This version was compacted, but the backup has it.</source>
        <translation>此版本已被压缩，但备份中还有。</translation>
    </message>
    <message>
        <source>This version was compacted, but WAL entry %1 has it.</source>
        <translation>此版本已被压缩，但 WAL 条目 %1 中还有。</translation>
    </message>
    <message>
        <source>From the WAL</source>
        <translation>来自 WAL</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>After a gap: %1</source>
        <translation>中间有缺失：%1</translation>
    </message>
    <message>
        <source>Lease expires in %1 s</source>
        <translation>租约 %1&#xa0;秒后过期</translation>
    </message>
    <message>
        <source>%1 s left at last checkpoint</source>
        <translation>上次检查点时剩余 %1&#xa0;秒</translation>
    </message>
    <message>
        <source>Granted TTL %1 s</source>
        <translation>授予的 TTL 为 %1&#xa0;秒</translation>
    </message>
    <message>
        <source>Lease expired or revoked</source>
        <translation>租约已过期或被撤销</translation>
    </message>
    <message>
        <source>Remaining time unknown</source>
        <translation>剩余时间未知</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>etcd user %1</source>
        <translation>etcd 用户 %1</translation>
    </message>
    <message>
        <source>The files do not record how much time this lease had left.</source>
        <translation>文件中没有记录此租约的剩余时间。</translation>
    </message>
    <message>
        <source>Lease revoked</source>
        <translation>租约已撤销</translation>
    </message>
    <message>
        <source>Doubtful: it could also be %1</source>
        <translation>存疑：也可能是 %1</translation>
    </message>
</context>
<context>
    <name>VersionPane</name>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message numerus="yes">
        <source>the latest %Ln versions</source>
        <translation>
            <numerusform>最近 %Ln 个版本</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln versions</source>
        <translation>
            <numerusform>%Ln 个版本</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln versions in %1 generations</source>
        <translation>
            <numerusform>%Ln 个版本，共 %1 代</numerusform>
        </translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>History of %1</source>
        <translation>%1 的历史</translation>
    </message>
    <message>
        <source>The key’s history could not be read.</source>
        <translation>无法读取这个键的历史。</translation>
    </message>
    <message>
        <source>incomplete: versions may be missing</source>
        <translation>不完整：可能缺少版本</translation>
    </message>
    <message>
        <source>earlier values are unknown</source>
        <translation>更早的值未知</translation>
    </message>
    <message numerus="yes">
        <source>%Ln nearby versions</source>
        <translation>
            <numerusform>附近的 %Ln 个版本</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>VersionSeparator</name>
    <message>
        <source>Generation %1</source>
        <translation>第 %1 代</translation>
    </message>
    <message>
        <source>Generation</source>
        <translation>一代</translation>
    </message>
    <message>
        <source>created at %1</source>
        <translation>创建于 %1</translation>
    </message>
    <message>
        <source>deleted at revision %1</source>
        <translation>在修订版本&#xa0;%1 删除</translation>
    </message>
    <message>
        <source>created at %1, deleted at %2</source>
        <translation>创建于 %1，删除于 %2</translation>
    </message>
    <message>
        <source>Compacted at %1</source>
        <translation>已压缩至 %1</translation>
    </message>
    <message>
        <source>Show the latest versions</source>
        <translation>显示最新的版本</translation>
    </message>
</context>
<context>
    <name>ViewCommands</name>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>标签页</translation>
    </message>
    <message>
        <source>Next view</source>
        <translation>下一个视图</translation>
    </message>
    <message>
        <source>Previous view</source>
        <translation>上一个视图</translation>
    </message>
    <message>
        <source>Select a node</source>
        <translation>选择节点</translation>
    </message>
    <message>
        <source>Select %1</source>
        <translation>选择 %1</translation>
    </message>
    <message>
        <source>Explain the selection</source>
        <translation>为什么会这样？</translation>
    </message>
    <message>
        <source>Filter messages</source>
        <translation>筛选消息</translation>
    </message>
    <message>
        <source>Only votes, entries and rejections</source>
        <translation>只显示投票、日志条目和拒绝</translation>
    </message>
    <message>
        <source>Dim heartbeats and responses</source>
        <translation>淡化心跳和响应</translation>
    </message>
    <message>
        <source>All messages</source>
        <translation>所有消息</translation>
    </message>
    <message>
        <source>Log labels</source>
        <translation>日志标签</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Terms</source>
        <translation>任期</translation>
    </message>
    <message>
        <source>Writes, and each node’s latest value</source>
        <translation>写入，以及各节点的最新值</translation>
    </message>
    <message>
        <source>Hide panels</source>
        <translation>隐藏面板</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Set the faults of links and disks, the pace and the load</source>
        <translation>设置链路和磁盘故障、节奏和负载</translation>
    </message>
    <message>
        <source>controls pace links disks load chaos</source>
        <translation>控制 节奏 链路 磁盘 负载 混沌</translation>
    </message>
    <message>
        <source>Inspect</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Open the inspector</source>
        <translation>打开检查器</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
    <message>
        <source>Expand the inspector</source>
        <translation>放大检查器</translation>
    </message>
    <message>
        <source>Show two tabs side by side</source>
        <translation>并排显示两个标签页</translation>
    </message>
    <message>
        <source>Previous or next tab</source>
        <translation>上一个、下一个标签页</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>Timeline lanes</source>
        <translation>时间线的泳道</translation>
    </message>
    <message>
        <source>Show a lane for each node</source>
        <translation>为每个节点显示一条泳道</translation>
    </message>
    <message>
        <source>Leave a field, cancel a tool or clear the selection</source>
        <translation>退出输入框或工具，或取消选择</translation>
    </message>
</context>
<context>
    <name>ViewNotice</name>
    <message>
        <source>%1 is unreachable from here, so its state is unknown.</source>
        <translation>从本机无法连接 %1，因此它的状态未知。</translation>
    </message>
    <message>
        <source>%1 has not reported anything yet.</source>
        <translation>%1 尚未报告任何状态。</translation>
    </message>
</context>
<context>
    <name>ViewPane</name>
    <message>
        <source>Start a watch</source>
        <translation>开始监听</translation>
    </message>
    <message>
        <source>Write a key</source>
        <translation>写入一个键</translation>
    </message>
</context>
<context>
    <name>ViewSwitch</name>
    <message>
        <source>Choose a view (V)</source>
        <translation>选择视图（V）</translation>
    </message>
</context>
<context>
    <name>Views</name>
    <message>
        <source>Ring</source>
        <translation>环形</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Space-time</source>
        <translation>时空</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>磁盘</translation>
    </message>
</context>
<context>
    <name>VoteAgainButton</name>
    <message>
        <source>Vote again</source>
        <translation>再投一次</translation>
    </message>
    <message>
        <source>Start a second round, after the students have discussed the question</source>
        <translation>在学生讨论之后开始第二轮投票</translation>
    </message>
</context>
<context>
    <name>VoterDisc</name>
    <message>
        <source>Entry %1 is on this node’s disk</source>
        <translation>条目 %1 已在这个节点的磁盘上</translation>
    </message>
    <message>
        <source>Entry %1 is being sent to this node</source>
        <translation>条目 %1 正在发往这个节点</translation>
    </message>
</context>
<context>
    <name>VoterGroups</name>
    <message>
        <source>joint</source>
        <translation>联合</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>Wal</name>
    <message>
        <source>node {0}, cluster {1}</source>
        <translation>节点 {0}，集群 {1}</translation>
    </message>
    <message>
        <source>{0}</source>
        <translation>{0}</translation>
    </message>
    <message>
        <source>term {0}, vote {1}, commit {2}</source>
        <translation>任期&#xa0;{0}，投票 {1}，提交 {2}</translation>
    </message>
    <message>
        <source>index {0}, term {1}, {2} voters, {3} learners</source>
        <translation>索引&#xa0;{0}，任期&#xa0;{1}，{2}&#xa0;个投票成员，{3}&#xa0;个学习者</translation>
    </message>
    <message>
        <source>length {0}, padding {1}</source>
        <translation>长度 {0}，填充 {1}</translation>
    </message>
    <message>
        <source>padding {0}</source>
        <translation>填充 {0}</translation>
    </message>
    <message>
        <source>index {0}, term {1}</source>
        <translation>索引 {0}，任期 {1}</translation>
    </message>
    <message>
        <source>{0} contains no write-ahead log (no *.wal files there, in member/wal or in wal)</source>
        <translation>{0} 中没有预写日志（该目录、member/wal 和 wal 中都没有 *.wal 文件）</translation>
    </message>
    <message>
        <source>CRC seed</source>
        <translation>校验初值</translation>
    </message>
    <message>
        <source>the segments between {0} and {1} are missing</source>
        <translation>{0} 和 {1} 之间的段缺失</translation>
    </message>
    <message>
        <source>CRC mismatch: stored {0}, computed {1}</source>
        <translation>CRC 不符：存储值 {0}，计算值 {1}</translation>
    </message>
    <message>
        <source>complete records follow at offset {0}</source>
        <translation>偏移 {0}&#xa0;处还有完整的记录</translation>
    </message>
    <message>
        <source>the log changed while it was being read; try again</source>
        <translation>日志在读取期间被改动，请重试</translation>
    </message>
    <message>
        <source>the length field is zero</source>
        <translation>长度字段为零</translation>
    </message>
    <message>
        <source>cannot be decoded</source>
        <translation>无法解码</translation>
    </message>
    <message>
        <source>CRC mismatch: the crc record does not match the checksum of the preceding records</source>
        <translation>CRC 不符：这条 crc 记录与前面记录的校验和不一致</translation>
    </message>
    <message>
        <source>{0}, but a complete record of {1} bytes is present</source>
        <translation>{0}，但那里有一条 {1} 字节的完整记录</translation>
    </message>
    <message>
        <source>the length field is zero, but data follows</source>
        <translation>长度字段为零，但后面还有数据</translation>
    </message>
    <message>
        <source>the length field is zero, but a complete record follows in the next sector</source>
        <translation>长度字段为零，但下一个扇区中有一条完整的记录</translation>
    </message>
    <message>
        <source>the file ends in the middle of a length field</source>
        <translation>文件在长度字段中间结束</translation>
    </message>
    <message>
        <source>the length field {0} is invalid</source>
        <translation>长度字段 {0} 无效</translation>
    </message>
    <message>
        <source>the {0}-byte record extends past the end of the file</source>
        <translation>这条 {0} 字节的记录超出了文件末尾</translation>
    </message>
    <message>
        <source>the {0}-byte record cannot be decoded</source>
        <translation>这条 {0} 字节的记录无法解码</translation>
    </message>
    <message>
        <source>complete records follow at offset {0}, including entry {1}</source>
        <translation>偏移 {0} 处还有完整的记录，含条目 {1}</translation>
    </message>
    <message>
        <source>complete records follow at offset {0}, including entries {1} to {2}</source>
        <translation>偏移 {0} 处还有完整的记录，含条目 {1} 到 {2}</translation>
    </message>
    <message>
        <source>{0}, but {1}. If the store has already applied these entries, a disk sector was lost and the node will refuse to load the log. Otherwise, a power failure interrupted the last write</source>
        <translation>{0}，但是：{1}。如果存储已经应用了这些条目，说明丢失了一个扇区，节点会拒绝加载这份日志；否则是断电中断了最后一次写入</translation>
    </message>
    <message>
        <source>term {0}, no vote, commit {1}</source>
        <translation>任期&#xa0;{0}，未投票，提交 {1}</translation>
    </message>
    <message>
        <source>the record can no longer be read</source>
        <translation>此记录已无法读取</translation>
    </message>
    <message>
        <source>continues</source>
        <translation>未完</translation>
    </message>
    <message>
        <source>last byte</source>
        <translation>末字节</translation>
    </message>
    <message>
        <source>bits {0}–{1}</source>
        <translation>第 {0}–{1} 位</translation>
    </message>
    <message>
        <source>The first seven bytes hold the length of the record, lowest byte first.</source>
        <translation>前七个字节是记录的长度，低位字节在前。</translation>
    </message>
    <message>
        <source>padded</source>
        <translation>有填充</translation>
    </message>
    <message>
        <source>unused</source>
        <translation>未使用</translation>
    </message>
    <message>
        <source>Padding fills the frame to a multiple of eight bytes.</source>
        <translation>填充使帧的长度成为八字节的整数倍。</translation>
    </message>
    <message>
        <source>field {0}</source>
        <translation>字段 {0}</translation>
    </message>
    <message>
        <source>wire type {0}</source>
        <translation>编码类型 {0}</translation>
    </message>
    <message>
        <source>Protobuf tag of a number. The value follows the tag.</source>
        <translation>数字字段的 Protobuf 标签，其后是字段的值。</translation>
    </message>
    <message>
        <source>Protobuf tag of a length-delimited field. Its length follows: {0}.</source>
        <translation>变长字段的 Protobuf 标签，其后是它的长度：{0}。</translation>
    </message>
    <message>
        <source>This byte is hidden because it is part of a secret.</source>
        <translation>此字节属于机密内容，因此已隐藏。</translation>
    </message>
    <message>
        <source>The tag continues, because a field number above 15 needs more bits.</source>
        <translation>标签的后续字节：大于 15 的字段编号需要更多的位。</translation>
    </message>
    <message>
        <source>Length of {0} in bytes, as a varint: {1}.</source>
        <translation>{0} 的字节数，以 varint 编码：{1}。</translation>
    </message>
    <message>
        <source>Value of {0}, as a varint with seven bits per byte: {1}.</source>
        <translation>{0} 的值，以 varint 编码，每字节七位：{1}。</translation>
    </message>
    <message>
        <source>Byte {0} of {1} in {2}.</source>
        <translation>{2} 的第 {0} 个字节，共 {1} 个。</translation>
    </message>
    <message>
        <source>{0} (prefix)</source>
        <translation>{0}（前缀）</translation>
    </message>
    <message>
        <source>{0} keeps its value</source>
        <translation>{0} 的值不变</translation>
    </message>
    <message>
        <source>{0}  lease {1}</source>
        <translation>{0}  租约 {1}</translation>
    </message>
    <message>
        <source>no operations</source>
        <translation>没有操作</translation>
    </message>
    <message>
        <source>{0} and {1}</source>
        <translation>{0} 且 {1}</translation>
    </message>
    <message>
        <source>{0}  if {1} then {2}</source>
        <translation>{0}  若 {1} 则 {2}</translation>
    </message>
    <message>
        <source>{0}  if {1} then {2}, else {3}</source>
        <translation>{0}  若 {1} 则 {2}，否则 {3}</translation>
    </message>
    <message>
        <source>{0} and {1} more</source>
        <translation>{0} 及另外 {1} 项</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>add voter {0}</source>
        <translation>添加投票成员 {0}</translation>
    </message>
    <message>
        <source>add learner {0}</source>
        <translation>添加学习者 {0}</translation>
    </message>
    <message>
        <source>promote {0}</source>
        <translation>提升 {0}</translation>
    </message>
    <message>
        <source>remove {0}</source>
        <translation>移除 {0}</translation>
    </message>
    <message>
        <source>update {0}</source>
        <translation>更新 {0}</translation>
    </message>
    <message>
        <source>list alarms</source>
        <translation>列出告警</translation>
    </message>
    <message>
        <source>raise alarm {0} on {1}</source>
        <translation>在 {1} 上触发告警 {0}</translation>
    </message>
    <message>
        <source>clear alarm {0} on {1}</source>
        <translation>在 {1} 上解除告警 {0}</translation>
    </message>
    <message>
        <source>up to revision {0}</source>
        <translation>直到修订版本 {0}</translation>
    </message>
    <message>
        <source>{0} announces its name and client URLs</source>
        <translation>{0} 公布自己的名称和客户端 URL</translation>
    </message>
    <message>
        <source>cluster version {0}</source>
        <translation>集群版本 {0}</translation>
    </message>
    <message>
        <source>empty entry</source>
        <translation>空条目</translation>
    </message>
    <message>
        <source>&quot;{0}:&quot; needs a number or a range such as 10-20 or &gt;10, not &quot;{1}&quot;</source>
        <translation>“{0}:”需要数字或范围（如 10-20 或 &gt;10），而不是“{1}”</translation>
    </message>
    <message>
        <source>unknown type &quot;{0}&quot;; use one of {1}</source>
        <translation>未知类型“{0}”；请使用以下之一：{1}</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; must be followed by a value</source>
        <translation>“{0}”后面必须跟一个值</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; has an invalid escape; write a backslash twice</source>
        <translation>“{0}”含有无效的转义；反斜杠需写两次</translation>
    </message>
    <message>
        <source>{0}, voters {1}</source>
        <translation>{0}，投票成员 {1}</translation>
    </message>
    <message>
        <source>{0} encrypted bytes</source>
        <translation>{0} 字节，已加密</translation>
    </message>
    <message>
        <source>{0} bytes</source>
        <translation>{0} 字节</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>被覆盖</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>no change</source>
        <translation>无变更</translation>
    </message>
    <message>
        <source>{0} if committed</source>
        <translation>{0}（若提交）</translation>
    </message>
    <message>
        <source>proposed by {0}</source>
        <translation>由 {0} 提议</translation>
    </message>
    <message>
        <source>1 key, {0}</source>
        <translation>1 个键，{0}</translation>
    </message>
    <message>
        <source>{0} keys, {1}</source>
        <translation>{0} 个键，{1}</translation>
    </message>
    <message>
        <source>rev: needs the whole WAL, or the member’s undamaged database</source>
        <translation>rev: 需要完整的 WAL，或该成员未损坏的数据库</translation>
    </message>
    <message>
        <source>may have had no effect</source>
        <translation>可能没有生效</translation>
    </message>
    <message>
        <source>applied, rev unknown</source>
        <translation>已生效，rev 未知</translation>
    </message>
    <message>
        <source>a quote is not closed</source>
        <translation>引号没有闭合</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; was searched for as text. For either condition, write OR.</source>
        <translation>“{0}”被当作文本搜索了。要表示满足任一条件，请写 OR。</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; was searched for as text. For both conditions, a space is enough.</source>
        <translation>“{0}”被当作文本搜索了。要表示同时满足，用空格分隔即可。</translation>
    </message>
    <message>
        <source>no record has a field named &quot;{0}&quot;</source>
        <translation>没有任何记录含有名为“{0}”的字段</translation>
    </message>
    <message>
        <source>unknown filter &quot;{0}:&quot;; use key:, type:, result:, user:, lease:, rev:, term:, index:, size: or field:, or put the text in quotes</source>
        <translation>未知的筛选条件“{0}:”；请使用 key:、type:、result:、user:、lease:、rev:、term:、index:、size: 或 field:，或者给文本加上引号</translation>
    </message>
    <message>
        <source>OR needs a condition on each side; to search for the word, quote it</source>
        <translation>OR 的两边都需要条件；要搜索这个词，请加上引号</translation>
    </message>
    <message>
        <source>parentheses are not supported; repeat the condition on each side of OR</source>
        <translation>不支持括号；请在 OR 的两边分别写上该条件</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>overwritten here</source>
        <translation>在本节点被覆盖</translation>
    </message>
    <message>
        <source>written again later</source>
        <translation>后来再次写入</translation>
    </message>
    <message>
        <source>uncommitted</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; was searched for as text. To exclude, put a minus in front.</source>
        <translation>“{0}”被当作文本搜索了。要排除，请在条件前加减号。</translation>
    </message>
    <message>
        <source>There are no wildcards, and a part of a key is enough.</source>
        <translation>不支持通配符，写出键的一部分即可。</translation>
    </message>
    <message>
        <source>&quot;{0}&quot; was searched for as text. A condition needs a colon: {1}:{2}</source>
        <translation>“{0}”被当作文本搜索了。条件需要冒号：{1}:{2}</translation>
    </message>
    <message>
        <source>lease: needs the whole ID, in hex.</source>
        <translation>lease: 需要完整的十六进制 ID。</translation>
    </message>
    <message>
        <source>result: takes text from a result, in quotes if it has spaces, or one of committed, uncommitted, applied, rejected and unknown.</source>
        <translation>result: 后面可以是结果中的文字（含空格时加引号），或者 committed、uncommitted、applied、rejected、unknown 之一。</translation>
    </message>
    <message>
        <source>{0} (at character {1} of the filter)</source>
        <translation>{0}（位于筛选条件的第 {1} 个字符）</translation>
    </message>
    <message>
        <source>{0}  keeps its lease</source>
        <translation>{0}  保留原租约</translation>
    </message>
    <message>
        <source>&quot;lease:&quot; needs an ID in hex or decimal, not &quot;{0}&quot;</source>
        <translation>“lease:”需要十六进制或十进制的 ID，而不是“{0}”</translation>
    </message>
    <message>
        <source>no metadata</source>
        <translation>没有元数据</translation>
    </message>
</context>
<context>
    <name>WalField</name>
    <message>
        <source>Eight bytes that say how long the record is, so that a reader knows where the next one starts. Eight zero bytes mark the end of the data.</source>
        <translation>8 个字节，说明这条记录有多长，读取时据此找到下一条记录。8 个全零字节表示数据到此结束。</translation>
    </message>
    <message>
        <source>The size of the record in bytes, without the frame and the padding. The lowest byte comes first.</source>
        <translation>记录的字节数，不含帧头和填充。低位字节在前。</translation>
    </message>
    <message>
        <source>The number of padding bytes after the record, in the low three bits. The top bit is set if there are any.</source>
        <translation>记录之后的填充字节数，存放在低 3 位。只要有填充，最高位就置 1。</translation>
    </message>
    <message>
        <source>Zeros that align the next frame to eight bytes. A frame’s length then never spans two disk sectors, so a crash cannot tear it.</source>
        <translation>用于把下一个帧头对齐到 8 字节的零。这样帧头不会跨越两个磁盘扇区，宕机时也就不会只写一半。</translation>
    </message>
    <message>
        <source>The envelope of everything in a WAL: a type, a checksum and the data. Records are only appended, and never changed.</source>
        <translation>WAL 中所有内容的外层封装：类型、校验和以及数据。记录只会追加，从不修改。</translation>
    </message>
    <message>
        <source>Says what the data is: metadata, a log entry, a HardState, a CRC seed or a snapshot marker. A CRC seed starts each file, and carries the checksum over from the file before.</source>
        <translation>说明数据是什么：元数据、日志条目、HardState、CRC 种子或快照标记。每个文件以 CRC 种子开头，它把上一个文件的校验和接续过来。</translation>
    </message>
    <message>
        <source>A CRC-32C checksum of the data, which continues the checksum of the record before. It reveals changed bytes, and also missing or reordered records.</source>
        <translation>数据的 CRC-32C 校验和，接着上一条记录的校验和继续计算。因此不仅能发现被改动的字节，还能发现缺失或顺序错乱的记录。</translation>
    </message>
    <message>
        <source>The content of the record. This record’s type has no content that Raftarium can decode.</source>
        <translation>记录的内容。这种类型的记录没有 Raftarium 能解码的内容。</translation>
    </message>
    <message>
        <source>Names the member and the cluster that this WAL belongs to. Each file repeats it, so that files of different members cannot be mixed.</source>
        <translation>标明这份 WAL 属于哪个成员和哪个集群。每个文件都会重复一遍，避免不同成员的文件混在一起。</translation>
    </message>
    <message>
        <source>The ID of the member that wrote this WAL. A restarting node learns from it who it is.</source>
        <translation>写这份 WAL 的成员的 ID。节点重启时由此得知自己的身份。</translation>
    </message>
    <message>
        <source>The ID of the cluster. Members reject messages that carry another cluster’s ID.</source>
        <translation>集群的 ID。成员会拒绝带有其他集群 ID 的消息。</translation>
    </message>
    <message>
        <source>One entry of the Raft log. A node saves it before acknowledging it, so the WAL also has entries that never commit.</source>
        <translation>Raft 日志中的一个条目。节点先保存再确认，所以 WAL 里也会有最终没能提交的条目。</translation>
    </message>
    <message>
        <source>Says who reads the data: etcd’s store (EntryNormal), or Raft itself for a membership change (EntryConfChange).</source>
        <translation>说明数据交给谁处理：etcd 的存储（EntryNormal），或者在成员变更时交给 Raft 本身（EntryConfChange）。</translation>
    </message>
    <message>
        <source>The term of the leader that created this entry. Two entries with the same index and term are the same entry on every node.</source>
        <translation>创建这个条目的领导者的任期。索引和任期都相同的两个条目，在任何节点上都是同一个条目。</translation>
    </message>
    <message>
        <source>The term, vote and commit index that Raft must remember across a restart. Only the last HardState in the WAL counts.</source>
        <translation>Raft 重启后必须记得的任期、选票和提交索引。WAL 中只有最后一条 HardState 有效。</translation>
    </message>
    <message>
        <source>The member that this node voted for in this term, or 0. Saving it keeps a restarted node from voting twice in one term.</source>
        <translation>这个节点在本任期把票投给了哪个成员，没有投票则为 0。保存它，重启后的节点才不会在同一任期投两次票。</translation>
    </message>
    <message>
        <source>The highest index that this node knew to be committed. It may lag, because the node can learn it again from the leader.</source>
        <translation>这个节点已知提交的最高索引。它可以滞后，因为节点还能从领导者那里重新得知。</translation>
    </message>
    <message>
        <source>Marks that a snapshot covers the log up to an index, so a restart can begin there. The snapshot’s data is in other files.</source>
        <translation>标记快照已经包含到某个索引为止的日志，重启时可以从那里开始。快照的数据在别的文件里。</translation>
    </message>
    <message>
        <source>The last entry that the snapshot covers. A new WAL starts with a marker at index 0.</source>
        <translation>快照包含的最后一个条目。新建的 WAL 以索引为 0 的标记开头。</translation>
    </message>
    <message>
        <source>The term of the last entry that the snapshot covers. Raft needs it to check the entry that follows.</source>
        <translation>快照包含的最后一个条目的任期。Raft 检查紧随其后的条目时需要它。</translation>
    </message>
    <message>
        <source>The membership at the snapshot. It is saved here because the entries that changed it may be deleted.</source>
        <translation>快照时的成员配置。改变成员的那些条目可能会被删除，所以要保存在这里。</translation>
    </message>
    <message>
        <source>A member that votes and counts toward the quorum.</source>
        <translation>参与投票并计入多数派的成员。</translation>
    </message>
    <message>
        <source>A member that receives the log, but does not vote or count toward the quorum.</source>
        <translation>只接收日志的成员，不投票，也不计入多数派。</translation>
    </message>
    <message>
        <source>A voter of the old configuration during a joint change. Until the change ends, decisions need a majority of both configurations.</source>
        <translation>联合共识期间旧配置中的投票成员。变更结束之前，任何决定都需要新旧两个配置各自的多数派。</translation>
    </message>
    <message>
        <source>A voter that becomes a learner when the joint change ends.</source>
        <translation>联合共识结束后将变为 learner 的投票成员。</translation>
    </message>
    <message>
        <source>If true, the leader ends the joint configuration by itself as soon as that is safe.</source>
        <translation>为 true 时，领导者会在安全的时候自动退出联合配置。</translation>
    </message>
    <message>
        <source>A change of one member. It goes through the log, so all nodes change their membership at the same index.</source>
        <translation>针对一个成员的变更。它经过日志，所以所有节点都在同一个索引处改变成员配置。</translation>
    </message>
    <message>
        <source>Identifies the request, so that the member that proposed it can respond to the waiting client once it is applied.</source>
        <translation>请求的标识。请求应用之后，提议它的成员据此找到正在等待的客户端并作出响应。</translation>
    </message>
    <message>
        <source>What happens to the member: it is added as a voter or a learner, removed, or updated. Adding an existing learner as a voter promotes it.</source>
        <translation>对该成员做什么：添加为投票成员或 learner、移除，或者更新。把已有的 learner 添加为投票成员就是提升。</translation>
    </message>
    <message>
        <source>The ID of the member that this change is about.</source>
        <translation>这次变更涉及的成员的 ID。</translation>
    </message>
    <message>
        <source>A change of several members at once, through a joint configuration. Without any changes, it ends the joint configuration.</source>
        <translation>通过联合配置一次变更多个成员。不含任何变更时，表示退出联合配置。</translation>
    </message>
    <message>
        <source>Says whether a joint configuration is used, and whether the leader ends it by itself or waits for another request.</source>
        <translation>说明是否使用联合配置，以及由领导者自动退出还是等待另一个请求。</translation>
    </message>
    <message>
        <source>One of the member changes that take effect together.</source>
        <translation>同时生效的多项成员变更中的一项。</translation>
    </message>
    <message>
        <source>etcd’s wrapper for a request that goes through Raft. It holds one request, and a header that says who sent it.</source>
        <translation>etcd 对经过 Raft 的请求所做的封装，包含一个请求，以及说明发送者的请求头。</translation>
    </message>
    <message>
        <source>A field inside the stored value. Raft and etcd’s store treat that value as plain bytes, and Raftarium decodes it only to show it.</source>
        <translation>所存的值内部的字段。Raft 和 etcd 的存储只把这个值当作一串字节，Raftarium 解码它只是为了显示。</translation>
    </message>
    <message>
        <source>These bytes are not valid protobuf, so the record is probably damaged.</source>
        <translation>这些字节不是有效的 protobuf，记录很可能已损坏。</translation>
    </message>
    <message>
        <source>Raftarium does not know this field number. It comes from a later release of etcd, or the record is damaged.</source>
        <translation>Raftarium 不认识这个字段编号。它来自更新的 etcd 版本，或者记录已损坏。</translation>
    </message>
    <message>
        <source>Sets a key’s value. The earlier value stays readable at its revision until a compaction.</source>
        <translation>设置一个键的值。在压缩之前，旧值仍可按它的修订版本读取。</translation>
    </message>
    <message>
        <source>The key to write. Keys are plain bytes, and slashes have no special meaning to etcd.</source>
        <translation>要写入的键。键只是一串字节，斜杠对 etcd 没有特殊含义。</translation>
    </message>
    <message>
        <source>The new value. The WAL does not record the old one, which comes from replaying the log.</source>
        <translation>新的值。WAL 不记录旧值，旧值要靠重放日志得到。</translation>
    </message>
    <message>
        <source>The lease to attach the key to. The key is deleted when that lease expires or is revoked.</source>
        <translation>键要绑定的租约。该租约过期或被撤销时，键会被删除。</translation>
    </message>
    <message>
        <source>If true, the response includes the earlier values. It does not affect the store.</source>
        <translation>为 true 时，响应中会带上原来的值。它不影响存储。</translation>
    </message>
    <message>
        <source>If true, the key keeps its value, which is useful for changing only its lease. The key must exist.</source>
        <translation>为 true 时，键保留原来的值，可用于只更换租约。键必须已经存在。</translation>
    </message>
    <message>
        <source>If true, the key keeps its lease. Otherwise a put without a lease detaches the key.</source>
        <translation>为 true 时，键保留原来的租约。否则不带租约的写入会解除绑定。</translation>
    </message>
    <message>
        <source>The number of versions of this key to keep, or -1 for no limit. This is Raftarium’s extension, which etcd ignores.</source>
        <translation>这个键保留多少个版本，-1 表示不限。这是 Raftarium 的扩展，etcd 会忽略它。</translation>
    </message>
    <message>
        <source>Deletes one key or a range of keys, all in one revision. The request names only the range, not the keys that were in it.</source>
        <translation>删除一个键或一个范围内的键，全部属于同一个修订版本。请求里只有范围，没有范围内具体有哪些键。</translation>
    </message>
    <message>
        <source>The key to delete, or the start of the range.</source>
        <translation>要删除的键，或者范围的起点。</translation>
    </message>
    <message>
        <source>Reads keys. A read is normally not logged, and appears here as part of a transaction that can write.</source>
        <translation>读取键。读请求通常不写日志，出现在这里是因为它属于一个可能写入的事务。</translation>
    </message>
    <message>
        <source>The key to read, or the start of the range.</source>
        <translation>要读取的键，或者范围的起点。</translation>
    </message>
    <message>
        <source>The most keys to return, or 0 for no limit.</source>
        <translation>最多返回多少个键，0 表示不限。</translation>
    </message>
    <message>
        <source>The revision at which to read, or 0 for the latest.</source>
        <translation>在哪个修订版本上读取，0 表示最新。</translation>
    </message>
    <message>
        <source>Whether the returned keys are sorted in ascending or descending order.</source>
        <translation>返回的键按升序还是降序排列。</translation>
    </message>
    <message>
        <source>What the returned keys are sorted by: key, version, value, or create or mod revision.</source>
        <translation>返回的键按什么排序：键、版本、值、创建修订版本或修改修订版本。</translation>
    </message>
    <message>
        <source>If true, a node may respond from its own store without asking the leader. It makes no difference to a read that is in the log.</source>
        <translation>为 true 时，节点可以不询问领导者，直接用自己的存储响应。对已经写入日志的读取没有影响。</translation>
    </message>
    <message>
        <source>If true, the response has the keys without their values.</source>
        <translation>为 true 时，响应只含键，不含值。</translation>
    </message>
    <message>
        <source>If true, the response has only the number of keys.</source>
        <translation>为 true 时，响应只含键的数量。</translation>
    </message>
    <message>
        <source>Leaves out the keys that were last changed before this revision.</source>
        <translation>不返回最后一次修改早于这个修订版本的键。</translation>
    </message>
    <message>
        <source>Leaves out the keys that were last changed after this revision.</source>
        <translation>不返回最后一次修改晚于这个修订版本的键。</translation>
    </message>
    <message>
        <source>Leaves out the keys that were created before this revision.</source>
        <translation>不返回创建早于这个修订版本的键。</translation>
    </message>
    <message>
        <source>Leaves out the keys that were created after this revision. A lock uses it to find the client ahead in the queue.</source>
        <translation>不返回创建晚于这个修订版本的键。锁用它来找到排在前面的客户端。</translation>
    </message>
    <message>
        <source>A transaction: if all comparisons hold, the success branch runs, and otherwise the failure branch. The WAL has both, because the comparisons are made only when the entry is applied.</source>
        <translation>事务：所有比较都成立就执行 success 分支，否则执行 failure 分支。比较要到应用条目时才进行，所以 WAL 里两个分支都有。</translation>
    </message>
    <message>
        <source>One condition of the transaction. Every node evaluates it on the same store, so all take the same branch.</source>
        <translation>事务的一个条件。每个节点都在相同的存储状态上求值，所以都会走同一个分支。</translation>
    </message>
    <message>
        <source>An operation that runs if all comparisons hold. All writes of a transaction share one revision.</source>
        <translation>所有比较都成立时执行的操作。一个事务的所有写入共用一个修订版本。</translation>
    </message>
    <message>
        <source>An operation that runs if a comparison fails. It often reads the key, so that the client can retry.</source>
        <translation>有一项比较不成立时执行的操作。常用来读取该键，方便客户端重试。</translation>
    </message>
    <message>
        <source>The operator of the comparison: equal, not equal, greater or less.</source>
        <translation>比较运算符：等于、不等于、大于或小于。</translation>
    </message>
    <message>
        <source>Which property of the key is compared: its version, create revision, mod revision, value or lease.</source>
        <translation>比较键的哪个属性：版本、创建修订版本、修改修订版本、值或租约。</translation>
    </message>
    <message>
        <source>The key whose current state is compared.</source>
        <translation>要比较其当前状态的键。</translation>
    </message>
    <message>
        <source>The number that the key’s version is compared with. The version counts the puts since the key was created, and is 0 if it does not exist.</source>
        <translation>与键的版本相比较的数。版本是键创建以来的写入次数，键不存在时为 0。</translation>
    </message>
    <message>
        <source>The number that the key’s mod revision is compared with. Equality means that nobody has changed the key since the client read it.</source>
        <translation>与键的修改修订版本相比较的数。两者相等，说明客户端读取之后没有人改过这个键。</translation>
    </message>
    <message>
        <source>The bytes that the key’s value is compared with. The comparison fails if the key does not exist.</source>
        <translation>与键的值相比较的字节。键不存在时比较不成立。</translation>
    </message>
    <message>
        <source>The ID that the key’s lease is compared with, or 0 for no lease.</source>
        <translation>与键的租约相比较的 ID，0 表示没有租约。</translation>
    </message>
    <message>
        <source>Discards the versions that were replaced or deleted up to a revision, to free space in the database. It does not shorten the WAL.</source>
        <translation>丢弃到某个修订版本为止已被替换或删除的版本，以释放数据库空间。它不会缩短 WAL。</translation>
    </message>
    <message>
        <source>The oldest revision that stays readable. Reads and watches before it fail afterward.</source>
        <translation>压缩后仍可读取的最早修订版本。此后对更早修订版本的读取和 watch 都会失败。</translation>
    </message>
    <message>
        <source>If true, the client gets its response only after the old versions have been removed from the database.</source>
        <translation>为 true 时，要等旧版本从数据库中删除之后才响应客户端。</translation>
    </message>
    <message>
        <source>Creates a lease. Keepalives are not logged, because only the leader tracks the remaining time.</source>
        <translation>创建租约。续约不写日志，因为只有领导者记录剩余时间。</translation>
    </message>
    <message>
        <source>The ID of the new lease, in hex. It is chosen before the request is logged, so that all nodes use the same one.</source>
        <translation>新租约的 ID（十六进制）。它在写入日志之前就已选定，所以所有节点使用同一个 ID。</translation>
    </message>
    <message>
        <source>The lease to end. The request does not list its keys, because every node knows them.</source>
        <translation>要结束的租约。请求里没有列出它的键，因为每个节点都知道。</translation>
    </message>
    <message>
        <source>Saves the remaining time of leases, so that a new leader does not restart them at their full TTL.</source>
        <translation>保存租约的剩余时间，这样新领导者不会按完整的 TTL 重新计时。</translation>
    </message>
    <message>
        <source>The remaining time of one lease.</source>
        <translation>一个租约的剩余时间。</translation>
    </message>
    <message>
        <source>The lease whose remaining time is saved.</source>
        <translation>要保存剩余时间的租约。</translation>
    </message>
    <message>
        <source>The seconds that the lease had left. A keepalive resets this to 0, which stands for the full TTL.</source>
        <translation>租约还剩多少秒。续约会把它重置为 0，表示完整的 TTL。</translation>
    </message>
    <message>
        <source>Whether the request lists, raises or disarms alarms.</source>
        <translation>请求是列出、触发还是解除告警。</translation>
    </message>
    <message>
        <source>The member that has the problem. Its alarm affects the whole cluster.</source>
        <translation>出问题的成员。它的告警会影响整个集群。</translation>
    </message>
    <message>
        <source>The kind of alarm: NOSPACE if the database is over its quota, or CORRUPT if the members’ data differs.</source>
        <translation>告警的种类：数据库超出配额时为 NOSPACE，成员之间数据不一致时为 CORRUPT。</translation>
    </message>
    <message>
        <source>Enables authentication, so later requests need a user with the right permissions. The user root must already exist.</source>
        <translation>启用认证，此后的请求都需要具备相应权限的用户。用户 root 必须已经存在。</translation>
    </message>
    <message>
        <source>Disables authentication. Users and roles are kept.</source>
        <translation>关闭认证。用户和角色仍会保留。</translation>
    </message>
    <message>
        <source>Asks whether authentication is enabled. etcd logs this read so that the response is up to date.</source>
        <translation>查询是否启用了认证。etcd 把这次读取写入日志，以保证响应是最新的。</translation>
    </message>
    <message>
        <source>The user who logs in.</source>
        <translation>登录的用户。</translation>
    </message>
    <message>
        <source>Creates a user, who has no permissions until it is granted a role.</source>
        <translation>创建用户。在被授予角色之前，该用户没有任何权限。</translation>
    </message>
    <message>
        <source>The user that this request is about. The header names the user who sent it.</source>
        <translation>这个请求涉及的用户。发送请求的用户写在请求头里。</translation>
    </message>
    <message>
        <source>Further settings of the new user.</source>
        <translation>新用户的其他设置。</translation>
    </message>
    <message>
        <source>If true, the user has no password, and can log in only with a client certificate.</source>
        <translation>为 true 时，该用户没有密码，只能凭客户端证书登录。</translation>
    </message>
    <message>
        <source>Reads a user’s roles. etcd logs this read so that the response is up to date.</source>
        <translation>读取用户的角色。etcd 把这次读取写入日志，以保证响应是最新的。</translation>
    </message>
    <message>
        <source>Gives a user a role, and so that role’s permissions.</source>
        <translation>授予用户一个角色，也就授予了该角色的权限。</translation>
    </message>
    <message>
        <source>Takes a role away from a user.</source>
        <translation>收回用户的一个角色。</translation>
    </message>
    <message>
        <source>Lists all users or all roles. etcd logs this read so that the response is up to date.</source>
        <translation>列出所有用户或所有角色。etcd 把这次读取写入日志，以保证响应是最新的。</translation>
    </message>
    <message>
        <source>Creates a role, which is a named set of permissions. It starts empty.</source>
        <translation>创建角色。角色是一组有名字的权限，起初为空。</translation>
    </message>
    <message>
        <source>The role that this request is about. Permissions belong to roles, not directly to users.</source>
        <translation>这个请求涉及的角色。权限属于角色，而不直接属于用户。</translation>
    </message>
    <message>
        <source>Deletes a role, and takes it away from all users.</source>
        <translation>删除角色，并从所有用户那里收回它。</translation>
    </message>
    <message>
        <source>Reads a role’s permissions. etcd logs this read so that the response is up to date.</source>
        <translation>读取角色的权限。etcd 把这次读取写入日志，以保证响应是最新的。</translation>
    </message>
    <message>
        <source>Lets a role read or write a key or a range of keys.</source>
        <translation>允许角色读或写一个键或一个范围内的键。</translation>
    </message>
    <message>
        <source>The permission to grant: a kind of access, and the keys that it applies to.</source>
        <translation>要授予的权限：访问方式，以及它适用的键。</translation>
    </message>
    <message>
        <source>The kind of access: READ, WRITE or READWRITE.</source>
        <translation>访问方式：READ、WRITE 或 READWRITE。</translation>
    </message>
    <message>
        <source>The key that the permission applies to, or the start of its range.</source>
        <translation>权限适用的键，或者其范围的起点。</translation>
    </message>
    <message>
        <source>Takes a permission away from a role. The range must be exactly the one that was granted.</source>
        <translation>收回角色的一项权限。范围必须与授予时完全一致。</translation>
    </message>
    <message>
        <source>Sets the cluster version, which is the lowest version of etcd among the members. It decides which features they may use.</source>
        <translation>设置集群版本，即各成员中最低的 etcd 版本。它决定成员可以使用哪些功能。</translation>
    </message>
    <message>
        <source>The new cluster version. Only its major and minor numbers count.</source>
        <translation>新的集群版本。只有主版本号和次版本号起作用。</translation>
    </message>
    <message>
        <source>Publishes a member’s name and client URLs. A member sends it at each start, and serves clients only after it is applied.</source>
        <translation>发布成员的名称和客户端 URL。成员每次启动都会发送，等它被应用之后才开始服务客户端。</translation>
    </message>
    <message>
        <source>The member that publishes its attributes.</source>
        <translation>发布自己属性的成员。</translation>
    </message>
    <message>
        <source>The name and the client URLs that the member list will show.</source>
        <translation>成员列表中将显示的名称和客户端 URL。</translation>
    </message>
    <message>
        <source>The member’s name, from its --name flag.</source>
        <translation>成员的名称，来自它的 --name 参数。</translation>
    </message>
    <message>
        <source>A URL at which clients can reach the member.</source>
        <translation>客户端可以访问该成员的一个 URL。</translation>
    </message>
    <message>
        <source>Starts or cancels a downgrade, during which members may restart with the previous minor version of etcd.</source>
        <translation>开始或取消降级。降级期间，成员可以用上一个次版本的 etcd 重启。</translation>
    </message>
    <message>
        <source>True starts the downgrade, and false cancels or ends it.</source>
        <translation>true 表示开始降级，false 表示取消或结束降级。</translation>
    </message>
    <message>
        <source>The version that the cluster is downgraded to.</source>
        <translation>集群要降级到的版本。</translation>
    </message>
    <message>
        <source>Used only by etcd’s own tests, to log an entry that claims to need a certain version.</source>
        <translation>仅供 etcd 自己的测试使用，用来写入一个声称需要特定版本的条目。</translation>
    </message>
    <message>
        <source>A request of etcd’s old v2 API. Up to 3.5, etcd still uses it to publish member names and the cluster version.</source>
        <translation>etcd 旧的 v2 API 的请求。直到 3.5，etcd 仍用它发布成员名称和集群版本。</translation>
    </message>
    <message>
        <source>The v2 operation, named like an HTTP method: PUT, POST, DELETE, QGET or SYNC.</source>
        <translation>v2 的操作，命名方式类似 HTTP 方法：PUT、POST、DELETE、QGET 或 SYNC。</translation>
    </message>
    <message>
        <source>The v2 key. etcd keeps its own data under /0, and clients’ keys under /1.</source>
        <translation>v2 的键。etcd 自己的数据放在 /0 下，客户端的键放在 /1 下。</translation>
    </message>
    <message>
        <source>The value to write to the v2 key.</source>
        <translation>要写入这个 v2 键的值。</translation>
    </message>
    <message>
        <source>If true, the v2 key is a directory. The v3 API has no directories.</source>
        <translation>为 true 时，这个 v2 键是目录。v3 API 没有目录。</translation>
    </message>
    <message>
        <source>If set, the v2 write happens only if the key has this value.</source>
        <translation>如果设置了，只有键的值等于它时才执行 v2 写入。</translation>
    </message>
    <message>
        <source>If set, the v2 write happens only if the key was last changed at this index.</source>
        <translation>如果设置了，只有键最后一次修改发生在这个索引时才执行 v2 写入。</translation>
    </message>
    <message>
        <source>If set, the v2 write happens only if the key exists (true) or does not (false).</source>
        <translation>如果设置了，只有键存在（true）或不存在（false）时才执行 v2 写入。</translation>
    </message>
    <message>
        <source>When the v2 key expires, in nanoseconds since 1970, or 0 for never. The v3 API uses leases instead.</source>
        <translation>v2 键的过期时间，以 1970 年以来的纳秒数表示，0 表示永不过期。v3 API 改用租约。</translation>
    </message>
    <message>
        <source>If true, a v2 read waits for the next change, like a watch.</source>
        <translation>为 true 时，v2 读取会等待下一次变更，类似 watch。</translation>
    </message>
    <message>
        <source>The index from which a waiting v2 read reports changes.</source>
        <translation>等待中的 v2 读取从哪个索引开始报告变更。</translation>
    </message>
    <message>
        <source>If true, the v2 request also covers everything below a directory.</source>
        <translation>为 true 时，v2 请求同时作用于目录下的所有内容。</translation>
    </message>
    <message>
        <source>If true, a v2 read returns a directory’s keys in order.</source>
        <translation>为 true 时，v2 读取按顺序返回目录中的键。</translation>
    </message>
    <message>
        <source>If true, a v2 read goes through the log, so that it is linearizable.</source>
        <translation>为 true 时，v2 读取会经过日志，从而保证线性一致。</translation>
    </message>
    <message>
        <source>The leader’s clock in a SYNC request, so that all nodes expire the same v2 keys.</source>
        <translation>SYNC 请求中领导者的时钟，让所有节点过期的 v2 键保持一致。</translation>
    </message>
    <message>
        <source>If true, a waiting v2 read reports all later changes, not only the next one.</source>
        <translation>为 true 时，等待中的 v2 读取会报告之后的所有变更，而不只是下一次。</translation>
    </message>
    <message>
        <source>If true, the v2 write only renews the key’s TTL, and notifies no watchers.</source>
        <translation>为 true 时，v2 写入只更新键的 TTL，不通知 watcher。</translation>
    </message>
    <message>
        <source>The entry’s position in the log. If a later record has the same or a lower index, a new leader has overwritten this entry.</source>
        <translation>条目在日志中的位置。如果后面的记录有相同或更小的索引，说明新领导者覆盖了这个条目。</translation>
    </message>
    <message>
        <source>The command that every node applies once the entry is committed. It is empty in a new leader’s first entry, and in place of a membership change that the leader dropped.</source>
        <translation>条目提交后每个节点都要应用的命令。新领导者的第一个条目没有命令，被领导者丢弃的成员变更也会留下这样的空条目。</translation>
    </message>
    <message>
        <source>This node’s current term. It is fsynced before the node responds, so the node never returns to an older term.</source>
        <translation>这个节点当前的任期。节点先让它落盘再应答，因此绝不会退回旧任期。</translation>
    </message>
    <message>
        <source>Data that Raft passes on without reading it. etcd stores the member’s peer URLs here, as JSON. Only the initial members also have a name here.</source>
        <translation>Raft 只负责传递、不作解读的数据。etcd 在这里以 JSON 保存成员的 peer URL。只有初始成员在这里还带有名称。</translation>
    </message>
    <message>
        <source>Identifies the request and its user. Every node checks the user’s permissions when it applies the entry, except for lease grants, compactions and alarms.</source>
        <translation>标明请求及其用户。每个节点在应用条目时都会检查该用户的权限，但创建租约、压缩和告警除外。</translation>
    </message>
    <message>
        <source>The etcd user who sent the request. With --client-cert-auth, it can be the Common Name of the client’s certificate, even if authentication is disabled.</source>
        <translation>发送请求的 etcd 用户。使用 --client-cert-auth 时，即使没有启用认证，这里也可能是客户端证书的 Common Name。</translation>
    </message>
    <message>
        <source>The revision of the users and roles when the request was authenticated. If they have changed since, a request on keys is rejected.</source>
        <translation>请求通过认证时用户和角色的修订版本。如果此后它们有过变化，针对键的请求会被拒绝。</translation>
    </message>
    <message>
        <source>The first key after the range, or a single zero byte for no upper bound. For a prefix, it is the prefix with its last byte raised by one, so /a/ ends at /a0.</source>
        <translation>范围之后的第一个键；单个零字节表示没有上界。对于前缀，就是把前缀的最后一个字节加一，所以 /a/ 的终点是 /a0。</translation>
    </message>
    <message>
        <source>The number that the key’s create revision is compared with. It equals 0 if the key does not exist.</source>
        <translation>与键的创建修订版本相比较的数。键不存在时，创建修订版本为 0。</translation>
    </message>
    <message>
        <source>How many seconds the lease lasts without a keepalive. A TTL below the minimum, 2 seconds by default, is raised when it is applied.</source>
        <translation>不续约时租约能持续多少秒。低于下限（默认 2 秒）的 TTL 会在应用时被调高。</translation>
    </message>
    <message>
        <source>Ends a lease and deletes its keys, all in one revision. The leader logs the same request when a lease expires, so only a user other than root shows that a client revoked it.</source>
        <translation>结束租约并删除它的键，全部属于同一个修订版本。租约过期时领导者写入的也是这种请求，所以只有用户不是 root 时，才能确定是客户端撤销的。</translation>
    </message>
    <message>
        <source>Raises, disarms or lists alarms. It goes through the log, so all nodes start rejecting writes at the same entry. Under NOSPACE, deletions and lease revocations still pass.</source>
        <translation>触发、解除或列出告警。它经过日志，所以所有节点从同一个条目开始拒绝写入。在 NOSPACE 告警下，仍然可以删除键和撤销租约。</translation>
    </message>
    <message>
        <source>A login. It is logged so that every node accepts the client’s simple token. A JWT is valid on every node anyway.</source>
        <translation>一次登录。写入日志是为了让每个节点都接受客户端的 simple 令牌。JWT 则本来就在所有节点上有效。</translation>
    </message>
    <message>
        <source>The password, which the app never shows. Older releases of etcd log it as plain text, and newer ones leave it empty.</source>
        <translation>密码，应用从不显示它。较早的 etcd 版本以明文写入日志，较新的版本则留空。</translation>
    </message>
    <message>
        <source>The random part of a simple token, which a JWT does not use. The app never shows it.</source>
        <translation>simple 令牌中的随机部分，JWT 不使用它。应用从不显示它。</translation>
    </message>
    <message>
        <source>The bcrypt hash of the password, computed once so that all nodes store the same one. The app never shows it.</source>
        <translation>密码的 bcrypt 哈希值，只计算一次，所以所有节点保存的都相同。应用从不显示它。</translation>
    </message>
    <message>
        <source>Deletes a user, whose requests are then denied.</source>
        <translation>删除用户，此后该用户的请求会被拒绝。</translation>
    </message>
    <message>
        <source>Changes a user’s password. It revokes the user’s simple tokens. A JWT is not revoked, but its old auth revision fails requests on keys.</source>
        <translation>修改用户的密码，并吊销其 simple 令牌。JWT 不会被吊销，但其中的认证修订版本已过时，针对键的请求会失败。</translation>
    </message>
</context>
<context>
    <name>WalHeader</name>
    <message>
        <source>Open folder…</source>
        <translation>打开文件夹…</translation>
    </message>
    <message>
        <source>Read any Raftarium or etcd WAL, even without a cluster</source>
        <translation>读取任何 Raftarium 或 etcd 的 WAL，不需要集群</translation>
    </message>
    <message>
        <source>Damage a copy…</source>
        <translation>损坏一份副本…</translation>
    </message>
    <message>
        <source>Flip a bit in a copy of these files and start a node from that copy</source>
        <translation>翻转这些文件副本中的一个比特，再用它启动节点</translation>
    </message>
    <message>
        <source>Map of the terms, snapshots and damage in this WAL</source>
        <translation>此 WAL 中任期、快照和损坏位置的分布图</translation>
    </message>
    <message>
        <source>Stopped at %1%</source>
        <translation>已在 %1% 处停止</translation>
    </message>
    <message>
        <source>Reading… %1%</source>
        <translation>正在读取… %1%</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>%1 preallocated</source>
        <translation>%1 已预分配</translation>
    </message>
</context>
<context>
    <name>WalPanel</name>
    <message>
        <source>No node is selected</source>
        <translation>没有选择节点</translation>
    </message>
    <message>
        <source>No files here</source>
        <translation>这里没有文件</translation>
    </message>
    <message>
        <source>Write-ahead log</source>
        <translation>预写日志</translation>
    </message>
    <message>
        <source>Open folder…</source>
        <translation>打开文件夹…</translation>
    </message>
    <message>
        <source>Damage a copy…</source>
        <translation>损坏一份副本…</translation>
    </message>
    <message>
        <source>stopped, %1</source>
        <translation>已停止，%1</translation>
    </message>
    <message>
        <source>Read any Raftarium or etcd WAL, even without a cluster</source>
        <translation>读取任何 Raftarium 或 etcd 的 WAL，不需要集群</translation>
    </message>
    <message>
        <source>No segments</source>
        <translation>这里没有段文件</translation>
    </message>
    <message>
        <source>Flip a bit in a copy of these files and start a node from that copy</source>
        <translation>翻转这些文件副本中的一个比特，再用它启动节点</translation>
    </message>
    <message>
        <source>Click a node to view its write-ahead log, or open a WAL folder.</source>
        <translation>点击一个节点，查看它的预写日志，或者打开文件夹。</translation>
    </message>
    <message>
        <source>Recordings do not include WAL files. Open the cluster or a WAL folder to view them.</source>
        <translation>录像不含 WAL 文件。如需查看，请打开集群或 WAL 文件夹。</translation>
    </message>
    <message>
        <source>This node has been removed, or its files are not on this machine. To view a different WAL, open its folder.</source>
        <translation>这个节点已被移除，或者它的文件不在本机。要查看其他 WAL，请打开其所在的文件夹。</translation>
    </message>
</context>
<context>
    <name>WalPlaceholder</name>
    <message>
        <source>No WAL records</source>
        <translation>没有 WAL 记录</translation>
    </message>
    <message>
        <source>A recording has no WAL</source>
        <translation>录像没有 WAL</translation>
    </message>
    <message>
        <source>Recordings do not include WAL files. Open the cluster or a WAL folder to view them.</source>
        <translation>录像不含 WAL 文件。如需查看，请打开集群或 WAL 文件夹。</translation>
    </message>
    <message>
        <source>A snapshot has no WAL</source>
        <translation>快照没有 WAL</translation>
    </message>
    <message>
        <source>A snapshot file holds only the keys. Open a member’s data directory to view its WAL.</source>
        <translation>快照文件只包含键值数据。要查看 WAL，请打开成员的数据目录。</translation>
    </message>
    <message>
        <source>No files here</source>
        <translation>这里没有文件</translation>
    </message>
    <message>
        <source>This node has been removed, or its files are not on this machine. To view a different WAL, open its folder.</source>
        <translation>这个节点已被移除，或者它的文件不在本机。要查看其他 WAL，请打开其所在的文件夹。</translation>
    </message>
    <message>
        <source>No WAL is open</source>
        <translation>未打开 WAL</translation>
    </message>
    <message>
        <source>Start a cluster, or open a data directory of Raftarium or etcd.</source>
        <translation>请启动集群，或打开 Raftarium 或 etcd 的数据目录。</translation>
    </message>
    <message>
        <source>Open folder…</source>
        <translation>打开文件夹…</translation>
    </message>
    <message>
        <source>The WAL of a remote member cannot be read</source>
        <translation>无法读取远程成员的 WAL</translation>
    </message>
    <message>
        <source>etcd’s client API does not provide the WAL. Copy a member’s data directory to this machine and open it, or join the cluster as a learner and view the learner’s WAL.</source>
        <translation>etcd 的客户端 API 不提供 WAL。可以把某个成员的数据目录复制到本机后打开，或者作为学习者加入集群，查看学习者的 WAL。</translation>
    </message>
</context>
<context>
    <name>WalSegments</name>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>%1 of %2 bytes used</source>
        <translation>已用 %1 / %2&#xa0;字节</translation>
    </message>
    <message>
        <source>%1, first index %2</source>
        <translation>%1，起始索引 %2</translation>
    </message>
    <message>
        <source>%1 (preallocated)</source>
        <translation>%1（预分配）</translation>
    </message>
    <message>
        <source>entry (colored by term)</source>
        <translation>条目（按任期着色）</translation>
    </message>
    <message>
        <source>Records in this segment. Each record’s width is proportional to its size.</source>
        <translation>本段中的记录，宽度与记录大小成正比。</translation>
    </message>
</context>
<context>
    <name>WalWorkspace</name>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Go to index</source>
        <translation>跳转到索引</translation>
    </message>
    <message>
        <source>WAL</source>
        <translation>WAL</translation>
    </message>
    <message>
        <source>Filter records</source>
        <translation>筛选记录</translation>
    </message>
    <message>
        <source>Go to an index…</source>
        <translation>转到索引…</translation>
    </message>
</context>
<context>
    <name>WatchPools</name>
    <message>
        <source>Synced</source>
        <translation>已同步</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>还有&#xa0;%n&#xa0;个</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 watches %2</source>
        <translation>%1 监听：%2</translation>
    </message>
    <message>
        <source>Unsynced</source>
        <translation>未同步</translation>
    </message>
    <message>
        <source>Victim</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>已是最新</translation>
    </message>
    <message>
        <source>slow client</source>
        <translation>客户端太慢</translation>
    </message>
    <message>
        <source>behind</source>
        <translation>落后</translation>
    </message>
</context>
<context>
    <name>WatchStage</name>
    <message>
        <source>compacted at %1</source>
        <translation>已压缩到 %1</translation>
    </message>
    <message>
        <source>next revision</source>
        <translation>下一个修订版本</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>still to come</source>
        <translation>待发送</translation>
    </message>
    <message>
        <source>held until the queue has room</source>
        <translation>暂存，直到队列有空位</translation>
    </message>
    <message>
        <source>no watchers</source>
        <translation>没有 watcher</translation>
    </message>
    <message>
        <source>Revision %1 was sent to %2</source>
        <translation>修订版本 %1 已发送给 %2</translation>
    </message>
    <message>
        <source>Revision %1 has not been sent to %2 yet</source>
        <translation>修订版本 %1 尚未发送给 %2</translation>
    </message>
    <message>
        <source>Revisions %1. Click to show more or fewer.</source>
        <translation>修订版本 %1。点击可展开或收起。</translation>
    </message>
    <message>
        <source>Show fewer revisions</source>
        <translation>收起修订版本</translation>
    </message>
    <message>
        <source>next</source>
        <translation>下一个</translation>
    </message>
    <message>
        <source>head</source>
        <translation>最新</translation>
    </message>
    <message>
        <source>Revision stream</source>
        <translation>修订版本流</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>队列</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Watchers</source>
        <translation>监听者</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>prefix</source>
        <translation>前缀</translation>
    </message>
    <message>
        <source>range</source>
        <translation>范围</translation>
    </message>
    <message numerus="yes">
        <source>%n events</source>
        <translation>
            <numerusform>%n 个事件</numerusform>
        </translation>
    </message>
    <message>
        <source>rev. %1</source>
        <translation>修订 %1</translation>
    </message>
    <message>
        <source>canceled:</source>
        <translation>已取消：</translation>
    </message>
    <message>
        <source>compacted</source>
        <translation>已压缩</translation>
    </message>
    <message>
        <source>not reading</source>
        <translation>不再读取</translation>
    </message>
    <message>
        <source>too slow</source>
        <translation>太慢</translation>
    </message>
    <message>
        <source>past events</source>
        <translation>历史事件</translation>
    </message>
    <message>
        <source>new events</source>
        <translation>新事件</translation>
    </message>
    <message>
        <source>nothing yet</source>
        <translation>尚无事件</translation>
    </message>
    <message>
        <source>no match</source>
        <translation>不匹配</translation>
    </message>
    <message>
        <source>revision %1 is gone</source>
        <translation>修订版本 %1 已不存在</translation>
    </message>
    <message>
        <source>caught up</source>
        <translation>已追上</translation>
    </message>
    <message>
        <source>full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>has room</source>
        <translation>未满</translation>
    </message>
    <message>
        <source>%1 (%2) watches %3 for client %4. Next revision: %5</source>
        <translation>%1（%2）为客户端 %4 监听 %3。下一个修订版本：%5</translation>
    </message>
    <message>
        <source>Revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>Queue of client %1: %2 of %3 slots are in use</source>
        <translation>客户端 %1 的队列：已用 %2，容量 %3</translation>
    </message>
    <message>
        <source>+%1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>未记录</translation>
    </message>
    <message>
        <source>%1 revisions/s</source>
        <translation>每秒 %1 个修订版本</translation>
    </message>
    <message>
        <source>Synced</source>
        <translation>synced 组</translation>
    </message>
    <message>
        <source>up to date</source>
        <translation>已同步</translation>
    </message>
    <message>
        <source>receives events as they happen</source>
        <translation>变更一发生就收到事件</translation>
    </message>
    <message>
        <source>Unsynced</source>
        <translation>unsynced 组</translation>
    </message>
    <message>
        <source>reads past events from the store</source>
        <translation>从存储中读取历史事件</translation>
    </message>
    <message>
        <source>Victim</source>
        <translation>victim 组</translation>
    </message>
    <message>
        <source>client too slow</source>
        <translation>客户端太慢</translation>
    </message>
    <message>
        <source>is blocked because its client is too slow</source>
        <translation>因客户端太慢而阻塞</translation>
    </message>
    <message>
        <source>Canceled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>too far behind</source>
        <translation>落后太多</translation>
    </message>
    <message>
        <source>needed a revision that has been compacted</source>
        <translation>所需的修订版本已被压缩</translation>
    </message>
    <message>
        <source>This node is down, so its watchers are gone.</source>
        <translation>此节点已宕机，其 watcher 已不存在。</translation>
    </message>
    <message>
        <source>This node is not reporting its watchers.</source>
        <translation>此节点没有上报 watcher。</translation>
    </message>
    <message>
        <source>No watcher is in the groups shown here.</source>
        <translation>所显示的组中没有 watcher。</translation>
    </message>
    <message>
        <source>No watchers here. Select another node.</source>
        <translation>这里没有 watcher，请选择其他节点。</translation>
    </message>
    <message>
        <source>No client is watching this node yet.</source>
        <translation>还没有客户端在此节点上监听。</translation>
    </message>
    <message>
        <source>%1 is at revision %2. Its watchers: %3 synced, %4 unsynced, %5 victim.</source>
        <translation>%1 的修订版本是 %2。它的 watcher：%3 个 synced，%4 个 unsynced，%5 个 victim。</translation>
    </message>
    <message>
        <source>No node has reported yet.</source>
        <translation>还没有节点上报状态。</translation>
    </message>
    <message numerus="yes">
        <source>%n revisions to go</source>
        <translation>
            <numerusform>还差 %n 个修订版本</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n events held</source>
        <translation>
            <numerusform>暂存 %n 个事件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>caught up: %n events sent</source>
        <translation>
            <numerusform>已追上：共发送 %n 个事件</numerusform>
        </translation>
    </message>
    <message>
        <source>catching up</source>
        <translation>正在追赶</translation>
    </message>
    <message>
        <source>catch-up is stalled</source>
        <translation>追赶已暂停</translation>
    </message>
    <message>
        <source>etcd does not report its watchers, so they cannot be shown.</source>
        <translation>etcd 不报告它的监听者，因此无法显示。</translation>
    </message>
    <message>
        <source>last batch</source>
        <translation>最后一批</translation>
    </message>
    <message>
        <source>waits for revision %1</source>
        <translation>等待修订版本 %1</translation>
    </message>
</context>
<context>
    <name>WatchStreams</name>
    <message>
        <source>Streams</source>
        <translation>流</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>缓慢</translation>
    </message>
    <message numerus="yes">
        <source>%1 · %n watches</source>
        <translation>
            <numerusform>%1 · %n&#xa0;个监听</numerusform>
        </translation>
    </message>
    <message>
        <source>full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>Stop this watch</source>
        <translation>停止这个监听</translation>
    </message>
    <message>
        <source>last 60 s, bar = median</source>
        <translation>最近 60 秒，竖线 = 中位数</translation>
    </message>
    <message>
        <source>unread responses</source>
        <translation>未读取的应答</translation>
    </message>
    <message>
        <source>%1 is not reading</source>
        <translation>%1 没有读取</translation>
    </message>
    <message>
        <source>Commit-to-client latency</source>
        <translation>从提交到客户端</translation>
    </message>
    <message>
        <source>Latency from commit to client delivery</source>
        <translation>从提交到客户端的时间</translation>
    </message>
    <message>
        <source>Circles show how long each event took to be queued. The time the client takes to read the event isn’t measured.</source>
        <translation>圆圈表示事件进入队列之前的耗时，不含客户端读取的时间。</translation>
    </message>
</context>
<context>
    <name>WatchesPanel</name>
    <message>
        <source>No node has confirmed the watch yet, so it may miss changes made now.</source>
        <translation>还没有节点确认这个监听，因此它可能错过此时的变更。</translation>
    </message>
    <message>
        <source>Starting the watch</source>
        <translation>正在创建监听</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>put</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>原为 %1</translation>
    </message>
    <message>
        <source>Waiting for a change</source>
        <translation>等待变更</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%1 serves %n watches</source>
        <translation>
            <numerusform>%1 上有 %n&#xa0;个监听</numerusform>
        </translation>
    </message>
    <message>
        <source>history</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Watch %1</source>
        <translation>监听：%1</translation>
    </message>
    <message>
        <source>Watcher</source>
        <translation>监听者</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Watchers on</source>
        <translation>所在节点</translation>
    </message>
    <message>
        <source>No events yet</source>
        <translation>还没有事件</translation>
    </message>
    <message>
        <source>Enter a key prefix and press Watch. Start at revision 1 to replay history.</source>
        <translation>输入键前缀，再按“监听”。从修订版本 1 开始可回放历史。</translation>
    </message>
    <message>
        <source>Events delivered in the last 60 s appear here.</source>
        <translation>这里显示各成员最近 60 秒送出的事件。</translation>
    </message>
    <message>
        <source>Events are never dropped. If a watcher falls behind, it receives the events later, in order.</source>
        <translation>事件不会丢失：落后的 watcher 稍后会按顺序收到它们。</translation>
    </message>
    <message>
        <source>Put or delete a watched key to see an event.</source>
        <translation>写入或删除被监听的键，即可看到事件。</translation>
    </message>
    <message>
        <source>%1’s watchers are unknown because etcd does not report them.</source>
        <translation>etcd 不报告 watcher，因此 %1 的 watcher 未知。</translation>
    </message>
    <message>
        <source>The recording does not include the events that etcd delivered.</source>
        <translation>录像中不包含 etcd 发送的事件。</translation>
    </message>
</context>
<context>
    <name>WelcomeScreen</name>
    <message>
        <source>Welcome to Raftarium</source>
        <translation>欢迎使用 Raftarium</translation>
    </message>
    <message>
        <source>Learn how Raft and etcd work by watching a real cluster, and by breaking it.</source>
        <translation>观察一个真实的集群，再亲手制造故障，弄懂 Raft 和 etcd 的原理。</translation>
    </message>
    <message>
        <source>Raft in two minutes</source>
        <translation>两分钟看懂 Raft</translation>
    </message>
    <message>
        <source>New here? Start with this short demo.</source>
        <translation>第一次来？先看看这段简短的演示。</translation>
    </message>
    <message>
        <source>Explore a cluster</source>
        <translation>自由探索集群</translation>
    </message>
    <message>
        <source>Write keys, kill nodes and draw partitions.</source>
        <translation>写入键、杀死节点、画出网络分区。</translation>
    </message>
    <message>
        <source>Take a one-minute tour of the window</source>
        <translation>一分钟了解这个窗口</translation>
    </message>
    <message>
        <source>Already running etcd?</source>
        <translation>已经在使用 etcd？</translation>
    </message>
    <message>
        <source>Open files…</source>
        <translation>打开文件…</translation>
    </message>
    <message>
        <source>Connect to etcd…</source>
        <translation>连接到 etcd…</translation>
    </message>
    <message>
        <source>Solve a puzzle</source>
        <translation>解一道谜题</translation>
    </message>
    <message>
        <source>Break a real cluster, one move at a time.</source>
        <translation>一步一步，弄坏一个真实的集群。</translation>
    </message>
    <message>
        <source>Guide</source>
        <translation>指南</translation>
    </message>
    <message>
        <source>Start from the logs on a slide…</source>
        <translation>从课件上的日志开始…</translation>
    </message>
    <message>
        <source>Take the course</source>
        <translation>学习课程</translation>
    </message>
    <message>
        <source>From elections to backups in two hours.</source>
        <translation>两小时，从选举学到备份。</translation>
    </message>
</context>
<context>
    <name>Why</name>
    <message>
        <source>Watcher {1} on {0} starts as synced, so it gets each change from revision {2} on as it is applied</source>
        <translation>{0} 上的 watcher {1} 一创建就处于 synced 状态，从修订版本 {2} 起，每次修改一应用就会收到</translation>
    </message>
    <message>
        <source>{0} won term {1} when it started, before its first report</source>
        <translation>{0} 在启动时、第一次上报状态之前就赢得了任期 {1} 的选举</translation>
    </message>
    <message>
        <source>{0} is the only voter, so it elected itself in term {1} when it started</source>
        <translation>{0} 是唯一的投票成员，所以启动时就在任期 {1} 选举了自己</translation>
    </message>
    <message>
        <source>Entry {0} is on the disks of {1}</source>
        <translation>条目&#xa0;{0} 在这些成员的磁盘上：{1}</translation>
    </message>
    <message>
        <source>by {0}</source>
        <translation>由 {0} 执行</translation>
    </message>
    <message>
        <source>{0} follows {1}, the leader of term {2}</source>
        <translation>{0} 跟随任期&#xa0;{2} 的领导者 {1}</translation>
    </message>
    <message>
        <source>{0} has been in this state since before the recording began</source>
        <translation>{0} 在录制开始之前就已处于此状态</translation>
    </message>
    <message>
        <source>{0} of {1} (need {2})</source>
        <translation>已有 {0}/{1}（需 {2}）</translation>
    </message>
    <message>
        <source>manually</source>
        <translation>手动操作</translation>
    </message>
    <message>
        <source>Entry {0} of term {1} will never be committed because an entry of term {2} was committed in its place</source>
        <translation>任期&#xa0;{1} 的条目&#xa0;{0} 永远不会提交，因为同一索引上已提交了任期&#xa0;{2} 的条目</translation>
    </message>
    <message>
        <source>{0} is down</source>
        <translation>{0} 已宕机</translation>
    </message>
    <message>
        <source>{0} and {1} cannot reach each other</source>
        <translation>{0} 和 {1} 不能互通</translation>
    </message>
    <message>
        <source>{0} has not acknowledged entry {1} yet</source>
        <translation>{0} 还没有确认条目&#xa0;{1}</translation>
    </message>
    <message>
        <source>{0} has not reported receiving this message from {1}</source>
        <translation>{0} 没有报告收到来自 {1} 的这条消息</translation>
    </message>
    <message>
        <source>{0} appends entry {1} to its log and sends the entry to the other nodes</source>
        <translation>{0} 把条目&#xa0;{1} 写入自己的日志，并发给其他成员</translation>
    </message>
    <message>
        <source>{0} gets votes from {1} in term {2} because its log is at least as up to date</source>
        <translation>{0} 在任期 {2} 得到 {1} 的选票，因为它的日志至少和对方的一样新</translation>
    </message>
    <message>
        <source>{0}’s election timer had {1} ms left</source>
        <translation>{0} 的选举计时器还剩 {1} 毫秒</translation>
    </message>
    <message>
        <source>Entry {0} is not committed because there is no leader to confirm that a majority has stored it</source>
        <translation>条目 {0} 尚未提交，因为没有领导者来确认多数派已存储它</translation>
    </message>
    <message>
        <source>Entry {0} is stored on a majority of the voters, but it is from the earlier term {1}. The leader of term {2} can only commit this entry along with the first entry of the new term</source>
        <translation>条目&#xa0;{0} 已存储在多数投票成员上，但它属于较早的任期&#xa0;{1}。任期&#xa0;{2} 的领导者只能把它连同新任期的第一个条目一起提交</translation>
    </message>
    <message>
        <source>Entry {0} is not committed because only {1} of {2} voters have it (quorum: {3})</source>
        <translation>条目&#xa0;{0} 尚未提交：{2}&#xa0;个投票成员中只有&#xa0;{1}&#xa0;个存有该条目，需要&#xa0;{3}&#xa0;个</translation>
    </message>
    <message>
        <source>{0} applies entry {1}, which deletes {2} and leaves a tombstone at revision {3}</source>
        <translation>{0} 应用条目 {1}，删除 {2}，并在修订版本 {3} 留下墓碑</translation>
    </message>
    <message>
        <source>{0} applies entry {1}, which writes version {2} of {3} at revision {4}</source>
        <translation>{0} 应用条目 {1}，在修订版本 {4} 写入 {3} 的版本 {2}</translation>
    </message>
    <message>
        <source>{0} reads the range from {1} at revision {2}, and the first key is in backend row {3}.{4}</source>
        <translation>{0} 在修订版本 {2} 读取从 {1} 开始的范围，第一个键位于后端的第 {3}.{4} 行</translation>
    </message>
    <message>
        <source>{0} returns backend row {1}.{2} because it is the newest change to {3} at or before revision {4}</source>
        <translation>{0} 返回后端的第 {1}.{2} 行，因为它是修订版本 {4} 及之前对 {3} 的最后一次修改</translation>
    </message>
    <message>
        <source>{0} returns nothing for {1} because no matching key exists at revision {2}</source>
        <translation>{0} 读取 {1} 没有结果，因为修订版本 {2} 中没有匹配的键</translation>
    </message>
    <message>
        <source>{0} rejects the read of {1} because revision {2} has been compacted</source>
        <translation>{0} 拒绝读取 {1}，因为修订版本 {2} 已被压缩</translation>
    </message>
    <message>
        <source>{0} rejects the read of {1} at revision {2} because its store is only at revision {3}</source>
        <translation>{0} 拒绝在修订版本 {2} 读取 {1}，因为它的存储只到修订版本 {3}</translation>
    </message>
    <message>
        <source>{0} calls fsync, which makes its WAL durable up to entry {1}</source>
        <translation>{0} 调用 fsync，WAL 中直到条目 {1} 的内容都已落盘</translation>
    </message>
    <message>
        <source>{0} saves its backend with consistent index {1}, so a restart replays only the later entries</source>
        <translation>{0} 保存后端，一致性索引为 {1}，因此重启时只需重放之后的条目</translation>
    </message>
    <message>
        <source>{0} finishes the compaction at revision {1} and removes obsolete backend rows ({2} in total)</source>
        <translation>{0} 完成修订版本 {1} 的压缩，删除了后端中过时的行（共 {2} 行）</translation>
    </message>
    <message>
        <source>{0} compacts its store at revision {1}, so earlier revisions can no longer be read or watched</source>
        <translation>{0} 将存储压缩到修订版本 {1}，更早的修订版本不能再读取或监听</translation>
    </message>
    <message>
        <source>{0} sends revision {1} to watcher {2} because it changed a key that the watcher covers</source>
        <translation>{0} 把修订版本 {1} 发给 watcher {2}，因为它修改了该 watcher 监听的键</translation>
    </message>
    <message>
        <source>Unsynced watcher {1} on {0} has read a batch of history and continues at revision {2}</source>
        <translation>{0} 上的 unsynced watcher {1} 读完了一批历史，将从修订版本 {2} 继续</translation>
    </message>
    <message>
        <source>Flow control blocks stream {1} on {0} because the client is not reading (queue: {2} of {3})</source>
        <translation>客户端没有读取，流量控制阻塞了 {0} 上的流 {1}（队列：{2}/{3}）</translation>
    </message>
    <message>
        <source>Stream {1} on {0} is not blocked, so events leave its queue (queue: {2} of {3})</source>
        <translation>{0} 上的流 {1} 没有阻塞，事件正常离开队列（队列：{2}/{3}）</translation>
    </message>
    <message>
        <source>Watcher {1} on {0} is canceled ({2})</source>
        <translation>{0} 上的 watcher {1} 被取消（{2}）</translation>
    </message>
    <message>
        <source>Watcher {1} on {0} is synced, so it gets each change as it is applied ({2})</source>
        <translation>{0} 上的 watcher {1} 处于 synced 状态，每次修改一应用就会收到（{2}）</translation>
    </message>
    <message>
        <source>Watcher {1} on {0} is unsynced, so it must first read the revisions that it missed ({2})</source>
        <translation>{0} 上的 watcher {1} 处于 unsynced 状态，必须先读取错过的修订版本（{2}）</translation>
    </message>
    <message>
        <source>Watcher {1} on {0} is a victim, so it holds its events until its stream has room ({2})</source>
        <translation>{0} 上的 watcher {1} 成为 victim，它会保留事件，直到所在的流有空位（{2}）</translation>
    </message>
    <message>
        <source>{0} writes entry {1} of term {2} to its WAL because only durable copies count toward the quorum</source>
        <translation>{0} 把任期 {2} 的条目 {1} 写入 WAL，因为只有已落盘的副本才计入多数派</translation>
    </message>
    <message>
        <source>{0} writes a HardState record so that its term ({1}), vote and commit index ({2}) survive a restart</source>
        <translation>{0} 写入 HardState 记录，使任期（{1}）、投票和提交索引（{2}）在重启后得以保留</translation>
    </message>
    <message>
        <source>{0} writes a snapshot record so that a restart needs only the entries after index {1}</source>
        <translation>{0} 写入快照记录，这样重启时只需要索引 {1} 之后的条目</translation>
    </message>
    <message>
        <source>{0} starts each WAL segment with its member ID and cluster ID</source>
        <translation>{0} 在每个 WAL 段的开头写入成员 ID 和集群 ID</translation>
    </message>
    <message>
        <source>{0} starts each WAL segment with a CRC record, which continues the checksum of the previous segment</source>
        <translation>{0} 在每个 WAL 段的开头写入 CRC 记录，用来延续上一段的校验和</translation>
    </message>
    <message>
        <source>{0} wrote a WAL record of an unknown type</source>
        <translation>{0} 写入了一条未知类型的 WAL 记录</translation>
    </message>
    <message>
        <source>Entry {0} is committed, but its commit was not recorded</source>
        <translation>条目 {0} 已提交，但提交的过程没有被记录</translation>
    </message>
    <message>
        <source>The write that created revision {0} was not recorded</source>
        <translation>产生修订版本 {0} 的写入没有被记录</translation>
    </message>
    <message>
        <source>{0} has not sent revision {1} to watcher {2} because the queue of its stream is full</source>
        <translation>{0} 还没有把修订版本 {1} 发给 watcher {2}，因为所在流的队列已满</translation>
    </message>
    <message>
        <source>{0} has not sent revision {1} to watcher {2} because the watcher is still catching up</source>
        <translation>{0} 还没有把修订版本 {1} 发给 watcher {2}，因为该 watcher 仍在追赶</translation>
    </message>
    <message>
        <source>{0} has not reported sending revision {1} to watcher {2}</source>
        <translation>{0} 没有报告已把修订版本 {1} 发给 watcher {2}</translation>
    </message>
    <message>
        <source>Entry {0} is on the disk of {1}</source>
        <translation>条目&#xa0;{0} 在 {1} 的磁盘上</translation>
    </message>
    <message>
        <source>The evidence ends here. Polling {0} does not show its messages, votes or log</source>
        <translation>证据到此为止。轮询 {0} 看不到它的消息、投票和日志</translation>
    </message>
    <message>
        <source>The evidence ends here. Either {0} is down, or only the connection to it has failed</source>
        <translation>证据到此为止。可能是 {0} 已宕机，也可能只是到它的连接断了</translation>
    </message>
    <message>
        <source>The evidence ends here. {0} runs etcd, which does not report its election timer</source>
        <translation>证据到此为止。{0} 运行的是 etcd，它不报告选举计时器</translation>
    </message>
    <message>
        <source>The evidence ends here. {0} runs etcd, which does not report client requests</source>
        <translation>证据到此为止。{0} 运行的是 etcd，它不报告客户端请求</translation>
    </message>
    <message>
        <source>A watch on {0} shows that {1} was deleted at revision {2}</source>
        <translation>对 {0} 的 watch 显示，{1} 在修订版本 {2} 被删除</translation>
    </message>
    <message>
        <source>A watch on {0} shows that {1} was written at revision {2}</source>
        <translation>对 {0} 的 watch 显示，{1} 在修订版本 {2} 被写入</translation>
    </message>
    <message>
        <source>{0} has stored its log up to entry {1}</source>
        <translation>{0} 的日志已存储到条目 {1}</translation>
    </message>
    <message>
        <source>{0} cannot be observed from here, but it was last reported as the leader of term {1}</source>
        <translation>从本机无法观察 {0}，但根据最近的报告，它是任期 {1} 的领导者</translation>
    </message>
    <message>
        <source>{0}’s role is unknown because nothing about it has been observed</source>
        <translation>还没有观察到 {0} 的任何状态，所以它的角色未知</translation>
    </message>
    <message>
        <source>{1} sent this message, but its arrival at {0} cannot be observed</source>
        <translation>{1} 发出了这条消息，但无法观察它是否到达 {0}</translation>
    </message>
    <message>
        <source>Entry {0} is not known to be committed, and it is unknown whether it is stored on {1}</source>
        <translation>尚未看到条目 {0} 被提交，也无法得知 {1} 是否已存储它</translation>
    </message>
    <message>
        <source>{0} is frozen</source>
        <translation>{0} 已冻结</translation>
    </message>
    <message>
        <source>{0} must fsync first, but its disk is frozen</source>
        <translation>{0} 必须先落盘，但它的磁盘卡住了</translation>
    </message>
    <message>
        <source>{0} must fsync first, but its disk is slow</source>
        <translation>{0} 必须先落盘，但它的磁盘很慢</translation>
    </message>
    <message>
        <source>Entry {0} is stored on {1} of {2} voters, but {3} has fewer than the {4} acknowledgments that it needs</source>
        <translation>条目 {0} 已存储在 {2} 个投票成员中的 {1} 个上，但 {3} 收到的确认还不足所需的 {4} 个</translation>
    </message>
    <message>
        <source>{0} is a learner, so it gets the log, but does not count toward a majority or start elections</source>
        <translation>{0} 是学习者，所以它接收日志，但不计入多数派，也不发起选举</translation>
    </message>
    <message>
        <source>{0} has no response from {1} yet</source>
        <translation>{0} 还没有收到 {1} 的响应</translation>
    </message>
    <message>
        <source>Entry {0} adds {1} as a learner</source>
        <translation>条目 {0} 把 {1} 添加为学习者</translation>
    </message>
    <message>
        <source>{0} campaigns for term {1} soon after its start, because a starting node skips most of its first timeout</source>
        <translation>{0} 启动后不久就竞选任期 {1}，因为刚启动的节点会跳过第一次超时的大部分时间</translation>
    </message>
    <message>
        <source>{0} has not heard from a leader within its timeout of {1} ms, so it campaigns for term {2}</source>
        <translation>{0} 在 {1} 毫秒的超时内没有收到领导者的消息，所以竞选任期 {2}</translation>
    </message>
    <message>
        <source>{0} has not heard from a leader within its timeout of {1} ms, so it requests pre-votes for term {2}</source>
        <translation>{0} 在 {1} 毫秒的超时内没有收到领导者的消息，所以为任期 {2} 请求预投票</translation>
    </message>
</context>
<context>
    <name>WhyButton</name>
    <message>
        <source>Why ▴</source>
        <translation>为什么 ▴</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Hide the causes</source>
        <translation>收起原因</translation>
    </message>
</context>
<context>
    <name>WhySheet</name>
    <message>
        <source>Hide the causes</source>
        <translation>收起原因</translation>
    </message>
</context>
<context>
    <name>WhySteps</name>
    <message>
        <source>No earlier cause was recorded.</source>
        <translation>没有记录到更早的原因。</translation>
    </message>
    <message>
        <source>Some causes were not recorded.</source>
        <translation>有些原因没有记录。</translation>
    </message>
</context>
<context>
    <name>Window</name>
    <message>
        <source>The window could not be drawn. Is a display available?</source>
        <translation>无法绘制窗口。是否有可用的显示器？</translation>
    </message>
    <message>
        <source>Cannot write {0}. Check that the folder exists and that the file name ends in .png.</source>
        <translation>无法写入 {0}。请检查文件夹是否存在，以及名称是否以 .png 结尾。</translation>
    </message>
</context>
<context>
    <name>WorkProgress</name>
    <message>
        <source>Stopping…</source>
        <translation>正在停止……</translation>
    </message>
    <message>
        <source>Writing…</source>
        <translation>正在写入……</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>正在读取……</translation>
    </message>
    <message numerus="yes">
        <source>Reading… %Ln keys so far</source>
        <translation>
            <numerusform>正在读取：已读 %Ln&#xa0;个键</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Writing: %1 of %Ln keys</source>
        <translation>
            <numerusform>正在写入：已完成 %1 个，共 %Ln 个键</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Comparing with the cluster: %1 of %Ln keys</source>
        <translation>
            <numerusform>正在与集群比较：已完成 %1 个，共 %Ln 个键</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>WorkspaceSwitch</name>
    <message>
        <source>Post-mortem</source>
        <translation>事后分析</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>WAL</source>
        <translation>WAL</translation>
    </message>
    <message>
        <source>Workspace</source>
        <translation>工作区</translation>
    </message>
</context>
<context>
    <name>Workspaces</name>
    <message>
        <source>Workspaces</source>
        <translation>工作区</translation>
    </message>
    <message>
        <source>Cluster, Keys or WAL</source>
        <translation>集群、键或 WAL</translation>
    </message>
    <message>
        <source>Cluster workspace</source>
        <translation>集群工作区</translation>
    </message>
    <message>
        <source>Keys workspace</source>
        <translation>键工作区</translation>
    </message>
    <message>
        <source>WAL workspace</source>
        <translation>WAL 工作区</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>New key…</source>
        <translation>新建键…</translation>
    </message>
    <message>
        <source>put create add</source>
        <translation>put 写入 创建 添加</translation>
    </message>
    <message>
        <source>Edit the selected key</source>
        <translation>编辑选中的键</translation>
    </message>
    <message>
        <source>change value</source>
        <translation>修改 值</translation>
    </message>
    <message>
        <source>Delete the selected keys…</source>
        <translation>删除选中的键…</translation>
    </message>
    <message>
        <source>remove prefix</source>
        <translation>移除 前缀</translation>
    </message>
    <message>
        <source>Import keys…</source>
        <translation>导入键…</translation>
    </message>
    <message>
        <source>load file JSON</source>
        <translation>加载 文件 JSON</translation>
    </message>
    <message>
        <source>Export keys…</source>
        <translation>导出键…</translation>
    </message>
    <message>
        <source>save file JSON YAML</source>
        <translation>保存 文件 JSON YAML</translation>
    </message>
    <message>
        <source>Copy keys…</source>
        <translation>复制键…</translation>
    </message>
    <message>
        <source>duplicate prefix</source>
        <translation>拷贝 前缀</translation>
    </message>
    <message>
        <source>Move keys…</source>
        <translation>移动键…</translation>
    </message>
    <message>
        <source>rename prefix</source>
        <translation>重命名 改名 前缀</translation>
    </message>
    <message>
        <source>Restore keys…</source>
        <translation>恢复键…</translation>
    </message>
    <message>
        <source>recover deleted undelete undo backup</source>
        <translation>找回 误删 已删除 撤销 备份</translation>
    </message>
    <message>
        <source>Return from a cross-link</source>
        <translation>从交叉链接返回</translation>
    </message>
    <message>
        <source>Next pane</source>
        <translation>下一个窗格</translation>
    </message>
    <message>
        <source>To import keys, first go to a cluster that you can write to.</source>
        <translation>要导入键，请先切换到一个可写的集群。</translation>
    </message>
</context>
<context>
    <name>WriteButton</name>
    <message>
        <source>This connection is read-only. You can allow writes from the menu.</source>
        <translation>此连接是只读的。可以在菜单中允许写入。</translation>
    </message>
</context>
<context>
    <name>WriteDialog</name>
    <message>
        <source>Choose the cluster to write to.</source>
        <translation>请选择要写入的集群。</translation>
    </message>
    <message>
        <source>Enter the new prefix.</source>
        <translation>请输入新的前缀。</translation>
    </message>
    <message>
        <source>Enter the new name.</source>
        <translation>请输入新的名称。</translation>
    </message>
    <message>
        <source>Import keys</source>
        <translation>导入键</translation>
    </message>
    <message>
        <source>Copy keys</source>
        <translation>复制键</translation>
    </message>
    <message>
        <source>Move keys</source>
        <translation>移动键</translation>
    </message>
    <message>
        <source>Undo the selected changes</source>
        <translation>撤销选中的变更</translation>
    </message>
    <message>
        <source>Restore keys</source>
        <translation>恢复键</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>移动</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>The cluster is paused, so a write waits until you run it.</source>
        <translation>集群已暂停，写入要等到集群继续运行后才能完成。</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>From</source>
        <translation>源</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>To</source>
        <translation>目标</translation>
    </message>
    <message>
        <source>new prefix</source>
        <translation>新前缀</translation>
    </message>
    <message>
        <source>new name</source>
        <translation>新名称</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Choose a cluster…</source>
        <translation>选择集群…</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>更改…</translation>
    </message>
    <message>
        <source>Overwrite newer changes</source>
        <translation>覆盖更新的变更</translation>
    </message>
    <message>
        <source>Overwrite existing keys</source>
        <translation>覆盖现有键</translation>
    </message>
    <message>
        <source>To finish, click “Preview again”. It compares the keys with the cluster as it is now.</source>
        <translation>要完成剩余的部分，请点击“重新预览”，它会按集群的当前状态重新比较。</translation>
    </message>
    <message>
        <source>Keys get back their value at A, or else their last known value. Keys added since A are deleted.</source>
        <translation>键会恢复为 A 处的值；如果未知，则恢复为最后已知的值。A 之后新增的键会被删除。</translation>
    </message>
    <message>
        <source>The keys are copied as of revision %1.</source>
        <translation>复制的是修订版本 %1 时的键。</translation>
    </message>
    <message>
        <source>Preview again</source>
        <translation>重新预览</translation>
    </message>
    <message>
        <source>Copy report</source>
        <translation>复制报告</translation>
    </message>
    <message numerus="yes">
        <source>Finished: %Ln changes were written to %1</source>
        <translation>
            <numerusform>已完成：已向 %1 写入 %Ln 项变更</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Not finished: %1 of %Ln changes were written to %2</source>
        <translation>
            <numerusform>未完成：%Ln 项变更中有 %1 项已写入 %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Overwrite or delete newer keys</source>
        <translation>覆盖或删除较新的键</translation>
    </message>
    <message>
        <source>No deleted keys match. Check the name, including any leading slash. If the keys still exist in this store, choose “All keys as of revision”.</source>
        <translation>没有匹配的已删除键。请检查名称，包括开头的斜杠。如果这些键在此存储中仍然存在，请选择“某修订版本时的所有键”。</translation>
    </message>
    <message>
        <source>No keys match. Check the name, including any leading slash.</source>
        <translation>没有匹配的键。请检查名称，包括开头的斜杠。</translation>
    </message>
    <message>
        <source>No node is reachable.</source>
        <translation>没有可连接的节点。</translation>
    </message>
    <message>
        <source>Choose a file from Raftarium’s Export, “etcdctl get --prefix -w json” or “consul kv export”.</source>
        <translation>请选择 Raftarium 导出的文件，或“etcdctl get --prefix -w json”、“consul kv export”的输出。</translation>
    </message>
</context>
<context>
    <name>WriteGroup</name>
    <message>
        <source>Write a key</source>
        <translation>写入一个键</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Put</source>
        <translation>写入</translation>
    </message>
</context>
<context>
    <name>WritesTable</name>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>Stored on</source>
        <translation>所在成员</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>None. Every write in these logs is also in a database.</source>
        <translation>无。这些日志中的每次写入都已存入数据库。</translation>
    </message>
    <message>
        <source>Entry %1: %2</source>
        <translation>条目 %1：%2</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Actions</name>
    <message>
        <source>%1 was deleted at revision %2.</source>
        <translation>%1 已在修订版本&#xa0;%2 删除。</translation>
    </message>
    <message>
        <source>There is no running cluster to write to.</source>
        <translation>没有正在运行、可以写入的集群。</translation>
    </message>
    <message numerus="yes">
        <source>%n keys were deleted at revision %1.</source>
        <translation>
            <numerusform>%n&#xa0;个键已在修订版本&#xa0;%1 删除。</numerusform>
        </translation>
    </message>
    <message>
        <source>The value was written at revision %1.</source>
        <translation>值已写入，修订版本 %1。</translation>
    </message>
    <message>
        <source>Cluster %1 was forked from this cluster’s current state.</source>
        <translation>集群 %1 已从这个集群的当前状态克隆。</translation>
    </message>
    <message>
        <source>%1 was not deleted because another client changed or deleted it.</source>
        <translation>%1 没有被删除，因为其他客户端已修改或删除了它。</translation>
    </message>
    <message>
        <source>This is a recording, so there is no cluster to control.</source>
        <translation>这是录像：没有可以操作的集群。</translation>
    </message>
    <message>
        <source>%1 was not written because it already exists. To change it, use Edit in the Keys tab.</source>
        <translation>%1 已存在，因此没有写入。如需修改，请使用“键”标签页中的“编辑”。</translation>
    </message>
    <message numerus="yes">
        <source>%n messages were not duplicated, because a duplicated client write would be applied twice.</source>
        <translation>
            <numerusform>有 %n&#xa0;条消息未被复制，因为重复的客户端写入会被应用两次。</numerusform>
        </translation>
    </message>
    <message>
        <source>The change was applied.</source>
        <translation>更改已生效。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::AsOfDoubts</name>
    <message>
        <source>At revision %1: %2</source>
        <translation>修订版本 %1 时：%2</translation>
    </message>
    <message>
        <source>Did not exist at revision %1</source>
        <translation>修订版本 %1 时不存在</translation>
    </message>
    <message>
        <source>Its state at revision %1 is unknown</source>
        <translation>修订版本 %1 时的状态未知</translation>
    </message>
    <message>
        <source>Doubtful: this value is a guess. It could also be %1.</source>
        <translation>存疑：这个值是推测的，也可能是 %1。</translation>
    </message>
    <message>
        <source>This revision was compacted, so its keys come from the WAL.</source>
        <translation>这个修订版本已被压缩，所以它的键来自 WAL。</translation>
    </message>
    <message>
        <source>Doubtful: it did not exist, or it was %1.</source>
        <translation>存疑：它当时不存在，或者是 %1。</translation>
    </message>
    <message>
        <source>Keys whose value or existence is uncertain: %L1.</source>
        <translation>值或是否存在不确定的键：%L1 个。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Awake</name>
    <message>
        <source>A presentation is running</source>
        <translation>正在演示</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::BranchControl</name>
    <message>
        <source>Go back to this branch</source>
        <translation>回到这个分支</translation>
    </message>
    <message>
        <source>Continue the cluster from the end of this branch. The current run is kept as a branch.</source>
        <translation>让集群从这个分支的末尾继续。当前运行会保留为分支。</translation>
    </message>
    <message>
        <source>Branch %1: %2</source>
        <translation>分支 %1：%2</translation>
    </message>
    <message>
        <source>Current run: %1</source>
        <translation>当前运行：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Caption</name>
    <message>
        <source>The leader is unknown because no member is reachable from here.</source>
        <translation>从本机连不上任何成员，因此领导者未知。</translation>
    </message>
    <message>
        <source>The leader is unknown because no node has reported its role.</source>
        <translation>还没有节点报告自己的角色，因此领导者未知。</translation>
    </message>
    <message>
        <source>No leader is known, and the term is at least %1. Voters reachable from here: %2 of %3.</source>
        <translation>没有已知的领导者，任期至少是 %1。%3 个投票成员中有 %2 个可从本机连接。</translation>
    </message>
    <message>
        <source>%1 is the leader in term %2. Voters reachable from here: %3 of %4.</source>
        <translation>%1 是任期 %2 的领导者。%4 个投票成员中有 %3 个可从本机连接。</translation>
    </message>
    <message>
        <source>There may be more members: the list is not available through this proxy or to this user.</source>
        <translation>可能还有其他成员：通过此代理或以此用户身份无法获取成员列表。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ChangeList</name>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>From the backup</source>
        <translation>来自备份</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>不完整</translation>
    </message>
    <message>
        <source>Recovered from the WAL</source>
        <translation>从 WAL 恢复</translation>
    </message>
    <message>
        <source>In the store</source>
        <translation>在存储中</translation>
    </message>
    <message>
        <source>Value at A</source>
        <translation>A 处的值</translation>
    </message>
    <message>
        <source>Last known value</source>
        <translation>最后已知的值</translation>
    </message>
    <message>
        <source>Deletion</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Last write</source>
        <translation>最后写入</translation>
    </message>
    <message>
        <source>Only the API server’s audit log names the Kubernetes user.</source>
        <translation>只有 API 服务器的审计日志记录了 Kubernetes 用户。</translation>
    </message>
    <message>
        <source>Deleted by</source>
        <translation>删除来源</translation>
    </message>
    <message>
        <source>Written by</source>
        <translation>写入者</translation>
    </message>
    <message>
        <source>Not recorded</source>
        <translation>未记录</translation>
    </message>
    <message>
        <source>Terminating</source>
        <translation>终止中</translation>
    </message>
    <message>
        <source>Marked for deletion after revision %1</source>
        <translation>在修订版本 %1 之后被标记为删除</translation>
    </message>
    <message>
        <source>Unknown, because a read failed: %1</source>
        <translation>读取失败，无法确定：%1</translation>
    </message>
    <message>
        <source>Could also be</source>
        <translation>也可能是</translation>
    </message>
    <message>
        <source>Possible at B</source>
        <translation>在 B 处可能是</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ChangeRows</name>
    <message>
        <source>%L1 added</source>
        <translation>新增 %L1 个</translation>
    </message>
    <message>
        <source>%L1 changed</source>
        <translation>修改 %L1 个</translation>
    </message>
    <message>
        <source>%L1 deleted</source>
        <translation>删除 %L1 个</translation>
    </message>
    <message>
        <source>requested at %1</source>
        <translation>请求于 %1</translation>
    </message>
    <message>
        <source>etcd user %1</source>
        <translation>etcd 用户 %1</translation>
    </message>
    <message>
        <source>No namespace</source>
        <translation>无命名空间</translation>
    </message>
    <message>
        <source>Namespace %1</source>
        <translation>命名空间 %1</translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>%L1 of them uncertain</source>
        <translation>其中 %L1 个不确定</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ClusterActs</name>
    <message>
        <source>Kill %1 (SIGKILL)</source>
        <translation>杀死 %1（SIGKILL）</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>启动 %1</translation>
    </message>
    <message>
        <source>Resume %1 (SIGCONT)</source>
        <translation>解冻 %1（SIGCONT）</translation>
    </message>
    <message>
        <source>Stop %1 (SIGTERM)</source>
        <translation>停止 %1（SIGTERM）</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster…</source>
        <translation>从集群中移除 %1……</translation>
    </message>
    <message>
        <source>Hold messages %1 → %2</source>
        <translation>暂扣消息 %1 → %2</translation>
    </message>
    <message>
        <source>Cut %1 → %2</source>
        <translation>切断 %1 → %2</translation>
    </message>
    <message>
        <source>Cut %1 – %2 both ways</source>
        <translation>双向切断 %1 – %2</translation>
    </message>
    <message>
        <source>Heal %1 – %2</source>
        <translation>修复 %1 – %2</translation>
    </message>
    <message>
        <source>Pace: classroom</source>
        <translation>节奏：课堂</translation>
    </message>
    <message>
        <source>Pace: paper</source>
        <translation>节奏：论文</translation>
    </message>
    <message>
        <source>Pace: etcd</source>
        <translation>节奏：etcd</translation>
    </message>
    <message>
        <source>Promote %1 to voter</source>
        <translation>把 %1 提升为投票成员</translation>
    </message>
    <message>
        <source>Transfer leadership to %1</source>
        <translation>把领导权移交给 %1</translation>
    </message>
    <message>
        <source>Slow %1’s disk by 0.5 s</source>
        <translation>让 %1 的磁盘慢 0.5 秒</translation>
    </message>
    <message>
        <source>Freeze %1’s disk</source>
        <translation>让 %1 的磁盘卡住</translation>
    </message>
    <message>
        <source>Heal %1’s disk</source>
        <translation>修复 %1 的磁盘</translation>
    </message>
    <message>
        <source>Isolate %1</source>
        <translation>隔离 %1</translation>
    </message>
    <message>
        <source>Wipe %1’s data…</source>
        <translation>清空 %1 的数据……</translation>
    </message>
    <message>
        <source>Resume election timers</source>
        <translation>恢复选举计时器</translation>
    </message>
    <message>
        <source>Hold election timers</source>
        <translation>暂停选举计时器</translation>
    </message>
    <message>
        <source>Turn PreVote off</source>
        <translation>关闭 PreVote</translation>
    </message>
    <message>
        <source>Turn PreVote on</source>
        <translation>打开 PreVote</translation>
    </message>
    <message>
        <source>Turn CheckQuorum off</source>
        <translation>关闭 CheckQuorum</translation>
    </message>
    <message>
        <source>Turn CheckQuorum on</source>
        <translation>打开 CheckQuorum</translation>
    </message>
    <message>
        <source>Time out %1 now (start an election)</source>
        <translation>让 %1 立即超时（发起选举）</translation>
    </message>
    <message>
        <source>Snapshot and trim %1’s log</source>
        <translation>为 %1 生成快照并裁剪日志</translation>
    </message>
    <message>
        <source>Compact the store</source>
        <translation>压缩存储</translation>
    </message>
    <message>
        <source>Freeze %1 (SIGSTOP)</source>
        <translation>冻结 %1（SIGSTOP）</translation>
    </message>
    <message>
        <source>Reconnect %1</source>
        <translation>重新连接 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ClusterLink</name>
    <message>
        <source>Looking for the cluster’s files</source>
        <translation>正在查找集群的文件</translation>
    </message>
    <message>
        <source>Starting the nodes</source>
        <translation>正在启动节点</translation>
    </message>
    <message>
        <source>Recording stopped: %1</source>
        <translation>录制已停止：%1</translation>
    </message>
    <message>
        <source>The cluster was stopped externally. Start a node to resume.</source>
        <translation>集群从外部被停止了。启动一个节点即可恢复运行。</translation>
    </message>
    <message>
        <source>Creating data directories and reserving ports for a %1-node cluster</source>
        <translation>正在为 %1 节点集群创建数据目录并预留端口</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>Repeating the saved run: %1%</source>
        <translation>正在重现保存的运行：%1%</translation>
    </message>
    <message>
        <source>The cluster has stopped.</source>
        <translation>集群已停止。</translation>
    </message>
    <message>
        <source>%1 has stopped reporting its events, so the stage may be out of date.</source>
        <translation>%1 已停止上报事件，舞台上的画面可能已过时。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ClusterOpener</name>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>running</source>
        <translation>正在运行</translation>
    </message>
    <message>
        <source>%1 no longer exists.</source>
        <translation>%1 已经不存在。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ClusterVisit</name>
    <message>
        <source>Join this cluster as a learner?</source>
        <translation>作为学习者加入这个集群？</translation>
    </message>
    <message>
        <source>Join</source>
        <translation>加入</translation>
    </message>
    <message>
        <source>Adding the learner %1</source>
        <translation>正在添加学习者 %1</translation>
    </message>
    <message>
        <source>The learner was removed.</source>
        <translation>学习者已被移除。</translation>
    </message>
    <message>
        <source>Remove learner</source>
        <translation>移除学习者</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续使用</translation>
    </message>
    <message>
        <source>Fetching members</source>
        <translation>正在获取成员</translation>
    </message>
    <message>
        <source>A learner was left behind in a remote cluster</source>
        <translation>远程集群中还留有一个学习者</translation>
    </message>
    <message>
        <source>Raftarium exited without cleaning up, so %1. That cluster’s leader is still trying to reach the learner.</source>
        <translation>Raftarium 退出时没有移除学习者：%1。该集群的领导者仍在尝试联系它。</translation>
    </message>
    <message>
        <source>No changes were made to the remote cluster.</source>
        <translation>未对远程集群做任何改动。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ComparisonItem</name>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Reading the branch…</source>
        <translation>正在读取分支…</translation>
    </message>
    <message>
        <source>at its end</source>
        <translation>结束时</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ConsoleModel</name>
    <message>
        <source>Put &quot;--&quot; before arguments that start with &quot;-&quot;: %1</source>
        <translation>如果参数以“-”开头，请在它前面加上“--”：%1</translation>
    </message>
    <message>
        <source>Run &apos;%1&apos; for usage.</source>
        <translation>运行“%1”可查看用法。</translation>
    </message>
    <message>
        <source>Canceled.</source>
        <translation>已取消。</translation>
    </message>
    <message>
        <source>The command could not be started: %1</source>
        <translation>无法启动命令：%1</translation>
    </message>
    <message>
        <source>The command was terminated by a signal.</source>
        <translation>被信号终止。</translation>
    </message>
    <message>
        <source>No member is reachable.</source>
        <translation>连不上任何成员。</translation>
    </message>
    <message>
        <source>Too many commands are still running. Wait for them, or click Cancel.</source>
        <translation>仍在运行的命令太多了。请等它们结束，或点击“取消”。</translation>
    </message>
    <message>
        <source>“%1” is not a known command or flag. Did you mean:</source>
        <translation>没有“%1”这个命令或选项。你是不是想输入：</translation>
    </message>
    <message>
        <source>The cluster is paused, so a request that needs a quorum waits until you click Step or Run.</source>
        <translation>集群已暂停，需要多数派的请求会一直等待，直到你点击“单步”或“运行”。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::CourseCatalog</name>
    <message>
        <source>Exercise</source>
        <translation>练习</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1&#xa0;分钟</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n 步</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n move(s)</source>
        <translation>
            <numerusform>%n 步</numerusform>
        </translation>
    </message>
    <message>
        <source>Experiment</source>
        <translation>实验</translation>
    </message>
    <message>
        <source>Puzzle</source>
        <translation>谜题</translation>
    </message>
    <message>
        <source>★ Core lesson</source>
        <translation>★ 核心课</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::CrossLinks</name>
    <message>
        <source>append %1</source>
        <translation>追加 %1</translation>
    </message>
    <message>
        <source>append %1–%2</source>
        <translation>追加 %1–%2</translation>
    </message>
    <message>
        <source>message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引&#xa0;%1</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>WAL record</source>
        <translation>WAL 记录</translation>
    </message>
    <message>
        <source>record at %1</source>
        <translation>记录位于 %1</translation>
    </message>
    <message>
        <source>record near %1</source>
        <translation>记录在 %1 附近</translation>
    </message>
    <message>
        <source>revision %1</source>
        <translation>修订版本&#xa0;%1</translation>
    </message>
    <message>
        <source>revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>watch event</source>
        <translation>监听事件</translation>
    </message>
    <message>
        <source>Entry %1 of term %2</source>
        <translation>任期&#xa0;%2 的条目&#xa0;%1</translation>
    </message>
    <message>
        <source>Entry %1 of term %2: %3</source>
        <translation>任期&#xa0;%2 的条目&#xa0;%1：%3</translation>
    </message>
    <message numerus="yes">
        <source>%n watchers notified</source>
        <translation>
            <numerusform>已通知 %n&#xa0;个监听者</numerusform>
        </translation>
    </message>
    <message>
        <source>The selected message</source>
        <translation>所选的消息</translation>
    </message>
    <message>
        <source>In %1’s WAL: segment %2, byte %3</source>
        <translation>在 %1 的 WAL 中：段 %2，字节 %3</translation>
    </message>
    <message>
        <source>The revision created by entry %1</source>
        <translation>条目&#xa0;%1 产生的修订版本</translation>
    </message>
    <message>
        <source>The selected revision</source>
        <translation>所选的修订版本</translation>
    </message>
    <message>
        <source>This message is not part of a write.</source>
        <translation>这条消息不属于任何写入。</translation>
    </message>
    <message>
        <source>No message carrying this entry was recorded.</source>
        <translation>没有记录到携带这个条目的消息。</translation>
    </message>
    <message>
        <source>No node has this entry on disk yet.</source>
        <translation>还没有节点把这个条目落盘。</translation>
    </message>
    <message>
        <source>This entry changed no keys.</source>
        <translation>此条目没有更改任何键。</translation>
    </message>
    <message>
        <source>This entry changed no keys, so there is no watch event.</source>
        <translation>此条目没有更改任何键，所以没有监听事件。</translation>
    </message>
    <message>
        <source>No watcher has been notified.</source>
        <translation>还没有通知任何监听者。</translation>
    </message>
    <message>
        <source>Sent from %1 to %2 at %3</source>
        <translation>%1 在 %3 把它发给 %2</translation>
    </message>
    <message>
        <source>%1 sent revision %2 to watch %3 on stream %4</source>
        <translation>%1 把修订版本&#xa0;%2 发给流 %4 的监听 %3</translation>
    </message>
    <message>
        <source>No events were recorded at that time.</source>
        <translation>当时的事件没有记录。</translation>
    </message>
    <message>
        <source>No message was needed because the cluster has only one member.</source>
        <translation>集群只有一个成员，无需发送消息。</translation>
    </message>
    <message>
        <source>This record does not hold a log entry.</source>
        <translation>这条记录不包含日志条目。</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Log entry</source>
        <translation>日志条目</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Watch event</source>
        <translation>监听事件</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>来自 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n watchers</source>
        <translation>
            <numerusform>%n 个监听者</numerusform>
        </translation>
    </message>
    <message>
        <source>Segment %1, byte %2</source>
        <translation>段 %1，字节 %2</translation>
    </message>
    <message>
        <source>Messages and watch events are not stored on disk.</source>
        <translation>消息和监听事件不会保存在磁盘上。</translation>
    </message>
    <message>
        <source>These files include no WAL.</source>
        <translation>这些文件中没有 WAL。</translation>
    </message>
    <message>
        <source>Searching the WAL…</source>
        <translation>正在搜索 WAL…</translation>
    </message>
    <message>
        <source>This member’s WAL does not contain the entry.</source>
        <translation>此成员的 WAL 中没有该条目。</translation>
    </message>
    <message>
        <source>This entry’s position in the WAL was not reported. You can search for it in the WAL tab.</source>
        <translation>没有关于这个条目在 WAL 中位置的报告。你可以在 WAL 标签页中搜索它。</translation>
    </message>
    <message>
        <source>No key change was seen for this entry.</source>
        <translation>没有观察到这个条目带来的键变更。</translation>
    </message>
    <message>
        <source>etcd does not report which watchers it notifies.</source>
        <translation>etcd 不报告它通知了哪些 watcher。</translation>
    </message>
    <message>
        <source>Entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>No node has reported applying this entry.</source>
        <translation>还没有节点报告应用了这个条目。</translation>
    </message>
    <message>
        <source>These files have no database, so Keys cannot show the revision.</source>
        <translation>这些文件里没有数据库，所以“键”工作区无法显示该修订版本。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::DamageTrial</name>
    <message>
        <source>byte %1: %2 → %3</source>
        <translation>字节 %1：%2 → %3</translation>
    </message>
    <message>
        <source>“%1” became “%2”</source>
        <translation>“%1”变成了“%2”</translation>
    </message>
    <message>
        <source>truncated at byte %1</source>
        <translation>从字节 %1 开始截断</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::DataHealth</name>
    <message>
        <source>Data differs</source>
        <translation>数据不一致</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>Data damaged</source>
        <translation>数据已损坏</translation>
    </message>
    <message>
        <source>A value in %1’s store was damaged on purpose.</source>
        <translation>%1 的存储中有一个值被故意损坏。</translation>
    </message>
    <message>
        <source>CORRUPT alarm</source>
        <translation>CORRUPT 告警</translation>
    </message>
    <message>
        <source>A CORRUPT alarm blocks writes until it is disarmed.</source>
        <translation>CORRUPT 告警会阻止写入，直到告警被解除。</translation>
    </message>
    <message>
        <source>A CORRUPT alarm for %1 blocks writes until it is disarmed.</source>
        <translation>针对 %1 的 CORRUPT 告警会阻止写入，直到告警被解除。</translation>
    </message>
    <message>
        <source>%1. A wrong value could go unnoticed.</source>
        <translation>%1。错误的值可能不会被发现。</translation>
    </message>
    <message>
        <source>%1. Later writes were not compared.</source>
        <translation>%1。此后的写入未比较。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::DiskMoment</name>
    <message>
        <source>on disk at %1</source>
        <translation>在 %1&#xa0;时磁盘上的内容</translation>
    </message>
    <message>
        <source>and everything up to entry %1</source>
        <translation>以及到条目&#xa0;%1 为止的全部条目</translation>
    </message>
    <message>
        <source>on disk when killed (last fsync: %1)</source>
        <translation>被杀死时磁盘上的内容（上次 fsync：%1）</translation>
    </message>
    <message>
        <source>on disk at exit (last fsync: %1)</source>
        <translation>退出时磁盘上的内容（上次 fsync：%1）</translation>
    </message>
    <message>
        <source>contents not reported</source>
        <translation>内容未报告</translation>
    </message>
    <message>
        <source>entry %1 (%2): in memory only</source>
        <translation>条目 %1（%2）：仅在内存中</translation>
    </message>
    <message>
        <source>commit index %1: in memory only; the leader will resend it</source>
        <translation>提交索引 %1：仅在内存中；领导者会重新发送</translation>
    </message>
    <message>
        <source>entry %1 (%2): in memory only on this node, but stored on other nodes</source>
        <translation>条目 %1（%2）：在本节点仅存于内存，但其他节点已存储</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::EntryOutcomes</name>
    <message>
        <source>Revision 1 is the empty store, which no entry created.</source>
        <translation>修订版本 1 是空存储，不由任何条目产生。</translation>
    </message>
    <message>
        <source>Replaying the WAL was canceled.</source>
        <translation>已取消重放 WAL。</translation>
    </message>
    <message>
        <source>Replaying the WAL…</source>
        <translation>正在重放 WAL…</translation>
    </message>
    <message>
        <source>The WAL has not been replayed this far.</source>
        <translation>WAL 尚未重放到此处。</translation>
    </message>
    <message>
        <source>The files do not show which revision this entry created, if any.</source>
        <translation>从文件中无法得知该条目是否产生了修订版本，以及是哪一个。</translation>
    </message>
    <message>
        <source>The files do not show which entry created this revision.</source>
        <translation>从文件中无法得知是哪个条目产生了该修订版本。</translation>
    </message>
    <message>
        <source>The files do not show which revision this entry created.</source>
        <translation>从文件中看不出这个条目产生了哪个修订版本。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::EntryView</name>
    <message>
        <source>on the disks of %1 of %2 voters (quorum: %3)</source>
        <translation>%2&#xa0;个投票成员中 %1&#xa0;个已落盘，需要&#xa0;%3&#xa0;个</translation>
    </message>
    <message>
        <source>on the disks of %1 of %2 new voters (quorum: %3) and %4 of %5 old voters (quorum: %6)</source>
        <translation>%2&#xa0;个新投票成员中 %1&#xa0;个已落盘，需要&#xa0;%3&#xa0;个；%5&#xa0;个旧投票成员中 %4&#xa0;个已落盘，需要&#xa0;%6&#xa0;个</translation>
    </message>
    <message>
        <source>no node has reported this entry yet</source>
        <translation>还没有节点报告这个条目</translation>
    </message>
    <message>
        <source>committed and stored on disk by %1 of %2 voters</source>
        <translation>已提交：%2&#xa0;个投票成员中 %1&#xa0;个已落盘</translation>
    </message>
    <message numerus="yes">
        <source>committed; the disks of %n voters cannot be seen</source>
        <translation>
            <numerusform>已提交；看不到 %n 个投票成员的磁盘</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>not known to be committed; the disks of %n voters cannot be seen</source>
        <translation>
            <numerusform>尚不确定是否已提交；看不到 %n 个投票成员的磁盘</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>raftarium::gui::EtcdChoice</name>
    <message>
        <source>Checking the etcd program…</source>
        <translation>正在检查 etcd 程序…</translation>
    </message>
    <message>
        <source>Press Enter in the etcd program field to check the program.</source>
        <translation>请在 etcd 程序输入框中按 Enter 检查该程序。</translation>
    </message>
    <message>
        <source>Choose a working etcd program.</source>
        <translation>请选择可用的 etcd 程序。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ExerciseTask</name>
    <message>
        <source>In this shell, etcdctl and raftariumctl connect to the cluster of your exercise.</source>
        <translation>在此 shell 中，etcdctl 和 raftariumctl 会连接到你的练习集群。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Explanation</name>
    <message>
        <source>Nothing was recorded about this item.</source>
        <translation>没有关于它的记录。</translation>
    </message>
    <message>
        <source>What led to this</source>
        <translation>起因</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::FileSaver</name>
    <message>
        <source>The folder does not exist.</source>
        <translation>文件夹不存在。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::GradeBook</name>
    <message>
        <source>%1 does not exist.</source>
        <translation>%1 不存在。</translation>
    </message>
    <message>
        <source>The recording cannot be opened: %1</source>
        <translation>无法打开录像：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::GradeTable</name>
    <message>
        <source>“%1” is not a built-in exercise. Choose its file in the Exercise menu.</source>
        <translation>“%1”不是内置练习。请在“练习”菜单中选择它的文件。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Handout</name>
    <message>
        <source>answers</source>
        <translation>答案</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Invariants</name>
    <message>
        <source>%1 is violated</source>
        <translation>已违反：%1</translation>
    </message>
    <message>
        <source>Violated: %1</source>
        <translation>已违反：%1</translation>
    </message>
    <message>
        <source>Safe</source>
        <translation>安全</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>%1 checks unknown</source>
        <translation>%1 项检查结果未知</translation>
    </message>
    <message>
        <source>Unknown: %1</source>
        <translation>未知：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::KeyActs</name>
    <message>
        <source>There is nothing to delete, because none of these keys exist now.</source>
        <translation>这些键现在都不存在，没有可删除的内容。</translation>
    </message>
    <message>
        <source>except %1</source>
        <translation>不含 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::KeyDraft</name>
    <message>
        <source>Nothing was written, because the key has been deleted.</source>
        <translation>未写入任何内容，因为该键已被删除。</translation>
    </message>
    <message>
        <source>Nothing was written, because this key already exists.</source>
        <translation>未写入任何内容，因为该键已存在。</translation>
    </message>
    <message>
        <source>Nothing was written, because the key was changed at revision %1.</source>
        <translation>未写入任何内容，因为该键已在修订版本 %1 被修改。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::KeyExport</name>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln keys were saved in %1.</source>
        <translation>
            <numerusform>已把 %Ln 个键保存到 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>No file was written, because there are no keys to export.</source>
        <translation>没有可导出的键，因此没有写入文件。</translation>
    </message>
    <message>
        <source>Cannot write %1, because Raftarium never changes the files that are open.</source>
        <translation>无法写入 %1，因为 Raftarium 从不修改已打开的文件。</translation>
    </message>
    <message>
        <source>No file was written, because it would be doubtful or incomplete.</source>
        <translation>文件会存疑或不完整，因此没有写入。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::KeyRowsView</name>
    <message>
        <source>generation %1</source>
        <translation>第&#xa0;%1&#xa0;代</translation>
    </message>
    <message>
        <source>created at %1</source>
        <translation>创建于 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::LeaseView</name>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>The lease was granted with a TTL of %1 s.</source>
        <translation>租约已授予，TTL 为 %1&#xa0;秒。</translation>
    </message>
    <message>
        <source>A client renewed the lease, resetting its TTL to %1 s.</source>
        <translation>客户端续约，TTL 重置为 %1 秒。</translation>
    </message>
    <message>
        <source>The lease was extended to prevent too many leases from expiring at once.</source>
        <translation>已延长，以免太多租约同时到期。</translation>
    </message>
    <message>
        <source>The new leader, %1, does not know how much time has passed, so it resets the TTL or resumes the countdown from the last checkpoint.</source>
        <translation>新领导者 %1 不知道已经过去了多久，因此会重置 TTL，或从上一个检查点继续倒计时。</translation>
    </message>
    <message>
        <source>The leader checkpointed the remaining TTL (%1 s) in the log.</source>
        <translation>领导者把剩余 TTL（%1&#xa0;秒）作为检查点写入了日志。</translation>
    </message>
    <message numerus="yes">
        <source>The lease was revoked, deleting %n keys.</source>
        <translation>
            <numerusform>租约已撤销，删除了 %n&#xa0;个键。</numerusform>
        </translation>
    </message>
    <message>
        <source>The lease expired.</source>
        <translation>已到期。</translation>
    </message>
    <message>
        <source>etcd does not report its leases, so they can be listed only in the live view.</source>
        <translation>etcd 不报告租约，因此只能在实时视图中列出租约。</translation>
    </message>
    <message>
        <source>No member is reachable.</source>
        <translation>连不上任何成员。</translation>
    </message>
    <message>
        <source>Waiting for the list of leases…</source>
        <translation>正在等待租约列表…</translation>
    </message>
    <message>
        <source>Leases %1–%2 of %3</source>
        <translation>第 %1–%2 个租约，共 %3 个</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::LessonCopy</name>
    <message>
        <source>No lesson is open.</source>
        <translation>没有打开课程。</translation>
    </message>
    <message>
        <source>You can’t try this lesson on a copy, because real etcd can’t be paused until you return.</source>
        <translation>真实的 etcd 无法暂停下来等你返回，因此这一课不能在副本上动手。</translation>
    </message>
    <message>
        <source>The lesson’s cluster could not be opened.</source>
        <translation>无法打开课程的集群。</translation>
    </message>
    <message>
        <source>The lesson is still preparing the cluster.</source>
        <translation>课程还在准备集群。</translation>
    </message>
    <message>
        <source>Copying the lesson’s cluster</source>
        <translation>正在复制课程的集群</translation>
    </message>
    <message>
        <source>The lesson’s cluster could not be copied: %1</source>
        <translation>无法复制课程的集群：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::LessonPlayer</name>
    <message>
        <source>The lesson is still replaying up to the step where you left off.</source>
        <translation>课程正在回放，还没到你上次离开的那一步。</translation>
    </message>
    <message>
        <source>Nodes cannot be controlled while a schedule is playing.</source>
        <translation>剧本播放期间不能控制节点。</translation>
    </message>
    <message>
        <source>Answer the question first. You can control the cluster once the answer is revealed.</source>
        <translation>请先回答问题。揭晓之后，集群就交给你了。</translation>
    </message>
    <message>
        <source>What do you think? Choose an answer.</source>
        <translation>你觉得呢？请选择一个答案。</translation>
    </message>
    <message>
        <source>Let’s see what happens.</source>
        <translation>来看看会发生什么。</translation>
    </message>
    <message>
        <source>The lesson is still preparing the cluster.</source>
        <translation>课程还在准备集群。</translation>
    </message>
    <message>
        <source>That’s the end of this lesson.</source>
        <translation>这一课结束了。</translation>
    </message>
    <message>
        <source>This step needs another action: %1</source>
        <translation>这一步需要的操作是：%1</translation>
    </message>
    <message>
        <source>That was not run. This step needs: %1</source>
        <translation>这条命令没有执行。这一步需要：%1</translation>
    </message>
    <message>
        <source>What do you think?</source>
        <translation>你觉得呢？</translation>
    </message>
    <message>
        <source>%1 The lesson’s numbers may no longer match the picture.</source>
        <translation>课程里说的数字可能和画面对不上了：%1</translation>
    </message>
    <message>
        <source>%1 The lesson did not plan for that.</source>
        <translation>课程没有预料到这个改动：%1</translation>
    </message>
    <message>
        <source>Your line has “%1”. Switch your input method to English, and type it again.</source>
        <translation>你输入的内容里有“%1”。请把输入法切换到英文（半角）后重新输入。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::LiveClass</name>
    <message>
        <source>Port %1, for %2</source>
        <translation>端口 %1，供 %2 使用</translation>
    </message>
    <message>
        <source>Wi-Fi</source>
        <translation>无线网络</translation>
    </message>
    <message>
        <source>Wired</source>
        <translation>有线网络</translation>
    </message>
    <message>
        <source>VPN or virtual network</source>
        <translation>VPN 或虚拟网络</translation>
    </message>
    <message>
        <source>This computer only, not phones</source>
        <translation>仅限本机，手机无法访问</translation>
    </message>
    <message>
        <source>Forwarded to the container</source>
        <translation>转发到容器</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::LoadControl</name>
    <message>
        <source>median %1, p99 %2</source>
        <translation>中位数 %1，p99 为 %2</translation>
    </message>
    <message>
        <source>This remote cluster is open in read-only mode.</source>
        <translation>这个远程集群以只读方式打开。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::LogChart</name>
    <message>
        <source>Entries %1 are folded.</source>
        <translation>条目 %1 已折叠。</translation>
    </message>
    <message>
        <source>On %1, a snapshot replaced entry %2.</source>
        <translation>在 %1 上，条目 %2 已被快照取代。</translation>
    </message>
    <message>
        <source>Whether %1 had entry %2 is unknown.</source>
        <translation>无法确定 %1 是否有过条目 %2。</translation>
    </message>
    <message>
        <source>%1 does not have entry %2.</source>
        <translation>%1 没有条目 %2。</translation>
    </message>
    <message>
        <source>conflicts with the newest log</source>
        <translation>与最新的日志冲突</translation>
    </message>
    <message>
        <source>in the database</source>
        <translation>已存入数据库</translation>
    </message>
    <message>
        <source>committed, but not in the database</source>
        <translation>已提交，但未存入数据库</translation>
    </message>
    <message>
        <source>on disk, no commit recorded</source>
        <translation>已落盘，无提交记录</translation>
    </message>
    <message>
        <source>Entry %1 of term %2 on %3: %4</source>
        <translation>%3 上任期 %2 的条目 %1：%4</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::LogsPreview</name>
    <message>
        <source>term %1, down</source>
        <translation>任期 %1，宕机</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Marks</name>
    <message>
        <source>Bookmark %1</source>
        <translation>书签 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::MatrixItem</name>
    <message>
        <source>all logs are empty</source>
        <translation>所有日志都是空的</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期&#xa0;%1</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>尚不知道</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>probing</source>
        <translation>探测中</translation>
    </message>
    <message>
        <source>in flight %1</source>
        <translation>在途 %1</translation>
    </message>
    <message>
        <source>log not visible</source>
        <translation>日志不可见</translation>
    </message>
    <message>
        <source>non-voting</source>
        <translation>无投票权</translation>
    </message>
    <message>
        <source>receiving snapshot</source>
        <translation>正在接收快照</translation>
    </message>
    <message>
        <source>%1: %2, %3, last index %4, commit index %5</source>
        <translation>%1：%2，%3，日志到 %4，提交到 %5</translation>
    </message>
    <message>
        <source>no entries are visible</source>
        <translation>看不到日志条目</translation>
    </message>
    <message>
        <source>down</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>entry %1 conflicts with the leader’s log</source>
        <translation>条目 %1 与领导者的日志冲突</translation>
    </message>
    <message>
        <source>entries %1–%2 conflict with the leader’s log</source>
        <translation>条目 %1–%2 与领导者的日志冲突</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::MembersView</name>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>A member</source>
        <translation>某个成员</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有领导者</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Only one learner is allowed at a time. Promote %1 first, or add a voter.</source>
        <translation>同一时间只能有一个学习者。请先提升 %1，或者添加投票成员。</translation>
    </message>
    <message>
        <source>no contact</source>
        <translation>无联系</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>reachable</source>
        <translation>可连接</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::NewClusterForm</name>
    <message>
        <source>Enter a name.</source>
        <translation>请输入名称。</translation>
    </message>
    <message>
        <source>“%1” is not a valid number of entries. Enter a number such as 1000.</source>
        <translation>“%1”不是有效的条目数。请输入 1000 这样的数字。</translation>
    </message>
    <message>
        <source>The file %1 does not exist.</source>
        <translation>文件 %1 不存在。</translation>
    </message>
    <message>
        <source>“%1” is not a valid size. Enter a size such as 64 MiB or 2 GiB.</source>
        <translation>“%1”不是有效的大小。请输入 64 MiB 或 2 GiB 这样的大小。</translation>
    </message>
    <message>
        <source>The quota must be at least 1 MiB.</source>
        <translation>配额不能小于 1 MiB。</translation>
    </message>
    <message>
        <source>A cluster named %1 already exists. Choose another name, or open the existing cluster under “Saved cluster”.</source>
        <translation>集群 %1 已存在：请换一个名称，或者在“已保存的集群”中打开它。</translation>
    </message>
    <message>
        <source>%1 (etcd requires an election timeout of at least five heartbeats)</source>
        <translation>%1（etcd 要求选举超时至少是心跳间隔的五倍）</translation>
    </message>
    <message>
        <source>A mixed cluster needs at least two nodes.</source>
        <translation>混合集群至少需要两个节点。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::NodeView</name>
    <message>
        <source>none: a learner cannot vote or start an election</source>
        <translation>无：学习者没有投票权，也不发起选举</translation>
    </message>
    <message>
        <source>none in the last %1</source>
        <translation>最近 %1 内没有</translation>
    </message>
    <message>
        <source>on hold, %1 of %2 left</source>
        <translation>已暂停，还剩 %1（共 %2）</translation>
    </message>
    <message>
        <source>in %1 (timeout %2)</source>
        <translation>还剩 %1（超时时间 %2）</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::OfflineSource</name>
    <message>
        <source>Reading the database…</source>
        <translation>正在读取数据库…</translation>
    </message>
    <message>
        <source>Reading the WAL…</source>
        <translation>正在读取 WAL…</translation>
    </message>
    <message>
        <source>Replaying the WAL…</source>
        <translation>正在重放 WAL…</translation>
    </message>
    <message>
        <source>Reading the database; only the latest changes are listed so far…</source>
        <translation>正在读取数据库，目前只列出最新的更改…</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Opening</name>
    <message>
        <source>Copying %1</source>
        <translation>正在复制 %1</translation>
    </message>
    <message>
        <source>Connecting to %1</source>
        <translation>正在连接 %1</translation>
    </message>
    <message>
        <source>Opening failed: %1</source>
        <translation>打开失败：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::PastMessageItem</name>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1, entry %2</source>
        <translation>%1，条目&#xa0;%2</translation>
    </message>
    <message>
        <source>%1, entries %2 to %3</source>
        <translation>%1，条目&#xa0;%2 到 %3</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Platform</name>
    <message>
        <source>No terminal could be opened, so the shell command was copied. Paste it into a terminal.</source>
        <translation>无法打开终端，因此复制了 shell 命令。请把它粘贴到终端中。</translation>
    </message>
    <message>
        <source>Command copied. In a terminal, run “docker exec -it raftarium bash”, then paste it.</source>
        <translation>已复制命令。请在终端中运行“docker exec -it raftarium bash”，再粘贴。</translation>
    </message>
    <message>
        <source>Command copied. Paste it into a terminal on the computer that runs Raftarium.</source>
        <translation>已复制命令。请在运行 Raftarium 的电脑上粘贴到终端。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::PostMortem</name>
    <message>
        <source>Writes found only in the WAL</source>
        <translation>仅存在于 WAL 的写入</translation>
    </message>
    <message>
        <source>Writes found only in the WAL (%1)</source>
        <translation>仅存在于 WAL 的写入（%1）</translation>
    </message>
    <message>
        <source>Writes found only in the WAL (last %1 of %2)</source>
        <translation>仅存在于 WAL 的写入（共 %2 次，显示最后 %1 次）</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ProcessView</name>
    <message>
        <source>%1, up %2, %3</source>
        <translation>%1，已运行 %2，%3</translation>
    </message>
    <message>
        <source>%1, up %2, %3, %4% CPU</source>
        <translation>%1，已运行 %2，%3，CPU %4%</translation>
    </message>
    <message>
        <source>In this shell, etcdctl and raftariumctl connect to %1. Try: raftariumctl member list -w table</source>
        <translation>在这个 shell 中，etcdctl 和 raftariumctl 会连接 %1。试试：raftariumctl member list -w table</translation>
    </message>
    <message>
        <source>running</source>
        <translation>正在运行</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未运行</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::Promotion</name>
    <message>
        <source>The learner is ready. Requesting promotion.</source>
        <translation>学习者已就绪，正在请求提升。</translation>
    </message>
    <message>
        <source>Waiting for the learner to catch up.</source>
        <translation>正在等待学习者追上日志。</translation>
    </message>
    <message>
        <source>The learner is ready and will be promoted when you return to the live view.</source>
        <translation>学习者已就绪，回到实时后就会提升。</translation>
    </message>
    <message>
        <source>About %1 remaining</source>
        <translation>大约还需&#xa0;%1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::PuzzlePlayer</name>
    <message>
        <source>Messages wait for you. Click a message, or its receiver.</source>
        <translation>消息在等你处理。点击一条消息，或者它的接收者。</translation>
    </message>
    <message>
        <source>Click a node to make a move.</source>
        <translation>点击一个节点，走出一步。</translation>
    </message>
    <message>
        <source>This is an earlier moment. Click the stage to return.</source>
        <translation>这是较早的时刻。点击舞台即可返回。</translation>
    </message>
    <message>
        <source>Only some of your earlier moves could be repeated. The puzzle may have changed.</source>
        <translation>之前的步骤只恢复了一部分，谜题可能已被修改。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RankedTree</name>
    <message>
        <source>%1 more</source>
        <translation>另外 %1 个</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RecordBytes</name>
    <message>
        <source>length</source>
        <translation>长度</translation>
    </message>
    <message>
        <source>padding</source>
        <translation>填充</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RecordDetails</name>
    <message numerus="yes">
        <source>%Ln bytes at 0x%1</source>
        <translation>
            <numerusform>%Ln 字节，位于 0x%1</numerusform>
        </translation>
    </message>
    <message>
        <source>entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message numerus="yes">
        <source>tag, length and %Ln bytes</source>
        <translation>
            <numerusform>标签、长度和 %Ln 字节</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln bytes</source>
        <translation>
            <numerusform>%Ln&#xa0;字节</numerusform>
        </translation>
    </message>
    <message>
        <source>0x%1 at 0x%2</source>
        <translation>0x%1，位于 0x%2</translation>
    </message>
    <message>
        <source>%1, hidden</source>
        <translation>%1，已隐藏</translation>
    </message>
    <message>
        <source>this record</source>
        <translation>本记录</translation>
    </message>
    <message>
        <source>stored %1, computed %2</source>
        <translation>存储值 %1，计算值 %2</translation>
    </message>
    <message>
        <source>%1 seeds this segment</source>
        <translation>%1 是本段的初始值</translation>
    </message>
    <message>
        <source>how long the record is</source>
        <translation>记录有多长</translation>
    </message>
    <message>
        <source>a checksum, chained to the record before</source>
        <translation>校验和，与上一条记录相连</translation>
    </message>
    <message>
        <source>empty, because there is no request</source>
        <translation>没有请求，所以为空</translation>
    </message>
    <message>
        <source>a change of the membership</source>
        <translation>一次成员变更</translation>
    </message>
    <message>
        <source>what etcd is asked to do</source>
        <translation>要求 etcd 做什么</translation>
    </message>
    <message>
        <source>what Raft must remember after a restart</source>
        <translation>Raft 重启后必须记得的状态</translation>
    </message>
    <message>
        <source>how far a snapshot covers the log</source>
        <translation>快照包含到日志的哪个位置</translation>
    </message>
    <message>
        <source>whose WAL this is</source>
        <translation>这是谁的 WAL</translation>
    </message>
    <message>
        <source>its place in the Raft log: term %1, index %2</source>
        <translation>在 Raft 日志中的位置：任期&#xa0;%1，索引 %2</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RecordEffect</name>
    <message>
        <source>A WAL is only appended to, so this record is still here, but a restarting node uses the later one instead.</source>
        <translation>WAL 只会追加，所以这条记录还在，但节点重启时会改用后面那一条。</translation>
    </message>
    <message>
        <source>A WAL is only appended to, so this record is still here.</source>
        <translation>WAL 只会追加，所以这条记录还在。</translation>
    </message>
    <message>
        <source>Reading the keys’ history…</source>
        <translation>正在读取键的历史…</translation>
    </message>
    <message>
        <source>The files do not show which keys it changed.</source>
        <translation>从文件中看不出它改变了哪些键。</translation>
    </message>
    <message>
        <source>Its keys are unknown: %1</source>
        <translation>它涉及的键未知：%1</translation>
    </message>
    <message>
        <source>It may have changed other keys too, which the files do not show.</source>
        <translation>它可能还改变了其他键，但文件中看不出来。</translation>
    </message>
    <message>
        <source>The write was acknowledged to %1.</source>
        <translation>%1 已收到写入成功的确认。</translation>
    </message>
    <message>
        <source>%1 is still waiting for a response.</source>
        <translation>%1 仍在等待响应。</translation>
    </message>
    <message>
        <source>The write was never acknowledged to %1.</source>
        <translation>%1 从未收到写入成功的确认。</translation>
    </message>
    <message>
        <source>It changed nothing. %1</source>
        <translation>它没有产生任何改变。%1</translation>
    </message>
    <message>
        <source>If it commits: %1</source>
        <translation>如果提交：%1</translation>
    </message>
    <message>
        <source>That happened later. At the playhead: %1</source>
        <translation>这是后来的事。在播放头所在的时刻：%1</translation>
    </message>
    <message>
        <source>Unknown: its checksum is wrong, so its fields cannot be trusted.</source>
        <translation>未知：它的校验和不对，各字段都不可信。</translation>
    </message>
    <message>
        <source>The files do not show the key’s earlier value.</source>
        <translation>从文件中看不出这个键原来的值。</translation>
    </message>
    <message>
        <source>%1 It makes %L2 changes:</source>
        <translation>%1（共 %L2 项变更）</translation>
    </message>
    <message>
        <source>It changed nothing, and never will. The leader will replace it once this node is back in contact.</source>
        <translation>它没有产生任何改变，以后也不会。这个节点恢复联系后，领导者就会覆盖它。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RecordList</name>
    <message>
        <source>Enter the index of a log entry.</source>
        <translation>请输入日志条目的索引。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RecordTree</name>
    <message>
        <source>taken</source>
        <translation>已执行</translation>
    </message>
    <message>
        <source>%1, not taken</source>
        <translation>%1，未执行</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RemoteForm</name>
    <message>
        <source>Enter the address of a member.</source>
        <translation>请输入一个成员的地址。</translation>
    </message>
    <message>
        <source>The file %1 does not exist.</source>
        <translation>文件 %1 不存在。</translation>
    </message>
    <message>
        <source>Provide both the certificate and its key.</source>
        <translation>证书和私钥必须一起提供。</translation>
    </message>
    <message>
        <source>Enter the user name that goes with this password.</source>
        <translation>请输入这个密码对应的用户名。</translation>
    </message>
    <message>
        <source>Enter the user name and the password separately.</source>
        <translation>请分别输入用户名和密码。</translation>
    </message>
    <message>
        <source>Enter the password for %1.</source>
        <translation>请输入 %1 的密码。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::RewindControl</name>
    <message>
        <source>Going back…</source>
        <translation>正在回退…</translation>
    </message>
    <message>
        <source>This moment cannot be continued, because %1.</source>
        <translation>无法从这一刻继续：%1。</translation>
    </message>
    <message>
        <source>This moment cannot be continued, because the nodes restarted from their disks afterward.</source>
        <translation>无法从这一刻继续，因为节点之后从磁盘重启过。</translation>
    </message>
    <message>
        <source>Another window or program has rewound the cluster.</source>
        <translation>其他窗口或程序回退了集群。</translation>
    </message>
    <message>
        <source>The situation was saved.</source>
        <translation>局面已保存。</translation>
    </message>
    <message>
        <source>The situation was saved. Its nodes will restart from their disks, because this moment cannot be repeated.</source>
        <translation>局面已保存。由于这一刻无法重现，打开时节点会从磁盘重启。</translation>
    </message>
    <message>
        <source>Act now, and the cluster continues from here. What followed becomes a branch.</source>
        <translation>现在操作，集群就会从这里继续。之后发生的事会保留为分支。</translation>
    </message>
    <message>
        <source>Restarting the nodes…</source>
        <translation>正在重启节点……</translation>
    </message>
    <message>
        <source>Nothing was done, because the cluster is not ready yet. Try again in a moment.</source>
        <translation>集群尚未就绪，操作没有执行。请稍后再试。</translation>
    </message>
    <message>
        <source>The nodes have restarted. You can go back to any moment from now on.</source>
        <translation>节点已重启。从现在起的任何时刻都可以回退。</translation>
    </message>
    <message>
        <source>The membership change failed: %1</source>
        <translation>成员变更失败：%1</translation>
    </message>
    <message>
        <source>The membership change failed. See Events for the reason.</source>
        <translation>成员变更失败。原因请见“事件”。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::SecurityView</name>
    <message>
        <source>Clients use TLS</source>
        <translation>客户端使用 TLS</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) left</source>
        <translation>
            <numerusform>还剩 %n&#xa0;天</numerusform>
        </translation>
    </message>
    <message>
        <source>members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>peers</source>
        <translation>对端</translation>
    </message>
    <message numerus="yes">
        <source>%n year(s) left</source>
        <translation>
            <numerusform>还剩 %n&#xa0;年</numerusform>
        </translation>
    </message>
    <message>
        <source>No authentication</source>
        <translation>无认证</translation>
    </message>
    <message>
        <source>Clients must present a certificate</source>
        <translation>客户端必须出示证书</translation>
    </message>
    <message>
        <source>Nodes accept only clients with a certificate signed by the cluster&apos;s own CA.</source>
        <translation>客户端必须持有本集群 CA 签发的证书，节点才会接受。</translation>
    </message>
    <message>
        <source>CA</source>
        <translation>证书颁发机构</translation>
    </message>
    <message>
        <source>peer CA</source>
        <translation>成员间的 CA</translation>
    </message>
    <message>
        <source>the CA</source>
        <translation>证书颁发机构</translation>
    </message>
    <message>
        <source>the peer CA</source>
        <translation>成员之间的证书颁发机构</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>%1’s certificate cannot be read</source>
        <translation>无法读取 %1 的证书</translation>
    </message>
    <message>
        <source>%1 (peer)</source>
        <translation>%1（peer 证书）</translation>
    </message>
    <message>
        <source>self-signed</source>
        <translation>自签名</translation>
    </message>
    <message>
        <source>no certificate required</source>
        <translation>无需证书</translation>
    </message>
    <message>
        <source>certificate required</source>
        <translation>需要证书</translation>
    </message>
    <message>
        <source>TLS, no certificate required</source>
        <translation>使用 TLS，无需证书</translation>
    </message>
    <message>
        <source>issued by %1, %2</source>
        <translation>由 %1 签发，%2</translation>
    </message>
    <message>
        <source>Anyone who can reach a node’s port can read and write every key and change the membership. The ports are reachable only from this machine.</source>
        <translation>能连到成员端口的人，都可以读写每一个键，并变更成员。这些端口只在本机开放。</translation>
    </message>
    <message>
        <source>Clients verify each node’s certificate, and traffic is encrypted. Nodes accept connections from any client.</source>
        <translation>客户端会验证各节点的证书，通信经过加密。节点接受任何客户端的连接。</translation>
    </message>
    <message>
        <source>Connected with TLS</source>
        <translation>已通过 TLS 连接</translation>
    </message>
    <message>
        <source>Connected without TLS</source>
        <translation>连接未使用 TLS</translation>
    </message>
    <message>
        <source>Traffic to this cluster, including any password, is not encrypted unless you use a tunnel.</source>
        <translation>除非使用隧道，否则与这个集群的通信（包括密码）不会加密。</translation>
    </message>
    <message>
        <source>Client requests are encrypted. Traffic between members has its own TLS settings.</source>
        <translation>客户端请求已加密。成员之间的通信另有 TLS 设置。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::SessionSlot</name>
    <message>
        <source>This session is too long to keep in full, so the earliest events are no longer available.</source>
        <translation>本次会话太长，无法完整保留，最早的事件已无法查看。</translation>
    </message>
    <message>
        <source>The earliest events are no longer available: %1</source>
        <translation>最早的事件已无法查看：%1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::SpaceTimeItem</name>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message numerus="yes">
        <source>%n causes</source>
        <translation>
            <numerusform>%n 个原因</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n effects</source>
        <translation>
            <numerusform>%n&#xa0;个结果</numerusform>
        </translation>
    </message>
    <message>
        <source>%1  %2 from %3 to %4, lost</source>
        <translation>%1  %2，从 %3 到 %4，已丢失</translation>
    </message>
    <message>
        <source>%1  %2 from %3 to %4</source>
        <translation>%1  %2，从 %3 到 %4</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>watchers</source>
        <translation>监听者</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1&#xa0;秒</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;毫秒</translation>
    </message>
    <message>
        <source>%1; some causes are unknown</source>
        <translation>%1；有些原因未知</translation>
    </message>
    <message>
        <source>%1  %2 from %3 to %4, delivered in %5</source>
        <translation>%1  %2，从 %3 到 %4，用时 %5</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::StageClients</name>
    <message>
        <source>%1 was not written, because another program has changed it. Click the client to choose another key.</source>
        <translation>%1 被其他程序修改过，所以没有写入。点击客户端可以换一个键。</translation>
    </message>
    <message>
        <source>There is no room for another client. Click a client to remove it.</source>
        <translation>放不下更多客户端了。点击一个客户端可以移除它。</translation>
    </message>
    <message>
        <source>This connection is read-only. You can allow writes from the cluster menu.</source>
        <translation>这个连接是只读的。可以在集群菜单里允许写入。</translation>
    </message>
    <message>
        <source>This request was not sent, because all of its clients are busy. Click a client to remove it.</source>
        <translation>这个请求没有发出，因为可用的客户端都在忙。点击一个客户端可以移除它。</translation>
    </message>
    <message>
        <source>A lock’s client stays with its node.</source>
        <translation>锁的客户端不能换节点。</translation>
    </message>
    <message>
        <source>There are no clients.</source>
        <translation>现在没有客户端。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::StageItem</name>
    <message>
        <source>%1 See the Storage tab.</source>
        <translation>%1 见“空间”标签页。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Selected: %1</source>
        <translation>已选中：%1</translation>
    </message>
    <message>
        <source>last index %1, commit index %2</source>
        <translation>最后的索引 %1，提交索引 %2</translation>
    </message>
    <message>
        <source>selected</source>
        <translation>已选中</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::StatePlot</name>
    <message>
        <source>none yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>commit %1, term %2, no vote</source>
        <translation>提交 %1，任期&#xa0;%2，未投票</translation>
    </message>
    <message>
        <source>commit %1, term %2, vote %3</source>
        <translation>提交 %1，任期&#xa0;%2，投票 %3</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::StorageView</name>
    <message>
        <source>raised by %1</source>
        <translation>由 %1 触发</translation>
    </message>
    <message>
        <source>since %1, raised by %2</source>
        <translation>从 %1 起，由 %2 触发</translation>
    </message>
    <message>
        <source>in use: %1 → %2</source>
        <translation>使用中：%1 → %2</translation>
    </message>
    <message>
        <source>size: %1 → %2</source>
        <translation>大小：%1 → %2</translation>
    </message>
    <message>
        <source>Writes are rejected. Reads, deletes and compactions still work.</source>
        <translation>写入被拒绝。读取、删除和压缩照常进行。</translation>
    </message>
    <message>
        <source>%1’s revision is unknown</source>
        <translation>%1 的修订版本未知</translation>
    </message>
    <message>
        <source>%1 was last seen at revision %2</source>
        <translation>%1 最后已知的修订版本是 %2</translation>
    </message>
    <message>
        <source>%1 is at revision %2</source>
        <translation>%1 在修订版本&#xa0;%2</translation>
    </message>
    <message>
        <source>%1 is at revision %2 and has never been compacted</source>
        <translation>%1 在修订版本&#xa0;%2，从未压缩过</translation>
    </message>
    <message>
        <source>%1 is at revision %2, compacted up to %3</source>
        <translation>%1 在修订版本&#xa0;%2，已压缩到 %3</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>从 %1 起</translation>
    </message>
    <message>
        <source>Writes are rejected, because the nodes’ data differs.</source>
        <translation>各节点的数据不一致，所以写入会被拒绝。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::StoreOverview</name>
    <message>
        <source>%1 more</source>
        <translation>另外 %1 个</translation>
    </message>
    <message numerus="yes">
        <source>%Ln keys</source>
        <translation>
            <numerusform>%Ln&#xa0;个键</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln writes since the compaction at revision %1</source>
        <translation>
            <numerusform>自修订版本 %1 压缩以来 %Ln 次写入</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln writes</source>
        <translation>
            <numerusform>%Ln 次写入</numerusform>
        </translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>at most %1</source>
        <translation>至多 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::TermMap</name>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>snapshot %1</source>
        <translation>快照 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::TimeControl</name>
    <message>
        <source>cluster paused</source>
        <translation>集群已暂停</translation>
    </message>
    <message>
        <source>running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>playing</source>
        <translation>播放中</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>in the past</source>
        <translation>正在回看</translation>
    </message>
    <message>
        <source>view paused</source>
        <translation>画面已暂停</translation>
    </message>
    <message>
        <source>Run the cluster (Space)</source>
        <translation>让集群继续运行（空格）</translation>
    </message>
    <message>
        <source>Pause the cluster (Space)</source>
        <translation>暂停集群（空格）</translation>
    </message>
    <message>
        <source>Play (Space)</source>
        <translation>播放（空格）</translation>
    </message>
    <message>
        <source>Pause (Space)</source>
        <translation>暂停（空格）</translation>
    </message>
    <message>
        <source>Pause the view. The cluster keeps running. (Space)</source>
        <translation>只暂停画面，集群继续运行（空格）</translation>
    </message>
    <message>
        <source>Only the view is paused. This cluster follows real time, so it keeps running.</source>
        <translation>只有画面暂停了。这个集群按真实时间运行，不会停下。</translation>
    </message>
    <message>
        <source>view slowed</source>
        <translation>画面已放慢</translation>
    </message>
    <message>
        <source>Only the view is paused. The cluster has to keep pace with a second cluster.</source>
        <translation>只有画面暂停了。这个集群要与另一个集群保持同步，不会停下。</translation>
    </message>
    <message>
        <source>A request from the Console or another program is waiting for the paused cluster, and may time out.</source>
        <translation>控制台或其他程序的请求正在等待暂停中的集群，可能会超时。</translation>
    </message>
    <message>
        <source>Click Run or Step to let this action finish.</source>
        <translation>点击“继续”或“单步”，让这个操作完成。</translation>
    </message>
    <message>
        <source>The cluster will stay paused.</source>
        <translation>集群将保持暂停。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::TimelineItem</name>
    <message>
        <source>%1  %2</source>
        <translation>%1  %2</translation>
    </message>
    <message>
        <source>index %1</source>
        <translation>索引&#xa0;%1</translation>
    </message>
    <message>
        <source>%1 idle</source>
        <translation>空闲 %1</translation>
    </message>
    <message>
        <source>%1 stopped</source>
        <translation>%1 已停止</translation>
    </message>
    <message>
        <source>%1: %2, term %3</source>
        <translation>%1：%2，任期&#xa0;%3</translation>
    </message>
    <message>
        <source>no client requests</source>
        <translation>没有客户端请求</translation>
    </message>
    <message>
        <source>client requests: %1 failed, %2 completed</source>
        <translation>客户端请求：%1 个失败，%2 个完成</translation>
    </message>
    <message>
        <source>client requests: %1 pending</source>
        <translation>客户端请求：%1 个等待中</translation>
    </message>
    <message>
        <source>client requests: %1 completed (slowest: %2)</source>
        <translation>客户端请求：%1 个完成（最慢：%2）</translation>
    </message>
    <message>
        <source>%1: some telemetry was lost at this point</source>
        <translation>%1：这里丢失了遥测数据</translation>
    </message>
    <message>
        <source>%1: unreachable from here</source>
        <translation>%1：从本机无法连接</translation>
    </message>
    <message>
        <source>%1: role unknown</source>
        <translation>%1：角色未知</translation>
    </message>
    <message>
        <source>client requests are not visible</source>
        <translation>看不到客户端请求</translation>
    </message>
    <message>
        <source>Branch %1</source>
        <translation>分支 %1</translation>
    </message>
    <message>
        <source>Can’t go back to here</source>
        <translation>无法回退到这里</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>新集群</translation>
    </message>
    <message>
        <source>Can’t go back to here: %1</source>
        <translation>无法回退到这里：%1</translation>
    </message>
    <message>
        <source>the nodes restarted afterward</source>
        <translation>节点之后重启过</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::TimerRace</name>
    <message>
        <source>%1 timed out %2 s before %3 would have.</source>
        <translation>%1 比 %3 早 %2 秒超时。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::TrailView</name>
    <message>
        <source>%1 wins term %2</source>
        <translation>%1 赢得任期&#xa0;%2</translation>
    </message>
    <message>
        <source>term %1, index %2</source>
        <translation>任期&#xa0;%1，索引&#xa0;%2</translation>
    </message>
    <message>
        <source>term %1, index %2 · revision %3</source>
        <translation>任期&#xa0;%1，索引&#xa0;%2 · 修订版本&#xa0;%3</translation>
    </message>
    <message>
        <source>received</source>
        <translation>收到</translation>
    </message>
    <message>
        <source>proposed</source>
        <translation>提议</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>event seen</source>
        <translation>看到事件</translation>
    </message>
    <message>
        <source>first vote</source>
        <translation>第一票</translation>
    </message>
    <message>
        <source>first commit</source>
        <translation>首次提交</translation>
    </message>
    <message>
        <source>%1 hears from its leader for the last time</source>
        <translation>%1 最后一次收到领导者的消息</translation>
    </message>
    <message>
        <source>%1 has a majority of the votes</source>
        <translation>%1 获得多数选票</translation>
    </message>
    <message>
        <source>+%1</source>
        <translation>+%1</translation>
    </message>
    <message>
        <source>to the leader</source>
        <translation>到领导者</translation>
    </message>
    <message>
        <source>disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>majority</source>
        <translation>多数派</translation>
    </message>
    <message>
        <source>apply</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>votes</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>first entry</source>
        <translation>第一个条目</translation>
    </message>
    <message>
        <source>One election in six stages</source>
        <translation>一次选举的六个阶段</translation>
    </message>
    <message>
        <source>One write in six stages</source>
        <translation>一次写入的六个阶段</translation>
    </message>
    <message>
        <source>last contact</source>
        <translation>最后联系</translation>
    </message>
    <message>
        <source>votes requested</source>
        <translation>请求投票</translation>
    </message>
    <message>
        <source>elected</source>
        <translation>当选</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>entry %1 is appended to %2’s log</source>
        <translation>条目&#xa0;%1 加入 %2 的日志</translation>
    </message>
    <message>
        <source>the first vote is granted</source>
        <translation>获得第一张选票</translation>
    </message>
    <message>
        <source>announcement</source>
        <translation>通告</translation>
    </message>
    <message numerus="yes">
        <source>%n election attempts since the previous leader</source>
        <translation>
            <numerusform>上一个领导者之后有&#xa0;%n&#xa0;次竞选</numerusform>
        </translation>
    </message>
    <message>
        <source>recognized</source>
        <translation>得到承认</translation>
    </message>
    <message>
        <source>vote request</source>
        <translation>投票请求</translation>
    </message>
    <message>
        <source>no watcher has received the event</source>
        <translation>还没有监听者收到事件</translation>
    </message>
    <message>
        <source>%1 receives the request from the client</source>
        <translation>%1 收到客户端的请求</translation>
    </message>
    <message>
        <source>%1 has written the entry to disk</source>
        <translation>%1 已将条目落盘</translation>
    </message>
    <message>
        <source>the entry is on disk on %1</source>
        <translation>在 %1 的磁盘上</translation>
    </message>
    <message>
        <source>the entry is applied to the store, and the client receives a response</source>
        <translation>已应用到存储，客户端收到响应</translation>
    </message>
    <message>
        <source>the entry is applied to the store</source>
        <translation>已应用到存储</translation>
    </message>
    <message>
        <source>%1 sends the event to a watcher</source>
        <translation>%1 把事件发给一个监听者</translation>
    </message>
    <message>
        <source>the node’s election timeout elapses</source>
        <translation>节点的选举计时器超时</translation>
    </message>
    <message>
        <source>%1 is the last node to learn about the new leader</source>
        <translation>%1 最后得知新领导者</translation>
    </message>
    <message>
        <source>the cluster can serve client requests again</source>
        <translation>集群恢复处理客户端请求</translation>
    </message>
    <message>
        <source>%1’s acknowledgment completed the majority (send: %2, fsync: %3, response: %4)</source>
        <translation>%1 的确认凑齐了多数派：发送 %2，fsync 用时 %3，响应 %4</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::UnplacedVersions</name>
    <message>
        <source>Deletion</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Put</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>To list older writes, run raftariumctl db history --from-wal.</source>
        <translation>要列出更早的写入，请运行 raftariumctl db history --from-wal。</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Requested by</source>
        <translation>请求者</translation>
    </message>
    <message>
        <source>etcd user %1</source>
        <translation>etcd 用户 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::UserForm</name>
    <message>
        <source>Choose a password for root.</source>
        <translation>请为 root 设定密码。</translation>
    </message>
    <message>
        <source>Enter a name.</source>
        <translation>请输入名称。</translation>
    </message>
    <message>
        <source>Choose a role.</source>
        <translation>请选择角色。</translation>
    </message>
    <message>
        <source>Enter the new password.</source>
        <translation>请输入新密码。</translation>
    </message>
    <message>
        <source>Enter a key or prefix.</source>
        <translation>请输入键或前缀。</translation>
    </message>
    <message>
        <source>Enter the root password so that Raftarium can sign in as root.</source>
        <translation>请输入 root 的密码，以便 Raftarium 以 root 身份登录。</translation>
    </message>
    <message>
        <source>This remote cluster was opened in read-only mode. Allow writes from the menu first.</source>
        <translation>这个远程集群以只读方式打开。请先在菜单中允许写入。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::UsersView</name>
    <message>
        <source>the key %1</source>
        <translation>键 %1</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>read</source>
        <translation>读</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写</translation>
    </message>
    <message>
        <source>read and write</source>
        <translation>读和写</translation>
    </message>
    <message>
        <source>keys that start with %1</source>
        <translation>以 %1 开头的键</translation>
    </message>
    <message>
        <source>all keys from %1 onward</source>
        <translation>从 %1 起的所有键</translation>
    </message>
    <message>
        <source>keys from %1 up to but not including %2</source>
        <translation>从 %1 到 %2 的键，不含后者</translation>
    </message>
    <message>
        <source>Showing the first %1 of %2 users.</source>
        <translation>共 %2 个用户，显示前 %1 个。</translation>
    </message>
    <message>
        <source>Showing the first %1 of %2 roles.</source>
        <translation>共 %2 个角色，显示前 %1 个。</translation>
    </message>
    <message>
        <source>full access</source>
        <translation>全部权限</translation>
    </message>
    <message>
        <source>no permissions</source>
        <translation>没有权限</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::ValueLines</name>
    <message>
        <source>Decoded from Kubernetes protobuf</source>
        <translation>已从 Kubernetes protobuf 解码</translation>
    </message>
    <message>
        <source>Protobuf, decoded by field number</source>
        <translation>Protobuf，按字段编号解码</translation>
    </message>
    <message>
        <source>Decoded from CBOR</source>
        <translation>已从 CBOR 解码</translation>
    </message>
    <message>
        <source>The copied value is a guess, because the files do not prove it.</source>
        <translation>复制的值只是猜测，因为文件无法证实它。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::VersionList</name>
    <message>
        <source>The value could not be read.</source>
        <translation>无法读取值。</translation>
    </message>
    <message>
        <source>Only the beginning was recorded</source>
        <translation>只录制了开头部分</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WalComparison</name>
    <message>
        <source>still reading</source>
        <translation>正在读取</translation>
    </message>
    <message>
        <source>this entry (term %1)</source>
        <translation>同一条目（任期&#xa0;%1）</translation>
    </message>
    <message>
        <source>a different entry (term %1)</source>
        <translation>不同条目（任期&#xa0;%1）</translation>
    </message>
    <message>
        <source>unreadable</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>only a snapshot</source>
        <translation>只有快照</translation>
    </message>
    <message>
        <source>no entry</source>
        <translation>没有条目</translation>
    </message>
    <message>
        <source>overwritten by term %1</source>
        <translation>被任期&#xa0;%1 覆盖</translation>
    </message>
    <message>
        <source>overwritten</source>
        <translation>被覆盖</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WalModel</name>
    <message>
        <source>%1 at offset %2: %3</source>
        <translation>%1，偏移 %2&#xa0;处：%3</translation>
    </message>
    <message>
        <source>%1 at offset %2: %3. This incomplete write will be truncated the next time the node starts.</source>
        <translation>%1，偏移 %2&#xa0;处：%3。下次启动会截掉这次不完整的写入。</translation>
    </message>
    <message>
        <source>Entry %1 is not in the part of the WAL that has been read.</source>
        <translation>WAL 已读取的部分中没有条目 %1。</translation>
    </message>
    <message>
        <source>This log has no entries.</source>
        <translation>这个日志没有条目。</translation>
    </message>
    <message>
        <source>This log has no entry %1. It contains entries %2 to %3.</source>
        <translation>这个日志没有条目 %1。它包含条目 %2 到 %3。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WalStatus</name>
    <message numerus="yes">
        <source>entries %1–%2 in %n terms</source>
        <translation>
            <numerusform>条目 %1–%2，共 %n 个任期</numerusform>
        </translation>
    </message>
    <message>
        <source>voted for %1</source>
        <translation>投票给 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln records</source>
        <translation>
            <numerusform>%Ln 条记录</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>✗ damaged in %Ln places</source>
        <translation>
            <numerusform>✗ %Ln 处损坏</numerusform>
        </translation>
    </message>
    <message>
        <source>CRC chain valid so far</source>
        <translation>已读部分的 CRC 链有效</translation>
    </message>
    <message>
        <source>CRC chain valid</source>
        <translation>CRC 链完好</translation>
    </message>
    <message>
        <source>Segment %1</source>
        <translation>段 %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1，共&#xa0;%2</translation>
    </message>
    <message>
        <source>recorded commit %1</source>
        <translation>已记录的提交索引 %1</translation>
    </message>
    <message>
        <source>%1–%2 only in a snapshot</source>
        <translation>%1–%2 仅在快照中</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WatchModel</name>
    <message>
        <source>There is no running cluster to watch.</source>
        <translation>没有正在运行、可以监听的集群。</translation>
    </message>
    <message>
        <source>all keys</source>
        <translation>所有键</translation>
    </message>
    <message>
        <source>%1 up to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>Enter a key to watch.</source>
        <translation>输入要监听的键。</translation>
    </message>
    <message>
        <source>Invalid range %1: the end must come after the start.</source>
        <translation>范围 %1 无效：终点必须在起点之后。</translation>
    </message>
    <message>
        <source>The watch on %1 was closed.</source>
        <translation>对 %1 的监听已关闭。</translation>
    </message>
    <message>
        <source>%1 onward</source>
        <translation>从 %1 起</translation>
    </message>
    <message>
        <source>The watch on %1 cannot start because its start revision has been compacted.</source>
        <translation>对 %1 的监听无法开始，因为起始修订版本已被压缩。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WatchView</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1，共&#xa0;%2</translation>
    </message>
    <message>
        <source>you</source>
        <translation>自己</translation>
    </message>
    <message>
        <source>Raftarium</source>
        <translation>Raftarium</translation>
    </message>
    <message>
        <source>a client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message numerus="yes">
        <source>%1 is reading too slowly, so %n watches are blocked. The store and all other streams are unaffected.</source>
        <translation>
            <numerusform>%1 读取太慢，%n&#xa0;个监听被阻塞。存储和其他所有流不受影响。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not reading its responses, so they fill the network buffers and then a queue on %3 that holds up to %2 responses.</source>
        <translation>%1 没有读取。它的响应先积压在网络中，再积压在 %3 上容量为 %2 的队列中。</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>客户端 %1</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WindowContent</name>
    <message>
        <source>Your attempt at the exercise will end, and you can’t continue it later. Its recording is kept as %1</source>
        <translation>这次练习将结束，以后无法继续。录像保存在 %1</translation>
    </message>
    <message>
        <source>Your copy of the lesson’s cluster will be deleted.</source>
        <translation>课程集群的副本将被删除。</translation>
    </message>
    <message>
        <source>The cluster %1 will close. Its keys are kept, but its faults, clients and timeline are not.</source>
        <translation>集群 %1 将关闭。键会保留，但故障、客户端和时间线不会保留。</translation>
    </message>
    <message>
        <source>To keep them, cancel and choose “Save situation…” in that cluster’s menu.</source>
        <translation>如需保留，请取消，然后在该集群的菜单中选择“保存局面…”。</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WritePreview</name>
    <message>
        <source>These files come from another cluster, with the ID %1.</source>
        <translation>这些文件来自另一个集群，其 ID 为 %1。</translation>
    </message>
    <message>
        <source>This bypasses the Kubernetes API server. It is safer to export YAML and apply it.</source>
        <translation>这会绕过 Kubernetes API 服务器。更安全的做法是导出 YAML 再应用。</translation>
    </message>
    <message>
        <source>doubtful</source>
        <translation>存疑</translation>
    </message>
</context>
<context>
    <name>raftarium::gui::WriteRows</name>
    <message>
        <source>doubtful</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>marked for deletion</source>
        <translation>已标记为待删除</translation>
    </message>
    <message>
        <source>deleted at %1</source>
        <translation>删除于 %1</translation>
    </message>
    <message>
        <source>WAL entry %1</source>
        <translation>WAL 条目 %1</translation>
    </message>
    <message>
        <source>etcd user %1</source>
        <translation>etcd 用户 %1</translation>
    </message>
    <message>
        <source>(the key does not exist)</source>
        <translation>（键不存在）</translation>
    </message>
    <message>
        <source>loses its lease</source>
        <translation>失去租约</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>原为 %1</translation>
    </message>
    <message>
        <source>currently %1</source>
        <translation>当前为 %1</translation>
    </message>
    <message>
        <source>Newest (a guess)</source>
        <translation>最新（猜测）</translation>
    </message>
</context>
</TS>
