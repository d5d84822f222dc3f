package io.corduroy.simulation;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.simulation.node.Mutant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;

/** Logs that do less to the disk than they say. */
final class DiskMutants {

    private DiskMutants() {}

    private static Mutant on(UnaryOperator<Storage> wrong) {
        return new Mutant() {
            @Override
            public Storage storage(Storage right) {
                return wrong.apply(right);
            }
        };
    }

    static Mutant fsyncsNothing() {
        return on(FsyncsNothing::new);
    }

    private static class FsyncsNothing extends WrongDisk {
        FsyncsNothing(Storage right) {
            super(right);
        }

        @Override
        WrongDisk within(Storage directory) {
            return new FsyncsNothing(directory);
        }

        @Override
        void fsync(LogFile file) {
            // as if it had been
        }
    }

    static Mutant fsyncsNoNames() {
        return on(FsyncsNoNames::new);
    }

    private static class FsyncsNoNames extends WrongDisk {
        FsyncsNoNames(Storage right) {
            super(right);
        }

        @Override
        WrongDisk within(Storage directory) {
            return new FsyncsNoNames(directory);
        }

        @Override
        void fsyncDirectory(Storage directory) {
            // as if it had been
        }
    }

    static Mutant takesAFailedFsyncForDone() {
        return on(TakesAFailedFsyncForDone::new);
    }

    private static class TakesAFailedFsyncForDone extends WrongDisk {
        TakesAFailedFsyncForDone(Storage right) {
            super(right);
        }

        @Override
        WrongDisk within(Storage directory) {
            return new TakesAFailedFsyncForDone(directory);
        }

        @Override
        void fsync(LogFile file) {
            try {
                file.fsync();
            } catch (IOException e) {
                return; // "try again with the next flush"
            }
        }
    }

    static Mutant writesOnlyTheFirstBatchOfAFlush() {
        return on(WritesOnlyTheFirst::new);
    }

    private static class WritesOnlyTheFirst extends WrongDisk {
        WritesOnlyTheFirst(Storage right) {
            super(right);
        }

        @Override
        WrongDisk within(Storage directory) {
            return new WritesOnlyTheFirst(directory);
        }

        @Override
        void write(LogFile file, long offset, List<ByteBuffer> sources) throws IOException {
            super.write(file, offset, sources.subList(0, 1));
        }
    }

    static Mutant confirmsBeforeItFlushes() {
        return new Mutant() {
            @Override
            public boolean confirmsBeforeFlush() {
                return true;
            }
        };
    }
}
