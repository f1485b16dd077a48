package juno

import "fmt"

// KeyRequest asks for a key to be enrolled under a name and a role. It holds no secret and belongs
// to no ledger, so it can be made before the genesis.
//
// Its proof shows that the key's holder chose these fields. It does not show who the holder is:
// whoever accepts a request compares the key with its owner over a channel that both trust.
type KeyRequest struct {
	Name    string
	Role    Role
	Public  PublicKey
	Address string // where a node is reached; empty for other roles
	// Proof is a signature of KindProof under the zero ClusterID over "juno1/request", name (text),
	// role (1), public key (32) and address (text).
	Proof Signature
}

const keyRequestTag = "juno1/request"

func (r *KeyRequest) body() []byte {
	b := append(AppendText([]byte(keyRequestTag), r.Name), byte(r.Role))
	return AppendText(append(b, r.Public[:]...), r.Address)
}

// Sign sets Public and Proof.
func (r *KeyRequest) Sign(key PrivateKey) {
	r.Public = key.Public()
	r.Proof = Seal(key, ClusterID{}, KindProof, r.body()).Signature
}

// Verify checks the fields and the proof of possession. A wrong proof gives ErrBadSignature.
func (r *KeyRequest) Verify() error {
	if err := CheckName(r.Name); err != nil {
		return err
	}
	switch {
	case r.Role < RoleClient || r.Role > RoleAdmin:
		return fmt.Errorf("request of %s: unknown %s", r.Name, r.Role)
	case r.Role == RoleNode:
		if err := CheckAddress(r.Address); err != nil {
			return fmt.Errorf("request of %s: %w", r.Name, err)
		}
	case r.Address != "":
		return fmt.Errorf("request of %s: only a node has an address", r.Name)
	}
	if err := r.Public.Check(); err != nil {
		return fmt.Errorf("request of %s: %w", r.Name, err)
	}
	if !VerifySignature(r.Public, AppendSigningBytes(nil, KindProof, ClusterID{}, r.body()),
		r.Proof) {
		return fmt.Errorf("request of %s: proof of possession: %w", r.Name, ErrBadSignature)
	}
	return nil
}
