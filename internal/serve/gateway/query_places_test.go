package gateway

import "testing"

func TestEveryTokenGetsItsShareOfQueries(t *testing.T) {
	p := newQueryPlaces(64)
	for _, tokens := range [][]string{{"a", "b", "c"}, {"d", "a", "b"}} {
		var held []func()
		for i, want := range []int{64, 32, 22} {
			before := len(held)
			for range 100 {
				if done, err := p.take(tokens[i]); err == nil {
					held = append(held, done)
				}
			}
			if got := len(held) - before; got != want {
				t.Errorf("%s has %d places, want %d", tokens[i], got, want)
			}
		}
		for _, done := range held {
			done()
		}
	}
}
