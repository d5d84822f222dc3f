package io.corduroy.tck.container;

import io.corduroy.tck.container.TestClass.Vehicle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ArchivePath;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.asset.ArchiveAsset;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.asset.ClassAsset;
import org.jboss.shrinkwrap.api.asset.ClassLoaderAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Does a deployer's work on one of the TCK's applications: binds it to the adapter and to a shard's connection factories. */
final class Application {

    static final String VEHICLE_BEAN = "vehicle";
    static final String VEHICLE_CONTEXT = "vehicle";

    private static final String SUN_EJB_JAR = "/META-INF/sun-ejb-jar.xml";
    private static final String DEFAULT_VEHICLE_BINDING =
            "com/sun/ts/tests/common/vehicle/ejb/ejb_vehicle_ejb.jar.sun-ejb-jar.xml";

    private final TestClass tests;
    private final Shard shard;
    private final Resources resources;

    Application(TestClass tests, Shard shard, Resources resources) {
        this.tests = tests;
        this.shard = shard;
        this.resources = resources;
    }

    /** Writes the archive into a folder and returns its name, without {@code .ear}. */
    String write(Path folder) throws IOException, InterruptedException, ReflectiveOperationException {
        EnterpriseArchive ear = tests.application();
        for (ArchivePath path : paths(ear, "/[^/]+\\.[jw]ar")) {
            bind(((ArchiveAsset) ear.get(path).getAsset()).getArchive());
            if (path.get().endsWith("_vehicle_web.war")) {
                ear.move(path.get(), "/" + shard.own(VEHICLE_CONTEXT) + ".war");
            }
        }
        String name = shard.own(ear.getName().replace(".ear", ""));
        ear.as(ZipExporter.class).exportTo(folder.resolve(name + ".ear").toFile(), true);
        return name;
    }

    private void bind(Archive<?> module) throws IOException, InterruptedException {
        Set<String> beans = new HashSet<>();
        boolean namesDestinations = false;
        for (ArchivePath path : paths(module, ".*\\.class")) {
            byte[] code = read(module, path);
            namesDestinations |= new String(code, StandardCharsets.ISO_8859_1).contains("destinationLookup");
            replace(module, path.get(), Bytecode.withAdapter(code, beans::add));
        }
        for (ArchivePath path : paths(module, "/\\w+-INF/(ejb-jar|web|application-client)\\.xml")) {
            Document descriptor = Xml.parse(read(module, path));
            namesDestinations |=
                    descriptor.getDocumentElement().getTextContent().contains("destinationLookup");
            Xml.all(descriptor, "message-driven")
                    .forEach(bean -> Xml.text(bean, "ejb-name").ifPresent(beans::add));
            Xml.all(descriptor, "jms-connection-factory").forEach(Application::nameAdapter);
            Xml.all(descriptor, "jms-destination").forEach(Application::nameAdapter);
            replace(module, path.get(), Xml.bytesOf(descriptor));
        }
        if (module.getName().endsWith("_vehicle_ejb.jar") && !module.contains(SUN_EJB_JAR)) {
            module.add(new ClassLoaderAsset(DEFAULT_VEHICLE_BINDING), SUN_EJB_JAR); // for its JNDI name
        }
        for (ArchivePath path : paths(module, "/\\w+-INF/sun-.*\\.xml")) {
            Document descriptor = Xml.parse(read(module, path));
            bindReferences(descriptor);
            for (Element bean : Xml.all(descriptor, "ejb")) {
                if (beans.contains(Xml.text(bean, "ejb-name").orElse(""))) {
                    bindMessageDriven(bean, namesDestinations);
                }
            }
            replace(module, path.get(), Xml.bytesOf(descriptor));
        }
        if (tests.vehicle() == Vehicle.APPCLIENT && module.contains("/META-INF/MANIFEST.MF")) {
            addLauncher(module);
        }
    }

    private static void nameAdapter(Element definition) {
        Element next = Xml.child(
                        definition, "user", "password", "client-id", "destination-name", "property", "transactional")
                .orElse(null);
        definition.insertBefore(Xml.append(definition, "resource-adapter", Shard.ADAPTER), next);
    }

    private void bindReferences(Document descriptor) throws IOException, InterruptedException {
        for (Element jndiName : Xml.all(descriptor, "jndi-name")) {
            String name = jndiName.getTextContent().strip();
            Element owner = (Element) jndiName.getParentNode();
            if (name.startsWith("jms/")) {
                jndiName.setTextContent(resources.factory(name, shard));
            } else if (!owner.getTagName().startsWith("ejb")) {
                resources.destination(name);
            } else if (Xml.text(owner, "ejb-name").orElse("").endsWith("EJBVehicle")
                    || Xml.text(owner, "ejb-ref-name").orElse("").endsWith("EJBVehicle")) {
                jndiName.setTextContent(shard.own(VEHICLE_BEAN));
            }
        }
    }

    /** GlassFish turns the elements of older beans into activation properties only for its own provider. */
    private void bindMessageDriven(Element bean, boolean namesDestination) throws IOException, InterruptedException {
        Element adapter = Xml.append(bean, "mdb-resource-adapter", "");
        Xml.append(adapter, "resource-adapter-mid", Shard.ADAPTER);
        Optional<String> destination = Xml.text(bean, "jndi-name");
        if (namesDestination || destination.isEmpty()) {
            return;
        }
        Element properties = Xml.append(adapter, "activation-config", "");
        resources.destination(destination.get());
        set(properties, "url", shard.url());
        set(properties, "destinationLookup", destination.get());
        Xml.child(bean, "mdb-connection-factory").ifPresent(factory -> {
            set(
                    properties,
                    "connectionFactoryLookup",
                    Xml.text(factory, "jndi-name").orElseThrow());
            bean.removeChild(factory);
        });
        Xml.text(bean, "jms-durable-subscription-name").ifPresent(name -> set(properties, "subscriptionName", name));
    }

    private static void set(Element properties, String name, String value) {
        Element property = Xml.append(properties, "activation-config-property", "");
        Xml.append(property, "activation-config-property-name", name);
        Xml.append(property, "activation-config-property-value", value);
    }

    private void addLauncher(Archive<?> client) {
        String manifest = "Manifest-Version: 1.0\nMain-Class: " + Bytecode.LAUNCHER.replace('/', '.') + "\n";
        replace(client, "/META-INF/MANIFEST.MF", manifest.getBytes(StandardCharsets.UTF_8));
        replace(
                client,
                Bytecode.LAUNCHER + ".class",
                Bytecode.launcherOf(tests.type().getSuperclass()));
        client.add(new ClassAsset(ClientMain.class), ClientMain.class.getName().replace('.', '/') + ".class");
    }

    private static List<ArchivePath> paths(Archive<?> archive, String pattern) {
        return List.copyOf(archive.getContent(Filters.include(pattern)).keySet());
    }

    private static byte[] read(Archive<?> archive, ArchivePath path) throws IOException {
        try (InputStream bytes = archive.get(path).getAsset().openStream()) {
            return bytes.readAllBytes();
        }
    }

    private static void replace(Archive<?> archive, String path, byte[] bytes) {
        archive.delete(path);
        archive.add(new ByteArrayAsset(bytes), path);
    }
}
