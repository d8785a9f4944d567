package spans

import (
	"fmt"
	"strings"
	"testing"
)

func attributes(pairs []string) string {
	var list []string
	for _, pair := range pairs {
		key, value, _ := strings.Cut(pair, "=")
		list = append(list, fmt.Sprintf(`{"key":%q,"value":{"stringValue":%q}}`, key, value))
	}
	return `"attributes":[` + strings.Join(list, ",") + `]`
}

// tagged returns a span of OTLP with attributes given as key=value.
func tagged(name, kind string, pairs ...string) string {
	return fmt.Sprintf(`{"traceId":"1","spanId":"1","startTimeUnixNano":1,"name":%q,"kind":%q,%s}`, name, kind, attributes(pairs))
}

func only(t *testing.T, text string) Span {
	t.Helper()
	all, _ := read(t, text)
	return all[0]
}

func TestOperations(t *testing.T) {
	for text, want := range map[string]Operation{
		tagged("GET", "3", "http.method=get", "http.url=https://ann:pw@api:8443/v1/users/17?k=s#f"):       {Kind: Client, Name: "GET", Method: "GET", Path: "/v1/users/{id}", Peer: "api"},
		tagged("GET", "3", "http.url=api:80/a", "server.address=10.0.0.1"):                                {Kind: Client, Name: "GET", Path: "/a", Peer: "api"},
		tagged("x", "3", "server.address=lb", "peer.service=old", "service.peer.name=new"):                {Kind: Client, Name: "x", Peer: "new"},
		tagged("x", "3", "server.address=fe80::1", "http.url=http://[::1]:80"):                            {Kind: Client, Name: "x", Path: "/"},
		tagged("x", "2", "server.address=me", "http.target=/a?b", "http.route=/step-12/:id"):              {Kind: Server, Name: "x", Path: "/a", Route: "/step-12/{id}"},
		tagged("x", "2", `http.route=^users/(?P<pk>[^/.]+)/cart/$`):                                       {Kind: Server, Name: "x", Route: "users/{id}/cart/"},
		tagged("x", "2", "rpc.method=shop.Cart/GetUserByIDAndURL"):                                        {Kind: Server, Name: "x", Route: "GetUserByIDAndURL"},
		tagged("x", "3", "component=proxy", "upstream_cluster=outbound|80||cart.shop"):                    {Kind: Client, Name: "x", Peer: "cart.shop", Proxy: true},
		tagged("create order", "3", "http.method=POST"):                                                   {Kind: Client, Name: "create order", Method: "POST"},
		tagged("shop", "3", "db.system=postgres", "db.statement=/* a */ select * from t"):                 {Kind: Client, Name: "SELECT", Store: "postgresql", Verb: "SELECT"},
		tagged("cart:ann", "3", "db.type=Redis", "db.statement=cart:ann"):                                 {Kind: Client, Name: "redis", Store: "redis"},
		tagged("x", "3", "db.system.name=elasticsearch", "db.operation.name=get", "url.path=/i/_doc/ann"): {Kind: Client, Name: "GET", Store: "elasticsearch", Verb: "GET"},
		tagged("get ann", "3", "peer.service=memcache"):                                                   {Kind: Client, Name: "GET", Peer: "memcache", Store: "memcached", Verb: "GET"},
		tagged("orders publish", "3", "messaging.system=Kafka", "messaging.destination=orders"):           {Kind: Client, Name: "orders publish", Broker: "kafka", Topic: "orders", Step: Send},
		tagged("poll", "5", "kafka.topic=reply-20240101"):                                                 {Kind: Consumer, Name: "poll", Broker: "kafka", Topic: "reply-{id}", Step: Receive},
		tagged("x", "", "span.kind=consumer", "message_bus.destination=jobs"):                             {Kind: Consumer, Name: "x", Topic: "jobs", Step: Handle},
		tagged("x", "4", "messaging.destination.name=q", "messaging.destination.temporary=true"):          {Kind: Producer, Name: "x", Step: Send},
		tagged("x", "3", "messaging.system=sqs", "messaging.operation.type=settle"):                       {Kind: Client, Name: "x", Broker: "sqs", Step: Settle},
	} {
		if got := *only(t, text).Operation; got != want {
			t.Errorf("%s:\ngot  %+v\nwant %+v", text, got, want)
		}
	}
}

