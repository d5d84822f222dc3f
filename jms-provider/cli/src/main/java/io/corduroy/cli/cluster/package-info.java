/**
 * {@code corduroy cluster}: the commands that do more than run one verb.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.cluster;

import org.jspecify.annotations.NullMarked;
