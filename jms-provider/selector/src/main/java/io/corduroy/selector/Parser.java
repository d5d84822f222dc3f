package io.corduroy.selector;

import static io.corduroy.selector.ExpressionRoles.comparable;
import static io.corduroy.selector.ExpressionRoles.condition;
import static io.corduroy.selector.ExpressionRoles.number;
import static io.corduroy.selector.ExpressionRoles.operand;
import static io.corduroy.selector.ExpressionRoles.ordered;

import io.corduroy.selector.Token.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Compiles a selector by recursive descent, one method for each level of precedence:
 *
 * <pre>
 * selector  = and { OR and }
 * and       = not { AND not }
 * not       = { NOT } equality
 * equality  = predicate { ('=' | '&lt;&gt;') predicate | IS [NOT] NULL }
 * predicate = sum [ ordering sum
 *                 | [NOT] BETWEEN sum AND sum
 *                 | [NOT] IN '(' string { ',' string } ')'
 *                 | [NOT] LIKE string [ ESCAPE string ] ]
 * sum       = product { ('+' | '-') product }
 * product   = signed { ('*' | '/' | '%') signed }
 * signed    = { '+' | '-' } primary
 * primary   = string | number | TRUE | FALSE | NULL | identifier | '(' selector ')'
 * </pre>
 *
 * <p>Only brackets recurse, and their depth is limited, as are chains of comparisons. Other chains become one node each, so a
 * long selector is evaluated without a deep stack too.
 */
final class Parser {
    private static final Set<String> OTHER_HEADERS = Set.of("JMSDestination", "JMSRedelivered");
    private static final String HEADERS_IN_WORDS =
            "JMSDeliveryMode, JMSPriority, JMSMessageID, JMSTimestamp, JMSCorrelationID, JMSType, JMSExpiration, JMSReplyTo";

    private static final Operand MESSAGE_ID = new Operand.Identifier("JMSMessageID");

    /** See {@link MessageView#CORE_MESSAGE_ID}. */
    private static final Pattern CORE_ID =
            Pattern.compile("ID:[0-9a-f]{8}-[0-9a-f]{4}-1[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}");

    /** A floating-point remainder can take a step for each bit by which the exponents differ. */
    private static final int STEPS_PER_REMAINDER = 256;

    /** Joining a floating-point number has to find its digits. */
    private static final int STEPS_PER_JOIN = 1_024;

    /** The longest text of a number. */
    private static final int NUMBER_CHARS = 24;

    private final Lexer lexer;
    private final boolean converts;
    private final Set<String> identifiers = new LinkedHashSet<>();
    private Token token;
    private int accumulators;
    private int depth;
    private int slots;
    private int steps;
    private int passes;
    private int remainders;
    private int pluses;
    private int chained;
    private boolean lastNameWasQuoted;
    private boolean joins;
    private boolean searches;

    Parser(String text) throws SelectorException {
        SelectorPrefixes prefixes = SelectorPrefixes.of(text);
        converts = prefixes.convertsStrings();
        lexer = new Lexer(text.substring(prefixes.length()), prefixes.allowsHyphens());
        token = lexer.next();
    }

    /** Compiles the whole text. */
    Condition selector() throws SelectorException {
        int column = token.column();
        Condition condition = condition(or(), column);
        if (!token.is(Kind.END)) {
            throw unexpected("AND, OR, an operator or the end");
        }
        if (joins && pluses > Selector.MAX_JOINS) {
            throw new SelectorException(
                    column, "found more than " + Selector.MAX_JOINS + " + operators in a selector that joins strings");
        }
        steps += joins ? pluses * STEPS_PER_JOIN : 0;
        return condition;
    }

    /** The header fields and properties named in the text, in order of appearance. */
    Set<String> identifiers() {
        return identifiers;
    }

    /** Whether {@code +} joins strings. It does not in selectors that earlier releases may have stored. */
    boolean joins() {
        return joins;
    }

