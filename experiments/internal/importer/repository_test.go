package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/input"
	"nines/experiments/systems"
)

type folder map[string]string

func (f folder) imported(environment string) (*importer.Import, error) {
	var all []input.File
	for name, text := range f {
		all = append(all, input.File{Reader: strings.NewReader(text), Path: "shop/" + name})
	}
	sources := input.Sources{Environment: environment}
	if err := sources.ReadFiles(all); err != nil {
		return nil, err
	}
	return importer.New(&sources, importer.Options{Registry: systems.Builtin(), Environment: environment})
}

func TestTheFilesOfAnEnvironment(t *testing.T) {
	web, beta := inNamespaces("/web"), inNamespaces("/web>beta /beta")
	const plain, added = "services: {web: {image: web}}", "services: {web: {depends_on: [beta]}, beta: {image: beta}}"
	for i, c := range []struct {
		wanted, want string // "" if it is refused
		files        folder
	}{
		{"staging", "beta web", folder{"k8s/prod/a.yaml": web, "k8s/stg/a.yaml": beta}},
		{"production", "web", folder{"k8s/prod/a.yaml": web, "k8s/stg/a.yaml": beta}},
		{"stagign", "", folder{"k8s/prod/a.yaml": web, "k8s/staging/a.yaml": beta}},
		{"dev", "", folder{"k8s/prod/a.yaml": web, "k8s/dev-portal.yaml": inNamespaces("/dev-portal")}},
		{"uat", "web", folder{"qa/a.yaml": beta, "uat/a.yaml": web}},
		{"eu", "beta web", folder{"prod/a.yaml": web, "eu/a.yaml": beta}},
		{"staging", "beta web", folder{"a.yaml": inNamespaces("prod/web"), "b.yaml": inNamespaces("staging/web>beta staging/beta")}},
		{"staging", "web-staging", folder{"a.yaml": inNamespaces("/web-prod /web-staging")}},
		{"staging", "web-staging", folder{"a.yaml": inNamespaces("shop/web shop/web-staging")}},
		{"staging", "beta web", folder{"compose.yaml": plain, "compose.prod.yaml": plain, "compose.staging.yaml": added, "k8s/a.yaml": web}},
		{"staging", "beta web", folder{"base/a.yaml": web, "base/kustomization.yaml": "resources: [a.yaml]",
			"overlays/prod/kustomization.yaml":    "resources: [../../base]",
			"overlays/staging/kustomization.yaml": "resources: [../../base, b.yaml]", "overlays/staging/b.yaml": inNamespaces("/beta>web")}},
	} {
		made, err := c.files.imported(c.wanted)
		if (err != nil) != (c.want == "") {
			t.Errorf("case %d: the error is %v", i, err)
		} else if err == nil && (systemNames(made) != c.want || strings.Contains(made.Scenario, "missing-calls")) {
			t.Errorf("case %d: want %s, got\n%s", i, c.want, made.Scenario)
		}
	}
}

const (
	springURL  = "spring: {datasource: {url: 'jdbc:postgresql://hidden.acme.com/a'}}\n"
	dotenvURL  = "export DATABASE_URL=\"postgres://a:hidden@hidden.acme.com/a\"\r\n"
	dotnetURL  = "\uFEFF{\n\t// ours\n\t\"ConnectionStrings\": {\"Main\": \"Server=tcp:hidden.database.windows.net,1433;Password=hidden\"},\n}"
	railsHosts = "default: &d\n  adapter: mysql2\n  host: localhost\nstaging:\n  url: postgres://hidden.acme.com\n" +
		"production:\n  <<: *d\n  host: <%= ENV.fetch('DB_HOST') { 'hidden.acme.com' } %>\n"
)

