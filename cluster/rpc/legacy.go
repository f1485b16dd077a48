package rpc

import (
	"fmt"

	"juno"
)

// ServeLegacy is Serve for a client of release 5d3b088. Its requests are those of later clients,
// but it reads only answers of version 2, and fewer forms of receipts. It takes any other frame for
// evidence against the node, and so do clients of ddd072e with version 2: the caller must tell the
// two apart by their connection.
func (s *Server) ServeLegacy(client juno.PublicKey, frame []byte, reply func([]byte)) {
	s.serve(&frameIn{client: client, frame: frame, reply: reply, legacy: true})
}

// legacyReceipt returns as much of a receipt as a client of release 5d3b088 can verify. That
// release wants the certificate and the answers to be of the last epoch in the receipt, and knows
// neither programs nor witnesses. The entry stays proven; a result that cannot be is left out.
func legacyReceipt(text []byte) ([]byte, error) {
	r, err := juno.ParseReceipt(text)
	if err != nil {
		return nil, err
	}
	if r.Entry.Type == juno.EntryCommand {
		c, err := juno.ParseCommand(r.Entry.Payload)
		if err == nil && (c.Gas != 0 || len(c.Cosigners) > 0) {
			return nil, fmt.Errorf("%w: entry %d has a gas limit or cosigners, which this client "+
				"cannot verify: upgrade the client", ErrUnsupported, r.Entry.Index)
		}
	}
	r.Witnessed = nil
	if epoch := int(r.Certificate.Term.Epoch()); epoch < len(r.Epochs) {
		r.Epochs, r.Result, r.Answers = r.Epochs[:epoch], nil, nil
	}
	if r.Result != nil && r.Result.Gas != 0 {
		r.Result, r.Answers = nil, nil
	}
	return juno.FormatReceipt(r)
}
