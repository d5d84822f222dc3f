package io.corduroy.scale.isolation;

import io.corduroy.harness.Delay;
import java.util.List;
import java.util.Set;

/** No input at all, as the baseline of the benchmark. */
final class IdleServer implements Catalogue {

    @Override
    public Set<String> entryPoints() {
        return Set.of();
    }

    @Override
    public List<CostlyInput> inputs() {
        return List.of(CostlyInput.of("no input", Set.of(), target -> {
            Delay.forMs(Target.size(0, 3_000));
            return "baseline";
        }));
    }
}
