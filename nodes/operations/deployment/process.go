package deployment

import (
	"time"

	"nines/nodes"
	"nines/sim"
)

// Server is the program that runs in a pod.
type Server interface {
	nodes.Protocol
	nodes.CrashHandler
	sim.Keeper
	Idle() bool // it has answered all requests
}

// Shutdown is what a process does on SIGTERM.
type Shutdown uint8

const (
	Finish Shutdown = iota // it refuses new requests, and ends when it has answered the others
	Exit                   // it ends at once
	Ignore                 // it serves until it is killed
)

// Contain returns a server that obeys SIGTERM. It calls exit to end.
func Contain(s Server, shutdown Shutdown, exit func()) nodes.Protocol {
	return &process{Server: s, shutdown: shutdown, exit: exit}
}

type process struct {
	Server
	shutdown Shutdown
	exit     func()
	closed   bool
}

// AnswersEveryCall implements nodes.Answering, so that a queue waits for a long job.
func (*process) AnswersEveryCall() {}

// idlePoll is how often a process that shuts down looks whether it is done.
const idlePoll = 100 * time.Millisecond

func (p *process) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	switch _, signal := m.(sigterm); {
	case signal && p.shutdown != Ignore:
		p.closed = true
		p.leave(env)
	case signal:
	case p.closed:
		if request := env.Request(); request.Called() {
			request.Reply(env, nodes.Refusal{})
		}
	default:
		p.Server.Receive(env, from, m)
	}
}

// leave waits one poll even if the server is idle, because its last answers are still on their way.
func (p *process) leave(env *nodes.Env) {
	switch {
	case p.shutdown == Exit:
		p.exit()
	case p.Idle():
		env.After(idlePoll, p.exit)
	default:
		env.After(idlePoll, func() { p.leave(env) })
	}
}
