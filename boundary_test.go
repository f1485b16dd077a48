package juno

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// TestBoundaries tries each limit at its documented value and one above.
func TestBoundaries(t *testing.T) {
	members := func(first, n int) (all []Member) {
		for i := first; i < first+n; i++ {
			key := testKey(1000 + i).Public()
			all = append(all, Member{NodeID(i), fmt.Sprint("127.0.0.1:", i), key})
		}
		return all
	}
	config := func(change func(c *EpochConfig)) error {
		c := testGenesis(4).Config
		change(&c)
		return c.Check()
	}
	value := func(text string) error {
		d := json.NewDecoder(strings.NewReader(text))
		d.UseNumber()
		_, err := nextValue(d, 0)
		return err
	}
	for _, c := range []struct {
		name  string
		limit int
		try   func(n int) error
	}{
		{"command text", 64 << 10, func(n int) error {
			return (&Command{Request: 1, Text: strings.Repeat("x", n)}).Check()
		}},
		{"batch", 4095, func(n int) error {
			head, _, _ := testBatch(t, 1)
			head.Count = n
			_, err := ParseBatchHead(head.Payload())
			return err
		}},
		{"cosigners", 63, func(n int) error {
			others := make([]KeyID, n)
			for i := range others {
				others[i][0] = byte(i + 2)
			}
			return new(Command).NameCosigners(KeyID{1}, others...)
		}},
		{"voters", 100, func(n int) error {
			return config(func(c *EpochConfig) { c.Voters, c.Observers = members(1, n), nil })
		}},
		{"observers", 1000, func(n int) error {
			return config(func(c *EpochConfig) { c.Observers = members(1000, n) })
		}},
		{"administrators", 100, func(n int) error {
			return config(func(c *EpochConfig) {
				c.Admins = nil
				for _, m := range members(1000, n) {
					c.Admins = append(c.Admins, Admin{fmt.Sprint("a", m.ID), m.Public})
				}
			})
		}},
		{"receipt nesting", 4, func(n int) error {
			return value(strings.Repeat("[", n) + strings.Repeat("]", n))
		}},
		{"receipt number", 100, func(n int) error {
			return value("1." + strings.Repeat("0", n-2))
		}},
	} {
		if at, above := c.try(c.limit), c.try(c.limit+1); at != nil || above == nil {
			t.Errorf("%s: at %d: %v; above: %v", c.name, c.limit, at, above)
		}
	}
}

// The clients have no names, which is checked after their number.
func TestGenesisClientsBoundary(t *testing.T) {
	for n, want := range map[int]string{10_000: "genesis: client: ", 10_001: "at most 10000"} {
		g := testGenesis(1)
		g.Clients = make([]ClientKey, n)
		if err := g.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%d clients: got %v, want %q", n, err, want)
		}
	}
}
