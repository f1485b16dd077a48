package demo

import (
	"fmt"
	"os"
	"os/exec"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/sys/ports"
)

// member is a node of the demo and its process, juno server.
type member struct {
	*launch.Process // nil before the first start
	id              juno.NodeID
	path            string
	// killed says that the demo has killed it on purpose and not started it again.
	killed bool
}

// start starts the process of a node, for the first time or again.
func (d *member) start() error {
	program, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}
	cmd := exec.Command(program, "server", d.path)
	cmd.SysProcAttr, cmd.Env = ownGroup(), ports.Share(clusterNodes)
	if d.Process, err = launch.Start(cmd, d.path+".log"); err != nil {
		return fmt.Errorf("start %s: %w", d.id, err)
	}
	return nil
}
