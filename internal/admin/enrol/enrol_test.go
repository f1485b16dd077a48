package enrol

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"juno"
	"juno/internal/keys/keyfile"
	"juno/internal/sys/vfs"
)

func testKey(seed byte) juno.PrivateKey { return juno.NewPrivateKey([juno.SeedBytes]byte{seed}) }

func request(seed byte, name string, role juno.Role, address string) *juno.KeyRequest {
	r := &juno.KeyRequest{Name: name, Role: role, Address: address}
	r.Sign(testKey(seed))
	return r
}

// founders are the smallest set of requests that makes a genesis. Nothing dials the address.
func founders() []*juno.KeyRequest {
	return []*juno.KeyRequest{
		request(1, "ann", juno.RoleNode, "127.0.0.1:7101"), request(2, "ann", juno.RoleAdmin, ""),
		request(3, "ann", juno.RoleOperator, ""),
	}
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("got %v, want an error with %q", err, text)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

const goldenRequest = `juno request 1
name ann
role node
address 127.0.0.1:7101
public cecc1507dc1ddd7295951c290888f095adb9044d1b73d696e6df065d683bd4fc
proof c34817b54b7d15dd42b61b063c1dfeb5035467911be163ccf0e29c7e41f2ade9
proof be53c7e8cf697fc5391544f9ab7af4aa272cfb2178afe267ac9df302d9d73b04
`

func TestRequestSurvivesMail(t *testing.T) {
	want := founders()[0]
	text := string(FormatRequest(want))
	if text != goldenRequest {
		t.Fatalf("the format has changed:\n%s", text)
	}
	wide := []byte{0xff, 0xfe}
	for _, u := range utf16.Encode([]rune(text)) {
		wide = append(wide, byte(u), byte(u>>8))
	}
	for name, saved := range map[string]string{
		"as written": text,
		"Windows":    "\ufeff" + strings.ReplaceAll(text, "\n", " \r\n"),
		"UTF-16":     string(wide),
		"reflowed":   strings.ReplaceAll(text, "\n", "\u00a0"),
		"quoted":     "\n> " + strings.ReplaceAll(text, "\n", "\n>\n> "),
	} {
		if got, err := ParseRequest([]byte(saved)); err != nil || *got != *want {
			t.Errorf("%s: %v, %v", name, got, err)
		}
	}
}

func TestAlteredRequest(t *testing.T) {
	node, admin := string(FormatRequest(founders()[0])), string(FormatRequest(founders()[1]))
	for _, text := range []string{
		strings.Replace(node, "name ann", "name ben", 1),
		strings.Replace(node, ":7101", ":7102", 1),
		strings.Replace(admin, "role admin", "role operator", 1),
		strings.Replace(admin, testKey(2).Public().String(), testKey(9).Public().String(), 1),
	} {
		if _, err := ParseRequest([]byte(text)); !errors.Is(err, juno.ErrBadSignature) {
			t.Errorf("%v for\n%s", err, text)
		}
	}
	for text, why := range map[string]string{
		"":                 "not a key request",
		node + admin:       "one request and nothing else",
		node[:len(node)-9]: "64 hexadecimal digits",
		string(FormatRequest(request(1, "../../keys/a", juno.RoleAdmin, ""))): "want 1 to 64 of",
		string(FormatRequest(request(1, "a", juno.RoleNode, "0.0.0.0:71"))):   "unusable address",
	} {
		_, err := ParseRequest([]byte(text))
		wantError(t, err, why)
	}
}

func TestRequestFileBoundary(t *testing.T) {
	path := filepath.Join(t.TempDir(), "key.pub")
	text := goldenRequest + strings.Repeat("\n", requestBytesMax-len(goldenRequest))
	must(t, WritePublic(path, []byte(text)))
	_, err := ReadRequest(path)
	must(t, err)
	must(t, WritePublic(path, []byte(text+"\n")))
	_, err = ReadRequest(path)
	wantError(t, err, "more than 16384 bytes")
}

func FuzzParseRequest(f *testing.F) {
	for _, r := range founders() {
		f.Add(FormatRequest(r))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := ParseRequest(b)
		if err != nil {
			return
		}
		if again, err := ParseRequest(FormatRequest(r)); err != nil || *again != *r {
			t.Errorf("%v is read again as %v, %v", r, again, err)
		}
	})
}

func TestBadFounders(t *testing.T) {
	forged := request(4, "ben", juno.RoleAdmin, "")
	forged.Name = "cem"
	for why, extra := range map[string]*juno.KeyRequest{
		"duplicate key":       request(2, "ben", juno.RoleClient, ""),
		"the admin ann":       request(4, "Ann", juno.RoleAdmin, ""),
		"the client ann":      request(4, "ann", juno.RoleClient, ""),
		"the node ann":        request(4, "ann", juno.RoleNode, "127.0.0.1:7102"),
		"it is that of node1": request(4, "ben", juno.RoleNode, "localhost:7101"),
		"proof of possession": forged,
	} {
		_, err := NewGenesis(append(founders(), extra), Terms{})
		wantError(t, err, why)
	}
	for i, why := range []string{"no node", "no administrator", "no operator"} {
		_, err := NewGenesis(slices.Delete(founders(), i, i+1), Terms{})
		wantError(t, err, why)
	}
}

// saveKey writes the files of juno key generate.
func saveKey(t *testing.T, seed byte, r *juno.KeyRequest) string {
	path := filepath.Join(t.TempDir(), "key")
	must(t, keyfile.Write(vfs.OS{}, path, testKey(seed)))
	must(t, WritePublic(path+RequestSuffix, FormatRequest(r)))
	return path
}

// Whoever makes the genesis can put a key into another place than its owner has asked for.
func TestJoinChecksThePlace(t *testing.T) {
	for seed, tamper := range map[byte]func(*juno.Genesis){
		1: func(g *juno.Genesis) { g.Config.Voters[0].Address = "127.0.0.1:7109" },
		2: func(g *juno.Genesis) { g.Config.Admins[0].Name = "eve" },
		3: func(g *juno.Genesis) { g.Clients[0].Role = juno.RoleClient },
	} {
		g, err := NewGenesis(founders(), Terms{})
		must(t, err)
		tamper(g)
		key, dir := saveKey(t, seed, founders()[seed-1]), filepath.Join(t.TempDir(), "own")
		_, err = (&Ledger{Genesis: g}).Join(dir, []string{key}, true)
		wantError(t, err, "but it was made for")
		if _, err := os.Stat(dir); err == nil {
			t.Errorf("key %d: the directory was made", seed)
		}
		_, err = os.Stat(key)
		must(t, err)
	}
}

// A join that was interrupted before it deleted the node's key is finished by the same call.
func TestJoinAgainKeepsTheLog(t *testing.T) {
	g, err := NewGenesis(founders(), Terms{})
	must(t, err)
	dir := filepath.Join(t.TempDir(), "node")
	mark := filepath.Join(dir, "log", "mark")
	for run := range 2 {
		key := saveKey(t, 1, founders()[0])
		joined, err := (&Ledger{Genesis: g}).Join(dir, []string{key}, false)
		must(t, err)
		if _, err := os.Stat(key); err == nil || !joined[0].Enrolled || joined[0].Node != 1 {
			t.Errorf("run %d: %+v, and the key file gives %v", run, joined, err)
		}
		if run == 0 {
			must(t, os.WriteFile(mark, []byte("votes"), 0o600))
		}
	}
	if b, _ := os.ReadFile(mark); !bytes.Equal(b, []byte("votes")) {
		t.Error("the log was begun again")
	}
}
