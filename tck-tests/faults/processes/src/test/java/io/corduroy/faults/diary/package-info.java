/** What applications did and saw, as they wrote it down themselves, and the judgment of it: pure but for the files. */
@NullMarked
package io.corduroy.faults.diary;

import org.jspecify.annotations.NullMarked;
