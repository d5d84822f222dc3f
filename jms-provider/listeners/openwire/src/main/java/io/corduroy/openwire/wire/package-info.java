/**
 * The commands of OpenWire 10 to 12 and their loose encoding, without cache and stack traces.
 *
 * <pre>
 * frame      length i32, type u8, fields
 * command    command ID i32, response required u8, further fields
 * string     present u8 [length u16, modified UTF-8]
 * bytes      present u8 [length i32, bytes]
 * structure  present u8 [type u8, fields]
 * array      present u8 [count i16, structures]
 * </pre>
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.openwire.wire;

import org.jspecify.annotations.NullMarked;
