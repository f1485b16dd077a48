package peer

import (
	"os"
	"os/exec"
	"syscall"
	"testing"
	"testing/fstest"

	"juno/internal/test/testenv"
)

func TestCheckNamespace(t *testing.T) {
	const all, hidden = "         0          0 4294967295\n", "hidden"
	for _, c := range []struct {
		name, users, overflow string
		own                   int
		fails                 bool
	}{
		{"nobody, without a namespace", all, "65534\n", 65534, false},
		{
			"nobody, with all users in two ranges", "0 5 4294967290\n4294967290 0 5\n", "65534\n",
			65534, false,
		},
		{"root of a container", "0 100000 65536\n", "65534\n", 0, false},
		{"a user of a container", "0 100000 65536\n", "65534\n", 65532, false},
		{"nobody of a container", "0 100000 65536\n", "65534\n", 65534, true},
		{"a namespace without a map", "", "65534\n", 65534, true},
		{"another overflow user", "1000 1000 1\n", "1000\n", 1000, true},
		{"nobody, with another overflow user", "65534 1000 1\n", "1000\n", 65534, false},
		{"strangers count as root", "1000 1000 1\n", "0\n", 1000, true},
		{"nobody, without /proc/sys", "65534 1000 1\n", hidden, 65534, true},
		{"nobody, without /proc", hidden, hidden, 65534, true},
		{"a user, without /proc", hidden, hidden, 1000, false},
	} {
		proc := make(fstest.MapFS)
		files := map[string]string{"self/uid_map": c.users, "sys/kernel/overflowuid": c.overflow}
		for name, text := range files {
			if text != hidden {
				proc[name] = &fstest.MapFile{Data: []byte(text)}
			}
		}
		if err := checkNamespace(proc, c.own); (err != nil) != c.fails {
			t.Errorf("%s: got %v, want a failure: %t", c.name, err, c.fails)
		}
	}
}

// The test runs itself again in real user namespaces, which have an id for only one user.
func TestCheckInANamespace(t *testing.T) {
	const variable = "TEST_PEER_IN_NAMESPACE"
	if os.Getenv(variable) != "" {
		if err := Check(); (err != nil) != (os.Geteuid() == defaultOverflowUser) {
			t.Fatalf("as user %d: %v", os.Geteuid(), err)
		}
		return
	}
	for _, user := range []int{0, 1000, defaultOverflowUser} {
		cmd := exec.Command(os.Args[0], "-test.run=^TestCheckInANamespace$")
		cmd.Env = append(os.Environ(), variable+"=1")
		cmd.SysProcAttr = &syscall.SysProcAttr{
			Cloneflags:  syscall.CLONE_NEWUSER,
			UidMappings: []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Geteuid(), Size: 1}},
		}
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState == nil {
			testenv.Privileged(t, "create a user namespace", err)
		}
		if err != nil {
			t.Errorf("%v\n%s", err, out)
		}
	}
}