    /** How many arithmetic results an evaluation has to keep. */
    int accumulators() {
        return accumulators;
    }

    /** How many predicates an evaluation in slices has to remember. */
    int slots() {
        return slots;
    }

    /** Whether a LIKE has to search its text. */
    boolean searches() {
        return searches;
    }

    /** The tokens that an evaluation may visit. */
    int steps() {
        return steps;
    }

    /** How often an evaluation may go through the message's header fields and properties. */
    int passes() {
        return passes;
    }

    private Expression or() throws SelectorException {
        int column = token.column();
        Expression first = and();
        if (!token.is(Kind.OR)) {
            return first;
        }
        List<Condition> conditions = new ArrayList<>();
        conditions.add(condition(first, column));
        while (accept(Kind.OR)) {
            column = token.column();
            conditions.add(condition(and(), column));
        }
        return new Condition.Or(List.copyOf(conditions));
    }

    private Expression and() throws SelectorException {
        int column = token.column();
        Expression first = not();
        if (!token.is(Kind.AND)) {
            return first;
        }
        List<Condition> conditions = new ArrayList<>();
        conditions.add(condition(first, column));
        while (accept(Kind.AND)) {
            column = token.column();
            conditions.add(condition(not(), column));
        }
        return new Condition.And(List.copyOf(conditions));
    }

    private Expression not() throws SelectorException {
        if (!token.is(Kind.NOT)) {
            return equality();
        }
        boolean negated = false;
        while (accept(Kind.NOT)) {
            negated = !negated;
        }
        int column = token.column();
        Condition condition = condition(equality(), column);
        return negated ? new Condition.Not(condition) : condition;
    }

    private Expression equality() throws SelectorException {
        int column = token.column();
        Expression first = sum();
        boolean isChain = startsPredicate();
        Expression left = predicate(first, column);
        while (token.is(Kind.EQUAL) || token.is(Kind.UNEQUAL) || token.is(Kind.IS)) {
            if (isChain) {
                countChained();
            }
            left = token.is(Kind.IS) ? isNull(left) : equalTo(comparable(operand(left), column));
            isChain = true;
        }
        return left;
    }

    private void countChained() throws SelectorException {
        if (++chained > Selector.MAX_DEPTH) {
            throw new SelectorException(
                    token.column(), "found more than " + Selector.MAX_DEPTH + " chained comparisons");
        }
    }

    private boolean startsPredicate() {
        return switch (token.kind()) {
            case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, NOT, BETWEEN, IN, LIKE -> true;
            default -> false;
        };
    }

    private Expression predicate(Expression left, int column) throws SelectorException {
        return switch (token.kind()) {
            case LESS -> ordering(left, Relation.LESS, column);
            case LESS_OR_EQUAL -> ordering(left, Relation.LESS_OR_EQUAL, column);
            case GREATER -> ordering(left, Relation.GREATER, column);
            case GREATER_OR_EQUAL -> ordering(left, Relation.GREATER_OR_EQUAL, column);
            case NOT, BETWEEN, IN, LIKE -> negatablePredicate(left, column, accept(Kind.NOT));
            default -> left;
        };
    }

    private Condition negatablePredicate(Expression left, int column, boolean negated) throws SelectorException {
        if (token.is(Kind.BETWEEN)) {
            return between(left, column, negated);
        }
        Condition condition;
        if (token.is(Kind.IN)) {
            condition = in(left, column);
        } else if (token.is(Kind.LIKE)) {
            condition = like(left, column);
        } else {
            throw unexpected("BETWEEN, IN or LIKE after NOT");
        }
        return negated ? new Condition.Not(condition) : condition;
    }

    private Condition ordering(Expression left, Relation relation, int column) throws SelectorException {
        Operand operand = ordered(left, column, relation.symbol());
        advance();
        int rightColumn = token.column();
        return comparison(operand, relation, ordered(sum(), rightColumn, relation.symbol()));
    }

