package io.corduroy.selector;

/** What an expression may be used for. Each method returns it in that role, or refuses it. */
final class ExpressionRoles {
    private ExpressionRoles() {}

    static Condition condition(Expression expression, int column) throws SelectorException {
        if (expression instanceof Condition condition) {
            return condition;
        }
        if (expression instanceof Operand.Identifier || expression instanceof Operand.Null) {
            return new Condition.Flag((Operand) expression);
        }
        if (expression instanceof Operand.Constant constant && constant.constant() instanceof Boolean value) {
            return new Condition.Always(Truth.of(value));
        }
        throw new SelectorException(column, "found a value, expected a boolean expression");
    }

    static Operand operand(Expression expression) {
        return expression instanceof Condition condition ? new Operand.Outcome(condition) : (Operand) expression;
    }

    static Operand number(Expression expression, int column, String operator) throws SelectorException {
        Operand operand = operand(expression);
        if (!operand.canBeNumber()) {
            throw new SelectorException(
                    column, "found " + kindOf(operand) + ", expected a number: " + operator + " is for numbers only");
        }
        return operand;
    }

    static Operand ordered(Expression expression, int column, String operator) throws SelectorException {
        return comparable(number(expression, column, operator), column);
    }

    static Operand comparable(Operand operand, int column) throws SelectorException {
        if (operand instanceof Operand.Null) {
            throw new SelectorException(
                    column, "found \"NULL\", expected a literal, an identifier or ( (to test for NULL write IS NULL)");
        }
        return operand;
    }

    private static String kindOf(Operand operand) {
        if (operand instanceof Operand.Constant constant) {
            return constant.constant() instanceof String string
                    ? "the string '" + SelectorException.shorten(string) + "'"
                    : "a boolean value";
        }
        return "a condition";
    }

    static Operand identifier(Expression expression, int column, String operator) throws SelectorException {
        if (expression instanceof Operand.Identifier identifier) {
            return identifier;
        }
        throw new SelectorException(column, "found something else, expected an identifier before " + operator);
    }
}
