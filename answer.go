package juno

import (
	"fmt"
	"slices"

	"juno/internal/sys/sha"
)

// Answer is a node's signed statement of a command's result and of its position in the log.
// Receipts carry answers; a client that waits for an outcome gets an AnswerSheet instead.
//
// Signed bytes: version (1), node (4), client (text), request (8), command id (32), position (40),
// result hash (32). Canonical bytes: the same with the whole result in place of its hash, then the
// key id (8) and the signature (64). The result's Message, which is prose for people, is not
// signed.
type Answer struct {
	Node      NodeID
	Client    string
	Request   RequestID
	Command   Hash // CommandID
	Pos       Pos  // the position of the entry that holds the command
	Result    Result
	Key       KeyID // the node's key
	Signature Signature
}

const answerVersion = 1

// signedBody returns what the node signs, which has only the hash of the result.
func (a *Answer) signedBody() []byte {
	h := a.Result.Hash()
	return append(a.appendHead(make([]byte, 0, 160)), h[:]...)
}

// appendHead appends the fields before the result, which the signed and the canonical bytes share.
func (a *Answer) appendHead(b []byte) []byte {
	b = AppendU32(append(b, answerVersion), uint32(a.Node))
	b = AppendU64(AppendText(b, a.Client), uint64(a.Request))
	return AppendPos(append(b, a.Command[:]...), a.Pos)
}

// Sign signs the answer with the node's key and fills in Key and Signature.
func (a *Answer) Sign(key PrivateKey, cluster ClusterID) {
	e := Seal(key, cluster, kindResult, a.signedBody())
	a.Key, a.Signature = e.Key, e.Signature
}

// Envelope returns the answer as a statement to be opened by a Keyring.
func (a *Answer) Envelope() Envelope {
	return Envelope{Kind: kindResult, Key: a.Key, Body: a.signedBody(), Signature: a.Signature}
}

// Agrees reports whether two answers give the same position and result for the same command.
func (a *Answer) Agrees(b *Answer) bool {
	return a.Client == b.Client && a.Request == b.Request && a.Command == b.Command &&
		a.Pos == b.Pos && a.Result.Hash() == b.Result.Hash()
}

// AppendAnswer appends the canonical bytes of a.
func AppendAnswer(b []byte, a *Answer) []byte {
	b = AppendResult(a.appendHead(b), &a.Result)
	b = append(b, a.Key[:]...)
	return append(b, a.Signature[:]...)
}

// Answer reads what AppendAnswer wrote.
func (d *Decoder) Answer() (a Answer) {
	d.Version(answerVersion, "answer")
	a.Node, a.Client, a.Request = NodeID(d.U32()), d.Name(), RequestID(d.U64())
	a.Command, a.Pos = d.Hash(), d.Pos()
	if d.err == nil && (a.Node == 0 || a.Request == 0 || a.Pos.Index == 0) {
		d.fail("answer of %s to request %d at index %d", a.Node, a.Request, a.Pos.Index)
	}
	a.Result = d.Result()
	copy(a.Key[:], d.Fixed(KeyIDBytes))
	copy(a.Signature[:], d.Fixed(SignatureBytes))
	return a
}

// kindAnswers is the kind of a node's signature over a group of answer sheets that it sends
// together.
const kindAnswers Kind = 17

// Ask identifies what a client requested. For a command, it does not depend on whether the command
// was signed alone or in a batch. A client compares it with a node's answer to tell whether the
// answer is for its own command, or for another command with the same request id. SameRequest is
// the full test of a retry.
type Ask struct {
	Key     KeyID // the key that signed the request
	Request RequestID
	// Hash covers the entry type, the language and the text of a command. For a key change it
	// covers the entry type and the whole payload.
	Hash Hash
}

const askTag = "juno1/ask"

// askBytes is the length of the longest text that askHash hashes without an allocation.
const askBytes = 512

