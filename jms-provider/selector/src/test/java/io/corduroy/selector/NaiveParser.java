package io.corduroy.selector;

import io.corduroy.selector.NaiveSelector.Between;
import io.corduroy.selector.NaiveSelector.Binary;
import io.corduroy.selector.NaiveSelector.Compare;
import io.corduroy.selector.NaiveSelector.In;
import io.corduroy.selector.NaiveSelector.IsNull;
import io.corduroy.selector.NaiveSelector.Join;
import io.corduroy.selector.NaiveSelector.Like;
import io.corduroy.selector.NaiveSelector.Literal;
import io.corduroy.selector.NaiveSelector.Logic;
import io.corduroy.selector.NaiveSelector.Name;
import io.corduroy.selector.NaiveSelector.Not;
import io.corduroy.selector.NaiveSelector.Sign;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * An independent parser for tests, which repeatedly splits the tokens at the loosest operator. It shares no code with
 * the real parser and gives no error details.
 */
final class NaiveParser {
    private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");
    private static final Set<String> NEGATABLE = Set.of("BETWEEN", "IN", "LIKE");
    private static final Set<String> UNSELECTABLE = Set.of("JMSDestination", "JMSRedelivered");

    /** No message has this property. */
    private static final Name NULL = new Name("NULL");

    /** It is no selector. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1;
    }

    private final List<NaiveToken> tokens;
    private int brackets;
    private int pluses;
    private boolean joins;

    private NaiveParser(List<NaiveToken> tokens) {
        this.tokens = tokens;
    }

    static NaiveSelector parse(String text) throws Refused {
        List<NaiveToken> tokens = NaiveToken.cut(text);
        NaiveParser parser = new NaiveParser(tokens);
        NaiveSelector selector = condition(parser.anything(0, tokens.size()));
        require("", !parser.joins || parser.pluses <= 16);
        return parser.joins ? parser.anything(0, tokens.size()) : selector;
    }

    // What a part may be used for

    private static NaiveSelector condition(NaiveSelector part) throws Refused {
        boolean isTruth = part instanceof Literal literal && literal.value() instanceof Boolean;
        return require(part, isOutcome(part) || part instanceof Name || isTruth);
    }

    private static boolean isOutcome(NaiveSelector part) {
        return part instanceof Compare
                || part instanceof Logic
                || part instanceof Not
                || part instanceof Between
                || part instanceof In
                || part instanceof Like
                || part instanceof IsNull;
    }

    private static NaiveSelector number(NaiveSelector part) throws Refused {
        boolean isOther = part instanceof Literal literal && !(literal.value() instanceof Number);
        return require(part, !isOther && !isOutcome(part));
    }

    private static Name name(NaiveSelector part) throws Refused {
        return (Name) require(part, part instanceof Name && !NULL.equals(part));
    }

    private static <T> T require(T part, boolean holds) throws Refused {
        if (!holds) {
            throw new Refused();
        }
        return part;
    }

    // Cutting

    private String at(int i) {
        return tokens.get(i).word();
    }

    /** The place of an operator outside of brackets; −1 if there is none. */
    private int find(int from, int end, boolean last, IntPredicate operator) throws Refused {
        int found = -1;
        int depth = 0;
        for (int i = from; i < end; i++) {
            depth += at(i).equals("(") ? 1 : at(i).equals(")") ? -1 : 0;
            require("", depth >= 0);
            if (depth == 0 && operator.test(i) && (last || found < 0)) {
                found = i;
            }
        }
        require("", depth == 0);
        return found;
    }

    private NaiveSelector anything(int from, int end) throws Refused {
        require("", from < end);
        int or = find(from, end, true, i -> at(i).equals("OR"));
        if (or >= 0) {
            return new Logic(condition(anything(from, or)), "OR", condition(anything(or + 1, end)));
        }
        int and = lastAnd(from, end);
        if (and >= 0) {
            return new Logic(condition(anything(from, and)), "AND", condition(anything(and + 1, end)));
        }
        if (at(from).equals("NOT")) {
            return new Not(condition(anything(from + 1, end)));
        }
        return equality(from, end);
    }

