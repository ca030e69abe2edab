package io.kq.remote.s3;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** The checksums of an upload, as S3's headers have them. Blocking. */
final class Checksums {

    private static final int BUFFER_BYTES = 128 << 10;

    private Checksums() {}

    static String md5(ObjectContent content) throws ObjectStoreException {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            read(content, digest::update);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw failure(e);
        }
    }

    static String crc32c(ObjectContent content) throws ObjectStoreException {
        CRC32C crc = new CRC32C();
        read(content, crc::update);
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
        return Base64.getEncoder().encodeToString(value);
    }

    private static void read(ObjectContent content, Consumer<ByteBuffer> checksum)
            throws ObjectStoreException {
        try (InputStream in = content.open()) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                checksum.accept(ByteBuffer.wrap(buffer, 0, count));
            }
        } catch (ObjectStoreException e) {
            throw e;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static ObjectStoreException failure(Exception cause) {
        return new ObjectStoreException(
                Kind.SOURCE, "the checksum of the upload cannot be computed", cause);
    }
}