// Each has the kinds of store that are asked about, and the variables of web.
var configurations = []struct {
	want, variables string
	files           folder
}{
	{"postgres", "", folder{"src/main/resources/application-prod.yml": springURL + "version: @project.version@"}},
	{"postgres", "", folder{"application.yml": springURL + "damaged: ["}},
	{"postgres", "SPRING_PROFILES_ACTIVE: aws", folder{"application-aws.yml": springURL}},
	{"postgres", "", folder{"application.yml": "spring.profiles.include: [a, aws]", "application-aws.yml": springURL}},
	{"postgres", "", folder{"application.yml": "a: b\n---\nspring.config.activate.on-profile: '!dev'\n" + springURL}},
	{"kafka redis", "", folder{"application.properties": "spring.redis.host=hidden\nspring.kafka.bootstrap-servers=${K:hidden:9092}"}},
	{"postgres", "", folder{".env.production": dotenvURL}},
	{"postgres", "DATABASE_URL: 'postgres://db'", folder{"OrderService/.env.production": dotenvURL}},
	{"postgres postgres", "", folder{".env.prod": dotenvURL + "AUDIT_URL=postgres://hidden2.acme.com"}},
	{"kafka", "", folder{"application.yml": "a: /**\nkafka.servers: ['hidden1:9092', 'hidden2:9092']\nb: /*/c"}},
	{"primary", "", folder{"appsettings.Production.json": dotnetURL}},
	{"mysql", "", folder{"config/database.yml": railsHosts}},
	{"mysql", "", folder{"config/database.yml": "default: &d {url: 'mysql2://hidden'}\nproduction: *d"}},
	{"primary", "", folder{"appsettings.json": `{"ConnectionStrings": {"A": "Server=HIDDEN01;Database=a"}}`}},
	{"primary", "ConnectionStrings__Main: Host=db", folder{"src/Acme.Orders.Api/appsettings.json": dotnetURL}},
	{"kafka redis", "", folder{"application-k8s.properties": "kafka.servers=\\\n  hidden:9092\na.b=hidden2\nredis.host=${a.b}"}},
	{"redis", "", folder{"web/.env": dotenvURL + "REDIS_URL=redis://hidden"}},

	{"", "", folder{"target/test-classes/application.yml": springURL, "src/Migrator/appsettings.json": dotnetURL, "tools/a/.env.prod": dotenvURL}},
	{"", "", folder{"application-dev.yml": springURL, "application-aws.yml": springURL, "staging/application.yml": springURL}},
	{"", "", folder{"src/test/application.yml": springURL, "Web.Tests/appsettings.json": dotnetURL, "web/.env.example": dotenvURL}},
	{"", "", folder{"application.yml": "a: b\n---\nspring.config.activate.on-profile: dev\n" + springURL}},
	{"", "", folder{"application.yml": springURL, "application-prod.properties": "spring.datasource.url=jdbc:postgresql://db/a"}},
	{"", "", folder{"web/.env": "REDIS_HOST=localhost\nDB_HOST=${X}\nDB_USER=a\nPAY_URL=https://hidden.com\n# " + dotenvURL}},
	{"", "", folder{"appsettings.json": `{"ConnectionStrings": {"A": "Server=(localdb)\\a", "B": "Data Source=a.db", "C": "Server=.;"}}`}},
	{"", "SPRING_DATASOURCE_URL: 'jdbc:postgresql://db/a'", folder{"application.yml": springURL}},
	{"", "JAVA_OPTS: '-Dspring.datasource.url=jdbc:postgresql://db/a'", folder{"application.yml": springURL}},
	{"", "SPRING_PROFILES_ACTIVE: staging", folder{"application-prod.yml": springURL}},
	{"", "PGHOST: hidden.acme.com", folder{"application.yml": springURL}},
	{"", "ConnectionStrings__Main: Host=db", folder{"appsettings.json": dotnetURL}},
	{"", "DB_HOST: db", folder{"config/database.yml": railsHosts}},
	{"", "DATABASE_URL: 'postgres://db'", folder{"config/database.yml": railsHosts}},
}

func TestStoresInAnApplicationsConfiguration(t *testing.T) {
	for i, c := range configurations {
		c.files["compose.yaml"] = "services: {db: {image: postgres}, orders: {image: orders}, " +
			"web: {image: web, depends_on: [db, orders], environment: {" + c.variables + "}}}"
		made, err := c.files.imported("")
		if err != nil {
			t.Fatal(err)
		}
		var kinds []string
		for _, q := range made.Questions {
			if _, kind, _ := strings.Cut(q.Text, "of the kind "); q.Blocks {
				kinds = append(kinds, strings.TrimSuffix(kind, "."))
			}
		}
		if strings.Join(kinds, " ") != c.want || strings.Contains(fmt.Sprint(made), "hidden") {
			t.Errorf("case %d: want %q, got %v", i, c.want, made.Questions)
		}
	}
}

func TestCallsInAnApplicationsConfiguration(t *testing.T) {
	for dir, want := range map[string]string{"preview": "preview>postgres", "src": ""} {
		made, err := folder{"k8s/a.yaml": inNamespaces("/web /preview /postgres"), dir + "/application.yml": "url: jdbc:postgresql://postgres/a"}.imported("")
		if err != nil {
			t.Fatal(err)
		}
		if got := edgesOf(made); got != want {
			t.Errorf("in %s: got the edges %q, want %q", dir, got, want)
		}
	}
}