// AskOf returns the Ask of a command or a key change. It returns false for a malformed payload and
// for all other entry types, including the head of a batch, whose commands are entries of their
// own. It reads only e.Type and e.Payload.
func AskOf(e *Entry) (Ask, bool) {
	switch e.Type {
	case EntryCommand:
		c, text, err := parseCommand(e.Payload)
		if err != nil {
			return Ask{}, false
		}
		return Ask{c.Key, c.Request, askHash(e.Type, c.Language, text)}, true
	case EntryKeyOp:
		o, err := ParseKeyOp(e.Payload)
		if err != nil {
			return Ask{}, false
		}
		return Ask{o.Key, o.Request, askHash(e.Type, 0, e.Payload)}, true
	}
	return Ask{}, false
}

// askHash computes Ask.Hash. For a key change, l is 0 and text is the payload.
func askHash(t EntryType, l Language, text []byte) Hash {
	var short [len(askTag) + 2 + askBytes]byte // on the stack: this runs once per command
	b := short[:0]
	if len(text) > askBytes {
		b = make([]byte, 0, len(askTag)+2+len(text))
	}
	b = append(append(b, askTag...), byte(t), byte(l))
	return sha.Sum(nil, append(b, text...))
}

// AnswerItem is one node's report of the outcome of one command.
type AnswerItem struct {
	Request RequestID
	Asked   Hash   // the command's Ask.Hash
	Index   Index  // the index of the command's entry
	Time    Millis // the time of that entry
	Result  Result
}

// Agrees reports whether two nodes report the same outcome of a command. It ignores Result.Message.
func (a *AnswerItem) Agrees(b *AnswerItem) bool {
	return a.Request == b.Request && a.Asked == b.Asked && a.Index == b.Index &&
		a.Time == b.Time && a.Result.Agrees(&b.Result)
}

// Limits of an AnswerSheet.
const (
	// AnswersMax limits the answers of one sheet. A node sends further answers in another sheet.
	AnswersMax = 4096
	// AnswerSheetsMax bounds the sheets under one signature.
	AnswerSheetsMax = 1 << 20
	answerPathMax   = 20 // log2(AnswerSheetsMax)
)

// AnswerSheet holds one node's answers to many commands of one client. One signature covers all
// sheets that the node sends together, for all clients. So a node that executes thousands of
// commands at once signs once, and a client checks one signature for all its commands.
// A client accepts an item when f+1 nodes have reported it. Different nodes may divide the items
// into sheets differently.
//
// The body is: version (1), node (4), term (8), client's key id (8), position (40), number of
// items, then the items in runs. A run is a longest sequence of items with consecutive request ids
// and indexes, the same time and the same result. It is encoded as its first request id, first
// index, time and length (uvarint each), the result (see AppendResult), and Asked of each item
// (32).
//
// Signed bytes, of kind kindAnswers: version (1), node (4), number of sheets (uvarint), Merkle root
// over the bodies (32, RFC 6962 §2.1). Canonical bytes: body, position among the sheets (uvarint),
// number of sheets (uvarint), path (count, then 32 each), key id (8), signature (64).
//
// The version is 3.
type AnswerSheet struct {
	Node   NodeID
	Term   Term  // the node's current term, which also tells whom it takes for the leader
	Client KeyID // the key whose commands these are
	Upto   Pos   // the newest entry that the node has executed
	Items  []AnswerItem

	// These fields link the sheet to the signed Merkle root. The sheet is leaf number leafIndex,
	// from 0, of a tree with sheets leaves, and path is its audit path.
	leafIndex, sheets int
	path              []Hash
	leaf              Hash // the leaf hash of the body as it was signed or decoded
	Key               KeyID
	Signature         Signature
}

const answerSheetVersion = 3

// follows reports whether an item belongs to the same run as the one before it.
func (a *AnswerItem) follows(before *AnswerItem) bool {
	return a.Request == before.Request+1 && a.Index == before.Index+1 && a.Time == before.Time &&
		a.Result.Agrees(&before.Result) && a.Result.Message == before.Result.Message
}

