package gateway

import (
	"net/http"

	"juno/internal/access/caller"
)

// claimConnection counts the connection of an identified request against its token's share of the
// budget. If the port has too many connections, the listener evicts another one, or this request is
// refused. A route that needs no token claims nothing, so that probes are answered however many
// connections there are.
func (g *Gateway) claimConnection(w http.ResponseWriter, r *http.Request, route *route) (
	done func(), _ error,
) {
	if g.budget == nil || route.role == RoleNone {
		return func() {}, nil
	}
	slot := caller.SlotOf(caller.ConnFrom(r.Context()))
	if err := slot.Claim(g.budget, caller.From(r.Context()).Token, nil); err != nil {
		w.Header().Set("Connection", "close")
		return func() {}, err
	}
	if route.role != RoleSubmit {
		return func() {}, nil
	}
	// Among the connections of its token, one with a write is evicted last, because its caller
	// would not learn the outcome. done ends that protection.
	slot.Protect(true)
	return func() { slot.Protect(false) }, nil
}
