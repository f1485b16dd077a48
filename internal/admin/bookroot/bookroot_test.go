package bookroot

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
)

func create(t *testing.T, path string) *juno.Genesis {
	t.Helper()
	dir, err := datadir.Create(path, datadir.Options{Clients: []string{"app"}})
	must(t, err)
	return dir.Genesis
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestBinding(t *testing.T) {
	own, other := create(t, t.TempDir()), create(t, t.TempDir())
	right, wrong := BindingLine(own.ID()), BindingLine(other.ID())
	wide := "\xff\xfe" + strings.Join(strings.Split(wrong, ""), "\x00") + "\x00"
	for text, fits := range map[string]bool{
		"":                                   true,
		"# ledger " + other.ID().String():    true,
		right:                                true,
		strings.ToUpper(right):               true,
		" " + right[:len(right)-1] + " \r\n": true,
		wrong:                                false,
		"# staff\r" + wrong:                  false,
		right + "\ufeff" + wrong:             false,
		right[:len(right)-2]:                 false,
		wide:                                 false,
	} {
		if err := ReadBinding([]byte(text)).Check(own, "tokens"); (err == nil) != fits {
			t.Errorf("%q: got %v, want it to fit: %t", text, err, fits)
		}
	}
	for text, want := range map[string]string{"": right, "# a": "# a\n" + right, wrong: wrong} {
		if got := string(Bind([]byte(text), own.ID())); got != want {
			t.Errorf("Bind(%q) = %q, want %q", text, got, want)
		}
	}
}

// TestBindingFollowsARecovery checks that a successor keeps its tenant, and a sandbox does not.
func TestBindingFollowsARecovery(t *testing.T) {
	original := create(t, t.TempDir())
	for _, sandbox := range []bool{false, true} {
		later := *original
		later.Recoveries = []juno.Recovery{{Change: juno.ConfigChange{
			Predecessor: original.ID(), Sandbox: sandbox,
		}}}
		err := Binding{original.ID().String()}.Check(&later, "tokens")
		if (err != nil) != sandbox {
			t.Errorf("sandbox %t: %v", sandbox, err)
		}
	}
}

func TestListFindsCopiesAndMissingBooks(t *testing.T) {
	root := t.TempDir()
	path := func(name string) string { return filepath.Join(root, name) }
	for _, name := range []string{"gone", "served", "twin"} {
		id := create(t, path(name)).ID()
		if name != "twin" {
			must(t, storeName(root, id, name))
		}
	}
	must(t, os.RemoveAll(path("gone")))
	must(t, os.Mkdir(path("notes"), 0o700))
	must(t, os.CopyFS(path("served-damaged"), os.DirFS(path("served"))))
	for _, name := range []string{"served", "twin"} {
		must(t, os.WriteFile(path(name+"/tokens"), nil, 0o600))
		must(t, os.CopyFS(path(name+".old"), os.DirFS(path(name))))
	}
	var got []string
	books, err := List(root, func(text string) { got = append(got, "warning") })
	must(t, err)
	for _, b := range books {
		got = append(got, fmt.Sprintf("%s:%t", b.Name, b.Problem == nil))
	}
	want := "warning gone:false served:true served.old:false twin:false twin.old:false"
	if got := strings.Join(got, " "); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