// appendBody appends the body, as described at AnswerSheet.
func (s *AnswerSheet) appendBody(b []byte) []byte {
	b = AppendU32(append(b, answerSheetVersion), uint32(s.Node))
	b = append(AppendU64(b, uint64(s.Term)), s.Client[:]...)
	b = AppendUvarint(AppendPos(b, s.Upto), uint64(len(s.Items)))
	b = slices.Grow(b, len(s.Items)*HashBytes)
	rest := s.Items
	for len(rest) > 0 {
		n := 1
		for n < len(rest) && rest[n].follows(&rest[n-1]) {
			n++
		}
		a := &rest[0]
		b = AppendUvarint(AppendUvarint(b, uint64(a.Request)), uint64(a.Index))
		b = AppendUvarint(AppendUvarint(b, uint64(a.Time)), uint64(n))
		b = AppendResult(b, &a.Result)
		for i := range rest[:n] {
			b = append(b, rest[i].Asked[:]...)
		}
		rest = rest[n:]
	}
	return b
}

// SignAnswers signs all sheets of one node with one signature. It panics if there are none or more
// than AnswerSheetsMax. A sheet that is changed afterwards has to be signed again.
func SignAnswers(key PrivateKey, cluster ClusterID, sheets []*AnswerSheet) {
	if len(sheets) == 0 || len(sheets) > AnswerSheetsMax {
		panic(fmt.Sprintf("sign %d sheets of answers, want 1 to %d", len(sheets), AnswerSheetsMax))
	}
	leaves := make([]Hash, len(sheets))
	var body []byte
	for i, s := range sheets {
		body = s.appendBody(body[:0])
		leaves[i] = MerkleLeaf(body)
		s.leaf, s.leafIndex, s.sheets = leaves[i], i, len(sheets)
	}
	root := merklePaths(leaves, func(i int, path []Hash) { sheets[i].path = path })
	e := Seal(key, cluster, kindAnswers, sheets[0].signedBody(root))
	for _, s := range sheets {
		s.Key, s.Signature = e.Key, e.Signature
	}
}

func (s *AnswerSheet) signedBody(root Hash) []byte {
	b := AppendU32([]byte{answerSheetVersion}, uint32(s.Node))
	return append(AppendUvarint(b, uint64(s.sheets)), root[:]...)
}

// Envelope returns the sheet as a statement to be opened by a Keyring. Its signer must be Node.
func (s *AnswerSheet) Envelope() Envelope {
	root, ok := rootFromPath(s.leaf, s.leafIndex, s.sheets, s.path)
	if !ok {
		root = Hash{} // The path has the wrong length. No signature covers this root.
	}
	return Envelope{
		Kind: kindAnswers, Key: s.Key, Body: s.signedBody(root),
		Signature: s.Signature,
	}
}

// AppendAnswerSheet appends the canonical bytes of s, which was signed.
func AppendAnswerSheet(b []byte, s *AnswerSheet) []byte {
	b = s.appendBody(b)
	b = AppendUvarint(AppendUvarint(b, uint64(s.leafIndex)), uint64(s.sheets))
	b = AppendUvarint(b, uint64(len(s.path)))
	for i := range s.path {
		b = append(b, s.path[i][:]...)
	}
	b = append(b, s.Key[:]...)
	return append(b, s.Signature[:]...)
}

// AnswerSheet reads what AppendAnswerSheet wrote.
func (d *Decoder) AnswerSheet() *AnswerSheet {
	from := d.off
	s := d.answerSheetBody()
	if d.err != nil {
		return s
	}
	s.leaf = MerkleLeaf(d.b[from:d.off])
	s.leafIndex, s.sheets = d.Count(AnswerSheetsMax), d.Count(AnswerSheetsMax)
	if d.err == nil && s.leafIndex >= s.sheets {
		d.fail("sheet %d of %d", s.leafIndex, s.sheets)
	}
	for range d.Count(answerPathMax) {
		s.path = append(s.path, d.Hash())
	}
	copy(s.Key[:], d.Fixed(KeyIDBytes))
	copy(s.Signature[:], d.Fixed(SignatureBytes))
	return s
}

