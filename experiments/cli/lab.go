package cli

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"time"

	"nines/experiments/internal/lab/bundle"
	"nines/experiments/internal/lab/site"

	"github.com/spf13/cobra"
)

// labExecution is one execution of the lab command.
type labExecution struct {
	*app
	port  int64
	dir   string
	start bundle.Start
}

func (a *app) labCommand() *cobra.Command {
	l := &labExecution{app: a}
	command := &cobra.Command{
		Use:   "lab [SCENARIO]",
		Short: "Watch and break a system in the browser",
		Long: `Serve the lab, a web application, on localhost and print its address. Press Ctrl-C
to stop. The lab animates a running scenario, and lets you crash machines and
partition the network. You can also draw a system, and get its single points of
failure, availability and capacity. The simulations run in the browser, so -o can
export the lab as static files for any web server.

Release binaries include the lab's WebAssembly. A binary built from source
compiles it on first use, which requires Go. The page shows the progress of that
build.`,
		Example: `  nines lab
  nines lab cap --lang zh --port 8080
  nines lab ./mine.yaml -o site`,
		Args:              atMost("a scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE:              func(_ *cobra.Command, args []string) error { return l.do(args) },
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.Var(numberFlag(&l.port, 1, 65535), "port", "serve on this port (default: a free one)")
	flags.VarP(folderFlag(&l.dir), "out", "o", "write the lab to this folder, and do not serve it")
	flags.BoolVarP(&a.quiet, "quiet", "q", false, "no progress on standard error, only warnings")
	a.completeFlags(command, nil)
	return command
}

// do finds every mistake of the user's before the build, which may take minutes.
func (l *labExecution) do(args []string) (err error) {
	if l.dir != "" && l.port != 0 {
		return misused("-o writes the lab and --port serves it: give only one of them")
	}
	l.start.Language = string(l.language)
	l.warnOfOwnWords()
	if len(args) > 0 {
		if l.start.Scenario, err = l.scenario(args[0]); err != nil {
			return err
		}
	}
	ctx := l.interrupt.context
	l.interrupt.beWaitedFor() // a build removes its temporary files
	if l.dir != "" {
		return l.write(ctx)
	}
	return l.serve(ctx)
}

func (l *labExecution) serve(ctx context.Context) error {
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", l.port))
	switch {
	case err != nil && l.port != 0:
		return misused("%w\nname another port, or leave out --port to get a free one", err)
	case err != nil:
		return misused("%w\n-o DIR writes the lab for another web server", err)
	}
	defer listener.Close()
	build, err := l.openBuild()
	if err != nil {
		return err
	}
	lab, err := bundle.NewLive(site.Files, build.Programs, l.start)
	if err != nil {
		return err
	}
	if _, err := fmt.Fprintf(l.out, "http://%s/\n", listener.Addr()); err != nil {
		return err
	}
	l.say("open that address in a browser; Ctrl-C ends the lab")
	server := &http.Server{Handler: lab, ReadHeaderTimeout: time.Minute, ErrorLog: log.New(io.Discard, "", 0)}
	defer server.Close()
	broken := make(chan error, 1)
	go func() { broken <- server.Serve(listener) }()
	if err := l.buildWhileServing(ctx, build, lab); err != nil {
		return err
	}
	l.serving = true
	select {
	case err := <-broken:
		return err
	case <-ctx.Done():
		return nil
	}
}

func (l *labExecution) write(ctx context.Context) error {
	refused := func(err error) error {
		return misused("the lab was not written: %w\nname another folder with -o, or remove the conflicting files from this one", err)
	}
	files, err := bundle.Assemble(site.Files, bundle.Programs{}, l.start)
	if err != nil {
		return err
	}
	if err := files.Fits(l.dir); err != nil {
		return refused(err)
	}
	if err := canKeep(l.dir); err != nil {
		return err
	}
	if files, err = l.buildAll(ctx); err != nil {
		return err
	}
	if err := files.Write(l.dir); err != nil {
		return refused(err)
	}
	l.say("wrote the lab; put the folder on a web server, because browsers do not run it from file://")
	_, err = fmt.Fprintln(l.out, l.dir)
	return err
}
