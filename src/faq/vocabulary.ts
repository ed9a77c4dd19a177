// The words of people who ask about Raft, in English and Chinese: synonyms, filler, and the names of subjects.
import { verbatim } from '../translations/translate.ts';

/**
 * Each line has our words, a colon, and what else people call it. The texts and the question are both rewritten to our words,
 * so a Chinese word also finds English texts. An English word stands for all words with its stem.
 */
export const SYNONYMS: string = verbatim`
server: node, replica, peer, machine, instance, host, pod, 节点, 结点, 服务器, 机器, 副本, 实例
leader: master, primary, leadership, 领导者, 领导人, 领导权, 领导, 主节点, 主库, 主
follower: slave, secondary, standby, 跟随者, 追随者, 从节点, 从库, 备节点
candidate: 候选人, 候选者
client: clerk, 客户端
cluster: 集群
majority: quorum, 多数派, 大多数, 多数, 过半, 半数以上, 超过半数, 法定人数
minority: 少数派, 少数
election: reelection, campaign, 选举, 竞选, 当选, 选出, 参选
election leader: 选主
vote: ballot, 投票, 选票, 投给, 票, 投
split vote: tie, 选票瓜分, 瓜分选票, 平票, 分票, 瓜分
split brain: splitbrain, brain split, 脑裂
two leader: 双主
pre vote: prevote, 预投票, 预选举, 预选
term: epoch, 任期号, 任期
timeout: time out, 超时时间, 超时
timer: ticker, 定时器, 计时器
random: randomize, randomise, randomly, 随机化, 随机
reset: 重置
heartbeat: heart beat, keepalive, 心跳
stepdown: step down, demote, resign, 降级, 退位, 下台, 卸任
log: wal, 日志
entry: 条目
log entry: 日志项
index: indices, idx, 索引, 下标
append: 追加
append entry: msgapp
replicate: 复制, 同步
commit: 提交
uncommitted: 未提交, 没提交, 没有提交
apply: 应用
conflict: mismatch, diverge, inconsistent, inconsistency, 冲突, 不一致, 不匹配
match: 匹配
delete: truncate, discard, erase, 删除, 截断, 删掉, 丢弃
overwrite: overwritten, override, rollback, roll back, undo, undone, 覆盖, 回滚
persist: durable, nonvolatile, stable storage, 持久化, 持久
fsync: flush, fdatasync, 刷盘, 落盘
disk: ssd, hdd, 磁盘, 硬盘
snapshot: checkpoint, 快照
compact: trim, 压缩
statemachine: state machine, fsm, 状态机
noop: no op, empty entry, empty log entry, blank entry, dummy entry, nop, 空条目, 空日志, 空操作
consensus: 共识, 一致性算法, 一致性协议
consistent: 一致性, 一致
linearizable: linearizability, linearisable, strong consistency, strongly consistent, 线性一致性, 线性一致, 线性化, 强一致性, 强一致
crash: died, shut down, shutdown, die, dead, dies, kill, go offline, goes offline, went offline, is offline, go down, goes down, went down, 崩溃, 宕机, 挂了, 挂掉, 挂, 掉线
fail: failure, fault, 失败, 故障, 失效
tolerate: withstand, 容忍, 容错
restart: relaunch, reboot, 重启
recover: recovery, restore, 恢复
rejoin: reconnect, come back, comes back, 重新加入, 重连
pause: freeze, frozen, suspend, 暂停
partition: isolate, disconnect, cut off, netsplit, network split, 分区, 隔离, 断网, 失联
network: 网络
asymmetric: one way, unidirectional, 非对称, 单向
request: req, 请求
message: rpc, msg, packet, 消息
reply: response, respond, ack, acknowledge, 回复, 响应
reject: refuse, deny, 拒绝
send: sent, 发送
receive: 收到, 接收
read: query, 读取, 查询, 读
write: written, wrote, 写入, 写
old: stale, deposed, outdated, obsolete, out of date, older, previous, prev, earlier, prior, former, 过期, 过时, 陈旧, 旧, 老, 之前, 以前, 前任
current: 当前
new: newer, newly, 新
latest: newest, up to date, 最新
high: higher, highest, greater, larger, bigger, huge, 更高, 更大
long: longer, longest, 最长, 更长
behind: lag, 落后, 滞后
catchup: catch up, caught up, 追赶, 追上
lose: lost, loss, drop, throw away, 丢失, 丢
data: 数据
lease: 租约
clock: 时钟
drift: skew, 漂移
duplicate: dedup, deduplicate, idempotent, idempotency, 去重, 重复, 幂等性, 幂等
retry: resend, retransmit, 重试, 重发
redirect: forward, 重定向, 转发
member: membership, 成员
change: adjust, modify, tweak, alter, 改成, 改为, 换成, 调成, 调大, 调小, 调高, 调低, 修改, 调整, 更改, 变更, 变化, 切换
configuration: config, conf, 配置
configuration change: reconfiguration, reconfigure
joint: 联合
add: join, scale up, scale out, 添加, 加入, 新增, 扩容
remove: decommission, scale down, 移除, 缩容, 下线
learner: nonvoter, non voter, non voting, observer, 学习者
witness: arbiter, tiebreaker, 见证者, 见证, 仲裁
transfer: handover, hand over, 转移, 转让, 移交
shard: 分片
group: 副本组, 复制组
multi: multiple, 多个
transaction: 事务
two phase: 2pc, 两阶段, 二阶段
byzantine: malicious, liar, hacked server, hacked node, bft, pbft, 拜占庭, 恶意, 作恶, 黑客
odd: 奇数
even: 偶数
one: single, 1, 一个, 单个, 一台, 单
two: 2, 两个, 两台, 两
three: 3, 三个, 三台, 三
four: 4, 四个
five: 5, 五个
same: equal, identical, 相同, 同一个, 同一, 一样
simultaneous: concurrent, same time, 同时, 并发
difference: vs, versus, compare, comparison, differ, 区别, 差异, 对比, 相比, 比较, 异同, 不同
slow: latency, 慢
late: delay, 延迟, 延时, 时延, 迟到
throughput: performance, qps, tps, 吞吐量, 吞吐, 性能
batch: 批量
pipeline: 流水线
frequent: often, flap, storm, all the time, constantly, repeatedly, 频繁, 不停, 不断, 反复
guarantee: ensure, 保证, 确保
prevent: avoid, 避免, 防止
safe: safety, 安全性, 安全
available: 可用性, 可用
backup: 备份
force: 强制
upgrade: 升级
bootstrap: 初始化
datacenter: datacentre, data center, data centre, dc, 数据中心, 机房
figure: fig, 图
test: 测试
homework: 作业
time: 时间
session: 会话
command: 命令, 指令
execute: 执行
role: 角色
state: 状态
order: reorder, 顺序, 乱序
wait: await, 等待
block: stuck, hang, 阻塞, 卡住, 卡死
increase: increment, grow, bump, 增加, 增大, 递增, 自增, 增长, 变大
detect: notice, 检测, 感知, 发现
know: 知道, 得知
contain: include, 包含, 包括, 拥有
success: succeed, 成功
corrupt: damage, 损坏, 坏了
disrupt: disturb, 干扰, 扰乱
become: 成为, 变成, 变为
choose: chosen, select, pick, 选择
all: every, 所有, 全部
many: 多少, 几个
replay: redo, 重放, 回放
again: 重新, 再次
raft: raft consensus, raft distributed consensus
failover: fail over, 故障转移, 故障切换, 切主, 换主
improve: optimize, optimise, speed up, 优化, 提高, 提升
fast: quick, quickly, faster, 快速, 快
start: startup, begin, boot, 启动, 开始
overflow: wrap around, 溢出
background: 后台
user: 用户
active: 主动
nobody: no one
main: 主要
manual: by hand, 手动
trigger: 触发
space: 空间
alive: 存活, 活着
disadvantage: drawback, downside, weakness, shortcoming, 缺点, 劣势, 局限
advantage: benefit, 优点, 优势, 好处
stop: halt, 停止
enable: disable, turn on, turn off, switch on, switch off, toggle, 开启, 启用, 禁用, 关闭
show: see, look at, view, 看看, display, 查看, 显示
picture: image, photo, jpg, jpeg, 图片
video: movie, gif, mp4, webm, screencast, 视频
chart: graph, plot, histogram, 图表
colour: color, 颜色
full screen: fullscreen
breakpoint: break point, 断点
simulate: emulate, pretend, mimic, sim, 模拟
teacher: professor, instructor, 老师
analyze: analyse
summary: summarize, summarise
visualize: visualise
small: tiny, smaller, 太小, 缩小
font: letters, typeface, 字体, 字号, 文字
dark: darker, darken, night, 深色, 暗色, 黑色, 暗黑, 夜间, 黑夜
light: lighter, bright, brighter, 浅色, 亮色, 白色, 白天
theme: skin, 主题, 皮肤, 配色, 外观
page: ui, webpage, 页面, 界面, 网页
share: 分享, 共享
friend: colleague, coworker, classmate, teammate, lab partner, partner, buddy, 朋友, 同学, 同事, 别人, 队友
site: website, web site, 网站
student: pupil, 学生
export: 导出
import: 导入
download: 下载
upload: 上传
save: 保存, 存成, 存为, 另存
set: 设置, 设定, 设为, 设成
animation: playback, 动画, 播放
speed: pace, tempo, 速度
enlarge: magnify, zoom, 放大
grade: 成绩, 评分, 打分, 批改, 判分, 分数
quiz: quizzes, 测验
exam: midterm, 考试, 期末, 期中
practice: practise, 练习, 刷题, 做题
embed: 嵌入, 内嵌, 嵌到
shortcut: hotkey, keybinding, 快捷键, 热键
keyboard: 键盘
jump: 跳到, 跳转
progress: 进度
code: 代码
file: 文件
automatic: auto, automatically, 自动
continuous: nonstop, non stop, endless, 持续
not: no, never, cannot, cant, unable, without, doesn, doesnt, don, dont, isn, didn, 不能, 不会, 无法, 没有, 没, 不
`;

