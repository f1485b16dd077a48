package proxy

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// A client invents any hops, and each trusted proxy adds its peer: to the last line, as nginx does,
// or in a line of its own, as HAProxy does.
func TestGeneratedChainsNameTheClient(t *testing.T) {
	proxies := []string{"10.0.0.7", "10.0.0.8:443", "::1", "[::1]:80", "::ffff:10.0.0.9"}
	anyHop := rapid.SampledFrom(append([]string{"198.51.100.1", "unknown", ""}, proxies...))
	clients := rapid.SampledFrom([][2]string{
		{"192.0.2.1", "%s"},
		{"192.0.2.1", "%s:80"},
		{"10.0.1.1", "::ffff:%s"},
		{"2001:db8::1", "%s"},
		{"2001:db8::1", "[%s]:80"},
	})
	rapid.Check(t, func(r *rapid.T) {
		client := clients.Draw(r, "client")
		peer, want := fmt.Sprintf(client[1], client[0]), client[0]
		hops := rapid.SliceOfN(anyHop, 0, 3).Draw(r, "invented")
		chain := rapid.SliceOfN(rapid.SampledFrom(proxies), 0, 3).Draw(r, "proxies")
		if len(chain) == 0 {
			want = peer
		}
		for _, proxy := range chain {
			hops, peer = append(hops, peer), proxy
		}
		var headers strings.Builder
		separator := "For: "
		for _, hop := range hops {
			headers.WriteString(separator + hop)
			separator = rapid.SampledFrom([]string{"|For: ", ", ", ","}).Draw(r, "separator")
		}
		if got, err := resolve(t, peer, "", headers.String()); err != nil || got.Address != want {
			r.Fatalf("%s from %s: %+v, %v, want %s", &headers, peer, got, err, want)
		}
	})
}
