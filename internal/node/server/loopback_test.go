package server

import (
	"context"
	"errors"
	"net/netip"
	"strings"
	"testing"
)

func TestCheckLoopback(t *testing.T) {
	hosts := map[string]string{"ann": "127.0.1.1", "localhost": "127.0.0.1", "ben": "10.77.0.2"}
	resolve := func(_ context.Context, host string) ([]netip.Addr, error) {
		if hosts[host] == "" {
			return nil, errors.New("no such host")
		}
		return []netip.Addr{netip.MustParseAddr(hosts[host])}, nil
	}
	// The first address is the node's own.
	for addresses, warns := range map[string]bool{
		"ann:7101 ben:7101":                      true,
		"ann:7101 localhost:7102 10.77.0.3:7101": true,
		"ann:7101 unknown:7101":                  true,
		"ann:7101 localhost:7102 127.0.0.1:7103": false,
		"ann:7101":                               false,
		"ben:7101 ann:7101":                      false,
		"127.0.0.1:7101 ben:7101":                false,
	} {
		all := strings.Fields(addresses)
		err := checkLoopback(t.Context(), resolve, 1, all[0], all[1:])
		const remedy = "--listen 0.0.0.0:7101"
		if (err != nil) != warns || warns && !strings.Contains(err.Error(), remedy) {
			t.Errorf("%s: %v, want a warning: %t", addresses, err, warns)
		}
	}
}
