package io.corduroy.comparison;

/**
 * One generated call.
 *
 * @param name such as {@code Session.createQueue(null) [closed]}; the manual's rows match it
 * @param ownConnection whether it changes its connection, which other calls then cannot share
 * @param action returns the result as {@link Outcomes} describes it
 */
record Call(String name, boolean ownConnection, Fixture.Step<String> action) {}
