package rpc

import (
	"sync"
	"time"

	"juno"
)

// Part carries some bytes of a request that is too long for a frame. The parts of one request have
// one number, which is not that of the request, and come in order. The node answers each with Done,
// or with an Error that ends them all. After the last one it handles the request as if it had come
// in a frame. Cancel gives the parts up.
//
// A client sends the first part alone, and then at most PartsAhead that have no answer.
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

// assembler puts requests together from their parts. The whole length of one counts from its first
// part until it is answered, so two requests never wait for each other's memory.
type assembler struct {
	mu    sync.Mutex
	open  map[assemblyName]*assembly
	keys  map[juno.PublicKey]*keyParts
	bytes int
}

type assemblyName struct {
	session sessionName
	number  uint64
}

// assembly is the beginning of a request. The capacity of its frame is the length of all.
type assembly struct {
	frame []byte
	heard time.Time
}

// keyParts is what the long requests of one key have together.
type keyParts struct {
	bytes int
	due   time.Time // of the answer to its newest part
}

var errPartOrder = &Error{Code: CodeMissing, Text: "the part before it is missing", Offset: -1}

// add takes a part. It returns how long its answer must wait, and after the last one the request,
// for which release must follow.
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
	k := a.keys[client]
	wait = max(0, k.due.Sub(now)) + time.Duration(len(p.Data))*time.Second/keyPartRate
	k.due = now.Add(wait)
	if len(x.frame) < p.Length {
		return nil, wait, nil
	}
	delete(a.open, name)
	return x.frame, wait, nil
}

// reserve reports whether a key may have that many bytes more. The caller holds mu.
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

// drop forgets the beginning of a request, if there is one. The caller holds mu.
func (a *assembler) drop(name assemblyName) {
	if x := a.open[name]; x != nil {
		delete(a.open, name)
		a.free(name.session.client, cap(x.frame))
	}
}

func (a *assembler) release(client juno.PublicKey, bytes int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.free(client, bytes)
}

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
		return
	}
	release()
}
