package outages

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// role is what a column is needed for.
type role struct {
	key   string           // that names its column
	says  string           // what the column holds
	usual []*regexp.Regexp // the usual names, as dist.Column.Name has them; a later pattern counts only if no earlier one fits
}

// The parts of the usual names.
const (
	outageWord = `(?:outage|incident|problem|prob|failure|fault|downtime|down|event|alert|error|repair|故障|宕机|停机|中断|离线|事件|告警)?`
	timeWord   = `(?:date|time|timestamp|stamp|ts|at|on|unix|epoch|utc|local|offset|日期|时间|时刻|时间戳|時間|于)`
	nameWord   = `(?:id|name|no\.?|num|number|ip|名称?|编号|号)?`
)

func names(patterns ...string) (all []*regexp.Regexp) {
	for _, pattern := range patterns {
		all = append(all, regexp.MustCompile(`^(?:`+pattern+`)$`))
	}
	return all
}

// timeNames returns the pattern of names such as "start", "Outage start time" and "time_start" for some words.
func timeNames(words string) string {
	return `(?:t|` + timeWord + `)?` + outageWord + `(?:` + words + `)` + timeWord + `*`
}

var (
	machineRole = role{"machine", "the machine", names(
		`(?:failed|affected|故障)?(?:machine|node|host|server|instance|computer|vm|机器|节点|主机|服务器|实例|機器|節點|主機|伺服器)`+nameWord,
		`(?:disk|drive|device|serial|replica|pod|设备|磁盘|硬盘|序列号)`+nameWord,
		`(?:system|component|resource|asset|name|ip|ipaddress|名称)`+nameWord,
	)}
	downRole = role{"down", "the start of an outage", names(
		timeNames(`starts?|started|opened|begin|began|from|since|fail|failed|crash|crashed|offline|wentdown|开始|起始|发生|下线|開始`)+
			`|down(?:at|date|ts|timestamp|utc)?|(?:outage|failure|fault|故障|宕机|停机|离线)`+timeWord+`+|宕机|(?:t|date|time)down|timeoffailure`,
		`(?:created)?`+timeWord+`+|created`,
		`down`+timeWord+`+`,
	)}
	upRole = role{"up", "the end of an outage", names(
		timeNames(`up|cameup|ends?|ended|closed|to|until|stop|finish|finished|recover|recovered|recovery|restored?|resolved|repair|repaired|fixed|online|backup|back|结束|恢复|修复|上线|截止|結束|恢復`),
	)}
	durationRole = role{"duration", "the length of an outage", names(
		outageWord+`(?:duration|length|downtime|ttr|timetorepair|timetorecover|时长|持续时[间长]|修复时长|耗时)`,
		`down|outage|`, // with a unit, as in "hours"
	)}

	// shortUnit ends a heading such as duration_min or START_S.
	shortUnit = regexp.MustCompile(`(?:[-_ ](?i:(min|s|h|d))|[(\[](?i:(s|h|d))[)\]]|\p{Ll}(Min))$`)
	// repairTime may be when a repair ended, or how long it took. As an end it is checked, because a length is seldom later than its start.
	repairTime = regexp.MustCompile(`^(?:repair|recovery|恢复|修复)(?:time|时间)$`)
	ofDate     = regexp.MustCompile(`(?:date|日期)(?:utc)?$`)
)

// chineseWords show that a heading is in GBK.
var chineseWords = strings.Fields("机器 节点 主机 服务器 设备 开始 结束 时间 故障 恢复")

// source is where the cells of a role are.
type source struct {
	dist.Column
	index int // -1 if there is no such column
	date  int // the column of the date, if this one has only the time of day; or else -1
}

// layout is the columns of a log. It has either up or duration.
type layout struct {
	machine, down, up, duration source
	doubt                       string // a warning about the choice, or ""
}

// findLayout chooses the columns that the options name, or else those with the usual names.
func findLayout(columns []dist.Column, o Options) (l layout, err error) {
	if isHeadless(columns) && len(columns) == 3 && o.Machine+o.Down+o.Up+o.Duration == "" {
		o.Machine, o.Down, o.Up = "column 1", "column 2", "column 3"
		l.doubt = "there is no heading, so the columns are read as machine, down and up; if they are not, add a heading"
	}
	c := &chooser{columns: withShortUnits(columns), taken: make([]bool, len(columns))}
	for _, name := range []string{o.Machine, o.Down, o.Up, o.Duration} {
		for _, i := range c.named(name) {
			c.taken[i] = true
		}
	}
	l.machine, l.down = c.choose(machineRole, o.Machine), c.choose(downRole, o.Down)
	l.up.index, l.duration.index = -1, -1
	if o.Duration == "" {
		l.up = c.choose(upRole, o.Up)
	}
	if l.up.index < 0 {
		l.duration = c.choose(durationRole, o.Duration)
	} else if o.Up == "" && repairTime.MatchString(l.up.Name) && l.up.Unit != 0 && l.down.Unit == 0 { // date, repair time (h)
		l.up, l.duration = l.duration, l.up
	}
	switch {
	case c.err != nil:
		return l, c.err
	case l.machine.index < 0:
		return l, c.missing(machineRole)
	case l.down.index < 0:
		return l, c.missing(downRole)
	case l.up.index < 0 && l.duration.index < 0:
		return l, fmt.Errorf("%w, or name a column of lengths with `duration`", c.missing(upRole))
	case l.machine.index == l.down.index || l.end().index == l.down.index || l.end().index == l.machine.index:
		return l, fmt.Errorf("one column is named twice: the machine, the start and the end each need their own")
	}
	l.doubt += c.doubt
	return l, nil
}

