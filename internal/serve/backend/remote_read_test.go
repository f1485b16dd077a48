package backend

import (
	"testing"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testcluster/servers"
)

// A transaction reads at the entry of an earlier answer. That entry exists, even if the tracker has
// not heard of it and the voters cannot agree on the end of the log, as during an election.
func TestReadAtTheEntryOfAnAnswer(t *testing.T) {
	testcluster.Run(t, testReadAtTheEntryOfAnAnswer)
}

func testReadAtTheEntryOfAnAnswer(t *testing.T) {
	path := servers.Start(t, 1, datadir.Options{Clients: []string{"bank"}}).Paths[0]
	c, err := client.Connect(t.Context(), path, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	o, err := c.SubmitEach(t.Context(), []string{"CreateAccount a"}, juno.Single, nil)
	if err != nil || o[0].Err != nil {
		t.Fatal(o, err)
	}
	k := &Remote{Client: c, how: client.Quorum, tracker: newTracker(&quietCluster{})}
	defer k.tracker.stop()
	q := juno.Query{Text: "SELECT 1"}
	for range 2 {
		rows, err := k.Query(t.Context(), q)
		if err != nil {
			t.Fatalf("at entry %d: %v", q.At, err)
		}
		if q.At = rows.Head().Index; q.At < o[0].Index {
			t.Errorf("read at entry %d, after a write at %d", q.At, o[0].Index)
		}
		rows.Close()
	}
}

// The rows of a local read at an earlier entry name that entry from the start, as those of a quorum
// read do.
func TestHeadOfALocalReadAtAnEarlierEntry(t *testing.T) {
	testcluster.Run(t, testHeadOfALocalReadAtAnEarlierEntry)
}

func testHeadOfALocalReadAtAnEarlierEntry(t *testing.T) {
	path := servers.Start(t, 1, datadir.Options{Clients: []string{"bank"}}).Paths[0]
	c, err := client.Connect(t.Context(), path, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	texts := []string{"CreateAccount a", "CreateAccount b"}
	o, err := c.SubmitEach(t.Context(), texts, juno.Single, nil)
	if err != nil {
		t.Fatal(err)
	}
	k := &Remote{Client: c, tracker: newTracker(c)}
	defer k.tracker.wait.Wait()
	defer k.tracker.stop()
	k.tracker.reach(t.Context(), max(o[0].Index, o[1].Index))
	headOf := func(how client.Consistency, at juno.Index) juno.Head {
		rows, err := k.Reading(how).Query(t.Context(), juno.Query{Text: "SELECT 1", At: at})
		if err != nil {
			t.Fatal(err)
		}
		defer rows.Close()
		return rows.Head()
	}
	for _, at := range []juno.Index{o[0].Index, o[1].Index, 0} {
		if got, want := headOf(client.Local, at), headOf(client.Quorum, at); got != want {
			t.Errorf("at entry %d: the head is %v, want %v", at, got, want)
		}
	}
}
