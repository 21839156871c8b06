package org.clusterarium.app.engine.connect;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.clusterarium.app.engine.storage.TextFiles;
import org.clusterarium.model.deployment.Trouble.TroubleException;
import org.clusterarium.model.deployment.Trouble.TroubleKind;
import org.clusterarium.model.text.Failures;
import org.clusterarium.model.text.InputLimit;

/** Reads certificates and private keys from PEM files. Each failure is a {@link TroubleKind#TLS_FILE} that names the file and the cause. */
final class PemFiles {

    private PemFiles() {}

    /**
     * A file, or a text in its place.
     *
     * @param file empty if there is neither; for a text, what messages call it
     */
    record Source(String file, Optional<String> text) {
        /** Changes with the content. */
        Stream<Long> stamps() {
            return text.map(known -> Stream.of((long) known.hashCode()))
                    .orElseGet(() -> Stream.of(new File(file).lastModified(), new File(file).length()));
        }

        @Override
        public String toString() {
            return file;
        }
    }

    /** All certificates of a file; at least one. */
    static List<X509Certificate> certificates(Source source) throws TroubleException {
        String file = source.file();
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            for (PemObject block : blocks(source)) {
                if (block.getType().endsWith("CERTIFICATE")) {
                    certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(block.getContent())));
                }
            }
        } catch (GeneralSecurityException e) {
            throw unusable(file, "has a damaged certificate: " + Failures.message(e));
        }
        if (certificates.isEmpty()) {
            throw unusable(file, "has no certificate in PEM format");
        }
        return certificates;
    }

    /** The private key of a certificate, from PKCS#8, PKCS#1 or SEC 1. */
    static PrivateKey key(Source source, X509Certificate certificate) throws TroubleException {
        String file = source.file();
        PemObject block = blocks(source).stream()
                .filter(one -> one.getType().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> unusable(file, "has no private key in PEM format"));
        // the older formats say in headers that they are encrypted
        if (block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty()) {
            throw unusable(file, "has a password; openssl pkey writes the key without it");
        }
        String algorithm = certificate.getPublicKey().getAlgorithm();
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(asPkcs8(block)));
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw unusable(file, "has no valid " + algorithm + " key, which the certificate needs");
        }
    }

    private static byte[] asPkcs8(PemObject block) throws IOException {
        return switch (block.getType()) {
            case "RSA PRIVATE KEY" ->
                new PrivateKeyInfo(
                                new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                                RSAPrivateKey.getInstance(block.getContent()))
                        .getEncoded();
            case "EC PRIVATE KEY" -> {
                ECPrivateKey key = ECPrivateKey.getInstance(block.getContent());
                yield new PrivateKeyInfo(
                                new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()),
                                key)
                        .getEncoded();
            }
            default -> block.getContent();
        };
    }

    private static List<PemObject> blocks(Source source) throws TroubleException {
        String file = source.file();
        File place = new File(file);
        if (source.text().isEmpty() && (!place.isFile() || place.length() > InputLimit.SECRET_FILE.bytes())) {
            throw unusable(file, place.isFile() ? "is larger than " + InputLimit.SECRET_FILE.amount() : "is no file");
        }
        try {
            // a terminal or a chat indents and pads the lines
            String text = (source.text().isPresent()
                            ? source.text().get()
                            : TextFiles.read(place.toPath(), InputLimit.SECRET_FILE))
                    .lines()
                    .map(String::strip)
                    .collect(Collectors.joining("\n"));
            PemReader reader = new PemReader(new StringReader(text));
            List<PemObject> blocks = new ArrayList<>();
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
            return blocks;
        } catch (IOException | RuntimeException e) {
            throw unusable(file, "cannot be read as PEM: " + Failures.message(e));
        }
    }

    static TroubleException unusable(String file, String cause) {
        return new TroubleException(TroubleKind.TLS_FILE, file + " " + cause);
    }
}
