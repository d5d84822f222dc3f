package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Each rule switched off by itself: the simulation has to notice, else either it looks away or the rule is not needed. */
class MutantsTest {
    private static final int SEEDS = 3000;

    /** Rules of which one does not hold. The search starts at a seed known to detect that, to keep it short. */
    record Mutant(String name, int firstSeed, SafetyRules rules) {}

    static List<Mutant> mutants() {
        return List.of(
                new Mutant("two promises in an epoch", 70, new SafetyRules() {
                    @Override
                    boolean mayVote(StoredVote given, long epoch, long to) {
                        return epoch >= given.epoch();
                    }
                }),
                new Mutant("voters that have lost their disks", 7, new SafetyRules() {
                    @Override
                    boolean isVoter(Membership membership, int node, long disk) {
                        return membership.isVoter(node);
                    }
                }),
                new Mutant("a first leader that not everybody has elected", 12, new SafetyRules() {
                    @Override
                    int votesToLead(Membership membership) {
                        return membership.majority();
                    }
                }),
                new Mutant("promises that a crash takes back", 338, new SafetyRules() {
                    @Override
                    boolean isSaved(StoredVote given, StoredVote saved) {
                        return true;
                    }
                }),
                new Mutant("leaders that lack something", 1, new SafetyRules() {
                    @Override
                    boolean isUpToDate(long lastEpoch, long endPosition, long ownLastEpoch, long ownEndPosition) {
                        return true;
                    }
                }),
                new Mutant("former leaders that are followed", 3, new SafetyRules() {
                    @Override
                    boolean mayFollow(long epoch, long votedEpoch) {
                        return true;
                    }
                }),
                new Mutant("batches appended without a look at the one before", 0, new SafetyRules() {
                    @Override
                    boolean isEqualUpTo(long ownEpochThere, long leadersEpochThere) {
                        return ownEpochThere >= 0;
                    }
                }),
                new Mutant("late requests that take back what came after them", 0, new SafetyRules() {
                    @Override
                    boolean isHeld(long ownEpochAtItsEnd, long batchEpoch) {
                        return false;
                    }
                }),
                new Mutant("followers that vouch for what is not forced", 56, new SafetyRules() {
                    @Override
                    long matchPosition(long provenPosition, long durablePosition) {
                        return provenPosition;
                    }
                }),
                new Mutant("followers that vouch for what is not proven", 0, new SafetyRules() {
                    @Override
                    long matchPosition(long provenPosition, long durablePosition) {
                        return durablePosition;
                    }
                }),
                new Mutant("a leader that counts what it has not forced", 158, new SafetyRules() {
                    @Override
                    long leadersMatchPosition(long durablePosition, long endPosition) {
                        return endPosition;
                    }
                }),
                new Mutant("batches of earlier reigns committed by counting copies", 139, new SafetyRules() {
                    @Override
                    boolean mayCommit(long position, long epochStart) {
                        return true;
                    }
                }),
                new Mutant("followers that commit what is not proven", 0, new SafetyRules() {
                    @Override
                    long followersCommitPosition(long leadersCommitPosition, long provenPosition) {
                        return leadersCommitPosition;
                    }
                }),
                new Mutant("voters that elect while a leader is heard", 68, new SafetyRules() {
                    @Override
                    boolean isBound(long sinceHeardNs, long boundNs) {
                        return false;
                    }
                }),
                new Mutant("leaders that serve unheard", 14, new SafetyRules() {
                    @Override
                    boolean hasLease(long sinceSentNs, long leaseNs) {
                        return true;
                    }
                }),
                new Mutant("memberships changed by leaps", 5, new SafetyRules() {
                    @Override
                    boolean mayChange(Membership from, Membership to, boolean epochCommitted, boolean formerCommitted) {
                        return true;
                    }
                }));
    }

    @TestFactory
    Stream<DynamicTest> everyRuleIsNeeded() {
        return mutants().stream()
                .map(mutant -> DynamicTest.dynamicTest(mutant.name(), () -> {
                    int seed = mutant.firstSeed();
                    while (seed < SEEDS && isSound(seed, mutant.rules())) {
                        seed++;
                    }
                    System.out.println(mutant.name() + ": detected by seed " + seed);
                    assertThat(seed).as("seeds that did not notice").isLessThan(SEEDS);
                }));
    }

    private static boolean isSound(long seed, SafetyRules rules) {
        try {
            new SimulatedCluster(seed, rules).run(600);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }
}
