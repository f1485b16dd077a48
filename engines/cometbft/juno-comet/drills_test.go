package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
	"juno/internal/test/testenv"
	"juno/internal/test/typist"
)

// TestDrills follows docs/operate/CONSORTIUM.md on both engines, as four Unix users who cannot read
// each other's homes. Dan pays through his own node from the founding until the disaster takes its
// disk. His backup, his archive, Cem's replaced node and the recovered ledger lack no payment.
func TestDrills(t *testing.T) {
	t.Parallel()
	for _, engine := range []string{datadir.OwnEngine, cometbft.Name} {
		t.Run(engine, func(t *testing.T) {
			d := newDrill(t, engine)
			d.followUntil("juno key generate ben.client")
			stop := d.pay()
			defer stop()
			d.followUntil("kill %1")

			paid := d.awaitPayments(30) // so that a checkpoint has passed
			d.run("dan", "juno backup node monday && juno restore monday from-backup")
			d.wantPayments("dan", "from-backup", paid)
			paid = d.awaitPayments(1)
			d.run("dan", "juno archive node --to vault && juno restore vault from-archive")
			d.wantPayments("dan", "from-archive", paid)

			servers.Kill(d.nodes, 3)
			d.followUntil("kill -9")
			d.wantPayments("cem", "node", paid)
			d.run("cem", "juno backup node tuesday && juno verify tuesday --ledger HASH")
			// One node of four proves the entry, but not its result.
			d.run("cem", "juno receipt node 3 -o r.json && juno verify r.json --any-result "+
				"--ledger HASH")

			d.awaitPayments(1)
			servers.KillAll(d.nodes)
			stop()
			d.followUntil("juno verify receipt.json --genesis")
			for _, party := range parties {
				d.wantPayments(party, "node2", d.awaitPayments(0))
			}
		})
	}
}

// parties run the nodes 1 to 4.
var parties = []string{"ann", "ben", "cem", "dan"}

// firstUser is the uid and gid of the first party. Debian gives this range to no account.
const firstUser = 65110

type drill struct {
	t       *testing.T
	engine  string
	turns   []typist.Turn // that are left
	users   map[string]*typist.User
	hashes  []string // of the ledger, and of its successor
	nodes   *servers.Processes
	command []string // of the next node that starts
	gateway string   // of Dan's node

	mu   sync.Mutex
	paid []string // acknowledged references
}

func newDrill(t *testing.T, engine string) *drill {
	root := t.TempDir()
	d := &drill{
		t: t, engine: engine, users: map[string]*typist.User{}, gateway: testcluster.Address(t, 1),
		turns: typist.Turns(t, filepath.Join("..", "..", "..", "docs", "operate", "CONSORTIUM.md")),
	}
	shared, bin := filepath.Join(root, "shared"), filepath.Join(root, "bin")
	d.check(os.Chmod(filepath.Dir(root), 0o755), os.Chmod(root, 0o755), os.Mkdir(shared, 0o700),
		os.Chmod(shared, os.ModeSticky|0o777))
	programs := map[string]string{"juno": testenv.Juno(t), "juno-comet": os.Args[0]}
	for name, program := range programs {
		d.check(exec.Command("install", "-D", program, filepath.Join(bin, name)).Run())
	}
	var homes []string
	for i, party := range parties {
		home, id := filepath.Join(root, party), firstUser+i
		d.check(os.Mkdir(home, 0o700), os.Symlink(shared, filepath.Join(home, "shared")))
		testenv.Privileged(t, "change the owner of a file", os.Chown(home, id, id))
		d.users[party], homes = typist.NewUser(t, uint32(id), home, bin), append(homes, home)
	}
	d.run("ann", "test -d ../ben && test ! -x ../ben")
	d.nodes = servers.NewProcesses(t, "", homes, func(id juno.NodeID, home string) *exec.Cmd {
		c := exec.Command(filepath.Join(bin, d.command[0]), d.command[1:]...)
		user := firstUser + uint32(id) - 1
		c.Dir, c.Env = home, []string{"TMPDIR=" + home, asProgram + "=" + asValidator}
		c.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: user, Gid: user}}
		return c
	})
	return d
}

func (d *drill) check(errs ...error) {
	d.t.Helper()
	if err := errors.Join(errs...); err != nil {
		d.t.Fatal(err)
	}
}

var ledgerHash = regexp.MustCompile(`(?m)^ledger +([0-9a-f]{64})\b`)