    private Condition equalTo(Operand left) throws SelectorException {
        Relation relation = advance().is(Kind.EQUAL) ? Relation.EQUAL : Relation.UNEQUAL;
        int column = token.column();
        if (token.isQuotedName() && left instanceof Operand.Identifier && !lastNameWasQuoted) {
            // color = "blue" is nearly always meant as a string, and would silently match nothing
            throw new SelectorException(column, "found \", " + Lexer.EXPECTED_UNQUOTED);
        }
        Expression first = sum();
        if (startsPredicate()) {
            countChained();
        }
        Operand right = comparable(operand(predicate(first, column)), column);
        if (isBoolean(left) == isBoolean(right) || !areLiterals(left, right)) {
            return comparison(left, relation, right);
        }
        if (isBoolean(left)) { // the TCK requires an error for TRUE = 0
            throw new SelectorException(
                    column,
                    "found a literal of another type than the other side, expected TRUE or FALSE on both sides");
        }
        return new Condition.Always(Truth.of(relation == Relation.UNEQUAL));
    }

    private Condition comparison(Operand left, Relation relation, Operand right) {
        boolean converting = converts && StringConversion.appliesTo(left) && StringConversion.appliesTo(right);
        steps += converting ? StringConversion.COST / Selector.COST_PER_STEP : 0;
        Condition.Comparison comparison =
                new Condition.Comparison(comparedWith(left, right), relation, comparedWith(right, left), converting);
        return converting || (canBeLong(left) && canBeLong(right))
                ? new Condition.Pair(comparison, slots++)
                : comparison;
    }

    private Operand comparedWith(Operand operand, Operand other) {
        return MESSAGE_ID.equals(operand)
                        && other instanceof Operand.Constant literal
                        && literal.constant() instanceof String text
                        && CORE_ID.matcher(text).matches()
                ? coreMessageId()
                : operand;
    }

    private Operand coreMessageId() {
        identifiers.add(MessageView.CORE_MESSAGE_ID);
        passes++;
        return new Operand.Identifier(MessageView.CORE_MESSAGE_ID);
    }

    private static boolean canBeLong(Operand operand) {
        return operand instanceof Operand.Identifier || operand instanceof Operand.Chain;
    }

    private static boolean isBoolean(Operand operand) {
        return operand instanceof Operand.Constant literal && literal.constant() instanceof Boolean;
    }

    private static boolean areLiterals(Operand left, Operand right) {
        return left instanceof Operand.Constant && right instanceof Operand.Constant;
    }

    private Condition between(Expression left, int column, boolean negated) throws SelectorException {
        Operand operand = ordered(left, column, "BETWEEN");
        advance();
        int lowColumn = token.column();
        Operand low = ordered(sum(), lowColumn, "BETWEEN");
        expect(Kind.AND, "AND and the upper bound of BETWEEN");
        int highColumn = token.column();
        Operand high = ordered(sum(), highColumn, "BETWEEN");
        if (converts) {
            passes++;
            List<Condition> bounds = List.of(
                    comparison(operand, negated ? Relation.LESS : Relation.GREATER_OR_EQUAL, low),
                    comparison(operand, negated ? Relation.GREATER : Relation.LESS_OR_EQUAL, high));
            return negated ? new Condition.Or(bounds) : new Condition.And(bounds);
        }
        return negated ? new Condition.NotBetween(operand, low, high) : new Condition.Between(operand, low, high);
    }

    private Condition in(Expression left, int column) throws SelectorException {
        Operand identifier = ExpressionRoles.identifier(left, column, "IN");
        advance();
        expect(Kind.OPEN, "( and strings after IN");
        List<String> strings = new ArrayList<>();
        do {
            strings.add(string("a string"));
        } while (accept(Kind.COMMA));
        expect(Kind.CLOSE, ", or ) after a string of IN");
        steps -= 2 * strings.size(); // the list is one look-up
        Set<String> values = new HashSet<>(strings); // unlike Set.copyOf, fast despite collisions
        Condition in = new Condition.In(identifier, values);
        return MESSAGE_ID.equals(identifier) && strings.stream().anyMatch(CORE_ID.asMatchPredicate())
                ? new Condition.Or(List.of(in, new Condition.In(coreMessageId(), values)))
                : in;
    }