    private NaiveSelector equality(int from, int end) throws Refused {
        int last = find(from, end, true, i -> Set.of("=", "<>", "IS").contains(at(i)));
        int operator = last >= 0
                ? last
                : find(from, end, false, i -> COMPARISONS.contains(at(i)) || NEGATABLE.contains(at(i)));
        return operator < 0 ? value(from, end) : predicate(from, operator, end);
    }

    /** An AND belongs to the BETWEEN before it, if that has none yet. */
    private int lastAnd(int from, int end) throws Refused {
        int[] betweens = {0};
        return find(from, end, true, i -> {
            betweens[0] += at(i).equals("BETWEEN") ? 1 : 0;
            boolean isAnd = at(i).equals("AND");
            boolean isItsAnd = isAnd && betweens[0] > 0;
            betweens[0] -= isItsAnd ? 1 : 0;
            return isAnd && !isItsAnd;
        });
    }

    private NaiveSelector predicate(int from, int operator, int end) throws Refused {
        String symbol = at(operator);
        if (symbol.equals("=") || symbol.equals("<>")) {
            NaiveSelector left = equality(from, operator);
            NaiveSelector right = equality(operator + 1, end);
            boolean isPlainName = left instanceof Name
                    && tokens.subList(from, operator).stream().noneMatch(NaiveToken::isQuoted);
            require("", !isPlainName || !tokens.get(operator + 1).isQuoted());
            return comparison(left, symbol, right);
        }
        if (COMPARISONS.contains(symbol)) {
            return comparison(value(from, operator), symbol, value(operator + 1, end));
        }
        if (symbol.equals("IS")) {
            boolean negated = end - operator == 3 && at(operator + 1).equals("NOT");
            require("", end - operator == (negated ? 3 : 2) && at(end - 1).equals("NULL"));
            return new IsNull(equality(from, operator), negated);
        }
        boolean negated = operator > from && at(operator - 1).equals("NOT");
        NaiveSelector left = value(from, negated ? operator - 1 : operator);
        return switch (symbol) {
            case "BETWEEN" -> {
                int and = find(operator + 1, end, false, i -> at(i).equals("AND"));
                require("", and >= 0);
                NaiveSelector low = number(value(operator + 1, and));
                NaiveSelector high = number(value(and + 1, end));
                yield require(
                        new Between(number(left), negated, low, high),
                        !List.of(left, low, high).contains(NULL));
            }
            case "IN" -> new In(name(left), negated, strings(operator + 1, end));
            default -> like(left, negated, operator + 1, end);
        };
    }

    private static NaiveSelector comparison(NaiveSelector left, String symbol, NaiveSelector right) throws Refused {
        require("", !NULL.equals(left) && !NULL.equals(right));
        if (!symbol.equals("=") && !symbol.equals("<>")) {
            return new Compare(number(left), symbol, number(right));
        }
        boolean isMixed = isLiteral(left) && isLiteral(right) && isBoolean(left) != isBoolean(right);
        require("", !isMixed || isBoolean(right));
        return isMixed ? new Not(new Literal("", symbol.equals("="))) : new Compare(left, symbol, right);
    }

    private static boolean isLiteral(NaiveSelector part) {
        return part instanceof Literal || (part instanceof Sign sign && isLiteral(sign.operand()));
    }

    private static boolean isBoolean(NaiveSelector part) {
        return part instanceof Literal literal && literal.value() instanceof Boolean;
    }