func TestNames(t *testing.T) {
	for name, want := range map[string]string{
		"GET https://ann:pw@host/a/b?token=x y":              "GET /a/b",
		"GET /a#access token":                                "GET /a",
		"/a;jsessionid=x/b":                                  "/a/b",
		"ann:pw@host/a":                                      "host/a",
		"/u/123e4567-e89b-12d3-a456-426614174000/deadbeef/7": "/u/{id}/{id}/{id}",
		"/u/ann@example.org/caf%C3%A9/OLJCESPC7Z/user42":     "/u/{id}/{id}/{id}/{id}",
		"/t/aZxKqPwLmNbVcXsD/token/letmeinnow/token/refresh": "/t/{id}/token/{id}/token/refresh",
		"/{a}/:b/<int:c>/[d]/*e/*":                           "/{id}/{id}/{id}/{id}/{id}/*",
		"/v1/v2beta1/v1.2/oauth2/s3/i18n/sha256/订单":          "/v1/v2beta1/v1.2/oauth2/s3/i18n/sha256/订单",
		"cart.shop.svc:9080/*":                               "cart.shop.svc/*",
		"load order 42 for ann@example.org":                  "load order {id} for {id}",
		"login password='a b'":                               "login {id}",
		"UsersController#show":                               "UsersController#show",
		"update cart":                                        "update cart",
		"SELECT name FROM users WHERE name = 'ann'":          "SELECT",
		"select name\nfrom users":                            "SELECT",
		"sql: select name from users":                        "",
		"GET cart:ann/x":                                     "GET",
		"hget cart:ann":                                      "HGET",
		strings.Repeat("Long ", 100):                         strings.Repeat("Long ", 31) + "Long",
	} {
		if got := only(t, tagged(name, "")).Operation.Name; got != want {
			t.Errorf("%q: got %q, want %q", name, got, want)
		}
	}
}

func TestOutcomes(t *testing.T) {
	for want, cases := range map[[2]bool][]string{
		{false, false}: {"3", "3 error=false", "3 http.status_code=404 error=true", "2 http.response.status_code=400 error.type=400",
			"2 rpc.grpc.status_code=5 otel.status_code=ERROR", "2 rpc.grpc.status_code=1 error=true", "2 otel.status_code=OK"},
		{true, false}: {"2 http.status_code=500", "3 http.status_code=429", "3 error.type=refused", "3 http.status_code=0 error=true",
			"2 http.status_code=200 grpc.status_code=14", "3 rpc.response.status_code=RESOURCE_EXHAUSTED", "1 otel.status_code=ERROR"},
		{true, true}: {"2 http.status_code=408", "3 http.status_code=504", "2 rpc.grpc.status_code=4", "3 rpc.grpc.status_code=1",
			"3 error.type=SocketTimeoutException", "3 error=true response_flags=UT"},
	} {
		for _, c := range cases {
			fields := strings.Fields(c) // the kind, then the attributes
			if s := only(t, tagged("x", fields[0], fields[1:]...)); [2]bool{s.Failed, s.TimedOut} != want {
				t.Errorf("%s: got failed %v and timed out %v", c, s.Failed, s.TimedOut)
			}
		}
	}
}

func TestSampling(t *testing.T) {
	for pairs, want := range map[string]float32{
		"sampler.type=probabilistic sampler.param=0.3": 0.3,
		"sampler.type=probabilistic sampler.param=NaN": 0,
		"sampler.type=ratelimiting sampler.param=0.3":  0,
		"w3c.tracestate=a=b,ot=rv:1;th:c":              0.25,
		"w3c.tracestate=ot=th:0":                       1,
		"w3c.tracestate=ot=th:fd70a3d70a3d71":          0.01,
		"w3c.tracestate=ot=p:3;r:5":                    0.125,
		"w3c.tracestate=other=x;th:c":                  0,
		"SampleRate=20":                                0.05,
	} {
		if got := only(t, tagged("x", "", strings.Fields(pairs)...)).Sampled; got != want {
			t.Errorf("%s: got %v, want %v", pairs, got, want)
		}
	}
	s := only(t, `{"traceId":"1","spanId":"1","startTimeUnixNano":1,"traceState":"ot=th:8"}`)
	if s.Sampled != 0.5 {
		t.Errorf("got %+v", s)
	}
}

func TestProcesses(t *testing.T) {
	for _, c := range []struct {
		resource, span string
		want           Process
	}{
		{"", "ip=10.0.0.1", Process{Service: "unknown"}},
		{"service.name=a service.instance.id=i k8s.pod.name=p service.namespace=n k8s.namespace.name=k k8s.deployment.name=d cloud.availability_zone=z",
			"", Process{"a", "k", "d", "p", "", "z", false, ""}},
		{"service.name=a host.name=h container.id=c", "", Process{Service: "a", Instance: "c", Host: "h"}},
		{"service.name=a host.name=h process.pid=7", "", Process{Service: "a", Instance: "h/7", Host: "h"}},
		{"service.name=a client-uuid=u ip=1 hostname=h", "", Process{Service: "a", Instance: "h"}},
		{"service.name=a host.name=h component=proxy", "node_id=sidecar~10.0.0.1~a-1.shop~shop.svc istio.namespace=shop", Process{Service: "a", Namespace: "shop", Instance: "a-1"}},
	} {
		s := only(t, `{"spans":[`+tagged("x", "", strings.Fields(c.span)...)+`],"resource":{`+attributes(strings.Fields(c.resource))+`}}`)
		if *s.Process != c.want || s.Operation.Proxy != strings.Contains(c.resource, "proxy") {
			t.Errorf("%s: got %+v and %+v", c.resource, s.Process, s.Operation)
		}
	}
}
