package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"juno/internal/sys/launch"
	"juno/internal/sys/ports"
)

const (
	// gatewayStarts is how long a gateway may take to answer for the first time.
	gatewayStarts = 30 * time.Second
	// idleLook is how long an idle gateway is observed.
	idleLook = 3 * time.Second
)

// gateway measures what callers see of juno gateway, on the large ledger, and what followers of the
// log cost a node.
func (b *bench) gateway() error {
	path, err := b.largeLedger()
	if err != nil {
		return err
	}
	return errors.Join(b.callers(path), b.followers())
}

// gatewayProcess is a running juno gateway, or the gateway of a node, for which process is nil.
type gatewayProcess struct {
	ctx     context.Context
	process *launch.Process
	url     string
}

// startGateway starts juno gateway with the given arguments.
func (b *bench) startGateway(args ...string) (*gatewayProcess, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	address, err := ports.Free(1)
	if err != nil {
		return nil, err
	}
	d := &gatewayProcess{ctx: b.ctx, url: "http://" + address}
	args = append([]string{"gateway", "--listen", address}, args...)
	if d.process, err = launch.Start(exec.CommandContext(b.ctx, program, args...), ""); err != nil {
		return nil, err
	}
	return d, d.await()
}

// await waits until the first answer.
func (d *gatewayProcess) await() error {
	for end := time.Now().Add(gatewayStarts); ; {
		_, err := d.get("/readyz", "")
		if err == nil || time.Now().After(end) {
			return err
		}
		select {
		case <-time.After(10 * time.Millisecond):
		case <-d.ctx.Done():
			return d.ctx.Err()
		}
	}
}

// get reads an answer to its end, and returns how many lines it has.
func (d *gatewayProcess) get(path, accept string) (lines int, err error) {
	request, err := http.NewRequestWithContext(d.ctx, http.MethodGet, d.url+path, nil)
	if err != nil {
		return 0, err
	}
	request.Header.Set("Accept", accept)
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return 0, fmt.Errorf("GET %s: %s", path, answer.Status)
	}
	buffer := make([]byte, 64<<10)
	for {
		n, err := answer.Body.Read(buffer)
		lines += bytes.Count(buffer[:n], []byte("\n"))
		if err == io.EOF {
			return lines, nil
		}
		if err != nil {
			return lines, fmt.Errorf("GET %s: %w", path, err)
		}
	}
}

func (d *gatewayProcess) close() error { return d.process.Stop() }

// explored lists the pages that a reader visits most. The account in them exists in every large
// ledger, and the entry does if --entries is at least 3000.
var explored = []string{
	"/", "/entries", "/entries/3000", "/transfers", "/accounts", "/account?name=a1&currency=XXX",
	"/currencies", "/keys", "/nodes", "/evidence", "/contracts",
}

// callers measures one gateway on the large ledger.
func (b *bench) callers(path string) error {
	d, err := b.startGateway(path)
	if err != nil {
		return err
	}
	timed := func(name, note string, paths []string, accept string) *gauge {
		next := 0
		r := result{Name: name, Unit: "answers/s", Clients: 1, Note: note}
		return b.elsewhere(r, 1, func(int, *pairs) (int, error) {
			next++
			_, err := d.get(paths[next%len(paths)], accept)
			return 1, err
		})
	}
	idle := &gauge{noCPU: true, result: result{
		Name: "juno/gateway-idle", Unit: "cores",
		Note: "CPU time of an idle gateway",
	}}
	idle.sample = func(*gauge) (float64, error) { return b.idleCores(d.process.Pid()) }
	err = b.rounds(
		idle,
		timed("juno/http-metrics", "GET /metrics", []string{"/metrics"}, ""),
		timed("juno/http-pages", "in turn: "+strings.Join(explored, " "), explored, "text/html"),
	)
	if err == nil {
		err = b.streamed(d)
	}
	return errors.Join(err, d.close())
}

// streamed measures an answer of very many rows, and how much memory it takes.
func (b *bench) streamed(d *gatewayProcess) error {
	const text = "SELECT log_index, source, target, amount, currency FROM transfers"
	grown := &gauge{noCPU: true, result: result{
		Name: "juno/http-rows-memory", Unit: "bytes", Clients: 1,
		Note: "growth of the gateway's resident memory during that response",
	}}
	r := result{Name: "juno/http-rows", Unit: "rows/s", Clients: 1, Note: text + ", as NDJSON"}
	pid := strconv.Itoa(d.process.Pid())
	rows := b.whole(r, func(int, *pairs) (int, error) {
		return d.get("/v1/query?format=ndjson&sql="+strings.ReplaceAll(text, " ", "+"), "")
	})
	rows.noCPU = true
	grown.sample = func(*gauge) (float64, error) {
		before, err := residentBytes(pid)
		if err != nil {
			return 0, err
		}
		most, err := peak(pid, func() error { _, err := rows.sample(rows); return err })
		return float64(max(most-before, 1)), err
	}
	return b.rounds(rows, grown)
}

// idleCores returns how many processors a process uses while nobody asks for anything.
func (b *bench) idleCores(pid int) (float64, error) {
	before, err := processTime(pid)
	if err != nil {
		return 0, err
	}
	select {
	case <-time.After(idleLook):
	case <-b.ctx.Done():
		return 0, b.ctx.Err()
	}
	after, err := processTime(pid)
	return (after - before).Seconds() / idleLook.Seconds(), err
}
