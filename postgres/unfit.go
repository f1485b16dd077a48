package postgres

import (
	"github.com/jackc/pgx/v5/pgproto3"

	"juno/internal/health"
)

// A driver with a list of hosts and target_session_attrs=read-write skips a read-only server. An
// unfit server uses that to send new clients elsewhere. libpq reads default_transaction_read_only
// at the login, and pgx asks for transaction_read_only, so it reports both as on. It changes no
// setting: a session that stays can write as soon as the server has recovered. in_hot_standby stays
// off, because a client with prefer-standby would otherwise choose this host.

// reportSettings sends the settings that a client gets at its login.
func (s *session) reportSettings(verdict health.Verdict) {
	s.reportedUnfit = verdict.Unfit != nil
	for _, name := range reported {
		value := s.settings.get(name)
		if name == settingReadOnly && s.reportedUnfit {
			value = "on"
		}
		s.out.send(&pgproto3.ParameterStatus{Name: name, Value: value})
	}
}

// reportRecovery sends the session's real value of default_transaction_read_only, once a server
// that was unfit at the login has recovered.
func (s *session) reportRecovery() {
	if s.reportedUnfit && !s.serverUnfit() {
		s.reportedUnfit = false
		value := s.settings.get(settingReadOnly)
		s.out.send(&pgproto3.ParameterStatus{Name: settingReadOnly, Value: value})
	}
}

func (s *session) serverUnfit() bool { return health.Of(s.server.ledger).Unfit != nil }
