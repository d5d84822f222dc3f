package io.corduroy.cli.setup;

import io.corduroy.transport.tls.PemBlock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.Random;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** A cluster's own certificate authority. It signs only the certificates of that cluster's nodes, which trust whatever it signs. */
record Authority(X509Certificate certificate, PrivateKey key) {
    private static final Duration LIFE = Duration.ofDays(20 * 365);

    /** A certificate is valid from so long before its creation, because another machine's clock may be behind. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    private static final AlgorithmIdentifier ALGORITHM = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

    /** A certificate and its key, in PEM. */
    record Identity(String certificate, String key) {}

    static Authority create(Instant now, Random random) throws IOException, GeneralSecurityException {
        KeyPair keys = newKeys();
        X500Name name = new X500Name("CN=Corduroy cluster " + HexFormat.of().toHexDigits(random.nextInt()));
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        V3TBSCertificateGenerator fields = fieldsOf(name, keys.getPublic(), extensions, now, now.plus(LIFE), random);
        fields.setIssuer(name);
        return new Authority(sign(fields, keys.getPrivate()), keys.getPrivate());
    }

    static Authority read(Path certificate, Path key) throws IOException, GeneralSecurityException {
        try (Reader text = Files.newBufferedReader(key, StandardCharsets.ISO_8859_1);
                PemReader pem = new PemReader(text)) {
            PemObject block = pem.readPemObject();
            if (block == null) {
                throw new GeneralSecurityException(key + " contains no key in PEM format");
            }
            return new Authority(
                    PemBlock.certificates(certificate)[0],
                    KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(block.getContent())));
        }
    }

    Identity identity() throws IOException, GeneralSecurityException {
        return identityOf(certificate, key);
    }

    /** The certificate serves a node's clients, and proves the node to the others. */
    Identity issue(Host host, Instant now, Duration life, Random random) throws IOException, GeneralSecurityException {
        Instant end = now.plus(life);
        if (end.isAfter(certificate.getNotAfter().toInstant())) {
            throw new GeneralSecurityException("it would outlive the cluster's CA, which expires at "
                    + certificate.getNotAfter().toInstant() + "; lower --days");
        }
        KeyPair keys = newKeys();
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
        }));
        extensions.addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(
                        new GeneralName(host.isAddress() ? GeneralName.iPAddress : GeneralName.dNSName, host.name())));
        extensions.addExtension(
                Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(idOf(certificate.getPublicKey())));
        // A common name may have only 64 characters, and clients check the alternative name.
        V3TBSCertificateGenerator fields =
                fieldsOf(new X500Name("CN=Corduroy node"), keys.getPublic(), extensions, now, end, random);
        fields.setIssuer(
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()));
        X509Certificate issued = sign(fields, key);
        issued.verify(certificate.getPublicKey()); // the two files of the CA may not belong together
        return identityOf(issued, keys.getPrivate());
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    private static byte[] idOf(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 20);
    }

    @SuppressWarnings("JavaUtilDate") // the library takes dates
    private static V3TBSCertificateGenerator fieldsOf(
            X500Name subject, PublicKey key, ExtensionsGenerator extensions, Instant now, Instant end, Random random)
            throws IOException, GeneralSecurityException {
        extensions.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(idOf(key)));
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(new BigInteger(127, random).add(BigInteger.ONE)));
        fields.setSignature(ALGORITHM);
        fields.setSubject(subject);
        fields.setStartDate(new Time(Date.from(now.minus(BACKDATED))));
        fields.setEndDate(new Time(Date.from(end)));
        fields.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
        fields.setExtensions(extensions.generate());
        return fields;
    }

    private static X509Certificate sign(V3TBSCertificateGenerator fields, PrivateKey key)
            throws IOException, GeneralSecurityException {
        TBSCertificate unsigned = fields.generateTBSCertificate();
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(unsigned.getEncoded("DER"));
        byte[] signed = new DERSequence(new ASN1Encodable[] {unsigned, ALGORITHM, new DERBitString(signature.sign())})
                .getEncoded("DER");
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    private static Identity identityOf(X509Certificate certificate, PrivateKey key)
            throws IOException, GeneralSecurityException {
        return new Identity(pem(certificate), pem("PRIVATE KEY", key.getEncoded()));
    }

    static String pem(X509Certificate... certificates) throws IOException, GeneralSecurityException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate each : certificates) {
            text.append(pem("CERTIFICATE", each.getEncoded()));
        }
        return text.toString();
    }

    private static String pem(String label, byte[] content) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter pem = new PemWriter(text)) {
            pem.writeObject(new PemObject(label, content));
        }
        return text.toString();
    }
}
