package failover

// rule is one rule of the protocol. docs/SPECIFICATION.md §6 explains each under the same name.
type rule string

const (
	catchUp            rule = "catch up"
	orderFirst         rule = "order first"
	highestWins        rule = "highest wins"
	rankResumes        rule = "rank resumes"
	ordersExpire       rule = "orders expire"
	knowEarlierSelf    rule = "know earlier attempts"
	spareOtherCopies   rule = "spare other copies"
	updateEndsOrder    rule = "an update ends the order"
	winnerIsUnfenced   rule = "the winner is not fenced"
	voidOrderStaysVoid rule = "a void order stays void"
	readOwnTimeline    rule = "read the own timeline"
	branchOnConflict   rule = "branch on conflict"
	compareAllFiles    rule = "compare every file"
	hashSelectsFiles   rule = "the hash selects the files"
	branchFromOwn      rule = "branch from the own timeline"
	dropOwnHistory     rule = "drop only the own history"
	rememberRecord     rule = "remember the newest record"
	verifyRecords      rule = "verify records"
	keepKeyChanges     rule = "keep key changes"
	recordBeforeMarker rule = "record before gap marker"
	markerBeforeFiles  rule = "gap marker before files"
)

// protocol is the failover protocol. The zero value obeys all rules.
type protocol struct {
	// without is a rule that is switched off, to show that it is needed.
	without rule
}

func (p protocol) obeys(r rule) bool { return p.without != r }
