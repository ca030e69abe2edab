/**
 * What the three formats have in common: {@link io.kq.schema.format.ParsedSchema}, and the means by
 * which they limit their work. Imports only {@code io.kq.protocol}.
 */
@NullMarked
package io.kq.schema.format;

import org.jspecify.annotations.NullMarked;
