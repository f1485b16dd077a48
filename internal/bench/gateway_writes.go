package bench

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"time"

	"juno"
	"juno/internal/node/server"
	"juno/internal/sys/vfs"
)

// slowSync is how much longer each sync of the slow follower takes.
const slowSync = 300 * time.Millisecond

// gatewayWrites measures one write at a time to a cluster, with the Go client and through a
// gateway in turns; then again with a slow follower.
func (b *bench) gatewayWrites() (err error) {
	c, err := b.startCluster(b.path("writes"), mainNodes, "")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	d, err := b.startGateway("--connect", c.dir, "--sign-as", clientName(1))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.close()) }()
	pair := func(measure string) error {
		direct := result{
			Name: "go-client/" + measure, Unit: "commands/s", Clients: 1, Nodes: c.size,
			Note: "Client.Submit of one transfer",
		}
		through := direct
		through.Name = "gateway/" + measure
		through.Note = "POST /v1/commands of the same text to juno gateway --connect --sign-as"
		return b.rounds(b.elsewhere(direct, 1, b.oneByOne(c)),
			b.elsewhere(through, 1, func(_ int, draw *pairs) (int, error) {
				return 1, d.post(draw.text(loadAccounts))
			}))
	}
	if err := pair("write"); err != nil {
		return err
	}
	slow, err := c.slowFollower()
	if err != nil {
		return err
	}
	return errors.Join(pair("write-slow-follower"), slow())
}

// slowFollower restarts the follower with the lowest number in this process, on a slow disk. It
// returns the function that stops it.
func (c *processes) slowFollower() (stop func() error, err error) {
	i := 0
	if c.clients[0].Leader() == juno.NodeID(1) {
		i = 1
	}
	n := c.nodes[i]
	c.nodes[i] = nil
	if err := n.Stop(); err != nil {
		return nil, fmt.Errorf("stop node%d: %w", i+1, err)
	}
	disk := vfs.NewFault(vfs.OS{})
	path := filepath.Join(c.dir, fmt.Sprintf("node%d", i+1))
	s, err := server.Open(path, server.Options{FS: disk})
	if err != nil {
		return nil, err
	}
	disk.Before(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync || op.Kind == vfs.OpSyncDir {
			time.Sleep(slowSync)
		}
		return nil
	})
	return func() error {
		disk.Before(func(vfs.Op) error { return nil })
		return s.Close()
	}, nil
}

// post sends a command for the gateway to sign, and returns an error unless it is applied.
func (d *gatewayProcess) post(text string) error {
	body, err := json.Marshal(map[string]string{"text": text})
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(d.ctx, http.MethodPost, d.url+"/v1/commands",
		strings.NewReader(string(body)))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	var outcome struct{ Status any }
	if body, err = io.ReadAll(answer.Body); err == nil {
		err = json.Unmarshal(body, &outcome)
	}
	if err == nil && outcome.Status != "applied" {
		err = fmt.Errorf("POST /v1/commands: %s: %s", answer.Status, body)
	}
	return err
}
