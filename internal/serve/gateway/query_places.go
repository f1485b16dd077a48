package gateway

import "sync"

// queryPlaces limits concurrent queries, or other requests, to a number of slots. One token may
// take all slots. A running query cannot be made to give its slot back, so other tokens then get
// their equal share in addition to the limit. For example, if the limit is 8 and one token holds 8
// slots, a second token still gets 4.
type queryPlaces struct {
	limit int
	what  string // names the requests in a refusal

	mu      sync.Mutex
	taken   int
	byToken map[string]int // without zeros
}

func newQueryPlaces(limit int) *queryPlaces { return newPlaces(limit, "queries") }

func newPlaces(limit int, what string) *queryPlaces {
	return &queryPlaces{limit: limit, what: what, byToken: map[string]int{}}
}

// take occupies a slot until done is called. It returns status 429 instead of waiting.
func (p *queryPlaces) take(token string) (done func(), _ error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	// len(p.byToken) is the number of tokens that hold slots. A request is refused only if all
	// slots are taken and its token already has its share of them.
	if p.taken >= p.limit && p.byToken[token]*len(p.byToken) >= p.limit {
		return nil, tooManyAtOnce(p.what)
	}
	p.taken++
	p.byToken[token]++
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.taken--
		p.byToken[token]--
		if p.byToken[token] == 0 {
			delete(p.byToken, token)
		}
	}, nil
}