// followUntil types the page up to a command. The test starts and kills the nodes itself.
func (d *drill) followUntil(command string) {
	d.t.Helper()
	for ; !strings.HasPrefix(d.turns[0].Command, command); d.turns = d.turns[1:] {
		switch party, line := d.turns[0].Party, d.turns[0].Command; {
		case strings.HasPrefix(line, "juno server "):
			line, _, _ = strings.Cut(line, "&>")
			d.serve(party, strings.Fields(line))
		case strings.HasPrefix(line, "kill "):
			d.run(party, line[strings.Index(line, "wait"):])
		case strings.HasPrefix(line, "juno init "):
			d.run(party, line+" --checkpoint-every 25")
		case strings.HasPrefix(line, "juno genesis shared/"):
			hash := ledgerHash.FindStringSubmatch(d.run(party, line))[1]
			d.hashes = slices.Compact(append(d.hashes, hash))
		default:
			d.run(party, line)
		}
	}
}

// serve starts a node, on CometBFT as docs/operate/ENGINES.md says. A recovered ledger is refused
// there.
func (d *drill) serve(party string, command []string) {
	d.t.Helper()
	comet, recovered := asProgram+"="+asValidator+" juno-comet ", len(d.hashes) > 1
	if party == "dan" && !recovered {
		d.run(party, "juno join node --key dan.operator")
		command = append(command, "--gateway", d.gateway, "--sign-as", "dan-ops")
	}
	switch {
	case d.engine != cometbft.Name:
	case recovered:
		for _, verb := range []string{"init", "join", "move"} {
			out, code := d.users[party].Run(comet + verb + " node2")
			if code == 0 || !strings.Contains(out, "recovered ledger") {
				d.t.Fatalf("%s of a recovered ledger: exit code %d: %s", verb, code, out)
			}
		}
	case slices.Contains(command, "--listen"):
		d.run(party, comet+"join node")
		command[0], command[1] = "juno-comet", "start"
	default:
		d.run(party, comet+"init node")
		command[0], command[1] = "juno-comet", "start"
	}
	d.command = command
	d.nodes.Start(juno.NodeID(slices.Index(parties, party) + 1))
}

func (d *drill) run(party, line string) string {
	d.t.Helper()
	if n := len(d.hashes); n > 0 {
		line = strings.NewReplacer("NEWHASH", d.hashes[n-1], "HASH", d.hashes[0]).Replace(line)
	}
	out, code := d.users[party].Run(line)
	if code != 0 {
		d.t.Fatalf("%s$ %s: exit code %d\n%s", party, line, code, out)
	}
	return out
}

// pay has Dan pay until stop is called.
func (d *drill) pay() (stop func()) {
	d.run("dan", `juno shell node --as dan-ops -c 'CreateCurrency CHF 2' `+
		`-c 'Open "float" floor none' -c 'Open "payee"'`)
	ctx, cancel := context.WithCancel(d.t.Context())
	var paying sync.WaitGroup
	paying.Go(func() {
		for i, tick := 0, time.Tick(50*time.Millisecond); ctx.Err() == nil; i++ {
			if reference := fmt.Sprint("pay-", i); d.post(ctx, reference) {
				d.mu.Lock()
				d.paid = append(d.paid, reference)
				d.mu.Unlock()
			}
			<-tick
		}
	})
	return func() { cancel(); paying.Wait() }
}

func (d *drill) post(ctx context.Context, reference string) (acknowledged bool) {
	text := fmt.Sprintf(`Post ref %q debit "float" 1 CHF, credit "payee" 1 CHF`, reference)
	request, _ := http.NewRequestWithContext(ctx, "POST", "http://"+d.gateway+"/v1/commands",
		strings.NewReader(fmt.Sprintf(`{"text":%q}`, text)))
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	return strings.Contains(string(body), `"status":"applied"`)
}

// awaitPayments waits for so many more, and returns all that are acknowledged.
func (d *drill) awaitPayments(more int) []string {
	d.t.Helper()
	paid := func() []string {
		d.mu.Lock()
		defer d.mu.Unlock()
		return slices.Clone(d.paid)
	}
	want := len(paid()) + more
	testcluster.Await(d.t, "payments", func() bool { return len(paid()) >= want })
	return paid()
}

func (d *drill) wantPayments(party, dir string, paid []string) {
	d.t.Helper()
	out := d.run(party, "juno shell "+dir+" --format csv -c 'SELECT reference FROM journal'")
	for _, reference := range paid {
		if !strings.Contains(out, "\n"+reference+"\n") {
			d.t.Fatalf("%s/%s lacks %s of %d payments", party, dir, reference, len(paid))
		}
	}
}
