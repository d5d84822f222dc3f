package io.corduroy.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.Environment;

/** The application's properties as Spring Boot binds them, each with the precedence of its source. */
final class RankedProperties {

    /**
     * A property that is set.
     *
     * @param rank position of the first property source that sets it; a lower rank overrides a higher one
     */
    record RankedKey(String name, int rank) {}

    private final Environment environment;
    private final List<ConfigurationPropertySource> sources = new ArrayList<>();

    RankedProperties(Environment environment) {
        this.environment = environment;
        ConfigurationPropertySources.get(environment).forEach(sources::add);
    }

    /** Finds a property in any spelling that Spring binds to the name. */
    Optional<RankedKey> find(String name) {
        ConfigurationPropertyName parsed = ConfigurationPropertyName.adapt(name, '.');
        return IntStream.range(0, sources.size())
                .filter(rank -> sources.get(rank).getConfigurationProperty(parsed) != null)
                .mapToObj(rank -> new RankedKey(name, rank))
                .findFirst();
    }

    /** The properties below a prefix in order of precedence, by the names that their sources list. */
    Stream<RankedKey> below(String prefix) {
        ConfigurationPropertyName parent = ConfigurationPropertyName.of(prefix);
        return IntStream.range(0, sources.size())
                .boxed()
                .flatMap(rank -> sources.get(rank) instanceof IterableConfigurationPropertySource listed
                        ? listed.stream().filter(parent::isAncestorOf).map(name -> new RankedKey(name.toString(), rank))
                        : Stream.empty());
    }

    /**
     * Whether a key from {@link #below} is the property {@code name}. {@code A_B_C} in the environment is listed as
     * {@code a.b.c} and also sets {@code a.b-c}; in a file, {@code a.b.c} does not.
     */
    boolean isSpellingOf(RankedKey listed, String name) {
        return RelaxedNames.flat(listed.name()).equals(RelaxedNames.flat(name))
                && sources.get(listed.rank()).getConfigurationProperty(ConfigurationPropertyName.of(name)) != null;
    }

    <T> Optional<T> value(String name, Bindable<T> type) {
        return Optional.ofNullable(Binder.get(environment).bind(name, type).orElse(null));
    }

    /** Binds {@code corduroy.*} with further properties of the lowest precedence. */
    CorduroyProperties bindWith(Map<String, String> defaults) {
        List<ConfigurationPropertySource> all = new ArrayList<>(sources);
        all.add(new MapConfigurationPropertySource(defaults));
        return new Binder(all, new PropertySourcesPlaceholdersResolver(environment))
                .bindOrCreate("corduroy", CorduroyProperties.class);
    }
}
