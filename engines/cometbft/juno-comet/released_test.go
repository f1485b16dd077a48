package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/engines/cometbft"
	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
)

// Each chain was stored by a release, with make.sh beside it. Its sink has received 30, a
// hold of 7 is open, and node 4 was killed before the last payments.
const (
	releasedChains    = "../../../internal/test/compat/testdata/*/comet.tar.gz"
	releasedFirstPort = 24601
)

func TestReleasedChains(t *testing.T) {
	chains, _ := filepath.Glob(releasedChains)
	if len(chains) == 0 {
		t.Fatalf("no file matches %s", releasedChains)
	}
	for _, chain := range chains {
		t.Run(filepath.Base(filepath.Dir(chain)), func(t *testing.T) {
			top := t.TempDir()
			w := &town{t: t, dir: filepath.Join(top, "comet"), sink: "shop", currency: "USD"}
			w.check(exec.Command("tar", "xzf", chain, "--no-same-owner", "-C", top).Run())
			// The chains up to 0.8.0 have other names.
			if _, err := os.Stat(w.dir); err != nil {
				w = &town{t: t, dir: filepath.Join(top, "books")}
			}
			w.moveReleased(testcluster.Address(t, 2*validators))
			w.StartAll()
			w.client = w.connect("bank")
			w.call(t.Context(), w.client, 1, `Capture "held"`)
			w.acked[0] = 30 + 7
			w.compare()
		})
	}
}

// moveReleased gives the nodes of a stored chain the free ports from first on.
func (w *town) moveReleased(first string) {
	var moves, listen, members []string
	for i := range 2 * validators {
		address, err := cometbft.NextPort(first, i)
		w.check(err)
		_, port, _ := strings.Cut(address, ":")
		listen = append(listen, address)
		moves = append(moves, fmt.Sprint("127.0.0.1:", releasedFirstPort+i), address,
			fmt.Sprint(`"port": `, releasedFirstPort+i), `"port": `+port)
		members = append(members, fmt.Sprintf("node%d=%s", i+1, address))
	}
	addresses := "addresses = " + strings.Join(members[:validators], ", ") + "\n"
	w.check(os.WriteFile(filepath.Join(w.dir, "juno.conf"), []byte(addresses), 0o600))
	edit := func(path, more string) {
		text, err := os.ReadFile(path)
		w.check(err)
		moved := strings.NewReplacer(moves...).Replace(string(text))
		w.check(os.WriteFile(path, []byte(moved+more), 0o600))
	}
	w.Processes = servers.NewProcesses(w.t, w.dir, nil, func(id juno.NodeID, dir string) *exec.Cmd {
		c := exec.Command(os.Args[0], "start", dir, "--listen", listen[id-1])
		c.Env = append(ports.Share(validators), asProgram+"="+asValidator)
		return c
	})
	w.t.Cleanup(func() { servers.KillAll(w.Processes) })
	for i := range validators {
		w.Add(w.path(i))
		edit(filepath.Join(w.path(i), "juno.conf"), addresses)
		config := filepath.Join(w.path(i), cometbft.HomeName, "config")
		edit(filepath.Join(config, "config.toml"), "")
		edit(filepath.Join(config, "addrbook.json"), "")
	}
}
