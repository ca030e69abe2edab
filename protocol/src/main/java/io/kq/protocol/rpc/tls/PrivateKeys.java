package io.kq.protocol.rpc.tls;

import io.kq.protocol.rpc.tls.PemFile.EncodedKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Decodes the private key of a known public key.
 *
 * <p>The JDK reads only PKCS #8, which is a PKCS #1 or SEC 1 key plus the name of its algorithm
 * (RFC 5208). The public key supplies that name, so nothing has to be parsed here and clients need
 * no ASN.1 library.
 */
final class PrivateKeys {

    /** For error messages. */
    private static final String SUPPORTED = "RSA, ECDSA (P-256, P-384, P-521), Ed25519 and Ed448";

    /**
     * The curves of TLS 1.3 (RFC 8446, 4.2.3), as DER object identifiers in hexadecimal. Their
     * names are of no use: Java 17 reports the identifier as the name, and Java 25 does not.
     */
    private static final Set<String> CURVES =
            Set.of("06082a8648ce3d030107", "06052b81040022", "06052b81040023");

    private static final Set<String> PBES2 = Set.of("PBES2", "1.2.840.113549.1.5.13");

    // DER, in hexadecimal.
    private static final String VERSION_0 = "020100";
    private static final String RSA_ENCRYPTION_WITHOUT_PARAMETERS = "06092a864886f70d0101010500";
    private static final String EC_PUBLIC_KEY = "06072a8648ce3d0201";

    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;

    private PrivateKeys() {}

    /** Whether TLS 1.3 can use a key of this type. */
    static boolean isSupported(PublicKey key) {
        try {
            return switch (key.getAlgorithm()) {
                case "RSA", "EdDSA", "Ed25519", "Ed448" -> true;
                case "EC" ->
                        CURVES.contains(
                                HexFormat.of().formatHex(curve((ECPublicKey) key).getEncoded()));
                default -> false;
            };
        } catch (GeneralSecurityException | IOException unknownCurve) {
            return false;
        }
    }

    /** Refuses the key of the certificate in {@code file} if it is not. */
    static void requireSupported(PublicKey key, Path file) throws IOException {
        if (!isSupported(key)) {
            throw new IOException(
                    file
                            + " certifies an unsupported type of key; the supported types are "
                            + SUPPORTED);
        }
    }

    /** Decrypts an encrypted PKCS #8 key (RFC 5208, 6). */
    static byte[] decrypt(byte[] encrypted, String password)
            throws GeneralSecurityException, IOException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
        // Java 17 names the cipher of the scheme PBES2 only in the text of its parameters.
        String cipherName =
                PBES2.contains(info.getAlgName())
                        ? String.valueOf(info.getAlgParameters())
                        : info.getAlgName();
        Cipher cipher = Cipher.getInstance(cipherName);
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance(cipherName)
                        .generateSecret(new PBEKeySpec(password.toCharArray())),
                info.getAlgParameters());
        return info.getKeySpec(cipher).getEncoded();
    }

    /** The decoded key; empty: it is damaged, or does not belong to {@code known}. */
    static Optional<PrivateKey> decode(EncodedKey encoded, PublicKey known) throws IOException {
        try {
            byte[] pkcs8 = encoded.isPkcs8() ? encoded.der() : toPkcs8(encoded.der(), known);
            PrivateKey key =
                    KeyFactory.getInstance(known.getAlgorithm())
                            .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            return signsFor(key, known) ? Optional.of(key) : Optional.empty();
        } catch (GeneralSecurityException | RuntimeException damagedOrAnotherType) {
            // The JDK's providers report some malformed numbers with unchecked exceptions.
            return Optional.empty();
        }
    }

    private static byte[] toPkcs8(byte[] key, PublicKey known)
            throws GeneralSecurityException, IOException {
        byte[] algorithm =
                known instanceof ECPublicKey ec
                        ? der(SEQUENCE, hex(EC_PUBLIC_KEY), curve(ec).getEncoded())
                        : der(SEQUENCE, hex(RSA_ENCRYPTION_WITHOUT_PARAMETERS));
        return der(SEQUENCE, hex(VERSION_0), algorithm, der(OCTET_STRING, key));
    }

    private static AlgorithmParameters curve(ECPublicKey key) throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(key.getParams());
        return parameters;
    }

    private static boolean signsFor(PrivateKey key, PublicKey known)
            throws GeneralSecurityException {
        String algorithm = known.getAlgorithm();
        if (known instanceof RSAPublicKey) {
            algorithm = "SHA256withRSA";
        } else if (known instanceof ECPublicKey) {
            algorithm = "SHA256withECDSA";
        }
        byte[] probe = {1, 2, 3};
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(probe);
        byte[] signed = signature.sign();
        signature.initVerify(known);
        signature.update(probe);
        return signature.verify(signed);
    }

    /** A tag, the length in its shortest form, and the content (X.690, 8.1). */
    private static byte[] der(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            int skipped = Integer.numberOfLeadingZeros(length) / Byte.SIZE;
            int lengthBytes = Integer.BYTES - skipped;
            out.write(0x80 | lengthBytes);
            out.write(
                    ByteBuffer.allocate(Integer.BYTES).putInt(length).array(),
                    skipped,
                    lengthBytes);
        }
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
