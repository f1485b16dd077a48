package rpc

import "juno"

// Hello opens a session and asks for an Info.
//
// Body: known epochs (4), genesis wanted (1).
type Hello struct {
	// Epochs is the number of epoch changes that the client has proofs of. The client thus knows
	// the members of the epochs 0 to Epochs.
	Epochs uint32
	// Genesis asks for the genesis. It is for a client that knows only the ledger's id; see
	// juno.Genesis.ID.
	Genesis bool
}

func (*Hello) requestKind() RequestKind { return KindHello }

func (h *Hello) appendTo(b []byte) []byte {
	return juno.AppendBool(juno.AppendU32(b, h.Epochs), h.Genesis)
}

func decodeHello(d *juno.Decoder) *Hello { return &Hello{Epochs: d.U32(), Genesis: d.Bool()} }

// Info is the response to Hello, and describes the node and the membership. The client can verify
// the membership from the genesis on. The rest is the node's unverified claim.
//
// Body: node (4), term (8), head (position (40), time (8)), client (text), next request
// (uvarint), genesis (0, or 1 and its canonical bytes), present epoch (4), ends of epochs (count,
// then juno.AppendEpochChange each).
type Info struct {
	Node juno.NodeID
	Term juno.Term // the node's current term
	Head juno.Head // the newest entry that it has executed
	// Client is the name of the client that owns the session's key, as of the end of the node's
	// log. It is empty if no client owns the key.
	Client string
	// Next is above every request id of Client in the node's log, committed or not.
	Next    juno.RequestID
	Genesis *juno.Genesis // nil unless Hello.Genesis was set
	Epoch   uint32        // the node's current epoch
	// Epochs holds the epoch changes that follow those which the client has, in order. If they do
	// not reach Epoch, the client sends another Hello.
	Epochs []juno.EpochChange
}

func (*Info) responseKind() ResponseKind { return KindInfo }

func (i *Info) appendTo(b []byte) []byte {
	b = juno.AppendU64(juno.AppendU32(b, uint32(i.Node)), uint64(i.Term))
	b = juno.AppendText(appendHead(b, i.Head), i.Client)
	b = juno.AppendUvarint(b, uint64(i.Next))
	b = juno.AppendBool(b, i.Genesis != nil)
	if i.Genesis != nil {
		b = juno.AppendGenesis(b, i.Genesis)
	}
	b = juno.AppendUvarint(juno.AppendU32(b, i.Epoch), uint64(len(i.Epochs)))
	for k := range i.Epochs {
		b = juno.AppendEpochChange(b, &i.Epochs[k])
	}
	return b
}

func decodeInfo(d *juno.Decoder) *Info {
	i := &Info{Node: juno.NodeID(d.U32()), Term: juno.Term(d.U64()), Head: decodeHead(d)}
	i.Client, i.Next = d.Text(juno.NameBytesMax), juno.RequestID(d.Uvarint())
	if d.Bool() && d.Err() == nil {
		i.Genesis = d.Genesis()
	}
	i.Epoch = d.U32()
	for range d.Count(EpochsMax) {
		if d.Err() != nil {
			break
		}
		i.Epochs = append(i.Epochs, d.EpochChange())
	}
	return i
}
