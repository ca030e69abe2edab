package io.kq.log.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.io.LogBytes;
import io.kq.log.remote.ObjectStoreException.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What every {@link ObjectStore} does. */
public interface ObjectStoreContract {

    /** The store of the running test, empty at its start. */
    ObjectStore store();

    static AbstractThrowableAssert<?, ?> assertFails(Kind kind, ThrowingCallable request) {
        return assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        ObjectStoreException.class,
                        e -> assertThat(e.kind()).as(e.getMessage()).isEqualTo(kind));
    }

    static ObjectContent text(String text) {
        return ObjectContent.of(text.getBytes(UTF_8));
    }

    @Test
    default void returnsAnObjectWholeAndInRanges() throws IOException {
        byte[] file = new byte[3 << 20];
        new SplittableRandom(1).nextBytes(file);
        LogBytes shortReads =
                (target, position) -> {
                    int count = Math.min(target.remaining(), 5000);
                    target.put(file, (int) position, count);
                    return count;
                };
        int size = file.length - 100;

        store().put("t/0/a.log", ObjectContent.of(shortReads, 100, size).then(text("footer")));

        assertThat(store().get("t/0/a.log")).hasSize(size + 6).startsWith(file[100], file[101]);
        assertThat(Arrays.mismatch(store().get("t/0/a.log", 0, size), tail(file, 100)))
                .isNegative();
        assertThat(store().get("t/0/a.log", size, 6)).asString(UTF_8).isEqualTo("footer");
        assertThat(store().get("t/0/a.log", 7, 1)).containsExactly(file[107]);
    }

    private static byte[] tail(byte[] bytes, int from) {
        return Arrays.copyOfRange(bytes, from, bytes.length);
    }

    @Test
    default void replacesAnObjectAlsoByAnEmptyOne() throws IOException {
        store().put("owner", text("first"));
        store().put("owner", text(""));

        assertThat(store().get("owner")).isEmpty();
    }

    @Test
    default void tellsAMissingObjectFromAShortOne() throws IOException {
        store().put("t/a", text("12345"));

        assertFails(Kind.NOT_FOUND, () -> store().get("t/b")).hasMessageContaining("t/b");
        assertFails(Kind.NOT_FOUND, () -> store().get("u/b", 0, 1));
        assertFails(Kind.TRUNCATED, () -> store().get("t/a", 3, 3));
        assertFails(Kind.TRUNCATED, () -> store().get("t/a", 5, 1));
    }

    @Test
    default void listsByPrefixInPages() throws IOException {
        List<String> keys = List.of("t/0/a", "t/0/b", "t/1/a", "t/10/a", "t/2/a", "t2/0/a");
        for (String key : keys) {
            store().put(key, text(key));
        }

        List<String> paged = new ArrayList<>();
        for (int page = 0; page < 4; page++) {
            String afterKey = paged.isEmpty() ? "" : paged.get(paged.size() - 1);
            store().list("", afterKey, 2).forEach(object -> paged.add(object.key()));
        }

        assertThat(paged).isEqualTo(keys);
        assertThat(store().listAll("t/1"))
                .extracting(StoredObject::key)
                .containsExactly("t/1/a", "t/10/a");
        assertThat(store().listAll("t/1/")).extracting(StoredObject::sizeBytes).containsExactly(5L);
        assertThat(store().listAll("none/")).isEmpty();
    }

    @Test
    default void deletesWhatMayNotExist() throws IOException {
        store().put("t/0/a", text("a"));
        store().put("t/0/b", text("b"));

        store().delete("t/0/a");
        store().delete("t/0/a");
        store().delete("u/0/a");

        assertThat(store().listAll("")).extracting(StoredObject::key).containsExactly("t/0/b");
        assertFails(Kind.NOT_FOUND, () -> store().get("t/0/a"));
    }

    @Test
    default void storesNothingOfContentThatCannotBeRead() throws IOException {
        LogBytes endsEarly = (target, position) -> 0;

        assertFails(
                Kind.SOURCE,
                () -> store().put("t/a", text("head").then(ObjectContent.of(endsEarly, 0, 10))));

        assertThat(store().listAll("")).isEmpty();
    }

    @Test
    default void rejectsKeysThatStoresWouldReadDifferently() {
        for (String key : List.of("", "/a", "a/", "a//b", "../a", "a/./b", "a\\b", "a b")) {
            assertFails(Kind.REJECTED, () -> store().put(key, text("x")));
            assertFails(Kind.REJECTED, () -> store().get(key));
            assertFails(Kind.REJECTED, () -> store().delete(key));
        }
        assertFails(Kind.REJECTED, () -> store().listAll("../"));
    }
}
