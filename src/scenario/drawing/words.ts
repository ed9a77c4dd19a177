// The words that have a meaning in drawn logs. Each pattern also takes the Chinese words. They are escaped, because every visitor
// loads the parser, and a test finds leaked translations by their characters.

/** `term 4`, 任期. Before more numbers, the word is only the label of a row. */
export const TERM_NOTE =
  /(?:\b(?:for|in|of) +term|(?:\b(?:current[ _]?)?term|(?:\u5f53\u524d)?\u4efb\u671f)(?= *(?:[:=]+ *)?\d+\b(?![\s,|]*\d))) *(?:[:=]+ *)?\d+/gi;
/** 宕机, 崩溃 */
export const DOWN =
  /(?<!\b(?:not|was|never) )\b(?:is +)?(?:down|crashed|dead|failed|killed|offline|stopped|unreachable)\b|\u5b95\u673a|\u5d29\u6e83/gi;
/** A server may not take part, but these words never change a drawing: 隔离, 分区, 断, 挂, 离线, 故障, 失联. */
export const MAY_BE_ABSENT =
  /\b(?:(?:cut|powered|switched|turned) off|isolated|partitioned|disconnected|unavailable|unresponsive|crash(?:es)?|die[sd]|fails|gone|paused|shutdown|learner|non-?vot\w+)\b|\u9694\u79bb|\u5206\u533a|\u65ad[\u5f00\u7f51\u7535]|\u6302|[\u79bb\u6389\u4e0b]\u7ebf|\u6545\u969c|\u5931\u8054/i;
/** 未知 */
export const UNKNOWN = /^\(?(\?+|unknown|\u672a\u77e5)\)?$/i;
/** 空 */
export const EMPTY = /^\(?(-+|_+|∅|empty|none|null|nil|\u7a7a)\)?$/i;
/** `...` or `[snapshot]` stands for entries that aren't shown. */
export const NOT_SHOWN = /\.\.|…|snap/i;
/** `index`, 索引, 下标, but not `last index` */
export const INDEX =
  /(?:\b(?:log_?)?(?:index|indexes|indices|idx|slots?|position)\b|\b(?=log |entry)(?<=^\W*|# +)(?:log )?entry\b|\u7d22\u5f15|\u4e0b\u6807)(?<!(?:commit|last|next|match|prev|applied).*)/i;
/** What stands before the entries: 日志, 任期. */
export const LOG = /(?:the |log[ _]?)?(?:logs?|entries|terms?|\u65e5\u5fd7|\u4efb\u671f)/i;
/** What can stand beside "down" without changing its meaning: 已经, 了. */
export const FILLER = /\b(?:note|is|has|now|currently)\b|\u5df2\u7ecf?|\u4e86/gi;
/** `has crashed` */
export const DOWN_PHRASE = new RegExp(
  `(?:(?:${FILLER.source}) ?){0,2}(?:${DOWN.source})(?: ?(?:${FILLER.source}))?`,
  'gi',
);
/** What stands before the number in a heading. `Question 3` has the same shape as `Alice 3`. */
export const HEADING = /question|problem|exercise|task|part|quiz|exam|example|homework|lab|step|figure/i;
/** 领导者 */
export const LEADER = /leader|primary|\u9886\u5bfc[\u8005\u4eba]?/i;
/** 跟随者 */
export const FOLLOWER = /follower|backup|\u8ddf\u968f\u8005/i;
/** 候选人 */
export const ROLE = new RegExp(
  `${LEADER.source}|${FOLLOWER.source}|${/candidate|\u5019\u9009[\u8005\u4eba]/.source}`,
  'i',
);
/** 节点, 服务器, 副本 */
export const SERVER =
  /server|node|peer|replica|host|machine|member|voter|\u8282\u70b9|\u670d\u52a1\u5668|\u526f\u672c/i;
/** What people write beside logs, and is no server: 提交, 合计, 总计, 命令. */
export const FIELD =
  /commit|applied|match|(?:next|last|prev)[ _]?(?:log|term|entry|i[nd])|vote(?!r)|total|majority|quorum|append|request|command|\b(?:cmd|answer|note|sum|count|value|data|state|role|length|size|servers|nodes)\b|\u63d0\u4ea4|[\u5408\u603b]\u8ba1|\u547d\u4ee4/i;
/** `S1`, `a`, `(a)`, `1)`, `Node B` */
export const ID = new RegExp(
  String.raw`^\(?(?:\p{L}?[-_]?\d+|\p{L}|(?:${SERVER.source}|${ROLE.source})[-_ #]*(?:\p{L}?\d+|\p{L}))\)?$`,
  'iu',
);

/** What follows a name in brackets. */
export const REMARK = /(?<=\S) *(?:\(.*\)|\[\D*\])/;

/** Whether the text is only that word, with or without brackets. */
export const isOnly = (word: RegExp, text: string): boolean =>
  new RegExp(String.raw`^[\s(]*(?:${word.source})[\s)]*$`, 'i').test(text);
