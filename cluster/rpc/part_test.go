package rpc

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
)

// sendParts sends the bytes [from, to) of a request under a number, and returns the answers.
func (k *talk) sendParts(number uint64, request []byte, from, to int) (answers []Response) {
	for ; from < to; from += PartBytes {
		p := &Part{len(request), from, request[from:min(len(request), from+PartBytes)]}
		k.server.Serve(k.client, AppendRequest(nil, Header{k.id, number, 0}, p), k.reply)
		<-time.After(PartBytes * time.Second / keyPartRate)
		answers = append(answers, k.take()...)
	}
	return answers
}

// wantFirstPart begins a request of a length, and wants it taken if the code is 0.
func (k *talk) wantFirstPart(number uint64, length int, want Code) {
	k.t.Helper()
	p := &Part{length, 0, make([]byte, min(length, PartBytes))}
	k.server.Serve(k.client, AppendRequest(nil, Header{k.id, number, 0}, p), k.reply)
	<-time.After(time.Second / 10)
	if got := failures(k.take()); want == 0 && got != nil ||
		want != 0 && !slices.Equal(got, []Code{want}) {
		k.t.Errorf("a request of %d bytes: codes %d, want %d", length, got, want)
	}
}

func failures(all []Response) (codes []Code) {
	for _, r := range all {
		if e, failed := r.(*Error); failed {
			codes = append(codes, e.Code)
		}
	}
	return codes
}

// longSubmit returns the frame of an atomic batch that exceeds a frame and the limits of a session.
func longSubmit(session uint64) ([]byte, [][]byte) {
	text := juno.Command{Text: strings.Repeat("x", 256)}
	head, payloads := juno.SignAtomicBatch(testKey(9), testCluster, 1,
		slices.Repeat([]juno.Command{text}, sessionCommandsMax+1))
	s := &Submit{[]Submission{{juno.EntryBatchHead, head.Payload(), payloads}}}
	return AppendRequest(nil, Header{Session: session, Number: 1}, s), payloads
}

func TestPartsMakeARequest(t *testing.T) {
	serve(t, func(t *testing.T, s *Server, l *ledger) {
		k := newTalk(t, s, 9, 1)
		request, payloads := longSubmit(1)
		in := k.sendParts(2, request, 0, len(request))
		if len(in) != (len(request)-1)/PartBytes+1 || failures(in) != nil {
			t.Fatalf("%d answers, with the codes %d", len(in), failures(in))
		}
		if len(l.items) != 1 || !slices.EqualFunc(l.items[0].Commands, payloads, bytes.Equal) {
			t.Fatalf("the ledger has %d submissions, want the one that was sent", len(l.items))
		}
		k.send(testSubmit(), 0)
		k.sendParts(4, request, 0, len(request))
		if len(l.items) != 3 {
			t.Errorf("the ledger has %d submissions, want two short ones more", len(l.items))
		}
		l.done[0](nil, nil)
		k.sendParts(5, request, 0, len(request))
		if len(l.items) != 4 || s.parts.bytes != 0 {
			t.Errorf("%d submissions, %d bytes held; want 4, 0", len(l.items), s.parts.bytes)
		}
	})
}

func TestBadPartsAreRefused(t *testing.T) {
	serve(t, func(t *testing.T, s *Server, l *ledger) {
		k := newTalk(t, s, 9, 1)
		request, _ := longSubmit(1)
		k.sendParts(2, request, 0, PartBytes)
		in := k.sendParts(2, request, 2*PartBytes, 3*PartBytes)
		foreign, _ := longSubmit(2)
		nested := AppendRequest(nil, Header{1, 9, 0}, &Part{1, 0, []byte{1}})
		for _, bad := range [][]byte{foreign, nested, request[:PartBytes+1]} {
			in = append(in, k.sendParts(3, bad, 0, len(bad))...)
		}
		want := []Code{CodeMissing, CodeMalformed, CodeMalformed, CodeMalformed}
		if got := failures(in); !slices.Equal(got, want) || len(l.items)+s.parts.bytes > 0 {
			t.Errorf("codes %d, %d submissions, %d bytes held; want %d and nothing", got,
				len(l.items), s.parts.bytes, want)
		}
	})
}

func TestPartBoundaries(t *testing.T) {
	const longest = 24 << 20
	serve(t, func(t *testing.T, s *Server, _ *ledger) {
		k := newTalk(t, s, 9, 1)
		k.wantFirstPart(1, longest+1, CodeMalformed)
		k.wantFirstPart(2, longest, 0)
		k.wantFirstPart(3, longest, 0)
		newTalk(t, s, 9, 2).wantFirstPart(1, 1, CodeBusy)
		k.send(&Cancel{Of: 3}, 0)
		for key := range byte(7) {
			newTalk(t, s, 20+key, 1).wantFirstPart(1, longest, 0)
		}
		k.wantFirstPart(4, 1, CodeBusy)
		<-time.After(2 * SessionLease)
		k.wantFirstPart(5, longest, 0)
	})
}
