package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.log.remote.StoreUrl;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteKeysTest {

    private static Settings read(String... settings) {
        return ConfigSources.ofNode().read(Optional.empty(), Map.of(), List.of(settings));
    }

    private static String refusal(String... settings) {
        return catchThrowableOfType(
                        StartRefusedException.class, () -> RemoteKeys.check(read(settings)))
                .forPeople();
    }

    @Test
    void readsBucketsAndDirectories(@TempDir Path parent) {
        Path directory = parent.resolve("a b");

        assertThat(read("remote.storage.url=s3://bucket/a/b/").get(RemoteKeys.URL))
                .isEqualTo(new StoreUrl.Bucket("bucket", "a/b"));
        assertThat(read("remote.storage.url=s3://bucket/").get(RemoteKeys.URL))
                .hasToString("s3://bucket");
        assertThat(read("remote.storage.url=" + directory.toUri()).get(RemoteKeys.URL))
                .isEqualTo(new StoreUrl.Directory(directory));
    }

    @ParameterizedTest
    @CsvSource({
        "url=s3://id:TOPSECRET@bucket/a, has credentials or parameters",
        "url=s3://id:TOP/SE@TOPSECRET@bucket, has credentials or parameters",
        "url=s3://bucket?secret=TOPSECRET, has credentials or parameters",
        "url=s3://bucket?user=a@b&secret=TOPSECRET, has credentials or parameters",
        "url=https://id:TOPSECRET@host/bucket, is neither",
        "url=id:TOPSECRET@bucket, is neither",
        "url=file://relative, is neither",
        "url=file:///a b, %20",
        "url=s3://host:9000/bucket, remote.storage.endpoint",
        "url=s3://bucket/a/../b, invalid prefix",
        "endpoint=https://id:TOPSECRET@host, has credentials or parameters",
        "endpoint=host:9000, is not an address",
        "region=eu west, is not a region"
    })
    void explainsAWrongValueWithoutItsSecret(String setting, String explanation) {
        assertThat(refusal("remote.storage." + setting))
                .contains(explanation)
                .doesNotContain("TOPSECRET");
    }

    @Test
    void hidesKeysAndWantsBoth() {
        Settings settings =
                read("remote.storage.access.key=TOPSECRET", "remote.storage.secret.key=TOPSECRET");

        assertThat(settings.all().values().toString()).doesNotContain("TOPSECRET");
        assertThat(RemoteKeys.access(settings).toString()).doesNotContain("TOPSECRET");
        assertThat(SecurityKeys.isSecret(RemoteKeys.SECRET_KEY.name())).isTrue();
        assertThat(refusal("remote.storage.url=s3://bucket", "remote.storage.access.key=a"))
                .contains("only one of");
    }

    @Test
    void anEndpointImpliesPathStyle() {
        assertThat(RemoteKeys.access(read()).pathStyle()).isFalse();
        assertThat(RemoteKeys.access(read("remote.storage.endpoint=http://s3:9000")).pathStyle())
                .isTrue();
    }

    /** This module's tests have the class path of the embedded node. */
    @Test
    void saysThatANodeWithoutTheSdkCannotUseABucket() {
        assertThat(refusal("remote.storage.url=s3://bucket")).contains("embedded node", "file:///");
    }
}
