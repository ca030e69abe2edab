package io.kq.log.remote;

import static io.kq.log.remote.ObjectStoreContract.assertFails;
import static io.kq.log.remote.ObjectStoreContract.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.io.LogFiles;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileObjectStoreTest implements ObjectStoreContract {

    @TempDir Path root;

    @Override
    public ObjectStore store() {
        return storeIn(root);
    }

    private static ObjectStore storeIn(Path directory) {
        return new FileObjectStore(
                new StoreUrl.Directory(directory),
                LogFiles.onDisk(),
                Clock.system(),
                RandomSource.secure());
    }

    @Test
    void aMissingDirectoryIsNeitherCreatedNorTakenForAnEmptyOne() {
        Path unmounted = root.resolve("unmounted");
        ObjectStore store = storeIn(unmounted);

        assertFails(Kind.NO_SUCH_BUCKET, () -> store.put("t/a", text("a")))
                .hasMessageContaining(unmounted.toString());
        assertFails(Kind.NO_SUCH_BUCKET, () -> store.get("t/a"));
        assertFails(Kind.NO_SUCH_BUCKET, () -> store.listAll(""));
        assertFails(Kind.NO_SUCH_BUCKET, () -> store.delete("t/a"));
        assertThat(unmounted).doesNotExist();
    }

    @Test
    void theLastDeleteRemovesItsDirectories() throws IOException {
        store().put("t/0/a", text("a"));

        store().delete("t/0/a");

        assertThat(root.resolve("t")).doesNotExist();
    }

    @Test
    void uploadsThatACrashLeftAreHiddenAndLaterDeleted() throws IOException {
        Path uploads = Files.createDirectory(root.resolve(".uploads"));
        Path old = Files.writeString(uploads.resolve("old"), "half");
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Path running = Files.writeString(uploads.resolve("running"), "half");

        store().put("a", text("a"));

        assertThat(store().listAll("")).extracting(StoredObject::key).containsExactly("a");
        assertThat(old).doesNotExist();
        assertThat(running).exists();
    }
}
