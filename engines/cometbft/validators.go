package cometbft

import (
	"bytes"
	"slices"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/verify"
)

// All validators have the same voting power: firstPower in the genesis, and evenPower from
// juno.RulesAtomic on. CometBFT takes a block's time from the vote at half of the power in a
// commit, rounded down. In a commit of three votes, a power of 1 selects the earliest, whose time a
// Byzantine validator can choose. A power of 2 selects the middle one.
const firstPower, evenPower = 1, 2

// updates returns how a block changes the validators, given the membership and the rules after it.
func (b *block) updates(after *juno.EpochConfig, rules uint8) []abci.ValidatorUpdate {
	power, raising := int64(firstPower), false
	if rules >= juno.RulesAtomic {
		power = evenPower
		// The validators may still have firstPower: from the genesis in the first block, or from
		// earlier rules in a block that changes the mode. Every voter's power is then set again.
		raising = b.height == 1 || slices.ContainsFunc(b.entries, func(e juno.Entry) bool {
			return e.Type == juno.EntryMode
		})
	}
	var all []abci.ValidatorUpdate
	for _, m := range after.Voters {
		if raising || !hasKey(b.before.Voters, m.Public) {
			all = append(all, abci.Ed25519ValidatorUpdate(m.Public[:], power))
		}
	}
	// A power of 0 removes a validator.
	for _, m := range b.before.Voters {
		if !hasKey(after.Voters, m.Public) {
			all = append(all, abci.Ed25519ValidatorUpdate(m.Public[:], 0))
		}
	}
	return all
}

func hasKey(members []juno.Member, key juno.PublicKey) bool {
	return slices.ContainsFunc(members, func(m juno.Member) bool { return m.Public == key })
}

// votersWith returns the validator set with a hash, if it consists of the voters in force after an
// entry, or of the voters of an epoch just before: CometBFT needs two blocks for a change.
// Otherwise it returns nil.
func votersWith(members *verify.Memberships, at juno.Index, hash []byte) *types.ValidatorSet {
	after := members.At(at + 1).Config().Epoch
	for back := range min(turnAfter+1, after+1) {
		for _, power := range []int64{evenPower, firstPower} {
			set := validatorSet(members.Of(after-back).Config().Voters, power)
			if bytes.Equal(set.Hash(), hash) {
				return set
			}
		}
	}
	return nil
}

func validatorSet(voters []juno.Member, power int64) *types.ValidatorSet {
	list := make([]*types.Validator, len(voters))
	for i, m := range voters {
		list[i] = types.NewValidator(publicKey(m.Public), power)
	}
	return types.NewValidatorSet(list)
}
