package org.clusterarium.app.cli.lab;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.clusterarium.simulator.lab.LabTls;

/** Creates the certificates and the key of a lab with TLS. The private key of the CA is never saved, so it cannot sign anything else. */
final class LabCertificates {
    private static final X500Name AUTHORITY = new X500Name("CN=Clusterarium lab authority");
    private static final X500Name NODES = new X500Name("CN=Clusterarium lab");
    private static final AlgorithmIdentifier SIGNATURE = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
    private static final Duration LIFETIME = Duration.ofDays(3650);

    private final KeyPair authority = newKeys();

    private LabCertificates() throws GeneralSecurityException {}

    /** Makes the files if the folder has none of them. Clients can therefore keep trusting the same file. */
    static void provide(LabTls tls) throws IOException {
        if (Stream.of(tls.authority(), tls.certificate(), tls.key()).anyMatch(Files::exists)) {
            return;
        }
        try {
            new LabCertificates().write(tls);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private void write(LabTls tls) throws IOException, GeneralSecurityException {
        ExtensionsGenerator caExtensions = new ExtensionsGenerator();
        caExtensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        caExtensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        ExtensionsGenerator nodeExtensions = new ExtensionsGenerator();
        nodeExtensions.addExtension(Extension.subjectAlternativeName, false, loopbackNames());
        KeyPair nodes = newKeys();

        Files.createDirectories(tls.folder());
        if (tls.folder().getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(
                    tls.key(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        pem(tls.key(), "PRIVATE KEY", nodes.getPrivate().getEncoded());
        pem(tls.authority(), "CERTIFICATE", certificate(AUTHORITY, authority, caExtensions));
        pem(tls.certificate(), "CERTIFICATE", certificate(NODES, nodes, nodeExtensions));
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    /** Every address that a host of a lab can have. */
    private static GeneralNames loopbackNames() {
        return new GeneralNames(Stream.concat(
                        Stream.of(new GeneralName(GeneralName.dNSName, "localhost")),
                        IntStream.range(1, 255)
                                .mapToObj(last -> new GeneralName(GeneralName.iPAddress, "127.0.0." + last)))
                .toArray(GeneralName[]::new));
    }

    private byte[] certificate(X500Name subject, KeyPair keys, ExtensionsGenerator extensions)
            throws IOException, GeneralSecurityException {
        // Python refuses certificates without these two
        extensions.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(identifier(keys)));
        extensions.addExtension(
                Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(identifier(authority)));
        Instant from = Instant.now().minus(Duration.ofDays(1));
        V3TBSCertificateGenerator fields = new V3TBSCertificateGenerator();
        fields.setSerialNumber(new ASN1Integer(new BigInteger(120, new SecureRandom())));
        fields.setSignature(SIGNATURE);
        fields.setIssuer(AUTHORITY);
        fields.setSubject(subject);
        fields.setStartDate(new Time(Date.from(from)));
        fields.setEndDate(new Time(Date.from(from.plus(LIFETIME))));
        fields.setSubjectPublicKeyInfo(
                SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded()));
        fields.setExtensions(extensions.generate());
        TBSCertificate unsigned = fields.generateTBSCertificate();
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(authority.getPrivate());
        signature.update(unsigned.getEncoded("DER"));
        return new DERSequence(new ASN1Encodable[] {unsigned, SIGNATURE, new DERBitString(signature.sign())})
                .getEncoded();
    }

    private static byte[] identifier(KeyPair keys) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(keys.getPublic().getEncoded());
    }

    private static void pem(Path file, String kind, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        Files.write(file, List.of("-----BEGIN " + kind + "-----", text, "-----END " + kind + "-----"));
    }
}
