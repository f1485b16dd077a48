package rpc

import (
	"fmt"

	"juno"
)

// ServeLegacy is Serve for a client of release 0.1.0. Such a client sends the same requests as
// later ones. But it reads only answer sheets of version 2, and fewer forms of receipts, and treats
// any other frame as evidence against the node. Clients of release 0.2.0 in turn treat a sheet of
// version 2 as evidence. So no version suits both, and the caller must tell the clients apart by
// their connection.
func (s *Server) ServeLegacy(client juno.PublicKey, frame []byte, reply func([]byte)) {
	s.serve(&frameIn{client: client, frame: frame, reply: reply, legacy: true})
}

// legacyReceipt reduces a receipt to the parts that a client of release 0.1.0 can verify. That
// release requires the certificate, and the nodes' signatures over the result, to belong to the
// last epoch in the receipt. It knows neither programs, whose work is measured in gas, nor
// witnesses, which are third parties that cosign the log. The entry stays proven. A result that the
// client could not verify is left out.
func legacyReceipt(text []byte) ([]byte, error) {
	r, err := juno.ParseReceipt(text)
	if err != nil {
		return nil, err
	}
	// The gas limit and the cosigners are part of the entry, so they cannot be left out.
	if r.Entry.Type == juno.EntryCommand {
		c, err := juno.ParseCommand(r.Entry.Payload)
		if err == nil && (c.Gas != 0 || len(c.Cosigners) > 0) {
			return nil, fmt.Errorf("%w: entry %d has a gas limit or cosigners, which this client "+
				"cannot verify: upgrade the client", ErrUnsupported, r.Entry.Index)
		}
	}
	r.Witnessed = nil
	// Epoch changes beyond the certificate's epoch are there only to verify the signatures over the
	// result, so both are dropped together.
	if epoch := int(r.Certificate.Term.Epoch()); epoch < len(r.Epochs) {
		r.Epochs, r.Result, r.Answers = r.Epochs[:epoch], nil, nil
	}
	if r.Result != nil && r.Result.Gas != 0 {
		r.Result, r.Answers = nil, nil
	}
	return juno.FormatReceipt(r)
}
