package io.kq.cli.shell;

import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicPage;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * All topics of the cluster, sorted by name. Each iteration fetches them page by page, one page
 * ahead of the caller, so memory does not grow with the cluster. The command's thread.
 */
public record PagedTopics(Session session) implements Iterable<TopicDescription> {

    @Override
    public Iterator<TopicDescription> iterator() {
        return new Pages(session);
    }

    public Stream<TopicDescription> stream() {
        return StreamSupport.stream(spliterator(), false);
    }

    private static final class Pages implements Iterator<TopicDescription> {
        private final Session session;
        private Iterator<TopicDescription> current = Collections.emptyIterator();
        private @Nullable CompletableFuture<TopicPage> requested;

        Pages(Session session) {
            this.session = session;
            this.requested = session.admin().listTopicPage("");
        }

        @Override
        public boolean hasNext() {
            while (!current.hasNext() && requested != null) {
                TopicPage page = session.await(requested);
                String token = page.nextPageToken();
                requested = token.isEmpty() ? null : session.admin().listTopicPage(token);
                current = page.topics().iterator();
            }
            return current.hasNext();
        }

        @Override
        public TopicDescription next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return current.next();
        }
    }
}