    private Condition like(Expression left, int column) throws SelectorException {
        int writtenChars = token.column() - column;
        advance();
        String pattern = string("a pattern, which is a string, after LIKE");
        if (!accept(Kind.ESCAPE)) {
            return like(operand(left), writtenChars, LikePattern.withoutEscape(pattern));
        }
        int escapeColumn = token.column();
        String escape = string("a string of one character after ESCAPE");
        if (escape.codePointCount(0, escape.length()) != 1) {
            throw new SelectorException(
                    escapeColumn,
                    "found the string '" + SelectorException.shorten(escape)
                            + "', expected a string of one character after ESCAPE");
        }
        return like(operand(left), writtenChars, LikePattern.withEscape(pattern, escape.codePointAt(0)));
    }

    private Condition like(Operand operand, int writtenChars, LikePattern pattern) {
        int parts = operand instanceof Operand.Chain ? Selector.MAX_JOINS + 1 : 1;
        joins |= operand instanceof Operand.Chain;
        if (!(operand instanceof Operand.Identifier)) {
            steps += pattern.costPerCharacter() * (writtenChars + parts * NUMBER_CHARS) / Selector.COST_PER_STEP;
        }
        passes += parts * pattern.costPerCharacter();
        searches |= pattern.searches();
        return new Condition.Like(operand, pattern, slots++);
    }

    private Condition isNull(Expression left) throws SelectorException {
        advance();
        boolean negated = accept(Kind.NOT);
        expect(Kind.NULL, "NULL or NOT NULL after IS");
        Condition condition = new Condition.IsNull(operand(left));
        return negated ? new Condition.Not(condition) : condition;
    }

    private Expression sum() throws SelectorException {
        int column = token.column();
        Expression first = product();
        if (!token.is(Kind.PLUS) && !token.is(Kind.MINUS)) {
            return first;
        }
        List<Operand> operands = new ArrayList<>();
        List<Arithmetic> operators = new ArrayList<>();
        operands.add(summand(first, column, token.text()));
        while (token.is(Kind.PLUS) || token.is(Kind.MINUS)) {
            pluses += token.is(Kind.PLUS) ? 1 : 0;
            operators.add(token.is(Kind.PLUS) ? Arithmetic.PLUS : Arithmetic.MINUS);
            String symbol = advance().text();
            column = token.column();
            operands.add(summand(product(), column, symbol));
        }
        return chain(operands, operators);
    }

    private Operand summand(Expression expression, int column, String operator) throws SelectorException {
        if (operator.equals("+")
                && expression instanceof Operand.Constant literal
                && literal.constant() instanceof String) {
            joins = true;
            return literal;
        }
        return number(expression, column, operator);
    }

    private Expression product() throws SelectorException {
        int column = token.column();
        Expression first = signed();
        if (!continuesProduct()) {
            return first;
        }
        List<Operand> operands = new ArrayList<>();
        List<Arithmetic> operators = new ArrayList<>();
        operands.add(number(first, column, token.text()));
        while (continuesProduct()) {
            operators.add(productOperator());
            String symbol = advance().text();
            column = token.column();
            operands.add(number(signed(), column, symbol));
        }
        return chain(operands, operators);
    }

    private boolean continuesProduct() {
        return token.is(Kind.TIMES) || token.is(Kind.DIVIDED_BY) || token.is(Kind.REMAINDER);
    }

    private Arithmetic productOperator() throws SelectorException {
        if (!token.is(Kind.REMAINDER)) {
            return token.is(Kind.TIMES) ? Arithmetic.TIMES : Arithmetic.DIVIDED_BY;
        }
        if (++remainders > Selector.MAX_REMAINDERS) {
            throw new SelectorException(token.column(), "found more than " + Selector.MAX_REMAINDERS + " % operators");
        }
        steps += STEPS_PER_REMAINDER;
        return Arithmetic.REMAINDER;
    }

