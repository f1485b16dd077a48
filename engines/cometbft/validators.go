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
// juno.RulesAtomic on.
//
// The reason is the time of a block. CometBFT sorts the votes in a commit by their times, and takes
// the time at half of their power, rounded down. In a commit of three votes, a power of 1 selects
// the earliest, whose time a Byzantine validator can choose. A power of 2 selects the middle one.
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

// votersWith returns the validator set that has the given hash, or nil. The candidates are the
// voters in force after the entry at, and the voters of the turnAfter epochs before, because
// CometBFT needs that many blocks for a change. Each is tried with both voting powers.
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
