package serve

import (
	"fmt"
	"testing"

	"juno/internal/test/testcluster"
)

// TestOrderedReadsAtANode makes ordered reads at both ports of one node of four.
func TestOrderedReadsAtANode(t *testing.T) { testcluster.Run(t, testOrderedReadsAtANode) }

func testOrderedReadsAtANode(t *testing.T) {
	const (
		markers = "SELECT count(*) || ' markers' FROM commands " +
			"WHERE body LIKE 'ObserveAccount query-%' AND client = 'bank'"
		post  = `POST /v1/query?read=ordered {"sql":"%s"}`
		names = "SELECT string_agg(name, ',' ORDER BY name) FROM accounts"
	)
	w := newPrivate(t, 4, hiddenA)
	s := w.served("bank", false)
	// Each read sees its own marker.
	s.want(s.fetch("all", fmt.Sprintf(post, markers)), "200\n", `"1 markers"`)
	conn := s.session("all")
	s.want(s.exec(conn, "SET juno.read = ordered"), "SET")
	s.want(s.exec(conn, markers), "2 markers")
	s.want(s.exec(conn, "SELECT count(*) || ' nodes' FROM nodes"), "4 nodes")
	s.want(s.exec(conn, "SELECT count(*) FROM accounts WHERE now() > '2000-01-01'"), "SELECT 1")

	// A limited token gets only its own rows.
	s.want(s.fetch("boss", fmt.Sprintf(post, names)), "200\n", `"Café Nord,shop,shop:till"`)

	// These requests add no marker.
	before := s.exec(s.session("all"), markers)
	s.want(before, "5 markers")
	s.want(s.fetch("reader", fmt.Sprintf(post, names)), "403\n")
	s.want(s.fetch("ops", fmt.Sprintf(post, names)), "403\n")
	s.want(s.fetch("all", "GET /v1/accounts?read=ordered"), "405\n")
	s.want(s.exec(conn, "SET juno.as_of = 3; SELECT 1"), "SELECT 1")
	s.want(s.exec(s.session("all"), markers), before)

	unsigned := w.served("", false)
	s.want(unsigned.fetch("all", fmt.Sprintf(post, names)), "400\n", "--sign-as")
	s.want(unsigned.exec(unsigned.session("all"), "SET juno.read = ordered"), "0A000", "--sign-as")
}
