// Sqlpool writes to PostgreSQL and reads from it through a pool of database/sql, until it is killed.
// It prints a line for each statement: the Unix time in milliseconds, write or read, and ok or the error.
package main

import (
	"context"
	"database/sql"
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
)

func main() {
	name := flag.String("name", "", "file with the server's port on 127.0.0.1; it stands for a name in DNS")
	lifetime := flag.Duration("lifetime", 0, "for SetConnMaxLifetime")
	flag.Parse()
	config, err := pgx.ParseConfig("host=127.0.0.1 user=postgres sslmode=disable")
	if err != nil {
		log.Fatal(err)
	}
	config.DialFunc = func(ctx context.Context, _, _ string) (net.Conn, error) {
		port, err := os.ReadFile(*name)
		if err != nil {
			return nil, err
		}
		return new(net.Dialer).DialContext(ctx, "tcp", "127.0.0.1:"+string(port))
	}
	db := stdlib.OpenDB(*config)
	db.SetConnMaxLifetime(*lifetime)
	for range time.Tick(100 * time.Millisecond) {
		fmt.Println(time.Now().UnixMilli(), "write", outcome(db, "INSERT INTO numbers VALUES (1)"))
		fmt.Println(time.Now().UnixMilli(), "read", outcome(db, "SELECT n FROM numbers LIMIT 1"))
	}
}

func outcome(db *sql.DB, statement string) string {
	_, err := db.Exec(statement)
	if refusal, ok := errors.AsType[*pgconn.PgError](err); ok {
		return refusal.Code
	}
	if err != nil {
		return "unconnected"
	}
	return "ok"
}