// answerSheetBody reads what appendBody wrote.
func (d *Decoder) answerSheetBody() *AnswerSheet {
	s := &AnswerSheet{}
	d.Version(answerSheetVersion, "answers")
	s.Node, s.Term = NodeID(d.U32()), Term(d.U64())
	copy(s.Client[:], d.Fixed(KeyIDBytes))
	s.Upto = d.Pos()
	count := d.Count(AnswersMax)
	if d.err == nil && (s.Node == 0 || count == 0) {
		d.fail("%d answers of %s", count, s.Node)
	}
	// Allocate no more items than the remaining bytes can hold, whatever the count claims.
	s.Items = make([]AnswerItem, 0, min(count, d.Rest()/HashBytes))
	for len(s.Items) < count && d.err == nil {
		s.Items = d.answerRun(s.Items, count)
	}
	return s
}

// answerRun decodes one run and appends its items to items. count is the number of items in the
// whole sheet.
func (d *Decoder) answerRun(items []AnswerItem, count int) []AnswerItem {
	var a AnswerItem
	a.Request, a.Index = RequestID(d.Uvarint()), Index(d.Uvarint())
	a.Time = Millis(d.Uvarint())
	n := d.Count(count - len(items))
	a.Result = d.Result()
	// The run must not be empty, and neither its request ids nor its indexes may overflow.
	last := RequestID(n) - 1
	if d.err == nil && (n == 0 || a.Request == 0 || a.Index == 0 || a.Time < 0 ||
		a.Request+last < a.Request || a.Index+Index(last) < a.Index) {
		d.fail("answers to %d requests from %d at %d", n, a.Request, a.Index)
	}
	// The encoder makes each run as long as possible, so a run that continues the previous one is
	// not canonical.
	if len(items) > 0 && a.follows(&items[len(items)-1]) {
		d.fail("the answer to request %d continues the run before it", a.Request)
	}
	for range n {
		a.Asked = d.Hash()
		if d.err != nil {
			break
		}
		items = append(items, a)
		a.Request++
		a.Index++
	}
	return items
}

// kindReading is the kind of a node's signature over the answer to a read.
const kindReading Kind = 18

// Reading is a node's signed statement of the result of a read: it names the request, the position
// of the log at which the node read, and the hash of the result. Two readings of the same request
// at the same position with different hashes prove that one of the two nodes is wrong, unless the
// request reads node-local data or calls a function such as random(), or the nodes run different
// releases.
//
// Signed bytes: version (1), node (4), term (8), asked (32), position (40), answer (32). Canonical
// bytes: the same, key id (8), signature (64).
type Reading struct {
	Node      NodeID
	Term      Term // a term of the node's epoch, usually its current term
	Asked     Hash // the hash of the request, including whatever makes the request unique
	At        Pos  // the position at which the node read
	Answer    Hash // the hash of the result
	Key       KeyID
	Signature Signature
}

const readingVersion = 1

func (r *Reading) appendBody(b []byte) []byte {
	b = AppendU32(append(b, readingVersion), uint32(r.Node))
	b = append(AppendU64(b, uint64(r.Term)), r.Asked[:]...)
	return append(AppendPos(b, r.At), r.Answer[:]...)
}

// Sign signs the reading with the node's key and fills in Key and Signature.
func (r *Reading) Sign(key PrivateKey, cluster ClusterID) {
	e := Seal(key, cluster, kindReading, r.appendBody(nil))
	r.Key, r.Signature = e.Key, e.Signature
}

// Envelope returns the reading as a statement to be opened by a Keyring. Its signer must be Node.
func (r *Reading) Envelope() Envelope {
	return Envelope{
		Kind: kindReading, Key: r.Key, Body: r.appendBody(nil), Signature: r.Signature,
	}
}

// AppendReading appends the canonical bytes of r.
func AppendReading(b []byte, r *Reading) []byte {
	b = r.appendBody(b)
	b = append(b, r.Key[:]...)
	return append(b, r.Signature[:]...)
}

// Reading reads what AppendReading wrote.
func (d *Decoder) Reading() (r Reading) {
	d.Version(readingVersion, "reading")
	r.Node, r.Term, r.Asked = NodeID(d.U32()), Term(d.U64()), d.Hash()
	r.At, r.Answer = d.Pos(), d.Hash()
	if d.err == nil && r.Node == 0 {
		d.fail("reading of no node")
	}
	copy(r.Key[:], d.Fixed(KeyIDBytes))
	copy(r.Signature[:], d.Fixed(SignatureBytes))
	return r
}