// withShortUnits adds the units that are doubtful in other tables, where min may be a minimum.
func withShortUnits(columns []dist.Column) []dist.Column {
	columns = slices.Clone(columns)
	for i := range columns {
		c := &columns[i]
		m := shortUnit.FindStringSubmatch(c.Heading)
		if c.Unit != 0 || m == nil {
			continue
		}
		c.Unit, _ = sim.ParseDuration("1" + strings.ToLower(m[1]+m[2]+m[3])) // the pattern admits only units
		c.Name = strings.TrimSuffix(c.Name, strings.ToLower(m[1]+m[3]))
	}
	return columns
}

// end returns the column that says when an outage is over.
func (l *layout) end() source {
	if l.up.index >= 0 {
		return l.up
	}
	return l.duration
}

func isHeadless(columns []dist.Column) bool {
	return !slices.ContainsFunc(columns, func(c dist.Column) bool { return c.Heading != "" })
}

// chooser gives each column at most one role.
type chooser struct {
	columns []dist.Column
	taken   []bool
	doubt   string
	err     error // the first one
}

// named returns the columns that the user means by a name. An exact heading wins.
func (c *chooser) named(name string) []int {
	if name == "" {
		return nil
	}
	if exact := c.where(func(column dist.Column) bool { return column.Heading == name }); exact != nil {
		return exact
	}
	return c.where(func(column dist.Column) bool { return column.Is(name) })
}

// usual returns the free columns that fit a role best.
func (c *chooser) usual(r role) []int {
	for _, pattern := range r.usual {
		found := c.where(func(column dist.Column) bool {
			return pattern.MatchString(column.Name) && (column.Name != "" || column.Unit != 0)
		})
		found = slices.DeleteFunc(found, func(i int) bool { return c.taken[i] })
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

func (c *chooser) where(fits func(dist.Column) bool) (found []int) {
	for i, column := range c.columns {
		if fits(column) {
			found = append(found, i)
		}
	}
	return found
}

// choose returns the column of a role. name is what the user has called it, or "".
func (c *chooser) choose(r role, name string) source {
	found := c.named(name)
	if name == "" {
		found = c.usual(r)
	}
	s := source{index: -1, date: -1}
	isDate := func(i int) bool { return ofDate.MatchString(c.columns[i].Name) }
	switch {
	case len(found) == 0 && name != "":
		c.fail(fmt.Errorf("there is no column %.60q; %s", name, c.list()))
		return s
	case len(found) == 0:
		return s
	case len(found) == 1:
	case len(found) == 2 && isDate(found[0]) != isDate(found[1]):
		if isDate(found[0]) {
			slices.Reverse(found)
		}
		s.date = found[1]
	case r.key == machineRole.key: // a name and a number mostly mean the same
		c.doubt = fmt.Sprintf("%.40q is read as the machine, and not %.40q; name the column with `machine`", c.columns[found[0]].Heading, c.columns[found[1]].Heading)
	default:
		c.fail(fmt.Errorf("%s may be in %.40q or in %.40q: name the column with `%s`, as in %[4]s: \"column %d\"",
			r.says, c.columns[found[0]].Heading, c.columns[found[1]].Heading, r.key, found[0]+1))
	}
	for _, i := range found {
		c.taken[i] = true
	}
	s.index, s.Column = found[0], c.columns[found[0]]
	return s
}

func (c *chooser) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}

func (c *chooser) missing(r role) error {
	return fmt.Errorf("no column seems to hold %s (%s): name it with `%s`", r.says, c.list(), r.key)
}

// list says which columns there are.
func (c *chooser) list() string {
	const listedMax = 12
	if isHeadless(c.columns) {
		return fmt.Sprintf("there is no heading, so they are called \"column 1\" to \"column %d\"", len(c.columns))
	}
	var headings []string
	for _, column := range c.columns {
		if column.Heading != "" {
			headings = append(headings, fmt.Sprintf("%.40q", column.Heading))
		}
	}
	return "the heading has " + words.Some(headings, listedMax)
}

// String names the column in a message.
func (s source) String() string {
	if s.Heading == "" {
		return "column " + strconv.Itoa(s.index+1)
	}
	return fmt.Sprintf("%.40q", s.Heading)
}
