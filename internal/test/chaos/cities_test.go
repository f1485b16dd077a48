//go:build linux

package chaos

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
)

var batches = flag.String("batches", "",
	"TestBetweenCities: payments of each atomic batch, with commas; no election may then happen")

const (
	roundTrip = 100 * time.Millisecond
	// A site has a node with an HTTP port, and may have a gateway that connects to all nodes.
	nodePort, gatewayPort, postgresPort = "127.0.0.1:7180", "127.0.0.1:7181", "127.0.0.1:7182"
)

// cities is a cluster with one member at each site of a wan. A member has a node, a key and an
// account of its own; that of site 0 is the operator.
type cities struct {
	*wan
	juno, home string
	nodes      *servers.Processes
}

func memberOf(site int) string { return fmt.Sprint("member", site) }

// newCities starts the nodes, with CometBFT if comet is the path of its program.
func newCities(t testing.TB, sites int, comet string) *cities {
	c := &cities{wan: newWAN(t, sites), juno: cmp.Or(*ready, testenv.Juno(t))}
	c.home = filepath.Join(t.TempDir(), "books")
	var addresses, members []string
	opening := []string{"shell", "-c", "CreateCurrency USD 2"}
	for i := range sites {
		addresses, members = append(addresses, hostOf(i)+":7001"), append(members, memberOf(i))
		opening = append(opening, "-c",
			fmt.Sprintf(`Open "%s" owner "%[1]s" floor none`, members[i]))
	}
	c.must(output(exec.Command(c.juno, "init", c.home, "--nodes", strconv.Itoa(sites),
		"--clients", strings.Join(members, ","), "--listen", strings.Join(addresses, ","),
		"--transport", cmp.Or(*over, "zmq"))))
	program, verb := c.juno, "server"
	if comet != "" {
		program, verb = comet, "start"
		c.must(output(exec.Command(comet, "init", c.home)))
	}
	c.shape(20, roundTrip/2, 0)
	c.nodes = servers.NewProcesses(t, c.home, nil, func(id juno.NodeID, dir string) *exec.Cmd {
		return c.sites[id-1].command(program, verb, dir, "--gateway", nodePort,
			"--sign-as", members[id-1])
	})
	for i, member := range members {
		c.nodes.Add(filepath.Join(c.home, fmt.Sprint("node", i+1)))
		c.must(output(exec.Command("cp", c.home+"/keys/"+member+".key", c.nodes.Paths[i]+"/keys")))
	}
	t.Cleanup(func() { servers.KillAll(c.nodes) })
	c.nodes.StartAll()
	c.run(0, "status", "--wait", testcluster.Timeout.String())
	c.run(0, append(opening, "-c", `Open "payee"`)...)
	return c
}

// run runs a subcommand at a site, as the operator.
func (c *cities) run(site int, args ...string) {
	args = append(args, "--connect", c.home, "--as", memberOf(0))
	c.must(output(c.sites[site].command(c.juno, args...)))
}

// caller is a member's HTTP client.
type caller struct {
	http.Client
	address, account string
}

func (c *cities) caller(site int, address string) *caller {
	transport := &http.Transport{DialContext: c.sites[site].dial, MaxIdleConnsPerHost: 64}
	c.t.Cleanup(transport.CloseIdleConnections)
	return &caller{
		http.Client{Transport: transport, Timeout: roundPatience}, address, memberOf(site),
	}
}

// gateway starts the gateway of a site.
func (c *cities) gateway(site int) *caller {
	testcluster.Serve(c.t, c.sites[site].command(c.juno, "gateway", "--connect", c.home,
		"--sign-as", memberOf(site), "--listen", gatewayPort, "--pg", postgresPort), "")
	return c.caller(site, gatewayPort)
}

func bodyOf(r *http.Response, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err == nil && r.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %.300s", r.Status, body)
	}
	return body, err
}

func (a *caller) get(path string) ([]byte, error) {
	return bodyOf(a.Get("http://" + a.address + path))
}

// pay sends one payment to /v1/journal, or several to a route for batches.
func (a *caller) pay(path string, payments int) error {
	entries := make([]string, payments)
	for i := range entries {
		entries[i] = fmt.Sprintf(`{"reference":%q,"memo":"Salary March, employee %d","postings":[`+
			`{"account":%q,"debit":"1","currency":"USD"},`+
			`{"account":"payee","credit":"1","currency":"USD"}]}`, rand.Text(), i, a.account)
	}
	text := entries[0]
	if payments > 1 {
		text = `{"entries":[` + strings.Join(entries, ",") + `]}`
	}
	body, err := bodyOf(a.Post("http://"+a.address+path, "application/json",
		strings.NewReader(text)))
	applied := strings.Count(string(body), `"status":"applied"`)
	if err == nil && applied != max(1, strings.Count(string(body), `"status":`)) {
		err = fmt.Errorf("not all are applied: %.300s", body)
	}
	return err
}

func (a *caller) payOne() error { return a.pay("/v1/journal", 1) }

// repeat calls work from several goroutines until stop, which returns the number of calls.
func (c *cities) repeat(workers int, work func() error) (stop func() int) {
	var group sync.WaitGroup
	done, calls := make(chan struct{}), make(chan int, workers)
	for range workers {
		group.Go(func() {
			for n := 1; ; n++ {
				if err := work(); err != nil {
					c.t.Error(err)
					<-done
				}
				select {
				case <-done:
					calls <- n
					return
				default:
				}
			}
		})
	}
	return func() (sum int) {
		close(done)
		group.Wait()
		for range workers {
			sum += <-calls
		}
		return sum
	}
}

// term returns the number of elections so far, and the site of the leader.
func (c *cities) term() (elections, leader int) {
	var status struct{ Node struct{ Term string } }
	c.must(nil, json.Unmarshal(c.must(c.caller(0, nodePort).get("/v1/status")), &status))
	_, err := fmt.Sscanf(status.Node.Term, "0.%d", &elections)
	c.must(nil, err)
	return elections, elections % len(c.sites)
}

// TestBetweenCities commits atomic batches over TCP at 3 Mbit/s with 1 % loss, while another member
// pays. A busy machine causes elections by itself, so they fail the test only with -batches.
func TestBetweenCities(t *testing.T) {
	testenv.Long(t)
	c := newCities(t, 4, "")
	senders := map[string]*caller{"gateway": c.gateway(2), "node": c.caller(2, nodePort)}
	c.shape(3, roundTrip/2, 1)
	for size := range strings.SplitSeq(cmp.Or(*batches, "4000"), ",") {
		payments, err := strconv.Atoi(size)
		c.must(nil, err)
		for way, sender := range senders {
			before, leader := c.term()
			sentBefore, _ := c.traffic(leader)
			began, stop := time.Now(), c.repeat(1, c.caller(3, nodePort).payOne)
			err := sender.pay("/v1/batches", payments)
			took, others := time.Since(began), stop()
			after, _ := c.term()
			sent, _ := c.traffic(leader)
			t.Logf("%d payments through the %s in %v, beside %d others; the leader sent %d bytes "+
				"for each", payments, way, took, others, (sent-sentBefore)/payments)
			if err != nil || after != before && *batches != "" {
				t.Errorf("%d elections, %v", after-before, err)
			}
		}
	}
	_, leader := c.term()
	member := (leader + 1) % len(c.sites)
	c.broken.Store(&[2]int{leader, member})
	c.must(nil, c.caller(member, nodePort).payOne())
}
