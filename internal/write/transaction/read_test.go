package transaction

import (
	"strings"
	"testing"

	"juno"
)

func TestRecordedBytesLimit(t *testing.T) {
	var reads readSet
	reads.add(&recorded{query: juno.Query{Text: strings.Repeat(" ", readBytesMax), At: 7}})
	if reads.dropped || len(reads.queries) != 1 {
		t.Errorf("at the limit: dropped %t, %d queries", reads.dropped, len(reads.queries))
	}
	reads.add(&recorded{query: juno.Query{Text: " ", At: 9}})
	if !reads.dropped || len(reads.queries) != 0 || reads.oldest != 7 {
		t.Errorf("beyond it: dropped %t, %d queries, since %d", reads.dropped, len(reads.queries),
			reads.oldest)
	}
}
