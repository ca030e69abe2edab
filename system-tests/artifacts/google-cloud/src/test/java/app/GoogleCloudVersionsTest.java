package app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import com.google.rpc.Status;
import org.junit.jupiter.api.Test;

class GoogleCloudVersionsTest {

    @Test
    void theApplicationHasAProtobufThatThePlainClientCannotUse() throws Exception {
        String jar = Message.class.getProtectionDomain().getCodeSource().getLocation().getPath();

        assertTrue(jar.contains("protobuf-java-4.33."), jar);
        assertEquals(
                5,
                Status.parseFrom(Status.newBuilder().setCode(5).build().toByteArray()).getCode());
    }
}
