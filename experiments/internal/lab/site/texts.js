/** @import { Language, Problem, Scale, Text } from "./protocol.js" */

// All words of the page, in English and Chinese. {1} and {2} stand for arguments.
const texts = {
  tool: ["nines lab", "nines 实验室"],
  otherLanguage: ["中文", "English"],
  lessons: ["Lesson", "课程"],
  allLessons: ["All lessons", "全部课程"],
  home: ["Distributed systems that you can watch and break", "看得见、可动手破坏的分布式系统"],
  welcome: ["nines runs real protocols on simulated machines, here in your browser, and shows what each failure costs.", "nines 在你的浏览器里用仿真的机器运行真实的协议，让你看到每种故障的代价。"],
  doorLearn: ["Learn", "学习"],
  learnOffer: ["CAP and BASE in about half an hour", "约半小时看懂 CAP 与 BASE"],
  pathCap: ["A partition: reject requests, or serve stale data", "网络分区：拒绝请求，还是返回旧数据"],
  pathBase: ["It heals: the replicas converge", "分区恢复：副本重新一致"],
  pathConsistency: ["The levels of consistency in between", "两者之间的各级一致性"],
  pathYear: ["What each choice costs in a year", "一年下来，每种选择的代价"],
  firstLesson: ["Start the first lesson", "开始第一课"],
  designOffer: ["Sketch your own system", "画出你自己的系统"],
  doorImport: ["Import", "导入"],
  importOffer: ["Start from the system that you run", "从你正在运行的系统开始"],
  importFormats: ["Kubernetes manifests, Docker Compose files, or traces (OTLP, Jaeger, Zipkin). Your files stay in this browser.", "支持 Kubernetes 部署清单、Docker Compose 文件和链路追踪（OTLP、Jaeger、Zipkin）。文件不会离开你的浏览器。"],
  chooseFiles: ["Choose or drop files", "选择或拖入文件"],
  byUnit: ["The course, unit by unit", "按单元学习"],
  startWith: ["Start with “{1}” →", "从 {1} 开始 →"],
  aboutRedundancy: ["A machine crashes. Who notices, and who takes over?", "一台机器宕机了。谁来发现，谁来接管？"],
  aboutCap: ["Replicas are partitioned. Do they stay consistent, or available?", "副本之间失去联系。保一致性，还是保可用性？"],
  aboutConsensus: ["How machines agree on one leader and one log.", "多台机器如何就领导者和日志达成一致。"],
  aboutTransactions: ["All or nothing, and only once, even when messages get lost.", "即使消息丢失，也要全做或全不做，且只做一次。"],
  aboutOverload: ["Queues fill, and retries make it worse. What stops the spiral?", "队列排满，重试雪上加霜。如何打破恶性循环？"],
  aboutOperations: ["Probes, releases, autoscaling and alerts in production.", "生产环境中的探针、发布、自动扩缩容与告警。"],
  aboutStorage: ["Disks fail. Parity and replicas keep the data.", "磁盘总会损坏，校验块与副本让数据不丢。"],
  aboutBatch: ["Split a job over many machines, and wait for the slowest.", "把作业分给许多机器，再等最慢的那一台。"],
  hasTour: ["tour", "导览"],
  own: ["This lab's scenario: {1} →", "本实验室的场景：{1} →"],
  open: ["Open a file", "打开文件"],
  close: ["Close", "关闭"],
  loading: ["Loading the simulator", "正在加载仿真器"],
  building: ["Building the simulator", "正在编译仿真器"],
  firstBuild: ["The first start from source takes a minute or more. This page will continue automatically.", "首次从源码启动需要一分钟或更久，完成后本页会自动继续。"],
  cancel: ["Cancel", "取消"],
  noCatalog: ["The Chinese texts could not be loaded, so lessons and results stay English. Switch the language to try again. ({1})", "无法加载中文文本，课程和结果仍以英文显示。切换语言即可重试。（{1}）"],
  otherFile: ["the server has sent something else for {1}", "服务器返回的不是 {1}"],
  notLoaded: ["The simulator could not be loaded: {1}", "无法加载仿真器：{1}"],
  crashed: ["The simulator has stopped, probably for lack of memory. Make the scenario smaller, or use nines run.", "仿真器已停止，可能是内存不足。请缩小场景，或改用 nines run。"],
  damagedLink: ["This link is damaged or cut short. Ask for it again, or for the scenario file.", "链接已损坏或不完整。请重新索取链接或场景文件。"],
  largeLink: ["The scenario is too large for a link. Share it as a file.", "场景太大，无法放入链接。请改用文件传递。"],
  unknownLesson: ["There is no lesson “{1}”.", "没有名为“{1}”的课程。"],
  largeFile: ["{1} is too large for a scenario.", "{1} 太大，不是场景文件。"],

  newDesign: ["New design", "新建设计"],
  sketchOffer: ["See how many nines it has, what breaks, and what to change first.", "看看它有几个 9、哪里会出故障、应先改什么。"],
  emptyDesign: ["An empty design", "空白设计"],
  import: ["Import traces, manifests or Compose files", "导入链路追踪、部署清单或 Compose 文件"],
  importHint: ["Or drop them on the page: OTLP, Jaeger, Zipkin, Kubernetes, Docker Compose. They do not leave your browser.", "也可以直接拖到页面上：OTLP、Jaeger、Zipkin、Kubernetes、Docker Compose。文件不会离开你的浏览器。"],
  drop: ["Drop traces, manifests, Compose files or a scenario. They do not leave your browser.", "拖入链路追踪、部署清单、Compose 文件或场景文件。文件不会离开你的浏览器。"],
  importing: ["Importing", "正在导入"],
  largeImport: ["The lab imports up to {1} MB in {2} files. Select fewer traces, or use nines import.", "实验室最多导入 {2} 个文件、共 {1} MB。请减少链路追踪，或改用 nines import。"],
  unknownFile: ["{1} is not a scenario, a JSON trace file, a Kubernetes manifest or a Compose file.", "{1} 不是场景文件，也不含 JSON 格式的链路追踪、Kubernetes 部署清单或 Compose 服务。"],
  noFile: ["The dropped items contain no file.", "拖入的内容中没有文件。"],
  importNotes: ["What was guessed or ignored", "哪些是猜测的、哪些被略去"],
  viewDesign: ["Design", "设计"],
  viewRun: ["Run", "运行"],
  toOrigin: ["Back to the design", "回到设计"],
  palette: ["Add a part", "添加组件"],
  compare: ["Keep for comparison", "保留以供对比"],
  zonesAndGoal: ["Zones and goal", "可用区与目标"],
  zone: ["zone {1}", "可用区 {1}"],
  wholeDesign: ["The whole design", "整个设计"],
  emptyBoard: ["The design is empty. Begin with “+ Users”.", "设计还是空的。请从“+ 用户”开始。"],
  boardLegend: ["Click a part to change it. Drag from one to another to connect them. ■ and □ are machines.", "点击组件即可修改；从一个组件拖到另一个即可连接。■ 和 □ 各表示一台机器。"],
  unshown: ["Further faults, which only the scenario's text shows: {1}", "另有一些故障只见于场景文本：{1}"],
  callsTo: ["Calls to {1}", "对 {1} 的调用"],
  productSettings: ["Product settings", "产品配置"],
  usually: ["default: {1}", "默认：{1}"],
  connect: ["Connect to", "连接到"],
  callee: ["The system to call", "要调用的系统"],
  remove: ["Remove", "删除"],
  forget: ["Remove this design", "删除此方案"],
  questions: ["Questions", "提问"],
  askSpof: ["What stops it?", "什么会让它停摆？"],
  askReview: ["Review the design", "评审此设计"],
  askMost: ["How much load can it take?", "它能承载多少？"],
  aboutSpof: ["Finds single points of failure by crashing each machine and each zone in turn.", "依次让每台机器、每个可用区失效。"],
  aboutReview: ["How many nines it has, what breaks, and what to change first. Each change is simulated before it is recommended.", "它有几个 9、哪里会出故障、应先改什么。每项改动都先经过仿真再推荐。"],
  aboutMost: ["Raises the load until more than 1% of the requests fail or miss their deadline.", "逐步增大负载，直到超过 1% 的请求失败或超时。"],
  whoseLoad: ["Workload to increase", "要增大的负载"],
  stops: ["single point", "单点故障"],
  degrades: ["partial outage", "部分失败"],
  openLoss: ["undecided", "未判定"],
  bottleneck: ["bottleneck", "瓶颈"],
  working: ["Working", "正在计算"],
  firstAnswer: ["so far", "目前结果"],
  tryingRemedies: ["trying remedies", "正在尝试改进措施"],
  findingCapacity: ["finding the capacity", "正在测算容量"],
  changeFirst: ["What to change first", "应先改什么"],
  capacity: ["Capacity", "容量"],
  failureModes: ["Failure modes", "故障模式"],
  apply: ["Apply", "应用"],
  applyUpTo: ["Apply 1 to {1}", "应用第 1 至 {1} 项"],
  nothingToChange: ["Nothing needs to change for this goal.", "就此目标而言，无需改动。"],
  raiseGoal: ["Raise the goal to {1}", "把目标提高到 {1}"],
  staleRemedy: ["The design has changed since its review. Review it again.", "设计在评审之后已有改动，请重新评审。"],
  reportFollows: ["The report is downloaded when the review ends, or when you stop it.", "评审结束或被你停止后，将下载报告。"],
  stoppedAnswer: ["when it was stopped", "停止时的结果"],
  stoppedEarly: ["Stopped before any result", "尚无结果即已停止"],
  noAnswerHere: ["No result", "没有答案"],
  playIt: ["Play this failure", "播放这一故障"],
  guessed: ["The confidence interval does not include uncertainty in the failure rates. They are guesses until you enter your own.", "区间不包含故障率本身的误差。在你填入自己的数据之前，故障率只是猜测。"],
  unfailing: ["These never fail in this design: {1}.", "在此设计中，以下各项从不发生故障：{1}。"],
  assume: ["Let each machine fail every 90 days, for an hour", "假设每台机器每 90 天故障一次，每次一小时"],
  method: ["Notes, and the command", "说明与命令"],
  sameCommand: ["With the downloaded scenario, this gives the same numbers:", "下载场景后，用这条命令可得到相同的数字："],
  laterCommand: ["With the downloaded scenario, this does the same work:", "下载场景后，用这条命令可完成同样的计算："],

  reveal: ["Show the answer", "显示答案"],
  predict: ["Predict first. Then watch the run.", "先预测，再观察运行。"],
  predicted: ["Now watch the run.", "现在观察运行。"],
  right: ["✓ Your prediction was right.", "✓ 你的预测正确。"],
  wrong: ["✗ Your prediction was wrong.", "✗ 你的预测有误。"],
  theAnswer: ["✓ the answer", "✓ 正确答案"],
  asOpened: ["This is the answer before your changes.", "这是你修改之前的答案。"],
  noAnswer: ["The runs do not meet the lesson's expectations, so its answer may not hold.", "运行结果不符合课程的预期，原答案未必成立。"],
  interval: ["{1} to {2}", "{1} 至 {2}"],
  nothingRuns: ["The results of this design are computed, not simulated, so there is no run to watch.", "该设计的结果由计算得出，并非来自仿真，因此没有可观看的运行过程。"],
  computed: ["computed", "计算值"],
  oneRun: ["1 run", "1 次运行"],
  runs: ["{1} runs", "{1} 次运行"],
  explanation: ["The lesson explained", "课程讲解"],
  challenge: ["Challenge", "挑战"],
  goal: ["Goal", "目标"],
  judgedVariant: ["Graded in the variant “{1}”.", "评分所用的方案：{1}。"],
  may: ["You may change", "允许修改"],
  trial: ["Trial {1} ({2})", "试验 {1}（{2}）"],
  unset: ["not set", "未设置"],
  check: ["Check my solution", "检查我的方案"],
  sinceOpened: ["Changes that the file or the link already had are not checked.", "文件或链接中原有的修改不在检查之列。"],
  passed: ["✓ Passed. Download the scenario, and hand it in.", "✓ 通过。请下载场景并提交。"],
  narrow: ["⚠ Passed with this seed, but it may fail with the teacher's.", "⚠ 用当前种子通过了，但换用教师的种子可能不通过。"],
  confirming: ["Passed with this seed. Trying other seeds.", "用当前种子通过了。正在尝试其他种子。"],
  unconfirmed: ["⚠ Passed with this seed. The runs with other seeds did not finish.", "⚠ 用当前种子通过了。其他种子尚未试完。"],
  keep: ["Keep only my solution, and check again", "只保留我的方案并重新检查"],
  failed: ["✗ The goal is not reached.", "✗ 未达到目标。"],
  undecided: ["? Undecided: the result is too close to the goal.", "? 未判定：结果与目标太接近。"],
  refused: ["✗ Refused: you changed something that the challenge does not allow.", "✗ 被拒绝：修改超出了允许的范围。"],
  invalid: ["✗ The scenario cannot be run.", "✗ 场景无法运行。"],

  stage: ["The run", "运行"],
  tour: ["Tour", "导览"],
  startTour: ["Start the tour", "开始导览"],
  next: ["Next", "下一步"],
  previous: ["Previous", "上一步"],
  backToTour: ["Back to the tour", "回到导览"],
  tourOffer: ["The tour stops the run at {1} moments, and explains them.", "导览会在 {1} 个时刻暂停运行并加以讲解。"],
  tourKeys: ["Keys: ← → or Page Up, Page Down", "按键：← → 或 PgUp、PgDn"],
  tourComputes: ["Computing the results for stop {1}.", "正在计算第 {1} 步所需的结果。"],
  tourWaits: ["Looking for the next moment in the run.", "正在运行中寻找下一个时刻。"],
  tourMissing: ["(Skipped, because it does not occur in this run: entry {1} of the tour.)", "（导览的第 {1} 项在本次运行中没有出现，已略去。）"],
  tourChanged: ["The tour is about the lesson without your changes. Going back to it removes them; “Undo” then restores them.", "导览讲的是未经修改的课程。回到导览会去掉你的修改，之后可用“撤销”恢复。"],
  tourEdited: ["(Written before your changes.)", "（写于你修改之前。）"],
  tourUnseen: ["(Not in the picture: {1}.)", "（画面中没有：{1}。）"],
  tourFlaw: ["(The tour's own variants cannot run: {1}.)", "（导览自己定义的方案无法运行：{1}。）"],
  tourAtChallenge: ["This is what the challenge grades: “{1}”.", "画面中是挑战所评分的方案：{1}。"],
  tourElsewhere: ["The tour is about other variants: {1}.", "导览讲的是其他方案：{1}。"],
  leaveTour: ["Leave the tour", "退出导览"],
  replay: ["Replay", "重放"],
  toChallenge: ["Try the challenge", "接受挑战"],
  finishTour: ["Finish", "完成"],
  nextLesson: ["Next lesson: {1} →", "下一课：{1} →"],
  toExplanation: ["Read the explanation ↓", "阅读讲解 ↓"],
  client: ["client", "客户端"],
  oneRequest: ["One request", "一个请求"],
  readOf: ["Read key {1}", "读取键 {1}"],
  writeOf: ["Write {1} to key {2}", "向键 {2} 写入 {1}"],
  answered: ["✓ Succeeded", "✓ 已响应"],
  answerWritten: ["✓ Write acknowledged", "✓ 写入已确认"],
  answerRead: ["✓ Response: {1}", "✓ 读到 {1}"],
  answerStale: ["✗ Stale response: {1}", "✗ 读到陈旧结果：{1}"],
  answerFallback: ["✓ Served by a fallback", "✓ 由降级方案响应"],
  answerLate: ["✗ Missed the deadline", "✗ 响应太迟"],
  answerDeclined: ["⊘ Declined", "⊘ 未获批准"],
  answerRefused: ["✗ Refused", "✗ 被拒绝"],
  answerMissing: ["✗ Failed", "✗ 失败"],
  after: ["after {1}", "用时 {1}"],
  afterAnswer: ["not waited for", "未等待"],
  formerValue: ["was {1}", "原为 {1}"],
  hintFor: ["hint for {1}", "给 {1} 的提示"],
  writesTo: ["Acknowledged writes to key {1}", "键 {1} 已确认的写入"],
  noWritesTo: ["No write to key {1} has been acknowledged yet.", "键 {1} 还没有已确认的写入。"],
  earlierWrites: ["Earlier writes: {1}", "更早的写入：{1} 次"],
  heldBy: ["on {1}", "存于 {1}"],
  heldByNone: ["✗ gone: no replica has it", "✗ 已消失：没有副本保存它"],
  toQuestion: ["Predict first ↓", "先预测 ↓"],
  atOnce: ["at once", "立即返回"],
  nothingSent: ["No message was sent to these machines.", "没有向这些机器发送任何消息。"],
  moreMessages: ["Further messages: {1}", "另有 {1} 条消息"],
  partition: ["partition", "网络分区"],
  zoneTitle: ["Zone {1}", "可用区 {1}"],
  faultOver: ["Ended at {2}: {1}", "{1}：已于 {2}结束"],
  play: ["Play", "播放"],
  pause: ["Pause", "暂停"],
  back: ["Back", "后退"],
  step: ["Step", "单步"],
  speed: ["Speed", "速度"],
  time: ["Time", "时间"],
  catchingUp: ["computing {1}", "计算中 {1}"],
  seconds: ["{1} s", "{1} 秒"],
  milliseconds: ["{1} ms", "{1} 毫秒"],
  minutes: ["{1} min {2} s", "{1} 分 {2} 秒"],
  hours: ["{1} h {2} min {3} s", "{1} 时 {2} 分 {3} 秒"],
  wholeMinutes: ["{1} min", "{1} 分"],
  wholeHours: ["{1} h", "{1} 时"],
  days: ["{1} d", "{1} 天"],

  clientAt: ["Client at", "客户端位于"],
  asks: ["Client calls", "客户端访问"],
  key: ["Key", "键"],
  write: ["Write", "写入"],
  read: ["Read", "读取"],
  clickHint: ["Click a machine or a disk to break it.", "点击机器或磁盘可制造故障。"],
  show: ["Show", "显示"],
  allSystems: ["all systems", "全部系统"],
  backToGraph: ["← All systems", "← 全部系统"],
  failDisk: ["Break {1}", "损坏 {1}"],
  machine: ["Machine", "机器"],
  crash: ["Crash", "崩溃"],
  freeze: ["Pause", "暂停"],
  restart: ["Restart or resume", "重启或恢复"],
  isolate: ["Isolate", "隔离"],
  reconnect: ["Reconnect", "恢复连接"],
  fixErrorsFirst: ["The scenario has errors. Correct them first.", "场景中有错误，请先改正。"],

  variant: ["Variant", "方案"],
  beside: ["Compare with", "对比"],
  nothing: ["(nothing)", "（不对比）"],
  site: ["Site {1}", "站点 {1}"],
  rack: ["Rack {1}", "机架 {1}"],
  servers: ["{1} up, {2} paused or slow, {3} down", "{1} 台正常，{2} 台暂停或变慢，{3} 台宕机"],
  graphLegend: ["■ server  ◪ paused or slow  ✕ down. Click a system to see its machines.", "■ 服务器  ◪ 暂停或变慢  ✕ 宕机。点击系统可查看其机器。"],
  rate: ["{1}/s", "{1}/秒"],
  unanswered: ["no response yet", "尚无响应"],
  failing: ["✕ {1} fail", "✕ {1} 失败"],
  heldBack: ["⊘ {1} not sent", "⊘ {1} 未发出"],
  more: ["and {1} more", "另有 {1} 个"],
  made: ["{1} of {2}", "{1} / {2}"],
  left: ["{1} left", "还剩 {1}"],
  otherSites: ["Other sites", "其他站点"],
  internet: ["Anywhere", "任意位置"],
  you: ["you", "你"],
  down: ["✕ down", "✕ 宕机"],
  paused: ["‖ paused", "‖ 已暂停"],
  slow: ["≈ slow", "≈ 变慢"],
  isolated: ["⊘ isolated", "⊘ 已隔离"],
  noValue: ["no value", "无值"],
  copies: ["Boxes show the value of key {1}.", "方框显示键 {1} 的值。"],
  copiesDiffer: ["≠ The replicas of key {1} differ.", "≠ 键 {1} 的各副本不一致。"],
  others: ["others", "其他"],
  whole: ["Partition {1}", "切断 {1}"],
  cut: ["✕ {1} is partitioned: heal", "✕ {1} 已切断：恢复"],
  partial: ["⊘ {1} is partly partitioned: heal", "⊘ {1} 部分切断：恢复"],
  flying: ["in flight", "传输中"],
  arrived: ["arrived", "已送达"],
  lost: ["✕ lost", "✕ 丢失"],

  wrote: ["{1} wrote {2} to key {3}", "{1}向键 {3} 写入 {2}"],
  readKey: ["{1} read key {2}", "{1}读取键 {2}"],
  at: ["at {1}", "（在 {1}）"],
  ok: ["done", "完成"],
  stale: ["✗ stale", "✗ 陈旧"],
  operationRefused: ["refused", "被拒绝"],
  unknown: ["outcome unknown", "没有确定的响应"],
  waiting: ["waiting", "等待中"],
  violation: ["✗ Violated: {1}", "✗ 违反：{1}"],
  omitted: ["Earlier operations not shown: {1}", "省略了之前的 {1} 个操作"],
  holds: ["✓ {1}: no violation found", "✓ {1}：未发现违反"],
  notJudged: ["? {1}: undecided", "? {1}：未判定"],
  inForce: ["Active faults: {1}", "当前故障：{1}"],
  goingOn: ["In progress: {1}", "正在发生：{1}"],
  until: ["as of {1}", "截至 {1}"],
  total: ["{1}: {2}", "{1}：{2}"],
  soFar: ["{1} (cumulative)", "{1}（累计）"],
  computing: ["computing", "计算中"],

  yearTitle: ["What it costs in a year", "一年的代价"],
  yearSchedule: ["{1} every {2}", "每 {2}一次，每次 {1}"],
  yearAvailability: ["Availability", "可用性"],
  yearDowntime: ["Downtime a year", "每年停机"],
  yearStale: ["Stale reads", "陈旧读"],
  yearNone: ["none seen", "未出现"],
  yearHours: ["{1} h", "{1} 小时"],
  yearMinutes: ["{1} min", "{1} 分钟"],
  yearFailing: ["Failed requests: {1} during the fault, {2} otherwise.", "失败的请求：故障期间 {1}，其余时间 {2}。"],
  yearOutdated: ["Stale reads: {1} during the fault, {2} otherwise.", "陈旧读：故障期间 {1}，其余时间 {2}。"],
  yearMethod: ["Measured in short runs and scaled to a year, assuming that these shares hold and nothing else fails. Two hours in which half of the requests fail count as one hour of downtime.", "由短时间运行测得并折算为一年，假设上述比例不变，且没有其他故障。一半请求失败两小时，计为停机一小时。"],

  scenario: ["Scenario (YAML)", "场景（YAML）"],
  settings: ["Settings", "参数"],
  written: ["Line {1}:", "第 {1} 行："],
  position: ["Line {1}, column {2}", "第 {1} 行，第 {2} 列"],
  warning: ["Warning: {1}", "警告：{1}"],
  earlier: ["The picture shows the last scenario that had no errors.", "画面显示的是上一个没有错误的场景。"],
  undo: ["Undo", "撤销"],
  reset: ["Start again", "重新开始"],
  seed: ["Seed", "种子"],
  allRuns: ["All runs", "全部运行"],
  digest: ["Runs: {1}. Digest:", "共 {1} 次运行。结果哈希："],
  stop: ["Stop", "停止"],
  stopped: ["Stopped.", "已停止。"],
  again: ["Run them", "重新运行"],
  tally: ["Expectations met: {1} of {2}", "满足的预期：{1} / {2}"],
  takeAlong: ["Share and download", "分享与下载"],
  link: ["Copy a link", "复制链接"],
  copied: ["The link is copied.", "链接已复制。"],
  copyIt: ["Copy the link from the field.", "请从输入框中复制链接。"],
  saveScenario: ["Download the scenario", "下载场景"],
  figures: ["Figures", "图表"],
  saveReport: ["Download the report", "下载报告"],
  saveFigure: ["Download {1}", "下载 {1}"],
  buildingReporter: ["Building this part of the lab. Only the first start does this.", "正在编译实验室的这一部分，仅首次启动时需要。"],
  buildStopped: ["the build has stopped. See the terminal in which you started nines lab.", "编译已中止，请查看启动 nines lab 的终端。"],
  loadingFigures: ["Loading the drawing program", "正在加载绘图程序"],
  noFigures: ["This scenario has no figures.", "此场景没有图表。"],
};

