package io.corduroy.scale.isolation;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The entry points of one kind, such as client frames, and their costliest inputs. */
interface Catalogue {

    /** Every catalogue. The test and the benchmark run them in this order. */
    List<Catalogue> ALL = List.of(
            new IdleServer(),
            new FrameInputs(),
            new KafkaInputs(),
            new OpenWireInputs(),
            new AmqpInputs(),
            new StompInputs(),
            new CoreInputs(),
            new WebSocketInputs(),
            new HttpInputs(),
            new VerbInputs());

    /** All entry points of this kind, taken from the product's own tables, so that a new one appears here by itself. */
    Set<String> entryPoints();

    /** Together they must cover {@link #entryPoints()}. */
    List<CostlyInput> inputs();

    /** The inputs of all catalogues whose names contain the regular expression in the property {@code inputs}. */
    static List<CostlyInput> selectedInputs() {
        return inputsNamed(System.getProperty("inputs", ""));
    }

    static List<CostlyInput> inputsNamed(String regex) {
        Pattern wanted = Pattern.compile(regex);
        return ALL.stream()
                .flatMap(catalogue -> catalogue.inputs().stream())
                .filter(input -> wanted.matcher(input.name()).find())
                .toList();
    }
}
