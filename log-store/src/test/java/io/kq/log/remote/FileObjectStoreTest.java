package io.kq.log.remote;

import static io.kq.log.remote.ObjectStoreContract.assertFails;
import static io.kq.log.remote.ObjectStoreContract.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.io.LogFiles;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileObjectStoreTest implements ObjectStoreContract {

    @TempDir Path root;

    @Override
    public ObjectStore store() {
        return storeIn(root);
    }

    private static ObjectStore storeIn(Path directory) {
        return storeIn(directory, LogFiles.onDisk());
    }

    private static ObjectStore storeIn(Path directory, LogFiles files) {
        return new FileObjectStore(
                new StoreUrl.Directory(directory), files, Clock.system(), RandomSource.secure());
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
    void anObjectIsFoundIfItsDirectoryReturnsDuringTheRead() throws IOException {
        Path away = Files.createDirectory(root.resolve("away"));
        storeIn(away).put("t/a", text("a"));
        Path mounted = root.resolve("mounted");
        InvocationHandler mountsAfterTheFirstCall =
                (proxy, method, args) -> {
                    try {
                        return method.invoke(LogFiles.onDisk(), args);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    } finally {
                        if (Files.exists(away)) {
                            Files.move(away, mounted);
                        }
                    }
                };
        LogFiles files =
                (LogFiles)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {LogFiles.class},
                                mountsAfterTheFirstCall);

        assertThat(storeIn(mounted, files).get("t/a")).asString(UTF_8).isEqualTo("a");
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

    @Test
    void everyPageEqualsThatOfASortedSet() throws IOException {
        RandomSource random = RandomSource.seeded(1);
        List<String> names = List.of("a", "a-b", "a.b", "a0", "b");
        Supplier<String> anyKey =
                () ->
                        Stream.generate(() -> names.get(random.nextInt(names.size())))
                                .limit(1 + random.nextInt(3))
                                .collect(Collectors.joining("/"));
        NavigableSet<String> keys = new TreeSet<>();
        for (int i = 0; i < 60; i++) {
            Files.createDirectories(root.resolve(anyKey.get()));
        }
        for (int i = 0; i < 200; i++) {
            String key = anyKey.get();
            if (Files.isDirectory(root.resolve(key).resolveSibling("."))
                    && Files.notExists(root.resolve(key))) {
                Files.createFile(root.resolve(key));
                keys.add(key);
            }
        }
        assertThat(keys).hasSizeGreaterThan(20);

        for (int i = 0; i < 1000; i++) {
            String sample = List.copyOf(keys).get(random.nextInt(keys.size()));
            String prefix = sample.substring(0, random.nextInt(sample.length()));
            String bound = anyKey.get() + "/";
            String after = bound.substring(0, random.nextInt(bound.length() + 1));
            int count = 1 + random.nextInt(5);
            assertThat(store().list(prefix, after, count))
                    .as("%s after %s", prefix, after)
                    .map(StoredObject::key)
                    .isEqualTo(
                            keys.tailSet(after, false).stream()
                                    .filter(key -> key.startsWith(prefix))
                                    .limit(count)
                                    .toList());
        }
    }
}