/** @typedef {keyof typeof texts} Key */

/** @type {Language} */
export let language = "en";

/** @param {string | null | undefined} code */
export const isLanguage = (code) => code === "en" || code === "zh";

/** @param {Language} wanted */
export function setLanguage(wanted) {
  language = wanted;
  document.documentElement.lang = language === "zh" ? "zh-CN" : "en";
  for (const node of document.querySelectorAll("[data-text]")) node.textContent = say(/** @type {Key} */ (node.getAttribute("data-text")));
  for (const node of document.querySelectorAll("[data-label]")) node.ariaLabel = say(/** @type {Key} */ (node.getAttribute("data-label")));
}

/** @param {Key} key @param {(string | number)[]} args */
export const say = (key, ...args) => texts[key][language === "zh" ? 1 : 0].replace(/\{(\d)\}/g, (_, n) => String(args[Number(n) - 1]));

/**
 * pick takes one language of a text from the engine.
 * @param {Text} text
 */
export const pick = (text) => text[language];

// A LocalizedError is an error that is shown in the language of the moment.
export class LocalizedError extends Error {
  /** @param {() => string} words @param {Problem[]} [problems] */
  constructor(words, problems) {
    super(words());
    this.words = words;
    this.problems = problems;
    // brief is for an error in a text that nobody has seen, so it has no place.
    this.brief = () => (problems ? [problems[0].message, problems[0].hint].flatMap((text) => (text && pick(text)) || []).join(" · ") : words());
  }
}

