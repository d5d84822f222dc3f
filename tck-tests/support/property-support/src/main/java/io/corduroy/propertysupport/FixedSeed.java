package io.corduroy.propertysupport;

import java.util.List;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every jqwik property without a seed of its own the seed {@code -Dproperty.seed}, by default 1. A failure names
 * its seed and sample, because jqwik reports them on standard output, which the build redirects to a file.
 */
public final class FixedSeed implements AroundPropertyHook {
    private static final int SAMPLE_CHARS = 2_000;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (context.attributes().seed().isEmpty()) {
            context.attributes().setSeed(System.getProperty("property.seed", "1"));
        }
        PropertyExecutionResult result = property.execute();
        result.throwable().ifPresent(failure -> failure.addSuppressed(new Replay(context, result)));
        return result;
    }

    private static final class Replay extends Exception {
        private static final long serialVersionUID = 1;

        Replay(PropertyLifecycleContext context, PropertyExecutionResult result) {
            super(
                    ("replay with -Dproperty.seed=%s -Dtest=%s; sample: %." + SAMPLE_CHARS + "s")
                            .formatted(
                                    context.attributes().seed().orElseThrow(),
                                    context.containerClass().getSimpleName(),
                                    result.falsifiedParameters().orElse(List.of())),
                    null,
                    false,
                    false);
        }
    }
}
