package io.corduroy.server.login;

import io.corduroy.server.config.ConfigException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.URIParameter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;

/** One entry of a JAAS file, validated at startup. The JVM-wide JAAS configuration is neither read nor changed. */
final class JaasFile {

    private final String entry;
    private final Configuration configuration;
    private final ClassLoader loader;

    JaasFile(Path file, String entry) {
        this.entry = entry;
        String where = "login.jaas " + file + ": ";
        try {
            configuration = Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
        } catch (GeneralSecurityException e) {
            String reason =
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
            throw new ConfigException(where + reason.replaceAll("\\s+", " "), e);
        }
        AppConfigurationEntry[] modules = configuration.getAppConfigurationEntry(entry);
        if (modules == null) {
            throw new ConfigException(where + "there is no entry \"" + entry + "\"; see login.jaas-entry");
        }
        List<String> classes = Arrays.stream(modules)
                .map(AppConfigurationEntry::getLoginModuleName)
                .toList();
        loader = Stream.of(
                        JaasFile.class.getClassLoader(), Thread.currentThread().getContextClassLoader())
                .filter(candidate -> classes.stream().allMatch(name -> hasModule(candidate, name)))
                .findFirst()
                .orElseThrow(() -> new ConfigException(where + "cannot load the login modules " + classes
                        + "; check the names and add their jars to CORDUROY_CLASSPATH"));
        for (AppConfigurationEntry module : modules) {
            if (module.getLoginModuleName().equals(LdapLoginModule.class.getName())) {
                new LdapDirectory(module.getOptions()).validate();
            }
        }
    }

    private static boolean hasModule(ClassLoader loader, String name) {
        try {
            return LoginModule.class.isAssignableFrom(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Must be the context class loader of threads that call {@link #newContext}. */
    ClassLoader loader() {
        return loader;
    }

    LoginContext newContext(CallbackHandler credentials) throws LoginException {
        return new LoginContext(entry, new Subject(), credentials, configuration);
    }
}