/** Words that say nothing about the subject. */
export const FILLER: string = verbatim`
a about actually also am an and any anybody anyone are as at be because been being but by can could did do does doing
done during each else etc exactly explain for from get gets getting got had happen happened happening happens has have having he
hello help here hi how i if in into is issue it its just kind let may me mean meaning means might must my need needed needs
of ok okay on or our please possible problem purpose question questions really reason regarding s shall should so some
someone something still such t than that the their them then there these they this those to understand understanding us use used
uses using via want was way we were what whats when where whether which while who whose why will with work works would you your
distributed system systems deal deals require requires instead directly possibly due always ever now about thing things
describe give given example briefly detail concept context sense provide provides support supports exist circumstances
algorithm protocol case situation scenario handle handled handles m ve ll wanna somebody somewhere bit very 我想 想要 帮我 哪里 在哪 一点
解释 介绍 简述 说说 讲讲 通过 另外 现在 一直 请问 请教 求助 求教 大佬 一下 关于 有关 对于 问题 疑问 疑惑 困惑
为什么 为何 为啥 分布式 哪几种 几种 哪 流程 简单 互相 什么 怎么办 怎么样 怎么 怎样 如何 是否 是不是 能否 能不能 会不会 有没有 可不可以
可以 可能 能够 需要 应该 必须 如果 假如 那么 但是 还是 或者 以及 因为 所以 这个 那个 这种 这样 一些 哪些 哪个 情况 时候 进行 发生 出现 导致 处理 解决 使用 实现
描述 谈谈 目前 基于 用于 提供 支持 具体 详细 本身 真的 要是 该 请 去
算法 协议 机制 原理 理解 作用 意思 到底 究竟 已经 我们 自己 过程 里面
的 了 吗 呢 吧 啊 是 在 和 与 或 及 有 会 能 要 就 都 也 还 又 被 把 给 对 从 到 中 里 时 后 我 你 它 这 那 个 用 做 啥 么 来 才 得 地 将 而 为
`;

