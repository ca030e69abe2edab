/**
 * Copies everything but records: topics, configs, groups, ACLs, quotas, users and schemas. The same
 * code compares and previews them. Entry type: {@link io.kq.mirror.sync.LinkSync}. Blocking, on the
 * active controller. May call {@code mirror.source}, {@code mirror.work} and the node's request
 * layer.
 */
@NullMarked
package io.kq.mirror.sync;

import org.jspecify.annotations.NullMarked;
