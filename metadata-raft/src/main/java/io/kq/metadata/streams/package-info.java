/**
 * The topology and the tasks of a streams group (KIP-1071), as values and pure functions. Start at
 * {@link io.kq.metadata.streams.TopicLayout} and {@link io.kq.metadata.streams.TaskAssignor};
 * docs/internals/groups.md has the rules. Imports no other package of the metadata.
 */
@NullMarked
package io.kq.metadata.streams;

import org.jspecify.annotations.NullMarked;