    private Operand chain(List<Operand> operands, List<Arithmetic> operators) {
        return new Operand.Chain(List.copyOf(operands), List.copyOf(operators), accumulators++);
    }

    private Expression signed() throws SelectorException {
        if (!token.is(Kind.PLUS) && !token.is(Kind.MINUS)) {
            return primary();
        }
        boolean negative = false;
        Token sign = token;
        while (token.is(Kind.PLUS) || token.is(Kind.MINUS)) {
            negative ^= token.is(Kind.MINUS);
            sign = advance();
        }
        if (token.value() == NumberLiteral.ONLY_BEHIND_MINUS && sign.is(Kind.MINUS)) {
            advance();
            return new Operand.Constant(Long.MIN_VALUE); // minus that is itself, so further signs change nothing
        }
        int column = token.column();
        Operand operand = number(primary(), column, sign.text());
        if (operand instanceof Operand.Constant constant) {
            return new Operand.Constant(withSign(negative, (Number) constant.constant()));
        }
        return new Operand.Signed(negative, operand, accumulators++);
    }

    private static Number withSign(boolean negative, Number literal) {
        if (!negative) {
            return literal;
        }
        if (literal instanceof Long exact) {
            return -exact;
        }
        return literal instanceof Float approximate ? (Number) (-approximate) : (Number) (-literal.doubleValue());
    }

    private Expression primary() throws SelectorException {
        return switch (token.kind()) {
            case NUMBER, STRING -> literal();
            case TRUE, FALSE -> new Operand.Constant(advance().is(Kind.TRUE));
            case IDENTIFIER -> identifier();
            case OPEN -> inBrackets();
            case NULL -> {
                advance();
                yield new Operand.Null();
            }
            default -> throw unexpected("a literal, an identifier or (");
        };
    }

    private Operand literal() throws SelectorException {
        if (token.value() == NumberLiteral.ONLY_BEHIND_MINUS) {
            throw new SelectorException(
                    token.column(), "found " + token.text() + ", which does not fit into a Java long");
        }
        return new Operand.Constant(Objects.requireNonNull(advance().value()));
    }

    private Operand identifier() throws SelectorException {
        lastNameWasQuoted = token.isQuotedName();
        String name = lastNameWasQuoted ? String.valueOf(token.value()) : token.text();

        if (OTHER_HEADERS.contains(name)) {
            throw new SelectorException(
                    token.column(),
                    "found " + SelectorException.shorten(name)
                            + ", expected a property or one of the header fields that selectors may name: "
                            + HEADERS_IN_WORDS);
        }
        advance();
        identifiers.add(name);
        passes++;
        return new Operand.Identifier(name);
    }

    private Expression inBrackets() throws SelectorException {
        if (++depth > Selector.MAX_DEPTH) {
            throw new SelectorException(
                    token.column(), "found more than " + Selector.MAX_DEPTH + " nested parentheses");
        }
        advance();
        Expression inner = or();
        expect(Kind.CLOSE, "an operator or )");
        depth--;
        return inner;
    }

    // Tokens

    /** Advances to the next token and returns the previous one. */
    private Token advance() throws SelectorException {
        Token left = token;
        steps++;
        token = lexer.next();
        return left;
    }

    private boolean accept(Kind kind) throws SelectorException {
        if (!token.is(kind)) {
            return false;
        }
        advance();
        return true;
    }

    private void expect(Kind kind, String expected) throws SelectorException {
        if (!accept(kind)) {
            throw unexpected(expected);
        }
    }

    private String string(String expected) throws SelectorException {
        if (!token.is(Kind.STRING)) {
            throw unexpected(expected);
        }
        return (String) Objects.requireNonNull(advance().value());
    }

    private SelectorException unexpected(String expected) {
        return new SelectorException(token.column(), "found " + token.description() + ", expected " + expected);
    }
}