/** @param {unknown} error */
export const asLocalized = (error) => (error instanceof LocalizedError ? error : new LocalizedError(() => String(error)));

/** @param {unknown} error */
const reasonOf = (error) => (error instanceof Error ? error.message : String(error));

/** @param {unknown} error */
export const notLoaded = (error) => new LocalizedError(() => say("notLoaded", reasonOf(error)));

/** @param {unknown} error */
export const noCatalog = (error) => new LocalizedError(() => say("noCatalog", reasonOf(error)));

/**
 * clock prints microseconds in a unit that suits a run of some length.
 * @param {number} instant @param {number} end
 */
export function clock(instant, end) {
  const seconds = instant / 1e6;
  if (end <= 1200e6) return say("seconds", seconds.toFixed(3));
  if (end > 5 * 86400e6) return say("days", (seconds / 86400).toFixed(2));
  const tenths = Math.floor(instant / 1e5);
  const [hours, minutes, rest] = [Math.floor(tenths / 36000), Math.floor(tenths / 600) % 60, ((tenths % 600) / 10).toFixed(1)];
  return hours > 0 ? say("hours", hours, minutes, rest) : say("minutes", minutes, rest);
}

/** @param {number} number */
export const rounded = (number) => Number(number.toPrecision(3));

/** @param {number} seconds */
export const span = (seconds) => (seconds < 1 ? say("milliseconds", rounded(seconds * 1e3)) : say("seconds", rounded(seconds)));

/**
 * percent keeps the nines of a share: 99.97 % is not 100 %.
 * @param {number} share
 */
export const percent = (share) => (share > 0.99 ? Number((100 - Number((100 - share * 100).toPrecision(1))).toFixed(8)) : rounded(share * 100)) + "%";

/** @type {Record<Scale, (value: number) => string>} */
export const print = { share: percent, seconds: span, number: (value) => (value >= 1000 ? Math.round(value) : rounded(value)).toLocaleString("en") };
