package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	"juno/engines/cometbft"
	"juno/internal/cli"
	"juno/internal/node"
	"juno/internal/test/metamorphic"
	"juno/internal/test/testenv"
)

func TestWholeProduct(t *testing.T) { metamorphic.Check(t, testenv.Juno(t), productEngine(t), 2) }

func TestHalts(t *testing.T) {
	engine, w := productEngine(t), &town{t: t}
	initialize := engine.Init
	engine.Init = func(path string, apart int) error {
		dir, err := datadir.Open(path)
		w.check(err, initialize(path, apart))
		w.dir = path
		for i := range validators {
			w.wire(i, dir.Genesis.Config.Voters[0].Address)
		}
		return nil
	}
	engine.CutOff = func(id juno.NodeID, cut bool) { w.set(int(id)-1, cut) }
	metamorphic.CheckHalts(t, testenv.Juno(t), engine)
}

func productEngine(t *testing.T) *metamorphic.Engine {
	call := func(args ...string) error {
		var out bytes.Buffer
		if code := program().Run(t.Context(), cli.Console{Out: &out, Err: &out}, args); code != 0 {
			return fmt.Errorf("juno-comet %q: exit code %d: %s", args, code, &out)
		}
		return nil
	}
	return &metamorphic.Engine{
		Init: func(dir string, apart int) error {
			return call("init", dir, "--apart", fmt.Sprint(apart))
		},
		Join: func(member, listen string) error {
			return call("join", member, "--listen", listen)
		},
		Open: func(member string, g *juno.Genesis) node.Engine {
			return cometbft.Engine(filepath.Join(member, cometbft.HomeName), g, nil)
		},
		Command: func(node, listen string) *exec.Cmd {
			cmd := exec.Command(os.Args[0], "start", node, "--listen", listen)
			cmd.Env = append(os.Environ(), asProgram+"=1")
			return cmd
		},
	}
}
