//go:build integration

package explorer_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"juno/internal/serve/gateway"
)

// TestNginxBooks signs one browser in to two books of one gateway, below the prefix of a proxy.
func TestNginxBooks(t *testing.T) {
	b, root := openBrowser(t, chromedp.IgnoreCertErrors), t.TempDir()
	secrets := map[string]string{"north": proxiedToken, "south": "another-secret"}
	for name, secret := range secrets {
		ledger, path := serve(t, gateway.Options{}).ledger, filepath.Join(root, name)
		line := fmt.Appendf(nil, "ann %x submit\n", sha256.Sum256([]byte(secret)))
		for _, err := range []error{
			ledger.Close(), os.Rename(ledger.Directory().Path, path),
			os.WriteFile(filepath.Join(path, "tokens"), line, 0o600),
		} {
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	manual, _ := nginxOfManual(t)
	p := proxyOf(t, manual, "--books", root)
	const signedIn = `!!document.querySelector(".sign-out")`
	b.look(looks[2])
	for name, secret := range secrets {
		b.open(p.url + "/" + name + "/journal")
		b.enter("[name=token]", secret)
	}
	for name := range secrets {
		b.open(p.url + "/" + name)
		b.await(signedIn)
		b.enter("[name=q]", "11")
		b.await(fmt.Sprintf(`location.pathname === "/ledger/%s/entries/11"`, name))
		links := strings.Replace(strayLinks, "(?!ledger)", name+`\/`, 1)
		for _, s := range sights {
			stray := eval[[]string](b, fmt.Sprintf(links, p.url+"/"+name+s.path))
			if len(stray) > 0 {
				t.Errorf("%s has links to %q", s.path, stray)
			}
		}
	}
	b.open(p.url + "/south/")
	b.enter(".sign-out button", "")
	b.await(`!!document.querySelector("[name=token]")`)
	b.open(p.url + "/north/")
	b.await(signedIn)

	p.url += "/north"
	p.followWithLibraries()
}
