package serve

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"juno/internal/test/testenv"
)

func TestTenantSeesNothingOfTheHost(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "north", "south")
	const limit = "size_bytes_max = 900000000\n"
	h.must(os.WriteFile(h.path("south", "juno.conf"), []byte(limit), 0o600))
	vault := filepath.Join(t.TempDir(), "vault")
	h.run([]string{
		testenv.Juno(t), "gateway", "--books", h.root, "--tokens", h.path(".operators"),
		"--archive", vault,
	})
	h.awaitHead("200", "north", "north")
	h.awaitHead("200", "south", "south")
	h.furnish("north")
	for _, path := range []string{"/v1/status", "/metrics", "/readyz", "/", "/nodes"} {
		h.want(h.ask("north", "GET /north"+path), "200", "!"+vault, "!"+h.root, "!Free disk space",
			"!juno_buffered_limit_bytes")
	}
	const free = `juno_disk_free_bytes{book="north"} `
	h.want(h.ask("north", "GET /north/v1/status"), "200", `"disk_free_bytes":-1,`, `"primary":true`)
	h.want(h.ask("north", "GET /north/metrics"), "200", free+"-1\n")
	h.want(h.ask("operator", "GET /metrics"), "200", free, "!"+free+"-1\n",
		`juno_archive_configured{book="north"} 1`, "juno_buffered_limit_bytes")
	status := h.ask("south", "GET /south/v1/status")
	if !regexp.MustCompile(`"disk_free_bytes":8\d{8},`).MatchString(status) {
		t.Errorf("south is not shown the rest of its own limit: %s", status)
	}
}
