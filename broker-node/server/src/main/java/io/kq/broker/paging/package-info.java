/**
 * What a node tells the kernel about its memory. Start with {@link
 * io.kq.broker.paging.MemoryAdvice}.
 */
@NullMarked
package io.kq.broker.paging;

import org.jspecify.annotations.NullMarked;
