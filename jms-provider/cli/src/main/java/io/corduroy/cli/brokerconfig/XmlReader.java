package io.corduroy.cli.brokerconfig;

import io.corduroy.server.config.ConfigException;
import io.corduroy.transport.text.TextInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.ext.DefaultHandler2;

/** Parses one XML file into items. It opens nothing that the file names. */
final class XmlReader extends DefaultHandler2 {
    private static final int MAX_DEPTH = 64;

    private final String file;
    private final PlaceholderResolver placeholders;
    private final Deque<ConfigItem> open = new ArrayDeque<>();
    private @Nullable Locator locator;

    private XmlReader(String file, PlaceholderResolver placeholders) {
        this.file = file;
        this.placeholders = placeholders;
        open.push(new ConfigItem(file, "", placeholders));
    }

    static ConfigItem read(String file, byte[] bytes, PlaceholderResolver placeholders) {
        XmlReader reader = new XmlReader(file, placeholders);
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
            factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            SAXParser parser = factory.newSAXParser();
            parser.setProperty("http://xml.org/sax/properties/declaration-handler", reader);
            // The byte order mark overrides the declaration, which an editor leaves as it was when it changes the
            // encoding.
            TextInput text = TextInput.of(new ByteArrayInputStream(bytes));
            InputSource source = new InputSource(text.bytes());
            text.charset().map(Charset::name).ifPresent(source::setEncoding);
            parser.parse(source, reader);
            return reader.open.element().children.get(0);
        } catch (SAXException | IOException | ParserConfigurationException e) {
            String line = e instanceof SAXParseException at ? ":" + at.getLineNumber() : "";
            // What the parser quotes may be part of a password with an unescaped character.
            throw new ConfigException(file + line + ": invalid XML: "
                    + String.valueOf(e.getMessage()).replaceAll("\"[^\"]*\"", "\"...\""));
        }
    }

    @Override
    public void setDocumentLocator(Locator position) {
        locator = position;
    }

    @Override
    public void startElement(String uri, String localName, String name, Attributes attributes) throws SAXException {
        if (open.size() > MAX_DEPTH) {
            throw new SAXParseException("elements are nested more than " + MAX_DEPTH + " deep", locator);
        }
        ConfigItem item = new ConfigItem(
                file + ":" + Objects.requireNonNull(locator).getLineNumber(),
                name.substring(name.indexOf(':') + 1),
                placeholders);
        for (int i = 0; i < attributes.getLength(); i++) {
            ConfigItem attribute = item.add(attributes.getQName(i), attributes.getValue(i));
            if (attribute.name.matches("xmlns(:.*)?|.*:schemaLocation|id")) {
                attribute.unnecessary("XML syntax");
            }
        }
        open.element().children.add(item);
        open.push(item);
    }

    @Override
    public void endElement(String uri, String localName, String name) {
        open.pop();
    }

    @Override
    public void characters(char[] characters, int start, int length) {
        open.element().text.append(characters, start, length);
    }

    @Override
    public void externalEntityDecl(String name, String publicId, String systemId) throws SAXException {
        skippedEntity(name);
    }

    @Override
    public void skippedEntity(String name) throws SAXException {
        throw new SAXParseException("external entities are not read; paste their content or use xi:include", locator);
    }
}
