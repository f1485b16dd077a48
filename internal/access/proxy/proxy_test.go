package proxy

import (
	"net/http/httptest"
	"strings"
	"testing"
)

// resolve returns the origin of a request whose headers, without X-Forwarded-, are separated by |.
func resolve(t *testing.T, peer string, user Header, headers string) (Origin, error) {
	trust := Trust{UserHeader: user}
	if err := trust.Proxies.Set("::1, 10.0.0.0/24"); err != nil {
		t.Fatal(err)
	}
	r := httptest.NewRequestWithContext(With(t.Context(), trust), "GET", "/", nil)
	r.RemoteAddr = peer
	for header := range strings.SplitSeq(headers, "|") {
		name, value, _ := strings.Cut(header, ": ")
		r.Header.Add("X-Forwarded-"+name, value)
	}
	r, err := Resolve(r)
	if err != nil {
		return Origin{}, err
	}
	return OriginOf(r), nil
}

func TestOrigin(t *testing.T) {
	const all, peer = "For: 192.0.2.1|Proto: https|Prefix: /a/b/|User: ann", "10.0.0.1:5"
	for _, c := range []struct {
		peer, headers string
		want          Origin
	}{
		{peer, all, Origin{"192.0.2.1", true, "/a/b", "ann", ""}},
		{"[::1]:5", all, Origin{"192.0.2.1", true, "/a/b", "ann", ""}},
		{"10.0.1.1:5", all + "|" + all, Origin{Address: "10.0.1.1:5"}},
		{peer, "Proto: http|Prefix: /", Origin{Address: peer}},
		{peer, "For: 192.0.2.9, 192.0.2.1:80|For: ::ffff:10.0.0.2", Origin{Address: "192.0.2.1"}},
		{peer, "For: 192.0.2.9, unknown", Origin{Address: peer}},
		{peer, "Prefix: /b%C3%BCcher/ü", Origin{Address: peer, Prefix: "/b%C3%BCcher/%C3%BC"}},
		{peer, `Prefix: /\"<;?#%0a`, Origin{Address: peer, Prefix: "/%5C%22%3C%3B%3F%23%0A"}},
	} {
		if got, err := resolve(t, c.peer, "x-forwarded-user", c.headers); got != c.want {
			t.Errorf("%+v: %+v, %v", c, got, err)
		}
	}
	if got, err := resolve(t, peer, "", all); err != nil || got.User != "" {
		t.Errorf("without a user header: %+v, %v", got, err)
	}
}

func TestBadHeaders(t *testing.T) {
	for _, headers := range []string{
		"Prefix: ledger", "Prefix: //", "Prefix: //a.example", "Prefix: /%2Fa.example",
		"Prefix: https://a.example", "Prefix: /a/%2e%2e", "Prefix: /%", "Prefix: /a|Prefix: /b",
		"User: ann|User: bob",
	} {
		if got, err := resolve(t, "10.0.0.1:5", "X-Forwarded-User", headers); err == nil {
			t.Errorf("%s gives %+v", headers, got)
		}
	}
}

func TestBadFlags(t *testing.T) {
	for _, text := range []string{"", "localhost", "10.0.0.1:80", "10.0.0.0/33", "::1,"} {
		if new(Networks).Set(text) == nil {
			t.Errorf("%q passes for addresses", text)
		}
	}
	for _, text := range []string{"", "X-User: ann", "authorization", "Cookie"} {
		if new(Header).Set(text) == nil {
			t.Errorf("%q passes for a user header", text)
		}
	}
}
