package compat

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// takeover is a cluster of ddd072e, whose founder has kept a copy of everything.
type takeover struct {
	*cluster
	now     program
	founder *cluster
	keys    string // where the owners generate their keys
}

// generate makes a key, and returns its file.
func (o *takeover) generate(t *testing.T, name, role string, flags ...string) string {
	file := filepath.Join(o.keys, name+"."+role)
	o.now.run(t, append([]string{"key", "generate", file, "--name", name, "--role", role},
		flags...)...)
	return file
}

// replaceKeys follows docs/operate/CONSORTIUM.md.
func (o *takeover) replaceKeys(t *testing.T) {
	now := o.now
	key := o.generate(t, "admin", "admin")
	now.run(t, "join", o.dir, "--key", key, "--replace")
	now.run(t, "admin", "rotate", o.dir, "--member", key+".pub")
	for _, n := range fixtureNodes {
		now.run(t, "node", "move", o.dir, fmt.Sprint(n), "--address", o.addresses[n])
		key := o.generate(t, fmt.Sprint("owner", n), "node", "--address", o.addresses[n])
		now.run(t, "join", o.node(n), "--key", key, "--replace")
		now.run(t, "node", "rotate", o.node(n), "--connect", o.dir, "--member", key+".pub")
		check(t, testcluster.Poll(t.Context(), func() error {
			if _, err := os.Stat(filepath.Join(o.node(n), "keys", "node-next.key")); err == nil {
				return fmt.Errorf("node%d has not adopted its key", n)
			}
			return nil
		}))
		o.status(t, now)
	}
	for name, role := range map[string]string{
		"bank": "operator", "alice": "client", "bob": "client", "carol": "client",
	} {
		now.run(t, "join", o.dir, "--key", o.generate(t, name, role), "--replace")
		now.run(t, "key", "rotate", o.dir, "--as", name)
	}
}

// founderKeys returns the public keys of all key files in the founder's copy.
func (o *takeover) founderKeys(t *testing.T) (keys []string) {
	for _, pattern := range []string{"keys/*.*", "node*/keys/*.*"} {
		files, err := filepath.Glob(filepath.Join(o.founder.dir, pattern))
		check(t, err)
		for _, file := range files {
			text, err := os.ReadFile(file)
			check(t, err)
			if m := regexp.MustCompile(`public (\w+)`).FindSubmatch(text); m != nil {
				keys = append(keys, string(m[1]))
			}
		}
	}
	return keys
}

// tryEverything has the founder attempt each kind of change. Most attempts wait for the nodes, so
// they run at the same time, each in a copy of its own.
func (o *takeover) tryEverything(t *testing.T, signedEarlier string) {
	own := o.generate(t, "founder", "admin")
	const notAdmin, notAdmitted = "no administrator's key", "not admitted"
	for line, why := range map[string]string{
		"freeze DIR":                             notAdmin,
		"freeze DIR --with " + signedEarlier:     "no administrator's in epoch",
		"resume DIR":                             notAdmin,
		"upgrade --connect DIR":                  notAdmin,
		"node remove DIR 5":                      notAdmin,
		"node rotate DIR/node1 --connect DIR":    notAdmin,
		"admin add DIR --member " + own + ".pub": notAdmin,
		"shell DIR --as bank -c EnableContracts": notAdmitted,
		"key new DIR mallory --as bank":          notAdmitted,
		"key rotate DIR --as alice":              notAdmitted,
	} {
		t.Run(line[:strings.Index(line, " DIR")], func(t *testing.T) {
			t.Parallel()
			dir := filepath.Join(t.TempDir(), "copy")
			// os.CopyFS refuses the sockets of the running nodes.
			check(t, exec.Command("cp", "-R", o.founder.dir, dir).Run())
			o.now.refuses(t, why, strings.Fields(strings.ReplaceAll(line, "DIR", dir))...)
		})
	}
}

func TestTakeOverFromFounder(t *testing.T) {
	testenv.Long(t)
	now := current(t)
	o := &takeover{cluster: release("ddd072e").cluster(t), now: now, keys: t.TempDir()}
	o.founder = clusterIn(t, t.TempDir())
	check(t, os.CopyFS(o.founder.dir, os.DirFS(o.dir)))
	halt := filepath.Join(o.keys, "halt")
	now.run(t, "freeze", o.founder.dir, "--sign-only", halt)
	o.start(t, now, fixtureNodes...)
	o.status(t, now)
	o.replaceKeys(t)

	valid := fmt.Sprint(now.shell(t, o.as("bank"),
		"SELECT public_key FROM keys WHERE valid_to_index IS NULL"))
	seen := o.founderKeys(t)
	if len(seen) != 9 || strings.Count(valid, "public_key") != 9 {
		t.Fatalf("want 9 keys of each; the founder has %v, and valid are %s", seen, valid)
	}
	for _, key := range seen {
		if strings.Contains(valid, key) {
			t.Errorf("the founder's key %s is still valid", key)
		}
	}

	// The proofs of the memberships are public, so the founder can find the nodes.
	epochs, err := os.ReadFile(filepath.Join(o.dir, "epochs"))
	check(t, err)
	check(t, os.WriteFile(filepath.Join(o.founder.dir, "epochs"), epochs, 0o600))
	const changes = "SELECT count(*) AS n FROM log WHERE kind <> 'noop'"
	before := fmt.Sprint(now.shell(t, o.as("bank"), changes))
	for _, n := range fixtureNodes { // the copies dial the real nodes
		o.founder.addresses[n] = testcluster.Address(t, 1)
		o.founder.start(t, now, n)
	}
	t.Run("founder", func(t *testing.T) { o.tryEverything(t, halt) })
	submitAsFounder(t, o, halt)
	if after := fmt.Sprint(now.shell(t, o.as("bank"), changes)); after != before {
		t.Errorf("the log has %s entries, and had %s", after, before)
	}
	now.shell(t, o.as("alice"), "CreateAccount after")
	o.status(t, now)
}

// submitAsFounder bypasses the checks of the command line: the nodes themselves must refuse what
// the founder's key approves, even over the connection of a valid client.
func submitAsFounder(t *testing.T, o *takeover, haltFile string) {
	dir, err := datadir.Open(o.founder.dir)
	check(t, err)
	key, err := dir.AdminKey("admin")
	check(t, err)
	c, err := client.Connect(t.Context(), o.dir, client.Options{Name: "bob"})
	check(t, err)
	defer c.Close()
	check(t, c.Await(t.Context()))
	halt, err := os.ReadFile(haltFile)
	check(t, err)
	change, err := c.Members().Draft(juno.RemoveMember(5))
	check(t, err)
	change.Approve(key, c.Cluster())
	for kind, payload := range map[juno.Kind][]byte{
		juno.KindMode: halt, juno.KindConfig: change.Payload(),
	} {
		err := c.Admin(t.Context(), kind, payload)
		if err == nil || !strings.Contains(err.Error(), "not approved") {
			t.Errorf("statement of kind %d: got %v, want it not approved", kind, err)
		}
	}
	// The grace of a replaced key must pass first.
	check(t, testcluster.Poll(t.Context(), func() error {
		old, err := client.Connect(t.Context(), o.founder.dir, client.Options{Key: &key})
		check(t, err)
		defer old.Close()
		if err := old.Await(t.Context()); !errors.Is(err, client.ErrNotAdmitted) {
			return errors.Join(errors.New("the founder's key is not refused"), err)
		}
		return nil
	}))
}
