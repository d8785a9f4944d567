package primary_test

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// etcd starts three members, which all clusters of Patroni share, and returns their addresses.
func (r rig) etcd() string {
	clients, peers := r.threePorts(), r.threePorts()
	all := fmt.Sprintf("0=http://127.0.0.1:%s,1=http://127.0.0.1:%s,2=http://127.0.0.1:%s", peers[0], peers[1], peers[2])
	for i, port := range clients {
		client, peer := "http://127.0.0.1:"+port, "http://127.0.0.1:"+peers[i]
		r.start(port, "", "etcd", "--name", fmt.Sprint(i), "--initial-cluster", all, "--listen-client-urls", client,
			"--advertise-client-urls", client, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer)
	}
	r.await("etcd", func() bool { return strings.Contains(r.file(clients[0], "log"), "ready to serve") })
	return "127.0.0.1:" + strings.Join(clients, ",127.0.0.1:")
}

const patroniConfig = `scope: c%[1]s
name: m%[2]s
restapi: {listen: "127.0.0.1:%[3]s", connect_address: "127.0.0.1:%[3]s"}
etcd3: {hosts: "%[4]s"}
watchdog: {mode: "off"}
bootstrap:
  dcs: {%[5]s, postgresql: {use_pg_rewind: true}}
  initdb: [data-checksums, no-sync, locale: C, auth: trust, wal-segsize: "1"]
postgresql:
  listen: 127.0.0.1:%[2]s
  connect_address: 127.0.0.1:%[2]s
  data_dir: "%[6]s/%[2]s/data"
  pgpass: "%[6]s/%[2]s/pgpass"
  basebackup: {checkpoint: fast}
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
  parameters: {unix_socket_directories: "", shared_buffers: 8MB, dynamic_shared_memory_type: mmap}
`

// patroniCluster names each member by the port of its PostgreSQL. The first one leads.
type patroniCluster struct {
	realCluster
	members, apis []string
	awaitRenewal  func() // of the first member's lease, with which it records its position
}

// patroni starts three servers of PostgreSQL. Settings are "NAME=VALUE ...", with loop_wait.
func (r rig) patroni(etcd, settings string) patroniCluster {
	servers, apis := r.threePorts(), r.threePorts()
	rounds := func() int { return strings.Count(r.file(servers[0], "log"), "the leader with the lock") }
	for i, port := range servers {
		r.Cleanup(func() { r.freeSharedMemory(port) })
		r.start(port, fmt.Sprintf(patroniConfig, servers[0], port, apis[i], etcd, settingsYAML(settings), r.folder), "patroni", "config")
		r.await("a leader", func() bool { return rounds() > 0 })
	}
	ask := r.postgresClient(servers)
	r.await("two replicas", func() bool {
		count, _ := ask("CREATE TABLE IF NOT EXISTS numbers (n int); SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'm%'")
		return slices.Equal(count, []string{"2"})
	})
	_, rest, _ := strings.Cut(settings, "loop_wait=")
	period, err := time.ParseDuration(strings.Fields(rest)[0] + "s")
	r.must(err)
	awaitRenewal := func() {
		before := rounds()
		r.await("a renewal of the lease", func() bool { return rounds() > before })
	}
	awaitRenewal()
	return patroniCluster{realCluster{servers[0], ask, "INSERT INTO numbers VALUES (%d)", "SELECT n FROM numbers", period}, servers, apis, awaitRenewal}
}

func settingsYAML(settings string) string {
	return strings.NewReplacer("=", ": ", " ", ", ").Replace(settings)
}

// freeSharedMemory removes the System V segment that outlives a killed server.
func (r rig) freeSharedMemory(member string) {
	if lines := strings.Split(r.file(member, "data/postmaster.pid"), "\n"); len(lines) > 6 {
		if keyAndID := strings.Fields(lines[6]); len(keyAndID) == 2 {
			ports.Lock()
			defer ports.Unlock()
			exec.Command("ipcrm", "-m", keyAndID[1]).Run()
		}
	}
}

// postgresClient turns to the next server after an error, such as a write to a standby.
func (r rig) postgresClient(servers []string) func(string) ([]string, error) {
	w, at := new(wire), 0
	r.Cleanup(w.close)
	sized := func(body string) string {
		return string(binary.BigEndian.AppendUint32(nil, uint32(4+len(body)))) + body
	}
	return func(query string) (values []string, err error) {
		deadline := time.Now().Add(writeDeadline)
		if w.conn == nil {
			_, err = w.exchange(servers[at], sized("\x00\x03\x00\x00user\x00postgres\x00\x00"), deadline, readPostgres)
		}
		if err == nil {
			values, err = w.exchange(servers[at], "Q"+sized(query+"\x00"), deadline, readPostgres)
		}
		if err != nil {
			at = (at + 1) % len(servers)
		}
		return values, err
	}
}

// readPostgres returns rows of one column, once the server is ready for the next query.
func readPostgres(in *bufio.Reader) (values []string, err error) {
	for {
		var head [5]byte
		if _, err := io.ReadFull(in, head[:]); err != nil {
			return nil, err
		}
		body := make([]byte, binary.BigEndian.Uint32(head[1:])-4)
		if _, err := io.ReadFull(in, body); err != nil {
			return nil, err
		}
		switch head[0] {
		case 'D':
			values = append(values, string(body[6:]))
		case 'E':
			return nil, errors.New(string(body))
		case 'Z':
			return values, nil
		}
	}
}