/** Raft, and what is built on it. These names say that a question is ours, and little about which one it is. */
export const RAFT_NAMES: string = verbatim`
raft kvraft shardkv etcd etcdserver etcdctl consul nomad vault hashicorp tikv tidb braft jraft sofajraft sofa nuraft dragonboat openraft ratis rqlite dqlite
cockroachdb yugabyte redpanda redisraft pysyncobj kraft nacos mit 824 5840
`;

/** Words that are rare outside Raft and its relatives. They count as they're typed: "quorum" is one, and "majority" isn't. */
export const RAFT_WORDS: string = verbatim`
leader leadership follower quorum heartbeat consensus linearizable linearizability paxos byzantine fsm prevote noop stepdown
snapshot membership learner uncommitted 快照 成员变更 领导者 领导人 跟随者 多数派 心跳 共识 线性一致 拜占庭 状态机 脑裂 任期 选主 切主 选举 过半
`;

/** Words that Raft is explained with, and that have everyday senses too. Their synonyms count as well. */
export const SHARED_WORDS: string = verbatim`
leader follower candidate learner server cluster member majority minority election vote term log entry append commit
apply replicate snapshot partition lease fsync statemachine shard timeout joint persist agreement client crash pre
`;

/** Systems that share words with Raft, such as leader, commit, index and partition, and mean something else by them. */
export const OTHER_SUBJECTS: string = verbatim`
kafka zab zookeeper mysql innodb postgres postgresql oracle sql sqlite mongodb mongo redis cassandra elasticsearch dynamodb
rabbitmq rocketmq hdfs hbase spark flink git github svn nginx react vue css html excel
bitcoin ethereum instagram twitter
`;

/** What Raft is written in and runs on. A question that names one of these needs more of Raft's words to be ours. */
export const TECHNOLOGIES: string = verbatim`
python java jvm javascript typescript rust golang linux ubuntu windows docker kubernetes k8s aws tcp http dns tls
`;
