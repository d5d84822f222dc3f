package io.corduroy.protocol.operation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Where the steps of an operation are prepared. Steps are numbered from 0 in this order. A stage starts when the one before
 * it is complete.
 *
 * @param stages for each stage, the partition of each of its steps
 */
public record OperationPlan(List<List<Integer>> stages) {

    /** Copies the lists and drops empty stages. */
    public OperationPlan {
        stages = stages.stream()
                .filter(stage -> !stage.isEmpty())
                .map(List::copyOf)
                .toList();
    }

    /**
     * Reads a text such as {@code 3;1,2,1}.
     *
     * @throws NumberFormatException if it is not a plan
     */
    public static OperationPlan parse(String text) {
        List<List<Integer>> stages = new ArrayList<>();
        for (String stage : text.isEmpty() ? new String[0] : text.split(";", -1)) {
            stages.add(Arrays.stream(stage.split(",", -1)).map(Integer::valueOf).toList());
        }
        return new OperationPlan(stages);
    }

    /** The form in frames and records. */
    public String text() {
        return stages.stream()
                .map(stage -> stage.stream().map(String::valueOf).collect(Collectors.joining(",")))
                .collect(Collectors.joining(";"));
    }
}
