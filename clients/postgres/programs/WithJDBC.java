import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;

/** Payments with JDBC. The protocol is described in ../program_test.go. */
public class WithJDBC {
    /** An error of the application itself. */
    static class Cancelled extends Exception {}

    interface Work {
        Object run(Connection c) throws Exception;
    }

    static final BufferedReader INPUT = new BufferedReader(new InputStreamReader(System.in));

    static final String PAY = "INSERT INTO transfers (source, target, amount, currency, reference, "
        + "memo) VALUES ('alice', ?, ?, 'USD', ?, ?)";
    static final String PLAIN =
        "INSERT INTO transfers (source, target, amount, currency) VALUES ('alice', ?, ?, 'USD')";
    static final String SKIP = PAY + " ON CONFLICT (reference) DO NOTHING";

    static Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://" + System.getenv("PGHOST") + ":"
            + System.getenv("PGPORT") + "/" + System.getenv("PGDATABASE"),
            System.getenv("PGUSER"), "");
    }

    static Object autocommit(Work work) throws Exception {
        try (Connection c = connect()) {
            return work.run(c);
        }
    }

    static Object transaction(Work work) throws Exception {
        try (Connection c = connect()) {
            c.setAutoCommit(false);
            try {
                Object result = work.run(c);
                c.commit();
                return result;
            } catch (Exception e) {
                if (!c.isClosed()) {
                    c.rollback();
                }
                throw e;
            }
        }
    }

    static PreparedStatement bind(PreparedStatement s, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            s.setObject(i + 1, values[i]);
        }
        return s;
    }

    static int update(Connection c, String sql, Object... values) throws SQLException {
        try (PreparedStatement s = c.prepareStatement(sql)) {
            return bind(s, values).executeUpdate();
        }
    }

    static int number(Connection c, String sql, Object... values) throws SQLException {
        try (PreparedStatement s = c.prepareStatement(sql);
             ResultSet r = bind(s, values).executeQuery()) {
            r.next();
            return r.getBigDecimal(1).intValueExact();
        }
    }

    static Object pay(Connection c, String target, int amount) throws SQLException {
        return pay(c, target, amount, null, null);
    }

    static Object pay(Connection c, String target, int amount, String reference, String memo)
            throws SQLException {
        update(c, PAY, target, BigDecimal.valueOf(amount), reference, memo);
        return null;
    }

    static Object payReturning(Connection c, String key, String target, int amount)
            throws SQLException {
        try (PreparedStatement s = c.prepareStatement(PLAIN, new String[] {key})) {
            bind(s, target, BigDecimal.valueOf(amount)).executeUpdate();
            ResultSet keys = s.getGeneratedKeys();
            keys.next();
            return keys.getObject(1);
        }
    }

    static Object amountOf(String column, Object key) throws Exception {
        String query = "SELECT amount FROM transfers WHERE " + column + " = ?";
        return autocommit(c -> number(c, query, key));
    }

    static Object batch(Connection c, List<String> amounts) throws SQLException {
        try (PreparedStatement s = c.prepareStatement(PLAIN)) {
            for (String amount : amounts) {
                bind(s, "bob", new BigDecimal(amount)).addBatch();
            }
            s.executeBatch();
            return null;
        }
    }

    static Object savepoint(Connection c) throws SQLException {
        pay(c, "bob", 10);
        Savepoint before = c.setSavepoint();
        try {
            pay(c, "carol", 20);
            pay(c, "carol", 500);
        } catch (SQLException e) {
            if (!e.getSQLState().equals("23514")) {
                throw e;
            }
            c.rollback(before);
            pay(c, "carol", 5);
        }
        c.releaseSavepoint(before);
        return null;
    }

    static Object post(Connection c, int debit) throws SQLException {
        try (PreparedStatement s = c.prepareStatement("INSERT INTO postings (reference, account, "
                + "side, amount, currency) VALUES (?, ?, ?, ?, 'USD')")) {
            bind(s, "entry-" + debit, "alice", "D", debit).addBatch();
            bind(s, "entry-" + debit, "bob", "C", 10).addBatch();
            bind(s, "entry-" + debit, "carol", "C", 20).addBatch();
            s.executeBatch();
            return null;
        }
    }

    static Object settle(Callable<Object> meanwhile) throws Exception {
        return transaction(c -> {
            c.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            if (number(c, "SELECT count(*) FROM transfers WHERE memo = ?", "invoice 7") == 0) {
                meanwhile.call();
                pay(c, "bob", 10, null, "invoice 7");
            }
            return null;
        });
    }

    static Object scenario(String name) throws Exception {
        List<String> refused = List.of("10", "500", "20");
        return switch (name) {
            case "commit" -> transaction(c -> {
                pay(c, "bob", 10);
                return pay(c, "carol", 20);
            });
            case "rollback" -> autocommit(c -> {
                c.setAutoCommit(false);
                pay(c, "bob", 10);
                c.rollback();
                return null;
            });
            case "exception" -> transaction(c -> {
                pay(c, "bob", 10);
                throw new Cancelled();
            });
            case "retry" -> attempts(second -> transaction(c -> {
                pay(c, "bob", 60, "retry-1", null);
                return pay(c, "carol", second, "retry-2", null);
            }), 60, 60, 40);
            case "autocommit" -> autocommit(c -> {
                pay(c, "bob", 10);
                return pay(c, "bob", 500);
            });
            case "savepoint" -> transaction(WithJDBC::savepoint);
            case "own writes" -> transaction(c -> {
                pay(c, "bob", 10, null, "own");
                return List.of(
                    number(c, "SELECT balance FROM accounts WHERE name = ? AND currency = ?",
                        "alice", "USD"),
                    number(c, "SELECT count(*) FROM transfers WHERE memo = ?", "own"));
            });
            case "bulk" -> transaction(c -> batch(c, Collections.nCopies(200, "0.25")));
            case "bulk refusal" -> transaction(c -> batch(c, refused));
            case "bulk autocommit" -> autocommit(c -> batch(c, refused));
            case "duplicate" ->
                attempts(n -> autocommit(c -> pay(c, "bob", n, "twice", null)), 10, 10, 20);
            case "on conflict" -> transaction(c -> {
                pay(c, "bob", 10, "old", null);
                for (String reference : List.of("old", "new", "new")) {
                    update(c, SKIP, "carol", 20, reference, null);
                }
                return null;
            });
            case "get or create" -> attempts(
                n -> autocommit(c -> update(c, SKIP, "bob", n, "once", null) == 1), 10, 10);
            case "generated key" ->
                amountOf("reference", transaction(c -> payReturning(c, "reference", "bob", 10)));
            case "returning all" -> transaction(c -> {
                try (PreparedStatement s =
                        c.prepareStatement(PLAIN, PreparedStatement.RETURN_GENERATED_KEYS)) {
                    bind(s, "bob", 10).executeUpdate();
                    ResultSet keys = s.getGeneratedKeys();
                    keys.next();
                    return List.of('"' + keys.getString("target") + '"', keys.getInt("amount"));
                }
            });
            case "log_index key" -> amountOf("log_index", transaction(c -> {
                payReturning(c, "log_index", "bob", 10);
                return payReturning(c, "log_index", "carol", 20);
            }));
            case "key refusal" -> transaction(c -> payReturning(c, "payment_id", "bob", 500));
            case "key second" -> transaction(c -> {
                payReturning(c, "payment_id", "bob", 10);
                return payReturning(c, "payment_id", "bob", 500);
            });
            case "key rollback" -> transaction(c -> {
                payReturning(c, "payment_id", "bob", 10);
                throw new Cancelled();
            });
            case "postings" -> attempts(debit -> transaction(c -> post(c, debit)), 30, 31);
            case "serializable" -> settle(() -> settle(() -> null));
            case "lost connection" -> transaction(c -> {
                pay(c, "bob", 10);
                System.out.println("cut");
                INPUT.readLine();
                return null;
            });
            default -> throw new IllegalArgumentException(name);
        };
    }

    interface Action {
        Object run(int argument) throws Exception;
    }

    /** Makes one attempt with each argument, in order. */
    static List<Object> attempts(Action action, int... arguments) {
        List<Object> outcomes = new ArrayList<>();
        for (int argument : arguments) {
            outcomes.add(attempt(() -> action.run(argument)));
        }
        return outcomes;
    }

    /** Returns the result of an action, or the class and the SQLSTATE of its exception. */
    static Object attempt(Callable<Object> action) {
        try {
            return action.call();
        } catch (Exception e) {
            System.out.println("# " + String.valueOf(e).replace('\n', ' '));
            String text = e.getClass().getSimpleName();
            if (e instanceof SQLException sql) {
                text += " " + sql.getSQLState();
            }
            if (e instanceof BatchUpdateException batch) {
                text += " " + Arrays.toString(batch.getUpdateCounts());
            }
            return '"' + text + '"';
        }
    }

    public static void main(String[] args) throws Exception {
        for (String line; (line = INPUT.readLine()) != null;) {
            String name = line;
            System.out.println(String.valueOf(attempt(() -> scenario(name))).replace(", ", ","));
        }
    }
}
