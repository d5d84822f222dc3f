package io.corduroy.selector;

/** A node of a selector's syntax tree: a three-valued condition or an operand. */
sealed interface Expression permits Condition, Operand {}
