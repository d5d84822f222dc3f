package io.corduroy.features;

import java.io.Serializable;

/** A class that Classic and Corduroy do not deserialize by default. */
record Order(int number) implements Serializable {}
