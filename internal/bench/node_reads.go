package bench

import (
	"errors"
	"fmt"
	"net/http"

	"juno/internal/sys/ports"
)

// nodeReaders is how many callers read at once.
const nodeReaders = 32

// nodeReads measures small reads on the HTTP port of one node of a cluster: the default ones, which
// a quorum confirms, and local ones in turns.
func (b *bench) nodeReads() (err error) {
	c, err := b.startCluster(b.path("reads"), mainNodes, "")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	address, err := ports.Free(1)
	if err != nil {
		return err
	}
	// The last node starts again with a port. The first one leads, and is not disturbed.
	const last = mainNodes - 1
	if err := c.nodes[last].Stop(); err != nil {
		return err
	}
	c.nodes[last], c.flags = nil, []string{"--gateway", address}
	if err := c.startNode(last); err != nil {
		return err
	}
	d := &gatewayProcess{ctx: b.ctx, url: "http://" + address}
	if err := d.await(); err != nil {
		return err
	}
	// By default only two connections are kept, and the other readers would measure new ones.
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = nodeReaders
	reads := func(name, parameters string) *gauge {
		r := result{
			Name: name, Unit: "reads/s", Clients: nodeReaders, Nodes: c.size,
			Note: "GET /v1/accounts/NAME" + parameters + " at one node of an idle cluster",
		}
		return b.elsewhere(r, nodeReaders, func(_ int, draw *pairs) (int, error) {
			account, _ := draw.next(loadAccounts)
			_, err := d.get(fmt.Sprint("/v1/accounts/a", account, parameters), "")
			return 1, err
		})
	}
	return b.rounds(reads("juno/read-confirmed", ""), reads("juno/read-local", "?read=local"))
}
