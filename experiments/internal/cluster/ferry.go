package cluster

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// A ferry is a pod that mounts the volume for a machine that does not. It does nothing itself:
// kubectl exec runs nines in it, with the scenario on standard input or the results on
// standard output. kubectl cp would need tar in the image.
const ferry = -1

// FerryLife is how long a ferry waits, in case nobody removes it.
const FerryLife = time.Hour

// ferryWithin is how long a ferry may take to start. The cluster may have to add a node.
const ferryWithin = 10 * time.Minute

// upload is what a ferry takes to the volume.
type upload struct {
	Sweep    Sweep  `json:"sweep"`
	Scenario string `json:"scenario"`
}

// Stock says what the volume holds. If a ferry is needed, it also leaves the scenario there.
func (k *Kubernetes) Stock(ctx context.Context) (s Stock, err error) {
	if k.MountedAt != "" {
		return k.Folder.Stock()
	}
	scenario, err := os.ReadFile(k.Folder.Scenario(k.Sweep))
	if err != nil {
		return s, err
	}
	load, err := json.Marshal(upload{k.Sweep, string(scenario)})
	if err != nil {
		return s, err
	}
	err = k.withFerry(ctx, "--receive", func(c Call) error {
		c.In = string(load)
		out, err := k.Call.output(ctx, c)
		if err != nil {
			return err
		}
		return json.Unmarshal([]byte(out), &s)
	})
	return s, err
}

// Receive is the ferry's side of Stock. A sweep of another version is refused before it is written.
func (f Folder) Receive(in io.Reader, out io.Writer, check func(Sweep) error) error {
	var c upload
	if err := json.NewDecoder(in).Decode(&c); err != nil {
		return fmt.Errorf("no sweep on standard input: %w", err)
	}
	if err := check(c.Sweep); err != nil {
		return err
	}
	if !c.Sweep.isSound() {
		return errors.New("the sweep on standard input is damaged")
	}
	_, err := f.Sweep()
	if errors.Is(err, fs.ErrNotExist) {
		err = f.Create(c.Sweep, []byte(c.Scenario))
	}
	if err != nil {
		return err
	}
	stock, err := f.Stock()
	if err != nil {
		return err
	}
	return json.NewEncoder(out).Encode(stock)
}

// Fetch copies the results from the volume. They get their name when all of them have arrived.
func (k *Kubernetes) Fetch(ctx context.Context) error {
	k.endSidecars(ctx)
	if k.MountedAt != "" {
		return nil
	}
	archive, err := os.CreateTemp(k.Folder.Work(), "fetched-")
	if err != nil {
		return err
	}
	defer os.Remove(archive.Name())
	defer archive.Close()
	err = k.withFerry(ctx, "--send", func(c Call) error {
		c.Out = archive
		return k.Call(ctx, c)
	})
	if err != nil {
		return err
	}
	place := string(k.Folder)
	if target, err := filepath.EvalSymlinks(place); err == nil { // it may be on another disk
		place = target
	}
	aside, err := os.MkdirTemp(filepath.Dir(place), ".nines-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(aside)
	arrived := filepath.Join(aside, "results") // unlike aside, it gets the usual permissions
	if err := unpack(archive, arrived); err != nil {
		return fmt.Errorf("the results were not transferred completely: %w", err)
	}
	k.Say("the volume keeps the shards and a copy of the results in %s, which can be removed", k.Sweep.Name)
	_ = os.Remove(place) // it may be there, empty
	return os.Rename(arrived, place)
}

// Send is the ferry's side of Fetch.
func (f Folder) Send(out io.Writer) error {
	packed := gzip.NewWriter(out)
	archive := tar.NewWriter(packed)
	if err := archive.AddFS(os.DirFS(string(f))); err != nil {
		return err
	}
	return errors.Join(archive.Close(), packed.Close())
}

// unpack writes the files that Send has packed.
func unpack(file io.ReadSeeker, dir string) error {
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	packed, err := gzip.NewReader(file)
	if err != nil {
		return err
	}
	for archive := tar.NewReader(packed); ; {
		header, err := archive.Next()
		if err == io.EOF {
			_, err = io.Copy(io.Discard, packed) // the checksum is at the end
			return err
		}
		if err == nil && header.Typeflag == tar.TypeReg {
			err = unpackFile(archive, dir, header.Name)
		}
		if err != nil {
			return err
		}
	}
}

func unpackFile(content io.Reader, dir, name string) error {
	local, err := filepath.Localize(name)
	if err != nil {
		return fmt.Errorf("%q is not inside the folder", name)
	}
	name = filepath.Join(dir, local)
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Close())
}

// withFerry starts a ferry, hands over the call that runs a task in it, and removes it.
func (k *Kubernetes) withFerry(ctx context.Context, task string, use func(Call) error) error {
	// The name is never used twice, because pods outlive their Job for a moment.
	name := fmt.Sprintf("%s-ferry-%x", k.Sweep.Name, time.Now().UnixMicro())
	if err := k.create(ctx, job{name, "ferry", 1, []string{"--idle"}}); err != nil {
		return err
	}
	defer func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), pauseMax)
		defer cancel()
		if err := k.delete(ctx, name); err != nil {
			k.Say("the Job %s could not be deleted: %v", name, err)
		}
	}()
	pod, err := k.awaitFerry(ctx, name)
	if err != nil {
		return err
	}
	args := slices.Concat(k.Options, []string{"exec", "--stdin", "--container=nines", pod, "--"}, k.task(), []string{task})
	return use(Call{Program: "kubectl", Args: args})
}

// awaitFerry returns the pod of a ferry, once it runs.
func (k *Kubernetes) awaitFerry(ctx context.Context, name string) (pod string, err error) {
	pause := time.Second // a pod often starts in a few
	for waited := time.Duration(0); ; waited, pause = waited+pause, min(pauseMax, pause*5/4) {
		tasks, err := k.look(ctx)
		if err != nil {
			return "", err
		}
		t := newQueue(slices.DeleteFunc(tasks, func(t Task) bool { return t.Job != name }))[ferry]
		if t.State == Running {
			return t.pod, nil
		}
		if !t.State.isActive() || t.State == Stuck && waited >= patience || waited >= ferryWithin {
			return "", fmt.Errorf("the pod that reads and writes the volume for this machine did not start (%s)\n%s", t.Reason, tail(t.said))
		}
		if t.pod != "" && t.Reason != "" && t.Reason != k.told {
			k.told = t.Reason
			k.Say("waiting for a pod that reads and writes the volume (%s)", t.Reason)
		}
		if err := k.Sleep(ctx, pause); err != nil {
			return "", err
		}
	}
}
