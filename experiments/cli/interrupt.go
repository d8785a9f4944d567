package cli

import (
	"context"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"nines/sim"
)

// A command is stopped in two steps. Ctrl-C or SIGTERM first asks it to stop, and its runs and
// searches end with what they know. Much else never asks: parsers, checkers, figures, or a user's
// protocol that loops. So the program ends by itself after a grace period. That loses nothing which
// is on disk, because every folder must survive SIGKILL anyway.
const (
	grace = time.Second
	// longGrace is added where an answer is only in memory, or something must be cleaned up. These
	// commands stop well within grace, unless the machine is overloaded.
	longGrace = 9 * time.Second
	// echo is the time in which a second signal counts as the first: timeout(1) sends one to the
	// program and one to its process group.
	echo = 200 * time.Millisecond
)

// interruption is the wish of the user to stop a command.
type interruption struct {
	context context.Context // done after the first signal
	raise   context.CancelFunc
	patient atomic.Bool // the command gets longGrace

	mutex    sync.Mutex
	soFar    func() error // says how far the command has come, if it is abandoned
	reported bool         // the command has begun to print its JSON document or its error

	// Tests replace these.
	polled func()
	after  func(time.Duration) <-chan time.Time
	exit   func(code int)
}

func newInterruption() *interruption {
	i := &interruption{soFar: func() error { return sim.ErrInterrupted }, polled: func() {}, after: time.After, exit: os.Exit}
	i.context, i.raise = context.WithCancel(context.Background())
	return i
}

// raised tells whether a signal has come.
func (i *interruption) raised() bool { return i.context.Err() != nil }

// poll is raised for work that can end early.
func (i *interruption) poll() bool {
	i.polled()
	return i.raised()
}

// beWaitedFor gives the rest of the command the long grace period.
func (i *interruption) beWaitedFor() { i.patient.Store(true) }

// stopWaiting undoes beWaitedFor.
func (i *interruption) stopWaiting() { i.patient.Store(false) }

// ifAbandoned sets the error of a command that does not stop in time. soFar runs beside the command.
func (i *interruption) ifAbandoned(soFar func() error) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	i.soFar = soFar
}

// beginReport comes before a JSON document or an error, so that there is never a second one.
func (i *interruption) beginReport() {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	i.reported = true
}

// watchSignals handles Ctrl-C and SIGTERM until release is called.
func (a *app) watchSignals() (release func()) {
	signals, over := make(chan os.Signal, 2), make(chan struct{})
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	var watchers sync.WaitGroup
	watchers.Go(func() { a.abandonUnless(over) })
	watchers.Go(func() {
		var first time.Time
		for range signals {
			if first.IsZero() {
				first = time.Now()
				a.interrupt.raise()
				a.say("stopping; press Ctrl-C again to quit immediately")
			} else if time.Since(first) > echo {
				a.interrupt.exit(Interrupted)
			}
		}
	})
	return func() {
		signal.Stop(signals)
		close(signals)
		close(over)
		watchers.Wait()
	}
}

// abandonUnless ends the program if an interrupted command is not over within its grace period.
func (a *app) abandonUnless(over <-chan struct{}) {
	i := a.interrupt
	endsWithin := func(d time.Duration) bool {
		select {
		case <-over:
			return true
		case <-i.after(d):
			return false
		}
	}
	select {
	case <-over:
		return
	case <-i.context.Done():
	}
	if endsWithin(grace) || i.patient.Load() && endsWithin(longGrace) {
		return
	}
	i.mutex.Lock()
	defer i.mutex.Unlock()
	told := make(chan struct{})
	go func() {
		defer close(told)
		if !i.reported {
			a.tellError(i.soFar())
		}
	}()
	select {
	case <-told:
	case <-i.after(grace / 2): // nobody reads the pipe
	}
	i.exit(Interrupted)
}

// stopper knows whether some runs are to end early: after a signal, or for lack of memory.
type stopper struct {
	app                *app
	stopping, released atomic.Bool
}

// catchInterrupts watches the memory too, until the stopper is released.
func (a *app) catchInterrupts() *stopper {
	s := &stopper{app: a}
	go s.watchMemory(memory())
	return s
}

// want asks the runs to end.
func (s *stopper) want() { s.stopping.Store(true) }

// wanted tells whether somebody did.
func (s *stopper) wanted() bool { return s.app.interrupt.poll() || s.stopping.Load() }

// release ends the watch over memory.
func (s *stopper) release() { s.released.Store(true) }
