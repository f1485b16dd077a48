package postgres

import (
	"github.com/jackc/pgx/v5/pgproto3"

	"juno/internal/node/health"
)

// A driver with a list of hosts and target_session_attrs=read-write skips a read-only server. An
// unfit server and a copy use that to send new clients elsewhere. libpq reads
// default_transaction_read_only at the login, and pgx asks for transaction_read_only, so the server
// reports both as on. It changes no setting: a session that stays can write as soon as the server
// has recovered or was promoted. Only a copy reports in_hot_standby as on, because a client with
// prefer-standby would otherwise choose an unfit server.

// settingStandby is on while the server's ledger is a copy.
const settingStandby = "in_hot_standby"

// reportSettings sends the settings that a client gets at its login.
func (s *session) reportSettings(verdict health.Verdict) {
	s.reportedUnfit = sendsWritersAway(verdict)
	for _, name := range reported {
		value := s.settings.get(name)
		if name == settingReadOnly && s.reportedUnfit || name == settingStandby && verdict.Copy {
			value = "on"
		}
		s.out.send(&pgproto3.ParameterStatus{Name: name, Value: value})
	}
}

// reportRecovery sends the session's real settings, once a server that refused writes at the login
// accepts them.
func (s *session) reportRecovery() {
	if !s.reportedUnfit || s.serverUnfit() {
		return
	}
	s.reportedUnfit = false
	for _, name := range []string{settingReadOnly, settingStandby} {
		s.out.send(&pgproto3.ParameterStatus{Name: name, Value: s.settings.get(name)})
	}
}

// serverUnfit reports whether clients that write should use another server.
func (s *session) serverUnfit() bool { return sendsWritersAway(health.Of(s.server.ledger)) }

func sendsWritersAway(v health.Verdict) bool { return v.Unfit != nil || v.Copy }
