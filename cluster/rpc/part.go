package rpc

import (
	"sync"
	"time"

	"juno"
)

// Part carries a piece of a request that is too long for one frame. All parts of a request have the
// same header number, which differs from the number of the request inside them, and are sent in
// order. The node answers each part with Done, or with an Error that abandons the whole request.
// After the last part it handles the request as if it had arrived in one frame. Cancel discards the
// parts.
//
// A client sends the first part alone, and after that has at most PartsAhead parts unanswered.
//
// Body: length of the whole request (uvarint), offset in it (uvarint), data (bytes): PartBytes of
// them, or the rest.
type Part struct {
	Length, Offset int
	Data           []byte
}

func (*Part) requestKind() RequestKind { return KindPart }

func (p *Part) appendTo(b []byte) []byte {
	b = juno.AppendUvarint(juno.AppendUvarint(b, uint64(p.Length)), uint64(p.Offset))
	return juno.AppendBytes(b, p.Data)
}

func decodePart(d *juno.Decoder) *Part {
	p := &Part{Length: d.Count(RequestBytesMax), Offset: d.Count(RequestBytesMax)}
	p.Data = d.Bytes(PartBytes)
	if d.Err() == nil && (len(p.Data) == 0 || len(p.Data) != min(PartBytes, p.Length-p.Offset)) {
		d.Fail("part of %d bytes at %d of %d", len(p.Data), p.Offset, p.Length)
	}
	return p
}

// assembler joins parts into requests. It reserves the whole length of a request at the first part
// and keeps it until the request is answered or, for a Submit, handed to the node. So two
// incomplete requests can never deadlock by waiting for each other's memory.
type assembler struct {
	mu    sync.Mutex
	open  map[assemblyName]*assembly   // the incomplete requests
	keys  map[juno.PublicKey]*keyParts // only keys that have reserved memory
	bytes int                          // the bytes reserved by all keys
}

// assemblyName identifies a request in parts by its session and the header number of its parts.
type assemblyName struct {
	session sessionName
	number  uint64
}

// assembly is an incomplete request.
type assembly struct {
	frame []byte    // the bytes so far; the capacity is the length of the whole request
	heard time.Time // when the newest part arrived
}

// keyParts is the state that all requests in parts of one key share.
type keyParts struct {
	bytes int       // the bytes that the key has reserved
	due   time.Time // when its newest part is acknowledged; see keyPartRate
}

// errPartOrder answers a part that does not continue its request, as after a lost connection.
var errPartOrder = &Error{Code: CodeMissing, Text: "the part before it is missing", Offset: -1}

// add adds a part to its request. It returns how long the acknowledgement of the part must be
// delayed. After the last part it also returns the whole request, whose memory the caller must free
// with release.
func (a *assembler) add(name assemblyName, p *Part) (whole []byte, wait time.Duration, no *Error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	client, now := name.session.client, time.Now()
	if a.open[name] == nil && p.Offset == 0 {
		if !a.reserve(client, p.Length) {
			return nil, 0, newError(CodeBusy)
		}
		a.open[name] = &assembly{frame: make([]byte, 0, p.Length)}
	}
	x := a.open[name]
	if x == nil || p.Offset != len(x.frame) || p.Length != cap(x.frame) {
		a.drop(name)
		return nil, 0, errPartOrder
	}
	x.frame, x.heard = append(x.frame, p.Data...), now
	// Delay the acknowledgement until all parts of the key so far would have arrived at
	// keyPartRate.
	k := a.keys[client]
	wait = max(0, k.due.Sub(now)) + time.Duration(len(p.Data))*time.Second/keyPartRate
	k.due = now.Add(wait)
	if len(x.frame) < p.Length {
		return nil, wait, nil
	}
	delete(a.open, name)
	return x.frame, wait, nil
}

// reserve reserves memory for a key, and reports whether the limits allow that. The caller holds
// mu.
func (a *assembler) reserve(client juno.PublicKey, bytes int) bool {
	k := a.keys[client]
	if k == nil {
		k = &keyParts{}
	}
	if a.bytes+bytes > partsBytesMax || k.bytes+bytes > keyPartsBytesMax {
		return false
	}
	a.bytes, k.bytes, a.keys[client] = a.bytes+bytes, k.bytes+bytes, k
	return true
}

// free undoes reserve. The caller holds mu.
func (a *assembler) free(client juno.PublicKey, bytes int) {
	k := a.keys[client]
	a.bytes, k.bytes = a.bytes-bytes, k.bytes-bytes
	if k.bytes == 0 {
		delete(a.keys, client)
	}
}

// drop discards an incomplete request, if there is one. The caller holds mu.
func (a *assembler) drop(name assemblyName) {
	if x := a.open[name]; x != nil {
		delete(a.open, name)
		a.free(name.session.client, cap(x.frame))
	}
}

// release frees the memory of a complete request, once the server no longer needs it.
func (a *assembler) release(client juno.PublicKey, bytes int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.free(client, bytes)
}

// cancel discards an incomplete request, if there is one.
func (a *assembler) cancel(name assemblyName) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.drop(name)
}

// expire drops the requests whose next part is overdue.
func (a *assembler) expire(now time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for name, x := range a.open {
		if now.Sub(x.heard) > SessionLease {
			a.drop(name)
		}
	}
}

// assemble answers a part, and handles the request that it completes.
func (s *Server) assemble(c *session, number uint64, p *Part) {
	whole, wait, refusal := s.parts.add(assemblyName{c.name, number}, p)
	if refusal != nil {
		c.send(number, refusal)
		return
	}
	time.AfterFunc(wait, func() { c.send(number, &Done{}) })
	if whole == nil {
		return
	}
	length := len(whole)
	release := func() { s.parts.release(c.name.client, length) }
	h, r, err := parseRequest(juno.NewDecoder(whole))
	switch _, nested := r.(*Part); {
	case err != nil:
		c.send(h.Number, malformed(err.Error()))
	case nested || h.Session != c.name.id:
		c.send(h.Number, malformed("the parts make a part, or a request of another session"))
	default:
		s.dispatch(c, h, r, release)
		// dispatch calls release.
		return
	}
	release()
}
