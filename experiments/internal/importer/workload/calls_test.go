package workload

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// followed tells what a service beside api and a PostgreSQL named db learns from some settings.
func followed(text string) (summary string, w *Workload) {
	w = &Workload{Name: "web"}
	all := []*Workload{w, {Name: "api"}, {Name: "db", Program: Identify(Container{Image: "postgres"})}}
	w.Follow(settings(text), func(a Address) (found []*Workload, _ string) {
		for _, to := range all {
			if to.Name == a.Host {
				found = append(found, to)
			}
		}
		return found, ""
	})
	Conclude(all, nil)
	parts := slices.Clone(w.Calls)
	for _, store := range w.Outside {
		parts = append(parts, "outside:"+store.Product)
	}
	for _, call := range w.MissingCalls {
		parts = append(parts, call.Name+"?"+call.Kind)
	}
	return strings.Join(parts, " "), w
}

func TestFollow(t *testing.T) {
	for text, want := range map[string]string{
		"X=postgresql+asyncpg://me:hush/hush@db/x":                           "db",
		"X=postgres://me:$@db:$/x":                                           "db",
		"ConnectionStrings__Shop=Server=db;User Id=hush;Password=hush":       "db",
		"NEXT_PUBLIC_API_URL=http://api:80":                                  "api",
		"DB_HOST=db | DB_PASSWORD=hush | POSTGRES_USER=hush":                 "db",
		"nginx.conf=upstream app {\n server api;\n}\nproxy_pass http://app;": "api",
		"Caddyfile=:80 {\n reverse_proxy api\n}":                             "api",

		"X=hush.rds.amazonaws.com":                                "outside:primary",
		"c.php=<?php\ndefine('DB_HOST', 'hush.example.com');":     "outside:primary",
		"DB_HOST=hush.example.com":                                "outside:primary",
		"DB_HOST=10.1.2.3 | DB_PORT=3306":                         "outside:mysql",
		"X=mongodb+srv://hush:hush@hush.example.net/x":            "outside:mongodb",
		"BROKERS=b1.example.com:9092,b2.example.com:9092":         "outside:kafka",
		"QUEUE_URL=https://sqs.eu.example.com/1/hush":             "outside:sqs",
		"app.yaml=spring:\n url: jdbc:mysql://hush.example.com/x": "outside:mysql",

		"PAY_URL=https://hush.example.com/hush":        "PAY_URL?service",
		"SMTP_HOST=hush":                               "SMTP_HOST?service",
		"REDIS_URL=redis://:hush@cache":                "outside:redis",
		"REDIS_HOST=cache":                             "REDIS_HOST?redis",
		"DB_URL_FILE=/run/secrets/hush":                "DB_URL_FILE?primary",
		"DB_HOST=/cloudsql/hush:eu:main":               "DB_HOST?",
		"PAY_URL=vault:hush/pay#url":                   "PAY_URL?service",
		"MONGO=$":                                      "MONGO?mongodb",
		"AUTH=" + UnknownAddress:                       "AUTH?service",
		"ORDERS=hush:8080 | RUNTIME=node:20":           "ORDERS?service",
		"SPRING_CONFIG_IMPORT=aws-secretsmanager:hush": "SPRING_CONFIG_IMPORT?",
		"S3_ENDPOINT=https://hush.example.com":         "S3_ENDPOINT?primary",
		"nginx.conf=upstream b {\n server hush:80;\n}": "nginx-conf?service",
		"PGHOST=":                            "PGHOST?postgres",
		"a.conf=x;\nfastcgi_pass hush:9000;": "a-conf?service",
		"a.conf=x;\nresolver kube-dns.kube-system.svc.cluster.local;": "",
		"DATABASE_URL=$":                        "DATABASE_URL?primary",
		"MYSQL_PASSWORD=hush | MYSQL_USER=hush": "MYSQL_PASSWORD?mysql",
		"REDIS_HOST=localhost":                  "REDIS_HOST?redis",
		"=--upstream=hush:80":                   "arguments?service",
		"nginx.conf=location / {\n proxy_pass https://hush.example.com;\n}": "nginx-conf?service",

		"APP_URL=https://shop.example.com | HOST=0.0.0.0 | ASPNETCORE_URLS=http://+:80":   "",
		"EMAIL_BACKEND=django.core.mail.backends.smtp | MAIL_FROM_ADDRESS=me@example.com": "",
		"DATABASE_URL=sqlite:///data/x.db | SENTRY_DSN=https://hush@example.com/1":        "",
		"JWT_SECRET=$ | LOG_LEVEL=$ | START=10:30":                                        "",
	} {
		got, w := followed(text)
		if got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
		if all := fmt.Sprint(*w); strings.Contains(all, "hush") {
			t.Errorf("%q: a value is kept in %s", text, all)
		}
	}
}

func TestAStoreIsKnownByItsCallers(t *testing.T) {
	web, ledger := &Workload{Name: "web"}, &Workload{Name: "ledger"}
	web.Follow(settings("X=mongodb://ledger/books"), func(Address) ([]*Workload, string) { return []*Workload{ledger}, "" })
	Conclude([]*Workload{web, ledger}, nil)
	if ledger.Product != "mongodb" || ledger.Sign == "" {
		t.Errorf("got %+v, want a guess of mongodb", ledger.Program)
	}
}
