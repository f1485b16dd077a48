package bookarchive

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"juno"
)

var testKey = MasterKey("0123456789abcdef0123456789abcdef")

// The expected values come from Python's hmac and Node's crypto, by the rules of
// docs/internals/FORMATS.md.
func TestGoldenDerivation(t *testing.T) {
	nonce := [32]byte{0: 1, 16: 2, 31: 3}
	for got, want := range map[string]string{
		fmt.Sprintf("%x", testKey.nodeSeed(nonce)): "126e94d26eafe9cb238d68f3daf192c3" +
			"b5d6b2389307a0ec4e3543a4f89bfdb0",
		fmt.Sprintf("%x", testKey.clientSeed(nonce, "app")): "afd54214d86eb2fb08098edda1a1b713" +
			"ef2e18085a9f886b58da3def98165b04",
		testKey.checkValue(): "a011c8c7b2b212024b001dba68e50b60db0e366f45bd8d8f971af72ea90abd37",
	} {
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	want := &Record{Name: "acme", Tokens: []byte("t"), Settings: []byte("s")}
	if got := testKey.decrypt(goldenRecord(), juno.ClusterID{1}, 3); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func goldenRecord() []byte {
	b, _ := base64.StdEncoding.DecodeString("AQcHBwcHBwcHBwcHB9GsIpwRyqOrNRNPdw+oxJNriaa9qPM6Xycn" +
		"h7yp/bHniu9vFTOOz2nDkfGSXO8jOHRvthGqekGiX7oXHVH/wrxgzIfzWpGWVtNE3/tLmM8l")
	return b
}

// A record is accepted only unchanged, and only for its own ledger and number.
func FuzzRecord(f *testing.F) {
	f.Add(goldenRecord(), byte(1), uint64(4))
	f.Add(goldenRecord(), byte(2), uint64(3))
	f.Add(goldenRecord()[:40], byte(1), uint64(3))
	f.Fuzz(func(t *testing.T, encrypted []byte, ledger byte, number uint64) {
		got := testKey.decrypt(encrypted, juno.ClusterID{ledger}, number) != nil
		if want := string(encrypted) == string(goldenRecord()) && ledger == 1 &&
			number == 3; got != want {
			t.Errorf("accepted: %v, want %v", got, want)
		}
	})
}

func TestMasterKeyBoundaries(t *testing.T) {
	for length, valid := range map[int]bool{
		masterKeyBytesMin - 1: false, masterKeyBytesMin: true,
		masterKeyBytesMax: true, masterKeyBytesMax + 1: false,
	} {
		path := filepath.Join(t.TempDir(), "key")
		must(t, os.WriteFile(path, []byte(" "+strings.Repeat("k", length)+"\r\n"), 0o600))
		if key, err := ReadKey(path); (err == nil) != valid || valid && len(key) != length {
			t.Errorf("%d bytes: got %d, %v", length, len(key), err)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