    private List<String> strings(int from, int end) throws Refused {
        require("", end - from >= 3 && (end - from) % 2 == 1);
        require("", at(from).equals("(") && at(end - 1).equals(")"));
        List<String> strings = new ArrayList<>();
        for (int i = from + 1; i < end; i += 2) {
            strings.add(string(i));
            require("", i + 1 == end - 1 || at(i + 1).equals(","));
        }
        return strings;
    }

    private String string(int i) throws Refused {
        if (i < tokens.size() && tokens.get(i).value() instanceof String string) {
            return string;
        }
        throw new Refused();
    }

    private Like like(NaiveSelector name, boolean negated, int from, int end) throws Refused {
        joins |= name instanceof Binary;
        require("", end - from == 1 || (end - from == 3 && at(from + 1).equals("ESCAPE")));
        int[] pattern = string(from).codePoints().toArray();
        String escape = end - from == 3 ? string(from + 2) : "";
        require("", end - from == 1 || escape.codePoints().count() == 1);
        List<String> parts = new ArrayList<>();
        List<Boolean> wildcards = new ArrayList<>();
        for (int i = 0; i < pattern.length; i++) {
            String part = Character.toString(pattern[i]);
            boolean isEscape = part.equals(escape)
                    && i + 1 < pattern.length
                    && ("%_" + escape).codePoints().boxed().toList().contains(pattern[i + 1]);
            if (isEscape) {
                part = Character.toString(pattern[++i]);
            }
            parts.add(part);
            wildcards.add(!isEscape && (part.equals("%") || part.equals("_")));
        }
        return new Like(name, negated, parts, wildcards, escape);
    }

    // Values

    private boolean endsOperand(int i) {
        return tokens.get(i).isOperand() || at(i).equals(")") || at(i).equals("NULL");
    }

    private NaiveSelector value(int from, int end) throws Refused {
        require("", from < end);
        for (Set<String> level : List.of(Set.of("+", "-"), Set.of("*", "/", "%"))) {
            int operator = find(from, end, true, i -> i > from && level.contains(at(i)) && endsOperand(i - 1));
            if (operator >= 0 && at(operator).equals("+")) {
                pluses++;
                NaiveSelector left = summand(value(from, operator));
                NaiveSelector right = summand(value(operator + 1, end));
                return joins ? new Join(left, right) : new Binary(left, "+", right);
            }
            if (operator >= 0) {
                return new Binary(number(value(from, operator)), at(operator), number(value(operator + 1, end)));
            }
        }
        if (at(from).equals("-") && end - from == 2 && tokens.get(end - 1).value() == NaiveToken.ONE_TOO_MANY) {
            return new Literal("", Long.MIN_VALUE);
        }
        if (at(from).equals("-") || at(from).equals("+")) {
            return new Sign(at(from), number(value(from + 1, end)));
        }
        if (at(from).equals("(")) {
            return inBrackets(from, end);
        }
        require("", end - from == 1);
        return at(from).equals("NULL") ? NULL : operand(tokens.get(from));
    }

    private NaiveSelector summand(NaiveSelector part) throws Refused {
        boolean isString = part instanceof Literal literal && literal.value() instanceof String;
        joins |= isString;
        return isString ? part : number(part);
    }

    private NaiveSelector inBrackets(int from, int end) throws Refused {
        int depth = 0;
        for (int i = from; i < end; i++) {
            depth += at(i).equals("(") ? 1 : at(i).equals(")") ? -1 : 0;
            require("", depth > 0 || i == end - 1);
        }
        brackets++;
        require("", brackets <= 200);
        NaiveSelector inner = anything(from + 1, end - 1);
        brackets--;
        return inner;
    }

    private static NaiveSelector operand(NaiveToken token) throws Refused {
        Optional<Object> value = Optional.ofNullable(token.value());
        if (value.isPresent()) {
            return new Literal("", require(value.get(), value.get() != NaiveToken.ONE_TOO_MANY));
        }
        require("", token.isOperand() && !UNSELECTABLE.contains(token.name()));
        return new Name(token.name());
    }
}
