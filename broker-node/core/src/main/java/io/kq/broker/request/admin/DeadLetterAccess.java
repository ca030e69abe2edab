package io.kq.broker.request.admin;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.config.GroupConfig;
import io.kq.broker.config.LiveShareConfig;
import io.kq.broker.config.Settings;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.share.ShareGroupConfig.DeadLetters;
import io.kq.broker.share.codec.DeadLetterAuthor;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.acl.AclClient;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Authorizes changes to a share group's dead-letter configs. Nodes copy dead letters under their
 * own identity, so the client that configures this needs the same permissions itself: to write to
 * the dead-letter topic and, if records are copied, to read the group's topics. Any thread may call
 * it, and it never blocks.
 */
public final class DeadLetterAccess {
    private final MetadataSource metadata;

    private volatile Function<String, CompletableFuture<Set<String>>> sources =
            groupId ->
                    CompletableFuture.failedFuture(
                            new RejectedException(ErrorCode.NOT_READY, "The node is starting."));

    DeadLetterAccess(MetadataSource metadata) {
        this.metadata = metadata;
    }

    /** Sets the lookup of a share group's topics, which is created after this object. */
    public void useSources(Function<String, CompletableFuture<Set<String>>> lookup) {
        sources = lookup;
    }

    /**
     * Authorizes the change of a group's configs to {@code configs}.
     *
     * @param edited the names of the configs that the request changes
     * @return an additional config change, possibly empty, that records the caller as the {@link
     *     DeadLetterAuthor}. That client's permissions apply to topics that the group subscribes to
     *     later.
     */
    CompletableFuture<Map<String, Optional<String>>> authorize(
            RequestContext context,
            String groupId,
            Map<String, String> configs,
            Set<String> edited,
            Settings settings) {
        DeadLetters target = LiveShareConfig.parse(configs, settings).deadLetters().orElse(null);
        if (target == null) {
            return completedFuture(
                    configs.containsKey(DeadLetterAuthor.KEY)
                            ? authorChange(Optional.empty())
                            : Map.of());
        }
        Optional<DeadLetters> sameTopic =
                LiveShareConfig.parse(metadata.image().groupConfigs().of(groupId), settings)
                        .deadLetters()
                        .filter(old -> !edited.contains(GroupConfig.DEAD_LETTER_TOPIC.key()));
        if (sameTopic.isEmpty()) {
            context.require(Operation.PRODUCE, Resource.topic(target.topic()));
        }
        if (context.isTrusted()
                || sameTopic.filter(old -> old.copyRecord() || !target.copyRecord()).isPresent()) {
            return completedFuture(Map.of());
        }
        Map<String, Optional<String>> author = authorChange(context.aclClient());
        if (!target.copyRecord() || mayRead(context, metadata.image().topics().keySet())) {
            return completedFuture(author);
        }
        return sources.apply(groupId)
                .thenApply(topics -> {
                    if (!mayRead(context, topics)) {
                        throw denied(groupId);
                    }
                    return author;
                });
    }

    /** Removes and returns the author that {@link #authorize} added on the forwarding node. */
    static Map<String, Optional<String>> takeAuthor(
            RequestContext context, Map<String, Optional<String>> changes) {
        return context.isTrusted() && changes.containsKey(DeadLetterAuthor.KEY)
                ? Map.of(DeadLetterAuthor.KEY, requireNonNull(changes.remove(DeadLetterAuthor.KEY)))
                : Map.of();
    }

    private Map<String, Optional<String>> authorChange(Optional<AclClient> author) {
        return !metadata.image().cluster().supports(Capability.DEAD_LETTER_AUTHORS)
                ? Map.of()
                : Map.of(DeadLetterAuthor.KEY, author.map(DeadLetterAuthor::format));
    }

    private static boolean mayRead(RequestContext context, Set<String> topics) {
        return topics.stream()
                .allMatch(topic -> context.allows(Operation.FETCH, Resource.topic(topic)));
    }

    /**
     * The error for a caller that may not read the group's topics. It names no topic, because the
     * caller may not be allowed to describe it.
     */
    private static RejectedException denied(String groupId) {
        return new RejectedException(
                        ErrorCode.PERMISSION_DENIED,
                        "Copying records to a dead-letter topic needs Read on every topic of share"
                                + " group '"
                                + groupId
                                + "'.")
                .with("resource_type", "topic");
    }
}
